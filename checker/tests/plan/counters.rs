//! Paths that have to count far: the guided search repeats stretches, looks ahead at guards, and leaps.

use super::{planned, with_items, without_solver};
use crate::unbounded::support::{declared, rule, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::CheckPlan;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;

/// Checks a text by runs alone. A search of arrangements would count too, for seconds.
pub(super) fn searched(text: &str) -> Report {
    let others = ["arrangements", "derived bounds:3", "derived bounds:4"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist");
    plan.check_interpreted(&declared(text), &without_solver()).expect("it can be checked")
}

#[track_caller]
pub(super) fn assert_missing(text: &str, expected: &[&str]) {
    let report = searched(text);
    assert_eq!(report.coverage.outcomes.missing, expected, "{text}\n{}", shown(&report));
}

#[track_caller]
pub(super) fn assert_refuted(text: &str) {
    let report = searched(text);
    assert!(rule(&report, "r").path.is_some(), "{text}\n{}", shown(&report));
}

const SESSION: &str = "machine Session {
    nonce: u32 = 0;
    states initial Open, final Worn;
    send: Open -> Worn when self.nonce == 3_000_000_000;
    ITEMS
}";

#[test]
#[ignore = "slow: takes several seconds"]
fn an_outcome_is_reached_after_billions_of_steps_if_they_lead_there() {
    let send = |guard: &str, stride: u32| {
        let item =
            format!("send: Open when self.nonce < 4_000_000_000 {guard} => set {{ nonce = self.nonce + {stride} }};");
        with_items(SESSION, &[&item])
    };
    assert_missing(&send("", 1), &[]);
    assert_missing(&send("", 3), &[]);
    assert_missing(&send("", 7), &["Send.worn"]);
    assert_missing(&send("&& self.nonce != 2_000_000_000", 1), &["Send.worn"]);
    assert_missing(&send("&& self.nonce / 1_000_000_000 != 1", 1), &["Send.worn"]);
}

#[test]
fn a_leap_takes_a_loop_within_a_loop() {
    let text = "machine Mirror {
        copied: u32 = 0; saved: u32 = 0;
        states initial Copying, Saving, final Clean;
        copy: Copying -> Saving when self.copied - self.saved == 100;
        copy: Copying => set { copied = min(self.copied + 1, 4_000_000_000) };
        save: Saving -> Clean when self.copied == 100_000_000;
        save: Saving -> Copying => set { saved = self.copied };
    }";
    assert_missing(text, &[]);
}

#[test]
fn a_counterexample_beyond_a_leap_is_executed_or_named() {
    let text = "machine Log { next: u32 = 0; has_wrapped: Bool = false; states initial final Open;
        write: Open when self.next >= LAST => set { next = 0, has_wrapped = true };
        write: Open => set { next = self.next + 1 };
        always r: !self.has_wrapped; }";
    let report = searched(&text.replace("LAST", "30_000"));
    assert_eq!(rule(&report, "r").path.as_deref().map(<[_]>::len), Some(30_002), "{}", shown(&report));

    let report = searched(&text.replace("LAST", "30_000_000"));
    assert_eq!(rule(&report, "r").verdict, Verdict::Incomplete);
    assert!(shown(&report).contains("A run of 30,000,002 steps breaks `r`"), "{}", shown(&report));
    assert!(shown(&report).contains("Next: check once with smaller limits"), "{}", shown(&report));
}

#[test]
fn a_rule_breaks_where_a_counter_wraps_around() {
    assert_refuted(
        "machine Stream { sent: u16 = 0; is_used: Bool = false; states initial final Open;
            send: Open => set { sent = (self.sent + 1) % 16384, is_used = true };
            always r: self.is_used implies self.sent != 0; }",
    );
}

#[test]
fn a_number_is_raised_in_one_state_for_a_guard_of_another() {
    let text = "machine Block { stale: u16 = 0; states initial Open, Full, final Collected;
        overwrite: Open => set { stale = min(self.stale + 1, 65535) };
        close: Open -> Full;
        collect: Full -> Collected when self.stale >= 700; }";
    assert_missing(text, &[]);
}

#[test]
fn a_far_outcome_is_sought_however_its_states_are_written() {
    for source in ["any", "Live", "{Idle, Busy}", "Busy"] {
        let text = format!(
            "machine Ring {{ used: u16 = 0; is_lossy: Bool = false; states initial Idle, final Busy; group Live: {{Idle, Busy}};
                arrive: any when self.used < 512 => set {{ used = self.used + 1 }};
                start: Idle -> Busy;
                overrun: {source} when self.used == 512 => set {{ is_lossy = true }}; }}"
        );
        assert_missing(&text, &[]);
    }
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_path_stops_at_its_own_limits_and_at_those_of_other_commands() {
    let mower = searched(include_str!("../corpus/faulty/mower_return.life"));
    assert!(rule(&mower, "no_deep_discharge").path.is_some(), "{}", shown(&mower));
    assert_missing(include_str!("../corpus/right/jit_tiering.life"), &[]);
}

#[test]
fn a_long_counterexample_has_no_needless_timeout() {
    let report = searched(include_str!("../corpus/faulty/induction_hob.life"));
    let steps = rule(&report, "fuse_holds").path.as_deref().map_or(0, <[_]>::len);
    assert!((600..1_200).contains(&steps), "{}", shown(&report));
}

#[test]
fn a_whole_timeout_is_repeated() {
    assert_refuted(
        "machine Burner { ticks: u16 = 0; failures: u8 = 0; states initial final Trying;
            tick: Trying when self.ticks < 300 => set { ticks = self.ticks + 1 };
            tick: Trying => set { ticks = 0, failures = min(self.failures + 1, 255) };
            always r: self.failures < 5; }",
    );
}

#[test]
fn two_counters_that_are_out_of_step_run_out() {
    assert_refuted(
        "machine Motor { timer: u16 = 0; rested: u32 = 0; states initial Resting, Ready, Running;
            tick: Resting -> Ready when self.timer >= 300 => set { timer = 0 };
            tick: Resting => set { timer = self.timer + 1, rested = min(self.rested + 1, 4_000_000_000) };
            tick: Running when self.timer < 180 => set { timer = self.timer + 1 };
            start: Ready -> Running;
            trip: Running -> Resting => set { rested = 0 };
            always r: self in Ready implies self.rested >= 300; }",
    );
}

#[test]
fn a_list_is_filled_with_different_numbers() {
    let text = "machine Keys { down: List<u8> = []; states initial Reporting, final Overrun;
        press(code: u8): Reporting when input.code < 100 || input.code in self.down;
        press(code: u8): Reporting when len(self.down) < 40 => set { down = append(self.down, input.code) };
        press(code: u8): Reporting -> Overrun; }";
    assert_missing(text, &[]);
}

#[test]
fn runs_test_the_built_in_rules_if_a_command_has_too_many_inputs_for_a_search() {
    let names = ["a", "b", "c", "d", "e", "f", "g"];
    let fields = names.map(|name| format!("{name}: u8 = 0;")).concat();
    let limits = names.map(|name| format!("input.{name} < 24")).join(" && ");
    let steps = names.map(|name| format!("{name} = (self.{name} + 1) % 24")).join(", ");
    let text = &format!(
        "machine Alarm {{ {fields} states initial final On; adjust({}): On when {limits}; advance: On => set {{ {steps} }}; }}",
        names.join(", ")
    );
    let report = planned(text, &without_solver());
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
    let scope = report.scope("wire_as_declared").expect("it is built in");
    assert!(scope.reason.contains("too many combinations") && scope.reason.contains("random runs"), "{}", scope.reason);
}

#[test]
fn a_chain_of_rows_is_built() {
    let text = "context forum { entity Post { key id: Int; parent: ref Post?; depth: u8; states initial Draft, final Shown; move show: Draft -> Shown; }
        error Refused {}
        command Start(id: Int) on Post[id] { started when absent => create, set { depth = 0 }; idle otherwise => keep; }
        command Show(id: Int) on Post[id] { shown when in Draft => move show; idle otherwise => keep; }
        command Reply(id: Int, parent: ref Post) on Post[id] {
            idle when present || !(Post[input.parent] in Shown) => reject Refused;
            too_deep when Post[input.parent].depth >= 25 => reject Refused;
            replied otherwise => create, set { parent, depth = Post[input.parent].depth + 1 }; } }";
    assert_missing(text, &[]);
}
