//! A *rollout* is a run of one row under a policy. Its start, its policy and its seed determine it, so its steps need
//! not be stored.
//!
//! A *transition* is an outcome of a command in one state. A *policy* lists for each state some *entries*, each of
//! which is a transition with preferred inputs. Under the entries "debit, refill", a rollout debits if it can, and else
//! refills.
//!
//! A caller either calls `advance` again and again, or `take_only_step` once. After each call that succeeds, `row`,
//! `satisfies` and `record` describe the step that it has taken. After one that fails, the rollout is over. `satisfies` and
//! `record` must not be used then, since a failed attempt may have overwritten the inputs, the transition and the instant.

use super::policy::{Dice, PolicyEntry, RunPolicy};
use super::program::{RowProgram, TimedRow, state_index};
use super::repair::GuardRepair;
use super::row_change::RowChange;
use super::terms::{RowCondition, RowScope};
use crate::simulation::RunStep;
use crate::support::random::Rng;
use selvedge_spec::interpret::{Input, Value, admits};

/// A step costs one more unit of work for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 4;

pub(super) struct Rollout<'p> {
    program: &'p RowProgram<'p>,
    dice: Dice,
    /// The row before and after the last step that was tried. Each attempt computes `after` from `before`.
    change: RowChange,
    /// The inputs of the last step that was tried.
    input: Input,
    /// The number of commands since the first world.
    pub(super) length: usize,
    pub(super) work: usize,
}

impl<'p> Rollout<'p> {
    pub(super) fn new(program: &'p RowProgram<'p>, start: &TimedRow, length: usize, seed: Option<u64>) -> Self {
        let dice = Dice(seed.map(Rng::with_seed));
        let input = Input(Vec::new());
        Self { program, dice, change: RowChange::new(start), input, length, work: 0 }
    }

    /// Returns the row after the last step.
    pub(super) fn row(&self) -> &TimedRow {
        self.change.after()
    }

    /// Takes the first transition of a policy that changes the row, and returns its index. Returns `None` if there is
    /// none, which ends the rollout.
    pub(super) fn advance(&mut self, policy: &RunPolicy) -> Option<usize> {
        let previous = self.change.applied_transition();
        // The row after the previous step becomes the row before this one.
        self.change.commit_last_step(self.program);
        self.charge_for_lists();
        let entries = &policy.states[state_index(self.row().state())];

        // A persistent policy repeats the previous transition as long as it can, and so fills a buffer before it drains
        // it.
        if policy.persists
            && let Some(entry) = entries.iter().find(|entry| Some(entry.transition) == previous)
            && self.take_if_it_changes_row(entry)
        {
            return Some(entry.transition);
        }

        // Each entry is tried with a probability of 1 in `one_in`.
        for entry in entries.iter() {
            let is_tried = entry.one_in == 1 || self.dice.below(entry.one_in.into()) == 0;
            if is_tried && self.take_if_it_changes_row(entry) {
                return Some(entry.transition);
            }
        }

        // Rather than end, the run takes an entry that it may have passed over.
        let taken = entries.iter().find(|entry| entry.one_in > 1 && self.take_if_it_changes_row(entry));
        taken.map(|entry| entry.transition)
    }

    /// Takes one transition as the only step of a new rollout, even if it changes nothing. The step is not counted in
    /// `length`. Returns false if no input for it was found.
    pub(super) fn take_only_step(&mut self, entry: &PolicyEntry) -> bool {
        // A new rollout has no previous step to commit.
        self.apply(entry)
    }

    /// Adds the work that the conditions of the next step may spend on the elements of lists.
    fn charge_for_lists(&mut self) {
        for value in &self.change.after().row.fields {
            if let Some(Value::List(elements)) = value {
                self.work += elements.len().saturating_pow(self.program.list_nesting) / ELEMENTS_PER_WORK;
            }
        }
    }

    /// Returns true, and counts the step, if a transition is possible and has changed the row. Otherwise there is
    /// nothing to undo: the attempt has written no value, or only those that the row had. So another entry can be tried.
    fn take_if_it_changes_row(&mut self, entry: &PolicyEntry) -> bool {
        let has_effect = self.apply(entry) && self.change.has_effect(self.program);
        self.length += usize::from(has_effect);
        has_effect
    }

    /// Adjusts the preferred inputs of an entry until the guard of its transition holds, and applies that transition.
    /// Returns false if no such inputs were found.
    fn apply(&mut self, entry: &PolicyEntry) -> bool {
        let Self { program, change, input, dice, work, length } = self;
        let transition = &program.transitions[entry.transition];
        let before = change.before();
        entry.propose(&before.row, *length, dice, input);

        // A guard such as `a || b` can be met in several ways. The entry fixes the choice, or leaves it to chance.
        let choice = entry.choice.unwrap_or_else(|| dice.any());
        let repair = GuardRepair { transition, before, input, now: before.now, choice, work };
        let Some(now) = repair.run() else { return false };

        change.apply(program, entry.transition, input, now);
        *work += transition.numbers.len();
        true
    }

    /// Evaluates a condition on the last step.
    pub(super) fn satisfies(&self, condition: &RowCondition) -> bool {
        let scope = RowScope::new(&self.change.after().row.fields, &self.input.0, self.change.after().now);
        RowScope { old_fields: &self.change.before().row.fields, ..scope }.holds(condition)
    }

    /// Appends the last step to a list, unless its inputs lack their types. No client can send such a command, so its failure
    /// must not count as a fault.
    pub(super) fn record(&self, steps: &mut Vec<RunStep>) {
        let Some(last) = self.change.applied_transition() else { return };
        let mut inputs = self.program.transitions[last].command.inputs.iter().zip(&self.input.0);
        let system = self.program.system;
        if !inputs.all(|(field, value)| value.as_ref().map_or(field.optional, |value| admits(system, &field.ty, value)))
        {
            return;
        }

        let started = self.change.before().now;
        if self.row().now > started {
            steps.push(RunStep::Wait(self.row().now - started));
        }
        let (command, ..) = self.program.transitions[last].cell;
        steps.push(RunStep::Command(command, self.input.clone()));
    }
}
