//! Small declarations that were hard to write or to understand, each with its answer: what is wrong with it, or its
//! verdict and its number of worlds.

use super::support::{DOOR, ENGINES, changed, declared, interpreted, rule, within};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;

/// The text of a file in the folder `language`.
macro_rules! text {
    ($name:literal) => {
        include_str!(concat!("language/", $name, ".life"))
    };
}

#[track_caller]
fn assert_checked(text: &str, verdict: Verdict, worlds: usize) {
    let declaration = declared(text);
    let bound = declaration.lowered.bounds[0].name.text.clone();
    let report = interpreted(&declaration, &within(&bound, EngineChoice::Exact));
    assert_eq!((report.verdict, report.worlds), (verdict, worlds), "{text}");
}

#[test]
fn declarations_have_their_worlds() {
    for (text, worlds) in [
        (text!("acp_sb_chain"), 54_959),
        (text!("literal_key"), 4),
        (text!("minus"), 4),
        (text!("narrowed_optional"), 6),
        (text!("narrowed_presence"), 6),
        (text!("narrowed_state"), 5),
        (text!("plus"), 25),
        (text!("range_order"), 5),
        (text!("rows_at_once_4"), 2),
        (text!("rows_at_once_5"), 2),
    ] {
        assert_checked(text, Verdict::Holds, worlds);
    }
    // The first guard always holds.
    assert_checked(text!("plus_guard"), Verdict::Vacuous, 4);
}

#[test]
fn errors_name_what_is_wrong_and_the_remedy() {
    for (text, words) in [
        (
            text!("coffeecan"),
            &[
                "too_many_cases",
                "the cases of `input.black` (101), `self.black` (101), `input.white` (100), `self.white` (100) multiply",
            ][..],
        ),
        (text!("dead_outcome_without"), &["outcomes_not_total", "where no row exists with B[input.b] in `On`"]),
        (text!("literal_key2"), &["row_may_be_absent", "put `A[self.next] is some &&` before it"]),
    ] {
        let refused = Declaration::parse("test.life", text, false).expect_err("it has an error").message;
        assert!(words.iter().all(|words| refused.contains(words)), "{refused}");
    }
}

/// A command and a field may have one name where no Rust is made of them.
#[test]
fn names_collide_in_rust_only() {
    let text = "context x {
        entity Room { key room: Int; plan: Int; states initial final On; }
        command Plan(room: Int, plan: Int) on Room[room] {
            planned when absent => create, set { plan };
            changed otherwise   => set { plan };
        }
        bound one { Room: 1; plan: {1, 2}; }
    }";
    assert_checked(text, Verdict::Holds, 3);
    let rust = format!("lifecycle! {{ {text} }}");
    let refused = Declaration::parse("test.rs", &rust, false).expect_err("both are `plan`").message;
    assert!(refused.contains("name_collision"), "{refused}");
}

/// The static analysis demands an outcome that no reachable world needs. A reason makes the result clean.
#[test]
fn an_outcome_that_only_the_analysis_needs_can_be_allowed() {
    let text = text!("dead_outcome");
    assert_checked(text, Verdict::Vacuous, 2);
    let allow = "#[allow(every_outcome_reached, reason = \"both rows are created together\")]\n        taken otherwise";
    assert_checked(&changed(text, "taken otherwise", allow), Verdict::Holds, 2);
}

/// One check reports everything that events lack. A reason switches the rule off for events that only notify.
#[test]
fn events_may_only_notify() {
    const ALLOW: &str = "#[allow(events_rebuild_rows, reason = \"it only notifies\")]";
    let hung = ("event DoorHung { number: Int, width: Int }", "event DoorHung { number: Int }");
    let shut = ("move shut, clear { opened_by }, emit DoorShut;", "move shut, clear { opened_by };");
    let silent = [hung, shut].iter().fold(DOOR.to_owned(), |text, (from, to)| changed(&text, from, to));
    let silent = changed(&silent, "event DoorShut { number: Int }", "");
    let allowed = |text: &str, items: &[&str]| {
        items.iter().fold(text.to_owned(), |text, item| changed(&text, item, &format!("{ALLOW} {item}")))
    };
    for engine in ENGINES {
        let check = |text: &str| interpreted(&declared(text), &within("one", engine));
        let detail = rule(&check(&silent), "events_rebuild_rows").detail.clone();
        for fault in ["`DoorHung` does not carry what `Hang.hung` writes to `width`", "`Push.shut` changed the row"] {
            assert!(detail.contains(fault), "{detail}");
        }
        assert_eq!(check(&allowed(&silent, &["event DoorHung"])).verdict, Verdict::Violated);
        assert_eq!(check(&allowed(&silent, &["event DoorHung", "shut otherwise"])).verdict, Verdict::Holds);
        let report = check(&allowed(&silent, &["context example.door"]));
        assert_eq!(report.verdict, Verdict::Holds);
        assert!(report.not_applicable.iter().any(|rule| rule == "events_rebuild_rows"), "{:?}", report.not_applicable);
    }
    let misplaced = allowed(DOOR, &["entity Door"]);
    let refused = Declaration::parse("test.life", &misplaced, false).expect_err("it has no effect there").message;
    assert!(refused.contains("put it before the context, an event, a command or an outcome"), "{refused}");
}

/// A rule over runs that names another bound does not change how this one is explored.
#[test]
fn a_rule_within_another_bound_costs_nothing() {
    let [slow, fast] = [text!("within_elsewhere_slow"), text!("within_elsewhere_fast")].map(|text| {
        let report =
            interpreted(&declared(text), &Options { no_symmetry: true, ..within("large", EngineChoice::Exact) });
        (report.worlds, report.steps, report.method)
    });
    assert_eq!(slow, fast);
    assert_eq!(slow.0, 117_649);
    assert!(slow.2.starts_with("visited the worlds one by one, and reused"), "{}", slow.2);
}

/// The managers are interchangeable although one command creates them all.
#[test]
fn related_rows_are_reduced_by_symmetry() {
    let options = Options { symmetry: true, ..within("model", EngineChoice::Exact) };
    let report = interpreted(&declared(text!("twophase_six_any_order")), &options);
    assert_eq!(report.worlds, 50_880);
    assert_eq!(report.orbits, Some(560), "{}", report.method);
}
