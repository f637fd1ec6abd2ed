//! Liveness checking: rules about infinite runs (`eventually`).
//!
//! The rule `P leads to Q` starts an *obligation* in each world with `P`, which is *pending* until a world has `Q`.
//!
//! A fair run violates such a rule if an obligation stays pending on it forever. Such a run exists exactly if the state
//! graph has a reachable, fair, strongly connected set of worlds in which the obligation is pending. The counterexample
//! is a lasso: a stem that leads to that set, and a cycle in it.
//!
//! For example, a job must get from `Queued` to `Done`. `Start` moves it to `Running`, from where `Fail` leads back and
//! `Finish` to `Done`. The cycle of `Start` and `Fail` violates the rule even if `Start` and `Finish` are weakly fair,
//! because `Finish` is disabled in `Queued`. If `Finish` is strongly fair, that cycle is unfair, and the rule holds.
//!
//! If rows are independent and the rule evaluates each row separately, the rule is checked on the state graph of each
//! row alone. A violation then needs a fair run of every other row as well, whose steps are added to the lasso.

mod budget;
mod components;
mod cycle;
mod demanded;
mod fairness;
mod graph;
mod lasso;
mod obligations;
mod resettable;
mod world_graph;

pub(crate) use demanded::{LassoWorlds, RunFindings, RunSearchError, find_runs};
pub(crate) use fairness::fair_row;
pub(crate) use obligations::Recurrence;
pub(crate) use resettable::check_resettable;
pub(crate) use world_graph::WorldGraph;

use crate::limits::Stop;
use crate::progress::Stage;
use crate::rules::{RuleId, Ruling};
use crate::state_graph::{Edge, PathStep, WorldId};
use crate::task::Task;
use budget::SearchBudget;
use fairness::{FairnessConstraints, number_addressed_rows};
use graph::{GraphStep, ProductGraph};
use lasso::{Lasso, path_to};
use obligations::{Obligations, RuleError};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{Expr, RuleBody, RunBody, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The results of all liveness rules.
#[derive(Default)]
pub(crate) struct LivenessResult {
    pub(crate) rulings: BTreeMap<RuleId, Ruling>,
    /// The reason why some rules have no result, if any lacks one.
    pub(crate) stop: Option<Stop>,
}

/// The memory that the check of one rule takes for each world, in bytes.
const BYTES_PER_WORLD: u64 = 48;

/// Checks all liveness rules that apply to the bound. The system's state graph is the product of `parts`.
///
/// # Errors
/// If the search finds an invalid counterexample.
pub(crate) fn check(task: &Task, parts: &[&dyn WorldGraph]) -> Result<LivenessResult, String> {
    let addressed_rows = number_addressed_rows(&task.system, &task.commands);
    let reason_to_end = || task.over();
    let budget = SearchBudget::new(&reason_to_end, budget::USUAL_INTERVAL);

    let mut result = LivenessResult::default();
    for (index, rule) in task.system.rules.iter().enumerate() {
        let RuleBody::Run(body) = &rule.body else { continue };
        if !rule.is_decided_within(task.bound) {
            continue;
        }

        task.watch.begin(Stage::Runs, None);
        let constraints = FairnessConstraints::new(&body.fair, &addressed_rows).across_transactions(&task.system);
        let check = RuleCheck { system: &task.system, rule: body, constraints, budget: &budget, parts };
        let ruling = if parts.len() > 1 && is_about_single_rows(body) {
            check.check_parts().map(Some)
        } else {
            let max_worlds = task.limits.max_bytes() / BYTES_PER_WORLD;
            let graph = ProductGraph::new(parts, &budget).filter(|graph| graph.size() as u64 <= max_worlds);
            graph.map(|graph| check.check_product(&graph)).transpose()
        };

        // A search that the budget ended has seen only a part of the graph, so neither its ruling nor its error counts.
        if let Some(stop) = budget.stop() {
            result.stop = Some(stop);
            break;
        }
        match ruling? {
            Some(ruling) => {
                result.rulings.insert(RuleId::declared(index), ruling);
            }
            None => result.stop = Some(Stop::Memory),
        }
    }

    Ok(result)
}

/// Returns true if the rule creates obligations for each row that depend on no other row.
pub(crate) fn is_about_single_rows(rule: &RunBody) -> bool {
    rule.entity.is_some() && !rule.conditions().any(Expr::relates_rows) && !rule.fair.iter().any(|fair| fair.any_row)
}

/// The check of one rule.
struct RuleCheck<'a> {
    system: &'a System,
    rule: &'a RunBody,
    constraints: FairnessConstraints<'a>,
    budget: &'a SearchBudget<'a>,
    /// The state graphs of independent rows, or the one of the whole system.
    parts: &'a [&'a dyn WorldGraph],
}

/// The results of one rule on one graph.
struct GraphResult {
    /// The number of worlds in which an obligation starts.
    exercised: u64,
    /// The shortest violation.
    lasso: Option<Lasso>,
    /// The nearest world in which the rule cannot be evaluated.
    error: Option<RuleError>,
}

/// A step of the part with this index.
#[derive(Clone, Copy)]
struct PartStep {
    part: usize,
    edge: Edge,
}

/// Converts steps of the product of all parts.
fn part_steps(steps: &[GraphStep]) -> Vec<PartStep> {
    steps.iter().map(|step| PartStep { part: step.part, edge: step.edge }).collect()
}

/// A path whose steps are steps of the parts.
struct PartPath {
    /// The world of each part in which the path starts.
    first: Vec<WorldId>,
    steps: Vec<PartStep>,
}

/// A lasso whose steps are steps of the parts.
struct PartLasso {
    /// The world of each part in which the run starts.
    first: Vec<WorldId>,
    stem: Vec<PartStep>,
    cycle: Vec<PartStep>,
}

impl PartLasso {
    /// Joins one lasso of each part, given with the index of the part. Their steps follow each other in this order.
    fn join(lassos: &[(usize, &Lasso)]) -> Self {
        let mut joined = Self { first: vec![0; lassos.len()], stem: Vec::new(), cycle: Vec::new() };
        for &(part, lasso) in lassos {
            joined.first[part] = lasso.start;
            joined.stem.extend(lasso.stem.iter().map(|step| PartStep { part, edge: step.edge }));
            joined.cycle.extend(lasso.cycle.iter().map(|step| PartStep { part, edge: step.edge }));
        }
        joined
    }

    /// Returns the length by which lassos are compared, as [`Lasso::length`] does.
    fn length(&self) -> (usize, usize) {
        (self.stem.len() + self.cycle.len(), self.stem.len())
    }
}

impl RuleCheck<'_> {
    /// Checks the rule on one graph: once, or once for each row if the rule quantifies over rows.
    fn check_graph(&self, graph: &ProductGraph<'_>) -> Result<GraphResult, String> {
        let keys = match self.rule.entity {
            None => vec![None],
            Some(entity) => graph.keys(entity).into_iter().map(Some).collect(),
        };

        let mut starts = vec![false; graph.size()];
        let mut result = GraphResult { exercised: 0, lasso: None, error: None };
        for key in &keys {
            let obligations = match Obligations::evaluate(graph, self.system, self.rule, key.as_ref()) {
                Ok(obligations) => obligations,
                Err(error) => {
                    if result.error.as_ref().is_none_or(|first| error.world < first.world) {
                        result.error = Some(error);
                    }
                    continue;
                }
            };

            for (for_any_key, for_this_key) in starts.iter_mut().zip(&obligations.starts) {
                *for_any_key |= for_this_key;
            }
            if let Some(lasso) = Lasso::find(graph, &obligations, &self.constraints)?
                && result.lasso.as_ref().is_none_or(|shortest| lasso.length() < shortest.length())
            {
                result.lasso = Some(lasso);
            }
        }

        result.exercised = starts.iter().filter(|starts| **starts).count() as u64;
        Ok(result)
    }

    /// Checks the rule on the product of all parts.
    fn check_product(&self, graph: &ProductGraph<'_>) -> Result<Ruling, String> {
        let GraphResult { exercised, lasso, error } = self.check_graph(graph)?;
        let worlds_of_parts = |world| (0..self.parts.len()).map(|part| graph.world_of_part(world, part)).collect();

        let lasso = lasso.map(|lasso| PartLasso {
            first: worlds_of_parts(lasso.start),
            stem: part_steps(&lasso.stem),
            cycle: part_steps(&lasso.cycle),
        });
        let error = error.map(|error| {
            let (first, steps) = path_to(graph, error.world);
            (PartPath { first: worlds_of_parts(first), steps: part_steps(&steps) }, error.message)
        });
        Ok(self.ruling(exercised, lasso, error))
    }

    /// Checks the rule on each part by itself.
    fn check_parts(&self) -> Result<Ruling, String> {
        // A world of the product has no obligation if no part has one, so the counts of such worlds multiply.
        let mut worlds = 1u64;
        let mut not_exercised = 1u64;
        let mut lassos: Vec<(usize, Lasso)> = Vec::new();
        let mut nearest_error: Option<(PartPath, String)> = None;

        for part in 0..self.parts.len() {
            let graph = self.graph_of_part(part)?;
            let result = self.check_graph(&graph)?;
            worlds = worlds.saturating_mul(graph.size() as u64);
            not_exercised = not_exercised.saturating_mul(graph.size() as u64 - result.exercised);
            lassos.extend(result.lasso.map(|lasso| (part, lasso)));

            if let Some(error) = result.error {
                let (start, steps) = path_to(&graph, error.world);
                if nearest_error.as_ref().is_none_or(|(nearest, _)| steps.len() < nearest.steps.len()) {
                    let mut first = vec![0; self.parts.len()];
                    first[part] = start;
                    let steps = steps.iter().map(|step| PartStep { part, edge: step.edge }).collect();
                    nearest_error = Some((PartPath { first, steps }, error.message));
                }
            }
        }

        let lasso = if lassos.is_empty() { None } else { self.combine(&lassos)? };
        Ok(self.ruling(worlds.saturating_sub(not_exercised), lasso, nearest_error))
    }

    fn graph_of_part(&self, part: usize) -> Result<ProductGraph<'_>, String> {
        ProductGraph::new(&self.parts[part..=part], self.budget)
            .ok_or_else(|| "a state graph has fewer than 2^31 worlds".to_owned())
    }

    /// Combines each violation of one part with a fair run of every other part, and returns the shortest result.
    /// Returns `None` if the fair runs of another part are unknown, because it is not fully explored.
    fn combine(&self, violations: &[(usize, Lasso)]) -> Result<Option<PartLasso>, String> {
        let mut fair_runs = Vec::new();
        for part in 0..self.parts.len() {
            let graph = self.graph_of_part(part)?;
            fair_runs.push(Lasso::find(&graph, &Obligations::unfulfillable(graph.size()), &self.constraints)?);
        }

        let mut shortest: Option<PartLasso> = None;
        for (part, violation) in violations {
            let others = fair_runs.iter().enumerate().rev().filter(|(other_part, _)| other_part != part);
            let others: Option<Vec<_>> = others.map(|(other_part, run)| Some((other_part, run.as_ref()?))).collect();
            let Some(mut lassos) = others else { continue };

            // The violating part comes last, so that its steps end the stem and the cycle.
            lassos.push((*part, violation));
            let lasso = PartLasso::join(&lassos);
            if shortest.as_ref().is_none_or(|shortest| lasso.length() < shortest.length()) {
                shortest = Some(lasso);
            }
        }
        Ok(shortest)
    }

    fn ruling(&self, exercised: u64, lasso: Option<PartLasso>, error: Option<(PartPath, String)>) -> Ruling {
        let (error_path, message) = error.unzip();
        let again = lasso.as_ref().map(|lasso| lasso.stem.len());
        let run = lasso.map(|lasso| PartPath { first: lasso.first, steps: [lasso.stem, lasso.cycle].concat() });
        Ruling {
            exercised,
            again,
            first: error_path.as_ref().or(run.as_ref()).map(|path| self.rows(&path.first)),
            decided: run.map(|path| self.path_steps(path)),
            meaningless: error_path.map(|path| self.path_steps(path)),
            detail: message.map_or(String::new(), |error| format!("the rule cannot be evaluated here: {error}")),
        }
    }

    /// Returns the rows of a world, given by the world of each part.
    fn rows(&self, worlds: &[WorldId]) -> Arc<World> {
        let rows: Vec<_> = self.parts.iter().zip(worlds).filter_map(|(part, world)| part.rows(*world)).collect();
        Arc::new(World::merge(self.system, rows.iter().map(|rows| &**rows)))
    }

    /// Adds the rows before and after each step.
    fn path_steps(&self, path: PartPath) -> Vec<PathStep> {
        let mut worlds = path.first;
        let steps = path.steps.into_iter().map(|PartStep { part, edge }| {
            let before = self.rows(&worlds);
            worlds[part] = edge.to;
            PathStep { before, act: edge.act, after: Some(self.rows(&worlds)) }
        });
        steps.collect()
    }
}
