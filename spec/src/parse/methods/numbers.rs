//! The methods of numbers.

use super::MethodCall;
use crate::ast::{
    ArithmeticDecl, BitOperator, CompoundForm, ConditionDecl, LimitedDecl, LiteralDecl, Operand, Overflow, Pattern,
    ValueDecl,
};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, BitOperation, Comparison, Name, SpanId};
use crate::parse::Parsed;
use crate::parse::constant_types::with_type;
use crate::parse::cursor::Cursor;
use crate::parse::operand::{MAX_OPERATORS, arithmetic, negative, operand, second_argument};

/// The operations after `saturating_`, `wrapping_` and `checked_`.
const OPERATIONS: [(&str, Arithmetic); 3] =
    [("add", Arithmetic::Add), ("sub", Arithmetic::Sub), ("mul", Arithmetic::Mul)];

const METHODS: [&str; 22] = [
    "saturating_add",
    "saturating_sub",
    "saturating_mul",
    "wrapping_add",
    "wrapping_sub",
    "wrapping_mul",
    "checked_add",
    "checked_sub",
    "checked_mul",
    "min",
    "max",
    "clamp",
    "abs",
    "abs_diff",
    "div_euclid",
    "rem_euclid",
    "wrapping_div",
    "wrapping_rem",
    "div_ceil",
    "is_multiple_of",
    "to_ascii_lowercase",
    "to_ascii_uppercase",
];

/// The methods of `u8`, each with the first and the last byte of its ranges.
const ASCII_CLASSES: [(&str, &[&[u8; 2]]); 11] = [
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

pub(super) fn names() -> Vec<&'static str> {
    METHODS.into_iter().chain(ASCII_CLASSES.map(|(name, _)| name)).collect()
}

pub(super) fn call(MethodCall { receiver, name }: MethodCall, arguments: &mut Cursor<'_>) -> Parsed<Operand> {
    let Name { text, at } = name;
    if let Some(test) = ascii_test(&text, at, &receiver) {
        return Ok(test.into_operand(at));
    }
    if let Some((mode, verb)) = text.split_once('_')
        && let Some((_, operator)) = OPERATIONS.into_iter().find(|(name, _)| *name == verb)
    {
        let argument = operand(arguments)?;
        let are_constants = [&receiver, &argument].iter().all(|side| matches!(side, Operand::Literal(..)));
        let mut number = arithmetic(operator, at, receiver, argument);
        if are_constants {
            crate::parse::constant_types::restore(arguments.parser(), &mut number);
        }
        let overflow = if mode == "wrapping" { Overflow::Wrap } else { Overflow::Saturate };
        return Ok(match mode {
            "checked" => CompoundForm::IfItFits(number).at(at),
            _ => Operand::Limited(Box::new(LimitedDecl { overflow, number })),
        });
    }

    match text.as_str() {
        "min" => Ok(arithmetic(Arithmetic::Min, at, receiver, operand(arguments)?)),
        "max" => Ok(arithmetic(Arithmetic::Max, at, receiver, operand(arguments)?)),
        "clamp" => {
            let raised = arithmetic(Arithmetic::Max, at, receiver, operand(arguments)?);
            Ok(arithmetic(Arithmetic::Min, at, raised, second_argument(arguments)?))
        }
        "abs_diff" => absolute(at, arithmetic(Arithmetic::Sub, at, receiver, operand(arguments)?))
            .map(|it| CompoundForm::Distance(it).at(at)),
        "div_euclid" => Ok(euclidean(Arithmetic::Div, at, receiver, operand(arguments)?)),
        "rem_euclid" => Ok(euclidean(Arithmetic::Rem, at, receiver, operand(arguments)?)),
        "wrapping_div" => toward_zero(Arithmetic::Div, at, receiver, operand(arguments)?),
        "wrapping_rem" => toward_zero(Arithmetic::Rem, at, receiver, operand(arguments)?),
        "div_ceil" => {
            let divisor = operand(arguments)?;
            let below = arithmetic(Arithmetic::Sub, at, divisor.clone(), Operand::integer(at, 1));
            Ok(arithmetic(Arithmetic::Div, at, arithmetic(Arithmetic::Add, at, receiver, below), divisor))
        }
        "is_multiple_of" => {
            let rest = euclidean(Arithmetic::Rem, at, receiver, operand(arguments)?);
            Ok(ConditionDecl::Compare(Comparison::Eq, at, rest, Operand::integer(at, 0)).into_operand(at))
        }
        "to_ascii_lowercase" => Ok(in_other_case("is_ascii_uppercase", at, receiver)),
        "to_ascii_uppercase" => Ok(in_other_case("is_ascii_lowercase", at, receiver)),
        _ => absolute(at, receiver),
    }
}

/// `[a, b]`, after `u16::from_be_bytes(` or `u16::from_le_bytes(`
pub(in crate::parse) fn from_bytes(arguments: &mut Cursor<'_>, ty: &Name, is_big_endian: bool) -> Parsed<Operand> {
    let parser = arguments.parser();
    let at = ty.at;
    let count = [("16", 2), ("32", 4), ("64", 8)].into_iter().find(|(bits, _)| ty.text.get(1..) == Some(bits));
    let mut bytes = match (ValueDecl::from(operand(arguments)?), count) {
        (ValueDecl::List(_, bytes), Some((_, count))) if bytes.len() == count => bytes,
        _ => {
            let problem = Diagnostic::new(Code::Syntax, at, "this takes each byte of an integer of 16, 32 or 64 bits");
            return Err(problem.help("write them in brackets: `u16::from_be_bytes([bytes[0], bytes[1]])`").into());
        }
    };
    if is_big_endian {
        bytes.reverse();
    }

    let named = |text: &str| parser.number_type(Name { text: text.to_owned(), at });
    let weighted = |(index, byte): (usize, ValueDecl)| {
        let wide = Operand::Conversion(named("u64"), Box::new(with_type(byte.into_operand(at), named("u8"))));
        arithmetic(Arithmetic::Mul, at, wide, Operand::integer(at, 1 << (8 * index)))
    };
    let sum =
        bytes.into_iter().enumerate().map(weighted).reduce(|sum, term| arithmetic(Arithmetic::Add, at, sum, term));
    let number = Operand::Conversion(named(&ty.text), Box::new(sum.expect("there are bytes")));
    Ok(Operand::Limited(Box::new(LimitedDecl { overflow: Overflow::Wrap, number })))
}

/// Returns the test of a class of bytes, if the method is one.
fn ascii_test(method: &str, at: SpanId, byte: &Operand) -> Option<ConditionDecl> {
    let (_, ranges) = ASCII_CLASSES.into_iter().find(|(name, _)| *name == method)?;
    let end = |end: u8| Operand::integer(at, end.into());
    let ranges =
        ranges.iter().map(|[low, high]| Pattern::Range(at, Some(end(*low)), Some((Comparison::Le, end(*high)))));
    Pattern::Or(ranges.collect()).test(byte)
}

/// Changes the case of the letters of a class.
fn in_other_case(class: &str, at: SpanId, byte: Operand) -> Operand {
    let is_letter = ascii_test(class, at, &byte).expect("it is a class");
    let other = CompoundForm::Bits(BitOperator::Each(BitOperation::Xor), byte.clone(), Operand::integer(at, 0x20));
    Operand::choice(at, is_letter, other.at(at), byte)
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
