//! Serves payments on `ADDRESS` (default `127.0.0.1:3000`) from `DATABASE_URL` (default `sqlite:payments.db`).

use selvedge_example_payments::{Event, PaymentStore, http};
use selvedge_sql::{Backend, Database, Message};
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions};
use sqlx::{PgPool, Pool};
use std::error::Error;
use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Duration;
use tokio::net::TcpListener;

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let Err(error) = connect().await else { return ExitCode::SUCCESS };
    eprintln!("error: {error}");
    ExitCode::FAILURE
}

async fn connect() -> Result<(), Box<dyn Error>> {
    let url = std::env::var("DATABASE_URL").unwrap_or_else(|_| "sqlite:payments.db".to_owned());
    match url.split(':').next() {
        Some("postgres" | "postgresql") => {
            serve(PgPool::connect(&url).await?, include_str!("../schema/postgres.sql")).await
        }
        Some("sqlite") => {
            let file =
                url.parse::<SqliteConnectOptions>()?.create_if_missing(true).journal_mode(SqliteJournalMode::Wal);
            // SQLite has one writer, and the queue of the pool is fairer than SQLite's own waiting.
            let pool = SqlitePoolOptions::new().max_connections(1).connect_with(file).await?;
            serve(pool, include_str!("../schema/sqlite.sql")).await
        }
        _ => Err("DATABASE_URL must start with `postgres:` or `sqlite:`".into()),
    }
}

async fn serve<B: Backend>(pool: Pool<B>, schema: &str) -> Result<(), Box<dyn Error>> {
    let database = Database::<PaymentStore, B>::open_or_create(pool, schema).await?;
    let listener = TcpListener::bind(std::env::var("ADDRESS").as_deref().unwrap_or("127.0.0.1:3000")).await?;
    println!("listening on http://{}", listener.local_addr()?);
    tokio::spawn(relay(database.clone()));
    Ok(axum::serve(listener, http::router(database)).await?)
}

/// Prints the events of committed commands. A real service sends them to a broker here.
async fn relay<B: Backend>(database: Database<PaymentStore, B>) {
    let send = |message: Message, _: Event| async move { writeln!(io::stdout(), "{}", message.event) };
    let mut outbox = database.outbox();
    loop {
        let Ok(round) = outbox.send_due(send).await.inspect_err(|error| eprintln!("error: {error}")) else {
            tokio::time::sleep(Duration::from_secs(1)).await;
            continue;
        };
        for failure in &round.failures {
            eprintln!("message {}, attempt {}: {}", failure.seq, failure.attempts, failure.error);
        }
        tokio::time::sleep(round.pause).await;
    }
}
