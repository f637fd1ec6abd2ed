//! Finds the linear equations and the congruences that some numbers satisfy in all observed worlds.
//!
//! Each observation is a vector of these numbers, and the equations are the null space of the vectors. So no template
//! limits their factors or the number of their terms. For example, the observations `(1, 2)`, `(2, 4)` and `(5, 10)` of
//! `a.pairs` and `a.shoes` suggest `a.shoes == 2 * a.pairs`. A number can also be a count or a sum over other rows,
//! which most counters need.
//!
//! Each number is a *column*, and a *table* is a list of columns among which equations are sought.
//!
//! | module | job |
//! |---|---|
//! | `tables` | chooses the columns |
//! | `null_space` | finds the factors of the equations |
//! | `writing` | turns the factors into a condition |

mod null_space;
mod tables;
mod writing;

use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{RowValue, compare, int, is_aggregate};
use null_space::{Observation, last_column, null_space};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr};
use selvedge_spec::linear::greatest_common_divisor;
use std::collections::BTreeSet;
use tables::{Column, MAX_COLUMNS, by_state, own_columns, wider_tables};
use writing::equation;

/// Guesses equations between the numbers of a row, those of a row that it names, and the aggregates over the rows that
/// name it.
///
/// `own` has the values that a condition can read in that row, and `all` has them for each entity. `states` has the
/// observations for each state. Only the numbers that `is_wanted` accepts are used.
pub fn guess_for_rows(
    own: &Vocabulary<'_>,
    all: &[Vocabulary<'_>],
    states: &[Vec<Scope<'_>>],
    is_wanted: &dyn Fn(&Expr) -> bool,
    guesses: &mut Guesses,
) {
    let system = own.row.system;
    let only_wanted = |mut columns: Vec<Column>| {
        columns.retain(|column| is_wanted(&column.term(system).expr));
        columns
    };

    let own_table = only_wanted(own_columns(own));
    guesses.add(equations(own, &own_table, states));
    for table in wider_tables(own, all).into_iter().map(only_wanted) {
        // Each of these tables includes the own columns, and may have no others that are wanted.
        if table.len() > own_table.len() {
            guesses.add(equations(own, &table, states));
        }
    }

    for term in own.numbers().filter(|term| is_wanted(&term.expr)) {
        let in_each_state: Vec<_> = states.iter().map(|scopes| values_of(&term.expr, scopes)).collect();
        let in_any_state = in_each_state.iter().flatten().copied().collect();
        guesses.add(congruence(&term.expr, &in_any_state));
        guesses.add(in_each_state.iter().filter_map(|values| congruence(&term.expr, values)));
    }
}

/// Guesses equations between the counts and sums over whole entities.
pub fn guess_for_worlds(all: &[Vocabulary<'_>], worlds: &[Vec<Scope<'_>>], guesses: &mut Guesses) {
    // A log is the hidden entity whose rows are the emitted messages. It may lack any of them, so nothing follows from
    // their number.
    let declared = all.iter().filter(|entity| !entity.is_log());
    let aggregates: Vec<_> = declared.flat_map(Vocabulary::aggregates_over_all_rows).collect();

    // These equations read no row, so any vocabulary can write them.
    if let Some(vocabulary) = all.first() {
        guesses.add(equations(vocabulary, &by_state(&aggregates), worlds));
    }
}

/// Guesses the equations and the congruences of the numbers of a row that hold in all of some observations.
pub fn of_own_numbers(own: &Vocabulary<'_>, observed: Vec<Scope<'_>>) -> Vec<Expr> {
    let columns = own_columns(own);
    let congruences = own.numbers().filter_map(|term| congruence(&term.expr, &values_of(&term.expr, &observed)));
    let congruences = congruences.collect();
    [equations(own, &columns, &[observed]), congruences].concat()
}

/// Guesses equations between some numbers of the type `Int`.
pub(super) fn equations_of(own: &Vocabulary<'_>, numbers: Vec<Expr>, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let columns: Vec<_> = numbers.into_iter().map(RowValue::count).map(Column::RowValue).collect();
    equations(own, &columns, states)
}

/// Returns the equations of all observations, and then the further ones of each group of them.
fn equations(vocabulary: &Vocabulary<'_>, columns: &[Column], groups: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let columns = &columns[..columns.len().min(MAX_COLUMNS)];
    let numbers: Vec<_> = columns.iter().map(|column| column.term(vocabulary.row.system).expr).collect();
    let groups: Vec<Vec<_>> =
        groups.iter().map(|group| group.iter().map(|scope| observe(&numbers, scope)).collect()).collect();

    let mut found = null_space(groups.concat());
    // Each equation expresses its last column by earlier ones. A group adds only equations for other columns.
    let solved: Vec<_> = found.iter().map(|factors| last_column(factors)).collect();
    if groups.len() > 1 {
        for group in &groups {
            let of_group = null_space(group.clone());
            found.extend(of_group.into_iter().filter(|factors| !solved.contains(&last_column(factors))));
        }
    }
    found.iter().filter_map(|factors| equation(vocabulary, columns, factors)).collect()
}

/// Evaluates the numbers, and puts a 1 before them. The factor of that 1 is the constant term of an equation.
fn observe(numbers: &[Expr], scope: &Scope<'_>) -> Observation {
    let values = numbers.iter().map(|number| scope.number(number).ok().map(i128::from));
    std::iter::once(Some(1)).chain(values).collect()
}

fn values_of(number: &Expr, observed: &[Scope<'_>]) -> BTreeSet<i64> {
    observed.iter().filter_map(|scope| scope.number(number).ok()).collect()
}

/// Guesses that a number keeps the remainder that its values share: 0, 256 and 768 suggest `a.offset % 256 == 0`.
pub(crate) fn congruence(number: &Expr, values: &BTreeSet<i64>) -> Option<Expr> {
    let first = *values.first()?;
    let distances = values.iter().map(|value| i128::from(*value) - i128::from(first));
    let modulus = i64::try_from(distances.fold(0, greatest_common_divisor)).ok()?;
    // Any two values share a remainder modulo their distance, so that suggests nothing.
    if values.len() < 3 || !(2..=MAX_FACTOR).contains(&modulus) {
        return None;
    }

    let remainder = compute(Arithmetic::Rem, number.clone(), int(modulus));
    Some(compare(Comparison::Eq, &remainder, &int(first.rem_euclid(modulus))))
}

/// Returns the `<=` and the `>=` of an equation with arithmetic, a count or a sum. If one of its counters stops at a
/// maximum, only one half is an invariant, and no run is long enough to show that.
pub fn halves(equation: &Expr) -> Vec<Expr> {
    let Expr::Compare(Comparison::Eq, left, right) = equation else { return Vec::new() };
    let computes = equation.contains(|part| is_aggregate(part) || matches!(part, Expr::Arithmetic(..)));
    let is_congruence = matches!(**left, Expr::Arithmetic(Arithmetic::Rem, ..));
    if computes && !is_congruence {
        [Comparison::Le, Comparison::Ge].map(|order| compare(order, left, right)).into()
    } else {
        Vec::new()
    }
}
