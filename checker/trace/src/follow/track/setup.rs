//! The options and tools of one search for explanations of a log, and the facts that all its trackers share.
//!
//! The `explainer` finds the outcomes that could have caused a change, and the `judge` evaluates the rules.

use crate::follow::explain::Explainer;
use crate::follow::index::IndexPlans;
use crate::follow::judge::{Judge, Watched};
use crate::options::TraceOptions;
use selvedge_spec::ir::System;
use std::cell::Cell;
use std::ops::Range;

/// The initial value of [`TraceSetup::tries_left`].
const FIRST_TRIES: usize = 50_000;

/// The purpose of a search for explanations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SearchPurpose {
    /// All lines and all rules.
    Everything,
    /// The lines and the rules of each row alone. Independent rows are ordered one by one, which scales.
    EachRow,
    /// Only the rules over several rows, which a search of each row leaves out.
    ForRules,
}

impl SearchPurpose {
    /// Returns true if the search follows all rows together, and not each row alone.
    pub(super) fn has_all_rows(self) -> bool {
        self != Self::EachRow
    }

    /// Returns true if this search is the one that reports on a rule. A rule `relates` if it reads several rows.
    pub(super) fn reports_on(self, rule: &Watched) -> bool {
        match self {
            Self::Everything => true,
            Self::EachRow => !rule.relates,
            Self::ForRules => rule.relates,
        }
    }
}

/// The parts of a search that all trackers share.
pub(crate) struct TraceSetup<'a> {
    pub(crate) system: &'a System,
    pub(super) explainer: &'a Explainer<'a>,
    pub(crate) judge: &'a Judge<'a>,
    /// The definitions of all indexes over rows.
    pub(super) plans: &'a IndexPlans<'a>,
    /// The positions in `plans` of the indexes that guards use.
    pub(super) guard_indexes: Range<usize>,
    pub(crate) options: TraceOptions,
    pub(crate) purpose: SearchPurpose,
    /// True if a guard must take all rows but its own to be unknown: steps without a line may have changed them, or
    /// other trackers follow them.
    pub(super) are_other_rows_unknown: bool,
    /// True if the lines are in order, and nothing reads another row than that of the line.
    pub(super) reads_one_row: bool,
    pub(super) is_machine: bool,
    /// The budget for ordering lines with equal instants. Each such line adds to it, and each try of a line costs 1.
    /// While it is 0, only one likely order is followed.
    pub(crate) tries_left: Cell<usize>,
    /// The number of the first line with a command.
    first_command: Cell<Option<u64>>,
    /// Set when a search of each row meets a line that could not be read and may belong to any row.
    pub(crate) has_lost_line: Cell<bool>,
    /// Set when a tracker takes a row to be created, because its first change begins in an initial state.
    pub(crate) lacks_creations: Cell<bool>,
}

impl<'a> TraceSetup<'a> {
    pub(crate) fn new(
        explainer: &'a Explainer<'a>,
        judge: &'a Judge<'a>,
        plans: &'a IndexPlans<'a>,
        guard_indexes: Range<usize>,
        options: TraceOptions,
        purpose: SearchPurpose,
    ) -> Self {
        Self {
            system: explainer.system,
            explainer,
            judge,
            plans,
            guard_indexes,
            options,
            purpose,
            are_other_rows_unknown: purpose == SearchPurpose::EachRow || options.hides_steps(),
            reads_one_row: options.reordered == 0 && !reads_other_rows(explainer, judge),
            is_machine: explainer.system.is_machine(),
            tries_left: FIRST_TRIES.into(),
            first_command: Cell::new(None),
            has_lost_line: false.into(),
            lacks_creations: false.into(),
        }
    }

    /// Notes that the line of this number has a command.
    pub(crate) fn note_command(&self, line: u64) {
        let first = self.first_command.get().unwrap_or(line);
        self.first_command.set(Some(first.min(line)));
    }

    /// Returns true if some line so far has a command.
    pub(crate) fn has_commands(&self) -> bool {
        self.first_command.get().is_some()
    }

    /// Returns true if an unreadable line with a readable key cannot have changed other rows.
    pub(crate) fn loses_only_its_row(&self) -> bool {
        !self.explainer.has_also
    }

    /// Returns true if rows change only at the lines of commands, from this line on.
    pub(super) fn shows_each_step(&self, line: u64) -> bool {
        self.options.is_complete() && self.max_steps(line) == 0
    }

    /// The greatest number of steps that may lead to the row of this line. The user sets it with `--coalesced`.
    ///
    /// The default is 1 in a log of rows. From the first command on it is 0: each step has its own line, and a row only
    /// confirms the result. So it is 1, 0 and 0 for the three lines of a row, a command and a row.
    pub(crate) fn max_steps(&self, line: u64) -> u32 {
        self.options.coalesced.unwrap_or_else(|| u32::from(self.precedes_all_commands(line)))
    }

    /// Returns true if no command comes before the line that is being checked, which has this number.
    fn precedes_all_commands(&self, line: u64) -> bool {
        let Some(first_command) = self.first_command.get() else { return true };
        if self.options.reordered == 0 {
            // Each line is checked as it comes, so this one follows the command, even if `--sort` gives it a lower
            // number.
            return false;
        }
        // The line has waited while later ones were read, and the command may be one of those.
        line < first_command
    }
}

/// Returns true if the check may read another row than that of the current line.
fn reads_other_rows(explainer: &Explainer, judge: &Judge) -> bool {
    let are_rows_related = explainer.relates_rows() || judge.relating().next().is_some();
    // A rule that reads `now` is evaluated on all rows after the last line.
    let judges_idle_rows = judge.reads_clock();
    let watches_timers_or_messages =
        explainer.system.commands.iter().any(|command| command.due.is_some() || command.from.is_some());
    are_rows_related || judges_idle_rows || watches_timers_or_messages
}
