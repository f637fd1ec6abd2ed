//! Conditions and their operands.

use super::{Compound, CompoundForm};
use crate::ir::{Arithmetic, Comparison, ListQuery, Name, SpanId};

use std::fmt;

/// A value in a condition.
#[derive(Clone, Debug)]
pub(crate) enum Operand {
    /// `input.a.b`, or a single word. A word is a variant of an enum; the type of the other operand tells which enum.
    Path(PathDecl),
    Literal(SpanId, LiteralDecl),
    /// `count(...)`, `sum(...)`, `unique(...)`
    Aggregate(Box<AggregateDecl>),
    /// `a + b`, `min(a, b)`
    Arithmetic(Box<ArithmeticDecl>),
    /// `a.saturating_add(b)`, `a as u8`
    Limited(Box<LimitedDecl>),
    /// `Money(a)`: a number as a value of another type.
    Conversion(Name, Box<Operand>),
    /// `months(a, n)`, `next(a, d)`
    Calendar(Box<CalendarDecl>),
    /// `PersonId { tenant, name = input.user }`
    Record(Box<RecordDecl>),
    /// `if`, `match`, a call and the like.
    Compound(Box<Compound>),
}

/// A record that is built of its fields.
#[derive(Clone, Debug)]
pub(crate) struct RecordDecl {
    pub(crate) name: Name,
    /// The fields that are listed; `None` is `none`. A field that stands alone has been given its input.
    pub(crate) fields: Vec<(Name, Option<Operand>)>,
    /// True if a database may select and lock rows by a comparison with it. That is so for a record that `let` names,
    /// and for the key of an `also`. The locks follow from it, so it must be the same in all processes on a database.
    pub(crate) selects_rows: bool,
}

impl fmt::Display for RecordDecl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let field = |(name, value): &(Name, Option<Operand>)| match value {
            Some(value) => format!("{name} = {value}"),
            None => format!("{name} = none"),
        };
        let fields: Vec<String> = self.fields.iter().map(field).collect();
        write!(f, "{} {{ {} }}", self.name, fields.join(", "))
    }
}

/// A function that leads from an instant to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Calendar {
    Months,
    Next,
}

/// `months(anchor, step)` or `next(anchor, step)`
#[derive(Clone, Debug)]
pub(crate) struct CalendarDecl {
    pub(crate) function: Calendar,
    pub(crate) name: Name,
    pub(crate) anchor: Operand,
    pub(crate) step: Operand,
}

/// An operation on two numbers.
#[derive(Clone, Debug)]
pub(crate) struct ArithmeticDecl {
    pub(crate) operator: Arithmetic,
    /// The location of the operator.
    pub(crate) at: SpanId,
    pub(crate) left: Operand,
    pub(crate) right: Operand,
    /// True for `div_euclid` and `rem_euclid`, which say how they round.
    pub(crate) is_euclidean: bool,
}

/// An operation or a conversion whose result is brought into the range of its type.
#[derive(Clone, Debug)]
pub(crate) struct LimitedDecl {
    pub(crate) overflow: Overflow,
    pub(crate) number: Operand,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Overflow {
    Saturate,
    Wrap,
}

impl fmt::Display for LimitedDecl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mode = if self.overflow == Overflow::Wrap { "wrapping" } else { "saturating" };
        match &self.number {
            Operand::Arithmetic(operation) => {
                let verb = format!("{:?}", operation.operator).to_lowercase();
                write!(f, "{}.{mode}_{verb}({})", operation.left.in_parentheses(&Arithmetic::ALL), operation.right)
            }
            Operand::Conversion(ty, value) => write!(f, "({} as {ty})", value.in_parentheses(&Arithmetic::ALL)),
            other => other.fmt(f),
        }
    }
}

/// `input.a.b`, `Worker[input.worker].a`, a row or a single word.
#[derive(Clone, Debug)]
pub(crate) struct PathDecl {
    /// The key in `Entity[key]`. The first element of `names` is the entity then.
    pub(crate) key: Option<Box<Operand>>,
    /// The names between the dots. Never empty.
    pub(crate) names: Vec<Name>,
    /// The type in `Mode::Fast`.
    pub(crate) qualifier: Option<Box<Name>>,
}

impl PathDecl {
    /// Creates `a.b.c`.
    pub(crate) fn of(names: Vec<Name>) -> Self {
        Self { key: None, names, qualifier: None }
    }

    /// Creates `self`.
    pub(crate) fn own_row(at: SpanId) -> Self {
        Self::of(vec![Name { text: "self".to_owned(), at }])
    }

    /// Appends `.name`.
    pub(crate) fn field(mut self, name: &Name) -> Self {
        self.names.push(name.clone());
        self
    }

    /// Returns the word if the path is a single word.
    pub(crate) fn bare(&self) -> Option<&Name> {
        match (&self.key, self.names.as_slice()) {
            (None, [word]) => Some(word),
            _ => None,
        }
    }

    /// Returns the first name.
    pub(crate) fn first(&self) -> &Name {
        &self.names[0]
    }
}

impl fmt::Display for PathDecl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.names[0].as_str())?;
        if let Some(key) = &self.key {
            write!(f, "[{key}]")?;
        }
        let is_index = |name: &Name| name.text.starts_with(char::is_numeric);
        self.names[1..]
            .iter()
            .try_for_each(|name| if is_index(name) { write!(f, "[{name}]") } else { write!(f, ".{name}") })
    }
}

impl fmt::Display for Operand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Path(path) => path.fmt(f),
            Self::Literal(_, LiteralDecl::Bool(value)) => value.fmt(f),
            Self::Literal(_, LiteralDecl::Int(value)) => value.fmt(f),
            Self::Literal(_, LiteralDecl::Text(value)) => write!(f, "{value:?}"),
            Self::Literal(_, LiteralDecl::Duration(value)) => f.write_str(&crate::print::duration(*value)),
            Self::Arithmetic(operation) => operation.fmt(f),
            Self::Limited(limited) => limited.fmt(f),
            Self::Calendar(call) => write!(f, "{}({}, {})", call.name, call.anchor, call.step),
            Self::Conversion(ty, value) => write!(f, "{ty}({value})"),
            Self::Record(record) => record.fmt(f),
            Self::Compound(compound) => compound.fmt(f),
            Self::Aggregate(_) => f.write_str("..."),
        }
    }
}

impl ArithmeticDecl {
    /// Writes a division or a remainder as a call of one of two methods.
    pub(crate) fn as_method(&self, quotient: &str, remainder: &str) -> String {
        let method = if self.operator == Arithmetic::Div { quotient } else { remainder };
        let receiver = self.left.in_parentheses(&Arithmetic::ALL);
        let receiver = if receiver.starts_with('-') { format!("({receiver})") } else { receiver };
        format!("{receiver}.{method}({})", self.right)
    }
}

impl fmt::Display for ArithmeticDecl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { operator, left, right, .. } = self;
        let sums = [Arithmetic::Add, Arithmetic::Sub];
        let products = [Arithmetic::Mul, Arithmetic::Div, Arithmetic::Rem];
        let symbol = operator.symbol();
        if self.is_euclidean {
            write!(f, "{}", self.as_method("div_euclid", "rem_euclid"))
        } else if sums.contains(operator) {
            write!(f, "{left} {symbol} {}", right.in_parentheses(&sums))
        } else if products.contains(operator) {
            let right = right.in_parentheses(&[sums.as_slice(), &products].concat());
            write!(f, "{} {symbol} {right}", left.in_parentheses(&sums))
        } else {
            write!(f, "{symbol}({left}, {right})")
        }
    }
}

impl Operand {
    /// Describes the operand for an error message, after "found".
    pub(crate) fn description(&self) -> String {
        match self {
            Self::Literal(_, LiteralDecl::Bool(_)) => "a boolean".to_owned(),
            Self::Literal(_, LiteralDecl::Int(_)) => "an integer".to_owned(),
            Self::Literal(_, LiteralDecl::Duration(_)) => "a duration".to_owned(),
            Self::Literal(_, LiteralDecl::Text(_)) => "a string".to_owned(),
            Self::Record(_) => "a record".to_owned(),
            Self::Aggregate(_) => "a value over several rows".to_owned(),
            _ if matches!(self.form(), Some(super::CompoundForm::Value(super::ValueDecl::Condition(..)))) => {
                "a condition".to_owned()
            }
            Self::Path(_)
            | Self::Arithmetic(_)
            | Self::Limited(_)
            | Self::Conversion(..)
            | Self::Calendar(_)
            | Self::Compound(_) => {
                format!("`{self}`")
            }
        }
    }

    /// The location of the operator, or of the first token.
    pub(crate) fn location(&self) -> SpanId {
        match self {
            Self::Literal(at, _) => *at,
            Self::Path(path) => path.first().at,
            Self::Aggregate(rows) => rows.at,
            Self::Arithmetic(arithmetic) => arithmetic.at,
            Self::Limited(limited) => limited.number.location(),
            Self::Conversion(name, _) => name.at,
            Self::Calendar(call) => call.name.at,
            Self::Record(record) => record.name.at,
            Self::Compound(compound) => compound.at,
        }
    }

    /// The operands directly inside it, without those in a compound, or in the condition of a count or a sum.
    fn operands(&self) -> Vec<&Self> {
        match self {
            Self::Aggregate(_) | Self::Literal(..) | Self::Compound(_) => Vec::new(),
            Self::Path(path) => Vec::from_iter(path.key.as_deref()),
            Self::Arithmetic(operation) => vec![&operation.left, &operation.right],
            Self::Limited(limited) => vec![&limited.number],
            Self::Conversion(_, value) => vec![value],
            Self::Calendar(call) => vec![&call.anchor, &call.step],
            Self::Record(record) => record.fields.iter().filter_map(|(_, value)| value.as_ref()).collect(),
        }
    }

    /// Returns true if there is a count or a sum in it, and so perhaps a condition.
    pub(crate) fn has_aggregate(&self) -> bool {
        matches!(self, Self::Aggregate(_)) || self.operands().into_iter().any(Self::has_aggregate)
    }

    /// Counts the parts that have operands.
    pub(crate) fn operators(&self) -> usize {
        let operands = self.operands();
        usize::from(!operands.is_empty()) + operands.into_iter().map(Self::operators).sum::<usize>()
    }

    /// The operand, with parentheses if it is one of these operations.
    fn in_parentheses(&self, operators: &[Arithmetic]) -> String {
        match self {
            Self::Arithmetic(inner) if operators.contains(&inner.operator) => format!("({self})"),
            _ if matches!(self.form(), Some(CompoundForm::Bits(..))) => format!("({self})"),
            _ if let Some(CompoundForm::Typed(_, value)) = self.form() => value.in_parentheses(operators),
            _ => self.to_string(),
        }
    }

    /// The operand, with parentheses if it has a binary operator.
    pub(crate) fn as_term(&self) -> String {
        self.in_parentheses(&Arithmetic::ALL)
    }
}

/// A function over several rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Aggregate {
    Count,
    Sum,
    Unique,
}

/// `sum(value for row in entity: condition)`
#[derive(Clone, Debug)]
pub(crate) struct AggregateDecl {
    pub(crate) function: Aggregate,
    pub(crate) at: SpanId,
    /// The value of each row: for `sum` and `unique` only.
    pub(crate) value: Option<PathDecl>,
    /// The type to which a `sum` converts that value.
    pub(crate) widened_to: Option<Name>,
    pub(crate) row: Name,
    /// An entity or a list.
    pub(crate) collection: PathDecl,
    pub(crate) condition: Option<ConditionDecl>,
}

#[derive(Clone, Debug)]
pub(crate) enum LiteralDecl {
    Bool(bool),
    Int(i128),
    /// Milliseconds.
    Duration(i128),
    Text(String),
}

/// A condition.
#[derive(Clone, Debug)]
pub(crate) enum ConditionDecl {
    Operand(Operand),
    Compare(Comparison, SpanId, Operand, Operand),
    /// `path is some` (true) or `path is none` (false).
    Is(PathDecl, bool),
    /// `row in {A, B}`. The row is `None` for `in {A, B}`, which tests `self`.
    In(Option<PathDecl>, SpanId, Vec<Name>),
    Exists(SpanId, bool),
    /// `basis is gone`
    Gone(SpanId),
    Elsewhere(SpanId),
    Not(Box<ConditionDecl>),
    /// `!a == b`, with the location of the `!`
    NotBeforeComparison(SpanId, Box<ConditionDecl>),
    All(Vec<ConditionDecl>),
    Any(Vec<ConditionDecl>),
    Implies(Box<ConditionDecl>, Box<ConditionDecl>),
    Quantified(Quantifier, Box<ConditionDecl>),
    /// `value in list`
    Member(Operand, SpanId, PathDecl),
    /// A guard with a syntax error, which has been reported.
    Skipped,
}

impl ConditionDecl {
    /// Joins conditions with `&&`. A single one stays as it is.
    pub(crate) fn all(mut parts: Vec<Self>) -> Self {
        if parts.len() == 1 { parts.remove(0) } else { Self::All(parts) }
    }

    /// Does the same with `||`.
    pub(crate) fn any(mut parts: Vec<Self>) -> Self {
        if parts.len() == 1 { parts.remove(0) } else { Self::Any(parts) }
    }
}

/// `all x in collection:`
#[derive(Clone, Debug)]
pub(crate) struct Quantifier {
    /// `All`, `Some` or `First`.
    pub(crate) query: ListQuery,
    pub(crate) name: Name,
    /// An entity or a list.
    pub(crate) collection: PathDecl,
}
