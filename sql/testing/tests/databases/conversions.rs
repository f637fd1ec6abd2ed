//! Steps that compute defaults and states from the old rows.

use crate::support::{declare, dialect, fails, holds, on_both, schema, sql};
use selvedge_sql::{Backend, migrate};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, MigrationRequest, ProblemKind, plan_migration};
use sqlx::Pool;

pub(crate) const OLD: &str = r#"context test.loans @ "1" {
    newtype Days(Int in 0..=90);
    record Card { number: Int, owner: String? }
    entity Reader { key id: Int; mail: String; card: Card; since: Timestamp; states initial final Known; }
    entity Loan {
        key id: Int; reader: ref Reader; days: Days; note: String?;
        states initial Out, Late, Back; move remind: any -> Late; move close: any -> Back;
    }
    command Join(id: Int, mail: String, card: Card, since: Timestamp) on Reader[id] {
        joined when absent => create, set { mail, card, since };
        known otherwise => keep;
    }
    command Advance(id: Int, reader: ref Reader, days: Days, note: String?) on Loan[id] {
        lent when absent => create, set { reader, days, note };
        reminded when input.days > 0 => move remind;
        closed otherwise => move close;
    }
}"#;

pub(crate) const ROWS: &str = r#"
    INSERT INTO reader VALUES (1, 'Known', 'a@x', '{"number":7,"owner":"Ann"}', '2026-01-02T03:04:05.000000000Z'),
        (2, 'Known', 'b@x', '{"number":-7}', '2026-01-02T03:04:06.000000000Z');
    INSERT INTO loan VALUES (1, 'Out', 1, 10, 'n'), (2, 'Late', 1, 40, NULL), (3, 'Back', 1, 90, NULL), (4, 'Out', 9, 31, NULL);"#;

/// The entity, the type of its new field `added`, the options, and the values of the field in the order of the keys.
pub(crate) const DEFAULTS: [(&str, &str, &[&str], &[&str]); 12] = [
    ("Reader", "String", &["Reader.added=self.mail"], &["'a@x'", "'b@x'"]),
    ("Reader", "Timestamp", &["Reader.added=self.since"], &["since", "since"]),
    ("Reader", "Card", &["Reader.added=self.card"], &["card", "card"]),
    ("Reader", "String", &["Reader.added=nobody", "Reader.added=self.card.owner"], &["'Ann'", "'nobody'"]),
    ("Reader", "Int", &["Reader.added=self.card.number.div_euclid(2) + self.card.number.rem_euclid(4)"], &["6", "-3"]),
    ("Reader", "Int", &["Reader.added=count(l in Loan: l.reader == self.id && !(l in Back))"], &["2", "0"]),
    ("Reader", "Int", &["Reader.added=sum(l.days for l in Loan: l.reader == self.id)"], &["140", "0"]),
    ("Reader", "Int", &["Reader.added=1 if all l in Loan: l.reader != self.id", "Reader.added=0"], &["0", "1"]),
    (
        "Reader",
        "Int",
        &["Reader.added=1 if unique(l.reader for l in Loan: l.id > self.id)", "Reader.added=0"],
        &["0", "1"],
    ),
    ("Loan", "Days", &["Loan.added=90 - self.days", "Loan.Back.added=1"], &["80", "50", "1", "59"]),
    ("Loan", "Int", &["Loan.added=1 if Reader[self.reader] in Known", "Loan.added=2"], &["1", "1", "1", "2"]),
    (
        "Loan",
        "String",
        &[
            "Loan.added=self.note",
            "Loan.added=Reader[self.reader].mail if Reader[self.reader] is some",
            r#"Loan.added="a if self.b""#,
        ],
        &["'n'", "'a@x'", "'a@x'", "'a if self.b'"],
    ),
];

on_both!(defaults_are_computed_from_the_old_rows, states_are_split_by_the_old_rows, inexact_numbers_change_nothing);

pub(crate) fn with_field(entity: &str, ty: &str) -> String {
    let (fields, inputs, sets) = match entity {
        "Reader" => ("since: Timestamp;", "Join(id: Int,", "set { mail,"),
        _ => ("note: String?;", "Advance(id: Int,", "set { reader,"),
    };
    OLD.replace(fields, &format!("{fields} added: {ty};"))
        .replace(inputs, &format!("{inputs} added: {ty},"))
        .replace(sets, &format!("{sets} added,"))
}

fn plan(new: &str, renames: &[&str], defaults: &[&str], dialect: Dialect) -> Result<Migration, String> {
    let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
    let options =
        MigrationOptions { renames: owned(renames), defaults: owned(defaults), drops: Vec::new(), offline: true };
    let new = declare(&new.replace("@ \"1\"", "@ \"2\""));
    let request = MigrationRequest { old_text: Some(OLD), ..MigrationRequest::new(&options) };
    plan_migration(&declare(OLD).system, &new.system, request, dialect).map_err(|error| error.to_string())
}

pub(crate) async fn reset<B: Backend>(pool: &Pool<B>) {
    sql(pool, "DROP TABLE IF EXISTS loan; DROP TABLE IF EXISTS reader; DROP TABLE IF EXISTS selvedge_schema").await;
    if B::NAME != "SQLite" {
        sql(pool, "DROP SCHEMA public CASCADE; CREATE SCHEMA public").await;
    }
    sql(pool, &(schema(OLD, dialect::<B>()) + ROWS)).await;
}

pub(crate) async fn has_values<B: Backend>(pool: &Pool<B>, table: &str, column: &str, values: &[&str]) {
    for (id, value) in (1..).zip(values) {
        holds(pool, &format!("(SELECT {column} = {value} FROM {table} WHERE id = {id})")).await;
    }
}

async fn defaults_are_computed_from_the_old_rows<B: Backend>(pool: Pool<B>) {
    for (entity, ty, defaults, values) in DEFAULTS {
        let planned = plan(&with_field(entity, ty), &[], defaults, dialect::<B>()).unwrap();
        assert_eq!(planned.problems, [], "{defaults:?}");
        reset(&pool).await;
        sql(&pool, &planned.before).await;
        has_values(&pool, &entity.to_lowercase(), "added", values).await;
    }
}

/// The conditions and the count see the old names and states, although the same step changes them.
async fn states_are_split_by_the_old_rows<B: Backend>(pool: Pool<B>) {
    let new = with_field("Reader", "Int").replace("days", "term");
    let renames =
        ["Loan.days=term", "Loan.Late=Out", "Loan.Out=Late if self.days > 30", "Loan.Out=Back if self.days > 5"];
    let planned = plan(&new, &renames, &["Reader.added=count(l in Loan: l in Out)"], dialect::<B>()).unwrap();
    assert_eq!(planned.problems, []);
    reset(&pool).await;
    sql(&pool, &planned.before).await;
    has_values(&pool, "loan", "state", &["'Back'", "'Out'", "'Back'", "'Late'"]).await;
    has_values(&pool, "reader", "added", &["2", "2"]).await;
}

async fn inexact_numbers_change_nothing<B: Backend>(pool: Pool<B>) {
    let default = "Reader.added=(self.card.number * 4611686018427387904).div_euclid(2)";
    let planned = plan(&with_field("Reader", "Int"), &[], &[default], dialect::<B>()).unwrap();
    assert_eq!(planned.problems[0].kind, ProblemKind::IllegalRow);
    reset(&pool).await;
    fails(migrate(&pool, &planned.before).await, if B::NAME == "SQLite" { "overflow" } else { "out of range" });
    holds(&pool, "(SELECT version = '1' FROM selvedge_schema)").await;
}

#[test]
fn computed_rows_are_proved_legal_or_refused() {
    let kinds = |new: &str, renames: &[&str], defaults: &[&str]| {
        let problems = plan(new, renames, defaults, Dialect::Postgres).unwrap().problems;
        problems.first().map(|problem| problem.kind)
    };
    let illegal = Some(ProblemKind::IllegalRow);
    assert_eq!(kinds(&with_field("Loan", "Days"), &[], &["Loan.added=self.days + 1"]), illegal);
    assert_eq!(kinds(&with_field("Loan", "String"), &[], &["Loan.added=self.note"]), illegal);
    let count = "Reader.added=count(l in Loan: l.reader == self.id)";
    assert_eq!(kinds(&with_field("Reader", "Days"), &[], &[count]), Some(ProblemKind::Undecided));
    let short = OLD.replace("command Join", "always short: all l in Loan: l in Out implies l.days <= 30; command Join");
    assert_eq!(kinds(&short, &["Loan.Out=Late if self.days > 30"], &[]), None);
    assert_eq!(kinds(&short, &["Loan.Out=Late if self.days > 31"], &[]), illegal);
}

#[test]
fn a_default_that_means_something_else_is_refused() {
    for (ty, value, words) in [
        ("String", "self.mial", "`mial`"),
        ("String", "mail", "write `self.mail`"),
        ("String", "Reader.mail", "write `self.mail`"),
        ("String", "self.card.number", "the type `Int`"),
        ("String", "Reader[self.id].card if Reader[self.id] is some", "quotes"),
        ("Int", "self.id) + (1", "quotes"),
        ("Int", "self.id; always x: true", "`;`"),
        ("Int", "count(l in Loan: l.reeder == self.id)", "`reeder`"),
        ("String", r#""a\u0000b""#, "U+0000"),
        ("Timestamp", "0000-01-01T00:00:00Z", "year 0"),
        ("Timestamp", "2026-01-01T00:00:00.0000001Z", "six digits"),
    ] {
        let default = format!("Reader.added={value}");
        let error = plan(&with_field("Reader", ty), &[], &[&default], Dialect::Postgres).unwrap_err();
        assert!(error.contains(words), "{value}: {error}");
    }
    for text in [r#""self.mail""#, "myself.example", "call if late"] {
        let planned = plan(&with_field("Reader", "String"), &[], &[&format!("Reader.added={text}")], Dialect::Postgres);
        assert!(planned.unwrap().before.contains(&format!("= '{}' WHERE", text.trim_matches('"'))), "{text}");
    }
}

#[test]
fn sqlite_needs_constraints_that_fit_into_64_bits() {
    let kinds = |rule: &str, dialect| {
        let new = OLD.replace("command Join", &format!("always new: {rule}; command Join"));
        plan(&new, &[], &[], dialect).unwrap().problems.iter().map(|it| it.kind).collect::<Vec<_>>()
    };
    for rule in ["all r in Reader: r.id + 1 > r.id", "all r in Reader: r.card.number * 2 != 1"] {
        assert_eq!(
            [kinds(rule, Dialect::Postgres), kinds(rule, Dialect::Sqlite)],
            [vec![], vec![ProblemKind::Overflow]]
        );
    }
    for rule in ["all l in Loan: l.days * 3 <= 270", "all r in Reader: r.id < 9 implies r.id + 1 <= 9"] {
        assert_eq!(kinds(rule, Dialect::Sqlite), []);
    }
}

#[test]
fn a_widened_field_of_a_record_stays_present() {
    let old = OLD.replace("number: Int,", "number: Int, issued: Timestamp,");
    let new = old.replace("issued: Timestamp", "issued: String").replace("@ \"1\"", "@ \"2\"");
    let options = MigrationOptions { offline: true, ..MigrationOptions::default() };
    let planned =
        selvedge_sql_schema::migration(&declare(&old).system, &declare(&new).system, &options, Dialect::Sqlite);
    assert_eq!(planned.unwrap().problems, []);
}
