//! What the subcommands of `selvedge-http` need. It can change in any release.

use crate::outbox::Failed;
use crate::{Backend, Database, Error, SetAsideMessage};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;

pub use crate::outbox::Remedy;

/// Returns true if the call that opened the database has created its schema.
#[must_use]
pub fn is_new<S, B: Backend>(database: &Database<S, B>) -> bool {
    database.is_new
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
