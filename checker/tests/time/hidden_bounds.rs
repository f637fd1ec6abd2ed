//! A check starts before the instants that a declaration names, and each row has its timers.

use super::paths::replay_all;
use super::{edited, parsed, report};
use crate::unbounded::support::{checked, is_proved, rule, shown, unbounded};
use selvedge_engine::__private::interactive::start_interpreted_session;
use selvedge_render::json;
use selvedge_report::report::instant_text;
use selvedge_report::verdict::Verdict::{Holds, Incomplete, Violated};
use selvedge_systems::replay::{SavedPath, replay};
use selvedge_tests::need;

/// A permit is granted without a review if `EARLY` holds.
fn permits(early: &str, bound: &str) -> String {
    format!(
        "context city.permits {{
    entity Permit {{ key id: Int; at: Timestamp; states initial Filed, final Waved; move wave: Filed -> Waved; }}
    command File(id: Int, at: Timestamp) on Permit[id] {{ filed when absent => create, set {{ at }}; known otherwise => keep; }}
    command Wave(id: Int) on Permit[id] {{ waved when in Filed && {early} => move wave; no when absent || present => keep; }}
    bound one {{ Permit: 1; {bound} }}
    never waved: some p in Permit: p in Waved;
}}"
    )
}

#[test]
fn the_clock_starts_before_each_instant_that_is_named_or_computed() {
    let usual = "at: {now};";
    for (early, bound, year) in [
        (r#"now < "2026-11-05T12:00:00Z""#, usual, "2024"),
        (r#"now < "2028-01-01T00:00:00Z""#, usual, "2024"),
        (r#"now < "2024-01-01T00:00:00Z""#, usual, "2020"),
        (r#"now <= "1999-12-31T23:59:59Z""#, usual, "1996"),
        (r#"now < "2028-01-01T00:00:00.001Z""#, usual, "2028"),
        (r#"now + 4000d < "2030-01-01T00:00:00Z""#, usual, "2016"),
        (r#"months(now, 30) < "2029-01-01T00:00:00Z""#, usual, "2024"),
        ("now < self.at", r#"at: {"2027-05-01T00:00:00Z"};"#, "2024"),
        ("now < self.at", r#"at: {now - 1d}; start { Permit[1] in Filed { at = "2022-02-02T00:00:00Z" }; }"#, "2020"),
        ("now < self.at", "at: {now - 9000d, now + 1s};", "2028"),
    ] {
        let report = report(&permits(early, bound));
        let start = format!("{year}-01-01T00:00:00Z");

        assert_eq!(instant_text(report.declaration.lowered.clock_start), start, "{early} {bound}");
        assert_eq!(rule(&report, "waved").verdict, Violated, "{}", shown(&report));
        assert_eq!(shown(&report).contains(&format!("the clock starts at {start}")), year != "2028");
        assert_eq!(replay_all(&report), 1);
    }
}

#[test]
fn now_in_a_bound_moves_with_the_start_and_the_epoch_stays_in_the_past() {
    for early in [r#"now < self.at && now != "2027-01-01T00:00:00Z""#, r#"now <= "1970-01-01T00:00:00Z""#] {
        let report = report(&permits(early, "at: {now};"));
        assert_eq!(rule(&report, "waved").verdict, Holds, "{}", shown(&report));
    }
}

#[test]
fn no_proof_assumes_that_a_named_instant_has_passed() {
    need!(Z3);
    // The bound has only one permit, so the search cannot break the rule.
    let text = permits(r#"(now < "2027-03-01T00:00:00Z" || count(p in Permit: p in Waved) == 0)"#, "at: {now};");
    let text = edited(&text, "some p in Permit: p in Waved;", "count(p in Permit: p in Waved) > 1;");
    assert!(!is_proved(&checked(&parsed(&text), &unbounded()), "waved"));
    assert!(is_proved(&checked(&parsed(&edited(&text, "2027", "1969")), &unbounded()), "waved"));
}

#[test]
fn a_saved_path_keeps_its_start_when_the_declaration_names_an_earlier_instant() {
    let old = report(&permits("now > self.at", "at: {now + 1h};"));
    let saved = json(old.verdict, std::slice::from_ref(&old));
    let path = SavedPath::read(saved.as_bytes(), Some("waved")).expect("the report has the path");

    let new = parsed(&permits(r#"now > self.at && now > "2021-01-01T00:00:00Z""#, "at: {now + 1h};"));
    assert!(!replay(&new, &path, |input| Ok(start_interpreted_session(input))).departs());
}

/// A desk issues two passes under the key `KEY`, of the type `NUMBER`.
fn passes(number: &str, key: &str, bound: &str) -> String {
    format!(
        "context gate.passes {{
    newtype Count(Int in 0..=2);
    newtype Number({number});
    entity Desk {{ key id: Int; issued: Count; states initial final Open; }}
    entity Pass {{ key number: Number; ends: Timestamp; states initial Valid, final Void; move void: Valid -> Void; }}
    command Issue(id: Int, wish: Number) on Desk[id] {{
        opened when absent => create, set {{ issued = 0 }};
        issued when self.issued < 2 && Pass[{key}] is none
            => set {{ issued = self.issued + 1 }}, also Pass[{key}] {{ create, set {{ ends = now + 1h }} }};
        no otherwise => keep;
    }}
    command Void(number: Number) on Pass[number] due self.ends when in Valid {{ voided otherwise => move void; }}
    bound one {{ Desk: 1; wish: {{1, 2}}; Void.delay: 1min; {bound} }}
    never two_void: count(p in Pass: p in Void) > 1;
    never overdue: some p in Pass: p in Valid && now > p.ends + 1min;
    eventually ends: all p in Pass: p in Valid leads to p in Void;
}}"
    )
}

#[test]
fn a_row_that_a_step_creates_has_its_timers_or_the_check_is_incomplete() {
    let computed = "Number(Int(self.issued) + 1)";
    for (number, key, bound, remedy) in [
        ("Int", "input.wish", "Pass: 1;", None),
        ("Int in 0..=5", computed, "Pass: {1};", None),
        ("Int in 0..=500", computed, "Pass: {1, 2};", None),
        ("Int in 0..=500", computed, "Pass: {1};", Some("add its key to `Pass`")),
        ("Int", "input.wish", "Pass: 2; Void.number: {1};", Some("add its key to `Void.number`")),
    ] {
        let report = report(&passes(number, key, bound));
        let verdicts = ["two_void", "overdue", "ends"].map(|name| rule(&report, name).verdict);
        let text = shown(&report);

        assert_eq!(verdicts, if remedy.is_some() { [Incomplete; 3] } else { [Violated, Holds, Holds] }, "{text}");
        if let Some(remedy) = remedy {
            assert!(
                report.incomplete.is_some_and(|said| said.contains("`Pass[2]`") && said.contains(remedy)),
                "{text}"
            );
        }
    }
}
