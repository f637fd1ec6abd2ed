//! Random declarations: all engines find the same.
//!
//! A seed determines each declaration, and a failing test names the seed, which reproduces the difference.

mod cached;
mod cells;
mod commands;
mod compiled;
mod logs;
mod pairs;
mod planted;
pub(crate) mod programs;
mod queried;
mod records;
mod rust;
mod typed;

use crate::engine::support::check_narrowly;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::scaled;
use std::collections::BTreeMap;

/// Declarations with more worlds take long and find no other faults than small ones.
const MAX_WORLDS: usize = 250;

/// The number of declarations of each kind.
pub(crate) fn count() -> usize {
    scaled(64)
}

/// A drawn declaration as the checker takes it.
pub(crate) fn parsed(drawn: &Drawn) -> Declaration {
    Declaration::parse("random.life", &drawn.text, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// The declarations that the three engines search.
pub(crate) fn untimed() -> Generator {
    Generator::all().without(Construct::Time, "zones decide it, whichever engine is asked for; see `time::random`")
}

/// The parts of a report that do not depend on the engine and its speed.
pub(crate) fn found(report: &Report) -> Vec<String> {
    let sizes = format!(
        "{:?} {} {} {} {:?} {:?}",
        report.verdict, report.worlds, report.steps, report.depth, report.coverage, report.not_applicable
    );
    let rules = report.rules.iter().map(|rule| {
        let steps = rule.path.as_deref().map(<[_]>::len);
        format!("{} {:?} {} {steps:?}", rule.name, rule.verdict, rule.worlds_exercised)
    });
    let findings = report.findings.iter().map(|finding| format!("{} {}", finding.name, finding.path.len()));
    std::iter::once(sizes).chain(rules).chain(findings).collect()
}

fn checked(declaration: &Declaration, engine: EngineChoice, threads: usize) -> Report {
    let limits = Limits { worlds: Some(MAX_WORLDS), ..Limits::default() };
    let options = Options { engine, limits, threads: Some(threads), ..Options::default() };
    check_narrowly(declaration, &options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Checks declarations with every engine, until this number of them was small enough.
fn compare(count: usize, declarations: impl Iterator<Item = Drawn>) {
    let mut verdicts: BTreeMap<Verdict, usize> = BTreeMap::new();
    let mut compared = 0;

    for drawn in declarations.take(count * 3) {
        let declaration = parsed(&drawn);
        let exact = checked(&declaration, EngineChoice::Exact, 1);
        // The walk to the limit costs most and tells least.
        let is_large = exact.incomplete.is_some() || exact.worlds > MAX_WORLDS;
        if is_large && drawn.seed % 4 != 0 {
            continue;
        }
        let walk = checked(&declaration, EngineChoice::Walk, 1);

        // The cached search takes the same steps in the same order, so it agrees even in paths and under a limit.
        if declaration.lowered.relates_rows() && !drawn.has(Construct::Reads) && !drawn.has(Construct::Until) {
            assert!(exact.method.contains("reused"), "the cache is not used for {drawn}");
            let whole = |report: &Report| (found(report), format!("{:?}", report.rules));
            assert_eq!(whole(&exact), whole(&walk), "{drawn}");
        }
        if walk.incomplete.is_some() {
            continue;
        }

        assert_eq!(found(&exact), found(&walk), "{drawn}");
        for (engine, threads) in [(EngineChoice::Stateright, 1), (EngineChoice::Exact, 2)] {
            assert_eq!(found(&checked(&declaration, engine, threads)), found(&walk), "{engine:?}, {drawn}");
        }

        for rule in walk.rules.iter().filter(|rule| rule.kind != Kind::Builtin) {
            *verdicts.entry(rule.verdict).or_default() += 1;
        }
        compared += 1;
        if compared == count {
            break;
        }
    }

    println!("engines: {compared} declarations, {verdicts:?}");
    assert_eq!(compared, count, "too many declarations are too large");
    assert!(verdicts[&Verdict::Holds] > count && verdicts[&Verdict::Violated] > count, "{verdicts:?}");
}

#[test]
fn engines_agree_on_any_declarations() {
    compare(count(), untimed().declarations());
}

#[test]
fn engines_agree_on_declarations_whose_rows_are_independent() {
    let generator = untimed()
        .without(Construct::RelatedRows, "the search of single rows is the subject")
        .without(Construct::Messages, "they relate rows");
    compare(count(), generator.declarations());
}

#[test]
fn engines_agree_on_declarations_whose_rows_are_related() {
    use Construct::{AdvancedLiveness, Also, FirstRows, Lists, RecordKeys, References};

    let sets: [&[Construct]; 4] = [&[References, AdvancedLiveness], &[Also, Lists], &[FirstRows], &[RecordKeys]];
    compare(count(), untimed().with(Construct::RelatedRows).declarations_with_each(&sets));
}

#[test]
fn engines_agree_on_the_constructs_that_are_translated() {
    use Construct::{ConditionalAlso, EveryStep, Impossible, Until};

    let sets: [&[Construct]; 4] = [&[ConditionalAlso], &[Impossible], &[EveryStep], &[Until]];
    compare(count() / 2, untimed().declarations_with_each(&sets));
}
