//! The verdict of a system, the size of its state space and the factors of that size.

use crate::html::markup::{HtmlTable, code, number, plain, prose, sign, text, verdict};
use selvedge_report::numbers::{grouped, plural};
use selvedge_report::report::{Report, Share};
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{self, CommandFactors};
use std::fmt::Write as _;

/// The title of the number of commands, which counts each once for every input.
const COMMANDS: &str = "Commands with inputs";

/// A table of all systems.
pub(super) fn overview(out: &mut String, reports: &[Report]) {
    let mut table =
        HtmlTable::new("stacked", "All systems", ["System", "Bound", "Verdict", "Worlds", "Steps", "Depth"]);
    for (index, report) in reports.iter().enumerate() {
        let name = format!("<a href=\"#s{}\">{}</a>", index + 1, text(&report.system));
        table.row(
            &name,
            [
                plain(code(report.bound.word())),
                plain(verdict(report.verdict)),
                number(report.qualified(grouped(report.worlds))),
                number(report.qualified(grouped(report.steps))),
                number(report.depth.to_string()),
            ],
        );
    }
    let _ = writeln!(out, "<section>{}</section>", table.finish());
}

/// The verdict, with a sentence that explains it.
pub(super) fn banner(out: &mut String, report: &Report) {
    let word = report.verdict.word();
    let _ = writeln!(
        out,
        "<div class=\"banner b-{word}\"><p class=\"verdict\"><span aria-hidden=\"true\">{}</span> {word}{}</p><p>{}</p></div>",
        sign(report.verdict),
        report.gaps_text(),
        prose(&sentence(report))
    );
    if !report.bound.introduction().is_empty() {
        let _ = writeln!(out, "<p class=\"lead\">{}</p>", prose(report.bound.introduction()));
    }
}

fn sentence(report: &Report) -> String {
    let count_of = |wanted: Verdict| report.claims().filter(|rule| rule.verdict == wanted).count() as u128;
    let worlds = report.worlds_text();
    let all = report.claims().count() as u128;
    let mut parts = match report.verdict {
        Verdict::Holds if report.has_no_bound() || report.has_saturated_counts() => {
            vec![format!("All {} hold", plural(all, "rule"))]
        }
        Verdict::Holds => vec![format!("All {} hold in all {worlds}", plural(all, "rule"))],
        _ => vec![format!("Of {} in {worlds}, {} hold", plural(all, "rule"), grouped(count_of(Verdict::Holds)))],
    };
    for unmet in [Verdict::Violated, Verdict::Incomplete, Verdict::Vacuous] {
        if count_of(unmet) > 0 {
            let verb = if count_of(unmet) == 1 { "is" } else { "are" };
            parts.push(format!("{} {verb} {}", grouped(count_of(unmet)), unmet.word()));
        }
    }
    let mut sentence = format!("{}.", parts.join(", "));
    if let Some(reason) = &report.incomplete {
        let _ = write!(sentence, " The search is incomplete: {reason}.");
    } else if report.steps == 0 {
        sentence.push_str(" No command was executed.");
    }
    if !report.findings.is_empty() {
        let _ = write!(sentence, " The declaration permits {}.", plural(report.findings.len(), "hazard"));
    }
    sentence
}

/// The size of the exploration, its coverage, and the number of commands.
pub(super) fn figures(report: &Report) -> String {
    let coverage = &report.coverage;
    let share = |share: &Share| format!("{}<small> of {}</small>", share.reached, share.declared);
    let figures = [
        (if report.has_no_bound() { "Arrangements" } else { "Worlds" }, report.qualified(grouped(report.worlds))),
        ("Steps", report.qualified(grouped(report.steps))),
        ("Depth", report.depth.to_string()),
        (COMMANDS, grouped(report.commands)),
        ("Outcomes reached", share(&coverage.outcomes)),
        ("Moves reached", share(&coverage.moves)),
        ("States reached", share(&coverage.states)),
        ("Cells reached", share(&coverage.cells)),
    ];
    let mut out = String::from("<dl class=\"figures\">");
    for (name, value) in figures.into_iter().filter(|(name, _)| !report.has_no_bound() || *name != COMMANDS) {
        let _ = write!(out, "<div><dt>{name}</dt><dd>{value}</dd></div>");
    }
    out.push_str("</dl>\n");
    out
}

/// The subject and the method of the check, and the commands of its bound.
pub(super) fn method(report: &Report) -> String {
    let mut out = String::from("<dl class=\"how\">");
    let how = [
        ("Subject", text(report.subject.words())),
        ("Declared in", code(&report.path)),
        ("Engine", text(report.engine.word())),
        ("Method", prose(&report.method_with_assumptions())),
    ];
    for (name, value) in how {
        let _ = write!(out, "<div><dt>{name}</dt><dd>{value}</dd></div>");
    }
    out.push_str("</dl>\n");
    out.push_str(&factors(report));
    out
}

/// The number of values of each command's inputs, whose products are the commands to execute in every world.
fn factors(report: &Report) -> String {
    let system = &*report.declaration.system;
    let Some(bound) = system.bounds.iter().find(|bound| report.bound.is(bound.name.as_str())) else {
        return String::new();
    };
    let caption = "Commands within the bound, by the number of values of each input";
    let mut table = HtmlTable::new("stacked", caption, ["Command", "Values of each input", "Commands"]);
    for factors in interpret::factors(system, bound) {
        let commands = number(grouped(factors.count()));
        table.row(&code(system.command(factors.command).written.as_str()), [plain(product(&factors)), commands]);
    }
    table.finish()
}

/// `name 1 × generation 2`
fn product(factors: &CommandFactors) -> String {
    let each = factors.factors.iter().map(|factor| format!("{} <b>{}</b>", code(&factor.input), factor.values));
    each.collect::<Vec<_>>().join(" × ")
}
