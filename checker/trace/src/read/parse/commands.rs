//! Decodes commands and replies.

use super::{Decoder, with_value};
use crate::read::members::{Members, parsed};
use crate::read::problems::not_a;
use selvedge_spec::interpret::Input;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::ir::{Command, CommandId};
use selvedge_spec::spelling::nearest;
use serde_json::Value as Json;

impl Decoder<'_> {
    pub(super) fn command(&mut self, text: &str) -> Result<(CommandId, Input), String> {
        let system = self.reading.system;
        if let Some(command) = self.strictly(text, |json| wire::decode_command(system, json)) {
            return Ok(command);
        }

        let json = parsed(system, text).map_err(|problem| self.not_a_command(&problem))?;
        // The row is noted first, so that an invalid input leaves the other rows known.
        if let Ok((members, _)) = Members::of_json(text)
            && let [(name, input)] = &members.0[..]
            && let Some(Command { entity, inputs, key_input, .. }) = self.reading.command(name)
            && let Ok((input, _)) = Members::of_json(&input.text())
        {
            self.note_row(*entity, &inputs[*key_input], &input);
        }
        self.command_of_json(json)
    }

    pub(super) fn command_of_json(&mut self, mut json: Json) -> Result<(CommandId, Input), String> {
        let converted = self.passed_over.convert_command(self.reading, &mut json);
        let command = converted
            .and_then(|()| wire::decode_command(self.reading.system, &json).map_err(|error| with_value(&error, &json)));

        command.map_err(|problem| {
            let name = json.as_object().and_then(|object| object.keys().next());
            self.not_a_command(&(problem + &name.map_or_else(String::new, |name| self.similar(name))))
        })
    }

    pub(super) fn not_a_command(&self, problem: &str) -> String {
        self.with_unknown_keys(&not_a("command", &self.reading.system.name, problem))
    }

    /// Proposes a command whose name is similar to an unknown one.
    pub(super) fn similar(&self, name: &str) -> String {
        let near = nearest(name, self.reading.system.commands.iter().map(|command| command.name.as_str()));
        near.filter(|near| *near != name).map_or_else(String::new, |near| format!(", did you mean `{near}`?"))
    }

    pub(super) fn reply(&mut self, text: &str) -> Result<Reply, String> {
        let system = self.reading.system;
        if let Some(reply) = self.strictly(text, |json| wire::decode_reply(system, json)) {
            return Ok(reply);
        }

        let reply = parsed(system, text).and_then(|mut json| {
            self.passed_over.convert_reply(self.reading, &mut json)?;
            wire::decode_reply(system, &json).map_err(|error| with_value(&error, &json))
        });
        reply.map_err(|problem| self.with_unknown_keys(&not_a("reply", &system.name, problem)))
    }
}
