//! Records what an executed path shows: the rule that it decides, its coverage, and some of its worlds.
//!
//! The [`RuleResult`] of a rule can hold two paths, and each of them *decides* the rule:
//!
//! - `decided` is a counterexample, or the example that a `reach` asks for.
//! - `unevaluable` leads to a world or a step in which the rule cannot be evaluated, as when a sum overflows. The rule
//!   then counts as violated whatever else was found, so the report shows this path in preference to the other.

use super::Evidence;
use super::executed_path::{ExecutedPath, SettledWorld};
use super::shortening::shortened_run;
use crate::report::RuleReport;
use crate::rules::{RuleId, RuleResult};
use crate::simulation::Run;
use crate::state_graph::{Action, ActionExt, CommandIndex};
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CLOCK_END, CommandId};
use std::sync::Arc;

/// The maximum number of worlds that are kept of one run.
const MAX_WORLDS_PER_RUN: usize = 64;

impl Evidence<'_> {
    /// Records a path as that of a rule, and returns true, if it decides the rule.
    pub(super) fn record(&mut self, rule: RuleId, executed: &ExecutedPath) -> bool {
        let witnesses = executed.graph.record(rule);
        let steps_to = |witness| executed.steps_to(self.setting.declared_system, rule, witness);
        let path_to_decision = witnesses.decided.and_then(steps_to);
        let path_to_error = witnesses.unevaluable.and_then(steps_to);
        if path_to_decision.is_none() && path_to_error.is_none() {
            return false;
        }

        let first_world = executed.graph.rows(0);
        let rule_result = RuleResult {
            // A rule that a path decides counts as exercised.
            exercised: self.found.rule_results[rule.0].exercised.max(1),
            decided: path_to_decision,
            unevaluable: path_to_error,
            first: first_world,
            // The path is finite, so it has no step at which a cycle starts.
            again: None,
            detail: witnesses.detail.clone(),
        };
        self.set_result(rule, rule_result, &executed.path.commands);
        true
    }

    /// Records a run that decides a rule, without the steps that it does not need.
    pub(super) fn record_shortened(&mut self, rule: RuleId, run: Run) {
        let setting = self.setting;
        let run = shortened_run(setting, rule, run, &mut |shorter| {
            self.stop_at_once().is_none()
                && self.execute_run(shorter).is_some_and(|executed| executed.decides(setting.declared_system, rule))
        });
        if !self.has_path_within(rule, run.steps.len())
            && let Some(executed) = self.execute_run(&run)
        {
            self.record(rule, &executed);
        }
    }

    /// Stores a result whose steps refer to `commands` by index.
    ///
    /// All stored results share the list `self.commands`, so the steps are renumbered. If that list has 10 commands,
    /// the command 0 of the result becomes 10.
    pub(super) fn set_result(&mut self, rule: RuleId, mut rule_result: RuleResult, commands: &[(CommandId, Input)]) {
        let offset = self.commands.len();
        self.commands.extend_from_slice(commands);

        for step in rule_result.decided.iter_mut().chain(&mut rule_result.unevaluable).flatten() {
            let command = CommandIndex::new(offset + step.action.command_index().get());
            // `way` is the kind of the step, so a wait stays a wait. Its index is shifted too, but means nothing.
            step.action = Action::send(command, step.action.way);
        }
        self.found.rule_results[rule.0] = rule_result;
    }

    pub(crate) fn has_path(&self, rule: RuleId) -> bool {
        self.path_length(rule).is_some()
    }

    /// Returns true if a path of at most this many steps decides a rule.
    pub(crate) fn has_path_within(&self, rule: RuleId, steps: usize) -> bool {
        self.path_length(rule).is_some_and(|length| length <= steps)
    }

    /// Returns the length of the path that decides a rule, if there is one.
    pub(crate) fn path_length(&self, rule: RuleId) -> Option<usize> {
        if let Some(RuleReport { path: Some(path), .. }) = &self.rules[rule.0].from_derived_bound {
            return Some(path.len());
        }

        self.found.rule_results[rule.0].path().map(<[_]>::len)
    }

    /// Records the size of an executed path, and the outcomes, moves, states and premises that it has reached.
    pub(super) fn add_coverage(&mut self, executed: &ExecutedPath) {
        let graph = &executed.graph;
        self.found.steps += u128::from(graph.steps);

        let runs_replace_searches = self.reason_for_runs.is_some();
        if runs_replace_searches {
            self.found.worlds += graph.worlds() as u64;
            self.found.depth = self.found.depth.max(graph.depth());
        }

        self.found.cells.extend(&graph.cells);
        if executed.is_complete() {
            // Only the planned path has the outcomes of transactions that were rolled back.
            self.found.cells.extend(&executed.path.cells);
        }
        self.found.moves.extend(&graph.moves);
        self.found.states.extend(&graph.states);
        self.found.event_faults.extend(graph.event_faults.iter().cloned());
        for rule in self.rules_of_runs() {
            self.found.rule_results[rule.0].exercised +=
                u64::from(executed.exercises(self.setting.declared_system, rule));
        }
        self.keep_worlds(executed);
    }

    /// Keeps some evenly spaced worlds of a run, in which to test the guesses of invariants.
    fn keep_worlds(&mut self, executed: &ExecutedPath) {
        let worlds = executed.distinct_settled_worlds();
        let distance = worlds.len().div_ceil(MAX_WORLDS_PER_RUN).max(1);
        for SettledWorld { world, now } in worlds.into_iter().rev().step_by(distance) {
            self.keep_world(Arc::clone(world), *now);
        }
    }

    /// Keeps a world that a run has reached at an instant.
    pub(crate) fn keep_world(&mut self, world: Arc<World>, now: i64) {
        // The induction lets any time pass without a step, so it cannot prove a guess that holds only while the clock
        // is early. To refute such guesses, every fourth world is kept with the last instant instead of its own.
        let is_late = self.setting.uses_time && self.seen_worlds.len() % 4 == 3;
        self.seen_worlds.push((world, if is_late { CLOCK_END } else { now }));
    }
}
