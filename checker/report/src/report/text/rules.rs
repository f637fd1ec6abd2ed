//! The rules in a text report: those that do not hold with their reasons, the other declared ones, and one line for the
//! other built-in ones.

use super::{INDENT, Ink, Page, ink, kind_and_name};
use crate::numbers::plural;
use crate::report::phrases::{describe_run, describe_start};
use crate::report::{Report, RuleReport};
use crate::rules::{Builtin, Kind};
use crate::verdict::Verdict;

/// The width of the column of rule names.
const RULES: usize = 34;

/// The sections for rules that do not hold, the worst first.
const SECTIONS: [(Verdict, &str); 3] = [
    (Verdict::Violated, "Rules that are violated"),
    (Verdict::Incomplete, "Rules that are neither proved nor refuted"),
    (Verdict::Vacuous, "Rules that were never exercised"),
];

/// The built-in rules that `#[allow(every_outcome_reached)]` switches off for an outcome.
const REACH_OUTCOMES: [Builtin; 2] = [Builtin::EveryOutcomeReached, Builtin::EveryCellReached];

impl Page {
    pub(super) fn rules(&mut self, report: &Report) {
        // A built-in rule that is open for no reason of its own shares that of the whole check.
        let is_routine = |rule: &&RuleReport| {
            rule.verdict == Verdict::Holds
                || rule.kind == Kind::Builtin && rule.verdict == Verdict::Incomplete && rule.detail.is_empty()
        };
        let (routine, mut unmet): (Vec<_>, Vec<_>) = report.claims().partition(is_routine);
        unmet.sort_by_key(|rule| rule.kind == Kind::Builtin);
        for (verdict, title) in SECTIONS {
            let rules: Vec<_> = unmet.iter().copied().filter(|rule| rule.verdict == verdict).collect();
            self.section(report, title, &rules, &[]);
        }
        let (built_in, declared): (Vec<_>, Vec<_>) = routine.into_iter().partition(|rule| rule.kind == Kind::Builtin);
        let is_declared = |name: &&str| report.declaration.system.rules.iter().any(|rule| rule.name.text == *name);
        let (idle_declared, idle_built_in): (Vec<_>, Vec<_>) =
            report.not_applicable.iter().map(String::as_str).partition(is_declared);
        self.section(report, "Declared rules", &declared, &idle_declared);
        if self.style.verbose {
            self.section(report, "Built-in rules", &built_in, &idle_built_in);
        } else {
            self.count_built_in(report, &built_in, idle_built_in.len());
        }
    }

    /// Writes a line for each rule, and the names of those that are not applicable.
    fn section(&mut self, report: &Report, title: &str, rules: &[&RuleReport], not_applicable: &[&str]) {
        if !rules.is_empty() || !not_applicable.is_empty() {
            self.title(title);
        }
        for rule in rules {
            self.rule(report, rule);
        }
        if !not_applicable.is_empty() {
            let within = match (&report.unbounded, &report.incomplete) {
                (Some(_), _) => "",
                (None, Some(_)) => " so far",
                (None, None) => " within this bound",
            };
            let names = format!("not applicable{within}: {}", not_applicable.join(", "));
            self.line(INDENT, &self.inked(Ink::Faint, &names));
        }
    }

    /// `Built-in rules: 14 hold; 5 not applicable`. Rules whose verdicts reach differently far are counted apart.
    fn count_built_in(&mut self, report: &Report, rules: &[&RuleReport], not_applicable: usize) {
        let mut groups: Vec<((Verdict, String), usize)> = Vec::new();
        for rule in rules {
            let extent = report.scope(&rule.name).map(|scope| format!(" {}", self.grounds.cite(rule.verdict, scope)));
            let key = (rule.verdict, extent.unwrap_or_default());
            match groups.iter_mut().find(|(known, _)| *known == key) {
                Some((_, count)) => *count += 1,
                None => groups.push((key, 1)),
            }
        }
        let counted = groups.iter().map(|((verdict, extent), count)| {
            let word = if *verdict == Verdict::Holds && *count > 1 { "hold" } else { verdict.word() };
            let comma = if *verdict == Verdict::Incomplete && !extent.is_empty() { "," } else { "" };
            format!("{count} {}{comma}{extent}", self.inked(ink(*verdict), word))
        });
        let idle = (not_applicable > 0).then(|| format!("{not_applicable} not applicable"));
        let parts: Vec<String> = counted.chain(idle).collect();
        if !parts.is_empty() {
            self.out.push('\n');
            self.line(2, &format!("{} {}", self.inked(Ink::Strong, "Built-in rules:"), parts.join("; ")));
        }
    }

    fn rule(&mut self, report: &Report, rule: &RuleReport) {
        let scope = report.scope(&rule.name);
        let extent = match scope {
            Some(scope) => self.grounds.cite(rule.verdict, scope),
            None => format!("in {}", report.qualified(plural(rule.worlds_exercised, "world"))),
        };
        self.row(rule.verdict, &kind_and_name(rule), RULES, &extent);
        if rule.verdict != Verdict::Holds {
            self.explain(report, rule, scope.is_none_or(|scope| scope.bound.is_some()));
        }
    }

    /// Writes why a rule does not hold.
    fn explain(&mut self, report: &Report, rule: &RuleReport, is_bounded: bool) {
        let indent = INDENT + 4;
        if !rule.says.is_empty() {
            self.line(indent, &rule.says.replace('\n', " "));
        }
        if !rule.detail.is_empty() {
            let detail = self.inked(ink(rule.verdict), &rule.detail);
            self.line(indent, &detail);
        }
        if rule.verdict == Verdict::Vacuous && REACH_OUTCOMES.map(Builtin::name).contains(&rule.name.as_str()) {
            let allow = "`#[allow(every_outcome_reached, reason = \"...\")]`";
            let first = if report.left_out_commands().is_empty() {
                "Widen the bound"
            } else {
                "Some bound has to send the commands after `without`. Add one, widen this one"
            };
            self.line(indent, &format!("{first}, or write {allow} before the outcome."));
        }

        if !rule.start.is_empty() {
            self.line(indent, &describe_start(&rule.start));
        }

        match &rule.path {
            Some(path) if rule.loop_from.is_some() => {
                self.line(indent, &describe_run(rule));
                self.path(indent, path);
            }
            Some(path) if path.is_empty() => self.line(indent, "In the initial world, before any command."),
            Some(path) => {
                self.line(indent, &format!("{}, {}:", report.path_title(&rule.name), plural(path.len(), "step")));
                self.path(indent, path);
            }
            None if rule.kind.is_search() && rule.verdict == Verdict::Violated => {
                let within = if is_bounded { " within the bound" } else { "" };
                self.line(indent, &format!("No world and no step{within} satisfies it."));
            }
            None => {}
        }
    }
}
