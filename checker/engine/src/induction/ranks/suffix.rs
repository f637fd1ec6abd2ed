//! The facts that a proof has collected about a suffix of a hang, and the remainder that they leave.

use super::formulas::{ProofRow, Role, RowFormulas};
use super::regions::{Node, Regions};
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::progress::{Measure, RowSet};
use selvedge_spec::ir::Expr;
use selvedge_spec::ir::build::not;
use std::collections::BTreeMap;

/// Something that is true of each world or each step of a suffix.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Fact<'p> {
    /// A condition on a row is false.
    Never(ProofRow, &'p Expr),
    /// No step changes a measure of a row.
    Constant(ProofRow, &'p Measure),
    /// No row enters or leaves a set.
    SameMembers(&'p RowSet),
    /// The helper is a member of a set.
    HasHelper(&'p RowSet),
    Empty(&'p RowSet),
}

/// Formulas about the worlds and the steps that a suffix can still have.
#[derive(Clone)]
pub(super) struct Remainder {
    /// It speaks of the world before the step.
    pub(super) world: String,
    pub(super) step: String,
}

#[derive(Clone)]
pub(super) struct Suffix<'p> {
    /// A formula that is true of the waiting row in every reachable world.
    reachable: &'p str,
    /// The rows that exist throughout, each with the statement that it stays in some nodes.
    rows: BTreeMap<ProofRow, Remainder>,
    facts: Vec<Fact<'p>>,
}

impl<'p> Suffix<'p> {
    pub(super) fn new(reachable: &'p str) -> Self {
        Self { reachable, rows: BTreeMap::new(), facts: Vec::new() }
    }

    pub(super) fn has(&self, fact: Fact<'_>) -> bool {
        self.facts.contains(&fact)
    }

    pub(super) fn with(&self, fact: Fact<'p>) -> Self {
        let mut later = self.clone();
        later.facts.push(fact);
        later
    }

    /// Returns the suffix in which the row of some regions stays in some of their nodes.
    pub(super) fn within(&self, formulas: &mut RowFormulas<'_>, regions: &Regions<'_>, nodes: &[Node]) -> Self {
        let targets: Vec<_> = nodes.iter().map(|node| regions.is_in_node(formulas, node, Moment::After)).collect();
        let step = and(&[formulas.exists(regions.row.after()), or(&targets)]);

        let mut later = self.clone();
        later.rows.insert(regions.row, Remainder { world: regions.contains_row_in(formulas, nodes), step });
        later
    }

    /// Lists the rows that exist throughout: the helper, if there is one, and then the waiting row.
    pub(super) fn rows(&self) -> Vec<ProofRow> {
        self.rows.keys().rev().copied().collect()
    }

    pub(super) fn remainder(&self, formulas: &mut RowFormulas<'_>) -> Remainder {
        let mut of_world = vec![self.reachable.to_owned()];
        let mut of_step = vec![formulas.is_step_in_sight()];
        for Remainder { world, step } in self.rows.values() {
            of_world.push(world.clone());
            of_step.push(step.clone());
        }
        for fact in &self.facts {
            of_world.extend(fact.in_world(formulas, Moment::Before));
            of_step.extend(fact.in_world(formulas, Moment::After));
            of_step.extend(fact.in_step(formulas));
        }

        let world = and(&of_world);
        Remainder { step: and(&[world.clone(), and(&of_step)]), world }
    }

    /// Lists conditions on the waiting row that are true in each world.
    pub(super) fn conditions(&self) -> Vec<Expr> {
        let mut conditions = Vec::new();
        for fact in &self.facts {
            match fact {
                Fact::Never(row, condition) if row.role == Role::Waiting => conditions.push(not((*condition).clone())),
                Fact::Empty(set) => conditions.push(not(set.has_member.clone())),
                Fact::Never(..) | Fact::Constant(..) | Fact::SameMembers(_) | Fact::HasHelper(_) => {}
            }
        }
        conditions
    }
}

impl Fact<'_> {
    /// States the fact for one world of the step; `None` if it is about steps.
    fn in_world(self, formulas: &mut RowFormulas<'_>, moment: Moment) -> Option<String> {
        match self {
            Self::Never(row, condition) => Some(formulas.fails(condition, row.at(moment))),
            Self::HasHelper(set) => Some(formulas.is_member(set, ProofRow::helper(set).at(moment))),
            Self::Empty(set) => Some(formulas.fails(&set.has_member, formulas.waiting.at(moment))),
            Self::Constant(..) | Self::SameMembers(_) => None,
        }
    }

    /// States the fact for the step; `None` if it is about worlds.
    fn in_step(self, formulas: &mut RowFormulas<'_>) -> Option<String> {
        match self {
            Self::Constant(row, measure) => Some(formulas.compared("=", &measure.number, row)),
            // It is true of every row, and the arguments ask about these two.
            Self::SameMembers(set) => {
                let rows = [Role::Helper, Role::Addressed].map(|role| ProofRow { role, entity: set.entity });
                Some(and(&rows.map(|row| keeps_membership(formulas, set, row))))
            }
            Self::Never(..) | Self::HasHelper(_) | Self::Empty(_) => None,
        }
    }
}

fn keeps_membership(formulas: &mut RowFormulas<'_>, set: &RowSet, row: ProofRow) -> String {
    let stays_inside = and(&[row.before(), row.after()].map(|at| formulas.is_member(set, at)));
    let stays_outside = and(&[row.before(), row.after()].map(|at| formulas.is_no_member(set, at)));
    or(&[stays_inside, stays_outside])
}
