//! Finds a lower limit of a linear expression by subtracting known relations from it.

use super::extremes::nested_operands;
use super::linear::linear_form;
use super::relations::Relations;
use crate::analysis::ranges::Range;
use crate::ir::{Arithmetic, Expr};
use crate::linear::Linear;
use selvedge_core::sort::sort;

/// A search for a lower limit.
pub(super) struct Proof<'r, 's> {
    pub(super) all: &'r Relations<'s>,
    /// The known relations, and those that hold anyway.
    pub(super) relations: Vec<Linear<Expr>>,
    /// The ranges of the parts that are computed themselves, sorted by part.
    pub(super) compound: Vec<(&'r Expr, Range)>,
}

impl Proof<'_, '_> {
    /// Subtracting a relation, which is at least 0, from an expression leaves a lower limit of the expression.
    pub(super) fn least(&self, linear: &Linear<Expr>, steps: usize) -> Option<i128> {
        let mut best = self.least_by_ranges(linear);
        if steps == 0 || linear.terms().is_empty() {
            return best;
        }
        for relation in &self.relations {
            for factor in factors(linear, relation) {
                let rest = linear.clone().plus_times(-factor, relation);
                best = best.max(rest.and_then(|rest| self.least(&rest, steps - 1)));
            }
        }
        best
    }

    fn least_by_ranges(&self, linear: &Linear<Expr>) -> Option<i128> {
        linear.evaluate(|part, factor| {
            let found = self.compound.binary_search_by_key(&part, |(part, _)| part);
            let range = found.map_or_else(|_| self.all.range_of_types(part), |index| self.compound[index].1);
            if factor > 0 { range.low } else { range.high }
        })
    }
}

/// The positive factors with which subtracting a relation removes a part of an expression.
fn factors(linear: &Linear<Expr>, relation: &Linear<Expr>) -> Vec<i128> {
    let shared = relation.terms().iter().filter_map(|(part, theirs)| {
        let ours = linear.factor(part);
        (ours % theirs == 0 && ours / theirs > 0).then_some(ours / theirs)
    });
    let mut factors: Vec<i128> = shared.collect();
    sort(&mut factors);
    factors.dedup();
    factors
}

/// The relations that hold for a quotient, a minimum or a maximum whatever its operands are.
pub(super) fn inherent(part: &Expr) -> Vec<Linear<Expr>> {
    let Expr::Arithmetic(operator, left, right) = part else { return Vec::new() };
    let whole = Linear::variable(part.clone());
    let differences = match operator {
        Arithmetic::Min => nested_operands(part, *operator).into_iter().map(|it| it.minus(&whole)).collect(),
        Arithmetic::Max => nested_operands(part, *operator).iter().map(|it| whole.clone().minus(it)).collect(),
        // `a - 3 * (a / 3)` is from 0 to 2.
        Arithmetic::Div if let Some(divisor) = linear_form(right).and_then(|right| right.as_constant()) => {
            let rest = linear_form(left).and_then(|left| left.plus_times(-divisor, &whole));
            let above = rest.as_ref().and_then(|rest| Linear::constant(divisor - 1).minus(rest));
            vec![rest, above]
        }
        _ => Vec::new(),
    };
    differences.into_iter().flatten().collect()
}
