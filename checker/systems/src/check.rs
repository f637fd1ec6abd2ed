//! Options of a check on the command line: those of the engine, and the policy of an example system's controller.

use crate::controller::reconcile::Policy;
use selvedge_engine::__private::check as engine;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::subject::Subject;
use selvedge_engine::__private::unbounded::UnboundedOptions;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::report::Report;
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, System};
use std::sync::Arc;

pub use selvedge_engine::__private::check::EngineChoice;

/// Options of a check.
#[derive(Clone, Debug, Default)]
pub struct CheckOptions {
    /// The bound's name; the first declared bound by default.
    pub bound: Option<String>,
    /// The policy of the container agent, if its loop is checked.
    pub policy: Policy,
    /// The engine.
    pub engine: EngineChoice,
    /// Limits that end the search early.
    pub limits: Limits,
    /// Symmetry reduction (exact engine): if worlds differ only by swapped identities, explore one of them. A large
    /// search does so by itself.
    pub symmetry: bool,
    /// Keeps a large search from using symmetry reduction by itself.
    pub no_symmetry: bool,
    /// The number of threads; by default one for each processor.
    pub threads: Option<usize>,
    /// Reports progress, and ends the search early on request.
    pub watch: Arc<Watch>,
    /// Options of a check without a bound.
    pub unbounded: UnboundedOptions,
}

impl CheckOptions {
    /// The options for [`selvedge_engine`].
    #[must_use]
    pub fn for_engine(&self) -> selvedge_engine::Options {
        selvedge_engine::Options {
            bound: self.bound.clone(),
            engine: self.engine,
            limits: self.limits,
            symmetry: self.symmetry,
            no_symmetry: self.no_symmetry,
            threads: self.threads,
            watch: Arc::clone(&self.watch),
            unbounded: self.unbounded.clone(),
        }
    }
}

/// Checks the declaration by interpretation alone.
///
/// # Errors
/// If the bound is unknown or too large.
pub fn check_interpreted(declaration: &Declaration, options: &CheckOptions) -> Result<Report, CommandError> {
    engine::check_interpreted(declaration, &options.for_engine())
}

/// Checks a subject that `make` creates for the commands of the bound.
///
/// # Errors
/// If the bound is unknown or too large.
pub fn check_subject<S: Subject>(
    declaration: &Declaration,
    options: &CheckOptions,
    make: impl FnOnce(&Arc<System>, &[(CommandId, Input)]) -> Result<S, String>,
) -> Result<Report, CommandError> {
    engine::check_subject(declaration, &options.for_engine(), make)
}
