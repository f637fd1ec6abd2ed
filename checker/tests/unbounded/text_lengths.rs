//! Random runs draw texts whose lengths are near the constants that `len` is compared with.

use super::support::{checked, declared, expanded, rule, shown, unbounded};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// Checks a claim about each row `x`, whose field `t` is a copy of an input.
fn report_on(items: &str, ty: &str, guard: &str, claim: &str) -> Report {
    let make = format!("make(t: {ty}){guard} => set {{ t }}");
    let short = format!("{items}\nfields t: {ty};\n{make}\nalways r: all x in E: {claim};");
    checked(&declared(&expanded(&short)), &unbounded())
}

#[test]
fn a_rule_that_only_some_lengths_break_is_refuted() {
    for (items, ty, guard, claim) in [
        ("", "String", "", "len(x.t) != 41"),
        ("", "String", "", "len(x.t) > 0"),
        ("", "String", "", "len(x.t) <= 1000"),
        ("", "String", " when len(input.t) <= 41", "len(x.t) <= 40"),
        ("", "String", " when len(input.t) > 20", "len(x.t) >= 40 || len(x.t) < 30"),
        ("", "List<String>", "", "all w in x.t: len(w) != 41"),
        ("newtype Title(String in 1..=41);", "Title", "", "len(x.t) <= 40"),
        ("record Note { title: String }", "Note", "", "len(x.t.title) != 41"),
    ] {
        let report = report_on(items, ty, guard, claim);
        assert_eq!(rule(&report, "r").verdict, Verdict::Violated, "{claim}: {}", shown(&report));
    }
}

#[test]
fn a_stored_length_meets_the_constants_of_its_field() {
    let short = "fields n: Int;
        make(t: String) => set { n = len(input.t) }
        always r: all x in E: x.n != 41;";
    let report = checked(&declared(&expanded(short)), &unbounded());
    assert_eq!(rule(&report, "r").verdict, Verdict::Violated, "{}", shown(&report));
}

#[test]
fn no_text_leaves_the_limits_of_its_type() {
    need!(Z3);
    let report = report_on("newtype Title(String in 3..=40);", "Title", "", "len(x.t) >= 3 && len(x.t) <= 40");
    assert!(report.rules.iter().all(|rule| rule.verdict != Verdict::Violated), "{}", shown(&report));
}
