//! Tests of the `u64` and `usize` in inputs, which have more values in Rust than in a declaration.
//!
//! A machine refuses an input beyond the declared range, so no guard and no row ever sees one.

use crate::expand::scope::Scope;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Field, Type, TypeId, TypeKind, is_narrowed_integer};

/// `fn __fits(&self) -> bool` for each record and each input that contains such an integer.
pub(crate) fn expand_range_tests(scope: &Scope<'_>) -> TokenStream {
    let mut tokens = TokenStream::new();
    if !scope.is_machine() {
        return tokens;
    }
    for def in &scope.system.types {
        if let TypeKind::Record(fields) = &def.kind {
            tokens.extend(expand_method(&scope.ident(&def.name), fields, scope));
        }
    }
    for command in &scope.system.commands {
        tokens.extend(expand_method(&scope.input_type(command), given_inputs(command, scope), scope));
    }
    tokens
}

/// True if the input of a command has the method `__fits`.
pub(crate) fn has_range_test(command: &Command, scope: &Scope<'_>) -> bool {
    scope.is_machine()
        && given_inputs(command, scope).iter().any(|input| is_narrowed(&input.ty, &mut Vec::new(), scope))
}

/// The inputs without the key of an existing machine, which its constructor has tested.
fn given_inputs<'c>(command: &'c Command, scope: &Scope<'_>) -> &'c [Field] {
    &command.inputs[usize::from(!scope.is_constructor(command))..]
}

/// `seen` has the records that were entered, because one can contain itself.
fn is_narrowed(ty: &Type, seen: &mut Vec<TypeId>, scope: &Scope<'_>) -> bool {
    match ty {
        Type::List(item) | Type::Set(item) => is_narrowed(item, seen, scope),
        Type::Ref(entity) => is_narrowed(scope.system.identity(*entity), seen, scope),
        Type::Named(id) if scope.is_rust_integer(*id) => is_narrowed_integer(&scope.system.type_def(*id).name.text),
        Type::Named(id) if !seen.contains(id) => {
            seen.push(*id);
            let TypeKind::Record(fields) = &scope.system.type_def(*id).kind else { return false };
            fields.iter().any(|field| is_narrowed(&field.ty, seen, scope))
        }
        _ => false,
    }
}

fn expand_method(ident: &Ident, fields: &[Field], scope: &Scope<'_>) -> Option<TokenStream> {
    let tested: Vec<_> = fields.iter().filter(|field| is_narrowed(&field.ty, &mut Vec::new(), scope)).collect();
    if tested.is_empty() {
        return None;
    }

    let constant = if tested.iter().all(|field| scope.is_copy(&field.ty)) { quote!(const) } else { quote!() };
    let tests = tested.iter().map(|field| {
        let name = scope.ident(&field.name);
        let test = expand_test(&field.ty, scope);
        let pattern = if field.optional { quote!(::core::option::Option::Some(value)) } else { quote!(value) };
        quote!(!::core::matches!(&self.#name, #pattern if !#test))
    });
    Some(quote! {
        impl #ident {
            #[inline]
            #constant fn __fits(&self) -> ::core::primitive::bool { #(#tests)&&* }
        }
    })
}

/// Tests the reference `value`.
fn expand_test(ty: &Type, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    match ty {
        Type::List(item) | Type::Set(item) => {
            let test = expand_test(item, scope);
            quote!(#private::elements::all(value, |value| #test))
        }
        Type::Ref(entity) => expand_test(scope.system.identity(*entity), scope),
        Type::Named(id) if scope.is_rust_integer(*id) => {
            let fits = format_ident!("{}_fits", scope.system.type_def(*id).name.text);
            quote!(#private::#fits(*value))
        }
        _ => quote!(value.__fits()),
    }
}
