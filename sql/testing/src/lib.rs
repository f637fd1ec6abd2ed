//! A temporary `PostgreSQL` server, and the runs that the tests of `selvedge-sql` share with the scripts in `benches`.
#![allow(clippy::missing_panics_doc, reason = "these functions are tests, which report by panics")]

pub mod charges;
pub mod compiled;
pub mod kills;
pub mod load;
pub mod outbox;
#[cfg(any(clippy, feature = "seats"))]
pub mod pages;
mod pgbouncer;
mod process;
#[cfg(any(clippy, feature = "seats"))]
pub mod seats;
mod server;
pub mod throughput;
pub mod timers;

pub use pgbouncer::PgBouncer;
pub use server::Server;

/// The system that calls a provider.
pub mod orders {
    selvedge::lifecycle!(file = "src/orders.life");
}

/// The system of most runs.
pub mod stock {
    selvedge::lifecycle!(file = "src/stock.life");
}

/// The stock in `PostgreSQL`.
pub type StockDatabase = selvedge_sql::Database<stock::StockStore, sqlx::Postgres>;

/// Opens the stock with a pool of this size, and creates its schema if necessary.
pub async fn open_stock(url: &str, connections: u32) -> StockDatabase {
    let options = sqlx::postgres::PgPoolOptions::new().max_connections(connections).test_before_acquire(false);
    let pool = options.acquire_timeout(std::time::Duration::from_mins(5)).connect(url).await.expect("the server runs");
    StockDatabase::open_or_create(pool, include_str!("stock.sql")).await.expect("the schema fits")
}
