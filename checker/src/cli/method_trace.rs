//! The output of `--trace-methods`, from which `benches/methods.sh` learns which methods add to a report.

use selvedge_engine::__private::check::PlanProgress;
use selvedge_report::report::{Extent, Report};
use selvedge_report::verdict::Verdict;

pub(super) fn line_for(state: &PlanProgress<'_>) -> String {
    let round = state.round.map_or_else(String::new, |round| format!(":{round}"));
    format!("method: {}{round}\tresults so far: {}", state.method, state.report.map_or(0, results_in))
}

/// Counts the verdicts, proofs and reached cells of a report.
fn results_in(report: &Report) -> usize {
    let verdicts = report.rules.iter().filter(|rule| rule.verdict != Verdict::Incomplete).count();
    let scopes = report.rules.iter().filter_map(|rule| report.scope(&rule.name));
    verdicts + scopes.filter(|scope| scope.extent == Extent::Unbounded).count() + report.coverage.reached.cells.len()
}
