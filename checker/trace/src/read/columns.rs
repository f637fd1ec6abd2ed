//! Resolves the header of a CSV file once: which columns are read at all, and where a row has its parts.
//!
//! For example, with the header `id,status,note` and `--column state=status`, the key is cell 0 and the state cell 1 of
//! every line. Unless the declaration has a `note`, cell 2 is skipped.

use super::envelope::WRAPPERS;
use super::lenient::PassedOver;
use super::mapping::{fields, is_line_key};
use super::members::{Member, Members, Quotes};
use super::reading::Reading;
use super::spelling::{is_field, is_same_name, is_slip};
use super::table;
use super::unread::RESULTS;
use crate::line::{LineTime, LogRecord, ObservedRow};
use selvedge_spec::interpret::{Row, Value, admits, wire};
use selvedge_spec::ir::{Entity, EntityId, Field, StateId, System, Type};
use std::cell::RefCell;

/// The greatest number of spellings of states that are remembered.
const MAX_SPELLINGS: usize = 64;

/// Returns true if the cells of a column can have a meaning, or raise a doubt.
pub(crate) fn is_relevant(Reading { system, mapping, .. }: Reading, column: &str) -> bool {
    is_line_key(column)
        || ["state", "outcome"].into_iter().chain(RESULTS).chain(WRAPPERS).any(|name| is_same_name(name, column))
        || mapping.mentions(column)
        || system.entities.iter().any(|entity| is_stored_state(entity, column) || is_other_key(entity, column))
        || fields(system).any(|field| may_hold_field(system, field, column))
}

fn is_stored_state(entity: &Entity, column: &str) -> bool {
    table::state_column(entity).is_some_and(|name| is_same_name(name, column))
}

/// Returns true if a column is named after a field or a part of it: as declared, misspelt, or as its table stores it.
fn may_hold_field(system: &System, field: &Field, column: &str) -> bool {
    column.split('.').take(1).chain([column]).any(|name| is_field(name, field))
        || is_slip(column, &field.wire)
        || table::column(field).is_some_and(|name| is_same_name(name, column))
        || table::stored_parts(system, field).iter().any(|name| is_same_name(name, column))
}

/// Returns true if the general reader may give a meaning to a column that is no part of the row, or object to it.
fn needs_general_reader(entity: &Entity, column: &str) -> bool {
    is_line_key(column)
        || is_other_key(entity, column)
        || RESULTS.iter().chain(&["state"]).any(|name| is_same_name(name, column))
        || entity.fields.iter().any(|field| is_slip(column, &field.wire))
}

/// Returns true for a column such as `order_id`, which a history table may have as the key instead of `id`.
fn is_other_key(entity: &Entity, column: &str) -> bool {
    is_same_name(column, &format!("{}{}", entity.name, entity.key.name))
}

/// The positions of the parts of a row among the cells of a line. This is only a short cut: for any unusual header or
/// cell it gives up, and the general reader, in `parse`, reads the line or says what is wrong.
pub(crate) struct RowColumns<'a> {
    reading: Reading<'a>,
    entity: EntityId,
    key: usize,
    state: usize,
    /// One entry for each field of the entity: `None` if it has no column.
    fields: Vec<Option<usize>>,
    at: Option<usize>,
    /// The texts that were read as states so far.
    spellings: RefCell<Vec<(String, StateId)>>,
}

impl<'a> RowColumns<'a> {
    /// Finds the positions from the names of the cells in any line. Returns `None` if the header is unusual.
    pub(crate) fn of(reading: Reading<'a>, line: &Members) -> Option<Self> {
        let Reading { system, mapping, .. } = reading;
        let id = reading.entity(None).ok()?;
        let entity = system.entity(id);
        // `--column` may name a path within a cell, or join several cells. Neither has one position.
        if mapping.columns.iter().any(|pair| !pair.text.is_empty() && line.get(&pair.text).is_none()) {
            return None;
        }

        // The content of each cell is replaced by its position, and the cells are renamed as the general reader would.
        // The content under a declared name then says where that part is.
        let numbered = line.0.iter().enumerate();
        let numbered =
            numbered.map(|(index, (name, _))| (name.clone(), Member::Cell(index.to_string().into(), Quotes::None)));
        let mut members = Members(numbered.collect());
        mapping.rename_in_line(system, &mut members);
        table::rename(entity, &mut members, |name| mapping.column(name).is_some());

        let mut take_position = |name: &str| members.take(name)?.text().parse().ok();
        let key = take_position(&entity.key.wire)?;
        let state = take_position("state")?;
        let fields = entity.fields.iter().map(|field| take_position(&field.wire)).collect();
        let at = take_position("at");

        let mut declared = entity.fields.iter().chain([&entity.key]);
        let is_plain = !members.0.iter().any(|(left_over, _)| needs_general_reader(entity, left_over))
            && !declared.any(|field| table::has(system, field, &members) || is_line_key(&field.wire));
        is_plain.then_some(Self { reading, entity: id, key, state, fields, at, spellings: RefCell::default() })
    }

    /// The record of a line, and its instant.
    pub(crate) fn decode(&self, line: &Members, passed_over: &mut PassedOver) -> Option<(LogRecord, Option<LineTime>)> {
        let entity = self.reading.system.entity(self.entity);
        let state = self.state(&line.at_position(self.state).text(), passed_over)?;
        let key = self.value(&entity.key, line.at_position(self.key), passed_over)?;

        let mut fields = Vec::with_capacity(self.fields.len());
        for (field, position) in entity.fields.iter().zip(&self.fields) {
            fields.push(match position.map(|position| line.at_position(position)) {
                None if field.optional => None,
                Some(Member::Cell(text, Quotes::None)) if field.optional && text.is_empty() => {
                    passed_over.nulls = true;
                    None
                }
                member => Some(self.value(field, member?, passed_over)?),
            });
        }

        let at = self.at.map(|position| self.reading.moment(&line.at_position(position).text())).transpose().ok()?;
        let row = Some(Row { key: key.clone(), state, fields });
        Some((LogRecord::Row(ObservedRow { entity: self.entity, key, row, uid: None }), at))
    }

    fn state(&self, text: &str, passed_over: &mut PassedOver) -> Option<StateId> {
        let mut spellings = self.spellings.borrow_mut();
        if let Some((_, state)) = spellings.iter().find(|(known, _)| known == text) {
            return Some(*state);
        }
        if Member::Cell(text.into(), Quotes::None).is_null() {
            return None;
        }

        let entity = self.reading.system.entity(self.entity);
        let state = StateId(self.reading.state(entity, text)?);
        // This call only notes an unusual spelling. Once is enough, so a remembered text skips it.
        passed_over.convert_state(self.reading, entity, Some(&mut text.trim().into()));
        if spellings.len() < MAX_SPELLINGS {
            spellings.push((text.to_owned(), state));
        }
        Some(state)
    }

    fn value(&self, field: &Field, cell: &Member, passed_over: &mut PassedOver) -> Option<Value> {
        let system = self.reading.system;
        if cell.is_null() {
            return None;
        }
        if *system.underlying_type(&field.ty) == Type::String {
            return Some(Value::Text(cell.text().into())).filter(|text| admits(system, &field.ty, text));
        }

        let mut json = cell.json(system, Some(field)).ok().filter(|json| !json.is_null())?;
        passed_over.convert_field(self.reading, field, &mut json).ok()?;
        wire::decode_value(system, &field.ty, &json).ok()
    }
}
