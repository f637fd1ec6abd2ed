//! Collects what the guesses have to tell the user.
//!
//! | kind of hint | is for | effect |
//! |---|---|---|
//! | proposal | an option that the log probably needs | The log does not pass. |
//! | doubt | a sign that the check has misread the log | The log does not pass. |
//! | question | lines that allow two readings | It is a doubt, and withdraws all proposals. |
//! | note | anything else that is worth knowing | The verdict stays as it is. |
//!
//! So some option must settle each proposal and each doubt, also if the guess is wrong. An option that leaves out lines
//! or relaxes the check is never proposed: a doubt or a note names it, with the condition under which it is right.

use super::column::LogColumn;
use crate::read::mapping::Mapping;
use crate::read::quoting::for_shell;

/// The hints so far, each kind in the order in which it is shown.
pub(super) struct Hints<'a> {
    /// The options that the user has given.
    mapping: &'a Mapping,
    /// Each option with its value, quoted for a shell.
    pub(super) proposals: Vec<String>,
    pub(super) doubts: Vec<String>,
    pub(super) notes: Vec<String>,
    has_question: bool,
    /// True if a column is proposed as `at`.
    pub(super) has_time: bool,
    /// True if some doubt may account for the lines that the check could not explain.
    pub(super) doubts_unexplained_lines: bool,
}

impl<'a> Hints<'a> {
    pub(super) fn new(mapping: &'a Mapping) -> Self {
        let [proposals, doubts, notes] = Default::default();
        Self {
            mapping,
            proposals,
            doubts,
            notes,
            has_question: false,
            has_time: false,
            doubts_unexplained_lines: false,
        }
    }

    /// Proposes an option with a value, unless that has a control character, which a terminal would act on.
    pub(super) fn propose(&mut self, option: &str, value: &str) {
        if value.contains(char::is_control) {
            self.doubt(format!("the log seems to need `{option} {}`", value.escape_debug()));
        } else {
            self.propose_flag(&format!("{option} {}", for_shell(value)));
        }
    }

    /// Proposes an option that has no value.
    pub(super) fn propose_flag(&mut self, option: &str) {
        if !self.has_question {
            self.proposals.push(option.to_owned());
        }
    }

    /// Proposes `--column`, unless the user has given it for this name. An empty `column` says that there is none.
    pub(super) fn propose_column(&mut self, name: &str, column: &str) {
        if self.mapping.column(name).is_none() {
            self.propose("--column", &format!("{name}={column}"));
        }
    }

    pub(super) fn ask(&mut self, question: String) {
        self.has_question = true;
        self.proposals.clear();
        self.doubt(question);
    }

    /// Leaves the choice between some columns to the user.
    pub(super) fn ask_which_column(&mut self, name: &str, columns: &[&LogColumn]) {
        let options: Vec<_> = columns.iter().map(|column| column_option(name, &column.name)).collect();
        self.ask(format!("several columns may be `{name}`: add {}", options.join(" or ")));
    }

    pub(super) fn note(&mut self, note: String) {
        self.notes.push(note);
    }

    pub(super) fn doubt(&mut self, doubt: String) {
        if !self.doubts.contains(&doubt) {
            self.doubts.push(doubt);
        }
    }

    /// Raises a doubt that may also account for the lines which the check could not explain.
    pub(super) fn doubt_unexplained_lines(&mut self, doubt: String) {
        self.doubts_unexplained_lines = true;
        self.doubt(doubt);
    }
}

/// The option `--column NAME=COLUMN`, as the sentence of a hint quotes it.
pub(super) fn column_option(name: &str, column: &str) -> String {
    quoted_option("--column", &format!("{name}={column}"))
}

pub(super) fn quoted_option(option: &str, value: &str) -> String {
    format!("`{option} {}`", for_shell(&value.replace(char::is_control, " ")))
}
