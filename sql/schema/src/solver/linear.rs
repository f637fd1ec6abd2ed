//! Solves linear inequalities over integers by Fourier-Motzkin elimination.

use super::Answer;
use selvedge_spec::linear::{Linear, greatest_common_divisor};
use std::collections::BTreeMap;

/// The number of inequalities at which an elimination gives up.
const MAX_INEQUALITIES: usize = 2000;

/// A sum of variables, which are indices. As an inequality, it is at least 0.
pub(super) type Sum = Linear<usize>;

pub(super) fn value_at(sum: &Sum, values: &[i128]) -> Option<i128> {
    sum.evaluate(|variable, _| values[*variable])
}

/// Divides an inequality by the common divisor of its factors, which excludes fractional solutions.
fn tightened(sum: Sum) -> Sum {
    let divisor = sum.terms().iter().map(|(_, factor)| *factor).fold(0, greatest_common_divisor);
    if divisor <= 1 {
        return sum;
    }
    let terms = sum.terms().iter().map(|(variable, factor)| (*variable, factor / divisor));
    Sum::new(terms, sum.constant.div_euclid(divisor))
}

/// Finds values near 0 that satisfy all inequalities.
pub(super) fn solve(inequalities: &[Sum], variables: usize) -> Answer<Vec<i128>> {
    // Each inequality is filed under its last variable, with the strongest constant for its factors.
    let mut by_last = vec![BTreeMap::new(); variables];
    let mut new = inequalities.to_vec();
    let mut limits: Vec<Vec<Sum>> = Vec::new();
    loop {
        for mut sum in new.drain(..).map(tightened) {
            let constant = std::mem::take(&mut sum.constant);
            match sum.terms().last() {
                Some(&(last, _)) => {
                    by_last[last].entry(sum).and_modify(|it| *it = constant.min(*it)).or_insert(constant);
                }
                None if constant < 0 => return Answer::Impossible,
                None => {}
            }
        }
        let Some(strongest) = by_last.pop() else { break };
        let mut own = Vec::new();
        for (mut sum, constant) in strongest {
            sum.constant = constant;
            own.push(sum);
        }

        let factor = |sum: &Sum| sum.factor(&by_last.len());
        let (lower, upper): (Vec<_>, Vec<_>) = own.iter().partition(|sum| factor(sum) > 0);
        if lower.len() * upper.len() > MAX_INEQUALITIES {
            return Answer::Unknown;
        }
        // A combination that overflows is left out. That can only hide a contradiction, which `assign` then meets.
        for low in lower {
            new.extend(upper.iter().filter_map(|high| low.times(-factor(high))?.plus_times(factor(low), high)));
        }
        limits.push(own);
    }
    assign(&limits).map_or(Answer::Unknown, Answer::Example)
}

fn assign(limits: &[Vec<Sum>]) -> Option<Vec<i128>> {
    let mut values = vec![0; limits.len()];
    for (variable, limits) in limits.iter().rev().enumerate() {
        let mut low = i128::MIN;
        let mut high = i128::MAX;
        for limit in limits {
            let factor = limit.factor(&variable);
            let rest = value_at(limit, &values)?;
            if factor > 0 {
                low = low.max(rest.div_euclid(factor).checked_neg()?);
            } else {
                high = high.min(rest.div_euclid(-factor));
            }
        }
        if low > high {
            return None;
        }
        values[variable] = 0.clamp(low, high);
    }
    Some(values)
}
