//! The lanes of a sequence diagram, and their order.

use selvedge_report::report::flights::Flight;
use selvedge_report::report::flow::{RowName, StepSender};
use selvedge_report::report::{ChangedRow, StepReport};

/// A vertical line of the diagram.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lane<'a> {
    Actor(&'a str),
    Timers,
    /// The other services, when they act by themselves.
    Outside,
    Row(&'a RowName),
}

impl<'a> Lane<'a> {
    /// The lane from which the command of a step comes.
    ///
    /// Do not call this for a message that an earlier step has emitted, which comes from the lane of the emitting row.
    /// Any other message comes from the lane `elsewhere`.
    pub(super) fn sender(step: &'a StepReport) -> Self {
        let is_outside = step.flow.row.as_ref().is_some_and(|row| row.is_outside);
        match step.flow.sender {
            StepSender::Client if is_outside && step.by.is_none() => Self::Outside,
            StepSender::Client => Self::Actor(step.by.as_deref().unwrap_or("client")),
            StepSender::Timer => Self::Timers,
            StepSender::Message { .. } => Self::Actor("elsewhere"),
        }
    }

    /// Returns the change of this lane's row, if a step changes that row although its command addresses another.
    pub(super) fn changed_by_also(self, step: &StepReport) -> Option<&ChangedRow> {
        let Self::Row(row) = self else { return None };
        step.others.iter().find(|other| other.entity == row.entity && other.row == row.wire)
    }

    pub(super) fn is_outside(self) -> bool {
        self == Self::Outside || matches!(self, Self::Row(row) if row.is_outside)
    }

    /// The position from left to right: actors, timers, the rows of the service, outside rows, and other services.
    fn rank(&self) -> usize {
        match self {
            Self::Actor(_) => 0,
            Self::Timers => 1,
            Self::Row(row) if !row.is_outside => 2,
            Self::Row(_) => 3,
            Self::Outside => 4,
        }
    }
}

/// Lists the lanes that a path needs, each once. Those of equal rank keep the order of their first use.
/// `flights` has each message that the path emits, with the indices of the steps that deliver it.
pub(super) fn lanes<'a>(path: &'a [StepReport], flights: &'a [Flight]) -> Vec<Lane<'a>> {
    let mut all = Vec::new();
    for (index, step) in path.iter().enumerate() {
        // A step that is no command, such as a wait, addresses no row.
        let Some(row) = &step.flow.row else { continue };
        let delivers_emitted_message = flights.iter().any(|flight| flight.deliveries.contains(&index));
        if !delivers_emitted_message {
            all.push(Lane::sender(step));
        }
        all.push(Lane::Row(row));
        all.extend(step.flow.sent.iter().map(|message| Lane::Row(&message.origin)));
    }

    let mut lanes = Vec::new();
    for lane in all {
        if !lanes.contains(&lane) {
            lanes.push(lane);
        }
    }
    lanes.sort_by_key(Lane::rank);
    lanes
}
