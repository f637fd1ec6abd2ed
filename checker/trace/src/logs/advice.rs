//! Looks at the first lines of a log that could not be read, and guesses the options that it needs. The reader itself
//! never guesses: these are only proposed.

use super::csv::{Header, SEPARATORS};
use super::envelope::{WRAPPERS, members_of};
use super::lenient::Reading;
use super::members::Members;
use super::records::MOST_TITLE_LINES;
use super::spelling::{self, DateOrder, folded, is_field, is_same_name};
use super::table;
use jiff::tz::TimeZone;
use selvedge_spec::ir::{Entity, Field, System, Type};
use selvedge_spec::names::nearest;
use serde::Serialize;

/// The greatest numbers of lines and bytes that are looked at.
const MOST_LINES: usize = 1_000;
const MOST_BYTES: usize = 1 << 20;

/// The greatest number of columns, and of different values of each, that are remembered.
const MOST_COLUMNS: usize = 100;
const MOST_VALUES: usize = 100;

/// The number of values of a column that a report shows.
const SHOWN_VALUES: usize = 3;

/// The greatest number of objects around a value that counts as a column.
const MOST_DEPTH: usize = 3;

/// The usual names of columns, the likeliest first.
const STATE_NAMES: [&str; 5] = ["status", "newstatus", "newstate", "phase", "stage"];
const COMMAND_NAMES: [&str; 3] = ["activity", "concept:name", "action"];
const CASE_NAMES: [&str; 4] = ["id", "caseid", "case", "case:concept:name"];

/// The columns of a log, and the options that probably fit them.
#[derive(Clone, Debug, Default, Serialize)]
pub(super) struct Advice {
    pub(super) columns: Vec<Column>,
    /// Each option with its value, quoted for a shell.
    pub(super) options: Vec<String>,
}

#[derive(Clone, Debug, Serialize)]
pub(super) struct Column {
    /// The name. Those of nested objects come before it, with dots.
    pub(super) name: String,
    /// Different values that are not absent.
    pub(super) values: Vec<String>,
}

/// The first lines of a log.
#[derive(Default)]
pub(super) struct Sample {
    lines: Vec<String>,
    bytes: usize,
}

impl Sample {
    pub(super) fn add(&mut self, line: &[u8]) {
        if self.lines.len() < MOST_LINES && self.bytes + line.len() <= MOST_BYTES {
            self.bytes += line.len();
            self.lines.push(String::from_utf8_lossy(line).into_owned());
        }
    }

    pub(super) fn advice(&self, reading: Reading) -> Advice {
        let mut columns = self.columns(reading.system);
        let mut guess = Guess { reading, columns: columns.iter().collect(), options: Vec::new() };
        guess.all();
        let options = guess.options;

        columns.iter_mut().for_each(|column| column.values.truncate(SHOWN_VALUES));
        Advice { columns, options }
    }

    fn columns(&self, system: &System) -> Vec<Column> {
        let mut columns = Vec::new();
        if let Some((header, lines)) = table_in(&self.with_quoted_line_ends()) {
            let rows = lines.iter().filter_map(|line| header.members(line).ok()?);
            rows.for_each(|members| add_columns(&mut columns, "", &members, 0));
        } else {
            let lines = self.lines.iter().filter_map(|line| members_of(system, line));
            lines.for_each(|members| add_columns(&mut columns, "", &members, 0));
        }
        columns
    }

    /// The lines, with those joined that a quoted cell spans.
    fn with_quoted_line_ends(&self) -> Vec<String> {
        let mut joined: Vec<String> = Vec::new();
        let mut is_quoted = false;
        for line in &self.lines {
            match joined.last_mut() {
                Some(last) if is_quoted => last.push_str(line),
                _ => joined.push(line.clone()),
            }
            is_quoted ^= line.matches('"').count() % 2 == 1;
        }
        joined
    }
}

/// The first line that has as many cells as most lines after it, and those lines.
fn table_in(lines: &[String]) -> Option<(Header, &[String])> {
    lines.iter().enumerate().take(MOST_TITLE_LINES).find_map(|(index, line)| {
        let rest = &lines[index + 1..];
        let is_header = |header: &Header| {
            let names = header.columns.iter().filter(|name| !name.is_empty()).count();
            let fitting = rest.iter().filter(|line| header.members(line).is_ok()).count();
            names > 1 && fitting * 2 > rest.len() && !line.contains(['{', '='])
        };

        let headers = SEPARATORS.into_iter().filter_map(|separator| Header::split(line, separator));
        Some((headers.filter(is_header).max_by_key(|header| header.columns.len())?, rest))
    })
}

fn add_columns(columns: &mut Vec<Column>, prefix: &str, members: &Members, depth: usize) {
    for (key, member) in &members.0 {
        let name = format!("{prefix}{key}");
        let text = member.text();
        if let Ok((inner, _)) = Members::of_json(&text)
            && depth < MOST_DEPTH
            && !inner.0.is_empty()
        {
            add_columns(columns, &format!("{name}."), &inner, depth + 1);
            continue;
        }

        if columns.len() < MOST_COLUMNS && columns.iter().all(|column| column.name != name) {
            columns.push(Column { name: name.clone(), values: Vec::new() });
        }
        let Some(Column { values, .. }) = columns.iter_mut().find(|column| column.name == name) else { continue };
        if values.len() < MOST_VALUES && !member.is_null() && !values.iter().any(|value| value == text.trim()) {
            values.push(text.trim().to_owned());
        }
    }
}

impl Column {
    /// The path of the object that has the column, with a dot at its end, and its own name.
    fn split(&self) -> (&str, &str) {
        self.name.split_at(self.name.rfind('.').map_or(0, |dot| dot + 1))
    }

    fn is_called(&self, name: &str) -> bool {
        is_same_name(self.split().1, name)
    }

    /// The percentage of the values that have a property.
    fn share(&self, has: impl Fn(&str) -> bool) -> usize {
        self.values.iter().filter(|value| has(value)).count() * 100 / self.values.len().max(1)
    }
}

/// A guess in progress.
struct Guess<'a> {
    reading: Reading<'a>,
    /// The columns that have no meaning yet.
    columns: Vec<&'a Column>,
    options: Vec<String>,
}

impl<'a> Guess<'a> {
    fn all(&mut self) {
        let Reading { system, mapping, .. } = self.reading;
        let mut instants: Vec<&Column> = self.take_named("at", |column| column.name == "at").into_iter().collect();
        let needs_at = instants.is_empty() && system.reads_clock();

        let reading = self.reading;
        let entities =
            system.entities.iter().filter(|it| mapping.entity.as_ref().is_none_or(|name| it.name.text == *name));
        let rows = entities.rev().filter_map(|entity| {
            let names = [&["state"], table::state_column(entity).as_slice(), &STATE_NAMES].concat();
            Some((self.best("state", &names, |value| reading.state(entity, value).is_some())?, entity))
        });
        let rows = rows.max_by_key(|((share, _), _)| *share);
        let commands = self
            .best("command", &[&["command"], &COMMAND_NAMES[..]].concat(), |value| reading.command(value).is_some());

        match (rows, commands) {
            (Some(((share, column), entity)), _) if commands.is_none_or(|(other, _)| other <= share) => {
                instants.extend(self.rows(entity, column));
            }
            (rows, Some((_, column))) => {
                if rows.is_some_and(|((_, state), _)| state.is_called("state")) {
                    self.propose("--column", "state=");
                }
                instants.extend(self.activities(column));
            }
            _ => {}
        }

        let is_instant = |column: &&&Column| {
            column.share(|value| is_instant(value, DateOrder::Dmy) || is_instant(value, DateOrder::Mdy)) > 50
        };
        if let Some(column) = self.columns.iter().find(is_instant).copied().filter(|_| needs_at) {
            self.propose("--column", &format!("at={}", column.name));
            instants.push(column);
        }
        self.instants(&instants);
    }

    /// The column that the user has named, or else the one with the most fitting values, or else one with a usual name.
    fn best(&self, name: &str, usual: &[&str], fits: impl Fn(&str) -> bool) -> Option<(usize, &'a Column)> {
        let named = self.reading.mapping.column(name);
        let named = self.columns.iter().find(|column| named.is_some_and(|named| is_same_name(&column.name, named)));

        let rank = |column: &Column| usual.iter().rev().position(|usual| column.is_called(usual));
        let best = self.columns.iter().rev().max_by_key(|column| (column.share(&fits), rank(column)));
        let best = best.filter(|column| column.share(&fits) > 0 || rank(column).is_some());
        named.or(best).map(|column| (column.share(&fits), *column))
    }

    /// Proposes the options for a log of rows. Returns the columns with instants.
    fn rows(&mut self, entity: &Entity, state: &Column) -> Vec<&'a Column> {
        let Reading { system, mapping, .. } = self.reading;
        if system.entities.len() > 1
            && mapping.entity.is_none()
            && !self.columns.iter().any(|it| it.is_called("entity"))
        {
            self.propose("--entity", entity.name.as_str());
        }

        let (path, name) = state.split();
        let is_read = path.split_terminator('.').all(|key| key == "row" || WRAPPERS.contains(&key));
        let has_neighbours =
            self.columns.iter().any(|column| column.split().0 == path && is_field(column.split().1, &entity.key));
        let is_nested = !is_read && has_neighbours;
        if is_nested && mapping.column("row").is_none() {
            self.propose("--column", &format!("row={}", path.trim_end_matches('.')));
        }

        // Within the object of the row, a column has its own name. Else it has its path in the line.
        let path = if is_read || is_nested { path } else { "" };
        let is_known =
            is_same_name(name, "state") || table::state_column(entity).is_some_and(|own| is_same_name(name, own));
        if mapping.column("state").is_none() && !(is_known && state.split().0 == path) {
            self.propose("--column", &format!("state={}", &state.name[path.len()..]));
        }

        let reading = self.reading;
        let states: Vec<_> = entity.states.iter().map(|state| state.name.as_str()).collect();
        self.values(state, &states, |value| reading.state(entity, value).is_some());

        let fields: Vec<_> = std::iter::once(&entity.key).chain(&entity.fields).collect();
        self.fields(entity, &fields, path)
    }

    /// The same for a log of commands by name.
    fn activities(&mut self, column: &Column) -> Vec<&'a Column> {
        let reading = self.reading;
        if !column.is_called("command") && reading.mapping.column("command").is_none() {
            self.propose("--column", &format!("command={}", column.name));
        }

        let names: Vec<_> = reading.system.commands.iter().map(|command| command.name.as_str()).collect();
        self.values(column, &names, |value| reading.command(value).is_some());

        let commands: Vec<_> = column.values.iter().filter_map(|value| reading.command(value)).collect();
        let Some(first) = commands.first().copied().or(reading.system.commands.first()) else { return Vec::new() };
        let mut inputs = vec![&first.inputs[first.key_input]];
        for input in commands.iter().flat_map(|command| &command.inputs) {
            if inputs.iter().all(|known| known.wire != input.wire) {
                inputs.push(input);
            }
        }
        self.fields(reading.system.entity(first.entity), &inputs, column.split().0)
    }

    /// Proposes a declared name for each unknown value that is similar to one which the column lacks.
    fn values(&mut self, column: &Column, names: &[&str], is_known: impl Fn(&str) -> bool) {
        self.columns.retain(|other| other.name != column.name);
        let unused =
            || names.iter().copied().filter(|name| !column.values.iter().any(|value| is_same_name(value, name)));

        for value in column.values.iter().filter(|value| !is_known(value)) {
            let near = nearest(value, unused()).or_else(|| unused().find(|name| contains_name(value, name)));
            if let Some(name) = near {
                self.propose("--value", &format!("{name}={value}"));
            }
        }
    }

    /// Finds the column of each field, of which the first is the key. Returns those with instants.
    fn fields(&mut self, entity: &Entity, fields: &[&Field], path: &str) -> Vec<&'a Column> {
        let system = self.reading.system;
        let mut found: Vec<_> = Vec::new();
        for field in fields {
            let is_its =
                |name: &str| is_field(name, field) || table::column(field).is_some_and(|own| is_same_name(name, own));
            found.push(self.take_named(&field.wire, |column| column.name.strip_prefix(path).is_some_and(is_its)));
        }

        for (index, field) in fields.iter().enumerate() {
            if found[index].is_some() || self.reading.mapping.names_column_of(field) {
                continue;
            }

            let own =
                [format!("{}{}", entity.name, field.name), format!("{}id", entity.name), entity.name.text.clone()];
            let keys = own.iter().map(String::as_str).chain(CASE_NAMES).filter(|_| index == 0);
            let within = || self.columns.iter().copied().filter(|column| column.name.starts_with(path));
            let column = keys.into_iter().find_map(|name| within().find(|column| column.is_called(name)));
            let Some(column) = column.or_else(|| within().find(|it| contains_name(it.split().1, field.name.as_str())))
            else {
                continue;
            };

            self.propose("--column", &format!("{}={}", field.name, &column.name[path.len()..]));
            self.columns.retain(|other| other.name != column.name);
            found[index] = Some(column);
        }

        let has_instants =
            |field: &Field| *system.underlying_type(&field.ty) == Type::Timestamp && !table::is_in_utc(field);
        fields.iter().zip(found).filter(|(field, _)| has_instants(field)).filter_map(|(_, column)| column).collect()
    }

    /// Proposes the options without which some instants are ambiguous.
    fn instants(&mut self, columns: &[&Column]) {
        let mapping = self.reading.mapping;
        let values = || columns.iter().flat_map(|column| &column.values);
        let count =
            |zone: Option<&TimeZone>, order| values().filter(|it| spelling::instant(it, zone, order).is_ok()).count();

        let utc = Some(&TimeZone::UTC);
        let (days_first, months_first) = (count(utc, Some(DateOrder::Dmy)), count(utc, Some(DateOrder::Mdy)));
        let likelier = if months_first > days_first { DateOrder::Mdy } else { DateOrder::Dmy };
        if mapping.date_order.is_none() && days_first.max(months_first) > count(utc, None) {
            self.propose("--date-order", if likelier == DateOrder::Mdy { "mdy" } else { "dmy" });
        }
        if mapping.zone.is_none() && count(utc, Some(likelier)) > count(None, Some(likelier)) {
            self.propose("--time-zone", "UTC");
        }
    }

    /// Takes the column that the user has named, or else one that needs no option.
    fn take_named(&mut self, name: &str, is_its: impl Fn(&Column) -> bool) -> Option<&'a Column> {
        let position = match self.reading.mapping.column(name) {
            Some(named) => {
                self.columns.iter().position(|column| is_same_name(&column.name, named) || column.is_called(named))
            }
            None => self.columns.iter().position(|column| is_its(column)),
        };
        Some(self.columns.remove(position?))
    }

    fn propose(&mut self, option: &str, value: &str) {
        if !value.contains(char::is_control) {
            self.options.push(format!("{option} {}", for_shell(value)));
        }
    }
}

fn is_instant(text: &str, order: DateOrder) -> bool {
    spelling::instant(text, Some(&TimeZone::UTC), Some(order)).is_ok()
}

/// Returns true if a text begins or ends with a name, as `guest_email` does.
fn contains_name(text: &str, name: &str) -> bool {
    let [text, name] = [text, name].map(|own| folded(own).collect::<String>());
    text.ends_with(&name) || (name.len() > 2 && text.starts_with(&name))
}

/// A word as a POSIX shell reads it.
pub(super) fn for_shell(word: &str) -> String {
    if word.chars().all(|own| own.is_alphanumeric() || "_-=.:/@+,".contains(own)) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}
