//! The record of a run: the steps of the service, as its database has stored them, and those of the outside systems.

use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Input, StepResult, Value, World};
use selvedge_spec::ir::{CommandId, System};
use serde_json::Value as JsonValue;
use std::sync::Arc;

/// A command that was executed, and not rolled back.
pub(super) struct Step {
    pub(super) input: Input,
    pub(super) result: StepResult,
    pub(super) at: i64,
    pub(super) before: World,
    pub(super) after: World,
}

/// The rows that a reader could see at an instant.
#[derive(Clone, PartialEq)]
pub(super) struct Moment {
    pub(super) world: World,
    pub(super) now: i64,
}

pub(super) struct Run {
    /// The declaration as written, with its outside items.
    pub(super) system: Arc<System>,
    pub(super) steps: Vec<Step>,
    /// The first moment, and one after each transaction and each wait.
    pub(super) moments: Vec<Moment>,
    /// The lines of the table `selvedge_history`, as the manual selects them for `selvedge trace`.
    pub(super) history: Vec<JsonValue>,
    /// The rows after the last step.
    pub(super) world: World,
    pub(super) now: i64,
    /// True if the rows stay as they are for ever unless a client acts, although every worker goes on.
    pub(super) is_at_rest: bool,
    /// The run in words, for the message of a failed test.
    pub(super) story: String,
}

impl Run {
    pub(super) fn new(system: Arc<System>, world: World, now: i64) -> Self {
        let story = format!("starts at {:?} with {world:?}\n", Value::instant(now.into()));
        let moments = vec![Moment { world: world.clone(), now }];
        Self { system, steps: Vec::new(), moments, history: Vec::new(), world, now, is_at_rest: false, story }
    }

    /// Executes a command with the interpreter, and records the step.
    pub(super) fn execute(&mut self, command: CommandId, input: Input) -> StepResult {
        let result = interpret::step_at(&self.system, &self.world, command, &input, self.now).unwrap();
        let before = self.world.clone();
        interpret::apply(&mut self.world, &result);

        let reply = wire::encode_reply(&self.system, &Reply::from_step(command, &result));
        self.tell(&format!("{} -> {reply}", wire::encode_command(&self.system, command, &input)));
        self.steps.push(Step { input, result: result.clone(), at: self.now, before, after: self.world.clone() });
        result
    }

    /// Records a line of the history. The store has read only some rows for its reply, which must be that for all rows.
    pub(super) fn add_line(&mut self, line: JsonValue) -> Result<(), String> {
        let (command, input) = wire::decode_command(&self.system, &line["command"]).unwrap();
        let expected = Reply::from_step(command, &self.execute(command, input));
        if wire::decode_reply(&self.system, &line["reply"]).unwrap() != expected {
            return Err(format!("the database has given another reply: {line}"));
        }
        self.history.push(line);
        Ok(())
    }

    /// Records the current rows as a moment.
    pub(super) fn observe(&mut self) {
        let moment = Moment { world: self.world.clone(), now: self.now };
        if self.moments.last() != Some(&moment) {
            self.moments.push(moment);
        }
    }

    pub(super) fn tell(&mut self, words: &str) {
        self.story += &format!("{:>6} ms: {words}\n", self.now - self.moments[0].now);
    }

    /// The steps of the service: one for each line of the history.
    pub(super) fn service_steps(&self) -> impl Iterator<Item = &Step> {
        self.steps.iter().filter(|step| !self.system.is_outside(step.result.entity))
    }
}
