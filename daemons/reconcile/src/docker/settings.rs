//! Compares the real settings of a container with its workload, where the version in its labels says too little.

use super::api::Inspected;
use crate::WorkloadSpec;

/// Corrects the version of a container that differs only in the order of its variables, and notes differences in
/// settings that are no part of a version.
pub(super) fn compare(found: &mut Inspected, spec: &WorkloadSpec, network: Option<&str>) {
    let version = Some(spec.version());
    if found.container.version != version && found.container.version != Some(in_order_of(found, spec).version()) {
        return;
    }
    found.container.version = version;
    found.container.drift = other_network(found, network).or_else(|| other_variable(found, spec)).map(Into::into);
}

/// The workload with its variables in the container's order. A version depends on that order, and has to: a change of
/// the hash would replace the containers of earlier releases.
fn in_order_of(found: &Inspected, spec: &WorkloadSpec) -> WorkloadSpec {
    let mut spec = spec.clone();
    spec.env.sort_by_key(|variable| found.env.iter().position(|other| name(other) == name(variable)));
    spec
}

/// The engine's name of a network, which may be its default one.
pub(super) fn network_name(network: Option<&str>) -> &str {
    network.filter(|network| *network != "default").unwrap_or("bridge")
}

fn other_network(found: &Inspected, wanted: Option<&str>) -> Option<String> {
    let [actual, wanted] = [found.network.as_deref(), wanted].map(network_name);
    (actual != wanted).then(|| format!("is in the network `{actual}`, not in `{wanted}`"))
}

/// Finds a variable that the container should have from the agent's environment. The text contains no value.
fn other_variable(found: &Inspected, spec: &WorkloadSpec) -> Option<String> {
    let lacks = |variable: &str| with_value(variable).is_some_and(|wanted| !found.env.contains(&wanted));
    let name = spec.env.iter().find(|variable| !variable.contains('=') && lacks(variable))?;
    Some(format!("does not have the agent's value of `{name}`"))
}

/// Returns `NAME=value` unchanged, and adds the value from the agent's environment to `NAME`, if it has one.
pub(super) fn with_value(variable: &str) -> Option<String> {
    if variable.contains('=') {
        return Some(variable.to_owned());
    }
    std::env::var(variable).ok().map(|value| format!("{variable}={value}"))
}

fn name(variable: &str) -> &str {
    variable.split_once('=').map_or(variable, |(name, _)| name)
}
