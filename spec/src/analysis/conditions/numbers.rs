//! Numbers: constants, integers that are read, counts, sums, arithmetic and conversions.

use super::LocalScope;
use super::paths::TypedPath;
use crate::analysis::ranges::Range;
use crate::ast::{Aggregate, AggregateDecl, ArithmeticDecl, LiteralDecl, Operand};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, Expr, Literal, Name, Path, SpanId, Time, Type, TypeDef, TypeId};
use selvedge_instant::Instant;

/// A resolved number.
pub(in crate::analysis) struct Number {
    pub(in crate::analysis) expr: Expr,
    pub(in crate::analysis) unit: Unit,
    /// The values that the types of its parts permit.
    pub(super) range: Range,
}

/// The type of a number, as far as it matters for what the number can be combined with.
#[derive(Clone)]
pub(in crate::analysis) enum Unit {
    /// A constant or a count fits every numeric type.
    Any,
    /// A sum of this newtype's values is one of its values or an `Int`.
    SumOf(Type),
    /// `Int` or a newtype of it.
    Of(Type),
    /// `Duration` or a newtype of it, in milliseconds.
    Duration,
    /// `Timestamp` or a newtype of it, in milliseconds since the Unix epoch.
    Instant,
}

/// Returns true if the operand can only be a number that is computed.
pub(super) fn is_computed(operand: &Operand) -> bool {
    matches!(
        operand,
        Operand::Arithmetic(_)
            | Operand::Limited(_)
            | Operand::Conversion(..)
            | Operand::Aggregate(_)
            | Operand::Calendar(_)
    )
}

impl LocalScope<'_> {
    /// Resolves an operand as a number.
    pub(in crate::analysis) fn number(&self, operand: &Operand) -> Option<Number> {
        match operand {
            Operand::Literal(_, LiteralDecl::Int(value)) => {
                let range = Range::only(*value);
                Some(Number { expr: Expr::Literal(Literal::Int(*value)), unit: Unit::Any, range })
            }
            Operand::Literal(_, LiteralDecl::Duration(millis)) => {
                Some(Number { expr: self.duration(*millis), unit: Unit::Duration, range: Range::only(*millis) })
            }
            Operand::Literal(_, LiteralDecl::Text(text)) if Instant::read(text).is_some() => {
                Some(Time::Millis(Box::new(Expr::Literal(self.literal(operand, &Type::Timestamp)?))).into())
            }
            Operand::Literal(at, _) => self.no_number(*at, "this constant"),
            Operand::Record(record) => self.no_number(record.name.at, "a record"),
            Operand::Calendar(call) => self.calendar(call),
            _ if self.is_now(operand) => Some(Time::Now.into()),
            Operand::Path(path) => {
                let typed = self.present_path(path)?;
                let ty = if let Type::Ref(entity) = typed.ty { self.system.identity(entity).clone() } else { typed.ty };
                if self.is_instant(&ty) {
                    return Some(Time::Millis(Box::new(Expr::Path(typed.path))).into());
                }
                if ty == Type::Bool && self.scope.is_machine() {
                    let help =
                        "give it the type `newtype Bit(u8 in 0..=1);`, or write a transition for each of its values";
                    return self.wrong_place(typed.at, "a `bool` is not a number, and converts to none", help);
                }
                if !self.is_number(&ty) {
                    return self.no_number(typed.at, &format!("`{}`", self.type_name(&ty)));
                }
                let range = Range::of_type(self.system, &ty);
                Some(Number { expr: Expr::Path(typed.path), unit: self.unit(&ty), range })
            }
            Operand::Aggregate(rows) => {
                let (expr, of) = if self.is_value(&rows.collection) {
                    self.number_over_elements(rows)?
                } else {
                    self.number_over_rows(rows)?
                };
                if let (Some(name), Some(each)) = (&rows.widened_to, &of) {
                    return self.widened_sum(expr, each, name);
                }
                let unit = match of {
                    Some(ty) if self.system.is_duration(&ty) => Unit::Duration,
                    Some(ty) if ty != Type::Int => Unit::SumOf(ty),
                    Some(ty) => Unit::Of(ty),
                    None => Unit::Any,
                };
                Some(Number { expr, unit, range: Range::INT })
            }
            Operand::Arithmetic(arithmetic) => self.arithmetic(arithmetic),
            Operand::Limited(limited) => self.limited(limited),
            Operand::Conversion(name, list) if name.text == "len" && !self.scope.types.contains("len") => {
                Some(Number { expr: self.length(name.at, list)?, unit: Unit::Any, range: Range::INT })
            }
            Operand::Conversion(name, inner) => self.conversion(name, inner),
        }
    }

    /// Returns true for `Int` and its newtypes.
    pub(in crate::analysis) fn is_number(&self, ty: &Type) -> bool {
        *self.system.underlying_type(ty) == Type::Int
    }

    /// Returns true for `u8` and the like. Unlike a newtype, they measure nothing, so they can be factors and divisors.
    pub(in crate::analysis) fn is_rust_integer(&self, unit: &Unit) -> bool {
        matches!(unit, Unit::Of(Type::Named(id)) if self.system.type_def(*id).is_rust_integer)
    }

    fn no_number<T>(&self, at: SpanId, what: &str) -> Option<T> {
        let message = format!("{what} is not a number");
        self.report(Diagnostic::new(Code::TypeMismatch, at, message).help("compute with `Int` or a newtype of it"));
        None
    }

    fn arithmetic(&self, decl: &ArithmeticDecl) -> Option<Number> {
        let (left, right) = (self.number(&decl.left), self.number(&decl.right));
        self.combined(decl, left?, right?)
    }

    /// Applies an operator to its resolved operands.
    pub(super) fn combined(&self, decl: &ArithmeticDecl, left: Number, mut right: Number) -> Option<Number> {
        let unit = match decl.operator {
            _ if left.unit.is_time() || right.unit.is_time() => self.time_unit(decl, &left.unit, &right)?,
            Arithmetic::Div | Arithmetic::Rem => {
                right = self.divisor(decl, right)?;
                left.unit.clone()
            }
            Arithmetic::Mul => self.product(decl.at, left.unit.clone(), right.unit)?,
            Arithmetic::Add | Arithmetic::Sub | Arithmetic::Min | Arithmetic::Max => {
                self.agree(decl.at, left.unit.clone(), right.unit)?
            }
        };
        if matches!(decl.operator, Arithmetic::Div | Arithmetic::Rem) && !decl.is_euclidean && left.range.low < 0 {
            self.refuse_negative_dividend(decl, &left);
        }
        let Some(range) = left.range.combine(decl.operator, right.range) else {
            let message = "this number may need more than 128 bits";
            let problem = Diagnostic::new(Code::OutOfRange, decl.at, message);
            self.report(problem.help("compute with newtypes that have a range: `newtype Amount(Int in 0..=1000000);`"));
            return None;
        };
        let expr = match (i64::try_from(range.low).ok().filter(|_| range.low == range.high), &unit) {
            (Some(millis), Unit::Duration) => self.duration(millis),
            (Some(value), Unit::Any | Unit::SumOf(_) | Unit::Of(_)) => Expr::Literal(Literal::Int(value)),
            _ => Expr::Arithmetic(decl.operator, Box::new(left.expr), Box::new(right.expr)),
        };
        Some(Number { expr, unit, range })
    }

    /// Refuses `/` and `%` unless the types or the conditions before them exclude a negative dividend.
    fn refuse_negative_dividend(&self, decl: &ArithmeticDecl, dividend: &Number) {
        if !self.printer().may_be_negative(&dividend.expr, &|number, low| self.known.least(number, low)) {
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

    /// Checks that a divisor is positive, by its type or by the conditions before it. One that is no constant becomes
    /// `max(divisor, 1)`: that is the same number, and the quotient stays defined for tools that ignore the conditions.
    fn divisor(&self, decl: &ArithmeticDecl, divisor: Number) -> Option<Number> {
        if matches!(divisor.expr, Expr::Literal(_)) {
            return self.check_divisor(decl, &divisor.expr).map(|()| divisor);
        }
        if !matches!(divisor.unit, Unit::Any | Unit::SumOf(_) | Unit::Of(Type::Int))
            && !self.is_rust_integer(&divisor.unit)
        {
            let help = format!("convert it: `Int({})`", decl.right);
            return self.wrong_place(decl.at, "this divides by a number that is not a plain `Int`", &help);
        }

        let low = if divisor.expr.is_count() { 0 } else { divisor.range.low };
        if !self.known.is_positive(&divisor.expr, low) {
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

    /// The unit of a product: one of the factors is a plain number. `time_unit` has the products of time.
    fn product(&self, at: SpanId, left: Unit, right: Unit) -> Option<Unit> {
        match (left, right) {
            (Unit::Duration | Unit::Instant, _) | (_, Unit::Duration | Unit::Instant) => None,
            (Unit::Any | Unit::Of(Type::Int), unit) | (unit, Unit::Any | Unit::Of(Type::Int)) => Some(unit),
            (left, right) if self.is_rust_integer(&left) && self.is_rust_integer(&right) => self.agree(at, left, right),
            (Unit::SumOf(one) | Unit::Of(one), Unit::SumOf(other) | Unit::Of(other)) => {
                let (one, other) = (self.type_name(&one), self.type_name(&other));
                let message = format!("a `{one}` times a `{other}` is neither");
                let problem = Diagnostic::new(Code::TypeMismatch, at, message);
                self.report(problem.help("convert one of them: `Int(...)`"));
                None
            }
        }
    }

    /// The common unit of two numbers that are added or compared.
    pub(in crate::analysis) fn agree(&self, at: SpanId, left: Unit, right: Unit) -> Option<Unit> {
        match (left, right) {
            (same @ Unit::Duration, Unit::Duration) | (same @ Unit::Instant, Unit::Instant) => Some(same),
            (left @ (Unit::Duration | Unit::Instant), right) | (left, right @ (Unit::Duration | Unit::Instant)) => {
                let message = format!("{} and {} are different types", left.noun(), right.noun());
                self.wrong_place(at, &message, "write a duration with its unit, as `0s`, and an instant as `now + 1h`")
            }
            (Unit::Any, unit) | (unit, Unit::Any) => Some(unit),
            (Unit::SumOf(_), Unit::Of(Type::Int)) | (Unit::Of(Type::Int), Unit::SumOf(_)) => Some(Unit::Of(Type::Int)),
            (Unit::SumOf(one), Unit::SumOf(other)) if one != other => Some(Unit::Of(Type::Int)),
            (Unit::SumOf(one), Unit::SumOf(_)) => Some(Unit::SumOf(one)),
            (Unit::SumOf(one) | Unit::Of(one), Unit::SumOf(other) | Unit::Of(other)) => {
                if one == other {
                    return Some(Unit::Of(one));
                }
                let (one, other) = (self.type_name(&one), self.type_name(&other));
                let message = format!("`{one}` and `{other}` are different types");
                let problem = Diagnostic::new(Code::TypeMismatch, at, message);
                self.report(problem.help(format!("convert one of them: `{one}(...)` or `{other}(...)`")));
                None
            }
        }
    }

    /// Resolves `Money(a)` and `Int(a)`.
    fn conversion(&self, name: &Name, inner: &Operand) -> Option<Number> {
        let ty = self.target(name)?;
        let inner = self.number(inner)?;
        let id: Option<TypeId> = if let Type::Named(id) = ty { Some(id) } else { None };
        let unit = self.unit(&ty);
        // `Int(duration)` counts milliseconds. No other conversion makes or drops a unit of time.
        if (unit.is_time() || inner.unit.is_time())
            && !matches!((&unit, &inner.unit), (Unit::Duration | Unit::Of(Type::Int), Unit::Duration))
        {
            let message = format!("`{name}` cannot be made of {}", inner.unit.noun());
            return self.wrong_place(name.at, &message, "multiply a number by a duration, or subtract two instants");
        }
        let expr = match inner.expr {
            Expr::Literal(Literal::Newtype(_, millis)) if !unit.is_time() => Expr::Literal(*millis),
            constant @ Expr::Literal(_) => constant,
            expr => Expr::Convert(id, Box::new(expr)),
        };
        Some(Number { expr, unit, range: inner.range })
    }

    /// Resolves `sum(x as u32 for ...)`. If the conversion changes no `x`, it can be applied to the sum instead.
    fn widened_sum(&self, sum: Expr, each: &Type, name: &Name) -> Option<Number> {
        let ty = self.target(name)?;
        let [from, to] = [each, &ty].map(|ty| Range::of_type(self.system, ty));
        if from.low < to.low || from.high > to.high || self.unit(each).is_time() || self.unit(&ty).is_time() {
            let message = format!("not every `{}` is a `{name}`", self.type_name(each));
            return self.wrong_place(name.at, &message, "remove the conversion: a sum is exact");
        }
        let id = if let Type::Named(id) = ty { Some(id) } else { None };
        Some(Number { expr: Expr::Convert(id, Box::new(sum)), unit: self.unit(&ty), range: Range::INT })
    }

    /// The type of a conversion.
    fn target(&self, name: &Name) -> Option<Type> {
        if name.text == "Int" {
            return Some(Type::Int);
        }
        if let Some((id, declared)) = self.scope.types.get(&name.text) {
            self.scope.add_reference(name, *declared);
            let ty = Type::Named(*id);
            return if self.is_number(&ty) { Some(ty) } else { self.no_number(name.at, &format!("`{name}`")) };
        }
        if name.text == TypeDef::DURATION {
            return Some(Type::Named(self.scope.duration()));
        }
        let functions = ["count", "sum", "unique", "len", "min", "max", "Int"].into_iter();
        self.scope.report_unknown("function", name, &mut functions.chain(self.scope.types.names()));
        None
    }

    /// Checks that the values of a sum are numbers.
    pub(super) fn summand(&self, of: TypedPath) -> Option<(Path, Type)> {
        if self.is_number(&of.ty) {
            Some((of.path, of.ty))
        } else {
            self.no_number(of.at, &format!("`{}`", self.type_name(&of.ty)))
        }
    }

    /// Resolves `count(...)` or `sum(...)`, the latter with the type of its values.
    fn number_over_rows(&self, decl: &AggregateDecl) -> Option<(Expr, Option<Type>)> {
        match (decl.function, self.rows(decl)?) {
            (Aggregate::Count, (rows, _)) => Some((Expr::Count(rows), None)),
            (Aggregate::Sum, (rows, Some(of))) => self.summand(of).map(|(path, ty)| (Expr::Sum(path, rows), Some(ty))),
            _ => self.wrong_place(decl.at, "`unique(...)` is a condition, not a value", "use it by itself"),
        }
    }
}
