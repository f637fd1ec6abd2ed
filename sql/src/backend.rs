//! The supported databases. Everything above this module exchanges parameters and results as text.

use crate::statement::Statement;
use driver::{Dialect, Driver};

/// A supported database: `sqlx::Postgres` or `sqlx::Sqlite`.
pub trait Backend: Driver {}

/// A row of a result, with `None` for `NULL`.
pub(crate) type Cells = Vec<Option<String>>;

/// Items that [`Backend`] needs and other crates cannot name.
pub(crate) mod driver {
    use super::Cells;

    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Dialect {
        Postgres,
        Sqlite,
    }

    pub trait Driver: sqlx::Database + sqlx::database::HasStatementCache {
        const DIALECT: Dialect;

        /// Executes a statement whose result columns are text. Without parameters, it can be a script.
        fn fetch(
            connection: &mut Self::Connection,
            text: String,
            parameters: Cells,
        ) -> impl Future<Output = sqlx::Result<Vec<Cells>>> + Send;
    }
}

impl Dialect {
    /// The statement that starts a transaction in which every command can run.
    pub(crate) fn begin(self) -> sqlx::SqlStr {
        sqlx::SqlStr::from_static(match self {
            Self::Postgres => "BEGIN ISOLATION LEVEL READ COMMITTED",
            Self::Sqlite => "BEGIN IMMEDIATE",
        })
    }
}

pub(crate) async fn fetch<B: Backend>(
    connection: &mut B::Connection,
    statement: Statement,
) -> sqlx::Result<Vec<Cells>> {
    B::fetch(connection, statement.text, statement.parameters).await
}

macro_rules! backend {
    ($feature:literal, $name:ident) => {
        #[cfg(feature = $feature)]
        impl Backend for sqlx::$name {}

        #[cfg(feature = $feature)]
        impl Driver for sqlx::$name {
            const DIALECT: Dialect = Dialect::$name;

            async fn fetch(
                connection: &mut Self::Connection,
                text: String,
                parameters: Cells,
            ) -> sqlx::Result<Vec<Cells>> {
                use sqlx::{Executor, Row};
                // The text contains names from the declaration and numbers. All other values are parameters.
                let text = sqlx::AssertSqlSafe(text);
                let rows = if parameters.is_empty() {
                    connection.fetch_all(sqlx::raw_sql(text))
                } else {
                    connection.fetch_all(parameters.into_iter().fold(sqlx::query(text), sqlx::query::Query::bind))
                };
                let rows = rows.await?;
                rows.iter().map(|row| (0..row.len()).map(|index| row.try_get_unchecked(index)).collect()).collect()
            }
        }
    };
}

backend!("postgres", Postgres);
backend!("sqlite", Sqlite);
