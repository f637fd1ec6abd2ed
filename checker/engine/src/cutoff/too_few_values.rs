//! Withdraws the proofs of a search that has too few different values of a type.
//!
//! The maker of values may know only the examples of a Rust type. The search then lacks the arrangements in which more
//! values differ. Its paths are real, but what it has not reached may still happen.

use super::Cutoffs;
use super::classes::ValueClasses;
use super::plan::SearchPlan;
use super::usage::{PlaceUsage, ValueUse};
use super::value_class::ValueClass;
use crate::rules::{Builtin, RuleId};

impl Cutoffs<'_, '_> {
    /// Records an obstacle for each rule of a plan that depends on whether such values are equal.
    pub(super) fn obstruct_for_too_few_values(&mut self, plan: &SearchPlan, classes: &ValueClasses<'_>) {
        if !classes.all.iter().any(|class| class.has_run_out) {
            return;
        }

        // A search compares all that any of its rules compares. For a rule to which values are only copied, one value is
        // as good as many, so it keeps its proof.
        for rule in plan.rules_in_check() {
            let usage = self.usage_for(rule);
            let names = classes.names(&|place| {
                let class = classes.of(place);
                class.has_run_out && is_compared(class, &usage) && classes.takes_part(plan, place)
            });
            if !names.is_empty() {
                let reason = format!("the search has too few different values for {names}; add examples after `like`");
                self.evidence.rules[rule.0].too_few_values = Some(reason);
            }
        }
    }

    /// Analyses what the commands, the views and one rule do with values.
    fn usage_for(&self, rule: RuleId) -> PlaceUsage<'_> {
        let declared = self.setting.declared_rule(rule).map_or(&[][..], std::slice::from_ref);
        // No other built-in rule compares two values of a world.
        let plan = SearchPlan { builtin: rule == Builtin::EventsRebuildRows.into(), ..SearchPlan::default() };
        PlaceUsage::new(self.setting.places, declared, &plan)
    }
}

fn is_compared(class: &ValueClass, usage: &PlaceUsage<'_>) -> bool {
    class.members.iter().any(|place| usage.uses[*place] != ValueUse::Copied)
}
