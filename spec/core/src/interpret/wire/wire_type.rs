//! The JSON type of a declared type. Newtypes and references have that of their base type or key.

use crate::ir::{Field, IntRange, Limit, Name, State, System, Type, TypeKind};

#[derive(Clone, Copy)]
pub(super) enum WireType<'a> {
    Bool,
    Int(Option<IntRange>),
    Text(Option<IntRange>),
    Instant,
    /// Any JSON value.
    Any,
    Variant(&'a [(Name, String)]),
    State(&'a [State]),
    Record(&'a [Field]),
    Array(&'a Type, usize),
    /// An enum with data.
    Data(&'a Type),
    List(&'a Type),
    Set(&'a Type),
}

impl<'a> WireType<'a> {
    pub(super) fn new(system: &'a System, ty: &'a Type) -> Self {
        match ty {
            Type::Bool => Self::Bool,
            Type::Int => Self::Int(None),
            Type::String => Self::Text(None),
            Type::Timestamp => Self::Instant,
            Type::Json => Self::Any,
            Type::List(item) => Self::List(item),
            Type::Set(item) => Self::Set(item),
            Type::Ref(entity) => Self::new(system, system.identity(*entity)),
            Type::Named(_) if let Some((item, length)) = system.array(ty) => Self::Array(item, length),
            Type::Named(_) if system.is_composite(ty) => Self::Data(ty),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => Self::Int(Some(*range)),
                TypeKind::Newtype(Type::String, Limit::None | Limit::Length(_)) => Self::Text(system.text_length(ty)),
                TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => Self::new(system, base),
                TypeKind::Enum(variants) => Self::Variant(variants),
                TypeKind::Record(fields) => Self::Record(fields),
                TypeKind::External(_) => Self::Any,
            },
        }
    }

    /// The error for a value of another JSON type.
    pub(super) fn words(self) -> String {
        match self {
            Self::Bool => "`true` or `false` is expected".to_owned(),
            Self::Int(_) => "an integer is expected".to_owned(),
            Self::Text(_) => "a text is expected".to_owned(),
            Self::Instant => "an instant in RFC 3339 is expected".to_owned(),
            Self::Any => "a JSON value is expected".to_owned(),
            Self::Variant(variants) => one_of(variants.iter().map(|(name, _)| name.as_str())),
            Self::State(states) => one_of(states.iter().map(|state| state.wire.as_str())),
            Self::Record(_) => "an object is expected".to_owned(),
            Self::Array(_, length) => format!("a list of {length} elements is expected"),
            Self::Data(_) => "the name of a variant, or an object with it as its only key, is expected".to_owned(),
            Self::List(_) | Self::Set(_) => "a list is expected".to_owned(),
        }
    }

    /// The index of the variant or state with this name.
    pub(super) fn position(self, text: &str) -> Option<usize> {
        match self {
            Self::Variant(variants) => variants.iter().position(|(name, _)| name.text == text),
            Self::State(states) => states.iter().position(|state| state.wire == text),
            _ => None,
        }
    }
}

fn one_of<'a>(names: impl Iterator<Item = &'a str>) -> String {
    format!("one of {} is expected", names.collect::<Vec<_>>().join(", "))
}
