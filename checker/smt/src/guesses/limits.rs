//! Guesses the limits of the numbers in a row: other integers, and the constants with which their type is compared.
//!
//! For example, a guard has `input.amount <= 100`, and the field `used` has the type of `amount`. Then `used` is
//! compared with 100 in each of the `ORDERS`: `<=`, `>=`, `<` and `>`.

use super::templates::{Guesses, Vocabulary};
use super::terms::{ORDERS, RowValue, compare, int};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr};

impl Vocabulary<'_> {
    /// Guesses the order of two integers that only a conversion can compare, such as a `u8` and a `u32`.
    pub(super) fn guess_across_widths(&self, guesses: &mut Guesses) {
        let integers: Vec<_> = self.terms.iter().filter(|term| term.is_plain_integer(self.row.system)).collect();
        for (index, one) in integers.iter().enumerate() {
            for other in integers[index + 1..].iter().filter(|other| other.ty != one.ty) {
                guesses.add(ORDERS.map(|order| compare(order, &self.as_int(&one.expr), &self.as_int(&other.expr))));
            }
        }
    }

    /// Compares a number with each constant that limits some value of its type in the declaration. A guard often limits
    /// an input, whose value is then copied on.
    pub(super) fn limits_of(&self, term: &RowValue) -> Vec<Expr> {
        let (low, high) = term.range;
        let mut orders = Vec::new();
        for limit in self.declared_limits(term) {
            let splits_range = low < i128::from(limit) && i128::from(limit) < high;
            if splits_range {
                orders.extend(ORDERS.map(|order| compare(order, &term.expr, &int(limit))));
            }
        }
        orders
    }

    /// Guesses `one + other <= limit`, for each further number `limit` of the type of `other`. `one` must have that
    /// type too, unless either of the two is a count.
    pub(super) fn guess_total(&self, one: &RowValue, other: &RowValue, guesses: &mut Guesses) {
        let have_one_type = one.ty == other.ty;
        let can_be_added = have_one_type || one.is_count() || other.is_count();
        if guesses.is_full() || !can_be_added {
            return;
        }

        let operand = |term: &RowValue| if have_one_type { term.expr.clone() } else { self.as_int(&term.expr) };
        let total = compute(Arithmetic::Add, operand(one), operand(other));
        let limits = self.numbers().filter(|limit| limit.ty == other.ty && *limit != one && *limit != other);
        guesses.add(limits.map(|limit| compare(Comparison::Le, &total, &operand(limit))));
    }

    /// Guesses that two numbers of one type together stay within it, or within one of its limits. One often grows as the
    /// other falls.
    pub(crate) fn guess_limited_totals(&self, guesses: &mut Guesses) {
        for (index, one) in self.numbers().enumerate() {
            let (_, greatest_of_type) = one.range;
            let mut limits = self.declared_limits(one);
            limits.extend(i64::try_from(greatest_of_type).ok());
            // A constant up to 1, as in `amount > 0`, is seldom the upper limit of a total.
            limits.retain(|limit| *limit > 1);

            for other in self.numbers().skip(index + 1).filter(|other| other.ty == one.ty) {
                let total = compute(Arithmetic::Add, one.expr.clone(), other.expr.clone());
                guesses.add(limits.iter().map(|limit| compare(Comparison::Le, &total, &int(*limit))));
            }
        }
    }
}
