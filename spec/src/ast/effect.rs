//! Effects and their values.

use super::{CompoundForm, ConditionDecl, Operand};
use crate::ir::{ListEdit, Name, SpanId};

#[derive(Debug)]
pub(crate) enum EffectDecl {
    /// `create`, or `create in State`
    Create(SpanId, Option<Name>),
    Move(SpanId, Name),
    Keep(SpanId),
    Delete(SpanId),
    Set(SpanId, Vec<AssignDecl>),
    Clear(SpanId, Vec<Name>),
    Emit(SpanId, Name, Vec<AssignDecl>),
    Reject(SpanId, Name, Vec<AssignDecl>),
    Also(SpanId, AlsoDecl),
}

/// `also Version[self.version] { effects }`, `also each c in Context: condition { effects }`
#[derive(Debug)]
pub(crate) struct AlsoDecl {
    pub(crate) entity: Name,
    pub(crate) target: TargetDecl,
    pub(crate) effects: Vec<EffectDecl>,
}

/// The rows that an `also` changes.
#[derive(Debug)]
pub(crate) enum TargetDecl {
    /// The row with this key.
    One(Operand),
    /// The same, if the condition holds.
    OneIf(Operand, ConditionDecl),
    /// Every row that satisfies the condition, bound to this name.
    Each(Name, Option<ConditionDecl>),
}

impl EffectDecl {
    /// Returns true if these effects create their row. A move among them then only names its state.
    pub(crate) fn any_creates(effects: &[Self]) -> bool {
        effects.iter().any(|effect| matches!(effect, Self::Create(..)))
    }

    /// The location of the effect's keyword.
    pub(crate) fn location(&self) -> SpanId {
        match self {
            Self::Create(at, _)
            | Self::Move(at, _)
            | Self::Keep(at)
            | Self::Delete(at)
            | Self::Set(at, _)
            | Self::Clear(at, _)
            | Self::Emit(at, ..)
            | Self::Reject(at, ..)
            | Self::Also(at, _) => *at,
        }
    }
}

/// `field = value`, or `field` alone, which stands for `field = input.field`.
#[derive(Clone, Debug)]
pub(crate) struct AssignDecl {
    pub(crate) field: Name,
    pub(crate) value: Option<ValueDecl>,
}

/// A value in an effect.
#[derive(Clone, Debug)]
pub(crate) enum ValueDecl {
    Operand(Operand),
    /// `{ a, b = 1 }`, or `Name { a, b = 1 }`
    Record(SpanId, Option<Name>, Vec<AssignDecl>),
    /// `[a, b]`
    List(SpanId, Vec<ValueDecl>),
    /// `append(list, element)`
    Edit(SpanId, ListEdit, Box<ValueDecl>, Box<ValueDecl>),
    None(SpanId),
    /// `input.left < 3`
    Condition(SpanId, ConditionDecl),
}

impl From<Operand> for ValueDecl {
    fn from(operand: Operand) -> Self {
        let record = match operand {
            Operand::Record(record) => record,
            Operand::Compound(compound) => {
                return match compound.form {
                    CompoundForm::Value(value) => value,
                    form => Self::Operand(form.at(compound.at)),
                };
            }
            other => return Self::Operand(other),
        };
        let assign = |(field, value): (Name, Option<Operand>)| {
            let value = value.map_or(Self::None(field.at), Self::from);
            AssignDecl { field, value: Some(value) }
        };
        Self::Record(record.name.at, Some(record.name), record.fields.into_iter().map(assign).collect())
    }
}
