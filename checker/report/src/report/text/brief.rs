//! The short report on a system that holds, in one bound or in several.
//!
//! Consecutive reports are grouped twice. Those of one *system* share a title. Within a system, those of one *check*
//! differ only in their bound, and share a headline such as `orders, bounds small, large: holds (none left out)`.
//!
//! The page has the systems, then a *summary* of the checks whose headline has no sentence of its own, and last the count
//! of the *causes*: the known faults that a caption blames for a system's hazards.
//!
//! A report that does not hold, or is not limited to its bound, is printed in full.

use super::{Cause, Ink, Page, Style};
use crate::checklist::Checklist;
use crate::numbers::plural;
use crate::report::Report;
use crate::rules::Kind;
use crate::verdict::Verdict;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The words about a check that its declaration does not supply.
#[derive(Clone, Copy, Debug)]
pub struct Caption {
    /// The name of the system for people. Consecutive checks can share it.
    pub title: &'static str,
    /// Its main rules in one sentence, which is shown only if they hold.
    pub holds: &'static str,
    /// The causes of the hazards of all checks with this title.
    pub causes: &'static [Cause],
}

/// Like [`overview`](super::overview), with a caption for some of the checks.
#[must_use]
pub fn captioned_overview(
    verdict: Verdict,
    reports: &[Report],
    style: Style,
    caption_of: &dyn Fn(&Report) -> Option<Caption>,
) -> String {
    let title_of = |report: &Report| caption_of(report).map(|caption| caption.title);
    let mut page = Page::new(style);
    let mut in_summary = Vec::new();
    let mut blames = Vec::new();

    for of_system in reports.chunk_by(|report, next| is_same_system(report, next, title_of)) {
        let system_caption = caption_of(&of_system[0]);
        let causes = system_caption.map(|caption| caption.causes).unwrap_or_default();
        page.begin_system(system_caption.map(|caption| caption.title));

        for of_check in of_system.chunk_by(differ_only_in_bound) {
            // The caption's sentence claims that the rules hold in all bounds. Checks without it go into the summary.
            let caption = caption_of(&of_check[0]);
            let sentence = if of_check.iter().all(is_brief) { caption.map(|caption| caption.holds) } else { None };
            if sentence.is_none() {
                in_summary.extend(of_check);
            }
            page.check_in_bounds(of_check, sentence, causes);
        }
        blames.extend(page.causes(causes, of_system));
    }

    page.out.push('\n');
    if reports.len() > 1 {
        page.out += &Page::new(style).summary(verdict, &in_summary);
    }
    if !blames.is_empty() {
        page.count_of_causes(&blames);
        return page.hint("defines a word or shows a hazard's path");
    }
    page.hint("defines a word of this report")
}

/// Returns true if two reports belong under one heading: they have the same title, or else differ only in their bound.
fn is_same_system(report: &Report, next: &Report, title_of: impl Fn(&Report) -> Option<&'static str>) -> bool {
    match title_of(report) {
        None => differ_only_in_bound(report, next),
        title => title == title_of(next),
    }
}

/// Returns true if a report is shortened to a few lines.
fn is_brief(report: &Report) -> bool {
    report.verdict == Verdict::Holds && !report.looks_beyond_bound
}

/// Returns true if two reports are about the same check in two bounds.
fn differ_only_in_bound(report: &Report, next: &Report) -> bool {
    Arc::ptr_eq(&report.declaration.lowered, &next.declaration.lowered)
        && (&report.system, &report.engine, &report.subject) == (&next.system, &next.engine, &next.subject)
        && report.assumptions() == next.assumptions()
        && report.bound.word() != next.bound.word()
}

impl Page {
    fn begin_system(&mut self, title: Option<&str>) {
        if !self.out.is_empty() {
            self.out.push('\n');
        }
        if let Some(title) = title {
            self.line(0, &self.inked(Ink::Strong, &format!("== {title} ==")));
        }
    }

    /// Writes the reports of one check. Consecutive short ones are written together, and each other one alone.
    fn check_in_bounds(&mut self, reports: &[Report], caption_sentence: Option<&str>, causes: &[Cause]) {
        for group in reports.chunk_by(|one, next| is_brief(one) && is_brief(next)) {
            if is_brief(&group[0]) {
                self.brief(group, caption_sentence);
                self.hazard_sentences(group, causes);
            } else {
                self.out += &Page::new(self.style).report(&group[0]);
            }
        }
    }

    /// Writes numbers in place of the lists of rules. There is one report for each bound.
    fn brief(&mut self, reports: &[Report], caption_sentence: Option<&str>) {
        let first = &reports[0];
        if reports.len() == 1 {
            self.headline(first);
        } else {
            self.head_of_bounds(reports);
        }

        let claims = reports.iter().flat_map(Report::claims);
        let rules: BTreeMap<&str, Kind> = claims.map(|rule| (rule.name.as_str(), rule.kind)).collect();
        match caption_sentence {
            Some(sentence) => self.sentence_and_totals(reports, sentence, rules.len()),
            None => self.sizes_and_counts(reports, &rules),
        }
        self.proofs(first);
        self.assumptions(&first.assumptions());
    }

    /// Says which declared rules are proved, if the check has tried that.
    fn proofs(&mut self, report: &Report) {
        if report.unbounded.is_none() {
            return;
        }

        let claims = report.claims().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never | Kind::Eventually));
        let (proved, bounded): (Vec<_>, Vec<_>) =
            claims.map(|rule| rule.name.as_str()).partition(|name| report.is_proved(name));
        // The names are needed only to tell the two groups apart.
        let is_mixed = !proved.is_empty() && !bounded.is_empty();
        let text = |names: &[&str]| {
            if is_mixed { names.join(", ") } else { format!("all {} rules of safety and liveness", names.len()) }
        };

        if !proved.is_empty() {
            self.line(2, &format!("proved for every value and any number of rows: {}", text(&proved)));
        }
        if !bounded.is_empty() {
            let lacks_solver = report.missing_solver.is_some();
            let cause = if lacks_solver { ", for lack of Z3 (`apt install z3`)" } else { "" };
            self.line(2, &format!("only within these bounds{cause}: {}", text(&bounded)));
        }
    }

    /// Writes the sentence of a caption, and one line for all bounds together.
    fn sentence_and_totals(&mut self, reports: &[Report], sentence: &str, rule_count: usize) {
        let Report { engine, subject, .. } = &reports[0];
        let worlds = plural(reports.iter().map(|report| report.worlds).sum::<usize>(), "world");
        let subject = subject.short_words();
        self.line(2, sentence);
        self.line(2, &format!("{} · {worlds} · engine {engine}, on {subject}", plural(rule_count, "rule")));
    }

    /// Writes the size of each bound, and the number of the rules, which are given by name.
    fn sizes_and_counts(&mut self, reports: &[Report], rules: &BTreeMap<&str, Kind>) {
        for report in reports {
            let bound = if reports.len() == 1 { String::new() } else { format!("{}: ", report.bound) };
            self.line(2, &(bound + &self.sizes(report)));
        }

        let built_in = rules.values().filter(|kind| **kind == Kind::Builtin).count();
        self.line(2, &format!("rules that hold: {} declared, {built_in} built in", rules.len() - built_in));
        self.line(2, &format!("engine {}, on {}", reports[0].engine, reports[0].subject));
    }

    /// Writes each hazard without a known cause once, with the first sentence of its documentation.
    fn hazard_sentences(&mut self, reports: &[Report], causes: &[Cause]) {
        let mut seen = BTreeSet::new();
        for hazard in reports.iter().flat_map(|report| &report.findings) {
            if causes.iter().any(|cause| cause.names.contains(&hazard.name.as_str())) {
                continue;
            }
            if seen.is_empty() {
                self.line(2, "hazards:");
            }
            if seen.insert(&hazard.name) {
                let says = hazard.says.replace('\n', " ");
                let sentence = says.split_inclusive(". ").next().map(|it| format!(": {}", it.trim_end()));
                self.line(4, &(self.inked(Ink::Warn, &hazard.name) + &sentence.unwrap_or_default()));
            }
        }
    }

    fn head_of_bounds(&mut self, reports: &[Report]) {
        let together = joint_checklist(reports);
        let name = self.inked(Ink::Strong, &reports[0].system);
        let bounds: Vec<&str> = reports.iter().map(|report| report.bound.word()).collect();
        let verdict = self.inked(Ink::Good, together.verdict().word());
        let gaps = together.gaps().unwrap_or_else(|| "none left out".to_owned());
        self.line(0, &format!("{name}, bounds {}: {verdict} ({gaps})", bounds.join(", ")));
    }
}

/// The worst finding for each claim. A claim stays left out only if every bound leaves it out.
fn joint_checklist(reports: &[Report]) -> Checklist {
    let mut joint = Checklist::default();
    let mut ids = BTreeMap::new();
    for report in reports {
        for entry in report.checklist().entries() {
            let id = *ids.entry(entry.subject.clone()).or_insert_with(|| joint.add(&entry.subject));
            joint.record(id, entry.finding.clone());
        }
    }
    joint
}
