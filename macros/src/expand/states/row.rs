//! The stored row of an entity.

use super::facts::expand_satisfies;
use super::getters::expand_row_getter;
use super::rules::expand_ensure_rules;
use crate::expand::scope::{Scope, docs};
use crate::expand::types::struct_field::StructField;
use crate::expand::types::wire_form::expand_row_form;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::Entity;

const DECODING: &str = "Decoding a row is loading: it verifies the types of the fields, what the declaration \
    implies for each single field in the state, and the rules about this row alone.";

/// `pub struct LoomAgentRow` with private fields, getters, and `Keyed`.
pub(crate) fn expand_row<'a>(entity: &'a Entity, scope: &Scope<'a>) -> TokenStream {
    let ident = scope.row_type(entity);
    let state_enum = scope.state_enum(entity);
    let private = scope.private();
    let derives = scope.derives();
    let key = scope.ident(&entity.key.name);
    let key_type = scope.ty(&entity.key.ty);
    let docs = docs(&entity.docs, &format!("The stored data of a `{}`.\n\n{DECODING}", entity.name));
    let fields = StructField::list_of_row(entity, scope);
    let members = fields.iter().map(|StructField { ident, ty, .. }| quote!(#ident: #ty,));
    let getters = std::iter::once(&entity.key).chain(&entity.fields).map(|field| expand_row_getter(field, scope));
    let satisfies = expand_satisfies(entity, scope);
    let wire_form = expand_row_form(&ident, &fields, expand_ensure_rules(entity, scope).as_ref(), scope);
    // Clippy would take the method `key` for a getter of that field.
    let has_field_called_key = entity.fields.iter().any(|field| field.name.as_str() == "key");
    let allow_other_key = if has_field_called_key { quote!(#[allow(clippy::misnamed_getters)]) } else { quote!() };

    quote! {
        #docs
        #[derive(#derives)]
        pub struct #ident { #(#members)* }

        impl #ident {
            #(#getters)*

            /// Returns the state of the row.
            #[must_use]
            pub const fn state(&self) -> #state_enum {
                self.state
            }

            #satisfies
        }

        #[automatically_derived]
        impl #private::Keyed for #ident {
            type Key = #key_type;

            #allow_other_key
            fn key(&self) -> &Self::Key {
                &self.#key
            }
        }

        #wire_form
    }
}
