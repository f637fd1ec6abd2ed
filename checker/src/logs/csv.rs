//! Turns the lines of a CSV file into JSON objects. The declaration gives the type of each column.

use super::parse::entity;
use super::spelling::is_same_name;
use selvedge_spec::ir::{Field, System, Type, TypeKind};
use serde_json::Value as Json;
use serde_json::value::RawValue;

/// The header of a CSV file.
pub(super) struct Header {
    separator: char,
    columns: Vec<String>,
}

struct CsvCell {
    text: String,
    is_quoted: bool,
}

/// The way in which a value stands in a cell.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CellType {
    Text,
    Bool,
    Json,
    /// A number, an instant or a name, which the reader of JSON takes as text too.
    Other,
}

impl Header {
    /// Reads a line that consists of the names of columns, one of which is `state` or `command`.
    pub(super) fn of(line: &[u8]) -> Option<Self> {
        let line = std::str::from_utf8(line).ok()?;
        let separator = line.chars().find(|own| matches!(own, ',' | ';' | '\t' | '|'))?;
        let columns: Vec<_> = cells(line, separator).ok()?.into_iter().map(|cell| cell.text).collect();
        // Padding marks a table for people, whose cells are padded too.
        let is_name = |name: &String| name.trim() == name && !name.contains(['{', ':', '=']);
        let has_record = columns.iter().any(|name| is_same_name(name, "state") || is_same_name(name, "command"));
        (has_record && columns.iter().all(is_name)).then_some(Self { separator, columns })
    }

    /// The line as a JSON object. `default` is the entity if no column names it.
    pub(super) fn object(&self, system: &System, default: Option<&str>, line: &str) -> Result<String, String> {
        let cells = cells(line, self.separator)?;
        if cells.len() != self.columns.len() {
            return Err(format!("it has {} cells, and the header has {}", cells.len(), self.columns.len()));
        }
        let named = || self.columns.iter().zip(&cells);
        let name = named().find(|(column, _)| is_same_name(column, "entity")).map(|(_, cell)| &*cell.text);
        let declared = entity(system, name.or(default)).ok().map(|id| system.entity(id));
        let quotes_all = named().any(|(column, cell)| cell.is_quoted && is_same_name(column, "state"));
        let members = named().map(|(column, cell)| {
            let mut fields = declared.into_iter().flat_map(|entity| entity.fields.iter().chain([&entity.key]));
            let field =
                fields.find(|field| is_same_name(column, &field.wire) || is_same_name(column, field.name.as_str()));
            let value = cell.json(system, field, quotes_all).map_err(|problem| format!("{column}: {problem}"))?;
            Ok(format!("{}:{value}", Json::from(column.as_str())))
        });
        Ok(format!("{{{}}}", members.collect::<Result<Vec<_>, String>>()?.join(",")))
    }
}

impl CsvCell {
    /// `quotes_all` is true if the line has quotes where none are needed.
    fn json(&self, system: &System, field: Option<&Field>, quotes_all: bool) -> Result<String, String> {
        let ty = field.map_or(CellType::Other, |field| CellType::of(system, &field.ty));
        let is_optional = field.is_some_and(|field| field.optional);
        let json = match (ty, &*self.text) {
            // PostgreSQL and SQLite write an absent value as nothing, and the empty text as `""`.
            (CellType::Text, "") if is_optional && !self.is_quoted => Json::Null,
            (CellType::Text, "") if is_optional && quotes_all => {
                return Err("`\"\"` may be a text or an absent value: export with quotes only where needed".to_owned());
            }
            (CellType::Text, "NULL" | "\\N") if is_optional && !self.is_quoted => {
                return Err(format!(
                    "`{}` may be a text or an absent value: quote it, or leave the cell empty",
                    self.text
                ));
            }
            (CellType::Text, text) => text.into(),
            (_, "" | "NULL" | "\\N") => Json::Null,
            (CellType::Bool, text) => match &*text.to_ascii_lowercase() {
                "t" | "true" | "1" => true.into(),
                "f" | "false" | "0" => false.into(),
                _ => text.into(),
            },
            (CellType::Json, text) => {
                let raw =
                    serde_json::from_str::<&RawValue>(text).map_err(|error| format!("it is not JSON: {error}"))?;
                return Ok(raw.get().to_owned());
            }
            (CellType::Other, text) => text.into(),
        };
        Ok(json.to_string())
    }
}

impl CellType {
    fn of(system: &System, ty: &Type) -> Self {
        match ty {
            Type::String => Self::Text,
            Type::Bool => Self::Bool,
            Type::Int | Type::Timestamp => Self::Other,
            Type::Json | Type::List(_) | Type::Set(_) => Self::Json,
            Type::Ref(entity) => Self::of(system, system.identity(*entity)),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(base, _) => Self::of(system, base),
                TypeKind::Enum(_) => Self::Other,
                TypeKind::Record(_) | TypeKind::External(_) => Self::Json,
            },
        }
    }
}

/// Splits a line into cells. A cell in quotes may have separators and line ends, and `""` for a quote.
fn cells(line: &str, separator: char) -> Result<Vec<CsvCell>, String> {
    let mut rest = line.trim_end_matches(['\r', '\n']);
    let mut cells = Vec::new();
    loop {
        let mut cell = CsvCell { text: String::new(), is_quoted: rest.starts_with('"') };
        while let Some(inner) = rest.strip_prefix('"') {
            let (part, after) = inner.split_once('"').ok_or("a quote is not closed")?;
            cell.text.push_str(part);
            cell.text.extend(after.starts_with('"').then_some('"'));
            rest = after;
        }
        let (plain, after) = rest.split_once(separator).map_or((rest, None), |(plain, after)| (plain, Some(after)));
        if plain.contains('"') || (cell.is_quoted && !plain.is_empty()) {
            return Err(format!("cell {} is only partly in quotes", cells.len() + 1));
        }
        cell.text.push_str(plain);
        cells.push(cell);
        let Some(after) = after else { return Ok(cells) };
        rest = after;
    }
}
