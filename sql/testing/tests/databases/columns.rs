//! Values survive their columns, and hand-written statements cannot make illegal rows.

use crate::support::{declare, fails, on_both, open, sql};
use selvedge::wire;
use selvedge_sql::{Backend, migrate};
use selvedge_sql_schema::{Dialect, schema};
use serde_json::{Value, json};
use sqlx::Pool;
use system::{Command, OrderStore};

#[allow(dead_code, unreachable_pub)]
mod system {
    selvedge::lifecycle!(file = "tests/databases/columns.life");
}

const TEXT: &str = include_str!("columns.life");

on_both!(values_survive, constraints_refuse);

fn put(input: &str, value: Value) -> Command {
    let mut inputs = json!({
        "id": { "tenant": "t", "number": 1 }, "select": "", "flag": true, "at": "2026-01-01T00:00:00Z",
        "detail": { "size": 1, "it's": true }, "tags": [],
    });
    inputs[input] = value;
    wire::from_value(&json!({ "Put": inputs })).unwrap()
}

async fn values_survive<B: Backend>(pool: Pool<B>) {
    let (database, mut store) = (open::<OrderStore, B>(&pool, TEXT).await, OrderStore::new());
    let exact = [
        put("id", json!({ "tenant": "'; --\"\\ é😀", "number": i64::MIN })),
        put("select", json!("'); DROP TABLE \"order\"; -- $1")),
        put("select", json!("007")),
        put("flag", json!(false)),
        put("at", json!("0001-01-01T00:00:00.000001Z")),
        put("at", json!("9999-12-30T21:59:59.999999+01:00")),
        put("tags", json!(["", "null"])),
        put("extra", json!({ "b": [1.5, null, i64::MAX], "a": "1" })),
        put("extra", json!(3)),
    ];
    let only_sqlite = [
        put("select", json!("a\0b")),
        put("tags", json!(["\0"])),
        put("at", json!("2026-01-01T23:59:59.999999999Z")),
        put("at", json!("0000-01-01T00:00:00Z")),
    ];
    for command in exact.iter().chain(&only_sqlite).flat_map(|command| [command; 3]) {
        let result = database.run(command.clone()).await;
        if B::NAME != "SQLite" && only_sqlite.contains(command) {
            fails(result, "cannot store the value of");
        } else {
            assert_eq!(result.unwrap(), store.execute(command.clone()));
        }
        assert_eq!(database.snapshot().await.unwrap(), store);
    }
}

async fn constraints_refuse<B: Backend>(pool: Pool<B>) {
    let database = open::<OrderStore, B>(&pool, TEXT).await;
    let _ = database.run(put("flag", json!(true))).await.unwrap();
    sql(&pool, r#"UPDATE "order" SET state = 'Closed', small = -2, detail = '{"size": 5, "it''s": true}'"#).await;

    let before = database.snapshot().await.unwrap();
    for (change, words) in [
        ("state = 'Lost'", "type_of_state"),
        ("state = 'Open'", "facts_of_Open"),
        ("state = 'Open', detail = NULL", "declared move"),
        (r#"id = '{"number":2,"tenant":"t"}'"#, "keeps its key"),
        ("detail = NULL", "facts_of_Closed"),
        ("small = 10", "type_of_small"),
        ("tags = NULL", "tags"),
        ("tags = '{}'", "type_of_tags"),
        ("flag = 2", "flag"),
        ("at = 'infinity'", "type_of_at"),
        ("at = '9999-12-30T22:00:01.000000000Z'", "type_of_at"),
        (r#"detail = '{"size": 1}'"#, "type_of_detail"),
        (r#"detail = '{"size": "1", "it''s": true}'"#, "type_of_detail"),
        (r#"detail = '{"size": 1, "it''s": true, "more": 1}'"#, "type_of_detail"),
        (r#"detail = '{"size": 1, "it''s": true, "colour": null}'"#, "type_of_detail"),
        (r#"detail = '{"size": 6, "it''s": true}'"#, "rule_flagged"),
        ("small = -1", "rule_rounded_down"),
        (r#""select" = 'a''b\'"#, "rule_quoted"),
        ("at = '2001-01-01T00:00:00.500000000Z'", "rule_quoted"),
    ] {
        fails(migrate(&pool, &format!("UPDATE \"order\" SET {change}")).await, words);
    }

    assert_eq!(database.snapshot().await.unwrap(), before);
}

#[test]
fn names_that_sql_cannot_use_are_refused() {
    for (name, words) in [("xmin", "is taken"), ("Tags", "is taken"), ("'", "1 to 63"), (&"n".repeat(64), "1 to 63")] {
        let text = TEXT.replace("extra: Json?;", &format!("extra: Json? as {name:?};"));
        let error = schema(&declare(&text).system, Dialect::Postgres).unwrap_err();
        assert!(error.place == "Order.extra" && error.words.contains(words), "{error}");
    }
}
