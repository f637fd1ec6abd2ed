//! Decodes a *plain* line in one pass: a command with its reply, or a row, exactly in the wire format and without other
//! keys. Most lines are plain. This is only a short cut: for any other line it gives up, and the general reader, which
//! splits a line before it decodes the parts, reads it or says what is wrong.

use super::reading::Reading;
use crate::line::{Exchange, LineTime, LogRecord, ObservedRow};
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{Input, Row};
use selvedge_spec::ir::{CommandId, EntityId, System};
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, Visitor};
use std::fmt;

/// The record of a plain line, and its instant.
pub(crate) fn read(reading: Reading, text: &str) -> Option<(LogRecord, Option<LineTime>)> {
    if !reading.mapping.takes_lines_as_they_are() || !text.starts_with('{') {
        return None;
    }

    let mut json = serde_json::Deserializer::from_str(text);
    let mut parts = PlainLine::default();
    json.deserialize_map(LineVisitor { reading, parts: &mut parts }).ok()?;
    json.end().ok()?;

    let at = parts.at.map(|at| reading.moment(at)).transpose().ok()?;
    Some((parts.into_record(reading)?, at))
}

/// The values of a line.
#[derive(Default)]
struct PlainLine<'t> {
    command: Option<(CommandId, Input)>,
    reply: Option<Reply>,
    row: Option<(EntityId, Row)>,
    entity: Option<&'t str>,
    uid: Option<&'t str>,
    at: Option<&'t str>,
}

impl PlainLine<'_> {
    fn into_record(self, reading: Reading) -> Option<LogRecord> {
        match (self.command, self.reply, self.row) {
            (Some((command, input)), Some(reply), None) if reply.command == command => {
                let entity = reading.system.command(command).entity;
                Some(LogRecord::Command(Exchange { command, entity, input, reply: Some(reply), result: None }))
            }
            (None, None, Some((entity, row))) => {
                let key = row.key.clone();
                let uid = self.uid.map(Into::into);
                Some(LogRecord::Row(ObservedRow { entity, key, row: Some(row), uid }))
            }
            _ => None,
        }
    }
}

struct LineVisitor<'a, 'p, 't> {
    reading: Reading<'a>,
    parts: &'p mut PlainLine<'t>,
}

impl<'t> Visitor<'t> for LineVisitor<'_, '_, 't> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a plain line")
    }

    fn visit_map<A: MapAccess<'t>>(self, mut map: A) -> Result<(), A::Error> {
        let Self { reading, parts } = self;
        let system = reading.system;

        while let Some(key) = map.next_key()? {
            match key {
                "command" if parts.command.is_none() => parts.command = Some(map.next_value_seed(CommandSeed(system))?),
                "reply" if parts.reply.is_none() => parts.reply = Some(map.next_value_seed(ReplySeed(system))?),
                "row" if parts.row.is_none() => {
                    let entity = reading.entity(parts.entity).map_err(Error::custom)?;
                    parts.row = Some((entity, map.next_value_seed(RowSeed(system, entity))?));
                }
                // An entity after the row could differ from the one for which the row was decoded.
                "entity" if parts.entity.is_none() && parts.row.is_none() => parts.entity = Some(map.next_value()?),
                "uid" if parts.uid.is_none() => parts.uid = Some(map.next_value()?),
                "at" if parts.at.is_none() => parts.at = Some(map.next_value()?),
                _ => return Err(Error::custom("")),
            }
        }
        Ok(())
    }
}

struct CommandSeed<'a>(&'a System);

impl<'t> DeserializeSeed<'t> for CommandSeed<'_> {
    type Value = (CommandId, Input);

    fn deserialize<D: Deserializer<'t>>(self, json: D) -> Result<Self::Value, D::Error> {
        wire::decode_command(self.0, json).map_err(Error::custom)
    }
}

struct ReplySeed<'a>(&'a System);

impl<'t> DeserializeSeed<'t> for ReplySeed<'_> {
    type Value = Reply;

    fn deserialize<D: Deserializer<'t>>(self, json: D) -> Result<Reply, D::Error> {
        wire::decode_reply(self.0, json).map_err(Error::custom)
    }
}

struct RowSeed<'a>(&'a System, EntityId);

impl<'t> DeserializeSeed<'t> for RowSeed<'_> {
    type Value = Row;

    fn deserialize<D: Deserializer<'t>>(self, json: D) -> Result<Row, D::Error> {
        wire::decode_row(self.0, self.1, json).map_err(Error::custom)
    }
}
