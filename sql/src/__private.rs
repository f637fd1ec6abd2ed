//! The items that the routes and subcommands of `selvedge-http` need. They can change in any release.

use crate::attempt::Request;
use crate::database::keys_of;
use crate::outbox::Failed;
use crate::transaction::Owner;
use crate::{Backend, Database, Error, SetAsideMessage};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use serde_core::Serialize;

pub use crate::erasure::by_person::{ErasureMode, Mention, erase_person};
pub use crate::history::HistorySearch;
pub use crate::long_work::spawned;
pub use crate::outbox::{Busy, Remedy};
pub use crate::person::Person;

/// Like [`Database::open`], but it refuses the tables of another tenant as [`Database::open_or_create`] does.
///
/// # Errors
/// As these two.
pub async fn open_own<S: Persistent<Reply: Decode>, B: Backend>(pool: sqlx::Pool<B>) -> Result<Database<S, B>, Error> {
    crate::search_path::check::<B>(&mut *pool.acquire().await?, S::SYSTEM).await?;
    Database::open(pool).await
}

/// Limits the wait of a call for a connection to `PostgreSQL`. One that is being opened still gets the time of the pool.
#[must_use]
pub fn with_connection_wait<S, B: Backend>(mut database: Database<S, B>, wait: std::time::Duration) -> Database<S, B> {
    database.pool.connection_wait = Some(wait);
    database
}

/// Like [`Database::run_once_as`], or without `who` like [`Database::run_once`]. If only `alias` is stored, it counts as
/// the key. A new command is stored under `key`.
///
/// # Errors
/// As these methods.
pub async fn run_once_with_alias<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    who: Option<&(impl Serialize + Sync)>,
    key: &str,
    alias: Option<&str>,
    command: S::Command,
) -> Result<S::Reply, Error> {
    let of_caller = who.map(keys_of::<S>).transpose()?;
    let keys = of_caller.as_deref().unwrap_or(S::SYSTEM);
    database.run_alone(Request { keys, alias, ..database.request(Owner::Call, Some(key), command) }).await
}

/// Lists messages that have failed, each with true if it is set aside.
///
/// # Errors
/// As [`Outbox::list_set_aside`](crate::Outbox::list_set_aside).
pub async fn list_failed<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    after: i64,
    limit: u32,
) -> Result<Vec<(SetAsideMessage, bool)>, Error> {
    database.outbox().list(Failed::All, after, limit).await
}

/// Applies a remedy to a message. Returns false if it has not failed, or a worker has it.
///
/// # Errors
/// As [`list_failed`].
pub async fn resume_failed<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    seq: i64,
    remedy: Remedy,
) -> Result<bool, Error> {
    database.outbox().resume(Failed::All, seq, remedy).await
}
