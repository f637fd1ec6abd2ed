//! The report as a self-contained HTML page, without network access, scripts or other files.
//!
//! The page is also well-formed XML, so that tests can parse it.

mod cases;
mod coverage;
mod decisions;
mod illegal;
mod lifecycle;
mod markup;
mod path;
mod rules;
mod sequence;
mod stamp;
mod summary;
mod written;

pub use sequence::sequence_diagram;
pub use written::rule_condition;

use markup::text;
use selvedge_report::numbers::plural;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use std::fmt::Write as _;

const STYLE: &str = include_str!("style.css");

/// The style sheet that the report shares with the explorer.
pub const THEME: &str = include_str!("theme.css");

/// All reports as one page. The same reports give the same bytes.
#[must_use]
pub fn html(verdict: Verdict, reports: &[Report]) -> String {
    page(verdict, reports, "")
}

/// Like [`html`], with the date and the revision.
pub(super) fn stamped(verdict: Verdict, reports: &[Report]) -> String {
    page(verdict, reports, &format!("{} · ", stamp::stamp(reports)))
}

fn page(verdict: Verdict, reports: &[Report], stamp: &str) -> String {
    let names: Vec<&str> = reports.iter().map(|report| report.system.as_str()).collect();
    let subject = if names.len() > 2 { plural(names.len(), "check") } else { names.join(", ") };
    let mut out = head(&format!("{subject}: {}", verdict.word()), stamp);
    if reports.len() > 1 {
        summary::overview(&mut out, reports);
    }
    for (index, report) in reports.iter().enumerate() {
        system(&mut out, &format!("s{}", index + 1), report, reports.len() == 1);
    }
    out + END
}

/// A page with a title and a list of problems, in place of reports.
pub(super) fn notice(title: &str, problems: impl Iterator<Item = String>) -> String {
    let case = |problem: String| format!("<p class=\"case b-violated\">{}</p>\n", markup::prose(&problem));
    head(title, "") + &problems.map(case).collect::<String>() + END
}

/// The end of a page.
const END: &str = "</main>\n</body>\n</html>\n";

/// The page up to its main part.
fn head(title: &str, stamp: &str) -> String {
    let title = text(title);
    let mut out = String::from("<!DOCTYPE html>\n");
    let _ = writeln!(
        out,
        "<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n\
         <meta name=\"color-scheme\" content=\"light dark\"/>\n\
         <title>{title} (Selvedge)</title>\n<style>\n{THEME}{STYLE}</style>\n</head>\n<body>"
    );
    let _ = writeln!(
        out,
        "<header id=\"top\"><p class=\"brand\">Selvedge report</p><h1>{title}</h1>\
         <p class=\"lead\">{}Selvedge {}</p></header>",
        text(stamp),
        env!("CARGO_PKG_VERSION")
    );
    out + "<main>\n"
}

/// A collapsed section about one system.
struct Section {
    /// The end of its `id`.
    name: &'static str,
    title: &'static str,
    /// The text next to the title, which shows while the section is collapsed.
    note: String,
    body: String,
}

/// The verdict and the rules that do not hold, then everything else in collapsed sections.
fn system(out: &mut String, id: &str, report: &Report, is_alone: bool) {
    let policy = report.subject.policy().map_or_else(String::new, |policy| format!(", policy {}", policy.word));
    let title = text(&format!("{}, {}{policy}", report.system, report.bound_text(str::to_owned)));
    let _ = writeln!(out, "<section class=\"system\" id=\"{id}\">\n<h2>{title}</h2>");
    summary::banner(out, report);

    let failures = cases::failures(report);
    if !failures.is_empty() {
        let _ =
            writeln!(out, "<section id=\"{id}-counterexamples\"><h3>Rules that do not hold</h3>\n{failures}</section>");
    }
    out.push_str(&summary::figures(report));

    let has_few_entities = report.declaration.system.entities.len() <= 2;
    for Section { name, title, note, body } in sections(id, report) {
        if body.is_empty() {
            continue;
        }
        let open = if name == "lifecycle" && is_alone && has_few_entities { " open=\"\"" } else { "" };
        let _ = writeln!(
            out,
            "<details class=\"part\" id=\"{id}-{name}\"{open}><summary><h3>{title}</h3> \
             <span class=\"count\">{}</span></summary>\n{body}</details>",
            text(&note)
        );
    }

    out.push_str("<p class=\"top\"><a href=\"#top\">Back to the top</a></p>\n</section>\n");
}

fn sections(id: &str, report: &Report) -> [Section; 8] {
    let system = &*report.declaration.system;
    let cells = &report.coverage.cells;
    let entities: Vec<&str> = system.entities.iter().map(|entity| entity.name.as_str()).collect();
    let holding = report.claims().filter(|rule| rule.verdict == Verdict::Holds).count();
    let reached = format!("{} of {} cells", cells.reached, cells.declared);

    let section = |name, title, note, body| Section { name, title, note, body };
    [
        section("lifecycle", "Lifecycle", entities.join(", "), lifecycle::diagrams(id, report)),
        section("hazards", "Hazards", format!("{} permitted", report.findings.len()), cases::hazards(report)),
        section("rules", "Rules", format!("{holding} of {} hold", report.claims().count()), rules::table(report)),
        section("coverage", "Coverage", reached, coverage::heat_maps(report)),
        section("sizes", "Method and bound", report.subject.to_string(), summary::method(report)),
        section("decisions", "Decision tables", plural(system.commands.len(), "command"), decisions::tables(report)),
        section("illegal", "Illegal pairs", String::new(), illegal::matrices(report)),
        section("facts", "Facts in each state", String::new(), decisions::facts(report)),
    ]
}
