//! Patterns, in `match`, `if let`, `matches!`, `let` and closures.

use super::cursor::Cursor;
use super::recovery::is_punct;
use super::{Parsed, operand};
use crate::ast::{Constructor, Operand, Pattern, nth_field};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, Name, SpanId};
use proc_macro2::{Delimiter, Group, TokenTree};

/// `a | b`
pub(super) fn pattern(cursor: &mut Cursor<'_>) -> Parsed<Pattern> {
    cursor.take_punct("|");
    let mut alternatives = vec![alternative(cursor)?];
    while cursor.take_punct("|").is_some() {
        alternatives.push(alternative(cursor)?);
    }
    Ok(if alternatives.len() == 1 { alternatives.remove(0) } else { Pattern::Or(alternatives) })
}

/// A pattern without `|`
pub(super) fn alternative(cursor: &mut Cursor<'_>) -> Parsed<Pattern> {
    cursor.parser().nested(cursor, |cursor| {
        while cursor.take_punct("&").or_else(|| cursor.take_word("ref")).is_some() {}
        let at = cursor.location();
        if cursor.take_word("_").is_some() {
            return Ok(Pattern::Any);
        }
        if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
            return built(cursor, at, Constructor::Tuple, &group);
        }
        if cursor.peek_group(Delimiter::Bracket) {
            let problem = Diagnostic::new(Code::Syntax, at, "patterns for slices are not supported");
            return Err(problem.help("match a tuple of the elements: `(a[0], a[1])`").into());
        }
        if is_binding(cursor) {
            let name = cursor.name("a name")?;
            let inner = if cursor.take_punct("@").is_some() { alternative(cursor)? } else { Pattern::Any };
            return Ok(Pattern::Binding(name, Box::new(inner)));
        }

        let Some(constructor) = super::constructors::take_constructor(cursor, true)? else {
            return range(cursor, operand::sum);
        };
        match cursor.take_group(Delimiter::Parenthesis).or_else(|| cursor.take_group(Delimiter::Brace)) {
            Some(group) => built(cursor, at, constructor, &group),
            None => Ok(Pattern::Built(at, constructor, Vec::new())),
        }
    })
}

/// Returns true before a word in lower case that is no value and starts none.
fn is_binding(cursor: &Cursor<'_>) -> bool {
    let Some(word) = cursor.peek_any_word() else { return false };
    let continues = match cursor.peek_second() {
        Some(TokenTree::Group(group)) => group.delimiter() != Delimiter::Brace,
        Some(token) => is_punct(token, '.') || cursor.peek_qualified().is_some(),
        None => false,
    };
    let is_value = ["true", "false"].contains(&&*word) || cursor.parser().vocabulary.borrow().variants.contains(&word);
    !word.starts_with(char::is_uppercase) && !continues && !is_value
}

/// `(a, b, ..)` or `{ a, b: pattern, .. }`, after a constructor
fn built(cursor: &Cursor<'_>, at: SpanId, constructor: Constructor, group: &Group) -> Parsed<Pattern> {
    let mut fields = Vec::new();
    let mut is_open = false;
    for (index, mut piece) in Cursor::inside(cursor.parser(), group).split(',').into_iter().enumerate() {
        if is_open {
            let problem =
                Diagnostic::new(Code::Syntax, piece.location(), "only the last part of a pattern can be `..`");
            return Err(problem.help("write `_` for each field that it stands for").into());
        }
        is_open = piece.rest().len() == 2 && piece.take_punct("..").is_some();
        if !is_open {
            fields.push(field(&mut piece, index, group.delimiter())?);
        }
        piece.finish()?;
    }

    let is_in_parentheses = matches!(constructor, Constructor::Tuple) && fields.len() == 1 && !is_open;
    Ok(if is_in_parentheses { fields.remove(0).1 } else { Pattern::Built(at, constructor, fields) })
}

fn field(cursor: &mut Cursor<'_>, index: usize, brackets: Delimiter) -> Parsed<(Name, Pattern)> {
    if brackets == Delimiter::Parenthesis {
        return Ok((nth_field(index, cursor.location()), pattern(cursor)?));
    }
    let name = cursor.name("a field")?;
    let is_short = cursor.take_punct(":").is_none();
    let pattern = if is_short { Pattern::Binding(name.clone(), Box::new(Pattern::Any)) } else { pattern(cursor)? };
    Ok((name, pattern))
}

/// `a..=b`, `a..b`, `a..`, `..=b` or a constant. Unlike in Rust, the ends can be any numbers.
pub(super) fn range(cursor: &mut Cursor<'_>, end: fn(&mut Cursor<'_>) -> Parsed<Operand>) -> Parsed<Pattern> {
    let at = cursor.location();
    let is_dot = |cursor: &Cursor<'_>| cursor.peek().is_some_and(|token| is_punct(token, '.'));
    let low = if is_dot(cursor) { None } else { Some(end(cursor)?) };
    if cursor.take_punct("..").is_none() {
        return low.map(Pattern::Constant).ok_or_else(|| cursor.expected("a pattern").into());
    }

    let is_inclusive = !cursor.is_followed_by('>') && cursor.take_punct("=").is_some();
    let ends = match cursor.peek() {
        Some(TokenTree::Punct(punct)) => punct.as_char() != '-',
        _ => cursor.is_empty() || cursor.peek_word("if"),
    };
    let below = if is_inclusive { Comparison::Le } else { Comparison::Lt };
    let high: Option<Operand> = if ends && !is_inclusive { None } else { Some(end(cursor)?) };
    Ok(Pattern::Range(at, low, high.map(|high| (below, high))))
}
