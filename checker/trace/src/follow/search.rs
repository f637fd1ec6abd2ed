//! Feeds the lines of a log to its possible explanations: to those of each row, or to those of all rows together.
//!
//! An *explanation*, or *history*, is one way in which the lines can have come about. With `--reordered`, two lines
//! about order 7 and two about order 8 have 24 possible orders. If nothing relates these rows, they are *independent*,
//! and it is enough to try 2 orders for each. So the lines are divided into *partitions*, each with its own
//! [`Histories`]. A *tie* is a run of lines with one instant, whose order is unknown even without `--reordered`.
//!
//! | log | rows | partitions | lines that may have another order |
//! |---|---|---|---|
//! | in order | related | [`RowScope::All`] | a tie is searched there |
//! | in order | independent | [`RowScope::All`] | the tie of each row is searched apart, by [`LentRows`] |
//! | `--reordered` | related | [`RowScope::All`] | each line waits until `settle` explains it |
//! | `--reordered` | independent | one for each row | likewise; a partition is dropped once its row is gone |
//!
//! With `--reordered`, rows that only rules relate get two searches. One explains the lines row by row
//! (`SearchPurpose::EachRow`). The other keeps all rows together, and judges only the rules over several rows
//! (`SearchPurpose::ForRules`).

use super::LogFinding;
use super::knowledge::Knowledge;
use super::moves::{Moves, add_moves};
use super::order::{Histories, LentRows};
use super::track::assumptions::Assumptions;
use super::track::{SearchPurpose, TraceSetup, Tracker};
use crate::line::{LogLine, LogRecord, RowScope};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// A line that may still turn out to be too early.
struct WaitingLine {
    number: u64,
    partition: RowScope,
}

/// The sums over some partitions, which the summary needs.
#[derive(Clone, Default)]
pub(crate) struct PartitionTotals {
    pub(crate) moves: Moves,
    pub(crate) assumptions: Assumptions,
}

impl PartitionTotals {
    fn add(&mut self, tracker: &Tracker) {
        add_moves(&mut self.moves, &tracker.knowledge.moves);
        self.assumptions.merge(tracker.assumptions);
    }
}

/// The way in which a tie is searched.
enum TieSearch<'a> {
    /// Rows are related, so the lines of all rows are ordered together. If that costs too much, those of each row are
    /// ordered with the `fallback`, a setup in which a row knows nothing of the others.
    Together { fallback: &'a TraceSetup<'a> },
    /// Rows are independent, so each has its own ties. A row that a tie leaves with several explanations is *lent*: it
    /// moves from [`RowScope::All`] into histories of its own, and back as soon as these agree.
    ///
    /// For example, a tie gives row 7 the prices 1 and 2, so the row is lent. Its next line shows the price 3, which
    /// leaves one explanation, so the row moves back.
    ByRow(LentRows<'a>),
}

impl<'a> TieSearch<'a> {
    fn lent_histories(&mut self) -> impl Iterator<Item = &mut Histories<'a>> {
        let lent = match self {
            Self::Together { .. } => None,
            Self::ByRow(lent) => Some(lent),
        };
        lent.into_iter().flat_map(LentRows::histories_mut)
    }
}

/// The explanations of a log, by partition.
pub(crate) struct Search<'a> {
    setup: &'a TraceSetup<'a>,
    histories: BTreeMap<RowScope, Histories<'a>>,
    ties: TieSearch<'a>,
    /// With `--reordered`, the lines that `settle` has not reached.
    waiting: VecDeque<WaitingLine>,
    /// The totals of the dropped partitions, each from the explanation that followed the log most closely.
    dropped: PartitionTotals,
    /// The findings since the reader last emptied this list. The reader adds its own too.
    pub(crate) findings: Vec<LogFinding>,
}

impl<'a> Search<'a> {
    /// Creates a search. `tie_fallback` is given exactly if rows are related.
    pub(crate) fn new(setup: &'a TraceSetup<'a>, tie_fallback: Option<&'a TraceSetup<'a>>) -> Self {
        let ties = match tie_fallback {
            Some(fallback) => TieSearch::Together { fallback },
            None => TieSearch::ByRow(LentRows::default()),
        };
        Self {
            setup,
            histories: BTreeMap::new(),
            ties,
            waiting: VecDeque::new(),
            dropped: PartitionTotals::default(),
            findings: Vec::new(),
        }
    }

    /// Hands a line to the histories of its row if that is lent, and else to those of its partition.
    pub(crate) fn add(&mut self, line: &Rc<LogLine>) {
        let setup = self.setup;
        self.note_command(line);
        if self.add_if_lent(line) {
            return;
        }

        let Some(partition) = self.partition_of(line) else {
            // The line may have changed any row. So from here on, a broken rule is only reported as in doubt.
            setup.has_lost_line.set(true);
            return;
        };
        let histories = self.histories.entry(partition.clone()).or_insert_with(|| Histories::new(setup));
        if setup.options.reordered == 0 {
            histories.add_in_order(line, &mut self.findings);
        } else {
            self.waiting.push_back(WaitingLine { number: line.number, partition });
            histories.add_waiting(line);
        }
    }

    /// Returns `None` if each row has a partition, and the line is unreadable and may belong to any.
    fn partition_of(&self, line: &LogLine) -> Option<RowScope> {
        match self.setup.purpose {
            SearchPurpose::EachRow => line.row_id(self.setup.system).map(RowScope::Row),
            SearchPurpose::Everything | SearchPurpose::ForRules => Some(RowScope::All),
        }
    }

    /// Adds a line to the histories of its row, and returns true, if that row is lent. In either case lent rows may
    /// move back to the shared histories: this row if the line settles its content, or all if the line names no row.
    fn add_if_lent(&mut self, line: &LogLine) -> bool {
        if let TieSearch::ByRow(lent) = &mut self.ties
            && !lent.is_empty()
            && let Some(shared) = self.histories.get_mut(&RowScope::All)
        {
            return lent.try_add(line, shared, &mut self.findings);
        }
        false
    }

    /// Adds lines that may have happened in any order. Unless rows are related, they are of one row.
    pub(crate) fn add_tie(&mut self, lines: &[Rc<LogLine>]) {
        lines.iter().for_each(|line| self.note_command(line));
        let lines: Vec<&LogLine> = lines.iter().map(Rc::as_ref).collect();
        let shared = self.histories.entry(RowScope::All).or_insert_with(|| Histories::new(self.setup));

        match (&mut self.ties, lines[0].row_id(self.setup.system)) {
            (TieSearch::Together { fallback }, _) => shared.add_tie(lines, Some(*fallback), &mut self.findings),
            (TieSearch::ByRow(lent), Some(row)) => lent.add_tie(row, lines, shared, &mut self.findings),
            (TieSearch::ByRow(_), None) => shared.add_tie(lines, None, &mut self.findings),
        }
    }

    pub(crate) fn relates_rows(&self) -> bool {
        matches!(self.ties, TieSearch::Together { .. })
    }

    /// Lets each setup know of a line with a command, because it keeps the number of the first such line.
    fn note_command(&self, line: &LogLine) {
        if matches!(line.record, LogRecord::Command(_)) {
            self.setup.note_command(line.number);
            if let TieSearch::Together { fallback } = &self.ties {
                fallback.note_command(line.number);
            }
        }
    }

    /// Explains the waiting lines up to this number.
    pub(crate) fn settle(&mut self, last: u64) {
        while let Some(WaitingLine { number, partition }) = self.waiting.pop_front_if(|line| line.number <= last) {
            // A partition is dropped only when none of its lines is left to explain.
            let Some(histories) = self.histories.get_mut(&partition) else { continue };
            histories.explain(number, &mut self.findings);

            // With `--midway`, a row without a partition counts as unknown, so dropping it would lose its absence.
            let may_be_dropped = partition != RowScope::All && !self.setup.options.midway;
            if may_be_dropped && histories.is_empty() {
                self.dropped.add(histories.first());
                self.histories.remove(&partition);
            }
        }
    }

    /// Evaluates the rules that read `now` on each row at the last instant of the log.
    pub(crate) fn judge_idle_at_end(&mut self, instant: i64) {
        self.histories
            .values_mut()
            .chain(self.ties.lent_histories())
            .for_each(|histories| histories.judge_idle_at_end(instant));
    }

    /// Evaluates the rules after the last line.
    pub(crate) fn finish(&mut self) {
        self.histories
            .values_mut()
            .chain(self.ties.lent_histories())
            .for_each(|histories| histories.finish(&mut self.findings));
        if let TieSearch::ByRow(lent) = &mut self.ties
            && let Some(shared) = self.histories.get_mut(&RowScope::All)
        {
            lent.take_back_all(shared);
        }
    }

    /// Evaluates the rules over several rows on the last contents that a search of each row has found. This is the
    /// fallback for a search that had too many orders to try: the last contents do not depend on how the lines of
    /// different rows interleave, so it works for any number of rows.
    ///
    /// `self` is the search that keeps all rows together (`ForRules`), and `of_each_row` the other one (`EachRow`).
    ///
    /// A broken rule is no finding of this search. It is marked in `standings`, the results of the rules, which all
    /// searches share and the reader reports.
    pub(crate) fn judge_last_rows(&self, of_each_row: &Self, line: u64) {
        if of_each_row.setup.has_lost_line.get() {
            return;
        }

        let mut tracker = self.tracker_with_rows_of(of_each_row);
        tracker.line = line;
        // A rule may read only a limited number of rows, and `finish` may have used that up.
        self.setup.judge.grant_last_budget();
        tracker.finish();

        for (rule, _) in tracker.breaches.iter().filter(|(_, breach)| breach.doubt.is_none()) {
            self.setup.judge.standings.mark_broken(*rule, line);
        }
    }

    /// A new tracker of this search that has the last content of each row. One that is not certain is unknown.
    fn tracker_with_rows_of(&self, of_each_row: &Self) -> Tracker<'a> {
        let mut tracker = Tracker::new(self.setup);
        for (partition, histories) in &of_each_row.histories {
            let RowScope::Row((entity, key)) = partition else { continue };
            match histories.certain() {
                Some(knowledge) if knowledge.knows_row(*entity, key) => {
                    tracker.knowledge.put(*entity, key, knowledge.world.row(*entity, key).cloned());
                }
                _ => tracker.knowledge.forget(self.setup.system, *entity, key),
            }
        }
        tracker
    }

    /// The rows, if the lines are in order and have one explanation.
    pub(crate) fn certain(&self) -> Option<&Knowledge<'a>> {
        self.histories.get(&RowScope::All)?.certain()
    }

    /// The rows of each partition, in the explanation that follows the log most closely.
    pub(crate) fn last_rows(&self) -> Vec<&Knowledge<'a>> {
        self.histories.values().map(|histories| &histories.first().knowledge).collect()
    }

    /// The totals of these explanations, and of the partitions that were dropped.
    pub(crate) fn totals(&self) -> PartitionTotals {
        let mut totals = self.dropped.clone();
        self.histories.values().for_each(|histories| totals.add(histories.first()));
        totals
    }

    /// Returns true if the last step lacks the lines of some rows that it changed.
    pub(crate) fn is_within_step(&self) -> bool {
        self.histories.values().any(Histories::is_within_step)
    }

    /// Returns true if not all orders were tried.
    pub(crate) fn is_cut(&self) -> bool {
        self.histories.values().any(Histories::is_cut)
    }
}
