//! Constants, and values that are built of their parts.

use super::code::{Code, Precedence};
use super::integer::Integer;
use super::interval::constant_number;
use crate::scope::Scope;
use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use selvedge_spec::ir::{Field, Literal, Type, TypeKind};

/// A number in a place that has its type.
pub(super) fn literal(number: i128, ty: Integer, scope: &Scope<'_>) -> Code {
    if number == ty.range_in(scope.system).high && number > u16::MAX.into() {
        return Code::tight(quote!(#ty::MAX));
    }
    if ty == Integer::Unsigned(8) && number >= 0x80 {
        return hexadecimal(number);
    }
    let magnitude = proc_macro2::Literal::u128_unsuffixed(number.unsigned_abs());
    if number < 0 { Code::new(Precedence::Prefix, quote!(-#magnitude)) } else { Code::tight(magnitude) }
}

pub(super) fn hexadecimal(number: i128) -> Code {
    Code::tight(format!("{number:#04X}").parse::<TokenStream>().expect("it is a literal"))
}

/// Some value of a type.
pub(crate) fn simplest(ty: &Type, scope: &Scope<'_>) -> TokenStream {
    constant(&scope.system.simplest_constant(ty), ty, scope)
}

pub(super) fn constant(value: &Literal, ty: &Type, scope: &Scope<'_>) -> TokenStream {
    let base = match value.base() {
        Literal::Bool(value) => quote!(#value),
        number if let Some(number) = constant_number(number) => {
            literal(number, Integer::of(ty, scope.system), scope).into_token_stream()
        }
        Literal::Text(text) if text.is_empty() => quote!(String::new()),
        Literal::Text(text) => quote!(String::from(#text)),
        Literal::Variant(id, index) => {
            let TypeKind::Enum(variants) = &scope.system.type_def(*id).kind else { unreachable!("types agree") };
            let ty = scope.ty(&Type::Named(*id));
            let variant = scope.ident(&variants[*index].0);
            quote!(#ty::#variant)
        }
        Literal::List(_) if matches!(scope.system.underlying_type(ty), Type::Set(_)) => quote!(BTreeSet::new()),
        Literal::List(_) => quote!(Vec::new()),
        Literal::Record(_, parts) => {
            let variant = if let Some(Some(Literal::Variant(_, index))) = parts.first() { *index } else { 0 };
            built(ty, variant, scope, |index, field| match &parts[index] {
                None => quote!(None),
                Some(part) => optional_if(field.optional, constant(part, &field.ty, scope)),
            })
        }
        _ => unreachable!("JSON needs the runtime"),
    };
    wrapped(base, ty, scope)
}

pub(super) fn optional_if(is_optional: bool, value: TokenStream) -> TokenStream {
    if is_optional { quote!(Some(#value)) } else { value }
}

/// Puts a value into the newtypes of a type. That of an instant is its milliseconds.
pub(super) fn wrapped(value: TokenStream, ty: &Type, scope: &Scope<'_>) -> TokenStream {
    let inner = match ty {
        Type::Timestamp => value,
        Type::Named(id)
            if let TypeKind::Newtype(base, _) = &scope.system.type_def(*id).kind
                && !scope.system.type_def(*id).is_rust_integer =>
        {
            wrapped(value, base, scope)
        }
        _ => return value,
    };
    let constructor = scope.ty(ty);
    quote!(#constructor(#inner))
}

/// An array, a record, or the variant with an index of an enum with data. `part` gives the value for each index of the record.
pub(super) fn built(
    ty: &Type,
    variant: usize,
    scope: &Scope<'_>,
    mut part: impl FnMut(usize, &Field) -> TokenStream,
) -> TokenStream {
    let Some(TypeKind::Record(fields)) = scope.system.underlying_kind(ty) else { unreachable!("types agree") };
    let path = scope.ty(ty);
    if let Some(variants) = scope.system.variants(ty) {
        let variant = &variants[variant];
        let name = scope.ident(&variant.name);
        let values = variant.indices.clone().zip(&variant.fields).map(|(index, field)| (field, part(index, field)));
        if variant.is_tuple() {
            let values = values.map(|(_, value)| value);
            return quote!(#path::#name(#(#values),*));
        }
        return struct_literal(&quote!(#path::#name), values, scope);
    }

    let values = fields.iter().enumerate().map(|(index, field)| (field, part(index, field)));
    if scope.system.array(ty).is_none() {
        return struct_literal(&path, values, scope);
    }
    let values: Vec<_> = values.map(|(_, value)| value).collect();
    let first = &values[0];
    let first_text = first.to_string();
    if scope.is_copy(ty) && values.iter().all(|value| value.to_string() == first_text) {
        let length = proc_macro2::Literal::usize_unsuffixed(values.len());
        return quote!([#first; #length]);
    }
    quote!([#(#values),*])
}

/// `Path { a: value, b }`, or just the path if there is no field.
pub(crate) fn struct_literal<'f>(
    path: &TokenStream,
    values: impl IntoIterator<Item = (&'f Field, TokenStream)>,
    scope: &Scope<'_>,
) -> TokenStream {
    let initializer = |(field, value): (&Field, TokenStream)| {
        let name = scope.ident(&field.name);
        if name == value.to_string() { value } else { quote!(#name: #value) }
    };
    let fields: Vec<_> = values.into_iter().map(initializer).collect();
    if fields.is_empty() { path.clone() } else { quote!(#path { #(#fields),* }) }
}

/// The name of a field, or its index if it has none.
pub(super) fn member(field: &Field, scope: &Scope<'_>) -> TokenStream {
    match field.name.text.parse() {
        Ok(index) => proc_macro2::Literal::usize_unsuffixed(index).into_token_stream(),
        Err(_) => scope.ident(&field.name).into_token_stream(),
    }
}
