//! Proofs about rows that commands name by built keys, and about the values that they take from them.

use super::support::{checked, declared, shown, unbounded};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
use selvedge_tests::systems::expenses::SOURCE;
use selvedge_tests::systems::forum;

fn without_bound(text: &str) -> Report {
    let (before, rest) = text.split_once("bound small").expect("a bound");
    let rules = &rest[rest.find("never").expect("a rule")..];
    checked(&declared(&format!("{before}{rules}")), &unbounded())
}

fn violated(report: &Report) -> Vec<&str> {
    report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated).map(|rule| rule.name.as_str()).collect()
}

#[test]
fn the_rules_of_the_expenses_are_proved() {
    need!(Z3);
    let report = without_bound(SOURCE);
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
}

#[test]
fn a_wrong_part_of_a_key_or_a_wrong_condition_is_refuted() {
    need!(Z3);
    for (right, wrong, rule) in [
        (
            "owner = PersonId { tenant, name = input.user }",
            "owner = PersonId { tenant, name = \"x\" }",
            "owner_is_employed",
        ),
        ("position = self.notes + 1 }]", "position = self.notes + 0 }]", "notes_exist"),
        ("is_large = input.total > LARGE", "is_large = input.total > LARGE + 1", "large_is_marked"),
    ] {
        assert!(SOURCE.contains(right), "{right}");
        let report = without_bound(&SOURCE.replace(right, wrong));
        assert!(violated(&report).contains(&rule), "{wrong}: {}", shown(&report));
    }
}

#[test]
fn a_proof_knows_initial_states_lengths_and_the_key_that_an_event_builds() {
    need!(Z3);
    let report = checked(&declared(forum::SOURCE), &unbounded());
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));

    for (right, wrong, rule) in [
        ("len(input.title) < 2", "len(input.title) < 3", "short_if_held"),
        ("author = input.user }", "author = \"bob\" }", "own_post"),
    ] {
        assert!(forum::SOURCE.contains(right), "{right}");
        let report = checked(&declared(&forum::SOURCE.replace(right, wrong)), &unbounded());
        assert!(violated(&report).contains(&rule), "{wrong}: {}", shown(&report));
    }
}
