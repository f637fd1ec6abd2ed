//! Splits the lines of a CSV file into cells, and names them by its header.

use super::mapping::Mapping;
use super::members::{Member, Members, Quotes};
use super::spelling::is_field;
use super::table;
use selvedge_spec::ir::System;
use std::borrow::Cow;

pub(super) const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];

/// The header of a CSV file.
pub(super) struct Header {
    separator: char,
    pub(super) columns: Vec<String>,
    /// True if the names have spaces around them. Then the cells have them too.
    is_padded: bool,
}

impl Header {
    /// Takes any line with several cells for a header.
    pub(super) fn split(line: &str, separator: char) -> Option<Self> {
        let line = line.trim_end_matches(['\r', '\n']);
        let cells = cells(line, separator, true).ok().filter(|cells| cells.len() > 1)?;
        let is_padded = line.split(separator).skip(1).all(|name| name.starts_with(' '));
        let columns = cells.iter().map(|cell| cell.text().trim().to_owned()).collect();
        Some(Self { separator, columns, is_padded })
    }

    /// Reads a line that names the columns of rows or commands. After other lines, such as a title, it needs more
    /// evidence than as the first one.
    pub(super) fn of(system: &System, mapping: &Mapping, line: &[u8], is_first: bool) -> Option<Self> {
        let line = String::from_utf8_lossy(line);
        let mut headers = SEPARATORS.into_iter().filter_map(|separator| Self::split(&line, separator));

        headers.find(|header| {
            let names = header.columns.iter().map(|name| (name.into(), Member::Cell("".into(), Quotes::None)));
            let mut names = Members(names.collect());
            mapping.rename(system, &mut names, false);

            let has_state = system.entities.iter().any(|entity| table::state(entity, &names).is_some());
            let has_record = has_state || names.get("command").is_some() || mapping.column("row").is_some();

            let mut inputs = system.commands.iter().map(|command| &command.inputs[command.key_input]);
            let has_key = system.entities.iter().any(|entity| table::has(system, &entity.key, &names))
                || inputs.any(|input| names.0.iter().any(|(name, _)| is_field(name, input)));
            let has_only_names = header.columns.iter().all(|name| !name.contains(['{', ':', '=']));
            has_record && (has_key || (is_first && has_only_names))
        })
    }

    /// The cells of a line. Returns `None` for one that only shapes the table: an empty row, a rule, the number of
    /// rows as `psql` prints it, or the header again.
    pub(super) fn members<'a>(&'a self, line: &'a str) -> Result<Option<Members<'a>>, String> {
        let line = line.trim_end_matches(['\r', '\n']);
        let is_rule = line.chars().all(|own| own == self.separator || matches!(own, ' ' | '-' | '+' | '"'));
        let is_count = line.starts_with('(') && (line.ends_with(" rows)") || line == "(1 row)");
        if is_rule || (is_count && !line.contains(self.separator)) {
            return Ok(None);
        }

        let cells = cells(line, self.separator, self.is_padded)?;
        if cells.len() != self.columns.len() {
            return Err(format!("it has {} cells, and the header has {}", cells.len(), self.columns.len()));
        }
        if cells.iter().zip(&self.columns).all(|(cell, name)| cell.text().trim_matches(['\u{feff}', ' ']) == name) {
            return Ok(None);
        }

        Ok(Some(Members(self.columns.iter().map(Cow::from).zip(cells).collect())))
    }
}

/// Splits a line into cells. A cell in quotes may have separators and line ends, and `""` for a quote.
fn cells(line: &str, separator: char, is_padded: bool) -> Result<Vec<Member<'_>>, String> {
    let padding: &[char] = if is_padded { &[' '] } else { &[] };
    let mut rest = line;
    let mut cells = Vec::new();

    loop {
        rest = rest.trim_start_matches(padding);
        let mut quoted: Option<String> = None;
        while let Some(inner) = rest.strip_prefix('"') {
            let (part, after) = inner.split_once('"').ok_or("a quote is not closed")?;
            let text = quoted.get_or_insert_default();
            text.push_str(part);
            text.extend(after.starts_with('"').then_some('"'));
            rest = after;
        }

        let (plain, after) = rest.split_once(separator).map_or((rest, None), |(plain, after)| (plain, Some(after)));
        let plain = plain.trim_end_matches(padding);
        if plain.contains('"') || (quoted.is_some() && !plain.is_empty()) {
            return Err(format!("cell {} is only partly in quotes", cells.len() + 1));
        }
        cells.push(match quoted {
            Some(text) => Member::Cell(text.into(), Quotes::Own),
            None => Member::Cell(plain.into(), Quotes::None),
        });

        let Some(after) = after else { return Ok(cells) };
        rest = after;
    }
}
