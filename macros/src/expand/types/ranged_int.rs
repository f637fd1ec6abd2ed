//! Newtypes of integers and durations with a declared range.

use super::tuple_struct::{FieldAccess, expand_tuple_struct};
use super::wire_form::expand_methods_and_form;
use crate::expand::scope::{Scope, docs, order_derives};
use proc_macro2::{Literal, TokenStream};
use quote::quote;
use selvedge_spec::ir::{IntRange, TypeDef, TypeId};
use selvedge_spec::print::duration;

/// `pub struct Percent(i64)`, whose values are always within the range.
pub(super) fn expand_ranged_int(id: TypeId, def: &TypeDef, range: IntRange, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&def.name);
    let docs = docs(&def.docs, &format!("An integer from {} to {}.", range.low, range.high));
    let derives = scope.derives();
    let order = scope.is_ordered(id).then(order_derives);
    let form = expand_methods_and_form(&quote!(ranged_int), &ident, &quote!(), scope);
    let methods = expand_methods(def, range, scope);
    let attributes = quote!(#docs #[derive(#derives, ::core::marker::Copy, #order)]);
    let item = expand_tuple_struct(&attributes, &ident, FieldAccess::Expansion, &quote!(::core::primitive::i64));
    quote! {
        #item

        impl #ident { #methods }

        #form
    }
}

/// `pub struct Pause(i64)`: the milliseconds of a duration within the range.
pub(super) fn expand_ranged_duration(def: &TypeDef, range: IntRange, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&def.name);
    let docs = docs(&def.docs, &format!("A duration from {} to {}.", duration(range.low), duration(range.high)));
    let derives = scope.derives();
    let order = order_derives();
    let [low, high] = [range.low, range.high].map(Literal::i128_unsuffixed);
    let form = expand_methods_and_form(&quote!(ranged_duration), &ident, &quote!(, #low, #high), scope);
    let attributes = quote!(#docs #[derive(#derives, ::core::marker::Copy, #order)]);
    let item = expand_tuple_struct(&attributes, &ident, FieldAccess::Expansion, &quote!(::core::primitive::i64));
    quote! {
        #item

        #form
    }
}

fn expand_methods(def: &TypeDef, range: IntRange, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let name = &def.name.text;
    let low = Literal::i128_unsuffixed(range.low);
    let high = Literal::i128_unsuffixed(range.high);
    quote! {
        /// The smallest value.
        pub const MIN: Self = Self(#low);
        /// The largest value.
        pub const MAX: Self = Self(#high);

        /// Wraps an integer.
        ///
        /// # Errors
        /// If the integer is outside the range.
        pub const fn new(value: ::core::primitive::i64) -> ::core::result::Result<Self, #krate::OutOfRange> {
            match #krate::OutOfRange::check(#name, value, #low, #high) {
                ::core::option::Option::None => ::core::result::Result::Ok(Self(value)),
                ::core::option::Option::Some(error) => ::core::result::Result::Err(error),
            }
        }

        /// Returns the integer.
        #[must_use]
        pub const fn get(&self) -> ::core::primitive::i64 {
            self.0
        }

        /// Unwraps the integer.
        #[must_use]
        pub const fn into_inner(self) -> ::core::primitive::i64 {
            self.0
        }
    }
}
