//! Bounds that end their runs or leave out steps.

use super::{ALARM, assert_rule, planned, with_items, without_solver};
use crate::commands::support::{Scratch, run_in};
use crate::unbounded::support::{declared, rule, shown};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::verdict::Verdict::{Holds, Incomplete, Vacuous, Violated};

/// A timer numbers rows that have timers.
const PRESS: &str = "context press {
    newtype Number(Int in 0..=1000000);
    entity Paper { key id: Int; next: Timestamp; issues: Number; states initial final Live; }
    entity Issue { key number: Number; ends: Timestamp; states initial New, final Old; move age: New -> Old; }
    command Found(id: Int) on Paper[id] { ok when absent => create, set { next = now, issues = 0 }; again otherwise => keep; }
    command Print(id: Int) on Paper[id] due self.next when self.issues < 1000000 {
        ok when Issue[self.issues] is none
            => set { issues = self.issues + 1, next = now + 1d }, also Issue[self.issues] { create, set { ends = now + 2d } };
        #[allow(every_outcome_reached, reason = \"needs two papers\")]
        skipped otherwise => set { next = now + 1d };
    }
    command Age(number: Number) on Issue[number] due self.ends when in New { ok otherwise => move age; }
    ITEMS
}";

const COUNTER: &str = "context counter {
    newtype Count(Int in 0..=1000000);
    entity Dial { key id: Int; count: Count; states initial Idle, Busy; move start: Idle -> Busy; move stop: Busy -> Idle; resettable; }
    command Start(id: Int) on Dial[id] {
        made when absent => create, set { count = 0 };
        ok when in Idle && self.count < 5 => move start, set { count = self.count + 1 };
        kept otherwise => keep;
    }
    command Stop(id: Int) on Dial[id] { ok when in Busy => move stop; kept when absent || present => keep; }
    ITEMS
}";

fn in_bound() -> Options {
    Options { bound: Some("b".to_owned()), ..without_solver() }
}

#[test]
fn a_run_ends_in_the_first_world_that_satisfies_until() {
    let endless = with_items(PRESS, &["bound b { Issue: {0, 1}; }"]);
    assert_eq!(planned(&endless, &in_bound()).verdict, Incomplete);

    for end in ["Issue[2] is some", "some p in Paper: p.issues == 3", "count(i in Issue) == 3; Print.delay: 0s"] {
        let bound = format!("bound b {{ Issue: {{0, 1}}; until {end}; }}");
        let at_most = |most: u8| with_items(PRESS, &[&bound, &format!("always few: count(i in Issue) <= {most};")]);

        let report = planned(&at_most(3), &in_bound());
        assert_eq!(report.verdict, Holds, "{}", shown(&report));
        assert!(report.assumptions().iter().any(|it| it.starts_with("a run ends as soon as")));
        assert_eq!(planned(&at_most(2), &in_bound()).verdict, Violated);

        let rules = ["few".to_owned()];
        let selected = CheckPlan::new().only_rules(&rules).check_interpreted(&declared(&at_most(3)), &in_bound());
        assert_eq!(selected.unwrap().verdict, Holds);

        // The end is no assumption about the running system.
        assert_rule(&at_most(3), "few", Violated);
    }
}

#[test]
fn one_row_ends_the_run_of_all() {
    let report = planned(&with_items(COUNTER, &["bound b { Dial: 2; until some d in Dial: d in Busy; }"]), &in_bound());
    // Each dial is absent, idle or busy, and not both are busy.
    assert_eq!(report.worlds, 8);
    assert_eq!(rule(&report, "b.until").verdict, Holds);
}

#[test]
fn an_end_cannot_read_the_time() {
    let text = with_items(PRESS, &["bound b { until some p in Paper: p.next < now; }"]);
    let error = Declaration::parse("press.life", &text, false).unwrap_err();
    assert!(error.message.contains("cannot read the time"), "{}", error.message);
}

#[test]
fn only_a_whole_bound_refutes_that_rows_come_back() {
    let stuck = COUNTER.replace("ok when in Busy", "ok when in Busy && self.count < 3");
    for part in ["bound part { without Stop; }", "bound part { until some d in Dial: d in Busy; }"] {
        let alone = Options { bound: Some("part".to_owned()), ..without_solver() };
        assert_eq!(rule(&planned(&with_items(COUNTER, &[part]), &alone), "rows_come_back").verdict, Vacuous);
        assert_rule(
            &with_items(COUNTER, &[part]).replace("resettable", "resettable within part"),
            "rows_come_back",
            Violated,
        );
        assert_rule(&with_items(COUNTER, &[part, "bound whole {}"]), "rows_come_back", Holds);
        assert_rule(&with_items(&stuck, &[part, "bound whole {}"]), "rows_come_back", Violated);
    }
}

#[test]
fn a_rule_for_shorter_runs_says_nothing_about_longer_ones() {
    let scratch = Scratch::new("until");
    let exit = |line: &str| run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>()).exit;
    for (name, version, last) in [("old", 1, 1), ("new", 2, 4)] {
        let bound = format!("bound b {{ until some d in Dial: d.count == {last}; }}");
        let text = with_items(COUNTER, &[&bound, "always low within b: all d in Dial: d.count < 3;"]);
        scratch.file(&format!("{name}.life"), text.replacen(" {", &format!(" @ \"{version}\" {{"), 1));
    }

    assert_eq!(exit("diff new.life old.life"), 1);
    assert_eq!(exit("migrate old.life new.life"), 1);

    // Without such a rule, the end promises nothing.
    for name in ["old.life", "new.life"] {
        scratch.file(name, scratch.read(name).replace(" within b", ""));
    }
    assert_eq!(exit("diff new.life old.life"), 0);
}

#[test]
fn no_time_passes_after_the_end() {
    let rule = "always soon within b: all a in Alarm: now < a.next + 30min;";
    for (end, verdict) in [("until some a in Alarm: a.rings == 2;", Holds), ("", Violated)] {
        let text = with_items(ALARM, &[rule, &format!("bound b {{ Ring.delay: 1min; {end} }}")]);
        assert_rule(&text, "soon", verdict);
    }
}

#[test]
fn a_command_that_cannot_help_a_row_to_come_back_excuses_nothing() {
    let stuck = COUNTER.replace("ok when in Busy", "ok when in Busy && self.count < 3");
    for other in [
        "command Other(id: Int) on Dial[id] { seen otherwise => keep; }",
        "entity Note { key id: Int; states initial final Made; }
         command Other(id: Int) on Note[id] { made when absent => create; kept otherwise => keep; }",
    ] {
        assert_rule(&with_items(&stuck, &[other, "bound part { without Other; }"]), "rows_come_back", Violated);
    }
}

#[test]
fn an_export_names_the_rules_that_hold_up_to_an_end_and_claims_none() {
    let scratch = Scratch::new("until-export");
    let items = [
        "bound b { until some d in Dial: d.count == 2; }",
        "always low within b: all d in Dial: d.count < 3;",
        "eventually ends within b under fair Stop: all d in Dial: d in Busy leads to d in Idle;",
    ];
    scratch.file("counter.life", with_items(COUNTER, &items));

    for format in ["tla", "promela", "murphi"] {
        let ran = run_in(scratch.directory(), &["export", format, "counter.life"]);
        for rule in ["low", "ends"] {
            let is_mention = |line: &&str| line.split(|it: char| !it.is_alphanumeric()).any(|word| word == rule);
            let lines: Vec<_> = ran.out.lines().filter(is_mention).collect();
            assert!(matches!(lines[..], [only] if only.contains("holds up to `until`")), "{}", ran.text());
        }
    }
}
