//! The suffixes of a value: `.field`, `[index]`, `.method(...)` and `as u32`.

mod lists;
mod numbers;
mod options;

pub(super) use numbers::from_bytes;

use super::cursor::Cursor;
use super::operand::{MAX_OPERATORS, in_parentheses, too_many_operators};
use super::recovery::is_punct;
use super::{Parsed, control, unknown_word, unsupported};
use crate::ast::{Extent, LimitedDecl, Operand, Overflow, Selector};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SpanId};
use proc_macro2::{Delimiter, Group, TokenTree};

/// The methods that give their receiver: a declaration has no references.
const COPIES: [&str; 6] = ["clone", "copied", "cloned", "as_ref", "to_vec", "ok"];

/// The methods of other languages, for which a condition has a correction.
const FOREIGN: [&str; 3] = ["isEmpty", "includes", "has"];

/// A call whose name has been consumed. Its arguments are parsed by whoever knows the method.
struct MethodCall {
    receiver: Operand,
    name: Name,
}

/// Applies the fields, indices and methods that follow a value.
pub(super) fn calls(cursor: &mut Cursor<'_>, mut value: Operand) -> Parsed<Operand> {
    for _ in 0..MAX_OPERATORS {
        unsupported::refuse_postfix(cursor)?;
        let at = cursor.location();
        value = if let Some(index) = cursor.take_group(Delimiter::Bracket) {
            value.part(at, Selector::Index(self::index(cursor, &index)?))
        } else if matches!(cursor.peek_second(), Some(TokenTree::Ident(name)) if FOREIGN.iter().any(|it| name == it))
            && cursor.peek_method()
        {
            return Ok(value);
        } else if cursor.peek_method() {
            within_limit(method(cursor, value)?)?
        } else if cursor.take_dot_of_field() {
            field(value, field_name(cursor)?)
        } else {
            return Ok(value);
        };
    }
    Err(too_many_operators(cursor.location()).into())
}

/// The content of the brackets after an array or a list
pub(super) fn index(cursor: &mut Cursor<'_>, brackets: &Group) -> Parsed<Operand> {
    let tokens = Vec::from_iter(brackets.stream());
    if tokens.windows(2).any(|pair| pair.iter().all(|token| is_punct(token, '.'))) {
        return Err(unsupported::slice(cursor.last_location()).into());
    }
    in_parentheses(cursor, brackets, control::expression)
}

/// `name` or `0`, after a dot
fn field_name(cursor: &mut Cursor<'_>) -> Parsed<Name> {
    let Some(syn::Lit::Int(index)) = cursor.peek_literal() else { return cursor.name("a field") };
    let at = cursor.location();
    cursor.next();
    Ok(Name { text: index.base10_digits().to_owned(), at })
}

fn field(value: Operand, name: Name) -> Operand {
    match value {
        Operand::Path(path) => Operand::Path(path.field(&name)),
        other => other.part(name.at, Selector::Field(name)),
    }
}

/// Applies the casts that follow a value. As in Rust, the number wraps around.
pub(super) fn casts(cursor: &mut Cursor<'_>, mut value: Operand) -> Parsed<Operand> {
    for _ in 0..MAX_OPERATORS {
        if !matches!(cursor.peek_second(), Some(TokenTree::Ident(_))) || cursor.take_word("as").is_none() {
            return Ok(value);
        }
        super::unsupported::refuse_cast(cursor)?;
        let number = Operand::Conversion(cursor.parser().number_type(cursor.name("an integer type")?), Box::new(value));
        value = within_limit(Operand::Limited(Box::new(LimitedDecl { overflow: Overflow::Wrap, number })))?;
    }
    Err(too_many_operators(cursor.location()).into())
}

/// Limits the operators across parentheses, because each method or cast becomes up to four levels of a tree.
fn within_limit(mut value: Operand) -> Parsed<Operand> {
    if value.operators() > 2 * MAX_OPERATORS || Extent::is_beyond_limit(value.extent()) {
        return Err(too_many_operators(value.location()).into());
    }
    Ok(value)
}

/// `.wrapping_add(b)`
fn method(cursor: &mut Cursor<'_>, receiver: Operand) -> Parsed<Operand> {
    let (name, arguments) = name_and_arguments(cursor)?;
    let families: [(&[&str], Family); 3] =
        [(&numbers::names(), numbers::call), (&options::NAMES, options::call), (&lists::NAMES, lists::call)];

    if COPIES.contains(&name.as_str()) {
        return in_parentheses(cursor, &arguments, |_| Ok(receiver));
    }
    if matches!(name.as_str(), "iter" | "into_iter") {
        return lists::iteration(cursor, receiver, name.at);
    }
    let Some((_, call)) = families.iter().find(|(names, _)| names.contains(&name.as_str())) else {
        return Err(unknown_method(&name, &families.map(|(names, _)| names).concat()).into());
    };
    in_parentheses(cursor, &arguments, |inside| {
        let value = call(MethodCall { receiver, name }, inside)?;
        inside.take_punct(",");
        Ok(value)
    })
}

/// Parses the arguments of a call, and returns its value.
type Family = fn(MethodCall, &mut Cursor<'_>) -> Parsed<Operand>;

/// `.name(arguments)`. The types in `.name::<T>(...)` are skipped.
fn name_and_arguments(cursor: &mut Cursor<'_>) -> Parsed<(Name, Group)> {
    cursor.punct(".")?;
    let name = cursor.name("a method")?;
    if cursor.take_punct("::").is_some() {
        while !cursor.peek_group(Delimiter::Parenthesis) && cursor.next().is_some() {}
    }
    Ok((name, cursor.group(Delimiter::Parenthesis, "`(`")?))
}

fn unknown_method(Name { text, at }: &Name, known: &[&str]) -> Diagnostic {
    let help = match text.as_str() {
        "into" | "try_into" => "name the type: `u32::from(x)`, `u8::try_from(x)` or `x as u32`",
        "pow" => "multiply the number by itself, or write `1 << n`",
        "rotate_left" | "rotate_right" | "swap_bytes" | "to_be_bytes" | "to_le_bytes" => {
            "write it with `<<`, `>>` and `|`"
        }
        "leading_zeros" | "trailing_zeros" | "ilog2" | "next_power_of_two" | "is_power_of_two" => {
            "declare it as a function, with `match` or with operations on bits"
        }
        "checked_shl" | "checked_shr" | "wrapping_shl" | "wrapping_shr" | "checked_div" | "checked_rem" => {
            "test the right operand, as in `if n < 64 { x << n } else { 0 }`"
        }
        "push_front" => "keep the list in the other order, with `push` and `pop_front`",
        "take" | "replace" => "read the field, and `set` or `clear` it",
        "elapsed" | "duration_since" => "subtract two instants: `now - self.since`",
        _ => return unknown_word(text, *at, format!("there is no method `{text}`"), "methods", known),
    };
    unsupported_method(text, *at, help)
}

fn unsupported_method(name: &str, at: SpanId, help: &str) -> Diagnostic {
    Diagnostic::new(Code::Syntax, at, format!("the method `{name}` is not supported")).help(help)
}
