//! A path as a sequence diagram, followed by its steps in words.

use crate::html::markup::{HtmlTable, code, plain, prose, text};
use crate::html::sequence;
use selvedge_report::report::phrases::{step_result, value_or_absent};
use selvedge_report::report::{PathPart, Report, StepReport, Wording, abridged};
use std::fmt::Write as _;

/// The line before the steps of a cycle.
pub(super) const CYCLE: &str = "the following steps repeat forever";

/// The end of a path.
pub(super) struct PathEnd {
    /// The CSS class of its colour.
    pub(super) class: &'static str,
    /// The text under the last step.
    pub(super) text: String,
    /// The index of the step at which a cycle starts, if the path is an infinite run.
    pub(super) loop_from: Option<usize>,
}

/// The sequence diagram of an abridged path, and the list of its steps.
pub(super) fn path_section(report: &Report, path: &[StepReport], title: &str, ending: &PathEnd) -> String {
    let wording = Wording::new(report, path);
    let path = &path.iter().map(|step| wording.for_page(step)).collect::<Vec<_>>();
    let parts = abridged(path);
    let mut out = String::from("<div class=\"story\">\n");
    out.push_str(&sequence::diagram(path, &parts, title, Some(ending)));
    out.push_str("<div class=\"step-list\">\n<ol class=\"steps\">\n");

    // The remarks that interrupt the list before the next step. The last part is always a step.
    let mut remarks = String::new();
    for part in parts {
        match part {
            PathPart::Repeats(sentence) => _ = writeln!(remarks, "<p class=\"again\">{}</p>", prose(&sentence)),
            PathPart::Step(number, reported) => {
                if ending.loop_from == Some(number - 1) {
                    let _ = writeln!(remarks, "<p class=\"again\">{CYCLE}</p>");
                }
                if !remarks.is_empty() {
                    let _ = writeln!(out, "</ol>\n{remarks}<ol class=\"steps\" start=\"{number}\">");
                    remarks.clear();
                }
                step(&mut out, number, reported);
            }
        }
    }
    out.push_str("</ol>\n</div>\n</div>\n");
    out
}

fn step(out: &mut String, number: usize, step: &StepReport) {
    let result = step.flow.transition.clone().unwrap_or_else(|| step_result(step));
    let _ = writeln!(out, "<li><p>{}</p>\n<p>{}</p>", code(&step.command), text(&result));
    for (word, message) in step.messages() {
        let _ = writeln!(out, "<p>{word} {}</p>", code(message));
    }
    let changes = step.all_changes();
    if !changes.is_empty() {
        let mut table = HtmlTable::new(
            "changes stacked",
            &format!("Fields changed by step {number}"),
            ["Field", "Before", "After"],
        );
        for change in &changes {
            let cells = [value_html(change.before.as_deref()), value_html(change.after.as_deref())];
            table.row(&code(&change.field), cells.map(plain));
        }
        out.push_str(&table.finish());
    }
    if !step.line.is_empty() {
        let _ = writeln!(out, "<p class=\"line\">decided by {}: {}</p>", code(&step.line), code(&step.source));
    }
    out.push_str("</li>\n");
}

/// A value as `<code>`, or the ordinary word for an absent one.
fn value_html(value: Option<&str>) -> String {
    let shown = value_or_absent(value);
    if value.is_some() { code(shown) } else { shown.to_owned() }
}
