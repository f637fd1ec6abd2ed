//! Tells whether a number can be negative. If it can, `/` and `%` are written as methods that say how they round.

use super::Printer;
use crate::analysis::Range;
use crate::ir::{Expr, ListQuery, Literal, Path, Time};

/// Raises the lower limit of a number by what else is known of it.
type LowerLimit<'f> = &'f dyn Fn(&Expr, i128) -> i128;

const NATURAL: Range = Range { low: 0, ..Range::INT };

impl Printer<'_> {
    pub(crate) fn may_be_negative(&self, number: &Expr, least: LowerLimit<'_>) -> bool {
        self.range(number, least).is_none_or(|range| range.low < 0)
    }

    /// Returns a range around the values of a number; `None` if it needs more than 128 bits.
    fn range(&self, number: &Expr, least: LowerLimit<'_>) -> Option<Range> {
        let range = match number {
            Expr::Literal(literal) => return Some(range_of_literal(literal)),
            Expr::Path(path) => self.range_of_path(path),
            Expr::Arithmetic(operator, a, b) => self.range(a, least)?.combine(*operator, self.range(b, least)?)?,
            Expr::Convert(_, inner) => self.range(inner, least)?,
            Expr::Time(Time::Now | Time::Millis(_) | Time::Months(..) | Time::Next(..)) => Range::INSTANT,
            Expr::Sum(summand, rows) if self.bind(rows.entity).1.range_of_path(summand).low >= 0 => NATURAL,
            Expr::Elements(elements)
                if let ListQuery::Sum(summand) = &elements.query
                    && self.inside_list(&elements.list).range_of_path(summand).low >= 0 =>
            {
                NATURAL
            }
            _ if number.is_count() => NATURAL,
            _ => Range::INT,
        };
        Some(Range { low: least(number, range.low).min(range.high), ..range })
    }

    fn range_of_path(&self, path: &Path) -> Range {
        self.follow(path).1.map_or(Range::INT, |ty| Range::of_type(self.system, ty))
    }
}

fn range_of_literal(literal: &Literal) -> Range {
    match literal {
        Literal::Int(value) => Range::only(*value),
        Literal::Newtype(_, inner) => range_of_literal(inner),
        _ => Range::INT,
    }
}
