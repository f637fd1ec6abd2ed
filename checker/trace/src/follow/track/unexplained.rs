//! Describes a line that a tracker cannot explain, and then applies it all the same.
//!
//! The description is based on the rows before the line, so `why` has to come before `accept`.

use super::Tracker;
use crate::follow::why::{self, Deviation};
use crate::line::{LogLine, LogRecord};

/// The way in which an unexplained line was accepted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Acceptance {
    /// `--gaps` is given, and missing lines explain the line.
    Gap,
    /// The line remains unexplained.
    Forced,
}

impl Tracker<'_> {
    /// Describes why a line is unexplained. A line that could not be read accuses nobody. This evaluates no
    /// rule, so the line need not be the current one.
    pub(crate) fn why(&self, line: &LogLine) -> Option<Deviation> {
        let window = self.tied_windows.window_of(self.setup.system, line);
        let explainer = self.setup.explainer;
        let max_steps = self.setup.max_steps(line.number);
        // A step that changes several rows has a line for each. Some of them may have come, with others still missing.
        let start_of_open_step = self.pending.step_lines().first();

        // The first reason that applies is given.
        Some(match &line.record {
            LogRecord::Unreadable(_) => return None,
            // The line also says what the row was before (`--before`), and the earlier lines have left another row.
            LogRecord::Row(seen)
                if let Some(before) = &line.before
                    && let Some(chain) = self.broken_chain(seen, before) =>
            {
                why::other_start(explainer, seen, chain)
            }
            _ if let Some(first_line) = start_of_open_step => {
                why::unfinished_step(explainer, &self.knowledge, first_line)
            }
            LogRecord::Row(seen) => why::no_step(explainer, &self.knowledge, seen, window, max_steps),
            LogRecord::Command(exchange) => {
                why::other_reply(explainer, &self.knowledge, exchange, window, self.knows_all_for(exchange))
            }
        })
    }

    /// Accepts an unexplained line, so that later lines are checked against it.
    pub(crate) fn accept(&mut self, line: &LogLine) -> Acceptance {
        // The line becomes the current one, and an open step ends with the lines that it has so far.
        self.turn_to(line);
        self.store_pending_lines();
        match &line.record {
            LogRecord::Row(seen) => {
                let stated = self.stated_move(line, seen);
                let acceptance = self.accept_row(seen);
                let Some(stated) = stated else { return acceptance };
                stated.count(&mut self.knowledge.moves);

                // Missing lines do not explain a step that this line shows from its start to its end.
                let is_one_step = self.setup.max_steps(self.line) == 1 && stated.change.from.is_some();
                if is_one_step && !self.setup.explainer.is_declared(stated.change) {
                    Acceptance::Forced
                } else {
                    acceptance
                }
            }
            LogRecord::Command(exchange) => self.accept_exchange(exchange),
            LogRecord::Unreadable(row) => {
                self.lose_track(row.as_ref());
                Acceptance::Forced
            }
        }
    }
}
