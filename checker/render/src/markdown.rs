//! The report as Markdown, for the summary of a job or a comment on a pull request.

use selvedge_report::numbers::{grouped, plural};
use selvedge_report::report::NextStep;
use selvedge_report::report::grounds::NumberedGrounds;
use selvedge_report::report::phrases::{field_change, on_one_line, reason, sizes, undecided_reason};
use selvedge_report::report::{
    INVARIANTS, PathPart, Report, RuleReport, Share, StepReport, Wording, abridged, code_spans,
};
use selvedge_report::rules::Kind;
use selvedge_report::verdict::Verdict;
use selvedge_spec::docgen::escape::xml;
use selvedge_spec::docgen::table::{Table, code, codes};
use std::fmt::Write as _;

/// The greatest length in bytes. GitHub refuses a comment of more than 65,536 characters.
const LONGEST: usize = 65_000;

/// All reports; if there are several, after a table of them.
#[must_use]
pub fn markdown(verdict: Verdict, reports: &[Report]) -> String {
    let mut out = format!("## Selvedge: {}\n\n", badge(verdict));
    if reports.len() > 1 {
        let mut table = Table::new(["System", "Bound", "Verdict", "Worlds", "Steps"]);
        for report in reports {
            let [worlds, steps] = [report.worlds as u128, report.steps].map(|count| report.qualified(grouped(count)));
            let verdict = badge(report.verdict).to_owned();
            table.row([code(&report.system), code(report.bound.word()), verdict, worlds, steps]);
        }
        table.write(&mut out);
    }

    let head = out.clone();
    for report in reports {
        system(&mut out, report);
        details(&mut out, report);
    }
    if out.len() > LONGEST {
        out = shortened(head, reports);
    }

    out.truncate(out.trim_end().len());
    out.push('\n');
    out
}

/// Appends the reports to the head of a page without their details, and cuts the result after a whole line. The worst
/// reports come first, so that the cut spares them.
fn shortened(mut out: String, reports: &[Report]) -> String {
    let mut worst_first: Vec<&Report> = reports.iter().collect();
    worst_first.sort_by_key(|report| std::cmp::Reverse(report.verdict));
    for report in worst_first {
        system(&mut out, report);
    }

    let fitting = &out[..out.floor_char_boundary(LONGEST)];
    let whole_lines = fitting.rsplit_once('\n').map_or("", |(lines, _)| lines);
    format!("{whole_lines}\n\nThis report is shortened to fit a comment. `--report html=report.html` writes all of it.")
}

/// A verdict as an emoji and a word.
fn badge(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Holds => "✅ holds",
        Verdict::Vacuous => "⚠️ vacuous",
        Verdict::Incomplete => "⚠️ incomplete",
        Verdict::Violated => "❌ violated",
    }
}

fn system(out: &mut String, report: &Report) {
    let name = code(&report.system);
    let bound = report.bound_text(code);
    let _ = writeln!(out, "### {name}, {bound}: {}{}\n", badge(report.verdict), report.gaps_text());
    let _ = writeln!(out, "{}\n", sizes(report));
    let how = [
        ("Subject", prose(report.subject.words())),
        ("Declared in", code(&report.path)),
        ("Engine", prose(report.engine.word())),
        ("Method", prose(&report.method)),
    ];
    let how = how.map(|(name, value)| format!("- {name}: {value}\n"));
    let _ = writeln!(out, "{}", how.concat());
    failures(out, report);
    if let Some(NextStep { advice, edits }) = &report.next_step {
        let _ = writeln!(out, "**Next:** {}{}\n", prose(advice), if edits.is_empty() { '.' } else { ':' });
        for edit in edits {
            let _ = writeln!(out, "- {}\n", code(edit));
        }
    }
}

fn details(out: &mut String, report: &Report) {
    coverage(out, report);
    rules(out, report);
    hazards(out, report);
    if !report.has_no_bound() {
        factors(out, report);
    }
}

/// The rules that do not hold, with their counterexamples. Unlike the sections below, this one is not collapsed.
fn failures(out: &mut String, report: &Report) {
    for rule in report.unmet() {
        let _ = writeln!(out, "#### {}: {} {}\n", badge(rule.verdict), rule.kind.word(), code(&rule.name));
        for text in [on_one_line(&rule.says), reason(report, rule)] {
            if !text.is_empty() {
                let _ = writeln!(out, "{}\n", prose(&text));
            }
        }
        if let Some(path) = &rule.path {
            steps(out, report, path);
        }
        for sentence in rule.closing_sentences() {
            let _ = writeln!(out, "{}\n", prose(&sentence));
        }
    }
    let undecided = report.undecided();
    if !undecided.is_empty() {
        let _ = writeln!(out, "#### {}\n", badge(Verdict::Incomplete));
        let _ = writeln!(out, "{}\n\n{}\n", prose(&undecided_reason(report)), codes(undecided));
    }
}

/// Escapes the characters that Markdown or GitHub would interpret, outside of code.
fn prose(text: &str) -> String {
    let spans = code_spans(text).into_iter();
    spans.map(|(is_code, part)| if is_code { code(part) } else { part.chars().map(escaped).collect() }).collect()
}

fn escaped(character: char) -> String {
    match character {
        // A word joiner is invisible, and prevents the mention of a user.
        '@' => "@&#8288;".to_owned(),
        _ if "\\`*_[]<>|#~$&".contains(character) => format!("\\{character}"),
        _ => character.to_string(),
    }
}

fn steps(out: &mut String, report: &Report, path: &[StepReport]) {
    let wording = Wording::new(report, path);
    for part in abridged(path) {
        let (number, step) = match part {
            PathPart::Step(number, step) => (number, step),
            PathPart::Repeats(text) => {
                let _ = writeln!(out, "\n{text}\n");
                continue;
            }
        };
        let _ = writeln!(out, "{number}. {} → {}", code(&wording.call(step)), prose(&wording.result(step)));
        for change in &step.all_changes() {
            let _ = writeln!(out, "   - {}", code(&field_change(change)));
        }
        if !step.line.is_empty() {
            let _ = writeln!(out, "   - decided by {}: {}", code(&step.line), code(&step.source));
        }
    }
    if !path.is_empty() {
        out.push('\n');
    }
}

fn coverage(out: &mut String, report: &Report) {
    let all = &report.coverage;
    let mut table = Table::new(["Reached", "", "Never reached"]);
    let shares: [(&str, &Share); 4] =
        [("outcomes", &all.outcomes), ("moves", &all.moves), ("states", &all.states), ("cells", &all.cells)];
    for (name, share) in shares {
        table.row([name.to_owned(), format!("{} of {}", share.reached, share.declared), some_of(&share.missing)]);
    }
    table.write(out);
}

/// The first names of a long list, and the number of the others.
fn some_of(names: &[String]) -> String {
    const MOST: usize = 8;
    let more = names.len().saturating_sub(MOST);
    let shown = codes(names.iter().take(MOST));
    if more == 0 { shown } else { format!("{shown} and {more} more") }
}

fn rules(out: &mut String, report: &Report) {
    let rules: Vec<&RuleReport> = report.rules.iter().filter(|rule| rule.kind != Kind::Hazard).collect();
    let holding = rules.iter().filter(|rule| rule.verdict == Verdict::Holds).count();
    let summary = format!("{holding} of {} hold", plural(rules.len(), "rule"));
    let mut table = Table::new(["Verdict", "Rule", "", NumberedGrounds::column(report), "Description"]);
    let mut grounds = NumberedGrounds::default();
    for rule in rules {
        let scope = prose(&grounds.cite_in_cell(report, rule));
        let [verdict, kind] = [badge(rule.verdict), rule.kind.word()].map(str::to_owned);
        table.row([verdict, code(&rule.name), kind, scope, prose(&on_one_line(&rule.says))]);
    }
    for name in &report.not_applicable {
        let reason = report.not_applicable_reason(name);
        table.row([report.not_applicable_word(name).to_owned(), code(name), String::new(), String::new(), reason]);
    }
    folded(out, &summary, |out| {
        table.write(out);
        for line in grounds.into_lines(report) {
            let _ = writeln!(out, "{}\n", prose(&line));
        }
        if !report.invariants().is_empty() {
            // An indented block of code needs no escapes.
            let _ = writeln!(out, "{INVARIANTS}:\n\n    {}\n", report.invariants().join("\n    "));
        }
    });
}

fn hazards(out: &mut String, report: &Report) {
    if report.findings.is_empty() {
        return;
    }
    let _ = writeln!(out, "#### Hazards: dangers that the declaration permits\n");
    for finding in &report.findings {
        let short = Wording::new(report, &finding.path).in_short(&finding.path);
        let _ = writeln!(out, "- {}: {}  ", code(&finding.name), prose(&on_one_line(&finding.says)));
        let _ = writeln!(out, "  {}", prose(&short));
    }
    out.push('\n');
    folded(out, "The paths to the hazards, step by step", |out| {
        for finding in &report.findings {
            let _ = writeln!(out, "{}\n", code(&finding.name));
            steps(out, report, &finding.path);
        }
    });
}

fn factors(out: &mut String, report: &Report) {
    let mut table = Table::new(["Command", "Requests within the bound"]);
    for (command, count) in &report.factors {
        table.row([code(command), grouped(*count)]);
    }
    folded(out, &format!("Size of the bound: {}", plural(report.commands, "command")), |out| {
        table.write(out);
    });
}

/// A collapsed section. Markdown needs the empty line after the summary.
fn folded(out: &mut String, summary: &str, inside: impl FnOnce(&mut String)) {
    let _ = writeln!(out, "<details><summary>{}</summary>\n", xml(summary));
    inside(out);
    out.push_str("</details>\n\n");
}

#[cfg(test)]
mod tests {
    use crate::markdown::prose;

    #[test]
    fn prose_is_no_markup() {
        assert_eq!(prose("a_b <b> `c` | [d](e)"), "a\\_b \\<b\\> `c` \\| \\[d\\](e)");
        assert_eq!(prose("~~x~~ $y$ &lt; @ann `"), "\\~\\~x\\~\\~ \\$y\\$ \\&lt; @&#8288;ann \\`");
    }
}
