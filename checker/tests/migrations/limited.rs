//! A claim that the migration affects, and that nothing proves, passes only within the bounds that the user names.

use super::cases::{expect, next, without_solver};
use super::{expect_of, versions};
use selvedge_report::verdict::Exit;

#[test]
fn a_hang_beyond_the_first_bound_does_not_pass() {
    let old = r#"machine Fuse @ "1" {
        t: u16?;
        states initial Run, final Done;
        arm(t): Run when self.t is none && (t < 100 || t > 50000);
        tick: Run when self.t is some && self.t > 0 => set { t = self.t - 1 };
        tick: Run -> Done when self.t is some;
        eventually ends under fair arm, fair tick: self in Done;
        bound small { Fuse: 1; t: {0, 2}; }
    }"#;
    let new =
        next(old, &[("eventually", "disarm: Run when self.t is some && self.t == 40000 => clear { t }; eventually")]);
    expect(old, &new, &without_solver(&[]), Exit::Inconclusive, &["`ends`: incomplete", "pass `--bound small`"]);

    let passed = ["holds within a bound", "`ends`: holds within the bound `small`"];
    expect(old, &new, &without_solver(&["bound small"]), Exit::Holds, &passed);
    expect(old, &new.replace("ends under", "ends within small under"), &without_solver(&[]), Exit::Holds, &passed);
}

/// Old code lets a crane lift `LIMIT`. New code lifts less than 50, and lowers less than 60.
const CRANES: &str = "
    entity Crane { key id: Int; load: u8; states initial Down, Up; move lift: Down -> Up; move lower: Up -> Down; RESETTABLE }
    command Lift(id: Int, load: u8) on Crane[id] {
        built when absent => create, set { load = 0 };
        lifted when in Down && input.load < ‹LIMIT¬50› => move lift, set { load };
        stays otherwise => keep;
    }
    command Lower(id: Int) on Crane[id] {
        lowered when in Up && count(c in Crane) < 900000‹¬ && self.load < 60› => move lower;
        stays otherwise => keep;
    }
    bound light { Crane: 1; load: {1}; }
    bound heavy { Crane: 2; load: {2, 3, 70}; }
    bound idle { Crane: 1; load: {200}; }";

/// The cranes with a claim of each kind that a load of 70 breaks, and its name.
fn cranes(limit: u8, within: &str) -> [(String, &'static str); 3] {
    let both = CRANES.replace("LIMIT", &limit.to_string());
    let with_rule = |rule: String| both.replace("RESETTABLE", "") + &rule;
    [
        (both.replace("RESETTABLE", &format!("resettable {within};")), "rows_come_back"),
        (
            with_rule(format!(
                "eventually rests {within} under fair Lower: all c in Crane: c in Up leads to c in Down;"
            )),
            "rests",
        ),
        (with_rule(format!("always safe {within}: all c in Crane: c in Up implies c.load < 60;")), "safe"),
    ]
}

#[test]
fn each_named_bound_is_searched_and_no_other() {
    for (both, rule) in cranes(80, "within light, heavy") {
        expect_of(
            &both,
            &without_solver(&[]),
            Exit::Violated,
            &[&format!("`{rule}`: violated within the bound `heavy`")],
        );
        expect_of(&both, &without_solver(&["bound light"]), Exit::Holds, &["holds within a bound"]);
        expect_of(&both, &without_solver(&["bound idle"]), Exit::Holds, &[&format!("`{rule}`: left out")]);
    }
    for (both, rule) in cranes(80, "within light") {
        expect_of(&both, &without_solver(&[]), Exit::Holds, &[&format!("`{rule}`: holds within the bound `light`")]);
    }
}

#[test]
fn a_named_bound_that_is_not_finished_establishes_nothing() {
    for (both, rule) in cranes(55, "within light, heavy") {
        let passed = format!("`{rule}`: holds within the bound `light` and the bound `heavy`");
        expect_of(&both, &without_solver(&[]), Exit::Holds, &[&passed]);

        let mut short = without_solver(&[]);
        short.check.limits.worlds = Some(30);
        let words = [&format!("`{rule}`: incomplete")[..], "the search within the bound `heavy` is incomplete"];
        expect_of(&both, &short, Exit::Inconclusive, &words);
    }
}

#[test]
fn a_premise_has_to_hold_in_only_one_named_bound() {
    for (both, _) in cranes(55, "within idle, light") {
        expect_of(&both, &without_solver(&[]), Exit::Holds, &["holds within a bound"]);
    }
    for (both, rule) in cranes(55, "within idle") {
        let words = format!("`{rule}`: incomplete: its premise never holds within the bound `idle`");
        expect_of(&both, &without_solver(&[]), Exit::Inconclusive, &[&words]);
    }
}

#[test]
fn a_bound_that_no_claim_names_only_refutes() {
    for (both, rule) in cranes(80, "") {
        expect_of(&both, &without_solver(&[]), Exit::Violated, &[&format!("`{rule}`: violated")]);
    }
    for (both, rule) in cranes(55, "") {
        expect_of(&both, &without_solver(&[]), Exit::Inconclusive, &[&format!("`{rule}`: incomplete")]);
        expect_of(&both, &without_solver(&["bound heavy"]), Exit::Holds, &["holds within a bound"]);
    }
}

#[test]
fn each_entity_is_resettable_within_its_own_bounds() {
    let lamp = "entity Lamp { key id: Int; states initial Off, On; move on: Off -> On; move off: On -> Off; resettable within heavy; }
        command Push(id: Int) on Lamp[id] { added when absent => create; lit when in Off => move on; dark otherwise => move off; }";
    let both = cranes(80, "within light")[0].0.clone() + lamp;
    expect_of(&both, &without_solver(&[]), Exit::Holds, &["holds within the bound `light` and the bound `heavy`"]);
    let left_out = ["(1 left out)", "`rows_come_back` for `Lamp`: left out"];
    expect_of(&both, &without_solver(&["bound light"]), Exit::Holds, &left_out);
}

#[test]
fn the_end_of_a_bound_hides_no_hang() {
    let ending = |limit, within| {
        let [old, new] = versions(&cranes(limit, within)[1].0);
        [old, new].map(|text| text.replace("load: {2, 3, 70};", "load: {2, 3, 70}; until some c in Crane: c in Up;"))
    };
    let [old, new] = ending(55, "within heavy");
    expect(&old, &new, &without_solver(&[]), Exit::Holds, &["`rests`: holds within the bound `heavy`"]);

    // Only clients stop at the end, so a crane that stays up after it still breaks the rule.
    let [old, new] = ending(80, "within heavy");
    expect(&old, &new, &without_solver(&[]), Exit::Inconclusive, &["`rests`: incomplete", "beyond `until`"]);
    let stuck = new.replace("load < 50", "load < 80");
    let untouched = stuck.replace("@ \"2\"", "@ \"1\"");
    for words in [&[][..], &["bound heavy"]] {
        expect(&untouched, &stuck, &without_solver(words), Exit::Violated, &["`rests`: violated"]);
    }
    let [old, new] = ending(80, "");
    expect(&old, &new, &without_solver(&["bound heavy"]), Exit::Violated, &["`rests`: violated"]);
}
