//! Conditions of the agent's claims, evaluated on listed containers and plans. Each returns `None` where its claim does
//! not apply.
//!
//! `Some(true)` is the bad case. A *spec* describes a desired workload, which has one *slot* for each replica.
//! A container *serves* if it runs and is healthy. A `legacy` container has no label that names its slot.

use super::super::Seen;
use super::agent::{Agent, containers};
use selvedge_model::container::{Command, Containers};
use selvedge_model::reconcile::{self, Action, Container, ContainerState, DesiredState, WorkloadId, WorkloadSpec};

/// Returns whether no workload has two specs.
pub(super) fn is_well_formed(desired: &DesiredState) -> bool {
    let specs = &desired.workloads;
    specs.iter().enumerate().all(|(place, spec)| !specs[..place].iter().any(|earlier| earlier.id == spec.id))
}

/// Returns whether a container that `Published` never touches keeps a slot: it is paused, has the desired
/// image and version, and is listed first for its slot.
pub(super) fn keeps_the_stuck(desired: &DesiredState, listed: &Containers) -> bool {
    let all = containers(listed);
    desired.distinct().any(|spec| {
        let kept = |slot| all.iter().find(|it| is_in(it, spec, slot));
        (0..spec.replicas)
            .filter_map(kept)
            .any(|kept| kept.state == ContainerState::Unknown && !kept.is_stale(&spec.image, &spec.version()))
    })
}

/// Returns whether a container was created for this slot.
fn is_in(container: &Container, spec: &WorkloadSpec, slot: i32) -> bool {
    !container.legacy && container.workload == spec.id && container.replica == slot
}

/// Returns whether the container runs, healthy or not.
pub(super) fn runs(container: &Container) -> bool {
    matches!(container.state, ContainerState::Running | ContainerState::Starting)
}

/// Returns whether the plan breaks one of the model's own rules for plans.
pub(super) fn breaks(seen: &Seen<'_, Agent>) -> Option<bool> {
    (!seen.steps.is_empty()).then_some(seen.breaks.is_some())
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

/// The listed containers that the plan ends, and the remaining ones.
fn ended(seen: &Seen<'_, Agent>) -> (Vec<Container>, Vec<Container>) {
    let is_ended = |it: &Container| seen.steps.iter().any(|step| step.ends && step.row == Some(it.id.as_str()));
    containers(seen.listed).into_iter().partition(is_ended)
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
    let (ended, left) = ended(seen);
    let serving = ended.iter().filter(|it| it.serves());
    let in_slots = serving.filter_map(|it| Some((it, slot_of(seen.wanted, it)?)));
    let mut in_slots = in_slots.filter(|(_, spec)| applies_to(spec)).peekable();
    in_slots.peek()?;
    Some(in_slots.any(|(it, spec)| {
        // A container without the slot label belongs to the first slot.
        let is_in_same_slot = |other: &&Container| other.workload == spec.id && other.replica == it.replica;
        let remaining: Vec<&Container> = left.iter().filter(is_in_same_slot).collect();
        match left_in_slot {
            LeftInSlot::Nothing => remaining.is_empty(),
            LeftInSlot::OnlyUnhealthy => !remaining.is_empty() && remaining.iter().all(|other| !other.serves()),
        }
    }))
}

/// The spec whose slots include the container's.
fn slot_of<'d>(desired: &'d DesiredState, container: &Container) -> Option<&'d WorkloadSpec> {
    desired.workloads.iter().find(|spec| (0..spec.replicas).any(|slot| is_in(container, spec, slot)))
}

/// Returns whether the plan ends a healthy container of the desired version that is alone in its slot.
pub(super) fn rolls_the_unchanged(seen: &Seen<'_, Agent>) -> Option<bool> {
    let (ended, left) = ended(seen);
    let mut in_slots = ended.iter().filter_map(|it| Some((it, slot_of(seen.wanted, it)?))).peekable();
    in_slots.peek()?;
    let is_unchanged = |it: &Container, spec: &WorkloadSpec| it.version == Some(spec.version());
    let alone = |it: &Container, spec| {
        it.serves() && !left.iter().chain(&ended).any(|other| other.id != it.id && is_in(other, spec, it.replica))
    };
    Some(in_slots.any(|(it, spec)| is_unchanged(it, spec) && alone(it, spec)))
}

/// Returns whether the plan ends a healthy container beyond the desired replicas while no remaining one is healthy.
pub(super) fn ends_the_last(seen: &Seen<'_, Agent>) -> Option<bool> {
    let (ended, left) = ended(seen);
    let is_surplus = |it: &&Container| {
        let spec = seen.wanted.distinct().find(|spec| spec.id == it.workload);
        it.serves() && spec.is_some_and(|spec| spec.replicas > 0 && it.replica >= spec.replicas)
    };
    let mut surplus = ended.iter().filter(is_surplus).peekable();
    surplus.peek()?;
    Some(surplus.any(|it| !left.iter().any(|other| other.workload == it.workload && other.serves())))
}

/// Returns whether the plan takes at least `least` replicas down, and two or more are down then. A replica whose
/// successor is healthy already does not count.
pub(super) fn leaves_two_down(seen: &Seen<'_, Agent>, least: usize) -> Option<bool> {
    let (ended, left) = ended(seen);
    let serves = |among: &[Container], spec: &WorkloadSpec, slot: i32| {
        among.iter().any(|it| it.workload == spec.id && it.replica == slot && it.serves())
    };
    let mut several = seen.wanted.distinct().filter(|spec| spec.replicas > 1).peekable();
    several.peek()?;
    let mut takes_any_down = false;
    let broken = several.any(|spec| {
        let up: Vec<i32> = (0..spec.replicas).filter(|slot| serves(&left, spec, *slot)).collect();
        let taken_down = (0..spec.replicas).filter(|slot| !up.contains(slot) && serves(&ended, spec, *slot)).count();
        takes_any_down |= taken_down > 0;
        taken_down >= least && up.len() + 1 < spec.slots()
    });
    takes_any_down.then_some(broken)
}

pub(super) fn has_paused(listed: &Containers) -> bool {
    containers(listed).iter().any(|it| it.paused)
}

/// Returns whether the plan has a step for a paused container.
pub(super) fn touches_the_paused(seen: &Seen<'_, Agent>) -> Option<bool> {
    let all = containers(seen.listed);
    let mut paused = all.iter().filter(|it| it.paused).peekable();
    paused.peek()?;
    Some(paused.any(|it| seen.steps.iter().any(|step| step.row == Some(it.id.as_str()))))
}

/// Returns whether two specs of one workload make the plan start the same slot twice.
pub(super) fn plans_a_slot_twice(seen: &Seen<'_, Agent>) -> Option<bool> {
    let starts: Vec<&str> = seen.steps.iter().filter(|step| step.row.is_none()).map(|step| step.says).collect();
    let applies = !is_well_formed(seen.wanted) && !starts.is_empty();
    applies.then(|| starts.iter().enumerate().any(|(place, says)| starts[..place].contains(says)))
}

/// The container that still runs in the slot in which the plan starts another one, because the step that should have
/// ended it failed. `None` if the slot has several containers.
fn unended(seen: &Seen<'_, Agent>) -> Option<Container> {
    // A step names its slot only in its text, such as `start w/0`, so texts are compared.
    let (step_index, _) = seen.begins?;
    let begins = seen.steps[step_index].says;
    let is_in_started_slot = |it: &Container| {
        let start = reconcile::Step { action: Action::Start, container: None, ..reconcile::Step::stop(it) };
        !it.legacy && start.to_string() == begins
    };
    let mut in_slot = containers(seen.listed).into_iter().filter(is_in_started_slot);
    let (only, None) = (in_slot.next()?, in_slot.next()) else { return None };
    let was_to_end = seen.steps.iter().any(|step| step.ends && step.row == Some(only.id.as_str()));
    (was_to_end && runs(&only)).then_some(only)
}

pub(super) fn starts_beside_the_unended(seen: &Seen<'_, Agent>) -> Option<bool> {
    seen.begins?;
    Some(unended(seen).is_some())
}

/// The condition of `Steady`: the container also has the version that is being started, and the plan was based on it.
/// `Steady` deliberately runs containers of two versions side by side. An id that has passed to another container since
/// the listing does not count, because only the small bound reuses ids.
pub(super) fn starts_beside_the_current(seen: &Seen<'_, Agent>) -> Option<bool> {
    let (_, Command::CreateContainer(create)) = seen.begins? else { return None };
    let is_current = |it: &Container| it.version.as_ref().is_some_and(|mine| mine.as_str() == create.version.as_str());
    let is_planned_on = |it: &Container| {
        let same = |then: &Container| then.id == it.id && then.version == it.version;
        seen.planned_on.is_none_or(|on| containers(on).iter().any(same))
    };
    Some(unended(seen).is_some_and(|it| is_current(&it) && is_planned_on(&it)))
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
