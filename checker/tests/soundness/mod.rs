//! The assumptions of the reductions and of the static analysis, as `checker/SOUNDNESS.md` lists them.
//!
//! In `pairs.txt`, `«broken¦kept»` marks the one detail in which two declarations differ. A title begins with the
//! reduction that only the second allows, with the code of the error that refuses the first, or with `verdict` if the
//! rule `r` is violated only in the first.

mod classes;
mod keys;
mod scopes;

use crate::random::found;
use crate::unbounded::support::{checked, expanded, pairs, rule, shown};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use std::path::Path;

const PAIRS: &str = include_str!("pairs.txt");

/// Checks with every reduction. The result must be that of the search which assumes nothing, and that search must
/// find nothing that the static analysis promises to exclude.
fn reduced(declaration: &Declaration) -> Result<Report, String> {
    let options = Options { threads: Some(1), ..Options::default() };
    let walk = checked(declaration, &Options { engine: EngineChoice::Walk, ..options.clone() });
    let reduced = checked(declaration, &Options { symmetry: true, ..options });
    let is_broken = walk.rules.iter().any(|rule| {
        rule.verdict == Verdict::Violated && (rule.kind == Kind::Builtin || rule.detail.contains("cannot be evaluated"))
    });
    if is_broken || found(&reduced) != found(&walk) { Err(shown(&reduced) + &shown(&walk)) } else { Ok(reduced) }
}

/// Returns true if the checker treats a declaration as one that keeps the assumption.
fn is_kept(kind: &str, short: &str) -> Result<bool, String> {
    let declaration = match Declaration::parse("pair.life", &expanded(short), false) {
        Ok(declaration) => declaration,
        Err(refused) if refused.message.starts_with(&format!("error[{kind}]")) => return Ok(false),
        Err(refused) => return Err(refused.message),
    };
    let report = reduced(&declaration)?;
    Ok(match kind {
        "independent rows" => report.method.contains("each identity alone"),
        "symmetry" => report.orbits.is_some(),
        "classes" => report.orbits.is_some() && !report.method.contains("not all keys"),
        "step cache" => report.method.contains("reused"),
        "verdict" => rule(&report, "r").verdict == Verdict::Holds,
        _ => true,
    })
}

#[test]
fn each_assumption_is_made_only_where_it_is_true() {
    let mut failures = Vec::new();
    for (title, sides) in pairs(PAIRS) {
        let (kind, _) = title.split_once(": ").expect("a title begins with its kind");
        match sides.map(|side| is_kept(kind, &side)) {
            [Ok(false), Ok(true)] => {}
            other => failures.push(format!(
                "{title}:\n{}",
                other.map(|side| side.map_or_else(|text| text, |is| is.to_string())).join("\n")
            )),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

/// A row of the page has an assumption, places in the code as `` `file`: `function` ``, and pairs in italics.
#[test]
fn the_page_names_code_and_pairs_that_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let page = std::fs::read_to_string(root.join("checker/SOUNDNESS.md")).expect("the page exists");
    let own = pairs(PAIRS).map(|(title, _)| title.split_once(": ").expect("a title begins with its kind").1);
    let migrations = std::fs::read_to_string(root.join("checker/tests/migrations/pairs.txt")).expect("the file exists");
    let own: Vec<&str> = own.chain(pairs(&migrations).skip(1).map(|(title, _)| title)).collect();
    let unbounded: Vec<&str> = pairs(include_str!("../unbounded/pairs.txt"))
        .chain(pairs(include_str!("../unbounded/laws.txt")))
        .chain(pairs(include_str!("../progress/across_rows.txt")))
        .map(|(title, _)| title)
        .collect();
    let mut named = Vec::new();
    for row in page.lines().filter(|line| line.starts_with("| ") && line.contains(".rs`")) {
        let [_, code, tests] = row.trim_matches('|').split(" | ").collect::<Vec<_>>()[..] else { panic!("{row}") };
        for place in code.split("; ").chain(tests.split("; ").filter(|test| test.contains(".rs`"))) {
            let words: Vec<&str> = place.split('`').skip(1).step_by(2).collect();
            let folders = [
                "checker/engine/src",
                "spec/src",
                "spec/core/src",
                "checker",
                "checker/src",
                "checker/report/src",
                "checker/smt/src",
                "checker/trace/src",
                "checker/systems/src",
                "sql/schema/src",
                "sql",
            ];
            let text = folders.iter().find_map(|folder| std::fs::read_to_string(root.join(folder).join(words[0])).ok());
            let text = text.unwrap_or_else(|| panic!("no file {place}"));
            assert!(words[1..].iter().all(|name| text.contains(&format!("fn {name}"))), "no function {place}");
        }
        named.extend(tests.split('*').skip(1).step_by(2));
    }
    let is_pair = |title: &&str| own.contains(title) || unbounded.iter().any(|other| other.ends_with(title));
    assert_eq!(named.iter().find(|title| !is_pair(title)), None, "no such pair");
    assert_eq!(own.iter().find(|title| !named.contains(title)), None, "the page lacks this pair");
}
