//! Chooses the values that the solver tries for a variable.
//!
//! A variable that is only compared needs few values: each constant of the condition, and on both sides of it as many
//! neighbours as there are variables. The values are *complete* if every other value behaves like one of them.
//!
//! For example, `x > 10 && x < 11` on all integers has one variable and the constants 10 and 11, to which 0 is always
//! added. The values are -1, 1, 9, 12, 0, 10 and 11. Every other integer compares with the constants as one of these
//! does, so they are complete.

use super::period::period_of;
use super::term::{Term, Variable, VariableDomain};
use jiff::Timestamp;
use selvedge_spec::interpret::Value;
use std::collections::BTreeSet;

/// The greatest range of which every integer is tried.
const SMALL_RANGE: u128 = 32;

/// The greatest number of constants whose sums and differences are tried.
const MAX_COMBINED: usize = 12;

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

/// Returns true if a variable has so few values that all are tried.
pub(super) fn has_few_values(variable: Variable) -> bool {
    match variable.domain {
        VariableDomain::Bool | VariableDomain::Enum(_) => true,
        VariableDomain::Int(low, high) => low.abs_diff(high) < SMALL_RANGE,
        VariableDomain::Instant | VariableDomain::Text(..) | VariableDomain::Opaque => false,
    }
}

/// The values that a condition names, by type. Each set also has a default, so that none is empty.
struct Constants {
    /// They include the declared limits of its variables.
    numbers: BTreeSet<i128>,
    /// Nanoseconds since 1970.
    instants: BTreeSet<i128>,
    /// Texts, lists and JSON, to which only equality applies.
    opaque: BTreeSet<Value>,
}

impl Constants {
    fn of(condition: &Term) -> Self {
        let mut numbers = BTreeSet::from([0]);
        let mut instants = BTreeSet::from([0]);
        let mut opaque = BTreeSet::from([Value::text("")]);
        condition.visit(&mut |part| match part {
            Term::Int(number) => _ = numbers.insert(*number),
            Term::Variable(Variable { domain: VariableDomain::Int(low, high), .. }) => {
                let declared =
                    [*low, *high].into_iter().filter(|limit| ![i64::MIN, i64::MAX].map(i128::from).contains(limit));
                numbers.extend(declared);
            }
            Term::Constant(Value::Timestamp(instant)) => _ = instants.insert(instant.as_nanosecond()),
            Term::Constant(value @ (Value::Text(_) | Value::Json(_) | Value::List(_))) => {
                opaque.insert(value.clone());
            }
            _ => {}
        });
        Self { numbers, instants, opaque }
    }
}

/// The values of a variable, in the order in which they are tried.
pub(super) fn values_to_try(condition: &Term, variable: Variable, candidates: Candidates) -> Vec<Term> {
    let reach = candidates.reach();
    let Constants { mut numbers, instants, opaque } = Constants::of(condition);

    match variable.domain {
        VariableDomain::Bool => vec![Term::Bool(false), Term::Bool(true)],
        VariableDomain::Enum(count) => (0..count).map(|index| Term::Constant(Value::Variant(index))).collect(),
        VariableDomain::Int(low, high) if has_few_values(variable) => (low..=high).map(Term::Int).collect(),
        VariableDomain::Int(low, high) => {
            if !candidates.are_complete() && numbers.len() <= MAX_COMBINED {
                numbers = sums_and_differences(&numbers);
            }
            around(&numbers, reach).filter(|number| (low..=high).contains(number)).map(Term::Int).collect()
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
