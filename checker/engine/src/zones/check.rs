//! The state of a check with zones, and its searches of all rows together.
//!
//! The modules `finite_runs` and `liveness` add the results, and `summary` makes a verdict of them.

use super::Shortcuts;
use super::control::WorkLimit;
use super::input::{ModelInput, RunRule};
use super::model::{ModelOptions, TimedModel};
use super::probe::Prober;
use super::real_run::RealRun;
use super::replay::Confirmed;
use super::symmetry;
use crate::explored::ZoneSummary;
use crate::limits::Stop;
use crate::rules::Builtin;
use crate::search::Observation;
use crate::task::Task;
use selvedge_spec::interpret::{World, due_at};
use selvedge_spec::ir::{CommandId, EntityId};
use std::collections::{BTreeMap, BTreeSet};

/// The size from which a model takes its steps from a cache. It counts branches. A branch is one course that a step
/// can take, such as that before or that after a deadline.
const UNCACHED_BRANCHES: usize = 2_000;

/// A check in progress.
pub(super) struct ZoneCheck<'a> {
    pub(super) task: &'a Task,
    /// The results of real runs. They stay valid when a search starts again.
    pub(super) confirmed: Confirmed,
    /// The observations of zones that no real run had shown, each with the reason.
    pub(super) doubts: BTreeMap<Observation, String>,
    /// For each rule, the number of zones that exercised it.
    pub(super) exercised: Vec<u64>,
    pub(super) summary: ZoneSummary,
    /// The number of worlds that the report gives.
    pub(super) zones: u64,
    pub(super) steps: u64,
    pub(super) depth: u32,
    pub(super) stop: Option<Stop>,
    /// See [`Explored::contents`](crate::explored::Explored::contents).
    pub(super) contents: Vec<(EntityId, usize)>,
    pub(super) shortcuts: Shortcuts,
    /// The reason why symmetry was asked for but not used.
    pub(super) symmetry_obstacle: Option<String>,
}

/// The state in which a search with a limit on its work returns.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ZoneProgress {
    /// More work would not help: the search is complete, or a limit of the task or a violation has ended it.
    Ended,
    /// The search has used up its work, and may be repeated with more.
    OutOfWork,
}

impl<'a> ZoneCheck<'a> {
    /// Starts a check of this number of rules, and notes those that zones do not cover.
    pub(super) fn new(task: &'a Task, rule_count: usize, shortcuts: Shortcuts) -> Self {
        // A `separate_rows` of 1 means that all rows are searched together.
        let mut summary = ZoneSummary { separate_rows: 1, ..ZoneSummary::default() };
        let mut leave_open = |rule: Builtin, reason: &str| summary.open.insert(rule.into(), reason.to_owned());
        if task.system.entities.iter().any(|entity| entity.is_resettable_within(task.bound)) {
            leave_open(Builtin::RowsComeBack, "zones do not decide whether a `resettable` row can come back");
        }
        if task.subject.lags() {
            for rule in [Builtin::EventualViewsConverge, Builtin::DeletedRowsGone] {
                leave_open(rule, "with zones, `eventual` views lag by only one command");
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

    /// Searches the zones of all rows together, from the `first` worlds. The results replace those of earlier searches.
    pub(super) fn search(
        &mut self,
        input: &ModelInput<'_>,
        first: &[World],
        work: WorkLimit,
    ) -> Result<ZoneProgress, String> {
        self.forget_zones();
        let options = self.choose_model_options(input);
        self.check_model(TimedModel::with_options(input, first, options), work)
    }

    /// Seeks real runs that have only these commands. Such a search proves nothing, so its other results are dropped.
    pub(super) fn seek_runs(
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
        if (work.is_exceeded() || self.stop == Some(Stop::Violation)) && self.fails_fast(input.rules) {
            self.stop = Some(Stop::Violation);
            return Ok(ZoneProgress::Ended);
        }

        // Fairness and obligations belong to single rows, so a cycle must not rename them.
        model.stop_sorting();
        let rules_about_endless_runs = RunRule::all(self.task);
        self.check_runs(&mut model, &rules_about_endless_runs, &mut work)?;
        Ok(if work.is_exceeded() { ZoneProgress::OutOfWork } else { ZoneProgress::Ended })
    }

    /// Chooses the shortcuts of a model, and notes for the report whether it uses symmetry.
    fn choose_model_options(&mut self, input: &ModelInput<'_>) -> ModelOptions<'static> {
        let uncached_branches = match self.shortcuts {
            Shortcuts::None => usize::MAX,
            Shortcuts::Usual => UNCACHED_BRANCHES,
            // This choice uses the cache however small the system is.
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
    pub(super) fn read_first_rows(&mut self, input: &ModelInput<'_>) -> Option<Vec<World>> {
        let task = self.task;
        let mut first = Vec::new();
        for (index, store) in task.first.iter().enumerate() {
            let Ok(observed) = task.subject.observe_at(store, task.system.clock_start) else {
                // A run without steps records the fault of this world.
                self.confirmed.add(input, &RealRun::execute(input, index, &[]));
                self.summary.declined = Some("the rows of a first world cannot be read".to_owned());
                return None;
            };

            // Zones cannot start from a row whose timer is set, if the bound never sends that timer to its key.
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
