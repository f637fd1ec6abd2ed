//! Parses a line of a log: a command with its reply, an observed row, or a deletion.

use super::LineDefaults;
use super::envelope::{WRAPPERS, unquoted};
use super::lenient::{PassedOver, Reading};
use super::line::{Exchange, LogLine, LogRecord, Observation};
use super::spelling::{self, is_same_name};
use super::unread;
use selvedge_spec::interpret::wire::{self, Reply, WireError};
use selvedge_spec::interpret::{Input, Row, Value};
use selvedge_spec::ir::{CommandId, EntityId, Field, System, Type};
use selvedge_spec::names::nearest;
use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, Visitor};
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

/// The description of a valid line, for error messages.
pub(super) const EXPECTED: &str = r#"a line is {"command": ..., "reply": ...}, {"row": ...} or {"deleted": ...}, with "entity" in the last two if there are several"#;

/// A string that borrows from the line unless it has escapes.
#[derive(Deserialize)]
struct LineText<'a>(#[serde(borrow)] Cow<'a, str>);

/// The keys of a line whose values the declaration describes.
#[derive(Clone, Copy)]
enum LinePart {
    Command,
    Reply,
    Row,
    Deleted,
}

/// A line while it is parsed.
#[derive(Default)]
pub(super) struct LineParts<'a> {
    at: Option<Json>,
    uid: Option<LineText<'a>>,
    entity: Option<LineText<'a>>,
    effect: Option<LineText<'a>>,
    command: Option<(CommandId, Input)>,
    reply: Option<Reply>,
    row: Option<Row>,
    deleted: Option<Value>,
    /// The parts that are not decoded yet.
    raw: Vec<(LinePart, &'a RawValue)>,
    /// The values under which a logger may have put the record, with their keys.
    pub(super) wrapped: Vec<(&'static str, &'a RawValue)>,
    passed_over: PassedOver,
    /// The time zone of instants that have none.
    zone: Option<&'a jiff::tz::TimeZone>,
}

/// The first member of a line that is an object with an outcome, such as `response`.
fn misplaced_reply(text: &str) -> Option<(String, &RawValue)> {
    if !unread::mentions_outcome(text) {
        return None;
    }
    let members: BTreeMap<String, &RawValue> = serde_json::from_str(text).ok()?;
    let has_outcome = |value: &RawValue| {
        let keys = serde_json::from_str::<BTreeMap<String, Json>>(&unquoted(value)).unwrap_or_default();
        keys.keys().any(|key| is_same_name(key, "outcome"))
    };
    members.into_iter().find(|(key, value)| !is_same_name(key, "command") && has_outcome(value))
}

impl<'a> LineParts<'a> {
    /// Parses an object.
    pub(super) fn of(system: &System, text: &'a str, defaults: LineDefaults<'a>) -> serde_json::Result<Self> {
        let mut parts = Self::default();
        // One pass decodes a line in the wire format. Any other line is split first, and then each part is decoded.
        if parts.parse(system, text, true).is_err() {
            parts = Self::default();
            parts.parse(system, text, false)?;
        }
        parts.entity = parts.entity.or(defaults.entity.map(|name| LineText(name.into())));
        parts.zone = defaults.zone;
        Ok(parts)
    }

    pub(super) fn has_row_or_command(&self) -> bool {
        let is_one =
            |(part, raw): &(_, &RawValue)| matches!(part, LinePart::Row | LinePart::Command) && raw.get() != "null";
        self.row.is_some() || self.command.is_some() || self.raw.iter().any(is_one)
    }

    /// Returns true if the object has any part of a record.
    pub(super) fn has_record(&self) -> bool {
        let is_uncertain = self.effect.as_ref().is_some_and(|effect| effect.0 == "unknown");
        self.has_row_or_command()
            || self.deleted.is_some()
            || self.reply.is_some()
            || !self.raw.is_empty()
            || is_uncertain
    }

    /// Returns true if the object itself has a state and a key.
    pub(super) fn is_bare_row(&self, system: &System) -> bool {
        let has = |name: &str| self.passed_over.keys.iter().any(|key| is_same_name(key, name));
        !self.has_row_or_command()
            && has("state")
            && system.entities.iter().any(|entity| has(&entity.key.wire) || has(entity.key.name.as_str()))
    }

    /// Returns true if the object itself has the key of an entity and one of its fields.
    pub(super) fn has_key_and_field(&self, system: &System) -> bool {
        let has = |field: &Field| {
            let is_field = |key: &String| is_same_name(key, &field.wire) || is_same_name(key, field.name.as_str());
            self.passed_over.keys.iter().any(is_field)
        };
        system.entities.iter().any(|entity| has(&entity.key) && entity.fields.iter().any(has))
    }

    /// Lists the keys of the object that would describe a record. `entity` is the one that [`LineParts::of`] got.
    pub(super) fn keys_about_record(&self, entity: Option<&str>) -> impl Iterator<Item = &'static str> + use<> {
        let names_entity = self.entity.as_ref().map(|name| &*name.0) != entity;
        let keys = [("at", self.at.is_some()), ("uid", self.uid.is_some()), ("entity", names_entity)];
        keys.into_iter().filter_map(|(key, is_present)| is_present.then_some(key))
    }

    /// Takes the whole object as the row.
    pub(super) fn take_as_row(&mut self, system: &System, text: &'a str) -> Result<(), String> {
        if self.deleted.is_some() || self.raw.iter().any(|(_, raw)| raw.get() != "null") {
            return Err("it is a bare row with the key `deleted` or `reply`: put the row under `row`".to_owned());
        }
        self.passed_over = PassedOver::default();
        let raw = serde_json::from_str(text).map_err(|error| format!("it is not JSON: {error}"))?;
        self.decode_leniently(system, LinePart::Row, raw).map_err(|problem| self.with_unknown_keys(&problem))?;
        // These keys describe the line, unless they are fields of the row.
        let mut is_of_line = |name| self.passed_over.keys.extract_if(.., |key| is_same_name(key, name)).count() > 0;
        is_of_line("entity");
        self.at = self.at.take().filter(|_| is_of_line("at"));
        self.uid = self.uid.take().filter(|_| is_of_line("uid"));
        self.effect = None;
        Ok(())
    }

    /// Decodes the record of the object `text`, and adds its deviations from the wire format to `passed_over`.
    pub(super) fn into_line(
        mut self,
        system: &System,
        number: u64,
        text: &str,
        passed_over: &mut PassedOver,
    ) -> Result<LogLine, String> {
        for (part, raw) in std::mem::take(&mut self.raw) {
            // `tracing` and CSV have an object as text.
            let content = unquoted(raw);
            let is_text = content.starts_with('{') && !matches!(part, LinePart::Deleted);
            let raw = is_text.then(|| serde_json::from_str(&content).ok()).flatten().unwrap_or(raw);
            self.decode_leniently(system, part, raw).map_err(|problem| self.with_unknown_keys(&problem))?;
        }
        if self.command.is_some()
            && self.reply.is_none()
            && let Some((key, reply)) = misplaced_reply(text)
        {
            self.passed_over.keys.remove(&key);
            self.passed_over.spelling(&key, "reply");
            self.decode_leniently(system, LinePart::Reply, reply).map_err(|problem| format!("`{key}`: {problem}"))?;
        }
        if self.command.is_some() && self.reply.is_none() && unread::has_outcome(system, &self.passed_over, text) {
            return Err("its `outcome` is outside a reply: put the whole reply under `reply`".to_owned());
        }
        let record = self.record(system)?;
        if let LogRecord::Row(Observation { entity, row: Some(row), .. }) = &record
            && let entity = system.entity(*entity)
            && let Some(key) = unread::later_state(entity, &entity.states[row.state.0].wire, &self.passed_over, text)
        {
            return Err(format!("`{key}` has another state than the row: log the row as it is after the change"));
        }
        let at = self.at.as_ref().map(|at| spelling::instant(at, self.zone));
        let at = at.transpose().map_err(|problem| format!("`at`: {problem}"))?;
        passed_over.add(&self.passed_over);
        Ok(LogLine { number, record, at, window: super::symbolic::Window::default(), waited_until: None })
    }

    fn parse(&mut self, system: &System, text: &'a str, decodes: bool) -> serde_json::Result<()> {
        let mut json = serde_json::Deserializer::from_str(text);
        json.deserialize_map(LineVisitor { system, parts: self, decodes })?;
        json.end()
    }

    /// The entity of a part. Commands and replies name their own, so any serves for them.
    fn entity_of(&self, system: &System, part: LinePart) -> Result<EntityId, String> {
        match part {
            LinePart::Command | LinePart::Reply => Ok(EntityId(0)),
            LinePart::Row | LinePart::Deleted => entity(system, self.entity.as_ref().map(|name| &*name.0)),
        }
    }

    fn decode<'de>(
        &mut self,
        system: &System,
        part: LinePart,
        entity: EntityId,
        json: impl Deserializer<'de>,
    ) -> Result<(), WireError> {
        match part {
            LinePart::Command => self.command = Some(wire::decode_command(system, json)?),
            LinePart::Reply => self.reply = Some(wire::decode_reply(system, json)?),
            LinePart::Row => self.row = Some(wire::decode_row(system, entity, json)?),
            LinePart::Deleted => self.deleted = Some(wire::decode_value(system, system.identity(entity), json)?),
        }
        Ok(())
    }

    fn decode_leniently(&mut self, system: &System, part: LinePart, raw: &RawValue) -> Result<(), String> {
        if raw.get() == "null" {
            self.passed_over.nulls = true;
            return Ok(());
        }
        let entity = self.entity_of(system, part)?;
        // As a value of any type, the part is refused only for a key that occurs twice.
        let decoded = self.decode(system, part, entity, raw).or_else(|strict| {
            wire::decode_value(system, &Type::Json, raw).map_err(|error| error.to_string())?;
            let mut json: Json = serde_json::from_str(raw.get()).map_err(|_| strict.to_string())?;
            let reading = Reading { system, zone: self.zone };
            match part {
                LinePart::Command => self.passed_over.command(reading, &mut json),
                LinePart::Reply => self.passed_over.reply(reading, &mut json),
                LinePart::Row => self.passed_over.row(reading, system.entity(entity), &mut json),
                LinePart::Deleted => self.passed_over.value(reading, system.identity(entity), &mut json),
            }?;
            self.decode(system, part, entity, &json).map_err(|error| error.to_string())
        });
        decoded.map_err(|error| match part {
            LinePart::Command => {
                let near =
                    similar_command(system, raw).map_or(String::new(), |near| format!(", did you mean `{near}`?"));
                format!("it is not a command of {}: {error}{near}", system.name)
            }
            LinePart::Reply => format!("it is not a reply of {}: {error}", system.name),
            LinePart::Row => format!("it is not a row of {}: {error}", system.entity(entity).name),
            LinePart::Deleted => format!("it is not an identity of {}: {error}", system.entity(entity).name),
        })
    }

    /// Adds the unknown keys to a problem, because one of them may be misspelt.
    fn with_unknown_keys(&self, problem: &str) -> String {
        if self.passed_over.keys.is_empty() {
            return problem.to_owned();
        }
        format!("{problem} ({})", super::render::unknown_keys(&self.passed_over))
    }

    fn record(&mut self, system: &System) -> Result<LogRecord, String> {
        let is_uncertain = match self.effect.as_ref().map(|effect| &*effect.0) {
            None => false,
            Some("unknown") if self.command.is_some() && self.reply.is_none() => true,
            Some(_) => return Err("`effect` can only be \"unknown\", for a command without a reply".to_owned()),
        };
        let (key, row) = match (self.command.take(), self.reply.take(), self.row.take(), self.deleted.take()) {
            (Some((command, _)), Some(reply), None, None) if reply.command != command => {
                let (asked, answered) = (&system.command(command).name, &system.command(reply.command).name);
                return Err(format!("the command is `{asked}`, and the reply belongs to `{answered}`"));
            }
            (Some((command, input)), reply, None, None) => {
                let entity = system.command(command).entity;
                return Ok(LogRecord::Command(Exchange { command, entity, input, reply, is_uncertain }));
            }
            (None, None, Some(row), None) => (row.key.clone(), Some(row)),
            (None, None, None, Some(key)) => (key, None),
            _ => {
                return Err(format!(
                    "{}: {EXPECTED}",
                    self.with_unknown_keys("it does not contain exactly one record")
                ));
            }
        };
        let uid = self.uid.as_ref().map(|uid| Rc::from(&*uid.0));
        Ok(LogRecord::Row(Observation { entity: self.entity_of(system, LinePart::Row)?, key, row, uid }))
    }
}

struct LineVisitor<'v, 'a> {
    system: &'v System,
    parts: &'v mut LineParts<'a>,
    /// True if the parts are decoded at once.
    decodes: bool,
}

impl<'a> Visitor<'a> for LineVisitor<'_, 'a> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(self, mut map: A) -> Result<(), A::Error> {
        const KEYS: [&str; 8] = ["command", "reply", "row", "deleted", "uid", "entity", "effect", "at"];
        const PARTS: [LinePart; 4] = [LinePart::Command, LinePart::Reply, LinePart::Row, LinePart::Deleted];
        let (Self { system, parts, decodes }, mut seen) = (self, [false; KEYS.len()]);
        while let Some(LineText(key)) = map.next_key()? {
            let exact = KEYS.iter().position(|known| *known == key);
            let Some(index) = exact.or_else(|| KEYS.iter().position(|known| is_same_name(known, &key))) else {
                parts.passed_over.key(&key);
                let value: &RawValue = map.next_value()?;
                parts.wrapped.extend(WRAPPERS.into_iter().find(|own| *own == key).map(|own| (own, value)));
                continue;
            };
            if std::mem::replace(&mut seen[index], true) {
                return Err(Error::duplicate_field(KEYS[index]));
            }
            if exact.is_none() {
                parts.passed_over.spelling(&key, KEYS[index]);
            }
            match PARTS.get(index) {
                Some(part) if decodes => map.next_value_seed(PartSeed { system, parts, part: *part })?,
                Some(part) => parts.raw.push((*part, map.next_value()?)),
                None if KEYS[index] == "at" => parts.at = map.next_value()?,
                None => {
                    let texts = [&mut parts.uid, &mut parts.entity, &mut parts.effect];
                    *texts[index - PARTS.len()] = map.next_value()?;
                }
            }
        }
        Ok(())
    }
}

struct PartSeed<'v, 'a> {
    system: &'v System,
    parts: &'v mut LineParts<'a>,
    part: LinePart,
}

impl<'de> DeserializeSeed<'de> for PartSeed<'_, '_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, json: D) -> Result<(), D::Error> {
        let entity = self.parts.entity_of(self.system, self.part).map_err(Error::custom)?;
        self.parts.decode(self.system, self.part, entity, json).map_err(Error::custom)
    }
}

/// The name of a command that is similar to an unknown one.
fn similar_command<'a>(system: &'a System, command: &RawValue) -> Option<&'a str> {
    let command: Json = serde_json::from_str(command.get()).ok()?;
    let name = command.as_object()?.keys().next()?;
    nearest(name, system.commands.iter().map(|command| command.name.as_str())).filter(|near| near != name)
}

/// The entity of a row: the named one, or the only one.
pub(super) fn entity(system: &System, name: Option<&str>) -> Result<EntityId, String> {
    let names = || system.entities.iter().map(|entity| entity.name.as_str()).collect::<Vec<_>>().join(", ");
    match name {
        None if system.entities.len() == 1 => Ok(EntityId(0)),
        None => Err(format!("`entity` is missing, and `--entity` is not given: one of {}", names())),
        Some(name) => system
            .entities
            .iter()
            .position(|entity| entity.name.text == name)
            .map(EntityId)
            .ok_or_else(|| format!("no entity is called `{name}`: there is {}", names())),
    }
}
