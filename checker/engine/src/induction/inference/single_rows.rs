//! Proves rules about one row with the invariants that [Spacer](selvedge_smt::guesses::horn) or an
//! [interval analysis](super::intervals) derives from the commands.

use super::intervals;
use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use crate::induction::solver::SmtSolver;
use crate::induction::strategy::InductionState;
use selvedge_smt::guesses::horn::RowTuple;
use selvedge_spec::internal::not;
use selvedge_spec::ir::{EntityId, Expr};

/// The work for one rule, in the solver's units.
const RULE_WORK: u32 = 1_000_000;

/// The most invariants of an answer. More would rather list the rows than explain them.
const MAX_LEMMAS: usize = 40;

impl<'a> Prover<'_, 'a> {
    pub(in crate::induction) fn infer_for_single_rows(&mut self, state: &mut InductionState<'a>) -> Result<(), String> {
        let failed: Vec<_> = state.failures.iter().map(|failure| failure.claim.clone()).collect();
        for goal in failed {
            let Some((entity, condition)) = about_each_row(&goal) else { continue };
            let is_open = |prover: &Self| goal.rule.is_some_and(|rule| prover.evidence.is_open(rule));

            if is_open(self) {
                let lemmas = self.lemmas_of_spacer(entity, &condition, &state.proved)?;
                self.confirm_for_each_row(state, entity, lemmas, &goal)?;
            }
            if is_open(self) {
                let invariant = intervals::invariant_for(self.setting.places.system, entity, &condition);
                self.confirm_for_each_row(state, entity, invariant.into_iter().collect(), &goal)?;
            }
        }
        Ok(())
    }

    /// Tries to prove a goal together with some conditions on each row of an entity.
    fn confirm_for_each_row(
        &mut self,
        state: &mut InductionState<'a>,
        entity: EntityId,
        lemmas: Vec<Expr>,
        goal: &InductiveClaim<'a>,
    ) -> Result<(), String> {
        if (1..=MAX_LEMMAS).contains(&lemmas.len()) {
            let conditions = lemmas.into_iter().map(|lemma| Expr::Quantified { all: true, entity, body: lemma.into() });
            let guessed = conditions.map(|condition| InductiveClaim::invariant(String::new(), condition));
            let mut claims = state.proved.iter().cloned().chain(guessed).chain([goal.clone()]).collect();
            self.confirm(state, &mut claims, goal)?;
        }
        Ok(())
    }

    fn lemmas_of_spacer(
        &self,
        entity: EntityId,
        goal: &Expr,
        proved: &[InductiveClaim<'a>],
    ) -> Result<Vec<Expr>, String> {
        let Some(tuple) = RowTuple::new(self.setting.places.system, entity) else { return Ok(Vec::new()) };
        let known = proved.iter().filter_map(about_each_row).filter(|(of, _)| *of == entity);
        let known: Vec<_> = known.map(|(_, condition)| condition).collect();

        // Spacer reports some limits as errors, so any other answer only means that it has found nothing.
        let mut solver = SmtSolver::start(self.setting.options, self.setting.started)?;
        let question = format!("{}{}(check-sat)", solver.reset(RULE_WORK), tuple.script(&known, goal));
        if solver.send(&question)? != ["sat"] {
            return Ok(Vec::new());
        }

        Ok(tuple.lemmas(&solver.send("(get-model)")?.join("\n")))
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
