//! Keys with a column for each part, and states with wire names.

use super::{Readable, rows};
use crate::support::{fails, on_both, open, sql};
use selvedge::{Store, wire};
use selvedge_sql::migrate;
use serde_json::{Value, json};
use sqlx::Pool;
use tenants::{Command, OfficeStore};

#[allow(dead_code, unreachable_pub)]
pub(super) mod tenants {
    selvedge::lifecycle!(file = "tests/databases/existing/tenants.life");
}

pub(super) const TENANTS: &str = include_str!("tenants.life");

on_both!(commands_answer_as_in_memory, each_part_is_a_column);

fn command(json: &Value) -> Command {
    wire::from_value(json).unwrap()
}

async fn commands_answer_as_in_memory<B: Readable>(pool: Pool<B>) {
    let database = open::<OfficeStore, B>(&pool, TENANTS).await;
    let mut store = OfficeStore::new();
    let mut rng = fastrand::Rng::with_seed(1);
    let mut outcomes = std::collections::BTreeSet::new();
    for _ in 0..150 {
        let mut show = || json!({ "tenant": rng.choice(["a", "b'"]), "name": rng.choice(["a", "b'"]) });
        let (show, other) = (show(), show());
        let id = json!({ "tenant": show["tenant"], "number": rng.i32(0..4) });
        let command = command(&match rng.u8(..20) {
            0 => json!({ "Open": { "id": show, "seats": 1 } }),
            1..6 => json!({ "Book": { "id": id, "show": show } }),
            6..12 => json!({ "Book": { "id": id, "show": show, "second_choice": other } }),
            _ => json!({ "Pay": { "id": id } }),
        });
        let reply = store.execute(command.clone());
        outcomes.insert(wire::to_value(&reply).unwrap()["outcome"].to_string());
        assert_eq!(database.run(command).await.unwrap(), reply);
        assert_eq!(database.snapshot().await.unwrap(), store);
    }
    assert_eq!(outcomes.len(), 8, "{outcomes:?}");
}

async fn each_part_is_a_column<B: Readable>(pool: Pool<B>) {
    let database = open::<OfficeStore, B>(&pool, TENANTS).await;
    let show = json!({ "tenant": "t", "name": "gala" });
    let book = |number| json!({ "Book": { "id": { "tenant": "t", "number": number }, "show": show } });
    let _ = database.run(command(&json!({ "Open": { "id": show, "seats": 5 } }))).await.unwrap();
    let _ = database.run(command(&book(7))).await.unwrap();
    let columns = "SELECT tenant, id, show_tenant, show_name, second_choice_name, state FROM bookings";
    assert_eq!(rows(&pool, columns).await, [["t", "7", "t", "gala", "", "held-back"]]);
    assert_eq!(database.snapshot().await.unwrap().rows()[0].1["state"], "on-sale");
    assert!(database.get::<tenants::AnyShow>("Show", show.clone()).await.unwrap().is_some());
    for (change, words) in [
        ("second_choice_name = 'x'", "type_of_second_choice"),
        ("second_choice_tenant = 'x'", "type_of_second_choice"),
        ("second_choice_tenant = 'x', second_choice_name = 'x', state = 'paid-for'", "facts_of_PaidFor"),
        ("state = 'PaidFor'", "type_of_state"),
        ("tenant = 'u'", "keeps its key"),
        ("id = 8", "keeps its key"),
    ] {
        fails(migrate(&pool, &format!("UPDATE bookings SET {change}")).await, words);
    }
    sql(&pool, "UPDATE bookings SET state = 'paid-for'").await;
}
