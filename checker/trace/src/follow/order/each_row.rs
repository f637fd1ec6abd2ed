//! Orders the lines of each row of a *tie* (lines with one instant) alone, whatever the other rows are.
//!
//! For example, a tie has `Shipped` for parcel 1, `Packed` for parcel 2, and `Packed` for parcel 1. The lines of
//! parcel 1 fit only the other way round, so they exchange their positions. The line of parcel 2 stays between them.

use super::Histories;
use super::permutations::{Permutation, Permutations};
use crate::follow::track::TraceSetup;
use crate::line::{LogLine, LogRecord, RowId, positions_by_row};
use std::collections::BTreeMap;

/// The result of searching the orders of one row's lines, whatever the other rows are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RowResult {
    /// Some orders fit, and all of them leave the same known content.
    OneContent,
    /// Some orders fit, but the content that they leave is not certain.
    UncertainContent,
    /// No order fits.
    Refuted,
    /// Not all orders were tried.
    NotSearched,
}

impl RowResult {
    /// Returns true if another order of the row's lines may fit too, and leave another content.
    pub(super) fn depends_on_order(self) -> bool {
        match self {
            Self::UncertainContent | Self::NotSearched => true,
            Self::OneContent | Self::Refuted => false,
        }
    }
}

/// The results for the rows whose steps may depend on the order. That excludes a row whose only line shows its content.
pub(super) type OrderDependentRows = BTreeMap<RowId, RowResult>;

/// A search of single rows, which starts from what some histories know of each.
pub(super) struct RowSearch<'h, 'a> {
    pub(super) histories: &'h Histories<'a>,
    /// The setup in which a row knows nothing of the others. Without it, no row is searched.
    pub(super) alone: Option<&'a TraceSetup<'a>>,
}

impl<'a> RowSearch<'_, 'a> {
    /// Puts the lines of each row into an order that fits the row alone.
    pub(super) fn order_each_row(&self, lines: &mut [&LogLine]) -> OrderDependentRows {
        let system = self.histories.setup.system;
        let mut dependent = OrderDependentRows::new();
        for positions in positions_by_row(system, lines.iter().copied()) {
            let Some(row) = lines[positions[0]].row_id(system) else { continue };
            // A single line that shows the whole row leaves that row in any order.
            if matches!(positions[..], [only] if matches!(lines[only].record, LogRecord::Row(_))) {
                continue;
            }

            let result = self.order_row(&row, lines, &positions);
            dependent.insert(row, result);
        }
        dependent
    }

    /// Exchanges the lines of a row, which are at these positions of the tie, so that they have their best order.
    fn order_row(&self, row: &RowId, lines: &mut [&LogLine], positions: &[usize]) -> RowResult {
        let row_lines: Vec<_> = positions.iter().map(|position| lines[*position]).collect();
        let Some(orders) = self.fitting_orders(row, &row_lines) else { return RowResult::NotSearched };
        let Some(best) = orders.iter().min_by_key(|order| order.tracker.rank()) else { return RowResult::Refuted };

        for (in_tie, in_row) in positions.iter().zip(&best.positions) {
            lines[*in_tie] = row_lines[*in_row];
        }

        let (entity, key) = row;
        let is_certain = best.tracker.knowledge.knows_row(*entity, key)
            && orders.iter().all(|other| other.tracker.has_same_rows(&best.tracker));
        if is_certain { RowResult::OneContent } else { RowResult::UncertainContent }
    }

    /// Returns true if the only line of a row does not fit, whatever the other rows are.
    pub(super) fn refutes(&self, row: &RowId, line: &LogLine) -> bool {
        self.fitting_orders(row, &[line]).is_some_and(|orders| orders.is_empty())
    }

    /// All orders that fit the lines of one row. Returns `None` unless all orders were tried.
    fn fitting_orders(&self, row: &RowId, lines: &[&LogLine]) -> Option<Vec<Permutation<'a>>> {
        let alone = self.alone?;
        let starts = self.histories.all.iter().map(|history| history.tracker.of_row(alone, row));
        let found = Permutations::search(alone, starts, lines);
        if found.is_cut { None } else { Some(found.complete) }
    }
}
