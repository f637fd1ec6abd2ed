//! The calls that execute commands and read rows.

use crate::attempt::{History, MAX_KEY_BYTES, Request};
use crate::backend::Backend;
use crate::clock::Clock;
use crate::opened_file::OpenedFile;
use crate::pool::LimitedPool;
use crate::transaction::{Guard, Owner};
use crate::{Error, cell, encoding, read, read_back, row_hashes, schema, search_path};
use selvedge::Timestamp;
use selvedge::storage::Persistent;
use selvedge::wire::{self, Decode};
use serde_core::Serialize;
use sqlx::{Pool, Transaction};
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// Rows whose first message has failed. Each hash has the stored spellings of its entity and key, or the
/// `seq` of an unordered message.
pub(crate) type FailedRows = BTreeMap<i64, BTreeSet<String>>;

/// The number of times that a call repeats its own transaction after a conflict.
pub(crate) const RETRIES: usize = 8;

/// The text under which the idempotency keys of a caller are stored, in the place of the system's name.
///
/// No name of a system contains a space, and JSON keeps the parts of a value apart. So two callers never share it.
pub(crate) fn keys_of<S: Persistent>(who: &impl Serialize) -> Result<String, Error> {
    let json = wire::to_value(who).ok().map(|who| cell::canonical(&who)).filter(|json| json.len() <= MAX_KEY_BYTES);
    let problem = "the caller of an idempotency key is JSON of at most 1000 bytes";
    json.map(|json| format!("{} {json}", S::SYSTEM)).ok_or(Error::Value { column: "caller", problem })
}

/// The rows of the generated store `S` in a database. Clones share the pool.
///
/// Every call may be dropped, for example by a timeout. Its command is then stored wholly or not at all, and the
/// earlier writes of your transaction stay.
#[derive(Debug)]
pub struct Database<S, B: Backend> {
    pub(crate) clock: Arc<Clock>,
    /// The rows that the next call of `deliver` tries last.
    pub(crate) failed_rows: Arc<Mutex<FailedRows>>,
    pub(crate) pool: LimitedPool<B>,
    pub(crate) file: Option<Arc<OpenedFile>>,
    pub(crate) history: History,
    pub(crate) has_history_index: bool,
    /// True if triggers of the user could change what a command writes.
    reads_back: bool,
    store: PhantomData<fn() -> S>,
}

impl<S, B: Backend> Clone for Database<S, B> {
    fn clone(&self) -> Self {
        Self {
            clock: self.clock.clone(),
            failed_rows: self.failed_rows.clone(),
            pool: self.pool.clone(),
            file: self.file.clone(),
            ..*self
        }
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Opens a database that has the schema of `selvedge export sql`.
    ///
    /// # Errors
    /// If the schema is missing, has another version, or lacks a declared column.
    pub async fn open(pool: Pool<B>) -> Result<Self, Error> {
        let pool = LimitedPool::new(pool);
        let mut connection = pool.writer().await?;
        let mut guard = Guard::<B>::for_reading(&mut connection).await?;
        schema::verify::<S, B>(guard.connection()).await?;
        encoding::warn::<B>(guard.connection()).await?;

        let reads_back = read_back::is_needed::<B>(guard.connection(), S::layout()).await?;
        let has_history_index = row_hashes::has_history_index::<B>(guard.connection()).await?;
        let file = OpenedFile::find::<B>(guard.connection()).await.map(Arc::new);
        Ok(Self {
            clock: Arc::new(Clock::new(None)),
            failed_rows: Arc::default(),
            pool,
            file,
            history: History::Off,
            has_history_index,
            reads_back,
            store: PhantomData,
        })
    }

    /// Opens a database. If it has no schema of this system, this first runs `schema`, the output of
    /// `selvedge export sql`.
    ///
    /// # Errors
    /// As [`open`](Self::open), [`Error::SearchPath`], and if the script fails.
    pub async fn open_or_create(pool: Pool<B>, schema: &str) -> Result<Self, Error> {
        search_path::check::<B>(&mut *pool.acquire().await?, S::SYSTEM).await?;
        // Creating waits for the write lock of `SQLite`, which a schema that exists does not need.
        if let Ok(database) = Self::open(pool.clone()).await {
            return Ok(database);
        }

        schema::create::<S, B>(&pool, schema).await?;
        Self::open(pool).await
    }

    /// Records every command with its reply in the table `selvedge_history`.
    #[must_use]
    pub fn with_history(self) -> Self {
        Self { history: History::Recorded, ..self }
    }

    /// Takes `now` from a function, as tests need to. Without this it is the clock of the `PostgreSQL` server, and for
    /// `SQLite` that of the process.
    #[must_use]
    pub fn with_clock(self, read: impl Fn() -> Timestamp + Send + Sync + 'static) -> Self {
        Self { clock: Arc::new(Clock::new(Some(Box::new(read)))), ..self }
    }

    /// Limits each command, each read and each step of a worker to this time, in the program and on the `PostgreSQL`
    /// server. Commands that wait for a lock then leave most connections to others, and timers work in short turns.
    ///
    /// It does not limit your own transactions and statements, or [`deliver`](Self::deliver).
    #[must_use]
    pub fn with_timeout(mut self, timeout: Duration) -> Self {
        self.pool.timeout = Some(timeout);
        self
    }

    /// The time that [`with_timeout`](Self::with_timeout) has set.
    #[must_use]
    pub fn timeout(&self) -> Option<Duration> {
        self.pool.timeout
    }

    /// Reads rows and pages through other connections to the same `SQLite` file, so that they wait for no writer.
    #[doc(hidden)]
    #[must_use]
    pub fn with_readers(mut self, readers: Pool<B>) -> Self {
        self.pool.readers = Some(readers);
        self
    }

    /// Waits for the connections that are in use, and closes all.
    #[doc(hidden)]
    pub async fn close(&self) {
        if let Some(readers) = &self.pool.readers {
            readers.close().await;
        }
        self.pool.writers.close().await;
    }

    /// The pool, for your own statements.
    #[must_use]
    pub fn pool(&self) -> &Pool<B> {
        &self.pool.writers
    }

    /// Starts a transaction in which every command can run.
    ///
    /// # Errors
    /// If the database fails.
    pub async fn begin(&self) -> Result<Transaction<'static, B>, Error> {
        Ok(self.pool().begin_with(B::DIALECT.begin()).await?)
    }

    /// Executes a command in a transaction of its own, and repeats that after a conflict.
    ///
    /// # Errors
    /// See [`Error`]. A rejection is a reply.
    pub async fn run(&self, command: impl Into<S::Command>) -> Result<S::Reply, Error> {
        self.run_alone(self.request(Owner::Call, None, command.into())).await
    }

    /// Like [`run`](Self::run), but returns the stored reply if the command has run with this idempotency key.
    ///
    /// # Errors
    /// As [`run`](Self::run), and [`Error::KeyReused`].
    pub async fn run_once(&self, key: &str, command: impl Into<S::Command>) -> Result<S::Reply, Error> {
        self.run_alone(self.request(Owner::Call, Some(key), command.into())).await
    }

    /// Like [`run_once`](Self::run_once), with a key that belongs to one caller. `who` identifies the caller, as the
    /// generated `Caller` does. The keys of two callers, and those of `run_once`, have nothing to do with each other.
    ///
    /// # Errors
    /// As [`run_once`](Self::run_once), and [`Error::Value`] if `who` is no JSON of at most 1000 bytes.
    pub async fn run_once_as(
        &self,
        who: &(impl Serialize + Sync),
        key: &str,
        command: impl Into<S::Command>,
    ) -> Result<S::Reply, Error> {
        let keys = keys_of::<S>(who)?;
        self.run_alone(Request { keys: &keys, ..self.request(Owner::Call, Some(key), command.into()) }).await
    }

    /// Executes a command in your transaction. Its locks last until that ends.
    ///
    /// # Errors
    /// As [`run`](Self::run), [`Error::Isolation`] and [`Error::NoTransaction`]. After [`Error::Conflict`] or
    /// [`Error::Database`], roll the transaction back; after other errors it is as before the call.
    pub async fn run_in(
        &self,
        transaction: &mut Transaction<'_, B>,
        command: impl Into<S::Command>,
    ) -> Result<S::Reply, Error> {
        Self::run_on(transaction, &self.request(Owner::Caller, None, command.into())).await
    }

    /// Like [`run_in`](Self::run_in), with an idempotency key. The key does not cover your own statements.
    ///
    /// # Errors
    /// As [`run_in`](Self::run_in), and [`Error::KeyReused`].
    pub async fn run_once_in(
        &self,
        transaction: &mut Transaction<'_, B>,
        key: &str,
        command: impl Into<S::Command>,
    ) -> Result<S::Reply, Error> {
        Self::run_on(transaction, &self.request(Owner::Caller, Some(key), command.into())).await
    }

    /// Copies all rows of one instant into memory, where the views can be read. Changes of the copy are not stored.
    ///
    /// # Errors
    /// If a row is illegal, or the database fails.
    pub async fn snapshot(&self) -> Result<S, Error> {
        let call = async {
            let mut connection = self.pool.reader().await?;
            let mut guard = Guard::<B>::for_reading_within(&mut connection, &self.pool).await?;
            let mut store = read::all_rows::<S, B>(guard.connection()).await?;
            if S::READS_CLOCK {
                store.advance_clock(self.clock.read::<S, B>(guard.connection()).await?);
            }
            Ok(store)
        };
        self.pool.in_time(Error::Database, call).await
    }

    async fn verify(connection: &mut B::Connection) -> Result<(), Error> {
        let mut guard = Guard::<B>::for_reading(connection).await?;
        schema::verify::<S, B>(guard.connection()).await
    }

    pub(crate) fn request<'a>(&'a self, owner: Owner, key: Option<&'a str>, command: S::Command) -> Request<'a, S> {
        Request {
            command,
            clock: &self.clock,
            is_timer: false,
            // The settings of the caller's transaction are its own.
            timeout: self.pool.timeout.filter(|_| owner == Owner::Call),
            lock_wait: None,
            keys: S::SYSTEM,
            key,
            alias: None,
            history: self.history,
            has_history_index: self.has_history_index,
            faults: &self.pool.faults,
            file: self.file.as_deref(),
            owner,
            reads_back: self.reads_back,
        }
    }

    pub(crate) async fn run_alone(&self, request: Request<'_, S>) -> Result<S::Reply, Error> {
        self.pool.in_time(Error::CommitUnknown, self.run_with_retries(request)).await
    }

    async fn run_with_retries(&self, mut request: Request<'_, S>) -> Result<S::Reply, Error> {
        let mut waits = self.pool.lock_waits();
        let mut retries = 0;
        loop {
            request.lock_wait = waits.limit();
            let mut connection = self.pool.writer().await?;
            let result = Self::run_on(&mut connection, &request).await;
            self.pool.react_to_failure(&mut connection, &result);
            drop(connection);

            let Err(error) = result else { return result };
            if matches!(error, Error::Conflict(_)) && retries < RETRIES {
                retries += 1;
            } else if !(error.is_lock_timeout() && waits.await_turn().await) {
                return Err(error);
            }
        }
    }

    async fn run_on(connection: &mut B::Connection, request: &Request<'_, S>) -> Result<S::Reply, Error> {
        match request.execute::<B>(connection).await {
            Ok(executed) => Ok(executed.reply),
            Err(error) => Err(Self::cause(connection, error).await),
        }
    }

    /// Returns the error to report. A changed schema explains a failed statement better than the statement's own error.
    pub(crate) async fn cause(connection: &mut B::Connection, error: Error) -> Error {
        if matches!(error, Error::Database(sqlx::Error::Database(_)) | Error::Refused(_))
            && !error.is_timeout()
            && let Err(cause @ (Error::Version { .. } | Error::Table { .. })) = Self::verify(connection).await
        {
            return cause;
        }
        error
    }
}
