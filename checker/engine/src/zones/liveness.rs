//! Checks the rules about runs of a timed system. Only runs in which time passes without end count.
//!
//! A node of a [`RunGraph`] stands for many worlds, which differ only in values that depend on the clock. Every real
//! run follows a path of the complete graph, so a rule holds if no fair cycle there violates it. The converse is false.
//!
//! Take `Held leads to Released`. The graph may have a *lasso*: a stem to a held seat, and a cycle that never releases
//! it. That is only a *route*, a list of steps (*legs*) without instants. It is a counterexample once instants are
//! found at which the steps really execute. Until then it is a *doubt*, and a finer graph is tried.
//!
//! The search for cycles numbers both the nodes and the edges of the graph, so a `WorldId` here can be either.

use super::branch::DeclinedItem;
use super::model::TimedModel;
use super::periodic::endless_run;
use super::real_run::{RealRun, ReplayGoal};
use super::route::Route;
use super::run_graph::{GraphPrecision, RunGraph};
use super::{ZoneCheck, refinement_budget};
use crate::limits::Stop;
use crate::liveness::{LassoWorlds, RunFindings, RunSearchError, find_runs};
use crate::rules::{RuleId, Ruling};
use crate::search::Observation;
use crate::state_graph::WorldId;
use selvedge_spec::ir::RunBody;

/// The precisions that are tried, until every finding is confirmed. A graph forgets distances in time beyond `reach`
/// times the largest constant, and has fewer nodes with `rounds_limits`.
const PRECISIONS: [GraphPrecision; 3] = [
    GraphPrecision { reach: 2, rounds_limits: true },
    GraphPrecision { reach: 8, rounds_limits: true },
    GraphPrecision { reach: 8, rounds_limits: false },
];

/// The maximum number of nodes to which a real run is sought, to show that a rule is not vacuous.
const MAX_STARTS: usize = 8;

/// The words for a counterexample that the zones allow, and that no execution has confirmed.
pub(crate) const ENDLESS_RUN: &str = "an endless run that violates it";

/// A finding for which no real run was found, and the reason that the report gives.
type RunDoubt = (Observation, String);

impl ZoneCheck<'_> {
    /// Checks these declared rules on a model.
    ///
    /// # Errors
    /// If the search finds an invalid cycle.
    pub(super) fn check_runs(&mut self, model: &mut TimedModel<'_>, rules: &[(usize, &RunBody)]) -> Result<(), String> {
        let mut open = rules.to_vec();
        let mut doubts = Vec::new();
        let mut budget = usize::MAX;

        for (level, precision) in PRECISIONS.into_iter().enumerate() {
            if open.is_empty() || matches!(self.stop, Some(Stop::Memory | Stop::Time | Stop::Interrupted)) {
                break;
            }

            let is_coarsest = level == 0;
            let graph = RunGraph::build(model, &open, precision, budget, &mut self.work);
            let mut stop = graph.stop;
            let mut new_doubts = Vec::new();
            for (index, body) in &open {
                let rule = RuleId::declared(*index);
                if let Some(text) = graph.declined.get(&DeclinedItem::Rule(rule)) {
                    self.summary.open.insert(rule, text.clone());
                    continue;
                }
                match find_runs(self.task, &graph, body, &graph.demands(model, body)) {
                    Ok(found) => {
                        if is_coarsest {
                            self.exercised[rule.0] += nodes(&graph, &found.starts).count() as u64;
                        }
                        new_doubts.extend(self.confirm_runs(model, &graph, rule, body, &found).err());
                    }
                    Err(RunSearchError::Stopped(limit)) => stop = Some(limit),
                    Err(RunSearchError::InvalidLasso(message)) => return Err(message),
                }
                // The graph lacks the runs after an unknown step. It can still show a violation, but proves nothing.
                if let Some(text) = graph.declined.get(&DeclinedItem::Step) {
                    self.summary.open.insert(rule, text.clone());
                }
            }

            // Only the coarsest graph has to be complete. If a limit ends a finer one, the earlier doubts stay.
            if is_coarsest {
                self.stop = self.stop.or(stop);
                budget = refinement_budget(graph.nodes.len());
            }
            if is_coarsest || stop.is_none() {
                doubts = new_doubts;
            }

            // Every real run follows a path of each graph, so a finer one can only help a rule that is still in doubt.
            open.retain(|(index, _)| stop.is_none() && is_doubted(&doubts, RuleId::declared(*index)));
        }

        self.doubts.extend(doubts);
        Ok(())
    }

    /// Seeks a real run for the most serious finding about one rule.
    fn confirm_runs(
        &mut self,
        model: &TimedModel<'_>,
        graph: &RunGraph,
        rule: RuleId,
        body: &RunBody,
        found: &RunFindings,
    ) -> Result<(), RunDoubt> {
        if let Some((world, error)) = &found.error {
            return self.confirm_error(model, &graph.route_to(graph.node_of(*world)), rule, error);
        }

        if let Some(lasso) = &found.lasso {
            return self.confirm_lasso(model, graph, rule, body, lasso);
        }
        self.confirm_exercised(model, graph, rule, &found.starts)
    }

    /// Seeks a real run along a route to a world in which a rule cannot be evaluated.
    fn confirm_error(
        &mut self,
        model: &TimedModel<'_>,
        route: &Route,
        rule: RuleId,
        error: &str,
    ) -> Result<(), RunDoubt> {
        let Some(run) = real_run(model, route) else {
            return Err((Observation::Fails(rule), route.doubt(model.input, "a world in which it has no value")));
        };
        let meaningless = Some(run.path(run.length()));
        let detail = format!("the rule cannot be evaluated here: {error}");
        self.confirmed.offer(rule, Ruling { meaningless, first: run.first_rows(), detail, ..Ruling::default() });
        self.confirmed.observations.insert(Observation::Fails(rule));
        Ok(())
    }

    /// Seeks a real, fair and endless run along a lasso that violates a rule.
    fn confirm_lasso(
        &mut self,
        model: &TimedModel<'_>,
        graph: &RunGraph,
        rule: RuleId,
        body: &RunBody,
        LassoWorlds { stem, cycle }: &LassoWorlds,
    ) -> Result<(), RunDoubt> {
        let stem_route = graph.route(graph.node_of(stem[0]), &edges(graph, stem));
        let cycle_legs = graph.legs(&edges(graph, cycle));

        // A run can be called fair only if it is known which commands are enabled on its cycle.
        let knows_enabled = nodes(graph, cycle).all(|node| graph.knows_enabled(model, body, node));
        let must_change = body.fair.iter().any(|assumption| assumption.strong);
        let ruling = if knows_enabled { endless_run(model, &stem_route, &cycle_legs, must_change) } else { None };
        let Some(ruling) = ruling else {
            let whole = Route { first: stem_route.first, legs: [stem_route.legs, cycle_legs].concat() };
            let cause = "the checker only finds cycles whose rounds are equally long";
            let reason = whole.doubt_or(model.input, ENDLESS_RUN, cause);
            return Err((Observation::Decides(rule), reason));
        };

        self.confirmed.offer(rule, ruling);
        self.confirmed.observations.extend([Observation::Decides(rule), Observation::Exercises(rule)]);
        Ok(())
    }

    /// Seeks a real run to one of the `starts`, the worlds in which a rule begins to wait for its goal. Without such
    /// worlds the rule is vacuous, and there is nothing to confirm.
    fn confirm_exercised(
        &mut self,
        model: &TimedModel<'_>,
        graph: &RunGraph,
        rule: RuleId,
        starts: &[WorldId],
    ) -> Result<(), RunDoubt> {
        let routes: Vec<Route> = nodes(graph, starts).take(MAX_STARTS).map(|node| graph.route_to(node)).collect();
        if routes.iter().any(|route| real_run(model, route).is_some()) {
            self.confirmed.observations.insert(Observation::Exercises(rule));
            return Ok(());
        }

        let Some(route) = routes.first() else { return Ok(()) };
        Err((Observation::Exercises(rule), route.doubt(model.input, "a run that exercises it")))
    }
}

/// Iterates over the nodes among these worlds.
fn nodes(graph: &RunGraph, worlds: &[WorldId]) -> impl Iterator<Item = usize> {
    worlds.iter().filter(|world| graph.edge_of(**world).is_none()).map(|world| *world as usize)
}

/// Lists the edges among these worlds.
fn edges(graph: &RunGraph, worlds: &[WorldId]) -> Vec<usize> {
    worlds.iter().filter_map(|world| graph.edge_of(*world)).collect()
}

fn is_doubted(doubts: &[RunDoubt], rule: RuleId) -> bool {
    doubts.iter().any(|(observation, _)| observation.rule() == Some(rule))
}

fn real_run(model: &TimedModel<'_>, route: &Route) -> Option<RealRun> {
    (0..route.attempts()).find_map(|attempt| RealRun::along(model, route, attempt, ReplayGoal::WholeRoute))
}
