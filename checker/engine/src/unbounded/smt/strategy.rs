//! The methods that use the solver, and what they pass on to each other.

use super::induction::{FailedClaim, InductiveClaim};
use super::solver::SmtSolver;
use crate::plan::ProofMethod;
use crate::rules::RuleId;
use crate::unbounded::UnboundedCheck;
use crate::unbounded::induction_only::{Inference, ProofTask};
use selvedge_smt::guesses::candidates::Breadth;

/// The results of the solver's methods so far.
#[derive(Default)]
pub(in crate::unbounded) struct SolverState<'a> {
    /// The solver of the induction, once that has run.
    solver: Option<SmtSolver<'a>>,
    failures: Vec<FailedClaim<'a>>,
    /// The inferred invariants that are proved.
    proved: Vec<InductiveClaim<'a>>,
    /// True if the plain guesses have reached the budget. The wide ones include them, so they would reach it too.
    is_exhausted: bool,
    /// True if the solver is missing or has failed, or a limit has ended it.
    has_ended: bool,
}

impl<'a> UnboundedCheck<'a> {
    /// Applies a method that needs the solver. A note tells if that fails.
    pub(in crate::unbounded) fn use_solver(&mut self, method: ProofMethod) {
        // The other methods have solvers of their own, so that of the induction may still answer.
        if self.solver.has_ended && method != ProofMethod::FailingSteps {
            return;
        }

        let mut state = std::mem::take(&mut self.solver);
        if let Err(reason) = self.ask_solver(method, &mut state) {
            state.has_ended = true;
            self.note(match method {
                ProofMethod::Induction => format!("Induction proved nothing: {reason}."),
                _ => format!("The search for invariants and paths ended early: {reason}."),
            });
        }
        if let Some(Err(reason)) = state.solver.as_ref().map(SmtSolver::check_time) {
            self.note(format!("{reason}."));
        }
        self.solver = state;
    }

    fn ask_solver(&mut self, method: ProofMethod, state: &mut SolverState<'a>) -> Result<(), String> {
        let SolverState { solver, failures, proved, is_exhausted, .. } = state;
        match (method, solver) {
            (ProofMethod::Induction, solver) => {
                let (started, failed) = self.start_with_induction()?;
                *solver = Some(started);
                *failures = failed;
            }
            (ProofMethod::AimedRuns, _) => self.aim_at(failures),
            (ProofMethod::PathsToOutcomes, _) => self.find_paths(Self::coverage_goals)?,
            (ProofMethod::PathsForRules, _) => self.find_paths(Self::rule_goals)?,
            (ProofMethod::FailingSteps, Some(solver)) => _ = self.explain(solver, failures),
            (ProofMethod::NarrowInference, Some(solver)) => {
                self.infer_invariants(Breadth::Narrow, solver, failures, proved)?;
            }
            (ProofMethod::PlainInference, Some(solver)) => {
                *is_exhausted = !self.infer_invariants(Breadth::Plain, solver, failures, proved)?;
            }
            (ProofMethod::WideInference, Some(solver)) if !*is_exhausted => {
                let goals = self.rule_goals();
                self.infer_invariants(Breadth::Wide, solver, failures, proved)?;
                // A rule that is proved now needs its premise, and no longer takes work from the others.
                if self.rule_goals() != goals {
                    self.find_paths(Self::rule_goals)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Runs only the induction, with inferred invariants. Returns each rule that fails, with the integers of the step
    /// that breaks it.
    pub(in crate::unbounded) fn prove_alone(&mut self, task: ProofTask<'_>) -> Result<Vec<(usize, Vec<i128>)>, String> {
        let (mut solver, failures) = self.start_with_induction()?;
        let mut goals = failures.clone();
        goals.retain(|failure| (task.is_goal)(&self.places.system.rules[failure.rule]));
        if task.inference != Inference::None && !goals.is_empty() {
            self.run_randomly();
            let mut proved = Vec::new();
            if !self.has_searches {
                self.infer_invariants(Breadth::Narrow, &mut solver, &mut goals, &mut proved)?;
            }
            if task.inference == Inference::Wide {
                self.run_longer(&Self::has_open_rule);
            }
            let has_room = self.infer_invariants(Breadth::Plain, &mut solver, &mut goals, &mut proved)?;
            if has_room && task.inference == Inference::Wide {
                self.infer_invariants(Breadth::Wide, &mut solver, &mut goals, &mut proved)?;
            }
        }
        let numbers = self.explain(&mut solver, &failures);
        self.stop().map_or(Ok(numbers), |stop| Err(stop.reason().to_owned()))
    }

    fn start_with_induction(&mut self) -> Result<(SmtSolver<'a>, Vec<FailedClaim<'a>>), String> {
        let mut solver = SmtSolver::start(self.options, self.started)?;
        let mut failures = Vec::new();
        self.prove_all(&mut solver, &mut self.claims(), &mut failures)?;
        Ok((solver, failures))
    }

    /// Aims runs at the commands that may break the open rules.
    fn aim_at(&mut self, failures: &[FailedClaim<'a>]) {
        let mut short = None;
        for failure in failures {
            let Some((command, _)) = failure.step.filter(|_| self.is_open(failure.rule)) else { continue };
            let short = short.get_or_insert_with(|| self.short_runs());
            self.aim_at_rule(failure.rule, command, short);
        }
    }

    /// Records why each rule that is still unproved fails. Returns these rules, with the integers of their steps.
    fn explain(&mut self, solver: &mut SmtSolver<'_>, failures: &[FailedClaim<'a>]) -> Vec<(usize, Vec<i128>)> {
        let mut numbers = Vec::new();
        for failure in failures {
            let evidence = &self.evidence[RuleId::declared(failure.rule).0];
            // Only a caller without searches of its own takes the numbers, also for a rule that a run has broken.
            if evidence.is_proof() || self.has_report && !self.is_open(failure.rule) {
                continue;
            }

            // If the solver has ended, a note says so. The step that it has shown before remains, or else the plain reason.
            let shown = self.counterexample(solver, failure);
            let reason = &mut self.evidence[RuleId::declared(failure.rule).0].failed_induction;
            if let Ok(shown) = shown {
                *reason = Some(shown.text);
                numbers.push((failure.rule, shown.numbers));
            } else if reason.is_none() {
                *reason = Some(failure.reason.clone());
            }
        }
        numbers
    }
}
