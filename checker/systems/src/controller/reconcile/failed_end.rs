//! Conditions of the claim that the agent starts no container in the slot of one that it has failed to end.
//!
//! A workload has one *slot* for each replica; `w/0` is the first slot of `w`. Suppose that the plan is
//! `roll w/0 (a), start w/0`, and the first step fails to end the container `a`. These conditions are evaluated when
//! the second step begins, and `a` is then the *unended* container.
//!
//! `seen.begins` has the index of the step that begins, and its first command. `Some(true)` is the bad case, and `None`
//! means that the claim does not apply.

use super::super::Seen;
use super::agent::Agent;
use super::conditions::{plans_to_end, runs};
use super::listing::containers;
use selvedge_model::container::Command;
use selvedge_reconcile::{Action, Container, Step};

/// Returns whether a container joins an unended one in its slot. This is the condition for the policy `Published`.
pub(super) fn starts_beside_the_unended(seen: &Seen<'_, Agent>) -> Option<bool> {
    seen.begins?;
    Some(unended(seen).is_some())
}

/// Returns whether a container joins an unended one of the same version. This is the condition for the policy
/// `Steady`, which deliberately runs containers of two versions side by side.
pub(super) fn starts_beside_the_current(seen: &Seen<'_, Agent>) -> Option<bool> {
    let (_, Command::CreateContainer(create)) = seen.begins? else { return None };
    let has_started_version =
        |it: &Container| it.version.as_ref().is_some_and(|version| version.as_str() == create.version.as_str());
    Some(unended(seen).is_some_and(|it| has_started_version(&it) && was_known_to_planner(seen, &it)))
}

/// Returns false if the plan is based on a stale listing that lacks this container in this version.
///
/// Suppose that the listing has the container `a` in version 1, which is then removed, and that a new container in
/// version 2 gets the id `a`. The plan's step that ends `a` was not meant for the new one, so the plan has not failed
/// to end a container of version 2. Only the model reuses ids like this, because it has just a few.
fn was_known_to_planner(seen: &Seen<'_, Agent>, container: &Container) -> bool {
    let Some(stale_listing) = seen.planned_on else { return true };
    containers(stale_listing).iter().any(|then| then.id == container.id && then.version == container.version)
}

/// The container that still runs in the slot in which the plan starts another one, although the plan should have ended
/// it. `None` if the step that begins is no start, or if the slot has several containers.
fn unended(seen: &Seen<'_, Agent>) -> Option<Container> {
    let (step_index, _) = seen.begins?;
    let step_text = seen.steps[step_index].says;

    let mut in_slot = containers(seen.listed).into_iter().filter(|it| is_start_in_slot_of(step_text, it));
    let (only, None) = (in_slot.next()?, in_slot.next()) else { return None };
    if plans_to_end(seen, &only) && runs(&only) { Some(only) } else { None }
}

/// Returns true if a step starts a container in the slot of this one. A step has its action and its slot only as a
/// text, such as `start w/0`, so the text is compared with that of such a start.
fn is_start_in_slot_of(step_text: &str, container: &Container) -> bool {
    // A legacy container has no replica number, and so no slot.
    if container.legacy {
        return false;
    }

    // `Step::stop` serves only to copy the slot from the container.
    let start = Step { action: Action::Start, container: None, ..Step::stop(container) };
    start.to_string() == step_text
}
