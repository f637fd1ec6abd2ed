//! Translates the assignments of an outcome to the row after the step.
//!
//! The row is a tuple of integers, each for one [`RowPart`]. A condition is stored as 0 or 1, and an absent value
//! counts as 0. Of a list, the tuple has only the length and the sum. So appending `size` to a list gives `length + 1`
//! and `sum + size`. A value without an encoding can be any number.

use super::translator::{Translator, contains};
use super::{Number, RowPart};
use crate::guesses::terms::{element, over};
use selvedge_spec::internal::entered_state;
use selvedge_spec::ir::{Arithmetic, Change, Expr, ListEdit, ListQuery, Literal, ValueExpr};

const ZERO: Number = Number::Constant(0);
const ONE: Number = Number::Constant(1);

impl Translator<'_> {
    /// Returns the value of each variable of the row after a change.
    pub(super) fn row_after(&mut self, change: &Change<'_>) -> Vec<Number> {
        let variables = self.scope.tuple.variables.iter().enumerate();
        variables.map(|(index, variable)| self.part_after(change, variable.part, Number::Variable(index))).collect()
    }

    /// Returns the value of one variable after a change.
    fn part_after(&mut self, change: &Change<'_>, part: RowPart, before: Number) -> Number {
        let tuple = self.scope.tuple;
        let (RowPart::Value(field) | RowPart::Presence(field) | RowPart::Length(field) | RowPart::Sum(field)) = part
        else {
            // The only part that belongs to no field is the state.
            let entered = entered_state(tuple.system.entity(tuple.entity), change.effect);
            return entered.map_or(before, |state| Number::Constant(state.0 as i128));
        };
        let Some(set) = change.sets.iter().rfind(|set| set.field == field) else {
            return if self.scope.has_row && !change.clears.contains(&field) { before } else { ZERO };
        };

        match (part, &set.value) {
            (_, ValueExpr::Absent) => ZERO,
            (RowPart::Presence(_), ValueExpr::Path(path)) => self.as_bit(&Expr::Is(path.clone(), true)),
            (RowPart::Presence(_), _) => ONE,
            // An optional field may be copied from something absent.
            (RowPart::Value(_), ValueExpr::Path(path)) if tuple.index_of(RowPart::Presence(field)).is_some() => {
                self.condition(&Expr::Is(path.clone(), true)).choose(self.value(&set.value), ZERO)
            }
            (RowPart::Value(_), value) => self.value(value),
            (_, list) => self.length_or_sum(list, part),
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

    /// Returns the length or the sum of a list, whichever `part` names.
    fn length_or_sum(&mut self, list: &ValueExpr, part: RowPart) -> Number {
        let is_length = matches!(part, RowPart::Length(_));
        match list {
            ValueExpr::Literal(Literal::List(items)) if items.is_empty() => ZERO,
            ValueExpr::Path(path) => {
                let query = if is_length { ListQuery::Count } else { ListQuery::Sum(element(0)) };
                self.number(&over(query, path, Expr::All(Vec::new())))
            }
            ValueExpr::List(base, edits) => {
                let mut total = self.length_or_sum(base, part);
                for (index, (edit, item)) in edits.iter().enumerate() {
                    let amount = if is_length { ONE } else { self.value(item) };
                    // Only the first edit sees the stored list. For a later one, the element may be there or not.
                    let is_there = match (&**base, as_expr(item)) {
                        (ValueExpr::Path(path), Some(item)) if index == 0 => self.condition(&contains(path, &item)),
                        _ => self.draft.any_number().into_flag(),
                    };
                    let (operation, change) = match edit {
                        ListEdit::Append => (Arithmetic::Add, amount),
                        ListEdit::Insert => (Arithmetic::Add, is_there.choose(ZERO, amount)),
                        ListEdit::Remove => (Arithmetic::Sub, is_there.choose(amount, ZERO)),
                    };
                    total = Number::Computed(operation, [total, change].into());
                }
                total
            }
            _ => self.draft.any_number(),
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
        ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Absent => None,
    }
}
