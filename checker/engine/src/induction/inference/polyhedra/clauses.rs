//! Reads from the text of the Horn clauses what an analysis needs to know before it starts.

use super::precision::AnalysisPrecision;
use selvedge_smt::guesses::horn::{Formula, HornClause, Number};
use selvedge_spec::ir::Arithmetic;
use std::collections::{BTreeMap, BTreeSet};

/// Returns true if a clause describes a violation of the *goal*, the rule to prove. Any other clause describes a step.
pub(super) fn is_goal(clause: &HornClause) -> bool {
    clause.head.is_none()
}

/// Returns the indices of the clauses that change a followed variable of an existing row, grouped by their number of
/// *resets*. A reset gives a followed number a value that ignores the old one, such as `count = 0`.
pub(super) fn changing_by_resets(clauses: &[HornClause], precision: &AnalysisPrecision) -> BTreeMap<usize, Vec<usize>> {
    let followed = precision.variables();
    let mut changing: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (index, clause) in clauses.iter().enumerate() {
        let changes_followed = clause.assignments().any(|(variable, _)| followed.contains(&variable));
        if clause.has_row && changes_followed {
            changing.entry(count_resets(clause, precision)).or_default().push(index);
        }
    }
    changing
}

fn count_resets(clause: &HornClause, precision: &AnalysisPrecision) -> usize {
    let of_numbers = clause.assignments().filter(|(variable, _)| precision.numbers.contains(variable));
    of_numbers.filter(|(variable, value)| !value.variables().contains(variable)).count()
}

/// Returns the inputs that a clause stores in a followed variable or tests together with one, also by way of other
/// inputs. If `total` is followed, `total += amount` relates `amount`, and the guard `amount <= cap` then relates the
/// input `cap`. The inputs that the goal reads count too.
pub(super) fn related_inputs(clause: &HornClause, followed: &BTreeSet<usize>, first_input: usize) -> BTreeSet<usize> {
    let inputs_among = |variables: BTreeSet<usize>| variables.into_iter().filter(|variable| *variable >= first_input);

    let mut related = followed.clone();
    if let Some(head) = &clause.head {
        related.extend(followed.iter().flat_map(|variable| head[*variable].variables()));
    }
    related.extend(inputs_among(clause.goal_variables()));

    // Each group has the variables that one conjunct of the body tests together.
    let mut groups: Vec<_> = clause.body.conjuncts().into_iter().map(Formula::variables).collect();
    while let Some(index) = groups.iter().position(|group| !group.is_disjoint(&related)) {
        related.extend(inputs_among(groups.swap_remove(index)));
    }
    inputs_among(related).collect()
}

/// Returns 1, and the constants that some clauses add, subtract or multiply by.
pub(super) fn factors_of(clauses: &[HornClause]) -> BTreeSet<i128> {
    let mut factors = BTreeSet::from([1]);
    for clause in clauses {
        let numbers = clause.body.comparisons().into_iter().flatten().chain(clause.head.iter().flatten());
        for part in numbers.flat_map(Number::parts) {
            if let Number::Computed(Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul, operands) = part {
                factors.extend(operands.iter().filter_map(Number::as_constant).map(i128::abs));
            }
        }
    }
    factors
}
