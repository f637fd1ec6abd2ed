//! Executes a command on rows that a database supplies.

use super::totals::{RowTest, Total};
use super::{Footprint, Persistent, RowFilter, StorageLayout, TableRead, Term};
use crate::__private::{encode, integer};
use crate::wire::WireError;
use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;
use selvedge_arithmetic::Arithmetic;
use serde_json::Value;

/// Rows that an [`Execution`] asks for.
#[derive(Clone, Debug)]
pub struct Selection {
    /// The table and the states of the rows.
    pub read: &'static TableRead,
    /// The index of a column and its value in the rows. `None` selects all rows.
    pub equal: Option<(usize, Value)>,
    pub(super) index: usize,
}

/// A row that a command created, changed or deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowChange {
    /// The index of the table.
    pub table: usize,
    /// The key.
    pub key: Value,
    /// The row before the command, unless it was created.
    pub before: Option<Value>,
    /// The row after the command, unless it was deleted.
    pub after: Option<Value>,
}

/// A command that collects the rows that it reads. It does no input or output itself.
///
/// Call [`next_selections`](Self::next_selections) until it returns `None`, [`supply`](Self::supply) every row of each
/// selection, and [`finish`](Self::finish). The selections must not change until the result is stored.
#[derive(Debug)]
pub struct Execution<S: Persistent> {
    command: S::Command,
    store: S,
    pub(super) reads: PendingReads,
    pub(super) totals: Vec<Option<i64>>,
}

impl<S: Persistent> Execution<S> {
    /// Starts the execution of a command.
    pub fn new(command: S::Command) -> Self {
        let reads = PendingReads::new(S::layout(), S::totals, encode(&command));
        Self { totals: vec![None; reads.totals.len()], reads, command, store: S::default() }
    }

    /// The footprint of the command.
    pub fn footprint(&self) -> &'static Footprint {
        self.reads.footprint
    }

    /// The selections that the input and the rows so far determine; the very first is the addressed row. Returns `None`
    /// when the command needs no more rows.
    pub fn next_selections(&mut self) -> Option<Vec<Selection>> {
        self.reads.next_selections()
    }

    /// Adds a row of a selection, in its wire format.
    ///
    /// # Errors
    /// If the declaration does not allow the row.
    pub fn supply(&mut self, selection: &Selection, row: Value) -> Result<(), WireError> {
        self.store.load_unchecked(S::layout().tables[selection.read.table].entity, &row)?;
        self.reads.rows[selection.index].get_or_insert_default().push(row);
        Ok(())
    }

    /// Gives the command its instant. A store that [reads the clock](crate::Store::READS_CLOCK) needs one.
    pub fn advance_clock(&mut self, now: crate::Timestamp) {
        self.store.advance_clock(now);
    }

    /// Calls the dispatcher. Returns its reply and the changed rows.
    ///
    /// # Panics
    /// If [`next_selections`](Self::next_selections) has more to ask for.
    pub fn finish(mut self) -> (S::Reply, Vec<RowChange>) {
        assert!(self.next_selections().is_none(), "`{}` reads more rows", self.footprint().command);
        let before = self.store.clone();
        let reply = self.store.dispatch_with_unchecked_totals(self.command, &self.totals);
        if before == self.store {
            return (reply, Vec::new());
        }
        (reply, changes(S::layout(), before.rows_unlike(&self.store), self.store.rows_unlike(&before)))
    }
}

#[derive(Debug)]
pub(super) struct PendingReads {
    footprint: &'static Footprint,
    pub(super) totals: &'static [Total],
    input: Value,
    /// The rows of each read that has been asked for.
    rows: Vec<Option<Vec<Value>>>,
}

// These functions are `inline` so that a program without a database generates no code for them.
impl PendingReads {
    #[inline]
    fn new(layout: &StorageLayout, totals: fn(usize) -> &'static [Total], mut command: Value) -> Self {
        let index = layout.commands.iter().position(|it| command.get(it.command).is_some());
        let index = index.expect("every command has a footprint");

        let footprint = &layout.commands[index];
        let input = command[footprint.command].take();
        Self { footprint, totals: totals(index), input, rows: vec![None; footprint.reads.len()] }
    }

    #[inline]
    fn next_selections(&mut self) -> Option<Vec<Selection>> {
        let mut selections = Vec::new();
        while selections.is_empty() && self.rows.contains(&None) {
            let mut asked = Vec::new();
            for (index, read) in self.footprint.reads.iter().enumerate().rev() {
                match &read.filter {
                    _ if self.rows[index].is_some() => continue,
                    _ if self.totals.iter().any(|total| total.read == index && self.waits(&total.test)) => continue,
                    RowFilter::All => selections.push(Selection { read, equal: None, index }),
                    RowFilter::Equal(column, term) => {
                        let Some(mut values) = self.values(term) else { continue };
                        values.sort_by_cached_key(ToString::to_string);
                        values.dedup();
                        let select = |value| Selection { read, equal: Some((*column, value)), index };
                        selections.extend(values.into_iter().map(select));
                    }
                }
                asked.push(index);
            }

            // Only now, so that no read takes one of this round for answered.
            for index in asked {
                self.rows[index] = Some(Vec::new());
            }
        }
        selections.reverse();
        (!selections.is_empty()).then_some(selections)
    }

    /// Returns true if a test needs rows that have not been asked for.
    #[inline]
    fn waits(&self, test: &RowTest) -> bool {
        match test {
            RowTest::All(parts) | RowTest::Any(parts) => parts.iter().any(|part| self.waits(part)),
            RowTest::Given(term, _) | RowTest::Compares(_, _, term) => self.values(term).is_none(),
            RowTest::In(_) | RowTest::Has(..) | RowTest::Columns(..) => false,
        }
    }

    /// The values of a term; `None` if it needs rows that have not been asked for.
    #[inline]
    pub(super) fn values(&self, term: &Term) -> Option<Vec<Value>> {
        let part = |whole: &Value, path: &[&str]| path.iter().try_fold(whole, |value, name| value.get(name)).cloned();
        Some(match *term {
            Term::Input(path) => part(&self.input, path).into_iter().collect(),
            Term::Row(read, path) => self.rows[read].as_ref()?.iter().filter_map(|row| part(row, path)).collect(),
            Term::Bool(value) => vec![value.into()],
            Term::Int(value) => Vec::from_iter(serde_json::Number::from_i128(value).map(Value::Number)),
            Term::Text(value) => vec![value.into()],
            Term::Computed(..) => self.numbers(term)?.into_iter().map(|number| integer(number).into()).collect(),
            Term::Record(fields) => self.records(fields)?,
        })
    }

    /// One record for each combination of the values of its fields.
    #[inline]
    fn records(&self, fields: &[(&str, Term)]) -> Option<Vec<Value>> {
        let mut records = vec![serde_json::Map::new()];
        for (name, term) in fields {
            let mut values = self.values(term)?;
            // The rows of one read often share a value, such as their tenant.
            values.sort_by_cached_key(ToString::to_string);
            values.dedup();

            let mut longer = Vec::new();
            for record in &records {
                for value in &values {
                    let mut record = record.clone();
                    record.insert((*name).into(), value.clone());
                    longer.push(record);
                }
            }
            records = longer;
        }
        Some(records.into_iter().map(Value::Object).collect())
    }

    #[inline]
    pub(super) fn numbers(&self, term: &Term) -> Option<Vec<i128>> {
        if let Term::Int(number) = *term {
            return Some(vec![number]);
        }
        let Term::Computed(operation, left, right) = *term else {
            return Some(self.values(term)?.iter().filter_map(|value| value.as_number()?.as_i128()).collect());
        };
        let operation = Arithmetic::from_symbol(operation).expect("the macro writes the symbol of an operation");
        let (left, right) = (self.numbers(left)?, self.numbers(right)?);
        Some(
            left.iter().flat_map(|left| right.iter().filter_map(move |right| operation.apply(*left, *right))).collect(),
        )
    }
}

#[inline]
fn changes(layout: &StorageLayout, before: Vec<(&str, Value)>, after: Vec<(&str, Value)>) -> Vec<RowChange> {
    let mut changes = alloc::collections::BTreeMap::new();
    for (rows, is_after) in [(before, false), (after, true)] {
        for (entity, row) in rows {
            let table = layout.tables.iter().position(|it| it.entity == entity).expect("every entity has a table");
            let key = &row[layout.tables[table].columns[0].wire];
            let empty = || RowChange { table, key: key.clone(), before: None, after: None };
            let change = changes.entry((table, key.to_string())).or_insert_with(empty);
            *(if is_after { &mut change.after } else { &mut change.before }) = Some(row);
        }
    }
    changes.into_values().filter(|change| change.before != change.after).collect()
}
