//! Many related questions to one solver, within one budget of work.
//!
//! No answer from a session is a proof. Sessions only suggest invariants, which the induction confirms, and paths, which
//! the system executes.

use super::assumptions::switch_name;
use super::solver::{SmtSolver, SolverAnswer, SolverError, Tactic, UNLIMITED_WORK};
use crate::options::Options;
use crate::support::Instant;
use selvedge_smt::encoding::LOGIC;
use selvedge_smt::encoding::script::SmtScript;

pub(super) struct SmtSession<'a> {
    pub(super) solver: SmtSolver<'a>,
    /// The work that Z3 may spend on all questions, in its own units.
    budget: u64,
    spent: u64,
}

impl<'a> SmtSession<'a> {
    pub(super) fn start(options: &'a Options, started: Instant, budget: u64) -> Result<Self, SolverError> {
        let mut session = Self { solver: SmtSolver::start(options, started)?, budget, spent: 0 };
        let reset = session.solver.reset(UNLIMITED_WORK);
        session.execute(&format!(
            "{reset}(set-option :produce-unsat-cores true)\n{}{LOGIC}",
            Tactic::Triggers.settings()
        ))?;
        Ok(session)
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.spent >= self.budget
    }

    /// Allows this much work from now on.
    pub(super) fn renew(&mut self, work: u64) {
        self.budget = self.spent + work;
    }

    pub(super) fn spent(&self) -> u64 {
        self.spent
    }

    /// Calls [`SmtSession::check`] with the [switches](super::assumptions) that have these numbers turned on.
    pub(super) fn check_numbered(&mut self, numbers: &[usize], work: u64) -> Result<SolverAnswer, SolverError> {
        self.check(&numbers.iter().copied().map(switch_name).collect::<Vec<_>>(), work)
    }

    /// Sends commands that have no answer.
    pub(super) fn execute(&mut self, commands: &str) -> Result<(), SolverError> {
        self.solver.execute(commands)
    }

    /// Sends what a script has gained since the last time.
    pub(super) fn add(&mut self, script: &mut SmtScript<'_>) -> Result<(), SolverError> {
        let text = script.text.take();
        self.execute(without_logic(&text))
    }

    /// Runs `work` with some further commands, which the solver then forgets.
    pub(super) fn with<T>(
        &mut self,
        commands: &str,
        work: impl FnOnce(&mut Self) -> Result<T, SolverError>,
    ) -> Result<T, SolverError> {
        self.execute(&format!("(push)\n{}", without_logic(commands)))?;
        let result = work(self)?;
        self.execute("(pop)")?;
        Ok(result)
    }

    /// Sends what a script has gained, and runs `work`, which can extend the script and [`add`](Self::add) the new
    /// part. The solver then forgets all of it.
    pub(super) fn with_script<'s, T>(
        &mut self,
        mut script: SmtScript<'s>,
        work: impl FnOnce(&mut Self, SmtScript<'s>) -> Result<T, SolverError>,
    ) -> Result<T, SolverError> {
        let text = script.text.take();
        self.with(&text, |session| work(session, script))
    }

    /// Asks whether the assertions can be satisfied together with some literals, within `work` and the remaining
    /// budget.
    pub(super) fn check(&mut self, literals: &[String], work: u64) -> Result<SolverAnswer, SolverError> {
        self.ask(&format!("(check-sat-assuming ({}))", literals.join(" ")), work)
    }

    /// Asks without literals about a large formula without quantifiers. Z3 first substitutes its equations, and then
    /// uses its newer solver for arithmetic, which gets stuck less often on chains of counters.
    pub(super) fn check_unrolled(&mut self, work: u64) -> Result<SolverAnswer, SolverError> {
        let tactic =
            "(then simplify propagate-values solve-eqs elim-uncnstr (! smt :arith.solver 6 :auto_config false))";
        self.ask(&format!("(check-sat-using {tactic})"), work)
    }

    fn ask(&mut self, question: &str, work: u64) -> Result<SolverAnswer, SolverError> {
        if self.is_exhausted() {
            return Ok(SolverAnswer::Unknown);
        }

        let work = work.min(self.budget - self.spent);
        let answer = self.solver.ask(&format!("(set-option :rlimit {work})\n{question}"))?;
        // The limit is lifted again. If it were still in force at a later `push`, it would apply to that whole scope.
        self.solver.execute("(set-option :rlimit 0)")?;
        self.spent = self.solver.spent_work()?;
        Ok(answer)
    }

    /// Returns the numbers of the switches that the last proof used.
    pub(super) fn core(&mut self) -> Result<Vec<usize>, SolverError> {
        self.solver.query("(get-unsat-core)", |answer| Some(switch_numbers(answer).collect()))
    }

    /// Returns the values of some Boolean constants in the last model.
    pub(super) fn values(&mut self, names: &[String]) -> Result<Vec<bool>, SolverError> {
        self.solver.query(&format!("(get-value ({}))", names.join(" ")), |answer| {
            let values: Vec<bool> = answer.split([' ', '\n', '(', ')']).filter_map(|word| word.parse().ok()).collect();
            if values.len() == names.len() { Some(values) } else { None }
        })
    }
}

/// Drops the `set-logic` with which every script begins. Z3 accepts only one, and the session has sent that.
fn without_logic(commands: &str) -> &str {
    commands.strip_prefix(LOGIC).unwrap_or(commands)
}

/// Reads the numbers in a list of [switch names](switch_name): `(a3 a17)` gives 3 and 17.
fn switch_numbers(text: &str) -> impl Iterator<Item = usize> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok())
}
