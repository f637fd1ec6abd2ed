//! Applies the storage mapping of a column: its parts, its stored spellings, and the limits of a narrow SQL type.

use crate::backend::driver::Dialect;
use selvedge::storage::{Column, ColumnType, Mapping, SqlType, Table};
use serde_json::Value;
use std::borrow::Cow;

/// `SQLite` stores a `numeric` in floating point, which keeps so many digits.
const FLOAT_DIGITS: u32 = 15;

/// The columns that the database has for a key, a state or a field.
pub(crate) fn leaves(column: &Column) -> &[Column] {
    if let Mapping::Parts(parts) = column.mapping { parts } else { std::slice::from_ref(column) }
}

/// The columns that the database has for a row.
pub(crate) fn all_leaves(table: &Table) -> impl Iterator<Item = &'static Column> + use<> {
    table.columns.iter().flat_map(leaves)
}

/// Each column that stores a part of a value, with that part.
pub(crate) fn split<'a>(
    column: &'a Column,
    value: Option<&'a Value>,
) -> impl Iterator<Item = (&'a Column, Option<&'a Value>)> {
    let has_parts = matches!(column.mapping, Mapping::Parts(_));
    leaves(column)
        .iter()
        .map(move |leaf| (leaf, if has_parts { value.and_then(|it| it.get(leaf.wire)) } else { value }))
}

pub(crate) fn sql_type(column: &Column) -> Option<SqlType> {
    if let Mapping::Typed(ty, _) = column.mapping { Some(ty) } else { None }
}

/// The wire name and the stored spelling of each state or variant. None are listed for a column without a mapping.
pub(crate) fn spellings(column: &Column) -> &'static [(&'static str, &'static str)] {
    if let Mapping::Typed(_, spellings) = column.mapping { spellings } else { &[] }
}

/// The text that a column stores for a state or a variant.
pub(crate) fn spelled<'a>(column: &Column, wire: &'a str) -> &'a str {
    spellings(column).iter().find(|(name, _)| *name == wire).map_or(wire, |(_, stored)| stored)
}

/// The type of a column as `PostgreSQL` lists it, without quotes and without the default precision; for `SQLite`, its
/// affinity.
pub(crate) fn type_name(dialect: Dialect, column: &Column) -> Cow<'static, str> {
    let instant = |digits, zone| match digits {
        6 => format!("timestamp {zone} time zone"),
        _ => format!("timestamp({digits}) {zone} time zone"),
    };
    Cow::Borrowed(match (dialect, sql_type(column), column.ty) {
        (Dialect::Sqlite, Some(SqlType::Numeric(..)), _) => "real",
        (Dialect::Sqlite, Some(SqlType::Integer(_)), _) | (Dialect::Sqlite, _, ColumnType::Bool | ColumnType::Int) => {
            "integer"
        }
        (Dialect::Sqlite, ..) | (_, None | Some(SqlType::Text), ColumnType::Text) | (_, Some(SqlType::Text), _) => {
            "text"
        }
        (_, None, ColumnType::Bool) => "boolean",
        (_, None, ColumnType::Timestamp) => "timestamp with time zone",
        (_, None, ColumnType::Json) => "jsonb",
        (_, Some(SqlType::Integer(16)), _) => "smallint",
        (_, Some(SqlType::Integer(32)), _) => "integer",
        (_, None, ColumnType::Int) | (_, Some(SqlType::Integer(_)), _) => "bigint",
        (_, Some(SqlType::Varchar(0)), _) => "character varying",
        (_, Some(SqlType::Varchar(length)), _) => return format!("character varying({length})").into(),
        (_, Some(SqlType::Numeric(precision, scale)), _) => return format!("numeric({precision},{scale})").into(),
        (_, Some(SqlType::Date), _) => "date",
        (_, Some(SqlType::Uuid), _) => "uuid",
        (_, Some(SqlType::Enum(name)), _) => name,
        (_, Some(SqlType::Timestamp(digits)), _) => return instant(digits, "without").into(),
        (_, Some(SqlType::Timestamptz(digits)), _) => return instant(digits, "with").into(),
    })
}

/// Returns true if `SQLite` stores the instants of a column as `2026-01-31 12:00:00.250000`, as Django and Rails do.
pub(crate) fn has_spaced_instants(dialect: Dialect, column: &Column) -> bool {
    dialect == Dialect::Sqlite && matches!(sql_type(column), Some(SqlType::Timestamp(_) | SqlType::Timestamptz(_)))
}

/// Converts the text for a column without a mapping to that for this column. Fails if it would not read back equal.
pub(crate) fn narrow(dialect: Dialect, column: &Column, text: String) -> Result<String, &'static str> {
    let Mapping::Typed(ty, spellings) = column.mapping else { return Ok(text) };
    if !spellings.is_empty() {
        let found = spellings.iter().find(|(wire, _)| *wire == text);
        return found.map(|(_, stored)| (*stored).to_owned()).ok_or("it is no declared state or variant");
    }
    match ty {
        SqlType::Integer(bits) if !fits(&text, bits) => Err("the number is too wide for the SQL type of the column"),
        SqlType::Numeric(precision, scale) => {
            let most_digits = if dialect == Dialect::Sqlite { precision.min(FLOAT_DIGITS) } else { precision };
            if text.trim_start_matches('-').len() > most_digits as usize {
                return Err("the number has more digits than the `numeric` of the column keeps");
            }
            Ok(format!("{text}e-{scale}"))
        }
        SqlType::Date => {
            let day = text.strip_suffix("T00:00:00.000000000Z");
            day.map(str::to_owned).ok_or("the column takes only the instant at which a day begins in UTC")
        }
        // PostgreSQL would cut spaces at the end without an error.
        SqlType::Varchar(length @ 1..) if u32::try_from(text.chars().count()).map_or(true, |count| count > length) => {
            Err("the text has more characters than the `varchar` of the column allows")
        }
        SqlType::Uuid if !is_uuid(&text) => Err("the column takes a UUID in lower case, with hyphens"),
        SqlType::Timestamp(digits) | SqlType::Timestamptz(digits) => {
            let (seconds, fraction) = text.trim_end_matches('Z').split_once('.').unwrap_or_default();
            match fraction.trim_end_matches('0') {
                fraction if u32::try_from(fraction.len()).map_or(true, |count| count > digits) => {
                    Err("the column has fewer digits after the second: round the timestamp")
                }
                _ if dialect == Dialect::Postgres => Ok(text),
                "" => Ok(seconds.replace('T', " ")),
                fraction => Ok(format!("{}.{fraction:0<6}", seconds.replace('T', " "))),
            }
        }
        _ => Ok(text),
    }
}

/// The reverse of [`narrow`]. Fails with the text if it is no stored spelling.
pub(crate) fn widen(column: &Column, text: String) -> Result<String, String> {
    match column.mapping {
        Mapping::Typed(_, spellings @ [_, ..]) => {
            spellings.iter().find(|(_, stored)| *stored == text).map(|(wire, _)| (*wire).to_owned()).ok_or(text)
        }
        Mapping::Typed(SqlType::Timestamp(_) | SqlType::Timestamptz(_), _) if !text.ends_with('Z') => {
            Ok(text.replacen(' ', "T", 1) + "Z")
        }
        Mapping::Typed(SqlType::Date, _) => Ok(format!("{}T00:00:00Z", text.trim_end_matches('Z'))),
        Mapping::Typed(SqlType::Numeric(_, scale), _) => units(&text, scale as usize).ok_or(text),
        _ => Ok(text),
    }
}

/// A decimal number as an integer that counts units of its last digit. `None` if it has more digits after the point.
fn units(number: &str, scale: usize) -> Option<String> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if fraction.len() <= scale && !number.contains('e') {
        return Some(format!("{whole}{fraction:0<scale$}"));
    }

    // `SQLite` prints a number in floating point, which can have an exponent or further digits.
    let float: f64 = number.parse().ok()?;
    let rounded = format!("{float:.scale$}");
    (rounded.parse() == Ok(float)).then(|| rounded.replace('.', ""))
}

/// Returns true if an integer needs no more than this number of bits, with its sign.
fn fits(number: &str, bits: u32) -> bool {
    number.parse::<i64>().is_ok_and(|number| matches!(number >> (bits.clamp(1, 64) - 1), 0 | -1))
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        && text.bytes().all(|it| matches!(it, b'0'..=b'9' | b'a'..=b'f' | b'-'))
}
