//! Literals and named constants. The parser replaces the name of a constant by its value, so a constant can stand
//! wherever a literal can, also in a range or a bound.

use super::constant_types::with_type;
use super::cursor::Cursor;
use super::recovery::is_punct;
use super::{Parsed, Parser, operand};
use crate::ast::{
    ArithmeticDecl, Attributes, BitOperator, CompoundForm, ConstDecl, LiteralDecl, Operand, Selector, ValueDecl,
};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit, Sink};
use crate::foreign_words::time_unit;
use crate::ir::{Arithmetic, Name, PointerWidth, SpanId, rust_integer_range};
use proc_macro2::{Delimiter, Spacing, TokenTree};
use selvedge_instant::millis::{LONGEST, UNITS};
use std::ops::RangeInclusive;

/// The most values in a constant. A record of two earlier constants has twice as many as they have.
const MAX_VALUES: usize = 256;

/// The integers that some type has, and the number at which a `u64` wraps around.
const INTEGERS: RangeInclusive<i128> = i64::MIN as i128..=1 << 64;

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
    } else if let Some(record) = operand::record_value(cursor)? {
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

    if let Some(ty) = ty.filter(|ty| is_integer_type(&ty.text)) {
        cursor.parser().constant_types.insert(name.at, &ty.text);
    }
    cursor.parser().constants.borrow_mut().or_insert(name.as_str(), (value.clone(), name.at));
    Ok(ConstDecl { attributes, name, value })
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

fn is_integer_type(name: &str) -> bool {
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
