//! Short forms of the expressions and changes that the lowering of messages builds.

use crate::ir::build::{all, any, compare, not};
use crate::ir::{
    Assignment, Comparison, Effect, EntityId, Expr, FieldId, Literal, Path, RelatedChange, Root, Rows, Slot, SpanId,
    StateId, Step, Target, Time, ValueExpr,
};
use crate::sort::inserted;

/// The row of an `also each`.
pub(super) const CHANGED: Root = Root::Bound(0);

/// The depth of a quantifier within an `also each`, which has bound [`CHANGED`] already.
pub(super) const IN_CHANGE: usize = 1;

pub(super) fn input(index: usize) -> Path {
    Path { root: Root::Input, steps: vec![Step::Input(index)] }
}

pub(super) fn column(row: &Root, index: usize) -> Path {
    Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(FieldId(index)))] }
}

pub(super) fn key(row: &Root) -> Path {
    Path { root: row.clone(), steps: vec![Step::Slot(Slot::Key)] }
}

/// The value of a field, which must be present.
pub(super) fn read(row: &Root, index: usize) -> Expr {
    Expr::Path(column(row, index))
}

/// The condition that a field is present.
pub(super) fn has(row: &Root, index: usize) -> Expr {
    Expr::Is(column(row, index), true)
}

pub(super) fn is_in(row: &Root, states: &[StateId]) -> Expr {
    Expr::In(row.clone(), inserted(states.iter().copied()))
}

pub(super) fn constant(value: bool) -> Expr {
    if value { Expr::ALWAYS } else { Expr::NEVER }
}

pub(super) fn number(value: usize) -> Expr {
    Expr::Literal(Literal::Int(value as i128))
}

/// The condition that two values, which must be present, are equal.
pub(super) fn same(left: Path, right: Path) -> Expr {
    compare(Comparison::Eq, Expr::Path(left), Expr::Path(right))
}

pub(super) fn count(entity: EntityId, condition: Expr) -> Expr {
    Expr::Count(Rows { entity, condition: Box::new(condition) })
}

/// The condition that no row satisfies a condition.
pub(super) fn none(entity: EntityId, condition: Expr) -> Expr {
    not(Expr::Quantified { all: false, entity, body: Box::new(condition) })
}

/// `also each row in entity: condition { effect }`
pub(super) fn change_each(entity: EntityId, condition: Expr, effect: Effect, at: SpanId) -> RelatedChange {
    let target = Target::Each { entity, condition };
    RelatedChange { target, effect, sets: Vec::new(), clears: Vec::new(), emits: Vec::new(), at }
}

impl RelatedChange {
    pub(super) fn setting(mut self, values: impl IntoIterator<Item = (usize, ValueExpr)>) -> Self {
        let at = self.at;
        self.sets.extend(values.into_iter().map(|(field, value)| Assignment { field: FieldId(field), value, at }));
        self
    }

    pub(super) fn clearing(mut self, fields: impl IntoIterator<Item = usize>) -> Self {
        self.clears.extend(fields.into_iter().map(FieldId));
        self
    }
}

/// A condition under which a stored value equals an emitted one. It is false for a list, which then takes a new slot.
pub(super) fn equals(stored: Path, value: &ValueExpr) -> Expr {
    let is_present = Expr::Is(stored.clone(), true);
    let is_equal = |left, right| compare(Comparison::Eq, left, right);

    match value {
        ValueExpr::If(choice) => choice.for_chosen(|value| equals(stored.clone(), value)),
        ValueExpr::Absent => Expr::Is(stored, false),
        ValueExpr::Retained(_) | ValueExpr::List(..) | ValueExpr::Literal(Literal::List(_)) => Expr::NEVER,
        ValueExpr::Literal(literal) => all([is_present, is_equal(Expr::Path(stored), Expr::Literal(literal.clone()))]),
        ValueExpr::Number(condition) if condition.is_condition() => {
            let sides = [Expr::Path(stored), (**condition).clone()];
            let are_equal = any([all(sides.clone()), all(sides.map(not))]);
            all([is_present, are_equal])
        }
        ValueExpr::Number(number) => {
            let same = match &**number {
                Expr::Time(Time::Instant(millis)) => {
                    is_equal(Expr::Time(Time::Millis(Box::new(Expr::Path(stored)))), (**millis).clone())
                }
                number => is_equal(Expr::Path(stored), number.clone()),
            };
            all([is_present, same])
        }
        ValueExpr::Path(path) => {
            let both_absent = all([Expr::Is(stored.clone(), false), Expr::Is(path.clone(), false)]);
            let both_equal = vec![is_present, Expr::Is(path.clone(), true), same(stored, path.clone())];
            any([both_absent, all(both_equal)])
        }
        ValueExpr::Record(_, fields) => {
            let fields = fields.iter().enumerate().map(|(index, field)| {
                let steps = [&stored.steps[..], &[Step::Field(index)]].concat();
                equals(Path { root: stored.root.clone(), steps }, field)
            });
            all(std::iter::once(is_present).chain(fields))
        }
    }
}
