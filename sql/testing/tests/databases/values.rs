//! Whatever a command stores reads back equal from its row, the outbox and its stored reply, or the command is refused.

use crate::support::{on_both, open, outbox};
use fastrand::Rng;
use selvedge::{Timestamp, wire};
use selvedge_sql::{Backend, Database, Error};
use selvedge_tests::scaled;
use serde_json::{Value, json};
use sqlx::Pool;
use std::collections::BTreeSet;
use system::{CellStore, Clear, Command};

#[allow(dead_code, unreachable_pub)]
mod system {
    selvedge::lifecycle!(file = "tests/databases/values.life");
}

on_both!(random_values, json_that_could_not_be_read_back_is_refused);

const FIRST_SECOND: i64 = -62_167_219_200;
const LAST_SECOND: i64 = 253_402_207_200;

fn integer(rng: &mut Rng) -> i64 {
    let any = rng.i64(..) >> rng.u8(..64);
    rng.choice([i64::MIN, i64::MAX, -1, 0, (1 << 53) + 1, any, any, any]).unwrap()
}

fn float(rng: &mut Rng) -> f64 {
    let any = Some(f64::from_bits(rng.u64(..))).filter(|it| it.is_finite()).unwrap_or(0.1);
    let seventh = f64::from(rng.u16(..)) / 7.0;
    let round = 10_f64.powi(rng.i32(0..25));
    let size =
        rng.choice([f64::MAX, f64::MIN_POSITIVE, 5e-324, 0.0, any, any, seventh, seventh, round, round]).unwrap();
    if rng.bool() { size } else { -size }
}

fn text(rng: &mut Rng) -> String {
    const PIECES: [&str; 12] =
        ["'", "\"", "\\", "\\u0000", "$1", "null", "1e3", " ", "\n", "\u{1}", "e\u{301}", "\u{10ffff}"];
    let piece = |rng: &mut Rng| match rng.u8(..100) {
        0 => "\0".to_owned(),
        1..30 => rng.char('\u{1}'..).to_string(),
        _ => rng.choice(PIECES).unwrap().to_owned(),
    };
    (0..rng.u8(..4)).map(|_| piece(rng)).collect()
}

fn instant(rng: &mut Rng) -> Value {
    let any = rng.i64(FIRST_SECOND..=LAST_SECOND);
    let first_year = -62_135_596_800;
    let seconds = rng.choice([FIRST_SECOND, first_year, LAST_SECOND, LAST_SECOND, -1, 0, any, any, any, any]).unwrap();
    let micros = rng.u32(..1_000_000) * 1000;
    let nanoseconds = rng.choice([0, 0, 1000, 999_999_000, 999_999_999, micros, micros, micros]).unwrap();
    Timestamp::from_unix(seconds, nanoseconds).unwrap().to_string().into()
}

fn any(rng: &mut Rng, levels: u8) -> Value {
    match rng.u8(..if levels == 0 { 8 } else { 11 }) {
        0 => Value::Null,
        1 => rng.bool().into(),
        2 => integer(rng).into(),
        3 => (u64::MAX - rng.u64(..2)).into(),
        4 => text(rng).into(),
        5..8 => float(rng).into(),
        8 => (0..rng.u8(..4)).map(|_| (text(rng), any(rng, levels - 1))).collect(),
        _ => (0..rng.u8(..4)).map(|_| any(rng, levels - 1)).collect(),
    }
}

fn inputs(rng: &mut Rng, id: i64) -> Value {
    let part =
        |rng: &mut Rng| json!({ "number": integer(rng), "text": text(rng), "at": instant(rng), "any": any(rng, 1) });
    let parts: Vec<_> = (0..rng.u8(..3)).map(|_| part(rng)).collect();
    let texts: BTreeSet<_> = (0..rng.u8(..3)).map(|_| text(rng)).collect();
    json!({
        "id": id, "flag": rng.bool(), "number": integer(rng), "small": rng.i8(-9..=9), "colour": rng.choice(["Red", "Green"]),
        "text": text(rng), "at": instant(rng), "any": any(rng, 3), "parts": parts, "texts": texts,
    })
}

/// The decoder refuses `null` for an optional field, but Rust code can put it there.
fn command(inputs: &Value) -> Command {
    let mut others = inputs.clone();
    let any = others.as_object_mut().unwrap().remove("any").map(selvedge::Json);
    let Ok(Command::Store(others)) = wire::from_value(&json!({ "Store": others })) else { panic!("{inputs}") };
    system::Store { any, ..others }.into()
}

/// Stores the inputs and has them rejected once, each with an idempotency key. Returns false if the first was refused.
async fn reads_back<B: Backend>(database: &Database<CellStore, B>, name: &str, inputs: &Value) -> bool {
    let command = command(inputs);
    let mut store = CellStore::new();
    for key in [format!("{name} stored"), format!("{name} taken")] {
        let mut events = Vec::new();
        match database.run_once(&key, command.clone()).await {
            Ok(reply) => {
                assert_eq!(reply, store.execute(command.clone()));
                assert_eq!(database.run_once(&key, command.clone()).await.unwrap(), reply);
                events.extend(reply.event.map(|event| wire::to_value(&event).unwrap()));
            }
            Err(error) => assert!(matches!(error, Error::Value { .. }), "{error}: {inputs}"),
        }
        assert_eq!(database.snapshot().await.unwrap(), store);
        assert_eq!(outbox(database).await.into_iter().map(|message| message.event).collect::<Vec<_>>(), events);
    }
    let _ = database.run(Clear { id: inputs["id"].as_i64().unwrap() }).await.unwrap();
    !store.is_empty()
}

async fn random_values<B: Backend>(pool: Pool<B>) {
    let database = open::<CellStore, B>(&pool, include_str!("values.life")).await;
    let count = scaled(100);
    for seed in 0..count {
        let rng = &mut Rng::with_seed(seed);
        let id = integer(rng);
        let inputs = inputs(rng, id);
        let at = inputs["at"].as_str().unwrap();
        let has_nul = inputs.to_string().replace("\\\\", "").contains("\\u0000");
        let suits_postgres = !(has_nul || at.starts_with("0000") || at.ends_with("999999999Z"));
        let is_storable = !inputs["any"].is_null() && (B::NAME == "SQLite" || suits_postgres);
        assert_eq!(reads_back(&database, &seed.to_string(), &inputs).await, is_storable, "seed {seed}: {inputs}");
    }
}

/// An event puts two levels around the value, and the reply a third.
async fn json_that_could_not_be_read_back_is_refused<B: Backend>(pool: Pool<B>) {
    let database = open::<CellStore, B>(&pool, include_str!("values.life")).await;
    let mut inputs = json!({
        "id": 1, "flag": true, "number": 0, "small": 0, "colour": "Red", "text": "", "at": "2026-01-01T00:00:00Z",
        "parts": [], "texts": [],
    });
    for levels in 123..130 {
        let wrap = |inner, level| if level % 2 == 0 { json!([inner]) } else { json!({ "a": inner }) };
        inputs["any"] = (0..levels).fold(json!(1), wrap);
        assert_eq!(reads_back(&database, &levels.to_string(), &inputs).await, levels <= 124, "{levels}");
        let without_key = database.run(command(&inputs)).await;
        assert_eq!([without_key.is_ok(), outbox(&database).await.len() == 1], [levels <= 125; 2], "{levels}");
        let _ = database.run(Clear { id: 1 }).await.unwrap();
    }
    for key in ["$serde_json::private::RawValue", "$serde_json::private::Number"] {
        for value in [json!({ key: "x" }), json!([{ "a": { key: "1" } }])] {
            inputs["any"] = value;
            assert!(!reads_back(&database, "reserved", &inputs).await, "{inputs}");
        }
    }
}
