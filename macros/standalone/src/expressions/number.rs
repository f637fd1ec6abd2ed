//! Numbers, which are exact in the declaration, in Rust's integer types.
//!
//! [`exact`] computes in a type that has every result which the types of the operands allow. [`modular`] computes modulo the size
//! of a given type. That is exact for a stored number, which the declaration proves to fit. So no operation overflows.

use super::bits::BitFields;
use super::code::Code;
use super::constant::{hexadecimal, literal, wrapped};
use super::elements;
use super::integer::Integer;
use super::interval::{INSTANTS, exponent, interval, of_operation, single};
use super::place::{Place, index_ident};
use super::reading::Reading;
use crate::scope::Scope;
use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote};
use selvedge_spec::ir::{Arithmetic, Expr, IntRange, Literal, Time, Type, build};

/// The bits of the greatest number.
const ALL_BITS: u8 = 127;

pub(super) enum Number {
    /// It takes the type of its place.
    Constant(i128),
    Computed(Code, Integer, IntRange),
}

impl Number {
    pub(super) fn range(&self) -> IntRange {
        match *self {
            Self::Constant(number) => IntRange { low: number, high: number },
            Self::Computed(_, _, range) => range,
        }
    }

    fn ty(&self) -> Option<Integer> {
        if let Self::Computed(_, ty, _) = self { Some(*ty) } else { None }
    }

    /// Converts it, modulo the size of a type.
    pub(super) fn to(&self, ty: Integer, scope: &Scope<'_>) -> Code {
        match self {
            Self::Constant(number) if ty == Integer::I128 => literal(*number, ty, scope),
            Self::Constant(number) => {
                let IntRange { low, high } = ty.range_in(scope.system);
                literal(low + (number - low).rem_euclid(high - low + 1), ty, scope)
            }
            Self::Computed(code, own, _) if *own == ty => code.clone(),
            Self::Computed(code, ..) => code.cast(ty),
        }
    }

    /// Does the same for the receiver of a method, whose type Rust does not infer.
    fn receiver(&self, ty: Integer, scope: &Scope<'_>) -> Code {
        let code = self.to(ty, scope);
        if self.ty().is_some() { code } else { code.cast(ty) }
    }
}

/// Chooses a type that has two operands and the result of an operation, if that can lie outside both.
pub(super) fn common_type(operands: [&Number; 2], result: Option<IntRange>, scope: &Scope<'_>) -> Integer {
    let has = |ty: Integer, operand: &Number| match *operand {
        Number::Constant(number) => ty.holds(operand.range()) || number == ty.range_in(scope.system).high,
        Number::Computed(_, own, range) => own == ty || ty.holds(range),
    };
    let own = operands.iter().filter_map(|operand| operand.ty());
    let wider = [Integer::Unsigned(32), Integer::Signed(32), Integer::Unsigned(64), Integer::I64];
    let fits = |ty: &Integer| operands.iter().all(|it| has(*ty, it)) && result.is_none_or(|range| ty.holds(range));
    own.chain(wider).find(fits).unwrap_or(Integer::I128)
}

fn integer(number: i128) -> Expr {
    Expr::Literal(Literal::Int(number))
}

pub(super) fn exact(number: &Expr, reading: &Reading<'_>) -> Number {
    let scope = reading.scope;
    let range = interval(number, reading);
    if let Some(number) = single(range) {
        return Number::Constant(number);
    }
    let (code, ty) = match number {
        Expr::Convert(_, inner) | Expr::Time(Time::Millis(inner)) => return exact(inner, reading),
        Expr::Time(Time::Instant(inner)) => return exact(&clamped(inner), reading),
        Expr::Arithmetic(..) if let Some(fields) = BitFields::find(number, ALL_BITS, reading) => {
            fields.code(|operand, ty| modular(operand, ty, reading), reading)
        }
        Expr::Arithmetic(operator, left, right) => return operation(*operator, [left, right], range, reading),
        Expr::Path(path) => {
            let place = Place::of(path, reading).scalar(scope);
            (place.code, Integer::of(place.ty, scope.system))
        }
        Expr::Time(Time::Now) => (Code::tight(quote!(now.0)), Integer::I64),
        Expr::Position(depth) => (Code::tight(index_ident(*depth)), Integer::Usize),
        Expr::Elements(list) => elements::number(list, reading),
        _ => unreachable!("the calendar needs the runtime, and all else is no number"),
    };
    Number::Computed(code, ty, range)
}

fn clamped(millis: &Expr) -> Expr {
    let at_most = build::compute(Arithmetic::Min, millis.clone(), integer(INSTANTS.high));
    build::compute(Arithmetic::Max, at_most, integer(INSTANTS.low))
}

fn operation(operator: Arithmetic, [left, right]: [&Expr; 2], range: IntRange, reading: &Reading<'_>) -> Number {
    let scope = reading.scope;
    let [left_range, right_range] = [left, right].map(|operand| interval(operand, reading));
    match operator {
        Arithmetic::Min | Arithmetic::Max => {
            let [smaller, greater] = if operator == Arithmetic::Min { [left, right] } else { [right, left] };
            if left_range.high <= right_range.low {
                return exact(smaller, reading);
            }
            if right_range.high <= left_range.low {
                return exact(greater, reading);
            }
            if let Some(number) = saturating(operator, left, right_range, range, reading) {
                return number;
            }
        }
        Arithmetic::Rem if left_range.low >= 0 && left_range.high < right_range.low => return exact(left, reading),
        Arithmetic::Rem if let Some(bits) = exponent(right, reading) => {
            let ty = Integer::unsigned(bits);
            return Number::Computed(masked(modular(left, ty, reading), bits, ty), ty, range);
        }
        Arithmetic::Bits(operation, bits) => {
            let ty = Integer::unsigned(bits);
            let [left, right] = [left, right].map(|operand| modular(operand, ty, reading));
            return Number::Computed(masked(left.binary(operation.symbol(), &right), bits, ty), ty, range);
        }
        _ => {}
    }

    let shift = exponent(right, reading);
    let mut operands = [left, right].map(|operand| exact(operand, reading));
    let grows = matches!(operator, Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul);
    let ty = common_type([&operands[0], &operands[1]], grows.then_some(range), scope);
    if matches!((operator, &operands[0]), (Arithmetic::Min | Arithmetic::Max, Number::Constant(_))) {
        operands.reverse();
    }
    let [left, right] = &operands;
    let call = |method: &str| {
        let method = format_ident!("{method}");
        let right = right.to(ty, scope);
        left.receiver(ty, scope).then(quote!(.#method(#right)))
    };
    let code = match operator {
        Arithmetic::Min | Arithmetic::Max => call(operator.symbol()),
        Arithmetic::Div if let Some(bits) = shift => {
            left.to(ty, scope).binary(">>", &literal(bits.into(), Integer::I64, scope))
        }
        Arithmetic::Div if left_range.low < 0 => call("div_euclid"),
        Arithmetic::Rem if left_range.low < 0 => call("rem_euclid"),
        // Only the guards keep it within 128 bits.
        _ if grows && of_operation(operator, left_range, right_range).is_none() => call(wrapping(operator)),
        _ => left.to(ty, scope).binary(operator.symbol(), &right.to(ty, scope)),
    };
    Number::Computed(code, ty, range)
}

/// Keeps the lowest bits of a number.
fn masked(code: Code, bits: u8, ty: Integer) -> Code {
    if ty == Integer::Unsigned(bits) { code } else { code.binary("&", &hexadecimal((1 << bits) - 1)) }
}

const fn wrapping(operator: Arithmetic) -> &'static str {
    match operator {
        Arithmetic::Add => "wrapping_add",
        Arithmetic::Sub => "wrapping_sub",
        _ => "wrapping_mul",
    }
}

/// Recognises `min(a + b, MAX)` and `max(a - b, 0)` of an unsigned type.
fn saturating(
    operator: Arithmetic,
    number: &Expr,
    limit: IntRange,
    range: IntRange,
    reading: &Reading<'_>,
) -> Option<Number> {
    let Expr::Arithmetic(inner, left, right) = number else { return None };
    let is_simple = |operand: &Expr| !matches!(operand, Expr::Arithmetic(..));
    if !is_simple(left) || !is_simple(right) {
        return None;
    }
    let scope = reading.scope;
    let [left, right] = [left, right].map(|operand| exact(operand, reading));
    let ty = common_type([&left, &right], None, scope);
    let ends = ty.range_in(scope.system);
    let method = match (operator, inner, single(limit)?) {
        (Arithmetic::Min, Arithmetic::Add, limit) if ends.low == 0 && limit == ends.high => quote!(saturating_add),
        (Arithmetic::Max, Arithmetic::Sub, 0) if ends.low == 0 => quote!(saturating_sub),
        _ => return None,
    };
    let right = right.to(ty, scope);
    Some(Number::Computed(left.receiver(ty, scope).then(quote!(.#method(#right))), ty, range))
}

pub(super) fn modular(number: &Expr, ty: Integer, reading: &Reading<'_>) -> Code {
    let scope = reading.scope;
    let range = interval(number, reading);
    match number {
        _ if single(range).is_some() => {}
        Expr::Convert(_, inner) => return modular(inner, ty, reading),
        Expr::Arithmetic(Arithmetic::Add | Arithmetic::Mul, ..)
            if let Some(fields) = BitFields::find(number, ty.bits(), reading) =>
        {
            let (code, own) = fields.code(|operand, ty| modular(operand, ty, reading), reading);
            return if own == ty { code } else { code.cast(ty) };
        }
        Expr::Arithmetic(Arithmetic::Rem, left, right) if let Some(bits) = exponent(right, reading) => {
            let IntRange { low, high } = ty.range_in(scope.system);
            if 1 << bits > high - low {
                return modular(left, ty, reading);
            }
        }
        Expr::Arithmetic(operator @ (Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul), left, right) => {
            let is_exact = [number, left, right].iter().all(|part| ty.holds(interval(part, reading)));
            let receiver = match single(interval(left, reading)) {
                Some(number) if !is_exact => Number::Constant(number).receiver(ty, scope),
                _ => modular(left, ty, reading),
            };
            let right = modular(right, ty, reading);
            let method = format_ident!("{}", wrapping(*operator));
            return if is_exact {
                receiver.binary(operator.symbol(), &right)
            } else {
                receiver.then(quote!(.#method(#right)))
            };
        }
        _ => {}
    }
    exact(number, reading).to(ty, scope)
}

/// A number as a value of the type of the field that receives it.
pub(super) fn stored(number: &Expr, ty: &Type, reading: &Reading<'_>) -> TokenStream {
    let code = modular(number, Integer::of(ty, reading.scope.system), reading);
    wrapped(code.into_token_stream(), ty, reading.scope)
}

/// The instant that is nearest to a number of milliseconds.
pub(crate) fn instant(millis: &Expr, reading: &Reading<'_>) -> TokenStream {
    stored(&clamped(millis), &Type::Timestamp, reading)
}
