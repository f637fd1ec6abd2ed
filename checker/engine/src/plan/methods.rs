//! The methods without a bound as the plan sees them: when each is needed, and how it is applied.
//!
//! `evidence/order.rs` lists the methods. These terms occur here:
//!
//! - A rule is *open* until it is proved or refuted.
//! - An *arrangement* stands for all worlds whose values have the same order. `Cutoffs` proves a rule by searching the
//!   arrangements of a few rows.
//! - A *rank* proves a liveness rule, by numbers that fall while a row waits. A *hang* refutes one: it is a run on
//!   which a row waits forever.
//! - A *cell* is an outcome of a command in one state of its row.

use super::ProofMethod;
use crate::cutoff::{Cutoffs, SearchRecords};
use crate::evidence::Evidence;
#[cfg(feature = "solver")]
use crate::induction::{Prover, ProverState, SolverTask};
use crate::progress::Stage;
use crate::rules::RuleId;
use crate::runs::{RandomRuns, RunCorpus, SwarmEffort};

/// The evidence of one check, and the state of each method. Only the plan knows them all.
pub(super) struct Methods<'e, 'a> {
    pub(super) evidence: &'e mut Evidence<'a>,
    /// True if a method may put off its long work.
    may_postpone: bool,
    /// True if the derived bound with one row has been searched to its end.
    pub(super) is_one_row_visited: bool,
    /// The number of cells that runs had reached when `decide_liveness` last ended; `None` before that.
    cells_at_last_hang_search: Option<usize>,
    /// The runs that earlier methods have found, on which later ones build.
    corpus: RunCorpus,
    searches: SearchRecords,
    #[cfg(feature = "solver")]
    prover: ProverState<'a>,
}

impl<'e, 'a> Methods<'e, 'a> {
    pub(super) fn new(evidence: &'e mut Evidence<'a>, may_postpone: bool) -> Self {
        Self {
            evidence,
            may_postpone,
            is_one_row_visited: false,
            cells_at_last_hang_search: None,
            corpus: RunCorpus::default(),
            searches: SearchRecords::default(),
            #[cfg(feature = "solver")]
            prover: ProverState::default(),
        }
    }

    pub(super) fn runs(&mut self) -> RandomRuns<'_, 'a> {
        RandomRuns::new(self.evidence, &mut self.corpus)
    }

    fn cutoffs(&mut self) -> Cutoffs<'_, 'a> {
        Cutoffs::new(self.evidence, &mut self.searches)
    }

    /// Returns true if a method could decide something that is open.
    pub(super) fn needs(&mut self, method: ProofMethod) -> bool {
        let evidence = &mut *self.evidence;
        if evidence.fails_fast() {
            return false;
        }

        let lacks_path = evidence.lacks_path();
        match method {
            ProofMethod::Cutoffs => evidence.searches_arrangements,
            ProofMethod::LongCutoffs => self.searches.has_postponed() && evidence.stop().is_none(),
            ProofMethod::KeptPaths => !evidence.kept.paths.is_empty(),
            ProofMethod::GuidedSearch | ProofMethod::LongerSearch => lacks_path,
            // The swarm is for declarations in which each command and each rule concerns only one row.
            ProofMethod::Swarm => lacks_path && evidence.setting.needs_one_row(),
            ProofMethod::RandomRuns => lacks_path || evidence.reason_for_runs.is_some(),
            ProofMethod::Progress => !evidence.open_leads_to().is_empty(),
            ProofMethod::SmallBounds => lacks_path || evidence.has_open_liveness() || evidence.has_open_reset(),
            ProofMethod::OneRow => {
                let is_open = evidence.has_open_rule() || evidence.has_open_liveness() || evidence.has_open_reset();
                is_open && !self.is_one_row_visited
            }
            ProofMethod::Induction
            | ProofMethod::FailingSteps
            | ProofMethod::PlainInference
            | ProofMethod::PolyhedralInference
            | ProofMethod::WideInference => evidence.has_open_rule(),
            ProofMethod::PathsToOutcomes => !evidence.coverage_goals().is_empty(),
            ProofMethod::PathsForRules => !evidence.rule_goals().is_empty(),
            ProofMethod::LivenessInBounds => evidence.has_open_liveness(),
        }
    }

    /// Applies a method that searches no bound; `attempt.rs` applies the others.
    pub(super) fn apply(&mut self, method: ProofMethod) {
        self.evidence.setting.options.watch.begin(Stage::Worlds, None);
        match method {
            ProofMethod::Cutoffs => self.search_arrangements(),
            ProofMethod::LongCutoffs => self.cutoffs().search_postponed(),
            ProofMethod::KeptPaths => self.runs().follow_kept_paths(),
            ProofMethod::Swarm => self.runs().search_by_swarm(SwarmEffort::Usual),
            ProofMethod::LongerSearch if self.evidence.setting.needs_one_row() => {
                self.runs().search_by_swarm(SwarmEffort::Last);
            }
            ProofMethod::GuidedSearch | ProofMethod::LongerSearch => self.runs().search_guided(),
            ProofMethod::RandomRuns => self.runs().run_randomly(),
            ProofMethod::Progress => self.decide_liveness(),
            ProofMethod::Induction
            | ProofMethod::FailingSteps
            | ProofMethod::PlainInference
            | ProofMethod::PolyhedralInference
            | ProofMethod::WideInference
            | ProofMethod::PathsToOutcomes
            | ProofMethod::PathsForRules => self.use_solver(method),
            ProofMethod::SmallBounds | ProofMethod::OneRow | ProofMethod::LivenessInBounds => {
                unreachable!("this method searches a bound")
            }
        }
    }

    /// Asks the solver for ranks, and then seeks hangs for the rules that have none.
    fn decide_liveness(&mut self) {
        self.use_solver(ProofMethod::Progress);

        // The search for hangs finds most without the solver's help. It begins at the cells that runs have reached,
        // so it is repeated only if there are new ones.
        for rule in self.evidence.open_row_liveness() {
            let evidence = &self.evidence.rules[RuleId::declared(rule.index).0];
            let has_new_beginnings = match self.cells_at_last_hang_search {
                Some(known) => known < self.corpus.cell_count(),
                // If the solver has found no rank, it has sought hangs from these cells already, where possible.
                None => evidence.failed_induction.is_none(),
            };
            if evidence.rank.is_none() && has_new_beginnings {
                let solver = None;
                let runs_to_try_first = &[];
                self.runs().seek_hang(rule, solver, runs_to_try_first);
            }
        }
        self.cells_at_last_hang_search = Some(self.corpus.cell_count());
    }

    fn search_arrangements(&mut self) {
        let may_be_postponed = self.may_postpone;
        self.cutoffs().search_arrangements(may_be_postponed);

        // No search of arrangements decides a rule that depends on a list or a set, so random runs test those.
        if self.evidence.setting.uses_elements {
            self.runs().run_randomly();
        }
    }

    #[cfg(feature = "solver")]
    fn use_solver(&mut self, method: ProofMethod) {
        // With a time limit, the induction is not put off: the runs before it could use up all the time.
        let may_be_postponed = self.may_postpone && self.evidence.setting.options.limits.time.is_none();
        let task = match method {
            ProofMethod::Induction => SolverTask::Induction { may_be_postponed },
            ProofMethod::FailingSteps => SolverTask::FailingSteps,
            ProofMethod::PlainInference => SolverTask::PlainInference,
            ProofMethod::PolyhedralInference => SolverTask::PolyhedralInference,
            ProofMethod::WideInference => SolverTask::WideInference,
            ProofMethod::PathsToOutcomes => SolverTask::PathsToOutcomes,
            ProofMethod::PathsForRules => SolverTask::PathsForRules,
            ProofMethod::Progress => SolverTask::Ranks,
            _ => return,
        };
        Prover::new(self.evidence, &mut self.corpus, &mut self.prover).carry_out(task);
    }

    #[cfg(not(feature = "solver"))]
    fn use_solver(&mut self, method: ProofMethod) {
        if matches!(method, ProofMethod::FailingSteps | ProofMethod::Progress) {
            let text = "Z3 was not asked for proofs: enable the feature `solver` of `selvedge-engine`.";
            self.evidence.note_missing_solver(text.to_owned());
        }
    }
}
