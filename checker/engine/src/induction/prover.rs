//! Carries out the tasks that the plan gives to the solver. They share one induction, and end for good once the solver
//! has failed.

use super::claims::InductiveClaim;
use super::explanations::explain_failures;
use super::inference::{Guesses, InvariantSearch, prove_lemma};
use super::paths::{PathEffort, PathProgress, PathTarget, SolverPaths};
use super::proof::Houdini;
use super::ranks::{RankEffort, Ranks};
use super::solver::SolverError;
use super::stages::{InductionStage, InductionState};
use crate::evidence::Evidence;
use crate::runs::RandomRuns;

/// The maximum number of times that a search for ranks proves the lemmas for which it asks.
const MAX_LEMMA_ROUNDS: usize = 2;

/// The solver's work in one attempt.
#[derive(Default)]
pub(crate) struct Prover<'a> {
    stage: InductionStage<'a>,
    /// The reason why the solver gives no further answers: it is missing or has failed, or a limit has ended it.
    failure: Option<SolverError>,
}

/// The work that is lost if the solver fails.
#[derive(Clone, Copy)]
enum ProverTask {
    Induction,
    Ranks,
    InvariantsOrPaths,
}

impl<'a> Prover<'a> {
    /// Runs the induction. With `may_pause`, a long one in which a rule fails waits until some task needs its result.
    pub(crate) fn induce(&mut self, evidence: &mut Evidence<'a>, may_pause: bool) {
        self.carry_out(ProverTask::Induction, evidence, |stage, evidence| stage.begin(evidence, may_pause));
    }

    /// Goes on with a paused induction.
    fn resume(&mut self, evidence: &mut Evidence<'a>) {
        if matches!(self.stage, InductionStage::Paused(_)) {
            self.carry_out(ProverTask::Induction, evidence, |stage, evidence| stage.finished(evidence).map(drop));
        }
    }

    /// Returns true if an induction has begun, and the solver still answers.
    pub(crate) fn has_induction(&self) -> bool {
        self.failure.is_none() && !matches!(self.stage, InductionStage::NotBegun)
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.failure.is_some()
    }

    /// Returns the number of claims that the induction has proved.
    pub(crate) fn proved_claims(&self) -> usize {
        self.induction().map_or(0, |state| state.proved.len())
    }

    /// Seeks a world for the failing step of each open rule and each lemma.
    pub(crate) fn explain(&mut self, evidence: &mut Evidence<'a>) {
        self.resume(evidence);
        self.carry_out(ProverTask::InvariantsOrPaths, evidence, |stage, evidence| match stage {
            InductionStage::Done(state) => explain_failures(evidence, state),
            InductionStage::NotBegun | InductionStage::Paused(_) => Ok(()),
        });
    }

    /// Seeks invariants with which the open rules are inductive.
    pub(crate) fn infer(&mut self, runs: &mut RandomRuns<'_, 'a>, guesses: Guesses) {
        self.resume(runs.evidence);
        let (evidence, corpus) = runs.parts();
        self.carry_out(ProverTask::InvariantsOrPaths, evidence, |stage, evidence| {
            let state = stage.finished(evidence)?;
            // Among the many wide guesses, some hold by accident in the few worlds that follow a rare outcome: "approved
            // leave lies before pending leave". Each hides the weaker guess that is true: "they do not overlap".
            if guesses == Guesses::Wide && state.has_failed_open_rule(evidence) {
                RandomRuns::new(evidence, corpus).continue_runs_to_rare_cells();
            }
            InvariantSearch::new(evidence, state).infer(guesses)
        });
    }

    /// Asks for the paths that some goals lack, and has each executed.
    pub(crate) fn seek_paths(
        &mut self,
        runs: &mut RandomRuns<'_, 'a>,
        target: PathTarget,
        progress: &mut PathProgress,
        effort: PathEffort,
    ) {
        let (evidence, corpus) = runs.parts();
        self.carry_out(ProverTask::InvariantsOrPaths, evidence, |_, evidence| {
            SolverPaths::new(RandomRuns::new(evidence, corpus), target).find_paths(progress, effort)
        });
    }

    /// Proves the open liveness rules from the proved claims, or seeks their hangs. It tries again, in full, after
    /// proving the lemmas for which the ranks ask.
    pub(crate) fn seek_ranks(&mut self, runs: &mut RandomRuns<'_, 'a>, mut effort: RankEffort) {
        self.resume(runs.evidence);
        let (evidence, corpus) = runs.parts();
        self.carry_out(ProverTask::Ranks, evidence, |stage, evidence| {
            if Ranks::open_rules(evidence).is_empty() {
                return Ok(());
            }
            let state = stage.finished(evidence)?;
            for round in 0..=MAX_LEMMA_ROUNDS {
                let known = state.proved.len();
                let lemmas = Ranks::new(RandomRuns::new(evidence, corpus), &state.proved).decide(effort)?;
                if lemmas.is_empty() || round == MAX_LEMMA_ROUNDS {
                    break;
                }

                lemmas
                    .into_iter()
                    .try_for_each(|lemma| prove_lemma(&mut InvariantSearch::new(evidence, state), lemma))?;
                if effort == RankEffort::Full && state.proved.len() == known {
                    break;
                }
                effort = RankEffort::Full;
            }
            Ok(())
        });
    }

    /// Returns true if the proved claims suffice for the built-in rule `timers_advance`.
    pub(crate) fn proves_timers_advance(&mut self, evidence: &mut Evidence<'a>) -> bool {
        let mut is_proved = false;
        self.carry_out(ProverTask::Induction, evidence, |stage, evidence| {
            let state = stage.finished(evidence)?;
            let claims = [&state.proved[..], &[InductiveClaim::timers_advance()]].concat();
            is_proved = Houdini::new(evidence, &mut state.solver).prove_all(claims)?.failures.is_empty();
            Ok(())
        });
        is_proved
    }

    /// Describes the failure of the solver, or the limit that has ended the attempt.
    pub(crate) fn check(&self, evidence: &Evidence<'_>) -> Result<(), String> {
        let stopped = evidence.stop().map(SolverError::Stopped);
        self.failure.as_ref().or(stopped.as_ref()).map_or(Ok(()), |failure| Err(failure.to_string()))
    }

    pub(super) fn induction(&self) -> Option<&InductionState<'a>> {
        if let InductionStage::Done(state) = &self.stage { Some(state) } else { None }
    }

    /// Does some work, unless the solver has failed before. If it fails now, the ledger gets a note on what is lost.
    fn carry_out(
        &mut self,
        task: ProverTask,
        evidence: &mut Evidence<'a>,
        work: impl FnOnce(&mut InductionStage<'a>, &mut Evidence<'a>) -> Result<(), SolverError>,
    ) {
        if self.failure.is_some() {
            return;
        }

        if let Err(failure) = work(&mut self.stage, evidence) {
            evidence.kept.is_cut_short = true;
            let is_missing = matches!(failure, SolverError::CannotRun(_));
            let loss = match task {
                ProverTask::Induction => "Induction proved nothing",
                ProverTask::Ranks if is_missing => "No liveness rule was proved",
                ProverTask::Ranks => "The proofs of liveness ended early",
                ProverTask::InvariantsOrPaths => "The search for invariants and paths ended early",
            };

            let note = format!("{loss}: {failure}.");
            match task {
                ProverTask::Induction | ProverTask::Ranks if is_missing => evidence.ledger.note_missing_solver(note),
                _ => evidence.ledger.note(note),
            }
            self.failure = Some(failure);
        }

        if self.induction().is_some_and(|state| state.solver.has_timed_out) {
            evidence.ledger.note(format!("{}.", SolverError::QuestionTimedOut));
        }
    }
}
