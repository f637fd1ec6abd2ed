//! The premise of a rule: the condition under which the rule restricts anything.
//!
//! A rule whose premise never holds is vacuous, not proved.

use selvedge_spec::ir::build::{self, any, not};
use selvedge_spec::ir::{Elements, Expr, ListQuery, Literal};

/// Derives the premise of a rule's body. `holds` is true if the rule claims that the body holds (`always`), and false
/// if it claims that the body does not hold (`never`).
///
/// | rule | premise |
/// |---|---|
/// | `always p implies q` | `p` |
/// | `always all x in E: q` | some row of `E` exists |
/// | `always !p \|\| q` | `p` |
/// | `always x is none \|\| q` | `x is some` |
/// | `never p && q` | `p` |
/// | `always q` | true |
///
/// Equivalent rules have equal premises. For example, `never p && q` is `always p implies !q`, so the last operand of
/// such a conjunction is the claim and the others are its premise.
///
/// Operands keep their order, so a premise reads no value that the body would not read.
#[must_use]
pub fn premise(body: &Expr, holds: bool) -> Expr {
    match (body, holds) {
        // The author wrote one comparison, so no part of it is a premise for the others.
        _ if body.as_record_comparison().is_some() || compares_optional_values(body) => {
            Expr::Literal(Literal::Bool(true))
        }
        (Expr::Implies(condition, conclusion), true) => build::all([(**condition).clone(), premise(conclusion, true)]),
        // `always all x: q` and `never some x: q` claim something of each row, so one row with its premise suffices.
        (Expr::Quantified { all, entity, body }, _) if *all == holds => {
            Expr::Quantified { all: false, entity: *entity, body: Box::new(premise(body, holds)) }
        }
        (Expr::Elements(all), true) if all.query == ListQuery::All => {
            Elements { query: ListQuery::Some, list: all.list.clone(), condition: premise(&all.condition, true) }.into()
        }
        (Expr::Not(inner), _) => premise(inner, !holds),
        (Expr::All(parts), false) => premise_of_denied_conjunction(parts),
        (Expr::Any(parts), true) => premise_of_claimed_disjunction(parts),
        (Expr::All(claims) | Expr::Any(claims), _) => premise_of_any(claims, holds),
        _ => Expr::Literal(Literal::Bool(true)),
    }
}

/// Returns true for the form into which `a == b` is translated if both are optional: both are absent, or both are
/// present and equal.
fn compares_optional_values(condition: &Expr) -> bool {
    let Expr::Any(cases) = condition else { return false };
    let [Expr::All(absent), Expr::All(present)] = &cases[..] else { return false };
    match (&absent[..], &present[..]) {
        ([Expr::Is(a, false), Expr::Is(b, false)], [Expr::Is(left, true), Expr::Is(right, true), _, ..]) => {
            (a, b) == (left, right)
        }
        _ => false,
    }
}

/// Reads `never p && q && r` as `always p && q implies !r`.
fn premise_of_denied_conjunction(parts: &[Expr]) -> Expr {
    let (conditions, last) = parts.split_at(parts.len().saturating_sub(1));
    build::all(conditions.iter().cloned().chain([premise_of_any(last, false)]))
}

/// Reads `always !p || !q || r || s` as `always p && q implies r || s`. The last operand is always a claim.
fn premise_of_claimed_disjunction(parts: &[Expr]) -> Expr {
    let before_last = parts.len().saturating_sub(1);
    let leading = parts.iter().take(before_last).take_while(|part| is_negation(part)).count();
    let (negations, claims) = parts.split_at(leading);

    let conditions = negations.iter().map(|negation| not(negation.clone()));
    build::all(conditions.chain([premise_of_any(claims, true)]))
}

/// Returns the condition that the premise of at least one claim holds.
fn premise_of_any(claims: &[Expr], holds: bool) -> Expr {
    any(claims.iter().map(|claim| premise(claim, holds)))
}

fn is_negation(part: &Expr) -> bool {
    matches!(part, Expr::Not(_) | Expr::Is(_, false))
}

#[cfg(test)]
mod tests {
    use crate::rules::premise::*;
    use selvedge_spec::ir::build::{implies, not};
    use selvedge_spec::ir::{EntityId, Root, StateId};
    use std::collections::BTreeSet;

    fn in_state(state: usize) -> Expr {
        Expr::In(Root::Bound(0), BTreeSet::from([StateId(state)]))
    }

    fn any_row(body: Expr) -> Expr {
        Expr::Quantified { all: false, entity: EntityId(0), body: Box::new(body) }
    }

    fn all_rows(body: Expr) -> Expr {
        Expr::Quantified { all: true, entity: EntityId(0), body: Box::new(body) }
    }

    /// Returns those of the states 0, 1 and 2 in which a single row satisfies the premise.
    fn satisfying_states(premise: &Expr) -> Vec<usize> {
        (0..3).filter(|state| satisfies(premise, *state)).collect()
    }

    fn satisfies(formula: &Expr, state: usize) -> bool {
        match formula {
            Expr::Literal(Literal::Bool(value)) => *value,
            Expr::In(_, states) => states.contains(&StateId(state)),
            Expr::Not(inner) => !satisfies(inner, state),
            Expr::All(parts) => parts.iter().all(|part| satisfies(part, state)),
            Expr::Any(parts) => parts.iter().any(|part| satisfies(part, state)),
            Expr::Quantified { body, .. } => satisfies(body, state),
            other => panic!("these tests do not use {other:?}"),
        }
    }

    #[test]
    fn equivalent_rules_have_equal_premises() {
        let claims = [
            (implies(in_state(0), in_state(1)), true),
            (any([not(in_state(0)), in_state(1)]), true),
            (build::all([in_state(0), not(in_state(1))]), false),
            (not(build::all([in_state(0), in_state(1)])), true),
            (all_rows(implies(in_state(0), in_state(1))), true),
            (any_row(build::all([in_state(0), in_state(1)])), false),
        ];
        for (body, holds) in claims {
            assert_eq!(satisfying_states(&premise(&body, holds)), [0], "{body:?}");
        }
    }

    #[test]
    fn a_rule_without_condition_is_exercised_in_every_state() {
        let either = any([in_state(0), in_state(1)]);
        for (body, holds) in [(in_state(0), true), (in_state(0), false), (either.clone(), true), (either, false)] {
            assert_eq!(satisfying_states(&premise(&body, holds)), [0, 1, 2], "{body:?}");
        }
    }

    #[test]
    fn only_a_universal_claim_needs_a_row() {
        assert!(!matches!(premise(&any_row(in_state(0)), true), Expr::Quantified { .. }));
        assert!(!matches!(premise(&all_rows(in_state(0)), false), Expr::Quantified { .. }));
        assert!(matches!(premise(&all_rows(in_state(0)), true), Expr::Quantified { all: false, .. }));
        assert!(matches!(premise(&any_row(in_state(0)), false), Expr::Quantified { all: false, .. }));
    }
}
