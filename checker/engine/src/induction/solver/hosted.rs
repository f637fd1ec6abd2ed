//! Z3 for WebAssembly, which cannot start a process. The program around the engine supplies it.

use super::{CheckLimits, SolverError};
use crate::options::Options;
use std::cell::Cell;

/// A solver with a state of its own. It executes commands of SMT-LIB, and returns what they print.
pub type EvaluateSmt = Box<dyn FnMut(&str) -> String>;

/// The answer of such a solver to a question that has reached its time limit.
const TIMEOUT: &str = "timeout";

/// Starts a solver, or says why it cannot.
type StartSolver = fn() -> Result<EvaluateSmt, String>;

thread_local! {
    static START: Cell<StartSolver> = const { Cell::new(|| Err("this program has no solver".to_owned())) };
}

/// Sets the function with which checks start their solvers.
pub fn supply_solver(start: StartSolver) {
    START.set(start);
}

pub(super) struct HostedSolver(EvaluateSmt);

impl HostedSolver {
    pub(super) fn start(_: &Options, check_limits: CheckLimits<'_>) -> Result<Self, SolverError> {
        check_limits()?;
        START.get()().map(Self).map_err(|reason| SolverError::CannotRun(format!("Z3: {reason}")))
    }

    pub(super) fn send(&mut self, commands: &str, check_limits: CheckLimits<'_>) -> Result<Vec<String>, SolverError> {
        check_limits()?;
        let lines: Vec<_> = self.0(commands).lines().map(str::to_owned).collect();
        if lines == [TIMEOUT] { Err(SolverError::QuestionTimedOut) } else { Ok(lines) }
    }
}
