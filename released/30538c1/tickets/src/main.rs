//! Serves tickets on `ADDRESS` from `DATABASE_URL`, and writes the events to the file `EVENTS`.

use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions};
use std::{env::var, error::Error};
use tickets::{Db, http, queries::Queries, workers};

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let url = var("DATABASE_URL")?;
    if url.starts_with("postgres") {
        let pool = sqlx::postgres::PgPoolOptions::new().max_connections(16).connect(&url).await?;
        serve(pool, include_str!("../schema/postgres.sql")).await
    } else {
        let file = url.parse::<SqliteConnectOptions>()?.create_if_missing(true).journal_mode(SqliteJournalMode::Wal);
        serve(
            SqlitePoolOptions::new().max_connections(1).connect_with(file).await?,
            include_str!("../schema/sqlite.sql"),
        )
        .await
    }
}

async fn serve<B: Queries>(pool: sqlx::Pool<B>, schema: &str) -> Result<(), Box<dyn Error>> {
    let mut db = Db::<B>::open_or_create(pool, schema).await?;
    if var("HISTORY").is_ok() {
        db = db.with_history();
    }
    tokio::spawn(workers::clock(db.clone()));
    tokio::spawn(workers::relay(db.clone(), var("EVENTS")?));
    let listener = tokio::net::TcpListener::bind(var("ADDRESS")?).await?;
    Ok(axum::serve(listener, http::router(db)).await?)
}
