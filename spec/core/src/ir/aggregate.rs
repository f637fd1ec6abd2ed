//! One view of all expressions that range over the rows of an entity.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{EntityId, Expr, Path};

/// An expression over all rows of an entity: `all`, `some`, `count`, `sum` or `unique`.
#[derive(Clone, Copy, Debug)]
pub struct Aggregate<'a> {
    /// The entity of the rows.
    pub entity: EntityId,
    /// The condition that is evaluated on each row.
    pub condition: &'a Expr,
    /// The value of the condition for the rows that matter. It is false for `all`, which looks for exceptions.
    pub wanted: bool,
    /// The value that `sum` or `unique` reads from each row.
    pub value: Option<&'a Path>,
}

impl<'a> Aggregate<'a> {
    /// Returns the view of an expression that is itself an aggregate.
    #[must_use]
    pub fn of(expr: &'a Expr) -> Option<Self> {
        let (entity, condition, wanted, value) = match expr {
            Expr::Quantified { all, entity, body } => (*entity, body, !all, None),
            Expr::Count(rows) => (rows.entity, &rows.condition, true, None),
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => (rows.entity, &rows.condition, true, Some(path)),
            Expr::Literal(_)
            | Expr::Path(_)
            | Expr::Compare(..)
            | Expr::Is(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Elements(_)
            | Expr::Time(_)
            | Expr::Position(_)
            | Expr::Record(..) => return None,
        };
        Some(Self { entity, condition, wanted, value })
    }

    /// Returns true if an expression is an aggregate whose result is a number.
    #[must_use]
    pub fn is_number(expr: &Expr) -> bool {
        Aggregate::of(expr).is_some() && !expr.is_condition()
    }
}
