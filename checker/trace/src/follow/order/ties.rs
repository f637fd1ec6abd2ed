//! Explains a *tie*: lines with one instant, which may have happened in any order.
//!
//! All orders are searched if that is affordable, and each that fits becomes a *history*: a possible explanation of the
//! log, whose `tracker` has the rows that it leaves. Otherwise `likely_order` follows one.
//!
//! A *loss* means that the histories may lack the true one. A line that fits none of them is then reported with a
//! *doubt*: as incomplete, instead of unexplained.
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
    /// Adds a tie. A *setup* has the options of a search, and its budget of tries.
    ///
    /// `row_setup` is given if a command or a rule relates rows. With it, `likely_order` can search the lines of each
    /// row as if all other rows were unknown. Without it, all lines of the tie are of one row.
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

            let starts = self.all.iter().map(|history| history.tracker.clone());
            let found = Permutations::search(self.setup, starts, &lines);
            // A search is *cut* if it has run out of tries.
            if found.is_cut && prefers_likely_order(&found, row_setup.is_some()) {
                return self.follow_likely_order(lines, row_setup, findings);
            }

            self.losses.by_untried_tie |= found.is_cut;
            // A search that is not cut has a longest order, even if that has no line. So a history always remains.
            match found.longest {
                Some(longest) if found.complete.is_empty() => {
                    lines = self.continue_with_longest(longest, &lines);
                    let first_left_over = lines.remove(0);
                    self.report_and_accept(first_left_over, self.doubt_from_earlier_lines(), findings);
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
        self.all.push(History::of(tracker));
        (0..lines.len()).filter(|position| !positions.contains(position)).map(|position| lines[position]).collect()
    }

    /// Replaces the histories by the orders that fit all lines.
    fn continue_with_all(&mut self, orders: Vec<Permutation<'a>>) {
        self.all.clear();
        for Permutation { tracker, .. } in orders {
            self.insert(History::of(tracker));
        }
        // If `insert` had no room for an order, the report has to blame the ties, and not `--reordered`.
        self.losses.by_untried_tie |= self.losses.by_limit;
    }
}

/// Returns true if a search that ran out of tries is given up for the likely order.
///
/// - If it has found no order of all lines, there is nothing to keep. Nor may a line be accused, because an untried
///   order may fit.
/// - If it has found some, keeping them counts as a loss. With related rows, the likely order may avoid that: it
///   searches each row alone, which needs fewer tries. Otherwise the tie has only one row, so the orders are kept.
fn prefers_likely_order(cut_search: &Permutations, are_rows_related: bool) -> bool {
    cut_search.complete.is_empty() || are_rows_related
}
