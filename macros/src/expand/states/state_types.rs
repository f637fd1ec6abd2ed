//! The states of an entity: as an enum, and as one type each.

use crate::expand::scope::{Scope, docs, expand_eq};
use crate::expand::types::expand_unit_enum;
use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use selvedge_spec::ir::Entity;

/// `pub enum LoomAgentState`.
pub(crate) fn expand_state_enum(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.state_enum(entity);
    let docs = docs("", &format!("The state of a `{}`.", entity.name));
    let states = entity.states.iter().map(|state| (scope.ident(&state.name), state.wire.as_str(), state.docs.as_str()));
    let derives = scope.declared_derives(&entity.derives, true, true);
    expand_unit_enum(&ident, &docs, &derives, states.collect::<Vec<_>>().as_slice(), scope)
}

/// `pub struct Pending;` for each state, and the sealed trait `State` that they implement.
pub(crate) fn expand_state_types(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let derives = scope.derives();
    let root = scope.root_from_entity();
    let state_enum = scope.state_enum(entity);
    let idents: Vec<_> = entity.states.iter().map(|state| scope.ident(&state.name)).collect();
    let state_docs = entity.states.iter().map(|state| {
        let kind = if state.is_final { "final state" } else { "state" };
        docs(&state.docs, &format!("The {kind} `{}` of `{}` as a type.", state.name, entity.name))
    });
    let trait_docs = docs("", &format!("A state of `{}` as a type. Sealed.", entity.name));
    // Compile errors show these structs. The span of the declared name keeps that to one line instead of the whole
    // declaration.
    let structs = idents.iter().map(|ident| quote_spanned!(ident.span()=> pub struct #ident;));
    let eqs = idents.iter().map(|ident| expand_eq(&quote!(), &quote!(#ident)));
    quote! {
        #trait_docs
        pub trait State: __sealed::State {
            /// The state as a value.
            const STATE: #root #state_enum;
        }

        #(
            #state_docs
            #[derive(#derives, ::core::marker::Copy)]
            #structs

            #eqs

            impl State for #idents {
                const STATE: #root #state_enum = #root #state_enum::#idents;
            }
        )*

        #[doc(hidden)]
        mod __sealed {
            pub trait State {}

            #(impl State for super::#idents {})*
        }
    }
}
