//! Values that depend on a condition.
//!
//! `if`, `match` and all that is translated to them end as a [`Conditional`] around whole values. No operand is one:
//! `x + if c { a } else { b }` is `if c { x + a } else { x + b }`, and a comparison with it is a disjunction.

use super::{Assignment, Expr, Literal, ValueExpr, build};

/// `if condition { then } else { otherwise }`
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conditional {
    /// The condition, as the `Bool` that a field would get from it. So a walk over [`ValueExpr::parts`] reads it too.
    pub(super) test: ValueExpr,
    /// The value if the condition holds.
    pub then: ValueExpr,
    /// The value if it does not.
    pub otherwise: ValueExpr,
}

impl Conditional {
    /// The condition. It has no quantifier, and does not test the state of the addressed row.
    #[must_use]
    pub fn condition(&self) -> &Expr {
        let ValueExpr::Number(condition) = &self.test else { unreachable!("`ValueExpr::choice` stores a condition") };
        condition
    }

    /// Both values.
    #[must_use]
    pub fn branches(&self) -> [&ValueExpr; 2] {
        [&self.then, &self.otherwise]
    }

    /// The value for a result of the condition.
    #[must_use]
    pub fn branch(&self, holds: bool) -> &ValueExpr {
        if holds { &self.then } else { &self.otherwise }
    }

    /// States that a condition holds for the chosen value.
    pub fn for_chosen(&self, mut condition_on: impl FnMut(&ValueExpr) -> Expr) -> Expr {
        build::choice(self.condition().clone(), condition_on(&self.then), condition_on(&self.otherwise))
    }
}

impl ValueExpr {
    /// Creates a conditional value, unless both branches are the same.
    #[must_use]
    pub fn choice(condition: Expr, then: Self, otherwise: Self) -> Self {
        if then == otherwise {
            return then;
        }
        let condition = if condition.is_condition() { condition } else { build::all([condition]) };
        Self::If(Box::new(Conditional { test: Self::Number(condition.into()), then, otherwise }))
    }

    /// Creates a constant value, in which a record is built of its fields.
    #[must_use]
    pub fn constant(literal: Option<Literal>) -> Self {
        match literal {
            Some(Literal::Record(id, fields)) => Self::Record(id, fields.into_iter().map(Self::constant).collect()),
            other => other.map_or(Self::Absent, Self::Literal),
        }
    }

    /// Replaces each of its [alternatives](Self::alternatives).
    #[must_use]
    pub fn map_alternatives(&self, map: &dyn Fn(&Self) -> Self) -> Self {
        let Self::If(choice) = self else { return map(self) };
        let [then, otherwise] = choice.branches().map(|branch| branch.map_alternatives(map));
        Self::choice(choice.condition().clone(), then, otherwise)
    }

    /// Lists the values among which conditions choose. Any other value is its only alternative.
    #[must_use]
    pub fn alternatives(&self) -> Vec<&Self> {
        match self {
            Self::If(choice) => choice.branches().into_iter().flat_map(Self::alternatives).collect(),
            Self::Literal(_)
            | Self::Path(_)
            | Self::Record(..)
            | Self::Number(_)
            | Self::Absent
            | Self::List(..)
            | Self::Retained(_) => {
                vec![self]
            }
        }
    }
}

impl Assignment {
    /// Lists an assignment for each of the [alternatives](ValueExpr::alternatives) of the value.
    #[must_use]
    pub fn alternatives(&self) -> Vec<Self> {
        let with = |value: &ValueExpr| Self { field: self.field, value: value.clone(), at: self.at };
        self.value.alternatives().into_iter().map(with).collect()
    }
}
