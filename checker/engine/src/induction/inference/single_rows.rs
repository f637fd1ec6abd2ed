//! Proves rules about one row with the invariants that the [polyhedral analysis](super::polyhedra) derives from the commands.
//!
//! The analysis gets a goal and the facts that are known of a row, and returns linear conditions that imply the goal.
//! These are only guesses, which the induction then proves or drops. For each rule, four attempts are made in turn,
//! until one yields conditions:
//!
//! 1. A thorough analysis, with all that is proved so far.
//! 2. The same, with limits on the elements of lists.
//! 3. A brief analysis, without the invariants that were found for earlier rules.
//! 4. Brief analyses for a smaller goal: that the counters in the rule never saturate.

use super::InvariantSearch;
use super::polyhedra::{self, BRIEF, THOROUGH};
use crate::induction::claims::InductiveClaim;
use crate::induction::proof::ProofTarget;
use crate::induction::solver::SolverError;
use crate::runs::constants_of;
use selvedge_smt::guesses::horn::{RowFacts, RowGoal, RowTuple};
use selvedge_spec::ir::build::{self, not};
use selvedge_spec::ir::{EntityId, Expr, System};
use selvedge_spec::places::number;

/// A rule about each row of one entity, in the form that the analysis takes.
struct RowProblem<'a> {
    entity: EntityId,
    /// The variables that stand for a row.
    tuple: RowTuple<'a>,
    goal: RowGoal<'a>,
}

impl<'a> RowProblem<'a> {
    /// Returns `None` if the claim reads more than one row, or the analysis does not cover its entity.
    fn of(system: &'a System, claim: &InductiveClaim<'a>) -> Option<Self> {
        let (entity, goal) = goal_for_each_row(claim)?;
        Some(Self { entity, tuple: RowTuple::new(system, entity)?, goal })
    }
}

impl<'a> InvariantSearch<'_, 'a> {
    /// Tries to prove each open rule about one row for which the induction has failed.
    /// Each success adds the rule and its invariants to `state.proved`, so the later rules can use them.
    pub(super) fn infer_for_single_rows(&mut self) -> Result<(), SolverError> {
        let failed: Vec<_> = self.state.failures.iter().map(|failure| failure.claim.clone()).collect();
        let proved_at_start = self.state.proved.clone();
        for claim in failed {
            if self.is_open_goal(&claim) {
                self.infer_for_single_row(&claim, &proved_at_start)?;
            }
        }
        Ok(())
    }

    /// Tries to prove a claim, if it is about one row.
    pub(super) fn infer_for_single_row(
        &mut self,
        claim: &InductiveClaim<'a>,
        proved_at_start: &[InductiveClaim<'a>],
    ) -> Result<(), SolverError> {
        let Some(problem) = RowProblem::of(self.setting.system_with_logs, claim) else { return Ok(()) };
        match self.conditions_for(&problem, &self.state.proved, proved_at_start) {
            Some(conditions) => {
                let guesses = conditions.into_iter().map(|condition| guess_for_each_row(problem.entity, condition));
                let claims = self.state.proved.iter().cloned().chain(guesses).chain([claim.clone()]).collect();
                self.confirm(claims, ProofTarget::Only(claim))?;
            }
            None => self.prove_unsaturated_counters(&problem)?,
        }
        Ok(())
    }

    /// Makes the first three attempts. Returns conditions on a row that seem to be inductive together with the goal.
    fn conditions_for(
        &self,
        problem: &RowProblem<'a>,
        proved: &[InductiveClaim<'a>],
        proved_at_start: &[InductiveClaim<'a>],
    ) -> Option<Vec<Expr>> {
        let RowProblem { entity, tuple, goal } = problem;
        let known = facts_about(*entity, proved);
        let known_at_start = facts_about(*entity, proved_at_start);
        let has_grown = known.conditions != known_at_start.conditions;

        if let Some(invariant) = self.invariant_for(tuple, &known, goal, THOROUGH) {
            return Some(vec![invariant]);
        }
        if let Some(conditions) = self.conditions_with_element_limits(problem, known) {
            return Some(conditions);
        }
        // The invariant of an earlier rule can have enough cases to use up the work for this one.
        if has_grown && let Some(invariant) = self.invariant_for(tuple, &known_at_start, goal, BRIEF) {
            return Some(vec![invariant]);
        }
        None
    }

    /// Makes the second attempt. The analysis knows only the length and the sum of a list, and a limit on the elements
    /// relates the two: if each entry has at least 32 bytes, and all together at most 4,096, there are at most 128.
    fn conditions_with_element_limits(&self, problem: &RowProblem<'a>, mut known: RowFacts) -> Option<Vec<Expr>> {
        let RowProblem { entity, tuple, goal } = problem;
        let seen_rows: Vec<_> = self.evidence.seen_worlds.iter().flat_map(|(world, _)| world.rows(*entity)).collect();
        let constants = constants_of(self.setting.system_with_logs).iter().filter_map(number).collect();

        // Each guessed limit needs an invariant of its own. The limit is assumed while that is sought, as the induction
        // hypothesis, and stays only if the search succeeds.
        let mut conditions = Vec::new();
        for limit in tuple.element_limits(&seen_rows, &constants) {
            known.limits.push(limit);
            match self.invariant_for(tuple, &known, &RowGoal::Elements(limit), THOROUGH) {
                Some(invariant) => conditions.push(invariant),
                None => _ = known.limits.pop(),
            }
        }
        if known.limits.is_empty() {
            return None;
        }

        conditions.push(self.invariant_for(tuple, &known, goal, THOROUGH)?);
        conditions.dedup();
        conditions.extend(known.limits.iter().map(|limit| limit.condition()));
        Some(conditions)
    }

    /// Makes the fourth attempt, and proves what it finds.
    ///
    /// A counter *saturates* if it stops at the greatest value of its type, such as 255. An equation like
    /// `sent == acked + lost` holds only while none does. Proving `sent < 255` involves few variables, and lets a later
    /// inference prove an equation between more variables than one analysis can follow.
    fn prove_unsaturated_counters(&mut self, problem: &RowProblem<'a>) -> Result<(), SolverError> {
        let RowProblem { entity, tuple, goal } = problem;
        let known = facts_about(*entity, &self.state.proved);
        for limit in tuple.unsaturated_counters(&tuple.clauses(&known, goal)) {
            if let Some(invariant) = self.invariant_for(tuple, &known, &RowGoal::Condition(limit.clone()), BRIEF) {
                let lemma = guess_for_each_row(*entity, build::all([limit, invariant]));
                let claims = [&self.state.proved[..], &[lemma]].concat();
                self.confirm(claims, ProofTarget::AllClaims)?;
            }
        }
        Ok(())
    }

    /// Runs the analysis within some budgets of work.
    fn invariant_for(
        &self,
        tuple: &RowTuple<'_>,
        known: &RowFacts,
        goal: &RowGoal<'_>,
        budgets: &[usize],
    ) -> Option<Expr> {
        polyhedra::invariant_for(tuple, &tuple.clauses(known, goal), budgets, &|| self.evidence.stop().is_some())
    }
}

/// Collects the conditions that some proved claims state of each row of an entity.
fn facts_about(entity: EntityId, proved: &[InductiveClaim<'_>]) -> RowFacts {
    let of_entity = proved.iter().filter_map(about_each_row).filter(|(of, _)| *of == entity);
    RowFacts { conditions: of_entity.map(|(_, condition)| condition).collect(), limits: Vec::new() }
}

fn guess_for_each_row<'a>(entity: EntityId, condition: Expr) -> InductiveClaim<'a> {
    InductiveClaim::guess(Expr::Quantified { all: true, entity, body: condition.into() })
}

/// Returns the entity and the goal of a claim; `None` if it reads other rows, the clock, or an earlier world.
fn goal_for_each_row<'a>(claim: &InductiveClaim<'a>) -> Option<(EntityId, RowGoal<'a>)> {
    match claim.about_steps() {
        Some((rule, _)) if rule.condition.relates_rows() || rule.condition.reads_clock() || rule.reads_basis() => None,
        Some((rule, value)) => Some((rule.entity, RowGoal::Step(rule, value))),
        None => about_each_row(claim).map(|(entity, condition)| (entity, RowGoal::Condition(condition))),
    }
}

/// Returns the condition that a claim states of each row of an entity, if it reads nothing else.
fn about_each_row(claim: &InductiveClaim<'_>) -> Option<(EntityId, Expr)> {
    let (entity, body) = match claim.condition()? {
        Expr::Quantified { all: true, entity, body } => (entity, *body),
        Expr::Not(inner) => {
            let Expr::Quantified { all: false, entity, body } = *inner else { return None };
            (entity, not(*body))
        }
        _ => return None,
    };
    (!body.relates_rows() && !body.reads_clock()).then_some((entity, body))
}
