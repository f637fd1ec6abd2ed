//! Decodes the members of a line: a command with its reply, an observed row, or a deletion.
//!
//! A part in the wire format is decoded directly. Any other is first converted by `lenient`, and then passes the same
//! strict decoder. After an error, the caller forgets [`Decoder::row`], or all rows if that is `None`. So it is set as
//! early as possible, but only from a valid key.
//!
//! For example, `{"row": {"id": 7, "state": "Nonsense"}}` is an error that is known to concern row 7. Without a valid
//! `id`, the line may have changed any row.

mod commands;
mod rows;

use super::lenient::PassedOver;
use super::mapping::LINE_KEYS;
use super::members::{Member, Members};
use super::problems::not_a;
use super::reading::{Reading, text_of};
use super::spelling::{LONGEST_VALUE, abridged, is_field, is_same_name};
use super::{table, unread};
use crate::line::{Exchange, LineTime, LogRecord, ObservedRow, RowId};
use selvedge_spec::interpret::wire::{self, Reply, WireError};
use selvedge_spec::interpret::{Input, Row, Value};
use selvedge_spec::ir::{CommandId, EntityId, Field};
use serde_json::{Map, Value as Json};
use std::rc::Rc;

/// The description of a valid line, for error messages.
pub(crate) const EXPECTED: &str = r#"a line is {"command": ..., "reply": ...}, {"row": ...} or {"deleted": ...}, with "entity" in the last two if there are several"#;

/// The words by which a problem shows that a row has a state which is not declared.
pub(crate) const UNDECLARED_STATE: &str = ": state: one of ";

/// The place at which a line has its record.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RecordShape {
    /// Under the keys `command` and `reply`, `row` or `deleted`.
    Keyed,
    /// The line itself is a row.
    BareRow,
    /// `command` is a name, and the inputs are members of the line.
    Activity,
    /// The line has a mark of a deletion, and the key in any place.
    Deletion,
}

/// Decodes one line.
pub(crate) struct Decoder<'a> {
    reading: Reading<'a>,
    /// The values under [`LINE_KEYS`], in that order. `separate` fills them in, and each is taken once.
    parts: [Option<Member<'a>>; LINE_KEYS.len()],
    /// The other members.
    rest: Members<'a>,
    /// The value of the column that `--before` names. The caller sets it, since a deletion may have its key there.
    pub(crate) before: Option<Member<'a>>,
    pub(crate) passed_over: PassedOver,
    /// The row that the line is about, as soon as that is clear. It outlasts an error.
    pub(crate) row: Option<RowId>,
}

impl<'a> Decoder<'a> {
    pub(crate) fn new(reading: Reading<'a>) -> Self {
        Self {
            reading,
            parts: Default::default(),
            rest: Members::default(),
            passed_over: PassedOver::default(),
            row: None,
            before: None,
        }
    }

    /// Returns the record of a line, and its instant.
    pub(crate) fn line(
        &mut self,
        members: Members<'a>,
        shape: RecordShape,
    ) -> Result<(LogRecord, Option<LineTime>), String> {
        self.separate(members, shape)?;
        let record = match shape {
            RecordShape::Keyed => self.keyed(),
            RecordShape::BareRow => self.bare_row(),
            RecordShape::Activity => self.activity(),
            RecordShape::Deletion => self.deletion(),
        }?;
        if let Some((entity, key)) = record.row(self.reading.system) {
            self.row = Some((entity, key.clone()));
        }
        Ok((record, self.moment()?))
    }

    /// Takes the time of the line. It can be read after an error in the record too.
    pub(crate) fn moment(&mut self) -> Result<Option<LineTime>, String> {
        let Some(at) = self.take("at").filter(|at| !at.is_null()) else { return Ok(None) };
        let at = at.json(self.reading.system, None).and_then(|at| self.reading.moment(&text_of(&at)));
        at.map(Some).map_err(|problem| format!("`at`: {problem}"))
    }

    /// Separates the keys that describe the line from the other members. A field called `at`, say, stays a field.
    fn separate(&mut self, members: Members<'a>, shape: RecordShape) -> Result<(), String> {
        let system = self.reading.system;
        match shape {
            RecordShape::Keyed => self.separate_from(members, |_| false),
            RecordShape::BareRow | RecordShape::Deletion => {
                // If `entity` names none, it may be a field of the default entity.
                let named = self.reading.entity(members.get("entity").map(Member::text).as_deref());
                let entity = system.entity(named.or_else(|problem| self.reading.entity(None).map_err(|_| problem))?);
                self.separate_from(members, |key| {
                    is_field(key, &entity.key) || entity.fields.iter().any(|field| is_field(key, field))
                })
            }
            RecordShape::Activity => {
                let command = members.get("command").and_then(|name| self.reading.command(&name.text()));
                let inputs = command.map_or(&[][..], |command| &command.inputs);
                self.separate_from(members, |key| inputs.iter().any(|input| is_field(key, input)))
            }
        }
    }

    /// Puts each member into `parts` or `rest`. A key for which `is_declared` holds is a field, and goes into `rest`.
    fn separate_from(&mut self, members: Members<'a>, is_declared: impl Fn(&str) -> bool) -> Result<(), String> {
        for (key, member) in members.0 {
            let exact = LINE_KEYS.iter().position(|line_key| *line_key == key);
            let position = match exact.or_else(|| LINE_KEYS.iter().position(|line_key| is_same_name(line_key, &key))) {
                Some(position) if !is_declared(&key) => position,
                _ => {
                    self.rest.0.push((key, member));
                    continue;
                }
            };

            if self.parts[position].replace(member).is_some() {
                return Err(not_a("line", "a log", format!("it has `{}` twice", LINE_KEYS[position])));
            }
            if key != LINE_KEYS[position] {
                self.passed_over.note_spelling(&key, LINE_KEYS[position]);
            }
        }
        Ok(())
    }

    fn take(&mut self, key: &str) -> Option<Member<'a>> {
        self.parts[LINE_KEYS.iter().position(|line_key| *line_key == key)?].take()
    }

    /// Takes a part of the record, unless it is absent.
    fn take_part(&mut self, key: &str) -> Option<Member<'a>> {
        let member = self.take(key)?;
        self.passed_over.nulls |= member.is_null();
        Some(member).filter(|member| !member.is_null())
    }

    /// Takes a part that must be an object. Any other value belongs to the logger, and is noted as an unknown key.
    fn take_object(&mut self, key: &str) -> Option<std::borrow::Cow<'a, str>> {
        let object = self.take_part(key)?.object();
        if object.is_none() {
            self.passed_over.note_key(key);
        }
        object
    }

    fn take_text(&mut self, key: &str) -> Result<Option<std::borrow::Cow<'a, str>>, String> {
        match self.take(key).filter(|member| !member.is_null()) {
            Some(member) if !member.is_text() => Err(not_a("line", "a log", format!("`{key}` is no string"))),
            member => Ok(member.map(|member| member.text())),
        }
    }

    fn entity(&mut self) -> Result<EntityId, String> {
        let name = self.take_text("entity")?;
        self.reading.entity(name.as_deref())
    }

    fn keyed(&mut self) -> Result<LogRecord, String> {
        let system = self.reading.system;
        let command = self.take_object("command");
        let row = self.take_object("row");
        let deleted = self.take_part("deleted");
        let reply = self.take_part("reply");
        for (key, _) in &self.rest.0 {
            let is_part_of_row = row.is_some() && self.reading.mapping.column(key).is_some();
            if !is_part_of_row {
                self.passed_over.note_key(key);
            }
        }

        match (command, row, deleted, reply) {
            (Some(command), None, None, reply) => {
                let (id, input) = self.command(&command)?;
                self.exchange(id, input, reply)
            }
            (None, Some(text), None, None) => {
                let entity = self.entity()?;
                let row = self.row_of_text(entity, &text)?;
                self.row = Some((entity, row.key.clone()));
                unread::refuse_later_state(system.entity(entity), row.state, &self.rest)?;
                self.observation(entity, row.key.clone(), Some(row))
            }
            (None, None, Some(deleted), None) => {
                let entity = self.entity()?;
                let declared = system.entity(entity);
                let key = deleted.json(system, Some(&declared.key)).and_then(|json| self.value(&declared.key, json));
                let key = key.map_err(|problem| format!("it is not an identity of {}: {problem}", declared.name))?;
                self.observation(entity, key, None)
            }
            _ => Err(format!("{}: {EXPECTED}", self.with_unknown_keys("it does not contain exactly one record"))),
        }
    }

    fn bare_row(&mut self) -> Result<LogRecord, String> {
        // To pass over these two keys could hide a deletion or an outcome.
        for key in ["deleted", "reply"] {
            let is_mark = self.reading.mapping.deletions.iter().any(|mark| is_same_name(&mark.name, key));
            if self.take_part(key).is_some() && !is_mark {
                return Err(format!(
                    "it is a bare row with the key `{key}`: put the row under `row`, or pass over the key with `--column {key}=`"
                ));
            }
        }
        for key in ["command", "row", "effect"] {
            if self.take(key).is_some() {
                self.passed_over.note_key(key);
            }
        }

        let entity = self.entity()?;
        let members = std::mem::take(&mut self.rest);
        let row = self.row_of_members(entity, members)?;
        self.observation(entity, row.key.clone(), Some(row))
    }

    fn activity(&mut self) -> Result<LogRecord, String> {
        let system = self.reading.system;
        let name = self.take("command").map(|name| name.text()).unwrap_or_default();
        let mut members = self.rest.clone();

        let Some(command) = self.reading.command(&name) else {
            // With only one entity, even an unknown command shows which row it is about.
            if let [entity] = &system.entities[..] {
                table::rename(entity, &mut members, |name| self.reading.mapping.column(name).is_some());
                self.note_row(EntityId(0), &entity.key, &members);
            }
            let quoted = Json::from(&*name).to_string();
            let detail = format!("{}{}", abridged(&quoted, LONGEST_VALUE), self.similar(&name));
            return Err(not_a("command", &system.name, detail));
        };

        table::rename(system.entity(command.entity), &mut members, |name| self.reading.mapping.column(name).is_some());
        self.note_row(command.entity, &command.inputs[command.key_input], &members);

        let inputs: Vec<_> = command.inputs.iter().collect();
        let object = self.object(members, &inputs).map_err(|problem| self.not_a_command(&problem))?;
        let (id, input) = self.command_of_json(Json::Object(Map::from_iter([(command.name.text.clone(), object)])))?;
        let reply = self.take_part("reply");
        self.exchange(id, input, reply)
    }

    fn observation(&mut self, entity: EntityId, key: Value, row: Option<Row>) -> Result<LogRecord, String> {
        self.row = Some((entity, key.clone()));
        // Only a command may have an `effect`.
        self.take_effect(false)?;
        let uid = self.take_text("uid")?.map(|uid| Rc::from(&*uid));
        Ok(LogRecord::Row(ObservedRow { entity, key, row, uid }))
    }

    /// Returns true if the line has `"effect": "unknown"`. Unless `may_be_unknown`, that is an error.
    fn take_effect(&mut self, may_be_unknown: bool) -> Result<bool, String> {
        match self.take_text("effect")?.as_deref() {
            None => Ok(false),
            Some("unknown") if may_be_unknown => Ok(true),
            Some(_) => Err("`effect` can only be \"unknown\", for a command without a reply".to_owned()),
        }
    }

    fn exchange(&mut self, id: CommandId, input: Input, reply: Option<Member>) -> Result<LogRecord, String> {
        let system = self.reading.system;
        let command = system.command(id);
        self.row = input.0[command.key_input].clone().map(|key| (command.entity, key));

        let reply = match reply {
            Some(reply) => Some(self.reply(&reply.text())?),
            None => self.misplaced_reply()?,
        };
        if let Some(reply) = reply.as_ref().filter(|reply| reply.command != id) {
            let answered = &system.command(reply.command).name;
            return Err(format!("the command is `{}`, and the reply belongs to `{answered}`", command.name));
        }

        let is_uncertain = self.take_effect(reply.is_none())?;
        let has_succeeded = self.reading.mapping.has_only_successes && reply.is_none() && !is_uncertain;
        Ok(LogRecord::Command(Exchange {
            command: id,
            entity: command.entity,
            input,
            reply,
            is_uncertain,
            has_succeeded,
        }))
    }

    /// Reads an object with an outcome under another key than `reply`, such as `response`.
    fn misplaced_reply(&mut self) -> Result<Option<Reply>, String> {
        let Some((key, text)) = unread::object_with_outcome(&self.rest) else {
            return unread::refuse_outcome(self.reading.system, &self.rest).map(|()| None);
        };

        self.passed_over.keys.remove(&key);
        self.passed_over.note_spelling(&key, "reply");
        self.reply(&text).map(Some).map_err(|problem| format!("`{key}`: {problem}"))
    }

    /// Decodes a part in the wire format, in one pass. Returns `None` if it needs the lenient way.
    fn strictly<T>(&self, text: &str, decode: impl FnOnce(&mut JsonText) -> Result<T, WireError>) -> Option<T> {
        if !self.reading.mapping.keeps_wire_format() {
            return None;
        }
        let mut json = serde_json::Deserializer::from_str(text);
        let part = decode(&mut json).ok()?;
        json.end().is_ok().then_some(part)
    }

    /// Makes an object of the members. An undeclared member becomes `true` or `null`, because `lenient` needs only
    /// its name and its presence to report it.
    fn object(&self, mut members: Members, fields: &[&Field]) -> Result<Json, String> {
        let system = self.reading.system;
        let mut object = Map::new();
        for field in fields {
            let record = table::take_record(system, field, &mut members)?;
            object.extend(record.map(|record| (field.wire.clone(), record)));
        }

        for (key, member) in members.0 {
            let field = fields.iter().copied().find(|field| is_field(&key, field));
            if field.is_none() && !is_same_name(&key, "state") {
                object.insert(key.into_owned(), if member.is_null() { Json::Null } else { true.into() });
                continue;
            }

            if object.contains_key(&*key) {
                return Err(format!("the key `{key}` occurs twice"));
            }
            let value = member.json(system, field).map_err(|problem| format!("{key}: {problem}"))?;
            object.insert(key.into_owned(), value);
        }
        Ok(object.into())
    }

    fn value(&mut self, field: &Field, mut json: Json) -> Result<Value, String> {
        self.passed_over.convert_field(self.reading, field, &mut json)?;
        wire::decode_value(self.reading.system, &field.ty, &json).map_err(|error| error.to_string())
    }

    /// Notes the row that the line is about, if the members have its key once, and that is valid.
    fn note_row(&mut self, entity: EntityId, key: &Field, members: &Members) {
        let system = self.reading.system;
        let mut candidates = members.0.iter().filter(|(name, _)| is_field(name, key));

        let json = match (table::take_record(system, key, &mut members.clone()), candidates.next(), candidates.next()) {
            // The key is a record, with a column for each of its fields.
            (Ok(Some(record)), ..) => Some(record),
            (_, Some((_, member)), None) => member.json(system, Some(key)).ok(),
            _ => None,
        };
        self.row = json.and_then(|json| self.value(key, json).ok()).map(|key| (entity, key));
    }

    /// Adds the unknown keys to a problem, because one of them may be misspelt.
    fn with_unknown_keys(&self, problem: &str) -> String {
        if self.passed_over.keys.is_empty() || problem.contains(UNDECLARED_STATE) {
            return problem.to_owned();
        }
        format!("{problem} ({})", super::lenient::unknown_keys(&self.passed_over))
    }
}

type JsonText<'t> = serde_json::Deserializer<serde_json::de::StrRead<'t>>;

/// An error that says what is expected, with the text or the number that was found instead.
fn with_value(error: &WireError, json: &Json) -> String {
    let found = error.path.split('.').try_fold(json, |outer, key| outer.get(key));
    match found.filter(|found| error.words.ends_with("expected") && (found.is_string() || found.is_number())) {
        Some(found) => format!("{error}, not {}", abridged(&found.to_string(), LONGEST_VALUE)),
        None => error.to_string(),
    }
}
