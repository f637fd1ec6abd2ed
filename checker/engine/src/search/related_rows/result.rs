//! Makes the result of the search from the worlds that it has visited, and from what it has found about each rule.
//!
//! A rule has up to two findings, each the nearest world or step of its kind. One decides the rule. At the other, the
//! rule is *unevaluable*: it cannot be evaluated. The rule's [`RuleResult`] has the path to each, which is rebuilt from
//! the parent of each world.

use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::liveness::{self, LivenessResult};
use crate::rules::{Builtin, RuleId, RuleResult};
use crate::search::related_rows::RelatedRows;
use crate::search::related_rows::execute::LocalAction;
use crate::search::related_rows::findings::{FindingKey, FindingKind, RuleFinding, StepPart, WitnessAt};
use crate::search::related_rows::identities::Packed;
use crate::search::related_rows::symmetry::SymmetryResult;
use crate::state_graph::{PathStep, StateGraph, WorldId};
use selvedge_spec::interpret::World;
use std::sync::Arc;

/// The path to a finding.
struct FindingPath {
    /// The rows of the world in which the path starts.
    first: Arc<World>,
    steps: Vec<PathStep>,
    detail: String,
}

impl RelatedRows<'_> {
    /// Checks the liveness rules, and returns the result of the search.
    pub(super) fn result(&mut self, mut symmetry: SymmetryResult) -> Result<Explored, String> {
        let mut liveness = self.check_liveness()?;
        let mut rule_results = Vec::new();
        for rule in (0..self.executor().rules.count).map(RuleId) {
            rule_results.push(match liveness.rule_results.remove(&rule) {
                Some(rule_result) => rule_result,
                None => self.take_result(rule, &mut symmetry)?,
            });
        }

        let identities = self.cache.identities();
        let contents = identities.all().map(|row| (identities.entity(row), identities.contents_of(row))).collect();
        let (method, symmetry_obstacles) = self.method(symmetry);

        let coverage = std::mem::replace(&mut self.executor_mut().coverage, StateGraph::new(0));
        Ok(Explored {
            worlds: saturated(self.counts.worlds),
            steps: self.counts.steps,
            depth: self.depth,
            cells: coverage.cells,
            moves: coverage.moves,
            states: coverage.states,
            event_faults: coverage.event_faults,
            rule_results,
            stop: self.stop.or(liveness.stop),
            method,
            symmetry_obstacles,
            contents,
        })
    }

    /// Checks the rules that need the whole graph: the liveness rules, and that resettable rows can come back.
    fn check_liveness(&self) -> Result<LivenessResult, String> {
        // The search for cycles needs further memory. The result is incomplete anyway, so it proves no liveness rule.
        let mut liveness = if self.stop == Some(Stop::Memory) {
            LivenessResult::default()
        } else {
            liveness::check(self.task, &[self])?
        };

        // This built-in rule gets its result after any limit, that of memory too.
        liveness.rule_results.insert(Builtin::RowsComeBack.into(), liveness::check_resettable(self.task, self));
        Ok(liveness)
    }

    /// Returns the method that the report names, and the reasons why symmetry reduction swapped fewer keys, or none.
    /// `Joined` is this search without that reduction.
    fn method(&self, symmetry: SymmetryResult) -> (Method, Vec<String>) {
        let executed = self.cache.answers.executed;
        let classes = self.worlds.len().into();
        match symmetry {
            SymmetryResult::Reduced { obstacles, .. } => (Method::Classes { executed, classes }, obstacles),
            SymmetryResult::Unreduced { obstacles } => (Method::Joined(executed), obstacles),
        }
    }

    /// Takes the findings about a rule out of the search, and returns them with their paths.
    fn take_result(&mut self, rule: RuleId, symmetry: &mut SymmetryResult) -> Result<RuleResult, String> {
        let exercising = self.counts.exercised.iter().filter(|(rules, _)| rules.contains(rule));
        let exercised = saturated(exercising.map(|(_, worlds)| *worlds).fold(0, u128::saturating_add));

        let decided = self.take_finding(FindingKey { rule, kind: FindingKind::Decision }, symmetry)?;
        let unevaluable = self.take_finding(FindingKey { rule, kind: FindingKind::Error }, symmetry)?;
        // A result has one first world and one detail. Those of a failed evaluation take precedence.
        let shown = unevaluable.as_ref().or(decided.as_ref());
        Ok(RuleResult {
            exercised,
            // Only the path of a liveness rule ends in a cycle.
            again: None,
            first: shown.map(|path| Arc::clone(&path.first)),
            detail: shown.map(|path| path.detail.clone()).unwrap_or_default(),
            decided: decided.map(|path| path.steps),
            unevaluable: unevaluable.map(|path| path.steps),
        })
    }

    /// Takes a finding out of the search, if there is one, and returns the path to it.
    fn take_finding(&mut self, key: FindingKey, symmetry: &mut SymmetryResult) -> Result<Option<FindingPath>, String> {
        let Some(finding) = self.executor_mut().findings.remove(&key) else { return Ok(None) };
        let steps = match symmetry {
            SymmetryResult::Reduced { real_paths, .. } => real_paths.remove(&key),
            SymmetryResult::Unreduced { .. } => self.path_to_finding(&finding),
        };
        let steps = steps.ok_or("no cached step leads to a visited world")?;
        let first = steps.first().map_or_else(|| self.rows_of(finding.world), |step| Arc::clone(&step.before));
        Ok(Some(FindingPath { first, steps, detail: finding.detail }))
    }

    /// Returns a shortest path that ends with the *witness* of a finding: the world or the step that it is about.
    pub(super) fn path_to_finding(&mut self, finding: &RuleFinding) -> Option<Vec<PathStep>> {
        match &finding.witness {
            WitnessAt::World => self.shortest_path(finding.world),
            // The witness is a world, so any step into it will do. The search may have reached it by an earlier one.
            WitnessAt::Step { part: StepPart::WorldAfter(after), .. } => {
                self.shortest_path(self.worlds.find(after.words())?)
            }
            WitnessAt::Step { action, part: StepPart::Itself } => {
                let mut path = self.shortest_path(finding.world)?;
                // The path ends with the step itself, so it has no world after it.
                path.push(self.path_step(finding.world, *action, None));
                Some(path)
            }
        }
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
        let steps = self.cache.successors(from, &self.unpacked(from)).ok()?;
        let to_target = steps.iter().filter(|step| step.target == target);
        to_target.map(|step| self.executor().transitions[step.transition].action).min()
    }
}

fn saturated(count: u128) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}
