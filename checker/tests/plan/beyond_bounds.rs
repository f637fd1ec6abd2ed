//! A bound adds evidence, and only a counterexample that keeps the assumptions of one makes its verdict worse.

use super::{ALARM, HOTEL, PRIVATE, assert_rule, planned, with_items, without_solver};
use crate::unbounded::support::{checked, declared, is_proved, rule, shown};
use selvedge_engine::__private::check::PlanProgress;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::verdict::Verdict::{Holds, Incomplete, Vacuous, Violated};
use selvedge_tests::need;
use std::cell::RefCell;

const ONE: &str = "bound one { Guest: 1; room: {1}; }";
const TWO: &str = "bound two { Guest: 2; room: {1}; }";

#[test]
fn a_fault_beyond_the_bound_is_found_unless_only_the_bound_is_meant() {
    let text = with_items(HOTEL, &[PRIVATE, ONE]);
    let report = assert_rule(&text, "private", Violated);
    assert!(shown(&report).contains("`within one`") && shown(&report).contains("`--bound one`"));

    let chosen = planned(&text, &Options { bound: Some("one".to_owned()), ..Options::default() });
    assert_eq!((chosen.verdict, chosen.worlds, &chosen.bound), (Holds, report.worlds, &report.bound));
    assert_eq!(checked(&declared(&text), &Options::default()).verdict, Holds);
    assert_rule(&text.replace("private:", "private within one:"), "private", Holds);
}

#[test]
fn every_bound_is_searched() {
    let text = with_items(HOTEL, &[&PRIVATE.replace(':', " within two:"), ONE, TWO]);
    let report = assert_rule(&text, "private", Violated);
    assert_eq!(report.scope("private").and_then(|scope| scope.bound.as_deref()), Some("two"));

    assert_rule(&with_items(HOTEL, &["always few within two: count(g in Guest) < 3;", ONE, TWO]), "few", Holds);
}

#[test]
fn a_rule_is_judged_in_each_bound_that_it_names_wherever_that_stands() {
    for (rule, verdict) in [
        ("reach pair within one: count(g in Guest) == 2;", Violated),
        ("reach pair within one, two: count(g in Guest) == 2;", Violated),
        ("reach pair within two: count(g in Guest) == 2;", Holds),
        ("always high within two: all g in Guest: g.room > 5 implies g.id > 0;", Vacuous),
        ("always high within one, two: all g in Guest: g.id > 1 implies g.room > 0;", Holds),
    ] {
        for bounds in [[ONE, TWO], [TWO, ONE]] {
            let report = planned(&with_items(HOTEL, &[rule, &bounds.concat()]), &without_solver());
            assert_eq!(report.verdict, verdict, "{rule}\n{}", shown(&report));
        }
    }
}

#[test]
fn a_missing_example_is_a_violation_only_if_a_proof_excludes_it() {
    let upstairs = HOTEL.replace("came when absent", "came when absent && input.room > 0");
    let text = with_items(&upstairs, &["reach cellar: some g in Guest: g.room < 0;", ONE]);
    assert_rule(&text, "cellar", Violated);
    assert_rule(&text.replace("set { room }", "set { room = input.room.div_euclid(2) }"), "cellar", Incomplete);
}

#[test]
fn an_example_counts_wherever_it_is_found() {
    let mut fast = without_solver();
    fast.limits.fail_fast = true;
    for options in [without_solver(), fast] {
        for (guests, verdict) in [("== 2", Holds), ("== 3", Holds), ("< count(h in Guest)", Incomplete)] {
            let rule = format!("reach some_guests: count(g in Guest) {guests};");
            let report = planned(&with_items(HOTEL, &[&rule, ONE, TWO]), &options);
            assert_eq!(report.verdict, verdict, "{rule}\n{}", shown(&report));
        }
    }
}

#[test]
fn the_advice_to_name_a_bound_says_if_that_costs_a_constraint() {
    let costs_constraint = |name: &str, rule: &str| {
        shown(&assert_rule(&with_items(HOTEL, &[rule, ONE]), name, Violated)).contains("SQL schema has no constraint")
    };
    assert!(costs_constraint("low", "always low: all g in Guest: g.room < 5;"));
    assert!(!costs_constraint("private", PRIVATE));
}

#[test]
fn a_counterexample_keeps_the_delays_of_some_bound() {
    let rule = "always punctual: all a in Alarm: a in On implies now <= a.next + 1min;";
    let prompt = "bound prompt { Ring.delay: 1s; }";
    assert_rule(&with_items(ALARM, &[rule, prompt]), "punctual", Incomplete);
    let limited = with_items(ALARM, &[&rule.replace("punctual", "punctual within prompt"), prompt]);
    assert_rule(&limited, "punctual", Holds);

    assert_rule(&with_items(ALARM, &[rule, prompt, "bound slow {}"]), "punctual", Violated);
}

#[test]
fn a_counterexample_starts_with_the_first_rows_of_some_bound() {
    let rule = "always hosted: all g in Guest: g.room == 1 || (some h in Guest: h.room == 1);";
    let started = "bound started { Guest: 2; room: {1, 2}; start { Guest[1] in Here { room = 1 } } }";
    assert_rule(&with_items(HOTEL, &[rule, started]), "hosted", Holds);
    assert_rule(&with_items(HOTEL, &[rule, started, ONE]), "hosted", Violated);
}

/// A rule of the alarm that only induction proves.
/// The alarm with a text. No search has all texts, so only Z3 can prove a rule about it.
fn labelled_alarm(items: &[&str]) -> String {
    let labelled = ALARM
        .replace("next: Timestamp;", "next: Timestamp; label: String;")
        .replace("Set(id: Int)", "Set(id: Int, label: String)")
        .replace("{ rings = 0,", "{ label, rings = 0,");
    with_items(&labelled, items)
}

const PATIENT: [&str; 2] = ["always patient: all a in Alarm: a in Off implies a.rings >= 30;", "bound one {}"];

#[test]
fn a_rule_is_proved_beyond_its_bound() {
    need!(Z3);
    assert!(is_proved(&planned(&labelled_alarm(&PATIENT), &Options::default()), "patient"));
}

#[test]
fn a_missing_proof_fails_and_an_unfinished_bound_that_no_rule_names_does_not() {
    let text = labelled_alarm(&PATIENT);
    assert!(shown(&planned(&text, &without_solver())).starts_with("alarm, bound one: incomplete\n"));

    let mut options = without_solver();
    options.limits.worlds = Some(20);
    let report = planned(&with_items(HOTEL, &[ONE, "bound many { Guest: 9; }"]), &options);
    assert!(shown(&report).starts_with("hotel, bound one: holds\n"), "{}", shown(&report));
}

#[test]
fn a_proof_excuses_neither_a_premise_that_no_path_meets_nor_a_bound_that_was_cut_short() {
    let text = with_items(HOTEL, &["always high: all g in Guest: g.room > 5 implies g.room > 3;", TWO]);
    assert_eq!(assert_rule(&text, "high", Holds).verdict, Holds);

    let low = text.replace("came when absent", "came when absent && input.room < 4");
    assert_eq!(assert_rule(&low, "high", Vacuous).verdict, Vacuous);

    let mut options = without_solver();
    options.limits.depth = Some(1);
    assert_eq!(planned(&text, &options).verdict, Incomplete);
}

#[test]
fn a_violation_after_the_room_for_messages_is_full_is_kept() {
    let text = "context mirror {
        newtype Version(Int in 0..=20);
        entity Page { key id: Int; written: Version; copied: Version; states initial final Here; }
        event Written { id: Int, version: Version }
        command Write(id: Int) on Page[id] {
            made when absent => create, set { written = 0, copied = 0 };
            next when self.written < 20 => set { written = self.written + 1 }, emit Written { version = self.written + 1 };
            full otherwise => keep;
        }
        command Mirror(id: Int, version: Version) on Page[id] from Written {
            done when present => set { copied = input.version };
            lost when absent => keep;
        }
        always close: all p in Page: p.written < p.copied + 4;
        bound narrow { Mirror.messages: 1; }
    }";
    assert_eq!(checked(&declared(text), &Options::default()).verdict, Incomplete);
    assert_rule(text, "close", Violated);
}

#[test]
fn an_observer_sees_a_violation_before_the_later_methods_and_fail_fast_skips_them() {
    let rules = "never twice: some a in Alarm: a.rings == 2; always few: all a in Alarm: a.rings < 31;";
    for bound in ["", "bound one {}"] {
        for fail_fast in [false, true] {
            let later = RefCell::new(Vec::new());
            let observer = |state: &PlanProgress<'_>| {
                if state.report.is_some_and(|report| report.verdict == Violated) {
                    later.borrow_mut().push(format!("{}: {}", state.method, state.open_rules().join(" ")));
                }
            };
            let mut options = without_solver();
            options.limits.fail_fast = fail_fast;

            let declaration = declared(&labelled_alarm(&[rules, bound]));
            let report = CheckPlan::new().observed_by(&observer).check_interpreted(&declaration, &options);
            assert_eq!(report.expect("it can be checked").verdict, Violated);

            let later = later.into_inner();
            assert!(if fail_fast { later.is_empty() } else { later.contains(&"runs: few".to_owned()) }, "{later:?}");
        }
    }
}

#[test]
fn an_interruption_keeps_the_verdicts_and_the_failing_steps_so_far() {
    need!(Z3);
    let rules = "always few: all a in Alarm: a.rings < 31; never odd: some a in Alarm: a.rings == 7;";
    let text = labelled_alarm(&[rules]).replace("self.rings + 1", "self.rings + 2").replace("< 30", "< 29");

    let options = Options::default();
    let observer = |state: &PlanProgress<'_>| {
        if state.method.ends_with("inference") {
            options.watch.interrupt();
        }
    };
    let report = CheckPlan::new().observed_by(&observer).check_interpreted(&declared(&text), &options);
    let report = report.expect("it can be checked");
    assert!(is_proved(&report, "few") && shown(&report).contains("rings: 5"), "{}", shown(&report));
}

/// The limit also ends the search of arrangements, which would have visited every value of the counter.
#[test]
fn a_limit_of_worlds_for_a_bound_loses_no_path_of_the_runs() {
    let text = "machine Meter { n: u8 = 0; states initial final On;
        tick: On when self.n < 200 => set { n += 1 };
        wrap: On when self.n == 200 => set { n = 0 };
        always low: self.n < 150;
        bound all {} }";
    let mut options = without_solver();
    options.limits.worlds = Some(20);
    let report = planned(text, &options);
    assert_eq!(rule(&report, "low").verdict, Violated, "{}", shown(&report));
    assert_eq!(rule(&report, "every_outcome_reached").verdict, Holds, "{}", shown(&report));
}

#[test]
fn an_interruption_after_the_bounds_is_named() {
    let options = without_solver();
    let observer = |state: &PlanProgress<'_>| {
        if state.report.is_some() {
            options.watch.interrupt();
        }
    };
    let text = with_items(HOTEL, &[PRIVATE, ONE]);
    let report = CheckPlan::new().observed_by(&observer).check_interpreted(&declared(&text), &options);
    let text = shown(&report.expect("it can be checked"));
    assert!(text.contains(": incomplete\n") && text.contains("The check was interrupted."), "{text}");
}

#[test]
fn a_rule_that_is_not_selected_is_never_assumed_without_a_proof() {
    need!(Z3);
    let rules = "always lemma: all a in Alarm: a.rings < 5; never ends: some a in Alarm: a in Off;";
    let selected = ["ends".to_owned()];
    let plan = CheckPlan::new().only_rules(&selected);
    let report = plan.check_interpreted(&declared(&with_items(ALARM, &[rules])), &Options::default());

    let rules: Vec<_> = report.expect("the rule exists").rules.into_iter().map(|it| (it.name, it.verdict)).collect();
    assert_eq!(rules, [("ends".to_owned(), Violated)]);
}

#[test]
fn the_assumptions_of_each_bound_count_in_any_order() {
    let skewed = ALARM.replace("on Alarm[id] { made", "on Alarm[id] by user { made");
    let rule = "actor user; always early: count(a in Alarm: a.next > now + 1h) < 2;";
    let plain = "bound plain { until Alarm[1] is some; }";
    let skew = "bound skew { user.skew: 3s; until Alarm[1] is some; }";
    for [one, other] in [[plain, skew], [skew, plain]] {
        assert_rule(&with_items(&skewed, &[rule, one, other]), "early", Violated);
    }
}

/// From an empty store no alarm gets past 30. The started one would break the rule after 400 steps.
#[test]
fn a_proof_covers_the_first_rows_of_each_bound() {
    need!(Z3);
    let plain = "bound plain { until Alarm[1] is some; }";
    let endless = ALARM.replace("self.rings < 30", "self.rings != 30 && self.rings < 530");
    let rule = "always few: all a in Alarm: a.rings <= 30 || a.rings < 440;";
    let started = "bound started { start { Alarm[1] in On { rings = 40, next = now } } until Alarm[1] is some; }";
    let is_proved_with = |items: &[&str]| is_proved(&planned(&with_items(&endless, items), &Options::default()), "few");
    assert!(is_proved_with(&[rule, plain]) && !is_proved_with(&[rule, plain, started]));
}

#[test]
fn a_selected_rule_passes_only_if_each_of_its_bounds_has_decided_it() {
    let items = [ONE, TWO, "bound many { Guest: 9; }", "always few within two, many: count(g in Guest) < 9;"];
    let declaration = declared(&with_items(HOTEL, &items));
    let rules = ["few".to_owned()];
    let check = |options: &Options| CheckPlan::new().only_rules(&rules).check_interpreted(&declaration, options);

    let error = check(&Options { bound: Some("one".to_owned()), ..without_solver() }).unwrap_err();
    assert!(error.message.contains("does not apply within"), "{}", error.message);

    for is_unbounded in [false, true] {
        let mut options = without_solver();
        options.limits.worlds = Some(20);
        options.unbounded.enabled = is_unbounded;
        assert_ne!(check(&options).unwrap().verdict, Holds);
    }
}

#[test]
fn no_path_mixes_tenants_of_any_type() {
    for tenant in ["String", "Int", "Int in 1..=9"] {
        let text = format!(
            "context board {{
                newtype Tenant({tenant});
                supplied tenant: Tenant isolates;
                record Id {{ tenant: Tenant, name: String }}
                entity Job {{ key id: Id; owner: Tenant; at: Timestamp; states initial final Open; }}
                command Post(id: Id, tenant: Tenant) on Job[id] {{
                    made when absent => create, set {{ owner = input.tenant, at = now }}; again otherwise => keep; }}
                always own: all j in Job: j.owner == j.id.tenant;
            }}"
        );
        assert_rule(&text, "own", Incomplete);
    }
}

#[test]
fn runs_go_on_when_all_rows_are_deleted_and_only_their_messages_are_left() {
    for tenants in ["", "supplied tenant: Tenant isolates;"] {
        for order in ["", "unordered"] {
            let text = format!(
                "context shop {{
                    newtype Tenant(String);
                    {tenants}
                    record Key {{ tenant: Tenant, number: Int }}
                    entity Cart {{ key id: Key; states initial Open, final Reminded; move remind: Open -> Reminded; }}
                    event Dropped internal {order} {{ id: Key }}
                    command Start(id: Key) on Cart[id] {{ started when absent => create; known otherwise => keep; }}
                    command Abandon(id: Key) on Cart[id] {{
                        unknown when absent => keep; abandoned otherwise => delete, emit Dropped; }}
                    command Remind(id: Key) on Cart[id] from Dropped {{
                        reminded when in Open => move remind; gone otherwise => keep; }}
                    never many: count(c in Cart: c in Reminded) > 2;
                }}"
            );
            assert_rule(&text, "many", Violated);
        }
    }
}

#[test]
fn no_limit_makes_a_step_the_shortest_path_to_what_a_first_world_shows() {
    let declaration = declared(
        "context hall {
            newtype Level(Int in 0..=3);
            entity Lamp { key id: Int; level: Level; states initial final On; }
            command Set(id: Int, level: Level) on Lamp[id] {
                made when absent => create, set { level }; changed otherwise => set { level }; }
            bound lit { Lamp: 1; level: {0}; start { each Lamp in On { level = 0..=3 } } }
            always dim: all l in Lamp: l.level < 3;
            reach bright: some l in Lamp: l.level == 3;
        }",
    );
    for name in ["dim", "bright"] {
        let mut shortest_paths = 0;
        for worlds in 1..20 {
            let mut options = without_solver();
            options.limits.worlds = Some(worlds);
            options.unbounded.enabled = true;

            let report = checked(&declaration, &options);
            let Some(path) = &rule(&report, name).path else { continue };
            let is_shortest = !report.scope(name).is_some_and(|scope| scope.reason.contains("a shorter one may exist"));
            assert!(path.is_empty() || !is_shortest, "{worlds}: {}", shown(&report));
            shortest_paths += usize::from(is_shortest);
        }
        assert!(shortest_paths > 0, "no limit lets the search find a shortest path for `{name}`");
    }
}
