//! A check owes the same, whether its report is made from the search of a bound or from the methods without one.

use super::{planned, with_items, without_solver};
use crate::unbounded::support::{declared, rule, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::verdict::Verdict::{self, Holds, Incomplete, Violated};
use selvedge_tests::need;

/// A sender has two different messages, so a capacity of one is too small.
const PINGS: &str = "context pings {
    entity Sender { key id: Int; states initial final On; }
    event Ping { id: Int, is_loud: Bool }
    command Send(id: Int, is_loud: Bool) on Sender[id] { made when absent => create; sent otherwise => keep, emit Ping; }
    outside far {
        entity Peer { key id: Int; states initial final Seen; }
        command Get(id: Int, is_loud: Bool) on Peer[id] from Ping { got when absent => create; again otherwise => keep; }
    }
    ITEMS
}";

const ONE: &str = "bound one { Sender: 1; Get.messages: 2; }";
const TWO: &str = "bound two { Sender: 2; Send.is_loud: {true}; Get.messages: 2; }";
const CRAMPED_ONE: &str = "bound one { Sender: 1; Get.messages: 1; }";
const CRAMPED_TWO: &str = "bound two { Sender: 2; Get.messages: 1; }";

fn options(bound: Option<&str>, skips_bounds: bool) -> Options {
    let mut options = Options { bound: bound.map(str::to_owned), ..without_solver() };
    options.unbounded.enabled = skips_bounds;
    options.unbounded.after_full_room = true;
    options
}

/// Asserts the verdict on a `reach` and on a `hazard` that need two senders, with and without `--unbounded`.
#[track_caller]
fn assert_pair(within: &str, bounds: [&str; 2], chosen: Option<&str>, verdict: Verdict) {
    for kind in ["reach", "/// Two senders.\nhazard"] {
        let pair = format!("{kind} pair within {within}: count(s in Sender) == 2;");
        for skips_bounds in [false, true] {
            let report = planned(&with_items(PINGS, &[&pair, &bounds.concat()]), &options(chosen, skips_bounds));
            let verdicts = (rule(&report, "pair").verdict, report.verdict);
            assert_eq!(verdicts, (verdict, verdict), "{pair} {bounds:?} {skips_bounds}\n{}", shown(&report));
        }
    }
}

#[test]
fn an_example_must_lie_in_each_bound_that_its_rule_names() {
    for bounds in [[ONE, TWO], [TWO, ONE], [CRAMPED_TWO, ONE]] {
        assert_pair("two", bounds, None, Holds);
        assert_pair("two", bounds, Some("two"), Holds);
        assert_pair("one", bounds, None, Violated);
        assert_pair("one", bounds, Some("one"), Violated);
        assert_pair("one, two", bounds, None, Violated);
    }
}

#[test]
fn an_example_from_beyond_a_bound_without_room_does_not_count_for_it() {
    let declaration = declared(&with_items(PINGS, &["reach pair within one: count(s in Sender) == 2;", CRAMPED_ONE]));
    for (chosen, skips_bounds) in [(None, false), (None, true), (Some("one"), false), (Some("one"), true)] {
        let report = CheckPlan::new().check_interpreted(&declaration, &options(chosen, skips_bounds));
        let text = shown(&report.expect("it can be checked"));
        assert!(text.lines().next().is_some_and(|line| line.ends_with(": incomplete")), "{text}");
    }

    let named = ["pair".to_owned()];
    let report = CheckPlan::new().only_rules(&named).check_interpreted(&declaration, &options(None, false));
    assert_eq!(report.expect("it can be checked").verdict, Incomplete);
}

#[test]
fn a_further_bound_can_break_a_built_in_rule() {
    let flips = "context flips {
        entity T { key id: Int; at: Timestamp; states initial A, B; move go: A -> B; move back: B -> A; }
        command Make(id: Int) on T[id] { made when absent => create, set { at = now }; again otherwise => keep; }
        command Go(id: Int) on T[id] due self.at when in A { went otherwise => move go; }
        command Back(id: Int) on T[id] due self.at when in B { came otherwise => move back; }
        bound late { T: 1; }
        bound prompt { T: 1; Go.delay: 0s; Back.delay: 0s; }
    }";
    let ticks = "context ticks {
        newtype Gap(Duration in 0s..=1s);
        entity T { key id: Int; at: Timestamp; gap: Gap; states initial final On; }
        command Tick(id: Int) on T[id] due self.at when in On { ticked otherwise => set { at = self.at + self.gap }; }
        bound slow { T: 1; Tick.delay: 1s; start { T[1] in On { at = now, gap = 1s } } }
        bound stuck { T: 1; Tick.delay: 1s; start { T[1] in On { at = now, gap = 0s } } }
    }";
    for (text, name) in [(flips, "time_passes"), (ticks, "timers_advance")] {
        let report = planned(text, &options(None, false));
        assert_eq!((rule(&report, name).verdict, report.verdict), (Violated, Violated), "{}", shown(&report));
    }
}

/// No command arms a gate. From an armed one, the rule breaks after more steps than any method takes.
const GATE: &str = "entity Gate { key id: Int; is_armed: Bool; n: Int; states initial final On; }
    command Up(id: Int) on Gate[id] {
        made when absent => create, set { is_armed = input.id < 0 && input.id * 2 > 0, n = 0 };
        #[allow(every_outcome_reached, reason = \"it may need a first row\")]
        up when self.is_armed && self.n < 90000000 => set { n = self.n + 1 };
        idle otherwise => keep;
    }
    always low: all g in Gate: g.n <= 5000000;";

#[test]
fn a_proof_in_place_of_a_search_must_cover_the_first_rows_of_every_bound() {
    need!(Z3);
    let slow = ["paths", "runs:2", "runs:4", "runs:5", "runs:6", "inference:5"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &slow).expect("the methods exist");

    for is_armed in [true, false] {
        let start = format!("start {{ Gate[1] in On {{ is_armed = {is_armed}, n = 0 }} }}");
        let further = format!("bound further {{ Gate: 1; without Send; {start} }}");
        let declaration = declared(&with_items(PINGS, &[GATE, CRAMPED_ONE, &further]));

        let report = plan.check_interpreted(&declaration, &Options::default()).expect("it can be checked");
        let text = shown(&report);
        assert!(text.contains("has no room"), "{text}");
        assert_eq!(report.verdict, if is_armed { Incomplete } else { Holds }, "{text}");
    }
}
