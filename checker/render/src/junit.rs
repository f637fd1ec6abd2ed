//! The report as `JUnit` XML: a test suite for each system, a test case for each rule.
//!
//! Only rules that are not applicable within the bound are skipped. A rule that is neither proved nor refuted is an
//! error, so that no build passes on it.

use selvedge_report::checklist::Finding;
use selvedge_report::report::ReportBound;
use selvedge_report::report::phrases::{numbered_steps, on_one_line, sizes};
use selvedge_report::report::{Report, RuleReport, finding_of};
use selvedge_report::rules::Kind;
use selvedge_report::verdict::Verdict;
use selvedge_spec::docgen::escape::xml;
use std::fmt::Write as _;

/// The number of test cases, by result.
#[derive(Clone, Copy, Default)]
struct CaseCounts {
    tests: usize,
    failures: usize,
    errors: usize,
    skipped: usize,
}

/// All reports as one document.
#[must_use]
pub fn junit(reports: &[Report]) -> String {
    let mut all = CaseCounts::default();
    for counts in reports.iter().map(count_cases) {
        all.tests += counts.tests;
        all.failures += counts.failures;
        all.errors += counts.errors;
        all.skipped += counts.skipped;
    }
    let seconds: f64 = reports.iter().map(|report| report.seconds).sum();
    let mut out = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    let _ = writeln!(out, "<testsuites name=\"selvedge\" {} time=\"{seconds:.3}\">", count_attributes(all));
    for report in reports {
        suite(&mut out, report);
    }
    out.push_str("</testsuites>\n");
    out
}

fn count_cases(report: &Report) -> CaseCounts {
    let skipped = report.not_applicable.len();
    CaseCounts {
        // One more than there are rules: the exploration itself is a test case.
        tests: report.rules.len() + skipped + 1,
        failures: count_failures(report, &[Verdict::Violated]),
        errors: count_failures(report, &[Verdict::Incomplete, Verdict::Vacuous])
            + usize::from(unexplored(report).is_some()),
        skipped,
    }
}

fn count_failures(report: &Report, verdicts: &[Verdict]) -> usize {
    let failures = report.rules.iter().filter_map(|rule| CaseFailure::of(report, rule));
    failures.filter(|failure| verdicts.contains(&failure.verdict)).count()
}

/// The counts as attributes, without `skipped`: the schema of Jenkins' xUnit plugin forbids that on the root element.
fn count_attributes(counts: CaseCounts) -> String {
    let CaseCounts { tests, failures, errors, .. } = counts;
    format!("tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\"")
}

/// The reason why the exploration itself counts as an error.
fn unexplored(report: &Report) -> Option<(Verdict, String)> {
    match report.exploration() {
        Finding::NotExamined { cause } => Some((Verdict::Incomplete, cause)),
        Finding::Vacuous { cause } => Some((Verdict::Vacuous, cause)),
        Finding::Established { .. } | Finding::LeftOut { .. } | Finding::Refuted { .. } => None,
    }
}

fn suite(out: &mut String, report: &Report) {
    let name = xml(&format!("{}, bound {}", report.system, report.bound));
    let counts = count_cases(report);
    let seconds = report.seconds;
    let attributes = count_attributes(counts);
    let _ = writeln!(
        out,
        "  <testsuite name=\"{name}\" {attributes} skipped=\"{}\" time=\"{seconds:.3}\">",
        counts.skipped
    );
    properties(out, report);
    let failure =
        unexplored(report).map(|(verdict, reason)| CaseFailure { verdict, message: reason, body: sizes(report) });
    case(out, report, "exploration", "exploration is complete", failure.as_ref());
    for rule in &report.rules {
        let failure = CaseFailure::of(report, rule);
        case(out, report, &class(rule.kind), &rule.name, failure.as_ref());
    }
    for name in &report.not_applicable {
        let reason = xml(&report.not_applicable_reason(name));
        let _ = writeln!(out, "    <testcase {}>", identity(report, "not_applicable", name));
        let _ = writeln!(out, "      <skipped message=\"{reason}\"/>\n    </testcase>");
    }
    out.push_str("  </testsuite>\n");
}

fn properties(out: &mut String, report: &Report) {
    let coverage = &report.coverage;
    let shares = [&coverage.outcomes, &coverage.moves, &coverage.states, &coverage.cells];
    let [outcomes, moves, states, cells] = shares.map(|share| format!("{}/{}", share.reached, share.declared));
    let all = [
        ("declaration", report.path.clone()),
        ("bound", report.bound.to_string()),
        ("engine", report.engine.to_string()),
        ("subject", report.subject.to_string()),
        ("method", report.method_with_assumptions()),
        ("verdict", report.verdict.word().to_owned()),
        ("commands", report.commands.to_string()),
        ("worlds", report.worlds.to_string()),
        ("steps", report.steps.to_string()),
        ("depth", report.depth.to_string()),
        ("outcomes", outcomes),
        ("moves", moves),
        ("states", states),
        ("cells", cells),
        ("hazards", report.findings.len().to_string()),
    ];

    out.push_str("    <properties>\n");
    let saturated = if report.has_saturated_counts() { Some(("counts_saturated", true.to_string())) } else { None };
    let gaps = report.checklist().gaps().map(|gaps| ("gaps", gaps));
    let scope = match &report.bound {
        ReportBound::Unbounded { summary } => Some(("scope", summary.clone())),
        ReportBound::Named { .. } => None,
    };
    for (name, value) in all.into_iter().chain(saturated).chain(gaps).chain(scope) {
        let _ = writeln!(out, "      <property name=\"{name}\" value=\"{}\"/>", xml(&value));
    }
    out.push_str("    </properties>\n");
}

/// `builtin`, `always`, ...
fn class(kind: Kind) -> String {
    kind.word().replace(' ', "")
}

/// The attributes that name a test case.
fn identity(report: &Report, class: &str, name: &str) -> String {
    let class = xml(&format!("{}.{}.{class}", report.system, report.bound));
    format!("name=\"{}\" classname=\"{class}\"", xml(name))
}

/// The reason why a test case did not pass.
struct CaseFailure {
    verdict: Verdict,
    message: String,
    body: String,
}

impl CaseFailure {
    /// Returns `None` if the rule is established.
    fn of(report: &Report, rule: &RuleReport) -> Option<Self> {
        let (verdict, message) = match finding_of(report, rule) {
            Finding::Established { .. } | Finding::LeftOut { .. } => return None,
            Finding::Vacuous { cause } => (Verdict::Vacuous, cause),
            Finding::NotExamined { cause } => (Verdict::Incomplete, cause),
            Finding::Refuted { example } => (Verdict::Violated, example),
        };
        let place = report.deciding_line(rule);
        let path = rule.path.as_ref().map_or_else(String::new, |path| numbered_steps(report, path));
        let closing = rule.closing_sentences().join("\n");
        let body = format!("{}\n{}:{}\n{path}{closing}", on_one_line(&rule.says), place.path, place.line);
        Some(Self { verdict, message, body })
    }
}

fn case(out: &mut String, report: &Report, class: &str, name: &str, failure: Option<&CaseFailure>) {
    let identity = identity(report, class, name);
    let Some(CaseFailure { verdict, message: reason, body }) = failure else {
        let _ = writeln!(out, "    <testcase {identity}/>");
        return;
    };
    let element = if *verdict == Verdict::Violated { "failure" } else { "error" };
    let kind = verdict.word();
    let message = xml(reason);
    // GitLab shows the text only, so it begins with the reason.
    let lines = [&**reason, body.trim()].into_iter().filter(|part| !part.is_empty()).flat_map(str::lines);
    let body: Vec<String> = lines.map(xml).collect();
    let _ = writeln!(out, "    <testcase {identity}>");
    let _ = writeln!(out, "      <{element} type=\"{kind}\" message=\"{message}\">{}</{element}>", body.join("\n"));
    out.push_str("    </testcase>\n");
}
