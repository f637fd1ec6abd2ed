//! The container agent in its loop: known results, the defects of the description from which it was built, and faults
//! seeded into its plans.

mod known;
mod old_faults;
mod planted;
mod refused;
mod together;

use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_model::container::SOURCE;
use selvedge_report::report::{Report, RuleReport};
use selvedge_systems::controller::reconcile::{Planner, Policy, reconcile_loop};

fn declaration() -> Declaration {
    Declaration::parse("container.rs", SOURCE, false).expect("it is sound")
}

/// Checks an agent with this planner against the rules of this policy.
#[track_caller]
fn checked(planner: Planner, policy: Policy, bound: &str) -> Report {
    let report = reconcile_loop(planner, policy, bound).check(&declaration(), &Options::default());
    report.unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Returns the rule with this name.
#[track_caller]
fn rule<'r>(report: &'r Report, name: &str) -> &'r RuleReport {
    report.rules.iter().find(|rule| rule.name == name).unwrap_or_else(|| panic!("no rule is called `{name}`"))
}
