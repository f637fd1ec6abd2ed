//! The comparison under the policy [`Published`](super::Policy::Published), which follows the published rules.

use super::grouping::Grouping;
use super::plan::PlanBuilder;
use super::{Container, DesiredState, Memory, Plan, Step, WorkloadSpec};

/// Plans how to reach the desired state, for an agent without memory.
///
/// The function is pure: the same arguments in the same order give the same plan (RC-01). All stops and rolls come
/// first (RC-02): for each workload in desired order its surplus containers as listed and then its rolls by slot, then
/// the containers of unknown workloads as listed (RC-03, RC-10). Starts and restarts follow, by desired order and slot
/// (RC-04). If nothing differs, the plan is empty (RC-18). Of two workloads with the same name, the first counts
/// (RD-8).
///
/// The time is linear in the numbers of workloads, slots and containers.
#[must_use]
pub fn diff(desired: &DesiredState, actual: &[Container]) -> Plan {
    published(desired, actual, &Memory::default()).0
}

/// The same for an agent with memory, which waits longer and longer before it restarts a container that keeps failing
/// (RD-5).
pub(super) fn published(desired: &DesiredState, actual: &[Container], last: &Memory) -> (Plan, Memory) {
    let grouping = Grouping::new(desired, actual);
    let mut round = PlannedRound { last, next: Memory::default(), plan: PlanBuilder::default() };
    for spec in desired.distinct() {
        round.plan_workload(spec, grouping.of(&spec.id));
    }
    grouping.extra.into_iter().for_each(|extra| round.plan.push(Step::stop(extra)));
    (round.plan.build(), round.next)
}

/// A round during planning.
struct PlannedRound<'a> {
    last: &'a Memory,
    next: Memory,
    plan: PlanBuilder,
}

impl PlannedRound<'_> {
    fn plan_workload(&mut self, spec: &WorkloadSpec, containers: &[&Container]) {
        let version = spec.version();
        let (slots, surplus) = fill(spec, containers);
        surplus.into_iter().for_each(|surplus| self.plan.push(Step::stop(surplus)));
        for (replica, kept) in (0..).zip(slots) {
            match kept {
                None => self.plan.push(Step::start(spec, replica)),
                Some(stale) if stale.is_stale(&spec.image, &version) => {
                    self.plan.push(Step::roll(stale));
                    self.plan.push(Step::start(spec, replica));
                }
                Some(kept) if self.next.restarts_now(kept, self.last) => {
                    self.plan.push(Step::restart(spec, kept));
                }
                Some(_) => {}
            }
        }
    }
}

/// Selects the container of each slot. Returns them, and the surplus containers.
///
/// The first listed container keeps its slot, healthy or not (RC-09). A container is surplus if it is outside the slots
/// (RC-05, RC-07), has no slot label (RC-08), or finds its slot taken (RC-09); outdated or not (RC-11).
fn fill<'a>(spec: &WorkloadSpec, containers: &[&'a Container]) -> (Vec<Option<&'a Container>>, Vec<&'a Container>) {
    let mut slots = vec![None; spec.slots()];
    let mut surplus = Vec::new();
    for container in containers {
        let index = usize::try_from(container.replica).ok().filter(|_| !container.legacy);
        match index.and_then(|index| slots.get_mut(index)) {
            Some(slot @ None) => *slot = Some(*container),
            _ => surplus.push(*container),
        }
    }
    (slots, surplus)
}
