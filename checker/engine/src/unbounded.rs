//! Checks without a bound: for every value and any number of rows.
//!
//! A rule is proved by a search of a few rows that stand for all, or by induction. Random runs and the solver find the
//! paths that break it. `docs/internals/soundness.md` lists the assumptions of these proofs.

pub use crate::evidence::MakeSubject;
#[cfg(feature = "solver")]
pub use crate::induction::alone::{Induction, prove_by_induction};
#[cfg(feature = "solver")]
pub use crate::induction::{ConditionSolver, Satisfiability};
pub use crate::options::UnboundedOptions;
pub use crate::plan::check_unbounded;

/// Items for `selvedge migrate`, `selvedge mutants` and the test vectors. They can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::evidence::interpreter;
    #[cfg(feature = "solver")]
    pub use crate::induction::alone::{Inference, ProofTask, Proofs, all_invariants, prove_with_invariants};
    pub use crate::runs::alone::{ChangedCommands, RunEffort, example_steps, seek_violation, seek_violations_together};
    pub use crate::runs::exchange::{TimedCommand, TimedRun, runs_to_outcomes, seek_violation_from};
}
