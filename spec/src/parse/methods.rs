//! Rust's methods and casts on numbers: `a.saturating_add(b)`, `a.min(b)`, `a as u32`.

use super::condition::patterns::ASCII_CLASSES;
use super::cursor::Cursor;
use super::operand::{
    MAX_OPERATORS, arithmetic, in_parentheses, negative, operand, second_argument, too_many_operators,
};
use super::{Parsed, unknown_word};
use crate::ast::{ArithmeticDecl, LimitedDecl, LiteralDecl, Operand, Overflow};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, Name, SpanId, is_narrowed_integer};
use proc_macro2::{Delimiter, Ident, TokenTree};

const METHODS: [(&str, Arithmetic, Option<Overflow>); 8] = [
    ("saturating_add", Arithmetic::Add, Some(Overflow::Saturate)),
    ("saturating_sub", Arithmetic::Sub, Some(Overflow::Saturate)),
    ("saturating_mul", Arithmetic::Mul, Some(Overflow::Saturate)),
    ("wrapping_add", Arithmetic::Add, Some(Overflow::Wrap)),
    ("wrapping_sub", Arithmetic::Sub, Some(Overflow::Wrap)),
    ("wrapping_mul", Arithmetic::Mul, Some(Overflow::Wrap)),
    ("min", Arithmetic::Min, None),
    ("max", Arithmetic::Max, None),
];

/// The other methods, most of which stand for several operations.
const COMPOUND_METHODS: [&str; 7] =
    ["clamp", "abs", "abs_diff", "div_euclid", "rem_euclid", "wrapping_div", "wrapping_rem"];

/// Returns true for a method that makes a condition of a path.
pub(super) fn is_test(method: &Ident) -> bool {
    let tests = ["is_some", "is_none", "is_empty", "isEmpty", "contains", "includes", "has"];
    tests.into_iter().chain(ASCII_CLASSES.map(|(name, _)| name)).any(|test| method == test)
}

/// Applies the methods that follow a value.
pub(super) fn calls(cursor: &mut Cursor<'_>, mut value: Operand) -> Parsed<Operand> {
    for _ in 0..MAX_OPERATORS {
        if !cursor.peek_method() || matches!(cursor.peek_second(), Some(TokenTree::Ident(word)) if is_test(word)) {
            return Ok(value);
        }
        value = within_limit(method(cursor, value)?)?;
    }
    Err(too_many_operators(cursor.location()).into())
}

/// Applies the casts that follow a value.
pub(super) fn casts(cursor: &mut Cursor<'_>, mut value: Operand) -> Parsed<Operand> {
    for _ in 0..MAX_OPERATORS {
        if !matches!(cursor.peek_second(), Some(TokenTree::Ident(_))) || cursor.take_word("as").is_none() {
            return Ok(value);
        }
        value = within_limit(cast(cursor, value)?)?;
    }
    Err(too_many_operators(cursor.location()).into())
}

/// Limits the operators across parentheses, because each method or cast becomes up to four levels of a tree.
fn within_limit(value: Operand) -> Parsed<Operand> {
    if value.operators() > 2 * MAX_OPERATORS { Err(too_many_operators(value.location()).into()) } else { Ok(value) }
}

/// `.wrapping_add(b)`
fn method(cursor: &mut Cursor<'_>, receiver: Operand) -> Parsed<Operand> {
    cursor.punct(".")?;
    let Name { text, at } = cursor.name("a method")?;
    if COMPOUND_METHODS.contains(&text.as_str()) {
        let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
        return in_parentheses(cursor, &group, |arguments| compound(&text, at, receiver, arguments));
    }

    let Some((_, operator, overflow)) = METHODS.into_iter().find(|(name, ..)| *name == text) else {
        let known = [&METHODS.map(|it| it.0)[..], &COMPOUND_METHODS].concat();
        let problem = unknown_word(&text, at, format!("there is no method `{text}`"), "methods of numbers", &known);
        let help = advice(&text).map(str::to_owned);
        return Err(if help.is_some() { problem.maybe_help(help).fix(Vec::new()) } else { problem }.into());
    };

    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    let number = arithmetic(operator, at, receiver, in_parentheses(cursor, &group, operand)?);
    Ok(match overflow {
        Some(overflow) => Operand::Limited(Box::new(LimitedDecl { overflow, number })),
        None => number,
    })
}

fn compound(method: &str, at: SpanId, receiver: Operand, arguments: &mut Cursor<'_>) -> Parsed<Operand> {
    match method {
        "clamp" => {
            let raised = arithmetic(Arithmetic::Max, at, receiver, operand(arguments)?);
            Ok(arithmetic(Arithmetic::Min, at, raised, second_argument(arguments)?))
        }
        "abs_diff" => absolute(at, arithmetic(Arithmetic::Sub, at, receiver, operand(arguments)?)),
        "div_euclid" => Ok(euclidean(Arithmetic::Div, at, receiver, operand(arguments)?)),
        "rem_euclid" => Ok(euclidean(Arithmetic::Rem, at, receiver, operand(arguments)?)),
        "wrapping_div" => toward_zero(Arithmetic::Div, at, receiver, operand(arguments)?),
        "wrapping_rem" => toward_zero(Arithmetic::Rem, at, receiver, operand(arguments)?),
        _ => absolute(at, receiver),
    }
}

fn euclidean(operator: Arithmetic, at: SpanId, left: Operand, right: Operand) -> Operand {
    Operand::Arithmetic(Box::new(ArithmeticDecl { operator, at, left, right, is_euclidean: true }))
}

/// Creates `max(a, 0) / b - max(-a, 0) / b`, or the same with `%`. A divisor is positive, so nothing wraps around.
fn toward_zero(operator: Arithmetic, at: SpanId, dividend: Operand, divisor: Operand) -> Parsed<Operand> {
    check_repeatable(at, &dividend)?;
    check_repeatable(at, &divisor)?;
    let above = euclidean(operator, at, at_least_zero(at, dividend.clone()), divisor.clone());
    let below = euclidean(operator, at, at_least_zero(at, negative(at, dividend)), divisor);
    Ok(arithmetic(Arithmetic::Sub, at, above, below))
}

fn at_least_zero(at: SpanId, value: Operand) -> Operand {
    arithmetic(Arithmetic::Max, at, value, Operand::Literal(at, LiteralDecl::Int(0)))
}

/// Creates `max(max(a, -a), 0)`; the zero tells the range analysis the sign.
fn absolute(at: SpanId, value: Operand) -> Parsed<Operand> {
    check_repeatable(at, &value)?;
    Ok(at_least_zero(at, arithmetic(Arithmetic::Max, at, value.clone(), negative(at, value))))
}

/// Limits a value that is written twice, because nested calls double in size.
fn check_repeatable(at: SpanId, value: &Operand) -> Parsed<()> {
    if value.has_aggregate() || 2 * value.operators() > MAX_OPERATORS {
        let problem =
            Diagnostic::new(Code::NestingTooDeep, at, "this method takes no count, no sum and no value this long");
        return Err(problem.help("write two cases, one for each sign").into());
    }
    Ok(())
}

/// Returns what stands for a well-known method of Rust.
fn advice(method: &str) -> Option<&'static str> {
    Some(match method {
        "push" | "push_back" => "write `set { list = append(self.list, value) }`",
        "unwrap" => "require `is some` before it, and then read the value itself",
        "unwrap_or" | "map_or" | "is_some_and" => "test `is some` in a guard, and write another one for `is none`",
        "clone" => "remove it: values are copied where they are needed",
        "iter" => "write `all x in list: ...`, `some x in list: ...` or `sum(x for x in list)`",
        _ => return None,
    })
}

/// `u8`, after `as`. As in Rust, the number wraps around. The widest types keep it as it is.
fn cast(cursor: &mut Cursor<'_>, value: Operand) -> Parsed<Operand> {
    let ty = cursor.parser().number_type(cursor.name("an integer type")?);
    let is_widest = ty.text == "Int" || is_narrowed_integer(&ty.text);
    let number = Operand::Conversion(ty, Box::new(value));
    Ok(if is_widest { number } else { Operand::Limited(Box::new(LimitedDecl { overflow: Overflow::Wrap, number })) })
}
