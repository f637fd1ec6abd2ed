//! Checks a liveness rule on a graph whose caller says which infinite runs count, as the search over zones does.
//!
//! Each of the caller's *demands* is a Streett pair, with one `Recurrence` for each world. To demand that an enabled
//! timer fires, the requests are where it is enabled, and the responses are where it fires.

use crate::limits::Stop;
use crate::liveness::budget::{SearchBudget, USUAL_INTERVAL};
use crate::liveness::fairness::FairnessConstraints;
use crate::liveness::graph::ProductGraph;
use crate::liveness::lasso::Lasso;
use crate::liveness::obligations::{Obligations, Recurrence};
use crate::liveness::world_graph::WorldGraph;
use crate::state_graph::WorldId;
use crate::task::Task;
use selvedge_spec::ir::RunBody;

/// The results of one rule, as worlds of the graph.
#[derive(Default)]
pub(crate) struct RunFindings {
    /// The worlds in which an obligation starts, in ascending order.
    pub(crate) starts: Vec<WorldId>,
    /// A short violation.
    pub(crate) lasso: Option<LassoWorlds>,
    /// A world in which the rule cannot be evaluated, and the reason.
    pub(crate) error: Option<(WorldId, String)>,
}

/// The worlds that a lasso visits.
pub(crate) struct LassoWorlds {
    /// The worlds from a first one to the start of the cycle.
    pub(crate) stem: Vec<WorldId>,
    /// The world after each step of the cycle.
    pub(crate) cycle: Vec<WorldId>,
}

/// The reason why [`find_runs`] has no findings.
pub(crate) enum RunSearchError {
    /// A limit ended the search.
    Stopped(Stop),
    /// The search found an invalid counterexample, which is a fault of the checker.
    InvalidLasso(String),
}

/// Checks a rule on the runs that satisfy all `demands`, which replace its fairness assumptions.
pub(crate) fn find_runs(
    task: &Task,
    graph: &dyn WorldGraph,
    rule: &RunBody,
    demands: &[Vec<Recurrence>],
) -> Result<RunFindings, RunSearchError> {
    let reason_to_end = || task.over();
    let budget = SearchBudget::new(&reason_to_end, USUAL_INTERVAL);
    // The search for lassos works on a product of graphs, here of one. There is none if it has too many worlds.
    let parts = [graph];
    let Some(graph) = &ProductGraph::new(&parts, &budget) else { return Err(RunSearchError::Stopped(Stop::Memory)) };

    let mut found = RunFindings::default();
    let mut lassos = Vec::new();
    let no_fairness = FairnessConstraints::new(&[], &[]);
    // A rule about rows is checked for each key, and any other once, with `None`.
    for key in graph.keys_to_check(rule) {
        match Obligations::evaluate(graph, &task.system, rule, key.as_ref()) {
            Ok(mut obligations) => {
                found.starts.extend(graph.worlds().filter(|world| obligations.starts[*world as usize]));
                obligations.recurrences.extend_from_slice(demands);
                lassos.push(Lasso::find(graph, &obligations, &no_fairness));
            }
            Err(error) => found.error = found.error.or(Some((error.world, error.message))),
        }
    }

    // A search that the budget ended has seen only a part of the graph, so neither its lassos nor its errors count.
    if let Some(stop) = budget.stop() {
        return Err(RunSearchError::Stopped(stop));
    }

    found.starts.sort_unstable();
    found.starts.dedup();
    let lassos = lassos.into_iter().collect::<Result<Vec<_>, _>>().map_err(RunSearchError::InvalidLasso)?;
    let shortest = lassos.into_iter().flatten().min_by_key(Lasso::length);
    found.lasso = shortest.map(|lasso| {
        let stem = std::iter::once(lasso.start).chain(lasso.stem.iter().map(|step| step.to));
        LassoWorlds { stem: stem.collect(), cycle: lasso.cycle.iter().map(|step| step.to).collect() }
    });
    Ok(found)
}
