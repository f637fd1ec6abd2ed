//! The order in which a check uses the solver. Each stage runs only for what the earlier ones left open, so a declaration
//! whose rules are inductive pays for nothing else.

use super::induction::FailedClaim;
use super::solver::SmtSolver;
use crate::rules::RuleId;
use crate::unbounded::UnboundedCheck;
use crate::unbounded::induction_only::{Inference, ProofTask};
use selvedge_smt::guesses::candidates::Breadth;

impl<'a> UnboundedCheck<'a> {
    /// Uses the solver if the searches left something to it.
    pub(in crate::unbounded) fn use_solver(&mut self) {
        if !self.has_open_rule() {
            self.run_randomly();
            if self.coverage_goals().is_empty() && self.rule_goals().is_empty() {
                return;
            }
        }
        match self.start_with_induction() {
            Ok((mut solver, mut failures)) => {
                if let Err(reason) = self.close_the_rest(&mut solver, &mut failures) {
                    self.report.notes.push(format!("The search for invariants and paths ended early: {reason}."));
                }
                self.explain(&mut solver, &failures);
                self.report.notes.extend(solver.check_time().err().map(|reason| format!("{reason}.")));
            }
            Err(reason) => self.report.notes.push(format!("Induction proved nothing: {reason}.")),
        }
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

    fn close_the_rest(&mut self, solver: &mut SmtSolver<'_>, failures: &mut [FailedClaim<'a>]) -> Result<(), String> {
        self.run_randomly();
        let mut proved = Vec::new();
        if !self.has_searches {
            self.aim_at(failures);
            // A service has so many guesses that the few which matter would not fit into the budget with them.
            self.infer_invariants(Breadth::Narrow, solver, failures, &mut proved)?;
        }

        // The solver needs far longer to give up on a false rule than a run to break it.
        self.run_longer(&Self::has_open_rule);
        // The worlds of these paths refute the guesses that hold only because no run got there.
        self.find_paths(Self::coverage_goals)?;
        let has_room = self.infer_invariants(Breadth::Plain, solver, failures, &mut proved)?;
        self.find_paths(Self::rule_goals)?;
        let goals = self.rule_goals();
        // The wide guesses include the plain ones, so they would reach the budget too.
        if has_room {
            self.infer_invariants(Breadth::Wide, solver, failures, &mut proved)?;
        }
        // A rule that is proved now needs its premise, and no longer takes work from the others.
        if self.rule_goals() == goals { Ok(()) } else { self.find_paths(Self::rule_goals) }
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
            // If the solver has ended, a note says so, and the plain reason remains.
            let shown = self.counterexample(solver, failure).ok();
            let reason = shown.as_ref().map_or(&failure.reason, |shown| &shown.text);
            self.evidence[RuleId::declared(failure.rule).0].failed_induction = Some(reason.clone());
            numbers.extend(shown.map(|shown| (failure.rule, shown.numbers)));
        }
        numbers
    }
}
