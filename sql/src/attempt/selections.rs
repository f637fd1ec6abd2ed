//! Asks for the selections of a command, as totals or as rows, and passes on the answers.

use crate::backend::Cells;
use crate::filter::Filter;
use crate::read::{Query, RowLock, VERSION, tag_index};
use crate::totals::{self, Totals};
use crate::{Error, cell};
use selvedge::__private::{supply_total, totals_of, values_of};
use selvedge::storage::{Execution, Persistent, Selection};

pub(super) fn select<S: Persistent>(
    query: &mut Query,
    execution: &Execution<S>,
    selections: &[Selection],
) -> Result<(), Error> {
    for (tag, selection) in selections.iter().enumerate() {
        let read = selection.read;
        let table = &S::layout().tables[read.table];
        let totals = Totals { table, selection, values_of: &|term| values_of(execution, term) };
        if totals.add(query, tag, &totals_of(execution, selection)) {
            continue;
        }

        let filter = Filter::of(table, selection);
        // The row lock also detects a snapshot that is older than the row.
        let is_target = read.may_change && matches!(filter, Filter::Key(_));
        query.rows(tag, table, filter, read.states, if is_target { RowLock::ForUpdate } else { RowLock::None })?;
    }
    Ok(())
}

pub(super) fn supply<S: Persistent>(
    execution: &mut Execution<S>,
    selections: &[Selection],
    rows: Vec<Cells>,
) -> Result<(), Error> {
    let table = |tag: usize| &S::layout().tables[selections[tag].read.table];
    for cells in rows {
        if let Some((tag, index)) = totals::indexes(&cells) {
            supply_total(execution, index, totals::value(table(tag), &cells)?);
        } else if cells[0].as_deref() != Some(VERSION) {
            let tag = tag_index(cells[0].as_deref());
            cell::load_row(table(tag), cells.into_iter().skip(1), |row| execution.supply(&selections[tag], row))?;
        }
    }
    Ok(())
}
