//! Explains a *tie*: lines with one instant, which may have happened in any order.
//!
//! All orders are searched if that is affordable, and each that fits becomes a *history*: a possible explanation of the
//! log. Otherwise `likely_order` follows one. If an order that was not tried may have left other rows,
//! `has_untried_ties` is set, which turns later accusations into "not decided".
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
        self.all.iter_mut().for_each(|history| history.tracker.begin_tie());

        while !lines.is_empty() {
            if lines.len() > MAX_LINES || self.first().knowledge.size() > MAX_ROWS {
                return self.follow_likely_order(lines, row_setup, findings);
            }
            let found =
                Permutations::search(self.setup, self.all.iter().map(|history| history.tracker.clone()), &lines);
            if found.is_cut && prefers_likely_order(&found, row_setup.is_some()) {
                return self.follow_likely_order(lines, row_setup, findings);
            }

            self.has_untried_ties |= found.is_cut;
            // A search that is not cut has a longest order, even if that has no line. So a history always remains.
            match found.longest {
                Some(longest) if found.complete.is_empty() => {
                    lines = self.continue_with_longest(longest, &lines);
                    self.report_and_accept(lines.remove(0), self.doubt_from_earlier_lines(), findings);
                }
                _ => {
                    self.continue_with_all(found.complete);
                    lines.clear();
                }
            }
            self.report_common(findings);
        }
    }

    /// Replaces the histories by an order of only some of the lines, and returns the other lines.
    fn continue_with_longest<'l>(&mut self, longest: Permutation<'a>, lines: &[&'l LogLine]) -> Vec<&'l LogLine> {
        let Permutation { tracker, positions } = longest;
        self.all.clear();
        self.all.push(History { tracker, waiting: Vec::new() });
        (0..lines.len()).filter(|position| !positions.contains(position)).map(|position| lines[position]).collect()
    }

    /// Replaces the histories by the orders that fit all lines.
    fn continue_with_all(&mut self, orders: Vec<Permutation<'a>>) {
        self.all.clear();
        for Permutation { tracker, .. } in orders {
            self.insert(History { tracker, waiting: Vec::new() });
        }
        // `insert` sets `is_cut` if it has no room for an order. That alone puts later findings in doubt, but only
        // `has_untried_ties` makes the report give ties as the reason.
        self.has_untried_ties |= self.is_cut;
    }
}

/// Returns true if a search that has not tried all orders is given up for the likely order.
///
/// If it has found no order, it proves nothing. If it has found some, it leaves all rows in doubt. The likely order can
/// avoid that by searching each row alone, but only the tie of related rows has more than one row.
fn prefers_likely_order(cut_search: &Permutations, are_rows_related: bool) -> bool {
    cut_search.complete.is_empty() || are_rows_related
}
