//! The paths of a text report, step by step, and its hazards.

use super::{INDENT, Ink, Page};
use crate::numbers::plural;
use crate::report::phrases::{describe_start, field_change};
use crate::report::repeats::{PathPart, abridged, unfolded};
use crate::report::{FoundHazard, Report, StepReport, Wording};

impl Page {
    pub(super) fn path(&mut self, indent: usize, report: &Report, path: &[StepReport]) {
        let wording = Wording::new(report, path);
        for part in if self.style.verbose { unfolded(path) } else { abridged(path) } {
            match part {
                PathPart::Step(number, step) => self.step(indent, number, step, &wording),
                PathPart::Repeats(text) => self.line(indent, &self.inked(Ink::Warn, &text)),
            }
        }
    }

    fn step(&mut self, indent: usize, number: usize, step: &StepReport, wording: &Wording<'_>) {
        let command = self.inked(Ink::Strong, &wording.call(step));
        let by = step.by.as_ref().map_or(String::new(), |by| format!("{by}: "));
        self.line(indent, &format!("{number}. {by}{command}"));
        let inner = indent + 3;
        self.line(inner, &wording.result(step));
        for change in &step.all_changes() {
            self.line(inner, &field_change(change));
        }
        if !step.line.is_empty() {
            let source = self.inked(Ink::Faint, &format!("{}  {}", step.line, step.source));
            self.line(inner, &source);
        }
    }

    pub(super) fn path_to_hazard(&mut self, indent: usize, report: &Report, hazard: &FoundHazard) {
        if !hazard.start.is_empty() {
            self.line(indent, &describe_start(&hazard.start));
        }
        self.path(indent, report, &hazard.path);
    }

    pub(super) fn hazards(&mut self, report: &Report) {
        if report.findings.is_empty() {
            return;
        }
        self.title("Hazards: dangers that the declaration permits");
        for finding in &report.findings {
            let name = self.inked(Ink::Warn, &finding.name);
            self.line(INDENT, &format!("{name}, {}", plural(finding.path.len(), "step")));
            self.line(INDENT + 4, &finding.says.replace('\n', " "));
            if self.style.verbose {
                self.path_to_hazard(INDENT + 4, report, finding);
            } else {
                self.line(INDENT + 4, &Wording::new(report, &finding.path).in_short(&finding.path));
            }
        }
    }
}
