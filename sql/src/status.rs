//! Tells an operator whether the database can serve, and what waits in it.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells, integer};
use crate::transaction::{Guard, Owner};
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
    /// The number of those that have failed, and will be tried again.
    pub failing: u64,
    /// The number of those that are set aside.
    pub set_aside: u64,
    /// Each command with `due`, and the time for which its earliest timer has been due; zero if none is.
    pub overdue: Vec<(&'static str, Duration)>,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Succeeds if the schema has this version, the role may read its tables and SQL views and lock the rows that commands
    /// address, and the database is no standby. After a call has met a full disk or lacked another privilege, this fails
    /// too, until the cause has gone.
    ///
    /// # Errors
    /// The first of these that fails, and if the database does.
    pub async fn check_ready(&self) -> Result<(), Error> {
        let call = async {
            let mut connection = self.pool.writer().await?;
            let mut result = self.probe(&mut connection).await;
            if result.is_ok() {
                result = self.pool.faults.test_room(&self.pool, &mut connection).await;
            }
            self.pool.react_to_failure(&mut connection, &result);
            result
        };
        self.pool.in_time(Error::Database, call).await
    }

    async fn probe(&self, connection: &mut B::Connection) -> Result<(), Error> {
        // On `SQLite` this takes the write lock, as every command must.
        let mut guard = Guard::<B>::begin(connection, Owner::Call, &self.pool.patient_settings()).await?;
        let versions = schema::versions::<B>(guard.connection(), S::SYSTEM).await?;
        schema::check_version::<S>(versions.iter().map(String::as_str))?;

        // `PostgreSQL` refuses a row lock on a standby and without the privilege to update, even if no row is selected.
        let addressed = S::layout().commands.iter().filter_map(|command| command.reads.first());
        let is_locked = |table| addressed.clone().any(|read| read.table == table && read.may_change);
        let tables = S::layout().tables.iter().enumerate().map(|(index, table)| {
            (table.name, if B::DIALECT == Dialect::Postgres && is_locked(index) { " FOR NO KEY UPDATE" } else { "" })
        });
        let views = S::timer_views().iter().map(|it| it.name).chain(S::QUERIES.iter().map(|it| it.sql_view));
        let relations = tables.chain(views.map(|name| (name, "")));
        let script = relations.map(|(name, lock)| format!("SELECT 1 FROM \"{name}\" LIMIT 0{lock}; ")).collect();

        B::fetch(guard.connection(), script, Vec::new()).await?;
        self.pool.faults.test_privileges::<B>(guard.connection()).await
    }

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
                 WHERE b.system = '{system}' AND b.attempts > 0"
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
