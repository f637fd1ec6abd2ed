//! Symmetry reduction finds the same as the search without it.

use super::support::{
    DOOR, LOOM_AGENT, changed, declared, door_with, interpreted, loom_agent, rule as rule_of, within,
};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;

/// Rules over several doors: they hold, are violated at different depths, are reached, or are vacuous.
const RULES: &[&str] = &[
    "",
    "always r: all one in Door: all other in Door: one.number == other.number || one in Bricked implies one.width < 3;",
    "never r: some one in Door: some other in Door: one.number != other.number && one in Bricked && other in Open;",
    "reach r: some one in Door: some other in Door: one.number != other.number && one in Open && other in Open;",
    "never r: some one in Door: some other in Door: one.width == 2 && other.width == 1 && other in Bricked;",
    "always r: all one in Door: all other in Door: one.width > 2 implies other in Shut;",
];

/// The parts of a report that do not depend on the search.
fn comparable(report: &Report) -> String {
    let Report { verdict, incomplete, worlds, steps, depth, coverage, rules, findings, .. } = report;
    format!("{verdict:?} {incomplete:?} {worlds} {steps} {depth} {coverage:?} {rules:#?} {findings:?}")
}

fn both(declaration: &Declaration, bound: &str) -> [Report; 2] {
    let full = Options { no_symmetry: true, ..within(bound, EngineChoice::Exact) };
    [interpreted(declaration, &Options { symmetry: true, ..full.clone() }), interpreted(declaration, &full)]
}

/// The number of multisets with one world for each identity.
fn orbits(worlds: u128, identities: u128) -> u128 {
    (0..identities).fold(1, |product, index| product * (worlds + index) / (index + 1))
}

#[test]
fn symmetry_reduction_does_not_change_results() {
    for rules in RULES {
        for doors in 2..=4 {
            let text = door_with(rules).text.replace("bound two { Door: 2;", &format!("bound two {{ Door: {doors};"));
            let [orbits_report, full] = both(&declared(&text), "two");
            assert_eq!(comparable(&orbits_report), comparable(&full), "{rules}, {doors} doors");
            assert_eq!(orbits_report.orbits.map(u128::from), Some(orbits(9, doors)), "{}", orbits_report.method);
            assert_eq!((full.orbits, full.worlds as u128), (None, 9u128.pow(u32::try_from(doors).expect("few"))));
        }
    }
}

#[test]
fn orbits_of_loom_agents_are_counted() {
    for names in 2..=3 {
        let text =
            changed(LOOM_AGENT, "bound t {\n            LoomAgent: 2;", &format!("bound t {{ LoomAgent: {names};"));
        let [few, full] = both(&loom_agent(&text), "t");
        assert_eq!(comparable(&few), comparable(&full));
        assert_eq!(few.orbits.map(u128::from), Some(orbits(47, names)));
    }
}

/// The combinations are too many to visit, and a rule relates rows. Symmetry reduction, which nobody asked for,
/// checks it on few representatives.
#[test]
fn more_than_a_million_million_worlds_are_checked() {
    let rule = "never r: count(door in Door: door in Bricked) > 12 && count(door in Door: door in Open) > 0;
        reach all_bricked: count(door in Door: door in Bricked) == 13;";
    let text = door_with(rule).text.replace("bound two { Door: 2;", "bound two { Door: 13;");
    let options = within("two", EngineChoice::Exact);
    let report = interpreted(&declared(&text), &options);
    assert_eq!((report.verdict, &report.incomplete), (Verdict::Holds, &None), "{:#?}", report.rules);
    assert_eq!(report.worlds as u128, 9u128.pow(13), "2.5 million million");
    assert_eq!(report.steps, 9u128.pow(13) * report.commands as u128);
    assert_eq!(report.orbits.map(u128::from), Some(orbits(9, 13)));
    assert_eq!(rule_of(&report, "all_bricked").path.as_deref().map(<[_]>::len), Some(13 * 2));
    // Without symmetry reduction they do not fit into memory, so the check is incomplete.
    let full = interpreted(&declared(&text), &Options { no_symmetry: true, ..options });
    assert_eq!((full.verdict, full.orbits), (Verdict::Incomplete, None));
}

/// If a rule compares keys by order, or names one of them, the identities are not interchangeable, and the search
/// visits all combinations.
#[test]
fn rules_that_distinguish_keys_disable_symmetry() {
    for rules in [
        "never r: some one in Door: some other in Door: one.number < other.number && one in Bricked && other in Open;",
        "never r: some one in Door: some other in Door: one.number == 2 && one in Bricked && other in Open;",
        "never r: some one in Door: some other in Door: one.number == other.width && one in Bricked && other in Open;",
        // Such a condition can occur in any part of a rule.
        "never r: some one in Door: some other in Door: !(one.number < 2) && one in Bricked && other in Open;",
        "always r: all one in Door: all other in Door: one.number == 2 implies one.width < 2 || other in Shut;",
        "always r: all one in Door: all other in Door: one.width == 2 && other in Open implies one.number < 2;",
        "never r: count(door in Door: door.number == 2 && door in Bricked) > count(door in Door: door in Open);",
        "never r: count(door in Door: door in Open) < count(door in Door: door.number == 2 && door in Bricked);",
        "never r: sum(door.number for door in Door: door in Bricked) == 2;",
        "never r: 1 < sum(door.width for door in Door: door.number == 2);",
        "always r: unique(door.width for door in Door: door.number > 0);",
    ] {
        let [asked, full] = both(&door_with(rules), "two");
        assert_eq!((asked.orbits, comparable(&asked)), (None, comparable(&full)), "{rules}");
    }
    // A rule about single rows may use the key in any way.
    for rules in [
        "never r: some one in Door: 2 > one.number && one in Bricked;",
        "never r: !(some one in Door: one.number == 1 && one in Bricked);",
        "always r: all one in Door: one.number == 2 implies one.width < 2;",
    ] {
        let [asked, full] = both(&door_with(rules), "two");
        assert_eq!(comparable(&asked), comparable(&full), "{rules}");
    }
    let one = both(&declared(DOOR), "one");
    assert_eq!(one[0].orbits, None, "one door has no other to stand for");
}
