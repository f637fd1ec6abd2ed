//! Constructors of expressions. They simplify nothing, so the result is evaluated and printed as it was built.

use super::{Arithmetic, Comparison, Expr, FieldId, Path, Root, Slot, Step};

/// Creates `!condition`.
#[must_use]
pub fn not(condition: Expr) -> Expr {
    Expr::Not(Box::new(condition))
}

/// Creates `a && b && ...`, which is true without parts.
#[must_use]
pub fn all(parts: impl IntoIterator<Item = Expr>) -> Expr {
    Expr::All(Vec::from_iter(parts).into())
}

/// Creates `a || b || ...`, which is false without parts.
#[must_use]
pub fn any(parts: impl IntoIterator<Item = Expr>) -> Expr {
    Expr::Any(Vec::from_iter(parts).into())
}

/// Creates `premise implies conclusion`.
#[must_use]
pub fn implies(premise: Expr, conclusion: Expr) -> Expr {
    Expr::Implies(Box::new(premise), Box::new(conclusion))
}

/// Creates `if condition { then } else { otherwise }` for two conditions. Unlike the others, it leaves out constants.
#[must_use]
pub fn choice(condition: Expr, then: Expr, otherwise: Expr) -> Expr {
    match (then.as_truth(), otherwise.as_truth()) {
        _ if then == otherwise => then,
        (Some(true), Some(false)) => condition,
        (Some(false), Some(true)) => not(condition),
        (Some(true), _) => any([condition, otherwise]),
        (Some(false), _) => all([not(condition), otherwise]),
        (_, Some(true)) => any([not(condition), then]),
        (_, Some(false)) => all([condition, then]),
        (None, None) => any([all([condition.clone(), then]), all([not(condition), otherwise])]),
    }
}

/// Creates `left == right`, or another comparison.
#[must_use]
pub fn compare(comparison: Comparison, left: Expr, right: Expr) -> Expr {
    Expr::Compare(comparison, Box::new(left), Box::new(right))
}

/// Creates `left + right`, or another operation.
#[must_use]
pub fn compute(operation: Arithmetic, left: Expr, right: Expr) -> Expr {
    Expr::Arithmetic(operation, Box::new(left), Box::new(right))
}

/// Returns the condition that a row of an entity for [pending messages](super::Entity::pending_for) exists, and has its
/// only field set.
#[must_use]
pub fn is_pending(row: Root) -> Expr {
    let flag = Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(FieldId(0)))] };
    all([Expr::Exists(row, true), Expr::Path(flag)])
}
