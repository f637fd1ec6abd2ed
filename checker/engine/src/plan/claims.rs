//! The worlds about which each rule makes a claim. They decide what a check must show before it passes.
//!
//! | the rule | claims | passes with |
//! |---|---|---|
//! | `always`, `never`, `eventually`, `impossible` or `resettable`; `timers_advance` | all worlds | a proof |
//! | `reach`, `hazard` | some world | a path |
//! | any of these with `within` | its bounds | a search of each, to its end or to that path |
//! | any other built-in rule | nothing: it tests Selvedge, or asks for coverage | no counterexample, or the paths |

use crate::rules::{Builtin, Kind, RuleInfo, TimerRule};
use selvedge_spec::ir::System;

/// Returns true if a rule holds only once it is proved.
pub(super) fn needs_proof(system: &System, rule: &RuleInfo) -> bool {
    match rule.kind {
        Kind::Always | Kind::Never | Kind::Eventually => bounds_named_by(system, &rule.name).is_empty(),
        Kind::Reach | Kind::Hazard => false,
        Kind::Builtin if rule.name == Builtin::RowsComeBack.name() => system.is_resettable_without_bound(),
        Kind::Builtin => rule.name == TimerRule::TimersAdvance.name(),
    }
}

/// Lists the indices of the bounds after the `within` of a rule. For `rows_come_back`, these are the bounds after each
/// `resettable`.
pub(super) fn bounds_named_by(system: &System, rule: &str) -> Vec<usize> {
    if rule == Builtin::RowsComeBack.name() {
        let claims = system.entities.iter().flat_map(|entity| &entity.resettable);
        return claims.flat_map(|claim| claim.within.clone()).collect();
    }
    let declared = system.rules.iter().find(|declared| declared.name.text == rule);
    declared.map(|declared| declared.within.clone()).unwrap_or_default()
}
