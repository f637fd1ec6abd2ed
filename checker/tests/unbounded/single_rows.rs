//! The invariants of one row that the inference finds. Each can be kept in a proof file, and then is enough.

use crate::plan::laws::with_kept_proofs;
use crate::unbounded::support::{declared, is_proved, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_tests::need;

/// Asserts that the rule `r` is proved with an invariant that contains some words.
#[track_caller]
pub(super) fn assert_inferred(text: &str, words: &str) {
    let options = Options { threads: Some(1), ..Options::default() };
    let (report, proof_file) = with_kept_proofs(text, &options);
    assert!(is_proved(&report, "r") && proof_file.contains(words), "{proof_file}\n{}", shown(&report));

    let others = ["inference", "runs:2", "runs:4", "runs:5", "runs:6"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist");
    let report = plan.check_interpreted(&with_proof_text(declared(text), &proof_file), &options);
    let report = report.expect("it can be checked");
    assert!(is_proved(&report, "r") && !shown(&report).contains(".proof:"), "{proof_file}\n{}", shown(&report));
}

#[test]
fn a_limit_follows_a_number_through_a_list() {
    need!(Z3);
    let text = "machine Lift { floor: u8 = 0; target: u8 = 0; calls: List<u8> = []; states initial final On;
        call(to: u8): On when input.to <= 40 => set { calls = append(self.calls, input.to) };
        depart(to: u8): On when input.to in self.calls => set { target = input.to };
        up: On when self.floor < self.target => set { floor = self.floor + 1 };
        always r: self.floor <= 40; }";
    assert_inferred(text, "in a.calls");
}

#[test]
fn the_elements_of_a_list_are_compared_with_a_field() {
    need!(Z3);
    let text = "machine Parser { depth: u8 = 0; objects: List<u8> = []; states initial final On;
        open: On when self.depth < 64 => set { depth = self.depth + 1, objects = append(self.objects, self.depth + 1) };
        open_array: On when self.depth < 64 => set { depth = self.depth + 1 };
        close: On when self.depth > 0 => set { depth = self.depth - 1, objects = remove(self.objects, self.depth) };
        always r: self.depth == 0 implies len(self.objects) == 0; }";
    assert_inferred(text, "a.depth");
}

#[test]
fn the_sum_of_a_list_is_part_of_an_equation() {
    need!(Z3);
    let text = "machine Dma { chain: List<u16> = []; total: u32 = 0; moved: u32 = 0; states initial final On;
        add(bytes: u16): On when self.total + u32(input.bytes) <= 32768
            => set { chain = append(self.chain, input.bytes), total = self.total + u32(input.bytes) };
        done(bytes: u16): On when first d in self.chain: d == input.bytes
            => set { chain = remove(self.chain, input.bytes), moved = min(self.moved + u32(input.bytes), 4_000_000_000) };
        always r: len(self.chain) == 0 implies self.moved == self.total; }";
    assert_inferred(text, "sum(");
}

#[test]
fn integers_of_two_widths_are_compared() {
    need!(Z3);
    let text = "machine Pump { stock: u32 = 50_000; due: u16 = 0; has_run_dry: Bool = false; states initial final On;
        order: On when self.stock >= 1000 => set { due = 1000 };
        stroke: On when self.due > 0 => set { due = self.due - 1, stock = max(self.stock - 1, 0), has_run_dry = self.stock == 0 };
        always r: !self.has_run_dry; }";
    assert_inferred(text, "Int(a.due)");
}

#[test]
fn a_number_that_doubles_gets_a_table_of_limits() {
    need!(Z3);
    let text = "machine Path { enum Pace { Quick, Slow } pace: Pace = Quick; is_late: Bool = false;
        wait: u32 = 1000; errors: u8 = 0; states initial Active, final Dead;
        answer(wait): Active when input.wait >= 1000 => set { errors = 0, pace = Quick, is_late = false };
        miss: Active when !self.is_late => set { is_late = true };
        time_out: Active -> Dead when self.errors >= 12 && self.pace == Slow;
        time_out: Active when self.is_late && self.errors < 12
            => set { errors = self.errors + 1, wait = min(2 * self.wait, 4_000_000), pace = Slow, is_late = false };
        always r: self in Dead implies self.wait == 4_000_000; }";
    assert_inferred(text, "2000000");
}

#[test]
fn a_number_is_followed_while_it_is_present() {
    need!(Z3);
    let text = "machine Arena { top: u32 = 0; objects: u32 = 0; states initial Open, Scoped { mark: u32, marked: u32 };
        alloc(bytes: u32): {Open, Scoped} when bytes >= 16 && self.top + bytes <= 4096
            => set { top += bytes, objects = self.objects.saturating_add(1) };
        enter: Open -> Scoped { mark: self.top, marked: self.objects };
        leave: Scoped -> Open => set { top = self.mark, objects = self.marked };
        always r: self.objects <= 256; }";
    assert_inferred(text, "a.marked");
}

#[test]
fn a_limit_of_the_elements_is_tried_for_the_fields() {
    need!(Z3);
    let text = "machine Upload { parts: u32 = 0; sent: u32 = 0; flying: List<u32> = []; states initial Fresh, final On;
        begin(size: u32): Fresh -> On when size <= 640_000 => set { parts = size / 64 };
        send: On when self.sent < self.parts => set { sent += 1, flying = append(self.flying, self.sent + 1) };
        always r: all p in self.flying: p <= 10_000; }";
    assert_inferred(text, "a.parts");
}

#[test]
fn a_counter_follows_one_variant_in_a_list() {
    need!(Z3);
    let text = "machine Pipeline { enum Sent { Query, Sync } queue: List<Sent> = []; callers: u16 = 0; states initial final On;
        query: On when self.callers < 64 => set { queue = append(self.queue, Query), callers += 1 };
        sync: On => set { queue = append(self.queue, Sync) };
        answer: On when Query in self.queue => set { queue = remove(self.queue, Query), callers = self.callers.saturating_sub(1) };
        always r: Query in self.queue implies self.callers > 0; }";
    assert_inferred(text, "count(");
}
