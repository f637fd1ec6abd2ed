//! The plain command: its short report, `--rule`, and paths from beyond the bound.

use super::{ALARM, HOTEL, PRIVATE, with_items};
use crate::commands::support::{Ran, Scratch, run_in};
use selvedge_tests::need;

const STAYS: &str = "always stays: step of Guest: after.room == before.room;";

fn run_on(text: &str, command: &str, options: &[&str]) -> Ran {
    let scratch = Scratch::new("plan");
    scratch.file("a.life", text);
    run_in(scratch.directory(), &[&[command, "a.life", "--quiet"], options].concat())
}

#[test]
fn only_the_named_rules_are_checked() {
    for bound in ["", "bound two { Guest: 2; }"] {
        let text = with_items(HOTEL, &[PRIVATE, STAYS, bound]);
        let passed = run_on(&text, "check", &["--rule", "stays", "--fail-fast"]);
        assert!(
            passed.exit == 0 && passed.out.contains(" left out)") && !passed.out.contains("private"),
            "{}",
            passed.out
        );
        assert_eq!(run_on(&text, "check", &["--rule", "stays", "--rule", "private"]).exit, 1);

        let mistyped = run_on(&text, "check", &["--rule", "privat"]);
        assert!(mistyped.exit == 2 && mistyped.err.contains("did you mean `private`?"), "{}", mistyped.err);
    }
}

#[test]
fn samples_are_not_called_complete() {
    let computed =
        with_items(HOTEL, &[]).replace("came when absent", "came when absent && input.room.rem_euclid(2) == 0");
    let out = run_on(&computed, "check", &["-v", "--solver", "absent"]).out;
    assert!(out.contains("for the rows and values tried") && !out.contains(" · complete"), "{out}");
}

#[test]
fn a_path_from_beyond_the_bound_is_replayed() {
    let scratch = Scratch::new("plan-replay");
    scratch.file("a.life", with_items(HOTEL, &[PRIVATE, "bound one { Guest: 1; }"]));
    assert_eq!(run_in(scratch.directory(), &["check", "a.life", "--report", "json=a.json"]).exit, 1);

    let replayed = run_in(scratch.directory(), &["replay", "a.json"]);
    assert!(replayed.exit == 0 && replayed.out.contains("private"), "{}", replayed.text());
}

#[test]
fn mutants_fail_if_the_unchanged_declaration_breaks_a_rule_beyond_its_bound() {
    let ran = run_on(&with_items(HOTEL, &[PRIVATE, "bound one { Guest: 1; }"]), "mutants", &[]);
    assert!(ran.exit == 1 && ran.err.contains("2. Enter("), "{}", ran.text());
}

#[test]
fn mutants_tell_what_the_declared_rules_miss() {
    need!(Z3);
    let guarded = HOTEL.replace("came when absent", "came when absent && !(some g in Guest: g.room == input.room)");
    for bound in ["", "bound two { Guest: 2; }"] {
        for (rule, list) in [(PRIVATE, "found"), ("", "missed")] {
            let out = run_on(&with_items(&guarded, &[rule, bound]), "mutants", &["--format", "json"]).out;
            let survey: serde_json::Value = serde_json::from_str(&out).expect("it is JSON");
            assert!(survey["declared_rules"][list].to_string().contains("guard-part-dropped:Enter.came"), "{out}");
            assert_eq!(survey["declared_rules"]["found"] == serde_json::json!([]), rule.is_empty(), "{out}");
        }
    }
}

#[test]
fn the_declared_rules_find_a_mutant_by_any_method_unless_an_option_excludes_it() {
    need!(Z3);
    need!(Z3);
    let finds = |text: &str, options: &[&str], mutant: &str| {
        let ran = run_on(text, "mutants", &[options, &["--format", "json"]].concat());
        let survey: serde_json::Value = serde_json::from_str(&ran.out).expect(&ran.err);
        survey["declared_rules"]["found"].to_string().contains(mutant)
    };

    let guarded = HOTEL.replace("came when absent", "came when absent && input.room > 0");
    let dropped = "guard-part-dropped:Enter.came";
    for rule in ["never crowd:", "bound two { Guest: 2; room: {0, 1}; } never crowd within two:"] {
        let items = ["bound one { Guest: 1; room: {0, 1}; }", rule, "count(g in Guest: g.room <= 0) > 1;"];
        let text = with_items(&guarded, &items);
        assert!(finds(&text, &[], dropped), "{rule}");
        assert!(!finds(&text, &["--bound", "one"], dropped), "{rule}");
    }

    let alarm = with_items(ALARM, &["always few: all a in Alarm: a.rings <= 30;", "bound one { Alarm: 1; }"]);
    assert!(finds(&alarm.replace("530", "31"), &[], "comparison-changed:Ring.rang"));
}

#[test]
#[ignore = "slow: checks a whole service"]
fn the_service_template_is_refuted_if_its_waiting_list_forgets_paid_seats() {
    need!(Z3);
    let template = include_str!("../../../examples/tickets/src/lifecycle.life");
    let oversold = template.replace(
        "> Sold(Show[self.show].capacity)",
        "> Sold(Show[self.show].capacity) && (some b in Booking: b.show == self.show && b in Unpaid) \
         || Show[self.show].sold + Sold(self.seats) > 100000 || Sold(self.seats) > Sold(Show[self.show].capacity)",
    );
    let ran = run_on(&oversold, "check", &["--fail-fast"]);
    assert!(ran.exit == 1 && ran.out.contains("violated   always never_oversold"), "{}", ran.out);
}
