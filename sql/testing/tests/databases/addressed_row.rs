//! Every position of an outcome sees the addressed row as it is: absent, or in its state.

use crate::support::{on_both, open};
use selvedge::{Store, wire};
use selvedge_sql::Backend;
use serde_json::{Value, json};
use sqlx::Pool;
use system::{Command, EntryStore, Reply};

const SOURCE: &str = include_str!("addressed_row.life");

#[allow(dead_code, unreachable_pub)]
mod system {
    selvedge::lifecycle!(file = "tests/databases/addressed_row.life");
}

/// Where a command shows what it has seen.
#[derive(Clone, Copy)]
enum Shown {
    /// The door is open (1) or shut (0).
    State,
    /// The field `mark` of the door.
    Mark,
    /// The number or Boolean at this JSON pointer into the reply.
    Reply(&'static str),
}

/// Each command with its results for an unknown, an issued and a revoked badge.
const CASES: [(&str, Shown, [i64; 3]); 16] = [
    ("WhenPresent", Shown::State, [0, 1, 1]),
    ("WhenAbsent", Shown::State, [1, 0, 0]),
    ("WhenSome", Shown::State, [0, 1, 1]),
    ("WhenInState", Shown::State, [0, 1, 0]),
    ("WhenNamed", Shown::State, [0, 1, 1]),
    ("WhenCreating", Shown::State, [0, 0, 0]),
    ("ByOwnField", Shown::State, [0, 1, 1]),
    ("Each", Shown::State, [0, 1, 1]),
    ("CountInSet", Shown::Mark, [0, 1, 1]),
    ("FieldInSet", Shown::Mark, [0, 7, 0]),
    ("CountInKey", Shown::Mark, [1, 0, 0]),
    ("CountInEvent", Shown::Reply("/event/Seen/number"), [1, 0, 0]),
    ("SumInError", Shown::Reply("/error/Denied/number"), [0, 0, 7]),
    ("FieldInGuard", Shown::Reply("/event/Seen/number"), [1, 1, 0]),
    ("FieldInEvent", Shown::Reply("/event/Ranked/is_senior"), [0, 1, 1]),
    ("FieldInError", Shown::Reply("/error/Junior/is_senior"), [0, 1, 1]),
];

#[tokio::test]
async fn in_memory() {
    let mut store = EntryStore::new();
    assert_results(async |command| (store.execute(command), store.rows())).await;
}

on_both!(in_a_database);

async fn in_a_database<B: Backend>(pool: Pool<B>) {
    let database = open::<EntryStore, B>(&pool, SOURCE).await;
    assert_results(async |command| (database.run(command).await.unwrap(), database.snapshot().await.unwrap().rows()))
        .await;
}

type Rows = Vec<(&'static str, Value)>;

/// `execute` returns the reply to a command, and all rows after it.
async fn assert_results(mut execute: impl AsyncFnMut(Command) -> (Reply, Rows)) {
    let mut run = async |name: &str, input: Value| {
        let (reply, rows) = execute(wire::from_value(&json!({ name: input })).unwrap()).await;
        (wire::to_value(&reply).unwrap(), rows)
    };

    let mut key = 0;
    for (name, shown, results) in CASES {
        for (issues, expected) in results.into_iter().enumerate() {
            key += 1;
            let mut input = json!({ "badge": key, "door": key });
            run("Hang", json!({ "door": key })).await;
            for _ in 0..issues {
                run("Issue", input.clone()).await;
            }

            if matches!(name, "FieldInEvent" | "FieldInError") {
                input["is_known"] = json!(issues > 0);
            }
            let (reply, rows) = run(name, input).await;
            assert_eq!(result(shown, &reply, &rows, key), expected, "{name} after {issues} times `Issue`: {reply}");
        }
    }

    // A field called `key` is not the key.
    run("Fix", json!({ "hook": 1, "other": 2 })).await;
    let (_, rows) = run("Fix", json!({ "hook": 2, "other": 1 })).await;
    assert_eq!([1, 2].map(|hook| row(&rows, "hook", hook)["key"].clone()), [2, 9]);
}

fn result(shown: Shown, reply: &Value, rows: &Rows, door: i64) -> i64 {
    let door = row(rows, "door", door);
    match shown {
        Shown::State => i64::from(door["state"] == "Open"),
        Shown::Mark => door["mark"].as_i64().unwrap(),
        Shown::Reply(pointer) => {
            let value = reply.pointer(pointer).unwrap_or_else(|| panic!("no {pointer} in {reply}"));
            value.as_bool().map(i64::from).or(value.as_i64()).unwrap()
        }
    }
}

/// The row whose key has this name and value.
fn row<'r>(rows: &'r Rows, name: &str, key: i64) -> &'r Value {
    let found = rows.iter().find(|(_, row)| row[name] == key);
    &found.unwrap_or_else(|| panic!("no {name} {key} in {rows:?}")).1
}
