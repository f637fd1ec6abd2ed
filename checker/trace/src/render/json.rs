//! The result of checking a log as JSON.

use crate::findings::Traced;
use crate::findings::advice::Advice;
use crate::findings::summary::{FindingReport, LogSummary};
use crate::follow::Broken;
use crate::follow::why::Why;
use crate::read::passed_over::PassedOver;
use selvedge_report::checklist::Checklist;
use serde::Serialize;

/// Increased when a field changes its meaning or is removed.
const SCHEMA_VERSION: u32 = 1;

#[derive(Serialize)]
struct TraceDocument<'a> {
    schema_version: u32,
    verdict: &'static str,
    system: &'a str,
    log: &'a str,
    lines: u64,
    /// The number of valid lines.
    read: u64,
    /// The number of lines that are neither a command nor a row, such as other output of the program.
    ordinary: u64,
    /// The number of lines that only missing lines explain.
    gaps: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    unexplained: Option<Unexplained<'a>>,
    /// The number of unexplained lines after the first. `further_unexplained` lists only the earliest of them.
    further: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    further_unexplained: Vec<Unexplained<'a>>,
    unreadable: Vec<Unreadable<'a>>,
    /// The number of lines that `unreadable` has no room for.
    further_unreadable: u64,
    /// The declared rules that the log violates and the hazards that occur, each with its first line.
    #[serde(skip_serializing_if = "<[Broken]>::is_empty")]
    broken: &'a [Broken],
    /// True if rules that relate several rows were not evaluated at each line. It is left out if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    skipped_world_rules: bool,
    /// The deviations from the wire format in valid lines, such as unknown keys.
    #[serde(skip_serializing_if = "PassedOver::is_empty")]
    passed_over: &'a PassedOver,
    checklist: &'a Checklist,
    summary: &'a LogSummary,
    #[serde(skip_serializing_if = "Option::is_none")]
    advice: Option<&'a Advice>,
    #[serde(skip_serializing_if = "Option::is_none")]
    findings: Option<&'a [FindingReport]>,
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
        summary: &traced.summary,
        advice: traced.summary.advice.as_ref(),
        findings: traced.summary.findings.as_deref(),
    };
    let mut text = serde_json::to_string_pretty(&report).unwrap_or_default();
    text.push('\n');
    text
}
