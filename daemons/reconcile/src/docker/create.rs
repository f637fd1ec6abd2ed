//! Builds the engine's request for a new container.

use super::{DockerEngine, Labels};
use crate::{HostId, Limits, Order, Volume, WorkloadSpec};
use bollard::models::{ContainerCreateBody, EndpointSettings, HealthConfig, HostConfig, NetworkingConfig, PortBinding};
use std::collections::BTreeMap;

/// Nanoseconds in a second.
const SECOND: i64 = 1_000_000_000;

/// Nanoseconds of processor time for a thousandth of a processor.
const MILLI_CPU: i64 = 1_000_000;

/// The weight of one whole processor in the engine's API.
const SHARES: i64 = 1024;

/// Bytes in a mebibyte.
const MEBIBYTE: i64 = 1024 * 1024;

/// The body of the request.
pub(super) fn body(
    order: &Order<'_>,
    labels: &Labels,
    network: Option<&str>,
    host: Option<&HostId>,
) -> ContainerCreateBody {
    let spec = order.spec;
    ContainerCreateBody {
        image: Some(spec.image.to_string()),
        labels: Some(labels.of(order, host)),
        env: Some(spec.env.iter().filter_map(|variable| given(variable)).collect()),
        stop_timeout: spec.stop_timeout.map(i64::from),
        networking_config: aliases(spec, network),
        exposed_ports: spec.port.map(|port| vec![tcp(port)]),
        healthcheck: health_check(spec),
        host_config: Some(HostConfig {
            network_mode: network.map(str::to_owned),
            port_bindings: port_bindings(spec),
            binds: Some(binds(order, labels)),
            ..limited(&spec.limits)
        }),
        ..ContainerCreateBody::default()
    }
}

/// Returns `NAME=value` unchanged, and adds the value from the agent's environment to `NAME`, if it has one.
fn given(variable: &str) -> Option<String> {
    if variable.contains('=') {
        return Some(variable.to_owned());
    }
    std::env::var(variable).ok().map(|value| format!("{variable}={value}"))
}

/// The host names of the container in its network. The engine's default networks do not support them.
fn aliases(spec: &WorkloadSpec, network: Option<&str>) -> Option<NetworkingConfig> {
    let network = network.filter(|network| DockerEngine::has_names(network) && !spec.hostnames.is_empty())?;
    let aliases = Some(spec.hostnames.iter().map(ToString::to_string).collect());
    let endpoint = EndpointSettings { aliases, ..EndpointSettings::default() };
    Some(NetworkingConfig { endpoints_config: Some([(network.to_owned(), endpoint)].into()) })
}

fn tcp(port: u16) -> String {
    format!("{port}/tcp")
}

/// The health check runs inside the container, which therefore needs `wget`.
fn health_check(spec: &WorkloadSpec) -> Option<HealthConfig> {
    let (port, path) = (spec.port?, spec.health_check_path.as_ref()?);
    let test = ["CMD", "wget", "-q", "-O", "/dev/null", &format!("http://127.0.0.1:{port}{path}")];
    Some(HealthConfig {
        test: Some(test.map(str::to_owned).to_vec()),
        interval: Some(2 * SECOND),
        // The agent restarts unhealthy containers, so a busy host must not cause a failed check.
        timeout: Some(10 * SECOND),
        retries: Some(3),
        ..HealthConfig::default()
    })
}

fn port_bindings(spec: &WorkloadSpec) -> Option<bollard::models::PortMap> {
    let binding = PortBinding { host_ip: None, host_port: Some(spec.publish_port?.to_string()) };
    Some(BTreeMap::from([(tcp(spec.port?), Some(vec![binding]))]).into_iter().collect())
}

/// Each slot has its own volumes, so two containers never share one.
fn binds(order: &Order<'_>, labels: &Labels) -> Vec<String> {
    let bind = |volume: &Volume| format!("{}:{}", labels.volume(order, &volume.name), volume.target);
    order.spec.volumes.iter().map(bind).collect()
}

fn limited(limits: &Limits) -> HostConfig {
    let dropped = &limits.dropped_caps;
    HostConfig {
        memory: limits.memory_mb.map(|mebibytes| i64::from(mebibytes) * MEBIBYTE),
        // The engine supports weights instead of guaranteed time; the weight of a whole processor stands for a whole
        // processor.
        cpu_shares: limits.cpu_floor.map(|milli| (i64::from(milli) * SHARES / 1000).max(2)),
        nano_cpus: limits.cpu_burst.map(|milli| i64::from(milli) * MILLI_CPU),
        pids_limit: limits.pids_limit.map(i64::from),
        readonly_rootfs: Some(limits.read_only_rootfs),
        cap_drop: Some(dropped.iter().map(ToString::to_string).collect()),
        ..HostConfig::default()
    }
}
