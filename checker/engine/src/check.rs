//! Runs a check: with every method by a [`CheckPlan`], or within one bound.

pub use crate::options::{EngineChoice, Options, all_threads};
pub use crate::plan::{CheckPlan, PlanProgress};

use crate::bounded::check_within_bound;
use crate::declaration::{CommandError, Declaration};
use crate::report::Report;
use crate::subject::{Opaque, Subject};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, System};
use std::sync::Arc;

/// Checks the declaration by interpretation alone: within one bound, or else without one. [`CheckPlan`] does both.
///
/// # Errors
/// If the bound is unknown or too large, or this build lacks the engine.
pub fn check_interpreted(declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
    CheckPlan::restricted().check_interpreted(declaration, options)
}

/// Checks a subject that `make` creates for the commands of the bound.
///
/// # Errors
/// If the bound is unknown or too large, or this build has no such engine.
pub fn check_subject<S: Subject>(
    declaration: &Declaration,
    options: &Options,
    make: impl FnOnce(&Arc<System>, &[(CommandId, Input)]) -> Result<S, String>,
) -> Result<Report, CommandError> {
    if options.unbounded.enabled {
        return Err(CommandError::usage("`check_subject` needs a bound: call `check_unbounded`"));
    }
    check_within_bound(declaration, options, Box::new(|system, commands| make(system, commands).map(Opaque::new)))
}
