//! Tracks the rows of a system along its log, and checks whether the next line fits them.

mod commands;
mod replies;
mod rows;

use super::TraceOptions;
use super::explain::Explainer;
use super::judge::Judge;
use super::knowledge::Knowledge;
use super::line::{LogLine, LogRecord, Observation};
use super::symbolic::Satisfiable;
use super::why::{self, Why};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, System};
use std::cell::Cell;
use std::collections::BTreeMap;

/// The parts of a check that all histories share.
pub(super) struct TraceSetup<'a> {
    system: &'a System,
    explainer: Explainer<'a>,
    pub(super) judge: Judge<'a>,
    pub(super) options: TraceOptions,
    /// True if each row has histories of its own.
    pub(super) is_split: bool,
    /// True if rows may have changed since their last line, or are tracked elsewhere.
    ignores_others: bool,
    /// The number of the first line with a command.
    pub(super) first_command: Cell<u64>,
}

impl<'a> TraceSetup<'a> {
    pub(super) fn new(system: &'a System, options: TraceOptions) -> Self {
        let explainer = Explainer::new(system);
        let is_split = options.reordered > 0 && !explainer.relates.contains(&true);
        let ignores_others = is_split || options.gaps || options.coalesced.is_some_and(|most| most > 1);
        let (judge, first_command) = (Judge::new(system), u64::MAX.into());
        Self { system, explainer, judge, options, is_split, ignores_others, first_command }
    }

    /// The greatest number of steps that may lead to the row of this line.
    fn most_steps(&self, line: u64) -> u32 {
        self.options.coalesced.unwrap_or(u32::from(line < self.first_command.get()))
    }
}

/// The result of checking a line.
pub(super) enum LineResult<'a> {
    Explained,
    /// The line has a second explanation, with this result.
    Ambiguous(Box<Tracker<'a>>),
    /// No run explains the line. The rows are as before.
    Unexplained,
}

/// The current world of the system according to one explanation of its log.
#[derive(Clone)]
pub(super) struct Tracker<'a> {
    setup: &'a TraceSetup<'a>,
    pub(super) knowledge: Knowledge,
    /// The lines of a step that changes further rows. `knowledge` is the world before that step.
    shown: Vec<Observation>,
    /// First observations since the last step. They may belong to the next step, so they are unknown before it.
    sighted: BTreeMap<(EntityId, Value), Observation>,
    /// The number of the current line.
    line: u64,
    /// The rules that this explanation breaks and that are not reported yet, each with its line.
    pub(super) broken: BTreeMap<usize, u64>,
    /// The first line that this explanation assumes, because the solver could not decide it.
    pub(super) undecided: Option<u64>,
}

impl<'a> Tracker<'a> {
    pub(super) fn new(setup: &'a TraceSetup<'a>) -> Self {
        let knowledge = Knowledge::new(setup.system, setup.options.midway);
        let (sighted, broken) = (BTreeMap::new(), BTreeMap::new());
        Self { setup, knowledge, shown: Vec::new(), sighted, line: 0, broken, undecided: None }
    }

    /// Returns true if both trackers explain the same further lines.
    pub(super) fn has_same_rows(&self, other: &Self) -> bool {
        (&self.shown, &self.sighted, &self.knowledge) == (&other.shown, &other.sighted, &other.knowledge)
    }

    pub(super) fn is_within_step(&self) -> bool {
        !self.shown.is_empty()
    }

    /// Checks a line, and updates the rows if it is explained. With `may_branch`, a command of unknown effect is ambiguous.
    pub(super) fn check_line(&mut self, line: &LogLine, may_branch: bool) -> LineResult<'a> {
        self.line = line.number;
        match &line.record {
            LogRecord::Row(seen) => self.observe(seen),
            LogRecord::Command(_) if self.is_within_step() => LineResult::Unexplained,
            LogRecord::Command(exchange) => self.exchange(exchange, may_branch),
        }
    }

    /// Describes why a line is unexplained.
    pub(super) fn why(&self, line: &LogLine) -> Why {
        let (explainer, most) = (&self.setup.explainer, self.setup.most_steps(line.number));
        match (self.shown.first(), &line.record) {
            (Some(first), _) => why::unfinished_step(explainer, &self.knowledge, first),
            (_, LogRecord::Row(seen)) => why::no_step(explainer, &self.knowledge, seen, most),
            (_, LogRecord::Command(exchange)) => {
                why::other_reply(explainer, &self.knowledge, exchange, self.knows_all_for(exchange))
            }
        }
    }

    /// Accepts an unexplained line, so that later lines are checked against it. Returns true if missing lines explain it.
    pub(super) fn accept(&mut self, line: &LogLine) -> bool {
        self.line = line.number;
        self.store_lines();
        match &line.record {
            LogRecord::Row(seen) => self.accept_row(seen),
            LogRecord::Command(exchange) => self.accept_exchange(exchange),
        }
    }

    /// The rows that guards and rules read besides their own.
    fn others(&self) -> Option<&Knowledge> {
        (!self.setup.ignores_others).then_some(&self.knowledge)
    }

    /// Returns true unless the solver has refuted the line.
    fn assume(&mut self, answer: Satisfiable) -> bool {
        // At worst it is a gap.
        if answer == Satisfiable::Undecided && !self.setup.options.gaps {
            self.undecided.get_or_insert(self.line);
        }
        answer != Satisfiable::No
    }

    fn record_broken(&mut self, rules: Vec<usize>) {
        for rule in rules {
            self.broken.entry(rule).or_insert(self.line);
        }
    }

    fn store(&mut self, seen: Observation) {
        self.knowledge.set_uid(seen.entity, &seen.key, seen.uid.as_ref());
        self.knowledge.put(seen.entity, &seen.key, seen.row);
    }

    /// Stores the observations that have waited for the end of a step.
    fn store_lines(&mut self) {
        while let Some(seen) = self.shown.pop().or_else(|| self.sighted.pop_last().map(|(_, seen)| seen)) {
            self.store(seen);
        }
    }
}
