//! Constructors of conditions in normal form.
//!
//! Negations stand only at atoms, chains are flat and sorted, constants are folded, and the only comparisons are `==`
//! and `<=`. Sorting may move `x == 1` before `x is some`, so the interpreter must not evaluate a normal form. Proofs
//! can use it: the declared condition never reads an absent value, so its result is the same whatever such an atom says.
//!
//! For example, `x > 4`, `x >= 5` and `!(x < 5)` all become `!(x <= 4)`.

use selvedge_spec::ir::build;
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
    chain(Connective::And, parts)
}

pub(super) fn any(parts: impl IntoIterator<Item = Expr>) -> Expr {
    chain(Connective::Or, parts)
}

#[derive(Clone, Copy)]
enum Connective {
    And,
    Or,
}

fn chain(connective: Connective, parts: impl IntoIterator<Item = Expr>) -> Expr {
    let (neutral, deciding) = match connective {
        Connective::And => (TRUE, FALSE),
        Connective::Or => (FALSE, TRUE),
    };

    let mut flat = Vec::new();
    for part in parts {
        match (connective, part) {
            (Connective::And, Expr::All(inner)) | (Connective::Or, Expr::Any(inner)) => flat.extend(inner),
            (_, part) if part == neutral => {}
            (_, part) if part == deciding => return deciding,
            (_, part) => flat.push(part),
        }
    }
    flat.sort();
    flat.dedup();

    // `p && !p` is false, and `p || !p` is true.
    if flat.iter().any(|part| matches!(part, Expr::Not(atom) if flat.binary_search(atom).is_ok())) {
        return deciding;
    }
    match (flat.len(), connective) {
        (0, _) => neutral,
        (1, _) => flat.remove(0),
        (_, Connective::And) => build::all(flat),
        (_, Connective::Or) => build::any(flat),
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
    if let (Expr::Literal(left), Expr::Literal(right)) = (&left, &right) {
        return constant(comparison.holds(left.compare(right)));
    }

    match comparison {
        Comparison::Eq => equal(left, right),
        Comparison::Ne => not(equal(left, right)),
        Comparison::Le => at_most(left, right),
        Comparison::Gt => not(at_most(left, right)),
        Comparison::Ge => at_most(right, left),
        Comparison::Lt => not(at_most(right, left)),
    }
}

/// States `left == right`, with the operands in sorted order. A comparison with `true` or `false` needs no operator.
fn equal(left: Expr, right: Expr) -> Expr {
    match (left, right) {
        (left, right) if left == right => TRUE,
        (Expr::Literal(Literal::Bool(value)), other) | (other, Expr::Literal(Literal::Bool(value))) => {
            negated_unless(value, other)
        }
        (left, right) if left > right => Expr::Compare(Comparison::Eq, Box::new(right), Box::new(left)),
        (left, right) => Expr::Compare(Comparison::Eq, Box::new(left), Box::new(right)),
    }
}

/// States `left <= right`, with a constant number on the right: `5 <= x` becomes `!(x <= 4)`.
fn at_most(left: Expr, right: Expr) -> Expr {
    match left {
        _ if left == right => TRUE,
        Expr::Literal(Literal::Int(low)) if low > i128::MIN => {
            not(at_most(right, Expr::Literal(Literal::Int(low - 1))))
        }
        _ => Expr::Compare(Comparison::Le, Box::new(left), Box::new(right)),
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
