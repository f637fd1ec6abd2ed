//! The Rust types of a declaration.

use super::tuple_struct::{FieldAccess, expand_tuple_struct};
use crate::expand::scope::{Scope, docs};
use proc_macro2::{Ident, TokenStream};
use quote::{quote, quote_spanned};
use selvedge_spec::ir::{RustType, TypeDef};

/// `type __RustOrderId = uuid::Uuid;` for the module of the macro call, in which the user's paths have their meaning.
pub(crate) fn expand_aliases(scope: &Scope<'_>) -> TokenStream {
    let mut tokens = TokenStream::new();
    for (index, def) in scope.system.types.iter().enumerate() {
        if let Some(rust) = &def.rust
            && !scope.duplicates.contains(&index)
        {
            let alias = alias(def, scope);
            let path = scope.rust_path(&rust.path, def.name.at);
            tokens.extend(quote!(type #alias = #path;));
        }
    }
    tokens
}

fn alias(def: &TypeDef, scope: &Scope<'_>) -> Ident {
    scope.derived(&format!("__Rust{}", def.name), &def.name)
}

/// `pub struct OrderId(uuid::Uuid)`, whose values always have JSON.
pub(super) fn expand_wrapper(def: &TypeDef, rust: &RustType, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let ident = scope.ident(&def.name);
    let alias = alias(def, scope);
    let ty = quote_spanned!(alias.span()=> super::#alias);
    let docs = docs(&def.description(), "Two values are equal if their JSON is.");
    let is_text = rust.is_comparable();
    let stored = quote!(#private::rust_value::Stored<#ty>);
    let item = expand_tuple_struct(&quote!(#docs), &ident, FieldAccess::Expansion, &stored);

    let mut tokens = quote! {
        #item

        impl #ident {
            const FUNCTIONS: #private::rust_value::Functions<#ty> = <#ty as #private::rust_value::FieldType>::FUNCTIONS;
        }

        #private::rust_type! { #ident(#ty), #is_text }
    };
    if is_text {
        tokens.extend(quote!(#private::rust_type! { ordered #ident }));
    }
    if rust.is_infallible {
        tokens.extend(quote!(#private::rust_type! { infallible #ident(#ty), #is_text }));
    }
    tokens
}
