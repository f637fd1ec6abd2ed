//! Paths that keep to one policy for thousands of steps, with inputs that depend on the row.

use super::counters::{assert_missing, assert_refuted, searched};
use super::{planned, without_solver};
use crate::unbounded::support::{rule, shown};
use selvedge_report::verdict::Verdict;

/// Each refill echoes a nonce, and has to wait until the credit is used up.
const METER: &str =
    "machine Meter { credit: u32 = 0; loaded: u32 = 0; nonce: u16 = 700; states initial Ready, Refilling;
    ask: Ready -> Refilling when self.credit == 0 => set { nonce = self.nonce.wrapping_mul(3).wrapping_add(1) };
    grant(echo: u16, amount: u32): Refilling -> Ready when echo == self.nonce + 17 && amount / 10 <= 3_000
        => set { credit = amount, loaded = self.loaded.saturating_add(amount) };
    debit(amount: u32): Ready when amount <= 999 && amount <= self.credit => set { credit -= amount };
    always r: self.loaded < 2_000_000; }";

#[test]
fn inputs_follow_the_row_through_nested_loops() {
    assert_refuted(METER);
}

#[test]
fn no_rollout_passes_the_limit_on_the_depth() {
    let mut options = without_solver();
    options.limits.depth = Some(1_000);
    options.limits.worlds = Some(100);
    let report = planned(METER, &options);
    assert_eq!(rule(&report, "r").verdict, Verdict::Incomplete, "{}", shown(&report));
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_leap_of_the_swarm_reaches_an_outcome_only_if_the_rounds_do() {
    let text = "machine Node { sent: u32 = 0; left: u32 = 0; hours: u8 = 0; states initial Sending, final Worn;
        queue(parts: u32): Sending when self.left == 0 && parts > 20 && parts <= 32 && self.sent < LAST => set { left = parts };
        send: Sending when self.left > 0 => set { left -= 1, sent = self.sent.saturating_add(1) };
        hour: Sending => set { hours = self.hours.saturating_add(1) };
        renew: Sending -> Worn when self.sent >= 8_000_000 && self.hours >= 96; }";
    assert_missing(&text.replace("LAST", "9_000_000"), &[]);
    assert_missing(&text.replace("LAST", "7_999_968"), &["Renew.worn"]);
}

#[test]
fn a_hang_is_found_where_two_boundaries_meet() {
    let report = searched(
        "machine Store { files: u16 = 0; fill: u16 = 0; states initial Open, Closing, final Closed;
            write: Open when self.fill < 37 => set { fill += 1 };
            flush: Open when self.fill == 37 && self.files < 41 => set { fill = 0, files += 1 };
            flush: Closing when self.files < 41 || self.fill != 36 => set { fill = 0 };
            stop: Open -> Closing;
            close: Closing -> Closed when self.fill == 0;
            eventually r under fair flush, fair close: self in Closing leads to self in Closed; }",
    );
    assert_eq!(rule(&report, "r").verdict, Verdict::Violated, "{}", shown(&report));
}

#[test]
fn the_swarm_ends_although_it_can_take_no_transition() {
    let report = searched(
        "context c { entity Job { key id: Int; states initial Open, final Done; move end: Open -> Done; }
            command Add(id: Int) on Job[id] { added when absent && next(now, 1s) > now => create; idle otherwise => keep; }
            command End(id: Int) on Job[id] { ended when in Open && self.id == input.id => move end; idle otherwise => keep; }
            eventually r under fair End: all j in Job: j in Open leads to j in Done; }",
    );
    assert_ne!(rule(&report, "r").verdict, Verdict::Violated, "{}", shown(&report));
}
