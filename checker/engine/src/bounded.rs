//! Checks within a bound.

use crate::declaration::{CommandError, Declaration};
use crate::limits::MAX_COMMANDS;
use crate::options::{EngineChoice, Options, all_threads};
use crate::report::{CheckRun, Report};
use crate::search::{BreadthFirst, Engine, Exact};
use crate::slicing::Slicing;
use crate::subject::Opaque;
use crate::task::Task;
use crate::verdict::Exit;
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{CommandId, System};
use std::sync::Arc;
use std::time::Instant;

type MakeSubjectOnce<'a> = Box<dyn FnOnce(&Arc<System>, &[(CommandId, Input)]) -> Result<Opaque, String> + 'a>;

/// Checks within a bound.
pub(crate) fn check_within_bound(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubjectOnce<'_>,
) -> Result<Report, CommandError> {
    let system = &declaration.system;
    let (bound_index, bound) = declaration.bound(options.bound.as_deref())?;
    let engine: &dyn Engine = match options.engine {
        EngineChoice::Exact => &Exact,
        EngineChoice::Walk => &BreadthFirst,
        #[cfg(feature = "stateright")]
        EngineChoice::Stateright => &crate::search::Stateright,
        #[cfg(not(feature = "stateright"))]
        EngineChoice::Stateright => {
            return Err(CommandError::usage(
                "this build has no engine `stateright`: enable the feature `stateright` of `selvedge-engine`",
            ));
        }
    };
    let count = interpret::command_count(system, bound);
    if count > MAX_COMMANDS {
        let message = format!("the bound `{}` has {count} commands, more than the limit of a million", bound.name);
        return Err(CommandError::usage(format!("{message}: give its inputs fewer values")));
    }
    let commands: Arc<[(CommandId, Input)]> = interpret::commands(system, bound).collect();
    let subject = match make(system, &commands) {
        Ok(subject) => subject,
        Err(fault) => return Ok(Report::unusable(declaration, bound, options.engine, fault)),
    };
    let described = subject.describe();
    let first = match subject.first_worlds(system, bound) {
        Ok(first) => first,
        Err(fault) => return Ok(Report::unusable(declaration, bound, options.engine, fault)),
    };
    let started = Instant::now();
    let task = Task {
        system: Arc::clone(system),
        commands: Arc::clone(&commands),
        subject,
        first,
        limits: options.limits,
        bound: bound_index,
        late: bound.late.clone().into(),
        symmetry: options.symmetry,
        slicing: Slicing::default(),
        threads: options.threads.unwrap_or_else(all_threads),
        started,
        watch: Arc::clone(&options.watch),
    };
    let explored = engine.explore(&task).map_err(|fault| CommandError {
        message: format!("error: internal error of the checker, please report it: {fault}"),
        exit: Exit::Internal,
    })?;
    let run = CheckRun {
        declaration,
        bound,
        commands: &commands,
        engine: options.engine,
        subject: described,
        symmetry: options.symmetry,
        took: started.elapsed(),
    };
    Ok(run.report(&explored))
}
