//! Tells whether commands can run, without running one.

use crate::attempt::History;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::locks::{self, Locks};
use crate::transaction::{Guard, Owner};
use crate::{Database, Error, mapping, schema};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::io;
use std::time::Duration;

/// The time for which a jump of the clock shows. Kubernetes probes so often by default.
const JUMP_SHOWS_FOR: Duration = Duration::from_secs(10);

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Succeeds if the schema has this version, the role may read its columns and SQL views and lock the rows that
    /// commands address, neither a table nor the whole system is locked against their writes, no commit hangs, and the
    /// database is not read-only. The files of `SQLite` must be those that were opened. After a call has met a full disk
    /// or lacked another privilege, this fails too, until the cause has gone, and for ten seconds after the clock has
    /// jumped back.
    ///
    /// # Errors
    /// The first of these that fails, and if the database does.
    pub async fn check_ready(&self) -> Result<(), Error> {
        if let Some(file) = &self.file {
            file.check()?;
        }
        if let Some(jump) = self.clock.last_jump().filter(|jump| jump.noticed.elapsed() < JUMP_SHOWS_FOR) {
            return Err(Error::Database(io::Error::other(jump.to_string()).into()));
        }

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

        let statements = [Self::probing_reads(), self.probing_writes(guard.connection()).await?].concat();
        // A probe that kept one lock while it waits for the next could deadlock with a migration, and so end it.
        let script = format!("SAVEPOINT probe; {}", statements.join("; ROLLBACK TO probe; "));
        B::fetch(guard.connection(), script, Vec::new()).await?;

        self.pool.faults.test_privileges::<B>(guard.connection()).await?;
        Self::test_commits(guard.connection()).await
    }

    /// Fails if a commit has waited two seconds for a synchronous standby. No timeout of the server ends that wait, and a
    /// commit of the probe's own would only add one more.
    async fn test_commits(connection: &mut B::Connection) -> Result<(), Error> {
        let select = "SELECT 'waits' FROM pg_stat_activity WHERE datname = current_database()
            AND wait_event = 'SyncRep' AND query_start < clock_timestamp() - interval '2 seconds' LIMIT 1";
        if B::DIALECT == Dialect::Sqlite || B::fetch(connection, select.to_owned(), Vec::new()).await?.is_empty() {
            return Ok(());
        }

        let words = "commits wait for a synchronous standby: bring it back, or change `synchronous_standby_names`";
        Err(Error::Database(io::Error::other(words).into()))
    }

    /// Statements that need what the reads of commands, timers and pages need, and select no row.
    fn probing_reads() -> Vec<String> {
        let addressed = S::layout().commands.iter().filter_map(|command| command.reads.first());
        let tables = S::layout().tables.iter().enumerate().map(|(index, table)| {
            // `PostgreSQL` refuses a row lock on a standby and without the privilege to update.
            let is_locked = addressed.clone().any(|read| read.table == index && read.may_change);
            let lock = if B::DIALECT == Dialect::Postgres && is_locked { " FOR NO KEY UPDATE" } else { "" };

            // Without `r.`, `SQLite` would take the name of a missing column for a text.
            let columns: Vec<_> = mapping::all_leaves(table).map(|column| format!("r.\"{}\"", column.name)).collect();
            format!("SELECT {} FROM \"{}\" r LIMIT 0{lock}", columns.join(", "), table.name)
        });

        let views = S::timer_views().iter().map(|it| it.name).chain(S::QUERIES.iter().map(|it| it.sql_view));
        let views = views.chain(S::SUBQUERIES.iter().map(|it| it.sql_view));
        tables.chain(views.map(|name| format!("SELECT 1 FROM \"{name}\" LIMIT 0"))).collect()
    }

    /// Statements that wait or fail where the writes of commands would, and change no row.
    async fn probing_writes(&self, connection: &mut B::Connection) -> sqlx::Result<Vec<String>> {
        let mut tables = vec!["selvedge_outbox", "selvedge_requests"];
        if self.history == History::Recorded {
            tables.push("selvedge_history");
        }
        if B::DIALECT == Dialect::Sqlite {
            return Ok(tables.iter().map(|table| format!("DELETE FROM {table} WHERE 0")).collect());
        }

        // Each write takes this lock. It needs one of these privileges, which a role may lack for a table that it does
        // not write.
        tables.extend(S::layout().tables.iter().map(|table| table.name));
        let select =
            "SELECT format('LOCK TABLE %I IN ROW EXCLUSIVE MODE', name) FROM unnest(string_to_array($1, '\"')) name
            WHERE has_table_privilege(quote_ident(name), 'INSERT, UPDATE, DELETE')";
        // No name contains a quote.
        let of_tables = B::fetch(connection, select.to_owned(), vec![Some(tables.join("\""))]).await?;

        let of_system = locks::statement(&Locks::new(B::DIALECT, S::SYSTEM, S::layout(), None).take_missing());
        Ok(of_tables.into_iter().flatten().flatten().chain([of_system]).collect())
    }
}
