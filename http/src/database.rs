//! A database whose kind is chosen when the program starts.

use crate::start_error::{StartError, variable};
use crate::subcommands::{self, Invocation};
use crate::{Mode, pools};
use selvedge::Timestamp;
use selvedge::query::{Page, PageRequest, Query};
use selvedge::serve::RowRequest;
use selvedge::storage::{Persistent, StoredRow};
use selvedge::wire::Decode;
use selvedge_sql::{Backend, Database, Erasure, Error, Message, SetAsideMessage, Status};
use serde_core::Serialize;
use serde_json::Value;
use std::time::Duration;

/// The time for a call of a worker or of the user's code. No client waits for these, so it is longer than that of a request.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The remedy for a database that does not exist.
pub(crate) const NO_DATABASE: &str = "check `DATABASE_URL`. To begin with an empty database, run this program once with the \
    argument `create-database`, or use `connect_or_create` in the place of `connect`";

/// The treatment of a database that lacks its file or its schema.
#[derive(Clone, Copy)]
pub(crate) enum IfMissing {
    Create,
    Refuse,
}

/// The outputs of `selvedge export sql`. That of a database which you do not use can be empty.
#[derive(Clone, Copy, Debug)]
pub struct Schemas<'a> {
    /// The output for `--dialect postgres`.
    pub postgres: &'a str,
    /// The output for `--dialect sqlite`.
    pub sqlite: &'a str,
}

/// A [`Database`] of either kind. Clones share the pool. Match on it for transactions, pools and workers, whose
/// types depend on the kind.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum AnyDatabase<S> {
    /// The rows are in `PostgreSQL`.
    #[cfg(feature = "postgres")]
    Postgres(Database<S, sqlx::Postgres>),
    /// The rows are in `SQLite`.
    #[cfg(feature = "sqlite")]
    Sqlite(Database<S, sqlx::Sqlite>),
}

/// Evaluates an expression with the [`Database`] inside an [`AnyDatabase`].
macro_rules! with_database {
    ($any:expr, $database:ident => $body:expr) => {
        match $any {
            #[cfg(feature = "postgres")]
            $crate::AnyDatabase::Postgres($database) => $body,
            #[cfg(feature = "sqlite")]
            $crate::AnyDatabase::Sqlite($database) => $body,
        }
    };
}
pub(crate) use with_database;

#[cfg(feature = "postgres")]
impl<S> From<Database<S, sqlx::Postgres>> for AnyDatabase<S> {
    fn from(database: Database<S, sqlx::Postgres>) -> Self {
        Self::Postgres(database)
    }
}

#[cfg(feature = "sqlite")]
impl<S> From<Database<S, sqlx::Sqlite>> for AnyDatabase<S> {
    fn from(database: Database<S, sqlx::Sqlite>) -> Self {
        Self::Sqlite(database)
    }
}

impl<S: Persistent<Reply: Decode>> AnyDatabase<S> {
    /// [Connects](Self::connect) to the URL in the environment variable `DATABASE_URL`. In [development](Mode), that
    /// defaults to `development_url`.
    ///
    /// The program's arguments count too. With none, a missing database at `development_url` is created. With
    /// `create-database`, any is. With `--help`, this prints the [subcommands](crate::Service::run_with_subcommands)
    /// and ends the program.
    ///
    /// # Errors
    /// As [`connect`](Self::connect), and if the variable is missing in production.
    pub async fn from_env(development_url: &str, schemas: Schemas<'_>) -> Result<Self, StartError> {
        let is_given = std::env::var_os("DATABASE_URL").is_some();
        let if_missing = match Invocation::from_arguments() {
            Invocation::Help => subcommands::exit_with_help(),
            Invocation::CreateDatabase => IfMissing::Create,
            Invocation::Serve if !is_given => IfMissing::Create,
            Invocation::Serve | Invocation::Other => IfMissing::Refuse,
        };
        if Mode::from_env()? == Mode::Production && !is_given {
            let remedy = "production has no default: set it, or set `SELVEDGE_MODE=development`";
            return Err(StartError::new("read `DATABASE_URL`", remedy));
        }
        Self::open(&variable("DATABASE_URL", development_url)?, schemas, if_missing).await
    }

    /// Opens the database at a URL that starts with `postgres:`, `postgresql:` or `sqlite:`. It creates none, except
    /// `sqlite::memory:`. A call then waits at most two seconds for a connection, and has a
    /// [timeout](Self::with_timeout) of ten seconds. The environment variables `SELVEDGE_POOL_SIZE`,
    /// `SELVEDGE_POOL_WAIT_MS` and `SELVEDGE_CONNECT_WAIT_MS` change the pool.
    ///
    /// # Errors
    /// If the URL is wrong, the database does not answer, or its schema is missing or does not fit the declaration.
    pub async fn connect(url: &str, schemas: Schemas<'_>) -> Result<Self, StartError> {
        Self::open(url, schemas, IfMissing::Refuse).await
    }

    /// Like [`connect`](Self::connect), but it creates a missing schema, and a missing file for its owner alone.
    ///
    /// # Errors
    /// As that method, and if creating fails.
    pub async fn connect_or_create(url: &str, schemas: Schemas<'_>) -> Result<Self, StartError> {
        Self::open(url, schemas, IfMissing::Create).await
    }

    async fn open(url: &str, schemas: Schemas<'_>, if_missing: IfMissing) -> Result<Self, StartError> {
        let settings = pools::Settings::from_env()?;
        let database: Self = match url.split(':').next() {
            #[cfg(feature = "postgres")]
            Some("postgres" | "postgresql") => {
                let pool = pools::postgres(url, settings).await.map_err(unreachable)?;
                let database = open_schema(pool, schemas.postgres, if_missing).await?;
                selvedge_sql::__private::with_connection_wait(database, settings.wait).into()
            }
            #[cfg(feature = "sqlite")]
            Some("sqlite") => {
                let if_missing = if crate::sqlite_file::is_in_memory(url) { IfMissing::Create } else { if_missing };
                let file = crate::sqlite_file::connect_options(url, if_missing)?;
                let (writer, readers) = pools::sqlite(file, settings).await.map_err(unreachable)?;
                let database = open_schema(writer, schemas.sqlite, if_missing).await?;
                match readers {
                    Some(readers) => database.with_readers(readers).into(),
                    None => database.into(),
                }
            }
            _ => {
                let remedy = "its URL, usually `DATABASE_URL`, must start with `postgres:` or `sqlite:`, and `selvedge-http` needs that feature";
                return Err(StartError::new("connect to the database", remedy));
            }
        };
        Ok(database.with_some_timeout())
    }

    /// Executes a command, as [`Database::run`] does. Nobody checks its actor.
    ///
    /// # Errors
    /// See [`Error`]. A rejection is a reply.
    pub async fn run(&self, command: impl Into<S::Command>) -> Result<S::Reply, Error> {
        let command: S::Command = command.into();
        with_database!(self, database => database.run(command).await)
    }

    /// Calls [`Database::run_once`].
    ///
    /// # Errors
    /// As that method.
    pub async fn run_once(&self, key: &str, command: impl Into<S::Command>) -> Result<S::Reply, Error> {
        with_database!(self, database => database.run_once(key, command).await)
    }

    /// Calls [`Database::run_once_as`].
    ///
    /// # Errors
    /// As that method.
    pub async fn run_once_as(
        &self,
        who: &(impl Serialize + Sync),
        key: &str,
        command: impl Into<S::Command>,
    ) -> Result<S::Reply, Error> {
        with_database!(self, database => database.run_once_as(who, key, command).await)
    }

    /// Calls [`Database::find`].
    ///
    /// # Errors
    /// As that method.
    pub async fn find<R: StoredRow<Store = S>>(&self, key: &R::Key) -> Result<Option<R>, Error> {
        with_database!(self, database => database.find::<R>(key).await)
    }

    /// Calls [`Database::get`].
    ///
    /// # Errors
    /// As that method.
    pub async fn get<Row: Decode>(&self, entity: &str, key: impl Into<Value>) -> Result<Option<Row>, Error> {
        with_database!(self, database => database.get(entity, key).await)
    }

    /// Calls [`Database::page`].
    ///
    /// # Errors
    /// As that method.
    pub async fn page<Q: Query<Store = S>>(
        &self,
        query: &Q,
        limit: usize,
        cursor: Option<&str>,
    ) -> Result<Page<Q::Row>, Error> {
        with_database!(self, database => database.page(query, limit, cursor).await)
    }

    /// Calls [`Database::read_page`].
    ///
    /// # Errors
    /// As that method.
    pub async fn read_page(&self, request: &PageRequest) -> Result<Page<Value>, Error> {
        with_database!(self, database => database.read_page(request).await)
    }

    /// Calls [`Database::read_row`].
    ///
    /// # Errors
    /// As that method.
    pub async fn read_row(&self, request: &RowRequest) -> Result<Option<Value>, Error> {
        with_database!(self, database => database.read_row(request).await)
    }

    /// Calls [`Database::snapshot`].
    ///
    /// # Errors
    /// As that method.
    pub async fn snapshot(&self) -> Result<S, Error> {
        with_database!(self, database => database.snapshot().await)
    }

    /// Calls [`Database::deliver`].
    ///
    /// # Errors
    /// As that method.
    pub async fn deliver<Sent, E>(&self, limit: u32, send: impl FnMut(Message) -> Sent) -> Result<usize, Error>
    where
        Sent: Future<Output = Result<(), E>>,
        E: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        with_database!(self, database => database.deliver(limit, send).await)
    }

    /// Calls [`Outbox::list_set_aside`](selvedge_sql::Outbox::list_set_aside).
    ///
    /// # Errors
    /// As that method.
    pub async fn list_set_aside(&self, after: i64, limit: u32) -> Result<Vec<SetAsideMessage>, Error> {
        with_database!(self, database => database.outbox().list_set_aside(after, limit).await)
    }

    /// Calls [`Outbox::send_again`](selvedge_sql::Outbox::send_again).
    ///
    /// # Errors
    /// As that method.
    pub async fn send_again(&self, seq: i64) -> Result<bool, Error> {
        with_database!(self, database => database.outbox().send_again(seq).await)
    }

    /// Calls [`Outbox::discard`](selvedge_sql::Outbox::discard).
    ///
    /// # Errors
    /// As that method.
    pub async fn discard(&self, seq: i64) -> Result<bool, Error> {
        with_database!(self, database => database.outbox().discard(seq).await)
    }

    /// Calls [`Database::expire_keys`].
    ///
    /// # Errors
    /// As that method.
    pub async fn expire_keys(&self, age: Duration) -> Result<usize, Error> {
        with_database!(self, database => database.expire_keys(age).await)
    }

    /// Calls [`Database::expire_history`].
    ///
    /// # Errors
    /// As that method.
    pub async fn expire_history(&self, age: Duration) -> Result<usize, Error> {
        with_database!(self, database => database.expire_history(age).await)
    }

    /// Calls [`Database::erase`].
    ///
    /// # Errors
    /// As that method.
    pub async fn erase(&self, entity: &str, key: &Value) -> Result<Erasure, Error> {
        with_database!(self, database => database.erase(entity, key).await)
    }

    /// Calls [`Database::check_ready`].
    ///
    /// # Errors
    /// As that method.
    pub async fn check_ready(&self) -> Result<(), Error> {
        with_database!(self, database => database.check_ready().await)
    }

    /// Calls [`Database::status`].
    ///
    /// # Errors
    /// As that method.
    pub async fn status(&self) -> Result<Status, Error> {
        with_database!(self, database => database.status().await)
    }

    /// Calls [`Database::with_history`].
    #[must_use]
    pub fn with_history(self) -> Self {
        with_database!(self, database => database.with_history().into())
    }

    /// Calls [`Database::with_clock`].
    #[must_use]
    pub fn with_clock(self, read: impl Fn() -> Timestamp + Send + Sync + 'static) -> Self {
        with_database!(self, database => database.with_clock(read).into())
    }

    /// Calls [`Database::with_timeout`].
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        with_database!(self, database => database.with_timeout(timeout).into())
    }

    /// Sets the usual timeout, unless the database has one.
    pub(crate) fn with_some_timeout(self) -> Self {
        let timeout = with_database!(&self, database => database.timeout());
        self.with_timeout(timeout.unwrap_or(TIMEOUT))
    }

    /// Waits for the connections that are in use, and closes all.
    pub(crate) async fn close(&self) {
        with_database!(self, database => database.close().await);
    }
}

async fn open_schema<S: Persistent<Reply: Decode>, B: Backend>(
    pool: sqlx::Pool<B>,
    script: &str,
    if_missing: IfMissing,
) -> Result<Database<S, B>, StartError> {
    const ACTION: &str = "open the database";

    let opened = match if_missing {
        IfMissing::Create => Database::open_or_create(pool, script).await,
        IfMissing::Refuse => selvedge_sql::__private::open_own(pool).await,
    };
    opened.map_err(|error| match error {
        Error::Version { system, schema, .. } if schema.is_empty() => {
            StartError::new(ACTION, format!("it has no tables of `{system}`: {NO_DATABASE}"))
        }
        error => StartError::new(ACTION, error),
    })
}

fn unreachable(error: sqlx::Error) -> StartError {
    const ACTION: &str = "connect to the database";

    let remedy = match &error {
        sqlx::Error::PoolTimedOut => {
            let cause = "no server at its URL has accepted a connection in time: it is down, at its limit of connections, \
                         or needs a larger `SELVEDGE_CONNECT_WAIT_MS`";
            return StartError::new(ACTION, cause);
        }
        sqlx::Error::Tls(_) if cfg!(feature = "tls") => {
            "this URL needs a server with TLS and a valid host name, or `sslmode=disable`"
        }
        sqlx::Error::Tls(_) => "this URL needs a server with TLS, and the feature `tls`, or `sslmode=disable`",
        sqlx::Error::Io(cause) if cause.to_string().contains("certificate") => {
            "use the host name of the certificate, and name a private authority by `extra-root-cert=FILE`; \
             `sslmode=require` verifies nothing"
        }
        sqlx::Error::Io(cause) if cause.kind() == std::io::ErrorKind::NotFound => {
            "check the paths in its URL, such as the folder of a socket or the file of `extra-root-cert`"
        }
        _ => return StartError::new(ACTION, error),
    };
    StartError::new(ACTION, format!("{error}: {remedy}"))
}
