//! Liveness checking: rules about infinite runs (`eventually`).
//!
//! # An example
//!
//! A job must get from `Queued` to `Done`. `Start` moves it to `Running`, from where `Fail` leads back and `Finish` to
//! `Done`. The cycle of `Start` and `Fail` violates the rule even if `Start` and `Finish` are weakly fair, because
//! `Finish` is disabled in `Queued`. If `Finish` is strongly fair, that cycle is unfair, and the rule holds.
//!
//! # Terms
//!
//! The rule `P leads to Q` starts an *obligation* in each world with its *premise* `P`. The obligation is *pending*
//! until a world has the *goal* `Q`. A fair run violates the rule if an obligation stays pending on it forever.
//!
//! *Weak* fairness demands that a command is executed if it stays enabled, and *strong* fairness if it is enabled again
//! and again. A *fair component* is a strongly connected set of worlds in which a fair run can stay forever.
//!
//! A violation exists exactly if the state graph has a reachable fair component in which an obligation is pending. The
//! counterexample is a *lasso*: a finite path to that component, the *stem*, and then a *cycle* in it that repeats
//! forever. In the example, the stem creates the job, and the cycle is `Start, Fail`.
//!
//! A *Streett pair* marks some worlds as *requests* and some as *responses*. A cycle satisfies it if it visits a
//! response, or no request.
//!
//! The state graph may be a product of *parts*, the graphs of independent rows. A world is then one world of each part,
//! and a step changes only one of these.
//!
//! # Modules
//!
//! | modules | job |
//! |---|---|
//! | `world_graph`, `graph`, `budget` | read the result of a search as a graph, within the limits of the check |
//! | `obligations`, `fairness` | what a rule demands, and which runs count |
//! | `components`, `fair_components` | find the fair components |
//! | `stems`, `cycle`, `lasso` | find a short lasso |
//! | `rule_check`, `part_paths` | check one rule on a product of parts |
//! | `demanded` | check one rule under the Streett pairs of a caller, for zones |
//! | `resettable` | the built-in rule that a row can return to its initial state |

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
