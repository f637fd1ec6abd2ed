//! The tasks of the solver, and what they pass on to each other.
//!
//! The induction comes first, and divides the *claims* (rules and auxiliary invariants) into proved and failed ones.
//! Each *inference* then guesses invariants, from a plain or wide range, with which failed rules can be proved.
//! *Ranks* prove liveness rules from the proved claims. `evidence.kept` has the lemmas and invariants of the proof
//! file.
//!
//! An induction for a service asks hundreds of questions. If a rule fails in such a long one, that rule may be false,
//! which the runs find out sooner. So the induction is *postponed* until they have tried.

use super::Prover;
use super::alone::{Inference, ProofTask};
use super::claims::InductiveClaim;
use super::proof::FailedClaim;
use super::ranks::RankEffort;
use super::session::SmtSession;
use super::solver::{CANNOT_RUN, SmtSolver};
use crate::evidence::{Evidence, ProofMethod};
use crate::rules::RuleId;
use crate::runs::SwarmEffort;
use selvedge_smt::guesses::candidates::Breadth;

/// The ranges of guesses of the plain inference, and of the wide one.
const PLAIN: [Breadth; 2] = [Breadth::Plain, Breadth::Pairs];
const WIDE: [Breadth; 2] = [Breadth::Wide, Breadth::Long];

/// The number of questions after which an induction is long. They take about a second.
const SHORT_INDUCTION: usize = 100;

/// Something that the plan can ask of the solver.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SolverTask {
    Induction {
        may_be_postponed: bool,
    },
    /// Ends a postponed induction, and asks for the worlds in which the induction fails.
    FailingSteps,
    PlainInference,
    PolyhedralInference,
    WideInference,
    PathsToOutcomes,
    PathsForRules,
    /// Proves the liveness rules about one row, or seeks their hangs.
    Ranks,
}

/// An induction that has tried only the auxiliary claims, such as the types. The rules are still to come.
pub(super) struct BegunInduction<'a> {
    solver: SmtSolver<'a>,
    /// The proved auxiliary claims, and then the failed ones, whose proofs may succeed together with the rules.
    auxiliary: Vec<InductiveClaim<'a>>,
}

/// An induction that has run, and to which inference can add.
pub(super) struct InductionState<'a> {
    pub(super) solver: SmtSolver<'a>,
    pub(super) proved: Vec<InductiveClaim<'a>>,
    pub(super) failures: Vec<FailedClaim<'a>>,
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

/// The integers in the world and the input of a step at which the induction fails for a rule.
pub(super) struct FailingNumbers {
    pub(super) rule: usize,
    pub(super) numbers: Vec<i128>,
}

impl<'a> Prover<'_, 'a> {
    /// Carries out a task. A note tells if that fails.
    pub(crate) fn carry_out(&mut self, task: SolverTask) {
        // Failures get their reasons even after the solver has ended: `explain_failures` can do without it.
        if self.state.has_ended && task != SolverTask::FailingSteps {
            return;
        }

        // Any task first ends a postponed induction.
        let runs_induction = matches!(task, SolverTask::Induction { .. }) || self.state.postponed.is_some();
        let mut induction = self.state.induction.take();
        if let Err(reason) = self.ask_solver(task, &mut induction) {
            self.state.has_ended = true;
            self.evidence.kept.is_cut_short = true;
            match task {
                SolverTask::Induction { .. } if reason.starts_with(CANNOT_RUN) => {
                    self.evidence.note_missing_solver(format!("Induction proved nothing: {reason}."));
                }
                SolverTask::Ranks if reason.starts_with(CANNOT_RUN) => {
                    self.evidence.note_missing_solver(format!("No liveness rule was proved: {reason}."));
                }
                SolverTask::Ranks => self.evidence.note(format!("The proofs of liveness ended early: {reason}.")),
                _ if runs_induction => self.evidence.note(format!("Induction proved nothing: {reason}.")),
                _ => self.evidence.note(format!("The search for invariants and paths ended early: {reason}.")),
            }
        }
        if let Some(Err(reason)) = induction.as_ref().map(|it| it.solver.check_time()) {
            self.evidence.note(format!("{reason}."));
        }
        self.state.induction = induction;
    }

    fn ask_solver(&mut self, task: SolverTask, induction: &mut Option<InductionState<'a>>) -> Result<(), String> {
        if let Some(begun) = self.state.postponed.take() {
            *induction = Some(self.end_induction(begun)?);
        }

        let every_rule = &|_| true;
        match (task, induction) {
            (SolverTask::Induction { may_be_postponed: true }, induction) => *induction = self.induce_or_postpone()?,
            (SolverTask::Induction { may_be_postponed: false }, induction) => *induction = Some(self.induce()?),
            (SolverTask::Ranks, induction) => self.seek_ranks(induction)?,
            (SolverTask::PathsToOutcomes, _) => self.find_paths(Evidence::coverage_goals)?,
            (SolverTask::PathsForRules, _) => self.find_paths(Evidence::rule_goals)?,
            (SolverTask::FailingSteps, Some(state)) => _ = self.explain_failures(state),
            (SolverTask::PlainInference, Some(state)) => self.infer_invariants(&PLAIN, state, every_rule)?,
            (SolverTask::PolyhedralInference, Some(state)) => self.infer_for_single_rows(state, every_rule)?,
            (SolverTask::WideInference, Some(state)) => {
                let goals = self.evidence.rule_goals();
                self.infer_widely(state, every_rule)?;
                // A newly proved rule needs a path to its premise. It also no longer uses up the budget for the paths
                // of other rules. With independent rows, the plan has yet to ask for paths.
                if self.evidence.rule_goals() != goals && !self.setting.needs_one_row() {
                    self.find_paths(Evidence::rule_goals)?;
                }
            }
            // The remaining tasks work on the failures of an induction, and none has run.
            _ => {}
        }
        Ok(())
    }

    /// Runs the wide inference, after collecting more worlds of the rarest kinds.
    ///
    /// Among its many guesses, some hold by accident in the few worlds that follow a rare outcome: "approved leave lies
    /// before pending leave". Each hides the weaker guess that is true: "they do not overlap".
    fn infer_widely(&mut self, state: &mut InductionState<'a>, is_goal: &dyn Fn(usize) -> bool) -> Result<(), String> {
        let mut failed_rules = state.failures.iter().filter_map(|failure| failure.claim.rule);
        if failed_rules.any(|rule| is_goal(rule) && self.evidence.is_open(rule)) {
            self.runs().continue_runs_to_rare_cells();
        }
        self.infer_invariants(&WIDE, state, is_goal)
    }

    /// Tries to decide the liveness rules about one row, unless it has done so with the same proved claims.
    fn seek_ranks(&mut self, induction: &mut Option<InductionState<'a>>) -> Result<(), String> {
        let mut rules = self.evidence.open_row_liveness();
        rules.retain(|rule| rule.has_fairness() && self.evidence.rules[RuleId::declared(rule.index).0].rank.is_none());
        if rules.is_empty() {
            return Ok(());
        }

        let state = match induction {
            Some(state) => state,
            None => induction.insert(self.induce()?),
        };
        let Some(effort) = self.next_rank_effort(state.proved.len()) else { return Ok(()) };
        for rule in rules {
            if !self.evidence.fails_fast() {
                self.decide_liveness(rule, &state.proved, effort)?;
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

    /// Runs only the induction, with inferred invariants. Returns each rule that fails, with the integers of the step
    /// that breaks it.
    pub(super) fn prove_alone(&mut self, task: ProofTask<'_>) -> Result<Vec<FailingNumbers>, String> {
        if task.inference != Inference::None {
            self.evidence.read_proof_file();
        }
        let state = &mut self.induce()?;

        let rules = &self.setting.places.system.rules;
        let is_goal = &|rule: usize| (task.is_goal)(&rules[rule]);
        let may_guess = matches!(task.inference, Inference::Plain | Inference::Wide);
        if may_guess && state.failures.iter().filter_map(|it| it.claim.rule).any(is_goal) {
            self.infer_alone(task.inference, state, is_goal)?;
        }
        if self.setting.system.has_timers() {
            let mut claims = [&state.proved[..], &[InductiveClaim::timers_advance()]].concat();
            self.state.timers_advance = self.prove_all(&mut state.solver, &mut claims, &|_| true)?.is_empty();
        }

        // After a try with the proof file alone, the caller has further attempts, which explain a failure.
        let numbers = if task.inference == Inference::Kept { Vec::new() } else { self.explain_failures(state) };
        self.evidence.stop().map_or(Ok(numbers), |stop| Err(stop.reason().to_owned()))
    }

    /// Applies those methods of a check that infer invariants, or supply the worlds for that.
    fn infer_alone(
        &mut self,
        inference: Inference,
        state: &mut InductionState<'a>,
        is_goal: &dyn Fn(usize) -> bool,
    ) -> Result<(), String> {
        let is_wide = inference == Inference::Wide;
        for method in ProofMethod::in_order(false, self.setting.needs_one_row()) {
            match method {
                ProofMethod::KeptPaths => self.runs().follow_kept_paths(),
                ProofMethod::RandomRuns => self.runs().explore(),
                // The whole guided search takes the place of these paths.
                ProofMethod::PathsToOutcomes if is_wide => self.runs().search_guided(),
                ProofMethod::PlainInference => {
                    self.infer_invariants(if is_wide { &PLAIN } else { &[Breadth::Plain] }, state, is_goal)?;
                }
                ProofMethod::Swarm if is_wide => self.runs().search_by_swarm(SwarmEffort::Usual),
                ProofMethod::PolyhedralInference => self.infer_for_single_rows(state, is_goal)?,
                ProofMethod::WideInference if is_wide => self.infer_widely(state, is_goal)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// Runs the whole induction, however long it is.
    fn induce(&mut self) -> Result<InductionState<'a>, String> {
        let begun = self.begin_induction()?;
        self.end_induction(begun)
    }

    /// Runs the induction. Returns `None` if it is postponed.
    fn induce_or_postpone(&mut self) -> Result<Option<InductionState<'a>>, String> {
        let mut begun = self.begin_induction()?;
        let mut claims = self.with_rules_and_kept_claims(&begun.auxiliary);
        let failures = self.prove_until(&mut begun.solver, &mut claims, &|_| true, SHORT_INDUCTION)?;
        // Failed claims are removed, so an unproved one remains only if `prove_until` has given up.
        if claims.iter().all(|claim| claim.is_proved) {
            return Ok(Some(self.recorded(InductionState { solver: begun.solver, proved: claims, failures })));
        }
        self.state.postponed = Some(begun);
        Ok(None)
    }

    /// Tries to prove the auxiliary claims: types, references and facts. They seldom need a rule, and once they are
    /// proved, a rule that fails does not make their proofs start again.
    fn begin_induction(&mut self) -> Result<BegunInduction<'a>, String> {
        let mut solver = SmtSolver::start(self.setting.options, self.setting.started)?;
        let mut auxiliary = self.claims();
        auxiliary.retain(|claim| claim.rule.is_none());
        let failures = self.prove_all(&mut solver, &mut auxiliary, &|_| true)?;
        auxiliary.extend(failures.into_iter().map(|failure| failure.claim));
        Ok(BegunInduction { solver, auxiliary })
    }

    /// Tries to prove the rules, the claims of the proof file, and the auxiliary claims that have failed on their own.
    fn end_induction(&mut self, mut begun: BegunInduction<'a>) -> Result<InductionState<'a>, String> {
        let mut proved = self.with_rules_and_kept_claims(&begun.auxiliary);
        let failures = self.prove_all(&mut begun.solver, &mut proved, &|_| true)?;
        Ok(self.recorded(InductionState { solver: begun.solver, proved, failures }))
    }

    fn with_rules_and_kept_claims(&self, auxiliary: &[InductiveClaim<'a>]) -> Vec<InductiveClaim<'a>> {
        let mut claims = auxiliary.to_vec();
        claims.extend(self.claims().into_iter().filter(|claim| claim.rule.is_some()));
        for kept in &self.evidence.kept.invariants {
            claims.push(InductiveClaim::invariant(kept.name.clone(), kept.condition.clone()));
        }
        claims
    }

    /// Notes which claims of the proof file an induction has proved.
    fn recorded(&mut self, state: InductionState<'a>) -> InductionState<'a> {
        self.evidence.kept.is_examined = true;
        self.report_kept(&state.proved);
        state
    }

    /// Records why each rule and lemma that is still unproved fails. Returns these rules, with the integers of their steps.
    fn explain_failures(&mut self, state: &InductionState<'a>) -> Vec<FailingNumbers> {
        let claims = self.unbroken_claims(state);
        let mut session = None;
        let mut numbers = Vec::new();
        for failure in &state.failures {
            let lemma = self.evidence.kept.lemma(&failure.claim.name);
            // `prove_alone`, which makes no report, returns the integers even for a rule that a run has broken.
            let needs_reason = match failure.claim.rule {
                Some(rule) => !self.evidence.has_report || self.evidence.is_open(rule),
                None => lemma.is_some(),
            };
            if !needs_reason {
                continue;
            }

            let session =
                session.get_or_insert_with(|| SmtSession::start(self.setting.options, self.setting.started, 0).ok());
            let shown = session.as_mut().and_then(|session| self.counterexample(session, failure, &claims).ok());
            if let (Some(rule), Some(shown)) = (failure.claim.rule, &shown) {
                self.evidence.rules[RuleId::declared(rule).0].fails_with_mixed_tenants = shown.mixes_tenants;
            }
            let reason = match (failure.claim.rule, lemma) {
                (Some(rule), _) => &mut self.evidence.rules[RuleId::declared(rule).0].failed_induction,
                (None, Some(lemma)) => &mut self.evidence.kept.invariants[lemma].obstacle,
                (None, None) => continue,
            };

            // If the solver has ended, a note says so. The step that it has shown before remains, or else the plain reason.
            if let Some(shown) = shown {
                *reason = Some(shown.text);
                numbers.extend(failure.claim.rule.map(|rule| FailingNumbers { rule, numbers: shown.numbers }));
            } else if reason.is_none() {
                *reason = Some(failure.reason.clone());
            }
        }
        numbers
    }

    /// Lists the proved claims, and then the failed ones, apart from the rules that a path breaks.
    pub(super) fn unbroken_claims(&self, state: &InductionState<'a>) -> Vec<InductiveClaim<'a>> {
        let failed = state.failures.iter().map(|failure| &failure.claim);
        let unbroken = failed.filter(|claim| claim.rule.is_none_or(|rule| self.evidence.is_unbroken(rule)));
        state.proved.iter().chain(unbroken).cloned().collect()
    }
}
