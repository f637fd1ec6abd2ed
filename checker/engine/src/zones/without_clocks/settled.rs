//! Decides which rules need no further search over zones.
//!
//! The search over zones keeps its results in `check`, with the real runs. Those of the search without clocks are the
//! outline, here `self`.
//!
//! The rules about *coverage* ask that every outcome, move or state is reached, and are settled together.
//!
//! For example, a rule is settled as proved if its violation is not possible and a real run has exercised it. It is
//! settled as violated if a real run violates it in three commands, and no path without clocks is shorter.

use super::outline::UntimedOutline;
use super::rounds::is_coverage;
use crate::rules::{Kind, RuleId, RuleRef, TimerRule};
use crate::search::Observation;
use crate::zones::ZoneCheck;
use crate::zones::input::ModelInput;
use crate::zones::replay::command_count;
use crate::zones::summary::written_rule;
use selvedge_spec::sort::inserted;
use std::collections::BTreeSet;

impl UntimedOutline {
    /// Returns the rules whose verdict and path no further search can change.
    pub(super) fn settled(&self, check: &ZoneCheck<'_>) -> BTreeSet<RuleId> {
        let system = &check.task.system;
        // No verdict is final while it is open whether the bound has too little room for the waiting messages.
        if self.possible.iter().any(|it| it.is_beyond_bound(system) && !check.has_shown(*it)) {
            return BTreeSet::new();
        }

        let is_coverage_final = self.has_enough_real_runs(check, |observation| observation.is_about_coverage());
        let is_settled =
            |rule: &RuleId| if is_coverage(system, *rule) { is_coverage_final } else { self.settles(check, *rule) };
        inserted((0..self.rule_count()).map(RuleId).filter(is_settled))
    }

    fn rule_count(&self) -> usize {
        // This list has a counter for every rule, exercised or not.
        self.exercised.len()
    }

    /// Returns true if a rule that is not about coverage is settled.
    ///
    /// Its result has the best real paths so far: `unevaluable` to a world in which it cannot be evaluated, and
    /// `decided` to a violation or an example. `again` is set if that path ends in a cycle. Without such a path, the
    /// rule is settled once real runs have shown all that is possible about it.
    fn settles(&self, check: &ZoneCheck<'_>, rule: RuleId) -> bool {
        let rule_result = &check.confirmed.rule_results[rule.0];
        // A real run on which the rule cannot be evaluated violates it for good.
        if rule_result.unevaluable.is_some() {
            return true;
        }
        let Some(path) = &rule_result.decided else {
            return self.has_enough_real_runs(check, |observation| observation.rule() == Some(rule));
        };

        // Only the violation of a safety rule that the user has written needs a shortest path. Any path settles a
        // built-in rule, including those about timers.
        let Some(declared) = written_rule(&check.task.system, rule) else { return true };
        let is_example = Kind::from(declared.kind).is_search();
        let is_endless_run = rule_result.again.is_some();
        if is_example || is_endless_run {
            return true;
        }

        // Both searches are breadth first, so each gives a number of commands below which it would have found a path.
        let least_without_clocks = self.rules.least_path_length(rule);
        let least_in_zones = check.depth as usize;
        command_count(path) <= least_without_clocks.max(least_in_zones)
    }

    /// Returns true if no further real run for the selected possible observations could change a verdict.
    fn has_enough_real_runs(&self, check: &ZoneCheck<'_>, is_selected: impl Fn(&Observation) -> bool) -> bool {
        !check.needs_real_runs_for(&self.possible.iter().copied().filter(is_selected).collect())
    }

    pub(super) fn settles_all(&self, check: &ZoneCheck<'_>) -> bool {
        self.settled(check).len() == self.rule_count()
    }

    /// Tests that the outline lists each path and all coverage that real runs have shown.
    ///
    /// # Errors
    /// If it lacks one, although the system under check follows the declaration.
    pub(super) fn verify(&self, check: &ZoneCheck<'_>, input: &ModelInput<'_>) -> Result<(), String> {
        match check.confirmed.observations.difference(&self.possible).find(|real| must_be_foreseen(input, **real)) {
            Some(missed) if input.task.subject.interprets(&input.task.system) => {
                Err(format!("the search without clocks lacks a real run: {missed:?}"))
            }
            _ => Ok(()),
        }
    }
}

/// Returns true if a complete outline must list this observation whenever a real run shows it.
fn must_be_foreseen(input: &ModelInput<'_>, observation: Observation) -> bool {
    match observation {
        // The two rules about timers are numbered after the declared ones, so this arm comes before the next.
        Observation::Decides(rule) if TimerRule::of(&input.task.system, rule).is_some() => true,
        Observation::Decides(rule) => match rule.rule() {
            // A declared rule has a kind only if it applies to the bound.
            RuleRef::Declared(index) => input.rules.kinds[index].is_some(),
            // These are tested at some instants, so zones may find a fault that the outline has missed.
            RuleRef::Builtin(_) => false,
        },
        // The outline lists a rule that cannot be evaluated as `Decides`, not as `Fails`.
        // It has `Exercises` only for the rules that the search without clocks has checked.
        Observation::Fails(_) | Observation::Exercises(_) => false,
        Observation::Cell(_) | Observation::Move(..) | Observation::State(..) => true,
    }
}
