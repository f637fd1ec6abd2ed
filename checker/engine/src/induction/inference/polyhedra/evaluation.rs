//! Evaluates the formulas and the numbers of a Horn clause on a polyhedron.
//!
//! A polyhedron is convex and a value is a linear sum, so anything else divides the polyhedron into cases. With `x` in
//! 0..=9, the formula `x != 5` holds in the cases `x <= 4` and `x >= 6`. The number `min(x + 1, 5)` is `x + 1` in the
//! case `x <= 4`, and 5 in the case `x >= 5`. The cases may have too many points, but never too few.

use super::affine::Affine;
use super::arithmetic::{Case, any_value, results};
use super::generators::Interval;
use super::polyhedron::Polyhedron;
use selvedge_smt::guesses::horn::{Formula, Number};
use selvedge_spec::ir::{Arithmetic, Comparison};

/// The maximum number of cases of a formula or a number. Beyond that, a formula is ignored, and a number has any value.
const MAX_CASES: usize = 48;

/// The value of each variable of a clause, as a sum over the variables of a polyhedron. It is `None` if the analysis
/// does not follow the variable, which can then have any value.
#[derive(Clone)]
pub(super) struct Valuation(pub(super) Vec<Option<Affine>>);

impl Valuation {
    /// Returns a valuation that follows only the variables whose value is a constant.
    pub(super) fn only_constants(&self) -> Self {
        Self(self.0.iter().map(|value| value.clone().filter(|value| value.as_constant().is_some())).collect())
    }

    /// Lists cases that together contain each point of `whole` at which a formula has the truth value `value`.
    pub(super) fn assume<'w>(&self, whole: &Polyhedron<'w>, formula: &Formula, value: bool) -> Vec<Polyhedron<'w>> {
        if whole.work.is_used_up() {
            return vec![whole.clone()];
        }

        match (formula, value) {
            (Formula::Not(inner), _) => self.assume(whole, inner, !value),
            (Formula::All(parts), true) | (Formula::Any(parts), false) => self.assume_all(whole, parts, value),
            (Formula::All(parts), false) | (Formula::Any(parts), true) => self.assume_any(whole, parts, value),
            (Formula::Compare(order, sides), true) => self.assume_order(whole, *order, sides),
            (Formula::Compare(order, sides), false) => self.assume_order(whole, order.negated(), sides),
        }
    }

    /// Lists the cases in which two numbers are in an order.
    fn assume_order<'w>(&self, whole: &Polyhedron<'w>, order: Comparison, sides: &[Number; 2]) -> Vec<Polyhedron<'w>> {
        if !sides.iter().all(|side| self.follows(side)) {
            return vec![whole.clone()];
        }

        let mut cases = Vec::new();
        for (case, difference) in self.compute(whole, Arithmetic::Sub, sides) {
            cases.extend(differences(order).iter().filter_map(|interval| case.within(&difference, *interval)));
        }
        cases
    }

    /// Lists the cases in which at least one of some formulas has a truth value.
    fn assume_any<'w>(&self, whole: &Polyhedron<'w>, parts: &[Formula], value: bool) -> Vec<Polyhedron<'w>> {
        let mut cases = Vec::new();
        for part in parts {
            cases.extend(self.assume(whole, part, value));
            if cases.last().is_some_and(|case| case.is_all_of(whole)) {
                return vec![whole.clone()];
            }
        }
        cases
    }

    /// Lists the cases in which each of some formulas has a truth value.
    pub(super) fn assume_all<'w>(&self, whole: &Polyhedron<'w>, parts: &[Formula], value: bool) -> Vec<Polyhedron<'w>> {
        // The parts that give a single case go first, since they rule out most cases of the others.
        let mut convex = whole.clone();
        let mut dividing = Vec::new();
        for part in parts {
            match &self.assume(&convex, part, value)[..] {
                [] => return Vec::new(),
                [only] => convex = only.clone(),
                _ => dividing.push(part),
            }
        }

        // A part that would give too many cases is ignored. The last parts go first, so that this rarely happens to
        // them: a clause ends with the guard of its own outcome, or with the violation of the rule to prove.
        let mut cases = vec![convex];
        for part in dividing.into_iter().rev() {
            let narrower: Vec<_> = cases.iter().flat_map(|case| self.assume(case, part, value)).collect();
            if narrower.len() <= MAX_CASES {
                cases = narrower;
            }
        }
        cases
    }

    /// Returns true if all variables from which a number is computed have a value.
    fn follows(&self, number: &Number) -> bool {
        match number {
            Number::Constant(_) => true,
            Number::Variable(index) => self.0.get(*index).is_some_and(Option::is_some),
            Number::Computed(_, parts) | Number::Choice(_, parts) => parts.iter().all(|part| self.follows(part)),
        }
    }

    /// Lists the cases of a number, each with a value that is linear there.
    pub(super) fn evaluate<'w>(&self, whole: &Polyhedron<'w>, number: &Number) -> Vec<Case<'w>> {
        let single_case = |value: Option<Affine>| match value {
            Some(value) => vec![(whole.clone(), value)],
            None => vec![any_value(whole)],
        };
        match number {
            Number::Constant(_) => single_case(Affine::of(number)),
            Number::Variable(index) => single_case(self.0.get(*index).cloned().flatten()),
            Number::Computed(operation, operands) => self.compute(whole, *operation, operands),
            Number::Choice(formula, numbers) => {
                let [then, otherwise] = &**numbers;
                let mut cases = Vec::new();
                for (value, chosen) in [(true, then), (false, otherwise)] {
                    for case in self.assume(whole, formula, value) {
                        cases.extend(self.evaluate(&case, chosen));
                    }
                }
                cases
            }
        }
    }

    /// Lists the cases of an operation, for each combination of the cases of its operands.
    fn compute<'w>(&self, whole: &Polyhedron<'w>, operation: Arithmetic, operands: &[Number; 2]) -> Vec<Case<'w>> {
        let mut cases = Vec::new();
        for (case, left) in self.evaluate(whole, &operands[0]) {
            for (case, right) in self.evaluate(&case, &operands[1]) {
                cases.extend(results(&case, operation, &left, &right).unwrap_or_else(|| vec![any_value(&case)]));
            }
            if cases.len() > MAX_CASES {
                return vec![any_value(whole)];
            }
        }
        cases
    }
}

/// Returns the values of `left - right` for which two numbers are in an order.
fn differences(order: Comparison) -> &'static [Interval] {
    match order {
        Comparison::Eq => &[(0, 0)],
        Comparison::Ne => &[(i64::MIN, -1), (1, i64::MAX)],
        Comparison::Lt => &[(i64::MIN, -1)],
        Comparison::Le => &[(i64::MIN, 0)],
        Comparison::Gt => &[(1, i64::MAX)],
        Comparison::Ge => &[(0, i64::MAX)],
    }
}
