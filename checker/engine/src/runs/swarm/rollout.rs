//! A run of one row under a policy. Its start, its policy and its seed determine it, so its steps need not be stored.

use super::policy::{Dice, PolicyEntry, RunPolicy};
use super::program::{RowProgram, TimedRow, state_index};
use super::repair::GuardRepair;
use super::terms::{RowCondition, RowScope};
use crate::simulation::RunStep;
use crate::support::random::Rng;
use selvedge_spec::interpret::{Input, Value, admits};

/// A step costs one more unit of work for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 4;

pub(super) struct Rollout<'p> {
    program: &'p RowProgram<'p>,
    dice: Dice,
    /// The row after the last step.
    pub(super) after: TimedRow,
    /// The row before it.
    before: TimedRow,
    /// The inputs of the last step that was tried.
    input: Input,
    /// The transition of the last step.
    last: Option<usize>,
    /// The number of commands since the first world.
    pub(super) length: usize,
    pub(super) work: usize,
}

impl<'p> Rollout<'p> {
    pub(super) fn new(program: &'p RowProgram<'p>, start: &TimedRow, length: usize, seed: Option<u64>) -> Self {
        let dice = Dice(seed.map(Rng::with_seed));
        let input = Input(Vec::new());
        Self { program, dice, after: start.clone(), before: start.clone(), input, last: None, length, work: 0 }
    }

    /// Takes the first transition of a policy that changes the row, and returns it; `None` if there is none.
    pub(super) fn advance(&mut self, policy: &RunPolicy) -> Option<usize> {
        self.forget_old_row();
        self.charge_for_lists();
        let entries = &policy.states[state_index(self.after.state())];
        if policy.persists
            && let Some(entry) = entries.iter().find(|entry| Some(entry.transition) == self.last)
            && self.take_if_it_changes_row(entry)
        {
            return self.last;
        }

        for entry in entries.iter() {
            if (entry.one_in == 1 || self.dice.below(entry.one_in.into()) == 0) && self.take_if_it_changes_row(entry) {
                return self.last;
            }
        }
        // Rather than end, the run takes an entry that it has passed over.
        entries
            .iter()
            .find(|entry| entry.one_in > 1 && self.take_if_it_changes_row(entry))
            .map(|entry| entry.transition)
    }

    /// Makes `before` equal to `after`, by copying only what the last step may have changed.
    fn forget_old_row(&mut self) {
        let Self { before, after, .. } = self;
        match self.last {
            Some(last) if after.exists => {
                for field in self.program.transitions[last].written_fields() {
                    before.row.fields[field].clone_from(&after.row.fields[field]);
                }
                before.row.state = after.row.state;
                before.exists = true;
                before.now = after.now;
            }
            _ => before.clone_from(after),
        }
    }

    /// Adds the work that the conditions of the next step may spend on the elements of lists.
    fn charge_for_lists(&mut self) {
        for value in &self.after.row.fields {
            if let Some(Value::List(elements)) = value {
                self.work += elements.len().saturating_pow(self.program.list_nesting) / ELEMENTS_PER_WORK;
            }
        }
    }

    /// Returns true, and counts the step, if a transition is possible and has changed the row.
    fn take_if_it_changes_row(&mut self, entry: &PolicyEntry) -> bool {
        if !self.take(entry) {
            return false;
        }

        let transition = &self.program.transitions[entry.transition];
        let has_effect = transition.from() != transition.to
            || transition.written_fields().any(|field| self.before.row.fields[field] != self.after.row.fields[field]);
        self.length += usize::from(has_effect);
        has_effect
    }

    /// Takes a transition from the row `before`. Returns false if no input for it was found.
    pub(super) fn take(&mut self, entry: &PolicyEntry) -> bool {
        let Self { program, before, after, input, dice, work, .. } = self;
        let transition = &program.transitions[entry.transition];
        entry.propose(&before.row, self.length, dice, input);
        let choice = entry.choice.unwrap_or_else(|| dice.any());
        let repair = GuardRepair { transition, before, input, now: before.now, choice, work };
        let Some(now) = repair.run() else { return false };

        after.now = now;
        program.apply(transition, input, before, after);
        *work += transition.numbers.len();
        self.last = Some(entry.transition);
        true
    }

    /// Evaluates a condition on the last step.
    pub(super) fn satisfies(&self, condition: &RowCondition) -> bool {
        let scope = RowScope::new(&self.after.row.fields, &self.input.0, self.after.now);
        RowScope { old_fields: &self.before.row.fields, ..scope }.holds(condition)
    }

    /// Appends the last step to a list, unless its inputs lack their types. No client can send such a command, so its failure
    /// must not count as a fault.
    pub(super) fn record(&self, steps: &mut Vec<RunStep>) {
        let Some(last) = self.last else { return };
        let mut inputs = self.program.transitions[last].command.inputs.iter().zip(&self.input.0);
        let system = self.program.system;
        if !inputs.all(|(field, value)| value.as_ref().map_or(field.optional, |value| admits(system, &field.ty, value)))
        {
            return;
        }

        if self.after.now > self.before.now {
            steps.push(RunStep::Wait(self.after.now - self.before.now));
        }
        let (command, ..) = self.program.transitions[last].cell;
        steps.push(RunStep::Command(command, self.input.clone()));
    }
}
