//! Looks at the first lines of a log, and proposes the options that it needs. The reader itself never guesses.
//!
//! People follow a proposal without a second look, so it must not hide a fault. Where the lines allow two readings, a
//! question names both and nothing is proposed.
//!
//! | module | finds |
//! |---|---|
//! | `sample` | the format, and the columns of the first lines |
//! | `states` | the state after a change and before it |
//! | `deletions` | the mark of a deletion |
//! | `fields` | the key, the fields and the inputs |
//! | `results` | the commands that took place |
//! | `values` | other spellings of names, and unrelated lines |
//! | `order` | the time, and its direction |
//! | `sequence` | the need to sort, and the order of ties |
//!
//! A [`Guess`] has four kinds of results:
//!
//! - *Options* are proposed.
//! - Any *question* withdraws all options.
//! - *Notes* are only shown.
//! - A *doubt* keeps the check from establishing anything.
//!
//! The order of the guesses matters. Each takes columns away from the later ones. And many look at *steps*, the pairs
//! of consecutive lines of one row, which are known only after the key and the direction of the log.

mod deletions;
mod fields;
mod order;
mod results;
mod sample;
mod sequence;
mod states;
mod values;

pub(crate) use sample::Sample;

use crate::findings::Traced;
use crate::findings::advice::{Advice, ColumnValues};
use crate::findings::claims::LogCoverage;
use crate::options::TraceOptions;
use crate::read::reading::Reading;
use crate::read::spelling::{for_shell, is_same_name};
use crate::read::table;
use sample::{LinePair, LogColumn};
use selvedge_spec::ir::Entity;
use std::collections::BTreeMap;

/// The number of values of a column that a report shows.
const SHOWN_VALUES: usize = 3;

/// The usual names of columns, the likeliest first.
const STATE_NAMES: [&str; 6] = ["state", "status", "newstatus", "newstate", "phase", "stage"];
const COMMAND_NAMES: [&str; 4] = ["command", "activity", "concept:name", "action"];

/// Adds the advice to the result of a check, if there is any.
pub(crate) fn advise(
    sample: &Sample,
    reading: Reading,
    options: TraceOptions,
    coverage: &LogCoverage,
    traced: &mut Traced,
) {
    let is_readable = traced.read > 0 && traced.unreadable.is_empty();
    let (format, columns) = sample.columns(reading);
    let mut guess = Guess::new(reading, &columns, options, coverage, is_readable);
    guess.guess_all();

    // Unrelated lines blur all other guesses.
    let related: Vec<_>;
    if let Some(RelatedLines { condition, is_selected }) = guess.selection.take() {
        related = columns.iter().map(|column| column.only(&is_selected)).collect();
        guess = Guess::new(reading, &related, options, coverage, is_readable);
        guess.guess_all();
        guess.propose("--where", &condition);
    }

    guess.settle_questions(traced);
    let may_be_misread = (guess.is_read_backwards || guess.doubts_unexplained_lines) && guess.doubt.is_some();
    if may_be_misread && traced.broken.is_empty() {
        traced.withdraw_unexplained();
    }

    traced.summary.notes.append(&mut guess.notes);

    if !is_readable || !guess.options.is_empty() || guess.doubt.is_some() {
        let shown = columns.iter().map(|column| {
            let values = column.values().take(SHOWN_VALUES).map(str::to_owned).collect();
            ColumnValues { name: column.name.clone(), values }
        });
        traced.summary.advice =
            Some(Advice { columns: shown.collect(), options: guess.options, doubt: guess.doubt, format });
    }
}

/// A column that may have the states or the commands.
#[derive(Clone, Copy)]
struct CandidateColumn<'a> {
    column: &'a LogColumn,
    /// The number of lines in which its value is a declared state, or a declared command.
    fitting_lines: usize,
}

/// The lines that are about the declared rows, in a log that has others too.
#[derive(Clone)]
struct RelatedLines {
    /// The argument of `--where` that selects them.
    condition: String,
    /// One entry for each line of the sample.
    is_selected: Vec<bool>,
}

/// A guess in progress.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a log")]
struct Guess<'a> {
    reading: Reading<'a>,
    /// The options with which the log was checked.
    given: TraceOptions,
    coverage: &'a LogCoverage,
    /// True if some line was valid, and none unreadable. Then no line lacks a required field.
    is_readable: bool,
    /// All columns of the sample.
    all: &'a [LogColumn],
    /// The columns that have no meaning yet.
    unassigned: Vec<&'a LogColumn>,
    /// The columns that make up the key. `fields` sets them, and `steps` depends on them.
    key: Vec<&'a LogColumn>,
    /// The columns with instants. `fields` and `order` add to them.
    instants: Vec<&'a LogColumn>,
    /// The direction of the log: as the options say, until `order` has guessed it. `steps` depends on it.
    is_newest_first: bool,
    /// True if the newest line comes first, and no option says so.
    is_read_backwards: bool,
    /// True if the doubt also concerns every unexplained line.
    doubts_unexplained_lines: bool,
    /// True if the log has no key, and needs none.
    is_one_machine: bool,
    /// Set by `values` if the log has unrelated lines. `advise` then guesses again without them.
    selection: Option<RelatedLines>,
    options: Vec<String>,
    questions: Vec<String>,
    notes: Vec<String>,
    doubt: Option<String>,
}

impl<'a> Guess<'a> {
    fn new(
        reading: Reading<'a>,
        all: &'a [LogColumn],
        given: TraceOptions,
        coverage: &'a LogCoverage,
        is_readable: bool,
    ) -> Self {
        Self {
            reading,
            given,
            coverage,
            is_readable,
            all,
            unassigned: all.iter().collect(),
            key: Vec::new(),
            instants: Vec::new(),
            is_newest_first: reading.mapping.is_newest_first,
            is_read_backwards: false,
            doubts_unexplained_lines: false,
            is_one_machine: false,
            selection: None,
            options: Vec::new(),
            questions: Vec::new(),
            notes: Vec::new(),
            doubt: None,
        }
    }

    /// Withdraws all options if a question is open. Shows the questions only if a line is unreadable or unexplained.
    fn settle_questions(&mut self, traced: &Traced) {
        if self.questions.is_empty() {
            return;
        }

        self.options.clear();
        if self.is_read_backwards && traced.unexplained.is_some() {
            self.doubt.get_or_insert_with(|| "the newest line seems to come first".to_owned());
        }
        if !self.is_readable || traced.unexplained.is_some() {
            self.notes.append(&mut self.questions);
        }
    }

    /// Decides whether the log has rows or commands, and makes the guesses for that.
    fn guess_all(&mut self) {
        let reading = self.reading;
        let states = self.best_state_column();
        let commands = self.best_column("command", &COMMAND_NAMES, |value| reading.command(value).is_some());

        let has_replies = self.all.iter().any(is_within_command_or_reply);
        match (states, commands) {
            // A state in a log with replies is that of an event or an error, and does not make it a log of rows.
            _ if has_replies && self.is_readable => {}
            (Some((states, entity)), _)
                if commands.is_none_or(|commands| commands.fitting_lines <= states.fitting_lines) =>
            {
                self.guess_log_of_rows(entity, states.column);
            }
            // More lines have commands than states, but the log is readable as it is.
            (Some((states, _)), _) if self.is_readable && states.fitting_lines > 0 => {}
            (states, Some(commands)) => {
                // The reader takes a line with a key and a `state` for a row, even if it has a command too.
                if !self.is_readable && states.is_some_and(|(states, _)| states.column.is_called("state")) {
                    self.propose_column("state", "");
                }
                self.guess_log_of_commands(commands.column);
                self.guess_results();
                self.guess_order();
            }
            _ => self.guess_order(),
        }
    }

    /// The column that has the states of one entity in the most lines, with that entity.
    fn best_state_column(&self) -> Option<(CandidateColumn<'a>, &'a Entity)> {
        let reading @ Reading { system, mapping, .. } = self.reading;
        let entities = system
            .entities
            .iter()
            .filter(|entity| mapping.entity.as_ref().is_none_or(|name| entity.name.text == *name));

        // `max_by_key` takes the last of equals, so `rev` prefers the first.
        let candidates = entities.rev().filter_map(|entity| {
            let names = [table::state_column(entity).as_slice(), &STATE_NAMES].concat();
            Some((self.best_column("state", &names, |value| reading.state(entity, value).is_some())?, entity))
        });
        candidates.max_by_key(|(states, _)| states.fitting_lines)
    }

    /// The column that the user has named, or else the one with the most fitting lines, or else one with a usual name.
    fn best_column(
        &self,
        name: &str,
        usual_names: &[&str],
        fits: impl Fn(&str) -> bool,
    ) -> Option<CandidateColumn<'a>> {
        if self.reading.mapping.denies_column(name) {
            return None;
        }

        // The likeliest name has the highest rank.
        let rank = |column: &LogColumn| usual_names.iter().rev().position(|usual| column.is_called(usual));
        let best = self.all.iter().rev().max_by_key(|column| (column.count(&fits), rank(column)));
        let plausible = best.filter(|column| column.count(&fits) > 0 || rank(column).is_some());
        let column = self.named(name).pop().or(plausible)?;
        Some(CandidateColumn { column, fitting_lines: column.count(&fits) })
    }

    fn find(&self, name: &str) -> Option<&'a LogColumn> {
        self.all.iter().find(|column| is_same_name(&column.name, name))
    }

    /// The columns that the user has named for a declared name.
    fn named(&self, name: &str) -> Vec<&'a LogColumn> {
        let Some(paths) = self.reading.mapping.column(name) else { return Vec::new() };
        paths.split_terminator('+').filter_map(|path| self.resolve(path)).collect()
    }

    /// Finds the column at a path of `--column`: within the row, else within the line, else in any object.
    fn resolve(&self, path: &str) -> Option<&'a LogColumn> {
        let row = self.reading.mapping.column("row").unwrap_or("row");
        self.find(&format!("{row}.{path}"))
            .or_else(|| self.find(path))
            .or_else(|| self.all.iter().find(|column| column.is_called(path)))
    }

    fn is_part_of_key(&self, column: &LogColumn) -> bool {
        self.key.iter().any(|key| key.name == column.name)
    }

    /// Notes that a column has a meaning.
    fn take(&mut self, column: &LogColumn) {
        self.unassigned.retain(|other| other.name != column.name);
    }

    /// Returns true for the events of a watch of Kubernetes.
    fn is_watch(&self) -> bool {
        self.find("type").is_some() && self.find("object.metadata.name").is_some()
    }

    /// The pairs of consecutive lines of each row. There are none while a needed key is unknown.
    fn steps(&self) -> Vec<LinePair> {
        let entity = self.find("entity");
        let mut last_line_by_key = BTreeMap::new();
        let mut steps = Vec::new();
        // All columns have the same lines.
        let any_column = if self.is_one_machine { self.all.first() } else { self.key.first().copied() };
        for line in any_column.map_or(0..0, LogColumn::lines) {
            let Some(key) = self.key.iter().chain(&entity).map(|part| part.at(line)).collect::<Option<Vec<_>>>() else {
                continue;
            };
            if let Some(above) = last_line_by_key.insert(key, line) {
                steps.push(if self.is_newest_first {
                    LinePair { older: line, newer: above }
                } else {
                    LinePair { older: above, newer: line }
                });
            }
        }
        steps
    }

    /// Raises a doubt that also concerns the unexplained lines. `advise` takes them back, unless the check has found
    /// a broken rule or a hazard.
    fn doubt_unexplained_lines(&mut self, doubt: String) {
        self.doubts_unexplained_lines = true;
        self.doubt.get_or_insert(doubt);
    }

    /// Proposes `--column`, unless the user has given it for this name. An empty `column` says that there is none.
    fn propose_column(&mut self, name: &str, column: &str) {
        if self.reading.mapping.column(name).is_none() {
            self.propose("--column", &format!("{name}={column}"));
        }
    }

    fn propose(&mut self, option: &str, value: &str) {
        if !value.contains(char::is_control) {
            self.options.push(format!("{option} {}", for_shell(value)));
        }
    }

    /// Leaves the choice between some columns to the user.
    fn ask(&mut self, name: &str, columns: &[&LogColumn]) {
        let options: Vec<_> = columns.iter().map(|column| column_option(name, &column.name)).collect();
        self.questions.push(format!("several columns may be `{name}`: add {}", options.join(" or ")));
    }
}

fn column_option(name: &str, column: &str) -> String {
    format!("`--column {}`", for_shell(&format!("{name}={}", column.replace(char::is_control, " "))))
}

fn is_within_command_or_reply(column: &LogColumn) -> bool {
    column.name.split('.').rev().skip(1).any(|key| ["command", "reply"].contains(&key))
}
