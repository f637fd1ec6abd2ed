//! Derived bounds and repeated timers find what short random runs miss, and never accuse a correct design.

use super::{ALARM, assert_holds_only_within_bound, assert_rule, planned, with_items};
use crate::unbounded::support::{rule, shown};
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict::{Holds, Incomplete, Violated};
use selvedge_tests::need;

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
        assert_holds_only_within_bound(&parcels("", bound), "leaves");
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
    assert_holds_only_within_bound(&with_items(text, &["bound every { Slip: 0..=7; }"]), "served");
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

#[test]
fn a_command_that_reads_its_row_gets_every_value_of_it() {
    let text = "context wiki {
        newtype Edits(Int in 0..=20);
        entity Page { key id: Int; edits: Edits; states initial Draft, final Out; move publish: Draft -> Out; }
        command Edit(id: Int) on Page[id] {
            made when absent => create, set { edits = 0 };
            edited when self.edits < 20 => set { edits = self.edits + 1 };
            kept otherwise => keep;
        }
        command Publish(id: Int, edits: Edits) on Page[id] reads edits {
            ok when in Draft && input.edits == self.edits => move publish;
            kept when absent || present => keep;
        }
        eventually out under fair Publish: all p in Page: p in Draft leads to p in Out;
        bound small {}
    }";
    assert_holds_only_within_bound(text, "out");
}

#[test]
fn a_field_of_a_rust_type_does_not_prevent_a_derived_bound() {
    let text = parcels("", "type Weight = f64;").replace("grams: Int", "grams: Weight");
    assert_holds_only_within_bound(&text, "leaves");
}

#[test]
fn a_search_that_is_unlikely_to_finish_waits_for_the_other_methods() {
    need!(Z3);
    let text = "context tank {
        newtype Litres(Int in 0..=100);
        entity Tank { key id: Int; size: Litres; level: Litres; mark: Litres; states initial final Here; }
        command Fill(id: Int, size: Litres, mark: Litres) on Tank[id] {
            made when absent => create, set { size, level = 0, mark };
            raised when self.level < self.size && self.level != self.mark => set { level = self.level + 1 };
            kept otherwise => keep;
        }
        always fits: all t in Tank: t.level <= t.size;
    }";
    // Here the arrangements appear a few at a time, so the known ones say little about the rest.
    let gradual = text
        .replace("size: Litres, mark: Litres)", "size: Litres)")
        .replace("level = 0, mark }", "level = 0, mark = 0 }")
        .replace("raised when", "marked when input.size <= self.level => set { mark = input.size }; raised when")
        .replace("!= self.mark", "== self.mark");

    let mut generous = Options::default();
    generous.limits.worlds = Some(1_000_000);
    for (text, options) in [(text, Options::default()), (&gradual, generous)] {
        let report = planned(text, &options);
        assert!(report.verdict == Holds && report.steps < 600_000, "{}", shown(&report));
    }
}

#[test]
fn a_world_within_a_transaction_exercises_no_rule() {
    need!(Z3);
    let receiver = |name: &str| {
        format!(
            "entity {name} {{ key id: Int; states initial final Here; }}
            command Make{name}(id: Int) on {name}[id] from Hired {{ ok when absent => create; kept otherwise => keep; }}"
        )
    };
    let text = "context office {
        entity Clerk { key id: Int; states initial final Here; }
        event Hired { id: Int }
        command Hire(id: Int) on Clerk[id] { ok when absent => create, emit Hired; kept otherwise => keep; }
        always r: all d in Desk: Badge[d.id] is none implies Clerk[d.id] is some;
        ITEMS
    }";
    let report = planned(&with_items(text, &[&receiver("Desk"), &receiver("Badge")]), &Options::default());
    assert!(rule(&report, "r").detail.ends_with("may be vacuous"), "{}", shown(&report));
}

#[test]
fn a_counter_that_creates_rows_does_not_keep_a_derived_bound_going() {
    let text = "context books {
        entity Book { key id: Int; last: Int; states initial final Open; }
        entity Page { key number: Int; states initial final Written; }
        command Write(id: Int) on Book[id] {
            begun when absent => create, set { last = 0 };
            written when self.last < 1000000 && Page[self.last + 1] is none => set { last = self.last + 1 }, also Page[self.last + 1] { create };
            full otherwise => keep;
        }
        always in_order: all p in Page: p.number == 1 || Page[p.number - 1] is some;
    }";
    assert_rule(text, "in_order", Incomplete);
}

/// The shortest run to the goal has an empty list, and so no record for `finish`.
#[test]
#[ignore = "slow: takes several seconds"]
fn a_fair_command_gets_a_record_that_the_derived_bound_can_store() {
    let text = "machine Batch {
        record Job { id: NUMBER, size: NUMBER }
        jobs: List<Job> = [];
        states initial Serving, Draining, final Idle;
        admit(id: NUMBER): Serving when len(self.jobs) < 2 => set { jobs = append(self.jobs, Job { id, size = 9 }) };
        finish(job: Job): {Serving, Draining} when input.job in self.jobs => set { jobs = remove(self.jobs, input.job) };
        drain: Serving -> Draining;
        unload: Draining -> Idle when len(self.jobs) == 0;
        eventually drains under fair Finish, fair Unload: self in Draining leads to self in Idle;
    }";
    for number in ["u8", "u32", "i64"] {
        assert_holds_only_within_bound(&text.replace("NUMBER", number), "drains");
    }
}
