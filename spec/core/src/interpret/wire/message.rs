//! Commands and replies.

use super::super::{Input, RowEvent, StepResult, Value};
use super::column::{ObjectShape, encode_object};
use super::decode::reading;
use super::encode::encode_value;
use super::error::WireError;
use super::object::{NamedItems, SingleKeySeed};
use super::reply::ReplySeed;
use crate::ir::{CommandId, ErrorId, EventId, OutcomeId, Payload, System};
use serde::de::{DeserializeSeed, Deserializer};
use serde_json::{Map, Value as Json};

/// The reply to a command: the result without the changes of rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The executed command.
    pub command: CommandId,
    /// The outcome that answered.
    pub outcome: OutcomeId,
    /// The first event of the addressed row, with one value for each of its fields.
    pub event: Option<(EventId, Vec<Option<Value>>)>,
    /// All other events.
    pub more_events: Vec<RowEvent>,
    /// The error reported, with one value for each of its fields.
    pub error: Option<(ErrorId, Vec<Option<Value>>)>,
}

impl Reply {
    /// Creates the reply for the result of `command`.
    #[must_use]
    pub fn from_step(command: CommandId, step: &StepResult) -> Self {
        Self {
            command,
            outcome: step.outcome,
            event: step.event.clone(),
            more_events: step.more_events.clone(),
            error: step.error.clone(),
        }
    }
}

/// Encodes a command: an object with the command's name as its key and the inputs as its value.
///
/// # Panics
/// Panics if the input does not belong to the command.
#[must_use]
pub fn encode_command(system: &System, command: CommandId, input: &Input) -> Json {
    let command = system.command(command);
    named(&command.name.text, encode_object(system, ObjectShape::Fields(&command.inputs), &input.0))
}

/// Decodes a command from a JSON document or from JSON text.
///
/// # Errors
/// Returns an error if the JSON is not exactly one command of the system.
pub fn decode_command<'de>(system: &System, json: impl Deserializer<'de>) -> Result<(CommandId, Input), WireError> {
    let (index, input) = reading(system, json, |reader, json| {
        SingleKeySeed { reader, named: NamedItems::Commands(&system.commands) }.deserialize(json)
    })?;
    Ok((CommandId(index), Input(input)))
}

/// Encodes a reply.
///
/// # Panics
/// Panics if the reply does not belong to the system.
#[must_use]
pub fn encode_reply(system: &System, reply: &Reply) -> Json {
    let command = system.command(reply.command);
    let mut object = Map::new();
    object.insert("command".to_owned(), command.name.text.clone().into());
    object.insert("outcome".to_owned(), command.outcome(reply.outcome).wire.clone().into());
    if let Some((id, values)) = &reply.event {
        object.insert("event".to_owned(), encode_payload(system, &system.events[id.0], values));
    }
    if let Some((id, values)) = &reply.error {
        object.insert("error".to_owned(), encode_payload(system, &system.errors[id.0], values));
    }
    if !reply.more_events.is_empty() {
        object.insert(
            "more_events".to_owned(),
            reply.more_events.iter().map(|event| encode_row_event(system, event)).collect(),
        );
    }
    Json::Object(object)
}

fn encode_row_event(system: &System, RowEvent { row, event: (id, values) }: &RowEvent) -> Json {
    let mut object = Map::new();
    if let Some((entity, key)) = row {
        let entity = system.entity(*entity);
        object.insert("row".to_owned(), named(&entity.name.text, encode_value(system, &entity.key.ty, key)));
    }
    object.insert("event".to_owned(), encode_payload(system, &system.events[id.0], values));
    Json::Object(object)
}

/// Decodes a reply from a JSON document or from JSON text. It does not check that the outcome can have this event or
/// error.
///
/// # Errors
/// Returns an error if the JSON is not exactly one reply of the system.
pub fn decode_reply<'de>(system: &System, json: impl Deserializer<'de>) -> Result<Reply, WireError> {
    reading(system, json, |reader, json| ReplySeed(reader).deserialize(json))
}

fn encode_payload(system: &System, payload: &Payload, values: &[Option<Value>]) -> Json {
    named(&payload.name.text, encode_object(system, ObjectShape::Fields(&payload.fields), values))
}

fn named(name: &str, value: Json) -> Json {
    Json::Object(std::iter::once((name.to_owned(), value)).collect())
}
