//! Finds the predecessor of a workload that was renamed.
//!
//! A container whose slot is no longer desired is normally removed. But if a new workload needs its name or its port,
//! that workload takes its place, and must not cause an outage by failing. So the container moves to the first slot of
//! its *heir*, where plans see it as outdated, and the steps of an update apply to it.

use super::Labels;
use super::api::{Inspected, Role};
use crate::{DesiredState, Version, WorkloadSpec};

/// Moves containers to the slots of their heirs.
pub(super) fn inherit(all: &mut [Inspected], desired: &DesiredState, labels: &Labels) {
    let is_desired =
        |it: &Inspected| desired.workloads.iter().any(|spec| spec.id == it.container.workload && spec.replicas > 0);
    for heir in desired.distinct().filter(|spec| spec.is_single() && spec.replicas > 0) {
        for role in [Role::Live, Role::Previous] {
            let own = || all.iter().filter(|it| it.container.workload == heir.id && it.may_run() && labels.owns(it));
            // A workload with containers that have nothing to do with this one is no renamed workload.
            let fits = |it: &Inspected| own().all(|own| own.role() != role && has(it, Some(own.live_name()), own.port));
            let is_needed = |it: &Inspected| has(it, heir.container_name.as_deref(), heir.publish_port);
            let left = all.iter().enumerate().filter(|(_, it)| it.role() == role && !is_desired(it) && labels.owns(it));
            let candidates = left.filter(|(_, it)| is_needed(it) && fits(it));
            if let Some((index, _)) = candidates.max_by_key(|(_, it)| (it.container.serves(), it.evidence)) {
                pass_on(&mut all[index], heir);
            }
        }
    }
}

/// Returns true if a container has this name or this port.
fn has(found: &Inspected, name: Option<&str>, port: Option<u16>) -> bool {
    name == Some(found.live_name()) || (port.is_some() && port == found.port)
}

fn pass_on(found: &mut Inspected, heir: &WorkloadSpec) {
    // The ownership of a container without this label follows from its slot, which changes here.
    found.labelled_name = Some(found.live_name().to_owned());
    found.is_inherited = true;
    found.container.workload = heir.id.clone();
    found.container.replica = 0;
    found.container.legacy = false;
    // A container without a version would count as current.
    found.container.version.get_or_insert_with(|| Version::new("unknown"));
}
