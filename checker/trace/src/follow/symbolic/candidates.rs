//! Chooses the values that the solver tries for a variable.
//!
//! A variable that is only compared needs few values: each constant of the condition, and on both sides of it as many
//! neighbours as there are variables. The values are *complete* if every other value behaves like one of them.
//!
//! For example, `x > 10 && x < 11` on all integers has one variable and the constants 10 and 11, to which 0 is always
//! added. The values are -1, 1, 9, 12, 0, 10 and 11. Every other integer compares with the constants as one of these
//! does, so they are complete.

use super::term::{Operator, Term, Variable, VariableDomain, each_case};
use jiff::Timestamp;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::Arithmetic;
use std::collections::BTreeSet;

/// The greatest range of which every integer is tried.
const SMALL_RANGE: u64 = 32;

/// The greatest number of constants whose sums and differences are tried.
const MAX_COMBINED: usize = 12;

/// The greatest period of remainders that is tried in full.
const LONGEST_PERIOD: i128 = 1_000;

/// The number of neighbours that are tried before the constants.
const EARLY_NEIGHBOURS: usize = 8;

/// The way in which the values of a variable are chosen.
#[derive(Clone, Copy)]
pub(super) enum Candidates {
    /// The variable has so few values that all are tried.
    All,
    /// The constants, each with this many neighbours on both sides, stand for all values.
    AroundConstants { reach: i128 },
    /// Arithmetic remains. The constants, their sums and differences, and the neighbours of these are only guesses.
    Guesses { reach: i128 },
}

impl Candidates {
    /// Chooses for one of the `variable_count` variables of a condition.
    pub(super) fn choose(condition: &Term, variable: Variable, variable_count: usize) -> Self {
        if has_few_values(variable) {
            return Self::All;
        }

        // All variables may need distinct values between the same two constants.
        let one_for_each = variable_count as i128;
        match period_of(condition) {
            Some(1) => Self::AroundConstants { reach: one_for_each },
            // A remainder needs a whole period, which is known to suffice only for a single variable.
            Some(period) if variable_count == 1 => Self::AroundConstants { reach: period },
            _ => Self::Guesses { reach: one_for_each },
        }
    }

    pub(super) fn are_complete(self) -> bool {
        !matches!(self, Self::Guesses { .. })
    }

    /// The number of neighbours on each side of a constant.
    fn reach(self) -> i128 {
        match self {
            Self::All => 0,
            Self::AroundConstants { reach } | Self::Guesses { reach } => reach,
        }
    }
}

/// Returns true if a condition compares its variables, and does not compute with them.
pub(super) fn only_compares(condition: &Term) -> bool {
    period_of(condition) == Some(1)
}

/// Returns true if a variable has so few values that all are tried.
pub(super) fn has_few_values(variable: Variable) -> bool {
    match variable.domain {
        VariableDomain::Bool | VariableDomain::Enum(_) => true,
        VariableDomain::Int(low, high) => low.abs_diff(high) < SMALL_RANGE,
        VariableDomain::Instant | VariableDomain::Text(..) | VariableDomain::Opaque => false,
    }
}

/// The distance after which a condition repeats between two of its constants: 1 if it only compares variables, a
/// multiple of the divisors if it also compares their remainders with constants. `None` for other arithmetic.
///
/// For example, `x > 10 && x % 3 == 1` has the period 3: if none of 11, 12 and 13 satisfies it, no greater number does.
fn period_of(condition: &Term) -> Option<i128> {
    let mut period = Some(1);
    condition.visit(&mut |part| {
        let Term::Node(Operator::Compare(_), sides) = part else { return };
        period = period.and_then(|so_far| common_period(so_far, period_of_comparison(sides)?));
    });
    period
}

/// The period of one comparison, or `None` if no constant marks the values at which its result changes.
///
/// | comparison | period | reason |
/// |---|---|---|
/// | `x < 3`, `x < y` | 1 | Nothing is computed. |
/// | `cases(a: 1, !a: 0) + cases(b: 1, !b: 0) < 2` | 1 | The variables only choose among constants. |
/// | `(x + 1) % 3 == 1` | 3 | It compares a remainder with a constant. |
/// | `x + y < 3` | none | A variable is computed with. |
/// | `x < cases(a: 1, !a: 0) + cases(b: 1, !b: 0)` | none | The sum can be 2, which is none of the constants. |
///
/// `Term::compare` has moved a constant to the right, and has split a side that is itself `cases`.
fn period_of_comparison(sides: &[Term]) -> Option<i128> {
    let is_computed = sides.iter().any(|side| matches!(side, Term::Node(..)));
    if !is_computed || !sides.iter().any(has_variable_operand) {
        return Some(1);
    }

    let [Term::Node(Operator::Arithmetic(Arithmetic::Rem), operands), Term::Int(_)] = sides else { return None };
    let [dividend, Term::Int(divisor)] = &operands[..] else { return None };
    keeps_remainders(dividend, *divisor).then_some(*divisor)
}

/// A multiple of both periods, unless it is too long to be tried.
fn common_period(first: i128, second: i128) -> Option<i128> {
    let multiple = if first % second == 0 { first } else { first * second };
    (multiple <= LONGEST_PERIOD).then_some(multiple)
}

/// Returns true if the remainder of a number depends only on the remainders of its variables. That holds for negative
/// numbers too, because a remainder is never negative in a declaration: `-1 % 3` is 2.
fn keeps_remainders(number: &Term, divisor: i128) -> bool {
    match number {
        Term::Node(Operator::Arithmetic(operator), sides) => {
            let is_ring = matches!(operator, Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul);
            (is_ring || (*operator == Arithmetic::Rem && sides[1] == Term::Int(divisor)))
                && sides.iter().all(|side| keeps_remainders(side, divisor))
        }
        _ => matches!(number, Term::Int(_) | Term::Variable(_)),
    }
}

/// Returns true if a variable is an operand of a number, and does not only choose among cases.
fn has_variable_operand(number: &Term) -> bool {
    match number {
        Term::Variable(_) => true,
        Term::Node(Operator::Cases, cases) => each_case(cases).any(|[_, value]| has_variable_operand(value)),
        Term::Node(_, parts) => parts.iter().any(has_variable_operand),
        _ => false,
    }
}

/// The values of a variable, in the order in which they are tried.
pub(super) fn values_to_try(condition: &Term, variable: Variable, candidates: Candidates) -> Vec<Term> {
    let reach = candidates.reach();
    let mut numbers = BTreeSet::from([0]);
    let mut instants = BTreeSet::from([0]);
    let mut opaque = BTreeSet::from([Value::text("")]);
    condition.visit(&mut |part| match part {
        Term::Int(number) => _ = numbers.insert(*number),
        Term::Variable(Variable { domain: VariableDomain::Int(low, high), .. }) => {
            let declared = [*low, *high].into_iter().filter(|limit| ![i64::MIN, i64::MAX].contains(limit));
            numbers.extend(declared.map(i128::from));
        }
        Term::Constant(Value::Timestamp(instant)) => _ = instants.insert(instant.as_nanosecond()),
        Term::Constant(value @ (Value::Text(_) | Value::Json(_) | Value::List(_))) => _ = opaque.insert(value.clone()),
        _ => {}
    });

    match variable.domain {
        VariableDomain::Bool => vec![Term::Bool(false), Term::Bool(true)],
        VariableDomain::Enum(count) => (0..count).map(|index| Term::Constant(Value::Variant(index))).collect(),
        VariableDomain::Int(low, high) if has_few_values(variable) => {
            (low..=high).map(|number| Term::Int(number.into())).collect()
        }
        VariableDomain::Int(low, high) => {
            if !candidates.are_complete() && numbers.len() <= MAX_COMBINED {
                numbers = sums_and_differences(&numbers);
            }
            around(&numbers, reach)
                .filter(|number| (low.into()..=high.into()).contains(number))
                .map(Term::Int)
                .collect()
        }
        VariableDomain::Instant => {
            let instants = around(&instants, reach).filter_map(|nanos| Timestamp::from_nanosecond(nanos).ok());
            instants.map(|instant| Term::Constant(Value::Timestamp(instant))).collect()
        }
        VariableDomain::Text(..) | VariableDomain::Opaque => {
            // Only equality applies to these types, so one value stands for all that the condition does not name. One
            // is enough for `a != b` too: the value of `a` is a constant of the condition when `b` gets its values.
            let mut texts = (0..=opaque.len()).map(|number| Value::text(&number.to_string()));
            let fresh = texts.find(|fresh| !opaque.contains(fresh));
            fresh.into_iter().chain(opaque).map(Term::Constant).collect()
        }
    }
}

fn sums_and_differences(numbers: &BTreeSet<i128>) -> BTreeSet<i128> {
    let pairs = numbers.iter().flat_map(|left| numbers.iter().map(move |right| (*left, *right)));
    pairs.flat_map(|(left, right)| [left.saturating_add(right), left.saturating_sub(right)]).collect()
}

/// The constants and all integers within `reach` of them, in the order in which they are tried.
fn around(constants: &BTreeSet<i128>, reach: i128) -> impl Iterator<Item = i128> {
    let in_reach =
        constants.iter().flat_map(|constant| constant.saturating_sub(reach)..=constant.saturating_add(reach));
    let neighbours: BTreeSet<i128> = in_reach.filter(|number| !constants.contains(number)).collect();
    // The key of a new row has to differ from all keys in use, which are constants. With many rows, trying those first
    // would exhaust the budget.
    let mut neighbours = neighbours.into_iter();
    let early: Vec<i128> = neighbours.by_ref().take(EARLY_NEIGHBOURS).collect();
    early.into_iter().chain(constants.iter().copied()).chain(neighbours)
}
