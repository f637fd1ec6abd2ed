//! Renders the result of checking a log as text.
//!
//! A line is *unexplained* if no step of the declaration fits it, and a *gap* if only missing lines explain it. The
//! text shows the first unexplained line in full, and `traced.further` counts the others. Similar findings are of one
//! *kind*, which is listed once, with its first line. `traced.read` counts the valid lines.

use super::{headline, totals};
use crate::findings::Traced;
use crate::findings::advice::Advice;
use crate::findings::summary::{FindingReport, LogSummary};
use crate::follow::why::Why;
use crate::follow::{Broken, LogFinding};
use crate::read::passed_over::{MAX_NAMED, PassedOver, first_of, unknown_keys};
use crate::read::quoting::abridged;
use selvedge_engine::__private::support::numbers::{grouped, plural};
use selvedge_report::checklist::{Checklist, Finding};
use selvedge_spec::sort::sort_by_key;
use std::fmt::Write as _;

/// The greatest numbers of kinds that the text lists: of deviations, and of lines that were not checked.
const MAX_DEVIATIONS: usize = 10;
const MAX_UNCHECKED: usize = 5;

/// The result as text for people.
#[must_use]
pub fn text(traced: &Traced, system: &str, log: &str) -> String {
    let mut out = String::new();
    let _ = writeln!(out, "{system}, {log}: {}", headline(traced));

    deviations(&mut out, traced);
    for rule in &traced.broken {
        let _ = writeln!(out, "  {}", broken(rule));
    }
    for words in traced.overdue.iter().chain(&traced.misdelivery) {
        let _ = writeln!(out, "  {words}");
    }
    unchecked(&mut out, traced);

    if !traced.passed_over.is_empty() {
        let _ = writeln!(out, "  passed over: {}", passed_over(&traced.passed_over));
    }
    open_entries(&mut out, &traced.checklist);
    if traced.skipped_world_rules {
        out.push_str("  rules that relate several rows were not evaluated at every line\n");
    }
    if let Some(advice) = &traced.summary.advice {
        proposal(&mut out, advice, traced.read == 0);
    }
    for note in &traced.summary.notes {
        let _ = writeln!(out, "  {note}");
    }

    last_states(&mut out, &traced.summary);
    line_counts(&mut out, traced);
    out
}

fn line_counts(out: &mut String, traced: &Traced) {
    let lines = plural(traced.lines, "line");
    let _ = write!(out, "  {lines}, {} valid", grouped(traced.read));
    if traced.gaps > 0 {
        let _ = write!(out, ", {}", plural(traced.gaps, "gap"));
    }
    if traced.further > 0 {
        let first_and_further = 1 + traced.further;
        let _ = write!(out, ", {} unexplained", grouped(first_and_further));
    }
    out.push('\n');
}

/// Writes the table of deviations if it adds anything, and the first unexplained line in full.
fn deviations(out: &mut String, traced: &Traced) {
    let summary = &traced.summary;
    let lines_about_rows: u64 = summary.deviations().filter(|kind| kind.rows > 0).map(|kind| kind.lines).sum();
    let has_several = summary.deviating_rows > 1 || lines_about_rows > 1;
    let caption = if has_several { totals(summary) } else { None };
    if let Some(caption) = &caption {
        table_of_deviations(out, summary, caption);
    }

    let Some((line, why)) = &traced.unexplained else { return };
    if caption.is_some() {
        let _ = writeln!(out, "  line {line} in full:");
        explanation(out, why, "    ");
    } else {
        explanation(out, why, "  ");
    }
}

fn table_of_deviations(out: &mut String, summary: &LogSummary, caption: &str) {
    let mut table = vec![["rows", "lines", "first", "kind"].map(str::to_owned)];
    for kind in summary.deviations().take(MAX_DEVIATIONS) {
        let FindingReport { line, entity, key, .. } = &kind.example;
        let first_row = entity
            .as_ref()
            .zip(key.as_ref())
            .map_or_else(String::new, |(entity, key)| format!(", {entity} {}", abridged(&key.to_string(), 40)));
        let rows = if kind.rows == 0 { String::new() } else { grouped(kind.rows) };
        table.push([rows, grouped(kind.lines), format!("line {line}{first_row}"), kind.example.kind.clone()]);
    }

    let _ = writeln!(out, "  {caption}:");
    let [rows_width, lines_width, first_width] =
        [0, 1, 2].map(|column| table.iter().map(|cells| cells[column].chars().count()).max().unwrap_or(0));
    for [rows, lines, first, kind] in &table {
        let _ = writeln!(out, "    {rows:>rows_width$}  {lines:>lines_width$}  {first:first_width$}  {kind}");
    }
    more_kinds(out, summary.deviations().skip(MAX_DEVIATIONS).count());
}

/// Lists the first line of each kind that was not checked.
fn unchecked(out: &mut String, traced: &Traced) {
    let summary = &traced.summary;
    let mut kinds: Vec<_> = summary.unchecked().take(MAX_UNCHECKED).collect();
    sort_by_key(&mut kinds, |kind| kind.example.line);

    for kind in kinds {
        let _ = writeln!(out, "  line {}: {}", kind.example.line, kind.example.detail);
        if kind.lines > 1 {
            let _ = writeln!(out, "    and {} like it", plural(kind.lines - 1, "line"));
        }
    }
    more_kinds(out, summary.unchecked().skip(MAX_UNCHECKED).count());

    if summary.lines_that_hide_all_rows > 0 && traced.read > 0 {
        let lines = plural(summary.lines_that_hide_all_rows, "unreadable line");
        let _ = writeln!(out, "  {lines} may have changed any row, so the next line of each row was taken on trust");
    }
}

fn more_kinds(out: &mut String, count: usize) {
    if count > 0 {
        let _ = writeln!(out, "    and {}; `--format csv` lists every finding", plural(count, "more kind"));
    }
}

/// Lists the options that probably fit a log, and perhaps its columns.
fn proposal(out: &mut String, advice: &Advice, lists_columns: bool) {
    if lists_columns && !advice.columns.is_empty() {
        let shown = |text: &str| abridged(&text.escape_debug().to_string(), 40);
        let columns = &advice.columns[..advice.columns.len().min(MAX_NAMED)];
        let width = columns.iter().map(|column| shown(&column.name).chars().count()).max().unwrap_or(0);

        out.push_str("  columns found:\n");
        for column in columns {
            let values: Vec<_> = column.values.iter().map(|value| shown(value)).collect();
            let line = format!("    {:width$}  {}", shown(&column.name), values.join(", "));
            let _ = writeln!(out, "{}", line.trim_end());
        }
        if advice.columns.len() > MAX_NAMED {
            let _ = writeln!(out, "    and {} more", advice.columns.len() - MAX_NAMED);
        }
    }

    if !advice.options.is_empty() {
        let _ = writeln!(out, "  these options probably fit: {}", advice.options.join(" "));
    }
}

/// Says how many rows end in each state, if there are several.
fn last_states(out: &mut String, summary: &LogSummary) {
    if summary.rows <= 1 {
        return;
    }

    for totals in &summary.entities {
        let known = totals.states.iter().map(|total| (total.rows, &*total.state));
        let counts = known.chain([(totals.unknown, "unknown")]).filter(|(rows, _)| *rows > 0);
        let counts: Vec<_> = counts.map(|(rows, state)| format!("{} {state}", grouped(rows))).collect();

        if totals.states.iter().any(|total| total.rows > 0) {
            let _ = writeln!(out, "  rows of {} at the end: {}", totals.entity, counts.join(", "));
        }
    }
}

/// Lists the entries that are incomplete or left out. Those with one cause share a line.
fn open_entries(out: &mut String, list: &Checklist) {
    let mut groups: Vec<(&Finding, Vec<&str>)> = Vec::new();
    // The first entry of the checklist is the one about the lines. The others are about rules, delays and the like.
    for entry in list.entries().iter().skip(1) {
        match groups.iter_mut().find(|(finding, _)| **finding == entry.finding) {
            Some((_, subjects)) => subjects.push(&entry.subject),
            None => groups.push((&entry.finding, vec![&entry.subject])),
        }
    }
    // The findings that bear on the verdict come first.
    sort_by_key(&mut groups, |(finding, _)| finding.verdict().is_none());
    for (finding, subjects) in groups {
        let label = match finding {
            Finding::NotExamined { .. } => "incomplete",
            Finding::LeftOut { .. } => "left out",
            Finding::Established { .. } | Finding::Refuted { .. } | Finding::Vacuous { .. } => continue,
        };
        let _ = writeln!(out, "  {label}: {}: {}", subjects.join(", "), finding.detail());
    }
}

/// A single finding as text, for a log that is still growing.
pub(crate) fn finding(finding: &LogFinding) -> String {
    match finding {
        LogFinding::Unexplained(number, deviation) => {
            let mut out = format!("line {number} is unexplained\n");
            explanation(&mut out, &deviation.why, "  ");
            out
        }
        LogFinding::Unchecked(number, flaw) => format!("line {number}: {}\n", flaw.words),
        LogFinding::Broken(rule) => broken(rule) + "\n",
        LogFinding::Overdue(words) | LogFinding::Misdelivered(words) => format!("{words}\n"),
        LogFinding::Doubted(rule, cause) => format!("incomplete: rule `{rule}`: {cause}\n"),
        LogFinding::OffendingRows { .. } | LogFinding::Gap => String::new(),
    }
}

fn broken(Broken { line, rule, is_hazard }: &Broken) -> String {
    format!("line {line} {} `{rule}`", if *is_hazard { "meets the hazard" } else { "breaks the rule" })
}

fn passed_over(passed: &PassedOver) -> String {
    let mut parts = Vec::new();
    if !passed.spellings.is_empty() {
        let spellings = passed.spellings.iter();
        parts.push(first_of(
            spellings.map(|(found, declared)| format!("`{}` read as `{declared}`", found.escape_debug())),
        ));
    }
    if !passed.keys.is_empty() {
        parts.push(unknown_keys(passed));
    }
    if passed.nulls {
        parts.push("`null` for absent values".to_owned());
    }
    if passed.floats {
        parts.push("integers written like `1.0`".to_owned());
    }
    parts.extend(passed.forms.iter().copied().map(str::to_owned));
    parts.join("; ")
}

fn explanation(out: &mut String, why: &Why, indent: &str) {
    let _ = writeln!(out, "{indent}{} {}: {}", why.entity, why.row, why.found);
    if let Some(nearest) = &why.nearest {
        let _ = writeln!(out, "{indent}closest outcome: {nearest}");
    }
    if !why.instead.is_empty() {
        let _ = writeln!(out, "{indent}possible instead:");
        let width = why.instead.iter().map(|way| way.to.chars().count()).max().unwrap_or_default();
        for way in &why.instead {
            let _ = writeln!(out, "{indent}  {:width$}  by {}", way.to, way.by.join(", "));
        }
    }
}
