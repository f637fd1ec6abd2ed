//! Checks a declaration with time, for every instant at which a step can happen.
//!
//! A world is a *shape*, its rows without the values that depend on the clock, and a *zone*, which limits the
//! differences between these values and `now`. Zones have every real run, and sometimes more. So what no zone shows is
//! impossible, and what one shows counts only after a run with real instants has shown it too. If there is no such
//! run, the search is repeated more precisely, and in the end the rule is *incomplete*.
//!
//! Take a hold that stores `expires = now + 10s` when it is placed. All worlds after that step have one shape and one
//! zone. A command with the guard `now <= expires` divides the zone between its two *branches*:
//!
//! ```text
//! shape        a hold whose field `expires` is the variable x
//! zone         x - now <= 10s
//! guard holds  0 <= x - now <= 10s
//! guard fails  x - now <= -1ms
//! ```
//!
//! | modules | job |
//! |---|---|
//! | `zone`, `linear`, `placeholder`, `shape`, `shapes`, `location` | the data of a world |
//! | `input` | the commands, timers and rules of a model |
//! | `guard`, `cases`, `symbolic`, `step`, `branch`, `model` | split each step and each rule by its comparisons |
//! | `step_cache` | reuse a step in all shapes that agree in what it reads |
//! | `search`, `widening`, `standstill` | find everything that a finite run may show |
//! | `control` | stop a search at its limits, or start it again |
//! | `drift` | find the commands that may reach an end of the range of `Timestamp` |
//! | `probe` | execute each branch at concrete instants, for the built-in rules |
//! | `route`, `schedule`, `chooser`, `real_run`, `replay` | choose real instants for a finding, and execute them |
//! | `finite_runs` | repeat the search until its findings are confirmed |
//! | `run_graph`, `cuts`, `fair_runs`, `duties`, `periodic`, `liveness` | the same for endless runs |
//! | `separate_rows` | search one row at a time if the rows are independent |
//! | `symmetry` | visit few of the shapes that differ only by swapped keys |
//! | `without_clocks` | decide as much as possible of a large system without zones |
//! | `summary` | turn real runs and remaining doubts into a result |
//! | `turning_points` | list the instants at which given rows start to behave differently |
//!
//! `docs/internals/soundness.md` lists the assumptions.

mod branch;
mod cases;
mod chooser;
mod control;
mod cuts;
mod drift;
mod duties;
mod fair_runs;
mod finite_runs;
mod guard;
mod input;
mod linear;
mod liveness;
mod location;
mod model;
mod periodic;
mod placeholder;
mod probe;
mod real_run;
mod replay;
mod route;
mod run_graph;
mod schedule;
mod search;
mod separate_rows;
mod shape;
mod shapes;
mod standstill;
mod step;
mod step_cache;
mod summary;
mod symbolic;
mod symmetry;
mod turning_points;
mod widening;
mod without_clocks;
mod zone;

pub(crate) use liveness::ENDLESS_RUN;
pub(crate) use turning_points::turning_points;

use crate::explored::{Explored, ZoneSummary};
use crate::limits::Stop;
use crate::rules::Builtin;
use crate::rules::compiled::CompiledRules;
use crate::search::Observation;
use crate::task::Task;
use control::WorkLimit;
use input::ModelInput;
use model::{ModelOptions, TimedModel};
use probe::Prober;
use real_run::RealRun;
use replay::Confirmed;
use selvedge_spec::internal::WithoutClocks;
use selvedge_spec::interpret::{World, due_at};
use selvedge_spec::ir::{CommandId, EntityId, RuleBody, RunBody};
use separate_rows::independent_rows;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The number of branches that are computed in whole shapes, and executed there, before steps come from the cache.
const UNCACHED_BRANCHES: usize = 2_000;

/// Returns the maximum number of nodes of a more precise search, given the number of nodes of the first search.
fn refinement_budget(nodes: usize) -> usize {
    nodes.saturating_mul(10).max(20_000)
}

/// A check in progress.
struct ZoneCheck<'a> {
    task: &'a Task,
    /// The results of real runs. They stay valid when a search starts again.
    confirmed: Confirmed,
    /// The observations of zones that no real run had shown, each with the reason.
    doubts: BTreeMap<Observation, String>,
    /// For each rule, the number of zones that exercised it.
    exercised: Vec<u64>,
    summary: ZoneSummary,
    /// The number of worlds that the report gives.
    zones: u64,
    steps: u64,
    depth: u32,
    stop: Option<Stop>,
    /// See [`Explored::contents`].
    contents: Vec<(EntityId, usize)>,
    shortcuts: Shortcuts,
    /// The reason why symmetry was asked for but not used.
    symmetry_obstacle: Option<String>,
}

/// The means by which a check may save work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shortcuts {
    /// Only zones of the whole system.
    None,
    /// Independent rows are searched one at a time, with no other shortcut. Otherwise the check uses symmetry if it is
    /// asked for, and, if zones are many, the cache of steps and a search without clocks.
    Usual,
    /// The cache of steps and the search without clocks, however small the system is. Rows are not separated.
    ClocksLast,
}

/// The state in which a search with a limit on its work returns.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ZoneProgress {
    /// More work would not help: the search is complete, or a limit of the task or a violation has ended it.
    Ended,
    /// The search has used up its work, and may be repeated with more.
    OutOfWork,
}

/// Explores a system with time.
///
/// # Errors
/// If the search contradicts itself or the interpreter.
pub(crate) fn explore(task: &Task, shortcuts: Shortcuts) -> Result<Explored, String> {
    let rules = Arc::new(CompiledRules::compile(&task.system, task.bound));
    let mut check = ZoneCheck::new(task, rules.count, shortcuts);
    let all_commands: Vec<usize> = (0..task.commands.len()).collect();
    let whole = ModelInput::new(task, &rules, &all_commands);
    let Some(first) = check.first_rows(&whole) else { return Ok(check.finish()) };

    if shortcuts == Shortcuts::Usual
        && let Some(commands_by_row) = independent_rows(task, &rules)
    {
        check.search_each_row(&whole, &first, &commands_by_row)?;
        return Ok(check.finish());
    }

    if shortcuts != Shortcuts::None
        && let Ok(untimed) = WithoutClocks::new(&task.system)
    {
        let work = if shortcuts == Shortcuts::Usual { without_clocks::SMALL_CHECK } else { 0 };
        return without_clocks::explore(check, &whole, &first, &untimed, work);
    }

    check.search(&whole, &first, WorkLimit::none())?;
    Ok(check.finish())
}

/// Lists the liveness rules of a task, each with its index.
fn rules_about_runs(task: &Task) -> Vec<(usize, &RunBody)> {
    let rules = task.system.rules.iter().enumerate().filter_map(|(index, rule)| match &rule.body {
        RuleBody::Run(body) if rule.is_decided_within(task.bound) => Some((index, body)),
        _ => None,
    });
    rules.collect()
}

impl<'a> ZoneCheck<'a> {
    /// Starts a check of this number of rules, and notes those that zones do not cover.
    fn new(task: &'a Task, rule_count: usize, shortcuts: Shortcuts) -> Self {
        let mut summary = ZoneSummary { separate_rows: 1, ..ZoneSummary::default() };
        let mut decline = |rule: Builtin, reason: &str| summary.open.insert(rule.into(), reason.to_owned());
        if task.system.entities.iter().any(|entity| entity.is_resettable) {
            decline(Builtin::RowsComeBack, "zones do not decide whether a `resettable` row can come back");
        }
        if task.subject.lags() {
            for rule in [Builtin::EventualViewsConverge, Builtin::DeletedRowsGone] {
                decline(rule, "with zones, `eventual` views lag by only one command");
            }
        }

        Self {
            task,
            confirmed: Confirmed::new(rule_count),
            doubts: BTreeMap::new(),
            exercised: vec![0; rule_count],
            summary,
            zones: 0,
            steps: 0,
            depth: 0,
            stop: None,
            contents: Vec::new(),
            shortcuts,
            symmetry_obstacle: None,
        }
    }

    /// Forgets the results of all searches, except the real runs.
    fn forget_zones(&mut self) {
        let old = std::mem::replace(self, Self::new(self.task, self.exercised.len(), self.shortcuts));
        self.confirmed = old.confirmed;
    }

    /// Searches the zones of all rows together, from the start. The results replace those of earlier searches.
    fn search(&mut self, input: &ModelInput<'_>, first: &[World], work: WorkLimit) -> Result<ZoneProgress, String> {
        self.forget_zones();
        let options = self.choose_model_options(input);
        self.check_model(TimedModel::with_options(input, first, options), work)
    }

    /// Seeks real runs that have only these commands. Such a search proves nothing, so its other results are dropped.
    fn seek_runs(
        &mut self,
        input: &ModelInput<'_>,
        first: &[World],
        commands: &BTreeSet<usize>,
        work: WorkLimit,
    ) -> Result<ZoneProgress, String> {
        let options = ModelOptions { sorter: None, followed: Some(commands), uncached_branches: usize::MAX };
        let mut scratch = Self::new(self.task, input.rules.count, Shortcuts::None);
        std::mem::swap(&mut scratch.confirmed, &mut self.confirmed);
        let progress = scratch.check_model(TimedModel::with_options(input, first, options), work);
        self.confirmed = scratch.confirmed;
        progress
    }

    /// Checks the finite runs of a model, and then the endless ones.
    fn check_model(&mut self, mut model: TimedModel<'_>, mut work: WorkLimit) -> Result<ZoneProgress, String> {
        let input = model.input;
        self.check_finite_runs(&mut model, &mut Prober::new(input, None), &mut work)?;

        // More work is of no use if the check is to end at a violation that it already has.
        if work.is_exceeded() && self.fails_fast(input.rules) {
            self.stop = Some(Stop::Violation);
            return Ok(ZoneProgress::Ended);
        }

        // Fairness and obligations belong to single rows, so a cycle must not rename them.
        model.stop_sorting();
        self.check_runs(&mut model, &rules_about_runs(self.task), &mut work)?;
        Ok(if work.is_exceeded() { ZoneProgress::OutOfWork } else { ZoneProgress::Ended })
    }

    /// Chooses the shortcuts of a model, and notes for the report whether it uses symmetry.
    fn choose_model_options(&mut self, input: &ModelInput<'_>) -> ModelOptions<'static> {
        let uncached_branches = match self.shortcuts {
            Shortcuts::None => usize::MAX,
            Shortcuts::Usual => UNCACHED_BRANCHES,
            Shortcuts::ClocksLast => 0,
        };

        let mut sorter = None;
        if self.task.symmetry && self.shortcuts != Shortcuts::None {
            match symmetry::sorter(input) {
                Ok(found) => sorter = Some(found),
                Err(reason) => self.symmetry_obstacle = Some(reason),
            }
            self.summary.has_symmetry = sorter.is_some();
        }
        ModelOptions { sorter, followed: None, uncached_branches }
    }

    /// Returns the rows of the first worlds; `None` after noting why zones cannot start from them.
    fn first_rows(&mut self, input: &ModelInput<'_>) -> Option<Vec<World>> {
        let task = self.task;
        let mut first = Vec::new();
        for (index, store) in task.first.iter().enumerate() {
            let Ok(observed) = task.subject.observe_at(store, task.system.clock_start) else {
                // A run without steps records the fault of this world.
                self.confirmed.add(input, &RealRun::execute(input, index, &[]));
                self.summary.declined = Some("the rows of a first world cannot be read".to_owned());
                return None;
            };
            for (entity, row) in observed.rows.all_rows() {
                let is_set = |timer: &CommandId| !matches!(due_at(&task.system, *timer, row), Ok(None));
                if let Some(timer) = input.unsent_timers(entity, &row.key).into_iter().find(is_set) {
                    self.summary.declined = Some(input.lacks_timer(timer, &row.key));
                    return None;
                }
            }
            first.push(observed.rows);
        }
        Some(first)
    }
}
