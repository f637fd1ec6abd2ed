//! Deletes old idempotency keys, and old commands of the history.
//!
//! Their column `created_at` has no index. So a pass walks the primary key, one page in each transaction: no statement
//! takes longer in a larger table, and commands on `SQLite` get their turns in between.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells};
use crate::transaction::{Guard, Owner};
use crate::{Database, Error, pause};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::time::Duration;

/// The number of keys that one transaction looks at.
const PAGE: usize = 1000;
/// The first instant of the year 1. `PostgreSQL` refuses much earlier ones.
const EARLIEST_MILLIS: i64 = -62_135_596_800_000;

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Deletes the idempotency keys of this system that are older than `age`, those of all callers. Returns their number.
    /// A command that is repeated with such a key is executed again.
    ///
    /// # Errors
    /// If the database fails. The keys so far stay deleted.
    pub async fn expire_keys(&self, age: Duration) -> Result<usize, Error> {
        let mut deleted = 0;
        let mut locked = None;
        let mut position = Some(vec![Some(String::new()); 2]);

        while let Some(after) = position.take() {
            match self.pool.in_time(Error::Database, self.expire_page(age, after, &mut position)).await {
                Ok(count) => deleted += count,
                // A locked key must not keep those of the other pages.
                Err(error) if error.is_lock_timeout() => locked = Some(error),
                Err(error) => return Err(error),
            }
        }
        locked.map_or(Ok(deleted), Err)
    }

    /// Expires the page that follows a primary key, and returns the number of deleted keys. `last` gets the end of a full
    /// page.
    async fn expire_page(&self, age: Duration, after: Cells, last: &mut Option<Cells>) -> Result<usize, Error> {
        let mut connection = self.pool.writer().await?;
        let mut guard = Guard::<B>::begin(&mut connection, Owner::Call, &self.pool.patient_settings()).await?;

        let select = format!(
            "SELECT system, key FROM selvedge_requests WHERE (system, key) > ($1, $2)
             ORDER BY system, key LIMIT 1 OFFSET {}",
            PAGE - 1
        );
        *last = B::fetch(guard.connection(), select, after.clone()).await?.pop();

        let (is_old, seconds) = self.is_older(guard.connection(), age, "$4").await?;
        // The keys of a caller have a space and the caller after the name of the system.
        let delete = format!(
            "DELETE FROM selvedge_requests WHERE (system, key) > ($1, $2)
             AND substr(system || ' ', 1, length($3)) = $3 AND {is_old} {} RETURNING ''",
            if last.is_some() { "AND (system, key) <= ($5, $6)" } else { "" }
        );
        let own = vec![Some(format!("{} ", S::SYSTEM)), Some(seconds)];
        let parameters = [after, own, last.clone().unwrap_or_default()].concat();
        let deleted = B::fetch(guard.connection(), delete, parameters).await?.len();

        guard.commit().await?;
        Ok(deleted)
    }

    /// Deletes the commands of this system's history that are older than `age`, from its start. Returns their number.
    ///
    /// # Errors
    /// If the database fails. The commands so far stay deleted.
    pub async fn expire_history(&self, age: Duration) -> Result<usize, Error> {
        let mut deleted = 0;
        loop {
            match self.pool.in_time(Error::Database, self.expire_first_commands(age)).await? {
                0 => return Ok(deleted),
                count => deleted += count,
            }
        }
    }

    async fn expire_first_commands(&self, age: Duration) -> Result<usize, Error> {
        let mut connection = self.pool.writer().await?;
        let mut guard = Guard::<B>::begin(&mut connection, Owner::Call, &self.pool.patient_settings()).await?;

        let (is_old, seconds) = self.is_older(guard.connection(), age, "$2").await?;
        let delete = format!(
            "DELETE FROM selvedge_history WHERE seq IN
             (SELECT seq FROM selvedge_history WHERE system = $1 ORDER BY seq LIMIT {PAGE}) AND {is_old} RETURNING ''"
        );
        let deleted = B::fetch(guard.connection(), delete, vec![Some(S::SYSTEM.to_owned()), Some(seconds)]).await?;
        guard.commit().await.map(|()| deleted.len())
    }

    /// The condition that a row is older than `age`, and the value of its parameter.
    async fn is_older(
        &self,
        connection: &mut B::Connection,
        age: Duration,
        parameter: &str,
    ) -> Result<(String, String), Error> {
        let now = self.clock.read::<S, B>(connection).await?.millis();
        let seconds = now.saturating_sub(pause::millis(age)).max(EARLIEST_MILLIS).div_euclid(1000);
        let condition = match B::DIALECT {
            Dialect::Postgres => format!("created_at < to_timestamp(CAST({parameter} AS bigint))"),
            // This reads the formats of all releases.
            Dialect::Sqlite => format!("unixepoch(created_at) < CAST({parameter} AS bigint)"),
        };
        Ok((condition, seconds.to_string()))
    }
}
