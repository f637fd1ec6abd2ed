//! Restates clauses so that a congruence becomes linear.
//!
//! A column grows by 4 while it is below 76. It never exceeds 76, but only because it is a multiple of 4. If `4 * q + r` takes its
//! place, that reason is the equation `r == 0`.
//!
//! The variables of a Horn clause are indices: first the `width` variables of the row, then the inputs. Its *head* is
//! the row after the step. `r` keeps the index of the replaced variable, and `q` is inserted before the inputs. A
//! *stride* is a constant that a step adds to a variable, here 4.

use super::{Formula, HornClause, Meaning, Number, RowPart, RowTuple, Variable};
use crate::guesses::equations::greatest_common_divisor;
use crate::guesses::terms::int;
use selvedge_spec::internal::compute;
use selvedge_spec::ir::Arithmetic;
use std::collections::{BTreeMap, BTreeSet};

/// The greatest divisor. A larger one only keeps a number within its type.
const MAX_DIVISOR: i64 = 1 << 20;

impl RowTuple<'_> {
    /// Restates some clauses once for each of their divisors and strides.
    pub fn with_remainders(&self, clauses: &[HornClause]) -> Vec<(Self, Vec<HornClause>)> {
        let mut restated = Vec::new();
        for (divisor, dividends) in dividends(clauses) {
            let mut dividends = self.with_peers(dividends, clauses);
            dividends.retain(|variable| self.is_number(*variable));
            if let Ok(divisor @ 2..=MAX_DIVISOR) = i64::try_from(divisor)
                && !dividends.is_empty()
            {
                let division = Division { divisor, dividends, width: self.variables.len() };
                restated.push((division.of_tuple(self), clauses.iter().map(|it| division.of_clause(it)).collect()));
            }
        }
        restated
    }

    /// Adds the variables that are compared with some, or copied from or to them.
    fn with_peers(&self, mut variables: BTreeSet<usize>, clauses: &[HornClause]) -> BTreeSet<usize> {
        let mut pairs = Vec::new();
        for clause in clauses {
            pairs.extend(clause.body.comparisons().into_iter().cloned());
            pairs.extend(clause.assignments().map(|(variable, value)| [Number::Variable(variable), value.clone()]));
        }
        for pair in pairs {
            if let [Number::Variable(one), Number::Variable(other)] = pair
                && self.is_number(one)
                && self.is_number(other)
                && (variables.contains(&one) || variables.contains(&other))
            {
                variables.extend([one, other]);
            }
        }
        variables
    }
}

/// Lists the variables that are divided by each constant, or change only by its multiples.
fn dividends(clauses: &[HornClause]) -> BTreeMap<i128, BTreeSet<usize>> {
    let mut dividends: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    let mut strides = BTreeMap::new();
    for clause in clauses {
        let mut parts: Vec<_> = clause.body.comparisons().into_iter().flatten().flat_map(Number::parts).collect();
        for (variable, value) in clause.assignments() {
            // A counter that wraps around is its own remainder.
            let wraps = value.modulus().is_some() && value.variables().contains(&variable);
            parts.extend(value.parts().into_iter().skip(wraps.into()));
            for stride in value.parts().into_iter().filter_map(|part| stride_of(variable, part)) {
                let common = strides.entry(variable).or_default();
                *common = greatest_common_divisor(*common, stride.abs());
            }
        }
        for part in parts {
            if let Number::Computed(Arithmetic::Div | Arithmetic::Rem, operands) = part
                && let [dividend, Number::Constant(divisor)] = &**operands
            {
                dividends
                    .entry(*divisor)
                    .or_default()
                    .extend(dividend.variables().into_iter().map(|it| clause.stored_as(it)));
            }
        }
    }
    for (variable, stride) in strides {
        dividends.entry(stride).or_default().insert(variable);
    }
    dividends
}

/// Returns a divisor of what a number adds to a variable, or subtracts from it.
fn stride_of(variable: usize, number: &Number) -> Option<i128> {
    let Number::Computed(Arithmetic::Add | Arithmetic::Sub, operands) = number else { return None };
    let stride = match &operands[1] {
        Number::Computed(Arithmetic::Mul, factors) => factors.iter().find_map(Number::as_constant),
        amount => amount.as_constant(),
    };
    if operands[0] == Number::Variable(variable) { stride } else { None }
}

/// The replacement of some variables by their remainders. Their quotients follow the other variables of the row.
struct Division {
    divisor: i64,
    dividends: BTreeSet<usize>,
    /// The number of variables of a row before.
    width: usize,
}

impl Division {
    fn remainders(&self) -> (i128, i128) {
        (0, (self.divisor - 1).into())
    }

    fn of_tuple<'s>(&self, tuple: &RowTuple<'s>) -> RowTuple<'s> {
        let mut divided = tuple.clone();
        for dividend in self.dividends.iter().copied() {
            let Variable { range, meaning: Meaning::Number(number), .. } = &tuple.variables[dividend] else { continue };
            let [quotient, remainder] = [Arithmetic::Div, Arithmetic::Rem]
                .map(|operation| compute(operation, number.clone(), int(self.divisor)));
            let quotients = [range.0, range.1].map(|end| end.div_euclid(self.divisor.into())).into();
            divided.variables[dividend] = Variable::number(RowPart::Derived, self.remainders(), remainder);
            divided.variables.push(Variable::number(RowPart::Derived, quotients, quotient));
        }
        divided
    }

    fn of_clause(&self, clause: &HornClause) -> HornClause {
        let first_input = self.width + self.dividends.len();
        let mut variable_count = clause.variable_count + self.dividends.len();
        let mut values: Vec<_> = (0..self.width).chain(first_input..variable_count).map(Number::Variable).collect();

        let mut known = Vec::new();
        for (dividend, quotient) in self.dividends.iter().zip(self.width..) {
            known.push(self.divide(&mut values[*dividend], quotient));
        }
        let stored = clause.assignments().filter(|(variable, _)| self.dividends.contains(variable));
        let stored: BTreeSet<_> = stored.flat_map(|(_, value)| value.variables()).collect();
        let mut body = Vec::new();
        for input in stored.range(self.width..) {
            body.push(self.divide(&mut values[*input], variable_count));
            variable_count += 1;
        }

        known.extend(clause.known.iter().map(|formula| formula.substituted(&values)));
        body.push(clause.body.substituted(&values));
        let head = clause.head.as_ref().map(|head| self.of_head(head, &values));
        HornClause { has_row: clause.has_row, variable_count, known, body: Formula::All(body), head }
    }

    /// Replaces the variable `r` in `value` by `divisor * quotient + r`. Returns the formula for the range of `r`.
    fn divide(&self, value: &mut Number, quotient: usize) -> Formula {
        let remainder = value.clone();
        let multiple = self.with_divisor(Arithmetic::Mul, Number::Variable(quotient));
        *value = Number::Computed(Arithmetic::Add, [multiple, remainder.clone()].into());
        remainder.between(self.remainders())
    }

    fn of_head(&self, head: &[Number], values: &[Number]) -> Vec<Number> {
        let mut after: Vec<_> = head.iter().map(|number| number.substituted(values)).collect();
        for dividend in self.dividends.iter().copied() {
            let [quotient, remainder] = if head[dividend] == Number::Variable(dividend) {
                [after.len(), dividend].map(Number::Variable)
            } else {
                [Arithmetic::Div, Arithmetic::Rem]
                    .map(|operation| self.with_divisor(operation, after[dividend].clone()))
            };
            after[dividend] = remainder;
            after.push(quotient);
        }
        after
    }

    fn with_divisor(&self, operation: Arithmetic, number: Number) -> Number {
        Number::Computed(operation, [number, Number::Constant(self.divisor.into())].into())
    }
}
