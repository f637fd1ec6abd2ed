//! Pairs of declarations that differ in one thing, with the right answer for each.

use super::{compare, parse};
use selvedge_checker::__private::diff::{Compared, compare_with, json, text};
use selvedge_engine::Options;
use selvedge_report::verdict::Exit::{self, Holds, Inconclusive, Violated};
use selvedge_tests::need;
use serde_json::Value as Json;
use std::time::Duration;

const SHOP: &str = include_str!("shop.life");

/// Texts to replace everywhere.
type Edits<'a> = &'a [(&'a str, &'a str)];

fn edited(edits: Edits<'_>) -> String {
    edits.iter().fold(SHOP.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "`{from}` does not occur");
        text.replace(from, to)
    })
}

fn compared(old: Edits<'_>, new: Edits<'_>, has_z3: bool, worlds: usize) -> Compared {
    let [old, new] = [old, new].map(|edits| parse(&edited(edits)).unwrap_or_else(|error| panic!("{edits:?}\n{error}")));
    compare(&old, &new, has_z3, worlds)
}

/// Asserts the exit code of each change, and some words of its report.
#[track_caller]
fn assert_answers(has_z3: bool, cases: &[(Edits<'_>, Exit, &str)]) {
    for (edits, exit, words) in cases {
        let compared = compared(&[], edits, has_z3, if *exit == Inconclusive { 500 } else { 100_000 });
        let report = text(&compared, "old", "new");
        assert!(compared.exit() == *exit && report.contains(words), "{edits:?}: {exit:?}, `{words}`\n{report}");
    }
}

const SAME: &str = "no change for clients";

#[test]
fn each_type_is_compared_with_all_its_values() {
    let small = ("newtype Tag", "newtype Small(Int in -9223372036854775808..=9223372036854775806); newtype Tag");
    let positive = ("newtype Tag", "newtype Positive(Int in 0..=9223372036854775807); newtype Tag");
    let any = ("newtype Tag", "record Any { any: Int?, a: Int? } newtype Tag");
    assert_answers(
        false,
        &[
            (&[small, ("coupon: Int?", "coupon: Small?")], Violated, r#"{"coupon":9223372036854775807}"#),
            (&[positive, ("coupon: Int?", "coupon: Positive?")], Violated, r#"{"coupon":-9223372036854775808}"#),
            (
                &[positive, ("floor: Int?", "floor: Positive?")],
                Violated,
                "a stored row of `Order` has an incompatible `to`",
            ),
            (&[("0..=50", "0..=51")], Violated, "as its clients read it, has an incompatible `items`"),
            (&[("tags: List", "tags: Set")], Violated, "twice"),
            (&[("extra: Json", "extra: Json?")], Violated, "cannot be `null`"),
            (&[any, ("extra: Json", "extra: Any"), ("extra: {Json", "extra: {Any")], Violated, "incompatible `extra`"),
            (&[positive, ("size: Int", "size: Positive")], Holds, "has fewer values of `size`"),
            (&[("bank.Card", "bank.Token")], Inconclusive, "compare these types"),
        ],
    );
}

#[test]
fn limits_and_effects_far_from_every_bound_are_found_without_z3() {
    assert_answers(
        false,
        &[
            (&[(">= 9", ">= 7")], Violated, r#"was "placed" and is now "refused""#),
            (&[("% 40", "% 39")], Violated, "leaves the row with other content"),
            (&[("> 1000000", ">= 1000000")], Violated, r#""note":1000000"#),
            (&[("len(self.notes) < 3", "len(self.notes) < 4")], Violated, r#"was "kept" and is now "closed""#),
            (&[("size = 1", "size = input.to.zip")], Violated, "has another reply"),
            (&[("d.load > 5", "d.load > 6")], Violated, "changes other rows differently"),
            (&[("self.items > 2", "self.items > 3")], Violated, "the view `Waiting` has another filter"),
            (&[(">= 700", ">= 800")], Holds, "which accepts what was rejected"),
        ],
    );
}

#[test]
fn no_example_has_a_number_beyond_its_type() {
    for (old, new) in
        [(">= 9223372036854775807", "== 9223372036854775807"), ("<= -9223372036854775808", "== -9223372036854775808")]
    {
        let compared = compared(&[("> 1000000", old)], &[("> 1000000", new)], false, 2_000);
        assert_ne!(compared.exit(), Violated, "{}", text(&compared, "old", "new"));
    }
}

#[test]
fn an_example_has_a_path_without_needless_commands() {
    let compared = compared(&[], &[(">= 9", ">= 7")], false, 100_000);
    let witness: Json = serde_json::from_str(compared.changes[0].witness.as_ref().expect("an example")).expect("JSON");
    assert_eq!(witness["path"].as_array().map(Vec::len), Some(7), "{witness}");
}

#[test]
fn other_wordings_of_one_meaning_need_no_z3() {
    assert_answers(
        false,
        &[
            (&[], Holds, SAME),
            (
                &[
                    ("Speed", "Pace"),
                    ("{ Slow, Fast }", "{ Fast, Slow }"),
                    ("recall:", "undo:"),
                    ("move recall", "move undo"),
                ],
                Holds,
                SAME,
            ),
            (
                &[("zip: Int, floor: Int?", "floor: Int?, zip: Int"), ("initial Open, Sent,", "Sent, initial Open,")],
                Holds,
                SAME,
            ),
            (&[("input.weight >= 700 && self.speed == Fast", "self.speed != Slow && 699 < input.weight")], Holds, SAME),
            (&[("o.who == input.who) >= 9", "!(input.who != o.who)) > 8")], Holds, SAME),
            (&[("move send;", "move send, set { who = self.who };")], Holds, SAME),
            (
                &[(
                    "never reopened: step of Order: before in Closed && after in Open",
                    "always reopened: step of Order: before in Closed implies !(after in Open)",
                )],
                Holds,
                SAME,
            ),
            (&[("fair Send.sent, fair Add", "fair Add, fair Send.sent"), ("large", "wide")], Holds, SAME),
            (
                &[("note: Int)", "note: Int, rush: Bool?)"), ("> 1000000", "> 1000000 || input.rush == true")],
                Holds,
                "may omit `rush`",
            ),
        ],
    );
}

/// Changes that only a solver shows to be harmless, or to be compatible.
const NEED_Z3: [(Edits<'static>, &str); 5] = [
    (&[("input.weight + self.to.zip == 0", "input.weight == 0 - self.to.zip")], SAME),
    (&[("(self.items + 1) % 40", "(self.items + 41) % 40")], SAME),
    (&[("d.load > 5", "d.load * 2 > 10")], SAME),
    (&[("self.items > 2", "self.items + 1 > 3")], SAME),
    (&[("present || count(", "present || 1 + count("), (">= 9", ">= 10")], SAME),
];

#[test]
fn what_needs_z3_is_undecided_without_it() {
    assert_answers(false, &NEED_Z3.map(|(edits, _)| (edits, Inconclusive, "Install Z3")));
}

#[test]
fn z3_decides_what_needs_it() {
    need!(Z3);
    assert_answers(true, &NEED_Z3.map(|(edits, words)| (edits, Holds, words)));
    assert_answers(true, &[(&[("o.items <= 39", "o.items + 1 <= 40")], Holds, SAME)]);
}

#[test]
fn z3_suggests_the_values_of_an_example() {
    need!(Z3);
    let rare = [("input.weight >= 700 &&", "(input.weight >= 700 || input.weight * 7 == 0 - 864192) &&")];
    assert_answers(true, &[(&rare, Violated, r#""weight":-123456"#)]);
}

/// No order ever has 45 items, although its type allows that.
#[test]
fn a_difference_in_an_unreachable_world_is_no_example() {
    need!(Z3);
    let unreachable = [("when in Open              =>", "when in Open && self.items + 1 != 46 =>")];
    assert_answers(true, &[(&unreachable, Inconclusive, "no example was found in 500 worlds")]);
}

/// The old declaration never stores `Fast`, so by its facts alone the two guards are equal.
#[test]
fn worlds_that_only_an_added_command_reaches_count() {
    let slow = ("set { who, speed, to,", "set { who, speed = Slow, to,");
    let any_speed = ("&& self.speed == Fast", "");
    let added = "command Rush(order: Int) on Order[order] by clerk { rushed when present => set { speed = Fast }; refused otherwise => reject Refused; }
        view Waiting";
    let new = [slow, ("self.speed == Fast", "self.speed == Slow"), ("view Waiting", added)];
    let report = text(&compared(&[slow, any_speed], &new, false, 100_000), "old", "new");
    assert!(report.contains("which accepts what was rejected") && report.contains(r#""path_in":"new""#), "{report}");
}

#[test]
fn a_weaker_promise_breaks_and_a_stronger_one_fits() {
    let exempt = "#[allow(events_rebuild_rows, reason = \"a notice\")] event Closing";
    let weaker: [(Edits<'_>, &str, &str); 9] = [
        (
            &[
                ("note: Int) on Order[order]", "note: Int) on Order[order] by clerk"),
                (r#"#[allow(command_without_actor, reason = "anybody may add")]"#, ""),
            ],
            "is now issued by `clerk`",
            "by any actor",
        ),
        (&[("resettable;", "")], "no longer resettable", "now resettable"),
        (&[("always few", "always few within small, large")], "fewer or smaller bounds", "more or larger bounds"),
        (&[("named within large", "named within small")], "fewer or smaller bounds", ""),
        (&[("Order: 2;", "Order: 1;")], "`named` is checked within fewer", "more or larger bounds"),
        (&[("fair Add:", "fair Add, fair Place:")], "a new fairness assumption", "assumes less fairness"),
        (&[("fair Add:", "strongly fair Add:")], "a new fairness assumption", "assumes less fairness"),
        (&[("event Closing", exempt)], "no longer applies to `Send.closed`", "now applies"),
        (&[(" start { Depot[1] in Ready { load = 8 } }", "")], "no bound starts with these rows", "now starts"),
    ];
    for (edits, breaks, fits) in weaker {
        assert_answers(false, &[(edits, Violated, breaks)]);
        let back = compared(edits, &[], false, 0);
        let report = text(&back, "old", "new");
        assert!(fits.is_empty() || back.exit() == Holds && report.contains(fits), "{edits:?}\n{report}");
    }
    assert_answers(
        false,
        &[
            (&[("by clerk", "by courier"), ("actor clerk", "actor courier")], Violated, "is now issued by `courier`"),
            (&[("fair Send.sent", "fair Send")], Violated, "a new fairness assumption"),
            (&[("o.items <= 39", "o.items <= 45")], Violated, "the rule `few` has changed"),
            (&[("always few", "always limited")], Holds, "is now called `limited`"),
        ],
    );
}

#[test]
fn a_limit_leaves_proofs_and_searches_undecided_and_the_rest_decided() {
    let old = parse(SHOP).expect("the shop");
    let mut late = Options::default();
    late.limits.time = Some(Duration::ZERO);
    let interrupted = Options::default();
    interrupted.watch.interrupt();
    for (options, cause) in [(late, "the time limit was reached"), (interrupted, "interrupted")] {
        let new =
            parse(&edited(&[(">= 9", ">= 7"), ("fresh eventual", "fresh read_your_writes")])).expect("a valid change");
        let compared = compare_with(&old, &new, &options);
        assert_eq!(compared.exit(), Inconclusive);
        assert_eq!(compared.undecided, [format!("the behaviour of `Place`: {cause}")]);
        assert!(text(&compared, "a", "b").starts_with("a -> b: incomplete (1 compatible change)\n"));
        let report: Json = serde_json::from_str(&json(&compared, "a", "b")).expect("JSON");
        assert_eq!((&report["verdict"], &report["breaking"]), (&"incomplete".into(), &false.into()));
    }
}

#[test]
fn each_declaration_of_the_repository_equals_itself() {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/..");
    for folder in ["examples/lifecycles", "checker/tests/known_answers"] {
        for entry in std::fs::read_dir(format!("{root}/{folder}")).expect("the folder") {
            let path = entry.expect("an entry").path();
            if path.extension().is_some_and(|extension| extension == "life") {
                let system = parse(&std::fs::read_to_string(&path).expect("a file")).expect("a valid declaration");
                let compared = compare(&system, &system.as_ref().clone(), false, 0);
                assert_eq!(text(&compared, "a", "b"), format!("a -> b: {SAME}\n"), "{}", path.display());
            }
        }
    }
}
