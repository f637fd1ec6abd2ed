//! Names the sender of the command of a step, and the messages that the step emits.

use selvedge_spec::interpret::{self, Input, StepResult, Value, wire};
use selvedge_spec::ir::{CommandId, EntityId, EventId, LoweredSystem, OutcomeId, System, Type, TypeKind};

/// The sender of a step, and the messages that it emits.
#[derive(Clone, Debug, Default)]
pub struct StepFlow {
    /// The sender.
    pub sender: StepSender,
    /// The addressed row, if the step is a command.
    pub row: Option<RowName>,
    /// The command with its input, without a word about its sender.
    pub call: String,
    /// The same as data, if the step is a command.
    pub(crate) invocation: Option<Invocation>,
    /// The effect of a machine's transition in words, such as `stays Paid`. Only a step [for a
    /// page](crate::report::Wording::for_page) has it.
    pub transition: Option<String>,
    /// The messages that the step emits.
    pub sent: Vec<SentMessage>,
}

/// A command with its input and its answer.
#[derive(Clone, Debug)]
pub(crate) struct Invocation {
    pub(crate) command: CommandId,
    /// The declared inputs.
    pub(crate) input: Input,
    /// `None` if the command is only issued, or has no answer.
    pub(crate) outcome: Option<OutcomeId>,
}

/// The sender of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum StepSender {
    /// The actor of the step, or any client.
    #[default]
    Client,
    /// The timer of the row.
    Timer,
    /// The delivery of a message.
    Message {
        /// The name of its event.
        event: String,
        /// True if this is not the delivery that marks the message as accepted. Either an earlier one has done that, or
        /// the answer to this one is lost, so that the message still waits.
        is_repeat: bool,
    },
}

/// A row as people write it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowName {
    /// True if the row belongs to an outside system.
    pub is_outside: bool,
    /// The name of its entity.
    pub entity: String,
    /// Its key.
    pub key: String,
    /// The key as JSON, in which no two keys read alike.
    pub wire: String,
}

/// An emitted event on its way to one command.
#[derive(Clone, Debug)]
pub struct SentMessage {
    /// The name of the event.
    pub event: String,
    /// The row that has emitted it.
    pub origin: RowName,
    /// The row that the command addresses.
    pub target: RowName,
    /// The name of the command.
    pub command: String,
    /// The command as [`StepReport::wire`](super::StepReport::wire) has it.
    pub wire: serde_json::Value,
}

impl StepFlow {
    /// The flow of a command. `input` is as the checker executes it, with messages as hidden rows, and `declared` as
    /// the user has declared it. `step` is `None` if the command is only issued.
    #[must_use]
    pub fn of(
        system: &LoweredSystem,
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

        let sent = match (step, &row) {
            (Some(step), Some(addressed)) => emitted_messages(system, step, addressed),
            _ => Vec::new(),
        };
        let invocation = Invocation { command: id, input: declared.clone(), outcome: step.map(|step| step.outcome) };
        Self {
            sender,
            row,
            call: super::path::command_text(system, id, declared),
            invocation: Some(invocation),
            transition: None,
            sent,
        }
    }
}

/// Lists the messages of all events of a step. An event comes from the addressed row, unless it names another.
fn emitted_messages(system: &LoweredSystem, step: &StepResult, addressed: &RowName) -> Vec<SentMessage> {
    let mut sent = Vec::new();
    if let Some((event, values)) = &step.event {
        sent.extend(messages(system.as_declared(), addressed, *event, values));
    }
    for more in &step.more_events {
        let origin = more.row.as_ref().map(|(entity, key)| RowName::new(system, *entity, key));
        let (event, values) = &more.event;
        sent.extend(messages(system.as_declared(), origin.as_ref().unwrap_or(addressed), *event, values));
    }
    sent
}

/// Lists a message for each command that comes `from` an event.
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
            is_outside: system.is_outside(id),
            entity: entity.name.text.clone(),
            key: key_text(system, &entity.key.ty, key),
            wire: wire::encode_value(system, &entity.key.ty, key).to_string(),
        }
    }

    /// `Order 1`
    #[must_use]
    pub fn text(&self) -> String {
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
