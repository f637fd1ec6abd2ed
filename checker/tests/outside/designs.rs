//! The designs in `examples/outside`: each holds, and fails with the fault that its first lines describe.

use super::{example, report};
use crate::time::edited;
use crate::unbounded::support::{checked, declared, is_proved, rule, shown};
use crate::witnesses::small::agree;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// An example, a part of it, the faulty form of that part, and the rule that finds the fault.
const FAULTS: [[&str; 4]; 5] = [
    ["fence", "self.claim == input.claim", "self.worker is some && self.worker == input.worker", "own_result"],
    ["webhooks", "input.status == Incomplete", "input.second < self.second", "agree"],
    [
        "early-webhook",
        "reject NoOrder;",
        "keep; #[allow(every_outcome_reached, reason = \"-\")] bad when self.id < 0 => reject NoOrder;",
        "paid",
    ],
    ["refunds", "insert(self.seen, input.refund)", "[input.refund]", "once"],
    ["charge", "+ 1 }, emit Asked { token = 0 }", "+ 1 }, emit Asked { token = self.attempt + 1 }", "once"],
];

#[test]
fn each_mended_design_holds_and_each_faulty_one_is_violated() {
    for [name, mended, faulty, finder] in FAULTS {
        let right = report(&example(name));
        assert_eq!(right.verdict, Verdict::Holds, "{name}: {}", shown(&right));
        let wrong = report(&edited(&example(name), mended, faulty));
        assert_eq!(rule(&wrong, finder).verdict, Verdict::Violated, "{name}: {}", shown(&wrong));
        println!(
            "{name}: {} and {} worlds, {:.3} and {:.3} s",
            right.worlds, wrong.worlds, right.seconds, wrong.seconds
        );
    }
}

#[test]
fn without_reads_a_worker_can_guess_the_next_claim() {
    let guessed = report(&edited(&example("fence"), "reads worker, claim", ""));
    assert_eq!(rule(&guessed, "own_result").verdict, Verdict::Violated);
}

#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn other_checkers_count_the_same_worlds() {
    for name in ["charge", "refunds"] {
        agree(&example(name), report(&example(name)).worlds);
    }
}

#[test]
fn a_design_that_fills_any_room_passes_only_with_a_proof() {
    need!(Z3);
    let text = "context meters {
        newtype Level(Int in 0..=1000);
        entity Meter { key id: Int; level: Level; states initial final Open; }
        entity Gauge { key id: Int; level: Level; states initial final Open; }
        event Rose { id: Int, level: Level }
        command Rise(id: Int, level: Level) on Meter[id] {
            opened when absent => create, set { level }, emit Rose { level = input.level };
            rose when input.level > self.level => set { level }, emit Rose { level = input.level };
            same otherwise => keep;
        }
        command Show(id: Int, level: Level) on Gauge[id] from Rose {
            opened when absent => create, set { level };
            shown otherwise => set { level };
        }
        bound one { level: 1..=3; Show.messages: 2; }
        always lags: all g in Gauge: Meter[g.id] is some && g.level <= Meter[g.id].level;
    }";
    let mut options = Options::default();
    options.unbounded.after_full_room = true;

    let proved = checked(&declared(text), &options);
    assert!(proved.verdict == Verdict::Holds && is_proved(&proved, "lags"), "{}", shown(&proved));

    let false_later = checked(&declared(&edited(text, "<= Meter[g.id].level", "<= 3")), &options);
    assert_eq!((false_later.verdict, false_later.bound.word()), (Verdict::Incomplete, "one"));
    assert!(shown(&false_later).contains("a path that breaks `lags`"), "{}", shown(&false_later));
}
