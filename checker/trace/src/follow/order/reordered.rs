//! Searches for an order of the lines that the declaration explains, if `--reordered` says that a line may be too
//! early.
//!
//! Each line first *waits* in every history, which is one possible explanation of the log. When no further line can
//! belong before it, `explain` tries the waiting lines in all orders until that line has its place.
//!
//! For example, with `--reordered 1`, line 1 ships a parcel and line 2 packs it. Both wait. Line 1 does not fit the
//! new parcel, but line 2 does, which gives a second history in which only line 1 waits. There it fits, which gives a
//! third. Only that one has explained line 1, so the other two are dropped.
//!
//! Each limit in this file sets `losses.by_limit` when it loses a history. From then on, an unexplained line or a
//! broken rule is reported as incomplete.

use super::{Histories, History, MAX_HISTORIES};
use crate::follow::LogFinding;
use crate::follow::track::{Branching, LineResult, SearchPurpose};
use crate::line::LogLine;
use selvedge_spec::ir::System;
use selvedge_spec::sort::sort_by_key;
use std::rc::Rc;

/// The greatest number of rows with which a search begins. Each history has a copy of them.
const MAX_ROWS: usize = 1_000;

/// Replaces [`MAX_ROWS`] if only rules relate the rows. Their lines fit in any order, which gives more histories.
const MAX_ROWS_FOR_RULES: usize = 100;

/// During a search with this many histories or more, only the oldest waiting line is tried.
const MAX_FOR_OTHER_ORDERS: usize = MAX_HISTORIES / 2;

/// The greatest number of histories that remain after a search.
const MAX_KEPT: usize = MAX_HISTORIES / 4;

impl<'a> Histories<'a> {
    /// Adds a line that may be too early.
    pub(crate) fn add_waiting(&mut self, line: &Rc<LogLine>) {
        self.all.iter_mut().for_each(|history| history.waiting.push(Rc::clone(line)));
    }

    /// Explains the oldest waiting line, which has this number. Other waiting lines may be explained before it.
    /// Keeps the histories in which that succeeds, and reports the line if there are none.
    pub(crate) fn explain(&mut self, number: u64, findings: &mut Vec<LogFinding>) {
        if self.is_search_too_costly() {
            self.follow_one_order();
        } else {
            self.search_orders(number);
            self.keep_closest(number);
        }

        if self.all.iter().any(|history| history.has_explained(number)) {
            self.all.retain(|history| history.has_explained(number));
        } else {
            // All earlier lines are settled, so this one is the first that waits in every history.
            let line = Rc::clone(&self.all[0].waiting[0]);
            for history in &mut self.all {
                history.waiting.remove(0);
            }
            self.report_and_accept(&line, self.doubt_from_earlier_lines(), findings);
        }
        self.report_common(findings);
    }

    /// Goes on with one history, if possible one that keeps all rules.
    fn follow_one_order(&mut self) {
        self.losses.by_limit = true;
        sort_by_key(&mut self.all, |history| history.tracker.first_breach.is_some());
        self.all.truncate(1);
        self.all[0].explain_as_they_come(self.setup.system);
    }

    fn is_search_too_costly(&self) -> bool {
        let rows = self.first().knowledge.size();
        match self.setup.purpose {
            // Once a history is lost, a broken rule is reported as incomplete, which is not worth further orders.
            SearchPurpose::ForRules => self.losses.by_limit || rows > MAX_ROWS_FOR_RULES,
            SearchPurpose::Everything | SearchPurpose::EachRow => rows > MAX_ROWS,
        }
    }

    /// Adds the histories that result from explaining waiting lines in any order, up to the line of this number.
    fn search_orders(&mut self, number: u64) {
        let branching = self.branching();
        let most_waiting = self.all.iter().map(|history| history.waiting.len()).max().unwrap_or_default();
        // Breadth-first: equal histories have equally many waiting lines, so they are merged before they are continued.
        for count in (1..=most_waiting).rev() {
            let is_open = |history: &History| history.waiting.len() == count && !history.has_explained(number);
            let open: Vec<_> = (0..self.all.len()).filter(|index| is_open(&self.all[*index])).collect();
            self.advance(&open, count, branching);
        }
    }

    /// Puts the histories first that follow the order of the log most closely, and keeps at most [`MAX_KEPT`].
    fn keep_closest(&mut self, number: u64) {
        sort_by_key(&mut self.all, |history| {
            (!history.has_explained(number), std::cmp::Reverse(history.waiting.len()))
        });
        // Only histories that have explained the line count against the limit, because `explain` drops the others.
        if self.all.get(MAX_KEPT).is_some_and(|history| history.has_explained(number)) {
            self.losses.by_limit = true;
            self.all.truncate(MAX_KEPT);
        }
    }

    /// Adds the histories that explain one more line than those at the indexes `open`. In each of those, `count` lines
    /// wait. The indexes stay valid, because `insert` only merges or appends.
    fn advance(&mut self, open: &[usize], count: usize, branching: Branching) {
        // Every history tries its oldest line first, so that a limit drops the orders that differ from the log.
        for position in 0..count {
            for &index in open {
                let limit = if position == 0 { MAX_HISTORIES } else { MAX_FOR_OTHER_ORDERS };
                if self.all.len() >= limit {
                    self.losses.by_limit = true;
                    return;
                }
                if may_come_first(self.setup.system, &self.all[index].waiting, position) {
                    self.insert_if_explained(self.all[index].clone(), position, branching);
                }
            }
        }
    }

    /// Adds the results of explaining the waiting line at a position of a history, if there are any.
    fn insert_if_explained(&mut self, mut next: History<'a>, position: usize, branching: Branching) {
        let line = next.waiting.remove(position);
        match next.tracker.check_line(&line, branching) {
            LineResult::Explained => {}
            LineResult::Ambiguous(branch) => {
                self.insert(History { tracker: *branch, waiting: next.waiting.clone() });
            }
            LineResult::Unexplained => return,
        }
        self.insert(next);
    }

    /// Returns true if the histories can be dropped: they have no waiting line, no row, and no doubt to report. With
    /// `--reordered` there are no ties, so only a limit can have lost a history.
    pub(crate) fn is_empty(&self) -> bool {
        !self.losses.by_limit && self.all.iter().all(History::is_empty) && self.some_history_keeps_all_rules()
    }
}

impl History<'_> {
    fn is_empty(&self) -> bool {
        self.waiting.is_empty() && self.tracker.knowledge.size() == 0
    }

    /// Returns true if no line up to this number waits.
    fn has_explained(&self, number: u64) -> bool {
        self.waiting.first().is_none_or(|line| line.number > number)
    }

    /// Explains the first waiting line that can be explained, as long as there is one.
    fn explain_as_they_come(&mut self, system: &System) {
        while let Some(position) = self.apply_first_fitting(system) {
            self.waiting.remove(position);
        }
    }

    /// Applies the first waiting line that can be explained, and returns its position. The tracker does not apply a
    /// line that it cannot explain, so the lines are tried without a copy of it.
    fn apply_first_fitting(&mut self, system: &System) -> Option<usize> {
        (0..self.waiting.len()).find(|&position| {
            if !may_come_first(system, &self.waiting, position) {
                return false;
            }
            let result = self.tracker.check_line(&self.waiting[position], Branching::Forbidden);
            !matches!(result, LineResult::Unexplained)
        })
    }
}

/// Returns true unless the timestamps forbid a waiting line to come before the earlier ones.
fn may_come_first(system: &System, waiting: &[Rc<LogLine>], position: usize) -> bool {
    !waiting[..position].iter().any(|earlier| waiting[position].is_clearly_after(earlier, system))
}
