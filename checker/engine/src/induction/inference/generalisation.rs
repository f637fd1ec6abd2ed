//! Makes one guessed invariant do the work of many, by stating it as strongly as the observed rows allow.
//!
//! A table has found a clause for one state of each row, and knows the observations that would refute a stronger one.

use super::premises::Premises;
use super::table::{Clause, ClauseTable};
use selvedge_smt::guesses::merging::{excluded_cases, excluding};
use selvedge_spec::ir::{Expr, StateId};
use std::collections::BTreeSet;

/// A conjunction of conclusions of a table.
struct JointConclusion {
    condition: Expr,
    /// The indices of these conclusions.
    conjuncts: Vec<usize>,
}

/// Returns a clause as an invariant, with a strengthened conclusion and for all states in which no observation refutes it.
pub(super) fn generalised(table: &mut ClauseTable<'_>, clause: &Clause) -> Expr {
    let conclusion = strengthened_conclusion(table, clause);
    let states = widest_states(table, clause, &conclusion);
    table.space.invariant(table.system, &states, &table.premises(clause.premises), &conclusion.condition)
}

/// Joins a conclusion such as `!(Order[a.order] in Open)` with all others that exclude a state of the same row, or its
/// absence, and that hold under the same premises. Any other conclusion stays as it is.
fn strengthened_conclusion(table: &mut ClauseTable<'_>, clause: &Clause) -> JointConclusion {
    let own = table.space.conclusions[clause.conclusion].clone();
    let mut conjuncts = vec![clause.conclusion];
    let Some((root, entity, _)) = excluded_cases(&own) else { return JointConclusion { condition: own, conjuncts } };

    let mut excluded = BTreeSet::new();
    for other in 0..table.space.conclusions.len() {
        if let Some((other_root, _, cases)) = excluded_cases(&table.space.conclusions[other])
            && other_root == root
            && table.always_holds(&clause.states, clause.premises, other)
        {
            excluded.extend(cases);
            conjuncts.push(other);
        }
    }
    JointConclusion { condition: excluding(table.system, root, entity, &excluded), conjuncts }
}

/// Returns a set of states for each row of a clause, such that the conclusion holds for every combination of them.
///
/// Take a clause about an order in `Packed` and a payment in `Settled`. The order gains `Shipped` if the clause holds
/// for `(Shipped, Settled)`. The payment then gains `Refunded` only if it holds for both `(Packed, Refunded)` and
/// `(Shipped, Refunded)`.
fn widest_states(table: &mut ClauseTable<'_>, clause: &Clause, conclusion: &JointConclusion) -> Vec<BTreeSet<StateId>> {
    let mut state_sets = Vec::new();
    let mut combinations = vec![clause.states.clone()];
    for (row, entity) in table.space.entities.clone().into_iter().enumerate() {
        let own_state = clause.states[row];
        let with_own_state = combinations.clone();

        let mut states = BTreeSet::from([own_state]);
        for state in table.system.entity(entity).state_ids().filter(|state| *state != own_state) {
            let mut added = with_own_state.clone();
            added.iter_mut().for_each(|combination| combination[row] = state);
            if added.iter().all(|combination| conclusion.always_holds(table, combination, clause.premises)) {
                states.insert(state);
                combinations.extend(added);
            }
        }
        state_sets.push(states);
    }
    state_sets
}

impl JointConclusion {
    fn always_holds(&self, table: &mut ClauseTable<'_>, states: &[StateId], premises: Premises) -> bool {
        self.conjuncts.iter().all(|conjunct| table.always_holds(states, premises, *conjunct))
    }
}
