//! Searches for an order of the lines that the declaration explains.
//!
//! A line can have several explanations, and it can stand too early. Each possibility is a *history*: the rows that it
//! leaves, and the lines that it has not explained yet.
//!
//! A line is unexplained, or a rule broken, only if that is so in every history. So a limit that drops or skips a
//! history must set `is_cut` or `has_untried_ties`, after which both are reported as not decided.
//!
//! For example, with `--reordered 1`, line 1 ships a parcel and line 2 packs it. Both wait. Line 1 does not fit the
//! new parcel, but line 2 does, which gives a second history in which only line 1 waits. There it fits, which gives a
//! third. Only that one has explained line 1, so the other two are dropped.

mod permutations;
mod report;
mod ties;

use super::LogFinding;
use super::knowledge::Knowledge;
use super::standing::Doubt;
use super::track::{FirstBreach, LineResult, SearchPurpose, TraceSetup, Tracker};
use crate::line::LogLine;
use selvedge_core::internal::sort_by_key;
use selvedge_spec::ir::System;
use std::rc::Rc;

/// The greatest number of histories that are followed at the same time.
const MAX_HISTORIES: usize = 500;

/// With this many histories or more, only the oldest waiting line is tried.
const MAX_REORDERED: usize = MAX_HISTORIES / 2;

/// The greatest number of histories that a search of orders hands on to the next line.
const MAX_KEPT: usize = MAX_HISTORIES / 4;

/// A command of unknown effect doubles the histories: it was executed or not. With more histories than this, each
/// keeps both cases among the possible contents of its rows instead.
const MAX_DOUBLED: usize = 16;

/// The greatest number of related rows with which more than one order is tried.
const MAX_ROWS: usize = 1_000;

/// Replaces [`MAX_ROWS`] if only rules relate the rows. Their lines fit in any order, which gives more histories.
/// It is also the greatest number of rows with which all orders of a tie are searched.
const MAX_INDEPENDENT_ROWS: usize = 100;

/// One way to explain the log so far.
#[derive(Clone)]
struct History<'a> {
    tracker: Tracker<'a>,
    /// The lines that wait for an explanation, in the order of the log.
    waiting: Vec<Rc<LogLine>>,
}

/// All histories that are followed. There is always one.
pub(crate) struct Histories<'a> {
    setup: &'a TraceSetup<'a>,
    all: Vec<History<'a>>,
    /// True if not all possibilities were followed.
    is_cut: bool,
    /// True if lines with equal instants had an order that was not tried, and that may have left other rows.
    has_untried_ties: bool,
}

impl<'a> Histories<'a> {
    pub(crate) fn new(setup: &'a TraceSetup<'a>) -> Self {
        Self::starting_with(setup, Tracker::new(setup))
    }

    fn starting_with(setup: &'a TraceSetup<'a>, tracker: Tracker<'a>) -> Self {
        Self { setup, all: vec![History { tracker, waiting: Vec::new() }], is_cut: false, has_untried_ties: false }
    }

    /// Returns true if the histories can be dropped: they have no waiting line, no row, and no doubt to report.
    pub(crate) fn is_empty(&self) -> bool {
        !self.is_cut
            && self.all.iter().all(History::is_empty)
            && self.all.iter().any(|history| history.tracker.first_breach.is_none())
    }

    pub(crate) fn is_cut(&self) -> bool {
        self.is_cut
    }

    /// The rows, if all explanations agree on them.
    pub(crate) fn certain(&self) -> Option<&Knowledge<'a>> {
        match &self.all[..] {
            [only] if !self.is_cut && !self.has_untried_ties => Some(&only.tracker.knowledge),
            _ => None,
        }
    }

    /// The explanation that follows the log most closely.
    pub(crate) fn first(&self) -> &Tracker<'a> {
        &self.all[0].tracker
    }

    /// Returns true if every explanation needs further lines for its last step.
    pub(crate) fn is_within_step(&self) -> bool {
        self.all.iter().all(|history| history.tracker.is_within_step())
    }

    pub(crate) fn judge_idle_rows(&mut self, instant: i64) {
        self.all.iter_mut().for_each(|history| history.tracker.judge_idle_rows(instant));
    }

    /// Evaluates the rules after the last line. The log passes only if one explanation keeps all of them.
    pub(crate) fn finish(&mut self, findings: &mut Vec<LogFinding>) {
        for history in &mut self.all {
            history.tracker.finish();
        }
        self.report_common(findings);
        self.conclude();
    }

    /// Puts the best history first, and a rule in doubt if every history breaks some rule.
    fn conclude(&mut self) {
        if self.all.iter().any(|history| history.tracker.assumptions.reordered.count > 0) {
            sort_by_key(&mut self.all, |history| history.tracker.rank());
        }

        // This is `None` if some history keeps all rules.
        let first_breaches: Option<Vec<_>> = self.all.iter().map(|history| history.tracker.first_breach).collect();
        for FirstBreach { rule, line } in first_breaches.into_iter().flatten() {
            self.setup.judge.standings.mark_doubted(rule, line, self.doubt().unwrap_or(Doubt::OneOfSeveral));
        }
    }

    /// The reason why the histories may lack the true one.
    fn doubt(&self) -> Option<Doubt> {
        if self.setup.has_lost_line.get() {
            Some(Doubt::UnreadableLine)
        } else if self.has_untried_ties {
            Some(Doubt::TooManyTies)
        } else if self.is_cut {
            Some(Doubt::TooManyOrders)
        } else {
            None
        }
    }

    /// Adds a line of a log in which no line is too early.
    pub(crate) fn add_in_order(&mut self, line: &LogLine, findings: &mut Vec<LogFinding>) {
        if !self.try_line(line) {
            self.report_and_accept(line, self.doubt(), findings);
        }
        self.report_common(findings);
    }

    /// Keeps the histories that explain a line. If none does, it keeps all and returns false.
    fn try_line(&mut self, line: &LogLine) -> bool {
        let may_branch = self.all.len() <= MAX_DOUBLED;
        let mut branches = Vec::new();
        let failed = self.all.extract_if(.., |history| match history.tracker.check_line(line, may_branch) {
            LineResult::Explained => false,
            LineResult::Ambiguous(tracker) => {
                branches.push(History { tracker: *tracker, waiting: Vec::new() });
                false
            }
            LineResult::Unexplained => true,
        });
        let failed: Vec<_> = failed.collect();
        if self.all.is_empty() {
            self.all = failed;
            return false;
        }

        // The line may have made histories equal, which `insert` merges.
        if self.all.len() + branches.len() > 1 {
            for history in std::mem::take(&mut self.all).into_iter().chain(branches) {
                self.insert(history);
            }
        }
        true
    }

    /// Adds a line that may be too early.
    pub(crate) fn add_waiting(&mut self, line: &Rc<LogLine>) {
        self.all.iter_mut().for_each(|history| history.waiting.push(Rc::clone(line)));
    }

    /// Explains the oldest waiting line, which has this number. Other waiting lines may be explained before it.
    /// Keeps the histories in which that succeeds, and reports the line if there are none.
    pub(crate) fn explain(&mut self, number: u64, findings: &mut Vec<LogFinding>) {
        let rows = self.all[0].tracker.knowledge.size();
        let is_for_rules = self.setup.purpose == SearchPurpose::ForRules;
        let is_too_costly = rows > MAX_ROWS || (is_for_rules && (rows > MAX_INDEPENDENT_ROWS || self.is_cut));
        if is_too_costly {
            // One history goes on, if possible one that keeps all rules.
            self.is_cut = true;
            sort_by_key(&mut self.all, |history| history.tracker.first_breach.is_some());
            self.all.truncate(1);
            self.all[0].explain_as_they_come(self.setup.system);
        } else {
            self.search_orders(number);
        }

        if self.all.iter().any(|history| history.has_explained(number)) {
            self.all.retain(|history| history.has_explained(number));
        } else {
            let line = Rc::clone(&self.all[0].waiting[0]);
            for history in &mut self.all {
                history.waiting.remove(0);
            }
            self.report_and_accept(&line, self.doubt(), findings);
        }
        self.report_common(findings);
    }

    /// Adds the histories that result from explaining waiting lines in any order, up to the line of this number.
    fn search_orders(&mut self, number: u64) {
        let may_branch = self.all.len() <= MAX_DOUBLED;
        let most_waiting = self.all.iter().map(|history| history.waiting.len()).max().unwrap_or_default();
        // Breadth-first: equal histories have equally many waiting lines, so they are merged before they are continued.
        for count in (1..=most_waiting).rev() {
            let mut open = Vec::new();
            for (index, history) in self.all.iter().enumerate() {
                if history.waiting.len() == count && !history.has_explained(number) {
                    open.push(index);
                }
            }
            self.advance(&open, count, may_branch);
        }

        // The histories that follow the order of the log most closely come first.
        sort_by_key(&mut self.all, |history| {
            (!history.has_explained(number), std::cmp::Reverse(history.waiting.len()))
        });
        // Only histories that have explained the line count against the limit, because `explain` drops the others.
        if self.all.get(MAX_KEPT).is_some_and(|history| history.has_explained(number)) {
            self.is_cut = true;
            self.all.truncate(MAX_KEPT);
        }
    }

    /// Adds the histories that explain one more line than those at the indexes `open`. In each of those, `count` lines
    /// wait. The indexes stay valid, because `insert` only merges or appends.
    fn advance(&mut self, open: &[usize], count: usize, may_branch: bool) {
        // Every history tries its oldest line first, so that a limit drops the orders that differ from the log.
        for position in 0..count {
            for &index in open {
                let is_full = self.all.len() == MAX_HISTORIES;
                if is_full || (position > 0 && self.all.len() >= MAX_REORDERED) {
                    self.is_cut = true;
                    return;
                }
                if !may_come_first(self.setup.system, &self.all[index].waiting, position) {
                    continue;
                }

                let mut next = self.all[index].clone();
                let line = next.waiting.remove(position);
                match next.tracker.check_line(&line, may_branch) {
                    LineResult::Explained => {}
                    LineResult::Ambiguous(branch) => {
                        self.insert(History { tracker: *branch, waiting: next.waiting.clone() });
                    }
                    LineResult::Unexplained => continue,
                }
                self.insert(next);
            }
        }
    }

    /// Adds a history, or merges it with one that has the same rows and waiting lines. Either may be the true one, so
    /// the result assumes as little as the better of them, and breaks only the rules that both break.
    fn insert(&mut self, history: History<'a>) {
        if let Some(History { tracker, .. }) = self.all.iter_mut().find(|other| other.is_same(&history)) {
            if history.tracker.rank() < tracker.rank() {
                tracker.assumptions = history.tracker.assumptions;
                tracker.knowledge.moves.clone_from(&history.tracker.knowledge.moves);
            }
            tracker.merge_breaches(&history.tracker);
            // `None` is the least: one history that assumes nothing is enough.
            tracker.undecided = tracker.undecided.min(history.tracker.undecided);
        } else if self.all.len() < MAX_HISTORIES {
            self.all.push(history);
        } else {
            self.is_cut = true;
        }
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

    fn is_same(&self, other: &Self) -> bool {
        let number = |line: &Rc<LogLine>| line.number;
        self.waiting.iter().map(number).eq(other.waiting.iter().map(number))
            && self.tracker.has_same_rows(&other.tracker)
    }

    /// Explains the first waiting line that can be explained, as long as there is one.
    fn explain_as_they_come(&mut self, system: &System) {
        while let Some(position) = self.apply_first_fitting(system) {
            self.waiting.remove(position);
        }
    }

    /// Applies the first waiting line that can be explained, and returns its position.
    fn apply_first_fitting(&mut self, system: &System) -> Option<usize> {
        (0..self.waiting.len()).find(|&position| {
            may_come_first(system, &self.waiting, position)
                && !matches!(self.tracker.check_line(&self.waiting[position], false), LineResult::Unexplained)
        })
    }
}

/// Returns true unless the timestamps forbid a waiting line to come before the earlier ones.
fn may_come_first(system: &System, waiting: &[Rc<LogLine>], position: usize) -> bool {
    !waiting[..position].iter().any(|earlier| waiting[position].is_clearly_after(earlier, system))
}
