//! The report as text for people. The answer comes first: the verdict, and the rules that do not hold.
//!
//! `report.findings` are the hazards that were found.
//!
//! `report.unbounded` is present if the check went beyond one bound, even if it searched one too. `has_no_bound` says
//! more: the sizes and the coverage are not those of any bound.

mod brief;
mod causes;
pub(super) mod claims;
mod layout;
pub(super) mod outline;
mod paths;
mod remarks;
mod rules;

pub use brief::{Caption, captioned_overview};
pub use causes::{Blame, Cause};

use crate::numbers::{grouped, plural};
use crate::report::grounds::NumberedGrounds;
use crate::report::phrases::complete as completeness_text;
use crate::report::scope::INVARIANTS;
use crate::report::{FoundHazard, NextStep, Report, RuleReport, Share};
use crate::rules::Kind;
use crate::verdict::Verdict;
use layout::{Ink, NO_BREAK, ink, unbroken_code};
use std::fmt::Write as _;

/// The layout of a text report.
#[derive(Clone, Copy, Debug)]
pub struct Style {
    /// Uses colours.
    pub colour: bool,
    /// The number of columns.
    pub width: usize,
    /// Adds the methods, the grounds, the coverage and every built-in rule, and shows the paths to hazards step by
    /// step.
    pub verbose: bool,
}

/// Indentation of what belongs to a rule.
const INDENT: usize = 4;

/// The width of the column of verdicts: the longest word and a space.
const VERDICTS: usize = Verdict::Incomplete.word().len() + 1;

/// All reports as text. If there are several, a summary follows at the end, where a terminal shows it.
#[must_use]
pub fn text(verdict: Verdict, reports: &[Report], style: Style) -> String {
    let mut parts: Vec<String> = reports.iter().map(|report| Page::new(style).report(report)).collect();
    if reports.len() > 1 {
        parts.push(Page::new(style).summary(verdict, &reports.iter().collect::<Vec<_>>()));
    }
    parts.push(Page::new(style).hint("defines a word of this report"));
    parts.join("\n")
}

/// Like [`text`], but a system that holds gets a few lines, without a line for each rule.
#[must_use]
pub fn overview(verdict: Verdict, reports: &[Report], style: Style) -> String {
    captioned_overview(verdict, reports, style, &|_| None)
}

/// One violated rule with its path, for a reader who waits for the rest of the report.
#[must_use]
pub fn violation_text(report: &Report, rule: &RuleReport, style: Style) -> String {
    let mut page = Page::new(Style { verbose: false, ..style });
    page.rule(report, rule);
    page.out
}

/// One hazard with its path, step by step.
#[must_use]
pub fn hazard_text(report: &Report, hazard: &FoundHazard, style: Style) -> String {
    let mut page = Page::new(style);
    page.line(0, &hazard.says.replace('\n', " "));
    page.out.push('\n');
    let title = report.path_title(&hazard.name);
    page.line(0, &format!("{title} in {}, {}:", name_and_bound(report), plural(hazard.path.len(), "step")));
    page.path_to_hazard(2, report, hazard);
    page.out
}

/// A text under construction.
struct Page {
    style: Style,
    out: String,
    /// The footnotes that the lines of rules have cited so far. The method `grounds` prints them after the rules.
    grounds: NumberedGrounds,
}

impl Page {
    fn new(style: Style) -> Self {
        Self { style, out: String::new(), grounds: NumberedGrounds::default() }
    }

    /// The last line of a report, with the use of `explain`.
    fn hint(mut self, purpose: &str) -> String {
        let more = if self.style.verbose { "" } else { "`--verbose` shows more, and " };
        self.line(0, &self.inked(Ink::Faint, &format!("{more}`selvedge explain WORD` {purpose}.")));
        self.out
    }

    fn report(mut self, report: &Report) -> String {
        self.head(report);
        if let Some(note) = report.missing_solver() {
            self.line(2, &self.inked(Ink::Warn, note));
        }
        self.rules(report);
        if self.style.verbose {
            self.grounds(report);
            self.hazards(report);
            self.out.push('\n');
            self.method(report);
        } else {
            self.assumptions_and_notes(report);
            self.hazards(report);
        }
        self.next_step(report);
        self.out
    }

    /// Leaves out the note on a missing solver, with which a report begins.
    fn assumptions_and_notes(&mut self, report: &Report) {
        self.assumptions(&report.needed_assumptions());
        let missing_solver = report.missing_solver();
        report.notes().iter().filter(|note| Some(*note) != missing_solver).for_each(|note| self.line(2, note));
    }

    fn next_step(&mut self, report: &Report) {
        let Some(NextStep { advice, edits }) = &report.next_step else { return };
        let end = if edits.is_empty() { '.' } else { ':' };
        self.line(2, &format!("{} {}{end}", self.inked(Ink::Strong, "Next:"), unbroken_code(advice)));
        // A break could fall into a string, and the pasted bound would then be another.
        for edit in edits {
            let _ = writeln!(self.out, "{}{edit}", " ".repeat(INDENT));
        }
    }

    fn headline(&mut self, report: &Report) {
        let name = self.inked(Ink::Strong, &report.system);
        let verdict = self.inked(ink(report.verdict), report.verdict.word());
        self.line(0, &format!("{name}, {}: {verdict}{}", report.bound_text(str::to_owned), report.gaps_text()));
    }

    fn head(&mut self, report: &Report) {
        self.headline(report);
        // Without a bound, the introduction summarises the proofs, and names what they assume from the declared bounds.
        let assumes_from_bounds = report.has_no_bound() && !report.declaration.lowered.bounds.is_empty();
        let introduction = report.bound.introduction();
        if !introduction.is_empty() && (self.style.verbose || assumes_from_bounds) {
            let says = self.inked(Ink::Faint, &introduction.replace('\n', " "));
            self.line(2, &says);
        }

        // Beyond one bound, the line of each rule says how far it holds.
        if self.style.verbose || report.unbounded.is_none() {
            self.line(2, &self.sizes(report));
        } else if report.incomplete.is_some() {
            self.line(2, &self.inked(Ink::Warn, &completeness_text(report)));
        }
    }

    fn sizes(&self, report: &Report) -> String {
        let completeness = match &report.incomplete {
            None if report.has_no_bound() => String::new(),
            None => " · complete".to_owned(),
            Some(_) => format!(" · {}", self.inked(Ink::Warn, &completeness_text(report))),
        };
        format!(
            "{} · {} · depth {}{completeness}",
            report.worlds_text(),
            report.qualified(plural(report.steps, "step")),
            report.depth
        )
    }

    /// Writes how far the check went, and on what its verdict rests.
    fn method(&mut self, report: &Report) {
        self.coverage(report);
        if report.has_no_bound() {
            self.line(2, &format!("on {}", report.subject));
        } else {
            if self.style.verbose {
                let factors = report.factors.iter().map(|(name, count)| format!("{name}{NO_BREAK}{}", grouped(*count)));
                let commands = plural(report.commands, "command");
                self.line(2, &format!("{commands}, one for each input: {}", factors.collect::<Vec<_>>().join(", ")));
            }
            self.line(2, &format!("engine {}, on {}", report.engine, report.subject));
        }
        self.line(2, &format!("method: {}", report.method));
        self.assumptions(&report.assumptions());
    }

    fn assumptions(&mut self, assumptions: &[String]) {
        if !assumptions.is_empty() {
            self.line(2, &format!("assumed: {}", assumptions.join("; ")));
        }
    }

    fn coverage(&mut self, report: &Report) {
        let all = &report.coverage;
        let parts = [
            self.share("outcomes", &all.outcomes),
            self.share("moves", &all.moves),
            self.share("states", &all.states),
            self.share("cells", &all.cells),
        ];
        self.line(2, &format!("reached: {}", parts.join(" · ")));
    }

    /// `outcomes 3/4`, as a warning if some are missing.
    fn share(&self, name: &str, share: &Share) -> String {
        let text = format!("{name} {}/{}", share.reached, share.declared);
        if share.missing.is_empty() { text } else { self.inked(Ink::Warn, &text) }
    }

    /// Writes the grounds of the verdicts and the notes of a check without a bound.
    fn grounds(&mut self, report: &Report) {
        if report.unbounded.is_none() {
            return;
        }
        self.title("Grounds");
        let lines = std::mem::take(&mut self.grounds).into_lines(report);
        for line in lines.into_iter().filter(|line| Some(line) != report.missing_solver()) {
            self.line(INDENT, &line);
        }
        if !report.invariants().is_empty() {
            self.title(INVARIANTS);
        }
        // A break could fall into a string, and the pasted rule would then be another.
        for invariant in report.invariants() {
            let _ = writeln!(self.out, "{}{invariant}", " ".repeat(INDENT));
        }
    }

    /// Writes a verdict, a name and the worlds of which it speaks, in columns if the line is wide enough.
    fn row(&mut self, verdict: Verdict, name: &str, column: usize, worlds: &str) {
        let word = format!("{:<VERDICTS$}", verdict.word());
        let word = self.inked(ink(verdict), &word);
        let length = name.chars().count();
        let gap = column.saturating_sub(length);
        let needed = INDENT + VERDICTS + length + gap + 1 + worlds.chars().count();
        let is_blank = worlds.is_empty();
        let worlds = self.inked(Ink::Faint, worlds);
        if is_blank {
            self.line(INDENT, &format!("{word}{name}"));
        } else if needed <= self.style.width {
            let _ = writeln!(self.out, "{}{word}{name}{} {worlds}", " ".repeat(INDENT), " ".repeat(gap));
        } else {
            self.line(INDENT, &format!("{word}{name} {worlds}"));
        }
    }

    /// The summary of all systems, with the rules that do not hold.
    fn summary(mut self, verdict: Verdict, reports: &[&Report]) -> String {
        let word = self.inked(ink(verdict), verdict.word());
        self.line(0, &format!("In all: {word}"));
        let names: Vec<String> = reports.iter().copied().map(name_and_bound).collect();
        let column = names.iter().map(|name| name.chars().count()).max().unwrap_or_default();
        for (report, name) in reports.iter().zip(&names) {
            self.row(report.verdict, name, column, &format!("in {}{}", report.worlds_text(), report.gaps_text()));
            let why: Vec<String> =
                report.unmet().into_iter().map(kind_and_name).chain(report.incomplete.clone()).collect();
            if !why.is_empty() {
                self.line(INDENT + VERDICTS, &why.join(", "));
            }
        }
        self.out
    }
}

/// The name of a system and its bound.
fn name_and_bound(report: &Report) -> String {
    format!("{}, {}", report.system, report.bound_text(str::to_owned))
}

/// The name of a rule, after its kind if it is declared.
fn kind_and_name(rule: &RuleReport) -> String {
    match rule.kind {
        Kind::Builtin => rule.name.clone(),
        kind => format!("{} {}", kind.word(), rule.name),
    }
}
