//! The structs of newtypes.
//!
//! `pub struct amount(i64);` also defines a constructor `amount`, and Rust refuses a variable of that name wherever the
//! constructor is in scope. So a struct whose name could be that of a variable gets a module of its own, and the
//! expansion sees only an alias, which has no constructor. The user gets the struct itself.

use crate::expand::scope::could_be_variable;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};

/// The beginning of the name of such a module.
pub(crate) const OWN_MODULE: &str = "__newtype_";

/// The code that may use the field.
#[derive(Clone, Copy)]
pub(super) enum FieldAccess {
    Expansion,
    /// The module that calls the macro.
    Caller,
    Public,
}

/// `pub struct Grams(i64);` after some attributes.
pub(super) fn expand_tuple_struct(
    attributes: &TokenStream,
    ident: &Ident,
    access: FieldAccess,
    ty: &TokenStream,
) -> TokenStream {
    let has_own_module = could_be_variable(ident);
    let visibility = match (access, has_own_module) {
        (FieldAccess::Expansion, false) => quote!(),
        (FieldAccess::Expansion, true) | (FieldAccess::Caller, false) => quote!(pub(super)),
        (FieldAccess::Caller, true) => quote!(pub(in super::super)),
        (FieldAccess::Public, _) => quote!(#[doc = " The value."] pub),
    };
    if !has_own_module {
        return quote!(#attributes pub struct #ident(#visibility #ty););
    }

    let module = format_ident!("{OWN_MODULE}{ident}");
    let field = format_ident!("__field_of_{ident}");
    quote! {
        #[allow(non_camel_case_types)]
        type #field = #ty;

        #[allow(non_snake_case)]
        pub mod #module {
            use super::*;
            #attributes pub struct #ident(#visibility #field);
        }

        #[allow(non_camel_case_types)]
        type #ident = #module::#ident;
    }
}
