//! Keeps all explanations of a log that are still possible.
//!
//! A line can have several explanations, and it can stand too early. Each possibility is a *history*: the rows that it
//! leaves, and the lines that it has not explained yet.
//!
//! A line is unexplained, or a rule broken, only if that is so in every history. So a limit that drops or skips a
//! history must note that in [`Losses`]. Both findings are then *incomplete*.
//!
//! For example, a command `Pay` of unknown effect gives two histories, in which the order is `Open` and `Paid`. If the
//! next line ships the order, only the second explains it, and the first is dropped.
//!
//! | module | job |
//! |---|---|
//! | this one | adds a line that is in order |
//! | `reordered` | adds a line that may be too early, with `--reordered` |
//! | `ties` | adds a *tie*, which is a run of lines with one instant, without `--reordered` |
//! | `permutations`, `likely_order` | try all orders of a tie, or one if that costs too much |
//! | `each_row` | orders the lines of each row alone, for the likely order |
//! | `lent` | keeps the histories of an independent row apart |
//! | `report` | reports what is true of every history |

mod each_row;
mod lent;
mod likely_order;
mod permutations;
mod reordered;
mod report;
mod ties;

pub(crate) use lent::LentRows;

use super::LogFinding;
use super::knowledge::Knowledge;
use super::standing::Doubt;
use super::track::{Branching, FirstBreach, LineResult, TraceSetup, Tracker};
use crate::line::LogLine;
use selvedge_spec::sort::sort_by_key;
use std::rc::Rc;

/// The greatest number of histories that are followed at the same time. A further one is dropped.
const MAX_HISTORIES: usize = 500;

/// A command of unknown effect doubles the histories: it was executed or not. With more histories than this, each
/// keeps both cases among the possible contents of its rows instead, which loses no explanation.
const MAX_DOUBLED: usize = 16;

/// One way to explain the log so far.
#[derive(Clone)]
struct History<'a> {
    tracker: Tracker<'a>,
    /// The lines that wait for an explanation, in the order of the log. Only `--reordered` lets lines wait.
    waiting: Vec<Rc<LogLine>>,
}

/// All histories that are followed. There is always one.
pub(crate) struct Histories<'a> {
    setup: &'a TraceSetup<'a>,
    all: Vec<History<'a>>,
    losses: Losses,
}

/// The ways in which the true history may have been lost.
#[derive(Clone, Copy, Default)]
struct Losses {
    /// True if a limit on the histories or their rows has dropped or skipped a history.
    by_limit: bool,
    /// True if lines with equal instants had an order that was not tried, and that may have left other rows.
    by_untried_tie: bool,
}

impl Losses {
    /// The reason that the report gives instead of an accusation, if there is a loss.
    fn doubt(self) -> Option<Doubt> {
        if self.by_untried_tie {
            Some(Doubt::TooManyTies)
        } else if self.by_limit {
            Some(Doubt::TooManyOrders)
        } else {
            None
        }
    }
}

impl<'a> Histories<'a> {
    pub(crate) fn new(setup: &'a TraceSetup<'a>) -> Self {
        Self::starting_with(setup, Tracker::new(setup))
    }

    fn starting_with(setup: &'a TraceSetup<'a>, tracker: Tracker<'a>) -> Self {
        Self { setup, all: vec![History::of(tracker)], losses: Losses::default() }
    }

    /// Returns true if a limit has dropped or skipped a history.
    pub(crate) fn is_cut(&self) -> bool {
        self.losses.by_limit
    }

    /// The rows, if all explanations agree on them.
    pub(crate) fn certain(&self) -> Option<&Knowledge<'a>> {
        match &self.all[..] {
            [only] if self.losses.doubt().is_none() => Some(&only.tracker.knowledge),
            _ => None,
        }
    }

    /// The explanation that follows the log most closely.
    pub(crate) fn first(&self) -> &Tracker<'a> {
        &self.all[0].tracker
    }

    fn first_mut(&mut self) -> &mut Tracker<'a> {
        &mut self.all[0].tracker
    }

    /// Returns true if every explanation needs further lines for its last step.
    pub(crate) fn is_within_step(&self) -> bool {
        self.all.iter().all(|history| history.tracker.is_within_step())
    }

    pub(crate) fn judge_idle_at_end(&mut self, instant: i64) {
        self.all.iter_mut().for_each(|history| history.tracker.judge_idle_at_end(instant));
    }

    /// Evaluates the rules after the last line. The log passes only if one explanation keeps all of them.
    pub(crate) fn finish(&mut self, findings: &mut Vec<LogFinding>) {
        for history in &mut self.all {
            history.tracker.finish();
        }
        self.report_common(findings);
        self.conclude();
    }

    /// Puts the best history first, which breaks no rule if possible, and then assumes least.
    fn conclude(&mut self) {
        sort_by_key(&mut self.all, |history| history.tracker.rank());
        self.doubt_broken_rules();
    }

    /// Marks the first rule that each history breaks as doubted, unless some history keeps all rules.
    fn doubt_broken_rules(&mut self) {
        if self.some_history_keeps_all_rules() {
            return;
        }
        let doubt = self.doubt_from_earlier_lines().unwrap_or(Doubt::OneOfSeveral);
        for FirstBreach { rule, line } in self.all.iter().filter_map(|history| history.tracker.first_breach) {
            self.setup.judge.standings.mark_doubted(rule, line, doubt);
        }
    }

    fn some_history_keeps_all_rules(&self) -> bool {
        self.all.iter().any(|history| history.tracker.first_breach.is_none())
    }

    /// The reason why the histories may lack the true one.
    fn doubt_from_earlier_lines(&self) -> Option<Doubt> {
        if self.setup.has_lost_line.get() { Some(Doubt::UnreadableLine) } else { self.losses.doubt() }
    }

    /// Adds a line of a log in which no line is too early.
    pub(crate) fn add_in_order(&mut self, line: &LogLine, findings: &mut Vec<LogFinding>) {
        if !self.try_line(line) {
            self.report_and_accept(line, self.doubt_from_earlier_lines(), findings);
        }
        self.report_common(findings);
    }

    /// Allows a second history after a command of unknown effect, if there is room for it.
    fn branching(&self) -> Branching {
        if self.all.len() <= MAX_DOUBLED { Branching::Allowed } else { Branching::Forbidden }
    }

    /// Keeps the histories that explain a line. If none does, it keeps all and returns false. A tracker does not apply
    /// a line that it cannot explain, so the line can then be tried again later.
    fn try_line(&mut self, line: &LogLine) -> bool {
        let branching = self.branching();
        let mut branches = Vec::new();
        let failed = self.all.extract_if(.., |history| match history.tracker.check_line(line, branching) {
            LineResult::Explained => false,
            LineResult::Ambiguous(tracker) => {
                branches.push(History::of(*tracker));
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

    /// Adds a history, or merges it with one that has the same rows and waiting lines.
    fn insert(&mut self, history: History<'a>) {
        if let Some(same) = self.all.iter_mut().find(|other| other.is_same(&history)) {
            same.tracker.merge(&history.tracker);
        } else if self.all.len() < MAX_HISTORIES {
            self.all.push(history);
        } else {
            self.losses.by_limit = true;
        }
    }
}

impl<'a> History<'a> {
    /// A history in which no line waits.
    fn of(tracker: Tracker<'a>) -> Self {
        Self { tracker, waiting: Vec::new() }
    }

    fn is_same(&self, other: &Self) -> bool {
        let number = |line: &Rc<LogLine>| line.number;
        self.waiting.iter().map(number).eq(other.waiting.iter().map(number))
            && self.tracker.has_same_rows(&other.tracker)
    }
}
