//! The expansion of a declaration with errors: its types only. Code that names them then causes no further errors.

use crate::expand::exports::Module;
use crate::expand::scope::{Runtime, Scope};
use crate::expand::states::state_types::expand_state_types;
use crate::expand::{expand_data, stands_alone};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Field, Name, System, TypeKind};
use selvedge_spec::{NameSet, Spans};
use std::collections::BTreeSet;

/// Expands the data types and the states. Those of a standalone machine need a valid declaration, and are left out.
pub(crate) fn expand_skeleton(system: &System, spans: &Spans, runtime: &Runtime) -> TokenStream {
    if stands_alone(system) {
        return TokenStream::new();
    }
    let mut system = system.clone();
    if system.is_machine() {
        // Its inputs are rarely named, and would displace the states of the same names.
        system.commands.clear();
    }
    let duplicates = drop_duplicates(&mut system);
    let mut scope = Scope::new(&system, spans, runtime);
    scope.duplicates = duplicates;
    if let Some(error) = scope.missing_feature() {
        return error;
    }

    let states = system.entities.iter().map(|entity| {
        let state_types = expand_state_types(entity, &scope);
        scope.expand_entity_module(entity, &state_types)
    });
    let data = expand_data(&scope);
    Module::new(quote!(#data #(#states)*)).expand(&scope)
}

/// Drops the items that repeat a name. The error has been reported, and rustc would report it again for each derived
/// trait.
///
/// Types are referred to by their index, so duplicate types stay in the list and are returned.
fn drop_duplicates(system: &mut System) -> BTreeSet<usize> {
    let is_machine = system.is_machine();

    // Names that the expansion adds.
    let mut seen: NameSet = system.entities.iter().map(|entity| format!("{}State", entity.name)).collect();
    if system.entities.len() == 1 && !is_machine {
        seen.insert("State".to_owned());
    }
    let mut first = |name: &Name| seen.insert(name.text.clone());
    for def in &mut system.types {
        match &mut def.kind {
            TypeKind::Record(fields) => drop_duplicate_fields(fields),
            TypeKind::Enum(variants) => drop_duplicates_by_name(variants, |(name, _)| name),
            TypeKind::Newtype(..) | TypeKind::External(_) => {}
        }
    }
    let duplicates = (0..system.types.len()).filter(|index| !first(&system.types[*index].name)).collect();
    system.commands.retain(|command| first(&command.name));
    for payloads in [&mut system.events, &mut system.errors] {
        // Those of a machine give way to other items.
        drop_duplicates_by_name(payloads, |payload| &payload.name);
        payloads.retain(|payload| is_machine || first(&payload.name));
    }
    for command in &mut system.commands {
        drop_duplicate_fields(&mut command.inputs);
    }
    for payload in system.events.iter_mut().chain(&mut system.errors) {
        drop_duplicate_fields(&mut payload.fields);
    }
    system.entities.retain(|entity| first(&entity.name));
    // With one entity, its states share a module with the types. With several, each entity has a module for its states.
    if let [only] = system.entities.as_mut_slice() {
        only.states.retain(|state| state.name.text != "State" && first(&state.name));
    } else {
        system.entities.iter_mut().for_each(|entity| drop_duplicates_by_name(&mut entity.states, |state| &state.name));
    }
    duplicates
}

fn drop_duplicate_fields(fields: &mut Vec<Field>) {
    drop_duplicates_by_name(fields, |field| &field.name);
}

fn drop_duplicates_by_name<T>(items: &mut Vec<T>, name: impl Fn(&T) -> &Name) {
    let mut seen = NameSet::default();
    items.retain(|item| seen.insert(name(item).text.clone()));
}
