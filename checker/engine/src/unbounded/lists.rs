//! An arrangement treats a list as one opaque value. So no search can decide what depends on the contents of a list;
//! that is left to induction, to random runs and to the bound.

use super::places::ValuePlaces;
use super::plan::{SearchPlan, searched_condition};
use super::usage::{PlaceUsage, ValueUse};
use selvedge_spec::ir::{Expr, Outcome, Rule, System, Target, Type, TypeKind, ValueExpr};

/// The message for code that only a search which depends on a list would reach.
pub(super) const NOT_SEARCHED: &str = "no search over arrangements reads the elements of a list";

/// The reason why no search decides a rule.
pub(super) const ANY_LENGTH: &str = "no search is complete, because lists, sets or the lengths of texts matter";

/// Returns true if a declaration has a set, or reads or edits the elements of a list.
pub(super) fn uses_elements(system: &System) -> bool {
    let mut fields = Vec::new();
    for def in &system.types {
        match &def.kind {
            TypeKind::Record(own) => fields.extend(own),
            TypeKind::Newtype(base, _) if has_set(base) => return true,
            _ => {}
        }
    }
    system.entities.iter().for_each(|entity| fields.extend(entity.fields.iter().chain([&entity.key])));
    system.commands.iter().for_each(|command| fields.extend(&command.inputs));
    system.events.iter().for_each(|event| fields.extend(&event.fields));
    fields.iter().any(|field| has_set(&field.ty)) || has_list_operations(system)
}

/// Returns true if a command, a view or a rule reads or edits the elements of a list or a set.
pub(super) fn has_list_operations(system: &System) -> bool {
    let mut sources = system.commands.iter().flat_map(|command| &command.outcomes).flat_map(Outcome::sources);
    sources.any(|source| has_part(source, &|part| matches!(part, ValueExpr::List(..))))
        || behaviour_reads_elements(system)
        || system.rules.iter().filter_map(searched_condition).any(Expr::reads_elements)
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

fn behaviour_reads_elements(system: &System) -> bool {
    system.commands.iter().flat_map(|command| &command.outcomes).any(reads_elements)
        || system.views.iter().filter_map(|view| view.filter.as_ref()).any(Expr::reads_elements)
}

fn has_set(ty: &Type) -> bool {
    if let Type::List(item) = ty { has_set(item) } else { matches!(ty, Type::Set(_)) }
}

fn reads_elements(outcome: &Outcome) -> bool {
    let selects = outcome.also.iter().any(|also| match &also.target {
        Target::Each { condition, .. } => condition.reads_elements(),
        Target::One(lookup) => Expr::Path(lookup.key.clone()).reads_elements(),
    });
    let reads = |value: &ValueExpr| match value {
        ValueExpr::Number(number) => number.reads_elements(),
        ValueExpr::Path(path) => path.root.computed_key().is_some_and(Expr::reads_elements),
        ValueExpr::Literal(_) | ValueExpr::Record(..) | ValueExpr::Absent | ValueExpr::List(..) => false,
    };
    selects || outcome.guard.iter().any(Expr::reads_elements) || outcome.sources().any(|it| has_part(it, &reads))
}

fn has_part(value: &ValueExpr, test: &dyn Fn(&ValueExpr) -> bool) -> bool {
    test(value) || value.parts().into_iter().any(|part| has_part(part, test))
}
