//! Renders names, constants and operations as SQL.

use selvedge_spec::ir::Arithmetic;
use selvedge_spec::storage::{MOST_NAME_BYTES, StoredType};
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

/// Quotes the code of a function for `PostgreSQL`, with a tag that the code does not contain.
pub(crate) fn dollar_quoted(code: &str) -> String {
    let mut tag = "$code".to_owned();
    while code.contains(&tag) {
        tag.push('_');
    }
    format!("{tag}${code}{tag}$")
}

pub(crate) fn sqlite_path(path: &[String]) -> String {
    text(&format!("${}", path.iter().map(|key| format!(".{}", Value::from(key.as_str()))).collect::<String>()))
}

/// An expression that makes `SQLite` fail with a message. Outside triggers it has no `RAISE`, but it quotes an invalid
/// JSON path in its error.
pub(crate) fn sqlite_failure(message: &str) -> String {
    format!("json_extract('{{}}', {message})")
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

    /// The condition that two values differ, where `NULL` is a value like any other.
    pub(crate) fn differs(self, a: &str, b: &str) -> String {
        format!("{a} {} {b}", self.choose("IS DISTINCT FROM", "IS NOT"))
    }

    /// The number of characters in a text. `length` of `SQLite` stops at U+0000, so there this finds a byte that no
    /// text has after its end.
    pub(crate) fn length(self, text: &str) -> String {
        self.choose(format!("length({text})"), format!("(instr({text} || x'ff', CAST(x'ff' AS text)) - 1)"))
    }

    /// An operation on two integers.
    pub(crate) fn computed(self, operation: Arithmetic, a: &str, b: &str) -> String {
        let a = self.choose(format!("CAST({a} AS numeric)"), a.to_owned());
        // SQL rounds towards zero, and the language rounds down.
        let remainder = || format!("(({a} % {b} + {b}) % {b})");
        match operation {
            Arithmetic::Min => format!("{}({a}, {b})", self.choose("least", "min")),
            Arithmetic::Max => format!("{}({a}, {b})", self.choose("greatest", "max")),
            Arithmetic::Bits(..) => unreachable!("a condition on bits is not translated"),
            Arithmetic::Rem => remainder(),
            Arithmetic::Div => format!("(({a} - {}) / {b})", remainder()),
            Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul => format!("({a} {} {b})", operation.symbol()),
        }
    }

    /// The condition that a JSON object has only these keys.
    pub(crate) fn has_no_other_keys(self, json: &str, keys: &[String]) -> String {
        let paths: String = keys.chunks(1).map(|key| format!(", {}", sqlite_path(key))).collect();
        let rest =
            self.choose(format!("{json} - ARRAY[{}]::text[]", texts(keys)), format!("json_remove({json}{paths})"));
        format!("{rest} = '{{}}'")
    }
}
