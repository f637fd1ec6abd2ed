//! Finds the guesses with which one step keeps one claim.
//!
//! The solver shows a small world from which the step breaks the claim. The best guesses that exclude this world are
//! assumed, and so on until there is none. A question about any number of rows then tells which of them are needed. So
//! the solver sees only the few guesses that have to do with the step.
//!
//! A *claim* is a statement to prove, known by its index. A *guess* is a claim that may be an invariant, and *excludes*
//! the worlds in which it is false. A claim is *accepted* if it is proved or needed anyway. It is *costly* if it
//! counts, adds or asks for rows, because assuming it brings further rows into a question.
//!
//! An edit here cannot prove a false rule, since the result is proved again. But it can lose proofs, even by reordering
//! assumptions, because the solver's work is limited. The tests in `checker/tests/unbounded/inference.rs` show that.
//! They need Z3.

use super::question::{Question, SumLaws};
use super::reads::read_by_step;
use super::selection::{ClaimSet, Selection};
use super::small_worlds::{SmallWorlds, WorldSize};
use crate::evidence::Evidence;
use crate::induction::claims::StepId;
use crate::induction::counterexample::MAX_SPARE;
use crate::induction::session::SmtSession;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::{Comparison, EntityId, Expr};

/// The maximum number of guesses with counts or sums that are tried one by one, if no small world tells which one
/// helps.
const MAX_BLIND_TRIES: usize = 16;

/// The maximum number of limits of counts that are then tried for the sake of a sum.
const MAX_TRIES_FOR_SUMS: usize = 3;

/// The result of the attempt to find a proof with the help of small worlds.
enum GuidedProof {
    /// A proof uses these claims.
    Found(ClaimSet),
    /// The step breaks the claim from a world that no guess excludes.
    Impossible,
    /// There is neither a proof nor such a world. The list has the costly guesses, apart from accepted claims, that
    /// were needed to exclude the largest worlds so far.
    Open(Vec<usize>),
}

impl<'a> Selection<'_, 'a> {
    /// Returns the claims with which a step keeps a claim; `None` if the guesses are not enough.
    pub(super) fn support(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        claim: usize,
        step: StepId,
        needed: &ClaimSet,
    ) -> Result<Option<ClaimSet>, String> {
        let Some(script) = self.claims[claim].broken_by(SmtScript::untyped(evidence.setting.places, None), step) else {
            // The step does not concern the claim, so it keeps it without help.
            return Ok(Some(ClaimSet::new()));
        };
        if script.unsupported.is_some() {
            return Ok(None);
        }

        let accepted = (0..self.claims.len()).filter(|it| self.claims[*it].is_proved || needed.contains(it));
        let (always_assumed, accepted_costly): (Vec<_>, Vec<_>) =
            accepted.partition(|it| *it == claim || !self.claims[*it].is_costly());
        if let Some(used) = self.core(session, &script, &always_assumed, &[], SumLaws::Basic)? {
            return Ok(Some(used));
        }

        if let Some(generation) = self.generations.get(&claim) {
            self.candidates.add_precondition(&self.claims[claim], step, *generation);
        }
        let read = read_by_step(self.candidates.flow, &self.claims[claim], step);
        let mut question = Question { claim, step, script, read, always_assumed, accepted_costly, guesses: Vec::new() };
        let costly_guesses = match self.try_small_worlds(evidence, session, &mut question)? {
            GuidedProof::Found(used) => return Ok(Some(used)),
            GuidedProof::Impossible => return Ok(None),
            GuidedProof::Open(costly_guesses) => costly_guesses,
        };

        // Noted now, so that it lists only the guesses from small worlds. It does not mark the claim as failed.
        self.note_obstacle(&question);
        // The step may need many rows, as after a guard `count(...) > 40`.
        // This search only adds guesses to the question. However it ends, the last attempt follows.
        self.exclude_worlds(evidence, session, &mut question, WorldSize::Crowd)?;
        let used = self.try_blindly(session, &question, &costly_guesses)?;

        // No world has shown a need for a guess, so the solver may only have given up. A rule has nothing to lose by leaving
        // the step to the induction, which has a stronger tactic.
        let is_left_to_induction =
            used.is_none() && self.given_claims().contains(&claim) && question.guesses.is_empty();
        Ok(if is_left_to_induction { Some(question.always_assumed.into_iter().collect()) } else { used })
    }

    /// Collects guesses from ever larger worlds, and tries a proof after each size.
    fn try_small_worlds(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        question: &mut Question<'a>,
    ) -> Result<GuidedProof, String> {
        let mut costly_guesses = Vec::new();
        for spare in 0..=MAX_SPARE {
            let count_before = question.guesses.len();
            let worlds = self.exclude_worlds(evidence, session, question, WorldSize::Spare(spare))?;
            let selected = match &worlds {
                SmallWorlds::Excluded(used) => question.best(|it| !self.claims[it].is_costly() || used.contains(&it)),
                SmallWorlds::Unknown => question.all_guesses(),
                SmallWorlds::Remain => return Ok(GuidedProof::Impossible),
            };

            let is_new_question = spare == 0 || question.guesses.len() > count_before;
            if is_new_question
                && let Some(used) =
                    self.core(session, &question.script, &question.always_assumed, &selected, SumLaws::All)?
            {
                return Ok(GuidedProof::Found(used));
            }
            if matches!(worlds, SmallWorlds::Unknown) {
                break;
            }
            costly_guesses = selected;
            costly_guesses.retain(|it| self.claims[*it].is_costly() && !question.accepted_costly.contains(it));
        }
        Ok(GuidedProof::Open(costly_guesses))
    }

    /// Returns those of some claims with which a step keeps a claim; `None` if no proof is found.
    pub(super) fn support_among(
        &self,
        session: &mut SmtSession<'_>,
        claim: usize,
        step: StepId,
        assumed: &[usize],
    ) -> Result<Option<ClaimSet>, String> {
        let script = self.claims[claim].broken_by(SmtScript::untyped(self.candidates.flow.places, None), step);
        // The caller has a proof that uses a guess, so there is a script. Without one it would keep that proof.
        let Some(script) = script else { return Ok(None) };
        self.core(session, &script, assumed, &[], SumLaws::Basic)
    }

    /// Tries a proof with the guesses so far, and then with one further costly guess at a time.
    ///
    /// Small worlds do not suggest every needed guess. No small world breaks a limit of 100 rows, and the laws of sums
    /// may need an equation that follows from other guesses.
    fn try_blindly(
        &mut self,
        session: &mut SmtSession<'_>,
        question: &Question<'a>,
        costly_guesses: &[usize],
    ) -> Result<Option<ClaimSet>, String> {
        let script = &question.script;
        let mut extras: Vec<_> =
            self.given_claims().chain(self.world_guesses()).filter(|it| self.claims[*it].is_costly()).collect();
        let mut limits = Vec::new();
        for entity in (0..script.named.len()).filter(|entity| !script.named[*entity].is_empty()) {
            let aggregates = self.candidates.with_aggregates(EntityId(entity));
            extras.extend(aggregates.into_iter().map(|guess| self.add(guess)));
            // The lists of a small world are short.
            limits.extend(self.candidates.limits_of_lists(EntityId(entity)).into_iter().map(|guess| self.add(guess)));
        }

        let cheap_guesses = question.best(|it| !self.claims[it].is_costly());
        let mut guesses = [question.accepted_costly.as_slice(), costly_guesses, cheap_guesses.as_slice()].concat();
        let mut seen: ClaimSet = guesses.iter().chain(&question.always_assumed).chain(&self.failed).copied().collect();
        guesses.extend(limits.into_iter().filter(|limit| seen.insert(*limit)));
        let reads_summed_rows =
            |claim: usize| self.claims[claim].entities().into_iter().flatten().any(|entity| script.sums_over(entity));
        extras.retain(|claim| seen.insert(*claim) && reads_summed_rows(*claim));

        if let Some(used) = self.core(session, script, &question.always_assumed, &guesses, SumLaws::All)? {
            return Ok(Some(used));
        }

        // The limit of a count also limits a sum, but only by one of the further laws.
        let is_limit = |claim: &&usize| self.claims[**claim].condition().is_some_and(|it| it.contains(limits_count));
        let as_they_are = extras.iter().take(MAX_BLIND_TRIES).map(|claim| (*claim, SumLaws::Basic));
        let count_limits = if script.adds_values() { MAX_TRIES_FOR_SUMS } else { 0 };
        let for_sums = extras.iter().filter(is_limit).take(count_limits).map(|claim| (*claim, SumLaws::All));
        for (added, laws) in as_they_are.chain(for_sums) {
            let extended = [guesses.as_slice(), &[added]].concat();
            if let Some(used) = self.core(session, script, &question.always_assumed, &extended, laws)? {
                return Ok(Some(used));
            }
        }
        Ok(None)
    }
}

fn limits_count(condition: &Expr) -> bool {
    let Expr::Compare(Comparison::Le | Comparison::Lt, count, limit) = condition else { return false };
    matches!((&**count, &**limit), (Expr::Count(_), Expr::Literal(_)))
}
