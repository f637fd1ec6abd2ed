//! The conditions of `/` and `%`: a divisor is positive, and a dividend is not negative.

use super::LocalScope;
use super::numbers::{Number, Unit};
use crate::analysis::ranges::Range;
use crate::ast::{ArithmeticDecl, Operand};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, Expr, Literal, Type};

impl LocalScope<'_> {
    /// Refuses `/` and `%` unless the types or the conditions before them exclude a negative dividend.
    pub(super) fn refuse_negative_dividend(&self, decl: &ArithmeticDecl, dividend: &Number) {
        if !self.printer().may_be_negative(&dividend.expr, &|number, low| self.known.least(number, low))
            || self.range_here(dividend).low >= 0
        {
            return;
        }

        let mut help = format!("write `{}` to round down", decl.as_method("div_euclid", "rem_euclid"));
        if dividend.unit.is_time() {
            help += &format!(", or require `{} >= 0s` before it", decl.left);
        } else {
            help += &format!(
                ", or `{}` to round toward zero, as Rust does",
                decl.as_method("wrapping_div", "wrapping_rem")
            );
        }
        let message =
            format!("`{}` can be negative here, so `{}` could round in two ways", decl.left, decl.operator.symbol());
        self.scope.report_two_readings(decl.at, message, help);
    }

    /// Checks the divisors in a plain operand that is evaluated here, and used only later or never.
    pub(super) fn check_divisors(&self, operand: &Operand) -> Option<()> {
        if let Operand::Arithmetic(decl) = operand
            && matches!(decl.operator, Arithmetic::Div | Arithmetic::Rem)
            && let Some(divisor) = self.scope.quietly(|| self.number(&decl.right))
            && !divisor.unit.is_time()
        {
            self.divisor(decl, divisor)?;
        }
        operand.clone().children().eager.into_iter().try_for_each(|part| self.check_divisors(part))
    }

    /// Checks that a divisor is positive, by its type or by the conditions before it. One that is no constant becomes
    /// `max(divisor, 1)`: that is the same number, and the quotient stays defined for tools that ignore the conditions.
    pub(super) fn divisor(&self, decl: &ArithmeticDecl, divisor: Number) -> Option<Number> {
        if matches!(divisor.expr, Expr::Literal(_)) {
            return self.check_divisor(decl, &divisor.expr).map(|()| divisor);
        }
        if !matches!(divisor.unit, Unit::Any | Unit::Count | Unit::SumOf(_) | Unit::Of(Type::Int))
            && !self.is_rust_integer(&divisor.unit)
        {
            let help = format!("convert it: `Int({})`", decl.right);
            return self.wrong_place(decl.at, "this divides by a number that is not a plain `Int`", &help);
        }

        let low = if divisor.expr.is_count() { 0 } else { divisor.range.low };
        if !self.known.is_positive(&divisor.expr, low) && self.range_here(&divisor).low < 1 {
            let found = if low < 0 { "zero or negative" } else { "zero" };
            let help = format!("require `{} > 0` before it", decl.right);
            return self.wrong_place(decl.at, &format!("this divides by a number that may be {found}"), &help);
        }

        let one = Expr::Literal(Literal::Int(1));
        let range = divisor.range.combine(Arithmetic::Max, Range::only(1))?;
        Some(Number { expr: Expr::Arithmetic(Arithmetic::Max, divisor.expr.into(), one.into()), range, ..divisor })
    }

    /// Checks that a divisor is a positive constant. The result is therefore always defined, and rounded down.
    pub(super) fn check_divisor(&self, decl: &ArithmeticDecl, divisor: &Expr) -> Option<()> {
        let (message, help) = match divisor {
            Expr::Literal(Literal::Int(1..)) => return Some(()),
            Expr::Literal(Literal::Int(0)) => ("this divides by zero", "divide by a positive constant"),
            Expr::Literal(_) => ("this divides by a negative number", "divide by a positive constant"),
            _ => (
                "this divides a duration by a number that varies",
                "divide its milliseconds instead, as in `1000 / n * 1ms`, or divide by a constant",
            ),
        };
        self.report(Diagnostic::new(Code::TypeMismatch, decl.at, message).help(help));
        None
    }
}
