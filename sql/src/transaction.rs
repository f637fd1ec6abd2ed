//! Transactions and savepoints whose futures may be dropped at any await point.
//!
//! `sqlx` counts the nested transactions of a connection, and names each savepoint after its depth. A guard that is
//! dropped queues a rollback of the innermost level. Its `Transaction` is safe at the top level, where a rollback too
//! many does nothing. For a savepoint it has two gaps, each of which can undo the caller's writes without an error:
//!
//! - While `SAVEPOINT` is on its way, both the `Transaction` and the driver roll back, and the second rollback ends the
//!   caller's transaction. So [`Guard`] calls the driver itself, and takes over only when that has returned.
//! - While `RELEASE` is on its way to `PostgreSQL`, the rollback follows it, and goes to an older savepoint of the same
//!   name if one is left. So [`Guard`] sets its savepoint twice, and the rollback finds the spare one.
//!
//! `SQLite` can roll back the whole transaction when a statement fails, for example on a full disk. The driver then counts
//! no level, and its `commit` succeeds. So after its rollback, [`Guard`] looks whether the caller's transaction is left.

use crate::Error;
use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells};
use crate::block::block_on;
use crate::pool::LimitedPool;
use sqlx::{AssertSqlSafe, Connection, SqlSafeStr};
use sqlx_core::transaction::{TransactionManager, begin_ansi_transaction_sql, commit_ansi_transaction_sql};

/// The one who starts and commits the transaction of a command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Owner {
    /// The call itself.
    Call,
    /// The caller. The command runs under a savepoint.
    Caller,
}

/// The level that a guard rolls back when it is dropped.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Nothing,
    Transaction,
    /// A savepoint inside this number of levels.
    Savepoint(usize),
}

/// A connection with the transaction or the savepoint of one call.
pub(crate) struct Guard<'c, B: Backend> {
    connection: &'c mut B::Connection,
    open: Open,
}

impl<'c, B: Backend> Guard<'c, B> {
    /// Starts a transaction or a savepoint. `PostgreSQL` gets the statement `first` in the same message.
    pub(crate) async fn begin(connection: &'c mut B::Connection, owner: Owner, first: &str) -> Result<Self, Error> {
        match owner {
            Owner::Call => Self::transaction(connection, first).await,
            Owner::Caller => Self::savepoint(connection, first).await,
        }
    }

    /// Prepares a connection for statements that only read.
    ///
    /// Without a cache of statements, `sqlx` parses and executes in two exchanges. A pooler such as `PgBouncer` sends
    /// both to the same server connection only inside a transaction.
    pub(crate) async fn for_reading(connection: &'c mut B::Connection) -> Result<Self, Error> {
        if B::DIALECT == Dialect::Postgres
            && !connection.is_in_transaction()
            && connection.cached_statements_size() == 0
        {
            return Self::transaction(connection, "").await;
        }
        Ok(Self { connection, open: Open::Nothing })
    }

    /// Like [`for_reading`](Self::for_reading), with the limits of a pool. Even a read waits for a locked table.
    pub(crate) async fn for_reading_within(
        connection: &'c mut B::Connection,
        pool: &LimitedPool<B>,
    ) -> Result<Self, Error> {
        Self::for_reading_with(connection, &pool.patient_settings()).await
    }

    /// Like [`for_reading`](Self::for_reading), with some [settings](crate::pool::settings).
    pub(crate) async fn for_reading_with(connection: &'c mut B::Connection, settings: &str) -> Result<Self, Error> {
        if settings.is_empty() {
            Self::for_reading(connection).await
        } else {
            Self::transaction(connection, settings).await
        }
    }

    async fn transaction(connection: &'c mut B::Connection, first: &str) -> Result<Self, Error> {
        let statement = AssertSqlSafe([B::DIALECT.begin().as_str(), "; ", first].concat()).into_sql_str();
        B::TransactionManager::begin(connection, Some(statement)).await?;
        Ok(Self { connection, open: Open::Transaction })
    }

    async fn savepoint(connection: &'c mut B::Connection, first: &str) -> Result<Self, Error> {
        if B::DIALECT == Dialect::Sqlite {
            // A deferred transaction waits for the write lock only if it writes before it reads. The answer also shows
            // that the connection's thread has counted the rollback of a call that was dropped.
            B::fetch(connection, "DELETE FROM selvedge_schema WHERE 0".into(), Vec::new()).await?;
        }
        let depth = B::TransactionManager::get_transaction_depth(connection);
        if depth == 0 {
            return Err(Error::NoTransaction);
        }
        B::TransactionManager::begin(connection, None).await.map_err(|error| {
            if crate::error::code(&error).as_deref() == Some("25P01") { Error::NoTransaction } else { error.into() }
        })?;
        let guard = Self { connection, open: Open::Savepoint(depth) };
        // If `SQLite` has rolled back by itself, the driver has now started a new transaction.
        if B::TransactionManager::get_transaction_depth(guard.connection) != depth + 1 {
            return Err(Error::NoTransaction);
        }
        if B::DIALECT == Dialect::Postgres {
            let script = format!("{}; {first}", begin_ansi_transaction_sql(depth).as_str());
            B::fetch(guard.connection, script, Vec::new()).await?;
        }
        Ok(guard)
    }

    pub(crate) fn connection(&mut self) -> &mut B::Connection {
        self.connection
    }

    /// Commits the transaction, or releases the savepoint.
    pub(crate) async fn commit(mut self) -> Result<(), Error> {
        let depth = B::TransactionManager::get_transaction_depth(self.connection);
        let classify = if self.open == Open::Transaction { Error::of_commit } else { Error::from };
        B::TransactionManager::commit(self.connection).await.map_err(classify)?;
        if matches!(std::mem::replace(&mut self.open, Open::Nothing), Open::Savepoint(_))
            && B::DIALECT == Dialect::Postgres
        {
            // If the call is dropped here, the spare savepoint may stay. It ends with the transaction around it.
            B::fetch(self.connection, commit_ansi_transaction_sql(depth).as_str().to_owned(), Vec::new()).await?;
        }
        Ok(())
    }
}

impl<B: Backend> LimitedPool<B> {
    /// Runs one query within the timeout.
    pub(crate) async fn read(&self, select: String, parameters: Cells) -> Result<Vec<Cells>, Error> {
        let call = async {
            let mut connection = self.reader().await?;
            let mut guard = Guard::<B>::for_reading_within(&mut connection, self).await?;
            Ok(B::fetch(guard.connection(), select, parameters).await?)
        };
        self.in_time(Error::Database, call).await
    }

    /// Runs statements with their parameters in one transaction, within the timeout.
    pub(crate) async fn write(&self, statements: Vec<(String, Cells)>) -> Result<(), Error> {
        let call = async {
            let mut connection = self.writer().await?;
            let mut guard = Guard::<B>::begin(&mut connection, Owner::Call, &self.patient_settings()).await?;
            for (statement, parameters) in statements {
                B::fetch(guard.connection(), statement, parameters).await?;
            }
            guard.commit().await
        };
        self.in_time(Error::Database, call).await
    }
}

impl<B: Backend> Drop for Guard<'_, B> {
    fn drop(&mut self) {
        if self.open != Open::Nothing {
            B::TransactionManager::start_rollback(self.connection);
        }
        if let (Open::Savepoint(levels), Dialect::Sqlite) = (self.open, B::DIALECT) {
            // This waits for the statement that the connection's own thread may still execute. If that thread has
            // ended, the caller's commit fails too.
            let _ = block_on(replace_lost_transaction::<B>(self.connection, levels));
        }
    }
}

/// If `SQLite` has rolled back the caller's transaction, starts one that cannot commit. It takes the caller's later writes.
async fn replace_lost_transaction<B: Backend>(connection: &mut B::Connection, levels: usize) -> sqlx::Result<()> {
    const DANGLING_REFERENCE: &str = "
        CREATE TEMPORARY TABLE selvedge_lost (id integer PRIMARY KEY, other REFERENCES selvedge_lost DEFERRABLE INITIALLY DEFERRED);
        INSERT INTO selvedge_lost VALUES (1, 2);
        SELECT CAST(foreign_keys AS text) FROM pragma_foreign_keys";
    connection.ping().await?;
    if B::TransactionManager::get_transaction_depth(connection) > 0 {
        return Ok(());
    }
    B::TransactionManager::begin(connection, None).await?;
    let result = B::fetch(connection, DANGLING_REFERENCE.into(), Vec::new()).await;
    if !result.is_ok_and(|rows| rows == [[Some("1".to_owned())]]) {
        // The driver still counts a level, so its commit fails for lack of a transaction.
        return B::fetch(connection, "ROLLBACK".into(), Vec::new()).await.map(drop);
    }
    for _ in 1..levels {
        B::TransactionManager::begin(connection, None).await?;
    }
    Ok(())
}
