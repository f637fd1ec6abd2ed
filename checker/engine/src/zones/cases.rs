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
//! A value that a zone cannot express, such as `a + b`, becomes an [`Unknown`].

use super::guard::{Guard, Unknown};
use super::linear::LinearSum;
use super::zone::{Constraint, Offset, ZERO, Zone, ZoneVariable};
use selvedge_spec::interpret::EvalError;

/// The maximum number of cases of one computation.
const MAX_CASES: usize = 1 << 14;

/// The maximum number of variables in one sum. The work to limit a sum grows with the factorial of this number.
const MAX_TERMS: usize = 6;

/// The reason why an expression has no value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NoValue {
    /// The interpreter gives it none either.
    Unevaluable,
    /// Zones cannot express it, for this reason.
    Undecidable(&'static str),
}

impl NoValue {
    pub(super) fn reason(&self) -> &'static str {
        match self {
            Self::Unevaluable => "it reads a value that is absent",
            Self::Undecidable(reason) => reason,
        }
    }
}

impl From<EvalError> for NoValue {
    fn from(_: EvalError) -> Self {
        Self::Unevaluable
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
        if let Some(index) = self.guard.unknowns.iter().position(|known| *known == unknown) {
            return self.size + index;
        }

        let variable = self.size + self.guard.unknowns.len();
        self.guard.unknowns.push(unknown);
        variable
    }

    /// Writes a sum as one variable plus a constant, with an unknown if necessary.
    pub(super) fn offset(&mut self, sum: &LinearSum) -> Result<Offset, NoValue> {
        if !sum.is_small() || sum.terms().len() > MAX_TERMS {
            return Err(NoValue::Undecidable("it has too many terms, or a constant beyond 35,000 years"));
        }
        if let Some(offset) = sum.as_offset() {
            return Ok(offset);
        }

        let by = i64::try_from(sum.constant()).expect("a small constant fits into 64 bits");
        Ok(Offset { variable: self.unknown(Unknown::Sum(sum.variable_part())), by })
    }

    /// Returns true if `left <= right` in this case. If both results are possible, the chosen one joins the guard.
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

    /// Returns true if a constraint holds in this case. If both results are possible, the chosen one joins the guard.
    fn decide(&mut self, constraint: Constraint) -> bool {
        if let Some(holds) = self.forced_result(constraint) {
            return holds;
        }

        // Each earlier choice has added one constraint to the guard.
        let choices_so_far = self.guard.constraints.len();
        let holds = self.given.get(choices_so_far).copied().unwrap_or(true);
        self.guard.constraints.push(if holds { constraint } else { constraint.negated() });
        holds
    }

    /// Returns the value that a constraint has at all points of the guard so far; `None` if it can have both.
    fn forced_result(&self, constraint: Constraint) -> Option<bool> {
        if constraint.left == constraint.right {
            return Some(constraint.most >= 0);
        }
        if self.guard.is_empty() {
            return None;
        }

        let all = Zone::all(self.size);
        // No point takes this case, so either result will do.
        let Some(zone) = self.guard.part_of(&all) else { return Some(false) };
        if zone.implies(constraint) {
            Some(true)
        } else if zone.implies(constraint.negated()) {
            Some(false)
        } else {
            None
        }
    }
}

/// A decision tree. Each leaf has the unknowns and the result of a case.
#[derive(PartialEq)]
enum CaseTree<T> {
    Leaf(Vec<Unknown>, T),
    Fork(Box<Fork<T>>),
}

/// A comparison on which the result depends.
#[derive(PartialEq)]
struct Fork<T> {
    constraint: Constraint,
    if_true: CaseTree<T>,
    if_false: CaseTree<T>,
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
            tree = CaseTree::Fork(Box::new(Fork { constraint: constraints[index], if_true: tree, if_false }));
        }
    }
    Ok(tree)
}

/// Adds each leaf of a tree to `cases`. `above` has the constraints on the way from the root to this tree.
fn flatten<T>(tree: CaseTree<T>, above: &mut Vec<Constraint>, cases: &mut Vec<(Guard, T)>) {
    match tree {
        CaseTree::Leaf(unknowns, result) => cases.push((Guard { unknowns, constraints: above.clone() }, result)),
        CaseTree::Fork(fork) => {
            let Fork { constraint, if_true, if_false } = *fork;
            for (side, constraint) in [(if_true, constraint), (if_false, constraint.negated())] {
                above.push(constraint);
                flatten(side, above, cases);
                above.pop();
            }
        }
    }
}
