//! Constants of the declaration as Rust expressions, and the types that newtypes wrap.

use crate::expand::scope::{Scope, could_be_variable};
use proc_macro2::{Literal as Token, TokenStream};
use quote::quote;
use selvedge_spec::ir::TypeOrigin;
use selvedge_spec::ir::{Literal, Type, TypeId, TypeKind};

/// A constant as a value of its declared type.
pub(crate) fn expand_constant(literal: &Literal, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    match literal {
        Literal::Bool(value) => quote!(#value),
        Literal::Int(value) => {
            let token = Token::i128_unsuffixed(*value);
            quote!(#token)
        }
        Literal::Text(text) => quote!(#private::text(#text)),
        Literal::Timestamp(text) => quote!(#private::timestamp(#text)),
        Literal::Variant(id, index) if matches!(scope.system.type_def(*id).origin, TypeOrigin::Tag) => quote!(#index),
        Literal::Variant(id, index) => {
            let def = scope.system.type_def(*id);
            let TypeKind::Enum(variants) = &def.kind else { unreachable!("types agree") };
            let ident = scope.ident(&def.name);
            let variant = scope.ident(&variants[*index].0);
            quote!(#ident::#variant)
        }
        // This form is allowed in a `const fn`.
        Literal::Newtype(id, inner) if scope.is_rust_integer(*id) && scope.is_sealed() => {
            let ty = scope.ty(&Type::Named(*id));
            let value = expand_constant(inner, scope);
            quote!(::core::convert::identity::<#ty>(#value))
        }
        Literal::Newtype(id, inner) => expand_wrapping(*id, &expand_constant(inner, scope), scope),
        Literal::List(items) if items.is_empty() => quote!(::core::default::Default::default()),
        Literal::Record(..) | Literal::List(_) | Literal::Json(_) => unreachable!("only bounds contain them"),
    }
}

/// A constant as an operand of a comparison: newtypes are unwrapped, and a string is a `str`. `root` is the prefix of
/// paths to the root.
pub(super) fn expand_compared_constant(literal: &Literal, root: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    match literal {
        Literal::Newtype(_, inner) => expand_compared_constant(inner, root, scope),
        Literal::Text(text) => quote!(#text),
        Literal::Variant(id, index) if matches!(scope.system.type_def(*id).origin, TypeOrigin::Tag) => quote!(#index),
        Literal::Variant(..) => {
            let variant = expand_constant(literal, scope);
            quote!(#root #variant)
        }
        other => expand_constant(other, scope),
    }
}

/// Wraps a value in a newtype.
pub(super) fn expand_wrapping(id: TypeId, value: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let def = scope.system.type_def(id);
    let private = scope.private();
    let ident = scope.ident(&def.name);
    if scope.is_rust_integer(id) {
        return quote!(<::core::primitive::#ident as #private::Integer>::from_int(#value));
    }
    if def.is_built_in() {
        return quote!(#private::time::duration(#value));
    }
    // The constructor of such a type is not in scope.
    if could_be_variable(&ident) { quote!({ #ident { 0: #value } }) } else { quote!(#ident(#value)) }
}

/// The tokens after a value of a newtype that unwrap it.
pub(super) fn expand_unwrapping(id: TypeId, scope: &Scope<'_>) -> TokenStream {
    if scope.is_rust_integer(id) {
        return quote!(.to_int());
    }
    if scope.system.type_def(id).is_built_in() { quote!(.as_millis()) } else { quote!(.0) }
}

/// The type that a newtype wraps.
pub(super) fn wrapped_type(id: TypeId, scope: &Scope<'_>) -> Type {
    let TypeKind::Newtype(wrapped, _) = &scope.system.type_def(id).kind else { unreachable!("types agree") };
    wrapped.clone()
}

/// The type of a value: a reference to an entity has the type of the entity's key.
pub(super) fn value_type(ty: Type, scope: &Scope<'_>) -> Type {
    if let Type::Ref(entity) = ty { scope.system.identity(entity).clone() } else { ty }
}
