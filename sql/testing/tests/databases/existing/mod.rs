//! Storage mappings, the adoption of existing tables, the audit of stored rows, and stale schemas.

mod adoption;
mod audit;
mod changes;
mod decimals;
mod parts;
mod stale;
mod surprises;

use selvedge::storage::Persistent;
use selvedge::wire::{self, Decode};
use selvedge_sql::{Backend, Database, Error};
use serde_json::Value;
use sqlx::{AssertSqlSafe, Pool, Row};

/// A database that hand-written queries can read.
trait Readable: Backend {
    /// The rows of a query whose columns are texts. `NULL` is the empty text.
    async fn query(pool: &Pool<Self>, query: &str) -> sqlx::Result<Vec<Vec<String>>>;
}

macro_rules! readable {
    ($($backend:ty),*) => {$(
        impl Readable for $backend {
            async fn query(pool: &Pool<Self>, query: &str) -> sqlx::Result<Vec<Vec<String>>> {
                let rows = sqlx::raw_sql(AssertSqlSafe(query)).fetch_all(pool).await?;
                let cells = |row: &<Self as sqlx::Database>::Row| {
                    (0..row.len()).map(|index| row.get_unchecked::<Option<String>, _>(index).unwrap_or_default()).collect()
                };
                Ok(rows.iter().map(cells).collect())
            }
        }
    )*};
}
readable!(sqlx::Postgres, sqlx::Sqlite);

async fn rows<B: Readable>(pool: &Pool<B>, query: &str) -> Vec<Vec<String>> {
    B::query(pool, query).await.unwrap_or_else(|error| panic!("{error}\n{query}"))
}

/// Executes a command in its wire format, and returns the name of its outcome.
async fn outcome<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    command: Value,
) -> Result<String, Error> {
    let reply = database.run(wire::from_value::<S::Command>(&command).unwrap()).await?;
    Ok(wire::to_value(&reply).unwrap()["outcome"].as_str().unwrap().to_owned())
}
