//! Rust's tests of a value against several constants. Each becomes comparisons:
//!
//! | written | read as |
//! |---|---|
//! | `matches!(x, 1 \| 5..=7)` | `x == 1 \|\| x >= 5 && x <= 7` |
//! | `matches!(x, Some(1))` | `x is some && x == 1` |
//! | `(5..7).contains(&x)` | `x >= 5 && x < 7` |
//! | `x.is_ascii_digit()` | `matches!(x, b'0'..=b'9')` |

use crate::ast::{ConditionDecl, LiteralDecl, Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, SpanId};
use crate::parse::cursor::Cursor;
use crate::parse::recovery::is_punct;
use crate::parse::{Parsed, bindings, operand};
use proc_macro2::{Delimiter, TokenTree};

/// The methods of `u8`, each with the first and the last byte of its ranges.
pub(in crate::parse) const ASCII_CLASSES: [(&str, &[&[u8; 2]]); 11] = [
    ("is_ascii", &[b"\0\x7f"]),
    ("is_ascii_alphabetic", &[b"AZ", b"az"]),
    ("is_ascii_alphanumeric", &[b"09", b"AZ", b"az"]),
    ("is_ascii_control", &[b"\0\x1f", b"\x7f\x7f"]),
    ("is_ascii_digit", &[b"09"]),
    ("is_ascii_graphic", &[b"!~"]),
    ("is_ascii_hexdigit", &[b"09", b"AF", b"af"]),
    ("is_ascii_lowercase", &[b"az"]),
    ("is_ascii_punctuation", &[b"!/", b":@", b"[`", b"{~"]),
    ("is_ascii_uppercase", &[b"AZ"]),
    ("is_ascii_whitespace", &[b"\t\n", b"\x0c\r", b"  "]),
];

/// `matches!(x, patterns)` or `(range).contains(&x)`, if one is next.
pub(super) fn take_test(cursor: &mut Cursor<'_>) -> Parsed<Option<ConditionDecl>> {
    let (value, patterns) = match cursor.rest() {
        [TokenTree::Ident(word), mark, TokenTree::Group(_), ..] if word == "matches" && is_punct(mark, '!') => {
            cursor.next();
            cursor.next();
            let mut patterns = Cursor::inside(cursor.parser(), &cursor.group(Delimiter::Parenthesis, "`(`")?);
            (patterns.take_until(','), patterns)
        }
        [TokenTree::Group(_), dot, TokenTree::Ident(word), ..] if is_punct(dot, '.') && word == "contains" => {
            let range = Cursor::inside(cursor.parser(), &cursor.group(Delimiter::Parenthesis, "a range in `( )`")?);
            let (_, argument) = cursor.take_method(&["contains"]).ok_or_else(|| cursor.expected("`.contains(&x)`"))?;
            (Cursor::inside(cursor.parser(), &argument), range)
        }
        _ => return Ok(None),
    };
    alternatives(&tested_value(value)?, patterns).map(Some)
}

/// Each comparison gets a copy of the value, so one that contained such a test could grow exponentially.
fn tested_value(mut cursor: Cursor<'_>) -> Parsed<Operand> {
    cursor.take_punct("&");
    let value = operand::operand(&mut cursor)?;
    cursor.finish()?;
    if value.has_aggregate() {
        let problem = Diagnostic::new(Code::Syntax, value.location(), "a count or a sum cannot be matched");
        return Err(problem.help("compare it with `==`, `<=` or `>=`").into());
    }
    Ok(value)
}

/// `a | b..c | d..=e`
fn alternatives(value: &Operand, mut cursor: Cursor<'_>) -> Parsed<ConditionDecl> {
    let mut tests = vec![pattern(value, &mut cursor)?];
    while cursor.take_punct("|").is_some() {
        tests.push(pattern(value, &mut cursor)?);
    }
    cursor.end("`)`")?;
    Ok(ConditionDecl::any(tests))
}

fn pattern(value: &Operand, cursor: &mut Cursor<'_>) -> Parsed<ConditionDecl> {
    let at = cursor.location();
    if let Operand::Path(path) = value
        && let Some(test) = take_option(path, cursor)?
    {
        return Ok(test);
    }

    let is_variable = cursor.peek_bare_input() || bindings::is_next(cursor);
    let low = operand::operand(cursor)?;
    if cursor.take_punct("..").is_none() {
        if is_variable {
            let problem = Diagnostic::new(Code::Syntax, at, "in Rust, this name would match every value");
            return Err(problem.help("compare with `==`").into());
        }
        return Ok(ConditionDecl::Compare(Comparison::Eq, at, value.clone(), low));
    }
    let below = if cursor.take_punct("=").is_some() { Comparison::Le } else { Comparison::Lt };
    Ok(within(value, at, [low, operand::operand(cursor)?], below))
}

/// `Some(patterns)` or `None`, if one is next and the declaration has no such name.
fn take_option(path: &PathDecl, cursor: &mut Cursor<'_>) -> Parsed<Option<ConditionDecl>> {
    let parser = cursor.parser();
    let is_variant = |word: &str| parser.vocabulary.borrow().variants.contains(word);
    if !parser.is_machine.get() {
        return Ok(None);
    }
    if cursor.peek_word("None") && !is_variant("None") {
        cursor.next();
        return Ok(Some(ConditionDecl::Is(path.clone(), false)));
    }
    if !cursor.peek_word("Some") || is_variant("Some") || parser.has_newtype("Some") {
        return Ok(None);
    }

    cursor.next();
    let inside = Cursor::inside(parser, &cursor.group(Delimiter::Parenthesis, "`(`")?);
    let is_some = ConditionDecl::Is(path.clone(), true);
    if inside.peek_word("_") && inside.peek_second().is_none() {
        return Ok(Some(is_some));
    }
    let test = parser.nested(cursor, |_| alternatives(&Operand::Path(path.clone()), inside))?;
    Ok(Some(ConditionDecl::All(vec![is_some, test])))
}

fn within(value: &Operand, at: SpanId, [low, high]: [Operand; 2], below: Comparison) -> ConditionDecl {
    let compare = |comparison, end| ConditionDecl::Compare(comparison, at, value.clone(), end);
    ConditionDecl::All(vec![compare(Comparison::Ge, low), compare(below, high)])
}

/// `.is_ascii_digit()` or the like, if that is next.
pub(super) fn take_ascii_test(cursor: &mut Cursor<'_>, byte: &Operand) -> Option<ConditionDecl> {
    let (at, ranges) =
        ASCII_CLASSES.iter().find_map(|(name, ranges)| Some((cursor.take_method(&[name])?.0, ranges)))?;
    let literal = |end: u8| Operand::Literal(at, LiteralDecl::Int(end.into()));
    Some(ConditionDecl::any(ranges.iter().map(|ends| within(byte, at, ends.map(literal), Comparison::Le)).collect()))
}
