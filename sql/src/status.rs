//! Tells an operator what waits in the database.

use crate::backend::{Backend, Cells, integer};
use crate::outbox::Backlog;
use crate::transaction::Guard;
use crate::{Database, Error, schema};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::ops::RangeInclusive;
use std::time::Duration;

/// The work that waits for the workers.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Status {
    /// The number of messages in the outbox.
    pub messages: u64,
    /// The `seq` of the first and of the last of them.
    pub seqs: Option<RangeInclusive<i64>>,
    /// The number of those that have failed or whose worker has died, and that will be tried again.
    pub failing: u64,
    /// The number of those that are set aside.
    pub set_aside: u64,
    /// Each command with `due`, and the time for which its earliest timer has been due; zero if none is.
    pub overdue: Vec<(&'static str, Duration)>,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Counts the messages of the outbox, and looks for the earliest timers. It takes no lock.
    ///
    /// # Errors
    /// If the database fails.
    pub async fn status(&self) -> Result<Status, Error> {
        let call = async {
            let mut connection = self.pool.reader().await?;
            let mut guard = Guard::<B>::for_reading_within(&mut connection, &self.pool).await?;
            self.read_status(guard.connection()).await
        };
        self.pool.in_time(Error::Database, call).await
    }

    async fn read_status(&self, connection: &mut B::Connection) -> Result<Status, Error> {
        let system = S::SYSTEM;
        let count = |cells: &Cells, index| integer(cells, index).unsigned_abs();

        let select = format!(
            "SELECT CAST(count(*) AS text), CAST(min(seq) AS text), CAST(max(seq) AS text) FROM selvedge_outbox
             WHERE system = '{system}'"
        );
        let outbox = B::fetch(connection, select, Vec::new()).await?.concat();
        let messages = count(&outbox, 0);
        let seqs = (messages > 0).then(|| integer(&outbox, 1)..=integer(&outbox, 2));
        let mut status = Status { messages, seqs, failing: 0, set_aside: 0, overdue: Vec::new() };

        // An outbox of the first release gets this table from its first worker.
        if !schema::columns::<B>(connection, "selvedge_backlogs").await?.is_empty() {
            let select = format!(
                "SELECT CAST(count(b.due) AS text), CAST(count(*) - count(b.due) AS text)
                 FROM selvedge_backlogs b JOIN selvedge_outbox o ON o.seq = b.seq
                 WHERE b.system = '{system}' AND {}",
                Backlog::has_failed()
            );
            let backlogs = B::fetch(connection, select, Vec::new()).await?.concat();
            status.failing = count(&backlogs, 0);
            status.set_aside = count(&backlogs, 1);
        }

        let now = self.clock.read::<S, B>(connection).await?.millis();
        for view in S::timer_views() {
            let select = format!(
                "SELECT CAST(t.selvedge_due AS text) FROM \"{}\" t WHERE t.selvedge_due <= {now}
                 ORDER BY t.selvedge_due LIMIT 1",
                view.name
            );
            let earliest = B::fetch(connection, select, Vec::new()).await?;
            let millis = earliest.first().map_or(0, |cells| now.abs_diff(integer(cells, 0)));
            status.overdue.push((view.command, Duration::from_millis(millis)));
        }
        Ok(status)
    }
}
