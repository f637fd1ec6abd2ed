//! Evaluates conditions and value expressions.

mod paths;

use super::arithmetic::is_computed;
use super::{EvalError, Input, Row, Value, World};
use crate::ir::{Command, EntityId, Expr, IntRange, Literal, Path, Rows, System, Time, ValueExpr};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The rows and the input that a condition can read.
#[derive(Clone, Debug)]
pub struct Scope<'a> {
    system: &'a System,
    world: &'a World,
    /// The fields of `input`, with their values.
    input: Option<(&'a [crate::ir::Field], &'a Input)>,
    entity: Option<EntityId>,
    row: Option<&'a Row>,
    before: Option<&'a Row>,
    after: Option<&'a Row>,
    basis: Option<&'a Row>,
    gone: bool,
    now: Option<i64>,
    bound: Vec<(EntityId, &'a Row)>,
    /// The bound elements of lists, each with its index.
    elements: Vec<(usize, &'a Value)>,
}

impl<'a> Scope<'a> {
    /// The scope of a rule over worlds: only quantifiers bind rows.
    #[must_use]
    pub fn world(system: &'a System, world: &'a World) -> Self {
        Self {
            system,
            world,
            input: None,
            entity: None,
            row: None,
            before: None,
            after: None,
            basis: None,
            gone: false,
            now: None,
            bound: Vec::new(),
            elements: Vec::new(),
        }
    }

    /// The scope of a guard: `input`, and `self` if the row exists.
    #[must_use]
    pub fn guard(
        system: &'a System,
        world: &'a World,
        command: &'a Command,
        input: &'a Input,
        row: Option<&'a Row>,
    ) -> Self {
        let entity = Some(command.entity);
        Self { input: Some((&command.inputs, input)), entity, row, ..Self::world(system, world) }
    }

    /// The scope of a view filter: `self`.
    #[must_use]
    pub fn row(system: &'a System, world: &'a World, entity: EntityId, row: &'a Row) -> Self {
        Self { entity: Some(entity), row: Some(row), ..Self::world(system, world) }
    }

    /// The scope of a rule over steps: `before` and `after`. `world` is the world after the step.
    #[must_use]
    pub fn step(
        system: &'a System,
        world: &'a World,
        entity: EntityId,
        before: Option<&'a Row>,
        after: Option<&'a Row>,
    ) -> Self {
        Self { entity: Some(entity), before, after, ..Self::world(system, world) }
    }

    /// Adds the command of the step, so that its `input` can be read.
    #[must_use]
    pub fn with_command(self, command: &'a Command, input: &'a Input) -> Self {
        self.with_input(&command.inputs, input)
    }

    /// Adds the fields of `input` and their values.
    pub(super) fn with_input(self, fields: &'a [crate::ir::Field], input: &'a Input) -> Self {
        Self { input: Some((fields, input)), ..self }
    }

    /// Adds the row for which the command was issued. `gone` is true if that row has been deleted since.
    #[must_use]
    pub fn with_basis(self, basis: Option<&'a Row>, gone: bool) -> Self {
        Self { basis, gone, ..self }
    }

    /// Sets `now`, in milliseconds since the Unix epoch. Without it, reading the clock is an error.
    #[must_use]
    pub fn at(self, now: i64) -> Self {
        self.with_clock(Some(now))
    }

    pub(super) fn with_clock(self, now: Option<i64>) -> Self {
        Self { now, ..self }
    }

    /// Binds another row, as a quantifier does.
    #[must_use]
    pub fn with_bound_row(mut self, entity: EntityId, row: &'a Row) -> Self {
        self.bound.push((entity, row));
        self
    }

    /// Binds a row at a depth, in place of any that is bound there or deeper. So one scope can serve all rows of a loop.
    pub fn bind_row(&mut self, depth: usize, entity: EntityId, row: &'a Row) {
        self.bound.truncate(depth);
        self.bound.push((entity, row));
    }

    /// Returns the number of bound rows, which is the depth of the next.
    #[must_use]
    pub fn depth(&self) -> usize {
        self.bound.len()
    }

    /// Puts another element in the place of the innermost one.
    pub(super) fn replace_element(&mut self, index: usize, element: &'a Value) {
        self.elements.pop();
        self.elements.push((index, element));
    }

    /// Binds the element at an index of a list.
    #[must_use]
    pub fn with_element(mut self, index: usize, element: &'a Value) -> Self {
        self.elements.push((index, element));
        self
    }

    /// The row that the command addresses.
    pub(super) fn addressed_row(&self) -> Option<&'a Row> {
        self.row
    }

    /// Evaluates a condition.
    ///
    /// # Errors
    /// Returns an error if the condition reads an absent value or is not Boolean.
    pub fn holds(&self, condition: &Expr) -> Result<bool, EvalError> {
        match condition {
            Expr::Path(path) if let Some(Value::Bool(value)) = self.stored(path) => Ok(*value),
            Expr::Compare(comparison, left, right)
                if let Some(left) = self.plain_number(left)
                    && let Some(right) = self.plain_number(right) =>
            {
                Ok(comparison.holds(left.cmp(&right)))
            }
            Expr::Literal(_) | Expr::Path(_) | Expr::Elements(_) => match *self.operand(condition)? {
                Value::Bool(value) => Ok(value),
                _ => Err(EvalError::new("a condition is neither true nor false")),
            },
            Expr::Compare(comparison, left, right) if is_computed(left) || is_computed(right) => {
                Ok(comparison.holds(self.exact(left)?.cmp(&self.exact(right)?)))
            }
            Expr::Compare(comparison, left, right) => {
                Ok(comparison.holds(self.operand(left)?.as_ref().cmp(self.operand(right)?.as_ref())))
            }
            Expr::Is(path, some) => Ok(self.find(path)?.is_some() == *some),
            // A row that does not exist is in no state.
            Expr::In(root, states) => Ok(self.row_at(root)?.is_some_and(|(_, row)| states.contains(&row.state))),
            Expr::Exists(root, exists) => Ok(self.row_at(root)?.is_some() == *exists),
            Expr::Gone => Ok(self.gone),
            Expr::Not(inner) => Ok(!self.holds(inner)?),
            Expr::All(parts) => self.each(parts, true),
            Expr::Any(parts) => self.each(parts, false),
            Expr::Implies(premise, conclusion) => Ok(!self.holds(premise)? || self.holds(conclusion)?),
            Expr::Quantified { all, entity, body } => self.quantified(*all, *entity, body),
            Expr::Unique(path, rows) => self.is_unique(path, rows),
            Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Time(_)
            | Expr::Position(_)
            | Expr::Record(..) => Err(EvalError::new("a condition is neither true nor false")),
        }
    }

    /// Evaluates an integer operand: a count, a sum or a value.
    ///
    /// # Errors
    /// Returns an error if the operand is absent or no `Int`.
    pub fn number(&self, operand: &Expr) -> Result<i64, EvalError> {
        match *self.operand(operand)? {
            Value::Int(number) if let Ok(number) = i64::try_from(number) => Ok(number),
            _ => Err(EvalError::new("a number is none")),
        }
    }

    /// Evaluates an integer operand of any type, `now` or a `Timestamp`.
    pub(super) fn millis(&self, operand: &Expr) -> Result<i128, EvalError> {
        match operand {
            _ if let Some(number) = self.plain_number(operand) => Ok(number),
            Expr::Time(Time::Now) => {
                self.now.map(i128::from).ok_or_else(|| EvalError::new("`now` is read, and no instant is given"))
            }
            _ => self.operand(operand)?.number().ok_or_else(|| EvalError::new("a number is none")),
        }
    }

    /// A shortcut for the usual operands, which need no temporary value: constant and stored integers.
    #[inline]
    fn plain_number(&self, operand: &Expr) -> Option<i128> {
        match operand {
            Expr::Literal(literal) if let Literal::Int(number) = literal.base() => Some(*number),
            Expr::Path(path) if let Some(Value::Int(number)) = self.stored(path) => Some(*number),
            _ => None,
        }
    }

    /// Evaluates a value expression. An absent value gives `None`.
    ///
    /// # Errors
    /// Returns an error if the expression reads a row that does not exist, or a field of an absent record.
    pub fn source(&self, source: &ValueExpr) -> Result<Option<Value>, EvalError> {
        Ok(match source {
            ValueExpr::Literal(literal) => Some(Value::from(literal)),
            ValueExpr::Path(path) => self.find(path)?.map(Cow::into_owned),
            ValueExpr::Record(_, fields) => {
                Some(Value::Record(fields.iter().map(|field| self.source(field)).collect::<Result<_, _>>()?))
            }
            ValueExpr::Number(condition) if condition.is_condition() => Some(Value::Bool(self.holds(condition)?)),
            ValueExpr::Number(number) => Some(self.stored_number(number)?),
            ValueExpr::If(choice) => self.source(choice.branch(self.holds(choice.condition())?))?,
            ValueExpr::Retained(retained) => Some(self.retained(retained.kept())?),
            ValueExpr::Absent => None,
            ValueExpr::List(list, edits) => {
                let present = |part| self.source(part)?.ok_or_else(|| EvalError::new("a part of a list is absent"));
                let edits = edits.iter().map(|(edit, element)| Ok((*edit, present(element)?)));
                present(list)?.edited(edits.collect::<Result<Vec<_>, EvalError>>()?)
            }
        })
    }

    /// Evaluates a chain with short-circuit evaluation. `sought` is true for `&&` and false for `||`.
    fn each(&self, parts: &[Expr], sought: bool) -> Result<bool, EvalError> {
        for part in parts {
            if self.holds(part)? != sought {
                return Ok(!sought);
            }
        }
        Ok(sought)
    }

    fn quantified(&self, all: bool, entity: EntityId, body: &Expr) -> Result<bool, EvalError> {
        let mut inner = self.clone();
        for row in self.world.rows(entity) {
            inner.bind_row(self.depth(), entity, row);
            if inner.holds(body)? != all {
                return Ok(!all);
            }
        }
        Ok(all)
    }

    /// Visits the rows of an entity that satisfy a condition, in the order of their keys, each with the scope in which it
    /// is bound.
    pub(super) fn for_each_row(
        &self,
        entity: EntityId,
        condition: &Expr,
        mut visit: impl FnMut(&Self, &'a Row) -> Result<(), EvalError>,
    ) -> Result<(), EvalError> {
        let mut inner = self.clone();
        for row in self.world.rows(entity) {
            inner.bind_row(self.depth(), entity, row);
            if inner.holds(condition)? {
                visit(&inner, row)?;
            }
        }
        Ok(())
    }

    /// The row with this key.
    pub(super) fn stored_row(&self, entity: EntityId, key: &Value) -> Option<&'a Row> {
        self.world.row(entity, key)
    }

    fn is_unique(&self, path: &Path, rows: &Rows) -> Result<bool, EvalError> {
        let mut seen = BTreeSet::new();
        let mut is_unique = true;
        self.for_each_row(rows.entity, &rows.condition, |inner, _| {
            is_unique &= seen.insert(inner.present(path)?);
            Ok(())
        })?;
        Ok(is_unique)
    }

    fn count(&self, rows: &Rows) -> Result<i128, EvalError> {
        let mut count = 0;
        self.for_each_row(rows.entity, &rows.condition, |_, _| {
            count += 1;
            Ok(())
        })?;
        Ok(count)
    }

    /// Adds up integers with 128 bits. A result beyond 64 bits becomes the nearest 64-bit integer.
    fn sum(&self, path: &Path, rows: &Rows) -> Result<i128, EvalError> {
        let mut sum: i128 = 0;
        self.for_each_row(rows.entity, &rows.condition, |inner, _| {
            let Value::Int(value) = *inner.present(path)? else {
                return Err(EvalError::new("a sum of what are no numbers"));
            };
            sum += value;
            Ok(())
        })?;
        Ok(IntRange::INT.nearest(sum))
    }

    /// Evaluates an operand, which must be present.
    pub(super) fn operand(&self, value: &Expr) -> Result<Cow<'a, Value>, EvalError> {
        match value {
            Expr::Literal(literal) => Ok(Cow::Owned(Value::from(literal))),
            Expr::Path(path) => self.present(path),
            Expr::Elements(elements) => self.over_elements(elements).map(Cow::Owned),
            Expr::Record(_, fields) => {
                let value = |field: &Expr| self.operand(field).map(Cow::into_owned);
                let fields = fields.iter().map(|field| field.as_ref().map(value).transpose());
                Ok(Cow::Owned(Value::Record(fields.collect::<Result<_, _>>()?)))
            }
            Expr::Position(depth) => {
                let (index, _) = self.elements.get(*depth).ok_or_else(|| EvalError::new("no element is bound"))?;
                Ok(Cow::Owned(Value::Int(*index as i128)))
            }
            Expr::Count(rows) => Ok(Cow::Owned(Value::Int(self.count(rows)?))),
            Expr::Sum(path, rows) => Ok(Cow::Owned(Value::Int(self.sum(path, rows)?))),
            Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_) => Ok(Cow::Owned(self.stored_number(value)?)),
            condition => Ok(Cow::Owned(Value::Bool(self.holds(condition)?))),
        }
    }
}
