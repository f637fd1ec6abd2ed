//! Collects what the guesses have to tell the user, and decides at the end how much of it is shown.
//!
//! | kind of hint | is for | effect |
//! |---|---|---|
//! | proposal | an option that the log probably needs | It is shown. The verdict stays as it is. |
//! | question | lines that allow two readings | It withdraws all proposals. |
//! | note | anything else that is worth knowing | It is shown. The verdict stays as it is. |
//! | doubt | a sign that the check has misread the log | It keeps the check from establishing anything. |

use super::column::LogColumn;
use crate::read::mapping::Mapping;
use crate::read::quoting::for_shell;

/// The hints so far, each kind in the order in which it is shown.
pub(super) struct Hints<'a> {
    /// The options that the user has given.
    mapping: &'a Mapping,
    proposals: Vec<String>,
    questions: Vec<String>,
    notes: Vec<String>,
    /// A report has room for one doubt.
    doubt: Option<String>,
    /// True if some doubt, even one that is not shown, may account for the lines that the check could not explain.
    doubts_unexplained_lines: bool,
    /// True if the newest line seems to come first, and no option says so.
    is_read_backwards: bool,
}

/// The hints that reach the report.
pub(super) struct Conclusion {
    /// Each proposed option with its value, quoted for a shell.
    pub(super) options: Vec<String>,
    pub(super) notes: Vec<String>,
    pub(super) doubt: Option<String>,
    /// True if there is a doubt, and the unexplained lines may be the result of a wrong reading.
    pub(super) may_be_misread: bool,
}

impl<'a> Hints<'a> {
    pub(super) fn new(mapping: &'a Mapping) -> Self {
        Self {
            mapping,
            proposals: Vec::new(),
            questions: Vec::new(),
            notes: Vec::new(),
            doubt: None,
            doubts_unexplained_lines: false,
            is_read_backwards: false,
        }
    }

    /// Proposes an option with a value, unless that has a control character, which a terminal would act on.
    pub(super) fn propose(&mut self, option: &str, value: &str) {
        if !value.contains(char::is_control) {
            self.proposals.push(format!("{option} {}", for_shell(value)));
        }
    }

    /// Proposes an option that has no value.
    pub(super) fn propose_flag(&mut self, option: &str) {
        self.proposals.push(option.to_owned());
    }

    /// Proposes `--column`, unless the user has given it for this name. An empty `column` says that there is none.
    pub(super) fn propose_column(&mut self, name: &str, column: &str) {
        if self.mapping.column(name).is_none() {
            self.propose("--column", &format!("{name}={column}"));
        }
    }

    pub(super) fn ask(&mut self, question: String) {
        self.questions.push(question);
    }

    /// Leaves the choice between some columns to the user.
    pub(super) fn ask_which_column(&mut self, name: &str, columns: &[&LogColumn]) {
        let options: Vec<_> = columns.iter().map(|column| column_option(name, &column.name)).collect();
        self.ask(format!("several columns may be `{name}`: add {}", options.join(" or ")));
    }

    pub(super) fn note(&mut self, note: String) {
        self.notes.push(note);
    }

    /// Raises a doubt, unless there is one already.
    pub(super) fn doubt(&mut self, doubt: String) {
        self.doubt.get_or_insert(doubt);
    }

    /// Raises a doubt that takes the place of any earlier one.
    pub(super) fn overriding_doubt(&mut self, doubt: String) {
        self.doubt = Some(doubt);
    }

    /// Raises a doubt that may also account for the lines which the check could not explain.
    pub(super) fn doubt_unexplained_lines(&mut self, doubt: String) {
        self.doubts_unexplained_lines = true;
        self.doubt(doubt);
    }

    /// Records that the check seems to have read the log from its newest line to its oldest. Any doubt then extends to
    /// the unexplained lines.
    pub(super) fn suspect_backwards_reading(&mut self) {
        self.is_read_backwards = true;
    }

    /// Applies the effect of the questions. They are shown, as notes, only if the check has had trouble with a line.
    pub(super) fn conclude(mut self, all_lines_parse: bool, has_unexplained_line: bool) -> Conclusion {
        if !self.questions.is_empty() {
            self.proposals.clear();
            // A question about the column of the time can come with this suspicion, and raises no doubt itself.
            if self.is_read_backwards && has_unexplained_line {
                self.doubt.get_or_insert_with(|| "the newest line seems to come first".to_owned());
            }
            if !all_lines_parse || has_unexplained_line {
                self.notes.append(&mut self.questions);
            }
        }

        let may_be_misread = (self.is_read_backwards || self.doubts_unexplained_lines) && self.doubt.is_some();
        Conclusion { options: self.proposals, notes: self.notes, doubt: self.doubt, may_be_misread }
    }
}

/// The option `--column NAME=COLUMN`, as the sentence of a hint quotes it.
pub(super) fn column_option(name: &str, column: &str) -> String {
    format!("`--column {}`", for_shell(&format!("{name}={}", column.replace(char::is_control, " "))))
}
