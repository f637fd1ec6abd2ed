//! Storage mappings.

use super::cursor::Cursor;
use super::{Parsed, literal, unknown_word};
use crate::ast::{ColumnDecl, ColumnTypeDecl, SpellingDecl, TableDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SqlType};
use proc_macro2::Delimiter;
use std::ops::RangeInclusive;

const TYPES: [&str; 12] = [
    "smallint",
    "integer",
    "bigint",
    "numeric",
    "text",
    "varchar",
    "uuid",
    "enum",
    "date",
    "timestamp",
    "timestamptz",
    "columns",
];
/// The limits of `PostgreSQL`.
const MAX_CHARACTERS: u32 = 10_485_760;
const MAX_DIGITS: u32 = 6;
/// An `Int` has room for every number with so many digits.
const MAX_PRECISION: u32 = 18;

/// `table Order as "orders" { column; ... }`
pub(super) fn table(cursor: &mut Cursor<'_>) -> Parsed<TableDecl> {
    let entity = cursor.name("an entity")?;
    let name = alias(cursor, "the name of the table in quotes")?;
    let body = cursor.group(Delimiter::Brace, "`as`, or `{` and the columns")?;
    let parser = cursor.parser();
    Ok(TableDecl { entity, name, columns: parser.parse_each(Cursor::inside(parser, &body).split(';'), column) })
}

/// `email as "guest_email": varchar(255)`, `id.tenant as "tenant_id"`, `state { Open = 0, Shut = 1 }`
fn column(cursor: &mut Cursor<'_>) -> Parsed<ColumnDecl> {
    let parser = cursor.parser();
    let before = parser.problems();
    let field = cursor.name("a field or `state`")?;
    let part = cursor.take_punct(".").map(|_| cursor.name("a field of the record")).transpose()?;
    let name = alias(cursor, "the name of the column in quotes")?;
    let ty = match cursor.take_punct(":") {
        Some(_) => Some((cursor.location(), sql_type(cursor)?)),
        None => None,
    };
    let body = cursor.take_group(Delimiter::Brace);
    let spellings = body.map(|body| parser.parse_each(Cursor::inside(parser, &body).split(','), spelling));
    Ok(ColumnDecl { field, part, name, ty, spellings, whole: parser.problems() == before })
}

/// `integer`, `varchar(20)`, `enum "status"`, `columns`
fn sql_type(cursor: &mut Cursor<'_>) -> Parsed<ColumnTypeDecl> {
    let word = cursor.any_name("a SQL type, such as `integer`")?;
    Ok(ColumnTypeDecl::Sql(match word.as_str() {
        "smallint" => SqlType::Integer(16),
        "integer" => SqlType::Integer(32),
        "bigint" => SqlType::Integer(64),
        "numeric" => numeric(cursor)?,
        "text" => SqlType::Text,
        "varchar" => SqlType::Varchar(size(cursor, 1..=MAX_CHARACTERS)?),
        "uuid" => SqlType::Uuid,
        "enum" => SqlType::Enum(plain_text(cursor, "the name of the enum in quotes")?.text),
        "date" => SqlType::Date,
        "timestamp" => SqlType::Timestamp(size(cursor, 0..=MAX_DIGITS)?.unwrap_or(MAX_DIGITS)),
        "timestamptz" => SqlType::Timestamptz(size(cursor, 0..=MAX_DIGITS)?.unwrap_or(MAX_DIGITS)),
        "columns" => return Ok(ColumnTypeDecl::Columns),
        other => {
            let message = format!("a mapping has no SQL type `{other}`");
            return Err(unknown_word(other, word.at, message, "types", &TYPES).into());
        }
    }))
}

/// `(20)`, if it is next.
fn size(cursor: &mut Cursor<'_>, allowed: RangeInclusive<u32>) -> Parsed<Option<u32>> {
    let Some(group) = cursor.take_group(Delimiter::Parenthesis) else { return Ok(None) };
    let mut inside = Cursor::inside(cursor.parser(), &group);
    let size = number_in(&mut inside, allowed)?;
    inside.end("`)`")?;
    Ok(Some(size))
}

/// `(10, 2)` or `(10)`
fn numeric(cursor: &mut Cursor<'_>) -> Parsed<SqlType> {
    let group = cursor.group(Delimiter::Parenthesis, "the numbers of digits, as in `numeric(10, 2)`")?;
    let mut inside = Cursor::inside(cursor.parser(), &group);
    let precision = number_in(&mut inside, 1..=MAX_PRECISION)?;
    let scale = if inside.take_punct(",").is_some() { number_in(&mut inside, 0..=precision)? } else { 0 };
    inside.end("`)`")?;
    Ok(SqlType::Numeric(precision, scale))
}

fn number_in(cursor: &mut Cursor<'_>, allowed: RangeInclusive<u32>) -> Parsed<u32> {
    let (at, number) = literal::integer(cursor)?.ok_or_else(|| cursor.expected("a number"))?;
    let size = u32::try_from(number).ok().filter(|size| allowed.contains(size));
    let message = format!("expected a number from {} to {}", allowed.start(), allowed.end());
    size.ok_or_else(|| Diagnostic::new(Code::Syntax, at, message).into())
}

/// `Open = "open"` or `Open = 0`
fn spelling(cursor: &mut Cursor<'_>) -> Parsed<SpellingDecl> {
    let name = cursor.name("a state or a variant")?;
    cursor.punct("=")?;
    let is_text = matches!(cursor.peek_literal(), Some(syn::Lit::Str(_)));
    let number = if is_text { None } else { literal::integer(cursor)? };
    let stored = match number {
        Some((at, number)) => Name { text: number.to_string(), at },
        None => plain_text(cursor, "the stored text in quotes, or a number")?,
    };
    Ok(SpellingDecl { name, stored, is_number: !is_text })
}

/// `as "name"`, if it is next.
pub(super) fn alias(cursor: &mut Cursor<'_>, what: &str) -> Parsed<Option<Name>> {
    cursor.take_word("as").map(|_| plain_text(cursor, what)).transpose()
}

/// A text that stands for itself in JSON, and in the names, constants and function bodies of SQL.
fn plain_text(cursor: &mut Cursor<'_>, what: &str) -> Parsed<Name> {
    let at = cursor.location();
    let text = cursor.text(what)?;
    if let Some(found) = text.chars().find(|c| c.is_control() || "\"'\\$%".contains(*c)) {
        let problem = Diagnostic::new(Code::Syntax, at, format!("this name cannot contain {found:?}"));
        return Err(problem.help("use no quotes, backslashes, `$`, `%` or control characters").into());
    }
    Ok(Name { text, at })
}
