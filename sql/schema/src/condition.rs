//! Conditions on the columns of one row.

use selvedge_spec::ir::{Arithmetic, Comparison, IntRange, Lengths};
use selvedge_spec::storage::StoredType;
use serde_json::Value;
use std::collections::BTreeSet;

/// A column, or a field of a record in a column.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ColumnPath {
    pub(crate) column: String,
    /// The wire names of record fields.
    pub(crate) path: Vec<String>,
    pub(crate) ty: StoredType,
}

impl ColumnPath {
    pub(crate) fn state() -> Self {
        Self { column: "state".into(), path: Vec::new(), ty: StoredType::Text }
    }

    /// The constant at this place if the column has a value; `None` if it is absent.
    pub(crate) fn within(&self, column: &Value) -> Option<Operand> {
        let value = self.path.iter().try_fold(column, |value, name| value.get(name))?;
        Some(Operand::Constant(self.ty, value.clone()))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Operand {
    ColumnPath(ColumnPath),
    Constant(StoredType, Value),
    Computed(Arithmetic, Box<Self>, Box<Self>),
    /// The number of characters in a text.
    Length(ColumnPath),
}

/// A function that replaces a place by another or by a constant. `None` is absent.
pub(crate) type Substitution<'a> = &'a dyn Fn(&ColumnPath) -> Option<Operand>;

impl Operand {
    pub(crate) fn int(number: i128) -> Self {
        Self::Constant(StoredType::Int, serde_json::Number::from_i128(number).into())
    }

    pub(crate) fn substitute(&self, by: Substitution<'_>) -> Option<Self> {
        match self {
            Self::ColumnPath(place) => by(place),
            Self::Constant(..) => Some(self.clone()),
            Self::Length(place) => match by(place)? {
                Self::ColumnPath(place) => Some(Self::Length(place)),
                Self::Constant(_, Value::String(text)) => Some(Self::int(IntRange::length_of(&text))),
                Self::Constant(..) | Self::Computed(..) | Self::Length(_) => None,
            },
            Self::Computed(operation, a, b) => {
                Some(Self::Computed(*operation, a.substitute(by)?.into(), b.substitute(by)?.into()))
            }
        }
    }
}

/// The form of a stored value that its SQL type does not guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// Any value of the place's type.
    Plain,
    List,
    /// An object with no other keys.
    Record(Vec<String>),
}

/// A condition. Its value never depends on a comparison of an absent value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    All(Vec<Self>),
    Any(Vec<Self>),
    Not(Box<Self>),
    Present(ColumnPath),
    Compare(Comparison, Operand, Operand),
    OneOf(ColumnPath, Vec<String>),
    /// True for every value of the declared type, so only the database evaluates it.
    HasForm(ColumnPath, Form),
}

impl Condition {
    pub(crate) const TRUE: Self = Self::All(Vec::new());
    pub(crate) const FALSE: Self = Self::Any(Vec::new());

    pub(crate) fn constant(value: bool) -> Self {
        if value { Self::TRUE } else { Self::FALSE }
    }

    pub(crate) fn all(parts: impl IntoIterator<Item = Self>) -> Self {
        Self::join(parts.into_iter().flat_map(Self::conjuncts).collect(), Self::FALSE, Self::All)
    }

    pub(crate) fn any(parts: impl IntoIterator<Item = Self>) -> Self {
        let parts = parts.into_iter().flat_map(|part| if let Self::Any(parts) = part { parts } else { vec![part] });
        Self::join(parts.collect(), Self::TRUE, Self::Any)
    }

    fn join(mut parts: Vec<Self>, decisive: Self, chain: fn(Vec<Self>) -> Self) -> Self {
        match parts.len() {
            1 => parts.remove(0),
            _ if parts.contains(&decisive) => decisive,
            _ => chain(parts),
        }
    }

    pub(crate) fn conjuncts(self) -> Vec<Self> {
        if let Self::All(parts) = self { parts } else { vec![self] }
    }

    /// The negation. `Not` remains only around `Present`, `OneOf` and `HasForm`.
    pub(crate) fn negated(self) -> Self {
        match self {
            Self::All(parts) => Self::any(parts.into_iter().map(Self::negated)),
            Self::Any(parts) => Self::all(parts.into_iter().map(Self::negated)),
            Self::Not(inner) => *inner,
            Self::Compare(comparison, a, b) => Self::Compare(comparison.negated(), a, b),
            atom => Self::Not(atom.into()),
        }
    }

    pub(crate) fn implies(self, conclusion: Self) -> Self {
        Self::any([self.negated(), conclusion])
    }

    pub(crate) fn between(place: &ColumnPath, low: i128, high: i128) -> Self {
        let compare =
            |comparison, limit| Self::Compare(comparison, Operand::ColumnPath(place.clone()), Operand::int(limit));
        if low == high {
            return compare(Comparison::Eq, low);
        }
        let above = (low > IntRange::INT.low).then(|| compare(Comparison::Ge, low));
        Self::all(above.into_iter().chain((high < IntRange::INT.high).then(|| compare(Comparison::Le, high))))
    }

    pub(crate) fn has_length(place: &ColumnPath, IntRange { low, high }: IntRange) -> Self {
        let compare =
            |comparison, limit| Self::Compare(comparison, Operand::Length(place.clone()), Operand::int(limit));
        Self::all([if low > 0 { compare(Comparison::Ge, low) } else { Self::TRUE }, compare(Comparison::Le, high)])
    }

    /// Replaces places, and assumes that all values have their forms.
    pub(crate) fn substitute(&self, by: Substitution<'_>) -> Self {
        match self {
            Self::All(parts) => Self::all(parts.iter().map(|part| part.substitute(by))),
            Self::Any(parts) => Self::any(parts.iter().map(|part| part.substitute(by))),
            Self::Not(inner) => inner.substitute(by).negated(),
            Self::Present(place) => match by(place) {
                Some(Operand::ColumnPath(place)) => Self::Present(place),
                value => Self::constant(value.is_some()),
            },
            Self::Compare(comparison, a, b) => {
                a.substitute(by).zip(b.substitute(by)).map_or(Self::FALSE, |(a, b)| Self::Compare(*comparison, a, b))
            }
            Self::OneOf(place, names) => match by(place) {
                Some(Operand::ColumnPath(place)) => Self::OneOf(place, names.clone()),
                Some(Operand::Constant(_, Value::String(name))) => Self::constant(names.contains(&name)),
                _ => Self::FALSE,
            },
            Self::HasForm(..) => Self::TRUE,
        }
    }

    /// Replaces each part that is no chain and no negation.
    pub(crate) fn map_atoms(&self, by: &dyn Fn(&Self) -> Self) -> Self {
        match self {
            Self::All(parts) => Self::all(parts.iter().map(|part| part.map_atoms(by))),
            Self::Any(parts) => Self::any(parts.iter().map(|part| part.map_atoms(by))),
            Self::Not(inner) => inner.map_atoms(by).negated(),
            atom => by(atom),
        }
    }

    /// The condition for rows in which a column has this value.
    pub(crate) fn given(&self, column: &str, value: &Value) -> Self {
        self.substitute(&|it| {
            if it.column == column { it.within(value) } else { Some(Operand::ColumnPath(it.clone())) }
        })
    }

    pub(crate) fn in_state(&self, state: &str) -> Self {
        self.given("state", &state.into())
    }

    pub(crate) fn columns(&self) -> BTreeSet<String> {
        let found = std::cell::RefCell::new(BTreeSet::new());
        self.substitute(&|place| {
            found.borrow_mut().insert(place.column.clone());
            Some(Operand::ColumnPath(place.clone()))
        });
        found.into_inner()
    }
}
