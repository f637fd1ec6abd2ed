//! Renders the result of checking a log as text, JSON, CSV or HTML. This file has the words that several of them share.

mod csv;
mod html;
mod json;
mod lifecycle;
mod text;

pub use csv::csv;
pub use html::html;
pub use json::json;
pub(crate) use text::finding;
pub use text::text;

use crate::findings::Traced;
use crate::findings::summary::LogSummary;
use selvedge_engine::__private::support::numbers::{grouped, plural};
use selvedge_report::checklist::Finding;
use selvedge_report::verdict::Verdict;

/// The first sentence of a report. It is based on the first entry of the checklist, which claims that every line is
/// explained. The verdict also depends on the other entries, such as rules and delays.
fn headline(traced: &Traced) -> String {
    let list = &traced.checklist;
    let Some(lines) = list.entries().first().map(|entry| &entry.finding) else {
        return "nothing was checked".to_owned();
    };
    let words = lines.detail();
    let open = list.entries().iter().filter(|entry| matches!(entry.finding, Finding::NotExamined { .. })).count();

    match (lines, list.verdict()) {
        // No line is unexplained, so another entry is refuted.
        (Finding::Established { .. }, Verdict::Violated) => format!("{words}, and {}", fault(traced)),
        (Finding::NotExamined { .. }, Verdict::Violated) => fault(traced).to_owned(),

        // Nothing is refuted.
        (Finding::Established { .. }, Verdict::Holds) => words.to_owned(),
        (Finding::Established { .. }, _) => {
            format!("incomplete: {words}; of {} checks, {open} incomplete", list.entries().len())
        }
        (Finding::NotExamined { .. }, _) if !traced.is_of_another_system() => format!("incomplete: {words}"),

        // The words suffice, such as "line 7 is unexplained", "the log is empty", or the reason why no line is valid.
        _ => words.to_owned(),
    }
}

/// The fault of a log that violates the declaration although no line is unexplained.
fn fault(traced: &Traced) -> &'static str {
    if traced.broken.iter().any(|rule| !rule.is_hazard) {
        "a declared rule is broken"
    } else if traced.has_overdue_message {
        "a message is overdue"
    } else if !traced.overdue.is_empty() {
        "a timer is overdue"
    } else {
        // Besides lines, rules and delays, only the entry about the order of messages can be refuted.
        "a message is delivered out of turn"
    }
}

/// Says how many rows and lines deviate, if any do.
fn totals(summary: &LogSummary) -> Option<String> {
    let kinds = summary.deviations().count();
    if kinds == 0 {
        return None;
    }
    let lines = format!("{}, of {}", plural(summary.deviating_lines, "line"), plural(kinds, "kind"));

    Some(match (summary.deviating_rows, plural(summary.rows, "row")) {
        (0, _) => format!("deviations in {lines}"),
        (1, rows) => format!("1 of {rows} deviates, in {lines}"),
        (deviating, rows) => format!("{} of {rows} deviate, in {lines}", grouped(deviating)),
    })
}

/// A key as people write it: a text has no quotes.
fn key_text(key: &serde_json::Value) -> String {
    key.as_str().map_or_else(|| key.to_string(), str::to_owned)
}
