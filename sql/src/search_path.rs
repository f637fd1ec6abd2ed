//! Keeps the rows of a new tenant out of the tables of another schema.
//!
//! `PostgreSQL` creates tables in the first schema of the `search_path`, but finds them in any. So with the path
//! `tenant, public`, tables in `public` would look as if the tenant had its own.

use crate::Error;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::transaction::Guard;

/// Returns the first schema if it has no tables, with the later one that has `selvedge_schema`.
const SHADOWED: &str = "SELECT current_schema()::text, relnamespace::regnamespace::text FROM pg_class \
    WHERE oid = to_regclass('selvedge_schema') AND NOT EXISTS \
    (SELECT FROM pg_class WHERE relnamespace = to_regnamespace(quote_ident(current_schema())))";

/// Fails if the first schema is empty and a later one has the system. A first schema with tables of its own is taken
/// for an application that shares the system on purpose.
pub(crate) async fn check<B: Backend>(connection: &mut B::Connection, system: &'static str) -> Result<(), Error> {
    if B::DIALECT != Dialect::Postgres {
        return Ok(());
    }
    let mut guard = Guard::<B>::for_reading(connection).await?;
    let shadowed = B::fetch(guard.connection(), SHADOWED.to_owned(), Vec::new()).await?;
    let Some([Some(first), Some(found)]) = shadowed.first().map(Vec::as_slice) else { return Ok(()) };
    let versions = "SELECT version FROM selvedge_schema WHERE system = $1".to_owned();
    if B::fetch(guard.connection(), versions, vec![Some(system.to_owned())]).await?.is_empty() {
        return Ok(());
    }
    Err(Error::SearchPath { system, first: first.clone(), found: found.clone() })
}
