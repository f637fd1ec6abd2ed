//! Tracks the rows of a system along its log, and checks whether the next line fits them.
//!
//! A [`Tracker`] is one explanation of the lines so far; `order` keeps several. `commands` and `rows` check the two
//! kinds of lines, `before` checks the column of `--before`, and `rules` evaluates the rules on the result.
//!
//! `check_line` must not apply an unexplained line, because `why` describes it from the rows before it, and another
//! order may try it again. Only `accept` applies it.
//!
//! A *tie* is a run of lines with one instant, which may have happened in any order. The *window* of a line is the
//! range of instants at which its step may have read the clock.

pub(crate) mod assumptions;
mod before;
mod commands;
mod one_row;
mod replies;
mod rows;
mod rules;
mod setup;
mod start;
mod transactions;

pub(crate) use setup::{SearchPurpose, TraceSetup};

use super::index::Meter;
use super::knowledge::Knowledge;
use super::symbolic::Satisfiable;
use super::why::{self, Deviation};
use crate::line::{LogLine, LogRecord, ObservedRow, RowId, Window};
use assumptions::Assumptions;
use rules::Breach;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;
use transactions::Transactions;

/// The way in which an unexplained line was accepted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Acceptance {
    /// `--gaps` is given, and missing lines explain the line.
    Gap,
    /// The line remains unexplained.
    Forced,
}

/// The result of checking a line.
pub(crate) enum LineResult<'a> {
    Explained,
    /// The line has a second explanation, with this result.
    Ambiguous(Box<Tracker<'a>>),
    /// No run explains the line. The rows are as before.
    Unexplained,
}

/// An observation of a row whose content was not known.
#[derive(Clone, PartialEq, Eq)]
struct FirstSighting {
    /// The value of [`Tracker::checked_lines`] at its line. `None` with `--reordered`, where the order is unknown.
    position: Option<u64>,
    seen: ObservedRow,
}

/// The first rule that an explanation breaks. Hazards do not count.
#[derive(Clone, Copy)]
pub(crate) struct FirstBreach {
    /// The position in the declaration.
    pub(crate) rule: usize,
    pub(crate) line: u64,
}

/// The current world of the system according to one explanation of its log.
#[derive(Clone)]
pub(crate) struct Tracker<'a> {
    setup: &'a TraceSetup<'a>,
    pub(crate) knowledge: Knowledge<'a>,
    /// The lines of a step that changes further rows. `knowledge` is the world before that step.
    shown: Vec<ObservedRow>,
    /// The lines since the last step that show a row whose content was not known. Such a line may show the result of
    /// the step in progress, so its row stays unknown in `knowledge` until that step ends.
    sighted: BTreeMap<(EntityId, Value), FirstSighting>,
    transactions: Transactions,
    /// An instant until which the rows were as they are before the current line. `check_line` sets it.
    waited_until: Option<i64>,
    pub(crate) assumptions: Assumptions,
    /// The window for the further lines of each row that has had a line in the current tie.
    pub(crate) tied_rows: BTreeMap<RowId, Window>,
    /// The number of the current line. `check_line` and `accept` set it first.
    pub(crate) line: u64,
    /// The number of lines that were checked.
    checked_lines: u64,
    /// True if a line with `New`, or with an empty `--before`, has created a row.
    shows_creations: bool,
    /// True once a line has had a state in the column of `--before`.
    shows_old_states: bool,
    /// The rules that this explanation breaks and that are not reported yet.
    pub(crate) breaches: BTreeMap<usize, Breach>,
    pub(crate) first_breach: Option<FirstBreach>,
    /// The first line that this explanation assumes, because the solver could not decide it.
    pub(crate) undecided: Option<u64>,
}

impl<'a> Tracker<'a> {
    pub(crate) fn new(setup: &'a TraceSetup<'a>) -> Self {
        Self {
            setup,
            knowledge: Knowledge::new(setup.system, setup.plans, setup.options.midway),
            shown: Vec::new(),
            sighted: BTreeMap::new(),
            transactions: Transactions::default(),
            waited_until: None,
            assumptions: Assumptions::default(),
            tied_rows: BTreeMap::new(),
            line: 0,
            checked_lines: 0,
            shows_creations: false,
            shows_old_states: false,
            breaches: BTreeMap::new(),
            first_breach: None,
            undecided: None,
        }
    }

    /// Returns true if both trackers explain the same further lines.
    pub(crate) fn has_same_rows(&self, other: &Self) -> bool {
        self.shown == other.shown
            && self.sighted == other.sighted
            && self.transactions.is_same(&other.transactions)
            && self.knowledge == other.knowledge
    }

    pub(crate) fn is_within_step(&self) -> bool {
        !self.shown.is_empty()
    }

    /// Gives the window of a line to the explainer and the judge. All trackers share those, so each use of a line
    /// begins with this call.
    fn set_clock(&self, line: &LogLine) {
        let setup = self.setup;
        let row = if line.shares_window { line.row_id(setup.system) } else { None };
        let window = row.and_then(|row| self.tied_rows.get(&row).copied()).unwrap_or(line.window);
        setup.explainer.window.set(window);
        setup.judge.window.set(window);
        setup.judge.span.set(line.span);
    }

    /// Checks a line, and updates the rows if it is explained. With `may_branch`, a command of unknown effect is ambiguous.
    pub(crate) fn check_line(&mut self, line: &LogLine, may_branch: bool) -> LineResult<'a> {
        self.line = line.number;
        self.checked_lines += 1;
        self.set_clock(line);
        if self.setup.reads_one_row
            && let Some((entity, key)) = line.record.row(self.setup.system)
        {
            self.knowledge.focus(entity, key);
        }
        self.start_machine(line);
        self.knowledge.refresh(self.setup.system, self.setup.guard_indexes.clone(), &Meter::new(usize::MAX));
        self.waited_until = if self.setup.shows_each_step(line.number) { line.waited_until } else { None };
        self.leave_transaction(&line.record);

        match &line.record {
            LogRecord::Row(seen) => self.check_row_line(line, seen),
            LogRecord::Unreadable(row) => {
                self.lose_track(row.as_ref());
                LineResult::Explained
            }
            // The lines of one step are consecutive, so no command can come between them.
            LogRecord::Command(_) if self.is_within_step() => LineResult::Unexplained,
            LogRecord::Command(exchange) => self.check_command(exchange, may_branch),
        }
    }

    fn check_row_line(&mut self, line: &LogLine, seen: &ObservedRow) -> LineResult<'a> {
        if let Some(before) = &line.before {
            if self.broken_chain(seen, before).is_some() {
                return LineResult::Unexplained;
            }
            self.note_kind_of_claim(seen, before);
            self.adopt_claim(seen, before);
        }

        let result = self.observe(seen);
        if line.shares_window && !matches!(result, LineResult::Unexplained) {
            // The row's next line in this tie shows steps after this one. But `timeline` forgets the instant of a
            // deleted row, so the window after a deletion has no start here either.
            let unlimited = Window { last: line.window.last, ..Window::default() };
            let window = if seen.row.is_some() { line.window.end(line.lag) } else { unlimited };
            self.tied_rows.insert((seen.entity, seen.key.clone()), window);
        }
        result
    }

    /// Forgets all that an unreadable line may have changed. `row` is the row that it is about, if that could be read.
    fn lose_track(&mut self, row: Option<&(EntityId, Value)>) {
        let setup = self.setup;
        if let Some((entity, key)) = row
            && setup.loses_only_its_row()
        {
            self.knowledge.forget(setup.system, *entity, key);
        } else {
            // Every row becomes unknown, as with `--midway`. The counts of moves are only for the summary, and stay.
            let moves = std::mem::take(&mut self.knowledge.moves);
            self.knowledge = Knowledge::new(setup.system, setup.plans, true);
            self.knowledge.moves = moves;
            self.shown.clear();
            self.sighted.clear();
        }
    }

    /// Describes why a line is unexplained. A line that could not be read accuses nobody.
    pub(crate) fn why(&self, line: &LogLine) -> Option<Deviation> {
        self.set_clock(line);
        let explainer = self.setup.explainer;
        let max_steps = self.setup.max_steps(line.number);
        if let LogRecord::Row(seen) = &line.record
            && let Some(before) = &line.before
            && let Some(chain) = self.broken_chain(seen, before)
        {
            return Some(why::other_start(self.setup.system, seen, chain));
        }

        Some(match (self.shown.first(), &line.record) {
            (_, LogRecord::Unreadable(_)) => return None,
            (Some(first), _) => why::unfinished_step(explainer, &self.knowledge, first),
            (_, LogRecord::Row(seen)) => why::no_step(explainer, &self.knowledge, seen, max_steps),
            (_, LogRecord::Command(exchange)) => {
                why::other_reply(explainer, &self.knowledge, exchange, self.knows_all_for(exchange))
            }
        })
    }

    /// Accepts an unexplained line, so that later lines are checked against it.
    pub(crate) fn accept(&mut self, line: &LogLine) -> Acceptance {
        self.line = line.number;
        self.set_clock(line);
        self.store_waiting_lines();
        match &line.record {
            LogRecord::Row(seen) => self.accept_row(seen),
            LogRecord::Command(exchange) => self.accept_exchange(exchange),
            LogRecord::Unreadable(row) => {
                self.lose_track(row.as_ref());
                Acceptance::Forced
            }
        }
    }

    /// The rows that guards read besides their own.
    fn others(&self) -> Option<&Knowledge<'a>> {
        if self.setup.ignores_others { None } else { Some(&self.knowledge) }
    }

    /// Gives a line the benefit of the doubt: returns true unless the solver has refuted it. An undecided line is noted
    /// for the report.
    fn assume(&mut self, answer: Satisfiable) -> bool {
        // With `--gaps`, even a refuted line would be accepted, so an undecided one needs no report.
        if answer == Satisfiable::Undecided && !self.setup.options.gaps {
            self.undecided.get_or_insert(self.line);
        }
        answer != Satisfiable::No
    }

    fn store(&mut self, seen: ObservedRow) {
        self.knowledge.set_uid(seen.entity, &seen.key, seen.uid.as_ref());
        self.knowledge.put(seen.entity, &seen.key, seen.row);
    }

    /// Stores the observations that have waited for the end of a step.
    fn store_waiting_lines(&mut self) {
        while let Some(seen) = self.shown.pop() {
            self.store(seen);
        }
        while let Some((_, sighting)) = self.sighted.pop_last() {
            self.store(sighting.seen);
        }
    }
}
