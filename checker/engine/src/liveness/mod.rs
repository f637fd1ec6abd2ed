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

mod budget;
mod components;
mod cycle;
mod demanded;
mod fair_components;
mod fairness;
mod graph;
mod lasso;
mod obligations;
mod part_paths;
mod resettable;
mod rule_check;
mod stems;
mod world_graph;

pub(crate) use demanded::{LassoWorlds, RunFindings, RunSearchError, find_runs};
pub(crate) use fairness::fair_row;
pub(crate) use obligations::Recurrence;
pub(crate) use resettable::check_resettable;
pub(crate) use world_graph::WorldGraph;

use crate::limits::Stop;
use crate::progress::Stage;
use crate::rules::{RuleId, RuleResult};
use crate::task::Task;
use budget::SearchBudget;
use fairness::{FairnessConstraints, number_addressed_rows};
use rule_check::RuleCheck;
use selvedge_spec::ir::{Expr, RuleBody, RunBody};
use std::collections::BTreeMap;

/// The results of all liveness rules.
#[derive(Default)]
pub(crate) struct LivenessResult {
    pub(crate) rule_results: BTreeMap<RuleId, RuleResult>,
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
        let rule_result = if parts.len() > 1 && is_about_single_rows(body) {
            check.check_parts().map(Some)
        } else {
            check.check_product_if_it_fits(task.limits.max_bytes() / BYTES_PER_WORLD)
        };

        // A search that the budget ended has seen only a part of the graph, so neither its result nor its error counts.
        if let Some(stop) = budget.stop() {
            result.stop = Some(stop);
            break;
        }
        match rule_result? {
            Some(rule_result) => {
                result.rule_results.insert(RuleId::declared(index), rule_result);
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
