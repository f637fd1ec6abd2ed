//! The built-in rules about timers, the assumptions, and what zones decline.

use super::{edited, example, report};
use crate::unbounded::support::{expanded, rule, shown};
use selvedge_report::verdict::Verdict;

/// A declaration with one row. `TIMER`, `BOUND` and `RULE` are replaced.
const ALARM: &str = "context small.alarm {
    entity Alarm { key id: Int; at: Timestamp; states initial On, Off; move off: On -> Off; move on: Off -> On; }
    command Set(id: Int) on Alarm[id] { made when absent => create, set { at = now - 1h }; again otherwise => keep; }
    command Ring(id: Int) on Alarm[id] due self.at when in On { rang otherwise => move off; }
    command Rearm(id: Int) on Alarm[id] due self.at when in Off { armed otherwise => move on, set { at = TIMER }; }
    bound one { Alarm: 1; BOUND }
    RULE
}";

fn alarm(timer: &str, bound: &str, rule: &str) -> String {
    ALARM.replace("TIMER", timer).replace("BOUND", bound).replace("RULE", rule)
}

#[track_caller]
fn assert_verdict(text: &str, name: &str, verdict: Verdict) {
    let report = report(text);
    assert_eq!(rule(&report, name).verdict, verdict, "{}", shown(&report));
}

#[test]
fn timers_without_delay_must_not_stop_time() {
    let prompt = "Ring.delay: 0ms; Rearm.delay: 0ms;";
    assert_verdict(&alarm("now", prompt, ""), "time_passes", Verdict::Violated);
    assert_verdict(&alarm("now + 1ms", prompt, ""), "time_passes", Verdict::Holds);
    assert_verdict(&alarm("now", "Ring.delay: 0ms; Rearm.delay: 1ms;", ""), "time_passes", Verdict::Holds);
}

#[test]
fn a_timer_must_end_or_postpone_itself() {
    let staying = |value: &str| edited(&example("cycle"), "next(self.at, 5min)", value);
    assert_verdict(&staying("now"), "timers_advance", Verdict::Violated);
    assert_verdict(&staying("now + 1ms"), "timers_advance", Verdict::Holds);
}

#[test]
fn the_delay_of_a_deadline_in_the_past_counts_from_the_step_that_sets_it() {
    let with = |late: &str| {
        let rule = format!("never r: some a in Alarm: a in On && now - a.at >= {late};");
        alarm("now + 1s", "Ring.delay: 1min;", &rule)
    };
    assert_verdict(&with("61min"), "r", Verdict::Violated);
    assert_verdict(&with("61min + 1ms"), "r", Verdict::Holds);
}

#[test]
fn a_skew_widens_what_a_design_must_allow_for() {
    let locked = |time: &str| edited(&example("skew"), "LOCKED = 10s", time);
    assert_verdict(&edited(&locked("LOCKED = 2s"), "replica.skew: 3s;", ""), "twice", Verdict::Holds);
    assert_verdict(&locked("LOCKED = 7s"), "twice", Verdict::Violated);
    assert_verdict(&locked("LOCKED = 7001ms"), "twice", Verdict::Holds);
}

/// Validating again and again at one instant would keep the licence forever, but time has to pass.
#[test]
fn liveness_counts_only_runs_in_which_time_passes() {
    assert_verdict(&example("grace"), "lapses", Verdict::Holds);
    let renewed = edited(&example("grace"), "{ validated_at = now }", "{ ends = now + GRACE }");
    assert_verdict(&renewed, "lapses", Verdict::Violated);
}

#[test]
fn what_zones_cannot_decide_is_incomplete_and_named() {
    let odd = "never r: some a in Alarm: Int(now - a.at).rem_euclid(2) == 1 && now - a.at == 2h;";
    let stale = "always r: step of Alarm: basis.at <= after.at + 2h;";
    let cases = [
        (alarm("now + 1s", "", odd), "rem_euclid(2)"),
        (alarm("now + 1s", "Alarm.late: 1;", stale), "`basis`"),
        // True, because no two months in a row have 28 days. Zones allow that.
        (
            edited(&example("month"), "s in Ended && now < s.anchor + 360d", "s.periods > 2 && now < s.anchor + 58d"),
            "months(",
        ),
    ];
    for (text, name) in cases {
        let report = report(&text);
        let is_named = report.incomplete.as_ref().is_some_and(|reason| reason.contains(name));
        assert!(report.verdict == Verdict::Incomplete && is_named, "{}", shown(&report));
    }
}

#[test]
fn a_quotient_leaves_open_only_the_rules_that_depend_on_it() {
    let halved = |rule| alarm("now + (now - self.at).div_euclid(2)", "", rule);
    assert_verdict(&halved("never r: some a in Alarm: a in Off && now < a.at;"), "r", Verdict::Holds);
    assert_verdict(&halved("never r: some a in Alarm: a.at > now + 29min;"), "r", Verdict::Violated);
    assert_verdict(&halved("always r: step of Alarm by Rearm.armed: after.at >= now;"), "r", Verdict::Incomplete);
}

#[test]
fn a_timer_that_repeats_forever_violates_liveness_however_late_it_is() {
    for next in ["now + 1min", "self.at + 1min"] {
        for delay in ["", "T.delay: 1s;"] {
            let heartbeat = expanded(&format!(
                "fields at: Timestamp; n: Int;
                make() => set {{ at = now + 1min, n = 0 }}
                step() => set {{ n = 1 }}
                command T(id: Int) on E[id] due self.at {{ fired otherwise => set {{ at = {next} }}; }}
                bound one {{ E: 1; {delay} }}
                eventually r: all e in E: e.n == 0 leads to e.n == 1;"
            ));
            assert_verdict(&heartbeat, "r", Verdict::Violated);
        }
    }
}

#[test]
fn a_cycle_of_calendar_months_violates_liveness_unless_it_ends() {
    let plan = |guard: &str| {
        format!(
            "context small.plan {{
    entity Plan {{ key id: Int; since: Timestamp; until: Timestamp; states initial On, final Off; move end: On -> Off; }}
    command Buy(id: Int) on Plan[id] {{ made when absent => create, set {{ since = now, until = now + 1d }}; again otherwise => keep; }}
    command Renew(id: Int) on Plan[id] due self.until when in On {{
        renewed when {guard} => set {{ until = months(now, 1) }};
        ended otherwise => move end;
    }}
    bound one {{ Plan: 1; Renew.delay: 1h; }}
    eventually r: all p in Plan: p in On leads to p in Off;
}}"
        )
    };
    assert_verdict(&plan("now >= self.since"), "r", Verdict::Violated);
    assert_verdict(&plan("Int(now - self.since).div_euclid(86400000) < 400"), "r", Verdict::Incomplete);
}

#[test]
fn a_calendar_fault_is_shown_on_a_real_date() {
    let short =
        edited(&example("month"), "s in Ended && now < s.anchor + 360d", "s.periods > 1 && now < s.anchor + 30d");
    assert_verdict(&short, "too_soon", Verdict::Violated);
}

#[test]
fn an_instant_that_can_reach_the_end_of_its_range_stops_there() {
    let pass = |guard: &str, value: &str, claim: &str| {
        format!(
            "context small.pass {{
    newtype Times(Int in 0..=12);
    entity Pass {{ key id: Int; until: Timestamp; spare: Timestamp; times: Times; states initial final Sold; }}
    command Sell(id: Int) on Pass[id] {{
        sold when absent => create, set {{ until = now, spare = now, times = 0 }};
        again otherwise => keep;
    }}
    command Shift(id: Int) on Pass[id] {{
        shifted when present{guard} => set {{ {value} }};
        no when absent || present => keep;
    }}
    bound one {{ Pass: 1; }}
    always r: step of Pass by Shift.shifted: {claim};
}}"
        )
    };
    let later = "until = self.until + 30d";
    let exactly = "after.until == before.until + 30d";
    for (value, claim) in [
        (later, exactly),
        ("until = self.until - 1s", "after.until < before.until"),
        ("until = self.spare + 1h, spare = self.until", "after.until > before.spare"),
    ] {
        let report = report(&pass("", value, claim));
        assert_eq!(rule(&report, "r").verdict, Verdict::Incomplete, "{}", shown(&report));
        assert!(report.incomplete.iter().any(|reason| reason.contains("end of the range")), "{}", shown(&report));
    }
    for text in [
        pass("", later, "after.until >= before.until"),
        pass(" && self.until < now + 365d", later, exactly),
        pass(" && self.times < 12", &format!("{later}, times = self.times + 1"), exactly),
        pass("", "until = self.spare + 30d", "after.until == before.spare + 30d"),
    ] {
        assert_verdict(&text, "r", Verdict::Holds);
    }
}
