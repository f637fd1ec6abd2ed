//! Finds an upper limit for a sum of variables in a zone, which knows only limits for differences.
//!
//! The sum is written as a sum of differences, and their limits are added. For example, `a + b - c - d` is both
//! `(a - c) + (b - d)` and `(a - d) + (b - c)`. Each way gives a valid limit, so the least is taken.

use super::{UNLIMITED, ZERO, Zone, ZoneVariable};
use crate::zones::linear::LinearSum;

impl Zone {
    /// Returns a number that no value of a sum exceeds.
    pub(in crate::zones) fn above(&self, sum: &LinearSum) -> i64 {
        let mut terms = sum.terms().to_vec();
        // A multiple of `ZERO` adds nothing, and lets the factors add up to 0.
        terms.push((ZERO, -terms.iter().map(|(_, factor)| factor).sum::<i128>()));

        let limit = self.above_pairs(&mut terms).and_then(|limit| limit.checked_add(sum.constant()));
        let Some(limit) = limit else { return UNLIMITED };
        // A limit beyond 64 bits is rounded up.
        i64::try_from(limit.max((-UNLIMITED).into())).unwrap_or(UNLIMITED)
    }

    /// Returns the least limit of terms whose factors add up to 0; `None` if it finds none. It pairs the first positive
    /// term with each negative one in turn, and leaves the terms as they were.
    fn above_pairs(&self, terms: &mut [(ZoneVariable, i128)]) -> Option<i128> {
        let Some(positive) = terms.iter().position(|(_, factor)| *factor > 0) else { return Some(0) };
        let mut best = None;
        for negative in 0..terms.len() {
            let (left, left_factor) = terms[positive];
            let (right, right_factor) = terms[negative];
            let most = self.most(left, right);
            let times = left_factor.min(-right_factor);
            if times <= 0 || most == UNLIMITED {
                continue;
            }

            // Take `times * (left - right)` out of the sum, limit the rest, and put it back.
            terms[positive] = (left, left_factor - times);
            terms[negative] = (right, right_factor + times);
            let rest = self.above_pairs(terms);
            terms[positive] = (left, left_factor);
            terms[negative] = (right, right_factor);

            let limit = rest.and_then(|rest| rest.checked_add(times.checked_mul(most.into())?));
            best = best.into_iter().chain(limit).min();
        }
        best
    }
}
