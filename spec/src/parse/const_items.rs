//! `const` items, whose values the parser computes.

use super::constant_types::with_type;
use super::cursor::Cursor;
use super::literal::{INTEGERS, constant, is_integer_type};
use super::{Parsed, Parser, operand};
use crate::ast::{
    ArithmeticDecl, Attributes, BitOperator, CompoundForm, ConstDecl, LiteralDecl, Operand, Selector, ValueDecl,
};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Sink};
use crate::ir::{Arithmetic, Name, PointerWidth, SpanId, rust_integer_range};
use proc_macro2::Delimiter;
use selvedge_instant::millis::LONGEST;

/// The most values in a constant. A record of two earlier constants has twice as many as they have.
const MAX_VALUES: usize = 256;

/// `const NAME = literal;`, `const NAME = 4 * 1024;` or `const NAME = Record { field = constant };`
pub(super) fn const_(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<ConstDecl> {
    let name = cursor.name("a constant")?;
    if name.text.starts_with(|letter: char| !letter.is_uppercase()) {
        let message = format!("the constant `{name}` does not begin with a capital letter");
        let problem = Diagnostic::new(Code::ReservedName, name.at, message);
        return Err(problem.help("write it in capitals: the words of the language are in lower case").into());
    }
    let ty = cursor.take_punct(":").map(|_| constant_type(cursor)).transpose()?;
    cursor.punct("=")?;

    let is_computed =
        cursor.rest().len() > 1 || cursor.peek_group(Delimiter::Parenthesis) || cursor.peek_group(Delimiter::Bracket);
    let value = if is_computed && !cursor.peek_record() {
        evaluated(&operand::operand(cursor)?, name.at, ty.as_ref(), cursor.parser())?
    } else if let Some(value) = constant(cursor, name.at)? {
        evaluated(&value, name.at, ty.as_ref(), cursor.parser())?
    } else if let Some(record) = super::constructors::record_value(cursor)? {
        record
    } else {
        return Err(cursor.expected("an integer, a duration, a text, `true`, `false`, an array or a record").into());
    };
    if let Some(ty) = &ty
        && matches!(value, Operand::Record(_))
    {
        check_type(ty, &value, cursor.parser())?;
    }
    if count_values(&value)? > MAX_VALUES {
        let message = format!("the constant `{name}` has more than {MAX_VALUES} values");
        return Err(Diagnostic::new(Code::NestingTooDeep, name.at, message).help("split it up").into());
    }

    let integer_type = ty.filter(|ty| is_integer_type(&ty.text));
    if let Some(ty) = &integer_type {
        cursor.parser().constant_types.insert(name.at, &ty.text);
    }
    cursor.parser().constants.borrow_mut().or_insert(name.as_str(), (value.clone(), name.at));
    Ok(ConstDecl { attributes, name, integer_type, value })
}

/// The type of a constant. For `[u8; 4]` or `&[u8]`, that is the type of the elements.
fn constant_type(cursor: &mut Cursor<'_>) -> Parsed<Name> {
    cursor.take_punct("&");
    match cursor.take_group(Delimiter::Bracket) {
        Some(brackets) => constant_type(&mut Cursor::inside(cursor.parser(), &brackets)),
        None => cursor.name("a type"),
    }
}

/// Computes a constant, or each element of an array. These keep their type.
fn evaluated(value: &Operand, at: SpanId, ty: Option<&Name>, parser: &Parser<'_>) -> Parsed<Operand> {
    let ValueDecl::List(at, items) = ValueDecl::from(value.clone()) else {
        let range = ty.and_then(|ty| {
            if ty.text == "i64" { Some((i64::MIN.into(), i64::MAX.into())) } else { parser.integer_range(&ty.text) }
        });
        let constant = Operand::Literal(at, evaluate(value, range, parser.sink)?);
        return ty.map_or(Ok(()), |ty| check_type(ty, &constant, parser)).map(|()| constant);
    };
    let element = |item: ValueDecl| {
        Ok(match item.into_operand(at) {
            variant @ Operand::Path(_) => variant.into(),
            item => match (evaluated(&item, at, ty, parser)?, ty) {
                (number @ Operand::Literal(_, LiteralDecl::Int(_)), Some(ty)) => {
                    with_type(number, parser.number_type(ty.clone())).into()
                }
                (other, _) => other.into(),
            },
        })
    };
    Ok(ValueDecl::List(at, items.into_iter().map(element).collect::<Parsed<_>>()?).into_operand(at))
}

/// Checks the type of `const N: u8 = 1;`. It has no other effect.
fn check_type(ty: &Name, value: &Operand, parser: &Parser<'_>) -> Parsed<()> {
    let fits = match (ty.as_str(), value) {
        ("i64" | "Int", Operand::Literal(_, LiteralDecl::Int(_)))
        | ("bool" | "Bool", Operand::Literal(_, LiteralDecl::Bool(_)))
        | ("Duration", Operand::Literal(_, LiteralDecl::Duration(_)))
        | ("String", Operand::Literal(_, LiteralDecl::Text(_))) => true,
        (name, Operand::Literal(_, LiteralDecl::Int(number))) => {
            parser.integer_range(name).is_some_and(|(low, high)| (low..=high).contains(number))
        }
        (name, Operand::Record(record)) => record.name.text == name,
        _ => false,
    };
    if fits {
        return Ok(());
    }
    let problem = Diagnostic::new(Code::TypeMismatch, ty.at, format!("`{value}` is no `{ty}`"));
    Err(problem.help("correct the value, or remove the type: a constant is checked where it is used").into())
}

/// Computes a constant from literals. `range` is that of its type, which `!` and `<<` need.
pub(super) fn evaluate(value: &Operand, range: Option<(i128, i128)>, sink: &Sink) -> Parsed<LiteralDecl> {
    let result = match value {
        Operand::Literal(_, literal) => Some(literal.clone()),
        Operand::Arithmetic(it) => {
            let left = evaluate(&it.left, range, sink)?;
            let right = evaluate(&it.right, range, sink)?;
            if !sink.ignores_lints() {
                refuse_negative_dividend(it, &left, &right)?;
            }
            apply(it.operator, &left, &right)
        }
        Operand::Compound(compound) => evaluate_compound(&compound.form, range, sink)?.map(LiteralDecl::Int),
        Operand::Limited(cast) if let Operand::Conversion(ty, number) = &cast.number => {
            // The value of a cast has no type that is known here, so it must not wrap around.
            let fits = |number: &i128| {
                rust_integer_range(&ty.text, PointerWidth::Narrow)
                    .is_some_and(|(low, high)| (low..=high).contains(number))
            };
            integer_of(number, None, sink)?.filter(fits).map(LiteralDecl::Int)
        }
        _ => None,
    };
    let problem = || Diagnostic::new(Code::TypeMismatch, value.location(), format!("`{value}` is not a constant"));
    result.ok_or_else(|| problem().help("compute it from literals and the constants above, within 64 bits").into())
}

fn integer_of(value: &Operand, range: Option<(i128, i128)>, sink: &Sink) -> Parsed<Option<i128>> {
    Ok(if let LiteralDecl::Int(number) = evaluate(value, range, sink)? { Some(number) } else { None })
}

/// Computes an operation on bits, or the length of an array. Returns `None` if a shift loses bits.
fn evaluate_compound(form: &CompoundForm, range: Option<(i128, i128)>, sink: &Sink) -> Parsed<Option<i128>> {
    Ok(match form {
        CompoundForm::Typed(_, number) => integer_of(number, range, sink)?,
        CompoundForm::Not(number) => {
            integer_of(number, range, sink)?.zip(range).map(|(number, (low, high))| low + high - number)
        }
        CompoundForm::Part(list, Selector::Length)
            if let Some(CompoundForm::Value(ValueDecl::List(_, items))) = list.form() =>
        {
            Some(items.len() as i128)
        }
        CompoundForm::Bits(operator, left, right) => {
            let Some((left, right)) = integer_of(left, range, sink)?.zip(integer_of(right, range, sink)?) else {
                return Ok(None);
            };
            let (low, high) = range.unwrap_or(INTEGERS.into_inner());
            match operator {
                BitOperator::Each(operation) => Some(operation.apply(left, right)),
                _ if !(0..64).contains(&right) => None,
                BitOperator::Left => left.checked_mul(1 << right).filter(|result| (low..=high).contains(result)),
                BitOperator::Right => Some(left >> right),
            }
        }
        _ => None,
    })
}

/// Refuses `-7 / 2` and `-7 % 2`.
fn refuse_negative_dividend(decl: &ArithmeticDecl, left: &LiteralDecl, right: &LiteralDecl) -> Parsed<()> {
    let (&LiteralDecl::Int(dividend @ ..0) | &LiteralDecl::Duration(dividend @ ..0)) = left else { return Ok(()) };
    let &LiteralDecl::Int(divisor @ 1..) = right else { return Ok(()) };
    let in_rust = match decl.operator {
        Arithmetic::Div if !decl.is_euclidean => dividend / divisor,
        Arithmetic::Rem if !decl.is_euclidean => dividend % divisor,
        _ => return Ok(()),
    };

    let message = format!("`{}` is negative, so `{}` could round in two ways", decl.left, decl.operator.symbol());
    let help = format!(
        "write `{}` to round down, or `{in_rust}{}` to round toward zero, as Rust does",
        decl.as_method("div_euclid", "rem_euclid"),
        if matches!(left, LiteralDecl::Duration(_)) { "ms" } else { "" }
    );
    Err(Diagnostic::new(Code::TwoReadings, decl.at, message).help(help).into())
}

fn apply(operator: Arithmetic, left: &LiteralDecl, right: &LiteralDecl) -> Option<LiteralDecl> {
    use Arithmetic::{Add, Div, Max, Min, Mul, Rem, Sub};
    use LiteralDecl::{Duration, Int};
    let exact = |a, b| operator.apply(a, b).filter(|result| INTEGERS.contains(result));
    match (operator, left, right) {
        (Div | Rem, _, Int(..=0)) => None,
        (_, &Int(a), &Int(b)) => exact(a, b).map(Int),
        (Add | Sub | Min | Max, &Duration(a), &Duration(b))
        | (Mul | Div, &Duration(a), &Int(b))
        | (Mul, &Int(a), &Duration(b)) => exact(a, b).filter(|millis| millis.abs() <= LONGEST.into()).map(Duration),
        _ => None,
    }
}

/// Counts the values in a constant, with its records. Returns an error for a part that is read or computed.
fn count_values(value: &Operand) -> Parsed<usize> {
    match value {
        Operand::Literal(..) => Ok(1),
        // An array has a limit of its own.
        _ if matches!(value.form(), Some(CompoundForm::Value(ValueDecl::List(..)))) => Ok(1),
        // A single word is a variant.
        Operand::Path(path) if path.bare().is_some() => Ok(1),
        Operand::Record(record) => {
            let values = record.fields.iter().filter_map(|(_, value)| value.as_ref());
            Ok(1 + values.map(count_values).sum::<Parsed<usize>>()?)
        }
        other => {
            let problem = Diagnostic::new(Code::TypeMismatch, other.location(), format!("`{other}` is not a constant"));
            Err(problem.help("write a value").into())
        }
    }
}
