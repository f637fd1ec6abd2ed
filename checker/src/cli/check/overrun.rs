//! Reports on a check that has overrun a limit and does not stop.

use super::planning::PlannedCheck;
use super::publish::ReportDestination;
use crate::cli::output;
use crate::cli::target::CliTarget;
use selvedge_engine::__private::limits::Stop;
use selvedge_engine::Options;
use selvedge_report::report::Report;

/// Ends the process, because the first of the unfinished checks does not stop. It and all later ones are reported as
/// given up, except for the results that it has `so_far`.
pub(super) fn publish_and_exit(
    destination: &ReportDestination<'_>,
    finished: &[Report],
    unfinished: &[PlannedCheck<'_>],
    stop: Stop,
    so_far: Option<Report>,
) -> ! {
    let mut lost: Vec<_> = unfinished.iter().map(|planned| given_up(planned.target, &planned.options, stop)).collect();
    if let Some(report) = so_far {
        lost[0] = cut_short(report, stop);
    }

    let reports: Vec<_> = finished.iter().cloned().chain(lost).collect();
    let exit = destination.publish(&reports).unwrap_or_else(|error| {
        output::complain(&error.message);
        error.exit
    });
    std::process::exit(exit as i32)
}

/// The report on a check that did not end by itself after a limit, or that was to come after such a one.
fn given_up(target: &CliTarget, options: &Options, stop: Stop) -> Report {
    let declaration = &target.declaration;
    let bound = if options.unbounded.enabled { None } else { declaration.bound(options.bound.as_deref()).ok() };
    let reason = format!(
        "{}, and a search did not end by itself, so there are no results; look for deeply nested quantifiers",
        stop.reason()
    );
    Report::unexamined(declaration, bound.map(|(_, bound)| bound), options.engine, reason)
}

/// The report on the methods before one that did not end by itself.
fn cut_short(mut report: Report, stop: Stop) -> Report {
    let note = format!("A method did not end by itself, so its results are missing: {}.", stop.reason());
    report.unbounded.get_or_insert_default().notes.push(note);
    report
}
