//! Reports a `PostgreSQL` database whose encoding refuses legal texts.

use crate::Error;
use crate::backend::Backend;
use crate::backend::driver::Dialect;

const REMEDY: &str = "use a database from `CREATE DATABASE ... TEMPLATE template0 ENCODING 'UTF8'`";

/// Refuses to create a schema whose limits on texts would count bytes.
pub(crate) async fn check<B: Backend>(connection: &mut B::Connection, schema: &str) -> Result<(), Error> {
    if schema.contains("length(") && other_encoding::<B>(connection).await?.as_deref() == Some("SQL_ASCII") {
        let words = format!("in the encoding SQL_ASCII, the limits of texts would count bytes: {REMEDY}");
        return Err(Error::Refused(sqlx::Error::Configuration(words.into())));
    }
    Ok(())
}

/// Only warns, because a database that is in use must still open.
pub(crate) async fn warn<B: Backend>(connection: &mut B::Connection) -> Result<(), Error> {
    if let Some(encoding) = other_encoding::<B>(connection).await? {
        tracing::warn!("the encoding {encoding} can refuse legal texts: {REMEDY}");
    }
    Ok(())
}

async fn other_encoding<B: Backend>(connection: &mut B::Connection) -> sqlx::Result<Option<String>> {
    if B::DIALECT == Dialect::Sqlite {
        return Ok(None);
    }
    let select = "SELECT nullif(current_setting('server_encoding'), 'UTF8')";
    Ok(B::fetch(connection, select.to_owned(), Vec::new()).await?.concat().pop().flatten())
}
