//! The transitions of a machine whose source states the author has not written one by one.
//!
//! Coverage normally demands that an outcome answers in each state in which it can. For such a transition one state is
//! enough, because the author has made no claim about each of them.

use selvedge_spec::ir::{CommandId, OutcomeId, Sources, System};

/// Returns true if an outcome belongs to a machine, and does not list its source states one by one.
///
/// That is so for a transition from `any` or from a group, and for the outcomes that the translation adds, such as
/// `refused`. It is false for the outcomes of all timers.
pub(super) fn has_unlisted_sources(system: &System, id: CommandId, outcome: OutcomeId) -> bool {
    let command = system.command(id);
    if !system.is_machine() || command.due.is_some() {
        return false;
    }

    let groups = &system.entity(command.entity).groups;
    match &command.outcome(outcome).written_sources {
        // A list of just the members of a group counts as that group.
        Some(Sources::Named(states)) => states.len() > 1 && groups.iter().any(|group| group.states == *states),
        Some(Sources::Any) | None => true,
    }
}
