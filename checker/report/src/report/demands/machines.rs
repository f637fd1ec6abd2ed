//! Recognises the transitions of a machine whose source states the author has not written one by one.
//!
//! Coverage normally demands that an outcome answers in each state in which it can. For such a transition one state is
//! enough, because the author has made no claim about each of them.
//!
//! The short form `machine` is translated to ordinary commands, so its text has to be recovered from them. A transition
//! becomes an outcome whose guard begins with a test of the source states:
//!
//! | transition | guard of its outcome |
//! |---|---|
//! | `stop(): Running -> Idle when C;` | the row is in `Running`, and `C` |
//! | `stop(): Active -> Idle;` with a group `Active` | the row is in one of the states of the group |
//! | `stop(): any -> Idle;` | the row exists, in whichever state |
//!
//! Each command of a machine but a timer also gets the implicit outcome `refused`, for when no transition applies.

use selvedge_spec::internal::ExemptionOrigin;
use selvedge_spec::ir::{CommandId, ExemptPart, Expr, OutcomeId, Root, StateId, System};
use std::collections::BTreeSet;

/// Returns true if an outcome belongs to a machine, and does not list its source states one by one.
///
/// That is so for a transition from `any` or from a group, and for the outcomes that the translation adds, such as
/// `refused`. It is false for the outcomes of all timers.
pub(super) fn has_unlisted_sources(system: &System, id: CommandId, outcome: OutcomeId) -> bool {
    if !is_machine_command(system, id) {
        return false;
    }

    let command = system.command(id);
    let groups = &system.entity(command.entity).groups;
    match command.outcome(outcome).guard.as_ref().and_then(source_states) {
        // A list of several states looks the same as a group with just these, so it counts as that group.
        Some(states) => states.len() > 1 && groups.iter().any(|group| group.states == *states),
        // The guard names no states, or there is no guard, as for `refused`.
        None => true,
    }
}

/// Returns true for a command of a machine, other than a timer. It is recognised by its implicit outcome `refused`.
///
/// An implicit outcome is marked by an exemption from coverage. The only other one is `not_due`, which every timer has,
/// also outside a machine.
fn is_machine_command(system: &System, id: CommandId) -> bool {
    let is_timer = system.command(id).due.is_some();
    !is_timer
        && system.exemptions.iter().any(|exemption| {
            matches!(exemption.part, ExemptPart::Outcome(command, _) if command == id)
                && ExemptionOrigin::of(system, exemption) == ExemptionOrigin::Implicit
        })
}

/// Returns the states that a guard tests first; `None` if it begins with another test, such as that the row exists.
fn source_states(guard: &Expr) -> Option<&BTreeSet<StateId>> {
    match guard {
        Expr::In(Root::Row, states) => Some(states),
        Expr::All(parts) => source_states(parts.first()?),
        _ => None,
    }
}
