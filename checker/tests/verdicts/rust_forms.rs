//! Verdicts about whole integers, the order of lists, and the author's Rust functions.

use crate::plan::planned;
use crate::unbounded::support::{is_proved, shown};
use selvedge_engine::Options;
use selvedge_report::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict::{self, Holds, Violated};
use selvedge_tests::need;

/// Returns the two declarations of a text, in which `«right¦faulty»` marks where they differ.
fn twins(text: &str) -> [String; 2] {
    [0, 1].map(|side| text.split(['«', '»']).map(|part| part.split('¦').nth(side).unwrap_or(part)).collect())
}

#[track_caller]
fn assert_verdict(text: &str, verdict: Verdict) -> Report {
    let report = planned(text, &Options { threads: Some(1), ..Options::default() });
    assert_eq!(report.verdict, verdict, "{text}\n{}", shown(&report));
    report
}

/// Asserts that the first twin passes and the second fails. Returns the report of the second.
#[track_caller]
fn assert_told_apart(text: &str) -> Report {
    let [right, faulty] = twins(text);
    assert_verdict(&right, Holds);
    assert_verdict(&faulty, Violated)
}

#[test]
fn the_declared_parsers_are_proved() {
    need!(Z3);
    for text in
        [include_str!("../../../tests/generated/chunked.life"), include_str!("../../../tests/generated/utf8.life")]
    {
        assert_verdict(text, Holds);
    }
}

#[test]
fn a_fault_beyond_63_bits_is_found() {
    need!(Z3);
    assert_told_apart(
        "machine M { n: u64 = 0; states initial final A;
        put(n): A when n <= «u64::MAX / 2¦u64::MAX / 2 + 1»; always below: self.n >> 63 == 0; }",
    );
}

#[test]
fn a_constant_has_the_width_of_its_type_and_bytes_have_their_order() {
    for (value, expected) in [
        ("(TOP << 4) as u32", u32::from(0xf3_u8 << 4)),
        ("u32::from(!TOP)", u32::from(!0xf3_u8)),
        ("(b'a' << 4) as u32", u32::from(b'a' << 4)),
        ("TOP.wrapping_add(20) as u32", u32::from(0xf3_u8.wrapping_add(20))),
        ("self.spare.unwrap_or(0).wrapping_sub(1) as u32", u32::from(0_u8.wrapping_sub(1))),
        ("u32::from_be_bytes([0, TOP, 2, self.byte])", u32::from_be_bytes([0, 0xf3, 2, 7])),
        ("i16::from_le_bytes([self.byte, TOP]) as u32", i32::from(i16::from_le_bytes([7, 0xf3])).cast_unsigned()),
    ] {
        let text = format!(
            "const TOP: u8 = 0xf3; machine M {{ byte: u8 = 7; spare: Option<u8> = None; n: u32 = 0; states initial A, final B;
            go: A -> B => set {{ n = {value} }}; always differs: self in B implies self.n != {expected}; }}"
        );
        assert_verdict(&text, Violated);
    }
}

#[test]
fn a_rule_must_hold_with_both_widths_of_usize() {
    need!(Z3);
    let report = assert_told_apart(
        "machine M { n: usize = 0; states initial final A;
        put(size: u32): A when size > 0 => set { n = (size as usize).«saturating¦wrapping»_add(1) };
        always grows: step of M by put: before.n > 0 implies after.n > 0; }",
    );
    assert!(shown(&report).contains("where a `usize` has 32 bits"), "{}", shown(&report));
}

#[test]
fn the_width_of_usize_also_decides_which_other_rows_change() {
    need!(Z3);
    assert_told_apart(
        "context c { entity E { key id: i64; n: usize; is_hit: bool; states initial final A; }
        command Make(id: i64, n: u32) on E[id] {
            made when absent => create, set { n = input.n as usize, is_hit = false }; kept otherwise => keep; }
        command Hit(id: i64) on E[id] { kept when absent => keep;
            hit otherwise => keep, also each e in E: e.id != input.id && e.n «>¦>=» usize::MAX { set { is_hit = true } }; }
        always none_is_hit: all e in E: !e.is_hit; }",
    );
}

#[test]
fn each_edit_of_a_list_keeps_the_order_that_it_should() {
    need!(Z3);
    for edit in ["pop()", "pop_front()", "truncate(2)", "remove(0)"] {
        assert_told_apart(&format!("machine M {{ times: Vec<u8> = []; states initial final A;
            add(time: u8): A when self.times.len() < 4 && «self.times.iter().all(|old| *old <= time)¦self.times.first().is_none_or(|old| *old <= time)» => set {{ times = self.times.push(time) }};
            take: A when !self.times.is_empty() => set {{ times = self.times.{edit} }};
            always ascending: self.times.iter().enumerate().all(|(i, a)| self.times.iter().enumerate().all(|(j, b)| j <= i || a <= b)); }}"));
    }
}

#[test]
fn a_total_follows_the_element_that_is_removed() {
    need!(Z3);
    assert_told_apart("machine M { sizes: Vec<u8> = []; total: u16 = 0; states initial final A;
        add(size: u8): A when self.sizes.len() < 9 && self.total < 9000 => set { sizes = self.sizes.push(size), total += size as u16 };
        take: A when let Some(size) = self.sizes.«last¦first»() => set { sizes = self.sizes.pop(), total = self.total.saturating_sub(*size as u16) };
        always adds_up: self.total == sum(x as u16 for x in self.sizes); }");
}

#[test]
fn retain_keeps_just_the_elements_that_pass() {
    need!(Z3);
    assert_told_apart(
        "machine M { ids: Vec<u64> = []; floor: u64 = 0; states initial final A;
        add(id: u64): A when id > self.floor && self.ids.len() < 9 => set { ids = self.ids.push(id) };
        free(floor): A => set { ids = self.ids.retain(|id| *id «>¦>=» floor) };
        always above: self.ids.iter().all(|id| *id > self.floor); }",
    );
}

#[test]
fn a_lemma_about_order_proves_that_no_chunk_follows_the_trailer() {
    need!(Z3);
    let lemma = "always ordered: (self in Writing implies !self.end_sent && !self.queue.contains(&End))
        && (self.end_sent implies !self.queue.contains(&Chunk))
        && self.queue.iter().enumerate().all(|(i, a)| *a != End || self.queue.iter().enumerate().all(|(j, b)| j <= i || *b != Chunk));";
    let text = crate::unbounded::support::with_rules(include_str!("../corpus/right/trailer.life"), &[lemma.to_owned()]);
    assert!(is_proved(&assert_verdict(&text, Holds), "chunk_after_end"));
}

#[test]
fn a_function_of_the_author_can_return_anything_and_a_path_says_so() {
    need!(Z3);
    let report = assert_told_apart(
        "machine M { fn crc(sum: u8, byte: u8) -> u8; sum: u8 = 0; states initial final A;
        feed(byte: u8): A => set { sum = crc(self.sum, byte) & «0x7f¦0xff» }; always low: self.sum < 128; }",
    );
    let text = shown(&report);
    assert!(text.contains("result_of_crc") && text.contains("assumes results of `crc`"), "{text}");
}

#[test]
fn fairness_does_not_choose_the_result_of_a_function() {
    for transitions in [
        "go: A -> B when is_ready(self.n); «go: A -> C;¦stop: A -> C;»",
        "go: A when self.left > 0 => set { flag = is_ready(self.n)«, left -= 1¦» }; done: A -> B; stop: A -> C;",
        "go: A -> B when is_ready(self.n); go: A«¦ => set { flag = true }; stop: A» -> C;",
    ] {
        let [sure, chosen] = twins(&format!(
            "machine M {{ fn is_ready(n: u8) -> bool; n: u8; left: u8 = 3; flag: bool = false;
            states initial A, final B, final C; {transitions} eventually ends under fair go: self in B | C; }}"
        ));
        assert!(Declaration::parse("m.life", &sure, false).is_ok(), "{sure}");
        let refusal = Declaration::parse("m.life", &chosen, false).expect_err("it is refused").message;
        assert!(refusal.contains("fairness must not choose it"), "{refusal}");
    }
}

#[test]
fn a_way_back_does_not_choose_the_result_of_a_function() {
    let [sure, chosen] = twins(
        "machine M { fn is_ready(n: u8) -> bool« { n == 0 }¦;» n: u8 = 0; states initial A, B; resettable;
        go: A -> B; back: B -> A when is_ready(self.n); }",
    );
    assert_verdict(&sure, Holds);
    let refusal = Declaration::parse("m.life", &chosen, false).expect_err("it is refused").message;
    assert!(refusal.contains("a result that `is_ready` never has"), "{refusal}");
}
