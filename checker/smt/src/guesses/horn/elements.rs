//! The limits of the numbers in a list.
//!
//! The Horn clauses know only the length and the sum of a list. A limit of the elements relates the two, and bounds an
//! element that is taken out. For example, if each entry of a table has at least 32 bytes, and all together have at
//! most 4,096, then there are at most 128 entries.

use super::{Formula, Number, RowPart, RowTuple};
use crate::guesses::terms::{ROW, column, compare, element, int, over};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, FieldId, ListQuery, Slot};
use selvedge_spec::places::number;
use std::collections::BTreeSet;

/// The statement that each element of a list is at least, or at most, a constant.
#[derive(Clone, Copy)]
pub struct ElementLimit {
    pub(super) field: FieldId,
    order: Comparison,
    limit: i64,
}

impl ElementLimit {
    /// Returns `None` unless the limit is in `1..=i32::MAX`, since `of_sum` multiplies it by a length. Limits are guesses,
    /// so dropping one can only lose a proof.
    fn new(field: FieldId, order: Comparison, limit: i128) -> Option<Self> {
        let Ok(limit @ 1..) = i32::try_from(limit) else { return None };
        Some(Self { field, order, limit: limit.into() })
    }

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
            let seen = elements_in(rows, field);
            let (Some(&least), Some(&greatest)) = (seen.first(), seen.last()) else { continue };

            // The sets are in ascending order, and have one member if the extreme is a constant itself.
            let mut lower = BTreeSet::from([least]);
            lower.extend(constants.range(..=least).next_back());
            let mut upper = BTreeSet::from([greatest]);
            upper.extend(constants.range(greatest..).next());

            limits.extend(lower.into_iter().filter_map(|limit| ElementLimit::new(field, Comparison::Ge, limit)));
            limits.extend(upper.into_iter().filter_map(|limit| ElementLimit::new(field, Comparison::Le, limit)));
        }
        limits
    }
}

/// Collects the numbers that some rows have in the list in a field.
fn elements_in(rows: &[&Row], field: FieldId) -> BTreeSet<i128> {
    let mut elements = BTreeSet::new();
    for row in rows {
        if let Some(Value::List(items)) = &row.fields[field.0] {
            elements.extend(items.iter().filter_map(number));
        }
    }
    elements
}
