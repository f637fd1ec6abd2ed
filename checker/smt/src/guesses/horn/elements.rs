//! The limits of the numbers in a list.
//!
//! The Horn clauses know only the length and the sum of a list. A limit of the elements relates the two, and bounds an
//! element that is taken out. For example, if each entry of a table has at least 32 bytes, and all together have at
//! most 4,096, then there are at most 128 entries.

use super::{Formula, Number, RowPart, RowTuple};
use crate::guesses::terms::{ROW, column, compare, element, int, over};
use selvedge_spec::internal::places::number;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, FieldId, ListQuery, Slot};
use std::collections::BTreeSet;

/// The statement that each element of a list is at least, or at most, a constant.
#[derive(Clone, Copy)]
pub struct ElementLimit {
    pub(super) field: FieldId,
    order: Comparison,
    limit: i64,
}

impl ElementLimit {
    pub fn condition(self) -> Expr {
        let is_within = compare(self.order, &Expr::Path(element(0)), &int(self.limit));
        over(ListQuery::All, &column(ROW, Slot::Field(self.field)), is_within)
    }

    pub(super) fn of_element(self, element: Number) -> Formula {
        element.compared(self.order, self.limit.into())
    }

    pub(super) fn of_sum(self, sum: Number, length: Number) -> Formula {
        let total = Number::Computed(Arithmetic::Mul, [Number::Constant(self.limit.into()), length].into());
        Formula::Compare(self.order, [sum, total].into())
    }
}

impl RowTuple<'_> {
    /// Guesses limits from some rows: their extreme elements, and the next constants of the declaration beyond these.
    pub fn element_limits(&self, rows: &[&Row], constants: &BTreeSet<i128>) -> Vec<ElementLimit> {
        let mut limits = Vec::new();
        for variable in &self.variables {
            let RowPart::Sum(field) = variable.part else { continue };
            let mut seen = BTreeSet::new();
            for row in rows {
                if let Some(Value::List(items)) = &row.fields[field.0] {
                    seen.extend(items.iter().filter_map(number));
                }
            }
            let (Some(&least), Some(&greatest)) = (seen.first(), seen.last()) else { continue };

            let below = constants.range(..=least).next_back().copied();
            let above = constants.range(greatest..).next().copied();
            let lower = BTreeSet::from([below, Some(least)]).into_iter().map(|limit| (Comparison::Ge, limit));
            let upper = BTreeSet::from([above, Some(greatest)]).into_iter().map(|limit| (Comparison::Le, limit));
            for (order, limit) in lower.chain(upper) {
                // Keep only limits in `1..=i32::MAX`; `of_sum` multiplies them by a length. These are guesses, so
                // dropping one can lose a proof but cannot make a false one.
                if let Some(Ok(limit @ 1..)) = limit.map(i32::try_from) {
                    limits.push(ElementLimit { field, order, limit: limit.into() });
                }
            }
        }
        limits
    }
}
