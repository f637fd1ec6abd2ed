//! Runs a check: explores the reachable worlds of a declaration within a bound, and returns a report.

use crate::declaration::{CommandError, Declaration};
use crate::limits::{Limits, MAX_COMMANDS};
use crate::progress::Watch;
use crate::report::{CheckRun, Report};
use crate::search::{BreadthFirst, Engine, Exact, Slicing};
use crate::subject::{Interpreted, Opaque, Subject};
use crate::task::Task;
use crate::unbounded::{MakeSubject, UnboundedOptions, check_unbounded};
use crate::verdict::Exit;
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{CommandId, System};
use std::sync::Arc;
use std::time::Instant;

/// The search that explores the worlds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum EngineChoice {
    /// Explore rows separately, or cache the results of steps where rows are related: the fastest
    #[default]
    Exact,
    /// stateright's breadth-first search, world by world
    Stateright,
    /// Selvedge's own breadth-first search, world by world
    Walk,
}

impl EngineChoice {
    /// The engine's name on the command line.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Exact => "exact",
            Self::Stateright => "stateright",
            Self::Walk => "walk",
        }
    }
}

/// Options of a check.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The bound's name; the first declared bound by default. A declaration without any is checked without a bound.
    pub bound: Option<String>,
    /// The engine.
    pub engine: EngineChoice,
    /// Limits that end the search early.
    pub limits: Limits,
    /// Symmetry reduction (exact engine): if worlds differ only by swapped identities, explore one of them.
    pub symmetry: bool,
    /// The number of threads; by default one for each processor.
    pub threads: Option<usize>,
    /// Reports progress, and ends the search early on request.
    pub watch: Arc<Watch>,
    /// Options of a check without a bound.
    pub unbounded: UnboundedOptions,
}

/// Checks the declaration by interpretation alone.
///
/// # Errors
/// If the bound is unknown or too large, or this build lacks the engine.
pub fn check_interpreted(declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
    check_any(declaration, options, &|system, commands| {
        Ok(Opaque::new(Interpreted::new(Arc::clone(system), commands.into())))
    })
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
        check_within_bound(declaration, options, Box::new(make))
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

/// One thread for each processor.
#[must_use]
pub fn all_threads() -> usize {
    std::thread::available_parallelism().map_or(1, std::num::NonZero::get)
}
