//! Constructors of conditions in normal form.
//!
//! Negations stand only at atoms, chains are flat and sorted, constants are folded, and the only comparisons are `==`
//! and `<=`. Sorting may move `x == 1` before `x is some`, so the interpreter must not evaluate a normal form. Proofs
//! can use it: the declared condition never reads an absent value, so its result is the same whatever such an atom says.
//!
//! For example, `x > 4`, `x >= 5` and `!(x < 5)` all become `!(x <= 4)`.

use selvedge_spec::ir::{Arithmetic, Comparison, EntityId, Expr, Literal, Root, StateId};

pub(super) const TRUE: Expr = constant(true);
pub(crate) const FALSE: Expr = constant(false);

pub(super) const fn constant(value: bool) -> Expr {
    Expr::Literal(Literal::Bool(value))
}

pub(super) fn not(condition: Expr) -> Expr {
    match condition {
        Expr::Literal(Literal::Bool(value)) => constant(!value),
        Expr::Not(atom) => *atom,
        Expr::All(parts) => any(parts.into_iter().map(not)),
        Expr::Any(parts) => all(parts.into_iter().map(not)),
        atom => Expr::Not(Box::new(atom)),
    }
}

pub(super) fn negated_unless(is_kept: bool, condition: Expr) -> Expr {
    if is_kept { condition } else { not(condition) }
}

pub(super) fn all(parts: impl IntoIterator<Item = Expr>) -> Expr {
    chain(true, parts)
}

pub(super) fn any(parts: impl IntoIterator<Item = Expr>) -> Expr {
    chain(false, parts)
}

/// A conjunction or a disjunction. `neutral` is the constant that does not change it.
fn chain(neutral: bool, parts: impl IntoIterator<Item = Expr>) -> Expr {
    let mut flat = Vec::new();
    for part in parts {
        match part {
            Expr::Literal(Literal::Bool(value)) if value == neutral => {}
            Expr::Literal(Literal::Bool(value)) => return constant(value),
            Expr::All(inner) if neutral => flat.extend(inner),
            Expr::Any(inner) if !neutral => flat.extend(inner),
            part => flat.push(part),
        }
    }
    flat.sort();
    flat.dedup();
    if flat.iter().any(|part| matches!(part, Expr::Not(atom) if flat.binary_search(atom).is_ok())) {
        return constant(!neutral);
    }
    match flat.len() {
        0 => constant(neutral),
        1 => flat.remove(0),
        _ if neutral => Expr::All(flat),
        _ => Expr::Any(flat),
    }
}

/// States that exactly one of two conditions holds.
pub(super) fn differ(first: Expr, second: Expr) -> Expr {
    if first == second {
        return FALSE;
    }
    any([all([first.clone(), not(second.clone())]), all([not(first), second])])
}

/// States that some row of an entity satisfies a condition.
pub(super) fn some_row(entity: EntityId, body: Expr) -> Expr {
    if body == FALSE { FALSE } else { Expr::Quantified { all: false, entity, body: Box::new(body) } }
}

pub(super) fn compare(comparison: Comparison, left: Expr, right: Expr) -> Expr {
    match (comparison, left, right) {
        (_, Expr::Literal(left), Expr::Literal(right)) => constant(comparison.holds(left.compare(&right))),
        (Comparison::Ne | Comparison::Lt | Comparison::Gt, left, right) => {
            not(compare(comparison.negated(), left, right))
        }
        (Comparison::Ge, left, right) => compare(Comparison::Le, right, left),
        (_, left, right) if left == right => TRUE,
        (Comparison::Eq, Expr::Literal(Literal::Bool(value)), other)
        | (Comparison::Eq, other, Expr::Literal(Literal::Bool(value))) => negated_unless(value, other),
        (Comparison::Eq, left, right) if left > right => Expr::Compare(comparison, Box::new(right), Box::new(left)),
        (Comparison::Le, Expr::Literal(Literal::Int(low)), right) if low > i64::MIN => {
            not(compare(Comparison::Le, right, Expr::Literal(Literal::Int(low - 1))))
        }
        (_, left, right) => Expr::Compare(comparison, Box::new(left), Box::new(right)),
    }
}

pub(super) fn compute(operator: Arithmetic, left: Expr, right: Expr) -> Expr {
    let commutes = matches!(operator, Arithmetic::Add | Arithmetic::Mul | Arithmetic::Min | Arithmetic::Max);
    let (left, right) = if commutes && left > right { (right, left) } else { (left, right) };
    Expr::Arithmetic(operator, Box::new(left), Box::new(right))
}

/// Simplifies a normal form for an addressed row that is in this state, or absent.
pub(crate) fn in_state(condition: &Expr, place: Option<StateId>) -> Expr {
    match condition {
        Expr::In(Root::Row, states) => constant(place.is_some_and(|state| states.contains(&state))),
        Expr::Exists(Root::Row, exists) => constant(place.is_some() == *exists),
        Expr::Not(atom) => not(in_state(atom, place)),
        Expr::All(parts) => all(parts.iter().map(|part| in_state(part, place))),
        Expr::Any(parts) => any(parts.iter().map(|part| in_state(part, place))),
        atom => atom.clone(),
    }
}
