//! Sets of rows and inputs in which each number lies in an interval, and the evaluation of expressions on them.
//!
//! With `a` in 0..=9 and `b` in 5..=7, `a + b` lies in 5..=16. Assuming `a + b <= 6` narrows `a` to 0..=1, and `b` to 5..=6.

use selvedge_spec::internal::places::number;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Path, Root, Slot, StateId, Step};

/// The most regions into which a condition divides one. Beyond that they are joined.
const MAX_CASES: usize = 16;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Interval {
    pub(super) low: i128,
    pub(super) high: i128,
}

impl Interval {
    pub(super) fn point(value: i128) -> Self {
        Self { low: value, high: value }
    }

    /// Returns the number of values, less one.
    pub(super) fn width(self) -> i128 {
        self.high.saturating_sub(self.low)
    }

    pub(super) fn hull(self, other: Self) -> Self {
        Self { low: self.low.min(other.low), high: self.high.max(other.high) }
    }

    pub(super) fn intersection(self, other: Self) -> Option<Self> {
        let common = Self { low: self.low.max(other.low), high: self.high.min(other.high) };
        (common.low <= common.high).then_some(common)
    }

    /// Returns the results of an operation that is monotonic in each operand, so that the corners decide.
    fn combined(self, other: Self, operation: fn(i128, i128) -> i128) -> Self {
        let corners = [(self.low, other.high), (self.high, other.low), (self.high, other.high)];
        let first = Self::point(operation(self.low, other.low));
        corners.into_iter().fold(first, |hull, (left, right)| hull.hull(Self::point(operation(left, right))))
    }

    fn computed(self, operation: Arithmetic, other: Self) -> Option<Self> {
        Some(match operation {
            Arithmetic::Add => self.combined(other, i128::saturating_add),
            Arithmetic::Sub => self.combined(other, i128::saturating_sub),
            Arithmetic::Mul => self.combined(other, i128::saturating_mul),
            Arithmetic::Min => self.combined(other, i128::min),
            Arithmetic::Max => self.combined(other, i128::max),
            Arithmetic::Div | Arithmetic::Rem if other.low < 1 => return None,
            Arithmetic::Div => self.combined(other, i128::div_euclid),
            Arithmetic::Rem if other.width() == 0 && self.combined(other, i128::div_euclid).width() == 0 => {
                self.combined(other, i128::rem_euclid)
            }
            Arithmetic::Rem => Self { low: 0, high: other.high - 1 },
        })
    }
}

/// A row, and the input of a command. A Boolean is 0 or 1, and an enum the index of its variant.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Region {
    /// `None` if the row is absent.
    pub(super) state: Option<StateId>,
    /// The fields, and then the inputs; `None` if a value is not followed.
    pub(super) values: Vec<Option<Interval>>,
    pub(super) field_count: usize,
}

impl Region {
    /// Returns the position of a field or an input. A guard reads the row as `self`, and a rule as its first variable.
    fn index_of(&self, path: &Path) -> Option<usize> {
        match (&path.root, &path.steps[..]) {
            (Root::Row | Root::Bound(0), [Step::Slot(Slot::Field(field))]) => Some(field.0),
            (Root::Input, [Step::Input(index)]) => Some(self.field_count + index),
            _ => None,
        }
    }

    /// Returns the values that an expression can have; `None` if they are unknown.
    pub(super) fn evaluate(&self, expr: &Expr) -> Option<Interval> {
        match expr {
            Expr::Literal(literal) => number(&literal.into()).map(Interval::point),
            Expr::Path(path) => self.values[self.index_of(path)?],
            Expr::Convert(_, inner) => self.evaluate(inner),
            Expr::Arithmetic(operation, left, right) => {
                self.evaluate(left)?.computed(*operation, self.evaluate(right)?)
            }
            condition if condition.is_condition() => {
                let [can_fail, can_hold] =
                    [false, true].map(|value| !self.clone().assuming(condition, value).is_empty());
                Some(Interval { low: (!can_fail).into(), high: (can_hold || !can_fail).into() })
            }
            _ => None,
        }
    }

    /// Lists regions that contain the part of this one in which a condition has a value.
    pub(super) fn assuming(self, condition: &Expr, value: bool) -> Vec<Self> {
        let is_possible = match condition {
            Expr::Not(inner) => return self.assuming(inner, !value),
            Expr::All(parts) | Expr::Any(parts) => {
                let is_conjunction = matches!(condition, Expr::All(_)) == value;
                return self.assuming_parts(parts.iter().map(|part| (part, value)), is_conjunction);
            }
            Expr::Implies(premise, conclusion) => {
                return self.assuming_parts([(&**premise, !value), (&**conclusion, value)].into_iter(), !value);
            }
            Expr::Compare(order, left, right) => {
                return self.assuming_order(if value { *order } else { order.negated() }, left, right);
            }
            Expr::Path(_) | Expr::Literal(_) => {
                return self.narrowed(condition, Interval::point(value.into())).into_iter().collect();
            }
            Expr::In(Root::Row | Root::Bound(0), states) => self.state.is_some_and(|it| states.contains(&it)) == value,
            Expr::Exists(Root::Row, exists) => (self.state.is_some() == *exists) == value,
            _ => true,
        };
        if is_possible { vec![self] } else { Vec::new() }
    }

    /// Assumes that all parts, or some part, have the value that stands next to them.
    fn assuming_parts<'e>(self, parts: impl Iterator<Item = (&'e Expr, bool)>, is_conjunction: bool) -> Vec<Self> {
        let mut open = vec![self];
        let mut satisfied = Vec::new();
        for (part, value) in parts {
            if !is_conjunction {
                satisfied.extend(assuming_in_each(open.clone(), part, value));
            }
            open = assuming_in_each(open, part, value == is_conjunction);
        }
        if is_conjunction { open } else { satisfied }
    }

    fn assuming_order(self, order: Comparison, left: &Expr, right: &Expr) -> Vec<Self> {
        let narrowed = match order {
            Comparison::Le => self.assuming_gap(left, 0, right),
            Comparison::Lt => self.assuming_gap(left, 1, right),
            Comparison::Ge => self.assuming_gap(right, 0, left),
            Comparison::Gt => self.assuming_gap(right, 1, left),
            Comparison::Eq => self.assuming_gap(left, 0, right).and_then(|it| it.assuming_gap(right, 0, left)),
            Comparison::Ne => {
                let cases = [self.clone().assuming_gap(left, 1, right), self.assuming_gap(right, 1, left)];
                return cases.into_iter().flatten().collect();
            }
        };
        narrowed.into_iter().collect()
    }

    /// Assumes `lesser + gap <= greater`.
    fn assuming_gap(self, lesser: &Expr, gap: i128, greater: &Expr) -> Option<Self> {
        let Some((below, above)) = self.evaluate(lesser).zip(self.evaluate(greater)) else { return Some(self) };
        self.narrowed(lesser, Interval { low: i128::MIN, high: above.high.saturating_sub(gap) })?
            .narrowed(greater, Interval { low: below.low.saturating_add(gap), high: i128::MAX })
    }

    /// Assumes that a number lies in an interval. Returns `None` if it cannot.
    fn narrowed(mut self, expr: &Expr, allowed: Interval) -> Option<Self> {
        let Some(possible) = self.evaluate(expr) else { return Some(self) };
        let result = possible.intersection(allowed)?;
        match expr {
            Expr::Path(path) => {
                let index = self.index_of(path)?;
                self.values[index] = Some(result);
            }
            Expr::Convert(_, inner) => return self.narrowed(inner, result),
            Expr::Arithmetic(Arithmetic::Add, left, right) => {
                let [for_left, for_right] =
                    [right, left].map(|other| result.computed(Arithmetic::Sub, self.evaluate(other)?));
                return self.narrowed(left, for_left?)?.narrowed(right, for_right?);
            }
            Expr::Arithmetic(Arithmetic::Sub, left, right) => {
                let for_left = result.computed(Arithmetic::Add, self.evaluate(right)?)?;
                let for_right = self.evaluate(left)?.computed(Arithmetic::Sub, result)?;
                return self.narrowed(left, for_left)?.narrowed(right, for_right);
            }
            _ => {}
        }
        Some(self)
    }

    /// Returns true if no field has a value between its intervals in two regions.
    pub(super) fn touches(&self, other: &Self) -> bool {
        let mut pairs = self.values.iter().zip(&other.values).filter_map(|(own, other)| own.zip(*other));
        pairs.all(|(own, other)| own.low <= other.high + 1 && other.low <= own.high + 1)
    }

    /// Returns the least region with the rows of two in the same state.
    pub(super) fn hull(mut self, other: &Self) -> Self {
        for (own, other) in self.values.iter_mut().zip(&other.values) {
            *own = own.zip(*other).map(|(own, other)| own.hull(other));
        }
        self
    }
}

/// Assumes a condition in each of some regions that have the same state.
pub(super) fn assuming_in_each(regions: Vec<Region>, condition: &Expr, value: bool) -> Vec<Region> {
    let mut cases: Vec<_> = regions.into_iter().flat_map(|region| region.assuming(condition, value)).collect();
    cases.dedup();
    if cases.len() <= MAX_CASES {
        cases
    } else {
        cases.into_iter().reduce(|all, it| all.hull(&it)).into_iter().collect()
    }
}
