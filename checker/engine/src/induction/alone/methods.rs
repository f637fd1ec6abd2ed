//! Applies the induction and the inference in turn, for a caller that has no plan of a check, such as a migration.
//!
//! The *inference* guesses auxiliary invariants for the rules that are not inductive by themselves. It takes its
//! guesses from the worlds of random runs, so these runs are made here too. A *goal* is a rule whose proof the caller
//! wants. The caller chooses the effort by `task.inference`:
//!
//! | `Inference` | auxiliary invariants |
//! |---|---|
//! | `None` | none |
//! | `Kept` | those of the proof file |
//! | `Plain` | also guesses about one row |
//! | `Wide` | also all other guesses of a check, such as those about several rows |

use super::{Inference, ProofTask};
use crate::evidence::ProofMethod;
use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use crate::induction::explanations::FailingNumbers;
use crate::induction::solver::SolverError;
use crate::induction::stages::InductionState;
use crate::induction::strategy::PLAIN as OVER_ONE_OR_TWO_ROWS;
use crate::runs::SwarmEffort;
use selvedge_smt::guesses::candidates::Breadth;

const OVER_ONE_ROW: [Breadth; 1] = [Breadth::Plain];

impl<'a> Prover<'_, 'a> {
    /// Runs only the induction, with inferred invariants. Returns each rule that fails, with the integers of the step
    /// that breaks it.
    pub(super) fn prove_alone(&mut self, task: ProofTask<'_>) -> Result<Vec<FailingNumbers>, SolverError> {
        if task.inference != Inference::None {
            self.evidence.read_proof_file();
        }
        let state = &mut self.induce()?;

        let rules = &self.setting.system_with_logs.rules;
        let is_goal = &|rule: usize| (task.is_goal)(&rules[rule]);
        let may_guess = matches!(task.inference, Inference::Plain | Inference::Wide);
        if may_guess && state.failures.iter().filter_map(|it| it.claim.rule()).any(is_goal) {
            // The methods come in the same order as in a check.
            for method in ProofMethod::in_order(self.setting.needs_one_row()) {
                if task.inference == Inference::Wide {
                    self.apply_for_wide_inference(method, state, is_goal)?;
                } else {
                    self.apply_for_plain_inference(method, state, is_goal)?;
                }
            }
        }

        // The caller also learns whether the proved claims suffice for the built-in rule `timers_advance`.
        if self.setting.declared_system.has_timers() {
            let claims = [&state.proved[..], &[InductiveClaim::timers_advance()]].concat();
            self.state.timers_advance = self.prove_all(&mut state.solver, claims)?.failures.is_empty();
        }

        // After a try with the proof file alone, the caller has further attempts, which explain a failure.
        let numbers = if task.inference == Inference::Kept { Vec::new() } else { self.explain_failures(state) };
        self.evidence.stop().map_or(Ok(numbers), |stop| Err(SolverError::Stopped(stop)))
    }

    /// Applies a method of a check if it infers invariants about one row, or cheaply supplies the worlds for that.
    fn apply_for_plain_inference(
        &mut self,
        method: ProofMethod,
        state: &mut InductionState<'a>,
        is_goal: &dyn Fn(usize) -> bool,
    ) -> Result<(), SolverError> {
        match method {
            ProofMethod::KeptPaths => self.runs().follow_kept_paths(),
            ProofMethod::RandomRuns => self.runs().explore(),
            ProofMethod::PlainInference => self.infer_invariants(&OVER_ONE_ROW, state, is_goal)?,
            ProofMethod::PolyhedralInference => self.infer_for_single_rows(state, is_goal)?,
            _ => {}
        }
        Ok(())
    }

    /// Applies a method of a check if it infers any invariants, or supplies the worlds for that.
    fn apply_for_wide_inference(
        &mut self,
        method: ProofMethod,
        state: &mut InductionState<'a>,
        is_goal: &dyn Fn(usize) -> bool,
    ) -> Result<(), SolverError> {
        match method {
            ProofMethod::KeptPaths => self.runs().follow_kept_paths(),
            ProofMethod::RandomRuns => self.runs().explore(),
            // At this point a check asks the solver for paths to rare outcomes. Here the guided search seeks them.
            ProofMethod::PathsToOutcomes => self.runs().search_guided(),
            ProofMethod::Swarm => self.runs().search_by_swarm(SwarmEffort::Usual),
            ProofMethod::PlainInference => self.infer_invariants(&OVER_ONE_OR_TWO_ROWS, state, is_goal)?,
            ProofMethod::PolyhedralInference => self.infer_for_single_rows(state, is_goal)?,
            ProofMethod::WideInference => self.infer_widely(state, is_goal)?,
            _ => {}
        }
        Ok(())
    }
}
