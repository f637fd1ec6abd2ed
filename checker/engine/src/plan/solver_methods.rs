//! The methods that ask the solver. `rounds` has a table of their work.

use super::rounds::{CheckMethod, Round, RoundWork, Workspace};
use crate::evidence::PathGoal;
use crate::induction::{Guesses, PathEffort, PathProgress, PathTarget, Prover, RankEffort};
use crate::runs::RandomRuns;

/// What these methods keep from one round to the next.
#[derive(Default)]
pub(super) struct SolverState<'a> {
    pub(super) prover: Prover<'a>,
    /// The paths that rules still lacked after the solver was last asked for them.
    unreached_goals: Vec<PathGoal>,
    /// The progress of the search for them.
    paths: PathProgress,
    /// The number of claims that the last full search for ranks could assume.
    claims_at_rank_search: Option<usize>,
}

/// Asks whether any step can break a safety rule, and later for a world in which one does.
pub(super) struct InductionMethod;

impl CheckMethod for InductionMethod {
    fn name(&self) -> &'static str {
        "induction"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        if !attempt.evidence.open().has_safety() {
            return None;
        }

        let prover = &attempt.solver.prover;
        match round {
            Round::Quick if !prover.has_induction() => Some(|attempt| {
                // With a time limit it does not pause, because the runs could use up all the time.
                let may_pause = attempt.may_pause() && attempt.evidence.setting.options.limits.time.is_none();
                attempt.solver.prover.induce(attempt.evidence, may_pause);
            }),
            // This ends a pause. It precedes the inference, so that the report has a world even if a limit ends that.
            Round::Plain | Round::Last if prover.has_induction() => {
                Some(|attempt| attempt.solver.prover.explain(attempt.evidence))
            }
            _ => None,
        }
    }
}

/// Asks for the paths that no run has found.
pub(super) struct PathMethod;

impl CheckMethod for PathMethod {
    fn name(&self) -> &'static str {
        "paths"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        let goals = attempt.evidence.goals();
        // A proof changes the goals: its rule needs a path to the premise, and leaves more of the budget to the others.
        let has_work = |effort| {
            let of_rules = goals.of_rules();
            !of_rules.is_empty() && (of_rules != attempt.solver.unreached_goals || attempt.solver.paths.allows(effort))
        };
        match round {
            _ if attempt.solver.prover.has_failed() => None,
            Round::Plain if !goals.of_coverage().is_empty() => Some(|attempt| {
                let runs = &mut RandomRuns::new(attempt.evidence, &mut attempt.corpus);
                attempt.solver.prover.seek_paths(
                    runs,
                    PathTarget::Coverage,
                    &mut PathProgress::default(),
                    PathEffort::Full,
                );
            }),
            Round::Numeric if !attempt.needs_one_row() && has_work(PathEffort::Brief) => {
                Some(|attempt| seek_paths_for_rules(attempt, PathEffort::Brief))
            }
            Round::Long if has_work(PathEffort::Full) => {
                Some(|attempt| seek_paths_for_rules(attempt, PathEffort::Full))
            }
            _ => None,
        }
    }
}

pub(super) fn seek_paths_for_rules(attempt: &mut Workspace<'_, '_>, effort: PathEffort) {
    let SolverState { prover, unreached_goals, paths, .. } = &mut attempt.solver;
    if *unreached_goals != attempt.evidence.goals().of_rules() {
        *paths = PathProgress::default();
    }
    prover.seek_paths(&mut RandomRuns::new(attempt.evidence, &mut attempt.corpus), PathTarget::Rules, paths, effort);
    *unreached_goals = attempt.evidence.goals().of_rules();
}

/// Guesses the invariants that a rule needs to be inductive.
pub(super) struct InferenceMethod;

impl CheckMethod for InferenceMethod {
    fn name(&self) -> &'static str {
        "inference"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        match round {
            _ if !attempt.solver.prover.has_induction() || !attempt.evidence.open().has_safety() => None,
            Round::Plain => Some(|attempt| infer(attempt, Guesses::Plain)),
            Round::Numeric => Some(|attempt| infer(attempt, Guesses::Polyhedra)),
            Round::Wide => Some(|attempt| infer(attempt, Guesses::Wide)),
            _ => None,
        }
    }
}

pub(super) fn infer(attempt: &mut Workspace<'_, '_>, guesses: Guesses) {
    attempt.solver.prover.infer(&mut RandomRuns::new(attempt.evidence, &mut attempt.corpus), guesses);
}

/// Proves a liveness rule by a *rank*: numbers that fall while a row waits.
pub(super) struct RankMethod;

impl CheckMethod for RankMethod {
    fn name(&self) -> &'static str {
        "ranks"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        let SolverState { prover, claims_at_rank_search, .. } = &attempt.solver;
        let open = attempt.evidence.open();
        match round {
            _ if prover.has_failed() || open.leads_to().is_empty() => None,
            // A full search takes long to fail, and often needs a rule that the inference has yet to prove.
            Round::Plain if open.has_safety() => Some(|attempt| seek_ranks(attempt, RankEffort::Brief)),
            Round::Plain | Round::Long if *claims_at_rank_search != Some(prover.proved_claims()) => Some(|attempt| {
                seek_ranks(attempt, RankEffort::Full);
                attempt.solver.claims_at_rank_search = Some(attempt.solver.prover.proved_claims());
            }),
            _ => None,
        }
    }
}

fn seek_ranks(attempt: &mut Workspace<'_, '_>, effort: RankEffort) {
    attempt.solver.prover.seek_ranks(&mut RandomRuns::new(attempt.evidence, &mut attempt.corpus), effort);
}
