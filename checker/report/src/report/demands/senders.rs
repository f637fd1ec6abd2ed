//! Recognises the outcomes that a command has only as a precaution, because its sender may never cause them.
//!
//! A command has a *sender* if it comes `from` an event, or `reads` inputs from its row. The language demands an outcome
//! for every input and state. But a sender does not send every input in every state, so no path may reach, for example,
//! the outcome that answers if the row is absent.

use selvedge_spec::ir::{Command, OutcomeId, System};

/// Returns true if a command comes `from` an event, or `reads` inputs from its row.
pub(super) fn has_sender(command: &Command) -> bool {
    command.from.is_some() || !command.reads.is_empty()
}

/// Returns true for an outcome that a command may have only for messages that its sender never sends.
pub(super) fn is_precaution(system: &System, command: &Command, outcome: OutcomeId) -> bool {
    let changes_nothing = !command.outcome(outcome).changes_rows();
    let needs_absent_row = !command.answers.states.iter().any(|answers| answers.contains(&outcome));
    if has_sender(command) && needs_absent_row && changes_nothing {
        return true;
    }

    // The outbox sends the service neither repeats nor messages out of order, which an outcome without a change would
    // ignore or reject. The last outcome has to answer whatever is left.
    let is_last = outcome.0 + 1 == command.outcomes.len();
    is_within_service(system, command) && (changes_nothing || is_last)
}

/// Returns true if both a command and the event that sends it belong to the service, and not to an outside system.
fn is_within_service(system: &System, command: &Command) -> bool {
    let Some(event) = command.from.as_ref().and_then(|from| from.event) else { return false };
    // The events of the service come first, and the boundary has their number. Without one, there is no outside system.
    let is_event_of_service = system.boundary.is_none_or(|counts| event.0 < counts.events);
    is_event_of_service && !system.is_outside(command.entity)
}
