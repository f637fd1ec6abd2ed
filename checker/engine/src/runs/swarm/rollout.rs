//! Takes the steps of a rollout. Its start, its policy and its seed determine it, so its steps need not be stored.
//!
//! Under the entries "debit, refill", a rollout debits if it can, and else refills.

use super::policy::{Dice, PolicyEntry, RunPolicy};
use super::program::RowProgram;
use super::repair::GuardRepair;
use super::row_change::RowChange;
use super::terms::{RowCondition, RowScope};
use super::timed_row::{TimedRow, state_index};
use crate::simulation::RunStep;
use selvedge_spec::interpret::{Input, Value, admits};

/// A step costs one more unit of work for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 4;

/// The step that a rollout has just taken.
#[derive(Clone, Copy)]
pub(super) struct RolloutStep<'r> {
    program: &'r RowProgram<'r>,
    /// The index of its transition in the program.
    pub(super) transition: usize,
    input: &'r Input,
    before: &'r TimedRow,
    pub(super) after: &'r TimedRow,
    /// The number of commands since the first world, including this one.
    pub(super) length: usize,
}

impl RolloutStep<'_> {
    pub(super) fn satisfies(&self, condition: &RowCondition) -> bool {
        let scope = RowScope::new(&self.after.row.fields, &self.input.0, self.after.now);
        RowScope { old_fields: &self.before.row.fields, ..scope }.holds(condition)
    }

    /// Appends the command to a list, after a wait if it needs one.
    pub(super) fn append_to(&self, steps: &mut Vec<RunStep>) {
        // No client can send an ill-typed command, so its failure must not count as a fault.
        if !self.has_well_typed_inputs() {
            return;
        }

        if self.after.now > self.before.now {
            steps.push(RunStep::Wait(self.after.now - self.before.now));
        }
        steps.push(RunStep::Command(self.program.transitions[self.transition].command_id(), self.input.clone()));
    }

    fn has_well_typed_inputs(&self) -> bool {
        let declared = &self.program.transitions[self.transition].command.inputs;
        declared.iter().zip(&self.input.0).all(|(field, value)| match value {
            Some(value) => admits(self.program.system, &field.ty, value),
            None => field.optional,
        })
    }
}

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
    pub(super) fn new(program: &'p RowProgram<'p>, start: &TimedRow, length: usize, dice: Dice) -> Self {
        let input = Input(Vec::new());
        Self { program, dice, change: RowChange::new(start), input, length, work: 0 }
    }

    /// Returns the row after the last step.
    pub(super) fn row(&self) -> &TimedRow {
        self.change.after()
    }

    /// Takes the next step under a policy. Returns `None` if none of its entries changes the row, which ends the
    /// rollout.
    pub(super) fn advance(&mut self, policy: &RunPolicy) -> Option<RolloutStep<'_>> {
        let transition = self.take_first_with_effect(policy)?;
        Some(self.finish_step(transition))
    }

    /// Takes one transition as the only step of a new rollout, even if it changes nothing. Returns `None` if no input
    /// for it was found.
    pub(super) fn take_only_step(&mut self, entry: &PolicyEntry) -> Option<RolloutStep<'_>> {
        assert!(self.change.applied_transition().is_none(), "an earlier step would have to be committed");
        if self.apply(entry) { Some(self.finish_step(entry.transition)) } else { None }
    }

    /// Counts the transition that has just been applied as a step.
    fn finish_step(&mut self, transition: usize) -> RolloutStep<'_> {
        self.length += 1;
        RolloutStep {
            program: self.program,
            transition,
            input: &self.input,
            before: self.change.before(),
            after: self.change.after(),
            length: self.length,
        }
    }

    /// Applies the first entry of a policy that changes the row, and returns the index of its transition.
    fn take_first_with_effect(&mut self, policy: &RunPolicy) -> Option<usize> {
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

    /// Adds the work that the conditions of the next step may spend on the elements of lists.
    fn charge_for_lists(&mut self) {
        for value in &self.change.after().row.fields {
            if let Some(Value::List(elements)) = value {
                self.work += elements.len().saturating_pow(self.program.list_nesting) / ELEMENTS_PER_WORK;
            }
        }
    }

    /// Returns true if a transition is possible and has changed the row. Otherwise there is nothing to undo: the
    /// attempt has written no value, or only those that the row had. So another entry can be tried.
    fn take_if_it_changes_row(&mut self, entry: &PolicyEntry) -> bool {
        self.apply(entry) && self.change.has_effect(self.program)
    }

    /// Adjusts the preferred inputs of an entry until the guard of its transition holds, and applies that transition.
    /// Returns false if no such inputs were found.
    fn apply(&mut self, entry: &PolicyEntry) -> bool {
        let Self { program, change, input, dice, work, length } = self;
        let transition = &program.transitions[entry.transition];
        let before = change.before();
        entry.propose(&before.row, *length, dice, input);

        let choice = entry.alternative.draw(dice);
        let repair = GuardRepair { transition, before, input, now: before.now, choice, work };
        let Some(now) = repair.run() else { return false };

        change.apply(program, entry.transition, input, now);
        *work += transition.assignments.len();
        true
    }
}
