//! Partial evaluation of guards and other conditions.
//!
//! The expansion of a condition mostly runs where the row's state is already known: in a method of one state, or where
//! the row is absent. `simplify` replaces the parts that this knowledge decides.

use super::addressed_row::AddressedRow;
use selvedge_spec::ir::build;
use selvedge_spec::ir::{Expr, Literal, Root};

const TRUE: Expr = Expr::ALWAYS;
const FALSE: Expr = Expr::NEVER;

fn constant(value: bool) -> Expr {
    if value { TRUE } else { FALSE }
}

/// True if a simplified condition always holds.
pub(crate) fn is_true(expr: &Expr) -> bool {
    *expr == TRUE
}

/// Simplifies a condition by what is known of the row's state.
pub(crate) fn simplify(expr: &Expr, known: AddressedRow) -> Expr {
    match (expr, known) {
        (Expr::Literal(Literal::Bool(value)), _) => constant(*value),
        (Expr::Exists(Root::Row, expected), AddressedRow::Absent) => constant(!expected),
        (Expr::Exists(Root::Row, expected), AddressedRow::In(_) | AddressedRow::Present) => constant(*expected),
        (Expr::In(Root::Row, states), AddressedRow::In(state)) => constant(states.contains(&state)),
        (Expr::In(Root::Row, _), AddressedRow::Absent) => FALSE,
        (Expr::Not(inner), _) => negate(simplify(inner, known)),
        (Expr::All(parts), _) => join(parts, known, true),
        (Expr::Any(parts), _) => join(parts, known, false),
        (Expr::Implies(premise, conclusion), _) => {
            join(&[Expr::Not(premise.clone()), (**conclusion).clone()], known, false)
        }
        _ => simplify_operand(expr, known),
    }
}

/// Simplifies the conditions within a number.
pub(crate) fn simplify_operand(operand: &Expr, known: AddressedRow) -> Expr {
    operand.map_children(
        |child, role| if role.is_condition { simplify(child, known) } else { simplify_operand(child, known) },
    )
}

/// Simplifies a conjunction (`all`) or a disjunction: drops neutral parts, stops at a deciding one, and flattens nested
/// ones.
fn join(parts: &[Expr], known: AddressedRow, all: bool) -> Expr {
    let mut flat = Vec::new();
    for part in parts {
        match simplify(part, known) {
            deciding if deciding == constant(!all) => return deciding,
            Expr::All(inner) if all => flat.extend(inner),
            Expr::Any(inner) if !all => flat.extend(inner),
            other => flat.push(other),
        }
    }
    match flat.len() {
        1 => flat.remove(0),
        _ if all => build::all(flat),
        _ => build::any(flat),
    }
}

fn negate(expr: Expr) -> Expr {
    match expr {
        Expr::All(parts) => build::any(parts.into_iter().map(negate)),
        Expr::Any(parts) => build::all(parts.into_iter().map(negate)),
        Expr::Not(inner) => *inner,
        Expr::Compare(comparison, left, right) => Expr::Compare(comparison.negated(), left, right),
        Expr::Is(path, some) => Expr::Is(path, !some),
        other => Expr::Not(Box::new(other)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_spec::ir::{Path, StateId, Step};
    use std::collections::BTreeSet;

    /// Evaluates a condition in a state, with two optional inputs that are present or absent.
    fn holds(expr: &Expr, state: Option<StateId>, inputs: [bool; 2]) -> bool {
        let holds = |expr: &Expr| holds(expr, state, inputs);
        match expr {
            Expr::Literal(Literal::Bool(value)) => *value,
            Expr::Is(path, some) => matches!(path.steps[0], Step::Input(index) if inputs[index] == *some),
            Expr::In(_, states) => state.is_some_and(|state| states.contains(&state)),
            Expr::Exists(_, expected) => state.is_some() == *expected,
            Expr::Not(inner) => !holds(inner),
            Expr::All(parts) => parts.iter().all(holds),
            Expr::Any(parts) => parts.iter().any(holds),
            Expr::Implies(premise, conclusion) => !holds(premise) || holds(conclusion),
            other => unreachable!("{other:?} is not among the conditions"),
        }
    }

    /// Combines each of `ones` with each of `others` by every operator, and negates the others.
    fn combine(ones: &[Expr], others: &[Expr]) -> Vec<Expr> {
        let pairs = || ones.iter().flat_map(|one| others.iter().map(move |other| (one.clone(), other.clone())));
        let negated = others.iter().map(|one| Expr::Not(Box::new(one.clone())));
        let all = pairs().map(|(one, other)| build::all([one, other]));
        let any = pairs().map(|(one, other)| build::any([one, other]));
        let implied = pairs().map(|(one, other)| Expr::Implies(Box::new(other), Box::new(one)));
        others.iter().cloned().chain(negated).chain(all).chain(any).chain(implied).collect()
    }

    /// A simplified condition has the same value as the original, and does not test what is already known.
    #[test]
    fn simplifying_keeps_the_meaning() {
        let input = |index| Expr::Is(Path { root: Root::Input, steps: vec![Step::Input(index)] }, true);
        let is_in_state = Expr::In(Root::Row, BTreeSet::from([StateId(0)]));
        let exists = Expr::Exists(Root::Row, true);
        let simple = [input(0), input(1), is_in_state, exists, Expr::Literal(Literal::Bool(true))];
        for condition in combine(&simple, &combine(&simple, &simple)) {
            for state in [None, Some(StateId(0)), Some(StateId(1))] {
                let simplified = simplify(&condition, state.into());
                for inputs in [[false, false], [false, true], [true, false], [true, true]] {
                    let expected = holds(&condition, state, inputs);
                    assert_eq!(
                        holds(&simplified, state, inputs),
                        expected,
                        "{condition:?} in {state:?} with {inputs:?}"
                    );
                }
                simplified.visit(&mut |part| {
                    let is_known = match part {
                        Expr::All(parts) | Expr::Any(parts) => parts.is_empty() && *part != simplified,
                        part => !matches!(part, Expr::Is(..)),
                    };
                    assert!(!is_known, "{part:?} remains of {condition:?} in {state:?}");
                });
            }
        }
    }
}
