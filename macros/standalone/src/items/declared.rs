//! The declared enums, records, newtypes and constants.

use super::messages::are_events_public;
use super::{DERIVED, derive, field_definition, variant_fields};
use crate::docs::docs;
use crate::scope::Scope;
use proc_macro2::{Literal, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{
    Field, FieldId, IntRange, IntegerConstant, Limit, Slot, Type, TypeDef, TypeId, TypeKind, TypeOrigin, Variant,
};

pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let system = scope.system;
    let public = public_types(scope);
    let mut items = Vec::new();
    for (index, def) in system.types.iter().enumerate() {
        let ty = Type::Named(TypeId(index));
        if is_defined(&ty, scope) {
            items.push(definition(&ty, def, &scope.visibility(public.contains(&&ty) || def.is_public), scope));
        }
    }
    items
}

/// Lists the constants. Their values can depend on the width of a `usize`.
pub(crate) fn constants(scope: &Scope<'_>) -> Vec<TokenStream> {
    let visibility = scope.visibility(false);
    let definition = |(constant, name): (&IntegerConstant, _)| {
        let docs = docs(&constant.docs, "");
        let ty = format_ident!("{}", constant.ty.text);
        let value = Literal::i128_unsuffixed(constant.value);
        quote!(#docs #visibility const #name: #ty = #value;)
    };
    scope.machine.constants.iter().zip(&scope.names.constants).map(definition).collect()
}

/// Returns true if the module has a definition of a named type.
pub(crate) fn is_defined(ty: &Type, scope: &Scope<'_>) -> bool {
    let Type::Named(id) = ty else { return false };
    let def = scope.system.type_def(*id);
    let has_name = matches!(def.origin, TypeOrigin::Declared | TypeOrigin::Enum(_)) && !def.is_rust_integer;
    has_name && (!def.is_built_in() || used_types(scope).contains(&ty))
}

/// Lists the types that some field or input contains.
pub(super) fn used_types<'a>(scope: &Scope<'a>) -> Vec<&'a Type> {
    let system = scope.system;
    let mut fields: Vec<_> = scope.entity.fields.iter().chain([&scope.entity.key]).collect();
    fields.extend(system.commands.iter().flat_map(|command| &command.inputs));
    fields.extend(system.events.iter().chain(&system.errors).flat_map(|payload| &payload.fields));
    fields.extend(scope.machine.calls.iter().flat_map(|call| &call.arguments).map(|argument| &argument.parameter));
    let mut types = Vec::new();
    for def in &system.types {
        match &def.kind {
            TypeKind::Record(own) => fields.extend(own),
            TypeKind::Newtype(base, _) => types.push(base),
            TypeKind::Enum(_) | TypeKind::External(_) => {}
        }
    }
    types.extend(fields.into_iter().flat_map(|field| system.contained_types(&field.ty)));
    types
}

/// Lists the types that the public parts of a sealed machine name.
fn public_types<'a>(scope: &Scope<'a>) -> Vec<&'a Type> {
    let system = scope.system;
    let is_marked = |(index, _): &(usize, &Field)| scope.is_marked(Slot::Field(FieldId(*index)));
    let mut fields: Vec<_> = scope.entity.fields.iter().enumerate().filter(is_marked).map(|(_, field)| field).collect();
    if scope.is_marked(Slot::Key) {
        fields.push(&scope.entity.key);
    }
    fields.extend(system.commands.iter().filter(|command| command.is_public).flat_map(|command| &command.inputs));
    fields.extend(system.errors.iter().flat_map(|error| &error.fields));
    if are_events_public(scope) {
        fields.extend(system.events.iter().flat_map(|event| &event.fields));
    }
    for def in system.types.iter().filter(|def| def.is_public) {
        if let TypeKind::Record(own) = &def.kind {
            fields.extend(own);
        }
    }
    fields.into_iter().flat_map(|field| system.contained_types(&field.ty)).collect()
}

fn definition(ty: &Type, def: &TypeDef, visibility: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let name = scope.ty(ty);
    let copy: &[&str] = if scope.is_copy(ty) { &["Copy"] } else { &[] };
    let derives = derive(&[&DERIVED[..], copy, &["PartialOrd", "Ord"]].concat(), &def.derives, scope);
    let declared_docs = docs(&def.docs, "");
    let head = quote!(#declared_docs #derives #visibility);
    match &def.kind {
        _ if let Some(variants) = scope.system.variants(ty) => {
            let variants = variants.iter().map(|it| variant(it, scope));
            quote!(#head enum #name { #(#variants),* })
        }
        TypeKind::Enum(variants) => {
            let names = variants.iter().map(|(name, _)| scope.ident(name));
            let variant_docs = variants.iter().map(|(_, text)| docs(text, ""));
            quote!(#head enum #name { #(#variant_docs #names),* })
        }
        TypeKind::Record(fields) => {
            let fields = fields.iter().map(|field| field_definition(field, &quote!(pub), scope));
            quote!(#head struct #name { #(#fields),* })
        }
        TypeKind::Newtype(base, Limit::None) => {
            let base = scope.ty(base);
            quote!(#head struct #name(pub #base);)
        }
        TypeKind::Newtype(base, limit) => {
            let base = scope.ty(base);
            let methods = methods(*limit);
            quote!(#head struct #name(#base); impl #name { #methods })
        }
        TypeKind::External(_) => unreachable!("JSON needs the runtime"),
    }
}

fn variant(variant: &Variant, scope: &Scope<'_>) -> TokenStream {
    let docs = docs(&variant.docs, "");
    let name = scope.ident(&variant.name);
    let types = variant.fields.iter().map(|field| scope.field_type(field));
    let fields = if variant.is_tuple() { quote!((#(#types),*)) } else { variant_fields(&variant.fields, scope) };
    quote!(#docs #name #fields)
}

/// The methods of a newtype with a limit, whose field is private.
fn methods(limit: Limit) -> TokenStream {
    let pattern = |IntRange { low, high }| {
        let [low, high] = [low, high].map(Literal::i128_unsuffixed);
        quote!(#low..=#high)
    };
    let (range, new, get) = match limit {
        Limit::Range(range) => (range, quote!(new), quote!(get)),
        Limit::Duration(range) => (range, quote!(from_millis), quote!(as_millis)),
        Limit::Length(length) => {
            let docs = docs("", &format!("Returns `None` unless it has {} to {} characters.", length.low, length.high));
            let pattern = pattern(length);
            return quote! {
                #docs
                pub fn new(value: String) -> Option<Self> {
                    if matches!(value.chars().count(), #pattern) { Some(Self(value)) } else { None }
                }
                pub fn as_str(&self) -> &str { &self.0 }
            };
        }
        Limit::None => return quote!(),
    };
    let docs = docs("", &format!("Returns `None` unless it is from {} to {}.", range.low, range.high));
    let pattern = pattern(range);
    quote! {
        #docs
        pub const fn #new(value: i64) -> Option<Self> { if matches!(value, #pattern) { Some(Self(value)) } else { None } }
        pub const fn #get(self) -> i64 { self.0 }
    }
}
