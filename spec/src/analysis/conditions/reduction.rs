//! Reduces Rust's expressions to plain operands, in the order of their evaluation, up to the first `if`.
//!
//! A call becomes the body of its function, a `let` its body, and a part of a value that part. What remains are paths,
//! constants, computations, conditions, and values that are built of such.

use super::LocalScope;
use super::limited::{ANY_TYPE, COUNTS};
use super::numbers::{Unit, is_computed};
use crate::analysis::Range;
use crate::analysis::types::type_of;
use crate::ast::{
    Aggregate, BitOperator, Compound, CompoundForm, ConditionDecl, Constructor, LiteralDecl, Operand, ValueDecl,
    ValueType, Variable,
};
use crate::ir::{BitOperation, Comparison, Expr, Name, SpanId, Type};
use crate::parse::too_large;

/// The point at which a reduction has ended.
pub(super) enum Reduced {
    Plain,
    /// At an `if`, whose condition has been resolved.
    AtChoice {
        at: SpanId,
        condition: Expr,
        has_else: bool,
    },
    /// No step evaluates the operand.
    Impossible,
}

/// The result of one step of a reduction.
pub(super) enum Rewritten {
    To(Operand),
    Unchanged,
}

impl From<Operand> for Rewritten {
    fn from(operand: Operand) -> Self {
        Self::To(operand)
    }
}

impl LocalScope<'_> {
    pub(super) fn reduce_all<'o>(&self, operands: impl IntoIterator<Item = &'o mut Operand>) -> Option<Reduced> {
        for operand in operands {
            match self.reduce(operand)? {
                Reduced::Plain => {}
                stopped => return Some(stopped),
            }
        }
        Some(Reduced::Plain)
    }

    fn reduce(&self, operand: &mut Operand) -> Option<Reduced> {
        loop {
            let at = operand.location();
            self.type_constant_branch(operand);
            match (self.reduce_all(operand.children().eager)?, operand.form()) {
                (Reduced::Plain, Some(CompoundForm::If { condition, otherwise, .. })) => {
                    return Some(Reduced::AtChoice {
                        at,
                        condition: self.condition(condition)?,
                        has_else: otherwise.is_some(),
                    });
                }
                (Reduced::Plain, Some(CompoundForm::Unmatched)) => return Some(Reduced::Impossible),
                (Reduced::Plain, _) => {}
                (stopped, _) => return Some(stopped),
            }

            let rewritten = match &*operand {
                Operand::Compound(compound) => self.rewritten(compound)?,
                Operand::Conversion(ty, truth) if self.is_truth(truth) => {
                    let [one, zero] = [1, 0].map(|number| Operand::integer(at, number));
                    let number = Operand::choice(at, truth.clone().into_condition(), one, zero);
                    Operand::Conversion(ty.clone(), Box::new(number)).into()
                }
                _ => Rewritten::Unchanged,
            };
            let Rewritten::To(next) = rewritten else { return Some(Reduced::Plain) };
            *operand = next;
        }
    }

    /// Takes one step on a compound whose eager parts are plain.
    fn rewritten(&self, Compound { at, form }: &Compound) -> Option<Rewritten> {
        let at = *at;
        Some(match form {
            CompoundForm::Let { variable, value, body } => {
                self.check_divisors(value)?;
                self.substituted(at, body.clone(), &[(variable, value)])?.into()
            }
            CompoundForm::Call(name, arguments) => self.inlined(name, arguments)?.into(),
            CompoundForm::RustCall(call) => self.rust_call(call)?.into(),
            CompoundForm::Covered { subject, patterns, body } => {
                self.check_coverage(at, subject, patterns).map(|()| body.clone())?.into()
            }
            CompoundForm::Typed(ty, value) => self.typed(at, ty, value)?,
            CompoundForm::Has(value, constructor) => self.has(at, value, constructor)?.into_operand(at).into(),
            CompoundForm::Part(value, selector) => self.part(at, value, selector)?.into(),
            CompoundForm::Replaced { array, index, element } => self.replaced(at, array, index, element)?.into(),
            CompoundForm::Query(query) => self.query(at, query)?,
            CompoundForm::Removed(list, what) => self.removed(at, list, what).into(),
            CompoundForm::IfItFits(number) => self.if_it_fits(at, number)?.into(),
            CompoundForm::Panic(what) => self.unreached(at, what)?.into(),
            CompoundForm::Not(truth) if self.is_truth(truth) => {
                let negated = ConditionDecl::Not(Box::new(truth.clone().into_condition()));
                CompoundForm::Value(ValueDecl::Condition(at, negated)).at(at).into()
            }
            CompoundForm::Bits(BitOperator::Each(operation), left, right) if self.is_truth(left) => {
                // Unlike `&&` and `||`, these evaluate their right side in any case.
                self.condition(&right.clone().into_condition())?;
                let both = || [left, right].map(|side| side.clone().into_condition()).to_vec();
                let condition = match operation {
                    BitOperation::And => ConditionDecl::All(both()),
                    BitOperation::Or => ConditionDecl::Any(both()),
                    BitOperation::Xor => ConditionDecl::Compare(Comparison::Ne, at, left.clone(), right.clone()),
                };
                condition.into_operand(at).into()
            }
            CompoundForm::Bits(operator @ (BitOperator::Left | BitOperator::Right), left, amount) => {
                self.shift_by_constants(at, *operator, left, amount)?
            }
            CompoundForm::Value(_)
            | CompoundForm::Built(..)
            | CompoundForm::Not(_)
            | CompoundForm::Bits(..)
            | CompoundForm::Distance(_)
            | CompoundForm::Position(_)
            | CompoundForm::Item { .. } => Rewritten::Unchanged,
            CompoundForm::If { .. } | CompoundForm::Unmatched | CompoundForm::Variable(_) => {
                unreachable!("the first two stop a reduction, and a variable is replaced before it is evaluated")
            }
        })
    }

    /// Replaces variables by their values, unless the result would be too large.
    pub(super) fn substituted(
        &self,
        at: SpanId,
        mut body: Operand,
        values: &[(&Variable, &Operand)],
    ) -> Option<Operand> {
        for (variable, value) in values {
            self.spend_work(at, body.uses(variable) * (*value).clone().extent().operands)?;
            body.substitute(variable, value);
        }
        let extent = body.extent();
        if extent.is_beyond_limit() {
            self.report(too_large(at));
            return None;
        }
        self.spend_work(at, extent.operands).map(|()| body)
    }

    /// Returns the body of a function, for some arguments.
    fn inlined(&self, name: &Name, arguments: &[Operand]) -> Option<Operand> {
        let function = self.scope.function(name)?;
        if arguments.len() != function.parameters.len() {
            let parameters: Vec<_> = function.parameters.iter().map(|it| it.name.as_str()).collect();
            let message = format!("`{name}` takes {} values, and this gives it {}", parameters.len(), arguments.len());
            return self.wrong_place(name.at, &message, &format!("write `{name}({})`", parameters.join(", ")));
        }

        let result = CompoundForm::Typed(function.result.clone(), function.body.clone()).at(function.body.location());
        let mut call = function.parameters.iter().zip(arguments).rfold(result, |body, (parameter, argument)| {
            let ty = ValueType { ty: parameter.ty.clone(), optional: parameter.optional };
            let value = CompoundForm::Typed(ty, argument.clone()).at(argument.location());
            CompoundForm::Let { variable: parameter.name.clone(), value, body }.at(name.at)
        });
        self.spend_work(name.at, call.extent().operands).map(|()| call)
    }

    /// Checks a value against its written type. Only a computed number keeps it, because its constants need it.
    fn typed(&self, at: SpanId, written: &ValueType, value: &Operand) -> Option<Rewritten> {
        let ty = self.scope.resolve_again(|| type_of(&written.ty, self.scope))?;
        let present = |value: &Operand| {
            CompoundForm::Typed(ValueType { optional: false, ..written.clone() }, value.clone()).at(at)
        };
        let mismatch = |found: &str| {
            let expected = if written.optional { format!("Option<{}>", written.ty) } else { written.ty.to_string() };
            self.wrong_place(at, &format!("expected `{expected}`, found {found}"), "correct the value, or the type")
        };

        match (value.form(), written.optional) {
            (Some(CompoundForm::Value(ValueDecl::None(_))), true) => return Some(value.clone().into()),
            (Some(CompoundForm::Built(Constructor::Some, content)), true) => {
                return Some(Operand::some(at, present(&content[0].1)).into());
            }
            (Some(CompoundForm::Value(ValueDecl::None(_)) | CompoundForm::Built(Constructor::Some, _)), false) => {
                return mismatch("an `Option`");
            }
            _ => {}
        }
        if let Some((found, is_optional)) = self.stored_type(value) {
            return match (written.optional, is_optional) {
                _ if !self.system.are_interchangeable(&found, &ty) => {
                    mismatch(&format!("a `{}`", self.type_name(&found)))
                }
                (true, false) => Some(Operand::some(at, value.clone()).into()),
                _ => Some(value.clone().into()),
            };
        }

        match value {
            Operand::Path(path) if self.is_value(path) => self.path(path).map(|_| Rewritten::Unchanged),
            _ if written.optional => mismatch(&value.description()),
            _ if self.is_truth(value) != (ty == Type::Bool) => mismatch(&value.description()),
            _ if self.is_number(&ty) => Some(Rewritten::Unchanged),
            _ if self.is_now(value) || (self.is_instant(&ty) && is_computed(value)) => Some(value.clone().into()),
            Operand::Path(_) | Operand::Literal(..) => self.literal(value, &ty).map(|_| value.clone().into()),
            _ if is_computed(value) => mismatch("a number"),
            _ => Some(value.clone().into()),
        }
    }

    /// Returns true for a plain operand of the type `bool`.
    pub(super) fn is_truth(&self, operand: &Operand) -> bool {
        matches!(operand, Operand::Literal(_, LiteralDecl::Bool(_)))
            || matches!(operand, Operand::Aggregate(it) if matches!(it.function, Aggregate::Unique))
            || matches!(operand.form(), Some(CompoundForm::Value(ValueDecl::Condition(..))))
            || self.stored_type(operand).is_some_and(|(ty, _)| ty == Type::Bool)
    }

    /// Returns `Some(number)` where a number is in the range of its type, and else `None`.
    fn if_it_fits(&self, at: SpanId, operand: &Operand) -> Option<Operand> {
        let number = self.number(operand)?;
        // The product of an `Int` has no type, so the receiver sets the limits.
        let unit = match (number.unit, operand) {
            (Unit::Any, Operand::Arithmetic(operation)) => self.number(&operation.left)?.unit,
            (unit, _) => unit,
        };
        let limits = match &unit {
            Unit::Any if ANY_TYPE.covers(number.range) => return Some(Operand::some(at, operand.clone())),
            Unit::Count => COUNTS,
            Unit::Of(ty) | Unit::SumOf(ty) => Range::of_type(self.system, ty),
            Unit::Any | Unit::Duration | Unit::Instant => {
                let message = "this is no integer with a type, so it has no limit";
                return self.wrong_place(at, message, "give it one, as in `0u8`");
            }
        };
        let within =
            |comparison, end| ConditionDecl::Compare(comparison, at, operand.clone(), Operand::integer(at, end));

        let mut tests = Vec::new();
        if number.range.low < limits.low {
            tests.push(within(Comparison::Ge, limits.low));
        }
        if number.range.high > limits.high {
            tests.push(within(Comparison::Le, limits.high));
        }
        Some(Operand::choice(at, ConditionDecl::all(tests), Operand::some(at, operand.clone()), Operand::none(at)))
    }

    /// Checks that the conditions so far exclude a panic.
    fn unreached(&self, at: SpanId, what: &str) -> Option<Operand> {
        if self.known.is_in_doubt() || self.is_excluded() {
            return Some(CompoundForm::Unmatched.at(at));
        }
        let message = format!("{what} may panic here, and a transition never does");
        self.wrong_place(at, &message, "give that case a value, or exclude it by a comparison before it")
    }
}
