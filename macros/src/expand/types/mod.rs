//! Data types: declared types, the inputs of commands, events and errors.

pub(crate) mod actors;

pub(crate) mod data_enum;
pub(crate) mod payloads;
mod ranged_int;
pub(crate) mod rust_type;
pub(crate) mod struct_field;
pub(crate) mod tuple_struct;
pub(crate) mod wire_form;

use crate::expand::scope::{Docs, Scope, docs, docs_or, order_derives};
use proc_macro2::{Ident, Literal, TokenStream};
use quote::{ToTokens, quote};
use selvedge_spec::ir::TypeOrigin;
use selvedge_spec::ir::{Field, IntRange, Limit, Name, Type, TypeDef, TypeId, TypeKind};
use struct_field::StructField;
use tuple_struct::{FieldAccess, expand_tuple_struct};

/// Expands every declared type.
pub(crate) fn expand_types(scope: &Scope<'_>) -> TokenStream {
    let types = scope.system.types.iter().enumerate().map(|(index, def)| (TypeId(index), def));
    types.filter(|(id, _)| !scope.duplicates.contains(&id.0)).map(|(id, def)| expand_type(id, def, scope)).collect()
}

fn expand_type(id: TypeId, def: &TypeDef, scope: &Scope<'_>) -> TokenStream {
    match &def.kind {
        _ if def.is_built_in() || def.states_of.is_some() || scope.is_rust_integer(id) => TokenStream::new(),
        _ if matches!(def.origin, TypeOrigin::Array | TypeOrigin::Tag) => TokenStream::new(),
        _ if matches!(def.origin, TypeOrigin::Enum(_)) => data_enum::expand_data_enum(id, def, scope),
        _ if let Some(rust) = &def.rust => rust_type::expand_wrapper(def, rust, scope),
        TypeKind::Newtype(_, Limit::Length(length)) => expand_limited_text(id, def, *length, scope),
        TypeKind::Newtype(_, Limit::Duration(range)) => ranged_int::expand_ranged_duration(def, *range, scope),
        TypeKind::Newtype(base, Limit::None) => expand_newtype(id, def, base, scope),
        TypeKind::Newtype(_, Limit::Range(range)) => ranged_int::expand_ranged_int(id, def, *range, scope),
        TypeKind::Enum(variants) => expand_enum(def, variants, scope),
        TypeKind::Record(fields) => expand_record(id, def, fields, scope),
        TypeKind::External(path) => expand_external_type(def, path, scope),
    }
}

/// `pub struct ResourceName(String)` with `new`, `into_inner`, and `as_str` or `get`.
///
/// Every value is valid, so the module that calls the macro may use the field.
fn expand_newtype(id: TypeId, def: &TypeDef, base: &Type, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&def.name);
    let ty = scope.ty(base);
    let docs = docs_or(&def.docs, &format!("The declared newtype `{}`.", def.name));
    let derives = scope.derives();
    let copy = scope.is_copy(base).then(|| quote!(::core::marker::Copy,));
    let order = scope.is_ordered(id).then(order_derives);
    let methods = expand_newtype_methods(base, &ty, scope);
    let display = has_display(base, scope).then(|| expand_newtype_display(&ident));
    let wire_form = wire_form::expand_newtype_form(&ident, &ty, scope);
    let declared = scope.declared_derives(&def.derives, scope.is_copy(base), scope.is_ordered(id));
    let attributes = quote!(#docs #[derive(#derives, #copy #order)] #declared);
    let item = expand_tuple_struct(&attributes, &ident, FieldAccess::Caller, &ty);
    quote! {
        #item

        impl #ident { #methods }

        #display
        #wire_form
    }
}

/// `pub struct Title(String)`, whose values always have one of these lengths.
fn expand_limited_text(id: TypeId, def: &TypeDef, length: IntRange, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&def.name);
    let ty = scope.ty(&Type::String);
    let docs = docs(&def.docs, &format!("A text of {} to {} characters.", length.low, length.high));
    let derives = scope.derives();
    let order = scope.is_ordered(id).then(order_derives);
    let display = expand_newtype_display(&ident);
    let [low, high] = [length.low, length.high].map(Literal::i128_unsuffixed);
    let item = expand_tuple_struct(&quote!(#docs #[derive(#derives, #order)]), &ident, FieldAccess::Expansion, &ty);
    let form = wire_form::expand_methods_and_form(&quote!(limited_text), &ident, &quote!((#ty), #low, #high), scope);

    quote! {
        #item

        #display
        #form
    }
}

fn expand_newtype_display(ident: &Ident) -> TokenStream {
    quote! {
        #[automatically_derived]
        impl ::core::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                ::core::fmt::Display::fmt(&self.0, f)
            }
        }
    }
}

fn expand_newtype_methods(base: &Type, ty: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let new_and_get = if *base == Type::String {
        quote! {
            /// Wraps a string.
            #[must_use]
            pub fn new(value: impl ::core::convert::Into<#ty>) -> Self {
                Self(::core::convert::Into::into(value))
            }

            /// Borrows the string.
            #[must_use]
            pub fn as_str(&self) -> &::core::primitive::str {
                self.0.as_str()
            }
        }
    } else {
        let is_copy = scope.is_copy(base);
        let return_type = if is_copy { quote!(#ty) } else { quote!(&#ty) };
        let value = if is_copy { quote!(self.0) } else { quote!(&self.0) };
        quote! {
            /// Wraps a value.
            #[must_use]
            pub const fn new(value: #ty) -> Self {
                Self(value)
            }

            /// Returns the value.
            #[must_use]
            pub const fn get(&self) -> #return_type {
                #value
            }
        }
    };
    quote! {
        #new_and_get

        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> #ty {
            self.0
        }
    }
}

/// True if the generated type implements `Display`.
fn has_display(ty: &Type, scope: &Scope<'_>) -> bool {
    match ty {
        Type::List(_) | Type::Set(_) => false,
        Type::Ref(entity) => has_display(scope.system.identity(*entity), scope),
        Type::Named(id) => match &scope.system.type_def(*id).kind {
            TypeKind::Newtype(base, _) => has_display(base, scope),
            TypeKind::Enum(_) => true,
            TypeKind::Record(_) | TypeKind::External(_) => false,
        },
        _ => true,
    }
}

fn expand_enum(def: &TypeDef, variants: &[(Name, String)], scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&def.name);
    let docs = docs_or(&def.docs, &format!("The declared enum `{}`.", def.name));
    let variants = variants.iter().map(|(name, docs)| (scope.ident(name), name.text.as_str(), docs.as_str()));
    let derives = scope.declared_derives(&def.derives, true, true);
    expand_unit_enum(&ident, &docs, &derives, variants.collect::<Vec<_>>().as_slice(), scope)
}

/// An enum without data, whose variants are their names on the wire. Each variant comes with its name and
/// documentation.
pub(crate) fn expand_unit_enum(
    ident: &Ident,
    docs: &Docs,
    declared_derives: &TokenStream,
    variants: &[(Ident, &str, &str)],
    scope: &Scope<'_>,
) -> TokenStream {
    let derives = scope.derives();
    let order = order_derives();
    let idents: Vec<_> = variants.iter().map(|(ident, ..)| ident).collect();
    let names = variants.iter().map(|(_, name, _)| name);
    let form = wire_form::expand_methods_and_form(&quote!(unit_enum), ident, &quote!({ #(#idents #names,)* }), scope);
    let variant_docs = variants.iter().map(|(_, name, docs)| docs_or(docs, &format!("`{name}`")));
    quote! {
        #docs
        #[derive(#derives, ::core::marker::Copy, #order)]
        #declared_derives
        pub enum #ident { #(#variant_docs #idents,)* }

        #form
    }
}

fn expand_record(id: TypeId, def: &TypeDef, fields: &[Field], scope: &Scope<'_>) -> TokenStream {
    let order = scope.is_ordered(id).then(|| {
        let order = order_derives();
        quote!(#[derive(#order)])
    });
    let docs = docs_or(&def.docs, &format!("The declared record `{}`.", def.name));
    let ident = scope.ident(&def.name);
    let declared = scope.declared_derives(&def.derives, false, scope.is_ordered(id));
    expand_struct(&ident, &quote!(#docs #order #declared), &StructField::list(fields, scope), scope)
}

/// A struct with public fields: a record, an input, an event, an error, or a row of a view.
pub(crate) fn expand_struct(
    ident: &Ident,
    attributes: &impl ToTokens,
    fields: &[StructField],
    scope: &Scope<'_>,
) -> TokenStream {
    let derives = scope.derives();
    let members: TokenStream =
        fields.iter().map(|StructField { ident, ty, docs, .. }| quote!(#docs pub #ident: #ty,)).collect();
    let wire_form = wire_form::expand_record_form(ident, fields, scope);
    quote! {
        #attributes
        #[derive(#derives)]
        pub struct #ident { #members }

        #wire_form
    }
}

/// `pub struct AgentSpec(pub Json)`: a type that another context declares.
fn expand_external_type(def: &TypeDef, path: &str, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let ident = scope.ident(&def.name);
    let derives = scope.derives();
    let docs = docs(&def.docs, &format!("`{path}` of another context, as any JSON value."));
    let wire_form = wire_form::expand_newtype_form(&ident, &scope.ty(&Type::Json), scope);
    let item =
        expand_tuple_struct(&quote!(#docs #[derive(#derives)]), &ident, FieldAccess::Public, &quote!(#krate::Json));
    quote!(#item #wire_form)
}
