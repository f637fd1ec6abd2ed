//! Finds lines whose timestamp goes back. Rows that nothing relates each have their own order, so a log may be sorted
//! by row.
//!
//! For example, a log has order 1 at 10:00 and 12:00, and then order 2 at 11:00. If nothing relates the orders, no
//! timestamp goes back. If a rule reads both, the third line is reported.
//!
//! Take order 1 at 10:00, order 2 at 11:00, and order 1 at 10:00 again. The time of order 1 does not go back, but its
//! lines are in two ties, so their other order is never tried. That is not reported, but the row counts as *unsorted*.

use crate::line::{LogLine, RowId, RowScope};
use jiff::Timestamp;
use selvedge_engine::__private::support::fast_map::{Map, Set};
use selvedge_spec::ir::System;
use std::collections::VecDeque;

/// The instant of a line, with the number of its tie.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct TiedInstant {
    at: Timestamp,
    tie: u64,
}

/// The place of a line in time, compared with the latest line of its scope.
enum Position {
    InOrder,
    /// Both have one instant, but are in different ties.
    ApartFromItsTie,
    /// It is earlier than that line, which has this timestamp.
    Before(Timestamp),
}

struct RecentLine {
    number: u64,
    /// The rows within whose lines the time must not go back.
    scope: RowScope,
    instant: TiedInstant,
}

pub(crate) struct Chronology<'a> {
    system: &'a System,
    /// True if all lines have one order.
    are_rows_related: bool,
    /// The value of `--reordered`: the number of lines by which a line may be too early.
    reordered: u64,
    /// The lines whose step may still come after that of the next line.
    recent: VecDeque<RecentLine>,
    /// The latest instant of the lines that are no longer recent: for each row, or for all rows if they are related.
    latest: Map<RowScope, TiedInstant>,
    /// The number of the current tie.
    current_tie: u64,
    /// The scopes that need sorting: their time goes back, or their lines of one instant are in several ties. Only
    /// lines that [may tie](LogLine::may_tie) count, such as those of an exported table.
    unsorted: Set<RowScope>,
    /// True if the time has gone back at a line that may tie.
    pub(crate) goes_back: bool,
}

impl<'a> Chronology<'a> {
    pub(crate) fn new(system: &'a System, are_rows_related: bool, reordered: u64) -> Self {
        Self {
            system,
            are_rows_related,
            reordered,
            recent: VecDeque::new(),
            latest: Map::default(),
            current_tie: 0,
            unsorted: Set::default(),
            goes_back: false,
        }
    }

    /// Takes a line, and describes its problem if it has one.
    pub(crate) fn add(&mut self, line: &LogLine) -> Option<String> {
        let at = line.at?;
        let row = if self.are_rows_related { None } else { line.record.row(self.system) };
        let scope = row.map_or(RowScope::All, |(entity, key)| RowScope::Row((entity, key.clone())));

        self.settle_before(line.number);

        let position = self.position(&scope, at);
        if line.may_tie && !matches!(position, Position::InOrder) {
            self.unsorted.insert(scope.clone());
        }
        let instant = TiedInstant { at, tie: self.current_tie };
        self.recent.push_back(RecentLine { number: line.number, scope, instant });

        let Position::Before(latest) = position else { return None };
        self.goes_back |= line.may_tie;
        let whose = if self.are_rows_related { "line, and the rows depend on each other" } else { "line of its row" };
        let has_only_date = line.span > 0;
        if has_only_date {
            return Some(format!("its date is earlier than that of a previous {whose}: sort the log by `at`"));
        }
        Some(format!("its timestamp {at} is earlier than {latest}, that of a previous {whose}: sort the log by `at`"))
    }

    fn position(&self, scope: &RowScope, at: Timestamp) -> Position {
        match self.latest.get(scope) {
            Some(latest) if at < latest.at => Position::Before(latest.at),
            Some(latest) if at == latest.at && latest.tie != self.current_tie => Position::ApartFromItsTie,
            Some(_) | None => Position::InOrder,
        }
    }

    /// Moves the recent lines into `latest` that are more than `reordered` lines away from the line of this number.
    fn settle_before(&mut self, number: u64) {
        while let Some(settled) = self.recent.pop_front_if(|recent| number.abs_diff(recent.number) > self.reordered) {
            let latest = self.latest.entry(settled.scope).or_insert(settled.instant);
            *latest = settled.instant.max(*latest);
        }
    }

    pub(crate) fn end_tie(&mut self) {
        self.current_tie += 1;
    }

    /// Returns true if sorting the log may change the findings for a row.
    pub(crate) fn is_unsorted(&self, row: &RowId) -> bool {
        self.unsorted.contains(&RowScope::All) || self.unsorted.contains(&RowScope::Row(row.clone()))
    }

    /// Forgets a row that no longer exists.
    pub(crate) fn forget(&mut self, row: RowId) {
        let scope = RowScope::Row(row);
        self.recent.retain(|recent| recent.scope != scope);
        self.latest.remove(&scope);
    }
}
