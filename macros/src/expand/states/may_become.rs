//! The trait `MayBecome` for generic code.

use crate::expand::scope::{Scope, docs};
use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use selvedge_spec::ir::{Entity, StateId};
use std::collections::BTreeSet;

/// `pub trait MayBecome<T>`, implemented for each pair of states that a declared move connects.
pub(crate) fn expand_may_become(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let targets =
        |from: StateId| -> BTreeSet<StateId> { entity.state_ids().filter(|to| entity.may_become(from, *to)).collect() };
    let impls = entity.state_ids().flat_map(|from| {
        let from_ident = scope.ident(&entity.state(from).name);
        targets(from).into_iter().map(move |to| {
            let to = scope.ident(&entity.state(to).name);
            quote_spanned!(to.span()=> impl MayBecome<#to> for #from_ident {})
        })
    });
    let docs = docs("", &format!("A state from which a declared move of `{}` leads to `T`.", entity.name));
    quote! {
        #docs
        #[diagnostic::on_unimplemented(
            message = "`{Self}` may not become `{T}`",
            label = "no declared move leads there"
        )]
        pub trait MayBecome<T: State>: State {}

        #(#impls)*
    }
}
