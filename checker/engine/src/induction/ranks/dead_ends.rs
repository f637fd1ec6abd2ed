//! Asks whether the proved invariants exclude a dead end.
//!
//! The laws of counts and sums grow with the square of the number of rows of which a script speaks. So the questions
//! about a step leave out the invariants that count, add or ask for rows. This one has them all, but no step, and only the waiting row.

use crate::evidence::Setting;
use crate::induction::assumptions::assume;
use crate::induction::claims::InductiveClaim;
use crate::induction::solver::{SmtSolver, SolverError, Tactic};
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::{EntityId, Expr};
use selvedge_spec::places::ValuePlaces;

pub(super) struct DeadEnds<'a> {
    solver: SmtSolver<'a>,
    places: &'a ValuePlaces<'a>,
    proved: Vec<InductiveClaim<'a>>,
    /// The commands that repeat each exclusion.
    pub(super) certificate: String,
}

impl<'a> DeadEnds<'a> {
    pub(super) fn new(setting: &Setting<'a>, proved: Vec<InductiveClaim<'a>>) -> Result<Self, SolverError> {
        let solver = SmtSolver::start(setting.options, setting.started)?;
        Ok(Self { solver, places: setting.places, proved, certificate: String::new() })
    }

    /// Returns true if no row of an entity satisfies a condition in any reachable world.
    pub(super) fn is_excluded(&mut self, entity: EntityId, dead_end: &Expr) -> Result<bool, SolverError> {
        // In a condition of enabling, `now` is later than every deadline. In an invariant, it is not.
        if dead_end.reads_clock() {
            return Ok(false);
        }

        let has_such_row = Expr::Quantified { all: false, entity, body: dead_end.clone().into() };
        let mut script = SmtScript::untyped(self.places, None);
        let formula = script.condition(&has_such_row, true, &TermScope::world(Moment::Before));
        script.assert(&formula);
        let domains = assume(&mut script, &self.proved);
        script.relate_sums_further(&domains);

        let is_excluded =
            script.gaps.unsupported.is_none() && self.solver.refutes(script.text.as_str(), Tactic::Triggers)?;
        if is_excluded {
            self.certificate += &Tactic::Triggers.certificate(script.text.as_str(), "a row is in a dead end");
        }
        Ok(is_excluded)
    }
}
