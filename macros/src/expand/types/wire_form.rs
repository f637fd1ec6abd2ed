//! Wire forms: the calls of the runtime's macros that implement encoding and strict decoding.

use super::struct_field::StructField;
use crate::expand::scope::{Feature, Scope, expand_eq};
use proc_macro2::{Ident, Literal, TokenStream};
use quote::quote;

/// The wire form of a struct: a map of its fields.
pub(crate) fn expand_record_form(ident: &Ident, fields: &[StructField], scope: &Scope<'_>) -> TokenStream {
    expand_checked_record_form(ident, &quote!(), fields, None, scope)
}

/// The wire form of a row. Decoding also checks the facts that the declaration proves for the row's state, and
/// its `rules`.
pub(crate) fn expand_row_form(
    ident: &Ident,
    fields: &[StructField],
    rules: Option<&TokenStream>,
    scope: &Scope<'_>,
) -> TokenStream {
    expand_checked_record_form(ident, &quote!(satisfies state), fields, rules, scope)
}

fn expand_checked_record_form(
    ident: &Ident,
    check: &TokenStream,
    fields: &[StructField],
    rules: Option<&TokenStream>,
    scope: &Scope<'_>,
) -> TokenStream {
    if !scope.has(Feature::Serde) {
        return eq_only(ident);
    }
    let private = scope.private();
    let idents = fields.iter().map(|field| &field.ident);
    let keys = fields.iter().map(|field| &field.wire);
    let methods = fields.iter().map(StructField::wire_method);
    let types = fields.iter().map(|StructField { value_type, encoding, .. }| {
        let encoding = encoding.iter();
        quote!(#value_type #(as #encoding)*)
    });
    quote! {
        #private::record! {
            #ident #check { #(#methods #idents #keys #types,)* }
            #rules
        }
    }
}

/// The wire form of an enum whose variants each contain a struct: a map with the variant's name as its only key.
pub(super) fn expand_tagged_form(ty: &Ident, variants: &[(TokenStream, &str)], scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    if !scope.has(Feature::Serde) {
        let variants = variants.iter().map(|(variant, name)| quote!(#variant #name,));
        return expand_methods_and_form(&quote!(tagged_enum), ty, &quote!({ #(#variants)* }), scope);
    }
    let expand_variant = |index: usize, (variant, name): &(TokenStream, &str)| {
        let index = Literal::usize_unsuffixed(index);
        quote!(#index #variant #name)
    };
    let variants = variants.split_last().map(|(last, others)| {
        let others_expanded = others.iter().enumerate().map(|(index, variant)| expand_variant(index, variant));
        let last = expand_variant(others.len(), last);
        quote!(#(#others_expanded,)* else #last)
    });
    quote! {
        #private::tagged_enum! {
            #ty { #variants }
        }
    }
}

/// The wire form of a newtype: that of the value it wraps.
pub(super) fn expand_newtype_form(ident: &Ident, base: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    if scope.has(Feature::Serde) { quote!(#private::newtype! { #ident(#base) }) } else { eq_only(ident) }
}

/// Calls a macro that implements methods of a type and, with the feature `serde`, its wire form.
pub(super) fn expand_methods_and_form(
    name: &TokenStream,
    ty: &Ident,
    rest: &TokenStream,
    scope: &Scope<'_>,
) -> TokenStream {
    let private = scope.private();
    if scope.has(Feature::Serde) {
        return quote!(#private::#name! { #ty #rest });
    }
    let eq = eq_only(ty);
    quote!(#private::#name! { @plain #ty #rest } #eq)
}

/// `impl Eq`, which otherwise comes with the wire form.
pub(super) fn eq_only(ty: &Ident) -> TokenStream {
    expand_eq(&quote!(), &quote!(#ty))
}
