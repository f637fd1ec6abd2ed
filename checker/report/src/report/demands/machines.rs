//! Recognises the transitions of a machine whose source states the author has not written one by one.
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

/// Returns true for a machine's transition from `any` or from a group. It is false for the outcomes of all timers.
pub(super) fn starts_from_group(system: &System, id: CommandId, outcome: OutcomeId) -> bool {
    if !ends_with_refused(system, id) {
        return false;
    }

    let command = system.command(id);
    let groups = &system.entity(command.entity).groups;
    match command.outcome(outcome).guard.as_ref().and_then(source_states) {
        Some(states) => states.len() > 1 && groups.iter().any(|group| group.states == *states),
        None => true,
    }
}

/// Returns true if a command has the implicit outcome `refused`, and so belongs to a machine.
///
/// An implicit outcome is marked by an exemption from coverage. The only other one is `not_due`, which every timer has,
/// also outside a machine.
fn ends_with_refused(system: &System, id: CommandId) -> bool {
    let is_timer = system.command(id).due.is_some();
    !is_timer
        && system.exemptions.iter().any(|exemption| {
            matches!(exemption.part, ExemptPart::Outcome(command, _) if command == id)
                && ExemptionOrigin::of(system, exemption) == ExemptionOrigin::Implicit
        })
}

/// Returns the states with which the guard of a transition begins; `None` for `any`.
fn source_states(guard: &Expr) -> Option<&BTreeSet<StateId>> {
    match guard {
        Expr::In(Root::Row, states) => Some(states),
        Expr::All(parts) => source_states(parts.first()?),
        _ => None,
    }
}
