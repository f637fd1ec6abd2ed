//! Splits a computation into cases by the comparisons that it makes.
//!
//! The computation runs once for each case. It asks a [`TimeCase`] for the result of each comparison that depends on
//! time, and both results are tried wherever the earlier ones allow both. So the cases cover every point.
//!
//! For example, `a <= now && b <= now` runs three times. A run takes each comparison as true unless its result is
//! given:
//!
//! ```text
//! given         guard                 result
//! nothing       a <= now, b <= now    true
//! true, false   a <= now, b > now     false
//! false         a > now               false
//! ```
//!
//! The computation must be deterministic: a case is identified only by the sequence of these results.
//!
//! A *point* gives a value to `now` and to each stored value that depends on the clock. A *zone* is a set of points,
//! given by constraints of the form `x - y <= c`. A value that has no such form, such as `a + b`, gets a further
//! variable: an [`Unknown`].

use super::linear::LinearSum;
use super::zone::{Constraint, NOW, Offset, UNLIMITED, ZERO, Zone, ZoneVariable};
use selvedge_spec::interpret::EvalError;
use selvedge_spec::ir::Arithmetic;
use std::borrow::Cow;

/// The maximum number of cases of one computation.
const MAX_CASES: usize = 1 << 14;

/// The maximum number of variables in one sum. The work to limit a sum grows with the factorial of this number.
const MAX_TERMS: usize = 6;

const DAY: i64 = 86_400_000;

/// The reason why an expression has no value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NoValue {
    /// The interpreter gives it none either.
    Meaningless,
    /// Zones cannot express it, for this reason.
    Undecidable(&'static str),
}

impl NoValue {
    pub(super) fn reason(&self) -> &'static str {
        match self {
            Self::Meaningless => "it reads a value that is absent",
            Self::Undecidable(reason) => reason,
        }
    }
}

impl From<EvalError> for NoValue {
    fn from(_: EvalError) -> Self {
        Self::Meaningless
    }
}

/// A value that exists during one step or one evaluation. Its variable follows those of the shape.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Unknown {
    /// The clock of an actor with this skew. Zones describe it exactly, and the other kinds by limits.
    Reading(i64),
    /// `months(from, count)`
    Months { from: Offset, count: i64 },
    /// `next(from, period)`, at least two periods after `from`. `clock` is the variable of the step's clock.
    Next { from: Offset, period: i64, clock: ZoneVariable },
    /// A sum that is no variable plus a constant.
    Sum(LinearSum),
    /// A product, a quotient or a remainder that is no sum. Zones allow it any value.
    Nonlinear(Arithmetic, LinearSum, LinearSum),
}

impl Unknown {
    /// Returns true if a zone says exactly which values it can have.
    pub(super) fn is_exact(&self) -> bool {
        matches!(self, Self::Reading(_))
    }

    /// Returns constraints that its variable satisfies. It is the last variable of the zone.
    pub(super) fn constraints(&self, zone: &Zone) -> Vec<Constraint> {
        let unknown = zone.size() - 1;
        match self {
            Self::Reading(skew) => difference_within(unknown, NOW, -skew, *skew),
            Self::Months { from, count } => {
                let (least, most) = length_of_months(*count);
                difference_within(unknown, from.variable, from.by + least, from.by + most)
            }
            Self::Next { period, clock, .. } => difference_within(unknown, *clock, 1, *period),
            Self::Nonlinear(..) => Vec::new(),
            Self::Sum(sum) => {
                let limits = (0..unknown).flat_map(|earlier| {
                    let difference = sum.clone().minus(&LinearSum::variable(earlier));
                    let least = -zone.above(&difference.clone().times(-1));
                    difference_within(unknown, earlier, least, zone.above(&difference))
                });
                limits.filter(|limit| limit.most != UNLIMITED).collect()
            }
        }
    }
}

/// Returns limits on the length of this number of calendar months, from any day on.
///
/// A month has 28 to 31 days, and the first of each month lies within 2.5 days of where months of the mean length would
/// put it. Clamping a day to the end of a month gives a length between those from the firsts of two months.
fn length_of_months(count: i64) -> (i64, i64) {
    // The calendar repeats after 146,097 days, which are 4,800 months.
    const MEAN: i64 = 146_097 * DAY / 4_800;
    let [short, long] = [28, 31].map(|days| days * DAY * count);
    let least = (MEAN * count - 5 * DAY).div_euclid(DAY) * DAY;
    (least.max(short.min(long)), (least + 11 * DAY).min(short.max(long)))
}

/// Returns the constraints `least <= left - right <= most`.
fn difference_within(left: ZoneVariable, right: ZoneVariable, least: i64, most: i64) -> Vec<Constraint> {
    vec![Constraint { left, right, most }, Constraint { left: right, right: left, most: -least }]
}

/// The points at which a computation takes one course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Guard {
    pub(super) unknowns: Vec<Unknown>,
    pub(super) constraints: Vec<Constraint>,
}

impl Guard {
    /// Returns true if [`Guard::part_of`] has only points at which the computation takes this course.
    pub(super) fn is_exact(&self) -> bool {
        self.unknowns.iter().all(Unknown::is_exact)
    }

    /// Returns the part of a zone that may satisfy the guard, with the variables of the unknowns.
    pub(super) fn part_of<'z>(&self, zone: &'z Zone) -> Option<Cow<'z, Zone>> {
        let mut part = Cow::Borrowed(zone);
        let mut unknowns = self.unknowns.iter();

        // The limits of an unknown depend on the zone, so each constraint applies as soon as its variables exist.
        loop {
            let size = part.size();
            for constraint in self.constraints.iter().filter(|it| it.left.max(it.right) < size) {
                if part.implies(constraint.negated()) {
                    return None;
                }
                if !part.implies(*constraint) && !part.to_mut().constrain(*constraint) {
                    return None;
                }
            }

            let Some(unknown) = unknowns.next() else { return Some(part) };
            let extended = part.extended();
            let constraints = unknown.constraints(&extended);
            part = Cow::Owned(extended.within(&constraints)?);
        }
    }
}

/// One run of a computation.
pub(super) struct TimeCase<'a> {
    /// The number of variables of the shape.
    size: usize,
    /// The results of the first comparisons that can go both ways. Later ones are true.
    given: &'a [bool],
    guard: Guard,
}

impl TimeCase<'_> {
    /// Returns the variable of an unknown. Equal unknowns share one.
    pub(super) fn unknown(&mut self, unknown: Unknown) -> ZoneVariable {
        let unknowns = &mut self.guard.unknowns;
        let index = unknowns.iter().position(|known| *known == unknown).unwrap_or(unknowns.len());
        if index == unknowns.len() {
            unknowns.push(unknown);
        }
        self.size + index
    }

    /// Writes a sum as one variable plus a constant, with an unknown if necessary.
    pub(super) fn offset(&mut self, sum: &LinearSum) -> Result<Offset, NoValue> {
        if !sum.is_small() || sum.terms().len() > MAX_TERMS {
            return Err(NoValue::Undecidable("it has too many terms, or a constant beyond 35,000 years"));
        }
        Ok(sum.as_offset().unwrap_or_else(|| {
            let by = LinearSum::from(sum.constant()).as_offset().map_or(0, |constant| constant.by);
            Offset { variable: self.unknown(Unknown::Sum(sum.variable_part())), by }
        }))
    }

    /// Returns true if `left <= right` in this case.
    pub(super) fn is_at_most(&mut self, left: &LinearSum, right: &LinearSum) -> Result<bool, NoValue> {
        if let Some((left, right)) = left.as_constant().zip(right.as_constant()) {
            return Ok(left <= right);
        }

        let difference = left.clone().minus(right);
        if let Some(constraint) = difference.as_constraint()
            && difference.is_small()
        {
            return Ok(self.decide(constraint));
        }

        // A sum and its negation share one unknown, so that they cannot contradict each other.
        if difference.terms().first().is_some_and(|(_, factor)| *factor < 0) {
            let is_greater = self.is_at_most(&right.clone().shifted(1), left)?;
            return Ok(!is_greater);
        }

        let Offset { variable, by } = self.offset(&difference)?;
        Ok(self.decide(Constraint { left: variable, right: ZERO, most: -by }))
    }

    /// Returns true if a constraint holds in this case. If the guard allows both results, the chosen one joins it.
    fn decide(&mut self, constraint: Constraint) -> bool {
        if constraint.left == constraint.right {
            return constraint.most >= 0;
        }

        if self.guard != Guard::default() {
            let all = Zone::all(self.size);
            // No point takes this case, so either result will do.
            let Some(zone) = self.guard.part_of(&all) else { return false };
            if zone.implies(constraint) {
                return true;
            }
            if zone.implies(constraint.negated()) {
                return false;
            }
        }

        // Each comparison that could go both ways has added one constraint, so their number is the index of this one.
        let holds = self.given.get(self.guard.constraints.len()).copied().unwrap_or(true);
        self.guard.constraints.push(if holds { constraint } else { constraint.negated() });
        holds
    }
}

/// A decision tree. Each leaf has the unknowns and the result of a case.
#[derive(PartialEq)]
enum CaseTree<T> {
    Leaf(Vec<Unknown>, T),
    /// The cases in which a constraint holds, and those in which it does not.
    Fork(Constraint, Box<[Self; 2]>),
}

/// Runs a computation on a shape with `size` variables in all cases. A comparison that does not change the result
/// separates no cases.
pub(super) fn all_cases<T: PartialEq>(
    size: usize,
    mut compute: impl FnMut(&mut TimeCase<'_>) -> T,
) -> Result<Vec<(Guard, T)>, NoValue> {
    let tree = grow(size, &[], &mut compute, &mut 0)?;
    let mut cases = Vec::new();
    flatten(tree, &mut Vec::new(), &mut cases);
    Ok(cases)
}

/// Builds the tree of the cases that start with the `given` results. `count` is the number of runs so far.
fn grow<T: PartialEq>(
    size: usize,
    given: &[bool],
    compute: &mut impl FnMut(&mut TimeCase<'_>) -> T,
    count: &mut usize,
) -> Result<CaseTree<T>, NoValue> {
    *count += 1;
    if *count > MAX_CASES {
        return Err(NoValue::Undecidable("its comparisons have more than 16,384 combinations of results"));
    }

    let mut case = TimeCase { size, given, guard: Guard::default() };
    let result = compute(&mut case);
    let Guard { unknowns, constraints } = case.guard;

    // This run took each further comparison as true. From the last one back, add the cases in which it is false.
    let mut tree = CaseTree::Leaf(unknowns, result);
    for index in (given.len()..constraints.len()).rev() {
        let mut results = given.to_vec();
        results.resize(index, true);
        results.push(false);
        let if_false = grow(size, &results, compute, count)?;
        if if_false != tree {
            tree = CaseTree::Fork(constraints[index], Box::new([tree, if_false]));
        }
    }
    Ok(tree)
}

/// Adds each leaf of a tree to `cases`. `above` has the constraints on the way from the root to this tree.
fn flatten<T>(tree: CaseTree<T>, above: &mut Vec<Constraint>, cases: &mut Vec<(Guard, T)>) {
    match tree {
        CaseTree::Leaf(unknowns, result) => cases.push((Guard { unknowns, constraints: above.clone() }, result)),
        CaseTree::Fork(constraint, sides) => {
            for (side, constraint) in (*sides).into_iter().zip([constraint, constraint.negated()]) {
                above.push(constraint);
                flatten(side, above, cases);
                above.pop();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use jiff::ToSpan;

    /// The calendar repeats after 400 years.
    #[test]
    fn months_from_any_day_are_within_their_limits() {
        for month in 0..4_800 {
            let first = jiff::civil::date(2000, 1, 1) + month.months();
            for from in [first, first.last_of_month()] {
                for count in [-13, -1, 0, 1, 2, 7, 12, 49, 1_201, 2_322] {
                    let length = i64::from(((from + count.months()) - from).get_days()) * DAY;
                    let (least, most) = length_of_months(count);
                    assert!((least..=most).contains(&length), "{count} months from {from}");
                }
            }
        }
    }
}
