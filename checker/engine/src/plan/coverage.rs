//! The obligations to reach something: each outcome, move and state, and the premise of each rule. Any executed path counts
//! for them, whichever method has found it.
//!
//! A rule with something unreached is *vacuous*. The *chosen* bound is the first, unless the user names one.

use super::mode::Mode;
use super::run::PlanRun;
use super::sources::{OtherBound, find};
use crate::evidence::is_about_coverage;
use crate::report::{Extent, Report, RuleReport, add_coverage, has_final_violation};
use crate::support::numbers::grouped;
use crate::verdict::Verdict;

/// Returns true if a complete search has left something unreached, and nothing else has made the check fail for good.
///
/// A violation is *final* if no further evidence can lift it. A `reach` may still get an example beyond the bound.
pub(super) fn lacks_coverage(report: &Report) -> bool {
    let has_executed_command = report.steps > 0;
    report.rules.iter().any(|rule| rule.verdict == Verdict::Vacuous)
        && report.incomplete.is_none()
        && has_executed_command
        && !has_final_violation(report)
}

impl PlanRun<'_> {
    /// Returns the report on the chosen bound, with what the other methods have reached.
    pub(super) fn with_joint_coverage(&self, chosen: &Report) -> Report {
        let mut report = self.with_coverage_of_other_bounds(chosen);

        // A caller who has asked about one bound gets only the coverage of declared bounds.
        let may_leave_bounds = self.mode != Mode::OneBound;
        if may_leave_bounds && (lacks_coverage(&report) || report.verdict == Verdict::Incomplete) {
            self.add_coverage_beyond_bounds(&mut report);
        }
        report
    }

    /// Adds the coverage of the other bounds in declared order, until nothing is vacuous or a rule is violated.
    fn with_coverage_of_other_bounds(&self, chosen: &Report) -> Report {
        let mut report = chosen.clone();
        for OtherBound { name, report: other } in &self.reports.others {
            if !lacks_coverage(&report) {
                break;
            }
            let Ok(other) = other else {
                report.method += &format!("; the bound `{name}` adds no coverage, because it cannot be checked");
                continue;
            };

            // A check that has seen a violation must not pass, so the report on that bound takes over. But a user who
            // has named a bound gets the report on the named one, which stays vacuous.
            if has_final_violation(other) {
                if self.options.bound.is_some() {
                    report.method +=
                        &format!("; the bound `{name}` adds no coverage, because a rule is violated in it");
                } else {
                    report = other.clone();
                    report.method +=
                        &format!("; searched because the bound `{}` does not reach everything", chosen.bound);
                }
                break;
            }

            let has_added = add_coverage(&mut report, other);
            if other.incomplete.is_some() {
                let worlds = grouped(other.worlds);
                report.method +=
                    &format!("; coverage includes an incomplete search of the bound `{name}` ({worlds} worlds)");
            } else if has_added {
                report.method += &format!("; coverage includes the bound `{name}`");
            }
        }
        report
    }

    /// Adds the coverage of the methods that need no declared bound, such as random runs.
    fn add_coverage_beyond_bounds(&self, report: &mut Report) {
        let mut has_added = false;
        for beyond in self.reports.attempt_reports() {
            has_added |= add_coverage(report, beyond);
        }
        if has_added {
            report.method += "; coverage includes paths beyond the bounds";
        }
    }
}

/// Adds to the `report` on an attempt the outcomes and premises that only the search of a `bound` has reached.
pub(super) fn take_coverage_of(bound: &Report, report: &mut Report) {
    let holds_in_bound = |name: &str| find(bound, name).is_some_and(|rule| rule.verdict == Verdict::Holds);
    let completed = report.rules.iter().filter(|rule| lacks_only_paths(report, rule) && holds_in_bound(&rule.name));
    let completed: Vec<_> = completed.map(|rule| rule.name.clone()).collect();

    for rule in report.rules.iter_mut().filter(|rule| completed.contains(&rule.name)) {
        rule.verdict = Verdict::Holds;
        rule.detail.clear();
    }
    if completed.iter().any(|name| is_about_coverage(name)) {
        report.coverage.clone_from(&bound.coverage);
        report.cells.clone_from(&bound.cells);
    }

    if report.rules.iter().all(|rule| rule.verdict != Verdict::Incomplete) {
        report.incomplete = None;
    }
}

/// Returns true if a rule is incomplete only because no path has reached something. A bound in which it holds has
/// such a path.
///
/// That is so for a rule about coverage, and for a proved rule. For example, induction can prove that each shipped
/// order is charged, although no run has shipped one. The rule is then incomplete, because it may be vacuous.
fn lacks_only_paths(report: &Report, rule: &RuleReport) -> bool {
    let is_proved = || report.scope(&rule.name).is_some_and(|scope| scope.extent == Extent::Unbounded);
    rule.verdict == Verdict::Incomplete && (is_about_coverage(&rule.name) || is_proved())
}
