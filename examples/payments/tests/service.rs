//! The model check of the SQL store, and the program on both databases.

mod router;
mod throughput;

use selvedge_engine::{GeneratedSystem, system};
use selvedge_example_payments::{Authorize, Cents, PaymentStore};
use selvedge_sql::Database;
use selvedge_sql::check::{InSqlite, Schema};
use selvedge_sql_schema::{Dialect, schema};
use selvedge_tests::Running;
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Tables;

impl Schema for Tables {
    type Store = PaymentStore;

    fn sqlite() -> String {
        include_str!("../schema/sqlite.sql").to_owned()
    }
}

const PAYMENTS: GeneratedSystem = system!("payments", InSqlite<Tables>, "src/payment.life");

#[test]
fn the_rules_hold_in_the_database() {
    PAYMENTS.assert_holds("small");
}

#[test]
fn the_schemas_are_current() {
    let system = PAYMENTS.declaration(false).unwrap().system;
    let current = [Dialect::Sqlite, Dialect::Postgres].map(|dialect| schema(&system, dialect).unwrap());
    assert!(
        current == [&Tables::sqlite(), include_str!("../schema/postgres.sql")],
        "renew them with `selvedge export sql`"
    );
}

#[tokio::test]
async fn a_command_commits_with_other_writes() -> Result<(), Box<dyn std::error::Error>> {
    let pool = sqlx::sqlite::SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await?;
    sqlx::query("CREATE TABLE audit (outcome text)").execute(&pool).await?;
    let database = Database::<PaymentStore, _>::open_or_create(pool, include_str!("../schema/sqlite.sql")).await?;

    let mut transaction = database.begin().await?;
    let reply = database.run_in(&mut transaction, Authorize { id: "p1".into(), amount: Cents::new(500)? }).await?;
    sqlx::query("INSERT INTO audit VALUES ($1)").bind(reply.outcome.name()).execute(&mut *transaction).await?;
    transaction.commit().await?;

    let stored: (String, i64) =
        sqlx::query_as("SELECT outcome, authorized FROM audit, payment").fetch_one(database.pool()).await?;
    assert_eq!(stored, ("authorized".to_owned(), 500));
    Ok(())
}

/// Sends the same requests to the program before and after a restart.
fn serves(url: Option<String>) {
    let folder = tempfile::tempdir().unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_selvedge-example-payments"));
    if let Some(url) = &url {
        let mut create = Command::new(program.get_program());
        assert!(create.env_clear().env("DATABASE_URL", url).arg("create-database").status().unwrap().success());
    }
    program.env_clear().env("ADDRESS", "127.0.0.1:0").envs(url.map(|url| ("DATABASE_URL", url)));
    for _ in 0..2 {
        let mut service = Running::start(program.current_dir(&folder).stdout(Stdio::piped()));
        let mut lines = BufReader::new(service.stdout.take().unwrap()).lines().map(Result::unwrap);
        let address = lines.next().unwrap().replace("listening on ", "");
        let client = ureq::Agent::config_builder().http_status_as_error(false).proxy(None).build().new_agent();
        let post = |key: &str, body: &str| {
            let request = client.post(format!("{address}/commands")).header("idempotency-key", key);
            request.content_type("application/json").send(body).unwrap().status().as_u16()
        };
        assert_eq!(post("a", r#"{"Authorize":{"id":"p1","amount":500}}"#), 200);
        let capture = r#"{"Capture":{"id":"p1","amount":300}}"#;
        assert_eq!(["b", "b", "c", "a"].map(|key| post(key, capture)), [200, 200, 409, 422]);
        let payment = client.get(format!("{address}/payments/p1")).call().unwrap().body_mut().read_to_string().unwrap();
        let expected = serde_json::json!({ "id": "p1", "authorized": 500, "captured": 300, "state": "Open" });
        assert_eq!(payment.parse::<serde_json::Value>().unwrap(), expected);
        assert_eq!(client.get(format!("{address}/payments/p2")).call().unwrap().status(), 404);

        let id = format!("of process {}", service.id());
        assert_eq!(post(&id, &format!(r#"{{"Authorize":{{"id":"{id}","amount":1}}}}"#)), 200);
        assert!(lines.any(|line| line.contains("PaymentAuthorized") && line.contains(&id)));
    }
}

#[test]
fn the_program_serves_from_sqlite() {
    serves(None);
}

#[test]
fn the_program_serves_from_postgres() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    serves(Some(server.url()));
}
