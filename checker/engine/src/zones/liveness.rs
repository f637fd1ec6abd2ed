//! Checks the rules about runs of a timed system. Only runs in which time passes without end count.
//!
//! Every real run follows a path of the complete [`RunGraph`], so a rule holds if no fair cycle there violates it. The
//! converse is false.
//!
//! Take `Held leads to Released`. The graph may have a *lasso*: a stem to a held seat, and a cycle that never releases
//! it. That is only a route. It is a counterexample once instants are found at which the steps really execute. Until
//! then it is a doubt, and a finer graph is tried.
//!
//! The search for cycles numbers both the nodes and the edges of the graph, so a `WorldId` here can be either.
//! `nodes_among` and `edges_among` pick one kind, and `node_of` maps an edge to the node to which it leads.

use super::branch::DeclinedItem;
use super::control::WorkLimit;
use super::input::RunRule;
use super::model::TimedModel;
use super::periodic::{CycleFairness, endless_run};
use super::real_run::RealRun;
use super::route::Route;
use super::run_graph::{GraphPrecision, RunGraph};
use super::{ZoneCheck, refinement_budget};
use crate::limits::Stop;
use crate::liveness::{LassoWorlds, RunFindings, RunSearchError, find_runs};
use crate::rules::{RuleId, RuleResult};
use crate::search::Observation;
use crate::state_graph::WorldId;
use selvedge_spec::ir::RunBody;

/// The precision of the first graph, which is the only one that has to be complete. Its zones forget distances beyond
/// `reach` times the largest constant, and their limits are rounded up. Both give fewer nodes.
const COARSEST: GraphPrecision = GraphPrecision { reach: 2, rounds_limits: true };

/// The precisions that are tried next, while a rule is in doubt.
const FINER: [GraphPrecision; 2] =
    [GraphPrecision { reach: 8, rounds_limits: true }, GraphPrecision { reach: 8, rounds_limits: false }];

/// The maximum number of nodes to which a real run is sought, to show that a rule is not vacuous.
const MAX_STARTS: usize = 8;

/// A finding for which no real run was found, and the reason that the report gives. The finding is that a rule cannot
/// be evaluated (`Fails`), that it is violated (`Decides`), or that it is not vacuous (`Exercises`).
type RunDoubt = (Observation, String);

/// The results of checking rules on one graph, apart from the real runs.
struct ZoneGraphResult {
    nodes: usize,
    /// The limit that has ended the construction of the graph, or a search for cycles in it.
    stop: Option<Stop>,
    doubts: Vec<RunDoubt>,
    /// Each searched rule, with the number of nodes in which it begins to wait for its goal.
    exercised: Vec<(RuleId, u64)>,
}

impl ZoneCheck<'_> {
    /// Checks these declared rules on a model.
    ///
    /// # Errors
    /// If the search finds an invalid cycle.
    pub(super) fn check_runs(
        &mut self,
        model: &mut TimedModel<'_>,
        rules: &[RunRule<'_>],
        work: &mut WorkLimit,
    ) -> Result<(), String> {
        if rules.is_empty() || self.is_out_of_resources() {
            return Ok(());
        }

        let graph = RunGraph::build(model, rules, COARSEST, usize::MAX, work);
        let coarsest = self.check_graph(model, &graph, rules)?;
        drop(graph);
        for (rule, nodes) in &coarsest.exercised {
            self.exercised[rule.0] += nodes;
        }
        self.stop = self.stop.or(coarsest.stop);

        let is_complete = coarsest.stop.is_none();
        let doubts = if is_complete { self.refine_doubts(model, rules, work, coarsest)? } else { coarsest.doubts };
        self.doubts.extend(doubts);
        Ok(())
    }

    fn is_out_of_resources(&self) -> bool {
        matches!(self.stop, Some(Stop::Memory | Stop::Time | Stop::Interrupted))
    }

    /// Checks the rules in doubt on finer graphs. Returns the doubts of the last complete graph.
    fn refine_doubts(
        &mut self,
        model: &mut TimedModel<'_>,
        rules: &[RunRule<'_>],
        work: &mut WorkLimit,
        coarsest: ZoneGraphResult,
    ) -> Result<Vec<RunDoubt>, String> {
        let budget = refinement_budget(coarsest.nodes);
        let mut doubts = coarsest.doubts;
        let mut open = rules.to_vec();

        for precision in FINER {
            // Every real run follows a path of each graph, so a finer one can only help a rule that is still in doubt.
            open.retain(|rule| is_doubted(&doubts, rule.id()));
            if open.is_empty() || self.is_out_of_resources() {
                break;
            }

            let graph = RunGraph::build(model, &open, precision, budget, work);
            let finer = self.check_graph(model, &graph, &open)?;
            // A finer graph is optional. If a limit cuts it off, the earlier doubts stand, and no stop is recorded.
            if finer.stop.is_some() {
                break;
            }
            doubts = finer.doubts;
        }
        Ok(doubts)
    }

    /// Seeks the cycles that violate each rule, and real runs for them. A rule that the graph cannot decide is left
    /// open.
    fn check_graph(
        &mut self,
        model: &TimedModel<'_>,
        graph: &RunGraph,
        rules: &[RunRule<'_>],
    ) -> Result<ZoneGraphResult, String> {
        let mut result =
            ZoneGraphResult { nodes: graph.nodes.len(), stop: graph.stop, doubts: Vec::new(), exercised: Vec::new() };
        for &RunRule { index, body } in rules {
            let rule = RuleId::declared(index);
            if let Some(text) = graph.declined.get(&DeclinedItem::Rule(rule)) {
                self.summary.open.insert(rule, text.clone());
                continue;
            }

            match find_runs(self.task, graph, body, &graph.demands(model, body)) {
                Ok(found) => {
                    result.exercised.push((rule, graph.nodes_among(&found.starts).count() as u64));
                    if let Err(doubt) = self.confirm_runs(model, graph, rule, body, &found) {
                        result.doubts.push(doubt);
                    }
                }
                Err(RunSearchError::Stopped(limit)) => result.stop = Some(limit),
                Err(RunSearchError::InvalidLasso(message)) => return Err(message),
            }

            // The graph lacks the runs after an unknown step. It can still show a violation, but proves nothing.
            if let Some(text) = graph.declined.get(&DeclinedItem::Step) {
                self.summary.open.insert(rule, text.clone());
            }
        }
        Ok(result)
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
        let unevaluable = Some(run.path(run.length()));
        let detail = format!("the rule cannot be evaluated here: {error}");
        self.confirmed
            .offer(rule, RuleResult { unevaluable, first: run.first_rows(), detail, ..RuleResult::default() });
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
        let stem_route = graph.route(graph.node_of(stem[0]), &graph.edges_among(stem));
        let cycle_legs = graph.legs(&graph.edges_among(cycle));

        // A run can be called fair only if it is known which commands are enabled on its cycle.
        let knows_enabled = graph.nodes_among(cycle).all(|node| graph.knows_enabled(model, body, node));
        let fairness = CycleFairness::of(body);
        let rule_result = if knows_enabled { endless_run(model, &stem_route, &cycle_legs, fairness) } else { None };
        let Some(rule_result) = rule_result else {
            let whole = Route { first: stem_route.first, legs: [stem_route.legs, cycle_legs].concat() };
            let cause = if graph.nodes_among(cycle).any(|node| graph.nodes[node].waits_beyond_clock()) {
                "it waits for a deadline after the year 4000, which does not pass"
            } else {
                "the checker only finds cycles whose rounds are equally long"
            };
            let reason = whole.doubt_or(model.input, "an endless run that violates it", cause);
            return Err((Observation::Decides(rule), reason));
        };

        self.confirmed.offer(rule, rule_result);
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
        let routes: Vec<Route> = graph.nodes_among(starts).take(MAX_STARTS).map(|node| graph.route_to(node)).collect();
        if routes.iter().any(|route| real_run(model, route).is_some()) {
            self.confirmed.observations.insert(Observation::Exercises(rule));
            return Ok(());
        }

        let Some(route) = routes.first() else { return Ok(()) };
        Err((Observation::Exercises(rule), route.doubt(model.input, "a run that exercises it")))
    }
}

fn is_doubted(doubts: &[RunDoubt], rule: RuleId) -> bool {
    doubts.iter().any(|(observation, _)| observation.rule() == Some(rule))
}

fn real_run(model: &TimedModel<'_>, route: &Route) -> Option<RealRun> {
    RealRun::all_along(model, route).next()
}
