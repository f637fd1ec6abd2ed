//! Random declarations: all engines find the same.
//!
//! A seed determines each declaration, and a failing test names the seed, which reproduces the difference.
//! `SELVEDGE_DECLARATIONS=10000` sets the number of declarations of each kind. `benches/long.sh` uses it, and its
//! result is committed.

mod cached;
mod commands;
mod compiled;
pub(crate) mod draw;
mod keyed;
pub(crate) mod linked;
mod listed;
mod logs;
mod planted;
pub(crate) mod programs;
mod queried;
mod typed;

use draw::Draw;
use selvedge_checker::check::{EngineChoice, Options, check_interpreted};
use selvedge_checker::declaration::Declaration;
use selvedge_checker::explore::Limits;
use selvedge_checker::report::Report;
use selvedge_checker::verdict::Verdict;
use selvedge_tests::asked_or;
use std::collections::BTreeMap;

/// Declarations with more worlds take long and find no other faults than small ones.
const MOST_WORLDS: usize = 400;

/// The number of declarations of each kind.
pub(crate) fn count() -> usize {
    asked_or("SELVEDGE_DECLARATIONS", 64)
}

/// The declaration with this seed, if it is valid.
pub(crate) fn sound(number: u64, draw: fn(&mut Draw) -> String) -> Option<(String, Declaration)> {
    let text = draw(&mut Draw::of(number));
    let declaration = Declaration::parse("random.life", &text, false).ok()?;
    Some((text, declaration))
}

/// The parts of a report that do not depend on the engine and its speed.
pub(crate) fn found(report: &Report) -> Vec<String> {
    let sizes = format!(
        "{:?} {} {} {} {:?} {:?}",
        report.verdict, report.worlds, report.steps, report.depth, report.coverage, report.not_applicable
    );
    let rules = report.rules.iter().map(|rule| {
        let steps = rule.path.as_ref().map(Vec::len);
        format!("{} {:?} {} {steps:?}", rule.name, rule.verdict, rule.worlds_exercised)
    });
    let findings = report.findings.iter().map(|finding| format!("{} {}", finding.name, finding.path.len()));
    std::iter::once(sizes).chain(rules).chain(findings).collect()
}

fn checked(declaration: &Declaration, engine: EngineChoice, threads: usize) -> Report {
    let limits = Limits { worlds: Some(MOST_WORLDS), ..Limits::default() };
    let options = Options { engine, limits, threads: Some(threads), ..Options::default() };
    check_interpreted(declaration, &options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Checks this number of valid declarations with every engine. Returns how often each verdict occurred.
fn compare(count: usize, draw: fn(&mut Draw) -> String) -> BTreeMap<Verdict, usize> {
    let mut verdicts = BTreeMap::new();
    let mut numbers = 0..;
    while verdicts.values().sum::<usize>() < count {
        let number = numbers.next().expect("there are enough numbers");
        assert!(number < count as u64 * 60, "too many declarations are refused or too large");
        let Some((text, declaration)) = sound(number, draw) else { continue };
        let walk = checked(&declaration, EngineChoice::Walk, 1);
        // The cached search takes the same steps in the same order, so it agrees even in paths and under a limit.
        if declaration.system.relates_rows() {
            let cached = checked(&declaration, EngineChoice::Exact, 1);
            assert!(cached.method.contains("reused"), "declaration {number} does not use the cache:\n{text}");
            let whole = |report: &Report| (found(report), format!("{:?}", report.rules));
            assert_eq!(whole(&cached), whole(&walk), "declaration {number}:\n{text}");
        }
        if walk.incomplete.is_some() {
            continue;
        }
        for (engine, threads) in [(EngineChoice::Stateright, 1), (EngineChoice::Exact, 1), (EngineChoice::Exact, 2)] {
            let other = checked(&declaration, engine, threads);
            assert_eq!(found(&other), found(&walk), "declaration {number}, {engine:?} against the walk:\n{text}");
        }
        *verdicts.entry(walk.verdict).or_default() += 1;
    }
    verdicts
}

#[test]
fn engines_agree_on_declarations_whose_rows_are_independent() {
    let verdicts = compare(count(), Draw::independent);
    assert!(verdicts.len() >= 3, "declarations of all kinds are drawn: {verdicts:?}");
}

#[test]
fn engines_agree_on_declarations_whose_rows_are_related() {
    let verdicts = compare(count(), Draw::related);
    assert!(verdicts.len() >= 2, "declarations of all kinds are drawn: {verdicts:?}");
}

#[test]
fn engines_agree_on_declarations_with_references_and_rules_over_runs() {
    let verdicts = compare(count(), Draw::linked);
    assert!(verdicts.len() >= 2, "declarations of all kinds are drawn: {verdicts:?}");
}

#[test]
fn engines_agree_on_declarations_with_lists_and_several_events() {
    let verdicts = compare(count(), Draw::listed);
    assert!(verdicts.len() >= 2, "declarations of all kinds are drawn: {verdicts:?}");
}

/// All kinds of declarations. Tests draw equally many of each.
pub(crate) const KINDS: [fn(&mut Draw) -> String; 5] =
    [Draw::independent, Draw::related, Draw::started, Draw::linked, Draw::listed];

/// Rare constructs would hardly be tested.
#[test]
fn each_construct_occurs_in_one_declaration_of_twenty() {
    let valid = |kind| (0..).filter_map(move |number| sound(number, kind)).map(|(text, _)| text).take(150);
    let texts: Vec<String> = KINDS.into_iter().flat_map(valid).collect();
    let arithmetic = [" + ", " - ", " * ", " / ", " % ", "min(", "max(", "Int(self.level)", "Level(min("];
    let rows = [" marked when ", " when absent => keep;", "start {", "[1] in", "resettable", "also Lamp["];
    let types = ["spot: Spot", "List<Int>", "Json {", "key mark: Mark", "Set<", "group ", "self.owner "];
    let lists = [
        ".n in self.items",
        "len(",
        "(all e in",
        "(some e in",
        "(first ",
        "sum(e for",
        "append(",
        "insert(",
        "remove(",
    ];
    let others = ["emit Changed, emit", "emit Changed }", " forever", "(x in Lit leads to", " || Go", " on any row"];
    for construct in [&arithmetic[..], &rows, &types, &lists, &others].concat() {
        let count = texts.iter().filter(|text| text.contains(construct)).count();
        assert!(count * 20 >= texts.len(), "{construct} occurs in {count} of {} declarations", texts.len());
    }
}

#[test]
fn engines_agree_on_declarations_that_start_with_rows() {
    let verdicts = compare(count(), Draw::started);
    assert!(verdicts.len() >= 2, "declarations of all kinds are drawn: {verdicts:?}");
}
