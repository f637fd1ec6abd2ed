//! Derives the result for the whole system from the visited worlds and the findings of the queries.
//!
//! A *finding* is the nearest world or step that decides a rule, or at which the rule cannot be evaluated. It becomes a
//! [`Ruling`] with a path, which is rebuilt from the parent of each world.

use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::liveness::{self, LivenessResult};
use crate::rules::{Builtin, RuleId, Ruling};
use crate::search::related_rows::RelatedRows;
use crate::search::related_rows::execute::{FindingKey, LocalAction, RuleFinding};
use crate::search::related_rows::identities::Packed;
use crate::search::related_rows::symmetry::SymmetryMode;
use crate::state_graph::{PathStep, StateGraph, WorldId};
use std::sync::Arc;

impl RelatedRows<'_> {
    /// Checks the liveness rules, and returns the result of the search.
    pub(super) fn result(&mut self, mode: SymmetryMode) -> Result<Explored, String> {
        // The search for cycles needs further memory. The result is incomplete anyway, so it proves no liveness rule.
        let mut liveness = if self.stop == Some(Stop::Memory) {
            LivenessResult::default()
        } else {
            liveness::check(self.task, &[&*self])?
        };
        liveness.rulings.insert(Builtin::RowsComeBack.into(), liveness::check_resettable(&self.task.system, self));
        let mut rulings = Vec::new();
        for rule in (0..self.cache.answers.executor.rules.count).map(RuleId) {
            rulings.push(match liveness.rulings.remove(&rule) {
                Some(ruling) => ruling,
                None => self.ruling(rule)?,
            });
        }

        let identities = self.cache.identities();
        let contents = identities.all().map(|row| (identities.entity(row), identities.contents_of(row))).collect();
        let executed = self.cache.answers.executed;
        let (method, symmetry_obstacles) = match (&self.reduction, mode) {
            (Some(reduction), _) => {
                (Method::Classes { executed, classes: self.worlds.len().into() }, reduction.obstacles())
            }
            (None, SymmetryMode::Off(reasons)) => (Method::Joined(executed), reasons),
            (None, _) => (Method::Joined(executed), Vec::new()),
        };

        let coverage = std::mem::replace(&mut self.cache.answers.executor.coverage, StateGraph::new(0));
        Ok(Explored {
            worlds: saturated(self.counts.worlds),
            steps: self.counts.steps,
            depth: self.depth,
            cells: coverage.cells,
            moves: coverage.moves,
            states: coverage.states,
            event_faults: coverage.event_faults,
            rulings,
            stop: self.stop.or(liveness.stop),
            method,
            symmetry_obstacles,
            contents,
            sliced: None,
        })
    }

    /// Takes the findings about a rule out of the search, and returns them with their paths.
    fn ruling(&mut self, rule: RuleId) -> Result<Ruling, String> {
        let exercising = self.counts.exercised.iter().filter(|(rules, _)| rules.contains(rule));
        let exercised = saturated(exercising.map(|(_, worlds)| *worlds).fold(0, u128::saturating_add));
        let mut ruling = Ruling { exercised, ..Ruling::default() };

        // A failed evaluation comes last, so that its first world and its detail are shown.
        for (is_error, path) in [(false, &mut ruling.decided), (true, &mut ruling.meaningless)] {
            let key = FindingKey { rule, is_error };
            let Some(finding) = self.cache.answers.executor.findings.remove(&key) else { continue };
            // With symmetry reduction, parents are no real path. `find_real_paths` has stored one when the search
            // ended.
            let real = self.reduction.as_mut().and_then(|reduction| reduction.paths.remove(&key));
            let steps =
                real.or_else(|| self.path_to_finding(&finding)).ok_or("no cached step leads to a visited world")?;
            let first = steps.first().map(|step| Arc::clone(&step.before));
            ruling.first = Some(first.unwrap_or_else(|| self.rows_of(finding.world)));
            ruling.detail = finding.detail;
            *path = Some(steps);
        }
        Ok(ruling)
    }

    /// Returns a shortest path to the world of a finding, followed by its step if the step itself is the witness.
    pub(super) fn path_to_finding(&mut self, finding: &RuleFinding) -> Option<Vec<PathStep>> {
        let (last, action) = match &finding.after {
            Some(after) => (self.worlds.find(after.words())?, None),
            None => (finding.world, finding.action),
        };
        let mut path = self.shortest_path(last)?;
        path.extend(action.map(|action| self.path_step(last, action, None)));
        Some(path)
    }

    pub(super) fn shortest_path(&mut self, last: WorldId) -> Option<Vec<PathStep>> {
        let mut path = Vec::new();
        for (from, to) in self.steps_to(last) {
            let action = self.first_action(from, to)?;
            path.push(self.path_step(from, action, Some(to)));
        }
        Some(path)
    }

    /// Finds the first step between two worlds again, because the search keeps only a world's parent.
    fn first_action(&mut self, from: WorldId, to: WorldId) -> Option<LocalAction> {
        let target = Packed::from_words(self.worlds.get(to));
        let steps = self.successors(from).ok()?.into_iter().filter(|(world, _)| *world == target);
        steps.map(|(_, transition)| self.cache.answers.executor.transitions[transition as usize].action).min()
    }
}

fn saturated(count: u128) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}
