//! The mutants of systems with related rows.

use crate::mutants::{assert_killed, survey, those};
use selvedge_checker::__private::mutants::{MutantResult, Survey, mutants_of};
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Exit;
use std::collections::BTreeMap;

const HALL: &str = include_str!("../engine/hall.life");

fn declared(text: &str) -> Declaration {
    Declaration::parse("rows.life", text, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

fn surveyed(text: &str, bound: &str) -> Survey {
    survey(&declared(text), bound, &[], 2)
}

#[test]
fn changes_of_other_rows_are_dropped_and_misplaced() {
    let survey = surveyed(include_str!("../engine/roll.life"), "two");
    assert_eq!(
        survey.exit(),
        Exit::Holds,
        "{:?}",
        those(&survey, |fate| matches!(fate, MutantResult::Survived { .. }))
    );
    assert_killed(&survey, "also-dropped:Switch.switched/Operation", "effects_as_declared", 2, "two");
    assert_killed(&survey, "also-dropped:Switch.switched/Version", "effects_as_declared", 4, "two");
    assert_killed(&survey, "also-misplaced:Switch.switched/Operation/input.version", "effects_as_declared", 2, "two");
}

/// A mutant gives another row a different move only if that starts in the same state, and addresses a different row
/// only if the command has another input of that type.
#[test]
fn changes_of_related_rows_are_mutated_where_possible() {
    let of = |declaration: &Declaration, kind: &str, place: &str| -> Vec<String> {
        let ids = mutants_of(&declaration.system).into_iter().map(|mutant| mutant.id);
        ids.filter(|id| id.starts_with(kind) && id.contains(place)).collect()
    };
    let checkout = include_str!("../../../tests/src/systems/checkout.rs");
    let checkout = Declaration::parse("checkout.rs", checkout, false).unwrap_or_else(|no| panic!("{}", no.message));
    assert_eq!(of(&checkout, "move-exchanged", ".captured/Order/"), ["move-exchanged:Capture.captured/Order/cancel"]);
    assert_eq!(of(&checkout, "move-exchanged", ".closed/Payment/"), ["move-exchanged:Close.closed/Payment/capture"]);
    let roll = declared(include_str!("../engine/roll.life"));
    let misplaced = of(&roll, "also-misplaced", "/Operation/");
    assert_eq!(misplaced, ["also-misplaced:Switch.switched/Operation/input.version"]);
}

#[test]
fn quantifiers_in_guards_are_exchanged() {
    let survey = surveyed(include_str!("../engine/two_phase.life"), "three");
    assert_eq!(
        survey.exit(),
        Exit::Holds,
        "{:?}",
        those(&survey, |fate| matches!(fate, MutantResult::Survived { .. }))
    );
    assert_killed(&survey, "quantifier-exchanged:Commit.committed", "one_outcome", 7, "three");
}

/// Each part of a guard of any form is mutated in place. A misplaced change would be equivalent or an invalid guard.
#[test]
#[ignore = "slow: explores large systems"]
fn guards_of_every_form_are_mutated_in_every_part() {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for mutant in mutants_of(&declared(HALL).system) {
        let kind = mutant.id.split(':').next().expect("a kind").to_owned();
        *counts.entry(KINDS.iter().find(|(name, _)| *name == kind).map_or("others", |(name, _)| name)).or_default() +=
            1;
    }
    let expected: BTreeMap<&str, usize> = KINDS.into_iter().chain([("others", 231)]).collect();
    assert_eq!(counts, expected);

    let survey = surveyed(HALL, "small");
    assert_eq!(
        survey.exit(),
        Exit::Holds,
        "{:?}",
        those(&survey, |fate| matches!(fate, MutantResult::Survived { .. }))
    );
    assert_eq!(survey.count(|fate| matches!(fate, MutantResult::Killed { .. })), 355);
}

/// The kinds of changes to the hall's guards, and their numbers.
const KINDS: [(&str, usize); 8] = [
    ("comparison-changed", 47),
    ("connective-exchanged", 12),
    ("constant-changed", 6),
    ("guard-negated", 14),
    ("guard-part-dropped", 32),
    ("quantifier-exchanged", 2),
    ("state-set-changed", 24),
    ("test-reversed", 12),
];
