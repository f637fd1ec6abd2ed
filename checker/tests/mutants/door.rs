//! The mutants of a door, whose declaration has a view with a filter, and the effect of disabled rules.

use crate::mutants::{assert_killed, survey, those};
use selvedge_checker::__private::mutants::{MutantResult, json, run, text};
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Exit;
use std::collections::BTreeSet;

const DOOR: &str = include_str!("../engine/door.life");

fn door() -> Declaration {
    Declaration::parse("door.life", DOOR, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

#[test]
fn threads_do_not_show() {
    let (one, two) = (survey(&door(), "two", &[], 1), survey(&door(), "two", &[], 2));
    assert_eq!(one, two);
    assert_eq!(text(&one, true), text(&survey(&door(), "two", &[], 2), true));
    assert_eq!(json(&one), json(&two));
}

#[test]
fn a_bound_with_two_identities_is_not_widened() {
    let survey = survey(&door(), "two", &[], 2);
    assert_eq!(survey.bounds, ["two"]);
    assert_eq!((survey.cases.len(), survey.exit()), (196, Exit::Holds));
    assert_killed(&survey, "others-written:Push.opened", "others_untouched", 3, "two");
}

#[test]
fn the_columns_and_the_filter_of_a_view_are_mutated() {
    let survey = survey(&door(), "one", &[], 2);
    assert_killed(&survey, "view-column:Doors.width/number", "read_your_writes", 1, "one");
    assert_killed(&survey, "view-filter:Walls/all", "eventual_views_converge", 1, "one");
    // Every door has a width of at least one, and only bricked doors are walls.
    let equal = those(&survey, |fate| matches!(fate, MutantResult::Equivalent(_)));
    let views: Vec<_> = equal.into_iter().filter(|id| id.starts_with("view")).collect();
    let expected = [
        "view-hides-state:Walls/Shut",
        "view-hides-state:Walls/Open",
        "view-filter:Walls/guard-part-dropped/part-1",
        "view-filter:Walls/constant-changed/0",
    ];
    assert_eq!(views, expected);
}

#[test]
fn a_blind_checker_lets_faults_survive() {
    let survey = survey(&door(), "one", &["errors_as_declared"], 2);
    let survivors = those(&survey, |fate| matches!(fate, MutantResult::Survived { .. }));
    let kinds: BTreeSet<_> = survivors.iter().filter_map(|id| id.split(':').next()).collect();
    let expected = ["error-exchanged", "error-source", "error-to-success", "success-to-error"];
    assert!(kinds.iter().all(|kind| expected.contains(kind)), "{kinds:?}");
    assert!(survivors.contains(&"error-source:BrickUp.unknown/number=-7"), "{survivors:?}");
    assert_eq!(survey.exit(), Exit::Violated);
    let printed = text(&survey, false);
    assert!(printed.contains("and no rule is violated"), "{printed}");
    assert!(printed.ends_with(&format!(", {} survived\n", survivors.len())), "{printed}");
}

#[test]
fn other_rules_replace_a_disabled_one_where_possible() {
    // Without the rule about events, the changed row without an event shows the fault.
    let survey = survey(&door(), "one", &["events_as_declared"], 2);
    assert_killed(&survey, "event-dropped:Hang.hung", "events_rebuild_rows", 1, "one");
}

#[test]
fn a_declaration_that_breaks_its_own_rules_kills_nothing() {
    let broken = DOOR.replace("// More rules come here.", "never hung: some door in Door: door in {Shut};");
    let broken =
        Declaration::parse("door.life", &broken, false).unwrap_or_else(|refused| panic!("{}", refused.message));
    let refused = run(&broken, Some("one"), &BTreeSet::new(), 1).expect_err("it must not be tried");
    assert_eq!(refused.exit, Exit::Violated);
}

#[test]
fn a_derived_bound_that_breaks_a_rule_is_left_out() {
    let rule = "always narrow: all door in Door: door.number <= 1;";
    let narrow = DOOR.replace("// More rules come here.", rule).replace("Door: 1;", "Door: {1};");
    let narrow =
        Declaration::parse("door.life", &narrow, false).unwrap_or_else(|refused| panic!("{}", refused.message));
    let survey = survey(&narrow, "one", &[], 2);
    assert_eq!((survey.bounds, survey.left_out), (vec!["one".to_owned()], vec!["one, widened".to_owned()]));
}

#[test]
fn undecided_mutants_and_unknown_names_are_reported() {
    let mut survey = survey(&door(), "one", &[], 2);
    let (decided, all) = (text(&survey, false), survey.cases.len());
    assert!(decided.contains(&format!("\n{all} mutants: ")) && !decided.contains("undecided"), "{decided}");
    // An undecided mutant is neither killed nor equivalent, and counts as a survivor.
    survey.cases.retain(|case| case.id == "view-late:Doors");
    survey.cases[0].fate = MutantResult::Undecided { bound: "one".to_owned() };
    let undecided = text(&survey, false);
    for words in [
        "\nundecided\n  view-late:Doors\n    `one` has too many worlds to compare, or leaves out commands\n",
        "\n1 mutant: 0 killed, 0 proved equivalent, 1 undecided, 0 survived",
    ] {
        assert!(undecided.contains(words), "{words:?} is not in {undecided}");
    }
    let row = undecided.lines().find(|line| line.starts_with("  view-late")).expect("its row");
    assert_eq!(row.split_whitespace().skip(1).take(4).collect::<Vec<_>>(), ["1", "0", "0", "0"]);
    survey.cases.clear();
    assert_eq!(survey.exit(), Exit::Vacuous);
    assert!(text(&survey, false).ends_with("\nno mutants: there is nothing to change\n"));
}
