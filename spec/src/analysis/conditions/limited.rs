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
use crate::ast::{LimitedDecl, Operand, Overflow};
use crate::ir::{Arithmetic, Expr, Literal, Type, is_narrowed_integer};

impl LocalScope<'_> {
    /// Lets a length saturate if a `usize` receives it. In Rust it always fits.
    pub(in crate::analysis) fn fit_length(&self, number: Number, target: &Type) -> Option<Number> {
        let is_usize = self.is_rust_integer(&self.unit(target)) && self.type_name(target) == "usize";
        if !is_usize || !number.expr.is_count() {
            return Some(number);
        }
        number.saturated(Range { low: Range::INT.low, ..Range::of_type(self.system, target) })
    }

    /// Resolves the operation of a method. The receiver sets the limits, so an `Int` must not take the type of its factor.
    fn exact_result(&self, operation: &Operand) -> Option<Number> {
        let Operand::Arithmetic(decl) = operation else { return self.number(operation) };
        let left = self.number(&decl.left)?;
        let right = self.number(&decl.right)?;
        if matches!(left.unit, Unit::Of(Type::Int)) {
            self.agree(decl.at, left.unit.clone(), right.unit.clone())?;
        }
        self.combined(decl, left, right)
    }

    pub(super) fn limited(&self, decl: &LimitedDecl) -> Option<Number> {
        let number = self.exact_result(&decl.number)?;
        let at = decl.number.location();
        if let (Unit::Any, Overflow::Saturate) = (&number.unit, decl.overflow)
            && number.expr.contains(Expr::is_count)
        {
            return number.saturated(Range { low: 0, ..Range::INT });
        }
        let (Unit::Of(ty) | Unit::SumOf(ty)) = &number.unit else {
            let message = "this is no integer with a type, so it has no limit";
            return self.wrong_place(
                at,
                message,
                "compute with `+`, `-` or `*`, and limit the result with `min` or `max`",
            );
        };

        let limits = Range::of_type(self.system, ty);
        let name = self.type_name(ty);
        let limited = match decl.overflow {
            Overflow::Saturate => number.saturated(limits),
            // Rust would wrap at another number.
            Overflow::Wrap
                if is_narrowed_integer(&name)
                    && self.system.types.iter().any(|def| def.is_rust_integer && def.name.text == name) =>
            {
                None
            }
            Overflow::Wrap => number.wrapped(limits),
        };
        let help = "saturate, take a remainder with `%`, or choose a type of at most 32 bits";
        limited.or_else(|| self.wrong_place(at, &format!("`{name}` cannot wrap around"), help))
    }
}

impl Number {
    fn saturated(mut self, limits: Range) -> Option<Self> {
        if self.range.high > limits.high {
            self = self.with_constant(Arithmetic::Min, limits.high)?;
        }
        if self.range.low < limits.low {
            self = self.with_constant(Arithmetic::Max, limits.low)?;
        }
        Some(self)
    }

    fn wrapped(self, limits: Range) -> Option<Self> {
        let Range { low, high } = limits;
        if low <= self.range.low && self.range.high <= high {
            return Some(self);
        }
        self.plus(-low)?.with_constant(Arithmetic::Rem, high - low + 1)?.plus(low)
    }

    fn plus(self, constant: i128) -> Option<Self> {
        match constant {
            0 => Some(self),
            1.. => self.with_constant(Arithmetic::Add, constant),
            _ => self.with_constant(Arithmetic::Sub, -constant),
        }
    }

    /// Returns `None` if the constant is no `Int`, or the result may need more than 128 bits.
    fn with_constant(self, operator: Arithmetic, constant: i128) -> Option<Self> {
        let constant = i64::try_from(constant).ok()?;
        let range = self.range.combine(operator, Range::only(constant))?;
        let expr = Expr::Arithmetic(operator, Box::new(self.expr), Box::new(Expr::Literal(Literal::Int(constant))));
        Some(Self { expr, range, unit: self.unit })
    }
}
