//! Evaluates expressions on a shape, in one case of their comparisons.
//!
//! For example, if `placed` is the variable `x`, then `placed + 10s` evaluates to the sum `x + 10000`. The condition
//! `now <= placed + 10s` has the value that the current case gives to the constraint `NOW - x <= 10000`.
//!
//! A placeholder of the shape names one of its slots. A placeholder that [`Symbolic::stored`] creates during a step is
//! *computed*: it names a sum in [`Symbolic::computed`].
//!
//! | expression | function | result |
//! |---|---|---|
//! | a condition | `holds` | `bool` |
//! | a computed number, such as `now` or `a + b`, and whatever is compared with one | `number` | [`LinearSum`] |
//! | a side of any other comparison, such as `self.a < self.b`, even of instants | `operand` | [`Value`] |
//!
//! `number` passes what it does not compute to `operand`, which passes all but constants and paths to `holds`. That
//! calls the other two only for parts of its expression, and fails on anything but a condition, so the recursion ends.
//!
//! Paths are read by the interpreter, and parts are evaluated in its order. Instants count from [`CLOCK_START`]:
//! the language only adds durations to them and subtracts them from each other, so their origin does not matter.
//!
//! Each comparison that depends on time must go through [`TimeCase`], which records it in the guard. The interpreter
//! would take a [`Placeholder`] for a variant of an enum, so it must never compare one or use one as a key.

#![deny(clippy::wildcard_enum_match_arm)]

mod clamping;
mod compare;
mod keys;
mod stored;
mod surroundings;
mod time;

pub(super) use clamping::Clamping;
pub(super) use surroundings::Surroundings;
pub(super) use time::months;

use super::cases::{NoValue, TimeCase};
use super::guard::Unknown;
use super::linear::LinearSum;
use super::placeholder::{Placeholder, Referent};
use super::shape::Shape;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, CLOCK_START, Elements, Expr, ListQuery, Path, Root, System};

/// An evaluation in progress.
pub(super) struct Symbolic<'a, 'c> {
    system: &'a System,
    shape: &'a Shape,
    pub(super) case: &'a mut TimeCase<'c>,
    /// The values of the placeholders that [`Symbolic::stored`] has created.
    computed: Vec<LinearSum>,
    /// The number of times that the clock or a placeholder was read. An expression that adds to it depends on time.
    timed_reads: usize,
}

impl<'a, 'c> Symbolic<'a, 'c> {
    pub(super) fn new(system: &'a System, shape: &'a Shape, case: &'a mut TimeCase<'c>) -> Self {
        Self { system, shape, case, computed: Vec::new(), timed_reads: 0 }
    }

    /// Evaluates a condition.
    pub(super) fn holds(&mut self, condition: &Expr, at: &Surroundings<'_>) -> Result<bool, NoValue> {
        match condition {
            Expr::Compare(comparison, left, right) if is_computed_number(left) || is_computed_number(right) => {
                let left = self.number(left, at)?;
                let right = self.number(right, at)?;
                self.compare_numbers(*comparison, &left, &right)
            }
            Expr::Compare(comparison, left, right) => {
                let left = self.operand(left, at)?;
                let right = self.operand(right, at)?;
                self.compare_values(*comparison, &left, &right)
            }
            Expr::Path(Path { root, .. })
            | Expr::Is(Path { root, .. }, _)
            | Expr::In(root, _)
            | Expr::Exists(root, _) => {
                self.check_root(root, at)?;
                Ok(at.scope.holds(condition)?)
            }
            Expr::Literal(_) | Expr::Gone => Ok(at.scope.holds(condition)?),
            Expr::Not(inner) => Ok(!self.holds(inner, at)?),
            Expr::All(parts) => all_hold(parts.iter().map(|part| self.holds(part, at))),
            Expr::Any(parts) => any_holds(parts.iter().map(|part| self.holds(part, at))),
            Expr::Implies(premise, conclusion) => Ok(!self.holds(premise, at)? || self.holds(conclusion, at)?),
            Expr::Quantified { all, entity, body } => {
                let results = at.each(*entity).map(|at| self.holds(body, &at));
                if *all { all_hold(results) } else { any_holds(results) }
            }
            Expr::Unique(path, rows) => {
                let mut values = Vec::new();
                for at in at.each(rows.entity) {
                    if self.holds(&rows.condition, &at)? {
                        values.push(self.present(path, &at)?);
                    }
                }
                self.are_distinct(&values)
            }
            Expr::Elements(elements) if !elements.is_number() => self.holds_for_elements(elements, at),
            Expr::Elements(_)
            | Expr::Position(_)
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Record(..)
            | Expr::Time(_) => Err(NoValue::Unevaluable),
        }
    }

    /// Evaluates a number or an instant.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all others end in the full match of `holds`")]
    pub(super) fn number(&mut self, number: &Expr, at: &Surroundings<'_>) -> Result<LinearSum, NoValue> {
        match number {
            Expr::Arithmetic(operator, left, right) => {
                let left = self.number(left, at)?;
                let right = self.number(right, at)?;
                self.arithmetic(*operator, left, right)
            }
            Expr::Convert(_, inner) => self.number(inner, at),
            Expr::Position(_) => Ok(at.scope.exact(number)?.into()),
            Expr::Time(time) => self.time(time, at),
            Expr::Count(rows) => self.sum_over(at.each(rows.entity), &rows.condition, None),
            Expr::Sum(path, rows) => {
                self.sum_over(at.each(rows.entity), &rows.condition, Some(path)).map(within_64_bits)
            }
            Expr::Elements(elements) if elements.is_number() => self.sum_of_elements(elements, at),
            Expr::Elements(elements) => Ok(i64::from(self.holds_for_elements(elements, at)?).into()),
            operand => {
                let value = self.operand(operand, at)?;
                self.as_number(&value)
            }
        }
    }

    /// Returns the sum for which a placeholder stands. It must not be a forgotten one, which has no variable.
    pub(super) fn value_of(&self, placeholder: Placeholder) -> LinearSum {
        match placeholder.referent {
            Referent::Computed(index) => self.computed[index].clone(),
            Referent::Slot(_) | Referent::Forgotten => {
                LinearSum::variable(self.shape.variable_of(placeholder).expect("a shape lists the slots of its rows"))
            }
        }
    }

    /// Fails if a path starts at a row whose key depends on the clock, since the interpreter cannot look that up.
    fn check_root(&mut self, root: &Root, at: &Surroundings<'_>) -> Result<(), NoValue> {
        match root {
            Root::Other(lookup) => self.key(&lookup.key, at).map(drop),
            Root::Key(_, key) => self.check_key(key, at),
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_) => {
                Ok(())
            }
        }
    }

    /// Reads the value at a path; `None` if it is absent.
    fn find(&mut self, path: &Path, at: &Surroundings<'_>) -> Result<Option<Value>, NoValue> {
        self.check_root(&path.root, at)?;
        let value = at.scope.find(path)?.map(std::borrow::Cow::into_owned);
        if value.as_ref().is_some_and(Placeholder::is_in) {
            // `basis` is the row that the sender of the command has seen. Of an earlier row, no instants are kept.
            if at.has_old_basis && path.root == Root::Basis {
                return Err(NoValue::Undecidable("it reads a value of `basis` that depends on the clock"));
            }
            self.timed_reads += 1;
        }
        Ok(value)
    }

    fn present(&mut self, path: &Path, at: &Surroundings<'_>) -> Result<Value, NoValue> {
        self.find(path, at)?.ok_or(NoValue::Unevaluable)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "`holds` matches all others in full")]
    fn operand(&mut self, operand: &Expr, at: &Surroundings<'_>) -> Result<Value, NoValue> {
        match operand {
            Expr::Literal(literal) => Ok(Value::from(literal)),
            Expr::Path(path) => self.present(path, at),
            condition => self.holds(condition, at).map(Value::Bool),
        }
    }

    fn as_number(&self, value: &Value) -> Result<LinearSum, NoValue> {
        if let Some(placeholder) = Placeholder::read(value) {
            return Ok(self.value_of(placeholder));
        }
        let origin = if matches!(value, Value::Timestamp(_)) { CLOCK_START } else { 0 };
        Ok(LinearSum::from(value.millis().ok_or(NoValue::Unevaluable)?).shifted(-origin))
    }

    /// Adds up the values at a path in the rows or elements that satisfy a condition. Without a path, it counts them.
    fn sum_over<'w>(
        &mut self,
        items: impl Iterator<Item = Surroundings<'w>>,
        condition: &Expr,
        summand: Option<&Path>,
    ) -> Result<LinearSum, NoValue> {
        let mut sum = LinearSum::default();
        for at in items {
            if !self.holds(condition, &at)? {
                continue;
            }
            let value = match summand {
                Some(path) => self.present(path, &at)?,
                None => Value::Int(1),
            };
            sum = sum.plus(&self.as_number(&value)?);
        }
        Ok(sum)
    }

    /// Evaluates a condition on all elements of a list, on some element, or on the first.
    fn holds_for_elements(&mut self, elements: &Elements, at: &Surroundings<'_>) -> Result<bool, NoValue> {
        let items = self.present(&elements.list, at)?.elements().ok_or(NoValue::Unevaluable)?;
        let count = if elements.query == ListQuery::First { 1 } else { items.len() };
        let results = items
            .iter()
            .enumerate()
            .take(count)
            .map(|(index, item)| self.holds(&elements.condition, &at.with_element(index, item)));
        if elements.query == ListQuery::All { all_hold(results) } else { any_holds(results) }
    }

    /// Counts or adds up the elements of a list that satisfy a condition.
    fn sum_of_elements(&mut self, elements: &Elements, at: &Surroundings<'_>) -> Result<LinearSum, NoValue> {
        let items = self.present(&elements.list, at)?.elements().ok_or(NoValue::Unevaluable)?;
        let sum = self.sum_over(
            items.iter().enumerate().map(|(index, item)| at.with_element(index, item)),
            &elements.condition,
            elements.summand(),
        )?;
        Ok(if elements.is_item() { sum } else { within_64_bits(sum) })
    }

    fn arithmetic(&mut self, operator: Arithmetic, left: LinearSum, right: LinearSum) -> Result<LinearSum, NoValue> {
        match (operator, left.as_constant(), right.as_constant()) {
            (_, Some(left), Some(right)) => {
                operator.apply(left, right).map(LinearSum::from).ok_or(NoValue::Unevaluable)
            }
            (Arithmetic::Add, ..) => Ok(left.plus(&right)),
            (Arithmetic::Sub, ..) => Ok(left.minus(&right)),
            (Arithmetic::Mul, Some(factor), _) => Ok(right.times(factor)),
            (Arithmetic::Mul, _, Some(factor)) => Ok(left.times(factor)),
            (Arithmetic::Min, ..) => Ok(if self.case.is_at_most(&left, &right)? { left } else { right }),
            (Arithmetic::Max, ..) => Ok(if self.case.is_at_most(&right, &left)? { left } else { right }),
            // The result is no linear sum. It gets a variable that may have any value, which only adds runs.
            (Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem | Arithmetic::Bits(..), ..) => {
                Ok(LinearSum::variable(self.case.unknown(Unknown::Nonlinear(operator, left, right))))
            }
        }
    }
}

/// Returns true if an operand computes a number or an instant. A constant or a path of any type does not.
fn is_computed_number(operand: &Expr) -> bool {
    !operand.is_condition() && !matches!(operand, Expr::Literal(_) | Expr::Path(_) | Expr::Record(..))
}

/// Evaluates conditions up to the first that is false or has no value.
fn all_hold(mut results: impl Iterator<Item = Result<bool, NoValue>>) -> Result<bool, NoValue> {
    results.find(|result| matches!(result, Ok(false) | Err(_))).unwrap_or(Ok(true))
}

/// Evaluates conditions up to the first that is true or has no value.
fn any_holds(mut results: impl Iterator<Item = Result<bool, NoValue>>) -> Result<bool, NoValue> {
    results.find(|result| matches!(result, Ok(true) | Err(_))).unwrap_or(Ok(false))
}

/// Limits a sum of constants to 64 bits, as the language does.
fn within_64_bits(sum: LinearSum) -> LinearSum {
    sum.as_constant().map_or(sum, |sum| sum.clamp(i64::MIN.into(), i64::MAX.into()).into())
}
