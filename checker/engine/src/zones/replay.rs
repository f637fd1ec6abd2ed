//! Collects what the [routes](Route) through zones show when they are executed at real instants. Only that counts as
//! found.
//!
//! [`Confirmed::add`] reads its observations from the executed run, never from the route that suggested it. So a wrong
//! zone or schedule cannot make it report something that did not happen.

use super::input::ModelInput;
use super::model::TimedModel;
use super::real_run::{RealRun, ReplayGoal};
use super::route::{MAX_ATTEMPTS, Route};
use crate::rules::{RuleId, RuleRef, RuleResult, TimerRule};
use crate::search::Observation;
use crate::state_graph::{Delivery, PathStep, Witness};
use std::collections::BTreeSet;
use std::ops::Range;

/// Returns the length by which paths are compared: the number of steps in which no time passes.
pub(super) fn command_count(path: &[PathStep]) -> usize {
    path.iter().filter(|step| !matches!(step.action.way, Delivery::Wait(_))).count()
}

/// Everything that real runs have shown.
pub(super) struct Confirmed {
    pub(super) observations: BTreeSet<Observation>,
    /// The shortest paths, by [`RuleId`].
    pub(super) rule_results: Vec<RuleResult>,
    pub(super) event_faults: BTreeSet<String>,
}

impl Confirmed {
    pub(super) fn new(rules: usize) -> Self {
        Self {
            observations: BTreeSet::new(),
            rule_results: vec![RuleResult::default(); rules],
            event_faults: BTreeSet::new(),
        }
    }

    /// Executes a route with one schedule after another, until a run shows an observation. Returns true if one does.
    /// Everything else that these runs show is recorded too.
    pub(super) fn confirm(&mut self, model: &TimedModel<'_>, route: &Route, observation: Observation) -> bool {
        let is_builtin = observation.rule().is_some_and(|rule| matches!(rule.rule(), RuleRef::Builtin(_)));
        // A built-in rule is broken by faulty code, which may fail at some instants only, and may end the run early.
        // Anything else needs the whole route, and several schedules only if the route has an approximated step.
        let (goal, attempts) = if is_builtin {
            (ReplayGoal::FaultOfCode, MAX_ATTEMPTS)
        } else {
            (ReplayGoal::WholeRoute, route.attempts())
        };

        let mut runs = (0..attempts).filter_map(|attempt| RealRun::along(model, route, attempt, goal));
        runs.any(|run| self.add(model.input, &run).contains(&observation))
    }

    /// Adds the observations of a run, and returns them.
    pub(super) fn add(&mut self, input: &ModelInput<'_>, run: &RealRun) -> BTreeSet<Observation> {
        let graph = run.graph();
        let mut shown: BTreeSet<Observation> = Observation::coverage_of(graph).collect();
        for rule in (0..graph.rules()).map(RuleId) {
            let record = graph.record(rule);
            // The premise of the rule has held.
            if record.exercised > 0 {
                shown.insert(Observation::Exercises(rule));
            }
            // The rule is violated, or its example is found.
            if record.decided.is_some() {
                shown.insert(Observation::Decides(rule));
            }
            // The rule could not be evaluated.
            if record.unevaluable.is_some() {
                shown.insert(Observation::Fails(rule));
            }

            let path = |witness: Witness| graph.path_steps(witness);
            let rule_result = RuleResult {
                decided: record.decided.map(path),
                unevaluable: record.unevaluable.map(path),
                first: run.first_rows(),
                detail: record.detail.clone(),
                ..RuleResult::default()
            };
            self.offer(rule, rule_result);
        }

        // In a standstill, the steps `start..end` lead back to the same world and instant, and so can repeat forever.
        if let Some(Range { start, end }) = run.standstill(input) {
            let rule = TimerRule::TimePasses.id(&input.task.system);
            let detail = "timers without a delay stay due forever at one instant".to_owned();
            let decided = Some(run.path(end));
            self.offer(
                rule,
                RuleResult { decided, again: Some(start), first: run.first_rows(), detail, ..RuleResult::default() },
            );
            shown.insert(Observation::Decides(rule));
        }

        self.event_faults.extend(graph.event_faults.iter().cloned());
        self.observations.extend(&shown);
        shown
    }

    /// Keeps a result if it is better than the known one.
    pub(super) fn offer(&mut self, rule: RuleId, rule_result: RuleResult) {
        if rank(&rule_result) < rank(&self.rule_results[rule.0]) {
            self.rule_results[rule.0] = rule_result;
        }
    }
}

/// The quality of a result, best first. Paths of one kind are ordered by their number of commands.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ReplayRank {
    FailedEvaluation { commands: usize },
    Decision { commands: usize },
    NoPath,
}

fn rank(rule_result: &RuleResult) -> ReplayRank {
    match (&rule_result.unevaluable, &rule_result.decided) {
        (Some(path), _) => ReplayRank::FailedEvaluation { commands: command_count(path) },
        (None, Some(path)) => ReplayRank::Decision { commands: command_count(path) },
        (None, None) => ReplayRank::NoPath,
    }
}
