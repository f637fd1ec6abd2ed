//! Checks a line that shows a row or its absence.
//!
//! Usually each line is checked alone: the row is unchanged, or one step leads to it, or a path of several.
//!
//! Lines are *grouped* if a step can change several rows and the log shows each change. Then `knowledge` must stay the
//! world before the current step until that ends. Meanwhile the lines of known rows wait in `shown`, where
//! `whole_step` explains them together, and those of other rows wait in `sighted`.
//!
//! For example, one step cancels a show and its only booking. The line of the show waits in `shown`, because no step
//! changes the show alone. The line of the booking completes the step. Only then are both stored and the rules over
//! several rows evaluated, so no rule sees a cancelled show with a held booking.

use super::rules::LineKind;
use super::{Acceptance, FirstSighting, LineResult, Tracker};
use crate::follow::judge::{Failures, JudgedStep};
use crate::follow::symbolic::{Possibility, Satisfiable, Solver, Term};
use crate::follow::whole_step;
use crate::line::ObservedRow;
use selvedge_spec::interpret::Row;

/// The result of comparing the `uid` of a line with the last one of its row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Incarnation {
    /// The row was not deleted in between.
    Same,
    /// It was deleted and created again.
    New,
    /// One of the two has no `uid`.
    Unknown,
}

/// The result of explaining the line of one row alone.
struct RowExplanation {
    answer: Satisfiable,
    /// True if the change is a single step. Rules over steps are not evaluated on the two ends of a path.
    is_step: bool,
}

impl<'a> Tracker<'a> {
    /// Checks an observation, and applies it if it is explained.
    pub(super) fn observe(&mut self, seen: &ObservedRow) -> LineResult<'a> {
        let setup = self.setup;
        let entity = seen.entity;
        let key = &seen.key;
        let max_steps = setup.max_steps(self.line);
        let is_grouped = setup.explainer.has_also && max_steps == 1 && !setup.ignores_others;
        if is_grouped {
            let row_id = (entity, key.clone());
            let repeats_waiting_line =
                self.sighted.get(&row_id).is_some_and(|earlier| earlier.seen == *seen) || self.shown.contains(seen);
            if repeats_waiting_line {
                return LineResult::Explained;
            }
            if let Some(earlier) = self.sighted.remove(&row_id) {
                self.store_sightings_up_to(earlier);
            }
        }

        let incarnation = self.incarnation(seen);
        let is_known = self.knowledge.knows_row(entity, key) && incarnation != Incarnation::New;
        let before = self.knowledge.world.row(entity, key);
        let is_unchanged = is_known && before == seen.row.as_ref();
        // A changed row begins a step or continues one. Within a step, even an unchanged row has to fit that step.
        if is_grouped && is_known && (!is_unchanged || self.is_within_step()) {
            return self.continue_step(seen);
        }

        let RowExplanation { answer, is_step } = if is_unchanged {
            RowExplanation { answer: Satisfiable::Yes, is_step: false }
        } else if is_known && max_steps > 0 {
            self.explain_change(before, seen, max_steps, incarnation)
        } else {
            RowExplanation { answer: self.search_paths(seen, max_steps, incarnation), is_step: false }
        };

        // Only rules over steps need a copy of the old row.
        let old_row = if is_step && setup.judge.has_step_rules(entity) { before.cloned() } else { None };
        if !self.assume(answer) {
            return LineResult::Unexplained;
        }

        self.judge_row(seen);
        if is_grouped && !is_known {
            let position = if setup.options.reordered == 0 { Some(self.checked_lines) } else { None };
            self.sighted.insert((entity, key.clone()), FirstSighting { position, seen: seen.clone() });
            return LineResult::Explained;
        }

        self.store(seen.clone());
        let mut failures = self.judge_world();
        if is_step {
            let step =
                JudgedStep { entity, before: old_row.as_ref().into(), after: seen.row.as_ref().into(), command: None };
            setup.judge.step(self.line, &self.knowledge, step, &mut failures);
        }
        self.record(failures, LineKind::Row);
        LineResult::Explained
    }

    /// Explains the change of a known row: by one command that addresses it, which is cheap, or else by a path.
    fn explain_change(
        &self,
        before: Option<&Row>,
        seen: &ObservedRow,
        max_steps: u32,
        incarnation: Incarnation,
    ) -> RowExplanation {
        let setup = self.setup;
        let answer = setup.explainer.one_step(self.others(), before, seen);

        // `one_step` tries only commands that address the row. If the `also` of a command on another row may have
        // changed it, even a single step needs the search for paths.
        let must_be_one_step = max_steps == 1 && !setup.options.gaps && !setup.explainer.has_also;
        if must_be_one_step || answer == Satisfiable::Yes {
            return RowExplanation { answer, is_step: true };
        }
        RowExplanation { answer: self.search_paths(seen, max_steps, incarnation), is_step: false }
    }

    /// Stores a sighting whose row has got a second line, and all sightings before it. A step has only one line for
    /// each row, so the current step began after them. With `--reordered` they have no order, so only `last` is stored.
    fn store_sightings_up_to(&mut self, last: FirstSighting) {
        let earlier: Vec<_> = self.sighted.extract_if(.., |_, sighting| sighting.position < last.position).collect();
        for (_, sighting) in earlier {
            self.store(sighting.seen);
        }
        self.store(last.seen);
        self.judge_observed();
    }

    fn incarnation(&self, seen: &ObservedRow) -> Incarnation {
        match (&seen.uid, self.knowledge.uid(seen.entity, &seen.key)) {
            (Some(new), Some(old)) if new == old => Incarnation::Same,
            (Some(_), Some(_)) => Incarnation::New,
            _ => Incarnation::Unknown,
        }
    }

    /// Decides whether the row can have the observed content after at most `max_steps` steps.
    fn search_paths(&self, seen: &ObservedRow, max_steps: u32, incarnation: Incarnation) -> Satisfiable {
        let system = self.setup.system;
        let explainer = self.setup.explainer;
        if seen.contradiction(system).is_some() {
            return Satisfiable::No;
        }
        if incarnation == Incarnation::New {
            // One step deleted the row, and the others made a new one.
            return explainer.steps(&[Possibility::certain(None)], seen, max_steps.saturating_sub(1), false);
        }

        let from = self.knowledge.possibilities(system, seen.entity, &seen.key);
        let is_unchanged = Term::any(from.iter().map(|before| before.is(seen.row.as_ref())));
        let may_delete = incarnation == Incarnation::Unknown;
        match Solver::default().solve(&is_unchanged) {
            Satisfiable::Yes => Satisfiable::Yes,
            unchanged => unchanged.max(explainer.steps(&from, seen, max_steps, may_delete)),
        }
    }

    /// Adds a line to those of the current step. The step may end with it, or change further rows.
    fn continue_step(&mut self, seen: &ObservedRow) -> LineResult<'a> {
        self.shown.push(seen.clone());
        let found = whole_step::search(self.setup.explainer, &self.knowledge, &self.shown);
        if found.complete == Satisfiable::No && found.partial == Satisfiable::No {
            self.shown.pop();
            return LineResult::Unexplained;
        }
        self.judge_row(seen);
        if found.complete == Satisfiable::No {
            self.assume(found.partial);
            return LineResult::Explained;
        }

        // This tracker ends the step. If it may also go on, a copy waits for its further lines.
        let mut result = LineResult::Explained;
        if found.partial != Satisfiable::No {
            let mut unfinished = Box::new(self.clone());
            unfinished.assume(found.partial);
            result = LineResult::Ambiguous(unfinished);
        }
        self.assume(found.complete);
        let failures = self.finish_step();
        self.record(failures, LineKind::Row);
        result
    }

    /// Stores the lines of the current step, and evaluates the rules on it.
    pub(super) fn finish_step(&mut self) -> Failures<'a> {
        let mut changes = Vec::new();
        for seen in &self.shown {
            let before = self.knowledge.world.row(seen.entity, &seen.key);
            if before != seen.row.as_ref() {
                changes.push((seen.entity, before.cloned(), seen.row.clone()));
            }
        }

        self.store_waiting_lines();
        let mut failures = self.judge_world();
        for (entity, before, after) in &changes {
            let step = JudgedStep {
                entity: *entity,
                before: before.as_ref().into(),
                after: after.as_ref().into(),
                command: None,
            };
            self.setup.judge.step(self.line, &self.knowledge, step, &mut failures);
        }
        failures
    }

    fn judge_row(&mut self, seen: &ObservedRow) {
        let mut failures = Vec::new();
        self.setup.judge.row(self.line, seen.entity, seen.row.as_ref().into(), &mut failures);
        self.record(failures, LineKind::Row);
    }

    /// Stores an unexplained row.
    pub(super) fn accept_row(&mut self, seen: &ObservedRow) -> Acceptance {
        self.store(seen.clone());
        let is_gap = self.setup.options.gaps && seen.contradiction(self.setup.system).is_none();
        // A rule about one row needs no explanation of the step.
        self.judge_row(seen);
        if is_gap {
            self.judge_observed();
            return Acceptance::Gap;
        }
        Acceptance::Forced
    }
}
