//! Lists the simple guesses about the rows of each entity, for a caller that wants all invariants, such as a migration.
//!
//! Each is a clause. The *support* of a clause is the number of observed rows that satisfy its premise. The conclusion
//! `NO_ROWS` says that there is no such row. A speculative conclusion is not listed.

use super::premises::first_premises;
use super::ranking::MIN_SUPPORT;
use super::spaces::{ClauseSpaces, SpaceId};
use selvedge_smt::guesses::candidates::{Candidate, CandidateRows};
use selvedge_smt::guesses::clauses::NO_ROWS;
use selvedge_spec::ir::{EntityId, Expr, Path, System};
use std::collections::BTreeSet;

/// Lists the clauses that hold in the observed rows of an entity, and have at most one premise, which is a *flag*: a
/// test of a Boolean or an enum.
pub(super) fn of_observed_states(spaces: &mut ClauseSpaces<'_>, entity: EntityId) -> Vec<Candidate> {
    // The *space* of an entity numbers its possible premises and conclusions, and its premises begin with the flags.
    let flag_count = spaces.vocabularies()[entity.0].flags().len();
    let flag_premises = first_premises(flag_count);
    let clauses = spaces.clauses_of_entity(entity, flag_premises, &|conclusion| *conclusion != NO_ROWS);

    let table = spaces.table(SpaceId::of_entity(entity));
    let mut guesses = Vec::new();
    for clause in clauses {
        let premise = match table.premises(clause.premises)[..] {
            [] => None,
            [flag] => Some(flag.clone()),
            _ => continue,
        };
        let condition = table.space.conclusions[clause.conclusion].clone();
        // A premise needs enough observations. One that reads the same fields as the conclusion, as in "an order with
        // `is_express` has `is_express`", relates no fields to each other.
        let is_likely = match &premise {
            Some(premise) => clause.support >= MIN_SUPPORT && paths_of(premise) != paths_of(&condition),
            None => true,
        };
        if is_likely {
            // A clause has a state for each of its rows, and these clauses are about one row.
            let state = clause.states[0];
            let rows = CandidateRows { entity, premise, states: [state].into() };
            guesses.push(Candidate { rows: Some(rows), condition });
        }
    }
    guesses
}

/// Guesses every conclusion that is not speculative for the states that no run has reached. The stored rows of a
/// migration can be in such a state, and no observation refutes a guess about it.
pub(super) fn of_unobserved_states(system: &System, spaces: &mut ClauseSpaces<'_>, entity: EntityId) -> Vec<Candidate> {
    let declared = system.entity(entity);
    let table = spaces.table(SpaceId::of_entity(entity));

    let mut guesses = Vec::new();
    for state in declared.state_ids() {
        // The static analysis has no facts for a state in which it finds that no row can be.
        let is_statically_possible = declared.facts[state.0].is_some();
        if !is_statically_possible || table.has_observed(&[state]) {
            continue;
        }
        let conclusions = table.space.conclusions.iter().enumerate();
        for (_, condition) in conclusions.filter(|(index, it)| **it != NO_ROWS && !table.is_speculative(*index)) {
            let rows = CandidateRows { entity, premise: None, states: [state].into() };
            guesses.push(Candidate { rows: Some(rows), condition: condition.clone() });
        }
    }
    guesses
}

fn paths_of(condition: &Expr) -> BTreeSet<Path> {
    let mut paths = BTreeSet::new();
    condition.visit_paths(&mut |path| _ = paths.insert(path.clone()));
    paths
}
