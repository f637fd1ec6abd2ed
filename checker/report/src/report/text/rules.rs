//! The rules in a text report: those that do not hold with their reasons, the other declared ones, and one line for the
//! other built-in ones.

use super::{INDENT, Ink, Page, kind_and_name};
use crate::numbers::plural;
use crate::report::{Extent, Report, RuleReport};
use crate::rules::Kind;
use crate::verdict::Verdict;

/// The width of the column of rule names.
const NAME_WIDTH: usize = 34;

/// The sections for rules that do not hold, the worst first.
const SECTIONS: [(Verdict, &str); 3] = [
    (Verdict::Violated, "Rules that are violated"),
    (Verdict::Incomplete, "Rules that are incomplete"),
    (Verdict::Vacuous, "Rules that are vacuous"),
];

impl Page {
    pub(super) fn rules(&mut self, report: &Report) {
        let (routine, mut unmet): (Vec<_>, Vec<_>) = report.claims().partition(|rule| self.is_routine(report, rule));
        unmet.sort_by_key(|rule| rule.kind == Kind::Builtin);
        for (verdict, title) in SECTIONS {
            let rules: Vec<_> = unmet.iter().copied().filter(|rule| rule.verdict == verdict).collect();
            self.section(report, title, &rules);
        }
        self.routine_rules(report, routine);

        let forbidden = report.forbidden_outcomes();
        if !forbidden.is_empty() {
            self.line(2, &format!("Needs no path, because it would break a rule: {}", forbidden.join(", ")));
        }
    }

    /// Writes the rules that need no explanation, and those that are not applicable: first the declared ones.
    fn routine_rules(&mut self, report: &Report, rules: Vec<&RuleReport>) {
        let (built_in, declared): (Vec<_>, Vec<_>) = rules.into_iter().partition(|rule| rule.kind == Kind::Builtin);

        let is_declared = |name: &&str| report.declaration.lowered.rules.iter().any(|rule| rule.name.text == *name);
        let inapplicable = report.not_applicable.iter().map(String::as_str).filter(|name| !report.is_unselected(name));
        let (inapplicable_declared, inapplicable_built_in): (Vec<_>, Vec<_>) = inapplicable.partition(is_declared);

        self.section(report, "Declared rules", &declared);
        self.names("left out, by their `within`", &inapplicable_declared);
        if self.style.verbose {
            self.section(report, "Built-in rules", &built_in);
            let label = if report.incomplete.is_some() { "nothing to check so far" } else { "nothing to check" };
            self.names(label, &inapplicable_built_in);
        } else {
            self.count_built_in(report, &built_in);
        }
    }

    /// Returns true if a rule needs no explanation, because it holds or is only counted. An incomplete built-in rule is
    /// only counted if it has no reason of its own, or if a short report has a violation to show instead.
    pub(super) fn is_routine(&self, report: &Report, rule: &RuleReport) -> bool {
        let is_short_with_violation = !self.style.verbose && report.verdict == Verdict::Violated;
        let is_open_built_in = rule.kind == Kind::Builtin && rule.verdict == Verdict::Incomplete;
        let has_own_reason =
            !rule.detail.is_empty() || (report.incomplete.is_none() && report.scope(&rule.name).is_some());
        rule.verdict == Verdict::Holds || (is_open_built_in && (!has_own_reason || is_short_with_violation))
    }

    /// Writes a line for each rule.
    fn section(&mut self, report: &Report, title: &str, rules: &[&RuleReport]) {
        if self.style.verbose && !rules.is_empty() {
            self.title(title);
        }
        for rule in rules {
            self.rule(report, rule);
        }
    }

    /// Writes the names of rules that have no verdict, if there are any.
    fn names(&mut self, label: &str, rules: &[&str]) {
        if !rules.is_empty() {
            self.line(INDENT, &self.inked(Ink::Faint, &format!("{label}: {}", rules.join(", "))));
        }
    }

    /// `Built-in rules: 14 hold; 2 incomplete`.
    pub(super) fn count_built_in(&mut self, report: &Report, rules: &[&RuleReport]) {
        let (holding, open): (Vec<&RuleReport>, Vec<_>) = rules.iter().partition(|rule| rule.verdict == Verdict::Holds);

        let mut parts = Vec::new();
        if !holding.is_empty() {
            let word = self.inked(Ink::Good, if holding.len() == 1 { "holds" } else { "hold" });
            let is_only_tested = holding.iter().any(|rule| report.has_extent(rule, Extent::Tried));
            let extent = if is_only_tested { " for the rows and values tried" } else { "" };
            parts.push(format!("{} {word}{extent}", holding.len()));
        }
        if !open.is_empty() {
            parts.push(format!("{} {}", open.len(), self.inked(Ink::Warn, Verdict::Incomplete.word())));
        }
        if !parts.is_empty() {
            self.line(2, &format!("{} {}", self.inked(Ink::Strong, "Built-in rules:"), parts.join("; ")));
        }
    }

    pub(super) fn rule(&mut self, report: &Report, rule: &RuleReport) {
        let extent = self.extent(report, rule);
        self.row(rule.verdict, &kind_and_name(rule), NAME_WIDTH, &extent);
        self.remarks(report, rule);
    }

    /// Says how far the verdict on a rule reaches. A verbose page adds a footnote with the grounds.
    pub(super) fn extent(&mut self, report: &Report, rule: &RuleReport) -> String {
        match report.scope(&rule.name) {
            Some(scope) if self.style.verbose => self.grounds.cite(rule.verdict, scope),
            Some(_) if rule.verdict == Verdict::Incomplete => String::new(),
            Some(scope) => scope.words(),
            None => format!("in {}", report.qualified(plural(rule.worlds_exercised, "world"))),
        }
    }
}
