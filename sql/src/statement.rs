//! SQL text with its parameters.

use crate::backend::Parameter;
use crate::backend::driver::Dialect;
use crate::{Error, cell, mapping};
use selvedge::storage::{Column, ColumnType, SqlType};
use serde_json::Value;

/// The greatest number of reads or writes in one statement. It limits the number of distinct prepared statements.
pub(crate) const MAX_PARTS: usize = 16;

pub(crate) struct Statement {
    pub(crate) dialect: Dialect,
    pub(crate) text: String,
    pub(crate) parameters: Vec<Parameter>,
}

impl Statement {
    pub(crate) fn new(dialect: Dialect) -> Self {
        Self { dialect, text: String::with_capacity(1024), parameters: Vec::with_capacity(16) }
    }

    /// Appends SQL.
    pub(crate) fn push(&mut self, sql: &str) -> &mut Self {
        self.text.push_str(sql);
        self
    }

    /// Appends the name of a table or a column. Such names contain no quotes.
    pub(crate) fn name(&mut self, name: &str) -> &mut Self {
        self.push("\"").push(name).push("\"")
    }

    pub(crate) fn number(&mut self, number: usize) -> &mut Self {
        self.push(itoa::Buffer::new().format(number))
    }

    /// Appends a text of the declaration, such as the name of an entity. A parameter would be sent and decoded for each
    /// execution, so only a text that might need escaping becomes one.
    pub(crate) fn constant(&mut self, text: &str) -> &mut Self {
        if text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_')) {
            self.push("'").push(text).push("'")
        } else {
            self.bind(text)
        }
    }

    /// Appends a condition that always has this value.
    pub(crate) fn truth(&mut self, holds: bool) -> &mut Self {
        self.push(if holds { "1 = 1" } else { "0 = 1" })
    }

    /// Appends a text parameter.
    pub(crate) fn bind(&mut self, text: impl Into<String>) -> &mut Self {
        self.parameter(Parameter::Text(Some(text.into())))
    }

    /// Appends a parameter with the type of a column.
    pub(crate) fn value(&mut self, column: &Column, value: Option<&Value>) -> Result<&mut Self, Error> {
        if let (ColumnType::Int, None, Some(number)) =
            (column.ty, mapping::sql_type(column), value.and_then(Value::as_i64))
        {
            return Ok(self.integer(number));
        }
        let text = value.map(|value| cell::encode(self.dialect, column, value)).transpose()?;
        Ok(self.cell(column, text))
    }

    /// Appends an integer parameter.
    pub(crate) fn integer(&mut self, number: i64) -> &mut Self {
        self.parameter(Parameter::Integer(Some(number)))
    }

    /// Appends a parameter with the type of a column, from the text that the column stores.
    pub(crate) fn cell(&mut self, column: &Column, text: Option<String>) -> &mut Self {
        self.parameter(match column.ty {
            _ if matches!(mapping::sql_type(column), Some(SqlType::Numeric(..))) => Parameter::Text(text),

            ColumnType::Int => Parameter::Integer(text.and_then(|text| text.parse().ok())),
            _ => Parameter::Text(text),
        });
        // SQLite converts the text by the affinity of the column.
        match (self.dialect, mapping::sql_type(column), column.ty) {
            (Dialect::Sqlite, ..)
            | (_, None, ColumnType::Int)
            | (_, None | Some(SqlType::Text | SqlType::Varchar(_)), ColumnType::Text) => self,
            (_, Some(SqlType::Enum(name)), _) => self.push("::").name(name),
            _ => self.push("::").push(&mapping::type_name(Dialect::Postgres, column)),
        }
    }

    /// Appends the condition that the row `r` has a value. No row has one that is too wide for its column.
    pub(crate) fn equals(&mut self, column: &Column, value: &Value) -> Result<&mut Self, Error> {
        let dialect = self.dialect;
        for (index, (column, value)) in mapping::split(column, Some(value)).enumerate() {
            self.push(if index == 0 { "" } else { " AND " });
            if column.ty == ColumnType::Int && value.is_some_and(|value| value.is_number() && !value.is_i64()) {
                self.truth(false);
            } else if let (Some(_), Some(value)) = (mapping::sql_type(column), value)
                && mapping::narrow(dialect, column, cell::encode_plain(dialect, column, value)?).is_err()
            {
                self.truth(false);
            } else if mapping::has_spaced_instants(dialect, column) {
                // Other programs write the same instant with other numbers of zeros.
                self.push("substr(r.").name(column.name).push(", 1, 19) || rtrim(substr(r.").name(column.name);
                self.push(", 20), '0.') = (SELECT substr(t, 1, 19) || rtrim(substr(t, 20), '0.') FROM (SELECT ");
                self.value(column, value)?.push(" AS t))");
            } else {
                self.push("r.").name(column.name).push(" = ").value(column, value)?;
            }
        }
        Ok(self)
    }

    fn parameter(&mut self, parameter: Parameter) -> &mut Self {
        self.parameters.push(parameter);
        let number = self.parameters.len();
        self.push("$").number(number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_constant_that_might_need_escaping_is_a_parameter() {
        for (text, expected) in [("shop.Item_2", "'shop.Item_2'"), ("it's", "$1"), ("a\\", "$1"), ("$2::jsonb", "$1")] {
            assert_eq!(Statement::new(Dialect::Postgres).constant(text).text, expected);
        }
    }
}
