//! The values that the commands make up for Rust types, and those that a user puts into them.

use super::support::{Ran, Scratch, run_in};
use selvedge_engine::declaration::Declaration;
use selvedge_sql_schema::{Dialect, MigrationOptions, ProblemKind, migration};

const UUID: &str = "type T = uuid::Uuid;";
const POINT: &str = r#"type T = geo::Point like { "x": 0.5 };"#;
const SOME_UUID: &str = "67e55044-10b1-426f-9247-bb680e5fe0c8";

fn ticket(version: u8, items: &str) -> String {
    format!(
        "machine Ticket @ \"{version}\" {{ key id: Int; {items} states initial Open, final Done; close: Open -> Done; }}"
    )
}

fn run_on(old: &str, new: &str, arguments: &[&str]) -> Ran {
    let scratch = Scratch::new("rust-values");
    scratch.file("old.life", old);
    scratch.file("new.life", new);
    run_in(scratch.directory(), arguments)
}

fn migrate(old: &str, new: &str, options: &[&str]) -> Ran {
    let arguments = [&["migrate", "old.life", "new.life", "--solver", "absent"], options].concat();
    run_on(&ticket(1, old), &ticket(2, new), &arguments)
}

#[track_caller]
fn assert_exit(ran: &Ran, exit: i32, case: &str) {
    assert_eq!(ran.exit, exit, "{case}\n{}{}", ran.out, ran.err);
    assert_eq!(ran.out.contains(": proved"), exit == 0, "{case}\n{}", ran.out);
}

#[test]
fn only_a_legal_default_is_proved() {
    let in_record = "type Id = uuid::Uuid; record T { ids: List<Id> }";
    let cases = [
        (UUID, SOME_UUID, "unknown", 2),
        (in_record, &format!(r#"{{"ids":["{SOME_UUID}"]}}"#), r#"{"ids":["unknown"]}"#, 2),
        ("type T = u64;", "0", "-1", 2),
        ("type T = rust_decimal::Decimal;", "\"0.00\"", "free", 2),
        (POINT, r#"{"x":0.5}"#, r#"{"x":0.75}"#, 4),
        (r#"type T = crate::Email like "user#####@example.com";"#, "user20001@example.com", "nobody", 4),
    ];

    for (types, legal, other, exit) in cases {
        let new = format!("{types} owner: T;");
        assert_exit(&migrate("", &new, &["--default", &format!("Ticket.owner={legal}")]), 0, legal);
        assert_exit(&migrate("", &new, &["--default", &format!("Ticket.owner={other}")]), exit, other);
    }
}

#[test]
fn a_copied_default_is_proved_only_within_one_rust_type() {
    for (source, exit) in [("T", 0), ("String", 4)] {
        let old = format!("{UUID} watcher: T; author: {source};");
        let ran = migrate(&old, &format!("{old} owner: T;"), &["--offline", "--default", "Ticket.owner=self.author"]);
        assert_exit(&ran, exit, source);
    }
}

#[test]
fn an_accepted_unknown_value_shows_in_the_headline() {
    let ran = migrate("", &format!("{POINT} at: T;"), &["--default", "Ticket.at=0", "--offline", "--unproved"]);
    assert_eq!(ran.exit, 0, "{}{}", ran.out, ran.err);
    assert!(ran.out.contains("accepted by `--unproved`: a Rust type may refuse a stored value"), "{}", ran.out);
}

#[test]
fn a_column_keeps_its_proof_only_with_its_rust_type() {
    let new = &*format!("{UUID} owner: T;");
    for (old, is_proved) in [(new, true), ("newtype T(String); owner: T;", false)] {
        assert_exit(&migrate(old, new, &["--offline"]), if is_proved { 0 } else { 4 }, old);

        // A program that asks the library gets the problem too, also if only the old code would be the reader.
        let [one, other] = [ticket(1, old), ticket(2, new)].map(|it| Declaration::parse("a.life", &it, false).unwrap());
        for (from, to) in [(&one, &other), (&other, &one)] {
            let steps = migration(&from.system, &to.system, &MigrationOptions::default(), Dialect::Sqlite).unwrap();
            let kinds: Vec<_> = steps.problems.iter().map(|problem| problem.kind).collect();
            assert_eq!(kinds, if is_proved { &[][..] } else { &[ProblemKind::Undecided] }, "{old}");
        }
    }
}

fn crates(types: &str, limit: u8, more: &str) -> String {
    format!(
        "context depot {{
            {types}
            entity Crate {{ key id: Int; mark: T; states initial final Stored; }}
            command Store(id: Int, mark: T, weight: Int) on Crate[id] {{
                stored when absent && input.weight <= {limit} => create, set {{ mark }};
                left when absent || present => keep;
            }}
            {more}
        }}"
    )
}

#[test]
fn a_difference_is_shown_with_legal_values() {
    let diff = ["diff", "old.life", "new.life", "--solver", "absent"];
    let cases = [(POINT, r#""mark":{"x":0.5}"#), (UUID, r#""mark":"00000000-0000-4000-8000-0000000"#)];
    for (types, value) in cases {
        let ran = run_on(&crates(types, 90, ""), &crates(types, 40, ""), &diff);
        assert_eq!(ran.exit, 1, "{}{}", ran.out, ran.err);
        assert!(ran.out.contains(value), "{}", ran.out);
        assert_eq!(ran.out.matches(r#""mark":"#).count(), ran.out.matches(value).count(), "{}", ran.out);
    }

    // A text that is no UUID, and a number beyond `Int`, show that a reader refuses something.
    for (old, new) in [("newtype T(String);", UUID), ("type T = u64;", "newtype T(Int);")] {
        let ran = run_on(&crates(old, 90, ""), &crates(new, 90, ""), &diff);
        assert!(ran.out.contains("the input of `Store` has an incompatible `mark`"), "{}{}", ran.out, ran.err);
    }
}

/// Code that only copies a value reads any spelling of it. Code that compares values reads only one.
#[test]
fn no_command_passes_a_copied_type_that_becomes_a_compared_one() {
    let copied_uuid = format!(r#"type T = uuid::Uuid like "{SOME_UUID}";"#);
    let own = [r#"type T = crate::Code like "a";"#, r#"type T = crate::Code like "a#####";"#];
    for [copied, compared] in [[&copied_uuid, UUID], own] {
        let diff = ["diff", "old.life", "new.life", "--solver", "absent"];
        let ran = run_on(&crates(copied, 90, ""), &crates(compared, 90, ""), &diff);
        assert!(ran.exit != 0 && ran.out.contains("in any spelling and read as"), "{}{}", ran.out, ran.err);

        let ran = migrate(&format!("{copied} owner: T;"), &format!("{compared} owner: T;"), &["--offline"]);
        assert!(ran.exit != 0 && !ran.out.contains(": proved"), "{}{}", ran.out, ran.err);
    }
}

#[test]
fn a_report_names_the_values_of_a_bound_that_a_rust_type_may_refuse() {
    let cases = [
        ("type T = u64;", "7", None),
        ("type T = u64;", "7, -1", Some("`u64` accepts -1, which it does not")),
        (POINT, r#"{ "x": 0.5 }"#, None),
        (POINT, r#"{ "x": 1.5 }"#, Some(r#"`geo::Point` accepts {"x":1.5}"#)),
    ];
    for (types, values, assumption) in cases {
        let text = crates(types, 90, &format!("bound few {{ Crate: 1; mark: {{{values}}}; weight: {{1, 91}}; }}"));
        let ran = run_on(&text, "", &["check", "old.life", "--bound", "few"]);
        assert_eq!(ran.exit, 0, "{}{}", ran.out, ran.err);
        assert_eq!(ran.out.contains("` accepts "), assumption.is_some(), "{}", ran.out);
        assert!(assumption.is_none_or(|it| ran.out.contains(it)), "{}", ran.out);
    }
}
