//! The ways to a typed row that take no transition: from a stored row, and from the wire.

use crate::expand::scope::{Feature, Scope};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::Entity;

/// Expands the conversions and the wire form. A sealed machine has at most the latter.
pub(crate) fn expand_loading(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let typed_row = scope.ident(&entity.name);
    let row = scope.row_type(entity);
    let any = scope.any_type(entity);
    let state_trait = scope.entity_path(entity, &format_ident!("State"));

    let conversions = quote!(#private::typed_row! { @stored #typed_row<#row, #any> });
    let wire_form = quote!(#private::typed_row! { @wire #typed_row<#row, #any, #state_trait> });
    match scope.seal() {
        None if scope.has(Feature::Serde) => quote!(#conversions #private::typed_row! { @boxed #row, #any } #wire_form),
        None => conversions,
        Some(seal) if seal.has_wire_form => quote!(#private::typed_row! { @sealed #row, #any } #wire_form),
        Some(_) => TokenStream::new(),
    }
}
