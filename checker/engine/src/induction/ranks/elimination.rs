//! Applies the arguments to each component, until its remainder has no world or none of them applies.
//!
//! Take a fair `tick`, which counts `waited` up to 500 and then ends the wait. The measure `-waited` stays constant,
//! which leaves no step of `tick`. By fairness, `tick` is then disabled. But every waiting row enables it.

use super::components::components;
use super::dead_ends::DeadEnds;
use super::fairness::{Assumption, Source};
use super::formulas::{ProofRow, Role};
use super::measures::MeasureSearch;
use super::other_rows::{SetChange, has_step_that, members};
use super::questions::{Abort, RowQuestions};
use super::regions::{Node, Regions};
use super::suffix::{Fact, Remainder, Suffix};
use crate::ledger::Rank;
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::guesses::progress::{Measure, RowSet};
use selvedge_spec::ir::build::{all, not};
use selvedge_spec::ir::{Expr, StateId, System};
use std::collections::BTreeMap;

/// The maximum number of stuck components that are reported.
const MAX_STUCK: usize = 3;

/// What the arguments can use of one row.
pub(super) struct RowArguments {
    pub(super) assumptions: Vec<Assumption>,
    /// A formula under which its [deadlines](super::deadlines) are judged.
    pub(super) early: String,
    /// The measures to try, one group after the other.
    pub(super) measures: Vec<Vec<Measure>>,
}

/// A component to which no argument applies.
pub(super) struct StuckComponent {
    pub(super) states: Vec<StateId>,
    /// The condition that a waiting row is in it.
    pub(super) rows: Expr,
    /// A condition that this row satisfies in each world of the remainder.
    pub(super) dead_end: Expr,
}

/// The results for the components that were examined. It is a proof if none of them is stuck.
#[derive(Default)]
pub(super) struct SuffixFindings {
    pub(super) rank: Rank,
    pub(super) stuck: Vec<StuckComponent>,
}

/// What the arguments make of a component.
enum Move<'p> {
    /// A later suffix has this fact.
    Add(Fact<'p>),
    /// No world of the remainder can be reached.
    Exclude,
    GiveUp,
}

pub(super) struct Elimination<'p, 'a> {
    pub(super) rule: RowLiveness<'a>,
    /// The system with the hidden entities for messages.
    pub(super) system: &'a System,
    pub(super) questions: &'p mut RowQuestions<'a>,
    /// The waiting row, and a helper for each entity of the `sets`.
    pub(super) rows: &'p BTreeMap<ProofRow, RowArguments>,
    pub(super) flags: &'p BTreeMap<ProofRow, Vec<Expr>>,
    pub(super) sets: &'p [RowSet],
    pub(super) dead_ends: Option<&'p mut DeadEnds<'a>>,
}

impl<'p> Elimination<'p, '_> {
    /// Refutes the hangs of a row that stays among the `waiting` ones, and always satisfies the formula `reachable`.
    pub(super) fn run(mut self, waiting: &Regions<'_>, reachable: &'p str) -> Result<SuffixFindings, Abort> {
        let hang = Suffix::new(reachable).with(Fact::Never(waiting.row, self.rule.goal));
        let mut findings = SuffixFindings::default();
        self.eliminate(waiting, &waiting.nodes(), &hang, &mut findings)?;
        Ok(findings)
    }

    /// Applies an argument to each component of some nodes, and starts again with what remains of that component.
    fn eliminate(
        &mut self,
        regions: &Regions<'_>,
        nodes: &[Node],
        suffix: &Suffix<'p>,
        findings: &mut SuffixFindings,
    ) -> Result<(), Abort> {
        // For a helper, one stuck component ends the argument, and nobody asks for the others.
        let max_stuck = if regions.row.role == Role::Waiting { MAX_STUCK } else { 1 };

        for component in components(self.questions, regions, nodes, suffix)? {
            let suffix = suffix.within(&mut self.questions.formulas, regions, &component);
            let remainder = suffix.remainder(&mut self.questions.formulas);
            if findings.stuck.len() == max_stuck
                || !self.questions.is_possible(std::slice::from_ref(&remainder.world))?
            {
                continue;
            }

            match self.next_move(regions, &component, &suffix, &remainder, &mut findings.rank)? {
                Move::Add(fact) => self.eliminate(regions, &component, &suffix.with(fact), findings)?,
                Move::Exclude => {}
                Move::GiveUp => findings.stuck.push(StuckComponent {
                    states: component.iter().filter_map(Node::state).collect(),
                    rows: all([regions.condition_of(&component), not(self.rule.goal.clone())]),
                    dead_end: dead_end(regions, &component, &suffix),
                }),
            }
        }
        Ok(())
    }

    /// Tries the arguments on a component, the cheapest first, and notes in the rank what it has used.
    fn next_move(
        &mut self,
        regions: &Regions<'_>,
        component: &[Node],
        suffix: &Suffix<'p>,
        remainder: &Remainder,
        rank: &mut Rank,
    ) -> Result<Move<'p>, Abort> {
        if let Some(fact) = self.apply_fairness(suffix, remainder, rank)? {
            return Ok(Move::Add(fact));
        }
        if let Some(fact) = self.apply_measure(suffix, remainder, rank)? {
            return Ok(Move::Add(fact));
        }
        // The arguments about a set use the helper for any row, which it no longer is once it has been chosen.
        if regions.row.role == Role::Helper {
            return Ok(Move::GiveUp);
        }

        if let Some(dead_ends) = &mut self.dead_ends
            && dead_ends.is_excluded(self.rule.entity, &dead_end(regions, component, suffix))?
        {
            return Ok(Move::Exclude);
        }
        for set in self.sets.iter().filter(|set| !suffix.has(Fact::Empty(set))) {
            if let Some(fact) = self.apply_set(set, suffix, remainder, rank)? {
                return Ok(Move::Add(fact));
            }
        }
        Ok(Move::GiveUp)
    }

    /// Applies an assumption of fairness, or a proved rule.
    fn apply_fairness(
        &mut self,
        suffix: &Suffix<'p>,
        remainder: &Remainder,
        rank: &mut Rank,
    ) -> Result<Option<Fact<'p>>, Abort> {
        for row in suffix.rows() {
            let RowArguments { assumptions, early, .. } = &self.rows[&row];
            for assumption in assumptions {
                let fact = Fact::Never(row, &assumption.enabling.condition);
                if !suffix.has(fact) && assumption.ends_up_disabled(self.questions, remainder, early)? {
                    if let Source::Rule(index) = assumption.source {
                        rank.rules.insert(index);
                    }
                    return Ok(Some(fact));
                }
            }
        }
        Ok(None)
    }

    fn apply_measure(
        &mut self,
        suffix: &Suffix<'p>,
        remainder: &Remainder,
        rank: &mut Rank,
    ) -> Result<Option<Fact<'p>>, Abort> {
        for row in suffix.rows() {
            let entity = self.system.entity(row.entity);
            let mut search = MeasureSearch { questions: self.questions, row, entity, remainder };
            if let Some(measure) = search.further_constant(&self.rows[&row].measures, suffix)? {
                rank.add(&measure.text);
                return Ok(Some(Fact::Constant(row, measure)));
            }
        }
        Ok(None)
    }

    /// Applies the count of a set if rows can leave it, and otherwise its helper.
    fn apply_set(
        &mut self,
        set: &'p RowSet,
        suffix: &Suffix<'p>,
        remainder: &Remainder,
        rank: &mut Rank,
    ) -> Result<Option<Fact<'p>>, Abort> {
        if !suffix.has(Fact::SameMembers(set)) && has_step_that(SetChange::Leaves, set, self.questions, remainder)? {
            if has_step_that(SetChange::Enters, set, self.questions, remainder)? {
                return Ok(None);
            }
            if self.system.entity(set.entity).pending_for.is_none() {
                rank.add(&set.text);
            }
            return Ok(Some(Fact::SameMembers(set)));
        }

        // No row leaves the set. So it stays empty, or has a member for ever, which has to be refuted.
        let helper = ProofRow::helper(set);
        let with_helper = suffix.with(Fact::HasHelper(set));
        let regions = members(self.system, self.questions, helper, self.flags[&helper].clone(), &with_helper)?;
        let nodes = regions.nodes();
        let mut findings = SuffixFindings { rank: rank.clone(), stuck: Vec::new() };
        self.eliminate(&regions, &nodes, &with_helper, &mut findings)?;
        if !findings.stuck.is_empty() {
            return Ok(None);
        }

        *rank = findings.rank;
        match self.system.entity(set.entity).pending_for {
            _ if nodes.is_empty() => {}
            Some(receiver) => _ = rank.messages.insert(receiver),
            None => _ = rank.helpers.insert(set.entity),
        }
        Ok(Some(Fact::Empty(set)))
    }
}

/// Returns a condition that the waiting row satisfies in each world of a suffix within a component.
fn dead_end(regions: &Regions<'_>, component: &[Node], suffix: &Suffix<'_>) -> Expr {
    all([regions.facts_of(component)].into_iter().chain(suffix.conditions()))
}
