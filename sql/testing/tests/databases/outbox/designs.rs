//! The files in `examples/outside` run in a database. Each gets the commands that went wrong in its public report.

use crate::support::{holds, in_memory, open, outbox};
use selvedge::storage::Persistent;
use selvedge::wire::{Decode, from_str, to_value};
use selvedge_sql::Database;
use sqlx::Sqlite;

macro_rules! design {
    ($name:ident, $file:tt, $store:ident) => {
        #[allow(dead_code, unreachable_pub)]
        mod $name {
            selvedge::lifecycle!(file = $file);
        }

        async fn $name() -> Database<$name::$store, Sqlite> {
            open(&in_memory().await, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $file))).await
        }
    };
}

design!(charge, "../../examples/outside/charge.life", RenewalStore);
design!(early_webhook, "../../examples/outside/early-webhook.life", OrderStore);
design!(fence, "../../examples/outside/fence.life", RunStore);
design!(refunds, "../../examples/outside/refunds.life", OrderStore);
design!(webhooks, "../../examples/outside/webhooks.life", LocalStore);

/// Runs commands in JSON, each with the outcome that it must have.
async fn run<S: Persistent<Reply: Decode>>(database: &Database<S, Sqlite>, steps: &[(&str, &str)]) {
    for (command, outcome) in steps {
        let reply = database.run(from_str::<S::Command>(command).unwrap()).await.unwrap();
        assert_eq!(to_value(&reply).unwrap()["outcome"], *outcome, "{command}: {reply:?}");
    }
}

#[tokio::test]
async fn a_stalled_worker_cannot_finish_the_run_that_it_has_taken_again() {
    let (database, take) = (fence().await, r#"{"Take":{"id":1,"worker":"w"}}"#);
    let steps = [
        (take, "made"),
        (take, "taken"),
        (r#"{"Reap":{"id":1}}"#, "reaped"),
        (take, "taken"),
        (r#"{"Finish":{"id":1,"worker":"w","claim":1}}"#, "stale"),
        (r#"{"Finish":{"id":1,"worker":"w","claim":2}}"#, "done"),
    ];
    run(&database, &steps).await;
    holds(database.pool(), "(SELECT state FROM run) = 'Done'").await;
}

#[tokio::test]
async fn an_overtaken_webhook_of_the_same_second_changes_nothing() {
    let database = webhooks().await;
    let steps = [
        (r#"{"Mirror":{"id":1,"status":"Active","second":0}}"#, "first"),
        (r#"{"Mirror":{"id":1,"status":"Incomplete","second":0}}"#, "stale"),
    ];
    run(&database, &steps).await;
    holds(database.pool(), "(SELECT status FROM local) = 'Active'").await;
}

#[tokio::test]
async fn an_early_webhook_is_rejected_until_the_order_exists() {
    let (database, confirm) = (early_webhook().await, r#"{"Confirm":{"id":1}}"#);
    assert!(database.run(early_webhook::Confirm { id: 1 }).await.unwrap().error.is_some());
    run(&database, &[(r#"{"Redirect":{"id":1}}"#, "saved"), (confirm, "paid"), (confirm, "again")]).await;
    holds(database.pool(), r#"(SELECT state FROM "order") = 'Paid'"#).await;
}

#[tokio::test]
async fn an_old_refund_is_not_booked_again() {
    let database = refunds().await;
    let (one, other) = (r#"{"Book":{"id":1,"refund":"a"}}"#, r#"{"Book":{"id":1,"refund":"b"}}"#);
    run(&database, &[(one, "first"), (other, "booked"), (one, "known")]).await;
    holds(database.pool(), r#"(SELECT booked FROM "order") = 2"#).await;
}

#[tokio::test]
async fn a_retry_asks_the_provider_with_the_same_key() {
    let (database, confirm) = (charge().await, r#"{"Confirm":{"id":1}}"#);
    run(&database, &[(r#"{"Renew":{"id":1}}"#, "asked"), (r#"{"TimeOut":{"id":1}}"#, "retried")]).await;
    let tokens: Vec<_> = outbox(&database).await.iter().map(|it| it.event["Asked"]["token"].as_i64()).collect();
    assert_eq!(tokens, [Some(0), Some(0)]);
    run(&database, &[(confirm, "paid"), (confirm, "late")]).await;
    holds(database.pool(), "(SELECT state FROM renewal) = 'Paid'").await;
}
