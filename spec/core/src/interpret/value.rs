//! Values, rows and inputs.

use crate::ir::{Command, IntRange, Literal, Slot, StateId, System, Type, TypeKind, with_built_key};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::sync::Arc;

/// A value of a declared type. A newtype is represented by its base value, a state by its variant.
///
/// Cloning is cheap, because strings, records and lists are shared. Values of one type are totally ordered; the order
/// between types has no meaning.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    /// A Boolean.
    Bool(bool),
    /// An integer.
    Int(i128),
    /// A string.
    Text(Arc<str>),
    /// An instant. Its text would sort incorrectly: `00:00:00.5Z` comes before `00:00:00Z`.
    Timestamp(jiff::Timestamp),
    /// Any JSON value, as canonical text: without white space, and with the keys of every object sorted.
    Json(Arc<str>),
    /// A variant of an enum, by index.
    Variant(usize),
    /// The fields of a record, in declared order.
    Record(Arc<[Option<Value>]>),
    /// A list, or a set in ascending order.
    List(Arc<[Value]>),
}

impl Value {
    /// Creates a string value.
    #[must_use]
    pub fn text(text: &str) -> Self {
        Self::Text(text.into())
    }

    /// Creates an integer; `None` if no type has it.
    #[must_use]
    pub fn integer(number: i128) -> Option<Self> {
        if (IntRange::INT.low..=u64::MAX.into()).contains(&number) { Some(Self::Int(number)) } else { None }
    }

    /// Creates a JSON value. Objects that differ only in the order of their keys give equal values.
    #[must_use]
    pub fn json(value: &serde_json::Value) -> Self {
        let mut sorted = value.clone();
        sorted.sort_all_objects();
        Self::Json(sorted.to_string().into())
    }

    /// The order of the kinds of values: that of their declaration.
    fn kind(&self) -> u8 {
        match self {
            Self::Bool(_) => 0,
            Self::Int(_) => 1,
            Self::Text(_) => 2,
            Self::Timestamp(_) => 3,
            Self::Json(_) => 4,
            Self::Variant(_) => 5,
            Self::Record(_) => 6,
            Self::List(_) => 7,
        }
    }

    #[inline(never)]
    fn compare_any(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Bool(own), Self::Bool(other)) => own.cmp(other),
            (Self::Int(own), Self::Int(other)) => own.cmp(other),
            (Self::Text(own), Self::Text(other)) | (Self::Json(own), Self::Json(other)) => own.cmp(other),
            (Self::Timestamp(own), Self::Timestamp(other)) => own.cmp(other),
            (Self::Variant(own), Self::Variant(other)) => own.cmp(other),
            (Self::Record(own), Self::Record(other)) => own.cmp(other),
            (Self::List(own), Self::List(other)) => own.cmp(other),
            _ => self.kind().cmp(&other.kind()),
        }
    }
}

// The order is the derived one. But the derived function is recursive, so it is never inlined, and most keys are integers or texts.
impl Ord for Value {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Int(own), Self::Int(other)) => own.cmp(other),
            (Self::Text(own), Self::Text(other)) => own.cmp(other),
            _ => self.compare_any(other),
        }
    }
}

impl PartialOrd for Value {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl From<&Literal> for Value {
    /// # Panics
    /// Panics on an invalid timestamp, which the analysis refuses.
    fn from(literal: &Literal) -> Self {
        match literal {
            Literal::Bool(value) => Self::Bool(*value),
            Literal::Int(value) => Self::Int(*value),
            Literal::Text(text) => Self::text(text),
            Literal::Timestamp(text) => Self::Timestamp(text.parse().expect("a checked timestamp is one")),
            Literal::Variant(_, index) => Self::Variant(*index),
            Literal::Newtype(_, base) => Self::from(&**base),
            Literal::Record(_, fields) => {
                Self::Record(fields.iter().map(|field| field.as_ref().map(Self::from)).collect())
            }
            Literal::List(items) => Self::List(items.iter().map(Self::from).collect()),
            Literal::Json(text) => Self::Json(text.as_str().into()),
        }
    }
}

impl Value {
    /// Returns the constant that has this value.
    ///
    /// # Panics
    /// Panics if the value is not of the type.
    #[must_use]
    pub fn to_literal(&self, system: &System, ty: &Type) -> Literal {
        match (self, ty) {
            (_, Type::Ref(entity)) => self.to_literal(system, system.identity(*entity)),
            (_, Type::Named(id)) => match (self, &system.type_def(*id).kind) {
                (_, TypeKind::Newtype(base, _)) => Literal::Newtype(*id, Box::new(self.to_literal(system, base))),
                (Self::Json(text), TypeKind::External(_)) => Literal::Json(text.to_string()),
                (Self::Variant(index), _) => Literal::Variant(*id, *index),
                (Self::Record(values), TypeKind::Record(fields)) => {
                    let parts = values.iter().zip(fields);
                    Literal::Record(
                        *id,
                        parts.map(|(value, field)| Some(value.as_ref()?.to_literal(system, &field.ty))).collect(),
                    )
                }
                _ => panic!("{self:?} is not of the type {ty:?}"),
            },
            (Self::List(items), Type::List(item) | Type::Set(item)) => {
                Literal::List(items.iter().map(|value| value.to_literal(system, item)).collect())
            }
            (Self::Bool(value), _) => Literal::Bool(*value),
            (Self::Int(value), _) => Literal::Int(*value),
            (Self::Text(text), _) => Literal::Text(text.to_string()),
            (Self::Timestamp(instant), _) => Literal::Timestamp(instant.to_string()),
            (Self::Json(text), _) => Literal::Json(text.to_string()),
            (Self::Variant(_) | Self::Record(_) | Self::List(_), _) => panic!("{self:?} is not of the type {ty:?}"),
        }
    }
}

/// A stored row.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Row {
    /// The key.
    pub key: Value,
    /// The state.
    pub state: StateId,
    /// The stored fields, indexed by [`FieldId`](crate::ir::FieldId). `None` is absent.
    pub fields: Vec<Option<Value>>,
}

impl Row {
    /// The value of a column.
    #[must_use]
    pub fn slot(&self, slot: Slot) -> Option<Cow<'_, Value>> {
        match slot {
            Slot::Key => Some(Cow::Borrowed(&self.key)),
            Slot::Field(id) => self.fields[id.0].as_ref().map(Cow::Borrowed),
            Slot::State => Some(Cow::Owned(Value::Variant(self.state.0))),
        }
    }
}

/// The inputs of a command: one value for each field, in declared order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Input(pub Vec<Option<Value>>);

impl Input {
    /// The inputs of a command with `from`, given the values of its event.
    #[must_use]
    pub fn from_event(command: &Command, values: &[Option<Value>]) -> Self {
        let declared = command.from.iter().flat_map(|from| &from.fields).map(|field| values[*field].clone());
        Self(with_built_key(command, declared, |_, parts| Some(Value::Record(parts.into()))))
    }
}
