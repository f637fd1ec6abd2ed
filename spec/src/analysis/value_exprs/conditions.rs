//! Conditions that are stored or sent as a `bool`.

use crate::analysis::conditions::LocalScope;
use crate::ir::{Comparison, Elements, Expr, ListQuery, Literal, Root, Rows, SpanId, build};

/// Returns a condition in the form that a value can have. A proof can only approximate a quantifier, and a stored value must be
/// exact, so each becomes a count.
pub(super) fn stored_condition(local: &LocalScope<'_>, at: SpanId, condition: &Expr) -> Option<Expr> {
    let (message, help) = if condition.contains(|part| matches!(part, Expr::Unique(..))) {
        (
            "a stored condition cannot have `unique`",
            "compare a count, as in `count(x in ...: ...) > 1`, or write one outcome for each case",
        )
    } else if condition.contains(|part| matches!(part, Expr::In(Root::Row, _) | Expr::Exists(Root::Row, _))) {
        (
            "a stored condition cannot test the state of the addressed row",
            "test it in the guard, with one outcome for each case",
        )
    } else {
        return Some(with_counts(condition, 0));
    };
    local.wrong_place(at, message, help)
}

/// Replaces each quantifier by a comparison of a count. `elements` is the number of bound elements.
fn with_counts(condition: &Expr, elements: usize) -> Expr {
    let inner = elements + usize::from(matches!(condition, Expr::Elements(_)));
    let counted = |count, comparison| build::compare(comparison, count, Expr::Literal(Literal::Int(0)));
    let count = |list, condition| Expr::from(Elements { query: ListQuery::Count, list, condition });
    match condition.map_children(|child, _| with_counts(child, inner)) {
        Expr::Quantified { all: false, entity, body } => {
            counted(Expr::Count(Rows { entity, condition: body }), Comparison::Gt)
        }
        Expr::Quantified { entity, body, .. } => {
            counted(Expr::Count(Rows { entity, condition: build::not(*body).into() }), Comparison::Eq)
        }
        Expr::Elements(it) if it.query == ListQuery::Some => counted(count(it.list, it.condition), Comparison::Gt),
        Expr::Elements(it) if it.query == ListQuery::All => {
            counted(count(it.list, build::not(it.condition)), Comparison::Eq)
        }
        Expr::Elements(it) if it.query == ListQuery::First => {
            let is_first = counted(Expr::Position(elements), Comparison::Eq);
            counted(count(it.list, build::all([is_first, it.condition])), Comparison::Gt)
        }
        other => other,
    }
}
