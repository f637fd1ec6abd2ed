//! The struct of the machine, and its methods in every state.

use super::states::{any_type, state_enum_type};
use super::{debug_impl, derive, field_definition, manual, traits_with};
use crate::docs::docs;
use crate::scope::{Names, Scope, angled};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Field, Slot};

pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let Names { any, fields, assemble, state_parameter: state, carried, .. } = &scope.names;
    let entity = scope.entity;
    let machine = scope.type_ident(&entity.name);
    let name = entity.name.as_str();
    let manual = docs(&entity.docs, &manual::of_machine(scope));
    let clone = if can_clone(scope) { quote!(Clone,) } else { quote!() };
    let parameters = scope.parameters_of(scope.state_fields());
    let state_enum = state_enum_type(scope);
    let any_docs = docs("", &format!("A [`{machine}`] whose state is known only at run time. It changes in place."));

    let shared = scope.shared_fields();
    let derive = derive(&traits_with(shared.iter().map(|(_, field)| *field), scope), [], scope);
    let definitions = shared
        .iter()
        .map(|(_, field)| field_definition(&Field { docs: String::new(), ..(*field).clone() }, &quote!(), scope));
    let debug = quote!(f.debug_tuple(#name).field(&self.state).field(&self.fields).finish());
    vec![
        quote! {
            #manual
            #[derive(#clone PartialEq, Eq, Hash)]
            #[must_use]
            pub struct #machine<#state, #carried = ()> { state: #state, fields: #fields, carried: #carried }
        },
        quote!(#any_docs pub type #any<#(#parameters,)* #carried = ()> = #machine<#state_enum, #carried>;),
        quote!(#derive struct #fields { #(#definitions),* }),
        quote! {
            const fn #assemble<#state, #carried>(state: #state, fields: #fields, carried: #carried) -> #machine<#state, #carried> {
                #machine { state, fields, carried }
            }
        },
        accessors(scope),
        debug_impl(&quote!(<#state: core::fmt::Debug, #carried>), &quote!(#machine<#state, #carried>), &debug),
    ]
}

/// A copy of a sealed machine would outlive the transition that leaves its state, so its author has to ask for `Clone`.
fn can_clone(scope: &Scope<'_>) -> bool {
    let is_asked_for = scope.entity.derives.iter().any(|path| path.text.rsplit(':').next() == Some("Clone"));
    is_asked_for || scope.machine.seal.is_none()
}

fn accessors(scope: &Scope<'_>) -> TokenStream {
    let Names { assemble, state_parameter: state, carried, .. } = &scope.names;
    let machine = scope.type_ident(&scope.entity.name);
    let getters = scope.shared_fields().into_iter().map(|(slot, field)| getter(slot, field, scope));
    let visibility = scope.visibility(false);
    let [borrow, borrow_mut, take] = ["carried", "carried_mut", "into_carried"].map(|name| scope.names.method(name));
    let parameters = angled(&scope.parameters_of(scope.state_fields()));
    let state_enum = state_enum_type(scope);
    let any = any_type(&quote!(#carried), scope);
    let into_any = scope.is_typed().then_some(quote! {
        /// Moves the state from the type into the value.
        pub fn into_any #parameters(self) -> #any where #state: Into<#state_enum> {
            #assemble(self.state.into(), self.fields, self.carried)
        }
    });
    quote! {
        impl<#state, #carried> #machine<#state, #carried> {
            /// Borrows the state, with its fields.
            pub fn state(&self) -> &#state { &self.state }
            #(#getters)*
            /// Borrows the value that the machine carries.
            #visibility fn #borrow(&self) -> &#carried { &self.carried }
            /// Borrows that value for changes.
            #visibility fn #borrow_mut(&mut self) -> &mut #carried { &mut self.carried }
            /// Drops the machine, and returns that value.
            #visibility fn #take(self) -> #carried { self.carried }
            #into_any
        }
    }
}

fn getter(slot: Slot, field: &Field, scope: &Scope<'_>) -> TokenStream {
    let name = field.name.as_str();
    let is_method = ["new_with", "into_any", "state"].contains(&name)
        || scope.system.commands.iter().any(|command| command.written.text == name);
    let member = scope.ident(&field.name);
    let method = if is_method { scope.names.method(&format!("get_{name}")) } else { member.clone() };
    let docs = docs(&field.docs, "");
    let visibility = scope.visibility(scope.is_marked(slot));
    let ty = scope.ty(&field.ty);
    let (ty, value) = match (scope.is_copy(&field.ty), field.optional) {
        (true, _) => (scope.field_type(field), quote!(self.fields.#member)),
        (false, true) => (quote!(Option<&#ty>), quote!(self.fields.#member.as_ref())),
        (false, false) => (quote!(&#ty), quote!(&self.fields.#member)),
    };
    quote!(#docs #visibility fn #method(&self) -> #ty { #value })
}
