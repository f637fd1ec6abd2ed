//! Checks within a bound: lists its commands, lets one engine search its worlds, and builds the report.

use crate::declaration::{CommandError, Declaration};
use crate::entity_reads::related_groups;
use crate::explored::Explored;
use crate::limits::{Limits, Stop};
use crate::options::{EngineChoice, Options, all_threads};
use crate::report::{CheckRun, Report, excuse_missing_way_back};
use crate::search::{BreadthFirst, Engine, Exact};
use crate::subject::Opaque;
use crate::support::Instant;
use crate::task::Task;
use crate::verdict::{Exit, Verdict};
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{Bound, Command, CommandId, LoweredSystem, Oversize, System};
use std::sync::Arc;

/// Creates the system under check for the commands of a bound.
type MakeSubjectOnce<'a> = Box<dyn FnOnce(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<Opaque, String> + 'a>;

/// Checks within a bound, with the engine that the options name.
pub(crate) fn check_within_bound(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubjectOnce<'_>,
) -> Result<Report, CommandError> {
    let engine: &dyn Engine = match options.engine {
        EngineChoice::Exact => &crate::search::InGroups(Exact),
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
    check_with_engine(engine, declaration, options, make)
}

pub(crate) fn check_with_engine(
    engine: &dyn Engine,
    declaration: &Declaration,
    options: &Options,
    make: MakeSubjectOnce<'_>,
) -> Result<Report, CommandError> {
    let system = &declaration.lowered;
    let (bound_index, bound) = declaration.bound(options.bound.as_deref())?;

    let commands = list_commands(system, bound)?;

    let subject = match make(system, &commands) {
        Ok(subject) => subject,
        Err(fault) => return Ok(Report::unusable(declaration, bound, options.engine, fault)),
    };
    let subject_kind = subject.kind();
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
        no_symmetry: options.no_symmetry,
        threads: options.threads.unwrap_or_else(all_threads),
        started,
        watch: Arc::clone(&options.watch),
    };

    let report_on = |explored: &Explored| {
        let run = CheckRun {
            declaration,
            bound,
            commands: &commands,
            engine: options.engine,
            subject: subject_kind,
            symmetry: options.symmetry,
            took: started.elapsed(),
        };
        let report = run.report(explored);
        if may_lack_way_back(system, bound_index) { excuse_missing_way_back(report) } else { report }
    };
    run_engine(engine, &task, report_on).map_err(|fault| CommandError {
        message: format!("error: internal error of the checker, please report it: {fault}"),
        exit: Exit::Internal,
    })
}

/// Lists the commands of a bound.
///
/// # Errors
/// If the bound is too large. The analysis has refused such a declared one, but tools also build bounds of their own.
pub fn list_commands(system: &System, bound: &Bound) -> Result<Arc<[(CommandId, Input)]>, CommandError> {
    match Oversize::of(bound) {
        Some(size) => Err(CommandError::usage(format!("the bound `{}` has {size}: {}", bound.name, Oversize::HELP))),
        None => Ok(interpret::commands(system, bound).collect()),
    }
}

/// Returns true if a violation of `rows_come_back` may be due to the bound, which leaves out steps of the way back.
///
/// A *way back* is a path that leads a row of a resettable entity to an initial state. A bound removes steps by `until`
/// and by `without`; too few keys or values are no excuse. An `until` can cut off any way back. A command after
/// `without` matters only if it changes a row or emits an event, and addresses a resettable entity or one that is
/// related to it. A bound that `resettable within` names has no excuse.
fn may_lack_way_back(system: &LoweredSystem, bound: usize) -> bool {
    let system = system.as_declared();
    if system.entities.iter().flat_map(|entity| &entity.resettable).any(|claim| claim.within.contains(&bound)) {
        return false;
    }

    let mut resettable_groups = related_groups(system);
    resettable_groups.retain(|group| group.iter().any(|entity| system.entity(*entity).is_resettable()));

    let may_lead_back = |command: &Command| {
        let has_effect =
            command.outcomes.iter().any(|outcome| outcome.changes_rows() || outcome.emissions().next().is_some());
        has_effect && resettable_groups.iter().any(|group| group.contains(&command.entity))
    };
    let commands = (0..system.commands.len()).map(CommandId);
    let mut left_out = commands.filter(|id| system.bounds[bound].leaves_out(system, *id));

    system.end_of_runs(bound).is_some() || left_out.any(|id| may_lead_back(system.command(id)))
}

/// Explores a task, and returns its report.
fn run_engine(engine: &dyn Engine, task: &Task, report_on: impl Fn(&Explored) -> Report) -> Result<Report, String> {
    if task.limits.fail_fast
        && let Some(report) = seek_first_violation(engine, task, &report_on)?
    {
        return Ok(report);
    }

    let limits = Limits { fail_fast: false, ..task.limits };
    Ok(report_on(&engine.explore(&Task { limits, ..task.clone() })?))
}

/// Runs searches that stop at their first violation. Returns `None` if none of them settles the check.
fn seek_first_violation(
    engine: &dyn Engine,
    task: &Task,
    report_on: &impl Fn(&Explored) -> Report,
) -> Result<Option<Report>, String> {
    for depth in fail_fast_depths(task) {
        let limits = Limits { depth, fail_fast: true, ..task.limits };
        let mut explored = engine.explore(&Task { limits, ..task.clone() })?;

        let has_stopped_at_violation = explored.stop == Some(Stop::Violation);
        let has_stopped_at_interim_depth = explored.stop == Some(Stop::Depth) && depth != task.limits.depth;
        if !has_stopped_at_violation && !has_stopped_at_interim_depth {
            // The search is complete, or has reached a limit that would end any further search too.
            return Ok(Some(report_on(&explored)));
        }

        // A search that was cut short is reported only if the report confirms a violation, which is then the reason to
        // stop. It may confirm none even after a stop at a violation, because it drops a path that loses a message.
        explored.stop = Some(Stop::Violation);
        let report = report_on(&explored);
        if report.verdict == Verdict::Violated {
            return Ok(Some(report));
        }
    }
    Ok(None)
}

/// Lists the depth limits of the searches that stop at their first violation.
fn fail_fast_depths(task: &Task) -> Vec<Option<u32>> {
    if !task.system.uses_time() {
        return vec![task.limits.depth];
    }

    // A violation that zones show counts only once a real run has confirmed it, after the search. So a system with time
    // is searched again and again, each time twice as deep (iterative deepening).
    let powers = (2..u32::BITS).map(|power| 1 << power);
    powers.filter(|depth| task.limits.depth.is_none_or(|limit| *depth < limit)).map(Some).collect()
}
