//! The supported databases. Everything above this module gets results as text.

use crate::statement::Statement;
pub(crate) use driver::Parameter;
use driver::{Dialect, Driver};

/// A supported database: `sqlx::Postgres` or `sqlx::Sqlite`.
pub trait Backend: Driver {}

/// A row of a result, with `None` for `NULL`.
pub(crate) type Cells = Vec<Option<String>>;

/// The value of a cell from a column of integers; 0 for `NULL`.
pub(crate) fn integer(cells: &Cells, index: usize) -> i64 {
    cells[index].as_deref().and_then(|text| text.parse().ok()).unwrap_or_default()
}

/// Items that [`Backend`] needs and other crates cannot name.
pub(crate) mod driver {
    use super::Cells;

    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Dialect {
        Postgres,
        Sqlite,
    }

    /// The value of a parameter, with `None` for `NULL`. One statement must always get the same variants.
    pub enum Parameter {
        Text(Option<String>),
        /// `PostgreSQL` would convert a text again for each row that it scans.
        Integer(Option<i64>),
    }

    pub trait Driver: sqlx::Database + sqlx::database::HasStatementCache {
        const DIALECT: Dialect;

        /// Executes a statement whose result columns are text. Without parameters, it can be a script.
        fn fetch_typed(
            connection: &mut Self::Connection,
            text: String,
            parameters: Vec<Parameter>,
        ) -> impl Future<Output = sqlx::Result<Vec<Cells>>> + Send;

        /// The text in the column of a row that has this name.
        fn cell(row: &Self::Row, name: &str) -> sqlx::Result<Option<String>>;

        /// The same as `fetch_typed`, with texts as parameters.
        fn fetch(
            connection: &mut Self::Connection,
            text: String,
            parameters: Cells,
        ) -> impl Future<Output = sqlx::Result<Vec<Cells>>> + Send {
            Self::fetch_typed(connection, text, parameters.into_iter().map(Parameter::Text).collect())
        }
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
    B::fetch_typed(connection, statement.text, statement.parameters).await
}

/// The numbers of the parameters that a statement casts to `jsonb`. They are sent with that type, because `PostgreSQL`
/// would convert a text again for each row that it scans.
fn jsonb_parameters(text: &str) -> Vec<usize> {
    let casts =
        text.match_indices(':').map(|(place, _)| text.split_at(place)).filter(|(_, cast)| cast.starts_with("::jsonb"));
    casts.filter_map(|(before, _)| before.rsplit_once('$')?.1.parse().ok()).collect()
}

macro_rules! backend {
    ($feature:literal, $name:ident, $json:expr) => {
        #[cfg(feature = $feature)]
        impl Backend for sqlx::$name {}

        #[cfg(feature = $feature)]
        impl Driver for sqlx::$name {
            const DIALECT: Dialect = Dialect::$name;

            fn cell(row: &Self::Row, name: &str) -> sqlx::Result<Option<String>> {
                sqlx::Row::try_get(row, name)
            }

            async fn fetch_typed(
                connection: &mut Self::Connection,
                text: String,
                parameters: Vec<Parameter>,
            ) -> sqlx::Result<Vec<Cells>> {
                use futures_util::TryStreamExt;
                use sqlx::{Arguments, Executor, Row};
                let jsons = jsonb_parameters(&text);
                // The text contains names from the declaration and numbers. All other values are parameters.
                let text = sqlx::AssertSqlSafe(text);
                let mut results = if parameters.is_empty() {
                    connection.fetch_many(sqlx::raw_sql(text))
                } else {
                    let mut arguments = Self::Arguments::default();
                    arguments.reserve(parameters.len(), 64 * parameters.len());
                    for (place, parameter) in (1..).zip(parameters) {
                        let added = match parameter {
                            Parameter::Text(text) if jsons.contains(&place) => arguments.add(text.map($json)),
                            Parameter::Text(text) => arguments.add(text),
                            Parameter::Integer(number) => arguments.add(number),
                        };
                        added.map_err(sqlx::Error::Encode)?;
                    }
                    connection.fetch_many(sqlx::query_with::<Self, _>(text, arguments))
                };

                // `fetch_all` would wrap this stream in two others.
                let mut rows = Vec::new();
                while let Some(result) = results.try_next().await? {
                    rows.extend(result.right());
                }
                rows.iter().map(|row| (0..row.len()).map(|index| row.try_get_unchecked(index)).collect()).collect()
            }
        }
    };
}

backend!("postgres", Postgres, jsonb::Text);
backend!("sqlite", Sqlite, std::convert::identity);

/// The JSON type of `sqlx` would write the value anew, without the decimal points of its floats.
#[cfg(feature = "postgres")]
mod jsonb {
    use sqlx::encode::IsNull;
    use sqlx::error::BoxDynError;
    use sqlx::postgres::{PgArgumentBuffer, PgTypeInfo, types::Oid};

    const OID: Oid = Oid(3802);
    /// The binary format is this byte and the text.
    const VERSION: u8 = 1;

    pub(super) struct Text(pub(super) String);

    impl sqlx::Type<sqlx::Postgres> for Text {
        fn type_info() -> PgTypeInfo {
            PgTypeInfo::with_oid(OID)
        }
    }

    impl sqlx::Encode<'_, sqlx::Postgres> for Text {
        fn encode_by_ref(&self, buffer: &mut PgArgumentBuffer) -> Result<IsNull, BoxDynError> {
            buffer.push(VERSION);
            buffer.extend_from_slice(self.0.as_bytes());
            Ok(IsNull::No)
        }
    }
}
