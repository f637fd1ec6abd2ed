//! The declaration with the Rust names and types of its parts.

mod names;
mod paths;

pub(crate) use names::Names;

use crate::ident::identifier;
use proc_macro2::{Ident, Literal, Span, TokenStream, TokenTree};
use quote::{ToTokens, quote};
use selvedge_spec::Spans;
use selvedge_spec::ir::{
    Command, CommandId, Entity, Field, FieldId, Machine, Name, Outcome, Payload, Slice, Slot, Standalone, StateId,
    System, Type, TypeDef, TypeKind, TypeOrigin,
};

pub(crate) struct Scope<'a> {
    pub(crate) system: &'a System,
    pub(crate) machine: &'a Machine,
    pub(crate) entity: &'a Entity,
    pub(crate) names: Names,
    spans: &'a Spans,
    /// True if the code is for a comparison with the interpreter. It then names nothing of the author's program: owned and
    /// borrowed values have stand-ins, and the results of Rust functions are parameters.
    pub(crate) is_probe: bool,
}

impl<'a> Scope<'a> {
    pub(crate) fn new(system: &'a System, spans: &'a Spans) -> Self {
        let machine = system.machine().expect("only a machine stands alone");
        Self { system, machine, entity: &system.entities[0], names: Names::new(system), spans, is_probe: false }
    }

    /// Returns false if the machine only changes in place.
    pub(crate) fn is_typed(&self) -> bool {
        self.machine.standalone != Some(Standalone::Untyped)
    }

    /// The identifier of a field, a variant or a method, located at its declaration.
    pub(crate) fn ident(&self, name: &Name) -> Ident {
        identifier(&name.text, self.spans.span(name.at))
    }

    /// The identifier of a declared type, of a state, or of the machine.
    pub(crate) fn type_ident(&self, name: &Name) -> Ident {
        identifier(self.names.of_type(&name.text), self.spans.span(name.at))
    }

    /// The variable for an input.
    pub(crate) fn variable(&self, input: &Field) -> Ident {
        identifier(&self.names.of_input(&input.name.text), Span::call_site())
    }

    /// The type of a value. A borrowed one has the lifetime `'a`.
    pub(crate) fn ty(&self, ty: &Type) -> TokenStream {
        match ty {
            Type::Bool => quote!(bool),
            Type::Int => quote!(i64),
            Type::String => quote!(String),
            Type::Timestamp => self.names.timestamp.to_token_stream(),
            Type::List(item) => {
                let item = self.ty(item);
                quote!(Vec<#item>)
            }
            Type::Set(item) => {
                let item = self.ty(item);
                quote!(BTreeSet<#item>)
            }
            Type::Named(_) if let Some((item, length)) = self.system.array(ty) => {
                let item = self.ty(item);
                let length = Literal::usize_unsuffixed(length);
                quote!([#item; #length])
            }
            Type::Named(id) => self.named_type(self.system.type_def(*id)),
            Type::Json | Type::Ref(_) => unreachable!("these need the runtime"),
        }
    }

    fn named_type(&self, def: &TypeDef) -> TokenStream {
        match (&def.origin, &def.kind) {
            (TypeOrigin::Owned | TypeOrigin::Parameter, _) if self.is_probe => quote!(probe::Owned),
            (TypeOrigin::Borrowed(_) | TypeOrigin::Part(_), _) if self.is_probe => quote!(probe::Borrowed<'a>),
            (TypeOrigin::Borrowed(Slice::Bytes) | TypeOrigin::Part(Slice::Bytes), _) => quote!(&'a [u8]),
            (TypeOrigin::Borrowed(Slice::Text) | TypeOrigin::Part(Slice::Text), _) => quote!(&'a str),
            (TypeOrigin::Owned, TypeKind::External(path)) => {
                self.rust_path(&Name { text: path.clone(), at: def.name.at })
            }
            _ if def.is_built_in() => self.names.duration.to_token_stream(),
            _ => self.type_ident(&def.name).into_token_stream(),
        }
    }

    pub(crate) fn field_type(&self, field: &Field) -> TokenStream {
        let ty = self.ty(&field.ty);
        if field.optional { quote!(Option<#ty>) } else { ty }
    }

    /// A path or a type that the author has written.
    pub(crate) fn rust_path(&self, path: &Name) -> TokenStream {
        let tokens = path.text.parse().expect("the parser has read these tokens");
        let parameters: Vec<_> = self.parameters().collect();
        let locate = |mut token: TokenTree| {
            token.set_span(self.spans.span(path.at));
            token
        };
        paths::seen_from_module(tokens, &parameters).into_iter().map(locate).collect()
    }

    pub(crate) fn is_copy(&self, ty: &Type) -> bool {
        match ty {
            Type::Bool | Type::Int | Type::Timestamp => true,
            Type::String | Type::Json | Type::List(_) | Type::Set(_) | Type::Ref(_) => false,
            Type::Named(_) if self.system.slice(ty).is_some() => true,
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Enum(_) => true,
                TypeKind::Newtype(base, _) => self.is_copy(base),
                TypeKind::Record(fields) => fields.iter().all(|field| self.is_copy(&field.ty)),
                TypeKind::External(_) => false,
            },
        }
    }

    fn parameters(&self) -> impl Iterator<Item = Ident> {
        let is_parameter = |def: &&TypeDef| matches!(def.origin, TypeOrigin::Parameter) && !self.is_probe;
        self.system.types.iter().filter(is_parameter).map(|def| self.type_ident(&def.name))
    }

    /// Lists the machine's type parameters that occur in some tokens, in declared order.
    pub(crate) fn parameters_in(&self, tokens: &TokenStream) -> Vec<Ident> {
        self.parameters().filter(|parameter| mentions(tokens, parameter)).collect()
    }

    /// Does the same for the types of some fields.
    pub(crate) fn parameters_of<'f>(&self, fields: impl IntoIterator<Item = &'f Field>) -> Vec<Ident> {
        let owned = fields.into_iter().filter(|field| self.system.is_owned(&field.ty));
        self.parameters_in(&owned.map(|field| self.ty(&field.ty)).collect())
    }

    /// The fields that every state has, with the key if one is declared.
    pub(crate) fn shared_fields(&self) -> Vec<(Slot, &'a Field)> {
        let key = if self.machine.declares_key { Some((Slot::Key, &self.entity.key)) } else { None };
        let ids = (0..self.entity.fields.len()).map(FieldId).filter(|id| !self.machine.owners.contains_key(id));
        key.into_iter().chain(ids.map(|id| (Slot::Field(id), self.entity.field(id)))).collect()
    }

    pub(crate) fn fields_of(&self, state: StateId) -> Vec<FieldId> {
        self.machine.owners.keys().copied().filter(|id| self.machine.is_field_of(state, *id)).collect()
    }

    /// A field as its author has declared it. In the checked declaration, each field of a state is optional.
    pub(crate) fn declared(&self, id: FieldId) -> Field {
        let field = self.entity.field(id);
        Field { optional: field.optional && !self.machine.state_fields.contains(&id), ..field.clone() }
    }

    /// The fields that are declared in some state.
    pub(crate) fn state_fields(&self) -> impl Iterator<Item = &'a Field> {
        self.machine.owners.keys().map(|id| self.entity.field(*id))
    }

    /// The transitions, one command for each name.
    pub(crate) fn transitions(&self) -> impl Iterator<Item = (CommandId, &'a Command)> + use<'a> {
        self.system.commands.iter().enumerate().skip(1).map(|(index, command)| (CommandId(index), command))
    }

    /// The declared events, without those that stand for errors.
    pub(crate) fn events(&self) -> impl Iterator<Item = (usize, &'a Payload)> {
        let is_declared = |(index, _): &(usize, _)| self.machine.failures.iter().all(|(event, _)| event.0 != *index);
        self.system.events.iter().enumerate().filter(is_declared)
    }

    /// The declared errors, without the last, which the translation has added.
    pub(crate) fn errors(&self) -> &'a [Payload] {
        &self.system.errors[..self.system.errors.len() - 1]
    }

    /// Returns true for a transition whose method returns `Ok`.
    pub(crate) fn succeeds(&self, outcome: &Outcome) -> bool {
        !outcome.is_rejection() && !outcome.role.is_implicit() && self.machine.failure(outcome).is_none()
    }

    /// `pub`, unless the machine is sealed and the item is not marked.
    pub(crate) fn visibility(&self, is_marked: bool) -> TokenStream {
        if is_marked || self.machine.seal.is_none() { quote!(pub) } else { quote!(pub(crate)) }
    }

    pub(crate) fn is_marked(&self, slot: Slot) -> bool {
        self.machine.seal.as_ref().is_some_and(|seal| seal.public_fields.contains(&slot))
    }
}

/// `<A, B>`, or nothing for an empty list.
pub(crate) fn angled<T: ToTokens>(arguments: &[T]) -> TokenStream {
    if arguments.is_empty() { quote!() } else { quote!(<#(#arguments),*>) }
}

/// Returns true if an identifier occurs in some tokens.
pub(crate) fn mentions(tokens: &TokenStream, name: &Ident) -> bool {
    tokens.clone().into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == *name,
        TokenTree::Group(group) => mentions(&group.stream(), name),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}
