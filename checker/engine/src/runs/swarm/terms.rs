//! Conditions and numbers about one row, in a form that is quick to evaluate.
//!
//! In the state `Open`, the guard `self in Open && !(self.used + input.size > 100)` is the single comparison
//! `used + size - 100 <= 0`. Every value is a number: an absent one is 0, and a text or a record is its hash. A wrong result
//! only misleads the search, since each path is executed before it counts.

use crate::support::fast_map::hash;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, Comparison};

/// The maximum depth of nested conditions on elements.
pub(super) const MAX_NESTING: usize = 2;

/// A condition in negation normal form.
#[derive(Clone, PartialEq)]
pub(super) enum RowCondition {
    All(Vec<Self>),
    Any(Vec<Self>),
    Compare(RowComparison),
    AllElements(Box<ElementTest>),
    SomeElement(Box<ElementTest>),
}

#[derive(Clone, PartialEq)]
pub(super) struct RowComparison {
    pub(super) order: Comparison,
    pub(super) left: RowNumber,
    pub(super) right: RowNumber,
    /// The values in it that a client chooses.
    pub(super) parameters: Vec<StepParameter>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum StepParameter {
    Input(usize),
    /// A client chooses the instant of a step by waiting.
    Now,
}

/// A condition on the elements of a list.
#[derive(Clone, PartialEq)]
pub(super) struct ElementTest {
    pub(super) list: ValueSource,
    /// True if only the first element is tested.
    pub(super) is_about_first: bool,
    /// The number of enclosing tests.
    pub(super) depth: usize,
    pub(super) condition: RowCondition,
}

#[derive(Clone, PartialEq)]
pub(super) enum RowNumber {
    Constant(i128),
    Value(ValueSource),
    Computed(Arithmetic, Box<[Self; 2]>),
    Now,
    /// 1 if a value is present, and else 0.
    Presence(ValueSource),
    Length(ValueSource),
    Sum(Box<ElementSum>),
}

/// The sum of a number over the elements that pass a test.
#[derive(Clone, PartialEq)]
pub(super) struct ElementSum {
    pub(super) test: ElementTest,
    pub(super) term: RowNumber,
}

#[derive(Clone, PartialEq)]
pub(super) enum ValueSource {
    Field(usize),
    /// A field before the step, in a rule over steps.
    OldField(usize),
    Input(usize),
    /// The current element of the enclosing test with this `depth`.
    Element(usize),
    /// A field of a record.
    Part(Box<Self>, usize),
}

/// The values that terms read.
#[derive(Clone, Copy)]
pub(super) struct RowScope<'v> {
    pub(super) fields: &'v [Option<Value>],
    pub(super) old_fields: &'v [Option<Value>],
    pub(super) inputs: &'v [Option<Value>],
    pub(super) elements: [Option<&'v Value>; MAX_NESTING],
    pub(super) now: i64,
}

impl<'v> RowScope<'v> {
    pub(super) fn new(fields: &'v [Option<Value>], inputs: &'v [Option<Value>], now: i64) -> Self {
        Self { fields, old_fields: fields, inputs, elements: [None; MAX_NESTING], now }
    }

    pub(super) fn holds(&self, condition: &RowCondition) -> bool {
        match condition {
            RowCondition::All(parts) => parts.iter().all(|part| self.holds(part)),
            RowCondition::Any(parts) => parts.iter().any(|part| self.holds(part)),
            RowCondition::Compare(comparison) => comparison.order.holds(self.difference(comparison).cmp(&0)),
            RowCondition::AllElements(test) => self.for_elements(test).all(|inner| inner.holds(&test.condition)),
            RowCondition::SomeElement(test) => self.for_elements(test).any(|inner| inner.holds(&test.condition)),
        }
    }

    pub(super) fn difference(&self, comparison: &RowComparison) -> i128 {
        self.number(&comparison.left).wrapping_sub(self.number(&comparison.right))
    }

    /// Evaluates a number. Most are constants and integer fields, so these two cases are inlined.
    #[inline]
    pub(super) fn number(&self, number: &RowNumber) -> i128 {
        match number {
            RowNumber::Constant(constant) => *constant,
            RowNumber::Value(ValueSource::Field(field)) if let Some(Value::Int(stored)) = self.fields[*field] => stored,
            _ => self.any_number(number),
        }
    }

    fn any_number(&self, number: &RowNumber) -> i128 {
        match number {
            RowNumber::Constant(constant) => *constant,
            RowNumber::Value(source) => self.value(source).map_or(0, as_number),
            RowNumber::Computed(operation, operands) => {
                computed(*operation, self.number(&operands[0]), self.number(&operands[1]))
            }
            RowNumber::Now => self.now.into(),
            RowNumber::Presence(source) => self.value(source).is_some().into(),
            RowNumber::Length(source) => match self.value(source) {
                Some(Value::List(elements)) => elements.len() as i128,
                Some(Value::Text(text)) => text.chars().count() as i128,
                _ => 0,
            },
            RowNumber::Sum(sum) => self.sum(sum),
        }
    }

    fn sum(&self, ElementSum { test, term }: &ElementSum) -> i128 {
        let passing = self.for_elements(test).filter(|inner| inner.holds(&test.condition));
        passing.map(|inner| inner.number(term)).sum::<i128>().clamp(i64::MIN.into(), i64::MAX.into())
    }

    pub(super) fn value(&self, source: &ValueSource) -> Option<&'v Value> {
        match source {
            ValueSource::Field(field) => self.fields[*field].as_ref(),
            ValueSource::OldField(field) => self.old_fields[*field].as_ref(),
            ValueSource::Input(input) => self.inputs.get(*input)?.as_ref(),
            ValueSource::Element(depth) => self.elements[*depth],
            ValueSource::Part(record, field) => match self.value(record)? {
                Value::Record(fields) => fields[*field].as_ref(),
                _ => None,
            },
        }
    }

    /// Lists a scope for each element that a test is about.
    pub(super) fn for_elements(&self, test: &ElementTest) -> impl ExactSizeIterator<Item = Self> {
        let elements = if let Some(Value::List(elements)) = self.value(&test.list) { &elements[..] } else { &[] };
        elements.iter().take(if test.is_about_first { 1 } else { usize::MAX }).map(|element| {
            let mut inner = *self;
            inner.elements[test.depth] = Some(element);
            inner
        })
    }
}

pub(super) fn as_number(value: &Value) -> i128 {
    match value {
        Value::Int(number) => *number,
        Value::Bool(flag) => (*flag).into(),
        Value::Variant(index) => *index as i128,
        Value::Timestamp(_) => value.millis().unwrap_or(0).into(),
        Value::Text(_) | Value::Json(_) | Value::Record(_) | Value::List(_) => hash(value).into(),
    }
}

/// Never fails, because a number is also evaluated where the guard before it would have prevented that.
pub(super) fn computed(operation: Arithmetic, left: i128, right: i128) -> i128 {
    match operation {
        Arithmetic::Add => left.wrapping_add(right),
        Arithmetic::Sub => left.wrapping_sub(right),
        Arithmetic::Mul => left.wrapping_mul(right),
        Arithmetic::Div => left.div_euclid(right.max(1)),
        // This only saves a slow division.
        Arithmetic::Rem if (0..right).contains(&left) => left,
        Arithmetic::Rem => left.rem_euclid(right.max(1)),
        Arithmetic::Min => left.min(right),
        Arithmetic::Max => left.max(right),
        Arithmetic::Bits(..) => operation.apply(left, right).unwrap_or_default(),
    }
}

impl RowCondition {
    pub(super) fn constant(value: bool) -> Self {
        if value { Self::All(Vec::new()) } else { Self::Any(Vec::new()) }
    }

    /// Lists all comparisons that are not within a number.
    pub(super) fn comparisons(&self) -> Vec<&RowComparison> {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::comparisons).collect(),
            Self::Compare(comparison) => vec![comparison],
            Self::AllElements(test) | Self::SomeElement(test) => test.condition.comparisons(),
        }
    }

    /// Returns the depth of the loops over elements. A sum counts as one, and a test of the first element as none.
    pub(super) fn nesting(&self) -> u32 {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().map(Self::nesting).max().unwrap_or(0),
            Self::Compare(RowComparison { left, right, .. }) => u32::from(left.has_sum() || right.has_sum()),
            Self::AllElements(test) | Self::SomeElement(test) => {
                u32::from(!test.is_about_first) + test.condition.nesting()
            }
        }
    }

    pub(super) fn has_parameter(&self) -> bool {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().any(Self::has_parameter),
            Self::Compare(comparison) => !comparison.parameters.is_empty(),
            Self::AllElements(test) | Self::SomeElement(test) => test.condition.has_parameter(),
        }
    }
}

impl RowNumber {
    /// Lists the number, and the operands of its arithmetic at any depth.
    pub(super) fn parts(&self) -> Vec<&Self> {
        let mut parts = vec![self];
        if let Self::Computed(_, operands) = self {
            parts.extend(operands.iter().flat_map(Self::parts));
        }
        parts
    }

    fn has_sum(&self) -> bool {
        self.parts().iter().any(|part| matches!(part, Self::Sum(_)))
    }

    /// Lists the fields of the row that the number reads. Of a sum, it lists only the field with the list.
    pub(super) fn fields(&self) -> Vec<usize> {
        match self {
            Self::Constant(_) | Self::Now => Vec::new(),
            Self::Value(source) | Self::Presence(source) | Self::Length(source) => Vec::from_iter(source.field()),
            Self::Computed(_, operands) => operands.iter().flat_map(Self::fields).collect(),
            Self::Sum(sum) => Vec::from_iter(sum.test.list.field()),
        }
    }
}

impl ValueSource {
    fn field(&self) -> Option<usize> {
        match self {
            Self::Field(field) | Self::OldField(field) => Some(*field),
            Self::Input(_) | Self::Element(_) => None,
            Self::Part(record, _) => record.field(),
        }
    }
}
