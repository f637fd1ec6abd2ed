//! Each liveness rule gets a bound that is small enough to finish, and no smaller bound hides what a larger one shows.

use super::{assert_holds_only_within_bound, assert_rule, planned, with_items, without_solver};
use crate::unbounded::support::{rule, shown};
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict::{Holds, Incomplete, Violated};
use selvedge_tests::need;

/// Clients can raise `polls` for ever, so no bound with all their commands has an end.
const REQUEST: &str = "machine Request {
    polls: u32 = 0;
    is_muted: Bool = false;
    states initial Sent, final Done;
    poll: Sent => set { polls = min(self.polls + 1, 4000000000) };
    answer: Sent -> Done when !self.is_muted;
    eventually ends under fair Answer: self in Done;
    ITEMS
}";

#[test]
fn a_derived_bound_stops_the_clients_that_count_for_ever() {
    let limited = assert_holds_only_within_bound(&with_items(REQUEST, &[]), "ends");
    assert!(limited.contains(" until "), "{limited}");
}

#[test]
fn the_bound_of_a_rule_grows_by_commands_and_by_counting() {
    for guard in ["", "when self.polls == 2", "when self.polls == 200"] {
        let mute = format!("mute: Sent {guard} => set {{ is_muted = true }};");
        assert_rule(&with_items(REQUEST, &[&mute]), "ends", Violated);
    }
}

#[test]
fn a_counter_of_a_fair_command_is_not_cut_off() {
    let text = with_items(REQUEST, &[]).replace("fair Answer", "fair Poll").replace("4000000000", "50");
    assert_rule(&text, "ends", Violated);
}

#[test]
fn the_inputs_of_a_fair_command_matter_only_in_the_states_of_the_cycle() {
    let text = "machine Pairing {
        matches: Bool = false;
        states initial Asked, Compared, final Paired;
        compare(shown: Int, typed: Int): Asked -> Compared => set { matches = input.shown == input.typed };
        pair: Compared -> Paired when self.matches;
        eventually ends under fair Compare, fair Pair: self in Paired;
        ITEMS
    }";
    assert_rule(&with_items(text, &[]), "ends", Violated);

    // Now some input would help, and the bound may only lack it.
    let again = "compare(shown: Int, typed: Int): Compared -> Paired when (input.shown.rem_euclid(1000003) * 7919).rem_euclid(1000003) == 1234;";
    let report = planned(&with_items(text, &[again]), &without_solver());
    assert_ne!(rule(&report, "ends").verdict, Violated, "{}", shown(&report));
}

/// The zones allow the cycle of renewals, but no execution confirms it, because its stored duration grows.
#[test]
fn a_bound_with_fewer_commands_does_not_hide_a_suspected_cycle() {
    for (fields, states) in [("ttl: Duration = 30s;", "Held"), ("", "Held { ttl: Duration = 30s }")] {
        let text = format!(
            "machine Lease {{ start: Timestamp = now; {fields} states initial {states}, final Lapsed;
                renew: Held when now - self.start + 30s > self.ttl => set {{ ttl = now - self.start + 30s }};
                lapse: Held -> Lapsed due self.start + self.ttl;
                eventually ends: self in Lapsed; }}"
        );
        let report = planned(&text, &without_solver());
        let has_held = !super::proposed_bounds(&text).is_empty();
        assert!(report.verdict != Holds && !has_held, "{}", shown(&report));
    }
}

/// Only one amount ends the wait.
const BILL: &str = "machine Bill {
    owed: u16 = 0;
    states initial Idle, Open;
    charge(owed): Idle -> Open;
    pay(amount: u32): Open -> Idle when input.amount == self.owed as u32 * 2 + 7;
    ITEMS
}";

const PAID: &str = "eventually paid under fair pay: self in Open leads to self in Idle;";

#[test]
fn a_row_that_only_a_declared_bound_keeps_stuck_refutes_no_claim_about_all_worlds() {
    let without_amount = "bound small { owed: {1}; amount: {1}; }";
    let with_amount = "bound first { owed: {1}; amount: {9}; }";
    for (claim, name) in [(PAID, "paid"), ("resettable;", "rows_come_back")] {
        for bounds in [&[without_amount][..], &[with_amount, without_amount]] {
            assert_rule(&with_items(BILL, &[&[claim], bounds].concat()), name, Incomplete);
        }

        let text = with_items(BILL, &[claim, without_amount]);
        let report = planned(&text, &Options { bound: Some("small".into()), ..without_solver() });
        assert_eq!(rule(&report, name).verdict, Violated, "{}", shown(&report));
    }

    let quorum = "context vote {
        entity Voter { key id: Int; states initial final Here; }
        command Join(id: Int) on Voter[id] { joined when absent => create; again otherwise => keep; }
        eventually quorum under fair Join: count(v in Voter) >= 3;
        bound small { Voter: 2; }
    }";
    assert_rule(quorum, "quorum", Incomplete);
}

#[test]
fn a_bound_that_lacks_the_value_which_a_command_reads_refutes_nothing() {
    let ends = "eventually ends under fair End: all j in Job: j in Busy leads to j in Idle;";
    for (of_entity, claim, name) in [("", ends, "ends"), ("resettable;", "", "rows_come_back")] {
        for bound in ["", "bound small { Job: 1; End.claim: {1}; }"] {
            let text = format!(
                "context jobs {{
                    entity Job {{ key id: Int; claim: u32; {of_entity} states initial Idle, Busy; move go: Idle -> Busy; move end: Busy -> Idle; }}
                    command Go(id: Int, n: u8) on Job[id] {{
                        made when absent => create, set {{ claim = u32(input.n) + 500 }};
                        began when in Idle => move go;
                        no otherwise => keep;
                    }}
                    command End(id: Int, claim: u32) on Job[id] reads claim {{ ended when in Busy => move end; no otherwise => keep; }}
                    {claim} {bound}
                }}"
            );
            assert_rule(&text, name, Incomplete);
        }
    }
}

#[test]
fn a_proof_counts_although_a_declared_bound_lacks_the_way_out() {
    need!(Z3);
    let report = planned(&with_items(BILL, &[PAID, "bound small { owed: {1}; amount: {1}; }"]), &Options::default());
    assert_eq!(report.verdict, Holds, "{}", shown(&report));
}

#[test]
fn a_row_that_no_input_can_free_is_not_resettable() {
    let text = "machine Valve {
        is_jammed: bool = false;
        level: u16 = 0;
        states initial Shut, Open;
        open(level, is_jammed): Shut -> Open;
        shut: Open -> Shut when !self.is_jammed;
        resettable;
        ITEMS
    }";
    for bound in ["", "bound small { level: {1}; }"] {
        assert_rule(&with_items(text, &[bound]), "rows_come_back", Violated);
    }
}
