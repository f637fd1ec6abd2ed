//! Names in the expansion: identifiers, types, paths and documentation. Every `expand_` function takes a [`Scope`].

mod added_names;
mod clock;
mod features;
mod modules;
mod ordered_types;
mod rust_names;
mod sealing;

pub(crate) use added_names::AddedNames;
pub(crate) use clock::Now;
pub(crate) use features::Feature;
pub(crate) use selvedge_standalone::docs::{Docs, code, docs, docs_or, list_names};
pub(crate) use selvedge_standalone::ident::could_be_variable;

use ordered_types::ordered_types;
use proc_macro2::{Ident, Span, TokenStream, TokenTree};
use quote::{ToTokens, quote, quote_spanned};
use selvedge_spec::Spans;
use selvedge_spec::ir::Payload;
use selvedge_spec::ir::TypeOrigin;
use selvedge_spec::ir::{Command, Entity, Field, Name, Outcome, SpanId, System, Type, TypeId, TypeKind};
use selvedge_spec::spelling::{pascal, snake};
use selvedge_standalone::ident::identifier;
use std::collections::BTreeSet;

/// The runtime crate.
pub(crate) struct Runtime {
    /// Its path, as the invoking crate names it.
    pub(crate) path: TokenStream,
    /// The greatest of its features that is on.
    pub(crate) greatest_feature: Option<Feature>,
}

/// The declaration, the source locations of its names, and the path to the runtime crate.
pub(crate) struct Scope<'a> {
    pub(crate) system: &'a System,
    pub(crate) names: AddedNames,
    greatest_feature: Option<Feature>,
    krate: CachedTokens,
    private: CachedTokens,
    derives: CachedTokens,
    spans: &'a Spans,
    ordered: BTreeSet<usize>,
    /// Types that repeat the name of another. Only a declaration with errors has any.
    pub(crate) duplicates: BTreeSet<usize>,
}

impl<'a> Scope<'a> {
    pub(crate) fn new(system: &'a System, spans: &'a Spans, runtime: &Runtime) -> Self {
        let krate = &runtime.path;
        let derives = quote!(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq, ::core::hash::Hash);
        Self {
            system,
            names: AddedNames::new(system, system.machine().and(system.entities.first())),
            greatest_feature: runtime.greatest_feature,
            krate: CachedTokens::new(krate.clone()),
            private: CachedTokens::new(quote!(#krate::__private)),
            derives: CachedTokens::new(derives),
            spans,
            ordered: ordered_types(system),
            duplicates: BTreeSet::new(),
        }
    }

    /// The runtime crate, as the invoking crate names it.
    pub(crate) const fn krate(&self) -> &CachedTokens {
        &self.krate
    }

    /// The runtime's module for generated code.
    pub(crate) const fn private(&self) -> &CachedTokens {
        &self.private
    }

    /// The traits that every generated data type derives. [`expand_eq`] adds `Eq`, because a derived one would bring a
    /// hidden method.
    pub(crate) const fn derives(&self) -> &CachedTokens {
        &self.derives
    }

    /// The identifier of a declared name, located at the declaration.
    pub(crate) fn ident(&self, name: &Name) -> Ident {
        self.derived(&name.text, name)
    }

    /// An identifier made from a declared name, located at the declaration.
    pub(crate) fn derived(&self, text: &str, from: &Name) -> Ident {
        identifier(text, self.span(from.at))
    }

    /// The declared name in snake case: a module, variable or method.
    pub(crate) fn snake(&self, name: &Name) -> Ident {
        self.derived(&snake(&name.text), name)
    }

    /// The declared name in Pascal case: the variant of an outcome.
    pub(crate) fn pascal(&self, name: &Name) -> Ident {
        self.derived(&pascal(&name.text), name)
    }

    pub(crate) fn span(&self, at: SpanId) -> Span {
        self.spans.span(at)
    }

    /// The error with which a transition changes the machine.
    pub(crate) fn failure(&self, outcome: &Outcome) -> Option<&'a Payload> {
        self.system.machine()?.failure(outcome).map(|error| &self.system.errors[error.0])
    }

    /// The variant of `Outcome`, such as `RecordCheckRunning`.
    pub(crate) fn outcome_variant(&self, command: &Command, outcome: &Outcome) -> Ident {
        self.derived(&format!("{}{}", command.name, pascal(&outcome.name.text)), &outcome.name)
    }

    /// A type, as named at the root of the expansion.
    pub(crate) fn ty(&self, ty: &Type) -> TokenStream {
        let krate = self.krate();
        let private = self.private();
        match ty {
            Type::Bool => quote!(::core::primitive::bool),
            Type::Int => quote!(::core::primitive::i64),
            Type::String => quote!(#private::String),
            Type::Timestamp => quote!(#krate::Timestamp),
            Type::Json => quote!(#krate::Json),
            Type::List(item) => {
                let item = self.ty(item);
                quote!(#private::Vec<#item>)
            }
            Type::Set(item) => {
                let item = self.ty(item);
                quote!(#private::BTreeSet<#item>)
            }
            Type::Ref(entity) => self.ty(self.system.identity(*entity)),
            Type::Named(_) if let Some((item, length)) = self.system.array(ty) => {
                let item = self.ty(item);
                quote!([#item; #length])
            }
            // The elements of such an array have an error.
            Type::Named(_) if matches!(self.system.origin(ty), Some(TypeOrigin::Array)) => {
                quote!([::core::primitive::bool; 0])
            }
            Type::Named(_) if matches!(self.system.origin(ty), Some(TypeOrigin::Tag)) => {
                quote!(::core::primitive::usize)
            }
            Type::Named(id) if self.system.type_def(*id).is_built_in() => quote!(#krate::Duration),
            Type::Named(id) if self.is_rust_integer(*id) => {
                let ident = self.ident(&self.system.type_def(*id).name);
                quote!(::core::primitive::#ident)
            }
            Type::Named(id) => {
                let ident = self.ident(&self.system.type_def(*id).name);
                quote!(#ident)
            }
        }
    }

    /// The type of a field: an `Option` if the field may be absent.
    pub(crate) fn field_type(&self, field: &Field) -> TokenStream {
        let ty = self.ty(&field.ty);
        if field.optional { quote!(::core::option::Option<#ty>) } else { ty }
    }

    /// True if the generated type implements `Copy`.
    pub(crate) fn is_copy(&self, ty: &Type) -> bool {
        match ty {
            Type::Bool | Type::Int | Type::Timestamp => true,
            Type::String | Type::Json | Type::List(_) | Type::Set(_) => false,
            Type::Ref(entity) => self.is_copy(self.system.identity(*entity)),
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Enum(_) => true,
                TypeKind::Newtype(base, _) => self.is_copy(base),
                TypeKind::Record(fields) if self.system.is_composite(ty) => {
                    fields.iter().all(|field| self.is_copy(&field.ty))
                }
                TypeKind::Record(_) | TypeKind::External(_) => false,
            },
        }
    }

    /// True if the generated type implements `Ord`.
    pub(crate) fn is_ordered(&self, id: TypeId) -> bool {
        self.ordered.contains(&id.0)
    }

    /// The type of an entity's stored rows: `LoomAgentRow`.
    pub(crate) fn row_type(&self, entity: &Entity) -> Ident {
        self.derived(&format!("{}Row", entity.name), &entity.name)
    }

    /// The enum of an entity's states: `LoomAgentState`.
    pub(crate) fn state_enum(&self, entity: &Entity) -> Ident {
        self.derived(&format!("{}State", entity.name), &entity.name)
    }

    /// The enum over an entity's typed rows: `AnyLoomAgent`.
    pub(crate) fn any_type(&self, entity: &Entity) -> Ident {
        self.derived(&format!("Any{}", entity.name), &entity.name)
    }

    /// The field of the store that contains an entity's rows: `rows`, or `rows_order` if there are several entities.
    pub(crate) fn rows_field(&self, entity: &Entity) -> Ident {
        self.store_method("rows", entity)
    }

    /// The store's method for rows of an entity: `get`, or `get_order` if there are several entities.
    pub(crate) fn store_method(&self, verb: &str, entity: &Entity) -> Ident {
        let suffix = if self.has_several_entities() { format!("_{}", snake(&entity.name.text)) } else { String::new() };
        self.derived(&format!("{verb}{suffix}"), &entity.name)
    }
}

/// Tokens that an expansion repeats hundreds of times, such as the path to the runtime.
///
/// Inserting a `TokenStream` calls the compiler each time. Inserting these tokens does not.
pub(crate) struct CachedTokens(Vec<TokenTree>);

impl CachedTokens {
    fn new(tokens: TokenStream) -> Self {
        Self(tokens.into_iter().collect())
    }
}

impl ToTokens for CachedTokens {
    fn to_tokens(&self, tokens: &mut TokenStream) {
        tokens.extend(self.0.iter().cloned());
    }
}

/// `impl Eq`; `generics` are the parameters of the implementation.
pub(crate) fn expand_eq(generics: &TokenStream, ty: &TokenStream) -> TokenStream {
    quote! {
        #[automatically_derived]
        impl #generics ::core::cmp::Eq for #ty {}
    }
}

/// The traits that an ordered type derives in addition.
pub(crate) fn order_derives() -> TokenStream {
    quote!(::core::cmp::PartialOrd, ::core::cmp::Ord)
}

/// A `compile_error!` that the compiler reports at the span.
pub(crate) fn compile_error(span: Span, message: &str) -> TokenStream {
    quote_spanned!(span=> ::core::compile_error! { #message })
}
