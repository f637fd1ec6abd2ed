//! Finds lines whose timestamp goes back. Rows that nothing relates each have their own order, so a log may be sorted
//! by row.

use crate::line::{LogLine, RowId, RowScope};
use jiff::Timestamp;
use selvedge_engine::support::fast_map::{Map, Set};
use selvedge_spec::ir::System;
use std::collections::VecDeque;

/// The instant of a line, with the number of its tie. A tie is a run of consecutive lines with one instant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct TiedInstant {
    at: Timestamp,
    tie: u64,
}

struct RecentLine {
    number: u64,
    /// The rows within whose lines the time must not go back.
    row: RowScope,
    instant: TiedInstant,
}

pub(crate) struct Chronology<'a> {
    system: &'a System,
    /// True if all lines have one order.
    are_rows_related: bool,
    /// The number of lines by which a line may be too early.
    reordered: u64,
    /// The lines whose step may still come after that of the next line.
    recent: VecDeque<RecentLine>,
    /// The latest instant of the lines that are no longer recent: for each row, or for all rows if they are related.
    latest: Map<RowScope, TiedInstant>,
    /// The number of the current tie.
    tie: u64,
    /// The rows of an export whose time goes back, or whose lines of one instant have other instants between them.
    unsorted: Set<RowScope>,
    /// True if the time of such a row goes back.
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
            tie: 0,
            unsorted: Set::default(),
            goes_back: false,
        }
    }

    /// Takes a line, and describes its problem if it has one.
    pub(crate) fn add(&mut self, line: &LogLine) -> Option<String> {
        let at = line.at?;
        let row = if self.are_rows_related { None } else { line.record.row(self.system) };
        let row = row.map_or(RowScope::All, |(entity, key)| RowScope::Row((entity, key.clone())));

        self.settle_before(line.number);

        let latest = self.latest.get(&row).copied();
        let is_earlier = latest.is_some_and(|latest| at < latest.at);
        let is_apart_from_its_tie = latest.is_some_and(|latest| at == latest.at && latest.tie != self.tie);
        if line.may_tie && (is_earlier || is_apart_from_its_tie) {
            self.unsorted.insert(row.clone());
        }
        self.recent.push_back(RecentLine { number: line.number, row, instant: TiedInstant { at, tie: self.tie } });

        let latest = latest.filter(|latest| at < latest.at)?.at;
        self.goes_back |= line.may_tie;
        let whose = if self.are_rows_related { "line, and the rows depend on each other" } else { "line of its row" };
        if line.span > 0 {
            return Some(format!("its date is earlier than that of a previous {whose}: sort the log by `at`"));
        }
        Some(format!("its timestamp {at} is earlier than {latest}, that of a previous {whose}: sort the log by `at`"))
    }

    /// Moves the recent lines into `latest` that are more than `reordered` lines away from the line of this number.
    fn settle_before(&mut self, number: u64) {
        while let Some(settled) = self.recent.pop_front_if(|recent| number.abs_diff(recent.number) > self.reordered) {
            let latest = self.latest.entry(settled.row).or_insert(settled.instant);
            *latest = settled.instant.max(*latest);
        }
    }

    pub(crate) fn end_tie(&mut self) {
        self.tie += 1;
    }

    /// Returns true if sorting the log may change the findings for a row.
    pub(crate) fn is_unsorted(&self, row: &RowId) -> bool {
        self.unsorted.contains(&RowScope::All) || self.unsorted.contains(&RowScope::Row(row.clone()))
    }

    /// Forgets a row that no longer exists.
    pub(crate) fn forget(&mut self, row: RowId) {
        let row = RowScope::Row(row);
        self.recent.retain(|recent| recent.row != row);
        self.latest.remove(&row);
    }
}
