//! Translates the assignments of an outcome to the row after the step.
//!
//! The row is a tuple of integers, each for one [`RowPart`]. A condition is stored as 0 or 1, and an absent value
//! counts as 0. Of a list, the tuple has only the length and the sum. So appending `size` to a list gives `length + 1`
//! and `sum + size`. A value without an encoding can be any number.

use super::translator::{HornTranslator, contains};
use super::{Formula, Number, RowPart};
use crate::guesses::terms::{element, over};
use selvedge_spec::ir::{Arithmetic, Change, Expr, FieldId, ListEdit, ListQuery, Literal, ValueExpr, entered_state};

const ZERO: Number = Number::Constant(0);
const ONE: Number = Number::Constant(1);

/// One of the two numbers that the tuple has of a list.
#[derive(Clone, Copy)]
enum ListTotal {
    Length,
    Sum,
}

/// The effect of a change on one field.
enum FieldUpdate<'c> {
    Kept,
    /// It is cleared, or not set in a new row.
    Absent,
    Assigned(&'c ValueExpr),
}

impl HornTranslator<'_> {
    /// Returns the value of each variable of the row after a change.
    pub(super) fn row_after(&mut self, change: &Change<'_>) -> Vec<Number> {
        let variables = self.scope.tuple.variables.iter().enumerate();
        variables.map(|(index, variable)| self.part_after(change, variable.part, Number::Variable(index))).collect()
    }

    /// Returns the value of one variable after a change.
    fn part_after(&mut self, change: &Change<'_>, part: RowPart, before: Number) -> Number {
        let tuple = self.scope.tuple;
        let field = match part {
            RowPart::Value(field) | RowPart::Presence(field) | RowPart::Length(field) | RowPart::Sum(field) => field,
            // Derived variables are added to finished clauses, so only the state gets here.
            RowPart::State | RowPart::Derived => {
                let entered = entered_state(tuple.system.entity(tuple.entity), change.effect);
                return entered.map_or(before, |state| Number::Constant(state.0 as i128));
            }
        };

        match self.update_of(field, change) {
            FieldUpdate::Kept => before,
            FieldUpdate::Absent => ZERO,
            FieldUpdate::Assigned(value) => self.assigned_part(field, part, value),
        }
    }

    /// Returns the value of one variable after an assignment to its field.
    fn assigned_part(&mut self, field: FieldId, part: RowPart, value: &ValueExpr) -> Number {
        match (value, part) {
            (ValueExpr::Absent, _) => ZERO,
            (ValueExpr::If(choice), _) => {
                let [then, otherwise] = choice.branches().map(|branch| self.assigned_part(field, part, branch));
                self.condition(choice.condition()).choose(then, otherwise)
            }
            (_, RowPart::Presence(_)) => self.presence(value),
            (list, RowPart::Length(_)) => self.total(list, ListTotal::Length),
            (list, RowPart::Sum(_)) => self.total(list, ListTotal::Sum),
            _ => self.stored_value(field, value),
        }
    }

    fn update_of<'c>(&self, field: FieldId, change: &Change<'c>) -> FieldUpdate<'c> {
        let last_assignment = change.sets.iter().rfind(|set| set.field == field);
        match last_assignment.map(|set| &set.value) {
            Some(value) => FieldUpdate::Assigned(value),
            None if self.scope.has_row && !change.clears.contains(&field) => FieldUpdate::Kept,
            None => FieldUpdate::Absent,
        }
    }

    /// Returns 1 if an assigned value is present, and else 0. Only a copy can be absent.
    fn presence(&mut self, value: &ValueExpr) -> Number {
        if let ValueExpr::Path(source) = value { self.as_bit(&Expr::Is(source.clone(), true)) } else { ONE }
    }

    /// Returns the number in a field after an assignment. It is 0 if an optional field is copied from something absent.
    fn stored_value(&mut self, field: FieldId, value: &ValueExpr) -> Number {
        let is_optional = self.scope.tuple.index_of(RowPart::Presence(field)).is_some();
        if is_optional && let ValueExpr::Path(source) = value {
            self.condition(&Expr::Is(source.clone(), true)).choose(self.value(value), ZERO)
        } else {
            self.value(value)
        }
    }

    /// Returns an assigned value as a number.
    pub(super) fn value(&mut self, value: &ValueExpr) -> Number {
        match as_expr(value) {
            Some(condition) if condition.is_condition() => self.as_bit(&condition),
            Some(number) => self.number(&number),
            None => self.draft.any_number(),
        }
    }

    /// Returns the length or the sum of an assigned list.
    fn total(&mut self, list: &ValueExpr, wanted: ListTotal) -> Number {
        match list {
            ValueExpr::Literal(Literal::List(items)) if items.is_empty() => ZERO,
            ValueExpr::Path(path) => {
                let query = match wanted {
                    ListTotal::Length => ListQuery::Count,
                    ListTotal::Sum => ListQuery::Sum(element(0)),
                };
                self.number(&over(query, path, Expr::ALWAYS))
            }
            ValueExpr::List(base, edits) => self.total_after_edits(base, edits, wanted),
            ValueExpr::Literal(_)
            | ValueExpr::Number(_)
            | ValueExpr::Retained(_)
            | ValueExpr::Record(..)
            | ValueExpr::Absent
            | ValueExpr::If(_) => self.draft.any_number(),
        }
    }

    fn total_after_edits(&mut self, base: &ValueExpr, edits: &[(ListEdit, ValueExpr)], wanted: ListTotal) -> Number {
        let mut total = self.total(base, wanted);
        for (index, (edit, item)) in edits.iter().enumerate() {
            let amount = match wanted {
                ListTotal::Length => ONE,
                ListTotal::Sum => self.value(item),
            };
            // Only the first edit sees the base. For a later one, the element may be there or not.
            let is_there = if index == 0 { self.is_in(base, item) } else { self.draft.any_number().into_flag() };

            let (operation, change) = match edit {
                ListEdit::Append => (Arithmetic::Add, amount),
                ListEdit::Insert => (Arithmetic::Add, is_there.choose(ZERO, amount)),
                ListEdit::Remove => (Arithmetic::Sub, is_there.choose(amount, ZERO)),
            };
            total = Number::Computed(operation, [total, change].into());
        }
        total
    }

    /// Returns the formula `item in list`, or an unknown one if no condition can say that.
    fn is_in(&mut self, list: &ValueExpr, item: &ValueExpr) -> Formula {
        match (list, as_expr(item)) {
            (ValueExpr::Path(list), Some(item)) => self.condition(&contains(list, &item)),
            _ => self.draft.any_number().into_flag(),
        }
    }

    /// Returns 1 if a condition holds, and else 0.
    fn as_bit(&mut self, condition: &Expr) -> Number {
        self.condition(condition).choose(ONE, ZERO)
    }
}

fn as_expr(value: &ValueExpr) -> Option<Expr> {
    match value {
        ValueExpr::Literal(literal) => Some(Expr::Literal(literal.clone())),
        ValueExpr::Path(path) => Some(Expr::Path(path.clone())),
        ValueExpr::Number(number) => Some((**number).clone()),
        ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Absent | ValueExpr::If(_) => {
            None
        }
    }
}
