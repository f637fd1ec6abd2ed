//! Mistakes in Rust's expressions, and the Rust that a declaration does not have.

use super::machines::assert_one_message;
use super::{diagnosed, edited};

const MACHINE: &str = "const TOP: u8 = 128;
struct Pair { low: u8, high: u8 }
machine M {
    pair: Pair;
    enum Check { Plain, Parity(u8) }
    fn half(a: u8) -> u8 { a / 2 }
    check: Check; x: u8 = 0; ring: [u8; 4] = [0; 4]; queue: Vec<u8> = [];
    states initial final Open;
    go(b: u8): Open => set { self.x = half(b) };
}";

fn assert_values_refused(values: &[(&str, &str)]) {
    assert_one_message(MACHINE, &Vec::from_iter(values.iter().map(|(value, words)| ("half(b)", *value, *words))));
}

#[test]
fn a_match_that_misses_a_case_names_it() {
    assert_values_refused(&[
        ("match b { 0 => 1, 2..=255 => 2 }", "no pattern matches `1`"),
        ("match b { 0..=254 => 1, 255 if self.x > 0 => 2 }", "no pattern matches `255`"),
        ("match self.check { Check::Plain => 1 }", "no pattern matches `Parity(_)`"),
        ("match self.queue.last() { Some(last) => *last }", "no pattern matches `None`"),
    ]);
}

#[test]
fn an_index_or_a_shift_that_can_be_out_of_range_names_such_a_value() {
    assert_values_refused(&[
        ("self.ring[b as usize]", "may be 4 here"),
        ("self.queue[0]", "no element at the index `0`"),
        ("self.x >> b", "shift 8 bits by 8"),
        ("if b < 20 { TOP >> b } else { 0 }", "shift 8 bits by 8"),
        ("if b < 20 { (TOP - 1) >> b } else { 0 }", "shift 8 bits by 8"),
        ("if b < 20 { 128 >> b } else { 0 }", "shift 8 bits by"),
    ]);
}

#[test]
fn what_rust_evaluates_in_any_case_must_not_panic() {
    assert_values_refused(&[
        ("{ let unused = 10 / b; 1 }", "may be zero"),
        ("(b > 0).then_some(10 / b).unwrap_or(0)", "may be zero"),
        ("(b < 4).then_some(self.ring[b as usize]).unwrap_or(0)", "may be 4 here"),
        ("(b == 0).then_some(0).unwrap_or(10 / b)", "may be zero"),
        ("(b == 0).then_some(0).map_or(10 / b, |zero| zero)", "may be zero"),
        ("(b == 0).then_some(0).or(Some(10 / b)).unwrap()", "may be zero"),
        ("if (b < 4) & (self.ring[b as usize] == 1) { 1 } else { 2 }", "may be 4 here"),
        ("if (b == 0) | (10 / b == 1) { 1 } else { 2 }", "may be zero"),
    ]);
}

#[test]
fn other_rust_gets_its_name_and_a_way_round() {
    assert_values_refused(&[
        ("loop { break 1 }", "loops are not supported"),
        ("{ for i in 0..3 {} 1 }", "loops are not supported"),
        ("{ while b > 0 {} 1 }", "loops are not supported"),
        ("{ let mut sum = 0; sum }", "variables that change are not supported"),
        ("unsafe { b }", "such blocks are not supported"),
        ("async { b }", "such blocks are not supported"),
        ("b.await", "`await` is not supported"),
        ("b.checked_add(1)?", "`?` is not supported"),
        ("match (b, self.x) { (a, _) | (_, a) if a > 5 => a, _ => 0 }", "can both match is not supported"),
        ("b.pow(2)", "`pow` is not supported"),
        ("(|a| a)(b)", "a closure as a value is not supported"),
        ("dbg!(b)", "`dbg!` is not supported"),
        ("(b as f32) as u8", "fractions are not supported"),
        ("(b as u128) as u8", "128 bits are not supported"),
        ("self.queue[1..].len() as u8", "slices are not supported"),
    ]);
    assert_one_message(
        MACHINE,
        &[
            ("{ a / 2 }", "{ half(a) }", "recursion is not supported"),
            ("machine M", "machine M<S>", "generic machines are not supported"),
            ("go(b", "#[cfg(feature = \"tls\")] go(b", "`cfg` is not supported"),
        ],
    );
}

#[test]
fn the_neighbours_of_these_mistakes_are_accepted() {
    for value in [
        "{ let low = b & 15; if low > 0 { (low - 1) / 2 } else { 0 } }",
        "(b == 0).then_some(0).unwrap_or_else(|| 10 / b)",
        "if b < 8 { TOP >> b } else { !TOP }",
        "((if b > 0 { self.x } else { 0 }).wrapping_sub(1) as u32 / 2) as u8",
        "match (self.queue.first(), self.queue.last()) { (Some(a), None) | (None, Some(a)) if *a > 5 => *a, _ => 0 }",
    ] {
        let machine = edited(MACHINE, "half(b)", value);
        assert!(diagnosed(&format!("selvedge::lifecycle! {{ {machine} }}")).is_empty(), "{value}");
    }
}

#[test]
fn a_cast_keeps_a_number_that_the_guard_keeps_in_range() {
    for (guard, is_enough) in [
        ("n <= self.window.max(0) as u32", true),
        ("n <= self.window.max(1) as u32", false),
        ("n <= i32::MAX as u32 && self.window >= 0", true),
        ("n <= i32::MAX as u32 + 1 && self.window >= 0", false),
    ] {
        let text = format!(
            "selvedge::lifecycle! {{ machine M {{ window: i32; states initial final Open;
            send(n: u32): Open when {guard} => set {{ window -= n as i32 }}; }} }}"
        );
        assert_eq!(diagnosed(&text).is_empty(), is_enough, "{guard}");
    }
}

#[test]
fn functions_that_expand_past_the_limit_get_one_message() {
    let mut functions =
        "{ f4(a) } fn f0(a: u8) -> u8 { match a { 0 => 3, 1 => a, 2 => a / 2, _ => a / 3 } }".to_owned();
    for level in 1..=4 {
        functions += &format!("fn f{level}(a: u8) -> u8 {{ f{0}(f{0}(f{0}(a))) }}", level - 1);
    }
    assert_one_message(MACHINE, &[("{ a / 2 }", &functions, "more than 4096 cases")]);
}
