//! Explains a *tie*: lines with one instant, which may have happened in any order.
//!
//! All orders are searched if that is affordable. Otherwise one likely order is followed. If it fits, it is an
//! explanation like any other. If a line does not fit, the order may be at fault. So that line is unexplained only if
//! its row is *refuted*: the lines of that row fit no order, whatever the other rows are.
//!
//! For example, an export has only dates, and lists a parcel as `Shipped` and then as `Packed` on one day. The search
//! finds that the reverse order fits, and notes the reordering. If no order fitted all lines, it would take the longest
//! sequence that fits, report the first line that is left over, and search the remaining lines again.

use super::permutations::{MAX_LINES, Permutation, Permutations};
use super::{Histories, History, MAX_INDEPENDENT_ROWS};
use crate::follow::LogFinding;
use crate::follow::judge::RuleSubject;
use crate::follow::standing::Doubt;
use crate::follow::track::{TraceSetup, Tracker};
use crate::line::{LogLine, LogRecord, RowId, positions_by_row};
use std::collections::BTreeSet;

/// The number of tries that each line of a tie adds to the budget. So the time stays linear in the length of the log.
const TRIES_PER_LINE: usize = 32;

/// The greatest number of times that a likely order returns to the lines that did not fit.
const MAX_PASSES: usize = 8;

/// The conclusions from the lines of each row alone.
#[derive(Default)]
struct RowOrders {
    /// The rows whose lines fit no order.
    refuted: BTreeSet<RowId>,
    /// The rows whose steps may depend on the order.
    order_dependent: BTreeSet<RowId>,
    /// True if different orders may leave different rows.
    may_leave_other_rows: bool,
}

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
            if lines.len() > MAX_LINES || self.first().knowledge.size() > MAX_INDEPENDENT_ROWS {
                return self.follow_likely_order(lines, row_setup, findings);
            }
            let found =
                Permutations::search(self.setup, self.all.iter().map(|history| history.tracker.clone()), &lines);
            // A cut search that has found no order proves nothing. One that has found some leaves all rows in doubt,
            // which a search of each row with `row_setup` may avoid.
            if found.is_cut && (found.complete.is_empty() || row_setup.is_some()) {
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

    /// Orders the lines of each row alone, and then greedily takes every line that fits. Reports those that are left over.
    fn follow_likely_order(
        &mut self,
        mut lines: Vec<&LogLine>,
        row_setup: Option<&'a TraceSetup<'a>>,
        findings: &mut Vec<LogFinding>,
    ) {
        let logged_order: Vec<_> = lines.iter().map(|line| line.number).collect();
        let has_only_rows = lines.iter().all(|line| matches!(line.record, LogRecord::Row(_)));
        // With `also`, a command changes rows that its line does not name, so no row can be searched alone.
        let row_setup = if has_only_rows || self.setup.loses_only_its_row() { row_setup } else { None };
        let mut orders = self.order_each_row(&mut lines, row_setup);

        self.take_fitting_lines(&mut lines, &logged_order);

        for line in lines {
            if self.try_line(line) {
                continue;
            }
            let row = line.row_id(self.setup.system);
            let is_refuted = row.as_ref().is_some_and(|row| self.is_refuted(row, line, &orders, row_setup));
            // The line is accepted after the others of its row. If it really came before them, the row may differ.
            orders.may_leave_other_rows |= !is_refuted && row.is_some_and(|row| orders.order_dependent.contains(&row));
            self.report_and_accept(line, if is_refuted { self.doubt() } else { Some(Doubt::TooManyTies) }, findings);
        }

        self.doubt_breaches(&orders, has_only_rows);
        self.report_common(findings);
        self.has_untried_ties |= orders.may_leave_other_rows || self.is_within_step();
    }

    /// Returns true if the lines of a row fit no order, whatever the other rows are. `line` is one that did not fit.
    fn is_refuted(
        &self,
        row: &RowId,
        line: &LogLine,
        orders: &RowOrders,
        row_setup: Option<&'a TraceSetup<'a>>,
    ) -> bool {
        if orders.order_dependent.contains(row) {
            return orders.refuted.contains(row);
        }
        // The row has only this line, so `order_each_row` has not searched it.
        self.search_row(row, &[line], row_setup).is_some_and(|found| found.complete.is_empty())
    }

    /// Applies and removes the lines that fit, in several passes. Notes a reordering if all fit, but not as logged.
    fn take_fitting_lines(&mut self, lines: &mut Vec<&LogLine>, logged_order: &[u64]) {
        let mut taken_order = Vec::new();
        for _ in 0..MAX_PASSES {
            let taken_before = taken_order.len();
            taken_order.extend(lines.extract_if(.., |line| self.try_line(line)).map(|line| line.number));
            if taken_order.len() == taken_before {
                break;
            }
        }
        if lines.is_empty() && taken_order != logged_order {
            self.all.iter_mut().for_each(|history| history.tracker.assumptions.reordered.add(logged_order[0]));
        }
    }

    /// Puts the lines of each row into an order that fits the row alone.
    fn order_each_row(&self, lines: &mut [&LogLine], row_setup: Option<&'a TraceSetup<'a>>) -> RowOrders {
        let mut orders = RowOrders::default();
        for positions in positions_by_row(self.setup.system, lines.iter().copied()) {
            let row_lines: Vec<_> = positions.iter().map(|position| lines[*position]).collect();
            let Some(row) = row_lines[0].row_id(self.setup.system) else { continue };
            // A single line that shows the whole row leaves that row in any order.
            if matches!(row_lines[..], [LogLine { record: LogRecord::Row(_), .. }]) {
                continue;
            }

            orders.order_dependent.insert(row.clone());
            let Some(found) = self.search_row(&row, &row_lines, row_setup) else {
                orders.may_leave_other_rows = true;
                continue;
            };
            let Some(best) = found.complete.iter().min_by_key(|order| order.tracker.rank()) else {
                orders.refuted.insert(row);
                continue;
            };

            let (entity, key) = &row;
            orders.may_leave_other_rows |= !best.tracker.knowledge.knows_row(*entity, key)
                || found.complete.iter().any(|other| !other.tracker.has_same_rows(&best.tracker));
            // The row keeps its positions in the tie, and its lines fill them in the best order.
            for (in_tie, in_row) in positions.iter().zip(&best.positions) {
                lines[*in_tie] = row_lines[*in_row];
            }
        }
        orders
    }

    /// Searches the orders of one row's lines, whatever the other rows are. Returns `None` unless all were tried.
    fn search_row(
        &self,
        row: &RowId,
        lines: &[&LogLine],
        row_setup: Option<&'a TraceSetup<'a>>,
    ) -> Option<Permutations<'a>> {
        let row_setup = row_setup?;
        let starts = self.all.iter().map(|history| history.tracker.of_row(row_setup, row));
        Some(Permutations::search(row_setup, starts, lines)).filter(|found| !found.is_cut)
    }

    /// Puts in doubt the breaches that another order may avoid.
    fn doubt_breaches(&mut self, orders: &RowOrders, has_only_rows: bool) {
        for rule in &self.setup.judge.rules {
            for breach in self.all.iter_mut().filter_map(|history| history.tracker.breaches.get_mut(&rule.id)) {
                // Another order may give a row other steps. But the contents that its lines show stay the same.
                if !matches!(rule.subject, RuleSubject::Row(..)) {
                    breach.rows.retain(|row| !orders.order_dependent.contains(row));
                }
                if rule.relates || !has_only_rows || breach.rows.is_empty() {
                    breach.doubt.get_or_insert(Doubt::TooManyTies);
                }
            }
        }
    }

    /// Begins the histories of one independent row, which are cheap to copy.
    pub(crate) fn of_row(&self, row: &RowId) -> Self {
        Self::starting_with(self.setup, self.first().of_row(self.setup, row))
    }

    /// The single tracker that independent rows share. Their ties branch only in the histories from `of_row`.
    pub(crate) fn only(&mut self) -> &mut Tracker<'a> {
        &mut self.all[0].tracker
    }

    /// Adds a line to the histories of its independent row.
    pub(crate) fn add_to_row(&mut self, line: &LogLine, findings: &mut Vec<LogFinding>) {
        self.add_in_order(line, findings);
        // The line shows the whole row, so the orders that were not tried no longer matter.
        if matches!(line.record, LogRecord::Row(_)) {
            self.has_untried_ties = false;
            self.is_cut = false;
        }
    }

    /// Ends the histories of one row, and takes over the best of them.
    pub(crate) fn take_back(&mut self, row: &RowId, mut of_row: Self) {
        of_row.conclude();
        self.only().take_back(row, of_row.first());
    }
}
