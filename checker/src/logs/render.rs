//! The result of checking a log as text and as JSON.

use super::lenient::MOST_KEYS;
use super::{Broken, LogFinding, PassedOver, Traced, Why};
use selvedge_engine::checklist::{Checklist, Finding};
use selvedge_engine::support::numbers::{grouped, plural};
use selvedge_engine::verdict::Verdict;
use serde::Serialize;
use std::fmt::Write as _;

/// Increased when a field changes its meaning or is removed.
const SCHEMA_VERSION: u32 = 1;

/// The greatest number of keys that a line of the text names, and of further unexplained lines that it lists.
const MOST_NAMED: usize = 20;

/// The result as text for people.
#[must_use]
pub fn text(traced: &Traced, system: &str, log: &str) -> String {
    let mut out = String::new();
    let lines = plural(traced.lines, "line");
    let _ = writeln!(out, "{system}, {log}: {}", headline(traced));

    if let Some((_, why)) = &traced.unexplained {
        explanation(&mut out, why);
    }
    for (number, why) in traced.further_unexplained.iter().take(MOST_NAMED) {
        let _ = writeln!(out, "  line {number} is unexplained too: {} {}: {}", why.entity, why.row, why.found);
    }
    for rule in &traced.broken {
        let _ = writeln!(out, "  {}", broken(rule));
    }
    for words in traced.overdue.iter().chain(&traced.misdelivery) {
        let _ = writeln!(out, "  {words}");
    }

    for same in traced.unreadable.chunk_by(|(_, one), (_, next)| one == next) {
        let _ = writeln!(out, "  line {}: {}", same[0].0, same[0].1);
        if same.len() > 1 {
            let numbers: Vec<_> = same[1..].iter().map(|(number, _)| number.to_string()).collect();
            let _ = writeln!(out, "    the same in line {}", numbers.join(", "));
        }
    }
    if traced.further_unreadable > 0 {
        let _ = writeln!(out, "  and {} like these", plural(traced.further_unreadable, "line"));
    }
    if !traced.passed_over.is_empty() {
        let _ = writeln!(out, "  passed over: {}", passed_over(&traced.passed_over));
    }

    open_entries(&mut out, &traced.checklist);
    if traced.skipped_world_rules {
        out.push_str("  rules that relate several rows were not evaluated at every line\n");
    }

    let _ = write!(out, "  {lines}, {} valid", grouped(traced.read));
    if traced.gaps > 0 {
        let _ = write!(out, ", {}", plural(traced.gaps, "gap"));
    }
    if traced.further > 0 {
        let _ = write!(out, ", {} unexplained", grouped(traced.further + 1));
    }
    out.push('\n');
    out
}

fn headline(traced: &Traced) -> String {
    let list = &traced.checklist;
    let Some(lines) = list.entries().first().map(|entry| &entry.finding) else {
        return "nothing was checked".to_owned();
    };
    let words = lines.detail();
    let gaps = list.gaps().map_or(String::new(), |gaps| format!("; of {} checks, {gaps}", list.entries().len()));
    let fault = if traced.broken.iter().any(|rule| !rule.is_hazard) {
        "a declared rule is broken"
    } else if traced.has_overdue_message {
        "a message is overdue"
    } else if traced.overdue.is_empty() {
        "a message is delivered out of turn"
    } else {
        "a timer is overdue"
    };
    match (lines, list.verdict()) {
        (Finding::Established { .. }, Verdict::Violated) => format!("{words}, and {fault}"),
        (Finding::NotExamined { .. }, Verdict::Violated) => fault.to_owned(),
        (Finding::Established { .. }, Verdict::Holds) => format!("{words}{gaps}"),
        (Finding::Established { .. }, _) => format!("undecided: {words}{gaps}"),
        (Finding::NotExamined { .. }, _) if !traced.is_of_another_system() => format!("undecided: {words}"),
        _ => words.to_owned(),
    }
}

/// Lists the entries besides the lines that are neither established nor refuted. Those with one cause share a line.
fn open_entries(out: &mut String, list: &Checklist) {
    let mut groups: Vec<(&Finding, Vec<&str>)> = Vec::new();
    for entry in list.entries().iter().skip(1) {
        match groups.iter_mut().find(|(finding, _)| **finding == entry.finding) {
            Some((_, subjects)) => subjects.push(&entry.subject),
            None => groups.push((&entry.finding, vec![&entry.subject])),
        }
    }
    groups.sort_by_key(|(finding, _)| finding.verdict().is_none());
    for (finding, subjects) in groups {
        let label = match finding {
            Finding::NotExamined { .. } => "not examined",
            Finding::LeftOut { .. } => "left out",
            _ => continue,
        };
        let _ = writeln!(out, "  {label}: {}: {}", subjects.join(", "), finding.detail());
    }
}

/// A single finding as text, for a log that is still growing.
pub(crate) fn finding(finding: &LogFinding) -> String {
    match finding {
        LogFinding::Unexplained(number, why) => {
            let mut out = format!("line {number} is unexplained\n");
            explanation(&mut out, why);
            out
        }
        LogFinding::Unchecked(number, problem) => format!("line {number}: {problem}\n"),
        LogFinding::Broken(rule) => broken(rule) + "\n",
        LogFinding::Overdue(words) | LogFinding::Misdelivered(words) => format!("{words}\n"),
        LogFinding::Doubted(rule, cause) => format!("not examined: rule `{rule}`: {cause}\n"),
        LogFinding::Gap => String::new(),
    }
}

fn broken(Broken { line, rule, is_hazard }: &Broken) -> String {
    format!("line {line} {} `{rule}`", if *is_hazard { "meets the hazard" } else { "breaks the rule" })
}

fn passed_over(passed: &PassedOver) -> String {
    let keys = unknown_keys(passed);
    let spellings =
        passed.spellings.iter().map(|(found, declared)| format!("`{}` read as `{declared}`", found.escape_debug()));
    let spellings = first_of(spellings);
    let parts = [
        (!passed.spellings.is_empty(), &*spellings),
        (!passed.keys.is_empty(), &*keys),
        (passed.nulls, "`null` for absent values"),
        (passed.floats, "integers written like `1.0`"),
    ];
    let parts = parts.into_iter().filter_map(|(occurs, words)| occurs.then_some(words));
    parts.chain(passed.forms.iter().copied()).collect::<Vec<_>>().join("; ")
}

pub(super) fn unknown_keys(passed: &PassedOver) -> String {
    let keys = first_of(passed.keys.iter().map(|key| format!("`{}`", key.escape_debug())));
    format!("unknown {} {keys}", if passed.keys.len() == 1 { "key" } else { "keys" })
}

/// The first items, and the number of the others.
fn first_of(items: impl ExactSizeIterator<Item = String>) -> String {
    let count = items.len();
    let first = items.take(MOST_NAMED).collect::<Vec<_>>().join(", ");
    match count {
        ..=MOST_NAMED => first,
        MOST_KEYS => format!("{first} and at least {} more", count - MOST_NAMED),
        _ => format!("{first} and {} more", count - MOST_NAMED),
    }
}

fn explanation(out: &mut String, why: &Why) {
    let _ = writeln!(out, "  {} {}: {}", why.entity, why.row, why.found);
    if let Some(nearest) = &why.nearest {
        let _ = writeln!(out, "  closest outcome: {nearest}");
    }
    if !why.instead.is_empty() {
        let _ = writeln!(out, "  possible instead:");
        let width = why.instead.iter().map(|way| way.to.chars().count()).max().unwrap_or_default();
        for way in &why.instead {
            let _ = writeln!(out, "    {:width$}  by {}", way.to, way.by.join(", "));
        }
    }
}

#[derive(Serialize)]
struct TraceDocument<'a> {
    schema_version: u32,
    verdict: &'static str,
    system: &'a str,
    log: &'a str,
    lines: u64,
    read: u64,
    ordinary: u64,
    gaps: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    unexplained: Option<Unexplained<'a>>,
    further: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    further_unexplained: Vec<Unexplained<'a>>,
    unreadable: Vec<Unreadable<'a>>,
    further_unreadable: u64,
    #[serde(skip_serializing_if = "<[Broken]>::is_empty")]
    broken: &'a [Broken],
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    skipped_world_rules: bool,
    #[serde(skip_serializing_if = "PassedOver::is_empty")]
    passed_over: &'a PassedOver,
    checklist: &'a Checklist,
}

#[derive(Serialize)]
struct Unexplained<'a> {
    line: u64,
    #[serde(flatten)]
    why: &'a Why,
}

#[derive(Serialize)]
struct Unreadable<'a> {
    line: u64,
    problem: &'a str,
}

/// The result as one JSON object.
#[must_use]
pub fn json(traced: &Traced, system: &str, log: &str) -> String {
    let unreadable = traced.unreadable.iter();
    let further = traced.further_unexplained.iter();
    let report = TraceDocument {
        schema_version: SCHEMA_VERSION,
        verdict: traced.verdict().word(),
        system,
        log,
        lines: traced.lines,
        read: traced.read,
        ordinary: traced.ordinary,
        gaps: traced.gaps,
        unexplained: traced.unexplained.as_ref().map(|(line, why)| Unexplained { line: *line, why }),
        further: traced.further,
        further_unexplained: further.map(|(line, why)| Unexplained { line: *line, why }).collect(),
        unreadable: unreadable.map(|(line, problem)| Unreadable { line: *line, problem }).collect(),
        further_unreadable: traced.further_unreadable,
        broken: &traced.broken,
        skipped_world_rules: traced.skipped_world_rules,
        passed_over: &traced.passed_over,
        checklist: &traced.checklist,
    };
    let mut text = serde_json::to_string_pretty(&report).unwrap_or_default();
    text.push('\n');
    text
}
