//! A row before and after one step. A rollout takes millions of steps, so it reuses two copies of the row, and copies
//! only the fields that a step has written.
//!
//! This rests on one invariant: `after` differs from `before` only in its state, its instant, and the fields that the
//! applied transition writes. Applying a second transition does not undo the first. So a caller may try another one
//! only if the first has had no effect, and must otherwise commit it first.

use super::program::RowProgram;
use super::timed_row::TimedRow;
use selvedge_spec::interpret::Input;

pub(super) struct RowChange {
    before: TimedRow,
    after: TimedRow,
    /// The index of the transition that was applied last, with or without an effect.
    applied: Option<usize>,
}

impl RowChange {
    /// Begins the first step from a row.
    pub(super) fn new(start: &TimedRow) -> Self {
        Self { before: start.clone(), after: start.clone(), applied: None }
    }

    pub(super) fn before(&self) -> &TimedRow {
        &self.before
    }

    pub(super) fn after(&self) -> &TimedRow {
        &self.after
    }

    pub(super) fn applied_transition(&self) -> Option<usize> {
        self.applied
    }

    /// Begins the next step, by making `before` equal to `after`.
    pub(super) fn commit_last_step(&mut self, program: &RowProgram<'_>) {
        let Self { before, after, applied } = self;
        match *applied {
            Some(transition) if after.exists => {
                for field in program.transitions[transition].written_fields() {
                    before.row.fields[field].clone_from(&after.row.fields[field]);
                }
                before.row.state = after.row.state;
                before.exists = true;
                before.now = after.now;
            }
            // Deleting a row clears all its fields, and not just the written ones.
            _ => before.clone_from(after),
        }
    }

    /// Computes `after` from `before`, for a transition that is taken with some inputs at the instant `now`.
    pub(super) fn apply(&mut self, program: &RowProgram<'_>, transition: usize, input: &Input, now: i64) {
        self.after.now = now;
        program.apply(&program.transitions[transition], input, &self.before, &mut self.after);
        self.applied = Some(transition);
    }

    /// Returns true if the applied transition has changed the state or a field. A later instant is no effect.
    pub(super) fn has_effect(&self, program: &RowProgram<'_>) -> bool {
        let Some(applied) = self.applied else { return false };
        let transition = &program.transitions[applied];
        transition.from() != transition.to
            || transition.written_fields().any(|field| self.before.row.fields[field] != self.after.row.fields[field])
    }
}
