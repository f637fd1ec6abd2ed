//! Recognises the header of a CSV file, and names the cells of each line by it.

use super::cells::{CellSplitter, Dialect, Misquoted};
use super::keyless::ImpliedKey;
use super::members::{Member, Members, Quotes};
use super::reading::Reading;
use super::relevance::is_relevant;
use super::spelling::is_field;
use super::table;
use selvedge_spec::ir::Field;
use std::borrow::Cow;

pub(crate) const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];

/// The header of a CSV file.
pub(crate) struct Header<'r> {
    reading: Reading<'r>,
    splitter: CellSplitter,
    pub(crate) columns: Vec<String>,
    /// For each column, true if its cells are read.
    is_read: Vec<bool>,
    /// True if the file has commands. A reply may then be in any column, so a line with an object is read in full.
    has_commands: bool,
}

impl<'r> Header<'r> {
    /// Splits a line into the names of columns, without asking whether they fit the declaration.
    /// A header needs several names, except in the log of one machine.
    pub(crate) fn split(reading: Reading<'r>, line: &str, separator: char) -> Option<Self> {
        let line = line.trim_end_matches(['\r', '\n']);
        let is_one_name = !line.is_empty()
            && line.chars().all(|character| character.is_alphabetic() || matches!(character, '_' | '"'));
        // Each separator is tried on each of the first lines, and a splitter takes long to build.
        if !is_one_name && !line.contains(separator) {
            return None;
        }

        let mut splitter = CellSplitter::new(Dialect { separator: separator.try_into().ok()?, is_padded: true });
        let mut columns = Vec::new();
        let add = |_, cell: Member| columns.push(cell.text().trim().to_owned());
        let count = splitter.visit(line, |_| true, add).ok()?;

        let has_enough_names = count > 1 || (is_one_name && may_lack_keys(reading));
        let is_json = columns.iter().any(|name| name.contains("\":"));
        if !has_enough_names || is_json {
            return None;
        }

        // If the names have spaces around them, the cells have them too.
        splitter.dialect.is_padded = line.split(separator).skip(1).all(|name| name.starts_with(' '));
        Some(Self { reading, splitter, columns, is_read: vec![true; count], has_commands: false })
    }

    /// Reads a line that names the columns of rows or commands. After other lines, such as a title, it needs more
    /// evidence than as the first one.
    pub(crate) fn of(reading: Reading<'r>, line: &[u8], is_first: bool) -> Option<Self> {
        let Reading { system, mapping, .. } = reading;
        let line = String::from_utf8_lossy(line);

        for header in SEPARATORS.into_iter().filter_map(|separator| Self::split(reading, &line, separator)) {
            let mut names = header.names();
            mapping.rename_in_line(system, &mut names);

            if header.describes_records(&names, is_first) {
                let has_commands = names.get("command").is_some();
                let is_read = header.columns.iter().map(|name| is_relevant(reading, name)).collect();
                return Some(Self { is_read, has_commands, ..header });
            }
        }
        None
    }

    /// Returns true if the columns are those of rows or commands. `names` are the columns after `--column` has renamed them.
    fn describes_records(&self, names: &Members, is_first: bool) -> bool {
        let Reading { system, mapping, .. } = self.reading;
        let has_state = system.entities.iter().any(|entity| table::state(entity, names).is_some());
        let has_record = has_state || names.get("command").is_some() || mapping.column("row").is_some();
        if !has_record {
            return false;
        }

        // A header such as `id,state` is accepted in any line.
        let mut key_inputs = system.commands.iter().map(|command| &command.inputs[command.key_input]);
        let has_key = system.entities.iter().any(|entity| table::has_field(system, &entity.key, names))
            || key_inputs.any(|input| names.0.iter().any(|(name, _)| is_field(name, input)));
        if has_key {
            return true;
        }

        // Without a key, other output could pass for a header, as `INFO: saved name, state` would.
        if self.columns.iter().any(|name| name.contains(['{', ':', '='])) {
            return false;
        }
        // A header such as `at,state` is accepted as the first line. Below a title, that needs a log without keys.
        is_first || (self.columns.len() > 1 && may_lack_keys(self.reading))
    }

    /// The columns as a line of empty cells.
    fn names(&self) -> Members<'_> {
        Members(self.columns.iter().map(|name| (name.into(), Member::Cell("".into(), Quotes::None))).collect())
    }

    /// Returns true if a column is named after a field, or `--column` says where that is.
    pub(crate) fn has_column_of(&self, field: &Field) -> bool {
        table::has_field(self.reading.system, field, &self.names()) || self.reading.mapping.names_column_of(field)
    }

    pub(crate) fn unread_columns(&self) -> impl Iterator<Item = &String> {
        self.columns.iter().zip(&self.is_read).filter(|(_, is_read)| !**is_read).map(|(name, _)| name)
    }

    pub(super) fn separator(&self) -> u8 {
        self.splitter.dialect.separator
    }

    pub(super) fn is_padded(&self) -> bool {
        self.splitter.dialect.is_padded
    }

    pub(super) fn has_all_cells(&self, record: &str) -> bool {
        self.splitter.visit(record.trim_end_matches(['\r', '\n']), |_| false, |_, _| {}) == Ok(self.columns.len())
    }

    /// Returns true if a line is a record by itself, and so does not continue a quote that an earlier line has left
    /// open. It then has all cells, and a state or a command among them. With the header `note,id,state`:
    ///
    /// ```text
    /// "stray quote,1,Open
    /// fine,2,Paid               a whole record, so the quote above it is never closed
    /// "a note in
    /// two lines",3,Paid         it has all cells too, but the first one ends a quoted text
    /// ```
    pub(crate) fn is_whole_record(&self, line: &str) -> bool {
        if !self.has_all_cells(line) {
            return false;
        }

        // These pieces keep their quotes, unlike the cells of the splitter.
        let mut pieces = line.split(char::from(self.separator()));
        let ends_quoted_text = pieces.clone().next().is_some_and(|first| first.ends_with('"'));
        !ends_quoted_text && pieces.any(|piece| self.is_state_or_command(piece))
    }

    /// Returns true if no name is a state or a command, or begins with a digit, as the cells of a record do.
    pub(crate) fn has_only_names(&self) -> bool {
        !self.columns.iter().any(|name| name.starts_with(char::is_numeric) || self.is_state_or_command(name))
    }

    fn is_state_or_command(&self, text: &str) -> bool {
        let reading = self.reading;
        reading.command(text).is_some()
            || reading.system.entities.iter().any(|entity| reading.state(entity, text).is_some())
    }

    /// The cells of a line that are read. Returns `None` for a line that only shapes the table, or repeats the header.
    pub(crate) fn members<'a>(&'a self, line: &'a str) -> Result<Option<Members<'a>>, String> {
        let line = line.trim_end_matches(['\r', '\n']);
        if self.only_shapes_table(line) {
            return Ok(None);
        }

        let takes_all = self.has_commands && line.contains('{');
        let mut members = Vec::new();
        let mut equals_header = true;
        let is_wanted = |index: usize| self.is_read.get(index).is_some_and(|is_read| *is_read || takes_all);
        let count = self.splitter.visit(line, is_wanted, |index, cell| {
            let name = &self.columns[index];
            equals_header = equals_header && cell.text().trim_matches(' ') == name;
            members.push((Cow::from(name), cell));
        });

        match count {
            Ok(count) if count == self.columns.len() => {
                let repeats_header = equals_header && !members.is_empty();
                Ok(if repeats_header { None } else { Some(Members(members)) })
            }
            Ok(count) => Err(format!("it has {count} cells, and the header has {}", self.columns.len())),
            Err(Misquoted::Open) => Err("a quote is not closed".to_owned()),
            Err(Misquoted::Partly(index)) => Err(format!("cell {} is only partly in quotes", index + 1)),
        }
    }

    /// The cells of a valid line in the wanted columns, whether or not the check reads them.
    pub(super) fn cells<'a>(&'a self, line: &'a str, is_wanted: impl Fn(&str) -> bool) -> Option<Members<'a>> {
        let mut members = Vec::new();
        let add = |index: usize, cell| members.push((Cow::from(&self.columns[index]), cell));
        let is_wanted = |index: usize| self.columns.get(index).is_some_and(|name| is_wanted(name));
        self.splitter.visit(line.trim_end_matches(['\r', '\n']), is_wanted, add).ok()?;
        Some(Members(members))
    }

    /// Returns true for an empty row, a ruler such as `---+---` or `|:---|`, and the number of rows as `psql`, `sqlcmd`
    /// and `mysql` print it.
    fn only_shapes_table(&self, line: &str) -> bool {
        let separator = char::from(self.separator());
        let is_ruler =
            line.chars().all(|character| character == separator || matches!(character, ' ' | '-' | '+' | ':' | '"'));
        let is_count = || line.trim_start_matches('(').trim_start_matches(char::is_numeric).starts_with(" row");
        is_ruler
            || (line.starts_with(|first: char| first == '(' || first.is_ascii_digit())
                && is_count()
                && !line.contains(separator))
    }
}

/// Returns true if the log may be that of a single machine, whose lines need no key.
fn may_lack_keys(reading: Reading) -> bool {
    ImpliedKey::of(reading).is_some()
}
