//! The comparison under the policy [`Steady`](super::Policy::Steady), which keeps workloads available.

use super::grouping::Grouping;
use super::memory::Remedy;
use super::plan::PlanBuilder;
use super::{Container, ContainerState, DesiredState, Memory, Plan, Step, WorkloadSpec};

/// Plans a round. Returns the plan, and the memory for the next round.
///
/// It handles each workload in desired order, and of two with the same name only the first (RD-8). It leaves paused
/// containers alone in every case.
pub(super) fn steady(desired: &DesiredState, actual: &[Container], last: &Memory) -> (Plan, Memory) {
    let grouping = Grouping::new(desired, actual);
    let (mut next, mut plan) = (Memory::default(), PlanBuilder::default());
    for spec in desired.distinct() {
        Workload::new(spec, grouping.of(&spec.id)).plan(last, &mut next, &mut plan);
    }
    let extra = grouping.extra.into_iter().filter(|extra| !extra.paused);
    extra.for_each(|extra| plan.push(Step::stop(extra)));
    (plan.build(), next)
}

/// A workload and its containers.
struct Workload<'a> {
    spec: &'a WorkloadSpec,
    /// True if two containers of one slot cannot run at once.
    is_exclusive: bool,
    slots: Vec<ListedSlot<'a>>,
    /// The containers beyond the slots.
    surplus: Vec<&'a Container>,
    /// The number of healthy containers that can end while the others still fill all slots.
    spare: usize,
}

/// The containers of one slot, as listed.
#[derive(Clone, Default)]
struct ListedSlot<'a> {
    /// The containers of the desired version.
    current: Vec<&'a Container>,
    /// The containers of other versions.
    old: Vec<&'a Container>,
    /// True if a paused container prevents others in this slot.
    is_held: bool,
}

impl ListedSlot<'_> {
    /// Returns true if there is at most one container, and it has the desired version.
    fn is_clear(&self) -> bool {
        self.old.is_empty() && self.current.len() <= 1
    }

    fn serves(&self) -> bool {
        self.current.iter().chain(&self.old).any(|container| container.serves())
    }
}

impl<'a> Workload<'a> {
    fn new(spec: &'a WorkloadSpec, containers: &[&'a Container]) -> Self {
        // A change of another workload on the host does not affect this one (RD-4).
        let version = spec.version();
        let is_exclusive = spec.is_exclusive_with(containers);
        let mut slots = vec![ListedSlot::default(); spec.slots()];
        let mut surplus = Vec::new();
        for container in containers {
            // A container that holds an exclusive resource of the workload blocks the first slot, whatever its own slot
            // is.
            let index = if spec.is_single() { Some(0) } else { usize::try_from(container.replica).ok() };
            let is_old = container.legacy
                || container.is_stale(&spec.image, &version)
                || (spec.is_single() && container.replica != 0);
            match index.and_then(|index| slots.get_mut(index)) {
                Some(slot) if container.paused => slot.is_held |= !is_old || is_exclusive,
                None if container.paused => {}
                None => surplus.push(*container),
                Some(slot) if is_old => slot.old.push(container),
                Some(slot) => slot.current.push(container),
            }
        }
        let serving = containers.iter().filter(|container| container.serves()).count();
        Self { spec, is_exclusive, spare: serving.saturating_sub(slots.len()), slots, surplus }
    }

    fn plan(mut self, last: &Memory, next: &mut Memory, plan: &mut PlanBuilder) {
        let down = self.slots.iter().filter(|slot| !slot.serves()).count();
        // One replica at a time: the next one ends only when all are healthy again.
        let mut is_turn = true;
        for (replica, slot) in (0..).zip(std::mem::take(&mut self.slots)) {
            if slot.is_held {
                continue;
            }
            if self.is_exclusive && !slot.is_clear() {
                is_turn &= !self.clear(&slot, is_turn && down == 0, plan);
                continue;
            }
            // Keeps the best container, not the first listed one, so that an unhealthy one never displaces a healthy
            // one (RD-2).
            let kept = best(&slot.current);
            let duplicates = slot.current.iter().filter(|other| !is_same(kept, other));
            duplicates.for_each(|duplicate| self.end(duplicate, Step::stop, plan));
            // Old containers do not accumulate (RD-6), but the best one stays until its successor is healthy (RD-3).
            let is_up = |old: &&Container| old.serves() || old.state == ContainerState::Starting;
            let stays = best(&slot.old).filter(is_up).filter(|_| kept.is_none_or(|kept| !kept.serves()));
            let old = slot.old.iter().filter(|old| !is_same(stays, old));
            old.for_each(|old| self.end(old, Step::roll, plan));
            match kept.map(|kept| (kept, next.treat(kept, last))) {
                None => plan.push(Step::start(self.spec, replica)),
                Some((_, Remedy::Wait)) => {}
                Some((kept, Remedy::Restart)) => plan.push(Step::restart(self.spec, kept)),
                // The next round starts a container in this slot, after the old one is gone (RD-1, RD-9).
                Some((kept, Remedy::Remove)) => plan.push(Step::stop(kept)),
            }
        }
        for surplus in std::mem::take(&mut self.surplus) {
            self.end(surplus, Step::stop, plan);
        }
    }

    /// Ends the surplus containers of a slot with an exclusive resource. No container starts there before the others
    /// are gone (RD-7). Returns true if the slot has no healthy container any more.
    fn clear(&mut self, slot: &ListedSlot<'_>, may_go_down: bool, plan: &mut PlanBuilder) -> bool {
        let kept = best(&slot.current);
        let goes_down = may_go_down && slot.serves() && kept.is_none_or(|kept| !kept.serves());
        // If the slot has to stay available, its healthy container stays, and the others end.
        let stays =
            if goes_down || kept.is_some_and(Container::serves) || !slot.serves() { kept } else { best(&slot.old) };
        let ended = slot.current.iter().map(|current| (current, Step::stop as fn(&Container) -> Step));
        let ended = ended.chain(slot.old.iter().map(|old| (old, Step::roll as fn(&Container) -> Step)));
        for (container, step) in ended.filter(|(container, _)| !is_same(stays, container)) {
            self.spare -= usize::from(container.serves()).min(self.spare);
            plan.push(step(container));
        }
        goes_down
    }

    /// Ends a container, unless too few healthy ones would remain.
    fn end(&mut self, container: &Container, step: fn(&Container) -> Step, plan: &mut PlanBuilder) {
        if container.serves() {
            let Some(spare) = self.spare.checked_sub(1) else { return };
            self.spare = spare;
        }
        plan.push(step(container));
    }
}

fn is_same(one: Option<&Container>, other: &Container) -> bool {
    one.is_some_and(|one| one.id == other.id)
}

/// The healthy container, or the one closest to it. Of several equal ones, the first listed.
fn best<'a>(containers: &[&'a Container]) -> Option<&'a Container> {
    containers.iter().copied().min_by_key(|container| match container.state {
        ContainerState::Running if container.healthy => 0,
        ContainerState::Starting | ContainerState::Building => 1,
        ContainerState::Running => 2,
        ContainerState::Stopped | ContainerState::Crashed => 3,
        ContainerState::Pending | ContainerState::Unknown => 4,
    })
}
