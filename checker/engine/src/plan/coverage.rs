//! The obligations to reach something: each outcome, move and state, and the premise of each rule. Any executed path counts
//! for them, whichever method has found it.
//!
//! A rule with something unreached is *vacuous*. The *chosen* bound is the first, unless the user names one.

use super::run::PlanRun;
use super::sources::{OtherBound, find};
use crate::checklist::Finding;
use crate::evidence::is_about_coverage;
use crate::report::internal::{add_coverage, finding_of, has_final_violation};
use crate::report::{Extent, Report, RuleReport};
use crate::support::numbers::grouped;
use crate::verdict::Verdict;

/// Returns true if a complete search has left something unreached, and nothing else has made the check fail for good.
pub(super) fn lacks_coverage(report: &Report) -> bool {
    report.rules.iter().any(|rule| rule.verdict == Verdict::Vacuous)
        && report.verdict != Verdict::Incomplete
        && report.steps > 0
        && !has_final_violation(report)
}

impl PlanRun<'_> {
    /// Adds the coverage of the other bounds in declared order, until nothing is vacuous or a rule is violated. Then adds
    /// that of the paths beyond them.
    pub(super) fn with_joint_coverage(&self, chosen: &Report) -> Report {
        let mut report = chosen.clone();
        for OtherBound { name, report: other } in &self.reports.others {
            if !lacks_coverage(&report) {
                break;
            }
            let Some(other) = other else {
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

        if self.is_whole && (lacks_coverage(&report) || report.verdict == Verdict::Incomplete) {
            let mut has_added = false;
            for beyond in self.reports.attempt_reports() {
                has_added |= add_coverage(&mut report, beyond);
            }
            if has_added {
                report.method += "; coverage includes paths beyond the bounds";
            }
        }
        report
    }
}

/// Lets the `report` of a check with `--unbounded` take the outcomes and premises that only `plain`, the check without
/// that option, has reached.
pub(super) fn take_coverage_of(plain: &Report, report: &mut Report) {
    let is_proved = |rule: &RuleReport| report.scope(&rule.name).is_some_and(|it| it.extent == Extent::Unbounded);
    let is_reached = |rule: &&RuleReport| {
        rule.verdict == Verdict::Incomplete
            && (is_about_coverage(&rule.name) || is_proved(rule))
            && find(plain, &rule.name).is_some_and(|other| other.verdict == Verdict::Holds)
    };
    let reached: Vec<_> = report.rules.iter().filter(is_reached).map(|rule| rule.name.clone()).collect();

    for rule in report.rules.iter_mut().filter(|rule| reached.contains(&rule.name)) {
        rule.verdict = Verdict::Holds;
        rule.detail.clear();
    }
    if reached.iter().any(|name| is_about_coverage(name)) {
        report.coverage.clone_from(&plain.coverage);
        report.cells.clone_from(&plain.cells);
    }
    if !report.rules.iter().any(|rule| matches!(finding_of(report, rule), Finding::NotExamined { .. })) {
        report.incomplete = None;
    }
}
