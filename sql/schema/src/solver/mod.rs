//! Decides whether some row satisfies a list of conditions, for all values of its columns.
//!
//! Every value becomes an integer, and a search over the disjunctions passes inequalities to [`linear`]. A product of
//! two columns counts as a variable of its own, so it can leave the answer unknown, but never makes it wrong.

mod linear;
#[cfg(test)]
mod tests;

use crate::condition::{ColumnPath, Condition, Operand};
use linear::{Sum, value_at};
use selvedge_instant::Instant;
use selvedge_spec::ir::{Arithmetic, Comparison, IntRange, Lengths};
use selvedge_spec::storage::StoredType;
use serde_json::Value;
use std::collections::BTreeMap;

/// The number of eliminations after which a search gives up.
const MAX_ELIMINATIONS: usize = 50_000;

/// The most characters in a text of a model. It exceeds every declared limit.
const LONGEST_EXAMPLE: i128 = 20_000_000;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Answer<T> {
    Impossible,
    Example(T),
    Unknown,
}

/// The parts of a row that the conditions mention.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Model {
    pub(crate) present: BTreeMap<ColumnPath, bool>,
    pub(crate) values: BTreeMap<ColumnPath, Value>,
}

#[derive(PartialEq, Eq)]
enum Variable {
    /// Positive if the value is present.
    Present(ColumnPath),
    Value(ColumnPath),
    Length(ColumnPath),
    Computed(Arithmetic, Sum, Sum),
}

enum Formula {
    NotNegative(Sum),
    All(Vec<Self>),
    Any(Vec<Self>),
}

/// Finds a row that satisfies all conditions. The search splits earlier conditions first.
pub(crate) fn solve(conditions: &[Condition]) -> Answer<Model> {
    let mut solver = Solver::default();
    let formulas: Option<Vec<_>> = conditions.iter().map(|it| solver.formula(it, true)).collect();
    let Some((mut formulas, mut lengths)) = formulas.zip(solver.laws_of_lengths()) else { return Answer::Unknown };
    formulas.append(&mut lengths);
    formulas.append(&mut solver.definitions);
    solver.search(Branch::default().with(&Formula::All(formulas)))
}

/// The inequalities that a search has chosen, and the disjunctions that it has not split yet.
#[derive(Clone, Default)]
struct Branch<'a> {
    chosen: Vec<Sum>,
    open: Vec<&'a [Formula]>,
}

impl<'a> Branch<'a> {
    fn with(mut self, formula: &'a Formula) -> Self {
        match formula {
            Formula::NotNegative(sum) => self.chosen.push(sum.clone()),
            Formula::All(parts) => return parts.iter().rev().fold(self, Self::with),
            Formula::Any(parts) => self.open.insert(0, parts),
        }
        self
    }
}

#[derive(Default)]
struct Solver {
    variables: Vec<Variable>,
    /// The ranges of variables, and the meanings of computed ones.
    definitions: Vec<Formula>,
    /// The string constants. The first has the number 1.
    texts: Vec<String>,
    eliminations: usize,
}

impl Solver {
    fn search(&mut self, mut branch: Branch<'_>) -> Answer<Model> {
        self.eliminations += 1;
        let values = match linear::solve(&branch.chosen, self.variables.len()) {
            Answer::Impossible => return Answer::Impossible,
            _ if self.eliminations > MAX_ELIMINATIONS => return Answer::Unknown,
            Answer::Example(values) => Some(values),
            Answer::Unknown => None,
        };
        // Only a disjunction that these values violate needs a split.
        let is_violated =
            |parts: &&[Formula]| values.as_ref().is_none_or(|it| !parts.iter().any(|part| holds(part, it)));
        let Some(index) = branch.open.iter().position(is_violated) else {
            return values.and_then(|values| self.model(&values)).map_or(Answer::Unknown, Answer::Example);
        };
        let mut answer = Answer::Impossible;
        for part in branch.open.remove(index) {
            match self.search(branch.clone().with(part)) {
                Answer::Impossible => {}
                Answer::Unknown => answer = Answer::Unknown,
                example @ Answer::Example(_) => return example,
            }
        }
        answer
    }

    /// States that equal texts have equal lengths, for the places whose values and lengths are both read.
    fn laws_of_lengths(&self) -> Option<Vec<Formula>> {
        let constant = |(text, number): (&String, i128)| [number, IntRange::length_of(text)].map(Sum::constant);
        let mut known: Vec<_> = self.texts.iter().zip(1..).map(constant).collect();

        let mut laws = Vec::new();
        for (index, variable) in self.variables.iter().enumerate() {
            let Variable::Length(place) = variable else { continue };
            let Some(value) = self.variables.iter().position(|it| *it == Variable::Value(place.clone())) else {
                continue;
            };
            let own = [value, index].map(Sum::variable);
            for other in &known {
                laws.push(Formula::Any(vec![
                    compare(Comparison::Ne, &own[0], &other[0])?,
                    compare(Comparison::Eq, &own[1], &other[1])?,
                ]));
            }
            known.push(own);
        }
        Some(laws)
    }

    /// Gives the texts of a model their lengths; `None` if that makes two of them equal.
    fn with_lengths(&self, mut model: Model, values: &[i128]) -> Option<Model> {
        for (variable, &number) in self.variables.iter().zip(values) {
            let Variable::Length(place) = variable else { continue };
            let length = Some(number).filter(|length| *length <= LONGEST_EXAMPLE)?;
            let before = model.values.get(place).cloned();
            let exact = IntRange { low: length, high: length };
            let made_up = before.as_ref().and_then(Value::as_str).unwrap_or("a b");
            let mut text = exact.fitted(made_up);
            if IntRange::length_of(made_up) > length {
                // People read this text, so it is an unused letter where there is one.
                let is_unused =
                    |it: &String| !self.texts.contains(it) && model.values.values().all(|other| other != it);
                text = ('a'..='z').map(|letter| exact.fitted(&letter.to_string())).find(is_unused).unwrap_or(text);
            }

            if let Some(before) = before.filter(|before| *before != text) {
                if self.texts.contains(&text) || model.values.values().any(|other| *other == text) {
                    return None;
                }
                model
                    .values
                    .values_mut()
                    .filter(|other| **other == before)
                    .for_each(|other| *other = text.as_str().into());
            }
            model.values.insert(place.clone(), text.into());
        }
        Some(model)
    }

    /// Converts integers to values; `None` if they contradict a product or are no instants.
    fn model(&self, values: &[i128]) -> Option<Model> {
        let mut model = Model::default();
        for (variable, &number) in self.variables.iter().zip(values) {
            match variable {
                Variable::Present(place) => _ = model.present.insert(place.clone(), number > 0),
                Variable::Value(place) => _ = model.values.insert(place.clone(), self.value(place.ty, number)?),
                Variable::Computed(
                    operation @ (Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem | Arithmetic::Bits(..)),
                    a,
                    b,
                ) if operation.apply(value_at(a, values)?, value_at(b, values)?)? != number => {
                    return None;
                }
                // The definitions of the others are inequalities, which the values satisfy.
                Variable::Computed(
                    Arithmetic::Add
                    | Arithmetic::Sub
                    | Arithmetic::Mul
                    | Arithmetic::Div
                    | Arithmetic::Rem
                    | Arithmetic::Min
                    | Arithmetic::Max
                    | Arithmetic::Bits(..),
                    ..,
                )
                | Variable::Length(_) => {}
            }
        }
        self.with_lengths(model, values)
    }

    fn value(&self, ty: StoredType, number: i128) -> Option<Value> {
        Some(match ty {
            StoredType::Bool => (number > 0).into(),
            StoredType::Int => i64::try_from(number).ok()?.into(),
            StoredType::Timestamp => Instant::from_nanoseconds(number)?.to_string().into(),
            StoredType::Text | StoredType::Json => {
                let known = self.texts.iter().zip(1..).find(|(_, it)| *it == number).map(|(text, _)| text.clone());
                known.or(Some(format!("text {number}")).filter(|text| !self.texts.contains(text)))?.into()
            }
        })
    }

    fn formula(&mut self, condition: &Condition, truth: bool) -> Option<Formula> {
        let signed = |comparison: Comparison| if truth { comparison } else { comparison.negated() };
        let chain =
            |is_all: bool, parts: Option<Vec<_>>| parts.map(if is_all == truth { Formula::All } else { Formula::Any });
        match condition {
            Condition::All(parts) => chain(true, parts.iter().map(|part| self.formula(part, truth)).collect()),
            Condition::Any(parts) => chain(false, parts.iter().map(|part| self.formula(part, truth)).collect()),
            Condition::Not(inner) => self.formula(inner, !truth),
            Condition::Present(place) => {
                compare(signed(Comparison::Gt), &self.variable(Variable::Present(place.clone()))?, &Sum::default())
            }
            Condition::Compare(comparison, a, b) => compare(signed(*comparison), &self.sum(a)?, &self.sum(b)?),
            Condition::OneOf(place, names) => {
                let value = self.variable(Variable::Value(place.clone()))?;
                chain(
                    false,
                    names.iter().map(|name| compare(signed(Comparison::Eq), &value, &self.text(name)?)).collect(),
                )
            }
            Condition::HasForm(..) => chain(true, Some(Vec::new())),
        }
    }

    fn text(&mut self, text: &str) -> Option<Sum> {
        if !self.texts.iter().any(|known| known == text) {
            self.texts.push(text.to_owned());
        }
        self.texts.iter().zip(1..).find(|(known, _)| *known == text).map(|(_, number)| Sum::constant(number))
    }

    fn sum(&mut self, operand: &Operand) -> Option<Sum> {
        let (operation, a, b) = match operand {
            Operand::ColumnPath(place) => return self.variable(Variable::Value(place.clone())),
            Operand::Length(place) => return self.variable(Variable::Length(place.clone())),
            Operand::Constant(StoredType::Timestamp, text) => {
                return Some(Sum::constant(Instant::read(text.as_str()?)?.nanoseconds()));
            }
            Operand::Constant(_, Value::String(text)) => return self.text(text),
            Operand::Constant(_, Value::Bool(value)) => return Some(Sum::constant((*value).into())),
            Operand::Constant(_, Value::Number(number)) => return Some(Sum::constant(number.as_i64()?.into())),
            Operand::Constant(_, Value::Null | Value::Array(_) | Value::Object(_)) => return None,
            Operand::Computed(operation, a, b) => (*operation, self.sum(a)?, self.sum(b)?),
        };
        match operation {
            Arithmetic::Add => a.plus(&b),
            Arithmetic::Sub => a.minus(&b),
            Arithmetic::Mul if let Some(factor) = a.as_constant() => b.times(factor),
            Arithmetic::Mul if let Some(factor) = b.as_constant() => a.times(factor),
            Arithmetic::Rem if let Some(divisor) = b.as_constant() => {
                let quotient = self.variable(Variable::Computed(Arithmetic::Div, a.clone(), b))?;
                a.plus_times(-divisor, &quotient)
            }
            Arithmetic::Mul
            | Arithmetic::Div
            | Arithmetic::Rem
            | Arithmetic::Min
            | Arithmetic::Max
            | Arithmetic::Bits(..) => self.variable(Variable::Computed(operation, a, b)),
        }
    }

    fn variable(&mut self, variable: Variable) -> Option<Sum> {
        if let Some(index) = self.variables.iter().position(|known| *known == variable) {
            return Some(Sum::variable(index));
        }
        let own = Sum::variable(self.variables.len());
        let between = |sum: &Sum, low, high| {
            Some(vec![
                compare(Comparison::Ge, sum, &Sum::constant(low))?,
                compare(Comparison::Le, sum, &Sum::constant(high))?,
            ])
        };
        self.definitions.extend(match &variable {
            Variable::Value(ColumnPath { ty: StoredType::Bool, .. }) => between(&own, 0, 1)?,
            Variable::Value(ColumnPath { ty: StoredType::Int, .. }) => between(&own, i64::MIN.into(), i64::MAX.into())?,
            Variable::Length(_) => between(&own, 0, i64::MAX.into())?,
            Variable::Computed(Arithmetic::Div, a, b) if let Some(divisor) = b.as_constant() => {
                between(&a.clone().plus_times(-divisor, &own)?, 0, divisor - 1)?
            }
            Variable::Computed(operation @ (Arithmetic::Min | Arithmetic::Max), a, b) => {
                let order = if *operation == Arithmetic::Min { Comparison::Le } else { Comparison::Ge };
                let equals_one = Formula::Any(vec![compare(order, a, &own)?, compare(order, b, &own)?]);
                vec![compare(order, &own, a)?, compare(order, &own, b)?, equals_one]
            }
            // A variable without a definition admits more rows, so it can cost a proof but cannot produce one.
            Variable::Present(_)
            | Variable::Value(ColumnPath { ty: StoredType::Text | StoredType::Timestamp | StoredType::Json, .. })
            | Variable::Computed(
                Arithmetic::Add
                | Arithmetic::Sub
                | Arithmetic::Mul
                | Arithmetic::Div
                | Arithmetic::Rem
                | Arithmetic::Bits(..),
                ..,
            ) => Vec::new(),
        });
        self.variables.push(variable);
        Some(own)
    }
}

fn compare(comparison: Comparison, a: &Sum, b: &Sum) -> Option<Formula> {
    let exceeds = |a: &Sum, b, gap| a.clone().minus(b)?.minus(&Sum::constant(gap)).map(Formula::NotNegative);
    match comparison {
        Comparison::Ge => exceeds(a, b, 0),
        Comparison::Gt => exceeds(a, b, 1),
        Comparison::Le => exceeds(b, a, 0),
        Comparison::Lt => exceeds(b, a, 1),
        Comparison::Eq => Some(Formula::All(vec![exceeds(a, b, 0)?, exceeds(b, a, 0)?])),
        Comparison::Ne => Some(Formula::Any(vec![exceeds(a, b, 1)?, exceeds(b, a, 1)?])),
    }
}

fn holds(formula: &Formula, values: &[i128]) -> bool {
    match formula {
        Formula::NotNegative(sum) => value_at(sum, values).is_some_and(|value| value >= 0),
        Formula::All(parts) => parts.iter().all(|part| holds(part, values)),
        Formula::Any(parts) => parts.iter().any(|part| holds(part, values)),
    }
}
