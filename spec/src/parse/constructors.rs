//! Values that are built of parts: `Some(a)`, variants with data, and records.

use super::cursor::Cursor;
use super::literal::take_record_constant;
use super::operand::{arguments, in_parentheses, is_parenthesized, variant};
use super::{Parsed, bindings, control, unsupported};
use crate::ast::{CompoundForm, Constructor, Operand, PathDecl, RecordDecl, ValueDecl, nth_field};
use crate::ir::{Name, SpanId};
use proc_macro2::{Delimiter, TokenTree};

pub(super) fn numbered(parts: impl IntoIterator<Item = Operand>) -> Vec<(Name, Operand)> {
    parts.into_iter().enumerate().map(|(index, part)| (nth_field(index, part.location()), part)).collect()
}

/// `Some`, `None` or a variant, if one is next. In a value, a variant counts only before its fields. In a pattern, every
/// word that is no constant counts.
pub(super) fn take_constructor(cursor: &mut Cursor<'_>, is_pattern: bool) -> Parsed<Option<Constructor>> {
    let parser = cursor.parser();
    let Some(first) = cursor.peek_any_word() else { return Ok(None) };
    let qualified = cursor.peek_qualified().map(|(ty, variant)| format!("{ty}::{variant}"));
    let name = qualified.as_ref().unwrap_or(&first);
    let is_variant = parser.vocabulary.borrow().variants.contains(name);
    let is_taken = parser.type_names.borrow().contains(name) || parser.constants.borrow().contains(name);
    let has_fields = match cursor.rest().get(if qualified.is_some() { 4 } else { 1 }) {
        Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Brace => {
            is_pattern || !(cursor.is_before_block || cursor.ends_with_block)
        }
        next => next.is_some_and(is_parenthesized),
    };

    let built_in = match name.as_str() {
        "Some" if has_fields => Some(Constructor::Some),
        "None" => Some(Constructor::None),
        _ => None,
    };
    if !is_variant && !is_taken && built_in.is_some() {
        cursor.next();
        return Ok(built_in);
    }
    let is_word = is_pattern && qualified.is_none() && !is_taken && first.starts_with(char::is_uppercase);
    let counts = if is_pattern {
        is_variant || is_word
    } else {
        has_fields && parser.vocabulary.borrow().variants_with_data.contains(name) && !is_taken
    };
    if counts { variant(cursor).map(|word| Some(Constructor::Variant(word))) } else { Ok(None) }
}

/// `(a, b)` or `{ a: 1, b }`, after a constructor
pub(super) fn built(cursor: &mut Cursor<'_>, constructor: Constructor, at: SpanId) -> Parsed<Operand> {
    if matches!(constructor, Constructor::None) {
        return Ok(Operand::none(at));
    }
    let fields = match cursor.take_group(Delimiter::Parenthesis) {
        Some(group) if matches!(constructor, Constructor::Some) => {
            numbered([in_parentheses(cursor, &group, control::expression)?])
        }
        Some(group) => numbered(arguments(Cursor::inside(cursor.parser(), &group))?),
        None => {
            let present = |(name, value): (Name, Option<Operand>)| {
                let value = value.unwrap_or_else(|| Operand::none(name.at));
                (name, value)
            };
            record_fields(cursor)?.into_iter().map(present).collect()
        }
    };
    Ok(CompoundForm::Built(constructor, fields).at(at))
}

/// `PersonId { tenant, name = input.user }` or the name of such a constant, if one is next
pub(super) fn record_value(cursor: &mut Cursor<'_>) -> Parsed<Option<Operand>> {
    if !cursor.peek_record() {
        return Ok(take_record_constant(cursor));
    }
    let name = cursor.name("a record")?;
    Ok(Some(Operand::Record(Box::new(RecordDecl { name, fields: record_fields(cursor)?, selects_rows: false }))))
}

/// `{ tenant, name = input.user }`
fn record_fields(cursor: &mut Cursor<'_>) -> Parsed<Vec<(Name, Option<Operand>)>> {
    let body = cursor.group(Delimiter::Brace, "`{` and the fields")?;
    let parser = cursor.parser();
    let mut fields = Vec::new();
    for mut piece in Cursor::inside(parser, &body).split_fields() {
        unsupported::refuse_record_update(&piece)?;
        fields.push(parser.nested(&mut piece, field_value)?);
        piece.finish()?;
    }
    Ok(fields)
}

/// `name = input.user`, `name = none`, or `name` for `name = input.name`
fn field_value(cursor: &mut Cursor<'_>) -> Parsed<(Name, Option<Operand>)> {
    let field = cursor.name("a field")?;
    if cursor.take_assignment().is_none() {
        if let Some(named) = bindings::expand_operand(cursor.parser(), &field)? {
            return Ok((field, Some(named)));
        }
        let names = vec![Name { text: "input".to_owned(), at: field.at }, field.clone()];
        return Ok((field, Some(Operand::Path(PathDecl::of(names)))));
    }
    if cursor.take_word("none").is_some() {
        return Ok((field, None));
    }
    let value = control::expression(cursor)?;
    let is_none = matches!(value.form(), Some(CompoundForm::Value(ValueDecl::None(_))));
    Ok((field, if is_none { None } else { Some(value) }))
}
