//! The counterexamples and the hazards, with their paths.

use crate::html::markup::{code, codes, prose, text, verdict};
use crate::html::path::{PathEnd, path_section};
use crate::html::rules::meaning;
use selvedge_report::numbers::plural;
use selvedge_report::report::phrases::{on_one_line, reason, undecided_reason};
use selvedge_report::report::{Report, RuleReport, StepReport, Wording};
use selvedge_report::verdict::Verdict;
use std::fmt::Write as _;

/// Every violated, vacuous or undecided rule, with its counterexample.
pub(super) fn failures(report: &Report) -> String {
    let mut out = String::new();
    let mut drawn: Vec<&RuleReport> = Vec::new();
    for rule in report.unmet() {
        let twin = drawn.iter().copied().find(|earlier| counterexample(earlier) == counterexample(rule));
        failure(&mut out, report, rule, twin);
        drawn.push(rule);
    }
    let undecided = report.undecided();
    if !undecided.is_empty() {
        let _ = writeln!(
            out,
            "<article class=\"case b-incomplete\"><h4>{}</h4>\n<p><strong>{}</strong></p>\n<p>{}</p>\n</article>",
            verdict(Verdict::Incomplete),
            prose(&undecided_reason(report)),
            codes(undecided)
        );
    }
    out
}

/// The counterexample of a rule as JSON, because steps cannot be compared directly.
fn counterexample(rule: &RuleReport) -> serde_json::Value {
    serde_json::json!([rule.path.as_deref(), rule.start, rule.loop_from])
}

/// `twin` is an earlier rule with the same counterexample.
fn failure(out: &mut String, report: &Report, rule: &RuleReport, twin: Option<&RuleReport>) {
    let word = rule.verdict.word();
    let place = report.rule_line(rule);
    let _ = writeln!(
        out,
        "<article class=\"case b-{word}\"><h4>{} {} {}</h4>\n<p>{}</p>\n<p class=\"reason\">{}</p>\n\
         <p class=\"line\">{} {}</p>",
        verdict(rule.verdict),
        text(rule.kind.word()),
        code(&rule.name),
        meaning(report, rule),
        prose(&reason(report, rule)),
        if report.declared(rule).is_some() { "declared at" } else { "built in, for the declaration at" },
        code(&format!("{}:{}", place.path, place.line)),
    );

    if let Some(path) = rule.path.as_ref().filter(|path| !path.is_empty()) {
        match twin {
            Some(twin) => _ = writeln!(out, "<p>The path is the same as for {} above.</p>", code(&twin.name)),
            None => out.push_str(&violating_path(report, rule, path)),
        }
    }
    for sentence in rule.closing_sentences() {
        let _ = writeln!(out, "<p class=\"reason\">{}</p>", prose(&sentence));
    }
    out.push_str("</article>\n");
}

fn violating_path(report: &Report, rule: &RuleReport, path: &[StepReport]) -> String {
    let kind = if rule.loop_from.is_some() { "A run" } else { report.path_title(&rule.name) };
    let last_words = match rule.loop_from {
        None => format!("{} is violated here", rule.name),
        Some(start) if start == path.len() => "from here on nothing changes".to_owned(),
        Some(start) => format!("repeats from step {}", start + 1),
    };
    let ending = PathEnd { class: "broken", text: last_words, loop_from: rule.loop_from };
    path_section(report, path, &format!("{kind} that violates {}", rule.name), &ending)
}

/// The hazards, each in a collapsed section.
pub(super) fn hazards(report: &Report) -> String {
    if report.findings.is_empty() {
        return String::new();
    }
    let mut out = String::from("<p>Dangers that the declaration permits, each with a path to it.</p>\n");
    for finding in &report.findings {
        let _ = writeln!(
            out,
            "<details class=\"case b-hazard\"><summary><h4>{}</h4> <span class=\"count\">{}</span>\
             <span class=\"says\">{}</span><span class=\"path\">{}</span></summary>",
            code(&finding.name),
            plural(finding.path.len(), "step"),
            prose(&on_one_line(&finding.says)),
            text(&Wording::new(report, &finding.path).in_short(&finding.path))
        );
        let ending = PathEnd { class: "danger", text: format!("here: {}", finding.name), loop_from: None };
        out.push_str(&path_section(
            report,
            &finding.path,
            &format!("{} to {}", report.path_title(&finding.name), finding.name),
            &ending,
        ));
        out.push_str("</details>\n");
    }
    out
}
