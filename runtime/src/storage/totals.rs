//! The aggregates that a database computes in place of supplying rows.

use super::{Execution, Persistent, Selection, Term};
use alloc::vec::Vec;
use serde_json::Value;

/// A number over the rows of a read. With all totals of a read, a command needs none of its rows.
#[derive(Debug)]
pub struct Total {
    /// The index of the read.
    pub read: usize,
    /// The number.
    pub kind: TotalKind,
    /// The rows of the read that count.
    pub test: RowTest,
}

/// A number over rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TotalKind {
    /// 1 if there is a row, and otherwise 0.
    Exists,
    /// The number of rows.
    Count,
    /// The `i64` nearest to the sum of a column, with true if its values can have more than 32 bits.
    Sum(usize, bool),
}

/// A condition on a row. Numbers stand for columns, and operators are those of the language.
#[derive(Debug)]
pub enum RowTest {
    /// All parts hold.
    All(&'static [RowTest]),
    /// Some part holds.
    Any(&'static [RowTest]),
    /// The state has one of these wire names.
    In(&'static [&'static str]),
    /// A column has a value (true) or none (false).
    Has(usize, bool),
    /// The same for a term.
    Given(Term, bool),
    /// A column is compared with a term.
    Compares(usize, &'static str, Term),
    /// Two columns are compared.
    Columns(usize, &'static str, usize),
}

/// The totals that can replace the rows of a selection, each with its index.
pub fn totals_of<S: Persistent>(execution: &Execution<S>, selection: &Selection) -> Vec<(usize, &'static Total)> {
    execution.reads.totals.iter().enumerate().filter(|(_, total)| total.read == selection.index).collect()
}

/// The value of a term of such a total, if it has one. `None` if that is a number beyond 64 bits.
pub fn values_of<S: Persistent>(execution: &Execution<S>, term: &Term) -> Option<Vec<Value>> {
    let reads = &execution.reads;
    if matches!(term, Term::Computed(..)) && reads.numbers(term)?.iter().any(|it| i64::try_from(*it).is_err()) {
        return None;
    }
    reads.values(term)
}

/// Gives the total with this index its value.
pub fn supply_total<S: Persistent>(execution: &mut Execution<S>, index: usize, value: i64) {
    execution.totals[index] = Some(value);
}
