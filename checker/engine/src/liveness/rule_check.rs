//! Checks one liveness rule on a state graph that is the product of parts.
//!
//! If the rule evaluates each row separately, it is checked on each part alone. A lasso in one part then needs a fair
//! run of every other part as well, whose steps are added to it.
//!
//! Each `Err` here is a fault of the checker.

use crate::liveness::budget::SearchBudget;
use crate::liveness::fairness::FairnessConstraints;
use crate::liveness::graph::ProductGraph;
use crate::liveness::lasso::Lasso;
use crate::liveness::obligations::{Obligations, RuleError};
use crate::liveness::part_paths::{PartLasso, PartPath};
use crate::liveness::stems::path_to;
use crate::liveness::world_graph::WorldGraph;
use crate::rules::RuleResult;
use selvedge_spec::ir::{RunBody, System};

/// The check of one rule.
pub(super) struct RuleCheck<'a> {
    pub(super) system: &'a System,
    pub(super) rule: &'a RunBody,
    pub(super) constraints: FairnessConstraints<'a>,
    pub(super) budget: &'a SearchBudget<'a>,
    /// The state graphs of independent rows, or the one of the whole system.
    pub(super) parts: &'a [&'a dyn WorldGraph],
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

/// A path to a world in which the rule cannot be evaluated.
struct PathToError {
    path: PartPath,
    message: String,
}

impl RuleCheck<'_> {
    /// Checks the rule on one graph: once, or once for each row if the rule quantifies over rows.
    fn check_graph(&self, graph: &ProductGraph<'_>) -> Result<GraphResult, String> {
        let keys = graph.keys_to_check(self.rule);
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

    /// Checks the rule on the product of all parts; `None` if that has more than `max_worlds`.
    pub(super) fn check_product_if_it_fits(&self, max_worlds: u64) -> Result<Option<RuleResult>, String> {
        let graph = ProductGraph::new(self.parts, self.budget);
        let Some(graph) = graph.filter(|graph| graph.size() as u64 <= max_worlds) else { return Ok(None) };

        let GraphResult { exercised, lasso, error } = self.check_graph(&graph)?;
        let lasso = lasso.map(|lasso| PartLasso::in_product(&graph, &lasso));
        let error = error.map(|RuleError { world, message }| PathToError {
            path: PartPath::in_product(&graph, &path_to(&graph, world)),
            message,
        });
        Ok(Some(self.rule_result(exercised, lasso, error)))
    }

    /// Checks the rule on each part by itself.
    pub(super) fn check_parts(&self) -> Result<RuleResult, String> {
        // A world of the product has no obligation if no part has one, so the counts of such worlds multiply.
        let mut worlds = 1u64;
        let mut not_exercised = 1u64;
        let mut lassos: Vec<(usize, Lasso)> = Vec::new();
        let mut nearest_error: Option<PathToError> = None;

        for part in 0..self.parts.len() {
            let graph = self.graph_of_part(part)?;
            let result = self.check_graph(&graph)?;
            worlds = worlds.saturating_mul(graph.size() as u64);
            not_exercised = not_exercised.saturating_mul(graph.size() as u64 - result.exercised);
            lassos.extend(result.lasso.map(|lasso| (part, lasso)));

            if let Some(RuleError { world, message }) = result.error {
                let path = PartPath::in_part(part, self.parts.len(), &path_to(&graph, world));
                if nearest_error.as_ref().is_none_or(|nearest| path.len() < nearest.path.len()) {
                    nearest_error = Some(PathToError { path, message });
                }
            }
        }

        let lasso = if lassos.is_empty() { None } else { self.combine(&lassos)? };
        Ok(self.rule_result(worlds.saturating_sub(not_exercised), lasso, nearest_error))
    }

    fn graph_of_part(&self, part: usize) -> Result<ProductGraph<'_>, String> {
        ProductGraph::new(&self.parts[part..=part], self.budget)
            .ok_or_else(|| "a state graph has fewer than 2^31 worlds".to_owned())
    }

    /// Combines each violation of one part with a fair run of every other part, and returns the shortest result.
    /// Returns `None` if the fair runs of another part are unknown, because it is not fully explored.
    fn combine(&self, violations: &[(usize, Lasso)]) -> Result<Option<PartLasso>, String> {
        // Every run violates an obligation that is never fulfilled, so the search for a violation finds any fair run.
        let mut fair_runs = Vec::new();
        for part in 0..self.parts.len() {
            let graph = self.graph_of_part(part)?;
            fair_runs.push(Lasso::find(&graph, &Obligations::unfulfillable(graph.size()), &self.constraints)?);
        }

        let mut shortest: Option<PartLasso> = None;
        for (part, violation) in violations {
            let Some(mut lassos) = runs_of_other_parts(&fair_runs, *part) else { continue };

            // The violating part comes last, so that its steps end the stem and the cycle.
            lassos.push((*part, violation));
            let lasso = PartLasso::join(&lassos);
            if shortest.as_ref().is_none_or(|shortest| lasso.length() < shortest.length()) {
                shortest = Some(lasso);
            }
        }
        Ok(shortest)
    }

    /// Reports the findings. The lasso becomes the path `decided`, whose cycle starts at the step `again`. The path to
    /// the error becomes `unevaluable`. A result has only one `first` world, for which the latter path has priority.
    fn rule_result(&self, exercised: u64, lasso: Option<PartLasso>, error: Option<PathToError>) -> RuleResult {
        let mut rule_result = RuleResult { exercised, ..RuleResult::default() };
        if let Some(lasso) = lasso {
            rule_result.again = Some(lasso.stem_length());
            let run = lasso.into_path();
            rule_result.first = Some(run.first_rows(self.system, self.parts));
            rule_result.decided = Some(run.with_rows(self.system, self.parts));
        }
        if let Some(PathToError { path, message }) = error {
            rule_result.first = Some(path.first_rows(self.system, self.parts));
            rule_result.unevaluable = Some(path.with_rows(self.system, self.parts));
            rule_result.detail = format!("the rule cannot be evaluated here: {message}");
        }
        rule_result
    }
}

/// Lists the fair run of each part but one, with the index of its part; `None` if one of them is unknown. They go from
/// the last part to the first, which is the order of their steps in a counterexample.
fn runs_of_other_parts(fair_runs: &[Option<Lasso>], excluded: usize) -> Option<Vec<(usize, &Lasso)>> {
    let others = fair_runs.iter().enumerate().rev().filter(|(part, _)| *part != excluded);
    others.map(|(part, run)| Some((part, run.as_ref()?))).collect()
}
