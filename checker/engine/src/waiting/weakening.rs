//! Replaces some atoms of a condition by constants, so that it holds at least wherever it did.
//!
//! If nothing is known of `input.ok`, then `in Open && (input.ok || self.forced)` becomes `in Open`. So does
//! `in Open && !input.ok`: an unknown atom always takes the value that helps.

use selvedge_spec::ir::build::{all, any, compare, not};
use selvedge_spec::ir::{Elements, Expr, ListQuery, Literal};

/// The treatment of an atom: a part of a condition that is neither a connective nor a quantifier.
#[derive(Clone, Copy)]
pub(super) enum AtomValue {
    Kept,
    Unknown,
    Is(bool),
}

impl AtomValue {
    pub(super) fn unknown_if(is_unknown: bool) -> Self {
        if is_unknown { Self::Unknown } else { Self::Kept }
    }
}

/// Returns a condition that holds wherever `condition` has the value `wanted`. Only its atoms are negated, and no
/// comparison. An unknown atom takes whichever value makes the result hold. The parts keep their order, so a test of
/// presence still precedes what it protects.
pub(super) fn weakened(condition: &Expr, wanted: bool, treat: &dyn Fn(&Expr) -> AtomValue) -> Expr {
    let join = |is_and: bool, parts: Vec<Expr>| if is_and == wanted { and(parts) } else { or(parts) };
    let each = |parts: &[Expr]| parts.iter().map(|part| weakened(part, wanted, treat)).collect();

    match condition {
        Expr::Literal(Literal::Bool(value)) => constant(*value == wanted),
        Expr::Not(inner) => weakened(inner, !wanted, treat),
        Expr::All(parts) => join(true, each(parts)),
        Expr::Any(parts) => join(false, each(parts)),
        Expr::Implies(premise, conclusion) => {
            join(false, vec![weakened(premise, !wanted, treat), weakened(conclusion, wanted, treat)])
        }
        Expr::Quantified { all, entity, body } => {
            let all = *all == wanted;
            let body = weakened(body, wanted, treat);
            if body == constant(all) { body } else { Expr::Quantified { all, entity: *entity, body: body.into() } }
        }
        Expr::Elements(elements)
            if let Some(query) = query_for(&elements.query, wanted)
                && matches!(treat(&Expr::Path(elements.list.clone())), AtomValue::Kept) =>
        {
            let condition = weakened(&elements.condition, wanted, treat);
            Elements { query, list: elements.list.clone(), condition }.into()
        }
        Expr::Literal(_)
        | Expr::Path(_)
        | Expr::Compare(..)
        | Expr::Is(..)
        | Expr::In(..)
        | Expr::Exists(..)
        | Expr::Position(_)
        | Expr::Gone
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Unique(..)
        | Expr::Arithmetic(..)
        | Expr::Convert(..)
        | Expr::Elements(_)
        | Expr::Time(_)
        | Expr::Record(..) => match treat(condition) {
            AtomValue::Kept if wanted => condition.clone(),
            AtomValue::Kept => negated(condition),
            AtomValue::Unknown => Expr::ALWAYS,
            AtomValue::Is(value) => constant(value == wanted),
        },
    }
}

/// Returns the query that holds if another has the value `wanted`, once its condition asks for that value too.
fn query_for(query: &ListQuery, wanted: bool) -> Option<ListQuery> {
    match (query, wanted) {
        (ListQuery::All, true) | (ListQuery::Some, false) => Some(ListQuery::All),
        (ListQuery::Some, true) | (ListQuery::All, false) => Some(ListQuery::Some),
        (ListQuery::First, true) => Some(ListQuery::First),
        (ListQuery::First, false) | (ListQuery::Count | ListQuery::Sum(_), _) => None,
    }
}

fn negated(atom: &Expr) -> Expr {
    if let Expr::Compare(comparison, left, right) = atom {
        compare(comparison.negated(), Expr::clone(left), Expr::clone(right))
    } else {
        not(atom.clone())
    }
}

fn constant(value: bool) -> Expr {
    if value { Expr::ALWAYS } else { Expr::NEVER }
}

/// Creates a conjunction without constant parts.
pub(super) fn and(parts: impl IntoIterator<Item = Expr>) -> Expr {
    junction(parts.into_iter().collect(), true)
}

/// Creates a disjunction without constant parts.
pub(super) fn or(parts: impl IntoIterator<Item = Expr>) -> Expr {
    junction(parts.into_iter().collect(), false)
}

fn junction(mut parts: Vec<Expr>, is_and: bool) -> Expr {
    if parts.contains(&constant(!is_and)) {
        return constant(!is_and);
    }

    parts.retain(|part| *part != constant(is_and));
    match parts.len() {
        1 => parts.remove(0),
        _ if is_and => all(parts),
        _ => any(parts),
    }
}
