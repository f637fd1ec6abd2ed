//! The table of rules, and the counterexamples and hazards with their paths.

use crate::numbers::plural;
use crate::report::html::markup::{HtmlTable, code, codes, number, plain, prose, text, verdict};
use crate::report::html::path::{PathEnd, path_section};
use crate::report::phrases::{on_one_line, reason, short_step, undecided_reason};
use crate::report::scope::{INVARIANTS, NumberedGrounds};
use crate::report::{Report, RuleReport, StepReport};
use crate::rules::Kind;
use crate::verdict::Verdict;
use selvedge_spec::ir::Rule;
use selvedge_spec::print::Printer;
use std::fmt::Write as _;

/// The mark of a hazard that was found. Its verdict is *holds*, but a green tick would read as "no danger".
const PERMITTED: &str = "<span class=\"v v-hazard\"><span aria-hidden=\"true\">⚠</span> can happen</span>";

/// Every rule, those that do not hold first, the built-in ones last, and the grounds of their scopes.
pub(super) fn table(report: &Report) -> String {
    let head = ["Rule", "Verdict", "Kind", NumberedGrounds::column(report), "Description"];
    let mut table = HtmlTable::new("rules stacked", "Every rule", head);
    let mut grounds = NumberedGrounds::default();
    let mut rules: Vec<&RuleReport> = report.rules.iter().collect();
    rules.sort_by_key(|rule| (std::cmp::Reverse(rule.verdict), rule.kind == Kind::Builtin, rule.is_found_hazard()));
    for rule in rules {
        let word = if rule.is_found_hazard() { PERMITTED.to_owned() } else { verdict(rule.verdict) };
        let scope = text(&grounds.cell(report, rule));
        table.row(
            &code(&rule.name),
            [
                plain(word),
                ("kind", rule.kind.word().to_owned()),
                if report.unbounded.is_some() { plain(scope) } else { number(scope) },
                plain(meaning(report, rule)),
            ],
        );
    }
    for name in &report.not_applicable {
        let reason = text(&report.not_applicable_reason(name));
        table.row(&code(name), [plain("not applicable"), plain(""), plain(""), plain(reason)]);
    }
    let footnotes: String = grounds.lines(report).iter().map(|line| format!("<p>{}</p>\n", prose(line))).collect();
    table.finish() + &footnotes + &invariants(report)
}

/// The list of inferred invariants; empty if there are none.
fn invariants(report: &Report) -> String {
    let items: String = report.invariants().iter().map(|rule| format!("<li>{}</li>\n", code(rule))).collect();
    if items.is_empty() { String::new() } else { format!("<p>{INVARIANTS}:</p>\n<ul>\n{items}</ul>\n") }
}

/// A rule's description and its declared condition.
fn meaning(report: &Report, rule: &RuleReport) -> String {
    let claim = report.declared(rule).map_or_else(String::new, |declared| {
        let printed = || Printer::new(&report.declaration.system).rule(&declared.body);
        code(&as_written(report, declared).unwrap_or_else(printed))
    });
    let says = prose(&on_one_line(&rule.says));
    let between = if says.is_empty() || claim.is_empty() { "" } else { "<br/>" };
    format!("{says}{between}{claim}")
}

/// The text between a rule's name and its semicolon, without comments. `None` if its layout is unusual.
fn as_written(report: &Report, rule: &Rule) -> Option<String> {
    let (line, _) = report.declaration.line(rule.name.at);
    let mut lines = report.declaration.text.lines().skip(line.saturating_sub(1));
    let (_, rest) = lines.next()?.split_once(&format!("{} {}", rule.kind.keyword(), rule.name))?;
    if !rest.starts_with([' ', ':']) {
        return None;
    }

    let mut written = String::new();
    let mut in_string = false;
    let mut is_escaped = false;
    for line in std::iter::once(rest).chain(lines) {
        for (index, c) in line.char_indices() {
            match c {
                _ if is_escaped => is_escaped = false,
                '"' => in_string = !in_string,
                _ if in_string => is_escaped = c == '\\',
                ';' => return Some(on_one_line(written.trim_start_matches([' ', ':']))),
                '/' if line[index..].starts_with("//") => break,
                '/' if line[index..].starts_with("/*") => return None,
                _ => {}
            }
            written.push(c);
        }
        written.push(' ');
    }
    None
}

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
    serde_json::json!([rule.path, rule.start, rule.loop_from])
}

/// `twin` is an earlier rule with the same counterexample.
fn failure(out: &mut String, report: &Report, rule: &RuleReport, twin: Option<&RuleReport>) {
    let word = rule.verdict.word();
    let place = report.deciding_line(rule);
    let _ = writeln!(
        out,
        "<article class=\"case b-{word}\"><h4>{} {} {}</h4>\n<p>{}</p>\n<p class=\"reason\">{}</p>\n\
         <p class=\"line\">{}</p>",
        verdict(rule.verdict),
        text(rule.kind.word()),
        code(&rule.name),
        meaning(report, rule),
        prose(&reason(report, rule)),
        code(&format!("{}:{}", place.path, place.line)),
    );

    let path = rule.path.as_ref().filter(|path| !path.is_empty());
    if path.is_some()
        && let Some(twin) = twin
    {
        let _ = writeln!(out, "<p>The path is the same as for {} above.</p>", code(&twin.name));
    } else if let Some(path) = path {
        let (title, last_words) = match rule.loop_from {
            None => (
                format!("{} that violates {}", report.path_title(&rule.name), rule.name),
                format!("{} is violated here", rule.name),
            ),
            Some(start) if start == path.len() => {
                (format!("A run that violates {}", rule.name), "from here on nothing changes".into())
            }
            Some(start) => (format!("A run that violates {}", rule.name), format!("repeats from step {}", start + 1)),
        };
        let ending = PathEnd { class: "broken", text: last_words, loop_from: rule.loop_from };
        out.push_str(&path_section(path, &title, &ending));
    }

    out.push_str("</article>\n");
}

/// The hazards, each in a collapsed section.
pub(super) fn hazards(report: &Report) -> String {
    if report.findings.is_empty() {
        return String::new();
    }
    let mut out = String::from("<p>Dangers that the declaration permits, each with the shortest path to it.</p>\n");
    for finding in &report.findings {
        let _ = writeln!(
            out,
            "<details class=\"case b-hazard\"><summary><h4>{}</h4> <span class=\"count\">{}</span>\
             <span class=\"says\">{}</span><span class=\"path\">{}</span></summary>",
            code(&finding.name),
            plural(finding.path.len(), "step"),
            prose(&on_one_line(&finding.says)),
            short(&finding.path)
        );
        let ending = PathEnd { class: "danger", text: format!("here: {}", finding.name), loop_from: None };
        out.push_str(&path_section(
            &finding.path,
            &format!("{} to {}", report.path_title(&finding.name), finding.name),
            &ending,
        ));
        out.push_str("</details>\n");
    }
    out
}

fn short(path: &[StepReport]) -> String {
    path.iter().map(|step| text(&short_step(step))).collect::<Vec<_>>().join(" → ")
}
