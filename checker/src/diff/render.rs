//! The result of a comparison as text and as JSON.

use super::{Change, Compared, Concern};
use selvedge_engine::__private::support::numbers::plural;
use selvedge_report::checklist::{Checklist, Finding};
use selvedge_report::verdict::Verdict;
use serde::Serialize;
use std::fmt::Write as _;

/// Increased when a field changes its meaning or is removed.
const SCHEMA_VERSION: u32 = 1;

/// The result as text for people.
#[must_use]
pub fn text(compared: &Compared, old: &str, new: &str) -> String {
    let Compared { changes, undecided, checklist, concerns } = compared;
    let breaking = changes.iter().filter(|change| change.breaking).count();
    let gaps = checklist.gaps().unwrap_or_default();
    let mut out = format!("{old} -> {new}: ");
    let all = plural(changes.len(), "change");
    let _ = match (checklist.verdict(), changes.len()) {
        (Verdict::Holds, 0) => writeln!(out, "no change for clients"),
        (Verdict::Holds, _) => writeln!(out, "compatible ({all})"),
        (Verdict::Violated, _) if gaps.is_empty() => writeln!(out, "breaking ({breaking} of {all})"),
        (Verdict::Violated, _) => writeln!(out, "breaking ({breaking} of {all}), {gaps}"),
        (_, 0) => writeln!(out, "incomplete (no change found)"),
        (_, count) => writeln!(out, "incomplete ({})", plural(count, "compatible change")),
    };
    for change in changes {
        let kind = if change.breaking { "breaking" } else { "compatible" };
        let _ = writeln!(out, "  {kind:<10}  {:<9}  {}", concern_name(change.concern), change.what);
        if let Some(witness) = &change.witness {
            let _ = writeln!(out, "  {:<23}{witness}", "");
        }
    }
    // `concerns` has one item for each entry of the checklist, and `undecided` one for each that was not examined.
    let entries = checklist.entries().iter().zip(concerns);
    let open = entries.filter(|(entry, _)| matches!(entry.finding, Finding::NotExamined { .. }));
    for ((_, concern), claim) in open.zip(undecided) {
        let _ = writeln!(out, "  {:<10}  {:<9}  {claim}", "incomplete", concern_name(*concern));
    }
    out
}

fn concern_name(concern: Concern) -> &'static str {
    match concern {
        Concern::Wire => "wire",
        Concern::Behaviour => "behaviour",
        Concern::Promise => "promise",
    }
}

#[derive(Serialize)]
struct DiffDocument<'a> {
    schema_version: u32,
    old: &'a str,
    new: &'a str,
    verdict: Verdict,
    breaking: bool,
    changes: &'a [Change],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    undecided: &'a [String],
    checklist: &'a Checklist,
}

/// The result as one JSON object.
#[must_use]
pub fn json(compared: &Compared, old: &str, new: &str) -> String {
    let Compared { changes, undecided, checklist, concerns: _ } = compared;
    let verdict = checklist.verdict();
    let breaking = verdict == Verdict::Violated;
    let report =
        DiffDocument { schema_version: SCHEMA_VERSION, old, new, verdict, breaking, changes, undecided, checklist };
    let mut text = serde_json::to_string_pretty(&report).unwrap_or_default();
    text.push('\n');
    text
}
