//! The cache of the search for related rows hides no seeded fault that the search without a cache finds.

use super::{MAX_WORLDS, checked, count, parsed, untimed};
use selvedge_checker::__private::mutants::{Mutant, mutants_of};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;
use selvedge_tests::generator::Construct;

/// Returns true if a check finds that a mutant differs from its declaration.
fn is_found(declaration: &Declaration, mutant: &Mutant, engine: EngineChoice) -> bool {
    let limits = Limits { worlds: Some(MAX_WORLDS), ..Limits::default() };
    let options = Options { engine, limits, threads: Some(1), ..Options::default() };
    let report = mutant.check(declaration, &options).unwrap_or_else(|refused| panic!("{}", refused.message));
    let is_declared = |name: &str| declaration.lowered.rules.iter().any(|rule| rule.name.text == name);
    let mut violated = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
    violated.any(|rule| !is_declared(&rule.name) && rule.name != "rows_come_back")
}

/// Checks every mutant of a declaration, and returns the number of those that differ from it.
fn assert_none_is_hidden(declaration: &Declaration) -> usize {
    let (found, missed): (Vec<_>, Vec<_>) = mutants_of(&declaration.system)
        .into_iter()
        .partition(|mutant| is_found(declaration, mutant, EngineChoice::Exact));
    let hidden = missed.iter().filter(|mutant| is_found(declaration, mutant, EngineChoice::Walk));
    let hidden: Vec<&str> = hidden.map(|mutant| mutant.id.as_str()).collect();
    assert!(hidden.is_empty(), "the cache hides {hidden:?} in\n{}", declaration.text);
    found.len()
}

#[test]
fn the_cache_hides_no_fault_of_the_examples() {
    for text in [include_str!("../engine/roll.life"), include_str!("../engine/two_phase.life")] {
        assert!(assert_none_is_hidden(&Declaration::parse("example.life", text, false).expect("it is valid")) > 50);
    }
}

/// A fault inside a quantifier can need particular contents of several rows at once.
#[test]
fn the_cache_hides_no_fault_in_a_condition_over_several_rows() {
    for condition in [
        "all x in Lamp: all y in Lamp: x.id != y.id || y in Off",
        "some x in Lamp: x in On && (all y in Lamp: y in On || y.id < x.id)",
        "count(x in Lamp: x in On && x.id != input.id) == 2",
    ] {
        let text = format!(
            "context example.lamps {{
                entity Lamp {{ key id: Int; states initial Off, final On; move light: Off -> On; }}
                command Press(id: Int) on Lamp[id] {{
                    hung when absent => create; lit when in Off => move light; stays otherwise => keep;
                }}
                command Ask(id: Int) on Lamp[id] {{
                    missing when absent => keep; yes when {condition} => keep; no otherwise => keep;
                }}
                bound three {{ Lamp: 3; }}
            }}"
        );
        assert!(assert_none_is_hidden(&Declaration::parse("lamps.life", &text, false).expect("it is valid")) > 10);
    }
}

#[test]
#[ignore = "slow: takes several seconds"]
fn the_cache_hides_no_fault_of_random_declarations() {
    let generator = untimed()
        .with(Construct::RelatedRows)
        .without(Construct::Reads, "it turns the cache off")
        .without(Construct::Messages, "the mutants of one such declaration take a minute");
    let sets: [&[Construct]; 3] = [&[Construct::References], &[Construct::Lists], &[Construct::Also]];

    let declarations = generator.declarations_with_each(&sets).map(|drawn| parsed(&drawn));
    let small =
        declarations.filter(|declaration| (20..150).contains(&checked(declaration, EngineChoice::Exact, 1).worlds));
    let found: usize = small.take((count() / 250).max(3)).map(|declaration| assert_none_is_hidden(&declaration)).sum();
    println!("{found} faults found");
    assert!(found > 0);
}
