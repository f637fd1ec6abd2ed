//! The Cargo features of the runtime: which of them are on, and which a declaration needs.

use super::{Scope, compile_error};
use proc_macro2::TokenStream;
use selvedge_spec::ir::{Field, Name, System, Type, TypeDef, TypeKind};

/// A feature of the runtime on which an expansion depends. Each includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Feature {
    Alloc,
    Serde,
    Json,
    Store,
}

impl Feature {
    const fn name(self) -> &'static str {
        match self {
            Self::Alloc => "alloc",
            Self::Serde => "serde",
            Self::Json => "json",
            Self::Store => "store",
        }
    }
}

/// An item of a declaration that cannot be expanded without a feature.
struct Need<'a> {
    item: &'a Name,
    feature: Feature,
    /// Completes "because it ...".
    reason: &'static str,
}

impl Scope<'_> {
    pub(crate) fn has(&self, feature: Feature) -> bool {
        self.greatest_feature >= Some(feature)
    }

    /// The error for a declaration that needs a feature that is off. It names the greatest, so one edit is enough.
    pub(crate) fn missing_feature(&self) -> Option<TokenStream> {
        let missing = needs(self.system).into_iter().filter(|need| !self.has(need.feature));
        let Need { item, feature, reason } = missing.rev().max_by_key(|need| need.feature)?;

        let feature = feature.name();
        let message = format!(
            "`{item}` needs the feature `{feature}` of `selvedge`, because it {reason}\n\
             help: add `features = [\"{feature}\"]` to that dependency in Cargo.toml"
        );
        Some(compile_error(self.span(item.at), &message))
    }
}

fn needs(system: &System) -> Vec<Need<'_>> {
    let Some(machine) = system.machine() else {
        return vec![Need { item: &system.name, feature: Feature::Store, reason: "is a `context`" }];
    };

    let mut needs = Vec::new();
    if machine.seal.as_ref().is_some_and(|seal| seal.has_wire_form) {
        let item = &system.entities[0].name;
        needs.push(Need { item, feature: Feature::Serde, reason: "is `#[sealed(serde)]`" });
    }
    needs.extend(system.views.iter().map(|view| Need {
        item: &view.name,
        feature: Feature::Store,
        reason: "is a view",
    }));
    needs.extend(system.types.iter().filter_map(need_of_definition));
    needs.extend(fields(system).into_iter().filter_map(|field| need_of_type(&field.name, &field.ty)));
    needs
}

/// Lists the fields of all records, rows, inputs, events and errors.
fn fields(system: &System) -> Vec<&Field> {
    let mut fields = Vec::new();
    for def in &system.types {
        if let TypeKind::Record(own) = &def.kind {
            fields.extend(own);
        }
    }
    fields.extend(system.entities.iter().flat_map(|entity| &entity.fields));
    fields.extend(system.commands.iter().flat_map(|command| &command.inputs));
    fields.extend(system.events.iter().chain(&system.errors).flat_map(|payload| &payload.fields));
    fields
}

fn need_of_definition(def: &TypeDef) -> Option<Need<'_>> {
    let item = &def.name;
    match &def.kind {
        _ if def.rust.is_some() => Some(Need { item, feature: Feature::Json, reason: "is a Rust type" }),
        TypeKind::External(_) => need_of_type(item, &Type::Json),
        TypeKind::Newtype(base, _) => need_of_type(item, base),
        TypeKind::Enum(_) | TypeKind::Record(_) => None,
    }
}

/// What an item needs for its type. A named type has its needs where it is defined.
fn need_of_type<'a>(item: &'a Name, ty: &Type) -> Option<Need<'a>> {
    match ty {
        Type::Bool | Type::Int | Type::Timestamp | Type::Ref(_) | Type::Named(_) => None,
        Type::String => Some(Need { item, feature: Feature::Alloc, reason: "holds text" }),
        Type::Json => Some(Need { item, feature: Feature::Json, reason: "holds JSON" }),
        Type::List(element) | Type::Set(element) => {
            need_of_type(item, element).or(Some(Need { item, feature: Feature::Alloc, reason: "is a list or a set" }))
        }
    }
}
