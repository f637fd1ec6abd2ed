//! Storage mappings: the table of an entity, where it differs from the default one.

use std::fmt;

/// The length at which `PostgreSQL` cuts names.
pub const MOST_NAME_BYTES: usize = 63;

/// The `table` item of an entity. The mappings of the key and the fields are in [`Field::column`](super::Field::column).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TableMapping {
    /// The name of the table; `None` is the default.
    pub name: Option<String>,
    /// The column of the state.
    pub state: ColumnMapping,
}

/// The column of a key, a field, a state or a part of a record. The default value maps nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColumnMapping {
    /// The name of the column.
    pub name: Option<String>,
    /// The type of the column.
    pub sql_type: Option<SqlType>,
    /// The stored spelling of each state or variant, in declared order. In a column of integers these are numbers.
    pub spellings: Vec<String>,
    /// For a record that has a column for each of its fields: their mappings, in declared order.
    pub parts: Vec<ColumnMapping>,
}

/// A declared type of a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SqlType {
    /// An integer with this number of bits: `smallint`, `integer` or `bigint`.
    Integer(u32),
    /// `text`.
    Text,
    /// `varchar`, with its greatest number of characters.
    Varchar(Option<u32>),
    /// `uuid`.
    Uuid,
    /// The enum of `PostgreSQL` with this name.
    Enum(String),
    /// `timestamp`, in UTC, with this number of digits after the second.
    Timestamp(u32),
    /// `timestamptz`, with this number of digits after the second.
    Timestamptz(u32),
    /// `numeric`, with its number of digits and that of those after the point. An `Int` counts units of the last digit.
    Numeric(u32, u32),
    /// `date`, for the instant at which the day begins in UTC.
    Date,
}

impl SqlType {
    /// The smallest and the largest value of an integer type.
    #[must_use]
    pub fn range(&self) -> Option<(i64, i64)> {
        let Self::Integer(bits @ 1..=64) = self else { return None };
        Some((i64::MIN >> (64 - bits), i64::MAX >> (64 - bits)))
    }

    /// Returns true if the type stores a value exactly. The value is a text, the digits of an integer, or an instant in UTC.
    #[must_use]
    pub fn holds(&self, value: &str) -> bool {
        let is_within = |count: usize, most: u32| u32::try_from(count).is_ok_and(|count| count <= most);
        match self {
            Self::Integer(_) => {
                self.range().zip(value.parse().ok()).is_some_and(|((low, high), it)| (low..=high).contains(&it))
            }
            Self::Numeric(precision, _) => is_within(value.trim_start_matches('-').len(), *precision),
            Self::Date => value.split_once('T').is_some_and(|(_, time)| time.chars().all(|c| "0:.Z".contains(c))),
            Self::Text | Self::Varchar(None) => true,
            Self::Varchar(Some(length)) => is_within(value.chars().count(), *length),
            Self::Uuid => {
                value.split('-').map(str::len).eq([8, 4, 4, 4, 12])
                    && value.chars().all(|c| "0123456789abcdef-".contains(c))
            }
            Self::Enum(_) => value.len() <= crate::ir::MOST_NAME_BYTES,
            Self::Timestamp(digits) | Self::Timestamptz(digits) => {
                is_within(value.split(['.', 'Z']).nth(1).unwrap_or_default().trim_end_matches('0').len(), *digits)
            }
        }
    }
}

/// The type as it is declared.
impl fmt::Display for SqlType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Integer(16) => f.write_str("smallint"),
            Self::Integer(32) => f.write_str("integer"),
            Self::Integer(_) => f.write_str("bigint"),
            Self::Numeric(precision, scale) => write!(f, "numeric({precision}, {scale})"),
            Self::Date => f.write_str("date"),
            Self::Text => f.write_str("text"),
            Self::Varchar(None) => f.write_str("varchar"),
            Self::Varchar(Some(length)) => write!(f, "varchar({length})"),
            Self::Uuid => f.write_str("uuid"),
            Self::Enum(name) => write!(f, "enum {name:?}"),
            Self::Timestamp(digits) => write!(f, "timestamp({digits})"),
            Self::Timestamptz(digits) => write!(f, "timestamptz({digits})"),
        }
    }
}
