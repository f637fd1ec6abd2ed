//! An arrangement treats a list as one opaque value. So no search can decide what depends on the contents of a list;
//! that is left to induction, to random runs and to the bound.

#![deny(clippy::wildcard_enum_match_arm)]

use super::plan::SearchPlan;
use super::usage::{PlaceUsage, ValueUse};
use selvedge_spec::ir::{Expr, Rule};
use selvedge_spec::places::ValuePlaces;
use selvedge_spec::proof_scope::{behaviour_reads_elements, searched_condition};

/// Returns true if the contents of a list can influence a rule, directly or through a command. If they cannot, a search
/// may forget them after each step, as it does with any value that is only copied.
pub(super) fn depends_on_lists(places: &ValuePlaces<'_>, rule: &Rule) -> bool {
    if behaviour_reads_elements(places.system) || searched_condition(rule).is_some_and(Expr::reads_elements) {
        return true;
    }
    // `unique` and keys compare whole lists.
    let usage = PlaceUsage::new(places, std::slice::from_ref(rule), &SearchPlan::default());
    places.all.ids().iter().any(|place| places.element_type(place).is_some() && usage.uses[place] != ValueUse::Copied)
}
