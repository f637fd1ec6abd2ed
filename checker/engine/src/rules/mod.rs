//! The rules of a check: the built-in rules, the declared rules, and their evaluation on a world or a step.

pub(crate) mod compiled;
pub(crate) mod emissions;
pub(crate) mod evaluate;
pub mod facts;
mod observed_step;
mod premise;
mod rebuild;
pub(crate) mod row_liveness;
mod rule_result;
mod step_rules;
pub(crate) mod time_assumptions;

pub(crate) use evaluate::{Evaluation, evaluate};
pub use premise::premise;
pub(crate) use rule_result::RuleResult;
pub use selvedge_report::rules::{Builtin, Kind, RuleInfo, TimerRule, rules_of};
pub(crate) use selvedge_report::rules::{RuleId, RuleRef};
