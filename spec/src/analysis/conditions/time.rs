//! Instants and durations in computations. Both are integers of milliseconds, and their units keep them apart.

use super::LocalScope;
use super::numbers::{Number, Unit};
use crate::analysis::ranges::Range;
use crate::ast::{ArithmeticDecl, Calendar, CalendarDecl, Operand};
use crate::ir::{Arithmetic, Expr, Literal, Time, Type, TypeKind};

impl From<Time> for Number {
    fn from(time: Time) -> Self {
        Self { expr: Expr::Time(time), unit: Unit::Instant, range: Range::INSTANT }
    }
}

impl Unit {
    pub(super) fn is_time(&self) -> bool {
        matches!(self, Self::Duration | Self::Instant)
    }

    /// Returns true for a number that can scale a duration or count months.
    fn is_factor(&self) -> bool {
        !self.is_time()
    }

    pub(in crate::analysis) fn noun(&self) -> &'static str {
        match self {
            Self::Duration => "a duration",
            Self::Instant => "an instant",
            Self::Any | Self::Count | Self::SumOf(_) | Self::Of(_) => "a number",
        }
    }
}

impl LocalScope<'_> {
    /// Returns true for `Timestamp` and its newtypes.
    pub(in crate::analysis) fn is_instant(&self, ty: &Type) -> bool {
        *self.system.underlying_type(ty) == Type::Timestamp
    }

    /// The unit of a type with which numbers can be computed.
    pub(in crate::analysis) fn unit(&self, ty: &Type) -> Unit {
        match ty {
            _ if self.is_instant(ty) => Unit::Instant,
            _ if self.system.is_duration(ty) => Unit::Duration,
            _ => Unit::Of(ty.clone()),
        }
    }

    /// Returns true for the word `now`, unless it is a bound element. If an input has this name, the word may be meant
    /// for it, and is refused as any input without `input.` is.
    pub(in crate::analysis) fn is_now(&self, operand: &Operand) -> bool {
        matches!(operand, Operand::Path(path) if path.first().text == "now" && !self.is_value(path))
            && self.inputs.is_none_or(|inputs| inputs.find("now").is_none())
    }

    /// Returns true if an operand is `now` where a value of this type is expected. For an enum, the word is a variant.
    pub(in crate::analysis) fn is_clock_for(&self, operand: &Operand, ty: &Type) -> bool {
        self.is_now(operand) && !matches!(self.system.underlying_kind(ty), Some(TypeKind::Enum(_)))
    }

    /// A constant `Duration`.
    pub(super) fn duration(&self, millis: i128) -> Expr {
        Expr::Literal(Literal::Newtype(self.scope.duration(), Box::new(Literal::Int(millis))))
    }

    /// The unit of an operation on an instant or a duration.
    pub(super) fn time_unit(&self, decl: &ArithmeticDecl, left: &Unit, right: &Number) -> Option<Unit> {
        use Arithmetic::{Add, Div, Max, Min, Mul, Sub};
        use Unit::{Duration, Instant};
        match (decl.operator, left, &right.unit) {
            (Add | Sub, Instant, Duration) | (Add, Duration, Instant) | (Min | Max, Instant, Instant) => Some(Instant),
            (Sub, Instant, Instant) | (Add | Sub | Min | Max, Duration, Duration) => Some(Duration),
            (Mul, Duration, factor) | (Mul, factor, Duration) if factor.is_factor() => Some(Duration),
            (Div, Duration, divisor) if divisor.is_factor() => self.check_divisor(decl, &right.expr).map(|()| Duration),
            (Div, Duration, Duration) => {
                let help = format!("divide their milliseconds: `Int({}) / Int({})`", decl.left, decl.right);
                self.wrong_place(decl.at, "`/` does not take a duration and a duration", &help)
            }
            (operator, left, right) => {
                let message = format!("`{}` does not take {} and {}", operator.symbol(), left.noun(), right.noun());
                let help = "add a duration such as `5min`, subtract two instants, or multiply a duration by a number";
                self.wrong_place(decl.at, &message, help)
            }
        }
    }

    /// Resolves `months(anchor, count)` and `next(anchor, period)`.
    pub(super) fn calendar(&self, call: &CalendarDecl) -> Option<Number> {
        let (anchor, step) = (self.number(&call.anchor), self.number(&call.step));
        let (anchor, step) = (anchor?, step?);
        self.agree(call.anchor.location(), anchor.unit, Unit::Instant)?;
        let at = call.step.location();
        let operands = [anchor.expr, step.expr].map(Box::new);
        match (call.function, operands) {
            (Calendar::Months, [anchor, count]) if step.unit.is_factor() => Some(Time::Months(anchor, count).into()),
            (Calendar::Months, _) => self.wrong_place(at, "expected a number of months", "write `months(instant, 1)`"),
            (Calendar::Next, [anchor, period]) if matches!(step.unit, Unit::Duration) && step.range.low > 0 => {
                Some(Time::Next(anchor, period).into())
            }
            (Calendar::Next, _) => {
                let help = "write a constant such as `5min`, or declare `newtype Period(Duration in 1s..=1d);`";
                self.wrong_place(at, "the period of a cycle is a duration that is always positive", help)
            }
        }
    }
}
