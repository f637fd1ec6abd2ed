//! Pairs each delivery on a path with the step that has emitted its message.
//!
//! For example, step 1 emits a message, step 2 cancels the row that it is for, and step 3 delivers it. That is one
//! [`Flight`], from step 1 to step 3, which step 2 has *overtaken*.

use crate::report::StepReport;
use crate::report::flow::{RowName, SentMessage, StepSender};

/// A message of a path.
pub struct Flight<'a> {
    /// The message.
    pub message: &'a SentMessage,
    /// The index of the step that emits it.
    pub sent: usize,
    /// The indices of the steps that deliver it.
    pub deliveries: Vec<usize>,
    /// True once a delivery was neither a repeat nor rejected.
    pub is_accepted: bool,
}

impl Flight<'_> {
    /// Finds the last step between the emission and `end` that changes the state of the origin or the target.
    /// Deliveries of the same event do not count.
    #[must_use]
    pub fn overtaken_by(&self, path: &[StepReport], end: usize) -> Option<usize> {
        let SentMessage { event, origin, target, .. } = self.message;
        (self.sent + 1..end).rev().find(|index| {
            let step = &path[*index];
            let is_same_event =
                matches!(&step.flow.sender, StepSender::Message { event: delivered, .. } if delivered == event);
            !is_same_event && (changes_state(step, origin) || changes_state(step, target))
        })
    }

    /// Returns true if the message was emitted before the step at this index, and its last delivery is still to come.
    #[must_use]
    pub fn is_under_way_at(&self, index: usize) -> bool {
        self.sent < index && (!self.is_accepted || self.deliveries.iter().any(|step| *step >= index))
    }

    fn describe(&self) -> String {
        let SentMessage { event, origin, target, command, .. } = self.message;
        format!("`{event}` from {} to `{command}` on {}, since step {}", origin.text(), target.text(), self.sent + 1)
    }
}

/// The messages of a path, in the order of their emission. Of equal messages, the oldest is taken to arrive first.
#[must_use]
pub fn flights(path: &[StepReport]) -> Vec<Flight<'_>> {
    let mut flights: Vec<Flight> = Vec::new();
    for (index, step) in path.iter().enumerate() {
        if let StepSender::Message { is_repeat, .. } = step.flow.sender {
            let waiting = flights.iter().position(|flight| flight.message.wire == step.wire && !flight.is_accepted);
            // If no equal message waits, this step repeats one that was accepted.
            let latest = || flights.iter().rposition(|flight| flight.message.wire == step.wire);

            if let Some(position) = waiting.or_else(latest) {
                flights[position].deliveries.push(index);
                flights[position].is_accepted |= !is_repeat && step.error.is_none();
            }
        }

        let sent = step.flow.sent.iter();
        flights.extend(sent.map(|message| Flight { message, sent: index, deliveries: Vec::new(), is_accepted: false }));
    }
    flights
}

/// Describes the messages that wait at the end of a path. Backticks mark code.
#[must_use]
pub fn messages_in_flight(path: &[StepReport]) -> Vec<String> {
    flights(path).iter().filter(|flight| !flight.is_accepted).map(Flight::describe).collect()
}

/// Returns true if a step changes the state of a row, whether it addresses that row or not.
fn changes_state(step: &StepReport, row: &RowName) -> bool {
    let is_the_row = |entity: &str, key: &str| entity == row.entity && key == row.wire;
    let moves_addressed_row = step.from != step.to && is_the_row(&step.entity, &step.row);
    moves_addressed_row
        || step.others.iter().any(|other| other.from != other.to && is_the_row(&other.entity, &other.row))
}
