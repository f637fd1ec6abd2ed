//! Finds the variables whose remainder by some constant may matter for an invariant.
//!
//! There are two hints. A Horn clause may divide a variable by the constant, as in `column % 4 == 0`. Or the constant
//! may be the *stride* of the variable: the greatest common divisor of the constants that steps add to it or subtract
//! from it. `column += 8` and `column -= 12` give `column` the stride 4.

use super::{HornClause, Number, RowTuple};
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::linear::greatest_common_divisor;
use std::collections::{BTreeMap, BTreeSet};

/// Returns for each divisor the variables that are worth dividing by it, as indices into `tuple`. A set may be empty.
pub(super) fn dividends_by_divisor(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> BTreeMap<i128, BTreeSet<usize>> {
    let mut dividends: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for clause in clauses {
        for (dividend, divisor) in divisions(clause) {
            // An input that the step stores in a field counts as that field.
            let variables = dividend.variables().into_iter().map(|variable| clause.stored_as(variable));
            dividends.entry(divisor).or_default().extend(variables);
        }
    }
    for (variable, stride) in strides(clauses) {
        dividends.entry(stride).or_default().insert(variable);
    }

    for variables in dividends.values_mut() {
        add_peers(variables, tuple, clauses);
        // This drops the inputs that are not stored, and variables such as the state.
        variables.retain(|variable| tuple.is_number(*variable));
    }
    dividends
}

/// Lists the dividend and the divisor of each quotient or remainder by a constant in a clause.
fn divisions(clause: &HornClause) -> Vec<(&Number, i128)> {
    let mut parts: Vec<_> = clause.body.comparisons().into_iter().flatten().flat_map(Number::parts).collect();
    for (variable, value) in clause.assignments() {
        let mut parts_of_value = value.parts();
        // A counter that wraps around, as in `next = (next + 1) % 8`, is its own remainder. So that division is no
        // hint.
        if value.modulus().is_some() && value.variables().contains(&variable) {
            parts_of_value.retain(|part| *part != value);
        }
        parts.extend(parts_of_value);
    }

    let mut divisions = Vec::new();
    for part in parts {
        if let Number::Computed(Arithmetic::Div | Arithmetic::Rem, operands) = part
            && let [dividend, Number::Constant(divisor)] = &**operands
        {
            divisions.push((dividend, *divisor));
        }
    }
    divisions
}

/// Returns the stride of each variable that has one.
fn strides(clauses: &[HornClause]) -> BTreeMap<usize, i128> {
    let mut strides = BTreeMap::new();
    for (variable, value) in clauses.iter().flat_map(HornClause::assignments) {
        for stride in value.parts().into_iter().filter_map(|part| stride_of(variable, part)) {
            let common = strides.entry(variable).or_default();
            *common = greatest_common_divisor(*common, stride);
        }
    }
    strides
}

/// Returns a divisor of what an expression adds to a variable, or subtracts from it. It is 4 for `column + 4`, and for
/// `column - 4 * count`.
fn stride_of(variable: usize, expression: &Number) -> Option<i128> {
    let Number::Computed(Arithmetic::Add | Arithmetic::Sub, operands) = expression else { return None };
    let stride = match &operands[1] {
        Number::Computed(Arithmetic::Mul, factors) => factors.iter().find_map(Number::as_constant),
        amount => amount.as_constant(),
    };
    if operands[0] == Number::Variable(variable) { stride } else { None }
}

/// Adds the numeric variables of the row that are compared with one of `variables`, or copied from or to one.
fn add_peers(variables: &mut BTreeSet<usize>, tuple: &RowTuple<'_>, clauses: &[HornClause]) {
    let mut pairs = Vec::new();
    for clause in clauses {
        pairs.extend(clause.body.comparisons().into_iter().cloned());
        pairs.extend(clause.assignments().map(|(variable, value)| [Number::Variable(variable), value.clone()]));
    }
    for pair in pairs {
        if let [Number::Variable(one), Number::Variable(other)] = pair
            && tuple.is_number(one)
            && tuple.is_number(other)
            && (variables.contains(&one) || variables.contains(&other))
        {
            variables.extend([one, other]);
        }
    }
}
