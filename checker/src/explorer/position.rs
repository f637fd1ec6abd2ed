//! Executes a path from the start, and collects what a page shows of it.

use super::links::{LinkError, MAX_STEPS};
use super::session::WebSession;
use selvedge_engine::__private::interactive::{StateView, StepPreview};
use selvedge_engine::__private::state_graph::{Action, Delivery, PathStep};
use selvedge_report::report::{FirstRowReport, StepReport, Wording, describe_path_from};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::System;
use std::sync::Arc;

/// The end of a path, with the steps that led there and the possible next ones.
pub(super) struct PathPosition {
    pub(super) path: Vec<Action>,
    /// The world before the first step.
    pub(super) first: StateView,
    /// The result of each step of `path`, up to the first that fails.
    pub(super) previews: Vec<StepPreview>,
    /// The descriptions of these steps.
    pub(super) steps: Vec<StepReport>,
    /// The same as a page shows them.
    pub(super) shown: Vec<StepReport>,
    /// All possible next steps; empty if the path ended early or has the greatest length.
    pub(super) offered: Vec<OfferedStep>,
}

/// A possible next step: its description for a page, and the result of trying it.
pub(super) struct OfferedStep {
    pub(super) report: StepReport,
    pub(super) preview: StepPreview,
}

impl PathPosition {
    /// The current world; the error if the path ended early.
    pub(super) fn here(&self) -> Result<&StateView, &str> {
        match self.previews.last() {
            None => Ok(&self.first),
            Some(preview) => preview.answered.as_ref().map(|(_, view)| view).map_err(String::as_str),
        }
    }

    /// The current rows, if they can be read.
    pub(super) fn rows(&self) -> Option<&Arc<World>> {
        self.here().ok()?.rows.as_ref().ok()
    }

    /// The path as a saved file has it: the rows of the first world, and the steps from there.
    ///
    /// If a bound has several first worlds, a path begins with a step that chooses one. The file has the chosen rows
    /// instead of that step.
    pub(super) fn start_and_steps(&self, system: &System) -> (Vec<FirstRowReport>, &[StepReport]) {
        let (first_rows, steps) = if choices(&self.path) > 0 {
            (self.previews[0].rows_after(), self.steps.get(1..).unwrap_or_default())
        } else {
            (self.first.rows.as_ref().ok(), self.steps.as_slice())
        };
        (first_rows.map_or_else(Vec::new, |rows| FirstRowReport::all(system, rows)), steps)
    }

    /// The rows before the last step.
    pub(super) fn rows_before(&self) -> Option<&Arc<World>> {
        match &self.previews[..] {
            [] => None,
            [_] => self.first.rows.as_ref().ok(),
            [.., previous, _] => previous.rows_after(),
        }
    }
}

impl WebSession {
    /// Executes a path and computes the possible next steps.
    pub(super) fn position(&self, path: Vec<Action>) -> Result<PathPosition, LinkError> {
        let (first, previews) = self.exploration.along(&path);
        require_possible(&path, &previews)?;

        let mut steps = Vec::new();
        let mut before = first.rows.as_ref().ok();
        let mut now = self.system().clock_start;
        for preview in &previews {
            let Some(rows) = before else { break };
            steps.extend(self.describe_step(rows, preview, now));
            now = preview.action.time_after(now);
            before = preview.rows_after();
        }

        let position = PathPosition { path, first, previews, steps, shown: Vec::new(), offered: Vec::new() };
        let mut offered = self.next_steps(&position, now);
        let wording =
            Wording::of(self.system(), position.steps.iter().chain(offered.iter().map(|offer| &offer.report)));
        for offer in &mut offered {
            offer.report = wording.for_page(&offer.report);
        }
        let shown = position.steps.iter().map(|step| wording.for_page(step)).collect();
        Ok(PathPosition { shown, offered, ..position })
    }

    fn next_steps(&self, position: &PathPosition, now: i64) -> Vec<OfferedStep> {
        let Some(rows) = position.rows() else { return Vec::new() };
        if position.path.len() >= MAX_STEPS {
            return Vec::new();
        }

        let described = |preview| Some(OfferedStep { report: self.describe_step(rows, &preview, now)?, preview });
        self.exploration.offered(&position.path).into_iter().filter_map(described).collect()
    }

    fn describe_step(&self, before: &Arc<World>, preview: &StepPreview, now: i64) -> Option<StepReport> {
        let path_step =
            PathStep { before: Arc::clone(before), action: preview.action, after: preview.rows_after().cloned() };
        describe_path_from(&self.declaration, &self.input.commands, &[path_step], now).pop()
    }
}

/// Returns 1 if a path begins with the choice of a first world, and otherwise 0. That choice does not count as a step.
pub(super) fn choices(path: &[Action]) -> usize {
    usize::from(path.first().is_some_and(|action| action.way == Delivery::Start))
}

/// Refuses a path with an impossible step, which has no preview. A step that fails has one, and ends the path.
fn require_possible(path: &[Action], previews: &[StepPreview]) -> Result<(), LinkError> {
    let Some(first_without_preview) = path.get(previews.len()) else { return Ok(()) };
    let last_step_failed = previews.last().is_some_and(|preview| preview.answered.is_err());
    if last_step_failed {
        return Ok(());
    }

    let why = match first_without_preview.way {
        Delivery::Wait(_) | Delivery::Skewed(_) => "breaks what the bound assumes about time",
        _ => "delivers a command that is not in flight",
    };
    Err(LinkError::NoPath(format!("Its step {} {why}.", previews.len() + 1)))
}
