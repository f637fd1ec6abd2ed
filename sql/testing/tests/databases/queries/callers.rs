//! A caller reaches neither the rows of another tenant nor the idempotency keys of another caller.

use super::desk::{Caller, DeskStore, Outcome};
use super::{INSTANTS, caller, command, file, open, questions, random_command, request};
use crate::support::{fails, on_both};
use selvedge::Store;
use selvedge::serve::{self, RequestError};
use selvedge_sql::{Backend, Database, Error};
use serde_json::{Value, json};
use sqlx::Pool;

on_both!(a_tenant_sees_what_it_would_see_alone, a_row_is_read_by_its_owner, idempotency_keys_belong_to_their_callers);

/// Two tenants use the same names. Each gets the replies, pages and rows of a store that only it has used.
async fn a_tenant_sees_what_it_would_see_alone<B: Backend>(pool: Pool<B>) {
    let database = open(&pool).await;
    let mut tenants = ["a", "a\",\"number\":1"].map(|tenant| (caller(tenant, "ann"), DeskStore::new()));
    let mut random = fastrand::Rng::with_seed(4);
    for round in 0..160 {
        let (caller, alone) = &mut tenants[round % 2];
        let purge = command(caller, "Purge", json!({"id": {"number": random.i64(0..30)}}));
        let command = if random.u8(..6) == 0 { purge } else { random_command(&mut random, caller) };
        let key = (round / 2).to_string();
        assert_eq!(database.run_once_as(caller, &key, command.clone()).await.unwrap(), alone.execute(command));
    }
    for (caller, alone) in &tenants {
        for (view, parameters) in questions() {
            let request = request(caller, view, &parameters, 1000, None);
            assert_eq!(database.read_page(&request).await.unwrap(), alone.read_page(&request));
        }
        let rows = alone.rows();
        for number in 0..30 {
            let own = rows.iter().map(|(_, row)| row).find(|row| row["id"]["number"] == number);
            assert_eq!(ticket(&database, caller, number).await.as_ref(), own);
        }
    }
}

async fn ticket<B: Backend>(database: &Database<DeskStore, B>, caller: &Caller, number: i64) -> Option<Value> {
    database.read_row(&serve::row::<DeskStore>(caller, "Ticket", json!({"number": number})).unwrap()).await.unwrap()
}

async fn a_row_is_read_by_its_owner<B: Backend>(pool: Pool<B>) {
    let database = open(&pool).await;
    let _ = database.run(file(&caller("a", "ann"), 1, INSTANTS[0])).await.unwrap();
    for (tenant, user, is_seen) in [("a", "ann", true), ("a", "bob", false), ("b", "ann", false)] {
        assert_eq!(ticket(&database, &caller(tenant, user), 1).await.is_some(), is_seen);
    }
}

async fn idempotency_keys_belong_to_their_callers<B: Backend>(pool: Pool<B>) {
    let database = open(&pool).await;
    let new = |number| file(&caller("a", "ann"), number, INSTANTS[0]);
    // Joined to one text, several of these would be equal.
    let keys = [
        ("a", "bc", "k"),
        ("ab", "c", "k"),
        ("a", "b", "ck"),
        ("a\",\"user\":\"b", "c", "k"),
        ("", "", "k"),
        ("\0", "", "k"),
    ];
    for _ in 0..2 {
        for (number, key) in (0..).zip(["k", "{\"tenant\":\"\",\"user\":\"\"} k"]) {
            assert_eq!(database.run_once(key, new(100 + number)).await.unwrap().outcome, Outcome::FileFiled);
        }
        for (number, (tenant, user, key)) in (0..).zip(keys) {
            let reply = database.run_once_as(&caller(tenant, user), key, new(number)).await.unwrap();
            assert_eq!(reply.outcome, Outcome::FileFiled);
        }
    }
    // The same command with the same key is executed anew for another caller.
    assert_eq!(database.run_once_as(&caller("b", "c"), "k", new(0)).await.unwrap().outcome, Outcome::FileTaken);
    assert!(
        matches!(database.run_once_as(&caller("a", "bc"), "k", new(9)).await, Err(Error::KeyReused(key)) if key == "k")
    );
    fails(database.run_once_as(&"x".repeat(999), "k", new(9)).await, "at most 1000 bytes");
    let [who, key] =
        [998, 1000].map(|count| std::iter::repeat_with(fastrand::alphanumeric).take(count).collect::<String>());
    assert_eq!(database.run_once_as(&who, &key, new(9)).await.unwrap().outcome, Outcome::FileFiled);
}

#[tokio::test]
async fn a_key_in_use_delays_no_other_caller() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = sqlx::PgPool::connect(&format!("{}&options=-c%20lock_timeout%3D100", server.url())).await.unwrap();
    let (database, ann) = (open(&pool).await, caller("a", "ann"));
    let mut transaction = database.begin().await.unwrap();
    let _ = database.run_once_in(&mut transaction, "k", file(&ann, 1, INSTANTS[0])).await.unwrap();
    let bob = caller("b", "bob");
    fails(database.run_once("k", file(&bob, 1, INSTANTS[0])).await, "lock timeout");
    assert_eq!(database.run_once_as(&bob, "k", file(&bob, 1, INSTANTS[0])).await.unwrap().outcome, Outcome::FileFiled);
}

#[test]
fn a_request_may_repeat_the_supplied_values_of_its_caller_and_no_others() {
    let ann = caller("a", "ann");
    let purge = |id| serve::command::<DeskStore>(&ann, "Purge", json!({"id": id})).unwrap();
    assert_eq!(purge(json!({"number": 1, "tenant": "a"})), purge(json!({"number": 1})));

    let supplied = |path: &str| Some(RequestError::Supplied(path.to_owned()));
    for value in [json!("A"), json!("b"), json!(["a"]), json!(null)] {
        for (record, name, path) in
            [("/id", "tenant", "id.tenant"), ("/queue", "tenant", "queue.tenant"), ("", "user", "user")]
        {
            let mut input = json!({"id": {"number": 1}, "queue": {"name": "q"}, "urgency": "Low", "at": INSTANTS[0]});
            input.pointer_mut(record).unwrap()[name] = value.clone();
            assert_eq!(serve::command::<DeskStore>(&ann, "File", input).err(), supplied(path));
        }
        let page = |view, parameters| serve::page::<DeskStore>(&ann, view, parameters, 1, None).err();
        assert_eq!(page("Tickets", json!({"tenant": value})), supplied("tenant"));
        assert_eq!(page("Mine", json!({"user": value})), supplied("user"));
        assert_eq!(page("Waiting", json!({"queue": {"name": "q", "tenant": value}})), supplied("queue.tenant"));
        assert_eq!(
            serve::row::<DeskStore>(&ann, "Ticket", json!({"number": 1, "tenant": value})).err(),
            supplied("id.tenant")
        );
    }
    // No other form of a record gets past the place that the server fills.
    for id in [
        json!(["b", 1]),
        json!([{"number": 1}]),
        json!("{\"tenant\":\"b\",\"number\":1}"),
        json!({"number": 1, "Tenant": "b"}),
        json!(null),
    ] {
        assert!(matches!(serve::command::<DeskStore>(&ann, "Purge", json!({"id": id})), Err(RequestError::Wire(_))));
        assert!(matches!(serve::row::<DeskStore>(&ann, "Ticket", id), Err(RequestError::Wire(_))));
    }
    let unknown = Some(RequestError::Unknown("Desk".to_owned()));
    assert_eq!(serve::command::<DeskStore>(&ann, "Desk", json!({})).err(), unknown);
    assert_eq!(serve::row::<DeskStore>(&ann, "Desk", json!({})).err(), unknown);
    assert_eq!(serve::page::<DeskStore>(&ann, "Desk", json!({}), 1, None).err(), unknown);
}

#[test]
fn no_client_sends_the_command_of_a_timer() {
    let refusal = serve::command::<selvedge_tests::systems::plans::PlansStore>(&(), "Spin", json!({"name": "a"})).err();
    assert_eq!(refusal, Some(RequestError::Unknown("Spin".to_owned())));
}
