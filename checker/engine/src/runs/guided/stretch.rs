//! A stretch of a path, in a form that can be taken again later.
//!
//! By default a round repeats the steps as they are, except that the instants in their inputs move with the clock. Each
//! of four methods lets it change one more thing:
//!
//! | method | original steps | first round | second round |
//! |---|---|---|---|
//! | `with_fresh_keys` | `Invite(7, team 1), Accept(7)` | `Invite(8, team 1), Accept(8)` | `Invite(9, team 1), Accept(9)` |
//! | `chained` | `Reply(7, to 1)` | `Reply(8, to 7)` | `Reply(9, to 8)` |
//! | `with_echoes` | `Ack(4)` while the row stores 4 | `Ack(5)` if it stores 5 | `Ack(6)` if it stores 6 |
//! | `counting_up` | `Add(3)` | `Add(4)` | `Add(5)` |
//!
//! Here 8 and 9 stand for any unused keys. All these changes are guesses, and a wrong one only gives a useless path.

use super::echoes::Echoes;
use super::fresh_keys::CreatedKeys;
use super::rewriting::InputRewriter;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::{RunStep, Simulation};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::System;

/// The numeric inputs of clients in each round.
enum RoundNumbers {
    Unchanged,
    /// Each is raised by the number of its round.
    CountingUp {
        rounds_so_far: i64,
    },
}

pub(super) struct Stretch<'a> {
    system: &'a System,
    steps: Vec<RunStep>,
    /// The instant before the first of the original steps.
    started: i64,
    keys: CreatedKeys<'a>,
    echoes: Echoes,
    numbers: RoundNumbers,
}

impl<'a> Stretch<'a> {
    /// Creates a stretch that addresses the same rows each time. `start` is the simulation before its steps.
    pub(super) fn new(system: &'a System, start: &Simulation<'_>, steps: &[RunStep]) -> Self {
        Self {
            system,
            steps: steps.to_vec(),
            started: start.now,
            keys: CreatedKeys::default(),
            echoes: Echoes::default(),
            numbers: RoundNumbers::Unchanged,
        }
    }

    /// Lets each round use new keys for the rows that the steps have created. These are the rows that exist in the
    /// world `after` the steps, but not in the world `before` them.
    pub(super) fn with_fresh_keys(self, before: &World, after: &World) -> Self {
        Self { keys: CreatedKeys::between(self.system, before, after), ..self }
    }

    /// Lets each new row refer to that of the round before. Returns `None` unless the stretch has fresh keys for rows
    /// that can refer to others of their entity.
    pub(super) fn chained(self) -> Option<Self> {
        Some(Self { keys: self.keys.chained(self.system)?, ..self })
    }

    /// Lets each numeric input that matched a field of the addressed row follow that field. `start` is the simulation
    /// before the steps.
    pub(super) fn with_echoes(self, start: &Simulation<'_>) -> Self {
        Self { echoes: Echoes::find(self.system, start, &self.steps), ..self }
    }

    /// Raises each number of a client's command by one in each round. That fills a list which takes no number twice.
    /// Returns `None` if no command among the steps has a numeric input other than its key.
    pub(super) fn counting_up(self) -> Option<Self> {
        let has_number = |step: &RunStep| match step {
            RunStep::Command(id, input) => number_inputs(self.system.command(*id), input).next().is_some(),
            RunStep::Wait(_) => false,
        };
        if self.steps.iter().any(has_number) {
            Some(Self { numbers: RoundNumbers::CountingUp { rounds_so_far: 0 }, ..self })
        } else {
            None
        }
    }

    /// Begins another round at the end of a path, and returns its steps. They still need [`Self::apply_echoes`].
    pub(super) fn next_round(&mut self, end: &Simulation<'_>) -> Vec<RunStep> {
        let mut steps = self.steps.clone();
        if let RoundNumbers::CountingUp { rounds_so_far } = &mut self.numbers {
            *rounds_so_far += 1;
            for step in &mut steps {
                raise_numbers(self.system, step, *rounds_so_far);
            }
        }

        self.keys.choose_fresh_values(self.system, &end.world);
        let rewriter = InputRewriter { system: self.system, keys: &self.keys, shift: end.now - self.started };
        steps.iter_mut().for_each(|step| rewriter.rewrite(step));
        steps
    }

    /// Updates the inputs of a step that follow a field. This needs the world just before that step, which exists only
    /// once the earlier steps of the round have been taken. `position` is the index of the step in its round.
    pub(super) fn apply_echoes(&self, position: usize, step: &mut RunStep, world: &World) {
        self.echoes.apply(self.system, position, step, world);
    }

    /// Returns true if the original step at a position has addressed the same row as the step before it.
    pub(super) fn shares_row_with_previous(&self, position: usize) -> bool {
        let [.., RunStep::Command(earlier_id, earlier_input), RunStep::Command(later_id, later_input)] =
            &self.steps[..=position]
        else {
            return false;
        };
        let [earlier, later] = [earlier_id, later_id].map(|id| self.system.command(*id));
        earlier.entity == later.entity && earlier_input.0[earlier.key_input] == later_input.0[later.key_input]
    }
}

/// Raises the numeric inputs of a step, except its key. A command with `from` delivers a message, and stays as it is.
fn raise_numbers(system: &System, step: &mut RunStep, amount: i64) {
    if let RunStep::Command(id, input) = step
        && let command = system.command(*id)
        && command.from.is_none()
    {
        for (index, number) in number_inputs(command, input).collect::<Vec<_>>() {
            set_number(system, command, input, index, number + i128::from(amount));
        }
    }
}
