//! An arrangement treats a list as one opaque value. So no search can decide what depends on the contents of a list;
//! that is left to induction, to random runs and to the bound.

#![deny(clippy::wildcard_enum_match_arm)]

use super::plan::SearchPlan;
use super::usage::{PlaceUsage, ValueUse};
use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::internal::{behaviour_reads_elements, has_list_operations};
use selvedge_spec::ir::{Expr, Rule, System, Type, TypeKind};

/// The reason why no search decides a rule.
pub(super) const ANY_LENGTH: &str = "no search is complete, because lists, sets or the lengths of texts matter";

/// Returns true if a declaration has a set, or reads or edits the elements of a list.
pub(super) fn uses_elements(system: &System) -> bool {
    let mut fields = Vec::new();
    for def in &system.types {
        match &def.kind {
            TypeKind::Record(own) => fields.extend(own),
            TypeKind::Newtype(base, _) if has_set(base) => return true,
            TypeKind::Newtype(..) | TypeKind::Enum(_) | TypeKind::External(_) => {}
        }
    }
    system.entities.iter().for_each(|entity| fields.extend(entity.fields.iter().chain([&entity.key])));
    system.commands.iter().for_each(|command| fields.extend(&command.inputs));
    system.events.iter().for_each(|event| fields.extend(&event.fields));
    fields.iter().any(|field| has_set(&field.ty)) || has_list_operations(system)
}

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

fn has_set(ty: &Type) -> bool {
    if let Type::List(item) = ty { has_set(item) } else { matches!(ty, Type::Set(_)) }
}
