//! Coverage asks for what the author wrote and wants, and for nothing else.

use super::{assert_rule, planned, with_items, without_solver};
use crate::unbounded::support::shown;
use selvedge_report::verdict::Verdict;

/// `Jammed` needs a level that no transition sets. The static analysis cannot tell, because it relates two fields.
const VALVE: &str = "ON_MACHINE machine Valve {
    newtype Level(Int in 0..=2);
    left: Level = 0;
    right: Level = 0;
    states initial Shut, Open, ON_STATE Jammed, Mended;
    open: Shut -> Open => set { left = 1, right = 1 };
    widen(): Open => set { left = 2, right = 2 };
    ON_TRANSITION jam: Open -> Jammed when self.left != self.right;
    mend: Jammed -> Mended;
    shut: {Open, Mended} -> Shut;
    ITEMS
}";

const ALLOW: &str = r#"#[allow(every_outcome_reached, reason = "a precaution")]"#;

/// The valve with an attribute at one of its places.
fn valve(place: &str, attribute: &str, items: &[&str]) -> String {
    let mut text = with_items(VALVE, items);
    for it in ["ON_MACHINE", "ON_STATE", "ON_TRANSITION"] {
        text = text.replace(it, if it == place { attribute } else { "" });
    }
    text
}

#[track_caller]
fn assert_verdict(text: &str, verdict: Verdict) {
    let report = planned(text, &without_solver());
    assert_eq!(report.verdict, verdict, "{text}\n{}", shown(&report));
}

#[test]
fn a_written_transition_that_never_fires_fails() {
    assert_verdict(&valve("", "", &[]), Verdict::Vacuous);
}

#[test]
fn a_rejection_of_the_rest_need_not_occur_in_each_state() {
    // A drafted permit has as many people out as in.
    let text = "context works {
        error Refused {}
        entity Permit { key id: Int; came: u8; left: u8; states initial Drafted, final Closed; move close: Drafted -> Closed; }
        command Draft(id: Int, people: u8) on Permit[id] {
            drafted when absent => create, set { came = input.people, left = input.people }; known otherwise => keep; }
        command Close(id: Int) on Permit[id] { closed when in Drafted && self.came == self.left => move close; ITEMS }
    }";
    let rest = "refused otherwise => reject Refused;";
    assert_verdict(&with_items(text, &[rest]), Verdict::Holds);
    assert_verdict(&with_items(text, &["busy when in {Drafted, Closed} => reject Refused;", rest]), Verdict::Vacuous);
}

#[test]
fn a_transition_has_to_fire_only_in_the_states_that_it_lists() {
    // In `Shut`, both levels are equal.
    let text = "machine Valve {
        left: u8 = 0;
        right: u8 = 0;
        states initial Shut, Open, Idle;
        group Live: {Shut, Open};
        open(is_even: Bool): Shut -> Open when input.is_even => set { left = 1, right = 1 };
        open(is_even: Bool): Shut -> Open => set { left = 1, right = 2 };
        shut: Open -> Shut => set { left = 2, right = 2 };
        tilt: Open -> Shut => set { left = 1, right = 1 };
        stop: SOURCE -> Idle when self.left < self.right;
        start: Idle -> Shut => set { left = 0, right = 0 };
    }";
    for (source, verdict) in
        [("any", Verdict::Holds), ("Live", Verdict::Holds), ("{Shut, Idle, Open}", Verdict::Vacuous)]
    {
        assert_verdict(&text.replace("SOURCE", source), verdict);
    }
}

#[test]
fn an_allow_works_on_a_transition_a_state_and_a_machine() {
    for place in ["ON_TRANSITION", "ON_STATE", "ON_MACHINE"] {
        assert_verdict(&valve(place, ALLOW, &[]), Verdict::Holds);
    }
    assert_verdict(
        &valve("ON_STATE", &ALLOW.replace("every_outcome_reached", "unreachable_state"), &[]),
        Verdict::Holds,
    );
}

#[test]
fn what_a_rule_forbids_needs_no_path() {
    for rule in ["never jams: self in Jammed;", "always runs: self in {Shut, Open, Mended};"] {
        let text = valve("", "", &[rule]);
        let report = planned(&text, &without_solver());
        assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
        assert!(shown(&report).contains("break a rule: Jam.jammed"), "{}", shown(&report));
        assert_verdict(&text.replace("left = 2, right = 2", "left = 2"), Verdict::Violated);
    }
}

#[test]
fn a_rule_that_forbids_only_some_rows_of_a_state_does_not_waive_it() {
    let report = assert_rule(
        &valve("", "", &["never jams_open: self in Jammed && self.left == 2;"]),
        "every_state_reached",
        Verdict::Vacuous,
    );
    assert!(shown(&report).contains("Jammed"), "{}", shown(&report));
}

#[test]
fn a_refusal_that_never_answers_is_not_missed() {
    let text = "machine Pair {
        newtype Bit(Int in 0..=1);
        left: Bit = 0;
        right: Bit = 0;
        states initial final On;
        flip(): On when self.left == self.right => set { left = 1 - self.left, right = 1 - self.right };
    }";
    assert_verdict(text, Verdict::Holds);
}

#[test]
fn only_a_guard_at_the_far_end_of_a_type_needs_no_path() {
    let counter = |limit: u32| {
        format!(
            "context meter {{
                newtype Count(Int in 0..={limit});
                entity Meter {{ key id: Int; count: Count; spare: Count; states initial final On; }}
                command Tick(id: Int) on Meter[id] {{
                    made when absent => create, set {{ count = 0, spare = 1 }};
                    full when self.count == {limit} => keep;
                    ticked when self.count < self.spare => set {{ count = self.count + 1 }};
                    widened otherwise => set {{ spare = 2 }};
                }}
            }}"
        )
    };
    assert_verdict(&counter(u32::MAX), Verdict::Holds);
    assert_verdict(&counter(8), Verdict::Vacuous);

    // This guard is near the end of the type only by chance.
    let unrelated = counter(255).replace("self.count == 255", "self.count == 7 && input.id == 255");
    assert_verdict(&unrelated, Verdict::Vacuous);
}

#[test]
fn a_goal_about_self_is_about_each_machine_from_its_start() {
    let job = |fairness: &str| {
        format!(
            "machine Job {{
                states initial Queued, Running, final Done;
                start: Queued -> Running;
                finish: Running -> Done;
                eventually runs under fair {fairness}: self in Running;
            }}"
        )
    };
    assert_rule(&job("Start"), "runs", Verdict::Holds);
    assert_rule(&job("Finish"), "runs", Verdict::Violated);
}

#[test]
fn an_unfinished_bound_keeps_the_coverage_beyond_it_and_does_not_pass() {
    let text = "machine Meter {
        count: u16 = 0;
        states initial On, final Off;
        tick: On when self.count < 500 => set { count = self.count + 1 };
        stop(code: u8): On -> Off when input.code == 7;
        bound narrow { code: {1}; }
    }";
    let mut options = without_solver();
    options.limits.worlds = Some(20);
    let report = planned(text, &options);
    assert!(report.verdict == Verdict::Incomplete && !shown(&report).contains("never reached"), "{}", shown(&report));
}
