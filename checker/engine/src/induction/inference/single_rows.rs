//! Proves rules about one row with the invariants that the [polyhedral analysis](super::polyhedra) derives from the commands.

use super::polyhedra::{self, BRIEF, THOROUGH};
use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use crate::induction::strategy::InductionState;
use crate::runs::constants_of;
use selvedge_smt::guesses::horn::{RowFacts, RowGoal, RowTuple};
use selvedge_spec::internal::not;
use selvedge_spec::internal::places::number;
use selvedge_spec::ir::{EntityId, Expr};

impl<'a> Prover<'_, 'a> {
    pub(in crate::induction) fn infer_for_single_rows(
        &mut self,
        state: &mut InductionState<'a>,
        is_goal: &dyn Fn(usize) -> bool,
    ) -> Result<(), String> {
        let failed: Vec<_> = state.failures.iter().map(|failure| failure.claim.clone()).collect();
        let proved_before = state.proved.clone();
        for goal in failed {
            if goal.rule.is_some_and(|rule| is_goal(rule) && self.evidence.is_open(rule))
                && let Some((entity, row_goal)) = goal_for_each_row(&goal)
                && let Some(tuple) = RowTuple::new(self.setting.places.system, entity)
            {
                let known = facts_about(entity, &state.proved);
                let known_before = facts_about(entity, &proved_before);
                let has_grown = known.conditions != known_before.conditions;
                let mut conditions = self.conditions_for(entity, &tuple, &row_goal, known);
                // The invariant of an earlier rule can have enough cases to use up the work for this one.
                if conditions.is_none() && has_grown {
                    let invariant = self.invariant_for(&tuple, &known_before, &row_goal, BRIEF);
                    conditions = invariant.map(|invariant| vec![invariant]);
                }

                match conditions {
                    Some(conditions) => {
                        let guessed = conditions.into_iter().map(|condition| guess_for_each_row(entity, condition));
                        let mut claims = state.proved.iter().cloned().chain(guessed).chain([goal.clone()]).collect();
                        self.confirm(state, &mut claims, &|claim| claim.is_same(&goal))?;
                    }
                    None => self.prove_unsaturated_counters(entity, &tuple, &row_goal, state)?,
                }
            }
        }
        Ok(())
    }

    /// Tries to prove that the counters of a goal never saturate, which involves few variables. The wide inference can then
    /// prove an equation between more of them than one analysis can follow.
    fn prove_unsaturated_counters(
        &mut self,
        entity: EntityId,
        tuple: &RowTuple<'_>,
        goal: &RowGoal<'_>,
        state: &mut InductionState<'a>,
    ) -> Result<(), String> {
        let known = facts_about(entity, &state.proved);
        for limit in tuple.unsaturated_counters(&tuple.clauses(&known, goal)) {
            if let Some(invariant) = self.invariant_for(tuple, &known, &RowGoal::Condition(limit.clone()), BRIEF) {
                let lemma = guess_for_each_row(entity, Expr::All(vec![limit, invariant]));
                let mut claims = [&state.proved[..], &[lemma]].concat();
                self.confirm(state, &mut claims, &|_| true)?;
            }
        }
        Ok(())
    }

    /// Returns conditions on a row that are inductive together with a goal.
    fn conditions_for(
        &self,
        entity: EntityId,
        tuple: &RowTuple<'_>,
        goal: &RowGoal<'_>,
        mut known: RowFacts,
    ) -> Option<Vec<Expr>> {
        let system = self.setting.places.system;
        if let Some(invariant) = self.invariant_for(tuple, &known, goal, THOROUGH) {
            return Some(vec![invariant]);
        }

        // The goal may need limits of the elements in lists, each of which needs an invariant of its own.
        let rows: Vec<_> = self.evidence.seen_worlds.iter().flat_map(|(world, _)| world.rows(entity)).collect();
        let mut conditions = Vec::new();
        for limit in tuple.element_limits(&rows, &constants_of(system).iter().filter_map(number).collect()) {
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

fn facts_about(entity: EntityId, proved: &[InductiveClaim<'_>]) -> RowFacts {
    let of_entity = proved.iter().filter_map(about_each_row).filter(|(of, _)| *of == entity);
    RowFacts { conditions: of_entity.map(|(_, condition)| condition).collect(), limits: Vec::new() }
}

fn guess_for_each_row<'a>(entity: EntityId, condition: Expr) -> InductiveClaim<'a> {
    InductiveClaim::guess(Expr::Quantified { all: true, entity, body: condition.into() })
}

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
