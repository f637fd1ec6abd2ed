//! The failures of a call. A rejected command is a reply and no failure.

use selvedge::query::RequestError;
use std::borrow::Cow;
use std::fmt;

/// A failure. The command has written nothing, except possibly after [`Error::CommitUnknown`].
#[derive(Debug)]
#[non_exhaustive]
pub enum Error {
    /// The database or the connection failed in a way that can pass.
    Database(sqlx::Error),
    /// The connection failed during the commit, or the call ran out of time: the command has either written everything or nothing.
    CommitUnknown(sqlx::Error),
    /// Another transaction interfered. Roll back and repeat the transaction.
    Conflict(sqlx::Error),
    /// The isolation level of the transaction cannot protect what the command reads.
    Isolation {
        /// The name of the command.
        command: &'static str,
        /// The level of the transaction.
        level: String,
    },
    /// The schema does not accept this version of the declaration.
    Version {
        /// The name of the system.
        system: &'static str,
        /// The version of the program's declaration.
        code: &'static str,
        /// The versions that the schema accepts; none if there is no schema.
        schema: Vec<String>,
    },
    /// A table differs from the declaration.
    Table {
        /// The name of the table.
        table: &'static str,
        /// The difference.
        problem: String,
    },
    /// A stored row is illegal, or a constraint refused the result of a command on this row.
    Row {
        /// The name of the table.
        table: &'static str,
        /// The key of the row.
        key: String,
        /// The reason.
        problem: String,
    },
    /// The database cannot store a value exactly.
    Value {
        /// The name of the column.
        column: &'static str,
        /// The reason and the remedy.
        problem: &'static str,
    },
    /// This idempotency key belongs to a different command.
    KeyReused(String),
    /// The declaration has no entity of this name.
    UnknownEntity(String),
    /// The receiver of an outbox message failed. The message stays in the outbox.
    Delivery(Box<dyn std::error::Error + Send + Sync>),
    /// The database refuses the call, and will do so again: a missing privilege, or a constraint or trigger of your own.
    Refused(sqlx::Error),
    /// The caller's transaction has already ended.
    NoTransaction,
    /// The first schema of the `search_path` is empty, and a later one has the tables of the system.
    SearchPath {
        /// The name of the system.
        system: &'static str,
        /// The empty schema.
        first: String,
        /// The schema that has the tables.
        found: String,
    },
    /// The outbox is that of an earlier release, and the database refuses to upgrade it for [`Outbox`](crate::Outbox).
    OutboxUpgrade {
        /// The statements that the owner of the tables can run.
        script: String,
        /// The refusal.
        error: sqlx::Error,
    },
    /// The limit or the cursor of a page is wrong.
    Request(RequestError),
    /// A command has run with this idempotency key, and its reply was [erased](crate::Database::erase).
    Erased,
}

impl From<RequestError> for Error {
    fn from(error: RequestError) -> Self {
        Self::Request(error)
    }
}

impl Error {
    /// Returns true if the same call can succeed later, without a change to the command, the schema or the settings.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        matches!(self, Self::Database(_) | Self::CommitUnknown(_) | Self::Conflict(_) | Self::Delivery(_))
    }

    /// Returns true if `PostgreSQL` has given up waiting for a lock.
    pub(crate) fn is_lock_timeout(&self) -> bool {
        matches!(self, Self::Database(error) if code(error).as_deref() == Some("55P03"))
    }

    /// Returns true if `PostgreSQL` has given up a statement or its wait for a lock.
    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self, Self::Database(error) if matches!(code(error).as_deref(), Some("55P03" | "57014")))
    }

    /// Returns true if `PostgreSQL` refuses all writes on this connection, as a standby does.
    pub(crate) fn is_read_only(&self) -> bool {
        matches!(self, Self::Database(error) if code(error).as_deref() == Some("25006"))
    }

    /// Returns true if the role lacks a privilege, or a policy refuses a row. An operator can mend both from outside.
    pub(crate) fn is_forbidden(&self) -> bool {
        matches!(self, Self::Refused(error) if code(error).as_deref() == Some("42501"))
    }

    /// Returns true if the database could not write to its files.
    pub(crate) fn may_be_full_disk(&self) -> bool {
        let (Self::Database(error) | Self::CommitUnknown(error)) = self else { return false };
        // `disk_full` and `io_error`; then the failures of `SQLite` to write, to sync, and to extend its shared memory,
        // as which it reports a quota.
        matches!(code(error).as_deref(), Some("53100" | "58030" | SQLITE_FULL | "778" | "1034" | "4874"))
    }

    /// Classifies the failure of a `COMMIT`. Only some answers of the database prove that it has rolled back.
    pub(crate) fn of_commit(error: sqlx::Error) -> Self {
        let is_rolled_back = code(&error).is_some_and(|code| class(&code) != Class::Transient || code == SQLITE_FULL);
        if is_rolled_back { error.into() } else { Self::CommitUnknown(error) }
    }
}

const SQLITE_FULL: &str = "13";

#[derive(PartialEq, Eq)]
enum Class {
    Conflict,
    Permanent,
    Transient,
}

/// The code of an error that the database reported.
pub(crate) fn code(error: &sqlx::Error) -> Option<Cow<'_, str>> {
    error.as_database_error()?.code()
}

/// Classifies an SQLSTATE of `PostgreSQL`, which has five characters, or a result code of `SQLite`, which has fewer.
fn class(code: &str) -> Class {
    if code.len() < 5 {
        // The low byte of an extended code is the primary code.
        return match code.parse::<u16>().map(|code| code & 0xff) {
            // BUSY
            Ok(5) => Class::Conflict,
            // ERROR, PERM, READONLY, CORRUPT, TOOBIG, CONSTRAINT, MISMATCH, AUTH, NOTADB
            Ok(1 | 3 | 8 | 11 | 18 | 19 | 20 | 23 | 26) => Class::Permanent,
            _ => Class::Transient,
        };
    }
    match code.get(..2).unwrap_or_default() {
        // A serialization failure, a deadlock.
        _ if matches!(code, "40001" | "40P01") => Class::Conflict,
        // A missing feature, bad data, constraints, login, an unknown database or schema, bad statements and missing
        // privileges, the check option of a view, limits of the server, and errors that a trigger raises.
        "0A" | "21" | "22" | "23" | "28" | "3D" | "3F" | "42" | "44" | "54" | "P0" => Class::Permanent,
        _ => Class::Transient,
    }
}

impl From<sqlx::Error> for Error {
    fn from(error: sqlx::Error) -> Self {
        let class = match &error {
            sqlx::Error::Database(_) => code(&error).map_or(Class::Transient, |code| class(&code)),
            sqlx::Error::Configuration(_) | sqlx::Error::Tls(_) | sqlx::Error::ColumnDecode { .. } => Class::Permanent,
            _ => Class::Transient,
        };
        match class {
            Class::Conflict => Self::Conflict(error),
            Class::Permanent => Self::Refused(error),
            Class::Transient => Self::Database(error),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            // A prepared statement exists twice, or not at all.
            Self::Database(error) | Self::Refused(error)
                if matches!(code(error).as_deref(), Some("42P05" | "26000")) =>
            {
                write!(f, "{error}: behind a pooler such as PgBouncer, add `statement-cache-capacity=0` to the URL")
            }
            Self::Database(error) | Self::Refused(error) => error.fmt(f),
            Self::CommitUnknown(error) => {
                write!(f, "the result of the commit is unknown ({error}): repeat the command with its idempotency key")
            }
            Self::Conflict(error) => write!(f, "another transaction interfered ({error}): repeat the transaction"),
            Self::Isolation { command, level } => write!(
                f,
                "`{command}` needs READ COMMITTED, because a transaction at `{level}` reads rows that are older than \
                 its locks: start it with `Database::begin`"
            ),
            Self::Version { system, schema, .. } if schema.is_empty() => {
                write!(f, "the database has no schema of `{system}`: create it with `selvedge export sql`")
            }
            Self::Version { system, code, schema } => write!(
                f,
                "this program has version \"{code}\" of `{system}`, but the schema has version \"{}\": run the steps \
                 of `selvedge migrate`, or the matching program",
                schema.join("\" and \"")
            ),
            Self::Table { table, problem } => {
                write!(f, "the table `{table}` {problem}: compare it with `selvedge export sql`")
            }
            Self::Row { table, key, problem } => write!(f, "row {key} of the table `{table}`: {problem}"),
            Self::Value { column, problem } => write!(f, "cannot store the value of `{column}`: {problem}"),
            Self::Request(error) => error.fmt(f),
            Self::KeyReused(key) => write!(f, "the idempotency key {key:?} belongs to another command: use a new key"),
            Self::Erased => f.write_str("a command has run with this idempotency key, and its reply was erased"),
            Self::UnknownEntity(name) => write!(f, "the declaration has no entity `{name}`"),
            Self::Delivery(error) => write!(f, "cannot deliver a message: {error}"),
            Self::NoTransaction => f.write_str("the transaction has already ended: start a new one"),
            Self::SearchPath { system, first, found } => write!(
                f,
                "the schema `{first}` is empty, and the `search_path` finds `{system}` in `{found}`: remove `{found}` \
                 from the path to create separate tables, or call `open` to share those"
            ),
            Self::OutboxUpgrade { script, error } => write!(
                f,
                "cannot upgrade the outbox for workers ({error}): use `deliver`, or run these statements as the owner of \
                 the tables, and grant SELECT, INSERT, UPDATE and DELETE on all three\n{script}"
            ),
        }
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::Database(error)
            | Self::CommitUnknown(error)
            | Self::Conflict(error)
            | Self::Refused(error)
            | Self::OutboxUpgrade { error, .. } => Some(error),
            Self::Delivery(error) => Some(&**error),
            _ => None,
        }
    }
}
