//! Conditions of the agent's claims, evaluated on listed containers and plans. `Some(true)` is the bad case, and `None`
//! means that the claim does not apply.
//!
//! A *spec* describes a desired workload, which has one *slot* for each replica. By a user's mistake a workload can
//! have two specs: `wanted.workloads` has both, and `wanted.distinct()` only the first, which the agent follows. A
//! container *serves* if it runs and is healthy. A `legacy` container has no label that names its slot.
//!
//! A condition gets a [`Seen`]: the desired state (`wanted`), the containers (`listed`) and the plan (`steps`). A step
//! has a text (`says`), such as `roll w/0 (a)`, and the id of the container that it addresses (`row`), here `a`.

use super::super::Seen;
use super::super::rules::SeenStep;
use super::agent::Agent;
use super::listing::containers;
use selvedge_model::container::Containers;
use selvedge_reconcile::{self as reconcile, Container, ContainerState, DesiredState, WorkloadId, WorkloadSpec};

/// Returns whether no workload has two specs.
pub(super) fn is_well_formed(desired: &DesiredState) -> bool {
    let specs = &desired.workloads;
    specs.iter().enumerate().all(|(place, spec)| !specs[..place].iter().any(|earlier| earlier.id == spec.id))
}

/// Returns whether a paused container keeps a slot, so that the policy `Published` never fills it: the container has
/// the desired image and version, and is listed first for its slot.
pub(super) fn is_slot_kept_by_paused(desired: &DesiredState, listed: &Containers) -> bool {
    let all = containers(listed);
    desired.distinct().any(|spec| {
        let first_in = |slot| all.iter().find(|it| is_labelled_for(it, spec, slot));
        (0..spec.replicas)
            .filter_map(first_in)
            .any(|first| first.paused && !first.is_stale(&spec.image, &spec.version()))
    })
}

/// Returns whether a container fills this slot. A legacy container fills slot 0.
fn occupies(container: &Container, spec: &WorkloadSpec, slot: i32) -> bool {
    container.workload == spec.id && container.replica == slot
}

/// Returns whether a container was created for this slot, which no legacy container was.
fn is_labelled_for(container: &Container, spec: &WorkloadSpec, slot: i32) -> bool {
    !container.legacy && occupies(container, spec, slot)
}

/// Returns whether a step starts a new container. Every other step addresses a listed one.
fn is_start(step: &SeenStep<'_>) -> bool {
    step.row.is_none()
}

/// Returns whether the plan has a step that ends this container.
pub(super) fn plans_to_end(seen: &Seen<'_, Agent>, container: &Container) -> bool {
    seen.steps.iter().any(|step| step.ends && step.row == Some(container.id.as_str()))
}

/// Returns whether the container runs, healthy or not.
pub(super) fn runs(container: &Container) -> bool {
    matches!(container.state, ContainerState::Running | ContainerState::Starting)
}

/// Returns whether the plan breaks one of the agent's own rules for plans. `seen.breaks` names that rule.
pub(super) fn breaks(seen: &Seen<'_, Agent>) -> Option<bool> {
    if seen.steps.is_empty() { None } else { Some(seen.breaks.is_some()) }
}

/// Returns whether a workload has more containers with this property than slots.
pub(super) fn has_beyond_wanted(seen: &Seen<'_, Agent>, is_counted: fn(&Container) -> bool) -> bool {
    let all = containers(seen.listed);
    let count = |id: &WorkloadId| all.iter().filter(|it| it.workload == *id && is_counted(it)).count();
    let wanted = |id: &WorkloadId| {
        seen.wanted.workloads.iter().filter(|spec| spec.id == *id).map(WorkloadSpec::slots).sum::<usize>()
    };
    all.iter().map(|it| &it.workload).any(|id| count(id) > wanted(id))
}

/// The listed containers, by what the plan does to them.
struct PlanEffect {
    ended: Vec<Container>,
    /// The containers that the plan does not end.
    left: Vec<Container>,
}

impl PlanEffect {
    fn of(seen: &Seen<'_, Agent>) -> Self {
        let (ended, left) = containers(seen.listed).into_iter().partition(|it| plans_to_end(seen, it));
        Self { ended, left }
    }

    /// The ended containers that were created for a desired slot, each with the spec of that slot.
    fn ended_in_slots<'a>(
        &'a self,
        desired: &'a DesiredState,
    ) -> impl Iterator<Item = (&'a Container, &'a WorkloadSpec)> {
        self.ended.iter().filter_map(|container| Some((container, spec_of_slot(desired, container)?)))
    }
}

/// Returns whether some case is bad; `None` if there is no case, so that the claim does not apply.
fn any_bad<T>(cases: impl Iterator<Item = T>, is_bad: impl FnMut(T) -> bool) -> Option<bool> {
    let mut cases = cases.peekable();
    if cases.peek().is_some() { Some(cases.any(is_bad)) } else { None }
}

/// The containers that stay in a slot after its healthy one has ended.
#[derive(Clone, Copy)]
pub(super) enum LeftInSlot {
    Nothing,
    /// At least one container, but none that serves.
    OnlyUnhealthy,
}

/// Returns whether the plan ends the only healthy container of a desired slot, in a workload that `applies_to` selects.
pub(super) fn loses_the_healthy(
    seen: &Seen<'_, Agent>,
    left_in_slot: LeftInSlot,
    applies_to: fn(&WorkloadSpec) -> bool,
) -> Option<bool> {
    let effect = PlanEffect::of(seen);
    let ended_healthy = effect.ended_in_slots(seen.wanted).filter(|(ended, spec)| ended.serves() && applies_to(spec));
    any_bad(ended_healthy, |(ended, spec)| {
        let remaining: Vec<_> = effect.left.iter().filter(|other| occupies(other, spec, ended.replica)).collect();
        match left_in_slot {
            LeftInSlot::Nothing => remaining.is_empty(),
            LeftInSlot::OnlyUnhealthy => !remaining.is_empty() && remaining.iter().all(|other| !other.serves()),
        }
    })
}

/// The spec whose slots include the container's.
fn spec_of_slot<'d>(desired: &'d DesiredState, container: &Container) -> Option<&'d WorkloadSpec> {
    desired.workloads.iter().find(|spec| (0..spec.replicas).any(|slot| is_labelled_for(container, spec, slot)))
}

/// Returns whether the plan ends a healthy container of the desired version that is alone in its slot.
pub(super) fn rolls_the_unchanged(seen: &Seen<'_, Agent>) -> Option<bool> {
    let effect = PlanEffect::of(seen);
    any_bad(effect.ended_in_slots(seen.wanted), |(ended, spec)| {
        let is_unchanged = ended.version == Some(spec.version());
        let mut others = effect.left.iter().chain(&effect.ended).filter(|other| other.id != ended.id);
        is_unchanged && ended.serves() && !others.any(|other| is_labelled_for(other, spec, ended.replica))
    })
}

/// Returns whether the plan ends a healthy container beyond the desired replicas while no remaining one is healthy.
pub(super) fn ends_the_last(seen: &Seen<'_, Agent>) -> Option<bool> {
    let PlanEffect { ended, left } = PlanEffect::of(seen);
    let is_surplus = |it: &&Container| {
        let spec = seen.wanted.distinct().find(|spec| spec.id == it.workload);
        it.serves() && spec.is_some_and(|spec| spec.replicas > 0 && it.replica >= spec.replicas)
    };
    let is_still_served = |workload: &WorkloadId| left.iter().any(|it| it.workload == *workload && it.serves());
    any_bad(ended.iter().filter(is_surplus), |surplus| !is_still_served(&surplus.workload))
}

/// Returns whether the plan takes at least `least` replicas of a workload down, and two or more are down then. `least`
/// is positive. A replica whose successor is healthy already does not count. `None` if the plan takes no replica down
/// in a workload that has several.
pub(super) fn leaves_two_down(seen: &Seen<'_, Agent>, least: usize) -> Option<bool> {
    let PlanEffect { ended, left } = PlanEffect::of(seen);
    let mut applies = false;
    for spec in seen.wanted.distinct().filter(|spec| spec.replicas > 1) {
        let is_served_by = |among: &[Container], slot| among.iter().any(|it| occupies(it, spec, slot) && it.serves());
        let down_after: Vec<i32> = (0..spec.replicas).filter(|slot| !is_served_by(&left, *slot)).collect();
        let taken_down = down_after.iter().filter(|slot| is_served_by(&ended, **slot)).count();
        if taken_down >= least && down_after.len() >= 2 {
            return Some(true);
        }
        applies |= taken_down > 0;
    }
    if applies { Some(false) } else { None }
}

pub(super) fn has_paused(listed: &Containers) -> bool {
    containers(listed).iter().any(|it| it.paused)
}

/// Returns whether the plan has a step for a paused container.
pub(super) fn touches_the_paused(seen: &Seen<'_, Agent>) -> Option<bool> {
    let all = containers(seen.listed);
    let has_step = |container: &Container| seen.steps.iter().any(|step| step.row == Some(container.id.as_str()));
    any_bad(all.iter().filter(|it| it.paused), has_step)
}

/// Returns whether two specs of one workload make the plan start the same slot twice.
pub(super) fn plans_a_slot_twice(seen: &Seen<'_, Agent>) -> Option<bool> {
    let starts: Vec<&str> = seen.steps.iter().filter(|step| is_start(step)).map(|step| step.says).collect();
    let applies = !is_well_formed(seen.wanted) && !starts.is_empty();
    if applies { Some(starts.iter().enumerate().any(|(place, says)| starts[..place].contains(says))) } else { None }
}

/// Returns whether a slot has several outdated containers although one of them is dispensable: two are unhealthy, or
/// the workload has more healthy containers than slots.
pub(super) fn stacks_the_old(seen: &Seen<'_, Agent>, policy: reconcile::Policy) -> Option<bool> {
    if seen.steps.is_empty() {
        return None;
    }
    let all = containers(seen.listed);
    let is_stacked = |spec: &WorkloadSpec| {
        let version = policy.version(seen.wanted, spec);
        let is_old = |it: &&Container| it.workload == spec.id && (it.legacy || it.is_stale(&spec.image, &version));
        let serving = all.iter().filter(|it| it.workload == spec.id && it.serves()).count();
        (0..spec.replicas).any(|slot| {
            let old: Vec<_> = all.iter().filter(is_old).filter(|it| it.replica == slot).collect();
            let down = old.iter().filter(|it| !it.serves()).count();
            down > 1 || (old.len() > 1 && serving > spec.slots())
        })
    };
    Some(seen.wanted.distinct().any(is_stacked))
}
