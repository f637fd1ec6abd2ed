//! The spaces of clauses: their possible premises and conclusions.
//!
//! | module | job |
//! |---|---|
//! | `settings` | the spaces and premises of each `Breadth`, a stage of ever more costly guessing |
//! | `one_row` | the space over one row of an entity |
//! | `several_rows` | the spaces over two and three rows |

mod one_row;
mod settings;
mod several_rows;

use super::bound_row::BoundRow;
use super::candidates::{Breadth, implication};
use super::flow::ValueFlow;
use super::templates::Vocabulary;
use super::terms::{add_new, column, compare, not};
use selvedge_spec::ir::build::{self};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Root, Slot, StateId, System};
use std::collections::BTreeSet;

/// The conclusion which says that no rows satisfy the premises.
pub const NO_ROWS: Expr = Expr::NEVER;

/// The clauses over different rows of some entities.
#[derive(Clone, PartialEq)]
pub struct ClauseSpace {
    /// The entity of each row. Each gets a quantifier, the first one outermost. So the index of a row is the *depth* of
    /// its quantifier, and premises and conclusions read it as `Root::Bound(depth)`.
    pub entities: Vec<EntityId>,
    pub premises: Vec<Expr>,
    pub conclusions: Vec<Expr>,
    /// The maximum number of premises of one clause.
    pub max_premises: usize,
    /// True if a budget left out some conclusions.
    pub is_cut: bool,
}

impl ClauseSpace {
    /// Lists the spaces of a breadth, those of fewer rows first. They lack equations between numbers, which only
    /// observed rows can suggest.
    pub fn all(flow: &ValueFlow<'_>, vocabularies: &[Vocabulary<'_>], breadth: Breadth) -> Vec<Self> {
        // The entities that the flow does not cover come last, and get a space without clauses.
        let (covered, others) = vocabularies.split_at(vocabularies.partition_point(|it| flow.covers(it.row.entity)));
        let mut spaces: Vec<_> = covered.iter().map(|own| one_row::space(flow, own, vocabularies, breadth)).collect();
        spaces.extend(others.iter().map(|other| Self {
            entities: vec![other.row.entity],
            premises: Vec::new(),
            conclusions: Vec::new(),
            max_premises: 0,
            is_cut: false,
        }));
        spaces.extend(several_rows::spaces(flow, covered, breadth));
        spaces
    }

    /// Adds the tests under which a condition on the rows can be read, such as `a.fee is some` for `a.fee > 0`.
    fn require(&self, system: &System, condition: &Expr, tests: &mut Vec<Expr>) {
        for (depth, entity) in self.entities.iter().enumerate() {
            BoundRow { system, entity: *entity, depth }.require(condition, tests);
        }
    }

    /// States that a condition on the rows can be read, and is true.
    pub fn test(&self, system: &System, condition: Expr) -> Expr {
        let mut parts = Vec::new();
        self.require(system, &condition, &mut parts);
        parts.push(condition);
        build::all(parts)
    }

    /// Returns the body of the rule that states a clause. `states[i]` has the states of the row at index `i`.
    pub fn invariant(
        &self,
        system: &System,
        states: &[BTreeSet<StateId>],
        premises: &[&Expr],
        conclusion: &Expr,
    ) -> Expr {
        let mut parts = self.distinct_rows_in(system, states);
        for premise in premises {
            self.require(system, premise, &mut parts);
            add_new(&mut parts, (*premise).clone());
        }
        self.require(system, conclusion, &mut parts);

        let mut body = clause_body(parts, conclusion);
        for entity in self.entities.iter().rev() {
            body = Expr::Quantified { all: true, entity: *entity, body: body.into() };
        }
        body
    }

    /// Lists the conditions that the rows differ from each other, and that each is in its states.
    fn distinct_rows_in(&self, system: &System, states: &[BTreeSet<StateId>]) -> Vec<Expr> {
        let key = |depth| Expr::Path(column(Root::Bound(depth), Slot::Key));
        let mut parts = Vec::new();
        for (depth, entity) in self.entities.iter().enumerate() {
            for earlier in (0..depth).filter(|earlier| self.entities[*earlier] == *entity) {
                parts.push(compare(Comparison::Ne, &key(earlier), &key(depth)));
            }
            let is_in_its_states = BoundRow { system, entity: *entity, depth }.selection(&states[depth], &[], None);
            parts.extend(is_in_its_states);
        }
        parts
    }
}

/// Returns `premises implies conclusion`. `a && b implies false` is written as `a implies !b`.
fn clause_body(mut premises: Vec<Expr>, conclusion: &Expr) -> Expr {
    if *conclusion == NO_ROWS
        && let Some(last) = premises.pop()
    {
        return implication(premises, &negated(last));
    }
    implication(premises, conclusion)
}

pub(super) fn negated(condition: Expr) -> Expr {
    match condition {
        Expr::Compare(order, left, right) => Expr::Compare(order.negated(), left, right),
        Expr::Exists(root, exists) => Expr::Exists(root, !exists),
        Expr::Is(path, is_some) => Expr::Is(path, !is_some),
        other => not(other),
    }
}
