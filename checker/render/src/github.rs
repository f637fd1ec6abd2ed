//! The report as workflow commands of GitHub Actions: one annotation for each rule that does not hold and each hazard.

use crate::repository::path_in_repository;
use selvedge_report::report::phrases::{on_one_line, reason, sizes};
use selvedge_report::report::source_line::SourceLine;
use selvedge_report::report::{Report, RuleReport, Wording};
use selvedge_report::verdict::Verdict;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// The number of annotations of each level that GitHub shows for a step. It drops the others without a notice.
const MAX_SHOWN: usize = 10;

/// The number of UTF-16 code units of a message that GitHub keeps.
const MAX_MESSAGE: usize = 4_096;

/// All reports as workflow commands, each after a line for the log that names the system.
#[must_use]
pub fn github(reports: &[Report]) -> String {
    let mut lines = Vec::new();
    for report in reports {
        let verdict = format!("{}{}", report.verdict.word(), report.gaps_text());
        let head = format!("{}, bound {}: {verdict}; {}", report.system, report.bound, sizes(report));
        lines.push(WorkflowLine::Log(head));
        for rule in report.unmet() {
            lines.push(annotation(level(rule.verdict), report, rule, rule.verdict.word()));
        }
        lines.extend(undecided(report));
        let hazards = report.rules.iter().filter(|rule| rule.is_found_hazard());
        lines.extend(hazards.map(|rule| annotation("notice", report, rule, "is permitted")));
    }
    render(&lines)
}

/// A line of the output.
pub(super) enum WorkflowLine {
    Log(String),
    Annotation { level: &'static str, file: String, line: usize, title: String, text: String },
}

/// Writes all lines. If a level has more annotations than GitHub shows, the last one summarises the rest.
pub(super) fn render(lines: &[WorkflowLine]) -> String {
    let mut out = String::new();
    let mut counts_by_level = BTreeMap::new();
    for entry in lines {
        match entry {
            WorkflowLine::Log(text) => _ = writeln!(out, "{text}"),
            WorkflowLine::Annotation { level, file, line, title, text } => {
                let earlier: &mut usize = counts_by_level.entry(level).or_default();
                let titles: Vec<&str> = lines.iter().filter_map(|other| other.title_at(level)).collect();
                // If not all fit, the last place is kept for the summary.
                let shown_in_full = if titles.len() > MAX_SHOWN { MAX_SHOWN - 1 } else { titles.len() };

                match (*earlier).cmp(&shown_in_full) {
                    Ordering::Less => write_annotation(&mut out, level, file, *line, title, text),
                    Ordering::Equal => {
                        let rest = &titles[shown_in_full..];
                        let title = format!("{} more", rest.len());
                        write_annotation(&mut out, level, file, *line, &title, &rest.join("\n"));
                    }
                    Ordering::Greater => {}
                }
                *earlier += 1;
            }
        }
    }
    out
}

/// Writes one workflow command, such as `::error file=a.life,line=3,title=...::text`.
fn write_annotation(out: &mut String, level: &str, file: &str, line: usize, title: &str, text: &str) {
    let mut text = text.to_owned();
    // A text has no more UTF-16 code units than bytes, so counting bytes can only cut too much. The end stays, because
    // it has the last step of a path.
    if text.len() > MAX_MESSAGE {
        let kept = MAX_MESSAGE / 2 - 1;
        text.replace_range(text.floor_char_boundary(kept)..text.ceil_char_boundary(text.len() - kept), "…");
    }
    let _ = writeln!(out, "::{level} file={},line={line},title={}::{}", property(file), property(title), data(&text));
}

impl WorkflowLine {
    /// The title of an annotation of this level.
    fn title_at(&self, wanted: &str) -> Option<&str> {
        match self {
            Self::Annotation { level, title, .. } if *level == wanted => Some(title),
            _ => None,
        }
    }
}

/// One annotation for all rules that are neither proved nor refuted.
fn undecided(report: &Report) -> Option<WorkflowLine> {
    let (reason, names) = report.unfinished()?;
    let (line, _) = report.declaration.line(report.declaration.system.name.at);
    let rules = if names.is_empty() { String::new() } else { format!("\nIncomplete rules: {}", names.join(", ")) };
    Some(WorkflowLine::Annotation {
        level: "warning",
        file: path_in_repository(&report.path),
        line,
        title: format!("incomplete ({}, bound {})", report.system, report.bound),
        text: format!("The check is incomplete: {reason}.{rules}"),
    })
}

fn level(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Violated => "error",
        Verdict::Incomplete | Verdict::Vacuous => "warning",
        Verdict::Holds => "notice",
    }
}

fn annotation(level: &'static str, report: &Report, rule: &RuleReport, word: &str) -> WorkflowLine {
    let SourceLine { path, line, .. } = report.deciding_line(rule);
    WorkflowLine::Annotation {
        level,
        file: path_in_repository(path),
        line,
        title: format!("{} {} {word} ({}, bound {})", rule.kind.word(), rule.name, report.system, report.bound),
        text: message(report, rule),
    }
}

/// The rule's description, the reason why it does not hold, the path in short, and its explanation.
fn message(report: &Report, rule: &RuleReport) -> String {
    let mut lines = vec![on_one_line(&rule.says), reason(report, rule)];
    if let Some(path) = rule.path.as_ref().filter(|path| !path.is_empty()) {
        let title = if rule.loop_from.is_some() { "Run" } else { report.path_title(&rule.name) };
        lines.push(format!("{title}: {}", Wording::new(report, path).in_short(path)));
    }
    lines.extend(rule.closing_sentences());
    lines.retain(|line| !line.is_empty());
    lines.join("\n")
}

/// Escapes the message of a workflow command.
fn data(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

/// Escapes a property of a workflow command.
fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}

#[cfg(test)]
mod tests {
    use crate::github::*;

    #[test]
    fn no_text_ends_a_command_or_a_property() {
        assert_eq!(data("100%\r\na::b"), "100%25%0D%0Aa::b");
        assert_eq!(property("a:b,c%\n"), "a%3Ab%2Cc%25%0A");
    }
}
