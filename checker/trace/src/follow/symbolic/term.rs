//! Terms over variables. Every constructor folds constants, so a term without variables is a value.
//!
//! Nodes are built only by these constructors and those in `junction`, `compare` and `time`. The solver relies on
//! their normal form: negations are pushed inwards, nested `All` and `Any` are flat, and a constant is the right
//! operand of a comparison, an addition or a multiplication.
//!
//! For example, `(1 + x) - 3` is built as `x + -2`, and `!(x < 3 && true && b)` as `x >= 3 || !b`.

use super::junction::Junction;
use super::time::TimeOperator;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, Comparison};
use std::rc::Rc;

/// A value or a condition that may depend on variables.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Term {
    Absent,
    Bool(bool),
    Int(i128),
    /// A constant that is neither a Boolean nor an integer.
    Constant(Value),
    Variable(Variable),
    /// A value that depends on unknown rows. As a condition, it and its negation both count as satisfiable.
    Unknown,
    /// A count that includes unknown rows.
    AtLeast(i128),
    Node(Operator, Rc<[Term]>),
}

/// A scalar value that is present.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Variable {
    pub(super) id: u32,
    pub(super) domain: VariableDomain,
}

/// The values of a variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum VariableDomain {
    Bool,
    /// This many variants.
    Enum(usize),
    /// An inclusive range.
    Int(i128, i128),
    Instant,
    /// Strings whose length is in an inclusive range.
    Text(i128, i128),
    /// Lists or JSON values.
    Opaque,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Operator {
    Record,
    /// Pairs of a condition and a value. Exactly one condition holds.
    Cases,
    Compare(Comparison),
    Not,
    All,
    Any,
    Arithmetic(Arithmetic),
    Sum,
    Time(TimeOperator),
}

/// The condition and the value of each case, given the parts of an [`Operator::Cases`].
pub(super) fn each_case(parts: &[Term]) -> impl Iterator<Item = &[Term; 2]> {
    let (pairs, _) = parts.as_chunks();
    pairs.iter()
}

impl From<&Value> for Term {
    fn from(value: &Value) -> Self {
        match value {
            Value::Bool(value) => Self::Bool(*value),
            Value::Int(value) => Self::Int(*value),
            value => Self::Constant(value.clone()),
        }
    }
}

impl From<&Option<Value>> for Term {
    fn from(value: &Option<Value>) -> Self {
        value.as_ref().map_or(Self::Absent, Self::from)
    }
}

impl Term {
    /// Returns true for exactly this constant. A condition that is not constant is neither true nor false.
    pub(crate) fn is(&self, wanted: bool) -> bool {
        matches!(self, Self::Bool(value) if *value == wanted)
    }

    pub(crate) fn is_constant(&self) -> bool {
        matches!(self, Self::Absent | Self::Bool(_) | Self::Int(_) | Self::Constant(_))
    }

    /// The value of a constant that is present.
    pub(crate) fn value(&self) -> Option<Value> {
        match self {
            Self::Bool(value) => Some(Value::Bool(*value)),
            Self::Int(value) => Value::integer(*value),
            Self::Constant(value) => Some(value.clone()),
            _ => None,
        }
    }

    pub(crate) fn negated(self) -> Self {
        match self {
            Self::Bool(value) => Self::Bool(!value),
            Self::Unknown => Self::Unknown,
            Self::Node(Operator::Not, inner) => inner[0].clone(),
            Self::Node(Operator::Compare(comparison), sides) => {
                Self::Node(Operator::Compare(comparison.negated()), sides)
            }
            Self::Node(Operator::All, parts) => Self::any(parts.iter().cloned().map(Self::negated)),
            Self::Node(Operator::Any, parts) => Self::all(parts.iter().cloned().map(Self::negated)),
            other => Self::Node(Operator::Not, [other].into()),
        }
    }

    /// The conjunction. It reads no part after a false one.
    pub(crate) fn all(parts: impl IntoIterator<Item = Self>) -> Self {
        Junction::All.of(parts.into_iter())
    }

    /// The disjunction. It reads no part after a true one.
    pub(crate) fn any(parts: impl IntoIterator<Item = Self>) -> Self {
        Junction::Any.of(parts.into_iter())
    }

    pub(crate) fn and(self, other: impl FnOnce() -> Self) -> Self {
        match self {
            Self::Bool(false) => self,
            Self::Bool(true) => other(),
            _ => Self::all([self, other()]),
        }
    }

    pub(super) fn cases(cases: impl IntoIterator<Item = (Self, Self)>) -> Self {
        let mut kept = Vec::new();
        for (condition, value) in cases {
            match condition {
                Self::Bool(true) => return value,
                Self::Bool(false) => {}
                condition => kept.extend([condition, value]),
            }
        }
        Self::Node(Operator::Cases, kept.into())
    }

    /// `then` if this condition holds, else `otherwise`.
    pub(super) fn choose(self, then: Self, otherwise: Self) -> Self {
        Self::cases([(self.clone(), then), (self.negated(), otherwise)])
    }

    pub(super) fn record(fields: Vec<Self>) -> Self {
        if fields.iter().all(Self::is_constant) {
            return Self::Constant(Value::Record(fields.iter().map(Self::value).collect()));
        }
        Self::Node(Operator::Record, fields.into())
    }

    /// A field of a record.
    pub(super) fn field(&self, index: usize) -> Self {
        match self {
            Self::Constant(Value::Record(fields)) => (&fields[index]).into(),
            Self::Node(Operator::Record, fields) => fields[index].clone(),
            Self::Node(Operator::Cases, cases) => {
                Self::cases(each_case(cases).map(|[condition, value]| (condition.clone(), value.field(index))))
            }
            Self::Absent => Self::Absent,
            _ => Self::Unknown,
        }
    }

    pub(super) fn compute(operator: Arithmetic, left: Self, right: Self) -> Self {
        use Arithmetic::{Add, Mul, Sub};
        match (operator, left, right) {
            (_, Self::Int(left), Self::Int(right)) => operator.apply(left, right).map_or(Self::Unknown, Self::Int),
            (_, Self::Unknown | Self::Absent, _) | (_, _, Self::Unknown | Self::Absent) => Self::Unknown,
            (Add | Mul, left @ Self::Int(_), right) => Self::compute(operator, right, left),
            (Sub, left, Self::Int(right)) => Self::compute(Add, left, Self::Int(right.saturating_neg())),
            (Add, left, Self::Int(0)) => left,
            // `(x + a) + b` is `x + (a + b)`.
            (Add, Self::Node(Operator::Arithmetic(Add), inner), right @ Self::Int(_)) if inner[1].is_constant() => {
                Self::compute(Add, inner[0].clone(), Self::compute(Add, inner[1].clone(), right))
            }
            (_, left, right) => Self::Node(Operator::Arithmetic(operator), [left, right].into()),
        }
    }

    /// The sum over rows. Beyond 64 bits it is the nearest 64-bit integer, as in the interpreter.
    pub(super) fn sum(parts: impl IntoIterator<Item = Self>) -> Self {
        let mut total = 0;
        let mut is_lower_limit = false;
        let mut kept = Vec::new();
        for part in parts {
            match part {
                Self::Int(number) => total += number,
                Self::AtLeast(number) => {
                    total += number;
                    is_lower_limit = true;
                }
                Self::Unknown | Self::Absent => return Self::Unknown,
                part => kept.push(part),
            }
        }
        if kept.is_empty() {
            total = total.clamp(i64::MIN.into(), i64::MAX.into());
        }
        kept.push(if is_lower_limit { Self::AtLeast(total) } else { Self::Int(total) });
        if kept.len() == 1 { kept.remove(0) } else { Self::Node(Operator::Sum, kept.into()) }
    }

    /// Calls `visit` for the term and all of its parts.
    pub(super) fn visit(&self, visit: &mut impl FnMut(&Self)) {
        visit(self);
        if let Self::Node(_, parts) = self {
            parts.iter().for_each(|part| part.visit(visit));
        }
    }

    pub(super) fn size(&self) -> usize {
        let mut size = 0;
        self.visit(&mut |_| size += 1);
        size
    }
}
