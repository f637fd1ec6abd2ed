//! Alternates between the solver and the search: the solver suggests numbers, and the search tells whether a run
//! reaches them.

use super::counterexample::numbers_for;
use super::solver::SmtSolver;
use crate::rules::Builtin;
use crate::unbounded::UnboundedCheck;
use crate::unbounded::plan::SearchPlan;
use selvedge_spec::ir::{CommandId, OutcomeId};

impl UnboundedCheck<'_> {
    /// Uses the solver if the searches left something to it.
    pub(in crate::unbounded) fn use_solver(&mut self, plans: &[SearchPlan]) {
        let missed = self.missed_outcomes();
        if (self.has_open_rule() || !missed.is_empty())
            && let Err(reason) = self.solve(plans, &missed)
        {
            self.report.notes.push(format!("Induction proved nothing: {reason}."));
        }
    }

    /// Runs only the induction. Returns each rule that fails, with the integers of the step that breaks it.
    pub(in crate::unbounded) fn prove_alone(&mut self) -> Result<Vec<(usize, Vec<i128>)>, String> {
        let mut hints = Vec::new();
        self.prove_all(&mut SmtSolver::start(self.options, self.started)?, &mut hints)?;
        Ok(hints)
    }

    /// Lists the outcomes that may be unreached only because no sample satisfies their guards. A bound has the user's
    /// own values for them.
    fn missed_outcomes(&self) -> Vec<(CommandId, OutcomeId)> {
        let (system, evidence) = (self.places.system, &self.evidence[Builtin::EveryOutcomeReached.index()]);
        let mut missed = Vec::new();
        if self.bound.is_none() && system.computes_numbers() && !evidence.is_proof() && evidence.stop.is_none() {
            for (index, command) in system.commands.iter().enumerate() {
                missed.extend(command.outcome_ids().map(|outcome| (CommandId(index), outcome)));
            }
            missed.retain(|step| !self.is_reached(*step));
        }
        missed
    }

    pub(super) fn is_reached(&self, step: (CommandId, OutcomeId)) -> bool {
        self.found.cells.iter().any(|cell| (cell.0, cell.2) == step)
    }

    fn solve(&mut self, plans: &[SearchPlan], missed: &[(CommandId, OutcomeId)]) -> Result<(), String> {
        let mut solver = SmtSolver::start(self.options, self.started)?;
        let mut common = Vec::new();
        for step in missed {
            common.extend(numbers_for(&mut solver, self.places, *step)?);
        }
        for plan in plans {
            if !common.is_empty() && plan.rule_ids().iter().any(|(_, rule)| !self.evidence[rule.0].is_proof()) {
                self.search_again(plan.clone(), common.clone());
            }
        }
        let mut hints = Vec::new();
        self.prove_all(&mut solver, &mut hints)?;
        for (rule, numbers) in hints {
            if let Some(mut plan) = plans.iter().find(|plan| plan.rules.contains(&rule)).cloned() {
                (plan.builtin, plan.rules) = (false, vec![rule]);
                self.search_again(plan, [numbers, common.clone()].concat());
            }
        }
        Ok(())
    }

    /// Searches with more samples. Only paths and coverage count, and the search records those itself.
    fn search_again(&mut self, mut plan: SearchPlan, hints: Vec<i128>) {
        plan.hints = hints;
        let before = (self.evidence.clone(), self.report.clone());
        let _ = self.carry_out(&plan);
        (self.evidence, self.report) = before;
    }
}
