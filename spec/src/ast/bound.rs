//! Bounds.

use super::{Attributes, Operand, RangeDecl};
use crate::ir::{Name, SpanId};

#[derive(Debug)]
pub(crate) struct BoundDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) entries: Vec<BoundEntry>,
    pub(crate) starts: Vec<StartDecl>,
    /// The commands after `without`.
    pub(crate) without: Vec<Name>,
    pub(crate) whole: bool,
}

/// `subject: domain;`. The subject is an entity, an input, the input of one command, or a type.
#[derive(Debug)]
pub(crate) struct BoundEntry {
    pub(crate) subject: Vec<Name>,
    pub(crate) domain: DomainDecl,
}

#[derive(Debug)]
pub(crate) enum DomainDecl {
    /// `2`: the number of keys.
    Count(SpanId, i128),
    /// `10min`: a delay or a skew, in milliseconds.
    Duration(SpanId, i128),
    /// `1..=3`.
    Range(RangeDecl),
    /// `{none, 0, 1}`; an inner `None` is `none`.
    Set(SpanId, Vec<(SpanId, Option<ConstantDecl>)>),
    /// `up to 2 of {"a", "b"}`: lists with at most so many elements.
    Lists(SpanId, i128, Box<DomainDecl>),
    /// The values that a tool has chosen, which no text spells.
    #[cfg_attr(not(feature = "checks"), expect(dead_code))]
    Resolved(SpanId, Vec<Option<crate::ir::Literal>>),
}

/// A value in a bound.
#[derive(Clone, Debug)]
pub(crate) enum ConstantDecl {
    Operand(Operand),
    /// `OrderKey { tenant = "a", number = 1 }`; an inner `None` is `none`.
    Record(Name, Vec<(Name, Option<ConstantDecl>)>),
    /// `["a", "b"]`
    List(SpanId, Vec<(SpanId, ConstantDecl)>),
    /// A fraction or an object, which only JSON has, in its canonical text.
    Json(SpanId, String),
}

impl From<Operand> for ConstantDecl {
    fn from(operand: Operand) -> Self {
        let Operand::Record(record) = operand else { return Self::Operand(operand) };
        let fields = record.fields.into_iter().map(|(field, value)| (field, value.map(Self::from)));
        Self::Record(record.name, fields.collect())
    }
}

/// `start { rows }`
#[derive(Debug)]
pub(crate) struct StartDecl {
    /// The location of the word `start`.
    pub(crate) at: SpanId,
    pub(crate) rows: Vec<FirstRowDecl>,
}

/// `Entity[key] in State { fields }` or `each Entity in State { fields }`
#[derive(Debug)]
pub(crate) struct FirstRowDecl {
    pub(crate) entity: Name,
    /// The key with its location. `None` is `each`.
    pub(crate) key: Option<(SpanId, ConstantDecl)>,
    pub(crate) states: Vec<Name>,
    /// The values of each field. A single value is a set of one.
    pub(crate) fields: Vec<(Name, DomainDecl)>,
}
