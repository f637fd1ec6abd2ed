//! A check that neither holds nor is violated ends with a step, and taking it makes the check pass.

use super::within::pasted;
use super::{HOTEL, with_items};
use crate::commands::support::{Ran, Scratch, run_in};
use selvedge_tests::need;

const NO_SOLVER: [&str; 2] = ["--solver", "./no-solver"];

/// Only Z3 proves this of a computed number.
const UPSTAIRS: &str = "always upstairs: all g in Guest: g.room > 0;";

fn computed_hotel(items: &[&str]) -> String {
    let guarded = HOTEL.replace("came when absent", "came when absent && input.room > 0");
    with_items(&guarded.replace("set { room }", "set { room = input.room.div_euclid(2) + 1 }"), items)
}

fn check(text: &str, options: &[&str]) -> Ran {
    let scratch = Scratch::new("next-step");
    scratch.file("a.life", text);
    run_in(scratch.directory(), &[&["check", "-q", "a.life"], options].concat())
}

/// Returns the pieces of code in the next step of a check that has not passed.
#[track_caller]
fn proposed(text: &str, options: &[&str]) -> Vec<String> {
    let ran = check(text, options);
    let (_, step) = ran.out.split_once("  Next: ").unwrap_or_else(|| panic!("there is no step: {}", ran.text()));
    assert!([4, 5].contains(&ran.exit), "{}", ran.text());

    let (step, _) = step.split_once("\n\n").expect("the hint follows");
    step.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

#[track_caller]
fn assert_passes(text: &str, options: &[&str]) {
    let ran = check(text, options);
    assert!(ran.exit == 0 && !ran.out.contains("Next:"), "{}", ran.text());
}

#[test]
fn a_limit_is_dropped() {
    let text = with_items(HOTEL, &["bound b { Guest: 3; }"]);
    for option in ["--max-worlds", "--max-depth"] {
        assert_eq!(proposed(&text, &[&NO_SOLVER[..], &[option, "1"]].concat()), [option]);
    }
    assert_passes(&text, &NO_SOLVER);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_missing_solver_is_said_first_and_installed() {
    let text = computed_hotel(&[UPSTAIRS]);
    assert_eq!(proposed(&text, &NO_SOLVER)[0], "apt install z3");

    let out = check(&text, &NO_SOLVER).out;
    let position = |part: &str| out.find(part).unwrap_or_else(|| panic!("{part}: {out}"));
    assert!(position("cannot run") < position("always upstairs"), "{out}");
}

#[test]
fn a_rule_without_a_proof_gets_a_bound() {
    need!(Z3);
    let text = "context pairs {
        newtype Socks(Int in 0..=1000);
        entity Drawer { key id: Int; socks: Socks; spare: Socks; states initial final Open; }
        command Refill(id: Int, pairs: Socks, other: ref Drawer) on Drawer[id] {
            built when absent => create, set { socks = 0, spare = min(input.pairs.rem_euclid(50) * 2, 91) };
            refilled when Drawer[input.other] is some => set { socks = min(Drawer[input.other].spare, input.pairs * 2) };
            lost otherwise => keep;
        }
        never odd: some d in Drawer: d.socks == 77;
        ITEMS
    }";
    let text = with_items(text, &[]);
    assert_passes(&pasted(&text, &check(&text, &[]).out).expect("there is an edit"), &[]);
}

#[test]
#[ignore = "slow: tries every method"]
fn a_rule_that_holds_in_no_bound_can_be_left_out() {
    need!(Z3);
    let text = include_str!("../corpus/right/pg_pipeline.life");
    let selection = proposed(text, &[]).pop().expect("some options");
    assert_passes(text, &selection.split_whitespace().collect::<Vec<_>>());
}

#[test]
fn commands_that_mix_tenants_are_refused() {
    need!(Z3);
    let base = "context board {
        newtype Tenant(String);
        supplied tenant: Tenant isolates;
        record Id { tenant: Tenant, name: String }
        entity Job { key id: Id; FIELD; at: Timestamp; states initial Open, final Done; move end: Open -> Done; }
        command Post(id: Id, FIELD) on Job[id] { GUARD
            made when absent => create, set { other, at = now }; again otherwise => keep; }
        command End(id: Id) on Job[id] { ended when in Open => move end; again otherwise => keep; }
        always own: all j in Job: RULE;
        ITEMS
    }";
    for (field, rule) in [
        ("other: Tenant", "j.other == j.id.tenant"),
        ("other: Id", "j.other.tenant == j.id.tenant"),
        ("other: Id?", "j.other is some implies j.other.tenant == j.id.tenant"),
        // The step that breaks this has one tenant, but its row has two.
        ("other: Id", "j in Done implies j.other.tenant == j.id.tenant"),
    ] {
        let text = base.replace("FIELD", field).replace("RULE", rule);
        let step = proposed(&with_items(&text.replace("GUARD", ""), &[]), &[]);
        let [error, command, outcome] = &step[..] else { panic!("{rule}: {step:?}") };
        assert_eq!(command, "Post");
        assert_passes(&with_items(&text.replace("GUARD", outcome), &[error]), &[]);
    }
}

#[test]
fn only_the_commands_of_the_service_that_lack_such_a_guard_get_one() {
    need!(Z3);
    let base = "context board {
        newtype Tenant(String);
        supplied tenant: Tenant isolates;
        record Id { tenant: Tenant, name: String }
        entity Job { key id: Id; other: Id; at: Timestamp; states initial final Open; }
        command Post(id: Id, other: Id) on Job[id] SENDER { GUARD
            made when absent => create, set { other, at = now }; again otherwise => keep; }
        command Move(id: Id, other: Id) on Job[id] {
            moved when present && input.id.tenant == input.other.tenant => set { other };
            no otherwise => reject MixedTenants; }
        error MixedTenants {}
        always own: all j in Job: j.other.tenant == j.id.tenant;
        ITEMS
    }";
    let provider = "outside provider {
        entity Request { key id: Id; states initial final Sent; }
        event Came { id: Id, other: Id }
        command Send(id: Id, other: Id) on Request[id] { sent when absent => create, emit Came; again otherwise => keep; }
    }";
    for (sender, items) in [("", ""), ("from Came", provider)] {
        let text = with_items(&base.replace("SENDER", sender), &[items]);
        let step = proposed(&text.replace("GUARD", ""), &[]);
        let [command, outcome] = &step[..] else { panic!("{sender}: {step:?}") };
        assert_eq!(command, "Post");
        assert_passes(&text.replace("GUARD", outcome), &[]);
    }
}

#[test]
fn an_outcome_that_cannot_occur_is_allowed() {
    let text = with_items(HOTEL, &[])
        .replace("came when", "ALLOW odd when present && self.room != self.room * 1 => keep; came when");
    let step = proposed(&text.replace("ALLOW", ""), &NO_SOLVER);
    assert_eq!(step[0], "Enter.odd");
    assert_passes(&text.replace("ALLOW", &step[1]), &NO_SOLVER);
}

#[test]
fn messages_get_more_room() {
    let text = "context post {
        newtype Count(Int in 0..=6);
        entity Line { key id: Int; sent: Count; got: Count; states initial final Up; }
        event Sent { id: Int, number: Count }
        command Send(id: Int) on Line[id] {
            made when absent => create, set { sent = 0, got = 0 };
            sent when self.sent < 6 => set { sent = self.sent + 1 }, emit Sent { number = self.sent + 1 };
            done otherwise => keep;
        }
        command Get(id: Int, number: Count) on Line[id] from Sent { got when present => set { got = input.number }; lost otherwise => keep; }
        eventually arrives within b: all l in Line: l.sent == 6 leads to l.got == 6;
        bound b { ITEMS }
    }";
    let entry = proposed(&with_items(text, &[]), &NO_SOLVER).remove(0);
    assert_passes(&with_items(text, &[&entry]), &NO_SOLVER);
}

#[test]
#[ignore = "slow: searches up to the limit of worlds"]
fn a_counter_without_a_rank_is_named_and_its_rule_left_out() {
    need!(Z3);
    // The register takes all its values, but in no order that a rank could follow.
    let text = "machine Scrambler {
        register: u32 = 1;
        states initial Running, final Stopped;
        stop: Running -> Stopped;
        #[allow(every_outcome_reached, reason = \"far\")]
        shift: Running -> Stopped when self.register == 0;
        shift(): Running => set { register = (self.register * 5 + 1) % 4_294_967_296 };
        reach stops: self in Stopped;
        eventually ends under fair Shift: self in Stopped;
    }";
    let step = proposed(text, &[]);
    assert_eq!(step[0], "Scrambler.register");
    assert!(step[1].contains("stops"), "{step:?}");
    assert_passes(text, &step[1].split_whitespace().collect::<Vec<_>>());
}
