//! Views.

use super::conditions::{LocalScope, Narrowing};
use super::members::{Inputs, Members};
use super::queries;
use super::scope::GlobalScope;
use super::wire_names::WireStyles;
use crate::ast::{Context, ViewDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Entity, FieldId, Freshness, Name, Slot, System, View, ViewField};
use crate::name_map::NameMap;

/// The views that could be resolved.
pub(super) fn views(
    context: &Context,
    scope: &GlobalScope<'_>,
    styles: &WireStyles,
    system: &System,
    members: &Members,
) -> Vec<View> {
    scope.check_distinct("view", &mut context.views.iter().map(|decl| &decl.name));
    context.views.iter().filter_map(|decl| view(decl, scope, styles, system, members)).collect()
}

fn view(
    decl: &ViewDecl,
    scope: &GlobalScope<'_>,
    styles: &WireStyles,
    system: &System,
    members: &Members,
) -> Option<View> {
    let id = scope.entity(&decl.entity)?;
    let parameters = super::types::parameters(&decl.parameters, scope, styles.command_inputs);

    let named = Inputs::new(&parameters);
    let mut local = LocalScope::world(system, scope, members);
    (local.row, local.known) = (Some(id), Narrowing::present());
    local.inputs = (!decl.parameters.is_empty()).then_some(&named);
    let filter = decl.filter.as_ref().and_then(|filter| local.condition(filter));

    let fields = columns(decl, system.entity(id), scope)
        .into_iter()
        .map(|(name, slot)| ViewField { slot, wire: styles.view_fields.spell(&name.text) })
        .collect();
    let mut view = View {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        entity: id,
        filter,
        fields,
        freshness: freshness(decl, scope),
        by: scope.actors(&decl.actors),
        query: None,
    };

    if !(decl.parameters.is_empty() && decl.order.is_empty() && system.supplied.is_empty()) {
        queries::resolve(decl, &parameters, &local, &mut view);
    }
    Some(view)
}

fn all_columns(entity: &Entity) -> Vec<(Name, Slot)> {
    let fields =
        entity.fields.iter().enumerate().map(|(index, field)| (field.name.clone(), Slot::Field(FieldId(index))));
    let state = Name { text: "state".to_owned(), at: entity.name.at };
    std::iter::once((entity.key.name.clone(), Slot::Key)).chain(fields).chain([(state, Slot::State)]).collect()
}

/// The columns of a view.
fn columns(decl: &ViewDecl, entity: &Entity, scope: &GlobalScope<'_>) -> Vec<(Name, Slot)> {
    let all = all_columns(entity);
    let Some(names) = &decl.show else { return all };
    scope.check_distinct("column", &mut names.iter());
    let slots: NameMap<Slot> = all.iter().map(|(name, slot)| (name.as_str(), *slot)).collect();
    let column = |name: &Name| {
        let slot = slots.get(name.as_str()).copied();
        if slot.is_none() {
            scope.report_unknown("column", name, &mut slots.names());
        }
        match slot? {
            Slot::Key => scope.add_reference(name, entity.key.name.at),
            Slot::Field(id) => scope.add_reference(name, entity.field(id).name.at),
            Slot::State => {}
        }
        Some((name.clone(), slot?))
    };
    names.iter().filter_map(column).collect()
}

fn freshness(decl: &ViewDecl, scope: &GlobalScope<'_>) -> Freshness {
    match &decl.freshness {
        Some(word) if word.text == "eventual" => Freshness::Eventual,
        Some(word) if word.text == "read_your_writes" => Freshness::ReadYourWrites,
        Some(word) => {
            scope.report_unknown("freshness", word, &mut ["read_your_writes", "eventual"].into_iter());
            Freshness::ReadYourWrites
        }
        None if !decl.whole => Freshness::ReadYourWrites,
        None => {
            let message = format!("the view `{}` does not say how soon it reflects a command", decl.name);
            let problem = Diagnostic::new(Code::Syntax, decl.name.at, message);
            scope.report(problem.help("add `fresh read_your_writes;` or `fresh eventual;`"));
            Freshness::ReadYourWrites
        }
    }
}
