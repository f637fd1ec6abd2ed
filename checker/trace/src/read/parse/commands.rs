//! Decodes a command with its reply.
//!
//! A [`Problem`] names the addressed row if the line has a valid key, so that an invalid input leaves the other rows
//! known. The key is therefore decoded alone, before the other inputs.
//!
//! The decoder's `parts` are the values under the keys of a line, such as `command` and `reply`. `parts.others` has all
//! other members. `passed_over` converts other spellings to the wire format, and notes them for the report.

use super::wire_errors::flaw_of;
use super::{Decoder, Problem};
use crate::line::{Exchange, LogRecord, RowId};
use crate::read::flaw::Flaw;
use crate::read::line_key::LineKey;
use crate::read::members::{Member, Members, parsed};
use crate::read::quoting::{LONGEST_VALUE, abridged};
use crate::read::{table, unread};
use selvedge_spec::interpret::Input;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::ir::{CommandId, EntityId};
use selvedge_spec::spelling::nearest;
use serde_json::{Map, Value as Json};

impl Decoder<'_> {
    /// Decodes a line such as `{"command": {"Pay": {"id": 7}}, "reply": ...}`. `text` is the object under `command`.
    pub(super) fn labelled_command(&mut self, text: &str, reply: Option<Member>) -> Result<LogRecord, Problem> {
        // A text in exactly the wire format takes one pass. Any other is parsed, converted, and then decoded.
        let system = self.reading.system;
        if let Some((id, input)) = self.decode_strictly(text, |json| wire::decode_command(system, json)) {
            return self.exchange(id, input, reply);
        }

        let json = parsed(system, text).map_err(|words| self.not_a_command(words.into()))?;
        let row = self.addressed_row(text);
        let (id, input) = self.command_of_json(json).map_err(|flaw| Problem::about(row, flaw))?;
        self.exchange(id, input, reply)
    }

    /// Finds row 7 in `{"Pay": {"id": 7}}`, whatever the other inputs are.
    fn addressed_row(&mut self, text: &str) -> Option<RowId> {
        let (members, _) = Members::of_json(text).ok()?;
        let [(name, inputs)] = &members.0[..] else { return None };
        let command = self.reading.command(name)?;
        let inputs = inputs.text();
        let (inputs, _) = Members::of_json(&inputs).ok()?;
        self.row_id(command.entity, &command.inputs[command.key_input], &inputs)
    }

    /// Decodes an *activity*: a line such as `command=Pay id=7`, which names a command and has the inputs next to it.
    pub(super) fn activity(&mut self) -> Result<LogRecord, Problem> {
        let name = self.parts.take(LineKey::Command).map(|name| name.text()).unwrap_or_default();
        let Some(command) = self.reading.command(&name) else { return Err(self.unknown_activity(&name)) };

        let mut members = self.parts.others.clone();
        table::rename(self.reading.system.entity(command.entity), &mut members, self.reading.mapping);
        let row = self.row_id(command.entity, &command.inputs[command.key_input], &members);

        let inputs: Vec<_> = command.inputs.iter().collect();
        let object = self.json_object(members, &inputs).map_err(|words| self.not_a_command(words.into()));
        let (id, input) = object
            .and_then(|object| self.command_of_json(Map::from_iter([(command.name.text.clone(), object)]).into()))
            .map_err(|flaw| Problem::about(row, flaw))?;
        let reply = self.parts.take_unless_null(LineKey::Reply, &mut self.passed_over);
        self.exchange(id, input, reply)
    }

    fn unknown_activity(&mut self, name: &str) -> Problem {
        let system = self.reading.system;
        // With only one entity, even an unknown command shows which row it is about.
        let row = if let [entity] = &system.entities[..] {
            let mut members = self.parts.others.clone();
            table::rename(entity, &mut members, self.reading.mapping);
            self.row_id(EntityId(0), &entity.key, &members)
        } else {
            None
        };

        let quoted = Json::from(name).to_string();
        let detail = format!("{}{}", abridged(&quoted, LONGEST_VALUE), self.propose_command(name));
        Problem::about(row, Flaw::from(detail).not_a("command", &system.name))
    }

    fn command_of_json(&mut self, mut json: Json) -> Result<(CommandId, Input), Flaw> {
        let converted = self.passed_over.convert_command(self.reading, &mut json);
        let command = converted
            .and_then(|()| wire::decode_command(self.reading.system, &json).map_err(|error| flaw_of(&error, &json)));

        command.map_err(|flaw| {
            let name = json.as_object().and_then(|object| object.keys().next());
            let proposal = name.map_or_else(String::new, |name| self.propose_command(name));
            self.not_a_command(flaw.followed_by(&proposal))
        })
    }

    fn not_a_command(&self, flaw: Flaw) -> Flaw {
        self.with_unknown_keys(flaw.not_a("command", &self.reading.system.name))
    }

    /// Proposes a command whose name is similar to an unknown one. The text is empty if there is none.
    fn propose_command(&self, name: &str) -> String {
        let near = nearest(name, self.reading.system.commands.iter().map(|command| command.name.as_str()));
        near.filter(|near| *near != name).map_or_else(String::new, |near| format!(", did you mean `{near}`?"))
    }

    /// Makes the record of a valid command, with its reply. A line without a reply may have `"effect": "unknown"`,
    /// which makes it *uncertain*: the command was sent, but perhaps not executed.
    fn exchange(&mut self, id: CommandId, input: Input, reply: Option<Member>) -> Result<LogRecord, Problem> {
        let command = self.reading.system.command(id);
        let entity = command.entity;
        let about_row = |flaw: Flaw| Problem::about(input.0[command.key_input].clone().map(|key| (entity, key)), flaw);

        let reply = match reply {
            Some(reply) => self.reply(&reply.text()).map(Some),
            None => self.misplaced_reply(),
        };
        let reply = reply.map_err(about_row)?;
        if let Some(reply) = reply.as_ref().filter(|reply| reply.command != id) {
            let answered = &self.reading.system.command(reply.command).name;
            let words = format!("the command is `{}`, and the reply belongs to `{answered}`", command.name);
            return Err(about_row(words.into()));
        }

        let is_uncertain = if reply.is_none() {
            self.take_unknown_effect().map_err(about_row)?
        } else {
            self.refuse_effect().map_err(about_row)?;
            false
        };
        let has_succeeded = self.reading.mapping.has_only_successes && reply.is_none() && !is_uncertain;
        Ok(LogRecord::Command(Exchange { command: id, entity, input, reply, is_uncertain, has_succeeded }))
    }

    /// Reads a reply under another key than `reply`, as in `"response": {"outcome": ...}`. Fails if a declared outcome
    /// stands anywhere else in the line, such as in a more deeply nested object.
    fn misplaced_reply(&mut self) -> Result<Option<Reply>, Flaw> {
        let Some((key, text)) = unread::object_with_outcome(&self.parts.others) else {
            unread::refuse_outcome(self.reading.system, &self.parts.others)?;
            return Ok(None);
        };

        // The report lists the key as a spelling of `reply`, and not among the unknown keys.
        self.passed_over.keys.remove(&key);
        self.passed_over.note_spelling(&key, "reply");
        self.reply(&text).map(Some).map_err(|flaw| flaw.within(format_args!("`{key}`")))
    }

    fn reply(&mut self, text: &str) -> Result<Reply, Flaw> {
        let system = self.reading.system;
        if let Some(reply) = self.decode_strictly(text, |json| wire::decode_reply(system, json)) {
            return Ok(reply);
        }

        let reply = parsed(system, text).map_err(Flaw::from).and_then(|mut json| {
            self.passed_over.convert_reply(self.reading, &mut json)?;
            wire::decode_reply(system, &json).map_err(|error| flaw_of(&error, &json))
        });
        reply.map_err(|flaw| self.with_unknown_keys(flaw.not_a("reply", &system.name)))
    }
}
