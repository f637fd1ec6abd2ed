//! The list of the methods, and those among them that need no solver. `rounds` has a table of their work.

use super::derived::DerivedSearch;
use super::liveness::search_liveness_bounds;
use super::rounds::{CheckMethod, Round, RoundWork, Workspace};
#[cfg(feature = "solver")]
use super::solver_methods::{InductionMethod, InferenceMethod, PathMethod, RankMethod};
use crate::rules::RuleId;
use crate::runs::{SwarmEffort, seek_hangs};

/// All methods, in their order within a round.
#[cfg(feature = "solver")]
pub(super) const METHODS: &[&dyn CheckMethod] = &[
    &ArrangementMethod,
    &InductionMethod,
    &RunMethod,
    &PathMethod,
    &InferenceMethod,
    &RankMethod,
    &HangMethod,
    &DerivedBoundMethod,
];

#[cfg(not(feature = "solver"))]
pub(super) const METHODS: &[&dyn CheckMethod] =
    &[&ArrangementMethod, &MissingSolver, &RunMethod, &HangMethod, &DerivedBoundMethod];

/// Visits one world for each order of the stored values. That proves a rule if it has a *cutoff*: a number of rows that
/// is enough for any number.
pub(super) struct ArrangementMethod;

impl CheckMethod for ArrangementMethod {
    fn name(&self) -> &'static str {
        "arrangements"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        match round {
            Round::Quick if attempt.evidence.ledger.attempt().searches_arrangements => Some(|attempt| {
                attempt.arrangements.search(attempt.evidence, attempt.may_pause());
                // No arrangement decides a rule that depends on a list or a set, so random runs test those.
                if attempt.evidence.setting.uses_elements {
                    attempt.runs().run_randomly();
                }
            }),
            Round::Last if attempt.arrangements.has_paused() && attempt.evidence.stop().is_none() => {
                Some(|attempt| attempt.arrangements.search_again(attempt.evidence))
            }
            _ => None,
        }
    }
}

/// Follows the paths of the proof file, random runs, and runs that a distance guides to the goals. If rows are independent,
/// it adds a *swarm*: long runs of single rows, each with random priorities among the commands.
pub(super) struct RunMethod;

impl CheckMethod for RunMethod {
    fn name(&self) -> &'static str {
        "runs"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        let evidence = &*attempt.evidence;
        let has_goal = || evidence.goals().exist();
        match round {
            Round::Quick
                if evidence.ledger.attempt().tests_by_runs || !evidence.kept.paths.is_empty() || has_goal() =>
            {
                Some(|attempt| {
                    attempt.runs().follow_kept_paths();
                    attempt.runs().run_randomly();
                })
            }
            Round::Guided if has_goal() => Some(|attempt| attempt.runs().search_guided()),
            Round::Numeric if attempt.needs_one_row() && has_goal() => {
                Some(|attempt| attempt.runs().search_by_swarm(SwarmEffort::Usual))
            }
            // It goes on from the solver's paths.
            Round::Wide if !attempt.needs_one_row() && has_goal() => Some(|attempt| attempt.runs().search_guided()),
            Round::Long if attempt.needs_one_row() && has_goal() => {
                Some(|attempt| attempt.runs().search_by_swarm(SwarmEffort::Last))
            }
            _ => None,
        }
    }
}

/// Refutes a liveness rule by a *hang*: a fair run in which a row waits forever.
pub(super) struct HangMethod;

impl CheckMethod for HangMethod {
    fn name(&self) -> &'static str {
        "hangs"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        match round {
            _ if !attempt.evidence.open().has_liveness() => None,
            Round::Plain => Some(seek_hangs_of_one_row),
            Round::Long => Some(|attempt| {
                seek_hangs_of_one_row(attempt);
                seek_hangs(&mut attempt.runs());
                #[cfg(feature = "solver")]
                if attempt.evidence.goals().has_dead_end() {
                    super::solver_methods::seek_paths_for_rules(attempt, crate::induction::PathEffort::Full);
                }
            }),
            _ => None,
        }
    }
}

/// The search begins at the cells that runs have reached, so it is repeated only if there are new ones.
fn seek_hangs_of_one_row(attempt: &mut Workspace<'_, '_>) {
    for rule in attempt.evidence.open().row_liveness() {
        let id = RuleId::declared(rule.index);
        let has_new_beginnings = match attempt.cells_at_hang_search {
            Some(known) => known < attempt.corpus.cell_count(),
            // A search for a rank that has failed has sought hangs from these cells.
            None => attempt.evidence.ledger[id].gaps().rank.is_none(),
        };
        if has_new_beginnings && attempt.evidence.ledger.proof(id).is_none() {
            let solver = None;
            let runs_to_try_first = &[];
            attempt.runs().seek_hang(rule, solver, runs_to_try_first);
        }
    }
    attempt.cells_at_hang_search = Some(attempt.corpus.cell_count());
}

/// Searches bounds that the checker makes up from the constants of the declaration, or from the values of runs.
pub(super) struct DerivedBoundMethod;

impl CheckMethod for DerivedBoundMethod {
    fn name(&self) -> &'static str {
        "derived bounds"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        let open = attempt.evidence.open();
        let has_waiting_row = open.has_liveness() || open.has_reset();
        match round {
            Round::Plain if has_waiting_row || attempt.evidence.goals().exist() => Some(|attempt| {
                attempt.is_one_row_visited = DerivedSearch::new(attempt.evidence).search_small_bounds();
            }),
            Round::Numeric if (has_waiting_row || open.has_safety()) && !attempt.is_one_row_visited => {
                Some(|attempt| DerivedSearch::new(attempt.evidence).visit_one_row())
            }
            Round::Last if open.has_liveness() => Some(|attempt| search_liveness_bounds(&mut attempt.runs())),
            _ => None,
        }
    }
}

/// Says that this build cannot prove the rules that are still open.
#[cfg(not(feature = "solver"))]
struct MissingSolver;

#[cfg(not(feature = "solver"))]
impl CheckMethod for MissingSolver {
    fn name(&self) -> &'static str {
        "induction"
    }

    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork> {
        let open = attempt.evidence.open();
        match round {
            Round::Plain if open.has_safety() || !open.leads_to().is_empty() => Some(|attempt| {
                let text = "Z3 was not asked for proofs: enable the feature `solver` of `selvedge-engine`.";
                attempt.evidence.ledger.note_missing_solver(text.to_owned());
            }),
            _ => None,
        }
    }
}
