//! The user's options for reading a log: which column is what, what its values mean, and which lines count.
//!
//! For example, with `--column state=status --value Paid=P`, the line `id=7 status=P` is read as `id=7 state=Paid`.
//! In each [`Pair`] of these two options, the `name` is the declaration's, and the `text` is the log's.

use super::line_key::is_line_key;
use super::members::{Member, Members};
use super::selection::Condition;
use super::spelling::{is_field, is_same_name};
use super::times::{DateOrder, TimeFormat};
use super::zone::time_zone;
use jiff::tz::TimeZone;
use selvedge_spec::ir::{Field, System, Type};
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
#[derive(Clone, Debug, Default, PartialEq, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub struct Mapping {
    /// Entity of the rows whose line names none
    #[arg(long, value_name = "NAME")]
    pub(crate) entity: Option<String>,
    /// Read a field, an input, `state`, `command`, `reply`, `at` or another key of a line from this column, such as `state=status`; repeatable
    #[arg(long = "column", value_name = "NAME=COLUMN", value_parser = Pair::parse)]
    pub(crate) columns: Vec<Pair>,
    /// Read this text as a state, a variant, a command or a result, such as `Active=in_progress`; repeatable
    #[arg(long = "value", value_name = "NAME=TEXT", value_parser = Pair::parse)]
    pub(crate) values: Vec<Pair>,
    /// Read only the lines with this text in a column, or with `COLUMN!=TEXT` those without it; repeatable
    #[arg(long = "where", value_name = "COLUMN=TEXT", value_parser = Condition::parse)]
    pub(crate) conditions: Vec<Condition>,
    /// Column with the state or the row before each change
    #[arg(long, value_name = "COLUMN")]
    pub(crate) before: Option<String>,
    /// Read lines with this text in a column as deletions; repeatable
    #[arg(long = "deletion", value_name = "COLUMN=TEXT", value_parser = Pair::parse)]
    pub(crate) deletions: Vec<Pair>,
    /// Skip lines that name a declared state or command but are no record, as other output of the program
    #[arg(long)]
    pub(crate) skip_keyless: bool,
    /// Take keys as they are, even if they differ only by blanks or look rounded
    #[arg(long)]
    pub(crate) exact_keys: bool,
    /// Begin with the last line; keeps the log in memory
    #[arg(long = "newest-first", conflicts_with_all = ["follow", "reordered"])]
    pub(crate) is_newest_first: bool,
    /// Check the lines in the order of their `at`; keeps the log in memory
    #[arg(long = "sort", conflicts_with_all = ["follow", "reordered"])]
    pub(crate) sorts: bool,
    /// Order of lines with equal instants [default: unordered in an export, ordered in the log of a service]
    #[arg(long, value_enum, value_name = "ORDER", conflicts_with = "reordered")]
    pub ties: Option<Ties>,
    /// Order of day and month in dates such as `01/02/2026`
    #[arg(long, value_enum, value_name = "ORDER")]
    pub(crate) date_order: Option<DateOrder>,
    /// Read times by this pattern of `strptime`, such as `%d/%b/%Y:%T %z`; repeatable
    #[arg(long = "time-format", value_name = "PATTERN", value_parser = TimeFormat::parse)]
    pub(crate) time_formats: Vec<TimeFormat>,
    /// Time zone of instants that have none: `UTC`, an offset such as `+01:00`, or a name such as `Europe/Berlin`
    #[arg(long = "time-zone", value_name = "ZONE", value_parser = time_zone, allow_hyphen_values = true)]
    pub(crate) zone: Option<TimeZone>,
    /// Time by which the `at` of a line may be later than its step, such as `50ms`
    #[arg(long, value_name = "DURATION", value_parser = milliseconds)]
    pub(crate) tolerance: Option<i64>,
    /// Take every command without a reply as not rejected, as in a log of activities
    #[arg(long = "succeeded")]
    pub has_only_successes: bool,
    /// Take every command without a reply as an attempt, which may have been rejected
    #[arg(long = "attempted", conflicts_with = "has_only_successes")]
    pub(crate) has_attempts: bool,
    /// The declared names whose column some line has had so far. Renaming a line adds to them.
    #[arg(skip)]
    found: RefCell<BTreeSet<String>>,
}

/// Reads a duration of at most a day.
fn milliseconds(text: &str) -> Result<i64, String> {
    let millis = text.parse::<jiff::SignedDuration>().ok().and_then(|it| i64::try_from(it.as_millis()).ok());
    millis
        .filter(|millis| (0..=86_400_000).contains(millis))
        .ok_or_else(|| "write a duration up to `24h`, such as `50ms` or `2s`".to_owned())
}

/// The two sides of an argument `NAME=TEXT`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pair {
    pub(crate) name: String,
    pub(crate) text: String,
}

impl Pair {
    pub(super) fn parse(argument: &str) -> Result<Self, String> {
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

    /// The column that `--before` names. An empty name says that there is none.
    pub(crate) fn before_column(&self) -> Option<&str> {
        self.before.as_deref().filter(|column| !column.is_empty())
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
        let value = |pair: &Pair| {
            members.at_path(&pair.text).or_else(|| members.joined(&pair.text, || names_time(system, &pair.name)))
        };
        let renamed: Vec<(Cow<str>, Member)> =
            with_column.filter_map(|pair| Some((Cow::Borrowed(&*pair.name), value(pair)?))).collect();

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
    let is_source = is_same_name(key, &column.text) || column.text.split('+').any(|part| part == key);
    is_same_name(key, &column.name) || (is_source && !fields(system).any(|field| is_field(key, field)))
}

/// Returns true for `at`, and for the name of a field that is an instant.
fn names_time(system: &System, name: &str) -> bool {
    is_same_name(name, "at")
        || fields(system).any(|field| is_field(name, field) && *system.underlying_type(&field.ty) == Type::Timestamp)
}

/// The keys and fields of all entities, and the inputs of all commands.
pub(crate) fn fields(system: &System) -> impl Iterator<Item = &Field> {
    let of_rows = system.entities.iter().flat_map(|entity| entity.fields.iter().chain([&entity.key]));
    of_rows.chain(system.commands.iter().flat_map(|command| &command.inputs))
}
