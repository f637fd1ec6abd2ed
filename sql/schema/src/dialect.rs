//! Renders names, constants and conditions as SQL.

use crate::condition::{Condition, Form, Operand, Place};
use crate::table::MOST_NAME_BYTES;
use selvedge_spec::ir::{Arithmetic, Comparison};
use selvedge_spec::storage::StoredType;
use serde_json::Value;

/// A dialect of SQL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// `PostgreSQL`.
    Postgres,
    /// `SQLite`.
    Sqlite,
}

/// Quotes a name. A name that is too long ends in a checksum, so that it stays distinct.
pub(crate) fn name(name: &str) -> String {
    if name.len() <= MOST_NAME_BYTES {
        return format!("\"{}\"", name.replace('"', "\"\""));
    }
    let sum = name.bytes().fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    self::name(&format!("{}_{sum:08x}", &name[..name.floor_char_boundary(MOST_NAME_BYTES - 9)]))
}

pub(crate) fn text(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

pub(crate) fn texts(all: &[impl AsRef<str>]) -> String {
    all.iter().map(|it| text(it.as_ref())).collect::<Vec<_>>().join(", ")
}

fn sqlite_path(path: &[String]) -> String {
    text(&format!("${}", path.iter().map(|key| format!(".{}", Value::from(key.as_str()))).collect::<String>()))
}

impl Dialect {
    pub(crate) fn choose<T>(self, postgres: T, sqlite: T) -> T {
        if self == Self::Postgres { postgres } else { sqlite }
    }

    pub(crate) fn column_type(self, ty: StoredType) -> &'static str {
        match ty {
            StoredType::Bool => self.choose("boolean", "integer"),
            StoredType::Int => self.choose("bigint", "integer"),
            StoredType::Text => self.choose("text COLLATE \"C\"", "text"),
            StoredType::Timestamp => self.choose("timestamptz", "text"),
            StoredType::Json => self.choose("jsonb", "text"),
        }
    }

    pub(crate) fn constant(self, ty: StoredType, value: &Value) -> String {
        match (ty, value) {
            (StoredType::Json, _) => {
                let mut sorted = value.clone();
                sorted.sort_all_objects();
                text(&sorted.to_string())
            }
            (StoredType::Timestamp, Value::String(instant)) => {
                let mut parts = instant.split(['.', 'Z']);
                format!("'{}.{:0<9}Z'", parts.next().unwrap_or_default(), parts.next().unwrap_or_default())
            }
            (_, Value::String(value)) => text(value),
            (_, Value::Bool(value)) if self == Self::Sqlite => u8::from(*value).to_string(),
            _ => value.to_string(),
        }
    }

    /// Renders a condition; `None` if the types of the columns imply it.
    pub(crate) fn condition(self, condition: &Condition) -> Option<String> {
        let nested = |part| {
            let sql = self.condition(part)?;
            Some(if matches!(part, Condition::All(_) | Condition::Any(_)) { format!("({sql})") } else { sql })
        };
        Some(match condition {
            Condition::All(parts) => parts.iter().filter_map(nested).reduce(|a, b| format!("{a} AND {b}"))?,
            Condition::Any(parts) if parts.is_empty() => "0 = 1".to_owned(),
            Condition::Any(parts) => parts.iter().map(nested).collect::<Option<Vec<_>>>()?.join(" OR "),
            Condition::Not(inner) if let Condition::Present(place) = &**inner => {
                format!("{} IS NULL", self.json(place))
            }
            Condition::Not(inner) => format!("NOT {}", nested(inner)?),
            Condition::Present(place) => format!("{} IS NOT NULL", self.json(place)),
            Condition::Compare(comparison, a, b) => {
                let symbol = if *comparison == Comparison::Eq { "=" } else { comparison.symbol() };
                format!("{} {symbol} {}", self.operand(a), self.operand(b))
            }
            Condition::OneOf(_, names) if names.is_empty() => "0 = 1".to_owned(),
            Condition::OneOf(place, names) => format!("{} IN ({})", self.value(place), texts(names)),
            Condition::HasForm(place, form) => self.form(place, form)?,
        })
    }

    /// A column, or a part of it as JSON.
    pub(crate) fn json(self, place: &Place) -> String {
        let column = name(&place.column);
        match self {
            _ if place.path.is_empty() => column,
            Self::Postgres => format!("({column} #> ARRAY[{}])", texts(&place.path)),
            Self::Sqlite => format!("({column} -> {})", sqlite_path(&place.path)),
        }
    }

    /// A column, or a part of it as a value of SQL.
    pub(crate) fn value(self, place: &Place) -> String {
        let column = name(&place.column);
        match (self, place.ty) {
            _ if place.path.is_empty() => column,
            (Self::Postgres, StoredType::Bool | StoredType::Int) => {
                format!("({column} #>> ARRAY[{}])::{}", texts(&place.path), self.column_type(place.ty))
            }
            (Self::Postgres, _) => format!("({column} #>> ARRAY[{}])", texts(&place.path)),
            (Self::Sqlite, _) => format!("({column} ->> {})", sqlite_path(&place.path)),
        }
    }

    fn operand(self, operand: &Operand) -> String {
        match operand {
            Operand::Place(place) => self.value(place),
            Operand::Constant(ty, value) => self.constant(*ty, value),
            Operand::Computed(operation, a, b) => self.arithmetic(*operation, self.operand(a), &self.operand(b)),
        }
    }

    pub(crate) fn arithmetic(self, operation: Arithmetic, a: String, b: &str) -> String {
        let a = self.choose(format!("CAST({a} AS numeric)"), a);
        // SQL rounds towards zero, and the language rounds down.
        let remainder = || format!("(({a} % {b} + {b}) % {b})");
        match operation {
            Arithmetic::Min => format!("{}({a}, {b})", self.choose("least", "min")),
            Arithmetic::Max => format!("{}({a}, {b})", self.choose("greatest", "max")),
            Arithmetic::Rem => remainder(),
            Arithmetic::Div => format!("(({a} - {}) / {b})", remainder()),
            _ => format!("({a} {} {b})", operation.symbol()),
        }
    }

    fn form(self, place: &Place, form: &Form) -> Option<String> {
        let json = self.json(place);
        let is = |kinds: &str| format!("{}({json}) IN ({kinds})", self.choose("jsonb_typeof", "json_type"));
        match (form, place.ty) {
            (Form::List, _) => Some(is("'array'")),
            (Form::Record(keys), _) => {
                let paths: String = keys.chunks(1).map(|key| format!(", {}", sqlite_path(key))).collect();
                let rest = self
                    .choose(format!("{json} - ARRAY[{}]::text[]", texts(keys)), format!("json_remove({json}{paths})"));
                Some(format!("{rest} = '{{}}'"))
            }
            (_, ty) if place.path.is_empty() => self.column_form(&json, ty),
            (_, StoredType::Bool) => Some(is(self.choose("'boolean'", "'true', 'false'"))),
            (_, StoredType::Int) => {
                Some(self.choose(format!("{json}::text = {}::text", self.value(place)), is("'integer'")))
            }
            (_, StoredType::Text | StoredType::Timestamp) => Some(is(self.choose("'string'", "'text'"))),
            (_, StoredType::Json) => None,
        }
    }

    fn column_form(self, column: &str, ty: StoredType) -> Option<String> {
        Some(match (self, ty) {
            (Self::Postgres, StoredType::Timestamp) => format!("{column} BETWEEN '0001-01-01Z' AND '9999-12-31Z'"),
            (Self::Sqlite, StoredType::Timestamp) => format!(
                "{column} GLOB strftime('%Y-%m-%dT%H:%M:%S', julianday(substr({column}, 1, 19))) || '.{}Z'",
                "[0-9]".repeat(9)
            ),
            (Self::Sqlite, StoredType::Bool) => format!("{column} IN (0, 1)"),
            (Self::Sqlite, StoredType::Json) => format!("json_valid({column})"),
            _ => return None,
        })
    }
}
