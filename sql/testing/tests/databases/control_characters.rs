//! A constant with control characters keeps its value in every script, also under the program `sqlite3`.

use crate::support::{declare, dialect, fails, holds, on_both, schema, sql};
use selvedge_sql::{Backend, migrate};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, adoption, audit, migration};
use selvedge_tests::{OptionalProgram, Scratch, need};
use sqlx::Pool;

on_both!(constraints_and_defaults_have_the_declared_text);

const FORBIDDEN: &str = "it's -- \"a\" \\ é\r\n\u{1a}\r";

/// Control characters are in the version, in a constraint, and in the index of a timer.
fn lines(version: &str, more_fields: &str) -> String {
    format!(
        "context lines @ {version:?} {{
            entity Line {{ key id: Int; text: String; since: Timestamp; {more_fields} states initial Open, final Shut; move shut: Open -> Shut; }}
            command Write(id: Int, text: String) on Line[id] {{
                written when absent && input.text != {FORBIDDEN:?} => create, set {{ text, since = now }};
                stays otherwise => keep;
            }}
            command Expire(id: Int) on Line[id] due self.since + 1s when in Open && self.text != \"\\r\\n\" {{
                expired otherwise => move shut;
            }}
            always clean: all line in Line: line.text != {FORBIDDEN:?};
        }}"
    )
}

fn old() -> String {
    lines(FORBIDDEN, "")
}

fn added_note(dialect: Dialect, offline: bool) -> Migration {
    let new = lines("2", "note: String;").replace("since = now", "since = now, note = input.text");
    let defaults = vec![format!("Line.note={}", serde_json::Value::from(FORBIDDEN))];
    let options = MigrationOptions { defaults, offline, ..MigrationOptions::default() };
    migration(&declare(&old()).system, &declare(&new).system, &options, dialect).unwrap()
}

/// A text as an expression without any constant text.
fn spelled(text: &str, dialect: Dialect) -> String {
    let function = if dialect == Dialect::Sqlite { "char" } else { "chr" };
    text.chars().map(|c| format!("{function}({})", u32::from(c))).collect::<Vec<_>>().join(" || ")
}

fn insert(id: u8, text: &str, dialect: Dialect) -> String {
    let text = spelled(text, dialect);
    format!(
        "INSERT INTO line (id, state, text, since) VALUES ({id}, 'Open', {text}, '2026-01-01T00:00:00.000000000Z');"
    )
}

async fn constraints_and_defaults_have_the_declared_text<B: Backend>(pool: Pool<B>) {
    let dialect = dialect::<B>();
    let forbidden = spelled(FORBIDDEN, dialect);
    sql(&pool, &schema(&old(), dialect)).await;
    fails(migrate(&pool, &insert(1, FORBIDDEN, dialect)).await, "clean");
    sql(&pool, &insert(1, &FORBIDDEN.replace("\r\n", "\n"), dialect)).await;
    holds(&pool, &format!("(SELECT version = {forbidden} FROM selvedge_schema)")).await;

    sql(&pool, &added_note(dialect, false).before).await;
    holds(&pool, &format!("(SELECT note = {forbidden} FROM line)")).await;
}

#[test]
fn no_script_contains_a_carriage_return() {
    let system = declare(&old().replace("always", "table Line as \"line\" {} always")).system;
    for dialect in [Dialect::Postgres, Dialect::Sqlite] {
        let mut scripts = vec![schema(&old(), dialect)];
        scripts.extend([audit(&system, dialect), adoption(&system, &[], dialect)].map(|script| script.unwrap().sql));
        for steps in [false, true].map(|offline| added_note(dialect, offline)) {
            scripts.push(steps.before);
            scripts.extend(
                [steps.backfill, steps.indexes, steps.after, steps.undo, steps.undo_and_discard].into_iter().flatten(),
            );
        }
        for script in scripts {
            assert!(!script.contains('\r'), "{script}");
        }
    }
}

/// The names are those that release 0.1.2 gives.
#[test]
fn escapes_change_no_name_of_a_view_or_an_index() {
    for (dialect, index) in
        [(Dialect::Postgres, "selvedge_timers_5e8ef4abb4092ef0"), (Dialect::Sqlite, "selvedge_timers_bc1817efe25d9bd3")]
    {
        let script = schema(&old(), dialect);
        assert!(
            [index, "selvedge_due_expire_9a1841d0", "1-f341045674561e2c"].iter().all(|name| script.contains(name)),
            "{script}"
        );
    }
}

#[test]
fn the_program_sqlite3_makes_the_declared_constraint() {
    need!(Sqlite);
    let folder = Scratch::new("control-characters");
    folder.file("schema.sql", schema(&old(), Dialect::Sqlite));
    let succeeds = |command: &str| {
        let mut program = OptionalProgram::Sqlite.command();
        program.current_dir(folder.directory()).args(["-bail", "db", command]).output().unwrap().status.success()
    };

    assert!(succeeds(".read schema.sql"));
    assert!(!succeeds(&insert(1, FORBIDDEN, Dialect::Sqlite)));
    assert!(succeeds(&insert(1, &FORBIDDEN.replace("\r\n", "\n"), Dialect::Sqlite)));
}
