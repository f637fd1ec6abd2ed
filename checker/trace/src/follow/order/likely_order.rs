//! Follows one likely order of a *tie* (lines with one instant) that has too many orders to try.
//!
//! The lines of each row are first ordered alone, which is cheap. Then every line is taken as soon as it fits. If all
//! fit, that is an explanation like any other. If one does not, the order may be at fault. So that line is unexplained
//! only if its row is *refuted*: the lines of that row fit no order, whatever the other rows are.
//!
//! For example, one day has the lines of 500 parcels. Parcel 1 is `Shipped` and `Packed`, which fits the other way
//! round. Parcel 2 is `Shipped` and never `Packed`, so it is refuted, and its line is unexplained. Parcel 3 fits alone,
//! but its guard finds no free van. Another order of the rows may have left one, so its line is only *incomplete*.

use super::Histories;
use super::each_row::{OrderDependentRows, RowResult, RowSearch};
use crate::follow::LogFinding;
use crate::follow::judge::RuleSubject;
use crate::follow::standing::Doubt;
use crate::follow::track::TraceSetup;
use crate::line::{LogLine, LogRecord};

/// The greatest number of times that a likely order returns to the lines that did not fit.
const MAX_PASSES: usize = 8;

impl<'a> Histories<'a> {
    /// Applies the lines of a tie in a likely order, and reports those that are left over. If rows are related,
    /// `row_setup` is the setup in which a row knows nothing of the others.
    pub(super) fn follow_likely_order(
        &mut self,
        mut lines: Vec<&LogLine>,
        row_setup: Option<&'a TraceSetup<'a>>,
        findings: &mut Vec<LogFinding>,
    ) {
        let logged_order: Vec<_> = lines.iter().map(|line| line.number).collect();
        let has_only_rows = lines.iter().all(|line| matches!(line.record, LogRecord::Row(_)));
        // With `also`, a command changes rows that its line does not name, so no row can be searched alone.
        let can_search_alone = has_only_rows || self.setup.loses_only_its_row();
        let alone = if can_search_alone { row_setup } else { None };

        let dependent = RowSearch { histories: self, alone }.order_each_row(&mut lines);
        let left_over = self.take_fitting_lines(lines, &logged_order);
        let has_misplaced_line = self.report_left_over(left_over, &dependent, alone, findings);
        self.doubt_breaches(&dependent, has_only_rows);
        self.report_common(findings);

        // Another order may have left other rows. That is noted last, because it puts only later lines in doubt.
        let has_uncertain_row = dependent.values().any(|result| result.depends_on_order());
        // Another order may have completed a step that still lacks lines, or left another one open.
        let has_open_step = self.is_within_step();
        self.losses.by_untried_tie |= has_uncertain_row || has_misplaced_line || has_open_step;
    }

    /// Reports and accepts the lines that do not fit. Returns true if one of them may be misplaced: it is accepted
    /// after the other lines of its row, but may have come earlier and so have left another content.
    fn report_left_over(
        &mut self,
        left_over: Vec<&LogLine>,
        dependent: &OrderDependentRows,
        alone: Option<&'a TraceSetup<'a>>,
        findings: &mut Vec<LogFinding>,
    ) -> bool {
        let mut has_misplaced_line = false;
        for line in left_over {
            // The line may fit by now, because the passes are limited and each accepted line changes the rows.
            if self.try_line(line) {
                continue;
            }

            let row = line.row_id(self.setup.system);
            let result = row.as_ref().and_then(|row| dependent.get(row)).copied();
            has_misplaced_line |= result.is_some_and(|result| result != RowResult::Refuted);
            let is_refuted = match (row, result) {
                (_, Some(result)) => result == RowResult::Refuted,
                // The row has only this line, so `order_each_row` has not searched it.
                (Some(row), None) => RowSearch { histories: self, alone }.refutes(&row, line),
                (None, None) => false,
            };

            let doubt = if is_refuted { self.doubt_from_earlier_lines() } else { Some(Doubt::TooManyTies) };
            self.report_and_accept(line, doubt, findings);
        }
        has_misplaced_line
    }

    /// Applies the lines that fit, in several passes, and returns the others. Notes a reordering if all fit, but not as
    /// logged.
    fn take_fitting_lines<'l>(&mut self, mut lines: Vec<&'l LogLine>, logged_order: &[u64]) -> Vec<&'l LogLine> {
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
        lines
    }

    /// Puts in doubt the breaches that another order may avoid. A *breach* is a rule that one explanation breaks, and
    /// that is not reported yet. Its `rows` are those that break it beyond doubt.
    ///
    /// For example, a line that shows a negative price breaks a rule about each row in any order, so that breach stays.
    /// Two prices of one row break a rule that prices never fall only in one order, so that breach is doubted.
    fn doubt_breaches(&mut self, dependent: &OrderDependentRows, has_only_rows: bool) {
        for rule in &self.setup.judge.rules {
            for breach in self.all.iter_mut().filter_map(|history| history.tracker.breaches.get_mut(&rule.id)) {
                // Another order may give a row other steps. But the contents that its lines show stay the same.
                if !matches!(rule.subject, RuleSubject::Row(..)) {
                    breach.rows.retain(|row| !dependent.contains_key(row));
                }
                // What a command leaves, and which contents of different rows meet, depends on the order too. So a
                // breach is certain only if lines show the rows, the rule reads one row, and such a row is left.
                let is_certain = has_only_rows && !rule.relates && !breach.rows.is_empty();
                if !is_certain {
                    breach.doubt.get_or_insert(Doubt::TooManyTies);
                }
            }
        }
    }
}
