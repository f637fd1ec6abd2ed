//! Compares every format with committed files, for a small report of each verdict. `SELVEDGE_BLESS=1` updates the
//! files.

use crate::reports::examples;
use selvedge_render::Format;
use selvedge_report::report::{Report, Style};
use selvedge_report::verdict::Verdict;
use std::path::Path;

const WIDE: Style = Style { colour: false, width: 100, verbose: false };

/// At least one report of each verdict, with fixed values for times and memory.
fn reports() -> Vec<Report> {
    let examples =
        [examples::holds(), examples::violated(), examples::vacuous(), examples::incomplete(), examples::runs()];
    examples.map(|report| Report { seconds: 0.25, peak_bytes: 3 << 20, ..report }).into()
}

#[track_caller]
fn golden(name: &str, found: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/reports/golden").join(name);
    selvedge_tests::assert_expected(path, found);
}

#[track_caller]
fn rendered(format: Format, style: Style, name: &str) {
    golden(name, &format.render(Verdict::Violated, &reports(), style));
}

#[test]
fn text() {
    rendered(Format::Text, WIDE, "report.txt");
    rendered(Format::Text, Style { width: 44, verbose: true, ..WIDE }, "narrow.txt");
    rendered(Format::Text, Style { colour: true, ..WIDE }, "coloured.txt");
}

#[test]
fn for_other_programs() {
    rendered(Format::Json, WIDE, "report.json");
    rendered(Format::Junit, WIDE, "report.xml");
    rendered(Format::Sarif, WIDE, "report.sarif");
    rendered(Format::Github, WIDE, "annotations.txt");
    rendered(Format::Markdown, WIDE, "report.md");
}

/// The page without its style sheet, a line for each element.
#[test]
fn page() {
    let page = selvedge_render::html(Verdict::Violated, &reports());
    let (before, rest) = page.split_once("<style>").expect("a style sheet");
    let (_, after) = rest.split_once("</style>").expect("its end");
    golden("page.txt", &format!("{before}{after}").replace("><", ">\n<"));
}
