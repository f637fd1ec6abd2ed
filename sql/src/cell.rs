//! Converts between values of the wire format and the text of typed columns.

use crate::backend::driver::Dialect;
use crate::filter::key_column;
use crate::{Error, mapping};
use selvedge::Timestamp;
use selvedge::storage::{Column, ColumnType, Mapping, Table};
use serde_core::Serialize;
use serde_json::{Map, Value};
use std::io;
use std::time::{SystemTime, UNIX_EPOCH};

/// The number of nested arrays and objects that `serde_json` parses.
const MAX_LEVELS: usize = 127;
/// With some of its features, `serde_json` parses an object whose key starts so as a raw value or a number.
const RESERVED_KEYS: &str = "$serde_json::private::";

/// The current time in whole microseconds, which both databases store exactly.
///
/// # Panics
/// If the clock of the system is outside the years 1970 to 9999.
#[must_use]
pub fn now() -> Timestamp {
    let time = SystemTime::now().duration_since(UNIX_EPOCH).expect("the clock is after 1970");
    Timestamp::from_unix(time.as_secs().cast_signed(), time.subsec_micros() * 1000).expect("the clock is before 10000")
}

/// The same text as that of `to_string`, which passes each token through a formatter, and grows its buffer step by step.
pub(crate) fn json_text(value: &Value) -> String {
    serde_json::to_string(value).expect("a vector accepts any JSON")
}

/// JSON text that is equal for equal values.
pub(crate) fn canonical(value: &Value) -> String {
    if !value.is_object() && !value.is_array() {
        return json_text(value);
    }
    let mut sorted = value.clone();
    sorted.sort_all_objects();
    json_text(&sorted)
}

/// Refuses a value whose JSON text could be written but not parsed to the same value.
pub(crate) fn check_readable(column: &'static str, value: &Value) -> Result<(), Error> {
    fn problem(value: &Value, levels: usize) -> Option<&'static str> {
        match value {
            Value::Array(_) | Value::Object(_) if levels == 0 => {
                Some("JSON with more than 127 levels could not be read back: nest the value less deeply")
            }
            Value::Object(fields) if fields.keys().any(|name| name.starts_with(RESERVED_KEYS)) => {
                Some("a key that starts with `$serde_json::private::` could not be read back: rename it")
            }
            Value::Array(items) => items.iter().find_map(|item| problem(item, levels - 1)),
            Value::Object(fields) => fields.values().find_map(|field| problem(field, levels - 1)),
            _ => None,
        }
    }
    problem(value, MAX_LEVELS).map_or(Ok(()), |problem| Err(Error::Value { column, problem }))
}

/// Refuses a row or a message that its decoder would refuse. Rust code can make only one such value: `Json(Null)` in an
/// optional field. So the decoder runs only if there is a `null`.
pub(crate) fn check_nulls<T>(
    column: &'static str,
    value: &Value,
    decode: impl FnOnce(&Value) -> Result<T, selvedge::wire::WireError>,
) -> Result<(), Error> {
    fn has_null(value: &Value) -> bool {
        match value {
            Value::Array(items) => items.iter().any(has_null),
            Value::Object(fields) => fields.values().any(has_null),
            other => other.is_null(),
        }
    }
    if has_null(value) && decode(value).is_err() {
        return Err(Error::Value { column, problem: "`null` in an optional field could not be read back: use `None`" });
    }
    Ok(())
}

/// Writes every float with a decimal point. `jsonb` keeps that, whereas it turns `1e17` into an integer.
struct DecimalPoints;

impl serde_json::ser::Formatter for DecimalPoints {
    fn write_f64<W: ?Sized + io::Write>(&mut self, writer: &mut W, number: f64) -> io::Result<()> {
        write!(writer, "{number}{}", if number.fract() == 0.0 { ".0" } else { "" })
    }
}

fn jsonb_text(value: &Value) -> String {
    let mut serializer = serde_json::Serializer::with_formatter(Vec::with_capacity(128), DecimalPoints);
    value.serialize(&mut serializer).expect("a vector accepts any JSON");
    String::from_utf8(serializer.into_inner()).expect("JSON is UTF-8")
}

/// The text of a parameter. Refuses a value that would not read back equal.
pub(crate) fn encode(dialect: Dialect, column: &Column, value: &Value) -> Result<String, Error> {
    let text = encode_plain(dialect, column, value)?;
    mapping::narrow(dialect, column, text).map_err(|problem| Error::Value { column: column.name, problem })
}

/// The text for a column without a mapping.
pub(crate) fn encode_plain(dialect: Dialect, column: &Column, value: &Value) -> Result<String, Error> {
    let refuse = |problem| Err(Error::Value { column: column.name, problem });
    let is_postgres = dialect == Dialect::Postgres;
    check_readable(column.name, value)?;
    match (column.ty, value) {
        _ if is_postgres && contains_nul(value) => refuse("PostgreSQL stores no U+0000: remove this character"),
        (ColumnType::Bool, Value::Bool(value)) => Ok(u8::from(*value).to_string()),
        (ColumnType::Text, Value::String(text)) => Ok(text.clone()),
        (ColumnType::Timestamp, Value::String(text)) => {
            let text = text.trim_end_matches('Z');
            let (seconds, fraction) = text.split_once('.').unwrap_or((text, ""));
            if is_postgres && (fraction.trim_end_matches('0').len() > 6 || seconds.starts_with("0000")) {
                return refuse("PostgreSQL stores whole microseconds from the year 1: round the timestamp");
            }
            // With a fixed width, the order of the texts is that of the instants.
            Ok(format!("{seconds}.{fraction:0<9}Z"))
        }
        (ColumnType::Json, _) if is_postgres => Ok(jsonb_text(value)),
        (ColumnType::Json, _) => Ok(canonical(value)),
        (ColumnType::Int, Value::Number(number)) if number.is_i64() => Ok(number.to_string()),
        (ColumnType::Int, Value::Number(_)) => refuse("a database stores no integer beyond `i64::MAX`"),
        _ => refuse("the column has another type"),
    }
}

fn contains_nul(value: &Value) -> bool {
    match value {
        Value::String(text) => text.contains('\0'),
        Value::Array(items) => items.iter().any(contains_nul),
        Value::Object(fields) => fields.iter().any(|(name, value)| name.contains('\0') || contains_nul(value)),
        _ => false,
    }
}

/// Converts the cells of a row to its wire format, and passes that to `load`. Errors name the row.
pub(crate) fn load_row<T>(
    table: &Table,
    mut cells: impl Iterator<Item = Option<String>>,
    load: impl FnOnce(Value) -> Result<T, selvedge::wire::WireError>,
) -> Result<T, Error> {
    let parts = mapping::leaves(key_column(table)).len();
    let key: Vec<_> = cells.by_ref().take(parts).collect();
    let illegal = |problem| {
        let key = key.iter().flatten().map(String::as_str).collect::<Vec<_>>().join(", ");
        Error::Row { table: table.name, key, problem }
    };
    let row = decode_object(table.columns, &mut key.iter().cloned().chain(cells)).map_err(illegal)?;
    load(row.into()).map_err(|error| illegal(error.to_string()))
}

/// Converts the next cells to a row, or to a record that has a column for each field.
fn decode_object(
    columns: &[Column],
    cells: &mut impl Iterator<Item = Option<String>>,
) -> Result<Map<String, Value>, String> {
    let mut object = Map::new();
    for column in columns {
        let name = column.name;
        let value = if let Mapping::Parts(parts) = column.mapping {
            Some(decode_object(parts, cells)?).filter(|record| !record.is_empty()).map(Value::from)
        } else if let Some(text) = cells.next().flatten() {
            let unknown = |text| format!("the column `{name}` contains `{text}`, which the mapping does not spell");
            let text = mapping::widen(column, text).map_err(unknown)?;
            Some(decode(column.ty, text).ok_or_else(|| format!("the column `{name}` contains no {:?}", column.ty))?)
        } else {
            None
        };
        object.extend(value.map(|value| (column.wire.to_owned(), value)));
    }
    Ok(object)
}

fn decode(ty: ColumnType, text: String) -> Option<Value> {
    match (ty, text.as_str()) {
        (ColumnType::Bool, "1" | "true") => Some(true.into()),
        (ColumnType::Bool, "0" | "false") => Some(false.into()),
        (ColumnType::Bool, _) => None,
        (ColumnType::Int, _) => text.parse::<i64>().ok().map(Value::from),
        (ColumnType::Text, _) => Some(text.into()),
        (ColumnType::Timestamp, _) => text.parse::<Timestamp>().ok().map(|instant| instant.to_string().into()),
        (ColumnType::Json, _) => serde_json::from_str(&text).ok(),
    }
}
