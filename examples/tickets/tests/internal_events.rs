//! What a declaration says about its events reaches the service: which are internal, and how late they may be.

use crate::program::PATIENCE;
use claims::ClaimsStore;
use selvedge::{Timestamp, serve, wire};
use selvedge_engine::declaration::Declaration;
use selvedge_http::Service;
use selvedge_http::selvedge_sql::Database;
use selvedge_spec::export;
use selvedge_sql_schema::{Dialect, schema};
use serde_json::json;
use sqlx::Sqlite;
use std::time::Duration;

#[allow(dead_code, unreachable_pub)]
mod claims {
    selvedge::lifecycle!(file = "tests/internal_events.life");
}

fn declaration() -> Declaration {
    Declaration::parse("claims.life", include_str!("internal_events.life"), false).unwrap()
}

#[test]
fn a_response_has_exactly_the_public_events_and_fits_the_description() {
    let description = export::openapi(&declaration().system).unwrap();
    assert!(["Payout", "Audited"].iter().all(|name| !description.to_string().contains(name)), "{description}");

    let mut store = ClaimsStore::default();
    let filed = |id: i64| json!({ "Filed": { "id": id } });
    for (id, outcome, event, more_events) in [
        (1, "hidden_first", None, Some(json!([{ "event": filed(1) }]))),
        (2, "hidden_last", Some(filed(2)), None),
        (3, "hidden_also", Some(filed(3)), None),
        (4, "mixed", Some(filed(4)), Some(json!([{ "event": filed(4) }]))),
    ] {
        let command = json!({ "File": { "id": id, "internal": "DE02" } });
        for (outcome, event, more_events) in [("hidden_alone", None, None), (outcome, event, more_events)] {
            let reply =
                store.execute(wire::from_value::<claims::Command>(&command).unwrap(), Timestamp::from_millis(0));
            let shown = serve::reply::<ClaimsStore>(&reply).unwrap();
            assert_ne!(shown, wire::to_value(&reply).unwrap());
            assert_eq!(shown["outcome"], outcome);
            assert_eq!([shown.get("event"), shown.get("more_events")], [event.as_ref(), more_events.as_ref()]);

            // The schema names each member of this response, and no other.
            let mut schema = description["components"]["schemas"][format!("outcome.File.{outcome}")].clone();
            assert_eq!(schema["properties"].as_object().unwrap().len(), shown.as_object().unwrap().len());
            schema["components"] = description["components"].clone();
            assert!(jsonschema::is_valid(&schema, &shown), "{shown}");
        }
    }
}

async fn in_memory() -> Database<ClaimsStore, Sqlite> {
    let pool = sqlx::sqlite::SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await.unwrap();
    Database::open_or_create(pool, &schema(&declaration().system, Dialect::Sqlite).unwrap()).await.unwrap()
}

#[tokio::test]
async fn only_pauses_that_were_asked_for_exceed_the_greatest_declared_delay() {
    let database = in_memory().await;
    let hourly = || database.outbox().with_longest_pause(Duration::from_hours(1));

    let [problem] = &hourly().exceeded_delays()[..] else { panic!("one command has a delay") };
    assert!(problem.contains("`Note` comes again within 600s") && problem.contains("3600s"), "{problem}");

    // The pause after the tenth failure is 512 seconds.
    for (worker, is_reported) in [
        (database.outbox(), false),
        (database.outbox().with_longest_pause(Duration::from_mins(10)), false),
        (database.outbox().with_longest_pause(Duration::from_secs(601)), true),
        (hourly().with_attempts(11), false),
        (hourly().with_attempts(12), true),
    ] {
        assert_eq!(!worker.exceeded_delays().is_empty(), is_reported, "{worker:?}");
    }
}

#[tokio::test]
async fn a_service_starts_only_if_its_commands_from_events_run_in_time() {
    let service = async || Service::new(in_memory().await, axum::Router::new());
    let accept = |_, _: claims::Event| async { Ok::<_, String>(()) };

    for (service, words) in [
        (service().await, "`Note` comes from an event, and would never run: call `on_event`"),
        (service().await.on_event(accept).with_longest_pause(Duration::from_hours(1)), "raise `Note.delay`"),
    ] {
        let error = tokio::time::timeout(PATIENCE, service.run()).await.unwrap().unwrap_err();
        assert!(error.to_string().contains(words), "{error}");
    }

    for (service, starts) in [
        (service().await, false),
        (service().await.on_event(accept), true),
        (service().await.with_outbox_elsewhere(), true),
    ] {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        assert_eq!(tokio::spawn(service.run_until(listener, async {})).await.is_ok(), starts);
    }
}
