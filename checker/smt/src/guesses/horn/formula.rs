//! Horn clauses over integers. A state, a variant and a flag are integers too.
//!
//! `throw(points: u8): Open => set { left = self.left - input.points }` is the clause
//! `reached(v0, v1) && v0 == 0 && 0 <= v2 <= 255 => reached(v0, v1 - v2)`.
//!
//! The row consists of its state `v0`, in which `Open` is 0, and of `left`, which is `v1`. The input is `v2`. `reached`
//! says that a row is reachable. The conditions before `=>` make up `known` and `body`, and `[v0, v1 - v2]` is the
//! `head`.

use selvedge_spec::ir::{Arithmetic, Comparison};
use std::collections::BTreeSet;

/// The statement that an outcome leads from one reachable row to another, or that no such row breaks the goal.
pub struct HornClause {
    /// False if the outcome creates the row.
    pub has_row: bool,
    /// The variables of the row come first. The others stand for the inputs, and for all that has no encoding.
    pub variable_count: usize,
    /// The ranges and the proved invariants of the row.
    pub known: Vec<Formula>,
    pub body: Formula,
    /// The row after the step; `None` in a clause of the goal, whose last conjunct says that the goal is false.
    pub head: Option<Vec<Number>>,
}

#[derive(Clone, PartialEq)]
pub enum Formula {
    All(Vec<Formula>),
    Any(Vec<Formula>),
    Not(Box<Formula>),
    Compare(Comparison, Box<[Number; 2]>),
}

#[derive(Clone, PartialEq)]
pub enum Number {
    Constant(i128),
    Variable(usize),
    Computed(Arithmetic, Box<[Number; 2]>),
    /// The first number if the formula holds, and else the second.
    Choice(Formula, Box<[Number; 2]>),
}

impl HornClause {
    /// Returns the variables that the goal reads in this clause.
    pub fn goal_variables(&self) -> BTreeSet<usize> {
        match (&self.head, self.body.conjuncts().last()) {
            (None, Some(violation)) => violation.variables(),
            _ => BTreeSet::new(),
        }
    }

    /// Returns the variable of the row in which the step stores an input. Returns an input that is not stored, and a
    /// variable of the row, as it is.
    pub fn stored_as(&self, variable: usize) -> usize {
        let Some(head) = &self.head else { return variable };
        let is_of_row = variable < head.len();
        if is_of_row {
            return variable;
        }
        head.iter().position(|value| *value == Number::Variable(variable)).unwrap_or(variable)
    }

    /// Lists the variables that the step may change, with their new values.
    pub fn assignments(&self) -> impl Iterator<Item = (usize, &Number)> {
        self.head.iter().flatten().enumerate().filter(|(variable, value)| **value != Number::Variable(*variable))
    }

    /// Inserts `count` unused variables after the `width` variables of the row. With a width of 2 and a count of 3, the
    /// first input `v2` becomes `v5`.
    pub(super) fn with_gap_after_row(&self, width: usize, count: usize) -> Self {
        let variable_count = self.variable_count + count;
        let of_row = 0..width;
        let after_gap = width + count..variable_count;
        let renumbered: Vec<_> = of_row.chain(after_gap).map(Number::Variable).collect();
        Self { variable_count, ..self.mapped(&|number| number.substituted(&renumbered)) }
    }

    /// Replaces both sides of each comparison, and each number of the head.
    pub(super) fn mapped(&self, map: &impl Fn(&Number) -> Number) -> Self {
        Self {
            has_row: self.has_row,
            variable_count: self.variable_count,
            known: self.known.iter().map(|formula| formula.mapped(map)).collect(),
            body: self.body.mapped(map),
            head: self.head.as_ref().map(|head| head.iter().map(map).collect()),
        }
    }
}

impl Formula {
    pub(super) fn constant(value: bool) -> Self {
        if value { Self::All(Vec::new()) } else { Self::Any(Vec::new()) }
    }

    /// Returns the formula for `true`, and its negation for `false`.
    pub(super) fn has_value(self, value: bool) -> Self {
        if value { self } else { Self::Not(self.into()) }
    }

    pub(super) fn choose(self, then: Number, otherwise: Number) -> Number {
        Number::Choice(self, [then, otherwise].into())
    }

    /// Replaces both sides of each comparison.
    pub(super) fn mapped(&self, map: &impl Fn(&Number) -> Number) -> Self {
        match self {
            Self::All(parts) => Self::All(parts.iter().map(|part| part.mapped(map)).collect()),
            Self::Any(parts) => Self::Any(parts.iter().map(|part| part.mapped(map)).collect()),
            Self::Not(inner) => Self::Not(inner.mapped(map).into()),
            Self::Compare(order, sides) => Self::Compare(*order, sides.each_ref().map(map).into()),
        }
    }

    /// Replaces each variable `i` by `values[i]`.
    pub(super) fn substituted(&self, values: &[Number]) -> Self {
        self.mapped(&|side| side.substituted(values))
    }

    pub fn conjuncts(&self) -> Vec<&Self> {
        if let Self::All(parts) = self { parts.iter().flat_map(Self::conjuncts).collect() } else { vec![self] }
    }

    /// Lists the sides of each comparison that is not within a number.
    pub fn comparisons(&self) -> Vec<&[Number; 2]> {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::comparisons).collect(),
            Self::Not(inner) => inner.comparisons(),
            Self::Compare(_, sides) => vec![sides],
        }
    }

    pub fn variables(&self) -> BTreeSet<usize> {
        self.comparisons().into_iter().flatten().flat_map(Number::variables).collect()
    }
}

impl Number {
    pub(super) fn compared(self, order: Comparison, constant: i128) -> Formula {
        Formula::Compare(order, [self, Self::Constant(constant)].into())
    }

    /// Reads the number as a truth value: it is true from 1 on.
    pub(super) fn into_flag(self) -> Formula {
        self.compared(Comparison::Ge, 1)
    }

    pub(super) fn between(self, (low, high): (i128, i128)) -> Formula {
        Formula::All(vec![self.clone().compared(Comparison::Ge, low), self.compared(Comparison::Le, high)])
    }

    /// Replaces the numbers directly within this one. A constant or a variable has none, and stays.
    pub(super) fn mapped(&self, map: &impl Fn(&Self) -> Self) -> Self {
        match self {
            Self::Constant(_) | Self::Variable(_) => self.clone(),
            Self::Computed(operation, operands) => Self::Computed(*operation, operands.each_ref().map(map).into()),
            Self::Choice(formula, cases) => Self::Choice(formula.mapped(map), cases.each_ref().map(map).into()),
        }
    }

    /// Replaces each variable `i` by `values[i]`.
    pub(super) fn substituted(&self, values: &[Self]) -> Self {
        if let Self::Variable(index) = self {
            values[*index].clone()
        } else {
            self.mapped(&|part| part.substituted(values))
        }
    }

    pub fn as_constant(&self) -> Option<i128> {
        if let Self::Constant(constant) = self { Some(*constant) } else { None }
    }

    /// Returns the divisor if the number is a remainder.
    pub fn modulus(&self) -> Option<&Self> {
        if let Self::Computed(Arithmetic::Rem, operands) = self { Some(&operands[1]) } else { None }
    }

    /// Lists the number, and then all numbers within it.
    pub fn parts(&self) -> Vec<&Self> {
        let mut parts = vec![self];
        let mut next = 0;
        while let Some(part) = parts.get(next).copied() {
            if let Self::Computed(_, pair) | Self::Choice(_, pair) = part {
                parts.extend(pair.iter());
            }
            if let Self::Choice(formula, _) = part {
                parts.extend(formula.comparisons().into_iter().flatten());
            }
            next += 1;
        }
        parts
    }

    pub fn variables(&self) -> BTreeSet<usize> {
        let parts = self.parts().into_iter();
        parts.filter_map(|part| if let Self::Variable(index) = part { Some(*index) } else { None }).collect()
    }
}
