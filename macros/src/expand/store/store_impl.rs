//! `impl Store`: access to any store by names and JSON values, as checkers and servers need it.

use super::views::view_methods;
use super::{clock, messages, queries};
use crate::expand::scope::{AddedNames, Scope};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use selvedge_spec::ir::View;

/// `impl Store for LoomAgents`.
pub(super) fn expand_store_impl(store: &Ident, scope: &Scope<'_>) -> TokenStream {
    let AddedNames { command_enum, reply, .. } = &scope.names;
    let krate = scope.krate();
    let private = scope.private();
    let system_name = &scope.system.name.text;
    let views = view_methods(scope);
    let view_names = views.iter().map(|(view, _)| &view.name.text);
    let view_methods = views.iter().map(|(_, method)| method);
    let view_instants = views.iter().map(|(view, _)| expand_view_instant(view));
    let now = scope.system.reads_clock().then(|| quote!(, self.clock.read()));
    let time_items = clock::expand_store_items(scope);
    let message_items = messages::expand_store_items(scope);
    let query_items = queries::expand_store_items(scope);
    let load = expand_load(&quote!(load), &quote!(from_value), scope);
    let load_unchecked = expand_load(&quote!(load_unchecked), &quote!(from_value_unchecked), scope);
    let rows = expand_encoded_rows(scope);
    let typed_access = expand_typed_access(scope);
    quote! {
        #[automatically_derived]
        impl #krate::Store for #store {
            type Command = #command_enum;
            type Reply = #reply;

            const SYSTEM: &'static ::core::primitive::str = #system_name;

            fn execute(&mut self, command: #command_enum) -> #reply {
                Self::execute(self, command #now)
            }

            #time_items
            #message_items
            #query_items

            fn rows(&self) -> #private::Vec<(&'static ::core::primitive::str, #private::Value)> {
                #rows
            }

            fn views(
                &self,
            ) -> #private::Vec<(&'static ::core::primitive::str, #private::Vec<#private::Value>)> {
                #private::list([#((#view_names, #private::encode_all(self.#view_methods(#view_instants), |row| #private::encode(&row)))),*])
            }

            #load
            #load_unchecked

            #typed_access
        }
    }
}

/// `load` or `load_unchecked`, with the function of `wire` that decodes the row.
fn expand_load(method: &TokenStream, decode: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let private = scope.private();
    let entities = &scope.system.entities;
    let entity_names = entities.iter().map(|entity| &entity.name.text);
    let fields = entities.iter().map(|entity| scope.rows_field(entity));
    let row_types = entities.iter().map(|entity| scope.row_type(entity));
    quote! {
        fn #method(
            &mut self,
            entity: &::core::primitive::str,
            row: &#private::Value,
        ) -> ::core::result::Result<(), #krate::wire::WireError> {
            match entity {
                #(#entity_names => {
                    self.#fields.insert(#private::Box::new(#krate::wire::#decode::<#row_types>(row)?));
                    ::core::result::Result::Ok(())
                })*
                _ => ::core::result::Result::Err(#private::no_entity(entity)),
            }
        }
    }
}

/// The argument of a view that reads the clock.
fn expand_view_instant(view: &View) -> Option<TokenStream> {
    view.reads_clock().then(|| quote!(self.clock.read_for_views(self.is_empty())))
}

/// `visit_typed` and `insert_typed`. One is generic and the other inline, so only a crate that calls them compiles them.
fn expand_typed_access(scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let entities = &scope.system.entities;
    let entity_names = entities.iter().map(|entity| &entity.name.text);
    let fields: Vec<_> = entities.iter().map(|entity| scope.rows_field(entity)).collect();
    let views = view_methods(scope).into_iter().map(|(view, method)| {
        let name = &view.name.text;
        let now = expand_view_instant(view);
        quote!(for row in self.#method(#now) { visitor.visit(#name, &row); })
    });
    let insert = if fields.is_empty() { quote!(false) } else { quote!(#(self.#fields.insert_any(row))||*) };
    quote! {
        fn visit_typed(&self, visitor: &mut impl #private::RowVisitor) -> ::core::primitive::bool {
            #(for row in self.#fields.values() { visitor.visit(#entity_names, row); })*
            #(#views)*
            true
        }

        #[inline]
        fn insert_typed(&mut self, row: &dyn ::core::any::Any) -> ::core::primitive::bool {
            #insert
        }
    }
}

/// The rows of all entities, each as the entity's name and a JSON value.
fn expand_encoded_rows(scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let entities = scope.system.entities.iter().map(|entity| {
        let iter = scope.store_method("iter", entity);
        let name = &entity.name.text;
        quote!(#private::encode_all(self.#iter(), |row| (#name, #private::encode(row))))
    });
    let entities: Vec<_> = entities.collect();
    if let [only] = entities.as_slice() { only.clone() } else { quote!(#private::join([#(#entities),*])) }
}
