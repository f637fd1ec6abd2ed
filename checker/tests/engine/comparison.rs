//! `assert_matches_declaration`: right code passes whatever its design is, and code for another declaration fails.

use super::support::{changed, declared};
use crate::plan::without_solver;
use crate::random::programs::programs;
use selvedge::Store;
use selvedge_engine::__private::comparison::{Comparison, compare};
use selvedge_engine::__private::unbounded::interpreter;
use selvedge_engine::GeneratedSystem;
use selvedge_tests::compiled::store_of;
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::{need, scaled};
use std::panic::catch_unwind;

/// Compares some code with a declaration. Returns the excused outcomes that were not executed, or the failure.
fn compared<S: Store + 'static>(text: &str) -> Result<Vec<String>, String> {
    let system = GeneratedSystem::new::<S>("system", "test.life", text.to_owned().leak(), "Store");
    catch_unwind(|| system.assert_matches_declaration()).map_err(|panic| *panic.downcast().expect("a message"))
}

/// Asserts that some code matches its own declaration in every outcome, and differs from it after each edit.
#[track_caller]
fn assert_each_edit_differs<S: Store + 'static>(compiled: &str, edits: &[(&str, &str)]) {
    assert_eq!(compared::<S>(compiled), Ok(Vec::new()));
    for (from, to) in edits {
        let failure = compared::<S>(&changed(compiled, from, to)).expect_err(to);
        assert!(failure.contains("does not do what `test.life` declares"), "{to}: {failure}");
    }
}

mod gates {
    selvedge::lifecycle!(file = "tests/engine/gates.life");
}

const GATES: &str = include_str!("gates.life");

#[test]
fn right_code_passes_although_a_rule_is_false_and_an_outcome_is_a_million_steps_away() {
    assert_eq!(compared::<gates::GatesStore>(GATES), Ok(Vec::new()));
}

mod pin {
    selvedge::lifecycle!(file = "tests/engine/pin.life");
}

#[test]
fn rows_at_the_limits_of_guards_and_types_are_compared() {
    assert_each_edit_differs::<pin::PinStore>(
        include_str!("pin.life"),
        &[
            ("5_000_000", "5_000_001"),
            ("5_000_000", "4_999_999"),
            (" && self.balance < 5_000_000", ""),
            ("saturating_add", "wrapping_add"),
            ("n <= 1000", "n < 1000"),
            ("n <= self.balance", "n < self.balance"),
            ("self.tries < 200", "self.tries < 199"),
            ("self.tries < 200", "self.tries <= 200"),
        ],
    );
}

#[test]
fn a_difference_from_made_up_rows_shows_them() {
    let text = changed(include_str!("pin.life"), "5_000_000", "4_999_999");
    let failure = compared::<pin::PinStore>(&text).expect_err("the limit differs");
    assert!(failure.contains("The initial world has Pin(balance: 4999999"), "{failure}");
}

mod chunked {
    selvedge::lifecycle!(file = "tests/engine/chunked.life");
}

#[test]
fn every_transition_of_a_sealed_parser_is_compared() {
    assert_each_edit_differs::<chunked::ChunkedStore>(
        include_str!("chunked.life"),
        &[
            (
                "BodyLf -> Start when byte == b'\\n'",
                "BodyLf -> Start when byte == b'\\n' => set { extension_bytes = 0 }",
            ),
            ("self.trailers >= self.max_trailers", "self.trailers + 1 >= self.max_trailers"),
            ("self.trailer_bytes + 1 >= self.max_trailer_bytes", "self.trailer_bytes + 2 >= self.max_trailer_bytes"),
            ("16 * 1024", "16 * 1024 - 1"),
            ("self.size > u64::MAX / 16", "self.size >= u64::MAX / 16"),
            ("b'a'..=b'f'", "b'a'..=b'e'"),
        ],
    );
}

mod vault {
    selvedge::lifecycle!(file = "tests/engine/vault.life");
}

#[test]
#[ignore = "slow: takes several seconds"]
fn lengths_instants_parts_of_values_and_other_rows_are_compared_at_their_limits() {
    assert_each_edit_differs::<vault::VaultStore>(
        include_str!("vault.life"),
        &[
            ("len(self.keys) >= 700", "len(self.keys) >= 699"),
            ("len(self.label) > 333", "len(self.label) > 334"),
            ("self.opened + 4567d", "self.opened + 4567d + 1ms"),
            ("self.lock.turns > 77001", "self.lock.turns > 77002"),
            ("code > 60123", "code > 60122"),
            ("Bank[self.bank].visits > 8000123", "Bank[self.bank].visits > 8000124"),
            ("visits + 1, 9000123", "visits + 1, 9000122"),
            ("self.wear > 40777", "self.wear > 40778"),
        ],
    );
}

mod dead {
    selvedge::lifecycle!(file = "tests/engine/dead.life");
}

#[test]
fn an_outcome_that_never_ran_is_named_with_its_line() {
    let compared = compare(&declared(include_str!("dead.life")), &without_solver(), &interpreter).unwrap();
    let place = "`Skip.locked`, test.life:7  skip: Open -> Locked when self.tries * self.tries == 2;";
    assert_eq!(compared, Comparison::Incomplete(vec![place.to_owned()]));
}

#[test]
fn the_failure_for_an_outcome_that_never_ran_has_the_edit_that_excuses_it() {
    need!(Z3);
    let failure = compared::<dead::DeadStore>(include_str!("dead.life")).expect_err("an outcome never runs");
    let (_, help) = failure.split_once("write `").expect("an edit");
    let (attribute, _) = help.split_once('`').expect("its end");
    let excused = changed(include_str!("dead.life"), "skip:", &format!("{attribute} skip:"));
    assert_eq!(compared::<dead::DeadStore>(&excused), Ok(vec!["Skip.locked".to_owned()]));
}

#[test]
fn an_outcome_that_only_a_bound_reaches_is_executed() {
    let text = "machine Safe {
        states initial Shut, final Open;
        open(a: u32, b: u32): Shut -> Open when a * b == 1000036000099 && a > 1 && b > 1;
        bound code { a: {1000003}; b: {1000033}; }
    }";
    let compared = |text: &str| compare(&declared(text), &without_solver(), &interpreter).unwrap();
    assert_eq!(compared(text), Comparison::Matches { excused: Vec::new() });
}

#[test]
#[ignore = "slow: compiles other crates"]
fn the_code_of_random_declarations_matches_them() {
    let declarations = Generator::all().with(Construct::WideNumbers).declarations();
    let count = scaled(20);
    assert!(programs("compared", comparing).run(declarations, count) >= count / 2);
}

/// Returns a program that fails at a difference, and prints the number of declarations whose outcomes have all run.
/// A random declaration can have an outcome that never answers.
fn comparing(batch: &[Drawn]) -> String {
    let mut modules = String::new();
    let mut calls = String::new();
    for (index, drawn) in batch.iter().enumerate() {
        let text = &drawn.text;
        modules += &format!("pub mod drawn{index} {{ selvedge::lifecycle!({text}); }}\n");
        calls += &format!("is_complete::<drawn{index}::{}>({text:?}),\n", store_of(drawn));
    }
    format!("{modules}{IS_COMPLETE}fn main() {{ print!(\"{{}}\", [{calls}].iter().filter(|it| **it).count()); }}\n")
}

const IS_COMPLETE: &str = r#"
fn is_complete<S: selvedge::Store + 'static>(text: &'static str) -> bool {
    let system = selvedge_engine::GeneratedSystem::new::<S>("drawn", "drawn.life", text, "");
    let Err(panic) = std::panic::catch_unwind(|| system.assert_matches_declaration()) else { return true };
    assert!(panic.downcast::<String>().unwrap().starts_with("no step has executed"), "{text}");
    false
}
"#;

mod seats {
    selvedge::lifecycle!(file = "tests/engine/neighbours.life");
}

#[test]
fn computed_keys_are_compared_at_both_ends_of_their_range() {
    assert_each_edit_differs::<seats::SeatStore>(
        include_str!("neighbours.life"),
        &[("input.id - 1", "max(input.id - 1, 0)"), ("input.id + 1", "min(input.id + 1, 255)")],
    );
}

#[test]
fn each_kind_of_difference_fails_with_its_path() {
    for (compiled, declared, rule) in [
        ("input.level > 7", "input.level >= 7", "one_outcome"),
        ("swipes = 0", "swipes = 1", "effects_as_declared"),
        ("Passed { level = self.level }", "Passed { level = 0 }", "events_as_declared"),
        ("TooHigh { level = input.level }", "TooHigh { level = 8 }", "errors_as_declared"),
        // The code acts in a step that changes nothing by the declaration.
        ("when Gate[input.gate] in Open {", "when Gate[input.gate] in Open && input.gate < 0 {", "others_untouched"),
        ("rows when in Open", "rows when in Shut", "read_your_writes"),
    ] {
        assert_eq!(GATES.matches(compiled).count(), 1, "{compiled}");
        let failure = compared::<gates::GatesStore>(&GATES.replace(compiled, declared)).expect_err(declared);
        assert!(failure.contains(rule) && failure.contains(" 1. "), "{declared}: {failure}");
        assert!(!failure.contains("never_open"), "{failure}");
    }
}

mod freight {
    selvedge::lifecycle!(file = "tests/engine/freight.life");
}

#[test]
fn a_limit_on_a_computed_number_is_compared_on_both_sides() {
    let matches = |text: String| compared::<freight::FreightStore>(&text).is_ok();
    let compiled = include_str!("freight.life");
    assert!(matches(compiled.to_owned()));

    for limit in [7_013, 31_337, 52_361, 90_001] {
        for other in [limit - 1, limit + 1] {
            assert!(!matches(compiled.replace(&limit.to_string(), &other.to_string())), "{other} for {limit}");
        }
    }
}

mod kiln {
    selvedge::lifecycle!(file = "tests/engine/kiln.life");
}

#[test]
fn each_part_of_a_guard_is_compared_where_it_is_false() {
    assert_each_edit_differs::<kiln::KilnStore>(include_str!("kiln.life"), &[("40", "39"), ("40", "41")]);
}
