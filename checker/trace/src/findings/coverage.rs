//! The facts about a log that limit what it can show. The reader collects them, for the checklist and the advice.

use crate::follow::track::assumptions::Assumptions;
use crate::line::RowId;
use crate::read::ignored_times::IgnoredTimes;
use selvedge_engine::__private::support::numbers::plural;
use selvedge_spec::ir::System;

/// The facts about a log that limit what it can show.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a log")]
pub(crate) struct LogCoverage {
    pub(crate) commands: u64,
    /// The number of commands that have neither a reply nor a result.
    pub(crate) without_reply: u64,
    /// The number of commands whose reply or result is a rejection.
    pub(crate) error_replies: u64,
    /// The assumptions that were needed to explain the log: that commands without a reply were `rejected`, that lines
    /// with one instant were `reordered`, or that a machine was new at its first command.
    pub(crate) assumptions: Assumptions,
    /// True if lines without a key were read as those of one machine.
    pub(crate) is_keyless: bool,
    /// True if the lines do not have the form in which a service writes them, as in the export of a table.
    pub(crate) has_exported_lines: bool,
    /// True if the lines of one row can say something about another, so that all lines need one order.
    pub(crate) are_rows_related: bool,
    /// The rows that are unexplained or break a rule.
    pub(crate) deviating_rows: Vec<RowId>,
    pub(crate) ignored_times: Vec<IgnoredTimes>,
    /// The first line that begins with an earlier time than the previous line of its row.
    pub(crate) prefix_goes_back: Option<u64>,
    /// A sign that an export has damaged a key, in words.
    pub(crate) damaged_key: Option<String>,
    /// True if sorting the lines may change some finding.
    pub(crate) needs_sorting: bool,
    /// True if sorting may change the findings of every row that deviates.
    pub(crate) deviates_only_unsorted: bool,
    /// The number of lines that `--where` has not selected.
    pub(crate) unselected: u64,
    /// True if a line that shows a row or its deletion may stand for a step, whose command is then unknown.
    pub(crate) has_steps_without_command: bool,
    /// True if the last step lacks the lines of some rows that it changed.
    pub(crate) ends_within_step: bool,
    /// The number of the first line in which no record of the system was found, such as other output of the program.
    pub(crate) first_ordinary: Option<u64>,
    /// The number of lines that show a whole change: they also give the state or the row before it.
    pub(crate) changes: u64,
    /// True if the log lacks the creation of a row: its first line is a change that, according to `--before`, begins in
    /// an initial state.
    pub(crate) lacks_creations: bool,
    /// The reason why the log was not read to its end.
    pub(crate) stop: Option<String>,
}

impl LogCoverage {
    /// Says in which ways the log was not taken literally.
    pub(crate) fn notes(&self, system: &System) -> Vec<String> {
        let mut notes = Vec::new();
        if self.is_keyless {
            let key = &system.entities[0].key.name;
            notes.push(format!(
                "the log has no key, so it is read as one machine: if it has several, add `--column {key}=COLUMN`"
            ));
        }
        if let Some(first) = self.assumptions.reordered.first {
            let places = plural(self.assumptions.reordered.count, "place");
            notes.push(format!(
                "lines with equal instants were reordered in {places}, first at line {first}: if the log has their true order, add `--ties ordered`"
            ));
        }
        notes
    }
}
