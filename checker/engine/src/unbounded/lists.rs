//! An arrangement treats a list as one opaque value. A declaration that looks into lists therefore needs a bound.

use selvedge_spec::ir::{Expr, Name, Outcome, RuleBody, System, Target, Type, TypeKind, ValueExpr};

/// The message for code that only such a declaration would reach.
pub(super) const NEEDS_A_BOUND: &str = "a declaration with sets or list operations is checked within a bound";

/// Returns an item that is a set, or that reads or edits the elements of a list.
pub(super) fn item_with_elements(system: &System) -> Option<&Name> {
    let mut fields = Vec::new();
    for def in &system.types {
        match &def.kind {
            TypeKind::Record(own) => fields.extend(own),
            TypeKind::Newtype(base, _) if has_set(base) => return Some(&def.name),
            _ => {}
        }
    }
    system.entities.iter().for_each(|entity| fields.extend(entity.fields.iter().chain([&entity.key])));
    system.commands.iter().for_each(|command| fields.extend(&command.inputs));
    system.events.iter().for_each(|event| fields.extend(&event.fields));
    let set = fields.into_iter().find(|field| has_set(&field.ty));
    let command = system.commands.iter().find(|command| command.outcomes.iter().any(uses_elements));
    let view = system.views.iter().find(|view| view.filter.iter().any(Expr::reads_elements));
    let rule = system.rules.iter().find(|rule| match &rule.body {
        RuleBody::World(body) => body.reads_elements(),
        RuleBody::Step(body) => body.condition.reads_elements(),
        _ => false,
    });
    set.map(|it| &it.name).or(command.map(|it| &it.name)).or(view.map(|it| &it.name)).or(rule.map(|it| &it.name))
}

fn has_set(ty: &Type) -> bool {
    if let Type::List(item) = ty { has_set(item) } else { matches!(ty, Type::Set(_)) }
}

fn uses_elements(outcome: &Outcome) -> bool {
    let selects = outcome.also.iter().any(|also| match &also.target {
        Target::Each { condition, .. } => condition.reads_elements(),
        Target::One(lookup) => Expr::Path(lookup.key.clone()).reads_elements(),
    });
    selects || outcome.guard.iter().any(Expr::reads_elements) || outcome.sources().any(has_elements)
}

fn has_elements(value: &ValueExpr) -> bool {
    match value {
        ValueExpr::List(..) => true,
        ValueExpr::Number(number) => number.reads_elements(),
        _ => value.parts().into_iter().any(has_elements),
    }
}
