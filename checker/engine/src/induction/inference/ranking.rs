//! Ranks the clauses that could help to prove that a step keeps a claim. The lowest rank is tried first.
//!
//! The *support* of a clause is the number of observations that satisfy the premises. For example, the clause `o in
//! Shipped implies some p in Payment: p.order == o.id` has one premise, and its support counts the shipped orders that
//! were seen. Its conclusion *asks for a row*: it can only be true if some row, the *witness*, exists.
//!
//! A rank is a sum of penalties. Their weights are heuristics: they decide only which proofs are found in time.

use super::table::{Clause, ClauseTable};
use crate::induction::claims::{asks_for_row, brings_rows};
use selvedge_smt::guesses::flow::{ValueFlow, roots_within};
use selvedge_smt::guesses::terms::is_aggregate;
use selvedge_spec::ir::{Comparison, Expr};
use selvedge_spec::places::{PlaceId, ValueSort};
use std::collections::BTreeSet;

/// The penalty for each entity of a clause that the step and the claim do not read.
const UNREAD_PENALTY: usize = 4;

/// The penalty for a clause that asks for no row, if the claim does. A row that has to exist after a step mostly existed
/// before it, in an earlier state, and only a clause that asks for a row says so.
const NO_WITNESS_PENALTY: usize = 9;

/// The penalty for an equation that has failed in another spelling, or for other states. Its `<=` and `>=` then come first.
const FAILED_PENALTY: usize = 8;

/// The penalty for each premise, and for each row after the first.
const PART_PENALTY: usize = 3;

/// The penalty for each value that a clause reads, and that the step and the claim do not.
const FOREIGN_PENALTY: usize = 1;

/// The penalty for a conclusion that is worth a try only if it excludes a world that the solver has shown.
const SPECULATIVE_PENALTY: usize = 3;

/// The penalty for comparing two stored values in a way that the declaration never does.
const UNSUGGESTED_PENALTY: usize = 4;

/// The penalty for less support than [`MIN_SUPPORT`].
const LITTLE_SUPPORT_PENALTY: usize = 4;

/// The penalty for a conclusion with `!=`.
const DISEQUALITY_PENALTY: usize = 2;

/// The penalty for a conclusion that has a count or a sum, or asks for a row.
const COSTLY_PENALTY: usize = 5;

/// The penalty that such a conclusion gets instead if it is an equation.
const COSTLY_EQUATION_PENALTY: usize = 4;

/// The minimum support of a likely clause. With less, nearly every conclusion would hold.
pub(super) const MIN_SUPPORT: usize = 4;

/// The value that a conclusion has when its clause is assumed.
const ASSUMED_VALUE: bool = true;

/// The facts about a step and a claim on which the ranks depend.
pub(super) struct ClauseRanking<'r, 'a> {
    pub(super) flow: &'r ValueFlow<'a>,
    /// The keys, fields and inputs that the step and the claim read.
    pub(super) places: &'r BTreeSet<PlaceId>,
    /// For each entity, true if they read its rows.
    pub(super) is_read: &'r [bool],
    /// True if the claim says that some row exists.
    pub(super) needs_witness: bool,
    pub(super) failed_equations: &'r FailedEquations,
}

/// The equations with an aggregate that some step has broken, each as its [leaves](leaves_of_equation). They are
/// remembered because a failed proof about a count takes seconds.
#[derive(Default)]
pub(super) struct FailedEquations(BTreeSet<BTreeSet<Expr>>);

impl FailedEquations {
    /// Adds the equations in a condition that some step has broken.
    pub(super) fn add_all_in(&mut self, condition: &Expr) {
        condition.visit(&mut |part| self.0.extend(leaves_of_equation(part)));
    }

    fn contains(&self, conclusion: &Expr) -> bool {
        leaves_of_equation(conclusion).is_some_and(|leaves| self.0.contains(&leaves))
    }
}

impl ClauseRanking<'_, '_> {
    pub(super) fn rank(&self, table: &ClauseTable<'_>, clause: &Clause) -> usize {
        let unread = table.space.entities.iter().filter(|entity| !self.is_read[entity.0]).count();
        let conclusion = &table.space.conclusions[clause.conclusion];
        let lacks_witness = self.needs_witness && !asks_for_row(conclusion, ASSUMED_VALUE);
        let has_failed = self.failed_equations.contains(conclusion);
        base_rank(self.flow, table, clause, self.places)
            + FAILED_PENALTY * usize::from(has_failed)
            + UNREAD_PENALTY * unread
            + NO_WITNESS_PENALTY * usize::from(lacks_witness)
    }
}

/// Short clauses with many observations are more often true, and those that read the same values as the step and the
/// claim more often help. `of_question` has the keys, fields and inputs that these two read.
fn base_rank(flow: &ValueFlow<'_>, table: &ClauseTable<'_>, clause: &Clause, of_question: &BTreeSet<PlaceId>) -> usize {
    let roots = roots_within(&table.space.entities);
    let conclusion = &table.space.conclusions[clause.conclusion];
    let premises = table.premises(clause.premises);

    let mut read = BTreeSet::new();
    premises.iter().chain([&conclusion]).for_each(|part| flow.collect_reads(part, &roots, &mut read));
    let foreign =
        read.difference(of_question).filter(|place| flow.places.all[**place].sort != ValueSort::Record).count();

    let mut rank = PART_PENALTY * (premises.len() + table.space.entities.len() - 1) + FOREIGN_PENALTY * foreign;
    if table.is_speculative(clause.conclusion) {
        rank += SPECULATIVE_PENALTY;
    }
    if !flow.suggests(conclusion, &roots) {
        rank += UNSUGGESTED_PENALTY;
    }
    if clause.support < MIN_SUPPORT {
        rank += LITTLE_SUPPORT_PENALTY;
    }
    if matches!(conclusion, Expr::Compare(Comparison::Ne, ..)) {
        rank += DISEQUALITY_PENALTY;
    }
    if brings_rows(conclusion, ASSUMED_VALUE) {
        let is_equation = matches!(conclusion, Expr::Compare(Comparison::Eq, ..));
        rank += if is_equation { COSTLY_EQUATION_PENALTY } else { COSTLY_PENALTY };
    }
    rank
}

/// Returns the values, constants and states in an equation with an aggregate, which are the same in any order of its parts.
fn leaves_of_equation(condition: &Expr) -> Option<BTreeSet<Expr>> {
    if !matches!(condition, Expr::Compare(Comparison::Eq, ..)) || !condition.contains(is_aggregate) {
        return None;
    }
    let mut leaves = BTreeSet::new();
    condition.visit(&mut |part| {
        if matches!(part, Expr::Path(_) | Expr::Literal(_) | Expr::In(..)) {
            leaves.insert(part.clone());
        }
    });
    Some(leaves)
}
