//! Terms and tests over integers.

use crate::ir::{Arithmetic, Comparison};

/// A reference to a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowRef {
    /// Its table, as an index into [`Machine::tables`](super::Machine::tables).
    pub table: usize,
    /// The selected row.
    pub which: RowSelector,
}

/// Selects a row of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowSelector {
    /// The row that the command addresses.
    Addressed,
    /// The row bound by the quantifier at this depth. The outermost quantifier has depth 0.
    Bound(usize),
    /// The row with this key. If there is none, all of its columns are 0.
    Named(Box<Term>),
}

/// The time at which a row is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// Before the step. Guards and effects read all rows then.
    Before,
    /// After the step.
    After,
}

/// An integer term. Optional values are 0 if they are absent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Term {
    /// 0: an absent value.
    Absent,
    /// 1: a record that is present.
    There,
    /// A constant, with its identifier and its ordinal.
    Constant(String, usize),
    /// An input, as an index into [`Procedure::params`](super::machine::Procedure::params).
    Param(usize),
    /// A column of a row.
    Cell(RowRef, usize, When),
    /// The key of a row.
    Key(RowRef),
    /// The integer that an ordinal stands for. It is used in comparisons with counts and sums; all other comparisons
    /// use ordinals.
    Integer(Box<Term>),
    /// An integer constant.
    Amount(i128),
    /// A count or a sum.
    Sum(Box<Sum>),
    /// An operation on two integers.
    Arithmetic(Arithmetic, Box<Term>, Box<Term>),
    /// The first term if the test holds, else the second.
    If(Box<Test>, Box<Term>, Box<Term>),
}

/// A sum over the rows of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sum {
    /// The table.
    pub table: usize,
    /// The condition on the rows, each read as [`RowSelector::Bound`].
    pub condition: Test,
    /// The summand: 1 for a count.
    pub of: Term,
}

impl Term {
    /// Creates a conditional term.
    pub(super) fn choose(test: Test, yes: Self, no: Self) -> Self {
        match test {
            Test::Decided(holds) => {
                if holds {
                    yes
                } else {
                    no
                }
            }
            _ if yes == no => yes,
            test => Self::If(Box::new(test), Box::new(yes), Box::new(no)),
        }
    }

    /// The value of the term, if it is constant.
    pub(super) fn code(&self) -> Option<i128> {
        match self {
            Self::Absent => Some(0),
            Self::There => Some(1),
            Self::Constant(_, code) => i128::try_from(*code).ok(),
            Self::Amount(amount) => Some(*amount),
            Self::Param(_)
            | Self::Cell(..)
            | Self::Key(_)
            | Self::Integer(_)
            | Self::Sum(_)
            | Self::Arithmetic(..)
            | Self::If(..) => None,
        }
    }

    /// Calls `visit` for every column that the term reads, with its table and the time.
    pub(super) fn visit(&self, visit: &mut impl FnMut(usize, usize, When)) {
        match self {
            Self::Cell(holder, column, when) => {
                visit(holder.table, *column, *when);
                holder.visit(visit);
            }
            Self::Key(holder) => holder.visit(visit),
            Self::Integer(of) => of.visit(visit),
            Self::Arithmetic(_, left, right) => {
                left.visit(visit);
                right.visit(visit);
            }
            Self::If(test, yes, no) => {
                test.visit(visit);
                yes.visit(visit);
                no.visit(visit);
            }
            Self::Sum(sum) => {
                sum.condition.visit(visit);
                sum.of.visit(visit);
            }
            Self::Absent | Self::There | Self::Constant(..) | Self::Param(_) | Self::Amount(_) => {}
        }
    }
}

impl RowRef {
    /// Calls `visit` for every column that determines the row.
    pub(super) fn visit(&self, visit: &mut impl FnMut(usize, usize, When)) {
        if let RowSelector::Named(key) = &self.which {
            key.visit(visit);
        }
    }
}

/// A condition. Constant parts are simplified away, so [`Test::Decided`] only occurs on its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Test {
    /// True or false.
    Decided(bool),
    /// A comparison.
    Compare(Comparison, Term, Term),
    /// A negation.
    Not(Box<Test>),
    /// A conjunction.
    All(Vec<Test>),
    /// A disjunction.
    Any(Vec<Test>),
    /// A quantifier over the rows of a table, including rows that do not exist.
    Each {
        /// True for all rows, false for some row.
        all: bool,
        /// The table.
        table: usize,
        /// The condition. It reads the row as [`RowSelector::Bound`], whose depth is the number of enclosing
        /// quantifiers.
        body: Box<Test>,
    },
}

impl Test {
    /// Creates a comparison.
    pub(super) fn compare(comparison: Comparison, left: Term, right: Term) -> Self {
        let order = if left == right {
            Some(std::cmp::Ordering::Equal)
        } else {
            left.code().zip(right.code()).map(|(left, right)| left.cmp(&right))
        };
        order.map_or_else(|| Self::Compare(comparison, left, right), |order| Self::Decided(comparison.holds(order)))
    }

    pub(super) fn equal(left: Term, right: Term) -> Self {
        Self::compare(Comparison::Eq, left, right)
    }

    /// Tests the presence of a value.
    pub(super) fn there(term: Term, some: bool) -> Self {
        Self::compare(if some { Comparison::Ne } else { Comparison::Eq }, term, Term::Absent)
    }

    pub(super) fn not(inner: Self) -> Self {
        match inner {
            Self::Decided(holds) => Self::Decided(!holds),
            Self::Compare(comparison, left, right) => Self::Compare(comparison.negated(), left, right),
            other => Self::Not(Box::new(other)),
        }
    }

    pub(super) fn all(parts: impl IntoIterator<Item = Self>) -> Self {
        Self::simplify(parts, true).unwrap_or_else(Self::All)
    }

    pub(super) fn any(parts: impl IntoIterator<Item = Self>) -> Self {
        Self::simplify(parts, false).unwrap_or_else(Self::Any)
    }

    /// Quantifies over the existing rows of a table. `depth` is the number of enclosing quantifiers.
    pub(super) fn each(all: bool, (table, depth): (usize, usize), when: When, body: Self) -> Self {
        let there = Self::there(Term::Cell(RowRef { table, which: RowSelector::Bound(depth) }, STATE, when), !all);
        let body = if all { Self::any([there, body]) } else { Self::all([there, body]) };
        match body {
            // The existence of a row is never constant. A constant body therefore does not depend on it.
            Self::Decided(holds) => Self::Decided(holds),
            body => Self::Each { all, table, body: Box::new(body) },
        }
    }

    /// Calls `visit` for every column that the test reads, with its table and the time.
    pub(super) fn visit(&self, visit: &mut impl FnMut(usize, usize, When)) {
        match self {
            Self::Decided(_) => {}
            Self::Compare(_, left, right) => {
                left.visit(visit);
                right.visit(visit);
            }
            Self::Not(inner) | Self::Each { body: inner, .. } => inner.visit(visit),
            Self::All(parts) | Self::Any(parts) => parts.iter().for_each(|part| part.visit(visit)),
        }
    }

    /// Removes constant and duplicate parts. Returns the remaining parts if there are at least two. `neutral` is the
    /// neutral element of the chain.
    fn simplify(parts: impl IntoIterator<Item = Self>, neutral: bool) -> Result<Self, Vec<Self>> {
        let mut open = Vec::new();
        for part in parts {
            match part {
                Self::Decided(holds) if holds == neutral => {}
                Self::Decided(holds) => return Ok(Self::Decided(holds)),
                Self::All(inner) if neutral => open.extend(inner),
                Self::Any(inner) if !neutral => open.extend(inner),
                other if open.contains(&other) => {}
                other => open.push(other),
            }
        }
        match open.len() {
            0 => Ok(Self::Decided(neutral)),
            1 => Ok(open.remove(0)),
            _ => Err(open),
        }
    }
}

/// The column of the state. 0 is a row that does not exist.
pub(super) const STATE: usize = 0;

/// A value with its parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Symbolic {
    /// A scalar.
    Single(Term),
    /// A record or a list: its presence, and its fields or elements.
    Record(Term, Vec<Symbolic>),
    /// Always absent.
    Nothing,
}

impl Symbolic {
    /// A term that is 0 if the value is absent.
    pub(super) fn presence(self) -> Term {
        match self {
            Self::Single(term) | Self::Record(term, _) => term,
            Self::Nothing => Term::Absent,
        }
    }

    /// The value of the case whose constant equals `selector`. One of them must.
    pub(super) fn select(selector: &Term, cases: &[(Term, Self)]) -> Self {
        let Some(((_, last), others)) = cases.split_last() else { return Self::Nothing };
        others.iter().rev().fold(last.clone(), |rest, (constant, value)| {
            Self::choose(&Test::equal(selector.clone(), constant.clone()), value.clone(), rest)
        })
    }

    pub(super) fn choose(test: &Test, yes: Self, no: Self) -> Self {
        let parts = yes.paired_parts(&no);
        match (Term::choose(test.clone(), yes.presence(), no.presence()), parts) {
            (Term::Absent, _) => Self::Nothing,
            (term, None) => Self::Single(term),
            (presence, Some(parts)) => {
                Self::Record(presence, parts.into_iter().map(|(yes, no)| Self::choose(test, yes, no)).collect())
            }
        }
    }

    /// Tests that two values of one type are equal in all parts, or both absent.
    pub(super) fn equals(self, other: Self) -> Test {
        let parts = self.paired_parts(&other).into_iter().flatten().map(|(part, other)| part.equals(other));
        let [own, other] = [self, other].map(Self::presence);
        let are_absent = Test::all([&own, &other].map(|presence| Test::there(presence.clone(), false)));
        Test::all([Test::equal(own, other), Test::any([are_absent, Test::all(parts)])])
    }

    /// The corresponding parts of two values of one type. `None` if neither is a record or a list.
    fn paired_parts(&self, other: &Self) -> Option<Vec<(Self, Self)>> {
        let count = |value: &Self| if let Self::Record(_, parts) = value { Some(parts.len()) } else { None };
        let indices = 0..count(self).max(count(other))?;
        Some(indices.map(|index| (self.clone().field(index), other.clone().field(index))).collect())
    }

    /// A field of a record. An absent record has no fields.
    pub(super) fn field(self, index: usize) -> Self {
        match self {
            Self::Record(_, fields) => fields.into_iter().nth(index).unwrap_or(Self::Nothing),
            Self::Single(_) | Self::Nothing => Self::Nothing,
        }
    }
}
