//! Rules that induction does not prove at once: a declared bound does not let them pass, and inference may prove them.

use super::cases::{expect, next, without_solver};
use super::{declare, judge_migration, options};
use selvedge_report::verdict::Exit;
use selvedge_tests::need;

const NO_OPTIONS: &[&str] = &[];

const BUS: &str = r#"context test.bus @ "1" {
    entity Rider { key id: Int; states initial final Aboard; }
    command Board(id: Int) on Rider[id] { boarded when absent && count(r in Rider) < 7 => create; left when absent || present => keep; }
    bound two { Rider: 2; }
    always seated: count(r in Rider) <= 7;
}"#;

#[test]
fn a_rule_that_the_new_version_breaks_beyond_its_bound_is_refuted() {
    let new = next(BUS, &[("< 7", "< 8")]);
    for words in [NO_OPTIONS, &["bound two"], &["offline", "unproved"]] {
        let path = ["rule `seated`: violated by the new version alone", "8. Board("];
        expect(BUS, &new, &without_solver(words), Exit::Violated, &path);
    }
}

#[test]
fn a_bound_that_nobody_asked_for_establishes_no_safety_rule() {
    need!(Z3);
    // A run refutes the first. The counterexample of the second is too long for one.
    let with_record_keys = BUS
        .replace("id: Int", "id: Pass")
        .replace("entity", "record Pass { number: Int } entity")
        .replace("Rider: 2;", "Rider: {Pass { number = 1 }};");
    let incomplete = (Exit::Inconclusive, "incomplete: it holds within the bound `two`");
    let cases = [
        (with_record_keys.replace('7', "40"), with_record_keys.replace('7', "30"), (Exit::Violated, "in this run")),
        (BUS.replace('7', "900000"), BUS.replace("< 7", "< 900001").replace('7', "900000"), incomplete),
    ];
    for (old, new, (exit, words)) in cases {
        let new = next(&new, &[]);
        expect(&old, &new, &options(NO_OPTIONS), exit, &[words]);
        expect(&old, &new, &without_solver(&["bound two"]), Exit::Holds, &["holds within a bound"]);
    }
}

#[test]
fn a_kept_rule_is_judged_again_in_a_bound_that_has_grown() {
    let old = BUS.replace("always seated: count(r in Rider) <= 7", "always seated within two: count(r in Rider) <= 2");
    expect(&old, &next(&old, &[("Rider: 2", "Rider: 3")]), &without_solver(&[]), Exit::Violated, &["`seated`"]);
    expect(&old, &next(&old, &[("Rider: 2", "Rider: 1")]), &without_solver(&[]), Exit::Holds, &["as in the old"]);
}

/// The new rule holds only because the old code never staged more than the limit, which no rule says.
#[test]
fn an_inferred_invariant_about_the_old_rows_proves_a_new_rule() {
    need!(Z3);
    let old = r#"context test.quota @ "1" {
        entity Quota { key id: Int; limit: Int; staged: Int; used: Int; states initial final Open; }
        command Stage(id: Int, amount: Int) on Quota[id] {
            opened when absent => create, set { limit = input.amount, staged = input.amount, used = input.amount };
            staged when input.amount <= self.limit => set { staged = input.amount };
            refused otherwise => keep;
        }
        command Apply(id: Int) on Quota[id] { unknown when absent => keep; applied otherwise => set { used = self.staged }; }
    }"#;
    let new = next(old, &[("command Apply", "always kept: count(q in Quota: q.used > q.limit) == 0; command Apply")]);
    expect(old, &new, &options(NO_OPTIONS), Exit::Holds, &["rule `kept`: proved"]);
    let lax = old.replace("input.amount <= self.limit", "input.amount <= self.limit || input.amount == 77");
    expect(&lax, &new, &options(&["offline"]), Exit::Violated, &["old Stage("]);
}

#[test]
fn the_quotes_of_a_default_do_not_make_it_long_enough() {
    let edits = [
        ("entity", "newtype Tag(String in 1..=9); entity"),
        ("id: Int;", "id: Int; tag: Tag;"),
        ("create", "create, set { tag }"),
        ("Int)", "Int, tag: Tag)"),
    ];
    let [old, new] = [BUS, &next(BUS, &edits)].map(declare);
    for (value, is_accepted) in [("\"\"", false), ("\"a\"", true), ("12", true)] {
        let options = without_solver(&["offline", &format!("default Rider.tag={value}")]);
        assert_eq!(judge_migration(&old, &new, &options).is_ok(), is_accepted, "{value}");
    }
}

#[test]
fn the_texts_of_an_illegal_row_are_plain_letters() {
    let old = BUS.replace("id: Int", "id: Name").replace("entity", "newtype Name(String in 1..=9); entity");
    let old = old
        .replace("Name;", "Name; age: Int;")
        .replace("Name)", "Name, age: Int)")
        .replace("create", "create, set { age }");
    let new = next(&old, &[("always seated", "always adult: all r in Rider: r.age > 17; always seated")]);
    expect(&old, &new, &without_solver(&[]), Exit::Violated, &[r#""id":"a""#]);
}

#[test]
fn a_mended_guard_does_not_mend_the_stored_rows() {
    need!(Z3);
    let old = r#"context test.bus @ "1" {
        entity Rider { key id: Int; states initial final Aboard; }
        error Full {}
        command Board(id: Int) on Rider[id] { full when present || count(r in Rider) > 8 => reject Full; boarded otherwise => create; }
        always seated: count(r in Rider) <= 8;
    }"#;
    expect(
        old,
        &next(old, &[("> 8", ">= 8")]),
        &options(NO_OPTIONS),
        Exit::Violated,
        &["`seated`", "old Board(", "pass `--offline`"],
    );
}

#[test]
fn a_change_at_any_depth_of_an_input_touches_the_rules_that_read_it() {
    let tanks = r#"context test.deep @ "1" {
        newtype Level(Int in 0..=1);
        record R0 { v: Level } RECORDS
        entity Tank { key id: Int; level: Int; states initial final Full; }
        command Fill(id: Int, data: OUTER) on Tank[id] { made when absent => create, set { level = Int(input.dataPATH.v) }; kept otherwise => keep; }
        never apart: count(t in Tank) > 2 && (some a in Tank: some b in Tank: a.level > b.level + 1);
    }"#;
    let options = without_solver(&[]);
    for depth in [2, 10] {
        let records: Vec<_> = (0..depth).map(|inner| format!("record R{} {{ v: R{inner} }}", inner + 1)).collect();
        let old = tanks
            .replace("RECORDS", &records.join(" "))
            .replace("OUTER", &format!("R{depth}"))
            .replace("PATH", &".v".repeat(depth));
        expect(&old, &next(&old, &[]), &options, Exit::Holds, &["`apart`: as in the old"]);
        expect(&old, &next(&old, &[("0..=1", "2..=3")]), &options, Exit::Violated, &["`apart`: violated"]);
    }
}
