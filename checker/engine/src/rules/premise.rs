//! The premise of a rule: the condition under which the rule restricts anything.
//!
//! A rule whose premise never holds is vacuous, not proved.

use selvedge_spec::internal::not;
use selvedge_spec::ir::{Elements, Expr, ListQuery, Literal};

/// Derives the premise of a rule's body. `holds` is true if the rule claims that the body holds (`always`), and false
/// if it claims that the body does not hold (`never`).
///
/// The premise of `p implies q` is `p`, and that of `all x: ...` is the existence of an `x`. Equivalent rules have
/// equal premises: `!p || q` and `x is none || q` are implications, and `never p && q` is `always p implies !q`, so the
/// last operand of a conjunction is the claim and the others are its premise.
///
/// Operands keep their order, so a premise reads no value that the body would not read.
#[must_use]
pub fn premise(body: &Expr, holds: bool) -> Expr {
    match (body, holds) {
        // The author wrote one comparison, so no field is a premise for the others.
        _ if body.as_record_comparison().is_some() => Expr::Literal(Literal::Bool(true)),
        (Expr::Implies(condition, conclusion), true) => {
            Expr::All(vec![(**condition).clone(), premise(conclusion, true)])
        }
        (Expr::Quantified { all, entity, body }, _) if *all == holds => {
            Expr::Quantified { all: false, entity: *entity, body: Box::new(premise(body, holds)) }
        }
        (Expr::Elements(all), true) if all.query == ListQuery::All => {
            Elements { query: ListQuery::Some, list: all.list.clone(), condition: premise(&all.condition, true) }.into()
        }
        (Expr::Not(inner), _) => premise(inner, !holds),
        (Expr::All(parts), false) => chain(parts, parts.len().saturating_sub(1), Clone::clone, false),
        (Expr::Any(parts), true) => {
            let before_last = parts.len().saturating_sub(1);
            let leading = parts.iter().take(before_last).take_while(|part| is_negation(part)).count();
            chain(parts, leading, |part| not(part.clone()), true)
        }
        (Expr::All(parts) | Expr::Any(parts), _) => Expr::Any(parts.iter().map(|part| premise(part, holds)).collect()),
        _ => Expr::Literal(Literal::Bool(true)),
    }
}

/// Combines the first `count` operands, each converted to a premise by `convert`, with the premise of the remaining
/// ones.
fn chain(parts: &[Expr], count: usize, convert: impl Fn(&Expr) -> Expr, holds: bool) -> Expr {
    let (leading, remaining) = parts.split_at(count);
    let remaining = Expr::Any(remaining.iter().map(|part| premise(part, holds)).collect());
    Expr::All(leading.iter().map(convert).chain([remaining]).collect())
}

fn is_negation(part: &Expr) -> bool {
    matches!(part, Expr::Not(_) | Expr::Is(_, false))
}

#[cfg(test)]
mod tests {
    use crate::rules::premise::*;
    use selvedge_spec::internal::{implies, not};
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
            (Expr::Any(vec![not(in_state(0)), in_state(1)]), true),
            (Expr::All(vec![in_state(0), not(in_state(1))]), false),
            (not(Expr::All(vec![in_state(0), in_state(1)])), true),
            (all_rows(implies(in_state(0), in_state(1))), true),
            (any_row(Expr::All(vec![in_state(0), in_state(1)])), false),
        ];
        for (body, holds) in claims {
            assert_eq!(satisfying_states(&premise(&body, holds)), [0], "{body:?}");
        }
    }

    #[test]
    fn a_rule_without_condition_is_exercised_in_every_state() {
        let either = Expr::Any(vec![in_state(0), in_state(1)]);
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
