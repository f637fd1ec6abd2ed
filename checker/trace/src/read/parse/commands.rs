//! Decodes a command with its reply.
//!
//! A [`Problem`] names the addressed row if the line has a valid key, so that an invalid input leaves the other rows
//! known. The key is therefore decoded alone, before the other inputs.

use super::wire_errors::flaw_of;
use super::{Decoder, Problem};
use crate::line::{CommandResult, Exchange, LogRecord, RowId};
use crate::read::flaw::Flaw;
use crate::read::line_key::LineKey;
use crate::read::members::{Member, Members, parsed};
use crate::read::quoting::{LONGEST_VALUE, abridged};
use crate::read::results::{self, REFUSAL, SUCCESS, is_result_key};
use crate::read::spelling::is_same_name;
use crate::read::{table, unread};
use selvedge_spec::interpret::Input;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::ir::{Command, CommandId, EntityId, Field};
use selvedge_spec::spelling::nearest;
use serde_json::{Map, Value as Json};

impl<'a> Decoder<'a> {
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
        let system = self.reading.system;
        let Some(command) = self.reading.command(&name) else {
            // With only one entity, even an unknown command shows which row it is about.
            let row =
                if let [entity] = &system.entities[..] { self.activity_row(EntityId(0), &entity.key) } else { None };
            let quoted = abridged(&Json::from(&*name).to_string(), LONGEST_VALUE);
            return Err(Problem::about(
                row,
                Flaw::from(quoted + &self.propose_command(&name)).not_a("command", &system.name),
            ));
        };

        let inputs: Vec<_> = command.inputs.iter().collect();
        let object =
            self.json_object(self.inputs(command.entity), &inputs).map_err(|words| self.not_a_command(words.into()));
        let (id, input) = object
            .and_then(|object| self.command_of_json(Map::from_iter([(command.name.text.clone(), object)]).into()))
            .map_err(|flaw| Problem::about(self.activity_row(command.entity, inputs[command.key_input]), flaw))?;
        let reply = self.parts.take_unless_null(LineKey::Reply, &mut self.passed_over);
        self.exchange(id, input, reply)
    }

    /// The members of an activity that may be inputs, under their declared names.
    fn inputs(&self, entity: EntityId) -> Members<'a> {
        let mut members = self.parts.others.clone();
        members.0.retain(|(key, _)| !is_result_key(self.reading, key));
        table::rename(self.reading.system.entity(entity), &mut members, self.reading.mapping);
        members
    }

    fn activity_row(&mut self, entity: EntityId, key: &Field) -> Option<RowId> {
        self.row_id(entity, key, &self.inputs(entity))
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

    /// Makes the record of a valid command. `answer` is the value under `reply`: a whole reply, or only a result.
    fn exchange(&mut self, id: CommandId, input: Input, answer: Option<Member>) -> Result<LogRecord, Problem> {
        let command = self.reading.system.command(id);
        let entity = command.entity;
        let about_row = |flaw: Flaw| Problem::about(input.0[command.key_input].clone().map(|key| (entity, key)), flaw);

        let answer = if answer.is_some() { answer } else { self.misplaced_answer().map_err(about_row)? };
        let reply = answer.as_ref().and_then(Member::object).map(|text| self.reply(&text));
        let reply = reply.transpose().map_err(about_row)?;
        if let Some(reply) = reply.as_ref().filter(|reply| reply.command != id) {
            let answered = &self.reading.system.command(reply.command).name;
            let words = format!("the command is `{}`, and the reply belongs to `{answered}`", command.name);
            return Err(about_row(words.into()));
        }

        let result = if reply.is_some() { self.refuse_effect().map(|()| None) } else { self.result(command, answer) };
        let result = result.map_err(about_row)?;
        Ok(LogRecord::Command(Exchange { command: id, entity, input, reply, result }))
    }

    /// Reads all that a line without a reply says about the outcome of its command.
    fn result(&mut self, command: &Command, answer: Option<Member>) -> Result<Option<CommandResult>, Flaw> {
        if self.take_unknown_effect()? {
            return Ok(Some(CommandResult::UnknownEffect));
        }

        let mapping = self.reading.mapping;
        let text = answer.map(|answer| answer.text()).unwrap_or_default();
        // `--value success=` gives a meaning to an empty result, as a column `error` needs it.
        if text.is_empty() && mapping.meaning("", [SUCCESS, REFUSAL].into_iter()).is_none() {
            return Ok(mapping.has_only_successes.then_some(CommandResult::AssumedSuccess));
        }
        Ok(Some(results::result(self.reading, command, text.trim())?))
    }

    /// Finds a reply under another key than `reply`, as in `"response": {"outcome": ...}`, or else a result under a key
    /// such as `result`. Fails if a declared outcome stands anywhere else in the line.
    fn misplaced_answer(&mut self) -> Result<Option<Member<'a>>, Flaw> {
        let others = &mut self.parts.others;
        // An `outcome` next to its event is a part of a reply. To read it alone would leave the event unchecked.
        let has_payload = others.has_object("event") || others.has_object("error");
        let is_result = |key: &str, member: &Member| {
            is_result_key(self.reading, key)
                && member.object().is_none()
                && !(has_payload && is_same_name(key, "outcome"))
        };
        let reply = others.0.iter().position(|(_, member)| unread::is_reply(member));
        let position = reply.or_else(|| others.0.iter().position(|(key, member)| is_result(key, member)));
        let found = position.map(|position| others.0.remove(position));
        if reply.is_none() && !self.reading.mapping.denies_column("reply") {
            unread::refuse_outcome(self.reading.system, others)?;
        }

        // The report does not list the key among the unknown ones, and that of a whole reply as a spelling of `reply`.
        let Some((key, member)) = found else { return Ok(None) };
        self.passed_over.keys.remove(&*key);
        if reply.is_some() {
            self.passed_over.note_spelling(&key, "reply");
        }
        Ok(Some(member).filter(|member| !member.is_null()))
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
