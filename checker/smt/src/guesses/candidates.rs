//! Guesses that have passed their tests, and the range from which they come.

use super::bound_row::BoundRow;
use super::terms::conjunction;
use selvedge_spec::ir::build::implies;
use selvedge_spec::ir::{EntityId, Expr, StateId, System};
use std::collections::BTreeSet;

/// The range of guesses. Each is tried only if those before it are not enough.
#[derive(Clone, Copy, PartialEq)]
pub enum Breadth {
    /// Clauses over one row and those that it names, with at most one premise.
    Plain,
    /// Also such clauses over two rows.
    Pairs,
    /// More premises and conclusions for one row, and totals over whole entities.
    Wide,
    /// Clauses with several premises, over up to three rows.
    Long,
}

/// A guess that no observed world refutes.
#[derive(Clone)]
pub struct Candidate {
    /// The rows that satisfy the condition; `None` if it is about the whole world.
    pub rows: Option<CandidateRows>,
    pub condition: Expr,
}

/// The rows of an entity that are in one of the `states` and satisfy the `premise`, such as the paid `Held` bookings.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct CandidateRows {
    pub entity: EntityId,
    pub premise: Option<Expr>,
    pub states: BTreeSet<StateId>,
}

impl Candidate {
    /// Returns the body of the rule that states the candidate. With the condition `a.price > 0`, the paid `Held`
    /// bookings give "each booking `a` that is `Held` and has `a.paid` has `a.price > 0`".
    pub fn invariant(&self, system: &System) -> Expr {
        let Some(CandidateRows { entity, premise, states }) = &self.rows else { return self.condition.clone() };
        let row = BoundRow { system, entity: *entity, depth: 0 };

        // The selection also leaves out the rows that lack an optional value which the condition reads.
        let selection = row.selection(states, premise.as_ref().as_slice(), Some(&self.condition));
        Expr::Quantified { all: true, entity: *entity, body: implication(selection, &self.condition).into() }
    }
}

pub fn implication(premises: Vec<Expr>, conclusion: &Expr) -> Expr {
    if premises.is_empty() { conclusion.clone() } else { implies(conjunction(premises), conclusion.clone()) }
}
