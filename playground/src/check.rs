//! The check of a declaration, with the drawings for stepping through its paths.

use crate::path_of;
use selvedge_engine::__private::check::PlanProgress;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::{self, Outline, Report, Style, has_final_violation};
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks};
use selvedge_spec::ir::{EntityId, System};
use serde::Serialize;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

#[derive(Serialize)]
pub(crate) struct Checked {
    outline: Outline,
    /// The explorer's drawing for each `Entity.State` to which a step leads.
    figures: BTreeMap<String, String>,
    /// The report as the command prints it, and as it writes it with `--format json`.
    text: String,
    json: String,
}

impl Checked {
    pub(crate) fn of(text: &str, columns: usize) -> Result<Self, CommandError> {
        let declaration = Declaration::parse(path_of(text), text, false)?;
        let watch = Watch::reporting_to(|search| show(&Progress { method: None, worlds: search.found, so_far: None }));
        let mut options = Options { threads: Some(1), watch: Arc::new(watch), ..Options::default() };
        options.unbounded.after_full_room = true;

        let has_shown_violation = AtomicBool::new(false);
        let observer = |progress: &PlanProgress<'_>| {
            let violated = progress.report.filter(|report| has_final_violation(report));
            let is_news = violated.is_some() && !has_shown_violation.swap(true, Ordering::Relaxed);
            let so_far = if is_news { violated.map(|report| Self::new(report, columns)) } else { None };
            show(&Progress { method: Some(progress.method), worlds: 0, so_far });
        };
        Ok(Self::new(&CheckPlan::new().observed_by(&observer).check_interpreted(&declaration, &options)?, columns))
    }

    fn new(report: &Report, columns: usize) -> Self {
        let outline = Outline::of(report);
        let reports = std::slice::from_ref(report);
        Self {
            figures: figures(&report.declaration.system, &outline),
            outline,
            text: report::text(report.verdict, reports, Style { colour: true, width: columns, verbose: false }),
            json: selvedge_render::json(report.verdict, reports),
        }
    }
}

/// The message before each method, and now and then during a search.
#[derive(Serialize)]
struct Progress<'a> {
    method: Option<&'a str>,
    worlds: u64,
    /// The first report with a violation. The other rules can take much longer.
    so_far: Option<Checked>,
}

#[cfg_attr(not(target_family = "wasm"), expect(unused_variables))]
fn show(progress: &Progress<'_>) {
    #[cfg(target_family = "wasm")]
    crate::browser::show_progress(&crate::json(progress));
}

fn figures(system: &System, outline: &Outline) -> BTreeMap<String, String> {
    let mut figures = BTreeMap::new();
    for step in outline.paths.iter().flat_map(|path| &path.steps) {
        if let Some(index) = system.entities.iter().position(|entity| entity.name.text == step.entity) {
            let name = format!("{}.{}", step.entity, step.state);
            figures.entry(name).or_insert_with(|| figure(system, EntityId(index), &step.state));
        }
    }
    figures
}

/// Draws an entity, and marks the state of this name. A row that is absent has no such state.
fn figure(system: &System, entity: EntityId, state: &str) -> String {
    let current = system.entity(entity).states.iter().position(|declared| declared.name.text == state);
    let marks = DiagramMarks { current: current.into_iter().collect(), ..DiagramMarks::default() };
    Diagram::new(system, entity, AnyState::Once).figure("step", &marks)
}
