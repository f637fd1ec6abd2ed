//! Withdraws the proofs of a search that has too few different values of a type.
//!
//! Of a Rust type, the checker may know only the examples after `like`. If there are two, and a rule breaks only with
//! three different values, the search misses that. Its paths are real, but what it has not reached may still happen.
//!
//! A class *has run out* if it got fewer different values than the search needs, although its type may have more.

use super::classes::ValueClasses;
use super::plan::SearchPlan;
use super::usage::{PlaceUsage, ValueUse};
use super::value_class::ValueClass;
use crate::evidence::Setting;
use crate::ledger::Obstacle;
use crate::rules::{Builtin, RuleId};

/// Returns an obstacle for each rule of a search that depends on a comparison within a class that has run out.
pub(super) fn lacking_values(
    setting: &Setting<'_>,
    plan: &SearchPlan,
    classes: &ValueClasses<'_>,
) -> Vec<(RuleId, Obstacle)> {
    if !classes.all.iter().any(|class| class.supply.has_run_out()) {
        return Vec::new();
    }

    // `classes` was made for all rules of the search together, so the usage is analysed again for each alone. If
    // neither that rule nor a command or view compares the values, one is as good as many, and the proof stands.
    let mut obstacles = Vec::new();
    for rule in plan.rules_in_check() {
        let usage = usage_for(setting, rule);
        let names = classes.names(&|place| {
            let class = classes.of(place);
            let entity_has_rows = classes.takes_part(plan, place);
            class.supply.has_run_out() && is_compared(class, &usage) && entity_has_rows
        });
        if !names.is_empty() {
            obstacles.push((rule, Obstacle::TooFewValues(names)));
        }
    }
    obstacles
}

/// Analyses what the commands, the views and one rule do with values.
fn usage_for<'a>(setting: &Setting<'a>, rule: RuleId) -> PlaceUsage<'a> {
    let declared = setting.declared_rule(rule).map_or(&[][..], std::slice::from_ref);
    // `builtin` adds the comparisons of the built-in rules. Of these, only `events_rebuild_rows` compares two values of
    // a world.
    let plan = SearchPlan { builtin: rule == Builtin::EventsRebuildRows.into(), ..SearchPlan::default() };
    PlaceUsage::new(setting.places, declared, &plan)
}

fn is_compared(class: &ValueClass, usage: &PlaceUsage<'_>) -> bool {
    class.members.iter().any(|place| usage.uses[*place] != ValueUse::Copied)
}
