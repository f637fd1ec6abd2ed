//! Explains a *tie*: lines with one instant, which may have happened in any order.
//!
//! All orders are searched if that is affordable, and each that fits becomes a *history*: a possible explanation of the
//! log. Otherwise `likely_order` follows one. If an order that was not tried may have left other rows,
//! `has_untried_ties` is set, and `doubt` then turns later accusations into "not decided".
//!
//! For example, an export has only dates, and lists a parcel as `Shipped` and then as `Packed` on one day. The search
//! finds that the reverse order fits, and notes the reordering. If no order fitted all lines, it would take the longest
//! sequence that fits, report the first line that is left over, and search the remaining lines again.

use super::permutations::{MAX_LINES, Permutation, Permutations};
use super::{Histories, History};
use crate::follow::LogFinding;
use crate::follow::track::TraceSetup;
use crate::line::LogLine;

/// The number of tries that each line of a tie adds to the budget. So the time stays linear in the length of the log.
const TRIES_PER_LINE: usize = 32;

/// The greatest number of rows with which all orders are searched. Each try copies them.
const MAX_ROWS: usize = 100;

impl<'a> Histories<'a> {
    /// Adds a tie. If rows are related, `row_setup` is the setup in which a row knows nothing of the others.
    pub(crate) fn add_tie(
        &mut self,
        mut lines: Vec<&LogLine>,
        row_setup: Option<&'a TraceSetup<'a>>,
        findings: &mut Vec<LogFinding>,
    ) {
        for setup in row_setup.into_iter().chain([self.setup]) {
            setup.tries_left.update(|tries| tries.saturating_add(TRIES_PER_LINE * lines.len()));
        }
        self.all.iter_mut().for_each(|history| history.tracker.tied_rows.clear());

        while !lines.is_empty() {
            if lines.len() > MAX_LINES || self.first().knowledge.size() > MAX_ROWS {
                return self.follow_likely_order(lines, row_setup, findings);
            }
            let found =
                Permutations::search(self.setup, self.all.iter().map(|history| history.tracker.clone()), &lines);
            // A cut search that has found no order proves nothing. One that has found some leaves all rows in doubt.
            // If the tie may have several rows, the likely order can avoid that, because it searches each row alone.
            let are_rows_related = row_setup.is_some();
            if found.is_cut && (found.complete.is_empty() || are_rows_related) {
                return self.follow_likely_order(lines, row_setup, findings);
            }

            self.has_untried_ties |= found.is_cut;
            self.all.clear();
            if found.complete.is_empty()
                && let Some(Permutation { tracker, positions }) = found.longest
            {
                // No order fits all lines: take the longest that fits, report one line, and search the rest again.
                self.all.push(History { tracker, waiting: Vec::new() });
                lines = (0..lines.len())
                    .filter(|position| !positions.contains(position))
                    .map(|position| lines[position])
                    .collect();
                self.report_and_accept(lines.remove(0), self.doubt(), findings);
            } else {
                for Permutation { tracker, .. } in found.complete {
                    self.insert(History { tracker, waiting: Vec::new() });
                }
                // `insert` sets `is_cut` if it has no room for an order.
                self.has_untried_ties |= self.is_cut;
                lines.clear();
            }
            self.report_common(findings);
        }
    }
}
