//! Derived bounds and repeated timers find what short random runs miss, and never accuse a correct design.

use super::{ALARM, assert_rule, with_items};
use selvedge_engine::verdict::Verdict::{Holds, Incomplete, Violated};

/// Parcels that `Send` ships under a guard.
fn parcels(guard: &str, bound: &str) -> String {
    format!(
        "context post {{
            entity Parcel {{ key id: Int; grams: Int; states initial Packed, final Sent; move send: Packed -> Sent; }}
            command Pack(id: Int, grams: Int) on Parcel[id] {{
                packed when absent => create, set {{ grams }};
                forgotten when in Sent => delete;
                again otherwise => keep;
            }}
            command Send(id: Int) on Parcel[id] {{ sent when in Packed {guard} => move send; kept when absent || present => keep; }}
            eventually leaves under fair Send: all p in Parcel: p in Packed leads to p in Sent;
            {bound}
        }}"
    )
}

#[test]
fn liveness_is_tried_with_the_constants_of_the_guards_and_with_a_second_row() {
    for bound in ["", "bound light { Parcel: 1; grams: {1}; }"] {
        assert_rule(&parcels("", bound), "leaves", Holds);
        assert_rule(&parcels("&& self.grams < 31500", bound), "leaves", Violated);
        assert_rule(&parcels("&& (all p in Parcel: p.grams >= self.grams || p in Sent)", bound), "leaves", Violated);
    }
}

#[test]
fn a_row_that_a_derived_bound_cannot_address_is_no_violation() {
    let text = "context desk {
        newtype Number(Int in 0..=7);
        entity Roll { key id: Int; next: Number; states initial final Here; }
        entity Slip { key number: Number; states initial Drawn, final Called; move call: Drawn -> Called; }
        command Draw(id: Int) on Roll[id] {
            hung when absent => create, set { next = 0 };
            drawn when self.next < 7 && Slip[self.next] is none => set { next = self.next + 1 }, also Slip[self.next] { create };
            empty otherwise => keep;
        }
        command Call(number: Number) on Slip[number] { called when in Drawn => move call; idle when absent || present => keep; }
        eventually served under fair Call: all s in Slip: s in Drawn leads to s in Called;
        ITEMS
    }";
    assert_rule(&with_items(text, &[]), "served", Incomplete);
    assert_rule(&with_items(text, &["bound every { Slip: 0..=7; }"]), "served", Holds);
}

#[test]
fn a_timer_is_followed_through_many_firings() {
    let text = with_items(ALARM, &["never ends: some a in Alarm: a in Off;"]);
    assert_eq!(assert_rule(&text, "ends", Violated).coverage.outcomes.missing, [""; 0]);

    // No run repeats a timer this often, so only the derived bound gets there.
    assert_eq!(assert_rule(&text.replace("30", "300"), "ends", Violated).coverage.outcomes.missing, [""; 0]);
}

#[test]
fn a_counter_that_needs_a_new_row_each_time_reaches_its_end() {
    let text = "context exam {
        newtype Tries(Int in 0..=5);
        entity Student { key id: Int; tries: Tries; ends: Timestamp; states initial Ready, Sitting, final Passed, final Barred;
            move sit: Ready -> Sitting; move fail: Sitting -> Ready; move pass: Sitting -> Passed; move bar: Sitting -> Barred; }
        entity Paper { key id: String; states initial final Issued; }
        error Refused {}
        command Enrol(id: Int) on Student[id] { ok when absent => create, set { tries = 0, ends = now }; no otherwise => reject Refused; }
        command Sit(id: String, by_whom: ref Student) on Paper[id] {
            ok when absent && Student[input.by_whom] in Ready && Student[input.by_whom].tries < 5
                => create, also Student[input.by_whom] { move sit, set { tries = Student[input.by_whom].tries + 1, ends = now + 2h } };
            no otherwise => reject Refused;
        }
        command Pass(id: Int) on Student[id] { ok when in Sitting => move pass; no otherwise => reject Refused; }
        command End(id: Int) on Student[id] due self.ends when in Sitting { failed when self.tries < 5 => move fail; barred otherwise => move bar; }
    }";
    assert_rule(text, "every_outcome_reached", Holds);
}
