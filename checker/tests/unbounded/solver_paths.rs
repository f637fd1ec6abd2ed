//! The paths that Z3 finds without the help of a search.

use crate::unbounded::support::{declared, expanded, rule, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

fn checked_by_solver(text: &str) -> Report {
    let others = ["arrangements", "runs", "derived bounds:3", "derived bounds:4", "inference"].map(String::from);
    let rules = ["r".to_owned()];
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist").only_rules(&rules);
    let report = plan.check_interpreted(&declared(text), &Options::default()).expect("it can be checked");
    assert!(!shown(&report).contains("ended early"), "{}", shown(&report));
    report
}

/// Asserts that a path from Z3 of at least the given length breaks the rule `r`.
#[track_caller]
fn assert_refuted(text: &str, steps: usize) {
    let report = checked_by_solver(text);
    let length = rule(&report, "r").path.as_deref().map_or(0, <[_]>::len);
    assert!(length >= steps && shown(&report).contains("Z3 found the path"), "{}", shown(&report));
}

#[test]
fn two_rows_go_through_a_long_lifecycle() {
    need!(Z3);
    let stage = |n| {
        format!("step(code: Int) when self.stage == {n} && input.code * 7 == 8638 => set {{ stage = {} }}\n", n + 1)
    };
    let stages: String = (0..9).map(stage).collect();
    let short =
        format!("fields stage: u8;\nmake() => set {{ stage = 0 }}\n{stages}always r: count(x in E: x.stage == 9) < 2;");
    assert_refuted(&expanded(&short), 20);
}

#[test]
fn each_kind_of_counter_is_repeated_as_often_as_a_path_needs() {
    need!(Z3);
    for (next, last) in
        [("self.n.saturating_add(3)", 1900), ("self.n.saturating_sub(2)", 400), ("(self.n + 1) % 1200", 100)]
    {
        let text = format!(
            "machine Counter {{ n: u16 = 1000; bytes: u32 = 0; states initial final On;
                tick(size: u32): On => set {{ n = {next}, bytes = self.bytes.wrapping_add(size) }};
                always r: self.n != {last}; }}"
        );
        assert_refuted(&text, 300);
    }
}

#[test]
fn a_loop_adds_an_input_at_its_limit() {
    need!(Z3);
    let text = "machine Meter { spent: u32 = 0; states initial final On;
        debit(amount: u32): On when amount < 100_000 => set { spent = self.spent.saturating_add(amount) };
        always r: self.spent < 30_000_000; }";
    assert_refuted(text, 300);
}

#[test]
fn a_cycle_through_several_states_is_repeated() {
    need!(Z3);
    let text = "machine Uplink { missed: u16 = 0; states initial Ready, Listening, Adapting;
        send: Ready -> Listening;
        answer: Listening -> Ready => set { missed = 0 };
        silence: Listening -> Adapting => set { missed = self.missed.saturating_add(1) };
        adapt: Adapting -> Ready;
        always r: self.missed < 96; }";
    assert_refuted(text, 3 * 96);
}

#[test]
fn a_loop_that_skips_a_false_guard_refutes_nothing() {
    need!(Z3);
    let text = "machine Counter { n: u16 = 0; states initial final On;
        tick: On when self.n != 50 => set { n = self.n.saturating_add(1) };
        always r: self.n != 90; }";
    assert_eq!(rule(&checked_by_solver(text), "r").verdict, Verdict::Incomplete);
}

#[test]
fn a_question_about_a_list_follows_the_edits_of_all_earlier_steps() {
    need!(Z3);
    let text = "machine Queue { sizes: List<u16> = []; states initial final On;
        add(size: u16): On when self.sizes.len() < 2 => set { sizes = append(self.sizes, size) };
        never r: (first s in self.sizes: s * 3 == 3702) && sum(s for s in self.sizes) * 3 == 9999; }";
    assert_refuted(text, 3);
}

/// Z3 does not finish reading a definition that nests the tables of many keys.
#[test]
fn a_change_of_each_row_can_read_many_other_rows() {
    need!(Z3);
    let reads = ["E[input.other].a", "E[input.other].b", "E[input.other].c", "y.a", "y.b", "y.c"];
    let short = format!(
        "fields a: u8; b: u8; c: u8;
        entity F {{ key id: Int; states initial final Made; }}
        make(a: u8, b: u8, c: u8) when input.id * 7 > 8638 && input.id < 1241 => set {{ a, b, c }}
        command Mix(id: Int, other: Int) on F[id] {{
            done when absent && E[input.other] is some => create, also each y in E: y.a > 0 {{ set {{ a = min({}, 255) }} }};
            idle otherwise => keep;
        }}
        always r: count(x in E) < 6;",
        reads.join(" + ")
    );
    assert_refuted(&expanded(&short), 6);
}
