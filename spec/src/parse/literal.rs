//! Literals and named constants. The parser replaces the name of a constant by its value, so a constant can stand
//! wherever a literal can, also in a range or a bound.

use super::Parsed;
use super::constant_types::with_type;
use super::cursor::Cursor;
use super::recovery::is_punct;
use crate::ast::{LiteralDecl, Operand, ValueDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::foreign_words::time_unit;
use crate::ir::{Name, PointerWidth, SpanId, rust_integer_range};
use proc_macro2::{Delimiter, Spacing, TokenTree};
use selvedge_instant::millis::{LONGEST, UNITS};
use std::ops::RangeInclusive;

/// The integers that some type has, and the number at which a `u64` wraps around.
pub(super) const INTEGERS: RangeInclusive<i128> = i64::MIN as i128..=1 << 64;

/// An integer, or a duration in milliseconds.
#[derive(Clone, Copy)]
pub(super) struct Quantity {
    pub(super) at: SpanId,
    pub(super) value: i128,
    pub(super) is_duration: bool,
}

impl Quantity {
    /// The quantity that a literal is.
    pub(super) fn of(at: SpanId, literal: &LiteralDecl) -> Option<Self> {
        match *literal {
            LiteralDecl::Int(value) => Some(Self { at, value, is_duration: false }),
            LiteralDecl::Duration(value) => Some(Self { at, value, is_duration: true }),
            LiteralDecl::Bool(_) | LiteralDecl::Text(_) => None,
        }
    }

    fn negated(self) -> Option<Self> {
        Some(Self { value: self.value.checked_neg()?, ..self })
    }
}

/// The value of a constant that is a record, if its name is next.
pub(super) fn take_record_constant(cursor: &mut Cursor<'_>) -> Option<Operand> {
    take_constant(cursor, |value| matches!(value, Operand::Record(_)).then(|| value.clone()))
}

/// The value of a constant that is no record.
fn as_literal(value: &Operand) -> Option<&LiteralDecl> {
    if let Operand::Literal(_, literal) = value { Some(literal) } else { None }
}

/// A literal, also with a suffix as in `1u8`, a string of bytes or the name of an array, if one is next.
pub(super) fn constant(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Option<Operand>> {
    let parser = cursor.parser();
    let byte = |byte: u8| {
        with_type(Operand::integer(at, byte.into()), parser.number_type(Name { text: "u8".to_owned(), at })).into()
    };
    if let Some(syn::Lit::ByteStr(bytes)) = cursor.peek_literal() {
        cursor.next();
        return Ok(Some(ValueDecl::List(at, bytes.value().into_iter().map(byte).collect()).into_operand(at)));
    }

    let named = cursor.peek_any_word().and_then(|word| parser.constants.borrow().get(&word).cloned());
    if let Some(ty) = named.as_ref().and_then(|(_, declared)| parser.constant_types.get(*declared)) {
        parser.constant_types.insert(at, &ty);
    } else if matches!(cursor.peek_literal(), Some(syn::Lit::Byte(_))) {
        parser.constant_types.insert(at, "u8");
    } else if let Some((ty, _)) = cursor.peek_qualified().filter(|(ty, end)| is_integer_type(ty) && end != "BITS") {
        parser.constant_types.insert(at, &ty);
    }
    if let Some((array @ Operand::Compound(_), declared)) = named {
        parser.constant_uses.borrow_mut().push((cursor.name("a constant")?, declared));
        return parser.locals.copy(&array, at).map(Some);
    }

    let ty = match cursor.rest().iter().find(|token| !is_punct(token, '-')) {
        Some(TokenTree::Literal(token))
            if let syn::Lit::Int(number) = syn::Lit::new(token.clone())
                && is_integer_type(number.suffix()) =>
        {
            Some(parser.number_type(Name { text: number.suffix().to_owned(), at }))
        }
        _ => None,
    };
    let value = literal(cursor)?.map(|literal| Operand::Literal(at, literal));
    Ok(match ty {
        Some(ty) => value.map(|number| with_type(number, ty)),
        None => value,
    })
}

pub(super) fn is_integer_type(name: &str) -> bool {
    name == "i64" || rust_integer_range(name, PointerWidth::Wide).is_some()
}

/// A Boolean, a string, an integer, a duration or the name of a constant, if one is next.
pub(super) fn literal(cursor: &mut Cursor<'_>) -> Parsed<Option<LiteralDecl>> {
    if let Some(value) = take_constant(cursor, |value| as_literal(value).cloned()) {
        return Ok(Some(value));
    }
    if cursor.take_word("true").is_some() {
        return Ok(Some(LiteralDecl::Bool(true)));
    }
    if cursor.take_word("false").is_some() {
        return Ok(Some(LiteralDecl::Bool(false)));
    }
    if matches!(cursor.peek_literal(), Some(syn::Lit::Str(_) | syn::Lit::Char(_))) {
        return cursor.text("a text without suffix").map(|text| Some(LiteralDecl::Text(text)));
    }
    let literal =
        |it: Quantity| if it.is_duration { LiteralDecl::Duration(it.value) } else { LiteralDecl::Int(it.value) };
    Ok(quantity(cursor)?.map(literal))
}

/// Consumes the name of a constant if it is next and `accept` takes its value.
fn take_constant<T>(cursor: &mut Cursor<'_>, accept: impl FnOnce(&Operand) -> Option<T>) -> Option<T> {
    let has_method =
        matches!(cursor.rest().get(3), Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Parenthesis);
    // Before a bracket or a single dot, the name is that of an entity, a type or a row.
    let starts_more = match cursor.peek_second() {
        Some(TokenTree::Group(group)) => group.delimiter() != Delimiter::Brace,
        Some(TokenTree::Punct(punct)) => punct.as_char() == '.' && punct.spacing() == Spacing::Alone && !has_method,
        _ => false,
    };
    let parser = cursor.parser();
    let constants = parser.constants.borrow();
    let (value, declared) = constants.get(&cursor.peek_any_word()?).filter(|_| !starts_more)?;
    let value = accept(value)?;
    parser.constant_uses.borrow_mut().push((cursor.any_name("a constant").ok()?, *declared));
    Some(value)
}

/// An integer, with its location, if one is next.
pub(super) fn integer(cursor: &mut Cursor<'_>) -> Parsed<Option<(SpanId, i128)>> {
    match quantity(cursor)? {
        Some(Quantity { at, is_duration: true, .. }) => {
            Err(Diagnostic::new(Code::Syntax, at, "expected an integer, found a duration").into())
        }
        found => Ok(found.map(|found| (found.at, found.value))),
    }
}

/// An integer or a duration, if one is next.
pub(super) fn quantity(cursor: &mut Cursor<'_>) -> Parsed<Option<Quantity>> {
    let start = cursor.location();
    if let Some(constant) = take_constant(cursor, |value| Quantity::of(start, as_literal(value)?)) {
        return Ok(Some(constant));
    }
    if let Some(value) = take_rust_constant(cursor) {
        return Ok(Some(Quantity { at: start, value, is_duration: false }));
    }
    let negative = cursor.take_punct("-").is_some();
    if negative
        && let Some(constant) = take_constant(cursor, |value| Quantity::of(start, as_literal(value)?)?.negated())
    {
        return Ok(Some(constant));
    }
    let at = if negative { cursor.location() } else { start };
    let token = match cursor.peek_literal() {
        None if !negative => return Ok(None),
        Some(syn::Lit::Int(token)) => token,
        _ => return Err(cursor.expected("an integer").into()),
    };
    let text = format!("{}{}", if negative { "-" } else { "" }, token.base10_digits());
    let spelled_out = spelled_out_unit(cursor, token.suffix());
    let unit = spelled_out.map_or(token.suffix(), |(unit, _)| unit);
    let is_duration = !unit.is_empty() && !is_integer_type(unit);
    let value = if is_duration {
        duration(cursor, &text, unit)?
    } else {
        let message = format!("`{text}` does not fit: integers have 64 bits");
        text.parse()
            .ok()
            .filter(|value| INTEGERS.contains(value))
            .ok_or_else(|| Diagnostic::new(Code::Syntax, at, message))?
    };
    cursor.next();

    if let Some((unit, more_tokens)) = spelled_out {
        for _ in 0..more_tokens {
            cursor.next();
        }
        let right = format!("{text}{unit}");
        let edit = Edit::replace(start, cursor.last_location(), &right);
        cursor.parser().correct(start, "a duration is a number with a suffix", &right, vec![edit]);
    }
    Ok(Some(Quantity { at: start, value, is_duration }))
}

/// `u32::MAX`, `i8::MIN` or `b'a'`, if one is next.
fn take_rust_constant(cursor: &mut Cursor<'_>) -> Option<i128> {
    if let Some(syn::Lit::Byte(byte)) = cursor.peek_literal() {
        cursor.next();
        return Some(byte.value().into());
    }

    let (ty, name) = cursor.peek_qualified()?;
    let (low, high) =
        if ty == "i64" { (i64::MIN.into(), i64::MAX.into()) } else { cursor.parser().integer_range(&ty)? };
    let bits = (high - low).ilog2() + 1;
    let (_, value) =
        [("MIN", low), ("MAX", high), ("BITS", bits.into())].into_iter().find(|(word, _)| *word == name)?;
    cursor.skip_qualified();
    Some(value)
}

/// The suffix for `7days`, `7 days` or `7.days`, with the number of tokens that follow the integer. That is next, and has
/// this suffix.
fn spelled_out_unit(cursor: &Cursor<'_>, suffix: &str) -> Option<(&'static str, usize)> {
    let (word, more_tokens) = match &cursor.rest()[1..] {
        _ if !suffix.is_empty() => return Some((time_unit(suffix).filter(|unit| *unit != suffix)?, 0)),
        [TokenTree::Ident(word), ..] => (word, 1),
        // `5.min(a)` is a method.
        [_, TokenTree::Ident(word), TokenTree::Group(arguments), ..]
            if !arguments.stream().is_empty() && word == "min" =>
        {
            return None;
        }
        [TokenTree::Punct(dot), TokenTree::Ident(word), ..] if dot.as_char() == '.' => (word, 2),
        _ => return None,
    };
    Some((time_unit(&word.to_string())?, more_tokens))
}

/// `90s`: the milliseconds of the next token, which has these digits and this suffix.
fn duration(cursor: &Cursor<'_>, digits: &str, unit: &str) -> Parsed<i128> {
    let Some((_, length)) = UNITS.into_iter().find(|(name, _)| *name == unit) else {
        let help =
            "an integer can end with its type, as in `1u8`, and a duration ends with `ms`, `s`, `min`, `h` or `d`";
        return Err(cursor.expected("an integer").help(help).into());
    };
    let millis = digits.parse().ok().and_then(|count: i128| count.checked_mul(length.into()));
    millis.filter(|millis| millis.abs() <= LONGEST.into()).ok_or_else(|| {
        let message = format!("`{digits}{unit}` does not fit: durations have at most 10,000 years");
        Diagnostic::new(Code::Syntax, cursor.location(), message).into()
    })
}
