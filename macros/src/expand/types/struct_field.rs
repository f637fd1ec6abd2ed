//! A field of a generated struct.

use crate::expand::scope::{Docs, Scope, docs, docs_or};
use proc_macro2::{Ident, Span, TokenStream};
use quote::quote;
use selvedge_spec::ir::Type;
use selvedge_spec::ir::{Entity, Field};

/// A field of a generated struct: its names in Rust and on the wire, its type and its documentation.
pub(crate) struct StructField {
    pub(crate) ident: Ident,
    /// The type; an `Option` if the field may be absent.
    pub(crate) ty: TokenStream,
    /// The type of the value, if it is present.
    pub(super) value_type: TokenStream,
    /// The encoding of that value, if it contains an array.
    pub(super) encoding: Option<TokenStream>,
    pub(crate) optional: bool,
    pub(crate) wire: String,
    pub(crate) docs: Docs,
}

impl StructField {
    /// The field for a declared field.
    pub(crate) fn new(field: &Field, scope: &Scope<'_>) -> Self {
        Self::named(scope.ident(&field.name), field, scope)
    }

    /// The same with another name in Rust.
    pub(super) fn named(ident: Ident, field: &Field, scope: &Scope<'_>) -> Self {
        let absent = if field.optional { "; may be absent" } else { "" };
        Self {
            ident,
            ty: scope.field_type(field),
            value_type: scope.ty(&field.ty),
            encoding: encoding(&field.ty, scope),
            optional: field.optional,
            wire: field.wire.clone(),
            docs: docs_or(&field.docs, &format!("`{}` on the wire{absent}.", field.wire)),
        }
    }

    /// The fields for several declared fields.
    pub(crate) fn list<'f>(fields: impl IntoIterator<Item = &'f Field>, scope: &Scope<'_>) -> Vec<Self> {
        fields.into_iter().map(|field| Self::new(field, scope)).collect()
    }

    /// The field that contains the state of a row.
    pub(crate) fn state(entity: &Entity, scope: &Scope<'_>) -> Self {
        let ty = scope.state_enum(entity);
        Self {
            ident: Ident::new("state", Span::call_site()),
            ty: quote!(#ty),
            value_type: quote!(#ty),
            encoding: None,
            optional: false,
            wire: "state".to_owned(),
            docs: docs("", "The state of the row."),
        }
    }

    /// All fields of a row: the key, the declared fields and the state.
    pub(crate) fn list_of_row(entity: &Entity, scope: &Scope<'_>) -> Vec<Self> {
        let declared = std::iter::once(&entity.key).chain(&entity.fields);
        let mut fields = Self::list(declared, scope);
        fields.push(Self::state(entity, scope));
        fields
    }

    /// The method of the runtime that encodes and decodes the field: `required` or `optional`.
    pub(super) fn wire_method(&self) -> Ident {
        Ident::new(if self.optional { "optional" } else { "required" }, Span::call_site())
    }

    /// The same field with another name on the wire.
    pub(crate) fn renamed_on_wire(mut self, wire: &str) -> Self {
        wire.clone_into(&mut self.wire);
        self
    }
}

/// Returns the encoding of an array, or of a list with arrays.
pub(super) fn encoding(ty: &Type, scope: &Scope<'_>) -> Option<TokenStream> {
    let private = scope.private();
    let inner = match (ty, scope.system.array(ty)) {
        (_, Some((item, _))) => encoding(item, scope).unwrap_or_else(|| quote!(#private::AsItself)),
        (Type::List(item), _) => encoding(item, scope)?,
        _ => return None,
    };
    Some(quote!(#private::AsList<#inner>))
}
