//! Checks that a row behaves the same while a row of another identity exists, and that its commands leave that row
//! unchanged.
//!
//! For example, `Open(1)` must give the same reply whether or not `Door[2]` exists. A world of that other row is a
//! *companion*.
//!
//! If the system under check can restore a world from its rows, each result is compared directly with the one of the
//! row alone. Only if something differs, or the comparison is impossible, the row's state space is explored again while
//! the other row exists. That search evaluates all rules, so it finds the violated rule and the path to it.

use crate::limits::Stop;
use crate::rules::{RuleId, RuleRef};
use crate::search::bfs::BreadthFirst;
use crate::search::independent_rows::row_state_space::RowStateSpace;
use crate::state_graph::{PathStep, StateGraph, SystemState, Witness, WorldId, world_id};
use crate::step::Lockstep;
use crate::subject::{Observed, OpaqueWorld, ViewRows};
use crate::task::Task;
use selvedge_spec::interpret::World;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::ir::{RuleKind, System};
use selvedge_spec::sort::{inserted, sort};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A search of a row's state space that was repeated while another row existed. It need not have found a violation: the
/// direct comparison may just have been impossible.
pub(super) struct RepeatedSearch {
    pub(super) graph: StateGraph,
    /// The path to the world from which the search started: it creates the other row.
    pub(super) prefix: Vec<PathStep>,
    /// The reason why the search is incomplete, if it is.
    pub(super) stop: Option<Stop>,
}

/// The budget of repeated steps for each row. It limits the sample of companions, but not those that [`companions`]
/// always selects.
const MAX_STEPS: usize = 50_000;

/// Checks a row together with worlds of another row, and returns the searches that had to be repeated.
pub(super) fn check_isolation(
    task: &Task,
    row: &RowStateSpace,
    other_row: &RowStateSpace,
) -> Result<Vec<RepeatedSearch>, String> {
    let steps_per_companion = (row.worlds.len() * row.commands.len()).max(1);
    let check = IsolationCheck::new(task, row);

    let mut repeated = Vec::new();
    for companion in companions(other_row, MAX_STEPS / steps_per_companion) {
        let store = &other_row.worlds[companion as usize].store;
        let is_isolated = check.as_ref().is_some_and(|check| check.passes(store));
        if !is_isolated {
            repeated.push(explore_with(task, row, other_row, companion)?);
        }
    }
    Ok(repeated)
}

/// The behaviour of a row while no other row exists, for comparison.
struct IsolationCheck<'a> {
    task: &'a Task,
    commands: &'a [usize],
    worlds: Vec<ExpectedWorld>,
}

/// The rows and the views of a world without commands in flight, and the results of all commands in it.
struct ExpectedWorld {
    rows: Arc<World>,
    views: Vec<ViewRows>,
    /// One for each command of the row.
    results: Vec<ExpectedResult>,
}

struct ExpectedResult {
    reply: Reply,
    /// The index of the world after the command in [`IsolationCheck::worlds`].
    to: usize,
}

impl ExpectedWorld {
    /// Executes all commands of a row in one of its worlds. `idle` lists its worlds without commands in flight, sorted.
    /// Returns `None` if the code fails, or the world cannot be restored from its rows.
    fn new(task: &Task, row: &RowStateSpace, idle: &[WorldId], id: WorldId) -> Option<Self> {
        let subject = &task.subject;
        let store = &row.worlds[id as usize].store;
        let rows = row.graph.rows(id)?;
        let views = subject.observe(store).ok()?.views;

        let mut results = Vec::new();
        for command in &row.commands {
            let (after, reply) = subject.step(store, *command).ok()?;
            let to = row.graph.find(&SystemState::idle(after))?;
            results.push(ExpectedResult { reply, to: idle.binary_search(&to).ok()? });
        }

        let has_only_rows = subject.restore(&rows)? == *store;
        if has_only_rows { Some(Self { rows, views, results }) } else { None }
    }
}

impl<'a> IsolationCheck<'a> {
    /// Collects the results. Returns `None` if a direct comparison is impossible: a world consists of more than its
    /// rows, or the code fails, which the search of the row has recorded.
    fn new(task: &'a Task, row: &'a RowStateSpace) -> Option<Self> {
        let is_idle = |id: &WorldId| row.worlds[*id as usize].in_flight.is_empty();
        let idle: Vec<WorldId> = row.graph.ids().filter(is_idle).collect();
        let worlds = idle.iter().map(|id| ExpectedWorld::new(task, row, &idle, *id));
        Some(Self { task, commands: &row.commands, worlds: worlds.collect::<Option<_>>()? })
    }

    /// Repeats all steps while the rows of `companion` exist. Returns false if a result differs or cannot be compared,
    /// or if the search has to end.
    fn passes(&self, companion: &OpaqueWorld) -> bool {
        let subject = &self.task.subject;
        let Ok(others) = subject.observe(companion) else { return false };
        if subject.restore(&others.rows).as_ref() != Some(companion) {
            return false;
        }

        let restore = |expected| subject.restore(&self.rows_with(expected, &others));
        let Some(stores) = self.worlds.iter().map(restore).collect::<Option<Vec<_>>>() else { return false };

        self.worlds.iter().zip(&stores).all(|(expected, store)| {
            self.shows_both(store, expected, &others)
                && !self.task.is_to_end()
                && self.repeats_steps(store, expected, &stores)
        })
    }

    fn rows_with(&self, expected: &ExpectedWorld, others: &Observed) -> World {
        World::merge(&self.task.system, [&*expected.rows, &others.rows])
    }

    /// Returns true if a store shows the rows and the views of a world of this row together with those of the other.
    fn shows_both(&self, store: &OpaqueWorld, expected: &ExpectedWorld, others: &Observed) -> bool {
        let Ok(observed) = self.task.subject.observe(store) else { return false };
        observed.rows == self.rows_with(expected, others)
            && observed.views == merged_views(&expected.views, &others.views)
    }

    /// Returns true if each command has its expected result in a store. `stores` has one for each of `self.worlds`.
    fn repeats_steps(&self, store: &OpaqueWorld, expected: &ExpectedWorld, stores: &[OpaqueWorld]) -> bool {
        self.commands.iter().zip(&expected.results).all(|(command, result)| {
            let step = self.task.subject.step(store, *command);
            step.is_ok_and(|(after, reply)| reply == result.reply && after == stores[result.to])
        })
    }
}

/// Returns the views of a world that contains the rows of two worlds.
fn merged_views(left: &[ViewRows], right: &[ViewRows]) -> Vec<ViewRows> {
    let merged = left.iter().zip(right).map(|(left, right)| {
        let mut rows = [left.as_slice(), right].concat();
        sort(&mut rows);
        rows
    });
    merged.collect()
}

/// Selects worlds of the other row: always its last one and one for each of its states, and a sample of up to `max`.
fn companions(other_row: &RowStateSpace, max: usize) -> Vec<WorldId> {
    let last = world_id(other_row.worlds.len() - 1);
    let state =
        |id: WorldId| other_row.graph.rows(id).and_then(|rows| rows.all_rows().next().map(|(_, row)| row.state));
    // Later entries replace earlier ones. The deepest world of a state is the most likely one to differ from a fresh
    // row.
    let deepest_in_state: BTreeMap<_, WorldId> = inserted((0..=last).filter_map(|id| Some((state(id)?, id))));
    let mut selected: BTreeSet<WorldId> = deepest_in_state.into_values().chain([last]).collect();

    if max > 0 {
        let stride = other_row.worlds.len().div_ceil(max);
        // World 0 is the initial one, which has no row.
        selected.extend((1..=last).rev().step_by(stride));
    }
    selected.into_iter().collect()
}

/// Explores a row's state space again, starting from a world of another row.
fn explore_with(
    task: &Task,
    row: &RowStateSpace,
    other_row: &RowStateSpace,
    companion: WorldId,
) -> Result<RepeatedSearch, String> {
    let prefix = other_row.graph.path_steps(Witness { world: companion, action: None });
    let lockstep = Lockstep::new(task);
    let visited = BreadthFirst::from(&lockstep, [other_row.worlds[companion as usize].as_ref().clone()], &row.commands);
    let (graph, stop) = lockstep.finish();

    // Both searches should find the same edges between worlds. The interpreter's rows are independent, so code that
    // differs must have violated a rule.
    let holds = |graph: &StateGraph| (0..graph.rules()).all(|rule| !is_violated(&task.system, graph, rule));
    let is_complete = stop.is_none() && row.stop.is_none();
    if is_complete && holds(&graph) && holds(&row.graph) && visited.successors != row.successors {
        return Err("what commands do to one row depends on another row, and no rule was broken".to_owned());
    }
    Ok(RepeatedSearch { graph, prefix, stop })
}

/// Returns true if the graph contains a violation of the rule with this index.
fn is_violated(system: &System, graph: &StateGraph, rule: usize) -> bool {
    let record = graph.record(rule);
    let seeks_example = match RuleId(rule).rule() {
        RuleRef::Builtin(_) => false,
        RuleRef::Declared(declared) => matches!(system.rules[declared].kind, RuleKind::Reach | RuleKind::Hazard),
    };
    let has_failed_to_evaluate = record.unevaluable.is_some();
    let has_counterexample = record.decided.is_some() && !seeks_example;
    has_failed_to_evaluate || has_counterexample
}
