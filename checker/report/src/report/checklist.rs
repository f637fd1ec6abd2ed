//! The checklist of a report, from which its verdict, its headline and the exit code follow.
//!
//! The checklist has an entry for each claim, with a `Finding`. For example, an `always` rule holds in a declared
//! bound, but has no proof. Its finding is `Established`, and the headline adds the *gap* `1 not proved`. If the *proof
//! file*, which keeps the proofs of earlier checks, lists the rule, its finding is `NotExamined`, and the check fails.

use crate::checklist::{Checklist, Finding};
use crate::numbers::plural;
use crate::report::left_out::LeftOutClaim;
use crate::report::phrases::reason;
use crate::report::proofs::MissingProof;
use crate::report::{Report, RuleReport, VerdictScope};
use crate::rules::{Kind, rules_of};
use crate::verdict::Verdict;

/// The subject of the entry which claims that the search was complete.
const EXPLORATION: &str = "the exploration";

/// The engine that checks a controller in its loop. It has rules of its own.
const LOOP: &str = "loop";

impl Report {
    /// Lists what the check had to establish: the exploration, every rule, and what `#[allow]` exempts.
    ///
    /// The entries come from the declaration, so a rule that the report lacks counts as not examined.
    #[must_use]
    pub fn checklist(&self) -> Checklist {
        let system = &self.declaration.system;
        let mut list = Checklist::default();
        let names: Vec<String> = if self.engine == LOOP {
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

    /// Returns what the headline adds to the verdict: ` (2 not examined, 1 left out)`, or nothing.
    pub(super) fn gaps_text(&self) -> String {
        self.gaps().map_or_else(String::new, |gaps| format!(" ({gaps})"))
    }

    /// Counts the gaps of the checklist, and those of the work beyond the bound, which do not change the verdict.
    pub(super) fn gaps(&self) -> Option<String> {
        let mut gaps = Vec::from_iter(self.checklist().gaps());

        let unproved =
            self.rules.iter().filter(|rule| self.missing_proof(rule) == Some(MissingProof::Tolerated)).count();
        if unproved > 0 {
            gaps.push(format!("{unproved} not proved"));
        }
        let broken = self.rules.iter().filter(|rule| self.is_broken_by_overlong_run(rule)).count();
        if broken > 0 {
            gaps.push(format!("{broken} false after a very long run"));
        }
        let warnings = self.warnings_of_skipped_steps().len();
        if warnings > 0 {
            gaps.push(format!("{warnings} false at a skipped step"));
        }
        let unfinished = self.declaration.omissions.unfinished_bounds.len();
        if unfinished > 0 {
            gaps.push(format!("{} not finished", plural(unfinished, "bound")));
        }
        if gaps.is_empty() { None } else { Some(gaps.join(", ")) }
    }

    /// Returns true for a rule that holds within the bound, although a run beyond it breaks the rule. That run is too
    /// long to be executed, so it is no counterexample.
    fn is_broken_by_overlong_run(&self, rule: &RuleReport) -> bool {
        rule.verdict == Verdict::Holds
            && !rule.kind.is_search()
            && self.declaration.omissions.with_overlong_runs.contains(&rule.name)
    }

    /// Returns true if `--rule` has left out the rule with this name.
    pub(super) fn is_unselected(&self, rule: &str) -> bool {
        self.declaration.omissions.unselected_rules.iter().any(|name| name == rule)
    }

    /// Returns why the check is incomplete, and the names of the rules that it leaves open; `None` if nothing is open.
    pub(super) fn unfinished(&self) -> Option<(&str, Vec<&str>)> {
        let open = self.rules.iter().filter(|rule| matches!(finding_of(self, rule), Finding::NotExamined { .. }));
        let names: Vec<_> = open.map(|rule| rule.name.as_str()).collect();
        match self.incomplete.as_deref() {
            Some(reason) => Some((reason, names)),
            None if names.is_empty() => None,
            None => Some(("some rules remain undecided", names)),
        }
    }

    /// Returns the finding for the claim that the search was complete.
    pub(super) fn exploration(&self) -> Finding {
        match &self.incomplete {
            // Without a bound, each rule has searches of its own, and its entry tells whether they were complete.
            Some(cause) if !self.has_no_bound() => Finding::NotExamined { cause: cause.clone() },
            _ if self.steps == 0 => Finding::Vacuous { cause: "no command was executed".to_owned() },
            _ => Finding::Established { scope: self.worlds_text() },
        }
    }

    /// Returns the finding for a rule that does not apply. It is left out if `--rule` or its own `within` excludes it.
    /// Otherwise the search has met nothing that the rule is about, and so nothing that breaks it.
    fn inapplicable(&self, name: &str) -> Finding {
        let rules = &self.declaration.system.rules;
        let is_for_other_bounds = rules.iter().any(|rule| rule.name.text == name && !rule.within.is_empty());
        if self.is_unselected(name) || is_for_other_bounds {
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
    let open = declared.filter(|rule| rule.verdict == Verdict::Incomplete || report.lacks_proof(rule));
    open.map(|rule| rule.name.as_str()).collect()
}

/// Returns true for a `reach` or a `hazard` that a search has found no example of, although one may lie beyond its
/// bound.
#[must_use]
pub fn lacks_example(report: &Report, rule: &RuleReport) -> bool {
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
#[must_use]
pub fn finding_of(report: &Report, rule: &RuleReport) -> Finding {
    // A rule has a scope only if the check went beyond one bound. It says how far the verdict reaches, and why.
    let scope = report.scope(&rule.name);
    let extent = scope.map_or_else(|| format!("within the bound {}", report.bound), VerdictScope::words);
    let grounds = scope.map_or("", |scope| &scope.reason);
    let with_grounds = |text: String| if grounds.is_empty() { text } else { format!("{text}: {grounds}") };

    let lacks_needed_proof = report.missing_proof(rule) == Some(MissingProof::FailsCheck);
    match rule.verdict {
        Verdict::Violated => Finding::Refuted { example: reason(report, rule) },
        Verdict::Incomplete if scope.is_some() => {
            Finding::NotExamined { cause: with_grounds("neither proved nor refuted".to_owned()) }
        }
        Verdict::Incomplete => Finding::NotExamined { cause: reason(report, rule) },
        // A rule that nothing has broken still fails the check if it must be proved, and is not.
        Verdict::Holds | Verdict::Vacuous if lacks_needed_proof && report.is_proved_for_one_start(rule) => {
            Finding::NotExamined { cause: "not proved from the first rows of every bound".to_owned() }
        }
        Verdict::Holds | Verdict::Vacuous if lacks_needed_proof => {
            Finding::NotExamined { cause: with_grounds(format!("examined only {extent}")) }
        }
        Verdict::Vacuous => Finding::Vacuous { cause: reason(report, rule) },
        Verdict::Holds => Finding::Established { scope: with_grounds(extent) },
    }
}
