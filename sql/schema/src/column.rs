//! The SQL for one column: its type, its constants, and the values that it may hold. Only this module knows what a
//! mapping changes about them.

use crate::dialect::{Dialect, name, text};
use selvedge_spec::ir::SqlType;
use selvedge_spec::storage::{StoredColumn, StoredType};
use serde_json::Value;

/// `SQLite` stores a `numeric` in floating point, which keeps so many digits.
const FLOAT_DIGITS: u32 = 15;

/// The value that a column stores for a state or a variant, as text.
pub(crate) fn spelled<'a>(column: &'a StoredColumn, declared: &'a str) -> &'a str {
    column.spellings.iter().find(|it| it.declared == declared).map_or(declared, |it| &it.stored)
}

/// Returns true if two columns store equal values in the same way, so that SQL can compare them as they are.
pub(crate) fn are_alike(a: &StoredColumn, b: &StoredColumn) -> bool {
    (a.ty, &a.sql_type, &a.spellings) == (b.ty, &b.sql_type, &b.spellings)
}

fn has_numbers(column: &StoredColumn) -> bool {
    matches!(column.sql_type, Some(SqlType::Integer(_)))
}

impl Dialect {
    /// The type with which the column is created.
    pub(crate) fn declared_type(self, column: &StoredColumn) -> String {
        match (self, &column.sql_type) {
            // States have no order, so they need no collation.
            (_, None) if column.wire == "state" => "text".to_owned(),
            (_, None | Some(SqlType::Text)) => self.column_type(column.ty).to_owned(),
            (Self::Sqlite, Some(_)) => self.catalog_type(column),
            (Self::Postgres, Some(SqlType::Enum(enum_name))) => name(enum_name),
            (Self::Postgres, Some(ty)) => ty.to_string(),
        }
    }

    /// The type as `PostgreSQL` lists it, without quotes and without the default precision; for `SQLite`, the affinity.
    pub(crate) fn catalog_type(self, column: &StoredColumn) -> String {
        let precision = |digits: u32| if digits == 6 { String::new() } else { format!("({digits})") };
        match (self, &column.sql_type, column.ty) {
            (Self::Sqlite, ..) if has_numbers(column) => "integer".to_owned(),
            (Self::Sqlite, Some(SqlType::Numeric(..)), _) => "real".to_owned(),
            (Self::Sqlite, _, ty) => self.column_type(ty).to_owned(),
            (_, None, StoredType::Text) => "text".to_owned(),
            (_, None, StoredType::Timestamp) => "timestamp with time zone".to_owned(),
            (_, None, ty) => self.column_type(ty).to_owned(),
            (_, Some(SqlType::Enum(name)), _) => name.clone(),
            (_, Some(SqlType::Timestamp(digits)), _) => format!("timestamp{} without time zone", precision(*digits)),
            (_, Some(SqlType::Timestamptz(digits)), _) => format!("timestamp{} with time zone", precision(*digits)),
            (_, Some(SqlType::Numeric(precision, scale)), _) => format!("numeric({precision},{scale})"),
            (_, Some(ty), _) => ty.to_string().replace("varchar", "character varying"),
        }
    }

    /// Converts the value `stored` of a column to that of a column without a mapping. States have their declared names.
    pub(crate) fn decoded(self, column: &StoredColumn, stored: &str) -> String {
        if column.spellings.iter().any(|it| it.stored != it.declared) {
            let case = |declared: &String| format!(" WHEN {} THEN {}", choice(column, declared), text(declared));
            let cases: String = column.spellings.iter().map(|it| case(&it.declared)).collect();
            return format!("CASE {}{cases} END", self.comparable(column, stored));
        }
        match (self, &column.sql_type) {
            (Self::Postgres, Some(SqlType::Uuid | SqlType::Enum(_))) => format!("CAST({stored} AS text)"),
            (Self::Postgres, Some(SqlType::Timestamp(_))) => format!("({stored} AT TIME ZONE 'UTC')"),
            (Self::Sqlite, Some(SqlType::Timestamp(_) | SqlType::Timestamptz(_))) => format!(
                "(replace(substr({stored}, 1, 19), ' ', 'T') || '.' || substr(substr({stored}, 21) || '000000000', 1, 9) || 'Z')"
            ),
            // The casts would fail for the illegal values that these conditions leave out.
            (Self::Postgres, Some(SqlType::Numeric(_, scale))) => {
                format!("CASE WHEN {stored} != 'NaN' THEN CAST({stored} * 1e{scale} AS bigint) END")
            }
            (Self::Postgres, Some(SqlType::Date)) => {
                format!("CASE WHEN {stored} <= '9999-12-30' THEN CAST({stored} AS timestamp) AT TIME ZONE 'UTC' END")
            }
            (Self::Sqlite, Some(SqlType::Numeric(_, scale))) => format!("CAST(round({stored} * 1e{scale}) AS integer)"),
            (Self::Sqlite, Some(SqlType::Date)) => format!("({stored} || 'T00:00:00.000000000Z')"),
            _ => stored.to_owned(),
        }
    }

    /// `PostgreSQL` refuses to compare an enum with a text that is none of its labels.
    fn comparable(self, column: &StoredColumn, stored: &str) -> String {
        match (self, &column.sql_type) {
            (Self::Postgres, Some(SqlType::Enum(_))) => format!("CAST({stored} AS text)"),
            _ => stored.to_owned(),
        }
    }

    /// The condition that a column has one of these states or variants.
    pub(crate) fn is_one_of(self, column: &StoredColumn, stored: &str, names: &[impl AsRef<str>]) -> String {
        if names.is_empty() {
            return "0 = 1".to_owned();
        }
        let choices: Vec<String> = names.iter().map(|declared| choice(column, declared.as_ref())).collect();
        format!("{} IN ({})", self.comparable(column, stored), choices.join(", "))
    }

    /// The constant that a column stores for a value. A state has its declared name.
    pub(crate) fn stored_constant(self, column: &StoredColumn, value: &Value) -> String {
        match (self, &column.sql_type, value.as_str()) {
            (.., Some(declared)) if !column.spellings.is_empty() => choice(column, declared),
            (Self::Sqlite, Some(SqlType::Timestamp(_) | SqlType::Timestamptz(_)), Some(instant)) => {
                let instant = instant.trim_end_matches('Z').replace('T', " ");
                text(&instant.split_once('.').map_or(instant.clone(), |(time, digits)| format!("{time}.{digits:0<6}")))
            }
            (_, Some(SqlType::Date), Some(instant)) => text(instant.split('T').next().unwrap_or_default()),
            (_, Some(SqlType::Numeric(_, scale)), _) if value.is_number() => format!("{value}e-{scale}"),
            _ => self.constant(column.ty, value),
        }
    }

    /// The condition that a present value has the form of its column's type, unless the database guarantees that.
    /// `is_strict` is true for a table that `SQLite` keeps from storing values of other types.
    pub(crate) fn column_form(self, column: &StoredColumn, stored: &str, is_strict: bool) -> Option<String> {
        if let Some(SqlType::Numeric(precision, scale)) = column.sql_type {
            let limit = format!("1e{}", i64::from(precision.min(FLOAT_DIGITS)) - i64::from(scale));
            let on_sqlite = format!(
                "typeof({stored}) IN ('integer', 'real') AND {stored} > -{limit} AND {stored} < {limit} \
                 AND {stored} = round({stored}, {scale})"
            );
            return Some(self.choose(format!("{stored} != 'NaN'"), on_sqlite));
        }

        if self == Self::Postgres {
            let is_instant = column.ty == StoredType::Timestamp;
            return is_instant.then(|| format!("{stored} BETWEEN '0001-01-01Z' AND '9999-12-30 22:00:00.999999Z'"));
        }

        let digits = |count| "[0-9]".repeat(count);
        let seconds = |between| format!("strftime('%Y-%m-%d{between}%H:%M:%S', julianday(substr({stored}, 1, 19)))");
        let form = match (&column.sql_type, column.ty) {
            (Some(SqlType::Timestamp(_) | SqlType::Timestamptz(_)), _) => Some(format!(
                "substr({stored}, 1, 19) = {} AND (length({stored}) = 19 OR length({stored}) <= 26 \
                 AND substr({stored}, 20, 2) GLOB '.[0-9]' AND substr({stored}, 21) NOT GLOB '*[^0-9]*') \
                 AND {stored} < '9999-12-30 22:00:01'",
                seconds(' ')
            )),
            (Some(SqlType::Date), _) => {
                Some(format!("{stored} = date(julianday({stored})) AND {stored} <= '9999-12-30'"))
            }
            (Some(SqlType::Varchar(Some(length))), _) => Some(format!("length({stored}) <= {length}")),
            (Some(SqlType::Uuid), _) => {
                let groups = [8, 4, 4, 4, 12].map(|count| "?".repeat(count)).join("-");
                Some(format!(
                    "{stored} GLOB '{groups}' AND length(replace({stored}, '-', '')) = 32 \
                     AND {stored} NOT GLOB '*[^0-9a-f-]*'"
                ))
            }
            (Some(ty), _) => ty.range().map(|(low, high)| format!("{stored} BETWEEN {low} AND {high}")),
            (None, StoredType::Timestamp) => Some(format!(
                "{stored} GLOB {} || '.{}Z' AND {stored} < '9999-12-30T22:00:01'",
                seconds('T'),
                digits(9)
            )),
            (None, StoredType::Bool) => Some(format!("{stored} IN (0, 1)")),
            (None, StoredType::Json) => Some(format!("json_valid({stored})")),
            (None, StoredType::Int | StoredType::Text) => None,
        };

        let class = (!is_strict).then(|| format!("typeof({stored}) = '{}'", self.catalog_type(column)));
        class.into_iter().chain(form).reduce(|class, form| format!("{class} AND {form}"))
    }
}

/// The constant for a state or a variant.
fn choice(column: &StoredColumn, declared: &str) -> String {
    let stored = spelled(column, declared);
    if has_numbers(column) { stored.to_owned() } else { text(stored) }
}
