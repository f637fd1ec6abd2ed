//! Checks a line that shows a row or its absence.

use super::rules::Evidence;
use super::{LineResult, Tracker};
use crate::logs::judge::Failures;
use crate::logs::line::Observation;
use crate::logs::symbolic::{Possibility, Satisfiable, Solver, Term};
use crate::logs::whole_step;

impl<'a> Tracker<'a> {
    pub(super) fn observe(&mut self, seen: &Observation) -> LineResult<'a> {
        let (setup, entity, key) = (self.setup, seen.entity, &seen.key);
        let most = setup.most_steps(self.line);
        let is_grouped = setup.explainer.has_also && most == 1 && !setup.ignores_others;
        if is_grouped {
            let id = (entity, key.clone());
            let earlier = self.sighted.get(&id);
            if earlier.is_some_and(|(_, earlier)| earlier == seen) || self.shown.contains(seen) {
                return LineResult::Explained;
            }
            if let Some((position, earlier)) = self.sighted.remove(&id) {
                // A step has one line for a row, so this step began after the earlier line and all lines before it.
                let before: Vec<_> = self.sighted.extract_if(.., |_, (own, _)| *own < position).collect();
                before.into_iter().for_each(|(_, (_, seen))| self.store(seen));
                self.store(earlier);
                self.judge_observed();
            }
        }
        let is_same_life = seen.uid.as_ref().zip(self.knowledge.uid(entity, key)).map(|(new, old)| new == old);
        let is_known = self.knowledge.knows_row(entity, key) && is_same_life != Some(false);
        let before = self.knowledge.world.row(entity, key);
        let is_unchanged = is_known && before == seen.row.as_ref();
        if is_grouped && is_known && (!is_unchanged || self.is_within_step()) {
            return self.continue_step(seen);
        }
        let mut answer = if is_unchanged { Satisfiable::Yes } else { Satisfiable::No };
        if is_known && !is_unchanged && most > 0 {
            answer = setup.explainer.one_step(self.others(), before, seen);
        }
        let is_one_step = is_known && most == 1 && !setup.options.gaps;
        let is_step = !is_unchanged && (is_one_step || answer == Satisfiable::Yes);
        if answer != Satisfiable::Yes && !is_one_step {
            answer = self.search_paths(seen, most, is_same_life);
        }
        let before = before.filter(|_| is_step && setup.judge.has_step_rules(entity)).cloned();
        if !self.assume(answer) {
            return LineResult::Unexplained;
        }
        self.judge_row(seen);
        if is_grouped && !is_known {
            let position = if setup.options.reordered == 0 { self.position } else { 0 };
            self.sighted.insert((entity, key.clone()), (position, seen.clone()));
        } else {
            self.store(seen.clone());
            let mut failures = self.judge_world();
            if is_step {
                let step = (entity, before.as_ref().into(), seen.row.as_ref().into());
                setup.judge.step((self.line, &self.knowledge), step, None, &mut failures);
            }
            self.record(failures, Evidence::Row);
        }
        LineResult::Explained
    }

    /// Decides whether the row can have the observed content after at most `most` steps.
    fn search_paths(&self, seen: &Observation, most: u32, is_same_life: Option<bool>) -> Satisfiable {
        let (system, explainer) = (self.setup.system, self.setup.explainer);
        if seen.contradiction(system).is_some() {
            return Satisfiable::No;
        }
        if is_same_life == Some(false) {
            // One step deleted the row, and the others made a new one.
            return explainer.steps(&[Possibility::certain(None)], seen, most.saturating_sub(1), false);
        }
        let from = self.knowledge.possibilities(system, seen.entity, &seen.key);
        match Solver::default().solve(&Term::any(from.iter().map(|before| before.is(seen.row.as_ref())))) {
            Satisfiable::Yes => Satisfiable::Yes,
            unchanged => unchanged.max(explainer.steps(&from, seen, most, is_same_life.is_none())),
        }
    }

    /// Adds a line to those of the current step. The step may end with it, or change further rows.
    fn continue_step(&mut self, seen: &Observation) -> LineResult<'a> {
        self.shown.push(seen.clone());
        let found = whole_step::search(self.setup.explainer, &self.knowledge, &self.shown);
        if found.complete.max(found.partial) == Satisfiable::No {
            self.shown.pop();
            return LineResult::Unexplained;
        }
        self.judge_row(seen);
        if found.complete == Satisfiable::No {
            self.assume(found.partial);
            return LineResult::Explained;
        }
        let mut result = LineResult::Explained;
        if found.partial != Satisfiable::No {
            let mut unfinished = Box::new(self.clone());
            unfinished.assume(found.partial);
            result = LineResult::Ambiguous(unfinished);
        }
        self.assume(found.complete);
        let failures = self.finish_step();
        self.record(failures, Evidence::Row);
        result
    }

    /// Stores the lines of the current step, and evaluates the rules on it.
    pub(super) fn finish_step(&mut self) -> Failures<'a> {
        let world = &self.knowledge.world;
        let change = |seen: &Observation| (seen.entity, world.row(seen.entity, &seen.key).cloned(), seen.row.clone());
        let changes: Vec<_> = self.shown.iter().map(change).filter(|(_, before, after)| before != after).collect();
        self.store_lines();
        let mut failures = self.judge_world();
        for (entity, before, after) in &changes {
            let step = (*entity, before.as_ref().into(), after.as_ref().into());
            self.setup.judge.step((self.line, &self.knowledge), step, None, &mut failures);
        }
        failures
    }

    fn judge_row(&mut self, seen: &Observation) {
        let mut failures = Vec::new();
        self.setup.judge.row(self.line, seen.entity, seen.row.as_ref().into(), &mut failures);
        self.record(failures, Evidence::Row);
    }

    pub(super) fn accept_row(&mut self, seen: &Observation) -> bool {
        self.store(seen.clone());
        let is_gap = self.setup.options.gaps && seen.contradiction(self.setup.system).is_none();
        // A rule about one row needs no explanation of the step.
        self.judge_row(seen);
        if is_gap {
            self.judge_observed();
        }
        is_gap
    }
}
