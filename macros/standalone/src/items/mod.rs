//! The types of the module, with the methods that no transition affects.

mod declared;
mod machine;
pub(crate) mod manual;
pub(crate) mod messages;
mod prepared;
pub(crate) mod states;
mod time;

pub(crate) use declared::{constants, is_defined};
pub(crate) use time::has_time;

use crate::docs::docs;
use crate::scope::{Scope, mentions};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::{Field, Name, Type};
use std::collections::BTreeSet;

/// The traits that all data has.
const DERIVED: [&str; 5] = ["Clone", "Debug", "PartialEq", "Eq", "Hash"];

/// Lists these items.
pub(crate) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let mut items = machine::all(scope);
    items.extend(states::all(scope));
    items.extend(messages::all(scope));
    items.extend(declared::all(scope));
    items.extend(time::all(scope));
    items.extend(prepared::all(scope));

    let imports = declared::used_types(scope).into_iter().filter_map(|ty| match ty {
        Type::Set(_) => Some("collections::BTreeSet"),
        Type::String => Some("string::String"),
        Type::List(_) => Some("vec::Vec"),
        _ => None,
    });
    let imports: String = BTreeSet::from_iter(imports).iter().map(|path| format!("use self::alloc::{path};")).collect();
    let imports: TokenStream = imports.parse().expect("imports are tokens");
    let alloc = format_ident!("alloc");
    let owned = declared::used_types(scope).into_iter().filter(|ty| scope.system.is_owned(ty));
    if !imports.is_empty() || mentions(&owned.map(|ty| scope.ty(ty)).collect(), &alloc) {
        items.insert(0, quote!(extern crate alloc; #imports));
    }
    items
}

/// `#[derive(..)]` with some traits, and with those that the author asks for.
fn derive<'n>(traits: &[&str], declared: impl IntoIterator<Item = &'n Name>, scope: &Scope<'_>) -> TokenStream {
    const OF_CORE: [&str; 9] = ["Clone", "Copy", "Debug", "Default", "PartialEq", "Eq", "PartialOrd", "Ord", "Hash"];
    let mut known = traits.to_vec();
    let mut paths: Vec<_> = traits.iter().map(|name| format_ident!("{name}")).map(|name| quote!(#name)).collect();
    for path in declared {
        let name = path.text.rsplit(':').next().unwrap_or_default();
        if !known.contains(&name) && !scope.is_probe {
            known.push(name);
            let of_core = format_ident!("{}", name.trim_start_matches("r#"));
            paths.push(if OF_CORE.contains(&name) { quote!(#of_core) } else { scope.rust_path(path) });
        }
    }
    if paths.is_empty() { quote!() } else { quote!(#[derive(#(#paths),*)]) }
}

/// The traits of a type with some fields. It has none if it owns a value, of which nothing is known.
fn traits_with<'f>(fields: impl IntoIterator<Item = &'f Field>, scope: &Scope<'_>) -> Vec<&'static str> {
    let mut traits = DERIVED.to_vec();
    let mut is_copy = true;
    for field in fields {
        if scope.system.is_owned(&field.ty) && !scope.is_probe {
            return Vec::new();
        }
        is_copy &= scope.is_copy(&field.ty);
    }
    if is_copy {
        traits.insert(1, "Copy");
    }
    traits
}

/// `name: Type` in the definition of a type.
fn field_definition(field: &Field, visibility: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let docs = docs(&field.docs, "");
    let name = scope.ident(&field.name);
    let ty = scope.field_type(field);
    quote!(#docs #visibility #name: #ty)
}

/// Those definitions in braces, for a variant. One without a field has none.
fn variant_fields(fields: &[Field], scope: &Scope<'_>) -> TokenStream {
    let definitions = fields.iter().map(|field| field_definition(field, &quote!(), scope));
    if fields.is_empty() { quote!() } else { quote!({ #(#definitions),* }) }
}

/// `impl Debug` with a body that has the formatter `f`.
fn debug_impl(generics: &TokenStream, ty: &TokenStream, body: &TokenStream) -> TokenStream {
    quote! {
        impl #generics core::fmt::Debug for #ty {
            fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result { #body }
        }
    }
}

/// The pattern that binds some fields, and the call that writes them for `Debug`. Owned values can be secrets, and are left out.
fn debug_fields(name: &Name, fields: &[Field], scope: &Scope<'_>) -> (TokenStream, TokenStream) {
    let shown: Vec<_> = fields.iter().filter(|field| !scope.system.is_owned(&field.ty)).collect();
    let names = shown.iter().map(|field| field.name.as_str());
    let members = shown.iter().map(|field| scope.ident(&field.name));
    let variables: Vec<_> = (0..shown.len()).map(|index| format_ident!("item{index}")).collect();
    let finish = if shown.len() == fields.len() { quote!(finish) } else { quote!(finish_non_exhaustive) };
    let name = name.as_str();
    (quote!({ #(#members: #variables,)* .. }), quote!(f.debug_struct(#name) #(.field(#names, #variables))* .#finish()))
}
