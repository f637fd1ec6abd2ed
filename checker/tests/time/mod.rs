//! Declarations with time, which the checker decides with zones.

mod brute_force;
mod designs;
mod hidden_bounds;
mod in_flight;
mod last_millisecond;
mod limits;
mod logs;
pub(crate) mod paths;
mod proofs;
pub(crate) mod random;
mod symmetry;
mod tools;
mod without_clocks;

use crate::unbounded::support::{checked, shown};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{Report, RuleReport};
use std::fmt::Display;

/// Reads a file of `examples/time`.
fn example(name: &str) -> String {
    let path = format!("{}/../examples/time/{name}.life", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("the example exists")
}

/// Returns a text in which a part that occurs in it is replaced.
pub(crate) fn edited(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "no `{from}` in {text}");
    text.replace(from, to)
}

fn parsed(text: &str) -> Declaration {
    Declaration::parse("timed.life", text, false).unwrap_or_else(|error| panic!("{}", error.message))
}

fn report(text: &str) -> Report {
    checked(&parsed(text), &Options::default())
}

/// Checks with the engine `walk`, which takes no shortcut. `None` if that is incomplete after a few worlds.
fn plain_zones(declaration: &Declaration) -> Option<Report> {
    let limits = Limits { worlds: Some(200), ..Limits::default() };
    let report = checked(declaration, &Options { engine: EngineChoice::Walk, limits, ..Options::default() });
    if report.incomplete.is_none() { Some(report) } else { None }
}

/// Asserts that the rules which two reports share have the same verdicts, and equally short counterexamples.
#[track_caller]
fn assert_same_verdicts(expected: &Report, found: &Report, declaration: &dyn Display) {
    let answer = |rule: &RuleReport| {
        let path = rule.path.as_ref().filter(|_| matches!(rule.kind, Kind::Always | Kind::Never));
        (rule.verdict, path.map(|path| path.iter().filter(|step| step.passes_ms.is_none()).count()))
    };

    for rule in &found.rules {
        let Some(other) = expected.rules.iter().find(|other| other.name == rule.name) else { continue };
        assert_eq!(answer(rule), answer(other), "{}: {declaration}\n{}\n{}", rule.name, shown(found), shown(expected));
    }
}
