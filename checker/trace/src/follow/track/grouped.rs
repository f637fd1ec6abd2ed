//! Checks the lines of rows together, if one step can change several rows and the log shows each change.
//!
//! `knowledge` must stay the world before the current step until that ends. Meanwhile the lines wait in `pending`.
//! `whole_step` explains the step lines together, and each sighting is explained alone.
//!
//! For example, one step cancels a show and its only booking. The line of the show waits, because no step changes the
//! show alone. The line of the booking completes the step. Only then are both stored and the rules over several rows
//! evaluated, so no rule sees a cancelled show with a held booking.
//!
//! A sighting may be a result of the current step, so it waits too. If the unknown booking 2 is shown `Held` and then
//! `Cancelled`, its first line is a sighting. The second proves that the first belongs to an earlier step, so that is
//! stored. The row is then known, and the second line is a step line.

use super::rows::{Difference, Incarnation, StepToJudge};
use super::rules::LineKind;
use super::{LineResult, Tracker};
use crate::follow::judge::{Failures, JudgedStep};
use crate::follow::symbolic::Satisfiable;
use crate::follow::whole_step::{self, WholeStep};
use crate::line::{ObservedRow, RowId};

impl<'a> Tracker<'a> {
    /// Returns true if lines are checked together. That needs a line for each change, and the other rows as they are.
    pub(super) fn groups_lines(&self, max_steps: u32) -> bool {
        self.setup.explainer.has_also && max_steps == 1 && !self.setup.are_other_rows_unknown
    }

    /// Checks an observation as a part of a step, and holds or applies it if it is explained.
    pub(super) fn observe_grouped(&mut self, seen: &ObservedRow) -> LineResult<'a> {
        let row = (seen.entity, seen.key.clone());
        let is_repetition = self.pending.sighting(&row) == Some(seen) || self.pending.step_lines().contains(seen);
        if is_repetition {
            return LineResult::Explained;
        }
        self.store_sightings_up_to(&row);

        // The `uid` of the line may show that the row was deleted and created again since its last line.
        let incarnation = self.incarnation(seen);
        match self.difference(seen, incarnation) {
            Difference::NoKnownStart => self.add_sighting(seen, incarnation),
            Difference::Unchanged if !self.is_within_step() => {
                self.apply_row(seen, &StepToJudge::Nothing);
                LineResult::Explained
            }
            // A changed row begins a step or continues one. Within a step, even an unchanged row has to fit that step.
            Difference::Unchanged | Difference::ChangedFrom(_) => self.continue_step(seen),
        }
    }

    /// Stores the sighting of a row that has another line, if there is one. A step has only one line for each row, so
    /// that sighting is from before the current step, and so are all earlier ones. The step lines keep waiting.
    fn store_sightings_up_to(&mut self, row: &RowId) {
        if let Some(sightings) = self.pending.take_sightings_up_to(row) {
            sightings.for_each(|earlier| self.store(earlier));
            self.record_world_rules();
        }
    }

    /// Holds the line of a row whose content was not known, if at most one step can have left it so.
    fn add_sighting(&mut self, seen: &ObservedRow, incarnation: Incarnation) -> LineResult<'a> {
        let max_steps = 1;
        let answer = self.search_paths(seen, max_steps, incarnation);
        if answer == Satisfiable::No {
            return LineResult::Unexplained;
        }

        self.note_if_undecided(answer);
        self.record_row_rules(seen);
        // The position tells which sightings are earlier. With `--reordered`, the order of the lines does not show
        // that.
        let position = if self.setup.options.reordered == 0 { Some(self.checked_lines) } else { None };
        self.pending.add_sighting(seen.clone(), position);
        LineResult::Explained
    }

    /// Adds a line to those of the current step. The step may end with it, or change further rows.
    fn continue_step(&mut self, seen: &ObservedRow) -> LineResult<'a> {
        self.pending.push_step_line(seen.clone());
        let WholeStep { complete, partial } =
            whole_step::search(self.setup.explainer, &self.knowledge, self.pending.step_lines(), self.window);
        let may_end = complete != Satisfiable::No;
        let may_go_on = partial != Satisfiable::No;
        if !may_end && !may_go_on {
            self.pending.retract_step_line();
            return LineResult::Unexplained;
        }

        self.record_row_rules(seen);
        if may_end && may_go_on {
            // This tracker ends the step, and a copy waits for its further lines.
            let mut unfinished = Box::new(self.clone());
            unfinished.note_if_undecided(partial);
            self.end_step(complete);
            return LineResult::Ambiguous(unfinished);
        }

        if may_end {
            self.end_step(complete);
        } else {
            self.note_if_undecided(partial);
        }
        LineResult::Explained
    }

    /// Ends the current step and records the rules that it breaks. `answer` is the solver's for that step.
    fn end_step(&mut self, answer: Satisfiable) {
        self.note_if_undecided(answer);
        let failures = self.finish_step();
        self.record(failures, LineKind::Row);
    }

    /// Stores the pending lines, and returns the failures of the rules on their step.
    pub(super) fn finish_step(&mut self) -> Failures<'a> {
        let mut changes = Vec::new();
        for seen in self.pending.step_lines() {
            let before = self.knowledge.world.row(seen.entity, &seen.key);
            if before != seen.row.as_ref() {
                changes.push((seen.entity, before.cloned(), seen.row.clone(), self.candidates(before, seen)));
            }
        }

        self.store_pending_lines();
        let mut failures = self.world_failures();
        for (entity, before, after, candidates) in &changes {
            let step = JudgedStep {
                entity: *entity,
                before: before.as_ref().into(),
                after: after.as_ref().into(),
                command: None,
            };
            self.setup.judge.step(self.line, &self.knowledge, step, &mut failures);
            self.judge_candidates(step, candidates);
        }
        failures
    }
}
