//! Pairs of systems that differ in one detail: a rule is false in one, and true in the other.
//!
//! In `pairs.txt`, `«false¦true»` marks the detail. The rule is `r`, unless the title names a built-in one.

use crate::unbounded::support::{certificate, checked, confirm, expanded, is_proved, pairs, rule, shown, unbounded};
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// Checks one side of each pair. `is_right` gets the title, the report and the name of the rule.
fn assert_each(side: usize, is_right: impl Fn(&str, &Report, &str) -> bool) {
    let pairs: Vec<_> = pairs(include_str!("pairs.txt")).collect();
    assert!(pairs.len() >= 50);
    let mut failures = Vec::new();
    for (title, sides) in pairs {
        let name = if title.starts_with("events_rebuild_rows") { "events_rebuild_rows" } else { "r" };
        match Declaration::parse("pair.life", &expanded(&sides[side]), false).map(|it| checked(&it, &unbounded())) {
            Ok(report) if is_right(title, &report, name) => {}
            Ok(report) => failures.push(format!("{title}:\n{}", shown(&report))),
            Err(refused) => failures.push(format!("{title}:\n{}", refused.message)),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn no_false_rule_holds() {
    need!(Z3);
    assert_each(0, |title, report, name| {
        if title.starts_with("only the bound") {
            return !is_proved(report, name) && report.verdict == Verdict::Incomplete;
        }
        // A random run can find what no search does.
        let is_open = report.verdict == Verdict::Incomplete && !is_proved(report, name);
        let is_violated = rule(report, name).verdict == Verdict::Violated && report.verdict == Verdict::Violated;
        is_violated || is_open && title.starts_with("beyond the search")
    });
}

#[test]
#[ignore = "slow: takes several seconds"]
fn every_true_neighbour_is_proved() {
    need!(Z3);
    assert_each(1, |_, report, name| {
        is_proved(report, name) && confirm(certificate(report)).inspect_err(|answer| println!("{answer}")).is_ok()
    });
}
