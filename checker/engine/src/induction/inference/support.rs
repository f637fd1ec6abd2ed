//! Finds the guesses with which one step keeps one claim.
//!
//! The solver shows a small world from which the step breaks the claim. The best guesses that exclude this world are
//! assumed, and so on until there is none. A question about any number of rows then tells which of them are needed. So
//! the solver sees only the few guesses that have to do with the step.
//!
//! Take the claim "shipped orders are paid", and the step `Ship`. The solver shows an unpaid order in `Packed`. The guess
//! "packed orders are paid" excludes that world, and no other is left. So this guess is the *support* of the step.
//!
//! An edit here can lose proofs, even by reordering assumptions, because the solver's work is limited. The tests in
//! `checker/tests/unbounded/inference.rs` show that. They need Z3.

use super::pool::ClaimSet;
use super::question::{Question, SumLaws};
use super::reads::read_by_step;
use super::selection::Selection;
use super::small_worlds::{SmallWorlds, WorldSize};
use crate::evidence::Evidence;
use crate::induction::claims::StepId;
use crate::induction::counterexample::MAX_SPARE;
use crate::induction::session::SmtSession;
use crate::induction::solver::SolverError;
use selvedge_smt::encoding::script::SmtScript;

/// The result of the search for the claims with which a step keeps a claim.
pub(super) enum Support {
    /// The step keeps the claim if these claims hold before it.
    Proved(ClaimSet),
    /// There is no proof, but no world has shown a need for a guess either, so the solver may only have given up. The
    /// final induction has stronger tactics, and may succeed with these claims.
    LeftToInduction(ClaimSet),
    /// The guesses are not enough, or the step has no encoding.
    Failed,
    /// The budget has ended without a proof, which says nothing about the claim.
    OutOfBudget,
}

/// The result of the attempt to find a proof with the help of small worlds.
enum GuidedProof {
    /// A proof uses these claims.
    Found(ClaimSet),
    /// The step breaks the claim from a world that no guess excludes.
    Impossible,
    /// There is neither a proof nor such a world.
    Open {
        /// The costly guesses, apart from accepted claims, that were needed to exclude the largest worlds so far.
        costly_guesses: Vec<usize>,
    },
}

impl<'a> Selection<'_, 'a> {
    /// Seeks the claims with which a step keeps a claim. `needed` has the claims that the goals need so far.
    pub(super) fn support(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        claim: usize,
        step: StepId,
        needed: &ClaimSet,
    ) -> Result<Support, SolverError> {
        let Some(script) = self.claims[claim].broken_by(SmtScript::untyped(evidence.setting.places, None), step) else {
            // The step does not concern the claim, so it keeps it without help.
            return Ok(Support::Proved(ClaimSet::new()));
        };
        if script.gaps.unsupported.is_some() {
            return Ok(self.no_support(session));
        }

        // Most steps need no guess.
        let accepted = self.claims.all().filter(|it| self.claims[*it].is_proved || needed.contains(it));
        let (always_assumed, accepted_costly): (Vec<_>, Vec<_>) =
            accepted.partition(|it| *it == claim || !self.claims[*it].is_costly());
        if let Some(used) = self.prove_without_guesses(session, &script, &always_assumed)? {
            return Ok(Support::Proved(used));
        }

        // The condition under which the step keeps the claim (its weakest precondition) is a source of further guesses.
        // The generation limits chains of such guesses: it is 0 for a given claim, 1 for a guess from the precondition
        // of that, and so on. Other guesses have none, and their preconditions are not used.
        if let Some(generation) = self.claims.generation(claim) {
            self.candidates.add_precondition(&self.claims[claim], step, generation);
        }

        let read = read_by_step(self.candidates.flow, &self.claims[claim], step);
        let mut question = Question { claim, step, script, read, always_assumed, accepted_costly, guesses: Vec::new() };
        match self.try_small_worlds(evidence, session, &mut question)? {
            GuidedProof::Found(used) => Ok(Support::Proved(used)),
            GuidedProof::Impossible => Ok(self.no_support(session)),
            GuidedProof::Open { costly_guesses } => {
                self.try_beyond_small_worlds(evidence, session, question, &costly_guesses)
            }
        }
    }

    /// Returns the result of a search that has ended without a proof.
    fn no_support(&self, session: &SmtSession<'_>) -> Support {
        if self.is_exhausted(session) { Support::OutOfBudget } else { Support::Failed }
    }

    /// Collects guesses from ever larger worlds, and tries a proof after each size. A world has the rows that the step
    /// names, and a number of *spare* rows of each entity.
    fn try_small_worlds(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        question: &mut Question<'a>,
    ) -> Result<GuidedProof, SolverError> {
        let mut needed_costly_guesses = Vec::new();
        for spare in 0..=MAX_SPARE {
            let count_before = question.guesses.len();
            let worlds = self.exclude_worlds(evidence, session, question, WorldSize::Spare(spare))?;
            // If larger worlds have added no guess, the proof has already been tried.
            let is_new_question = spare == 0 || question.guesses.len() > count_before;

            let guesses = match &worlds {
                SmallWorlds::Remain => return Ok(GuidedProof::Impossible),
                SmallWorlds::Excluded { enough } => {
                    question.guesses_by_rank(|guess| !self.claims[guess].is_costly() || enough.contains(&guess))
                }
                // It is unknown which guesses this size needs, so a last proof gets them all.
                SmallWorlds::Unknown => question.all_guesses(),
            };
            if is_new_question && let Some(used) = self.prove_with_guesses(session, question, &guesses, SumLaws::All)? {
                return Ok(GuidedProof::Found(used));
            }
            if matches!(worlds, SmallWorlds::Unknown) {
                break;
            }

            let is_costly_guess = |it: &usize| self.claims[*it].is_costly() && !question.accepted_costly.contains(it);
            needed_costly_guesses = guesses.into_iter().filter(is_costly_guess).collect();
        }
        Ok(GuidedProof::Open { costly_guesses: needed_costly_guesses })
    }

    /// Makes the last attempts for a step that small worlds have not decided. `costly_guesses` come from these worlds.
    fn try_beyond_small_worlds(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        mut question: Question<'a>,
        costly_guesses: &[usize],
    ) -> Result<Support, SolverError> {
        // If the claim fails, the report shows a small world. So its explanation takes only the guesses so far.
        self.note_obstacle(question.claim, question.step, question.all_guesses());

        // The step may need many rows, as after a guard `count(...) > 40`. This search only adds guesses to the
        // question: a world with a crowd of unseen rows is not exact, so its result decides nothing.
        self.exclude_worlds(evidence, session, &mut question, WorldSize::Crowd)?;

        // Some needed guesses exclude no small world, such as a limit of 100 rows. They can only be tried one by one.
        if let Some(used) = self.try_unsuggested_guesses(session, &question, costly_guesses)? {
            return Ok(Support::Proved(used));
        }

        // A given claim, such as a rule, cannot be replaced by another guess. So it has nothing to lose by a further try.
        if self.claims.given().contains(&question.claim) && question.guesses.is_empty() {
            return Ok(Support::LeftToInduction(question.always_assumed.into_iter().collect()));
        }
        Ok(self.no_support(session))
    }

    /// Returns those of some claims with which a step keeps a claim; `None` if no proof is found.
    pub(super) fn support_among(
        &self,
        session: &mut SmtSession<'_>,
        claim: usize,
        step: StepId,
        assumed: &[usize],
    ) -> Result<Option<ClaimSet>, SolverError> {
        let script = self.claims[claim].broken_by(SmtScript::untyped(self.candidates.flow.places, None), step);
        // A script is missing only if the step does not concern the claim, and the caller asks about no such step.
        let Some(script) = script else { return Ok(None) };
        self.prove_without_guesses(session, &script, assumed)
    }
}
