//! Runs across a migration with messages, and what `migrate` takes from a check.

use super::cases::{expect, next, without_solver};
use super::options;
use selvedge_checker::__private::migrate::MigrateOptions;
use selvedge_report::verdict::Exit;
use selvedge_tests::need;

const SHOP: &str = r#"#[allow(events_rebuild_rows, reason = "the events only notify")]
context test.shop @ "1" {
    const FEE = 100;
    newtype Cents(Int in 0..=9999);
    entity Order { key id: Int; paid: Cents; states initial Placed, final Paid; move pay: Placed -> Paid; }
    event Asked { id: Int, amount: Cents }
    command Place(id: Int) on Order[id] {
        placed when absent => create, set { paid = 0 }, emit Asked { amount = FEE };
        again otherwise => keep;
    }
    command Pay(id: Int, amount: Cents) on Order[id] from Charged {
        paid when in Placed => move pay, set { paid = input.amount };
        stale otherwise => keep;
    }
    outside bank {
        entity Charge { key id: Int; amount: Cents; states initial final Made; }
        event Charged { id: Int, amount: Cents }
        command Debit(id: Int, amount: Cents) on Charge[id] from Asked {
            made when absent => create, set { amount }, emit Charged;
            again otherwise => keep;
        }
    }
    always enough: step of Order by Pay.paid: after.paid >= FEE;
    always charged: all o in Order: o in Paid implies Charge[o.id] is some;
}"#;

/// Options with which no run gets far enough, so that only the proofs stand between a fault and a pass.
pub(super) fn with_short_runs(mut options: MigrateOptions) -> MigrateOptions {
    options.check.limits.depth = Some(1);
    options
}

#[test]
fn a_message_that_waits_during_the_step_refutes_a_rule() {
    let new = next(SHOP, &[("FEE = 100", "FEE = 120")]);
    let path = ["rule `enough`: violated in this run", "old Place(", "before.sql", "new Pay(", "amount: 100"];
    expect(SHOP, &new, &without_solver(&["offline"]), Exit::Violated, &path);
}

#[test]
fn a_rule_over_steps_is_proved_with_the_messages_of_both_versions() {
    need!(Z3);
    let old = SHOP.replace(">= FEE", ">= 100");
    let new = next(&old, &[("FEE = 100", "FEE = 120")]);
    expect(&old, &new, &options(&[""]), Exit::Holds, &["rule `enough`: proved", "with the messages of both"]);

    let careless = old.replace("paid = input.amount", "paid = 1");
    expect(&careless, &new, &options(&[""]), Exit::Violated, &["rule `enough`: violated", "old Pay("]);
    expect(&careless, &new, &with_short_runs(options(&[""])), Exit::Inconclusive, &["rule `enough`: incomplete"]);
}

#[test]
fn a_filled_field_costs_only_the_proofs_that_read_it() {
    need!(Z3);
    let edits = [("paid: Cents;", "paid: Cents; tip: Cents;"), ("paid = 0", "paid = 0, tip = 0")];
    let filled = options(&["offline", "default Order.tip=1"]);

    let guarded = next(SHOP, &edits).replace("when in Placed", "when in Placed && self.tip < input.amount");
    expect(SHOP, &guarded, &filled, Exit::Holds, &["rule `enough`: proved", "rule `charged`: proved"]);
    let reduced = next(SHOP, &edits).replace("paid = input.amount", "paid = max(input.amount - self.tip, 0)");
    expect(SHOP, &reduced, &filled, Exit::Violated, &["rule `enough`: violated in this run", "(tip = 1)"]);
    expect(SHOP, &reduced, &with_short_runs(filled), Exit::Inconclusive, &["rule `enough`: incomplete"]);
}

/// The rule breaks if the first message is lost, or if both versions execute it.
#[test]
fn one_version_takes_each_message_of_the_outbox_once() {
    let old = r#"#[allow(events_rebuild_rows, reason = "the events only notify")]
    context test.relay @ "1" {
        newtype Count(Int in 0..=9);
        entity Job { key id: Int; runs: Count; states initial Open, final Shut; move shut: Open -> Shut; }
        event Started { id: Int }
        event Ended { id: Int }
        command Start(id: Int) on Job[id] { started when absent => create, set { runs = 0 }, emit Started; ended otherwise => keep, emit Ended; }
        command Work(id: Int) on Job[id] from Started { ran when present && self.runs < 8 => set { runs = self.runs + 1 }; stays otherwise => keep; }
        command Close(id: Int) on Job[id] from Ended { closed when in Open => move shut; stays otherwise => keep; }
        always once: count(j in Job: j in Shut && j.runs != 1) == 0;
    }"#;
    let new = next(old, &[("< 8", "< 7")]);
    expect(old, &new, &without_solver(&[]), Exit::Inconclusive, &["rule `once`: incomplete"]);
    expect(&old.replace("+ 1", "+ 2"), &new, &without_solver(&[]), Exit::Violated, &["violated in this run"]);
}

#[test]
fn a_built_in_rule_that_the_new_version_breaks_refuses_the_migration() {
    let old = r#"context test.bell @ "1" {
        entity Bell { key id: Int; at: Timestamp; states initial final Hung; }
        command Hang(id: Int) on Bell[id] { hung when absent => create, set { at = now + 1h }; again otherwise => keep; }
        command Ring(id: Int) on Bell[id] due self.at { rung otherwise => set { at = now + 1d }; }
    }"#;
    let new = next(old, &[("now + 1d", "self.at - 1d")]);
    expect(
        old,
        &new,
        &without_solver(&[]),
        Exit::Violated,
        &["breaks a rule by itself", "`timers_advance`: violated by the new version alone"],
    );
    expect(old, &new, &without_solver(&["skip timers_advance"]), Exit::Holds, &["`timers_advance`: left out"]);
}

#[test]
fn a_command_that_its_version_no_longer_runs_is_no_step() {
    let old = r#"context test.upsert @ "1" {
        entity Cell { key id: Int; value: u8; states initial final Set; }
        command Put(id: Int, value: u8) on Cell[id] { made when absent => create, set { value }; put otherwise => set { value }; }
        always there: every step of Cell: after is some;
    }"#;
    for mode in ["", "offline", "hold back", "backfill"] {
        expect(old, &next(old, &[]), &without_solver(&[mode]), Exit::Holds, &["rule `there`: as in the old version"]);
    }
}

/// Two versions of a timer. The new one advances by a new field, which new commands never set to 0.
fn bells() -> (&'static str, String) {
    let old = r#"context test.bell @ "1" {
        entity Bell { key id: Int; at: Timestamp; states initial final Hung; }
        command Hang(id: Int) on Bell[id] { hung when absent => create, set { at = now + 1h }; again otherwise => keep; }
        command Ring(id: Int) on Bell[id] due self.at { rung otherwise => set { at = self.at + 1d }; }
    }"#;
    let edits = [
        ("at: Timestamp;", "at: Timestamp; days: u8;"),
        ("Hang(id: Int)", "Hang(id: Int, days: u8)"),
        ("absent => create, set {", "absent && input.days + input.days > 0 => create, set { days,"),
        ("again otherwise", "again when absent || present"),
        ("+ 1d", "+ self.days * 1d"),
    ];
    (old, next(old, &edits))
}

#[test]
fn a_timer_that_stays_due_only_for_old_rows_refuses_the_migration() {
    let (old, new) = bells();
    expect(old, &new, &without_solver(&["default Bell.days=0"]), Exit::Violated, &["`timers_advance`", "old Hang("]);

    let doubt = ["`timers_advance`: incomplete: no induction proves", "Install Z3"];
    expect(old, &new, &without_solver(&["default Bell.days=1"]), Exit::Inconclusive, &doubt);
    let skipped = without_solver(&["default Bell.days=1", "skip timers_advance"]);
    expect(old, &new, &skipped, Exit::Holds, &["(1 left out)", "`timers_advance`: left out"]);
}

#[test]
fn a_timer_is_proved_to_advance_for_old_rows() {
    need!(Z3);
    let (old, new) = bells();
    expect(old, &new, &options(&["default Bell.days=0"]), Exit::Violated, &["`timers_advance`", "old Hang("]);
    expect(old, &new, &options(&["default Bell.days=1"]), Exit::Holds, &["proved: every row is legal in both"]);
}

#[test]
fn no_run_passes_the_step_with_a_message_that_makes_it_fail() {
    let receiver = "event Placed { id: Int }
        command Bill(id: Int) on Invoice[id] from Placed { billed when absent => create; again otherwise => keep; }";
    let old = format!(
        r#"context test.billing @ "1" {{
        entity Order {{ key id: Int; states initial final Made; }}
        entity Invoice {{ key id: Int; states initial final Made; }}
        command Place(id: Int) on Order[id] {{
            again when present || Invoice[input.id] is some => keep;
            placed otherwise => create, emit Placed;
        }}
        {receiver}
    }}"#
    );
    let rule = "always billed: all o in Order: Invoice[o.id] is some;";
    let new = next(&old, &[(receiver, rule), ("emit Placed", "also Invoice[input.id] { create }")]);
    expect(&old, &new, &without_solver(&["offline"]), Exit::Inconclusive, &["rule `billed`: incomplete"]);
}

/// Each step of the counterexample counts all rows, and shortening it tries many parts.
#[test]
fn a_mended_limit_of_hundreds_of_rows_refuses_the_migration() {
    let old = r#"context test.seats @ "1" {
        entity Booking { key id: Int; states initial final Held; }
        error Full {}
        command Book(id: Int) on Booking[id] {
            full when present || count(b in Booking: b in Held) > 210 => reject Full;
            held otherwise => create;
        }
        always capacity: count(b in Booking: b in Held) <= 210;
    }"#;
    let new = next(old, &[("> 210", ">= 210")]);
    expect(old, &new, &without_solver(&[]), Exit::Violated, &["rule `capacity`: violated in this run"]);
}
