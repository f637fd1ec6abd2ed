//! Who sends the command of each step of a path, and which emission each delivery belongs to.
//!
//! For example, step 1 emits a message, step 2 cancels the row that it is for, and step 3 delivers it. That is one
//! [`Flight`], from step 1 to step 3, which step 2 has *overtaken*.

use crate::report::StepReport;
use selvedge_spec::interpret::{self, Input, StepResult, Value, wire};
use selvedge_spec::ir::{CommandId, EntityId, EventId, System, Type, TypeKind};

/// The sender of a step, and the messages that it emits.
#[derive(Clone, Debug, Default)]
pub struct StepFlow {
    pub(super) sender: StepSender,
    /// The addressed row, if the step is a command.
    pub(super) row: Option<RowName>,
    /// The command with its input, without a word about its sender.
    pub(super) call: String,
    pub(super) sent: Vec<SentMessage>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum StepSender {
    /// The actor of the step, or any client.
    #[default]
    Client,
    Timer,
    Message {
        event: String,
        /// True if the message still waits after this step, or has been accepted before it.
        is_repeat: bool,
    },
}

/// A row as people write it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RowName {
    pub(super) is_outside: bool,
    pub(super) entity: String,
    pub(super) key: String,
    /// The key as JSON, in which no two keys read alike.
    pub(super) wire: String,
}

/// An emitted event on its way to one command.
#[derive(Clone, Debug)]
pub(super) struct SentMessage {
    pub(super) event: String,
    pub(super) origin: RowName,
    pub(super) target: RowName,
    command: String,
    /// The command as [`StepReport::wire`] has it.
    wire: serde_json::Value,
}

impl StepFlow {
    /// The flow of a command. `input` is as the checker executes it, with messages as hidden rows, and `declared` as the
    /// user has declared it. `step` is `None` if the command is only issued.
    pub(super) fn of(
        system: &System,
        id: CommandId,
        input: &Input,
        declared: &Input,
        step: Option<&StepResult>,
    ) -> Self {
        let command = system.command(id);
        let sender = match &command.from {
            Some(from) => {
                StepSender::Message { event: from.name.text.clone(), is_repeat: interpret::is_repeat(command, input) }
            }
            None if command.due.is_some() => StepSender::Timer,
            None => StepSender::Client,
        };
        let row = declared.0[command.key_input].as_ref().map(|key| RowName::new(system, command.entity, key));

        let mut sent = Vec::new();
        if let Some((step, addressed)) = step.zip(row.as_ref()) {
            if let Some((event, values)) = &step.event {
                sent.extend(messages(system.as_declared(), addressed, *event, values));
            }
            for more in &step.more_events {
                let origin = more.row.as_ref().map(|(entity, key)| RowName::new(system, *entity, key));
                let (event, values) = &more.event;
                sent.extend(messages(system.as_declared(), origin.as_ref().unwrap_or(addressed), *event, values));
            }
        }
        Self { sender, row, call: super::path::command_text(system, id, declared), sent }
    }
}

fn messages(system: &System, origin: &RowName, event: EventId, values: &[Option<Value>]) -> Vec<SentMessage> {
    let each = system.commands.iter().enumerate().filter_map(|(index, command)| {
        let from = command.from.as_ref().filter(|from| from.event == Some(event))?;
        let input = Input::from_event(command, values);
        Some(SentMessage {
            event: from.name.text.clone(),
            origin: origin.clone(),
            target: RowName::new(system, command.entity, input.0[command.key_input].as_ref()?),
            command: command.name.text.clone(),
            wire: wire::encode_command(system, CommandId(index), &input),
        })
    });
    each.collect()
}

impl RowName {
    fn new(system: &System, id: EntityId, key: &Value) -> Self {
        let entity = system.entity(id);
        Self {
            is_outside: system.as_declared().is_outside(id),
            entity: entity.name.text.clone(),
            key: key_text(system, &entity.key.ty, key),
            wire: wire::encode_value(system, &entity.key.ty, key).to_string(),
        }
    }

    fn is_moved_by(&self, step: &StepReport) -> bool {
        let others = step.others.iter().map(|other| (&other.entity, &other.row, other.from != other.to));
        let mut rows = others.chain([(&step.entity, &step.row, step.from != step.to)]);
        rows.any(|(entity, key, is_moved)| is_moved && *entity == self.entity && *key == self.wire)
    }

    /// `Order 1`
    pub(super) fn text(&self) -> String {
        format!("{} {}", self.entity, self.key)
    }
}

/// A key without quotes, braces or the names of its parts: `acme/7`.
fn key_text(system: &System, ty: &Type, key: &Value) -> String {
    if let (Some(TypeKind::Record(fields)), Value::Record(parts)) = (system.underlying_kind(ty), key) {
        let parts = fields.iter().zip(parts.iter());
        let parts = parts.filter_map(|(field, part)| Some(key_text(system, &field.ty, part.as_ref()?)));
        return parts.collect::<Vec<_>>().join("/");
    }

    match wire::encode_value(system, ty, key) {
        serde_json::Value::String(text) if !text.trim().is_empty() => text,
        other => other.to_string(),
    }
}

/// A message of a path.
pub(super) struct Flight<'a> {
    pub(super) message: &'a SentMessage,
    /// The index of the step that emits it.
    pub(super) sent: usize,
    /// The indices of the steps that deliver it.
    pub(super) deliveries: Vec<usize>,
    /// True once a delivery was neither a repeat nor rejected.
    pub(super) is_accepted: bool,
}

impl Flight<'_> {
    /// Finds the last step between the emission and `end` that changes the state of the origin or the target.
    /// Deliveries of the same event do not count.
    pub(super) fn overtaken_by(&self, path: &[StepReport], end: usize) -> Option<usize> {
        let SentMessage { event, origin, target, .. } = self.message;
        (self.sent + 1..end).rev().find(|index| {
            let step = &path[*index];
            let is_same_event =
                matches!(&step.flow.sender, StepSender::Message { event: delivered, .. } if delivered == event);
            !is_same_event && (origin.is_moved_by(step) || target.is_moved_by(step))
        })
    }

    /// Returns true if the message was emitted before the step at this index, and its last delivery is still to come.
    pub(super) fn is_under_way_at(&self, index: usize) -> bool {
        self.sent < index && (!self.is_accepted || self.deliveries.iter().any(|step| *step >= index))
    }

    fn describe(&self) -> String {
        let SentMessage { event, origin, target, command, .. } = self.message;
        format!("`{event}` from {} to `{command}` on {}, since step {}", origin.text(), target.text(), self.sent + 1)
    }
}

/// The messages of a path, in the order of their emission. Of equal messages, the oldest is taken to arrive first.
pub(super) fn flights(path: &[StepReport]) -> Vec<Flight<'_>> {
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
