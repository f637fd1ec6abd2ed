//! Runs a check: explores the reachable worlds of a declaration within a bound, and returns a report.

pub use crate::options::{EngineChoice, Options, all_threads};

use crate::beyond_bound;
use crate::bounded::check_within_bound;
use crate::declaration::{CommandError, Declaration};
use crate::report::Report;
use crate::subject::{Opaque, Subject};
use crate::unbounded::{MakeSubject, check_unbounded, interpreter};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, System};
use std::sync::Arc;

/// Checks the declaration by interpretation alone.
///
/// # Errors
/// If the bound is unknown or too large, or this build lacks the engine.
pub fn check_interpreted(declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
    check_any(declaration, options, &interpreter)
}

/// Checks within a bound or without one, as the options and the declaration say.
pub(crate) fn check_any(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
) -> Result<Report, CommandError> {
    if options.unbounded.enabled || declaration.system.bounds.is_empty() {
        check_unbounded(declaration, options, make)
    } else {
        let report = check_within_bound(declaration, options, Box::new(make))?;
        Ok(beyond_bound::complete(report, options, make))
    }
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
