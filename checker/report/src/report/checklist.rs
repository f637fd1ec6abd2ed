//! The checklist of a report, from which its verdict, its headline and the exit code follow.
//!
//! The checklist has an entry for each claim, with a `Finding`. The headline counts only entries of that list, so it
//! names no gap that the exit code ignores, apart from what the user has left out.

use crate::checklist::{Checklist, Finding};
use crate::report::ReportEngine;
use crate::report::left_out::LeftOutClaim;
use crate::report::phrases::reason;
use crate::report::{Report, RuleReport, VerdictScope};
use crate::rules::{Kind, rules_of};
use crate::verdict::Verdict;

/// The subject of the entry which claims that the search was complete.
const EXPLORATION: &str = "the exploration";

impl Report {
    /// Lists what the check had to establish: the exploration, every rule, and what `#[allow]` exempts.
    ///
    /// The entries come from the declaration, so a rule that the report lacks counts as not examined.
    #[must_use]
    pub fn checklist(&self) -> Checklist {
        let system = &self.declaration.lowered;
        let mut list = Checklist::default();
        let names: Vec<String> = if self.engine == ReportEngine::Loop {
            self.rules.iter().map(|rule| &rule.name).chain(&self.not_applicable).cloned().collect()
        } else {
            rules_of(system).into_iter().map(|rule| rule.name).collect()
        };
        let exploration = list.add(EXPLORATION);
        list.record(exploration, self.exploration());
        for name in names {
            let entry = list.add(&name);
            if let Some(rule) = self.rules.iter().find(|rule| rule.name == name) {
                list.record(entry, finding_of(self, rule));
            } else if self.not_applicable.contains(&name) {
                list.record(entry, self.inapplicable(&name));
            }
        }
        for LeftOutClaim { subject, cause } in self.left_out_claims() {
            let entry = list.add(subject);
            list.record(entry, Finding::LeftOut { cause });
        }
        list
    }

    /// Returns what the headline adds to the verdict: ` (2 incomplete, 1 left out)`, or nothing.
    pub fn gaps_text(&self) -> String {
        self.checklist().gaps().map_or_else(String::new, |gaps| format!(" ({gaps})"))
    }

    /// Returns true if `--rule` has left out the rule with this name.
    pub(super) fn is_unselected(&self, rule: &str) -> bool {
        self.unselected_rules.iter().any(|name| name == rule)
    }

    /// Returns why the check is incomplete, and the names of the rules that it leaves open; `None` if nothing is open.
    #[must_use]
    pub fn unfinished(&self) -> Option<(&str, Vec<&str>)> {
        let names = self.undecided();
        match self.incomplete.as_deref() {
            Some(reason) => Some((reason, names)),
            None if names.is_empty() => None,
            None => Some(("some rules have neither a proof nor a counterexample", names)),
        }
    }

    /// Returns the finding for the claim that the search was complete.
    #[must_use]
    pub fn exploration(&self) -> Finding {
        match &self.incomplete {
            // Without a bound, each rule has searches of its own, and its entry tells whether they were complete.
            Some(cause) if !self.has_no_bound() => Finding::NotExamined { cause: cause.clone() },
            _ if self.steps == 0 => Finding::Vacuous { cause: "no command was executed".to_owned() },
            _ => Finding::Established { scope: self.worlds_text() },
        }
    }

    /// Returns true if `--rule` or its own `within` excludes a rule that does not apply.
    pub(super) fn is_left_out(&self, name: &str) -> bool {
        let rules = &self.declaration.lowered.rules;
        self.is_unselected(name) || rules.iter().any(|rule| rule.name.text == name && !rule.within.is_empty())
    }

    /// Returns the finding for a rule that does not apply. Unless it is left out,
    /// the search has met nothing that the rule is about, and so nothing that breaks it.
    fn inapplicable(&self, name: &str) -> Finding {
        if self.is_left_out(name) {
            Finding::LeftOut { cause: self.not_applicable_reason(name) }
        } else {
            Finding::Established { scope: "no world or step that was explored has an instance of it".to_owned() }
        }
    }
}

/// Sets the verdict to that of the checklist.
#[must_use]
pub fn judged(mut report: Report) -> Report {
    report.verdict = report.checklist().verdict();
    report
}

/// Lists the declared rules that are neither proved nor refuted.
#[must_use]
pub fn open_rules(report: &Report) -> Vec<&str> {
    let declared = report.rules.iter().filter(|rule| rule.kind != Kind::Builtin);
    let open = declared.filter(|rule| rule.verdict == Verdict::Incomplete);
    open.map(|rule| rule.name.as_str()).collect()
}

/// Returns true for a `reach` or a `hazard` that a search has found no example of, although one may lie beyond its
/// bound.
fn lacks_example(report: &Report, rule: &RuleReport) -> bool {
    rule.kind.is_search()
        && rule.verdict == Verdict::Violated
        && rule.path.is_none()
        && report.declared(rule).is_some_and(|declared| declared.within.is_empty())
}

/// Returns true if a rule is violated, and no further evidence can change that.
#[must_use]
pub fn has_final_violation(report: &Report) -> bool {
    report.rules.iter().any(|rule| rule.verdict == Verdict::Violated && !lacks_example(report, rule))
}

/// Returns the finding for a rule of the report.
pub fn finding_of(report: &Report, rule: &RuleReport) -> Finding {
    // A rule has a scope only if the check went beyond one bound. It says how far the verdict reaches, and why.
    let scope = report.scope(&rule.name);
    let extent = scope.map_or_else(|| format!("within the bound {}", report.bound), VerdictScope::words);
    let grounds = scope.map_or("", |scope| &scope.reason);
    let with_grounds = |text: &str| if grounds.is_empty() { text.to_owned() } else { format!("{text}: {grounds}") };

    match rule.verdict {
        Verdict::Violated => Finding::Refuted { example: reason(report, rule) },
        Verdict::Incomplete if scope.is_some() && rule.detail.is_empty() => {
            Finding::NotExamined { cause: with_grounds("it has neither a proof nor a counterexample") }
        }
        Verdict::Incomplete => Finding::NotExamined { cause: with_grounds(&reason(report, rule)) },
        Verdict::Vacuous => Finding::Vacuous { cause: reason(report, rule) },
        Verdict::Holds => Finding::Established { scope: with_grounds(&extent) },
    }
}
