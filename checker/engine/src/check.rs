//! Single searches of one bound, outside the plan, for mutants and for tests.

use crate::bounded::{report_on, search_bound, search_with_engine};
use crate::declaration::{CommandError, Declaration};
use crate::explored::Explored;
use crate::options::Options;
use crate::report::Report;
use crate::search::Engine;
use crate::subject::{Interpreted, Opaque, Subject};
use crate::task::Task;
use crate::zones::{self, Shortcuts};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, LoweredSystem};
use std::sync::Arc;

/// Checks a subject that `make` creates for the commands of the bound.
///
/// # Errors
/// If the bound is unknown or too large, or this build has no such engine.
pub fn check_subject<S: Subject>(
    declaration: &Declaration,
    options: &Options,
    make: impl FnOnce(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<S, String>,
) -> Result<Report, CommandError> {
    if options.unbounded.enabled {
        return Err(CommandError::usage("`check_subject` needs a bound"));
    }
    let result =
        search_bound(declaration, options, Box::new(|system, commands| make(system, commands).map(Opaque::new)))?;
    Ok(report_on(declaration, options, result))
}

/// Checks a declaration with time by the method for large systems, however small it is: a search that ignores clocks,
/// and zones only for the rules that this leaves open. Tests compare that with slower methods. The system under check
/// is the interpreter of `executed`.
///
/// # Errors
/// If the bound is unknown or too large, or the search contradicts itself.
pub fn check_with_clocks_last(
    declaration: &Declaration,
    executed: &Arc<LoweredSystem>,
    options: &Options,
) -> Result<Report, CommandError> {
    struct ClocksLast;

    impl Engine for ClocksLast {
        fn explore(&self, task: &Task) -> Result<Explored, String> {
            zones::explore(task, Shortcuts::ClocksLast)
        }
    }

    let make = |_: &Arc<LoweredSystem>, commands: &[_]| {
        Ok(Opaque::new(Interpreted::new(Arc::clone(executed), commands.into())))
    };
    let result = search_with_engine(&ClocksLast, declaration, options, Box::new(make))?;
    Ok(report_on(declaration, options, result))
}
