//! The report as one JSON object.

use selvedge_report::checklist::Checklist;
use selvedge_report::report::explanation::Explanation;
use selvedge_report::report::{
    CellReport, CellStatus, FirstRowReport, Report, RuleReport, Share, StepReport, VerdictScope,
};
use selvedge_report::rules::Kind;
use selvedge_report::verdict::Verdict;
use serde::Serialize;
use std::collections::BTreeMap;

/// Increased when a field changes its meaning or is removed, not when one is added.
pub(super) const SCHEMA_VERSION: u32 = 1;

#[derive(Serialize)]
struct ReportDocument<'a> {
    schema_version: u32,
    verdict: Verdict,
    systems: Vec<CheckEntry<'a>>,
}

#[derive(Serialize)]
struct CheckEntry<'a> {
    name: &'a str,
    declaration: &'a str,
    bound: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    policy: Option<&'a str>,
    engine: &'a str,
    subject: &'a str,
    method: &'a str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    assumptions: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    clock_start_ms: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    orbits: Option<u64>,
    verdict: Verdict,
    #[serde(skip_serializing_if = "Option::is_none")]
    incomplete: Option<&'a str>,
    commands: usize,
    factors: BTreeMap<&'a str, u128>,
    worlds: usize,
    steps: u128,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    counts_saturated: bool,
    depth: u32,
    outcomes: ShareEntry<'a>,
    moves: ShareEntry<'a>,
    states: ShareEntry<'a>,
    cells: usize,
    cells_declared: usize,
    cells_missing: &'a [String],
    coverage: Vec<CellEntry<'a>>,
    rules: Vec<RuleEntry<'a>>,
    rules_not_applicable: &'a [String],
    checklist: Checklist,
    findings: Vec<FindingEntry<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    invariants: &'a [String],
    worlds_per_second: f64,
    peak_bytes: u64,
}

#[derive(Serialize)]
struct ShareEntry<'a> {
    declared: usize,
    reached: usize,
    missing: &'a [String],
}

/// A cell in which the outcome can answer, or did.
#[derive(Serialize)]
struct CellEntry<'a> {
    command: &'a str,
    outcome: &'a str,
    state: &'a str,
    seen: CellStatus,
}

#[derive(Serialize)]
struct RuleEntry<'a> {
    name: &'a str,
    kind: Kind,
    #[serde(skip_serializing_if = "str::is_empty")]
    says: &'a str,
    line: String,
    verdict: Verdict,
    #[serde(skip_serializing_if = "Option::is_none")]
    scope: Option<&'a VerdictScope>,
    worlds_exercised: u64,
    #[serde(skip_serializing_if = "str::is_empty")]
    detail: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    path: Option<&'a [StepReport]>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    start: &'a [FirstRowReport],
    #[serde(skip_serializing_if = "Option::is_none")]
    loop_from: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    explanation: Option<&'a Explanation>,
}

#[derive(Serialize)]
struct FindingEntry<'a> {
    name: &'a str,
    kind: Kind,
    says: &'a str,
    path: &'a [StepReport],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    start: &'a [FirstRowReport],
}

/// All reports as one object.
#[must_use]
pub fn json(verdict: Verdict, reports: &[Report]) -> String {
    let systems = reports.iter().map(system).collect();
    let document = ReportDocument { schema_version: SCHEMA_VERSION, verdict, systems };
    let mut text = serde_json::to_string_pretty(&document).unwrap_or_default();
    text.push('\n');
    text
}

fn system(report: &Report) -> CheckEntry<'_> {
    CheckEntry {
        name: &report.system,
        declaration: &report.path,
        bound: report.bound.word(),
        policy: report.subject.policy().map(|policy| policy.in_json),
        engine: report.engine.word(),
        subject: report.subject.words(),
        method: &report.method,
        assumptions: report.assumptions(),
        clock_start_ms: report.early_clock_start(),
        orbits: report.orbits,
        verdict: report.verdict,
        incomplete: report.incomplete.as_deref(),
        commands: report.commands,
        factors: report.factors.iter().map(|(command, count)| (command.as_str(), *count)).collect(),
        worlds: report.worlds,
        steps: report.steps,
        counts_saturated: report.has_saturated_counts(),
        depth: report.depth,
        outcomes: part(&report.coverage.outcomes),
        moves: part(&report.coverage.moves),
        states: part(&report.coverage.states),
        cells: report.coverage.cells.reached,
        cells_declared: report.coverage.cells.declared,
        cells_missing: &report.coverage.cells.missing,
        coverage: report
            .cells
            .iter()
            .filter(|cell| cell.seen != CellStatus::Impossible)
            .map(|it| cell(report, it))
            .collect(),
        rules: report.rules.iter().map(|it| rule(report, it)).collect(),
        rules_not_applicable: &report.not_applicable,
        checklist: report.checklist(),
        findings: report.findings.iter().map(finding).collect(),
        notes: report.notes(),
        invariants: report.invariants(),
        worlds_per_second: rate(report),
        peak_bytes: report.peak_bytes,
    }
}

fn part(share: &Share) -> ShareEntry<'_> {
    ShareEntry { declared: share.declared, reached: share.reached, missing: &share.missing }
}

fn cell<'r>(report: &'r Report, cell: &CellReport) -> CellEntry<'r> {
    let system = &report.declaration.lowered;
    let command = system.command(cell.command);
    CellEntry {
        command: command.name.as_str(),
        outcome: &command.outcome(cell.outcome).wire,
        state: cell.place_name(system),
        seen: cell.seen,
    }
}

fn rule<'r>(report: &'r Report, rule: &'r RuleReport) -> RuleEntry<'r> {
    let place = report.rule_line(rule);
    RuleEntry {
        name: &rule.name,
        kind: rule.kind,
        says: &rule.says,
        line: format!("{}:{}", place.path, place.line),
        verdict: rule.verdict,
        scope: report.scope(&rule.name),
        worlds_exercised: rule.worlds_exercised,
        detail: &rule.detail,
        path: rule.path.as_deref(),
        start: &rule.start,
        loop_from: rule.loop_from,
        explanation: rule.explanation.as_ref(),
    }
}

fn finding(finding: &selvedge_report::report::FoundHazard) -> FindingEntry<'_> {
    FindingEntry {
        name: &finding.name,
        kind: Kind::Hazard,
        says: &finding.says,
        path: &finding.path,
        start: &finding.start,
    }
}

#[allow(clippy::cast_precision_loss)]
fn rate(report: &Report) -> f64 {
    if report.seconds > 0.0 { (report.worlds as f64 / report.seconds).round() } else { 0.0 }
}
