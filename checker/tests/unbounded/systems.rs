//! The example systems without a bound.

use crate::engine::support::check_generated_narrowly;
use crate::engine::support::example;
use crate::unbounded::support::{
    STOCK, certificate, checked, confirm, declared, expanded, is_proved, rule, shown, unbounded,
};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

fn without_solver() -> Options {
    let mut options = unbounded();
    options.unbounded.solver = Some("./no-solver".into());
    options
}

/// Checks the generated code of an example against its declaration, with one part of that replaced.
fn generated(name: &str, from: &str, to: &str, options: &Options) -> Report {
    let system = example(name);
    assert!(system.text.contains(from), "{from}");
    let declaration = Declaration::parse("example.rs", &system.text.replace(from, to), false).expect("it is valid");
    check_generated_narrowly(system, &declaration, options).expect("it can be checked")
}

fn order() -> Report {
    let declaration = Declaration::parse("order.rs", include_str!("../../../examples/order/src/lib.rs"), false);
    checked(&declaration.expect("it is valid"), &unbounded())
}

#[test]
fn every_safety_rule_of_the_independent_examples_is_proved() {
    let check = |name| generated(name, "", "", &without_solver());
    // The hazards that name other bounds are left out, and the liveness rule of LoomAgent needs Z3.
    for (report, arrangements, hazards, open) in
        [(check("loom_agent"), 70, 8, &["checked"][..]), (check("container"), 65, 2, &[]), (order(), 7, 0, &[])]
    {
        let text = shown(&report);
        let unmet = report.rules.iter().filter(|rule| rule.verdict != Verdict::Holds).map(|rule| rule.name.as_str());
        assert_eq!((unmet.collect::<Vec<_>>(), report.findings.len()), (open.to_vec(), hazards), "{text}");
        let mut safety = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never));
        assert!(safety.all(|rule| report.is_proved(&rule.name)) && report.is_proved("one_outcome"), "{text}");
        assert!(text.contains(&format!("] searched {arrangements} arrangements with up to 1 row")), "{text}");
    }
}

#[test]
fn z3_confirms_the_certificates_of_the_independent_examples() {
    need!(Z3);
    let check = |name| generated(name, "", "", &unbounded());
    for report in [check("loom_agent"), check("container"), order()] {
        assert!(confirm(certificate(&report)).expect("Z3 confirms it") > 30);
    }
}

#[test]
fn z3_misses_each_arrangement_that_a_certificate_leaves_out() {
    need!(Z3);
    let report = order();
    let arrangements: Vec<_> = certificate(&report).lines().filter(|line| line.starts_with("  ")).collect();
    assert_eq!(arrangements.len(), 13);
    for arrangement in arrangements {
        let answer = confirm(&certificate(&report).replace(arrangement, "")).expect_err(arrangement);
        assert!(answer.contains("the invariant"), "{answer}");
    }
}

#[test]
fn code_that_differs_from_its_declaration_at_one_number_is_found() {
    let report = generated(
        "loom_agent",
        "input.exit_code == 0",
        "input.exit_code == 0 || input.exit_code == 42",
        &without_solver(),
    );
    let path = rule(&report, "one_outcome").path.as_ref().expect("a counterexample");
    assert!(path.len() == 2 && path[1].command.contains("exit_code: 42"), "{}", shown(&report));
}

#[test]
fn ten_names_hold_like_one() {
    let options = Options { bound: Some("xl".to_owned()), ..Options::default() };
    let text = example("loom_agent").text.replace("LoomAgent: 4;", "LoomAgent: 10;");
    let report = checked(&Declaration::parse("ten.rs", &text, false).expect("it is valid"), &options);
    assert_eq!(
        (report.verdict, rule(&report, "checked").verdict),
        (Verdict::Holds, Verdict::Holds),
        "{}",
        shown(&report)
    );
}

fn with_short_searches() -> Options {
    let mut options = unbounded();
    options.limits.worlds = Some(300);
    options
}

/// The stock whose `List` refuses a negative number.
fn refusing_stock() -> String {
    STOCK.replacen(" listed ", " negative when input.stock < 0 => reject NoItem; listed ", 1)
}

#[test]
fn a_negative_stock_is_oversold() {
    let options = with_short_searches();
    let report = checked(&declared(STOCK), &options);
    let path = rule(&report, "never_oversold").path.as_ref().expect("a counterexample");
    assert_eq!(path.iter().map(|step| &step.command).collect::<Vec<_>>(), ["List(sku: \"a\", stock: -1)"]);
    let overselling = checked(&declared(&refusing_stock().replace(">= Item[", "> Item[")), &options);
    assert_eq!(rule(&overselling, "never_oversold").verdict, Verdict::Violated);
}

#[test]
fn no_other_stock_is_oversold() {
    need!(Z3);
    let report = checked(&declared(&refusing_stock()), &with_short_searches());
    assert!(is_proved(&report, "never_oversold") && report.verdict == Verdict::Holds, "{}", shown(&report));
    assert!(confirm(certificate(&report)).expect("Z3 confirms it") > 6);
}

#[test]
fn too_many_arrangements_are_incomplete_and_name_their_fields() {
    let short = "fields a: Int; b: Int; c: Int; d: Int; e: Int; f: Int; g: Int; note: String;
        make(a: Int, note: String) => set { a, b = input.a, c = input.a, d = input.a, e = input.a, f = input.a, g = input.a, note }
        step(a: Int) when input.a != self.a || self.a < self.g => set { a, b = self.a, c = self.b, d = self.c, e = self.d, f = self.e, g = self.f }";
    let none = Limits::default();
    for limits in [
        Limits { worlds: Some(2000), ..none },
        Limits { bytes: Some(1 << 20), ..none },
        Limits { depth: Some(5), ..none },
    ] {
        let report = checked(&declared(&expanded(short)), &Options { limits, ..unbounded() });
        assert_eq!((report.verdict, certificate(&report)), (Verdict::Incomplete, ""));
        let reason = report.incomplete.expect("a reason");
        assert!(reason.contains("`E.a`, `E.b`") && !reason.contains("note"), "{reason}");
    }
}

#[test]
fn a_failed_induction_shows_the_smallest_world_before_the_step() {
    need!(Z3);
    let short = "fields a: Int; b: Int;\nmake(a: Int) => set { a = 0, b = min(input.a.rem_euclid(50) * 2, 91) }
        step(other: ref E, pairs: Int) when E[input.other] is some => set { a = min(E[input.other].b, input.pairs.rem_euclid(50) * 2) }\nalways r: all x in E: x.a != 77;";
    let report = checked(&declared(&expanded(short)), &unbounded());
    let reason = &report.scope("r").expect("a scope").reason;
    assert!(reason.starts_with("induction fails"), "{reason}");
    assert!(reason.matches("E(").count() == 1 && reason.contains("b: 77") && reason.contains("C2("), "{reason}");
    let helped = format!("{short}\nalways even: all x in E: x.b.rem_euclid(2) == 0 || x.b == 91;");
    assert!(is_proved(&checked(&declared(&expanded(&helped)), &unbounded()), "r"));
}

#[test]
fn an_interrupted_check_proves_nothing() {
    need!(Z3);
    let options = unbounded();
    options.watch.interrupt();
    let report = generated("container", "", "", &options);
    assert_eq!(report.verdict, Verdict::Incomplete);
    assert!(!report.rules.iter().any(|rule| is_proved(&report, &rule.name)), "{}", shown(&report));
}

#[test]
fn liveness_without_any_bound_is_checked_in_a_derived_one() {
    let text = expanded("make()\neventually e under fair C0: some x in E: x in Made;");
    crate::plan::assert_holds_only_within_bound(&text, "e");
}

#[test]
fn a_safety_rule_that_holds_only_within_the_bound_does_not_pass() {
    need!(Z3);
    let report =
        checked(&declared(&expanded("make()\nbound b { E: 2; }\nalways r: count(x in E) < 500000;")), &unbounded());
    assert_eq!((report.verdict, rule(&report, "r").verdict), (Verdict::Incomplete, Verdict::Incomplete));
}

#[allow(missing_docs, unreachable_pub, dead_code, reason = "only the checker uses the generated code")]
mod parcels {
    selvedge::lifecycle!(file = "tests/unbounded/parcels.life");
}

#[test]
fn a_test_needs_no_bound_whatever_the_types() {
    selvedge_engine::system!("parcels", parcels::Parcels, "tests/unbounded/parcels.life").assert_holds("unbounded");
}

#[test]
#[ignore = "slow: explores large systems"]
fn its_lemmas_prove_each_safety_rule_of_worker_deployment() {
    need!(Z3);
    let ran = crate::commands::support::run_in_root(&["check", "-q", "worker_deployment", "--unbounded"]);
    assert!(ran.exit == 0 && ran.out.contains("20 of 20 declared safety rules are proved"), "{}", ran.out);
}
