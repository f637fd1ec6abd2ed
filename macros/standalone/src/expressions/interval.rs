//! The values that a number can have, by the types of what it reads. They decide in which Rust type it is computed.

use super::integer::Integer;
use super::reading::Reading;
use selvedge_instant::{Instant, millis};
use selvedge_spec::ir::{Arithmetic, BitOperation, Expr, IntRange, ListQuery, Literal, System, Time, Type, TypeKind};

pub(super) const INSTANTS: IntRange = IntRange { low: millis::FIRST as i128, high: millis::LAST as i128 };

/// Returns the value of a constant number, or the milliseconds of a constant instant.
pub(super) fn constant_number(literal: &Literal) -> Option<i128> {
    match literal.base() {
        Literal::Int(number) => Some(*number),
        Literal::Timestamp(text) => Some(Instant::read(text)?.millis_rounded_up().into()),
        _ => None,
    }
}

/// Returns the only number of an interval.
pub(super) fn single(range: IntRange) -> Option<i128> {
    if range.low == range.high { Some(range.low) } else { None }
}

/// Returns `n` for the constant 2ⁿ, up to 64.
pub(super) fn exponent(number: &Expr, reading: &Reading<'_>) -> Option<u8> {
    let number = single(interval(number, reading))?;
    (0..=64).find(|bits| number == 1 << bits)
}

pub(super) fn interval(number: &Expr, reading: &Reading<'_>) -> IntRange {
    match number {
        Expr::Literal(literal) => {
            let number = constant_number(literal).expect("only numbers are computed with");
            IntRange { low: number, high: number }
        }
        Expr::Path(path) => of_type(reading.type_of(path), reading.scope.system),
        Expr::Convert(_, inner) | Expr::Time(Time::Millis(inner)) => interval(inner, reading),
        Expr::Time(Time::Instant(inner)) => {
            let IntRange { low, high } = interval(inner, reading);
            IntRange { low: INSTANTS.nearest(low), high: INSTANTS.nearest(high) }
        }
        Expr::Time(_) => INSTANTS,
        Expr::Arithmetic(operator, left, right) => {
            of_operation(*operator, interval(left, reading), interval(right, reading)).unwrap_or(Integer::I128.widest())
        }
        Expr::Elements(elements) if let ListQuery::Sum(path) = &elements.query => {
            if !elements.is_item() {
                return IntRange::INT;
            }
            let IntRange { low, high } = of_type(reading.in_list(&elements.list).type_of(path), reading.scope.system);
            IntRange { low: low.min(0), high: high.max(0) }
        }
        Expr::Elements(_) | Expr::Position(_) => Integer::Usize.widest(),
        _ => unreachable!("only numbers are computed with"),
    }
}

fn of_type(ty: &Type, system: &System) -> IntRange {
    match ty {
        Type::Timestamp => INSTANTS,
        Type::Named(id) if system.type_def(*id).is_rust_integer => Integer::of(ty, system).widest(),
        Type::Named(id) if let TypeKind::Newtype(base, limit) = &system.type_def(*id).kind => {
            limit.range().unwrap_or_else(|| of_type(base, system))
        }
        _ => IntRange::INT,
    }
}

/// Returns `None` if the types alone do not keep the result within 128 bits.
pub(super) fn of_operation(operator: Arithmetic, left: IntRange, right: IntRange) -> Option<IntRange> {
    if let (Some(left), Some(right)) = (single(left), single(right)) {
        return operator.apply(left, right).map(|number| IntRange { low: number, high: number });
    }
    match operator {
        Arithmetic::Rem if left.low >= 0 && left.high < right.low => Some(left),
        Arithmetic::Rem => Some(IntRange { low: 0, high: right.high - 1 }),
        Arithmetic::Bits(operation, width) => {
            let all = (1 << width) - 1;
            let [left, right] = [left, right].map(|it| if it.low < 0 { all } else { it.high.min(all) });
            let filled = (left.max(right) + 1).cast_unsigned().next_power_of_two().cast_signed() - 1;
            Some(IntRange { low: 0, high: if operation == BitOperation::And { left.min(right) } else { filled } })
        }
        // A divisor is positive, so each of these has its extremes at the corners.
        Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul | Arithmetic::Div | Arithmetic::Min | Arithmetic::Max => {
            let corners =
                [(left.low, right.low), (left.low, right.high), (left.high, right.low), (left.high, right.high)];
            let results: Vec<_> = corners.iter().map(|(a, b)| operator.apply(*a, *b)).collect::<Option<_>>()?;
            Some(IntRange { low: *results.iter().min()?, high: *results.iter().max()? })
        }
    }
}
