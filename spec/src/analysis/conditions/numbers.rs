//! Numbers: constants, integers that are read, counts, sums, arithmetic and conversions.

use super::LocalScope;
use super::paths::TypedPath;
use crate::analysis::ranges::Range;
use crate::analysis::types::type_of;
use crate::ast::{Aggregate, AggregateDecl, ArithmeticDecl, BitOperator, Compound, CompoundForm, LiteralDecl, Operand};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, Expr, Literal, Name, Path, SpanId, Time, Type, TypeDef, TypeId};
use selvedge_instant::Instant;

/// A resolved number.
#[derive(Clone)]
pub(in crate::analysis) struct Number {
    pub(in crate::analysis) expr: Expr,
    pub(in crate::analysis) unit: Unit,
    /// The values that the types of its parts permit.
    pub(super) range: Range,
}

/// The type of a number, as far as it matters for what the number can be combined with.
#[derive(Clone)]
pub(in crate::analysis) enum Unit {
    /// A constant fits every numeric type, and so do the product of an `Int` and the distance of signed numbers.
    Any,
    /// A count or a length fits every numeric type too. In Rust it is a `usize`.
    Count,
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
    ) || matches!(
        operand.form(),
        Some(
            CompoundForm::Bits(..)
                | CompoundForm::Not(_)
                | CompoundForm::Typed(..)
                | CompoundForm::Distance(_)
                | CompoundForm::Position(_)
        )
    )
}

impl LocalScope<'_> {
    /// Resolves a plain operand as a number.
    pub(in crate::analysis) fn number(&self, operand: &Operand) -> Option<Number> {
        self.number_as(operand, None)
    }

    fn compound_number(
        &self,
        operand: &Operand,
        Compound { at, form }: &Compound,
        expected: Option<&Type>,
    ) -> Option<Number> {
        match form {
            CompoundForm::Bits(BitOperator::Each(operation), left, right) => {
                self.bitwise(*at, *operation, [left, right], expected)
            }
            CompoundForm::Bits(shift, left, Operand::Literal(_, LiteralDecl::Int(by))) => {
                self.shifted(*at, *shift, left, *by, expected)
            }
            CompoundForm::Not(inner) => self.inverted(inner, expected),
            CompoundForm::Distance(inner) => {
                // Rust gives it the unsigned type of that width. Without a type it takes that of its surroundings.
                let number = self.number(inner)?;
                let is_signed = self.limits_of(&number.unit).is_some_and(|limits| limits.low < 0);
                Some(if is_signed { Number { unit: Unit::Any, ..number } } else { number })
            }
            CompoundForm::Position(name) => self.position(name),
            CompoundForm::Item { .. } => self.item_number(operand),
            CompoundForm::Typed(written, inner) => {
                let ty = self.scope.resolve_again(|| type_of(&written.ty, self.scope))?;
                if matches!(inner, Operand::Literal(..)) {
                    self.literal(inner, &ty)?;
                }
                let number = self.number_as(inner, Some(&ty))?;
                self.agree(*at, number.unit.clone(), self.unit(&ty))?;
                Some(Number { unit: self.unit(&ty), ..number })
            }
            _ => self.no_number(*at, &operand.description()),
        }
    }

    /// Resolves a number whose constants have the `expected` type, if nothing else in it has one.
    pub(in crate::analysis) fn number_as(&self, operand: &Operand, expected: Option<&Type>) -> Option<Number> {
        match operand {
            Operand::Compound(compound) => self.compound_number(operand, compound, expected),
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
                if ty == Type::Bool {
                    return self.wrong_place(
                        typed.at,
                        "a `bool` is not a number",
                        &format!("convert it: `{path} as u8`"),
                    );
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
                    None => Unit::Count,
                };
                Some(Number { expr, unit, range: Range::INT })
            }
            Operand::Arithmetic(arithmetic) => self.arithmetic(arithmetic, expected),
            Operand::Limited(limited) => self.limited(limited, expected),
            Operand::Conversion(name, list) if name.text == "len" && !self.scope.types.contains("len") => {
                Some(Number { expr: self.length(name.at, list)?, unit: Unit::Count, range: Range::INT })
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

    fn arithmetic(&self, decl: &ArithmeticDecl, expected: Option<&Type>) -> Option<Number> {
        let [left, right] =
            self.operands_as([&decl.left, &decl.right], expected, &|side, expected| self.number_as(side, expected))?;
        self.combined(decl, left, right)
    }

    /// Applies an operator to its resolved operands.
    pub(super) fn combined(&self, decl: &ArithmeticDecl, left: Number, mut right: Number) -> Option<Number> {
        let unit = match decl.operator {
            _ if left.unit.is_time() || right.unit.is_time() => self.time_unit(decl, &left.unit, &right)?,
            Arithmetic::Div | Arithmetic::Rem => {
                right = self.divisor(decl, right)?;
                if matches!((&left.unit, &right.unit), (Unit::Any, Unit::Count)) {
                    Unit::Count
                } else {
                    left.unit.clone()
                }
            }
            Arithmetic::Mul => self.product(decl.at, left.unit.clone(), right.unit.clone())?,
            Arithmetic::Add | Arithmetic::Sub | Arithmetic::Min | Arithmetic::Max | Arithmetic::Bits(..) => {
                self.agree(decl.at, left.unit.clone(), right.unit.clone())?
            }
        };
        if matches!(decl.operator, Arithmetic::Div | Arithmetic::Rem) && !decl.is_euclidean && left.range.low < 0 {
            self.refuse_negative_dividend(decl, &left);
        }
        if decl.operator == Arithmetic::Mul
            && left.range.combine(Arithmetic::Mul, right.range).is_none()
            && let Some(product) = self.wide_product(&left, &right)
        {
            return Some(Number { unit, ..product });
        }
        let Some(range) = left.range.combine(decl.operator, right.range) else {
            let message = "this number may need more than 128 bits";
            let problem = Diagnostic::new(Code::OutOfRange, decl.at, message);
            self.report(problem.help("compute with newtypes that have a range: `newtype Amount(Int in 0..=1000000);`"));
            return None;
        };
        let expr = match (range.constant(), &unit) {
            (Some(millis), Unit::Duration) => self.duration(millis),
            (Some(value), Unit::Any | Unit::Count | Unit::SumOf(_) | Unit::Of(_)) => Expr::Literal(Literal::Int(value)),
            _ => Expr::Arithmetic(decl.operator, Box::new(left.expr), Box::new(right.expr)),
        };
        Some(Number { expr, unit, range })
    }

    /// The unit of a product: one of the factors is a plain number. `time_unit` has the products of time.
    fn product(&self, at: SpanId, left: Unit, right: Unit) -> Option<Unit> {
        match (left, right) {
            (Unit::Duration | Unit::Instant, _) | (_, Unit::Duration | Unit::Instant) => None,
            (Unit::Count, Unit::Any) => Some(Unit::Count),
            (Unit::Of(Type::Int), Unit::Count) => Some(Unit::Any),
            (Unit::Any | Unit::Count | Unit::Of(Type::Int), unit)
            | (unit, Unit::Any | Unit::Count | Unit::Of(Type::Int)) => Some(unit),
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
            (Unit::Count, Unit::Any) => Some(Unit::Count),
            (Unit::Any | Unit::Count, unit) | (unit, Unit::Any | Unit::Count) => Some(unit),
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
        self.converted(name, &ty, inner)
    }

    pub(super) fn converted(&self, name: &Name, ty: &Type, inner: Number) -> Option<Number> {
        let id: Option<TypeId> = if let Type::Named(id) = *ty { Some(id) } else { None };
        let unit = self.unit(ty);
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
    pub(super) fn target(&self, name: &Name) -> Option<Type> {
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
