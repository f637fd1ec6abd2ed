//! The lasting reasons for which writes have failed, and the tests whether they still hold.
//!
//! No read shows a full disk, and only a command shows which privileges it needs. So a failure is remembered, and each
//! check for readiness tests its cause until that has gone. The test needs no request, which a process that is not ready
//! would not get, and a failure that only one caller has passes it.
//!
//! A write in each probe would burden every healthy database, and a failure that merely expired would make health flap.

use crate::Error;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::pool::LimitedPool;
use crate::transaction::{Guard, Owner};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

/// A table, and the kind of statement that a command has for it.
pub(crate) type Access = (&'static str, Privilege);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Privilege {
    Select,
    Insert,
    /// An update of this column.
    Update(&'static str),
    Delete,
}

#[derive(Debug, Default)]
pub(crate) struct WriteFaults {
    may_be_full: AtomicBool,
    /// The accesses of all commands that have lacked some privilege.
    needed: Mutex<BTreeSet<Access>>,
}

impl WriteFaults {
    pub(crate) fn note_full_disk(&self) {
        self.may_be_full.store(true, Ordering::Relaxed);
    }

    pub(crate) fn note_refused(&self, accesses: impl IntoIterator<Item = Access>) {
        self.needed.lock().unwrap_or_else(PoisonError::into_inner).extend(accesses);
    }

    /// Fails if the role lacks a privilege that a command has needed. Only `PostgreSQL` has any.
    pub(crate) async fn test_privileges<B: Backend>(&self, connection: &mut B::Connection) -> Result<(), Error> {
        let needed = self.needed.lock().unwrap_or_else(PoisonError::into_inner).clone();
        for (table, privilege) in needed {
            // A role can have the privileges for just the declared columns.
            let (function, word, column) = match privilege {
                Privilege::Select => ("has_any_column_privilege(quote_ident($1)", "SELECT", None),
                Privilege::Insert => ("has_any_column_privilege(quote_ident($1)", "INSERT", None),
                Privilege::Update(column) => ("has_column_privilege(quote_ident($1), $2", "UPDATE", Some(column)),
                Privilege::Delete => ("has_table_privilege(quote_ident($1)", "DELETE", None),
            };
            let select = format!("SELECT 'missing' WHERE NOT {function}, '{word}')");
            let names: Vec<_> = std::iter::once(table).chain(column).collect();
            let parameters = names.iter().map(|name| Some((*name).to_owned())).collect();

            if !B::fetch(connection, select, parameters).await?.is_empty() {
                let words = format!("the role lacks the privilege {word} on `{}`: grant it", names.join("."));
                return Err(Error::Refused(sqlx::Error::Io(std::io::Error::other(words))));
            }
        }
        Ok(())
    }

    /// Fails if a write has found the disk full, and there is still no room for about 300 kB. A smaller write could
    /// succeed in pages that the files have already.
    pub(crate) async fn test_room<B: Backend>(
        &self,
        pool: &LimitedPool<B>,
        connection: &mut B::Connection,
    ) -> Result<(), Error> {
        // No system has this name.
        const INSERT: &str = "INSERT INTO selvedge_outbox (system, entity, key, event) SELECT '', '', '',";

        if !self.may_be_full.load(Ordering::Relaxed) {
            return Ok(());
        }

        match B::DIALECT {
            // The server extends its files at once, so the guard can roll back. It cannot compress random digits much.
            Dialect::Postgres => {
                let mut guard = Guard::<B>::begin(connection, Owner::Call, &pool.patient_settings()).await?;
                let insert = format!("{INSERT} string_agg(CAST(random() AS text), '') FROM generate_series(1, 16000)");
                B::fetch(guard.connection(), insert, Vec::new()).await?;
            }
            // Only a commit writes to the file, and each of these statements has one.
            Dialect::Sqlite => {
                let script = format!("{INSERT} hex(randomblob(150000)); DELETE FROM selvedge_outbox WHERE system = ''");
                B::fetch(connection, script, Vec::new()).await?;
            }
        }

        self.may_be_full.store(false, Ordering::Relaxed);
        Ok(())
    }
}
