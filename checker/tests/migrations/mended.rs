//! Rules that the old version may have broken. The tests in `sql/testing` run the steps that test them.

use super::cases::without_solver;
use super::{expect_of, judge, options, versions};
use selvedge_report::verdict::Exit;
use selvedge_tests::need;

/// The old guard is off by one.
const HALL: &str = "
    entity Guest { key id: Int; states initial final Inside; }
    command Enter(id: Int) on Guest[id] {
        entered when absent && count(g in Guest) ‹<=¬<› LIMIT => create;
        refused otherwise => REFUSAL;
    }
    always fire_code: count(g in Guest) <= LIMIT;";

fn hall(limit: u32, rejects: bool) -> String {
    let both = HALL.replace("LIMIT", &limit.to_string());
    if rejects { both.replace("REFUSAL", "reject Full") + "error Full {}" } else { both.replace("REFUSAL", "keep") }
}

const TESTED: [&str; 2] = ["if the stored rows pass the tests of before.sql", "before.sql tests the rule `fire_code`"];
const ADVICE: &str = "help: pass `--offline`, whose step tests the stored rows for `fire_code`";

#[test]
fn a_mended_guard_passes_offline_although_a_run_breaks_the_rule() {
    need!(Z3);
    for rejects in [true, false] {
        expect_of(&hall(1, rejects), &options(&["offline"]), Exit::Holds, &TESTED);
        expect_of(&hall(1, rejects), &options(&[""]), Exit::Violated, &["old Enter(", ADVICE]);
    }
}

#[test]
#[ignore = "slow: seeks a long run several times"]
fn a_mended_guard_needs_the_test_although_no_run_breaks_the_rule() {
    need!(Z3);
    for rejects in [true, false] {
        expect_of(&hall(5000, rejects), &options(&["offline"]), Exit::Holds, &TESTED);
        expect_of(&hall(5000, rejects), &options(&[""]), Exit::Inconclusive, &["old code runs on after", ADVICE]);
    }
}

#[test]
#[ignore = "slow: seeks long runs"]
fn a_mended_guard_passes_only_with_a_proof_of_the_new_version() {
    for mode in ["", "offline"] {
        expect_of(&hall(900_000, true), &without_solver(&[mode]), Exit::Inconclusive, &["Install Z3"]);
    }
}

#[test]
fn a_guard_that_is_still_wrong_is_refused() {
    need!(Z3);
    let both = hall(1, true).replace("‹<=¬<› 1", "< ‹3¬2›");
    expect_of(&both, &options(&["offline"]), Exit::Violated, &["`fire_code`: violated"]);
}

#[test]
fn a_stricter_guard_needs_no_test_if_the_old_version_keeps_the_rule() {
    need!(Z3);
    let [old, new] = versions(&hall(5000, true).replace("‹<=¬<› 5000", "< ‹5000¬4000›"));
    let judged = judge(&old, &new, &options(&[""]));
    assert!(judged.details().contains("as in the old version, which keeps it"), "{}", judged.details());
    assert_eq!((judged.checklist.exit(), judged.steps.tested.len()), (Exit::Holds, 0));
}

#[test]
fn a_mended_guard_of_a_message_is_tested_too() {
    need!(Z3);
    let both = hall(3, false).replace("on Guest[id] {", "on Guest[id] from Sold {")
        + "entity Ticket { key id: Int; states initial final Issued; }
        event Sold { id: Int }
        command Sell(id: Int) on Ticket[id] { sold when absent => create, emit Sold; again otherwise => keep; }";
    expect_of(&both, &options(&["offline"]), Exit::Holds, &TESTED);
    expect_of(&both, &options(&[""]), Exit::Violated, &[ADVICE]);
}

#[test]
#[ignore = "slow: seeks long runs"]
fn a_rule_that_sql_cannot_test_is_incomplete() {
    need!(Z3);
    let stays = "
        record Span { first: TYPE, last: TYPE }
        entity Stay { key id: Int; span: Span; states initial final Booked; }
        command Book(id: Int, span: Span) on Stay[id] {
            booked when absent && (input.span.first < input.span.last‹ || count(s in Stay) > 900000¬›) => create, set { span };
            stays otherwise => keep;
        }
        always ordered: count(s in Stay: s.span.first >= s.span.last) == 0;";
    expect_of(&stays.replace("TYPE", "Int"), &options(&["offline"]), Exit::Holds, &["before.sql tests the rule"]);
    let words = ["`ordered`: incomplete", "SQL cannot compare the instants in JSON exactly"];
    expect_of(&stays.replace("TYPE", "Timestamp"), &options(&["offline"]), Exit::Inconclusive, &words);
}

#[test]
fn no_test_stands_for_rows_that_are_entered_by_hand() {
    need!(Z3);
    let invited = hall(1, false).replace("when absent", "when absent && Pass[input.id] is some")
        + "entity Pass { key id: Int; states initial final Issued; }
        bound small { Guest: 2; Pass: 2; start { each Pass in Issued {} } }";
    expect_of(&invited, &options(&["offline"]), Exit::Violated, &["`fire_code`: violated", "old Enter("]);

    let issue = "command Issue(id: Int) on Pass[id] { issued when absent => create; again otherwise => keep; }";
    expect_of(&(invited + issue), &options(&["offline"]), Exit::Holds, &TESTED);
}
