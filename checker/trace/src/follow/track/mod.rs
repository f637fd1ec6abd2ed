//! Tracks the rows of a system along its log, and checks whether the next line fits them.
//!
//! A [`Tracker`] is one explanation of the lines so far; `order` keeps several.
//!
//! `check_line` must not apply an unexplained line, because `why` describes it from the rows before it, and another
//! order may try it again. Only `accept` applies it. What the line says about the time *before* its step stays in any
//! case: that a machine has started, that an earlier step has ended, or what `--before` claims for an unknown row.
//!
//! The *judge* evaluates the rules; all trackers share one.
//!
//! The modules below add methods to the tracker. Those that check a line, `observe` and `check_command`, keep the rule
//! above: they store its rows only if it is explained.
//!
//! | module | job |
//! |---|---|
//! | `rows`, `before` | check a line that shows a row, and its column of `--before` |
//! | `grouped`, `pending` | check and hold the lines of a step that changes several rows |
//! | `commands`, `replies`, `start` | check a line with a command |
//! | `rules`, `transactions`, `end` | evaluate the rules on the result, and after the last line |
//! | `unnamed_commands` | evaluates the rules about one command on a line that shows a row |
//! | `unexplained` | describes and accepts a line that does not fit |
//! | `tied_windows` | narrows the windows of one row in a tie |
//! | `assumptions`, `merge` | compare and merge explanations |
//! | `one_row` | follows one row apart from the others |

pub(crate) mod assumptions;
mod before;
mod commands;
mod end;
mod grouped;
mod merge;
mod one_row;
mod pending;
mod replies;
mod rows;
mod rules;
mod setup;
mod start;
mod tied_windows;
mod transactions;
mod unexplained;
mod unnamed_commands;

pub(crate) use rules::Breach;
pub(crate) use setup::{SearchPurpose, TraceSetup};
pub(crate) use unexplained::Acceptance;

use super::index::Meter;
use super::judge::LineClock;
use super::knowledge::Knowledge;
use super::symbolic::Satisfiable;
use crate::line::{LogLine, LogRecord, ObservedRow, RowId, Window};
use assumptions::Assumptions;
use before::LogHabits;
use pending::PendingLines;
use std::collections::BTreeMap;
use tied_windows::TiedWindows;
use transactions::Transactions;

/// The way in which a tracker takes a command of unknown effect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Branching {
    /// The line may be [ambiguous](LineResult::Ambiguous), with a second tracker that has not executed the command.
    Allowed,
    /// One tracker keeps both cases among the possible contents of its rows.
    Forbidden,
}

/// The result of checking a line.
pub(crate) enum LineResult<'a> {
    Explained,
    /// The line has a second explanation, with this result.
    Ambiguous(Box<Tracker<'a>>),
    /// No run explains the line. The rows are as before.
    Unexplained,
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

    // The state of the system.
    /// The rows after the last step that has ended.
    pub(crate) knowledge: Knowledge<'a>,
    /// The lines since then, which are not in `knowledge` yet.
    pending: PendingLines,
    transactions: Transactions,
    tied_windows: TiedWindows,

    // The current line.
    /// Its number in the log.
    pub(crate) line: u64,
    window: Window,
    /// If the line is a command, an instant just before its step, at which `rules` evaluates the rules that read `now`
    /// on the old rows. For example, an order is created at 9:00 and paid at 11:00, so it was still open at 11:00. That
    /// is certain only if every step has a line, so in any other log this is `None`.
    waited_until: Option<i64>,

    // The lines so far.
    checked_lines: u64,
    habits: LogHabits,

    // The merits of this explanation.
    pub(crate) assumptions: Assumptions,
    /// The rules that it breaks and that are not reported yet, by their positions in the declaration.
    pub(crate) breaches: BTreeMap<usize, Breach>,
    pub(crate) first_breach: Option<FirstBreach>,
    /// The first line that it accepts although the solver could not decide it.
    pub(crate) first_undecided_line: Option<u64>,
}

impl<'a> Tracker<'a> {
    pub(crate) fn new(setup: &'a TraceSetup<'a>) -> Self {
        Self {
            setup,
            knowledge: Knowledge::new(setup.system, setup.plans, setup.options.midway),
            pending: PendingLines::default(),
            transactions: Transactions::default(),
            tied_windows: TiedWindows::default(),
            line: 0,
            window: Window::ALL,
            waited_until: None,
            checked_lines: 0,
            habits: LogHabits::default(),
            assumptions: Assumptions::default(),
            breaches: BTreeMap::new(),
            first_breach: None,
            first_undecided_line: None,
        }
    }

    /// Returns true if a step that changes several rows still lacks some of their lines.
    pub(crate) fn is_within_step(&self) -> bool {
        !self.pending.step_lines().is_empty()
    }

    /// Forgets the windows of the previous tie.
    pub(crate) fn begin_tie(&mut self) {
        self.tied_windows = TiedWindows::default();
    }

    /// Checks a line, and updates the rows if it is explained.
    pub(crate) fn check_line(&mut self, line: &LogLine, branching: Branching) -> LineResult<'a> {
        self.turn_to(line);
        self.checked_lines += 1;
        self.waited_until = if self.setup.shows_each_step(line.number) { line.waited_until } else { None };
        self.prepare_rows(line);
        // If the line does not continue an open transaction, the breaches that waited for its end are recorded now.
        self.leave_transaction(&line.record);

        match &line.record {
            LogRecord::Row(seen) => self.check_row_line(line, seen),
            LogRecord::Unreadable(row) => {
                self.lose_track(row.as_ref());
                LineResult::Explained
            }
            // The lines of one step are consecutive, so no command can come between them.
            LogRecord::Command(_) if self.is_within_step() => LineResult::Unexplained,
            LogRecord::Command(exchange) => self.check_command(exchange, branching),
        }
    }

    /// Makes a line the current one, before any rule is evaluated for it. The judge takes `now` from the window, and
    /// another tracker may have given it a different one.
    fn turn_to(&mut self, line: &LogLine) {
        self.line = line.number;
        self.window = self.tied_windows.window_of(self.setup.system, line);
        self.setup.judge.clock.set(LineClock { window: self.window, span: line.span });
    }

    /// Makes the rows ready for a line to read them. The order matters: `start_machine` reads the row that `focus` has
    /// fetched, and the indexes must include the row that it may create.
    fn prepare_rows(&mut self, line: &LogLine) {
        let setup = self.setup;
        // If no row reads another, only the row of the line is kept at hand.
        if setup.reads_one_row
            && let Some((entity, key)) = line.record.row(setup.system)
        {
            self.knowledge.focus(entity, key);
        }
        // The first command for a machine implies that its row was created.
        self.start_machine(line);
        // Guards decide whether the line is explained, so their indexes have no budget, unlike those of rules.
        self.knowledge.refresh_indexes(setup.system, setup.guard_indexes.clone(), &Meter::new(usize::MAX));
    }

    fn check_row_line(&mut self, line: &LogLine, seen: &ObservedRow) -> LineResult<'a> {
        if !self.take_claim(line) {
            return LineResult::Unexplained;
        }

        // With `--coalesced`, the line may begin in another state than the earlier ones have left.
        let stated = if self.setup.max_steps(self.line) > 1 { self.stated_move(line, seen) } else { None };
        let result = self.observe(seen);
        if !matches!(result, LineResult::Unexplained) {
            stated.inspect(|stated| stated.count(&mut self.knowledge.moves));
            self.tied_windows.note_taken(line, seen);
        }
        result
    }

    /// Forgets all that an unreadable line may have changed. `row` is the row that it is about, if that could be read.
    fn lose_track(&mut self, row: Option<&RowId>) {
        let setup = self.setup;
        if let Some((entity, key)) = row
            && setup.loses_only_its_row()
        {
            self.knowledge.forget(setup.system, *entity, key);
        } else {
            self.knowledge.forget_all(setup.system, setup.plans);
            self.pending = PendingLines::default();
        }
    }

    /// The rows that guards read besides their own; `None` if steps without a line may have changed them, or other
    /// trackers follow them.
    fn others(&self) -> Option<&Knowledge<'a>> {
        if self.setup.are_other_rows_unknown { None } else { Some(&self.knowledge) }
    }

    /// Notes the current line for the report if the solver could not decide it. Such a line counts as explained.
    fn note_if_undecided(&mut self, answer: Satisfiable) {
        // With `--gaps`, even a refuted line would be accepted, so an undecided one needs no report.
        if answer == Satisfiable::Undecided && !self.setup.options.gaps {
            self.first_undecided_line.get_or_insert(self.line);
        }
    }

    fn store(&mut self, seen: ObservedRow) {
        self.knowledge.set_uid(seen.entity, &seen.key, seen.uid.as_ref());
        self.knowledge.put(seen.entity, &seen.key, seen.row);
    }

    /// Stores the observations that have waited for the end of a step.
    fn store_pending_lines(&mut self) {
        while let Some(seen) = self.pending.pop() {
            self.store(seen);
        }
    }
}
