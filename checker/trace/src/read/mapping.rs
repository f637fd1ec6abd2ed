//! The user's options for reading a log: which column is what, what its values mean, and which lines count.
//!
//! For example, with `--column state=status --value Paid=P`, the line `id=7 status=P` is read as `id=7 state=Paid`.
//! In each [`Pair`] of these two options, the `name` is the declaration's, and the `text` is the log's.

use super::dates::DateOrder;
use super::line_key::is_line_key;
use super::members::{Member, Members};
use super::selection::Condition;
use super::spelling::{is_field, is_same_name};
use jiff::tz::TimeZone;
use selvedge_spec::ir::{Field, System};
use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The meaning of the order of lines that have equal instants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Ties {
    /// They happened in the order of the log
    Ordered,
    /// They may have happened in any order
    Unordered,
}

/// The way in which the lines of a log are read.
#[derive(Default)]
pub struct Mapping {
    /// The entity of rows whose line names none.
    pub entity: Option<String>,
    /// The time zone of instants that have none.
    pub zone: Option<TimeZone>,
    /// The order of day and month.
    pub date_order: Option<DateOrder>,
    /// Declared names, each with the column that has its value. An empty one says that no column has it.
    pub columns: Vec<Pair>,
    /// Declared names, each with a text that stands for it.
    pub values: Vec<Pair>,
    /// The conditions that select lines.
    pub conditions: Vec<Condition>,
    /// The column with the state or the row before the change.
    pub before: Option<String>,
    /// Columns with a text that marks a deletion.
    pub deletions: Vec<Pair>,
    /// True if the last line is the oldest.
    pub is_newest_first: bool,
    /// True if the lines are checked in the order of their instants.
    pub sorts: bool,
    /// The order of lines with equal instants. Without it, the form of a line decides.
    pub ties: Option<Ties>,
    /// True if no command without a reply was rejected.
    pub has_only_successes: bool,
    /// The milliseconds by which `at` may be later than the step.
    pub tolerance: Option<i64>,
    /// The declared names whose column some line has had so far. Renaming a line adds to them.
    pub found: RefCell<BTreeSet<String>>,
}

/// The two sides of an argument `NAME=TEXT`.
#[derive(Clone, Debug)]
pub struct Pair {
    pub(crate) name: String,
    pub(crate) text: String,
}

impl Pair {
    /// Splits an argument.
    ///
    /// # Errors
    /// If it has no name or no `=`.
    pub fn parse(argument: &str) -> Result<Self, String> {
        match argument.split_once('=') {
            Some((name, text)) if !name.is_empty() => Ok(Self { name: name.to_owned(), text: text.to_owned() }),
            _ => Err("write a name, `=` and a text".to_owned()),
        }
    }
}

impl Mapping {
    /// Returns true if no option changes the meaning of a row, a command or a reply in the wire format.
    pub(crate) fn keeps_wire_format(&self) -> bool {
        self.values.is_empty() && self.columns.iter().all(|pair| is_line_key(&pair.name))
    }

    /// Returns true if no option renames or selects anything.
    pub(crate) fn takes_lines_as_they_are(&self) -> bool {
        self.values.is_empty()
            && self.columns.is_empty()
            && self.conditions.is_empty()
            && self.before.is_none()
            && self.deletions.is_empty()
    }

    /// The column that the user has named for a declared name.
    pub(crate) fn column(&self, name: &str) -> Option<&str> {
        self.columns.iter().find(|pair| is_same_name(&pair.name, name)).map(|pair| &*pair.text)
    }

    /// Returns true if the user has said with `--column NAME=` that no column has this value.
    pub(crate) fn denies_column(&self, name: &str) -> bool {
        self.column(name) == Some("")
    }

    /// Returns true if a `--column` is given for a field, or for a part of it such as `address.city`.
    pub(crate) fn names_column_of(&self, field: &Field) -> bool {
        self.columns.iter().flat_map(|pair| first_key_and_whole(&pair.name)).any(|name| is_field(name, field))
    }

    /// The declared name for which a text stands according to `--value`.
    pub(crate) fn meaning<'n>(&self, text: &str, mut declared: impl Iterator<Item = &'n str>) -> Option<&'n str> {
        if self.values.is_empty() {
            return None;
        }
        declared.find(|name| self.values.iter().any(|pair| pair.text == text && pair.name == *name))
    }

    /// Returns true if a line has a mark of a deletion. The empty text stands for an absent value.
    pub(crate) fn marks_deletion(&self, members: &Members) -> bool {
        self.deletions.iter().any(|Pair { name, text }| {
            members.at_path(name).is_some_and(|member| member.text() == *text || (text.is_empty() && member.is_null()))
        })
    }

    /// Returns true if an option reads a column, or a part of it.
    pub(crate) fn mentions(&self, column: &str) -> bool {
        let named = self.columns.iter().map(|pair| &pair.text).chain(&self.before);
        let selecting = self.conditions.iter().map(|condition| &condition.column);
        let tested = selecting.chain(self.deletions.iter().map(|pair| &pair.name));
        // `namespace+name` joins two columns, unless one column has that very name.
        let paths = named.chain(tested).flat_map(|text| text.split('+').chain([text.as_str()]));
        paths.flat_map(first_key_and_whole).any(|name| is_same_name(name, column))
    }

    /// Describes each named column that no line has had. A slip in its name would hide the values of the right one.
    pub(crate) fn missing_columns(&self) -> Vec<String> {
        let found = self.found.borrow();
        let missing = self.columns.iter().filter(|pair| !pair.text.is_empty() && !found.contains(&pair.name));
        let describe = |Pair { name, text }: &Pair| {
            format!(
                "no line has the column `{text}`: correct `--column {name}={text}`, or say with `--column {name}=` that there is none"
            )
        };
        missing.map(describe).collect()
    }

    /// Gives the columns of a line their declared names.
    pub(crate) fn rename_in_line<'a>(&'a self, system: &System, members: &mut Members<'a>) {
        self.rename(system, members, &self.columns.iter());
    }

    /// Gives the members of a nested row their declared names. The options for a `LineKey` do not apply there.
    pub(crate) fn rename_in_row<'a>(&'a self, system: &System, members: &mut Members<'a>) {
        self.rename(system, members, &self.columns.iter().filter(|pair| !is_line_key(&pair.name)));
    }

    fn rename<'a>(&self, system: &System, members: &mut Members<'a>, pairs: &(impl Iterator<Item = &'a Pair> + Clone)) {
        if self.columns.is_empty() {
            return;
        }

        let with_column = pairs.clone().filter(|pair| !pair.text.is_empty());
        let renamed: Vec<(Cow<str>, Member)> =
            with_column.filter_map(|pair| Some((Cow::Borrowed(&*pair.name), members.joined(&pair.text)?))).collect();

        // `missing_columns` reports the names that never get here.
        let mut found = self.found.borrow_mut();
        for (name, _) in &renamed {
            if !found.contains(&**name) {
                found.insert(name.to_string());
            }
        }

        members.0.retain(|(key, _)| !pairs.clone().any(|pair| replaces(system, pair, key)));
        members.0.extend(renamed);
    }
}

/// The two names under which a line may have a path: `address` and `address.city` for `address.city`.
pub(super) fn first_key_and_whole(path: &str) -> impl Iterator<Item = &str> {
    path.split('.').take(1).chain([path])
}

/// Returns true if `--column NAME=TEXT` takes a key out of a line: `NAME` is overwritten, and `TEXT` is renamed. A `TEXT`
/// that is a field too keeps that meaning.
fn replaces(system: &System, column: &Pair, key: &str) -> bool {
    is_same_name(key, &column.name)
        || (is_same_name(key, &column.text) && !fields(system).any(|field| is_field(key, field)))
}

/// The keys and fields of all entities, and the inputs of all commands.
pub(crate) fn fields(system: &System) -> impl Iterator<Item = &Field> {
    let of_rows = system.entities.iter().flat_map(|entity| entity.fields.iter().chain([&entity.key]));
    of_rows.chain(system.commands.iter().flat_map(|command| &command.inputs))
}
