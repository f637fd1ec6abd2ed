//! A report claims only what was examined, in its verdict, its headline and every format.

use crate::unbounded::support::{checked, declared, expanded, is_proved, rule, shown, unbounded};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_render::Format;
use selvedge_report::checklist::Finding;
use selvedge_report::report::{Report, Style};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{Limit, TypeKind};
use selvedge_tests::need;
use std::sync::Arc;

fn report(short: &str, options: &Options) -> Report {
    checked(&declared(&expanded(short)), options)
}

fn rendered(report: &Report, format: Format) -> String {
    format.render(report.verdict, std::slice::from_ref(report), Style { colour: false, width: 400, verbose: false })
}

/// A counter that leaves its type by steps with this guard. Narrowing a type after the analysis stands for any gap in it.
fn narrowed(step: &str) -> Declaration {
    let short = format!(
        "newtype N(Int in 0..=1000000);\nfields n: N;\nmake() => set {{ n = 0 }}
        step(p: Int) when {step} && self.n < 900 => set {{ n = self.n + 100 }}
        always r: all x in E: x.n <= 500;\nbound b {{ E: 1; p: {{1}}; }}"
    );
    let mut declaration = declared(&expanded(&short));
    let TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) =
        &mut Arc::make_mut(&mut declaration.lowered).types[0].kind
    else {
        panic!("a range")
    };
    range.high = 500;
    declaration
}

#[test]
fn a_row_outside_its_type_is_found() {
    let bounded = checked(&narrowed("input.p > 0"), &Options::default());
    assert_eq!(rule(&bounded, "facts_hold").detail, "`E.n` is outside the range of its type");
}

#[test]
fn a_row_outside_its_type_is_never_assumed_away() {
    need!(Z3);
    // No search takes this step, so only the induction could decide the rule.
    let report = checked(&narrowed("input.p > 0 && count(y in E) > 50"), &unbounded());
    assert!(!is_proved(&report, "r") && report.verdict != Verdict::Holds, "{}", shown(&report));
}

#[test]
fn facts_from_comparisons_with_constants_hold_for_references_too() {
    for (key, values, constant) in [("Kind", "{X, Y, Z}", "Z"), ("Int", "{1, 2, 3}", "3")] {
        for ty in [key, "ref Node"] {
            for guard in ["input.to != C", "input.to == C", "!(C == input.to)", "(input.to != C || input.to == C)"] {
                let guard = guard.replace('C', constant);
                let text = format!(
                    "context test {{ enum Kind {{ X, Y, Z }}
                    entity Node {{ key id: {key}; to: {ty}; kind: Kind; states initial final Made; }}
                    command Make(id: {key}, to: {ty}) on Node[id] {{
                        made when absent && {guard} => create, set {{ to = input.to, kind = X }};
                        refused when absent || present => keep;
                    }}
                    bound b {{ Node: {values}; to: {values}; }} }}"
                );
                let report = checked(&declared(&text), &Options::default());
                assert_eq!(rule(&report, "facts_hold").verdict, Verdict::Holds, "{text}\n{}", shown(&report));
            }
        }
    }
}

#[test]
fn the_summary_counts_safety_rules_that_name_bounds() {
    for rule in [
        "always r within one: count(x in E) < 9;",
        "never r within one: count(x in E) > 0;",
        "never r within two: count(x in E) > 2;",
    ] {
        let report = report(&format!("make()\nbound one {{ E: 1; }}\nbound two {{ E: 2; }}\n{rule}"), &unbounded());
        let numbers: Vec<usize> = report.bound.introduction().split(' ').filter_map(|word| word.parse().ok()).collect();
        assert!(matches!(numbers[..], [0, 1, proved, all] if proved == all), "{}", report.bound.introduction());
    }
}

#[test]
fn every_format_names_the_first_rows_of_a_proof() {
    let report =
        report("make()\nbound b { E: 1; start { E[1] in Made } }\nalways r: all x in E: x in Made;", &unbounded());
    assert!(is_proved(&report, "r"));
    for format in
        [Format::Text, Format::Json, Format::Junit, Format::Sarif, Format::Github, Format::Markdown, Format::Html]
    {
        assert!(rendered(&report, format).contains("from the first rows of the bound"), "{format:?}");
    }
}

#[test]
fn every_format_shows_what_was_left_out_or_is_incomplete() {
    let short = "make()\nbound one { E: 1; }\nbound two { E: 2; }\nalways r within two: count(x in E) < 9;";
    let cut_off = Options { limits: Limits { depth: Some(1), ..Limits::default() }, ..Options::default() };
    for (options, verdict, words) in
        [(Options::default(), Verdict::Holds, "left out"), (cut_off, Verdict::Incomplete, "incomplete")]
    {
        let report = report(short, &options);
        assert_eq!((report.verdict, report.checklist().verdict()), (verdict, verdict));
        assert!(shown(&report).lines().next().is_some_and(|headline| headline.contains(words)), "{}", shown(&report));
        for format in [Format::Json, Format::Junit, Format::Sarif, Format::Github, Format::Markdown, Format::Html] {
            assert!(rendered(&report, format).replace('_', " ").contains(words), "{format:?}");
        }
    }
}

#[test]
fn a_rule_that_a_report_lacks_does_not_pass() {
    let whole = report("make()\nbound b { E: 2; }\nalways r: count(x in E) < 9;", &Options::default());
    assert_eq!(whole.verdict, Verdict::Holds);
    for index in 0..whole.rules.len() {
        let mut report = whole.clone();
        report.rules.remove(index);
        assert_eq!(report.checklist().verdict(), Verdict::Incomplete);
    }
}

#[test]
fn a_narrower_type_proves_as_much_as_a_wide_one() {
    need!(Z3);
    for high in [20, 127, 5000] {
        let short = format!(
            "newtype N(Int in 0..={high});\nfields a: N;
            make(p: N, q: N, s: N, t: N) => set {{ a = (input.p + input.q + input.s + input.t).rem_euclid(7) }}
            always r: all x in E: x.a < 7;"
        );
        let report = report(&short, &unbounded());
        assert!(is_proved(&report, "r") && report.verdict == Verdict::Holds, "{}", shown(&report));
    }
}

#[test]
fn an_allowed_unreachable_state_is_left_out_with_all_that_needs_it() {
    let text = |limit: usize| {
        format!(
            r#"context example.jobs {{
                entity Job {{
                    key id: Int;
                    states initial Queued, #[allow(unreachable_state, reason = "old rows")] Paused, final Done;
                    move finish: Queued -> Done; move resume: Paused -> Queued;
                }}
                command Run(id: Int) on Job[id] {{
                    queued when absent => create;
                    resumed when in Paused => move resume;
                    finished when in Queued && input.id < {limit} => move finish;
                    idle otherwise => keep;
                }}
                bound b {{ Job: 2; }}
            }}"#
        )
    };
    let report = checked(&declared(&text(2)), &Options::default());
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
    let checklist = report.checklist();
    let left_out = checklist.entries().iter().filter(|entry| matches!(entry.finding, Finding::LeftOut { .. }));
    assert_eq!(left_out.map(|entry| &*entry.subject).collect::<Vec<_>>(), ["every_state_reached for Job.Paused"]);
    // What the bound misses for another reason still counts.
    let report = checked(&declared(&text(0)), &Options::default());
    assert_eq!(report.verdict, Verdict::Vacuous);
    assert_eq!(
        (report.coverage.states.missing, report.coverage.moves.missing),
        (vec!["Done".to_owned()], vec!["finish".to_owned()])
    );
}
