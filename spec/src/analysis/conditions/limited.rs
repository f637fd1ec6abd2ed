//! Numbers that saturate or wrap around. For an `i8`:
//!
//! | written | translated to |
//! |---|---|
//! | `a.saturating_add(b)` | `max(min(a + b, 127), -128)` |
//! | `a.wrapping_add(b)` | `(a + b + 128) % 256 - 128` |
//!
//! A limit that the types of the operands cannot reach is left out.

use super::LocalScope;
use super::numbers::{Number, Unit};
use crate::analysis::ranges::Range;
use crate::ast::{ArithmeticDecl, LimitedDecl, Operand, Overflow};
use crate::ir::{Arithmetic, Expr, Literal, Name, Type};

/// The numbers that every integer type of Rust has.
pub(super) const ANY_TYPE: Range = Range { low: 0, high: i8::MAX as i128 };

/// The limits of a count that nothing makes a `usize`.
pub(super) const COUNTS: Range = Range { low: 0, ..Range::INT };

impl LocalScope<'_> {
    /// Lets a length saturate if a `usize` receives it. In Rust it always fits.
    pub(in crate::analysis) fn fit_length(&self, number: Number, target: &Type) -> Option<Number> {
        let is_length = matches!(number.unit, Unit::Count) && number.range.high <= Range::INT.high;
        if self.usize_type().as_ref() != Some(target) || !(is_length || number.expr.is_count()) {
            return Some(number);
        }
        number.saturated(Range { low: Range::INT.low, ..Range::of_type(self.system, target) })
    }

    /// Resolves the operands of a method. The receiver sets the limits, so an `Int` must not take the type of its factor.
    fn method_operands(&self, decl: &ArithmeticDecl, expected: Option<&Type>) -> Option<[Number; 2]> {
        let [left, right] =
            self.operands_as([&decl.left, &decl.right], expected, &|side, expected| self.number_as(side, expected))?;
        if matches!(left.unit, Unit::Of(Type::Int)) {
            self.agree(decl.at, left.unit.clone(), right.unit.clone())?;
        }
        Some([left, right])
    }

    /// Returns a product of two `u64`, which can exceed 128 bits with a sign. It is exact unless both factors exceed 2^60, where
    /// Rust overflows, and is then at least 2^120.
    pub(super) fn wide_product(&self, left: &Number, right: &Number) -> Option<Number> {
        let limited = |factor: &Number| factor.clone().saturated(self.range_here(factor));
        let [left, right] = [limited(left)?, limited(right)?];
        let exact = left.clone().apply(Arithmetic::Mul, right.clone());
        if exact.is_some() || left.range.low < 0 || right.range.low < 0 {
            return exact;
        }
        let with_small = |small: &Number, other: &Number| {
            small.clone().with_constant(Arithmetic::Min, 1 << 60)?.apply(Arithmetic::Mul, other.clone())
        };
        with_small(&left, &right)?.apply(Arithmetic::Max, with_small(&right, &left)?)
    }

    /// Resolves `value as u64` or the like, to a type of 64 bits. A number keeps its value unless its type has values beyond that.
    fn widest_cast(&self, name: &Name, ty: &Type, value: &Operand) -> Option<Number> {
        let number = self.number(value)?;
        let limits = Range::of_type(self.system, ty);
        let keeps = match &number.unit {
            Unit::Of(own) => limits.covers(Range::of_type(self.system, own)),
            Unit::Any => false,
            Unit::Count | Unit::SumOf(_) | Unit::Duration | Unit::Instant => true,
        };
        let converted = self.converted(name, ty, number)?;
        if keeps { Some(converted) } else { self.wrapped_here(converted, limits) }
    }

    pub(super) fn limited(&self, decl: &LimitedDecl, mut expected: Option<&Type>) -> Option<Number> {
        let mut number = match &decl.number {
            Operand::Conversion(name, value) if matches!(name.as_str(), "Int" | "u64" | "usize") => {
                return self.widest_cast(name, &self.target(name)?, value);
            }
            Operand::Arithmetic(operation) => {
                let [left, right] = self.method_operands(operation, expected)?;
                if matches!(left.unit, Unit::Of(Type::Int)) {
                    expected = expected.or(Some(&Type::Int));
                }
                let is_too_wide =
                    operation.operator == Arithmetic::Mul && left.range.combine(Arithmetic::Mul, right.range).is_none();
                if is_too_wide && decl.overflow == Overflow::Wrap {
                    let unit = self.agree(operation.at, left.unit.clone(), right.unit.clone())?;
                    Number { unit, ..left.wrapping_product(right)? }
                } else {
                    self.combined(operation, left, right)?
                }
            }
            other => self.number(other)?,
        };
        let at = decl.number.location();
        match (&number.unit, expected) {
            (Unit::Count, Some(ty)) if self.usize_type().as_ref() == Some(ty) => number.unit = self.unit(ty),
            (Unit::Count, _) if decl.overflow == Overflow::Saturate => return number.saturated(COUNTS),
            // In `count.unwrap_or(0).saturating_add(1)`, one case has only constants.
            (Unit::Any | Unit::Count, _) if ANY_TYPE.covers(number.range) => return Some(number),
            (Unit::Any, Some(ty)) => number.unit = self.unit(ty),
            _ => {}
        }
        let (Unit::Of(ty) | Unit::SumOf(ty)) = &number.unit else {
            let message = "this is no integer with a type, so it has no limit";
            return self.wrong_place(
                at,
                message,
                "compute with `+`, `-` or `*`, and limit the result with `min` or `max`; or give it a type, as in `0u8`",
            );
        };

        let limits = Range::of_type(self.system, ty);
        let name = self.type_name(ty);
        let limited = match decl.overflow {
            Overflow::Saturate => number.saturated(limits),
            Overflow::Wrap => number.wrapped(limits),
        };
        let help = "saturate, or take a remainder with `%`";
        limited.or_else(|| self.wrong_place(at, &format!("`{name}` cannot wrap around"), help))
    }
}

impl Number {
    pub(super) fn constant(value: i128) -> Self {
        Self { expr: Expr::Literal(Literal::Int(value)), unit: Unit::Any, range: Range::only(value) }
    }

    /// Applies an operator, without a check of the units. Returns `None` if the result may need more than 128 bits.
    pub(super) fn apply(self, operator: Arithmetic, other: Self) -> Option<Self> {
        let range = self.range.combine(operator, other.range)?;
        let unit = if matches!(self.unit, Unit::Any) { other.unit } else { self.unit };
        let expr = match (&self.expr, &other.expr) {
            (Expr::Literal(Literal::Int(left)), Expr::Literal(Literal::Int(right))) => {
                return Some(Self { unit, ..Self::constant(operator.apply(*left, *right)?) });
            }
            _ => Expr::Arithmetic(operator, Box::new(self.expr), Box::new(other.expr)),
        };
        Some(Self { expr, unit, range })
    }

    /// Adds two numbers, of which either can be 0.
    pub(super) fn sum(self, other: Self) -> Option<Self> {
        match (self.range.constant(), other.range.constant()) {
            (Some(0), _) => Some(other),
            (_, Some(0)) => Some(self),
            _ => self.apply(Arithmetic::Add, other),
        }
    }

    pub(super) fn times(self, factor: i128) -> Option<Self> {
        if factor == 1 { Some(self) } else { self.with_constant(Arithmetic::Mul, factor) }
    }

    pub(super) fn quotient(self, divisor: i128) -> Option<Self> {
        if divisor == 1 { Some(self) } else { self.with_constant(Arithmetic::Div, divisor) }
    }

    /// Returns a number with the lowest 64 bits of a product, computed from the halves of one factor.
    fn wrapping_product(self, other: Self) -> Option<Self> {
        const HALF: i128 = 1 << 32;
        let whole = Range { low: 0, high: u64::MAX.into() };
        let [own, other] = [self.wrapped(whole)?, other.wrapped(whole)?];
        let low = own.clone().with_constant(Arithmetic::Rem, HALF)?.apply(Arithmetic::Mul, other.clone())?;
        let high = own.quotient(HALF)?.apply(Arithmetic::Mul, other)?.with_constant(Arithmetic::Rem, HALF)?;
        low.sum(high.times(HALF)?)
    }

    pub(super) fn saturated(mut self, limits: Range) -> Option<Self> {
        if self.range.high > limits.high {
            self = self.with_constant(Arithmetic::Min, limits.high)?;
        }
        if self.range.low < limits.low {
            self = self.with_constant(Arithmetic::Max, limits.low)?;
        }
        Some(self)
    }

    pub(super) fn wrapped(self, limits: Range) -> Option<Self> {
        let Range { low, high } = limits;
        if low <= self.range.low && self.range.high <= high {
            return Some(self);
        }
        self.plus(-low)?.with_constant(Arithmetic::Rem, high - low + 1)?.plus(low)
    }

    pub(super) fn plus(self, constant: i128) -> Option<Self> {
        match constant {
            0 => Some(self),
            1.. => self.with_constant(Arithmetic::Add, constant),
            _ => self.with_constant(Arithmetic::Sub, -constant),
        }
    }

    fn with_constant(self, operator: Arithmetic, constant: i128) -> Option<Self> {
        self.apply(operator, Self::constant(constant))
    }
}
