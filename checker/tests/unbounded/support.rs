//! Helpers: short declarations, checks of them, and Z3.

use crate::engine::support::check_narrowly;
use selvedge_engine::__private::unbounded::UnboundedOptions;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{Extent, Report, RuleReport, Style, text};
use selvedge_report::verdict::Verdict;
use selvedge_tests::OptionalProgram;
use std::io::Write;
use std::process::Stdio;

/// Items with reservations, of which `List` accepts a negative stock.
pub(crate) const STOCK: &str = include_str!("stock.life");

/// Expands a short form to a declaration with the entity `E`. A line `fields ...` gives its fields. A line
/// `make(INPUTS) when GUARD => EFFECTS` is a command that creates a row, and `step(...)` one that changes it. Other
/// lines are items.
pub(crate) fn expanded(short: &str) -> String {
    let (mut fields, mut items) = ("", String::new());
    for (index, line) in short.lines().map(str::trim).enumerate() {
        if let Some(declared) = line.strip_prefix("fields ") {
            fields = declared;
        } else if let Some((kind @ ("make" | "step"), rest)) = line.split_once('(') {
            let (inputs, rest) = rest.split_once(')').expect("the inputs end");
            let (guard, effects) = rest.split_once(" => ").unwrap_or((rest, ""));
            let (other, create, idle) = match kind {
                "make" => ("present", "create, ", "idle when absent => keep;"),
                _ => ("absent", "", "idle otherwise => keep;"),
            };
            let (guard, rest) = if guard.is_empty() { (" otherwise", "") } else { (guard, idle) };
            let done = format!("done{guard} => {}", format!("{create}{effects}").trim_end_matches(", "));
            items += &format!(
                "command C{index}(id: Int, {inputs}) on E[id] {{ skipped when {other} => keep; {done}; {rest} }}\n"
            );
        } else {
            items += &format!("{line}\n");
        }
    }
    format!("context short {{\nentity E {{ key id: Int; {fields} states initial final Made; }}\n{items}}}\n")
}

/// Splits a file of pairs into titles, each with its two declarations in the short form. `«one¦other»` marks where
/// they differ.
pub(crate) fn pairs(text: &str) -> impl Iterator<Item = (&str, [String; 2])> {
    text.split("# ").filter_map(|pair| pair.split_once('\n')).map(|(title, both)| {
        (
            title,
            [0, 1].map(|side| both.split(['«', '»']).map(|part| part.split('¦').nth(side).unwrap_or(part)).collect()),
        )
    })
}

#[track_caller]
pub(crate) fn declared(text: &str) -> Declaration {
    Declaration::parse("test.life", text, false).unwrap_or_else(|refused| panic!("{}\n{text}", refused.message))
}

/// Options for a check without a bound that writes a certificate.
pub(crate) fn unbounded() -> Options {
    Options {
        unbounded: UnboundedOptions { enabled: true, certificate: true, ..UnboundedOptions::default() },
        ..Options::default()
    }
}

/// Prints a text if the thread panics, so that a panic within the engine shows which random declaration has caused it.
struct ShownOnPanic<'a>(&'a str);

impl Drop for ShownOnPanic<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("while checking:\n{}", self.0);
        }
    }
}

#[track_caller]
pub(crate) fn checked(declaration: &Declaration, options: &Options) -> Report {
    let _shown = ShownOnPanic(&declaration.text);
    check_narrowly(declaration, options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

pub(crate) fn shown(report: &Report) -> String {
    text(report.verdict, std::slice::from_ref(report), Style { colour: false, width: 400, verbose: true })
}

#[track_caller]
pub(crate) fn rule<'r>(report: &'r Report, name: &str) -> &'r RuleReport {
    report.rules.iter().find(|rule| rule.name == name).unwrap_or_else(|| panic!("no rule `{name}`:\n{}", shown(report)))
}

/// Returns true if the report says that a rule holds for every value and any number of rows.
pub(crate) fn is_proved(report: &Report, name: &str) -> bool {
    rule(report, name).verdict == Verdict::Holds
        && report.scope(name).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

pub(crate) fn certificate(report: &Report) -> &str {
    &report.unbounded.as_ref().expect("the check had no bound").certificate
}

pub(crate) fn invariants(report: &Report) -> &[String] {
    &report.unbounded.as_ref().expect("the check had no bound").invariants
}

/// Adds rules at the end of a declaration.
pub(crate) fn with_rules(text: &str, rules: &[String]) -> String {
    format!("{}\n{}\n}}", text.trim_end().strip_suffix('}').expect("the context ends"), rules.join("\n"))
}

/// Asks Z3 the questions of a certificate. Returns their number, or the first unexpected answer.
pub(crate) fn confirm(certificate: &str) -> Result<usize, String> {
    let mut z3 =
        OptionalProgram::Z3.command().arg("-in").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("Z3 runs");
    let mut input = z3.stdin.take().expect("a pipe");
    let output = std::thread::scope(|scope| {
        scope.spawn(move || input.write_all(certificate.as_bytes()).expect("Z3 reads"));
        z3.wait_with_output().expect("Z3 ends")
    });
    let output = String::from_utf8_lossy(&output.stdout);
    let lines: Vec<&str> = output.lines().collect();
    for pair in lines.chunks(2) {
        if !matches!(pair, [question, answer] if question.contains(&format!("expect {answer}:"))) {
            return Err(pair.join("\n"));
        }
    }
    assert_eq!(lines.len() / 2, certificate.matches("(check-sat)").count());
    Ok(lines.len() / 2)
}
