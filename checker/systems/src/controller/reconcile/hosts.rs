//! The desired states that the agent of Reconcile may be asked to reach, in each bound of its check.
//!
//! A *host* here is one desired state: the workloads that should run on a machine. For example, `("w", "a", 1)` asks
//! for one replica of the workload `w` with the image `a`. The functions `small`, `stale`, `joint`, `exclusive`,
//! `replicas`, `outage` and `full` list the hosts for the bound of their name, each with its name for reports.

use selvedge_reconcile::{DesiredState, Volume, WorkloadSpec};

/// A workload: name, image, number of replicas.
type Workload = (&'static str, &'static str, i32);

/// A name for reports, and the workloads of a host in order. A duplicate name is a user's error that the agent has to
/// handle (RD-8 in `model/hazards.md`).
type DesiredHost = (&'static str, &'static [Workload]);

const ONE: DesiredHost = ("one replica", &[("w", "a", 1), ("u", "a", 0)]);
const OTHER: DesiredHost = ("the same, and a change to another workload", &[("w", "a", 1), ("u", "b", 0)]);
const IMAGE: DesiredHost = ("one replica of another image", &[("w", "b", 1), ("u", "a", 0)]);
const NONE: DesiredHost = ("no replica", &[("w", "a", 0), ("u", "a", 0)]);
const TWICE: DesiredHost = ("two specs of one workload", &[("w", "a", 1), ("w", "b", 1)]);

/// The workloads of the largest bound. `v` has a volume.
pub(super) const NAMES: [&str; 3] = ["w", "u", "v"];

pub(super) fn small() -> Vec<(String, DesiredState)> {
    desired(&[ONE, OTHER, IMAGE, NONE, TWICE])
}

pub(super) fn stale() -> Vec<(String, DesiredState)> {
    desired(&[ONE, OTHER, IMAGE, TWICE])
}

pub(super) fn joint() -> Vec<(String, DesiredState)> {
    desired(&[
        ("one replica of each", &[("w", "a", 1), ("v", "a", 1)]),
        ("another image of one", &[("w", "b", 1), ("v", "a", 1)]),
        ("two specs of one", &[("w", "a", 1), ("w", "b", 1), ("v", "a", 1)]),
    ])
}

/// A change to the spec of a workload.
type SpecChange = fn(&mut WorkloadSpec);

/// Each kind of exclusive resource, with two images.
pub(super) fn exclusive() -> Vec<(String, DesiredState)> {
    let kinds: [(&str, SpecChange); 3] = [
        ("a port of the host", |spec| (spec.port, spec.publish_port) = (Some(80), Some(8080))),
        ("a volume", |spec| spec.volumes = vec![data()]),
        ("a name", |spec| spec.container_name = Some("web".into())),
    ];
    let hosts = kinds.iter().flat_map(|(name, give)| {
        let images = desired(&[("one image", &[("w", "a", 1)]), ("another image", &[("w", "c", 1)])]);
        images.into_iter().map(move |(image, host)| (format!("{name}, {image}"), with(host, *give)))
    });
    numbered(hosts)
}

/// Two replicas or one, with a volume.
pub(super) fn replicas() -> Vec<(String, DesiredState)> {
    let hosts = desired(&[
        ("two replicas", &[("w", "a", 2)]),
        ("two replicas of another image", &[("w", "c", 2)]),
        ("one replica", &[("w", "a", 1)]),
    ]);
    hosts.into_iter().map(|(name, host)| (name, with(host, |spec| spec.volumes = vec![data()]))).collect()
}

pub(super) fn outage() -> Vec<(String, DesiredState)> {
    desired(&[("one replica", &[("w", "a", 1)])])
}

/// Applies a change to every workload of a host.
fn with(host: DesiredState, give: fn(&mut WorkloadSpec)) -> DesiredState {
    let mut host = host;
    host.workloads.iter_mut().for_each(give);
    host
}

/// Sets the version of each host to its position.
fn numbered(hosts: impl Iterator<Item = (String, DesiredState)>) -> Vec<(String, DesiredState)> {
    let version = |place: usize| format!("{place}").as_str().into();
    (1..).zip(hosts).map(|(place, (name, host))| (name, DesiredState { version: version(place), ..host })).collect()
}

fn data() -> Volume {
    Volume { name: "data".into(), target: "/data".into() }
}

pub(super) fn full() -> Vec<(String, DesiredState)> {
    desired(&[
        ("at first", &[("w", "a", 1), ("u", "a", 2), ("v", "a", 1)]),
        ("another image of the second", &[("w", "a", 1), ("u", "b", 2), ("v", "a", 1)]),
        (
            "another image and more replicas of the first, fewer of the second",
            &[("w", "b", 2), ("u", "b", 1), ("v", "a", 1)],
        ),
        ("another image of the third, and nothing of the first", &[("w", "a", 0), ("u", "b", 1), ("v", "b", 1)]),
        (
            "two specs of the first, and nothing of the second",
            &[("w", "a", 1), ("w", "b", 1), ("u", "a", 0), ("v", "a", 1)],
        ),
    ])
}

fn desired(hosts: &[DesiredHost]) -> Vec<(String, DesiredState)> {
    let hosts = (1..).zip(hosts).map(|(version, (name, workloads))| {
        let workloads = workloads.iter().map(|(id, image, replicas)| spec(id, image, *replicas));
        let version = format!("{version}").as_str().into();
        ((*name).to_owned(), DesiredState { host: "host".into(), version, workloads: workloads.collect() })
    });
    hosts.collect()
}

fn spec(id: &str, image: &str, replicas: i32) -> WorkloadSpec {
    let volumes = if id == "v" { vec![data()] } else { Vec::new() };
    WorkloadSpec { volumes, ..WorkloadSpec::new(id, image, replicas) }
}

/// The host with only this workload. It keeps the version of the whole host.
pub(super) fn alone(host: &DesiredState, workload: &str) -> DesiredState {
    let workloads = host.workloads.iter().filter(|spec| spec.id.as_str() == workload).cloned().collect();
    DesiredState { workloads, ..host.clone() }
}

/// A host for each workload of each host. The workload is always named `w`.
pub(super) fn by_workload(hosts: &[(String, DesiredState)]) -> Vec<(String, DesiredState)> {
    let each = NAMES.iter().flat_map(|workload| {
        hosts
            .iter()
            .map(move |(name, host)| (format!("`{workload}`, {name}"), renamed(&alone(host, workload), NAMES[0])))
    });
    each.collect()
}

/// Renames the workload of a host that has only one.
pub(super) fn renamed(host: &DesiredState, name: &str) -> DesiredState {
    let specs = host.workloads.iter().map(|spec| WorkloadSpec {
        id: name.into(),
        egg: name.into(),
        blob: name.into(),
        ..spec.clone()
    });
    DesiredState { workloads: specs.collect(), ..host.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A workload's name is stored in several fields; renaming changes all of them and nothing else.
    #[test]
    fn a_renamed_workload_is_the_one_of_that_name() {
        let host = |workloads| desired(&[("", workloads)]).swap_remove(0).1;
        assert_eq!(renamed(&host(&[("u", "b", 2)]), "w"), host(&[("w", "b", 2)]));
    }
}
