//! Searches a bound: lists its commands, and lets one engine visit its worlds.

use crate::declaration::{CommandError, Declaration};
use crate::explored::Explored;
use crate::ledger::{BoundResult, Demand, Ledger, SearchInput};
use crate::limits::{Limits, Stop};
use crate::options::{EngineChoice, Options, all_threads};
use crate::report::{Report, SubjectKind, report};
use crate::rules::{Builtin, RuleResult, rules_of};
use crate::search::{BreadthFirst, Engine, Exact};
use crate::subject::Opaque;
use crate::support::Instant;
use crate::task::Task;
use crate::verdict::Exit;
use selvedge_report::declaration::with_rules;
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{Bound, CommandId, LoweredSystem, Oversize, Rule, System};
use std::sync::Arc;
use std::time::Duration;

/// Creates the system under check for the commands of a bound.
type MakeSubjectOnce<'a> = Box<dyn FnOnce(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<Opaque, String> + 'a>;

/// Searches the bound that the options name, with their engine.
pub(crate) fn search_bound(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubjectOnce<'_>,
) -> Result<BoundResult, CommandError> {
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
    search_with_engine(engine, declaration, options, make)
}

/// Searches a bound for the rules that a ledger selects, and for the hidden rule that stands for its `until`.
pub(crate) fn search_selected(
    declaration: &Declaration,
    ledger: &Ledger,
    options: &Options,
    make: impl FnOnce(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<Opaque, String>,
) -> Result<BoundResult, CommandError> {
    let is_selected = |rule: &Rule| ledger.entries().iter().any(|it| it.is_selected && it.rule.name == rule.name.text);
    let selected = with_rules(declaration, &|rule| is_selected(rule) || rule.end_of_runs().is_some());
    search_bound(&selected, options, Box::new(make))
}

pub(crate) fn search_with_engine(
    engine: &dyn Engine,
    declaration: &Declaration,
    options: &Options,
    make: MakeSubjectOnce<'_>,
) -> Result<BoundResult, CommandError> {
    let system = &declaration.lowered;
    let (index, bound) = declaration.bound(options.bound.as_deref())?;
    let commands = &list_commands(system, bound)?;
    let input = SearchInput {
        declaration,
        bound: index,
        commands,
        subject: SubjectKind::Undecodable,
        asks_for_symmetry: options.symmetry,
    };

    let started_subject =
        make(system, commands).and_then(|subject| Ok((subject.first_worlds(system, bound)?, subject)));
    let (first, subject) = match started_subject {
        Ok(started) => started,
        Err(fault) => {
            let mut explored = Explored::nothing(rules_of(system).len());
            explored.rule_results[Builtin::WireAsDeclared.index()] = RuleResult::broken_at_once(fault);
            return Ok(BoundResult::new(input, explored, Duration::ZERO));
        }
    };

    let input = SearchInput { subject: subject.kind(), ..input };
    let task = Task {
        system: Arc::clone(system),
        commands: Arc::clone(commands),
        subject,
        first,
        limits: options.limits,
        bound: index,
        late: bound.late.clone().into(),
        symmetry: options.symmetry,
        no_symmetry: options.no_symmetry,
        threads: options.threads.unwrap_or_else(all_threads),
        started: Instant::now(),
        watch: Arc::clone(&options.watch),
    };
    explore(engine, &task, input).map_err(|fault| CommandError {
        message: format!("error: internal error of the checker, please report it: {fault}"),
        exit: Exit::Internal,
    })
}

fn explore(engine: &dyn Engine, task: &Task, input: SearchInput<'_>) -> Result<BoundResult, String> {
    let search = |task: &Task| Ok(BoundResult::new(input, engine.explore(task)?, task.started.elapsed()));
    let result: BoundResult = search(task)?;

    // The violation at which a search has stopped does not count if its path loses a message.
    let is_confirmed = result.answers.iter().any(|(_, answer)| answer.has_counterexample());
    if result.search.stop == Some(Stop::Violation) && !is_confirmed {
        return search(&Task { limits: Limits { fail_fast: false, ..task.limits }, ..task.clone() });
    }
    Ok(result)
}

/// Returns the ledger of a check that consists of one search, and the demand that limits all rules to its bound.
pub(crate) fn ledger_of(declaration: &Declaration, options: &Options, result: BoundResult) -> (Ledger, Demand) {
    let demand = Demand::of_bound(result.search.bound);
    let mut ledger = Ledger::new(declaration, options, &|_| true);
    ledger.add_search(result);
    (ledger, demand)
}

/// Reports on a check that consists of one search.
pub(crate) fn report_on(declaration: &Declaration, options: &Options, result: BoundResult) -> Report {
    let (ledger, demand) = ledger_of(declaration, options, result);
    report(&ledger, &demand)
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
