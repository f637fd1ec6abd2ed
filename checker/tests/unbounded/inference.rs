//! Declarations with only the rules that an owner would write: the checker finds the invariants that these need.
//!
//! In the files of `trades`, `«fault¦right»` marks a planted fault, and the title names a rule that it breaks.
//! `SELVEDGE_SCALE=4` checks all of them, with searches of their full size.

use crate::unbounded::support::{
    certificate, checked, confirm, declared, expanded, invariants, is_proved, pairs, rule, shown, unbounded, with_rules,
};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_report::report::{Extent, Report};
use selvedge_report::verdict::Verdict;
use selvedge_tests::{is_long_run, need, scaled};

/// A declaration with its twin, and a rule that the twin breaks.
struct Trade {
    name: String,
    text: String,
    twin: String,
    broken: String,
}

fn trades() -> Vec<Trade> {
    let mut all = Vec::new();
    for (title, [twin, text]) in
        pairs(include_str!("trades/first.txt")).chain(pairs(include_str!("trades/further.txt")))
    {
        let (name, broken) = title.split_once(": ").expect("the title names a rule");
        all.push(Trade { name: name.to_owned(), text, twin, broken: broken.to_owned() });
    }
    let tickets = include_str!("../../../tests/stored/samples/30538c1/tickets.life").split_inclusive('\n');
    let is_auxiliary = |line: &&str| line.contains("waits_in_tenant") || line.contains("kept_charge_is_paid");
    let tickets: String = tickets.filter(|line| !is_auxiliary(line)).collect();
    let example = |name: &str| {
        std::fs::read_to_string(format!("{}/../examples/lifecycles/{name}.life", env!("CARGO_MANIFEST_DIR")))
            .expect(name)
    };
    for (name, text, right, fault, broken) in [
        ("tickets", tickets, "stray = true", "stray = false", "charged_once"),
        ("payment", example("payment"), "input.amount > self.captured", "input.amount > self.authorized", "limits"),
        ("printer", example("printer"), "j in Waiting && j.job in self.queue", "j in Waiting", "queued_jobs_wait"),
        ("review", example("review"), "len(self.approvals) < 1", "len(self.approvals) < 2", "two_approvals"),
        (
            "items",
            example("stock"),
            "i.reserved -self.pieces, 0) } };\n    }",
            "i.reserved - 1, 0) } };\n    }",
            "counted",
        ),
        ("subscription", example("subscription"), "recover, set { failures = 0,", "recover, set {", "counted"),
    ] {
        assert!(text.contains(right), "{name}");
        all.push(Trade { name: name.to_owned(), twin: text.replace(right, fault), text, broken: broken.to_owned() });
    }
    all
}

fn trade(name: &str) -> Trade {
    trades().into_iter().find(|trade| trade.name == name).expect(name)
}

/// Options under which the searches take little time. They leave the built-in rules incomplete.
fn with_short_searches() -> Options {
    let mut options = unbounded();
    options.limits.worlds = Some(40);
    options.unbounded.certificate = false;
    options
}

/// Lists the declared safety rules, each with whether it is proved.
fn proofs(report: &Report) -> Vec<(&str, bool)> {
    let safety = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never));
    safety.map(|rule| (rule.name.as_str(), is_proved(report, &rule.name))).collect()
}

#[track_caller]
fn assert_all_proved(report: &Report) {
    assert!(proofs(report).iter().all(|(_, is_proved)| *is_proved), "{}", shown(report));
}

#[track_caller]
fn assert_twin_is_violated(trade: &Trade, options: &Options) {
    let report = checked(&declared(&trade.twin), options);
    let broken = rule(&report, &trade.broken);
    assert!(broken.verdict == Verdict::Violated && broken.path.is_some(), "{}", shown(&report));
}

#[test]
#[ignore = "slow: needs Z3"]
fn the_rules_of_owners_are_proved_and_their_faults_found() {
    need!(Z3);
    let mut options = with_short_searches();
    options.limits.worlds = if is_long_run() { None } else { Some(500) };
    let (mut rules, mut inferred) = (0, 0);
    for trade in trades().iter().take(scaled(6)) {
        let report = checked(&declared(&trade.text), &options);
        assert_all_proved(&report);
        assert!(
            report.coverage.cells.missing.is_empty() && report.coverage.outcomes.missing.is_empty(),
            "{}",
            shown(&report)
        );
        assert!(!is_long_run() || report.verdict == Verdict::Holds, "{}", shown(&report));
        // The printed invariants are valid rules.
        declared(&with_rules(&trade.text, invariants(&report)));
        assert_twin_is_violated(trade, &options);
        rules += proofs(&report).len();
        inferred += invariants(&report).len();
    }
    println!("proved: {rules} rules with {inferred} inferred invariants");
}

#[test]
fn pasted_invariants_replace_the_inference_and_the_certificate_has_them() {
    need!(Z3);
    let text = trade("ratelimit").text;
    let mut options = with_short_searches();
    options.unbounded.certificate = true;
    let report = checked(&declared(&text), &options);
    assert_all_proved(&report);
    assert!(
        matches!(invariants(&report), [only] if only.contains("a.tokens") && only.contains("a.served")),
        "{}",
        shown(&report)
    );
    assert!(shown(&report).contains(&invariants(&report)[0]) && certificate(&report).contains(&invariants(&report)[0]));
    assert!(certificate(&report).contains("Refill.refilled breaks inferred_1"));
    confirm(certificate(&report)).expect("Z3 confirms it");
    let pasted = checked(&declared(&with_rules(&text, invariants(&report))), &with_short_searches());
    assert_all_proved(&pasted);
    assert!(invariants(&pasted).is_empty(), "{}", shown(&pasted));
}

#[test]
fn every_format_for_people_or_programs_names_the_invariants() {
    need!(Z3);
    let short = "fields a: Int; b: Int;\nmake(a: Int) when input.a + 1 > 7 => set { a, b = input.a }
        step() => set { a = self.b }\nalways r: all x in E: x.a + 1 > 7;\nreach inferred_1: some x in E: x.a == 7;";
    let report = checked(&declared(&expanded(short)), &unbounded());
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
    let reports = std::slice::from_ref(&report);
    let formats = [selvedge_render::json, selvedge_render::markdown, selvedge_render::html];
    for format in formats {
        assert!(format(report.verdict, reports).contains("always inferred_2: all a in E: "));
    }
}

#[test]
fn invariants_about_durations_can_be_pasted() {
    need!(Z3);
    for copied in ["self.b", "max(self.c, 1s) - 1s"] {
        let short = format!(
            "newtype Pause(Duration in 0s..=1h);\nfields a: Pause; b: Pause; c: Pause;
            make(d: Pause) when input.d <= 2min => set {{ a = 0s, b = input.d, c = min(input.d, 59min) + 1s }}
            step() => set {{ a = {copied} }}\nalways r: all x in E: x.a * 2 <= 4min;"
        );
        let report = checked(&declared(&expanded(&short)), &with_short_searches());
        assert!(is_proved(&report, "r") && !invariants(&report).is_empty(), "{}", shown(&report));
        declared(&with_rules(&expanded(&short), invariants(&report)));
    }
}

#[test]
fn an_open_rule_without_a_small_world_says_so() {
    need!(Z3);
    let short = "make() when count(y in E) < 500000\nalways r: count(x in E) + 1 <= 500000;";
    let report = checked(&declared(&expanded(short)), &with_short_searches());
    assert!(shown(&report).contains("found no world with up to 3 rows"), "{}", shown(&report));
}

#[test]
fn outcomes_that_need_many_rows_steps_or_odd_values_are_reached() {
    need!(Z3);
    for short in [
        "make() when count(y in E) < 7",
        "fields a: Int;\nmake(a: Int) => set { a }\nstep(p: Int) when self.a.rem_euclid(1000) == 617 && input.p * 3 == self.a + 70000 => delete",
        "newtype N(Int in 0..=2000);\nfields a: N; b: Int;\nmake(b: Int) when input.b + 1 > 0 => set { a = 0, b }
            step(p: N) when self.a + input.p > self.a && self.a < 2000 => set { a = self.a + 1 }
            step() when self.a == 2000 => delete",
    ] {
        let report = checked(&declared(&expanded(short)), &unbounded());
        assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
    }
}

#[test]
fn a_path_that_no_search_found_is_not_called_the_shortest() {
    let short = "make() when count(y in E) < 100\nalways r: count(x in E) + 1 <= 6;";
    let mut options = unbounded();
    options.unbounded.solver = Some("./no-solver".into());
    let report = checked(&declared(&expanded(short)), &options);
    assert!(shown(&report).contains("Path, 6 steps:") && shown(&report).contains("a random run"), "{}", shown(&report));
    options.limits.depth = Some(5);
    assert_eq!(rule(&checked(&declared(&expanded(short)), &options), "r").verdict, Verdict::Incomplete);
}

#[test]
fn a_list_limits_only_the_rules_that_depend_on_it() {
    need!(Z3);
    let short = "record Line { price: Int, gift: Bool? }\nfields a: Int; lines: List<Line>;
        make(a: Int) when input.a > 0 => set { a, lines = [] }
        step(line: Line) when len(self.lines) < 2 && sum(l.price for l in self.lines) < 9 && input.line.price < 5 => set { lines = append(self.lines, input.line) }
        step(line: Line) when len(self.lines) == 1 => set { lines = remove(self.lines, input.line) }
        bound b { E: 1; a: 0..=1; Line.price: {1, 5}; }
        always apart: all x in E: x.a > 0;
        always short: all x in E: len(x.lines) <= 2;
        always cheap: all x in E: sum(l.price for l in x.lines) < 14;";
    let report = checked(&declared(&expanded(short)), &unbounded());
    assert_eq!(proofs(&report), [("apart", true), ("short", true), ("cheap", false)], "{}", shown(&report));
    let scope = report.scope("cheap").expect("a scope");
    assert!(scope.extent == Extent::Tried && scope.reason.contains("does not cover"), "{}", shown(&report));
    assert_eq!(report.verdict, Verdict::Incomplete);
}

#[test]
#[ignore = "slow: needs Z3"]
fn too_many_fields_end_with_the_budget_and_do_not_pass() {
    need!(Z3);
    let each = |form: &dyn Fn(usize) -> String| (0..50).map(form).collect::<Vec<_>>();
    let fields = each(&|index| format!("f{index}: N;")).concat();
    let sets = each(&|index| format!("f{index} = min((input.p * {}).rem_euclid(1000), 901)", 2 * index + 2)).join(", ");
    let short = format!(
        "newtype N(Int in 0..=1000);\nfields {fields}\nmake(p: N) => set {{ {sets} }}
        step(other: ref E, p: N) when E[input.other] is some => set {{ f0 = min(E[input.other].f1, input.p * 2) }}
        always r: all x in E: x.f0 * 3 != 999;"
    );
    let report = checked(&declared(&expanded(&short)), &with_short_searches());
    assert_eq!(rule(&report, "r").verdict, Verdict::Incomplete, "{}", shown(&report));
    assert!(shown(&report).contains("Inference reached its budget"), "{}", shown(&report));
}

#[test]
fn an_invariant_that_no_row_exists_is_a_valid_rule() {
    need!(Z3);
    let text = expanded(
        "fields a: N;
        newtype N(Int in -2..=9);
        make(p: N) when input.p + 1 >= 0 && (some y in E: y.a >= 0) => set { a = (input.p + 1).rem_euclid(4) }
        step(p: N) when input.p * 2 == 0 && (all y in E: y.a * 2 == 0) => set { a = max(self.a, 0) }
        never jumps: step of E: before.a + 1 > 0 implies after.a * 2 >= before.a;
        always even: step of E: before.a == after.a || after.a * 2 == 0;",
    );
    let report = checked(&declared(&text), &with_short_searches());
    assert!(invariants(&report).iter().any(|rule| rule.ends_with("false;")), "{}", shown(&report));
    declared(&with_rules(&text, invariants(&report)));
}
