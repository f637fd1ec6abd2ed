//! Calls: of declared functions, of conversions such as `Money(a)`, and of `min`, `count` and the like.

use super::cursor::{Cursor, without_raw};
use super::operand::{arguments, arithmetic, in_parentheses, is_parenthesized, operand, path, second_argument};
use super::recovery::is_punct;
use super::rust_calls;
use super::{Parsed, condition, control, methods, unknown_word};
use crate::ast::{Aggregate, AggregateDecl, Calendar, CalendarDecl, CompoundForm, LiteralDecl, Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::ir::{Arithmetic, Name, SpanId};
use proc_macro2::{Delimiter, TokenTree};

const FUNCTIONS: [(&str, Arithmetic); 2] = [("min", Arithmetic::Min), ("max", Arithmetic::Max)];
const CALENDAR: [(&str, Calendar); 2] = [("months", Calendar::Months), ("next", Calendar::Next)];

/// `count(...)`, `sum(...)`, `unique(...)`, `min(a, b)`, `max(a, b)`, `months(a, n)`, `next(a, d)`, or a conversion
/// such as `Money(a)`
pub(super) fn call(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Operand> {
    if cursor.peek_any_word().is_some_and(|word| cursor.parser().functions.borrow().contains(without_raw(&word)))
        && cursor.peek_qualified().is_none()
    {
        let name = cursor.name("a function")?;
        let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
        if cursor.parser().rust_calls.has_signature(&name) {
            return rust_calls::call(cursor.parser(), &name, &group);
        }
        return Ok(CompoundForm::Call(name, arguments(Cursor::inside(cursor.parser(), &group))?).at(at));
    }
    for (word, function) in [("count", Aggregate::Count), ("sum", Aggregate::Sum), ("unique", Aggregate::Unique)] {
        if cursor.take_word(word).is_some() {
            return aggregate(cursor, function, at).map(|aggregate| Operand::Aggregate(Box::new(aggregate)));
        }
    }
    let parser = cursor.parser();
    let mut path = vec![cursor.any_name("a value")?];
    while cursor.take_punct("::").is_some() {
        path.push(cursor.any_name("a function")?);
    }
    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    let words: Vec<_> = path.iter().map(Name::as_str).collect();
    let name = match words[..] {
        [_] | [_, "from"] => path[0].clone(),
        [_, "try_from"] => {
            let number = Operand::Conversion(
                parser.number_type(path[0].clone()),
                Box::new(in_parentheses(cursor, &group, operand)?),
            );
            return Ok(CompoundForm::IfItFits(number).at(at));
        }
        [_, order @ ("from_be_bytes" | "from_le_bytes")] => {
            return in_parentheses(cursor, &group, |inside| {
                methods::from_bytes(inside, &path[0], order == "from_be_bytes")
            });
        }
        [.., "cmp", "min" | "max"] => path[path.len() - 1].clone(),
        _ => return rust_calls::call(parser, &Name { text: words.join("::"), at }, &group),
    };
    if name.text.eq_ignore_ascii_case("now") && group.stream().is_empty() {
        return Ok(foreign_now(cursor, &name));
    }
    let function = FUNCTIONS.iter().find(|(word, _)| *word == name.text);
    in_parentheses(cursor, &group, |inside| {
        let first = control::expression(inside)?;
        // Before a single value, these words are declared types.
        if let Some((_, function)) = CALENDAR.into_iter().find(|(word, _)| *word == name.text && inside.peek_comma()) {
            let step = second_argument(inside)?;
            return Ok(Operand::Calendar(Box::new(CalendarDecl { function, name, anchor: first, step })));
        }
        let Some((_, operator)) = function else {
            if inside.peek_comma() {
                let message = format!("`{name}` is not a function of two values");
                if name.text == "clamp" {
                    let help = "`clamp` is a method: write `x.clamp(low, high)`";
                    return Err(Diagnostic::new(Code::Syntax, name.at, message).help(help).into());
                }
                return Err(
                    unknown_word(&name.text, name.at, message, "functions", &["min", "max", "months", "next"]).into()
                );
            }
            return Ok(Operand::Conversion(inside.parser().number_type(name), Box::new(first)));
        };
        Ok(arithmetic(*operator, at, first, second_argument(inside)?))
    })
}

/// Returns true before `a::b(...)`.
pub(super) fn is_path_call(tokens: &[TokenTree]) -> bool {
    match tokens {
        [TokenTree::Ident(_), first, second, rest @ ..] if is_punct(first, ':') && is_punct(second, ':') => {
            rest.get(1).is_some_and(is_parenthesized) || is_path_call(rest)
        }
        _ => false,
    }
}

/// `Duration::from_secs(n)` or `Duration::from_millis(n)`, if one is next
pub(super) fn rust_duration(cursor: &mut Cursor<'_>, at: SpanId) -> Parsed<Option<Operand>> {
    let Some((ty, function)) = cursor.peek_qualified() else { return Ok(None) };
    let millis = match (&*ty, &*function) {
        ("Duration", "from_secs") => 1_000,
        ("Duration", "from_millis") => 1,
        _ => return Ok(None),
    };
    cursor.skip_qualified();
    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    let count = in_parentheses(cursor, &group, operand)?;
    Ok(Some(arithmetic(Arithmetic::Mul, at, count, Operand::Literal(at, LiteralDecl::Duration(millis)))))
}

/// Returns true before `u32::from`, which means `u32`.
fn is_from(cursor: &Cursor<'_>) -> bool {
    cursor.peek_qualified().is_some_and(|(_, function)| function == "from")
}

/// `now()`, after its parentheses
fn foreign_now(cursor: &Cursor<'_>, name: &Name) -> Operand {
    let edits = vec![Edit::replace(name.at, cursor.last_location(), "now")];
    cursor.parser().correct(name.at, "`now` is not a function", "now", edits);
    Operand::Path(PathDecl::of(vec![Name { text: "now".to_owned(), at: name.at }]))
}

/// `(row in Entity: condition)` after `count`, `(row.field for row in Entity: condition)` after `sum` and `unique`
fn aggregate(cursor: &mut Cursor<'_>, function: Aggregate, at: SpanId) -> Parsed<AggregateDecl> {
    let group = cursor.group(Delimiter::Parenthesis, "`(` and the rows")?;
    let mut inside = Cursor::inside(cursor.parser(), &group);
    let (value, widened_to) = match function {
        Aggregate::Count => (None, None),
        Aggregate::Unique => (Some(path(&mut inside)?), None),
        Aggregate::Sum => summand(&mut inside).map(|(value, ty)| (Some(value), ty))?,
    };
    if value.is_some() {
        inside.word("for")?;
    }
    let (row, collection, condition) = condition::rows(&mut inside)?;
    inside.end("`)`")?;
    Ok(AggregateDecl { function, at, value, widened_to, row, collection, condition })
}

/// `x.size`, `x.size as u32` or `u32::from(x.size)`. Also returns that type.
fn summand(cursor: &mut Cursor<'_>) -> Parsed<(PathDecl, Option<Name>)> {
    let parser = cursor.parser();
    if is_from(cursor) {
        let ty = parser.number_type(cursor.name("a type")?);
        cursor.punct("::")?;
        cursor.word("from")?;
        let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
        return Ok((in_parentheses(cursor, &group, path)?, Some(ty)));
    }
    let value = path(cursor)?;
    let ty = cursor.take_word("as").map(|_| cursor.name("an integer type")).transpose()?;
    Ok((value, ty.map(|ty| parser.number_type(ty))))
}
