//! Chooses the numbers among which linear equations are sought.
//!
//! An equation expresses a column by earlier ones, so the numbers that should stand on its left side come last.
//!
//! In the examples, `a` is the row of the equation. An *aggregate* is a count or a sum over rows. A row that names
//! another is a *referrer* of that row.

use crate::guesses::aggregates::Aggregate;
use crate::guesses::templates::Vocabulary;
use crate::guesses::terms::{INNER_ROW, RowValue, add_new, flags_of, is_aggregate, lookup, scalars_of};
use selvedge_spec::ir::{Expr, Lookup, System};

/// The maximum number of numbers among which one search looks for equations.
pub(super) const MAX_COLUMNS: usize = 48;

/// The number of wider tables of one entity at which no further aggregates are split by a flag.
const MAX_WIDER_TABLES: usize = 47;

/// A number that can occur in an equation.
#[derive(Clone)]
pub(super) enum Column {
    RowValue(RowValue),
    Aggregate(Aggregate),
}

impl Column {
    pub(super) fn term(&self, system: &System) -> RowValue {
        match self {
            Self::RowValue(term) => term.clone(),
            Self::Aggregate(aggregate) => aggregate.term(system),
        }
    }

    /// Adds the rows of an aggregate that differs only in its states. Returns false for any other column.
    pub(super) fn absorb(&mut self, other: &Self) -> bool {
        let (Self::Aggregate(own), Self::Aggregate(other)) = (self, other) else { return false };
        let is_alike = (own.entity, &own.conditions, &own.summand) == (other.entity, &other.conditions, &other.summand);
        if is_alike {
            own.states.extend(&other.states);
        }
        is_alike
    }
}

/// Lists the tables for a row that have its [own columns](own_columns) and more. `all` has the vocabulary of each entity.
pub(super) fn wider_tables(own: &Vocabulary<'_>, all: &[Vocabulary<'_>]) -> Vec<Vec<Column>> {
    let own_columns = own_columns(own);
    let before_own = |columns: Vec<Column>| [columns, own_columns.clone()].concat();
    let over_referrers = own.aggregates_over_referrers(all);

    let mut tables = vec![
        // `a.guests == count(b in Booking: b in Confirmed && b.room == a.id)`
        before_own(by_state(&over_referrers)),
        // `sum(b.nights ...) == a.sold + a.held`, for a sum that a guard or a rule compares
        [own_columns.clone(), declared_aggregates(own)].concat(),
    ];
    for link in &own.links {
        // `a.price == Room[a.room].rate + Room[a.room].tax`
        let linked = linked_numbers(own, link);
        if linked.len() > 1 {
            tables.push(before_own(linked));
        }
    }

    let have_same_rows =
        |one: &Aggregate, other: &Aggregate| one.entity == other.entity && one.conditions == other.conditions;
    for over_same_rows in over_referrers.chunk_by(have_same_rows) {
        for flag in flags_of(own.row.system, over_same_rows[0].entity, &INNER_ROW) {
            if tables.len() < MAX_WIDER_TABLES {
                // `a.smokers == count(b in Booking: b.room == a.id && b.smokes)`
                tables.push(before_own(by_state(&by_flag(over_same_rows, &flag))));
            }
        }
    }
    tables
}

/// Lists the numbers of the row, and the sums and counts over its lists. They give `a.total == a.paid + a.open`.
pub(super) fn own_columns(own: &Vocabulary<'_>) -> Vec<Column> {
    own.numbers().chain(&own.list_sums).cloned().map(Column::RowValue).collect()
}

/// Lists the numbers of a named row that have the type of some number of the row itself.
fn linked_numbers(own: &Vocabulary<'_>, link: &Lookup) -> Vec<Column> {
    let linked = scalars_of(own.row.system, link.entity, &lookup(link.entity, &link.key));
    let is_alike = |term: &RowValue| term.is_number() && own.numbers().any(|number| number.ty == term.ty);
    linked.into_iter().filter(is_alike).map(Column::RowValue).collect()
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
        let summands = scalars_of(own.row.system, rows.entity, &INNER_ROW);
        let summand = summands.into_iter().find(|term| term.path() == Some(path))?;
        Some(RowValue { expr: number, ..summand })
    };
    aggregates.into_iter().filter_map(typed).map(Column::RowValue).collect()
}

fn outermost_aggregates(expr: &Expr, found: &mut Vec<Expr>) {
    if is_aggregate(expr) {
        add_new(found, expr.clone());
    } else if matches!(expr, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..)) {
        expr.for_each_child(|child, _| outermost_aggregates(child, found));
    }
}

/// Splits each aggregate into one for each state. The result fills at most half of a table.
pub(super) fn by_state(aggregates: &[Aggregate]) -> Vec<Column> {
    let parts = aggregates
        .iter()
        .flat_map(|it| it.states.iter().map(|state| Aggregate { states: [*state].into(), ..it.clone() }));
    parts.take(MAX_COLUMNS / 2).map(Column::Aggregate).collect()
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
