//! `assert_matches_declaration`: right code passes whatever its design is, and code for another declaration fails.

use selvedge_engine::GeneratedSystem;
use std::panic::catch_unwind;

mod gates {
    selvedge::lifecycle!(file = "tests/engine/gates.life");
}

const GATES: &str = include_str!("gates.life");

/// Compares the code of the gates with a declaration. Returns the outcomes that did not answer, or the failure.
fn compared(text: String) -> Result<Vec<String>, String> {
    let system = GeneratedSystem::new::<gates::GatesStore>("gates", "gates.life", text.leak(), "GatesStore");
    catch_unwind(|| system.assert_matches_declaration()).map_err(|panic| *panic.downcast().expect("a message"))
}

#[test]
fn right_code_passes_although_a_rule_is_false_and_the_outcomes_that_did_not_answer_are_named() {
    assert_eq!(compared(GATES.to_owned()), Ok(vec!["Swipe.worn".to_owned()]));
}

#[test]
fn an_outcome_that_needs_no_path_is_named_too() {
    let allowed = GATES.replace("context gates", r#"#[allow(every_outcome_reached, reason = "far")] context gates"#);
    assert_eq!(compared(allowed), Ok(vec!["Swipe.worn".to_owned()]));
}

mod seats {
    selvedge::lifecycle!(file = "tests/engine/neighbours.life");
}

#[test]
fn computed_keys_are_compared_at_both_ends_of_their_range() {
    for (compiled, clamped) in [("input.id - 1", "max(input.id - 1, 0)"), ("input.id + 1", "min(input.id + 1, 255)")] {
        let text = include_str!("neighbours.life").replace(compiled, clamped).leak();
        let system = GeneratedSystem::new::<seats::SeatStore>("seats", "neighbours.life", text, "SeatStore");
        assert!(catch_unwind(|| system.assert_matches_declaration()).is_err(), "{clamped}");
    }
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
        let failure = compared(GATES.replace(compiled, declared)).expect_err(declared);
        assert!(failure.contains(rule) && failure.contains(" 1. "), "{declared}: {failure}");
        assert!(!failure.contains("never_open"), "{failure}");
    }
}

mod freight {
    selvedge::lifecycle!(file = "tests/engine/freight.life");
}

#[test]
fn a_limit_on_a_computed_number_is_compared_on_both_sides() {
    let matches = |text: String| {
        let system = GeneratedSystem::new::<freight::FreightStore>("freight", "freight.life", text.leak(), "");
        catch_unwind(|| system.assert_matches_declaration()).is_ok()
    };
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
    for limit in ["39", "41"] {
        let text = include_str!("kiln.life").replace("40", limit).leak();
        let system = GeneratedSystem::new::<kiln::KilnStore>("kiln", "kiln.life", text, "KilnStore");
        assert!(catch_unwind(|| system.assert_matches_declaration()).is_err(), "{limit}");
    }
}
