//! Executes the commands of a lifecycle in a SQL database, one transaction for each command.
//!
//! This program stores a card payment in `SQLite`. `selvedge export sql` has written the schema from the declaration.
//!
//! ```standalone_crate
//! use selvedge_sql::Database;
//! use selvedge_sql::sqlx::sqlite::SqlitePoolOptions;
//!
//! // Generates the store `Payments`, and the commands `Authorize` and `Capture`.
//! selvedge::lifecycle!(file = "../examples/payments/src/payment.life");
//! const SCHEMA: &str = include_str!("../../examples/payments/schema/sqlite.sql");
//!
//! #[tokio::main]
//! async fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     let pool = SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await?;
//!     let database = Database::<Payments, _>::open_or_create(pool, SCHEMA).await?;
//!
//!     database.run(Authorize { id: "p1".into(), amount: Cents::new(500)? }).await?;
//!     let reply = database.run(Capture { id: "p1".into(), amount: Cents::new(600)? }).await?;
//!     assert_eq!(reply.outcome, Outcome::CaptureTooMuch);
//!     Ok(())
//! }
//! ```
//!
//! [`Database`] locks and reads the rows that a command needs, calls the generated dispatcher, and writes the changed
//! rows together with the event. Concurrent commands have the results of some serial order, so the verdicts of the
//! model checker apply to the database. `docs/reference/databases.md` in the repository is the manual.
//!
//! | feature | adds |
//! |---|---|
//! | `postgres` | the [`Backend`] `sqlx::Postgres` |
//! | `sqlite` | the [`Backend`] `sqlx::Sqlite`, compiled into the program |
//! | `tls` | encrypted connections to `PostgreSQL`, through `rustls` |
//! | `check` | the module `check`: the SQL store for the model checker |
#![cfg_attr(not(all(feature = "postgres", feature = "sqlite")), allow(dead_code, reason = "only one backend uses it"))]

#[doc(hidden)]
pub mod __private;
mod acquire;
mod attempt;
mod backend;
mod block;
mod cell;
#[cfg(feature = "check")]
pub mod check;
mod clock;
mod database;
mod encoding;
mod erased_keys;
mod erasure;
mod error;
mod expiry;
mod filter;
mod history;
mod locks;
mod long_work;
mod mapping;
mod opened_file;
mod outbox;
mod pages;
mod pause;
mod person;
mod pool;
mod read;
mod read_back;
mod readiness;
mod reply;
mod row_hashes;
mod rows;
mod schema;
mod search_path;
mod statement;
mod status;
mod timers;
mod totals;
mod transaction;
mod write;
mod write_faults;

pub use backend::Backend;
pub use cell::now;
pub use database::Database;
pub use erasure::Erasure;
pub use error::Error;
pub use outbox::{Message, Outbox, OutboxFailure, OutboxRound, SetAsideMessage};
pub use schema::{backfill, build_indexes, migrate};
pub use sqlx;
pub use status::Status;
pub use timers::{TimerFailure, TimerRound, Timers};
