//! Operations on bits. With a constant they become arithmetic, which the proofs know well. For a `u8`:
//!
//! | written | translated to |
//! |---|---|
//! | `a >> 4` | `a / 16` |
//! | `a << 4` | `a % 16 * 16` |
//! | `!a` | `255 - a` |
//! | `a & 0x30` | `a / 16 % 4 * 16` |
//! | `a \| 0x80` | `a % 128 + 128` |
//! | `a << 4 \| b`, if `b < 16` | `a % 16 * 16 + b` |
//!
//! A shift by a variable has one case for each amount. All else is an [`Arithmetic::Bits`].

use super::LocalScope;
use super::limited::ANY_TYPE;
use super::numbers::{Number, Unit};
use super::operands::{is_inverted_constant, is_untyped};
use super::parts::by_number;
use super::reduction::Rewritten;
use crate::analysis::Range;
use crate::ast::{BitOperator, CompoundForm, LiteralDecl, Operand};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, BitOperation, Expr, Literal, SpanId, Type};

/// The most parts of the copies of an operand that a mask makes. Masks within each other would multiply them.
const MAX_COPIED: usize = 40;

impl LocalScope<'_> {
    /// Splits a shift into one for each amount that it can have.
    pub(super) fn shift_by_constants(
        &self,
        at: SpanId,
        operator: BitOperator,
        left: &Operand,
        amount: &Operand,
    ) -> Option<Rewritten> {
        if matches!(amount, Operand::Literal(_, LiteralDecl::Int(_))) {
            return Some(Rewritten::Unchanged);
        }
        let width =
            self.scope.quietly(|| self.number(left)).and_then(|left| self.limits_of(&left.unit)).map_or(64, width_of);
        let found = self.range_here(&self.number(amount)?);
        let Range { low, high } = match found.outside(Range { low: 0, high: i128::from(width) - 1 }) {
            None => found,
            Some(_) if self.known.is_in_doubt() => Range::only(0),
            Some(value) => return self.refuse_shift(at, &amount.to_string(), value, width),
        };
        let shifted =
            |by| (by, CompoundForm::Bits(operator, left.clone(), Operand::integer(amount.location(), by)).at(at));
        Some(by_number(amount, (low..=high).map(shifted).collect()).into())
    }

    fn refuse_shift<T>(&self, at: SpanId, amount: &str, value: i128, width: u8) -> Option<T> {
        let problem = Diagnostic::new(Code::OutOfRange, at, format!("this may shift {width} bits by {value}"));
        let test = if value < 0 { ">= 0".to_owned() } else { format!("< {width}") };
        self.report(problem.help(format!("require `{amount} {test}` before it, or write `% {width}`")));
        None
    }

    /// The range of a Rust integer, `Int` included.
    pub(super) fn limits_of(&self, unit: &Unit) -> Option<Range> {
        let (Unit::Of(ty) | Unit::SumOf(ty)) = unit else { return None };
        let is_integer = *ty == Type::Int || self.is_rust_integer(&Unit::Of(ty.clone()));
        if is_integer { Some(Range::of_type(self.system, ty)) } else { None }
    }

    /// Resolves an operand whose result depends on its width, and returns the range of its type.
    fn with_width(&self, operand: &Operand, expected: Option<&Type>) -> Option<(Number, Range)> {
        let mut number = self.number_as(operand, expected)?;
        if let (Unit::Any | Unit::Count, Some(ty)) = (&number.unit, expected) {
            number.unit = self.unit(ty);
        }
        let Some(limits) = self.limits_of(&number.unit) else {
            let message = format!("the width of `{operand}` is unknown here");
            return self.wrong_place(
                operand.location(),
                &message,
                "give it an integer type, as in `1u32` or `x as u32`",
            );
        };
        Some((number, limits))
    }

    /// Resolves `!operand`.
    pub(super) fn inverted(&self, operand: &Operand, expected: Option<&Type>) -> Option<Number> {
        let (number, limits) = self.with_width(operand, expected)?;
        Number::constant(limits.low + limits.high).apply(Arithmetic::Sub, number)
    }

    /// Resolves `left << by` or `left >> by`.
    pub(super) fn shifted(
        &self,
        at: SpanId,
        operator: BitOperator,
        left: &Operand,
        by: i128,
        expected: Option<&Type>,
    ) -> Option<Number> {
        if let (BitOperator::Left, Operand::Literal(_, LiteralDecl::Int(value)), None, 0..7) =
            (operator, left, expected, by)
            && ANY_TYPE.covers(Range::only(value << by))
        {
            return Some(Number::constant(value << by));
        }
        let (number, limits) = if operator == BitOperator::Left {
            self.with_width(left, expected)?
        } else {
            let number = self.bit_operand(left, expected)?;
            let limits = self.limits_of(&number.unit).or_else(|| self.limits_of(&self.unit(expected?)));
            let limits = limits.unwrap_or(Range::INT);
            (number, limits)
        };
        let width = width_of(limits);
        if !(0..width.into()).contains(&by) {
            return self.refuse_shift(at, "the amount", by, width);
        }
        let factor = 1 << by;
        if operator == BitOperator::Right {
            return number.quotient(factor);
        }

        let kept = Range { low: limits.low / factor, high: limits.high / factor };
        self.wrapped_here(number, kept)?.times(factor)
    }

    fn bit_operand(&self, operand: &Operand, expected: Option<&Type>) -> Option<Number> {
        let number = self.number_as(operand, expected)?;
        if number.unit.is_time() {
            return self.wrong_place(
                operand.location(),
                &format!("{} has no bits", number.unit.noun()),
                "compute with integers",
            );
        }
        Some(number)
    }

    /// Resolves `left & right`, `left | right` or `left ^ right`.
    pub(super) fn bitwise(
        &self,
        at: SpanId,
        operation: BitOperation,
        sides: [&Operand; 2],
        expected: Option<&Type>,
    ) -> Option<Number> {
        let can_mask = operation == BitOperation::And && !sides.into_iter().all(is_untyped);
        let [left, right] = self.operands_as(sides, expected, &|side, expected| {
            let is_mask = can_mask && is_inverted_constant(side);
            self.bit_operand(side, expected.or(is_mask.then_some(&Type::Int)))
        })?;
        let unit = self.agree(at, left.unit.clone(), right.unit.clone())?;
        let own_limits =
            if let Unit::Of(ty) = &unit { Range::of_type(self.system, ty) } else { left.range.and(right.range) };
        let limits = self.limits_of(&unit).unwrap_or(if own_limits.low < 0 {
            Range::INT
        } else {
            Range { low: 0, high: u64::MAX.into() }
        });

        let number = match (left.range.constant(), right.range.constant()) {
            (Some(left), Some(right)) => Number::constant(operation.apply(left, right)),
            (Some(constant), None) | (None, Some(constant)) if !limits.covers(Range::only(constant)) => {
                let message = format!("{constant} is not in {}..={}, the range of its type", limits.low, limits.high);
                return self.wrong_place(at, &message, "write a number that is");
            }
            // That needs no remainder of a negative number, because the divisions round down.
            (None, Some(mask @ 0..)) if operation == BitOperation::And && left.range.low < 0 => {
                masked(&left, 64, mask)?
            }
            // The bits of a negative number are those of its remainder.
            _ => {
                let unsigned = Range { low: 0, high: limits.high - limits.low };
                let [left, right] = [left, right].map(|side| self.wrapped_here(side, unsigned));
                self.wrapped_here(self.unsigned_bitwise(operation, left?, right?)?, limits)?
            }
        };
        Some(Number { unit, ..number })
    }

    /// Does the same for numbers that are not negative, whatever their types permit.
    fn unsigned_bitwise(&self, operation: BitOperation, left: Number, right: Number) -> Option<Number> {
        // With a constant, the result does not depend on the conditions so far. So a guard and a value get the same expression.
        let has_constant = left.range.constant().or(right.range.constant()).is_some();
        let range = |side: &Number| if has_constant { side.range } else { self.range_here(side) };
        let highs = [&left, &right].map(|side| range(side).high.clamp(0, u64::MAX.into()));
        let [left_width, right_width] = highs.map(|high| width_of(Range { low: 0, high }));
        let are_disjoint = zeros(&left.expr) >= right_width.into() || zeros(&right.expr) >= left_width.into();
        if are_disjoint && operation != BitOperation::And {
            return left.apply(Arithmetic::Add, right);
        }

        let by_arithmetic = match (left.range.constant(), right.range.constant()) {
            (None, Some(constant)) => with_constant(operation, &left, left_width, constant),
            (Some(constant), None) => with_constant(operation, &right, right_width, constant),
            _ => None,
        };
        by_arithmetic.or_else(|| {
            // Above the width of the narrower operand, `|` and `^` keep the bits of the other.
            let width = left_width.min(right_width).max(1);
            if operation == BitOperation::And || left_width == right_width {
                return left.apply(Arithmetic::Bits(operation, width), right);
            }
            let [wide, narrow] = if left_width > right_width { [left, right] } else { [right, left] };
            if size_of(&wide.expr) > MAX_COPIED {
                return wide.apply(Arithmetic::Bits(operation, left_width.max(right_width)), narrow);
            }
            let low = wide
                .clone()
                .apply(Arithmetic::Rem, Number::constant(1 << width))?
                .apply(Arithmetic::Bits(operation, width), narrow)?;
            wide.quotient(1 << width)?.times(1 << width)?.sum(low)
        })
    }

    /// Wraps a number into a range, unless the conditions so far keep it there.
    pub(super) fn wrapped_here(&self, number: Number, limits: Range) -> Option<Number> {
        if limits.covers(number.range) || limits.covers(self.range_here(&number)) {
            Some(number)
        } else {
            number.wrapped(limits)
        }
    }
}

/// The number of bits in which the integers of a range differ.
fn width_of(range: Range) -> u8 {
    let bits = (range.high - range.low).max(0).cast_unsigned().checked_ilog2().map_or(0, |highest| highest + 1);
    bits.try_into().expect("it is at most 128")
}

/// Applies an operation to a number of some width and a constant; `None` if that needs too many copies of the number.
fn with_constant(operation: BitOperation, number: &Number, width: u8, constant: i128) -> Option<Number> {
    let masked = |mask: i128| masked(number, width, mask);
    let result = match operation {
        BitOperation::And => masked(constant)?,
        BitOperation::Or => masked(!constant)?.plus(constant)?,
        BitOperation::Xor => {
            masked(!constant)?.sum(Number::constant(constant).apply(Arithmetic::Sub, masked(constant)?)?)?
        }
    };
    let [own, all] = [number, &result].map(|it| size_of(&it.expr));
    if all <= own + MAX_COPIED { Some(result) } else { None }
}

/// Returns `number & mask`, as a sum with one term for each run of ones.
fn masked(number: &Number, width: u8, mask: i128) -> Option<Number> {
    let mut rest = mask & ((1 << width) - 1);
    let mut sum = Number::constant(0);
    while rest != 0 {
        let start = rest.trailing_zeros();
        let length = (rest >> start).trailing_ones();
        rest &= !(((1 << length) - 1) << start);

        let mut run = number.clone().quotient(1 << start)?;
        if !(Range { low: 0, high: (1 << length) - 1 }).covers(run.range) {
            run = run.apply(Arithmetic::Rem, Number::constant(1 << length))?;
        }
        sum = sum.sum(run.times(1 << start)?)?;
    }
    Some(sum)
}

fn size_of(number: &Expr) -> usize {
    let mut size = 0;
    number.visit(&mut |_| size += 1);
    size
}

/// The number of the lowest bits that are 0 in every value of a number.
fn zeros(number: &Expr) -> u32 {
    match number {
        Expr::Literal(literal) if let Literal::Int(constant) = literal.base() => constant.trailing_zeros(),
        Expr::Convert(_, inner) => zeros(inner),
        Expr::Arithmetic(Arithmetic::Mul, left, right) => zeros(left) + zeros(right),
        Expr::Arithmetic(Arithmetic::Add | Arithmetic::Sub | Arithmetic::Rem, left, right) => {
            zeros(left).min(zeros(right))
        }
        _ => 0,
    }
}
