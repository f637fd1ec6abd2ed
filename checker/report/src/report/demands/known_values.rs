//! What is known of some rows and of an input without any world: states, constants and ranges of numbers.
//!
//! The logic has three values. If `n` is known to be from 1 to 9, then `n == 0` is false, and `n == 5` is unknown.

use selvedge_spec::Range;
use selvedge_spec::ir::{
    Command, Comparison, Expr, Field, Literal, Path, Root, Slot, StateId, Step, System, ValueExpr,
};
use selvedge_spec::places::{ValueSort, sort_of};
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// What is known of one value.
#[derive(Clone, PartialEq)]
pub(super) enum KnownValue {
    Absent,
    Number(Range),
    /// A constant that is no number.
    Constant(Literal),
}

/// What is known at one moment of a command.
#[derive(Clone)]
pub(super) struct KnownValues<'a> {
    system: &'a System,
    /// The command to which `self` and `input` belong. Without one, their types are unknown.
    command: Option<&'a Command>,
    /// The state of each row; `None` if the row does not exist.
    pub(super) states: BTreeMap<Root, Option<StateId>>,
    pub(super) values: BTreeMap<Path, KnownValue>,
}

impl<'a> KnownValues<'a> {
    /// Knows only the types.
    pub(super) fn new(system: &'a System, command: Option<&'a Command>) -> Self {
        Self { system, command, states: BTreeMap::new(), values: BTreeMap::new() }
    }

    /// Evaluates a condition; `None` if the result depends on more.
    pub(super) fn truth(&self, condition: &Expr) -> Option<bool> {
        match condition {
            Expr::In(root, states) => Some(self.states.get(root)?.is_some_and(|state| states.contains(&state))),
            Expr::Exists(root, exists) => Some(self.states.get(root)?.is_some() == *exists),
            Expr::Is(path, is_some) => Some((self.read(path)? != KnownValue::Absent) == *is_some),
            Expr::Not(inner) => self.truth(inner).map(|value| !value),
            Expr::All(parts) => decided_by(false, parts.iter().map(|part| self.truth(part))),
            Expr::Any(parts) => decided_by(true, parts.iter().map(|part| self.truth(part))),
            Expr::Implies(premise, conclusion) => {
                decided_by(true, [self.truth(premise).map(|value| !value), self.truth(conclusion)])
            }
            Expr::Compare(comparison, left, right) => compare(*comparison, &self.operand(left)?, &self.operand(right)?),
            other => match self.operand(other)? {
                KnownValue::Constant(Literal::Bool(value)) => Some(value),
                _ => None,
            },
        }
    }

    /// Evaluates the right side of an assignment.
    pub(super) fn assigned(&self, value: &ValueExpr) -> Option<KnownValue> {
        match value {
            ValueExpr::Literal(literal) => Some(constant(literal)),
            ValueExpr::Path(path) => self.read(path),
            ValueExpr::Number(condition) if condition.is_condition() => {
                Some(KnownValue::Constant(Literal::Bool(self.truth(condition)?)))
            }
            ValueExpr::Number(number) => self.operand(number),
            ValueExpr::If(choice) => self.assigned(choice.branch(self.truth(choice.condition())?)),
            ValueExpr::Absent => Some(KnownValue::Absent),
            ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::List(..) => None,
        }
    }

    /// Adds some of what follows if a condition has this value. If it is known already, or cannot be, nothing changes.
    pub(super) fn assume(&mut self, condition: &Expr, value: bool) {
        if self.truth(condition).is_some() {
            return;
        }
        match condition {
            Expr::Not(inner) => self.assume(inner, !value),
            Expr::All(parts) => self.assume_chain(parts.iter().map(|part| (part, true)).collect(), value),
            Expr::Any(parts) => self.assume_chain(parts.iter().map(|part| (part, false)).collect(), !value),
            Expr::Implies(premise, conclusion) => self.assume_chain(vec![(premise, true), (conclusion, false)], !value),
            Expr::Path(path) => _ = self.values.insert(path.clone(), KnownValue::Constant(Literal::Bool(value))),
            Expr::Is(path, is_some) if *is_some != value => _ = self.values.insert(path.clone(), KnownValue::Absent),
            Expr::Compare(comparison, left, right) => {
                let comparison = if value { *comparison } else { comparison.negated() };
                self.narrow(left, comparison, right);
                self.narrow(right, comparison.mirrored(), left);
            }
            _ => {}
        }
    }

    /// Assumes that each part has the value next to it if `is_each`, and else that some part does not.
    fn assume_chain(&mut self, mut parts: Vec<(&Expr, bool)>, is_each: bool) {
        if !is_each {
            parts.retain(|(part, value)| self.truth(part) != Some(*value));
        }
        if is_each || parts.len() == 1 {
            for (part, value) in parts {
                self.assume(part, value == is_each);
            }
        }
    }

    /// Narrows a field or an input by a comparison that is true.
    fn narrow(&mut self, side: &Expr, comparison: Comparison, other: &Expr) {
        let (Expr::Path(path), Some(other)) = (side, self.operand(other)) else { return };
        let narrowed = match (self.read(path), other) {
            (Some(KnownValue::Number(own)), KnownValue::Number(other)) => {
                KnownValue::Number(narrowed_range(own, comparison, other))
            }
            (None, other) if comparison == Comparison::Eq => other,
            _ => return,
        };
        self.values.insert(path.clone(), narrowed);
    }

    fn operand(&self, operand: &Expr) -> Option<KnownValue> {
        match operand {
            Expr::Literal(literal) => Some(constant(literal)),
            Expr::Path(path) => self.read(path),
            Expr::Convert(_, number) => self.operand(number),
            Expr::Arithmetic(operator, left, right) => match (self.operand(left)?, self.operand(right)?) {
                (KnownValue::Number(left), KnownValue::Number(right)) => {
                    left.combine(*operator, right).map(KnownValue::Number)
                }
                _ => None,
            },
            _ => None,
        }
    }

    fn read(&self, path: &Path) -> Option<KnownValue> {
        if let Some(value) = self.values.get(path) {
            return Some(value.clone());
        }
        let field = self.field(path)?;
        let (sort, (low, high)) = sort_of(self.system, &field.ty);
        if sort == ValueSort::Int && !field.optional { Some(KnownValue::Number(Range { low, high })) } else { None }
    }

    /// Returns the input or the stored field that a path names, unless it leads into a record.
    fn field(&self, path: &Path) -> Option<&'a Field> {
        match (&path.root, &path.steps[..]) {
            (Root::Input, [Step::Input(index)]) => self.command?.inputs.get(*index),
            (Root::Row, [Step::Slot(Slot::Field(id))]) => Some(self.system.entity(self.command?.entity).field(*id)),
            (Root::Other(lookup), [Step::Slot(Slot::Field(id))]) => Some(self.system.entity(lookup.entity).field(*id)),
            _ => None,
        }
    }
}

fn constant(literal: &Literal) -> KnownValue {
    match literal.base() {
        Literal::Int(number) => KnownValue::Number(Range::only(*number)),
        other => KnownValue::Constant(other.clone()),
    }
}

fn compare(comparison: Comparison, left: &KnownValue, right: &KnownValue) -> Option<bool> {
    match (left, right) {
        (KnownValue::Number(left), KnownValue::Number(right)) => {
            // Every order between the least and the greatest is possible.
            let orders = left.low.cmp(&right.high)..=left.high.cmp(&right.low);
            let possible = [Ordering::Less, Ordering::Equal, Ordering::Greater].into_iter();
            let mut results = possible.filter(|order| orders.contains(order)).map(|order| comparison.holds(order));
            let first = results.next()?;
            if results.all(|result| result == first) { Some(first) } else { None }
        }
        (KnownValue::Constant(left), KnownValue::Constant(right)) => match comparison {
            Comparison::Eq => Some(left == right),
            Comparison::Ne => Some(left != right),
            _ => None,
        },
        _ => None,
    }
}

/// Returns the numbers of a range that can be so compared with some number of another.
fn narrowed_range(Range { low, high }: Range, comparison: Comparison, other: Range) -> Range {
    match comparison {
        Comparison::Lt => Range { low, high: high.min(other.high.saturating_sub(1)) },
        Comparison::Le => Range { low, high: high.min(other.high) },
        Comparison::Gt => Range { low: low.max(other.low.saturating_add(1)), high },
        Comparison::Ge => Range { low: low.max(other.low), high },
        Comparison::Eq => Range { low: low.max(other.low), high: high.min(other.high) },
        Comparison::Ne if other == (Range { low, high: low }) => Range { low: low + 1, high },
        Comparison::Ne if other == (Range { low: high, high }) => Range { low, high: high - 1 },
        Comparison::Ne => Range { low, high },
    }
}

/// Joins values of which a `decisive` one decides the result: false for `&&`, and true for `||`. `None` is unknown.
fn decided_by(decisive: bool, values: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let mut result = Some(!decisive);
    for value in values {
        if value == Some(decisive) {
            return value;
        }
        result = result.and(value);
    }
    result
}
