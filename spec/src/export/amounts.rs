//! Numbers as integers instead of ordinals: counts, sums and arithmetic; and `unique`.

use super::Unexportable;
use super::lists::MAX_ELEMENTS;
use super::lower::LoweringScope;
use super::symbolic::{RowRef, RowSelector, STATE, Sum, Term, Test};
use crate::analysis::Range;
use crate::ir::{Arithmetic, Comparison, EntityId, Expr, Literal, Path, Rows};

/// The largest integer of SPIN and TLC, which use signed 32-bit integers.
const MOST: i128 = i32::MAX as i128;

/// Returns true for a count, a sum or a computed number.
pub(super) fn is_amount(value: &Expr) -> bool {
    matches!(
        value,
        Expr::Position(_)
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Elements(_)
    )
}

impl LoweringScope<'_> {
    /// Binds another row.
    pub(super) fn binding(&self, entity: EntityId) -> Self {
        let mut inner = self.clone();
        inner.bound.push(RowRef { table: entity.0, which: RowSelector::Bound(self.depth) });
        inner.depth += 1;
        inner
    }

    /// Translates `unique`: any two of these rows with the same value are the same row.
    pub(super) fn unique(&self, path: &Path, rows: &Rows) -> Result<Test, Unexportable> {
        let (first, mut second) = (self.binding(rows.entity), self.binding(rows.entity));
        let other = RowRef { table: rows.entity.0, which: RowSelector::Bound(self.depth + 1) };
        let key = |holder: &RowRef| Term::Key(holder.clone());
        let same = Test::compare(Comparison::Eq, key(&first.bound[first.bound.len() - 1]), key(&other));
        second.depth += 1;
        second.bound.pop();
        second.bound.push(other);
        let differ = Test::not(first.path(path)?.equals(second.path(path)?));
        let inner = Test::any([same, Test::not(second.test(&rows.condition)?), differ]);
        let inner = Test::each(true, (rows.entity.0, first.depth), self.others, inner);
        let outer = Test::any([Test::not(first.test(&rows.condition)?), inner]);
        Ok(Test::each(true, (rows.entity.0, self.depth), self.others, outer))
    }

    /// Translates a computed number back to its ordinal. A number without one, which only a key can be, equals no
    /// constant.
    pub(super) fn ordinal(&self, number: &Expr) -> Result<Term, Unexportable> {
        let amount = self.amount(number)?;
        Ok(match self.constants.first_integer() {
            Some(first) if self.constants.has_no_gaps() => shifted(amount, 1 - first),
            _ => self.constants.integers().fold(Term::Absent, |rest, integer| {
                let is_it = Test::equal(amount.clone(), Term::Amount(integer));
                Term::choose(is_it, self.constants.get(&Literal::Int(integer)).term(), rest)
            }),
        })
    }

    /// Translates an operand that is compared with an integer. Such operands are integers, not ordinals.
    pub(super) fn amount(&self, value: &Expr) -> Result<Term, Unexportable> {
        match value {
            Expr::Literal(literal) => match literal.base() {
                Literal::Int(amount) if (-MOST..=MOST).contains(amount) => Ok(Term::Amount(*amount)),
                _ => Err(self.refuse("an amount beyond 32 bits")),
            },
            Expr::Path(path) => self.integer(path),
            Expr::Count(rows) => self.sum(rows, |_| Ok(Term::Amount(1))),
            Expr::Sum(path, rows) => self.sum(rows, |inner| inner.integer(path)),
            Expr::Convert(_, inner) => self.amount(inner),
            Expr::Position(_) => Err(self.refuse("an index into a list")),
            Expr::Arithmetic(Arithmetic::Bits(..), ..) => Err(self.refuse("an operation on the bits of two values")),
            Expr::Arithmetic(..) | Expr::Elements(_) if !self.fits(value) => Err(self.too_large()),
            Expr::Elements(elements) => self.sum_elements(elements),
            Expr::Arithmetic(operator, left, right) => {
                Ok(Term::Arithmetic(*operator, Box::new(self.amount(left)?), Box::new(self.amount(right)?)))
            }
            _ => Err(self.refuse("a condition compared as a number")),
        }
    }

    fn sum(&self, rows: &Rows, of: impl FnOnce(&Self) -> Result<Term, Unexportable>) -> Result<Term, Unexportable> {
        let inner = self.binding(rows.entity);
        let there = Term::Cell(inner.bound[inner.bound.len() - 1].clone(), STATE, self.others);
        let condition = Test::all([Test::there(there, true), inner.test(&rows.condition)?]);
        Ok(Term::Sum(Box::new(Sum { table: rows.entity.0, condition, of: of(&inner)? })))
    }

    /// Translates a path to the integer itself. Refuses integers with which a sum could exceed 32 bits.
    pub(super) fn integer(&self, path: &Path) -> Result<Term, Unexportable> {
        let most = MOST / i128::try_from(self.most_rows).unwrap_or(i128::MAX).max(1);
        if self.constants.integers().any(|integer| integer.checked_abs().is_none_or(|integer| integer > most)) {
            return Err(self.too_large());
        }
        let ordinal = self.path(path)?.presence();
        // Where numbers are computed, the integers have no gaps.
        Ok(match self.constants.first_integer() {
            Some(first) if self.constants.has_no_gaps() => shifted(ordinal, first - 1),
            _ => Term::Integer(Box::new(ordinal)),
        })
    }

    fn fits(&self, number: &Expr) -> bool {
        self.range(number).is_some_and(|range| range.low >= -MOST && range.high <= MOST)
    }

    fn too_large(&self) -> Unexportable {
        let words =
            "an amount that may go beyond 32 bits has no counterpart in an export: give the bound smaller numbers";
        Unexportable::new(self.place, words)
    }

    /// The range of a number within the bound. `None` if it needs more than 128 bits.
    fn range(&self, number: &Expr) -> Option<Range> {
        let values = self.constants.integers().fold(Range::only(0), |range, integer| range.and(Range::only(integer)));
        let rows = Range { low: 0, high: i128::try_from(self.most_rows).ok()? };
        match number {
            Expr::Arithmetic(operator, left, right) => self.range(left)?.combine(*operator, self.range(right)?),
            Expr::Convert(_, inner) => self.range(inner),
            Expr::Count(_) => Some(rows),
            Expr::Elements(elements) => {
                let summands = if elements.summand().is_some() { values } else { Range::only(1) };
                let longest_text = self.constants.texts().map(|(_, length)| length).max().unwrap_or(0);
                Some(
                    summands
                        .combine(Arithmetic::Mul, Range { low: 0, high: MAX_ELEMENTS as i128 })?
                        .and(Range::only(longest_text)),
                )
            }
            Expr::Sum(..) => values.combine(Arithmetic::Mul, rows),
            Expr::Literal(literal) => match literal.base() {
                Literal::Int(value) => Some(Range::only(*value)),
                _ => None,
            },
            _ => Some(values),
        }
    }
}

fn shifted(term: Term, distance: i128) -> Term {
    let by = |operator| Term::Arithmetic(operator, Box::new(term.clone()), Box::new(Term::Amount(distance.abs())));
    match distance {
        0 => term,
        1.. => by(Arithmetic::Add),
        _ => by(Arithmetic::Sub),
    }
}
