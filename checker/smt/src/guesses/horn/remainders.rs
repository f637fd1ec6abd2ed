//! Restates clauses so that a congruence becomes linear.
//!
//! A column grows by 4 while it is below 76. It never exceeds 76, but only because it is a multiple of 4. If
//! `4 * q + r` takes its place, that reason is the equation `r == 0`.
//!
//! A remainder keeps the place of the variable that it replaces, and the quotients of the row are inserted before the
//! inputs. An input that goes into the new value of a divided variable is divided too. For the step
//! `column = input.start`, the variables change so:
//!
//! ```text
//! before: state, column | input.start
//! after:  state, r, q   | input.r, input.q
//! ```
//!
//! The step then assigns `r = (4 * input.q + input.r) % 4` and `q = (4 * input.q + input.r) / 4`.

use super::dividends::dividends_by_divisor;
use super::{Formula, HornClause, Meaning, Number, RowPart, RowTuple, Variable};
use crate::guesses::terms::int;
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::ir::build::compute;
use std::collections::{BTreeMap, BTreeSet};

/// The greatest divisor. A larger one only keeps a number within its type.
const MAX_DIVISOR: i64 = 1 << 20;

impl RowTuple<'_> {
    /// Returns a tuple and its clauses for each divisor that some clauses suggest.
    pub fn with_remainders(&self, clauses: &[HornClause]) -> Vec<(Self, Vec<HornClause>)> {
        let mut restated = Vec::new();
        for (divisor, dividends) in dividends_by_divisor(self, clauses) {
            if let Ok(divisor @ 2..=MAX_DIVISOR) = i64::try_from(divisor)
                && !dividends.is_empty()
            {
                let width = self.variables.len();
                let division = Division { divisor, width, of_row: numbered_quotients(dividends, width) };
                restated.push((division.of_tuple(self), clauses.iter().map(|it| division.of_clause(it)).collect()));
            }
        }
        restated
    }
}

/// The variable for the quotient of each divided variable.
type Quotients = BTreeMap<usize, usize>;

/// Gives the quotients of some variables consecutive numbers, from `first` on.
fn numbered_quotients(dividends: BTreeSet<usize>, first: usize) -> Quotients {
    dividends.into_iter().zip(first..).collect()
}

/// The replacement of some variables of a row by their remainders and quotients.
struct Division {
    divisor: i64,
    /// The number of variables of the row without the quotients.
    width: usize,
    of_row: Quotients,
}

impl Division {
    /// Returns the tuple with the remainders in place of the divided variables, and the quotients at its end.
    fn of_tuple<'s>(&self, tuple: &RowTuple<'s>) -> RowTuple<'s> {
        let mut divided = tuple.clone();
        for dividend in self.of_row.keys().copied() {
            let Variable { range, meaning: Meaning::Number(number), .. } = &tuple.variables[dividend] else { continue };
            let [quotient, remainder] = [Arithmetic::Div, Arithmetic::Rem]
                .map(|operation| compute(operation, number.clone(), int(self.divisor)));
            let (low, high) = *range;
            let range_of_quotient = (low.div_euclid(self.divisor.into()), high.div_euclid(self.divisor.into()));
            divided.variables[dividend] = Variable::number(RowPart::Derived, self.range_of_remainder(), remainder);
            divided.variables.push(Variable::number(RowPart::Derived, range_of_quotient, quotient));
        }
        divided
    }

    /// Restates a clause for the divided tuple.
    fn of_clause(&self, original: &HornClause) -> HornClause {
        let clause = original.with_gap_after_row(self.width, self.of_row.len());
        let of_inputs = numbered_quotients(self.inputs_to_divide(&clause), clause.variable_count);
        let values = self.undivided_values(clause.variable_count, &of_inputs);

        // The known facts are about the row alone, so the ranges of the inputs belong to the body.
        let mut known = self.ranges_of_remainders(&self.of_row);
        known.extend(clause.known.iter().map(|formula| formula.substituted(&values)));
        let mut body = self.ranges_of_remainders(&of_inputs);
        body.push(clause.body.substituted(&values));

        HornClause {
            has_row: clause.has_row,
            variable_count: clause.variable_count + of_inputs.len(),
            known,
            body: Formula::All(body),
            head: clause.head.as_ref().map(|head| self.row_after(head, &values)),
        }
    }

    /// Returns the number that takes the place of each variable: `divisor * q + r` if it is divided, and else itself.
    fn undivided_values(&self, variable_count: usize, of_inputs: &Quotients) -> Vec<Number> {
        let mut values: Vec<_> = (0..variable_count).map(Number::Variable).collect();
        for (&remainder, &quotient) in self.of_row.iter().chain(of_inputs) {
            let multiple = self.with_divisor(Arithmetic::Mul, Number::Variable(quotient));
            values[remainder] = Number::Computed(Arithmetic::Add, [multiple, Number::Variable(remainder)].into());
        }
        values
    }

    /// Returns the inputs from which a clause computes the new value of a divided variable.
    fn inputs_to_divide(&self, clause: &HornClause) -> BTreeSet<usize> {
        let assignments = clause.assignments().filter(|(variable, _)| self.of_row.contains_key(variable));
        let sources = assignments.flat_map(|(_, value)| value.variables());
        sources.filter(|variable| *variable >= self.width).collect()
    }

    /// Returns the divided row after a step. `head` is the undivided one, and `values` replaces the variables in it.
    fn row_after(&self, head: &[Number], values: &[Number]) -> Vec<Number> {
        let mut after: Vec<_> = head.iter().map(|number| number.substituted(values)).collect();
        let mut quotients = Vec::new();
        for (&dividend, &quotient) in &self.of_row {
            let is_unchanged = head[dividend] == Number::Variable(dividend);
            if is_unchanged {
                after[dividend] = Number::Variable(dividend);
                quotients.push(Number::Variable(quotient));
            } else {
                let new_value = after[dividend].clone();
                after[dividend] = self.with_divisor(Arithmetic::Rem, new_value.clone());
                quotients.push(self.with_divisor(Arithmetic::Div, new_value));
            }
        }
        after.extend(quotients);
        after
    }

    /// States `0 <= r < divisor` for the remainder of each divided variable.
    fn ranges_of_remainders(&self, divided: &Quotients) -> Vec<Formula> {
        divided.keys().map(|remainder| Number::Variable(*remainder).between(self.range_of_remainder())).collect()
    }

    fn range_of_remainder(&self) -> (i128, i128) {
        (0, (self.divisor - 1).into())
    }

    /// Returns `number * divisor`, `number / divisor` or `number % divisor`.
    fn with_divisor(&self, operation: Arithmetic, number: Number) -> Number {
        Number::Computed(operation, [number, Number::Constant(self.divisor.into())].into())
    }
}
