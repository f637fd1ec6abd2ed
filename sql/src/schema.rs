//! Creates and migrates a schema, and compares it with the declaration.

mod verify;

pub(crate) use verify::columns;

use crate::Error;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::locks::lock_number;
use selvedge::storage::Persistent;
use sqlx::{Pool, Transaction};

/// Runs a step that `selvedge migrate` wrote, in one transaction.
///
/// # Errors
/// If the schema has another version than the step expects, or a row is illegal after it. Nothing changes then.
pub async fn migrate<B: Backend>(pool: &Pool<B>, step: &str) -> Result<(), Error> {
    let mut transaction = begin_change(pool).await?;
    B::fetch(&mut transaction, step.to_owned(), Vec::new()).await?;
    Ok(transaction.commit().await?)
}

/// Runs the `backfill.sql` of a migration, which converts the rows of `PostgreSQL` in many short transactions.
///
/// # Errors
/// If `before.sql` has not run, or a lock is not free in time. The rows so far stay converted; call this again.
pub async fn backfill<B: Backend>(pool: &Pool<B>, step: &str) -> Result<(), Error> {
    B::fetch(&mut *pool.acquire().await?, step.to_owned(), Vec::new()).await?;
    Ok(())
}

/// Runs the `indexes.sql` of a migration, which builds the indexes of new timers and views on `PostgreSQL` while commands go on.
///
/// # Errors
/// If the database fails. Call this again then.
pub async fn build_indexes<B: Backend>(pool: &Pool<B>, step: &str) -> Result<(), Error> {
    let mut connection = pool.acquire().await?;
    let mut open_quote = None;
    let ends_statement = move |character| {
        match (open_quote, character) {
            (None, '\'' | '"') => open_quote = Some(character),
            (Some(quote), _) if quote == character => open_quote = None,
            _ => {}
        }
        character == ';' && open_quote.is_none()
    };
    // The statements of one message would share a transaction, which `CONCURRENTLY` forbids.
    for statement in step.trim_end().split_inclusive(ends_statement) {
        B::fetch(&mut connection, statement.to_owned(), Vec::new()).await?;
    }
    Ok(())
}

/// Runs the script unless the system has a schema.
pub(crate) async fn create<S: Persistent, B: Backend>(pool: &Pool<B>, script: &str) -> Result<(), Error> {
    let mut transaction = begin_change(pool).await?;
    if versions::<B>(&mut transaction, S::SYSTEM).await?.is_empty() {
        crate::encoding::check::<B>(&mut transaction, script).await?;
        B::fetch(&mut transaction, script.to_owned(), Vec::new()).await?;
        verify::<S, B>(&mut transaction).await?;
    }
    Ok(transaction.commit().await?)
}

/// Starts a transaction that waits for other programs that change the schema.
pub(crate) async fn begin_change<B: Backend>(pool: &Pool<B>) -> sqlx::Result<Transaction<'static, B>> {
    let mut transaction = pool.begin_with(B::DIALECT.begin()).await?;
    if B::DIALECT == Dialect::Postgres {
        let lock = format!("SELECT pg_advisory_xact_lock({})", lock_number(&["schema"]));
        B::fetch(&mut transaction, lock, Vec::new()).await?;
    }
    Ok(transaction)
}

/// Checks the version and the tables.
pub(crate) async fn verify<S: Persistent, B: Backend>(connection: &mut B::Connection) -> Result<(), Error> {
    let versions = versions::<B>(connection, S::SYSTEM).await?;
    check_version::<S>(versions.iter().map(String::as_str))?;
    verify::tables::<S, B>(connection).await
}

pub(crate) fn check_version<'a, S: Persistent>(accepted: impl Iterator<Item = &'a str> + Clone) -> Result<(), Error> {
    if accepted.clone().any(|version| version == S::layout().version) {
        return Ok(());
    }
    Err(Error::Version { system: S::SYSTEM, code: S::layout().version, schema: accepted.map(str::to_owned).collect() })
}

pub(crate) async fn versions<B: Backend>(connection: &mut B::Connection, system: &str) -> sqlx::Result<Vec<String>> {
    if columns::<B>(connection, "selvedge_schema").await?.is_empty() {
        return Ok(Vec::new());
    }
    let text = "SELECT version FROM selvedge_schema WHERE system = $1 ORDER BY version";
    Ok(B::fetch(connection, text.into(), vec![Some(system.into())]).await?.into_iter().flatten().flatten().collect())
}
