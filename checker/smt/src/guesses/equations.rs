//! Finds the linear equations and the congruences that some numbers satisfy in all observed worlds.
//!
//! Each observation is a vector of these numbers, and the equations are the null space of the vectors. So no template
//! limits their factors or the number of their terms.
//!
//! The polyhedral analysis sees one row, so it cannot express a sum over rows, which most counters need.
//!
//! Each number is a *column*, and a *table* is a list of columns among which equations are sought. A row *names*
//! another if it has the key of that row, as a booking does with `Room[a.room]`. A *guess* is a condition that may be
//! an invariant. The engine proves each guess before relying on it, so a wrong or missing guess can only lose a proof.

use super::aggregates::Aggregate;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary, times};
use super::terms::{RowValue, add_new, compare, flags_of, int, is_aggregate, lookup, terms_of};
use selvedge_spec::internal::{compute, sort_by_key};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Root, System};
use std::collections::BTreeSet;

/// The maximum number of numbers among which one search looks for equations.
const MAX_COLUMNS: usize = 48;

/// The number of tables of one entity at which no further aggregates are split by a flag.
const MAX_TABLES: usize = 48;

/// The maximum number of terms of an equation. Longer ones are mostly accidents of too few observations.
const MAX_TERMS: usize = 8;

/// A number that can occur in an equation.
#[derive(Clone)]
enum Column {
    RowValue(RowValue),
    Aggregate(Aggregate),
}

/// Guesses equations between the numbers of a row, those of a row that it names, and the aggregates over the rows that
/// name it. `states` has the observations for each state.
pub fn guess_for_rows(
    own: &Vocabulary<'_>,
    all: &[Vocabulary<'_>],
    states: &[Vec<Scope<'_>>],
    is_wanted: &dyn Fn(&Expr) -> bool,
    guesses: &mut Guesses,
) {
    let system = own.row.system;
    let mut tables = tables_for_rows(own, all);
    tables.iter_mut().for_each(|columns| columns.retain(|column| is_wanted(&column.term(system).expr)));
    for (index, columns) in tables.iter().enumerate() {
        // The first table has the row's own numbers. Each other table includes these, and is searched only if it has
        // more.
        if index == 0 || columns.len() > tables[0].len() {
            guesses.add(equations(own, columns, states));
        }
    }

    for term in own.numbers().filter(|term| is_wanted(&term.expr)) {
        let groups: Vec<_> = states.iter().map(|scopes| values_of(&term.expr, scopes)).collect();
        let in_any_state = groups.iter().flatten().copied().collect();
        guesses.add([&in_any_state].into_iter().chain(&groups).filter_map(|values| congruence(&term.expr, values)));
    }
}

/// Guesses the equations and the congruences of the numbers of a row that hold in all of some observations.
pub fn of_own_numbers(own: &Vocabulary<'_>, observed: Vec<Scope<'_>>) -> Vec<Expr> {
    let columns: Vec<_> = own.numbers().chain(&own.list_sums).cloned().map(Column::RowValue).collect();
    let congruences = own.numbers().filter_map(|term| congruence(&term.expr, &values_of(&term.expr, &observed)));
    let congruences = congruences.collect();
    [equations(own, &columns, &[observed]), congruences].concat()
}

fn values_of(number: &Expr, observed: &[Scope<'_>]) -> BTreeSet<i64> {
    observed.iter().filter_map(|scope| scope.number(number).ok()).collect()
}

/// Lists the tables for a row. The first has its own numbers. Each other adds aggregates, or the numbers of a row that it names.
fn tables_for_rows(own: &Vocabulary<'_>, all: &[Vocabulary<'_>]) -> Vec<Vec<Column>> {
    let system = own.row.system;
    let own_columns: Vec<_> = own.numbers().chain(&own.list_sums).cloned().map(Column::RowValue).collect();
    let referrers = own.referrers(all);

    // An equation expresses a column by earlier ones, so their order decides which of the equivalent forms it takes.
    let mut tables = vec![own_columns.clone()];
    tables.push([by_state(&referrers), own_columns.clone()].concat());
    tables.push([own_columns.clone(), declared_aggregates(own)].concat());
    for link in &own.links {
        let linked = terms_of(system, link.entity, &lookup(link.entity, &link.key), false);
        let is_alike = |term: &RowValue| term.is_number() && own.numbers().any(|number| number.ty == term.ty);
        let columns: Vec<_> = linked.into_iter().filter(is_alike).map(Column::RowValue).collect();
        if columns.len() > 1 {
            tables.push([columns, own_columns.clone()].concat());
        }
    }
    // Each chunk has the count and the sums over the same rows.
    for counted in referrers.chunk_by(|one, other| (one.entity, &one.conditions) == (other.entity, &other.conditions)) {
        for flag in flags_of(system, counted[0].entity, &Root::Bound(1)) {
            if tables.len() < MAX_TABLES {
                tables.push([by_state(&by_flag(counted, &flag)), own_columns.clone()].concat());
            }
        }
    }

    tables
}

/// Lists the counts and sums that the declaration's own conditions on the row compare.
fn declared_aggregates(own: &Vocabulary<'_>) -> Vec<Column> {
    let mut aggregates = Vec::new();
    for condition in &own.restated.conditions {
        outermost_aggregates(condition, &mut aggregates);
    }
    let typed = |number: Expr| {
        let Expr::Sum(path, rows) = &number else { return Some(RowValue::count(number)) };
        // A sum has the type of its summand.
        let summands = terms_of(own.row.system, rows.entity, &Root::Bound(1), false);
        let summand = summands.into_iter().find(|term| term.path() == Some(path))?;
        Some(RowValue { expr: number, ..summand })
    };
    aggregates.into_iter().filter_map(typed).map(Column::RowValue).collect()
}

/// Splits each aggregate by the values of one Boolean, enum or optional field. `flag` has a condition for each value.
fn by_flag(aggregates: &[Aggregate], flag: &[Expr]) -> Vec<Aggregate> {
    let mut parts = Vec::new();
    for condition in flag {
        for aggregate in aggregates {
            let mut part = aggregate.clone();
            part.conditions.push(condition.clone());
            parts.push(part);
        }
    }
    parts
}

/// Guesses equations between some numbers of the type `Int`.
pub(super) fn equations_of(own: &Vocabulary<'_>, numbers: Vec<Expr>, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let columns: Vec<_> = numbers.into_iter().map(RowValue::count).map(Column::RowValue).collect();
    equations(own, &columns, states)
}

/// Guesses that a number keeps the remainder that its values share: 0, 256 and 768 suggest `a.offset % 256 == 0`.
pub(crate) fn congruence(number: &Expr, values: &BTreeSet<i64>) -> Option<Expr> {
    let first = *values.first()?;
    let distances = values.iter().map(|value| i128::from(*value) - i128::from(first));
    let modulus = i64::try_from(distances.fold(0, greatest_common_divisor)).ok()?;
    // Any two values share a remainder.
    if values.len() < 3 || !(2..=MAX_FACTOR).contains(&modulus) {
        return None;
    }

    let remainder = compute(Arithmetic::Rem, number.clone(), int(modulus));
    Some(compare(Comparison::Eq, &remainder, &int(first.rem_euclid(modulus))))
}

/// Returns the `<=` and the `>=` of an equation that computes. If one of its counters saturates, only one half is an invariant, and
/// no run is long enough to show that.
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

/// Neither number may be negative.
pub(super) fn greatest_common_divisor(one: i128, other: i128) -> i128 {
    if other == 0 { one } else { greatest_common_divisor(other, one % other) }
}

/// Guesses equations between the counts and sums over whole entities.
pub fn guess_for_worlds(all: &[Vocabulary<'_>], worlds: &[Vec<Scope<'_>>], guesses: &mut Guesses) {
    // A log may lack any message, so nothing follows from their number.
    let aggregates: Vec<_> =
        all.iter().filter(|entity| !entity.is_log()).flat_map(|entity| entity.aggregates(0, None)).collect();
    guesses.add(all.first().into_iter().flat_map(|any| equations(any, &by_state(&aggregates), worlds)));
}

fn outermost_aggregates(expr: &Expr, found: &mut Vec<Expr>) {
    if is_aggregate(expr) {
        add_new(found, expr.clone());
    } else if matches!(expr, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..)) {
        expr.for_each_child(|child, _| outermost_aggregates(child, found));
    }
}

/// Splits each aggregate into one for each state.
fn by_state(aggregates: &[Aggregate]) -> Vec<Column> {
    let parts = aggregates
        .iter()
        .flat_map(|it| it.states.iter().map(|state| Aggregate { states: [*state].into(), ..it.clone() }));
    parts.take(MAX_COLUMNS / 2).map(Column::Aggregate).collect()
}

/// Returns the equations of all observations, and then the further ones of each group of them.
fn equations(vocabulary: &Vocabulary<'_>, columns: &[Column], groups: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let system = vocabulary.row.system;
    let columns = &columns[..columns.len().min(MAX_COLUMNS)];
    let numbers: Vec<_> = columns.iter().map(|column| column.term(system).expr).collect();
    let observe = |scope: &Scope<'_>| {
        let values = numbers.iter().map(|number| scope.number(number).ok().map(i128::from));
        // The leading 1 is the column of the constant term.
        std::iter::once(Some(1)).chain(values).collect()
    };
    let groups: Vec<Vec<Vec<Option<i128>>>> = groups.iter().map(|group| group.iter().map(observe).collect()).collect();
    let mut found = null_space(groups.concat());
    // A group adds nothing with an equation for a column that all observations determine.
    let solved: Vec<_> = found.iter().map(|factors| last_column(factors)).collect();
    if groups.len() > 1 {
        for group in &groups {
            let of_group = null_space(group.clone());
            found.extend(of_group.into_iter().filter(|factors| !solved.contains(&last_column(factors))));
        }
    }
    found.iter().filter_map(|factors| equation(vocabulary, columns, factors)).collect()
}

fn last_column(factors: &[i128]) -> Option<usize> {
    factors.iter().rposition(|factor| *factor != 0)
}

/// Returns a basis of the vectors of factors whose product with each observation is 0. Columns with an absent value take
/// no part. Each vector of the basis has a last column that no other has.
fn null_space(mut observations: Vec<Vec<Option<i128>>>) -> Vec<Vec<i128>> {
    let width = observations.first().map_or(0, Vec::len);
    let is_present = |column: &usize| observations.iter().all(|it| it[*column].is_some());
    let unit = |column| (0..width).map(|index| i128::from(index == column)).collect();
    let mut basis: Vec<Vec<i128>> = (0..width).filter(is_present).map(unit).collect();
    // Small numbers first: they remove most vectors before a product can overflow.
    sort_by_key(&mut observations, |it| it.iter().flatten().map(|value| value.unsigned_abs()).max());
    for observation in &observations {
        let product = |factors: &Vec<i128>| {
            let mut terms = factors.iter().zip(observation).filter(|(factor, _)| **factor != 0);
            terms.try_fold(0_i128, |sum, (factor, value)| sum.checked_add(factor.checked_mul((*value)?)?))
        };
        let Some(products) = basis.iter().map(product).collect::<Option<Vec<_>>>() else { continue };
        let Some(pivot) = products.iter().position(|product| *product != 0) else { continue };
        let others = (0..basis.len()).filter(|index| *index != pivot);
        let next = others.map(|index| combine(&basis[index], products[pivot], &basis[pivot], products[index]));
        // After an overflow the equations are those of the other observations, and are tested like any guess.
        basis = next.collect::<Option<_>>().unwrap_or(basis);
    }
    basis
}

/// Returns `one * a - other * b`, divided by the greatest common divisor; `None` after an overflow.
fn combine(one: &[i128], a: i128, other: &[i128], b: i128) -> Option<Vec<i128>> {
    let entries = one.iter().zip(other).map(|(x, y)| x.checked_mul(a)?.checked_sub(y.checked_mul(b)?));
    let entries: Vec<i128> = entries.collect::<Option<_>>()?;
    let mut divisor = 0;
    for entry in &entries {
        divisor = greatest_common_divisor(divisor, entry.checked_abs()?);
    }
    Some(entries.iter().map(|entry| entry / divisor.max(1)).collect())
}

/// Writes an equation with positive factors on both sides, and its last column on the left. The first factor is the
/// constant. Returns `None` for an equation that is too large, or that has a single term.
fn equation(vocabulary: &Vocabulary<'_>, columns: &[Column], factors: &[i128]) -> Option<Expr> {
    let sign = factors[last_column(factors)?].signum();
    let mut parts: Vec<(i64, Column)> = Vec::new();
    for (factor, column) in factors[1..].iter().zip(columns).rev().filter(|(factor, _)| **factor != 0) {
        let factor = i64::try_from(factor * sign).ok().filter(|it| (-MAX_FACTOR..=MAX_FACTOR).contains(it))?;
        // Aggregates with the same factor that differ only in their states become one term.
        if !parts.iter_mut().any(|(known, part)| *known == factor && part.absorb(column)) {
            parts.push((factor, column.clone()));
        }
    }
    let terms: Vec<_> = parts.iter().map(|(factor, column)| (*factor, column.term(vocabulary.row.system))).collect();
    if !(2..=MAX_TERMS).contains(&terms.len()) {
        return None;
    }
    let constant = i64::try_from(factors[0] * sign).ok()?;
    // `one == other` needs no conversion if one of them is a count, which can be compared with every number.
    let is_plain = terms.len() == 2 && constant == 0 && terms[0].0 == 1 && terms[1].0 == -1;
    let needs_no_conversion = terms.iter().all(|(_, term)| term.ty == terms[0].1.ty)
        || is_plain && terms.iter().any(|(_, term)| term.ty.is_none());
    let side = |side_sign: i64| {
        let numbers = terms.iter().filter(|(factor, _)| factor.signum() == side_sign).map(|(factor, term)| {
            times(factor.abs(), if needs_no_conversion { term.expr.clone() } else { vocabulary.as_int(&term.expr) })
        });
        let constant = if constant.signum() == side_sign { constant.checked_abs().map(int) } else { None };
        numbers.chain(constant).reduce(|sum, number| compute(Arithmetic::Add, sum, number)).unwrap_or(int(0))
    };
    Some(compare(Comparison::Eq, &side(1), &side(-1)))
}

impl Column {
    fn term(&self, system: &System) -> RowValue {
        match self {
            Self::RowValue(term) => term.clone(),
            Self::Aggregate(aggregate) => aggregate.term(system),
        }
    }

    /// Adds the rows of an aggregate that differs only in its states. Returns false for any other column.
    fn absorb(&mut self, other: &Self) -> bool {
        let (Self::Aggregate(own), Self::Aggregate(other)) = (self, other) else { return false };
        let is_alike = (own.entity, &own.conditions, &own.summand) == (other.entity, &other.conditions, &other.summand);
        if is_alike {
            own.states.extend(&other.states);
        }
        is_alike
    }
}

#[cfg(test)]
mod tests {
    use super::null_space;

    #[test]
    fn the_null_space_has_exactly_the_planted_equations() {
        let mut random = fastrand::Rng::with_seed(1);
        for largest in [3, 1000, i128::from(i32::MAX)] {
            let observe = |_| {
                let [a, b, c] = [0; 3].map(|_| random.i128(0..=largest));
                vec![Some(1), Some(a), Some(b), Some(3 * a - 2 * b + 7), (c % 2 == 0).then_some(a), Some(c)]
            };
            let basis = null_space((0..40).map(observe).collect());
            let signed: Vec<Vec<_>> =
                basis.iter().map(|it| it.iter().map(|factor| factor * it[3].signum()).collect()).collect();
            assert_eq!(signed, [[-7, -3, 2, 1, 0, 0]], "{largest}");
        }
    }
}
