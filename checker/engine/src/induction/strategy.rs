//! Carries out the tasks that the plan of a check gives to the solver.
//!
//! The induction comes first, and divides the *claims* (rules and auxiliary invariants) into proved and failed ones.
//! Each *inference* then guesses invariants, from a plain or wide range, with which failed rules can be proved.
//! *Ranks* prove liveness rules from the proved claims. The tasks share the induction through an [`InductionStage`].

use super::Prover;
use super::ranks::{RankEffort, Ranks};
use super::solver::SolverError;
use super::stages::{InductionStage, InductionState};
use crate::evidence::Evidence;
use selvedge_smt::guesses::candidates::Breadth;
use std::mem::take;

/// The ranges of guesses of the plain inference: invariants with at most one premise, over one row or two.
pub(super) const PLAIN: [Breadth; 2] = [Breadth::Plain, Breadth::Pairs];
/// Those of the wide inference: more conditions, totals over entities, and several premises over up to three rows.
const WIDE: [Breadth; 2] = [Breadth::Wide, Breadth::Long];

/// The maximum number of times that one task proves the lemmas for which the ranks ask.
const MAX_LEMMA_ROUNDS: usize = 2;

/// Something that the plan can ask of the solver.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SolverTask {
    /// Runs the induction. If it is long and a rule fails, it may be postponed until the next task.
    Induction { may_be_postponed: bool },
    /// Ends a postponed induction, and asks for the worlds in which the induction fails.
    FailingSteps,
    /// Guesses and proves invariants from the ranges of `PLAIN`.
    PlainInference,
    /// Derives linear inequalities between the numbers of one row, such as `padding - fill <= 8`.
    PolyhedralInference,
    /// Guesses and proves invariants from the ranges of `WIDE`.
    WideInference,
    /// Asks for the paths that the coverage still lacks.
    PathsToOutcomes,
    /// Asks for the paths that rules still lack, such as a counterexample or a path to a premise.
    PathsForRules,
    /// Proves the liveness rules about one row, or seeks their hangs.
    Ranks,
}

/// The effort of the latest search for ranks.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum LastRankSearch {
    #[default]
    NotTried,
    Brief,
    Full {
        /// The number of claims that it could assume.
        proved_claims: usize,
    },
}

impl<'a> Prover<'_, 'a> {
    /// Carries out a task. If that fails, the report gets a note with the reason.
    pub(crate) fn carry_out(&mut self, task: SolverTask) {
        // Failures get their reasons even after the solver has ended: `explain_failures` can do without it.
        if self.state.has_ended && task != SolverTask::FailingSteps {
            return;
        }

        // The stage is moved out for the task, which borrows it and `self` at the same time.
        let mut stage = take(&mut self.state.stage);
        if let Err(reason) = self.end_postponed_induction(&mut stage) {
            self.end_solver(SolverTask::Induction { may_be_postponed: false }, &reason);
        } else if let Err(reason) = self.run_task(task, &mut stage) {
            self.end_solver(task, &reason);
        }
        if let InductionStage::Done(state) = &stage
            && state.solver.has_timed_out
        {
            self.evidence.note(format!("{}.", SolverError::QuestionTimedOut));
        }
        self.state.stage = stage;
    }

    fn run_task(&mut self, task: SolverTask, stage: &mut InductionStage<'a>) -> Result<(), SolverError> {
        let every_rule = &|_| true;
        match (task, stage) {
            (SolverTask::Induction { may_be_postponed: true }, stage) => *stage = self.induce_or_postpone()?,
            (SolverTask::Induction { may_be_postponed: false }, stage) => *stage = InductionStage::Done(self.induce()?),
            (SolverTask::Ranks, stage) => self.seek_ranks(stage)?,
            (SolverTask::PathsToOutcomes, _) => self.find_paths(Evidence::coverage_goals)?,
            (SolverTask::PathsForRules, _) => self.find_paths(Evidence::rule_goals)?,

            (SolverTask::FailingSteps, InductionStage::Done(state)) => _ = self.explain_failures(state),
            (SolverTask::PlainInference, InductionStage::Done(state)) => {
                self.infer_invariants(&PLAIN, state, every_rule)?;
            }
            (SolverTask::PolyhedralInference, InductionStage::Done(state)) => {
                self.infer_for_single_rows(state, every_rule)?;
            }
            (SolverTask::WideInference, InductionStage::Done(state)) => self.infer_widely_and_renew_paths(state)?,

            // These four tasks work on the failures of an induction, so without one they have nothing to do.
            (
                SolverTask::FailingSteps
                | SolverTask::PlainInference
                | SolverTask::PolyhedralInference
                | SolverTask::WideInference,
                _,
            ) => {}
        }
        Ok(())
    }

    /// Runs the wide inference, and then seeks paths for the rules if its proofs have changed which paths they lack.
    ///
    /// A newly proved rule needs a path to its premise, to show that it is not vacuous. And since it needs no
    /// counterexample, more of the budget for paths is left for the rules that are still open.
    fn infer_widely_and_renew_paths(&mut self, state: &mut InductionState<'a>) -> Result<(), SolverError> {
        let missing_paths_before = self.evidence.rule_goals();
        self.infer_widely(state, &|_| true)?;
        if self.evidence.rule_goals() == missing_paths_before {
            return Ok(());
        }

        // If one row decides all rules, the plan gives the task `PathsForRules` after this one. Otherwise it gives that
        // task only before.
        let plan_seeks_paths_later = self.setting.needs_one_row();
        if plan_seeks_paths_later { Ok(()) } else { self.find_paths(Evidence::rule_goals) }
    }

    /// Records that the solver has failed or reached a limit during a task, and adds a note that says what is lost.
    fn end_solver(&mut self, task: SolverTask, reason: &SolverError) {
        self.state.has_ended = true;
        self.evidence.kept.is_cut_short = true;

        let is_missing = matches!(reason, SolverError::CannotRun(_));
        match task {
            SolverTask::Induction { .. } if is_missing => {
                self.evidence.note_missing_solver(format!("Induction proved nothing: {reason}."));
            }
            SolverTask::Induction { .. } => self.evidence.note(format!("Induction proved nothing: {reason}.")),
            SolverTask::Ranks if is_missing => {
                self.evidence.note_missing_solver(format!("No liveness rule was proved: {reason}."));
            }
            SolverTask::Ranks => self.evidence.note(format!("The proofs of liveness ended early: {reason}.")),
            _ => self.evidence.note(format!("The search for invariants and paths ended early: {reason}.")),
        }
    }

    /// Runs the wide inference, after collecting more worlds of the rarest kinds. `is_goal` takes the index of a
    /// declared rule, and returns true if its proof is wanted.
    ///
    /// Among its many guesses, some hold by accident in the few worlds that follow a rare outcome: "approved leave lies
    /// before pending leave". Each hides the weaker guess that is true: "they do not overlap".
    pub(super) fn infer_widely(
        &mut self,
        state: &mut InductionState<'a>,
        is_goal: &dyn Fn(usize) -> bool,
    ) -> Result<(), SolverError> {
        let mut failed_rules = state.failures.iter().filter_map(|failure| failure.claim.rule());
        if failed_rules.any(|rule| is_goal(rule) && self.evidence.is_open(rule)) {
            self.runs().continue_runs_to_rare_cells();
        }
        self.infer_invariants(&WIDE, state, is_goal)
    }

    /// Tries to decide the liveness rules, unless it has done so with the same proved claims. It tries again after
    /// proving the lemmas for which the ranks ask.
    fn seek_ranks(&mut self, stage: &mut InductionStage<'a>) -> Result<(), SolverError> {
        for round in 0..=MAX_LEMMA_ROUNDS {
            if Ranks::open_rules(self.evidence).is_empty() {
                break;
            }
            let state = self.finished_induction(stage)?;
            let Some(effort) = self.next_rank_effort(state.proved.len()) else { break };

            let lemmas = Ranks::new(self.runs(), &state.proved).decide(effort)?;
            if lemmas.is_empty() || round == MAX_LEMMA_ROUNDS {
                break;
            }
            for lemma in lemmas {
                self.prove_lemma(lemma, state)?;
            }
        }
        Ok(())
    }

    /// Chooses the effort of the next search for ranks, and records the choice. Returns `None` if a full search has
    /// already had this number of proved claims.
    fn next_rank_effort(&mut self, proved_claims: usize) -> Option<RankEffort> {
        // A full search takes long to fail, and often needs a rule that the inference has yet to prove.
        if self.state.last_rank_search == LastRankSearch::NotTried && self.evidence.has_open_rule() {
            self.state.last_rank_search = LastRankSearch::Brief;
            return Some(RankEffort::Brief);
        }

        let full = LastRankSearch::Full { proved_claims };
        if self.state.last_rank_search == full {
            return None;
        }
        self.state.last_rank_search = full;
        Some(RankEffort::Full)
    }
}
