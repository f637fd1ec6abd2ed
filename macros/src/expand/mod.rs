//! The expansion of a checked declaration to Rust that uses the runtime. `selvedge-standalone` expands a standalone machine.
//!
//! Each emitted item has one function, which is called `expand_` and the name of the item. Its comment shows the Rust
//! that it emits.
//!
//! | module | emits |
//! |---|---|
//! | `store` | the store: dispatcher, access to rows, views, `impl Store` |
//! | `commands` | typed methods, their outcomes and errors, `Outcome`, and the compile errors for illegal calls |
//! | `states` | rows, a type for each state, typed rows, getters, carried values |
//! | `types` | declared types, inputs, events and errors, with their wire forms |
//! | `expressions` | guards, paths and constants inside function bodies |
//! | `scope` | nothing by itself: identifiers, paths and documentation for all of the above |
//!
//! A module imports only modules below it in this table. `tests/sources/layers.rs` checks that.
//!
//! The expansion refers to everything outside the declaration by an absolute path. So it also compiles in a module that
//! shadows the prelude, in a crate without `std`, and in one that renames the runtime crate.

mod commands;
mod exports;
mod expressions;
mod scope;
mod skeleton;
mod states;
mod store;
mod types;

pub(crate) use scope::{Feature, Runtime, compile_error};
pub(crate) use skeleton::expand_skeleton;

use commands::illegal_calls::{IllegalCalls, expand_accepts_traits, expand_calls_in_any_state};
use commands::state_modules::StateModules;
use commands::touched_rows::is_multi_row;
use commands::{describe, effects, machine, replies, typed_methods};
use proc_macro2::TokenStream;
use quote::quote;
use scope::Scope;
use selvedge_spec::Spans;
use selvedge_spec::ir::{EntityId, System};
use states::{any_state, carried, loading, may_become, prepared, row, state_types, typed_row};
use types::payloads;

/// Expands a declaration without errors. `narrow` is its reading where a `usize` has 32 bits.
pub(crate) fn expand(
    system: &System,
    spans: &Spans,
    narrow: Option<(&System, &Spans)>,
    runtime: &Runtime,
) -> TokenStream {
    if stands_alone(system) {
        return selvedge_standalone::expand(system, spans, narrow);
    }
    let wide = expand_system(system, spans, runtime);
    match narrow.map(|(system, spans)| expand_system(system, spans, runtime)) {
        Some(narrow) if narrow.to_string() != wide.to_string() => {
            quote!(::core::cfg_select! { target_pointer_width = "64" => { #wide } _ => { #narrow } })
        }
        _ => wide,
    }
}

fn stands_alone(system: &System) -> bool {
    system.machine().is_some_and(|machine| machine.standalone.is_some())
}

fn expand_system(system: &System, spans: &Spans, runtime: &Runtime) -> TokenStream {
    let system = &*system.service();
    let scope = Scope::new(system, spans, runtime);
    if let Some(error) = scope.missing_feature() {
        return error;
    }

    let data = expand_data(&scope);
    let event_enum = payloads::expand_event_enum(&scope);
    let single_row = system.commands.iter().filter(|command| !is_multi_row(command));
    let effects = single_row.map(|command| effects::expand_effects(command, &scope));
    let entities = (0..system.entities.len()).map(|index| expand_entity(EntityId(index), &scope));
    let dispatching = if scope.has(Feature::Store) { expand_dispatching(&scope) } else { TokenStream::new() };

    let transition_error = machine::results::expand_error_enum(&scope);
    let (target_names, target_enums): (Vec<_>, Vec<_>) =
        machine::targets::expand_target_enums(&scope).into_iter().unzip();
    let items = quote! {
        #data
        #event_enum
        #(#effects)*
        #(#entities)*
        #dispatching
        #transition_error
        #(#target_enums)*
    };

    let mut module = exports::Module::new(items);
    if scope.has(Feature::Store) {
        module.export(&scope.names.reply);
    }
    module.show_if_sealed(target_names);
    for (index, entity) in system.entities.iter().enumerate() {
        module.add_unreserved(carried::expand_typed_alias(entity, &scope));
        module.add_unreserved(carried::expand_any_alias(entity, &scope));
        module.add_unreserved(store::generic_calls::expand_generic_trait(EntityId(index), &scope));
    }
    module.expand(&scope)
}

/// Expands the store, with the types that only it takes and returns.
fn expand_dispatching(scope: &Scope<'_>) -> TokenStream {
    let command_enum = payloads::expand_command_enum(scope);
    let error_enum = payloads::expand_error_enum(scope);
    let outcome_enum = replies::expand_flat_outcome_enum(scope);
    let reply = replies::expand_reply(scope);
    let actors = types::actors::expand_actors(scope);
    let store = store::expand_store(scope);
    let view_rows = scope.system.views.iter().map(|view| store::views::expand_view_row(view, scope));
    quote!(#command_enum #error_enum #outcome_enum #reply #actors #store #(#view_rows)*)
}

/// Expands the types that are data only: declared types, inputs, events, errors, and the enums of states.
fn expand_data(scope: &Scope<'_>) -> TokenStream {
    let types = types::expand_types(scope);
    let inputs = payloads::expand_inputs(scope);
    let events = payloads::expand_events(scope);
    let errors = payloads::expand_errors(scope);
    let states = scope.system.entities.iter().map(|entity| state_types::expand_state_enum(entity, scope));
    quote!(#types #inputs #events #errors #(#states)*)
}

/// Expands the rows of an entity, its states, and the commands on it.
fn expand_entity(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(id);
    let row = row::expand_row(entity, scope);
    let typed_row = typed_row::expand_typed_row(entity, &describe::transition_table(id, scope), scope);
    let carrying_methods = carried::expand_methods(entity, scope);
    let prepared_methods = prepared::expand_methods(entity, scope);
    let any_enum = any_state::expand_any_enum(entity, scope);
    let loading = loading::expand_loading(entity, scope);
    let modules = StateModules::new(id, scope);
    let illegal = IllegalCalls::new(id, scope);

    let state_types = state_types::expand_state_types(entity, scope);
    let state_modules = modules.expand_modules(scope);
    let accepts_traits = expand_accepts_traits(id, scope);
    let may_become = may_become::expand_may_become(entity, scope);
    let illegal_traits = illegal.expand_traits();
    let entity_module = scope
        .expand_entity_module(entity, &quote!(#state_types #state_modules #accepts_traits #may_become #illegal_traits));

    let state_methods = typed_methods::expand_typed_methods(id, scope);
    let reply_conversions = if scope.has(Feature::Store) { modules.expand_reply_conversions(scope) } else { quote!() };
    let illegal_methods = illegal.expand_methods(scope);
    let methods_in_any_state = store::any_row::expand_methods(id, scope);
    let calls_in_any_state = expand_calls_in_any_state(id, scope);
    quote! {
        #row
        #typed_row
        #any_enum
        #loading
        #entity_module
        #state_methods
        #carrying_methods
        #prepared_methods
        #reply_conversions
        #illegal_methods
        #methods_in_any_state
        #calls_in_any_state
    }
}
