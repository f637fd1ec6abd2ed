//! Finds out once, from the header of a CSV file, in which cells a row has its parts.
//!
//! For example, with the header `id,status,note` and `--column state=status`, the key is cell 0 and the state cell 1 of
//! every line.
//!
//! The *general reader*, in `parse`, finds the parts anew in each line, by their names. [`RowColumns`] is a short cut
//! for a header in which that reader would heed only the key, the state, the fields and `at`. So it refuses
//! `id,state,new_state`, where the general reader compares the two states.

use super::line_key::is_line_key;
use super::members::{Member, Members, Quotes};
use super::passed_over::PassedOver;
use super::reading::Reading;
use super::relevance::needs_general_reader;
use super::table;
use crate::line::{LineTime, LogRecord, ObservedRow};
use selvedge_spec::interpret::{Row, Value, admits, wire};
use selvedge_spec::ir::{Entity, EntityId, Field, StateId, Type};
use std::cell::RefCell;

/// The greatest number of spellings of states that are remembered.
const MAX_SPELLINGS: usize = 64;

/// The positions of the columns by their declared names. With `--column state=status`, the header `id,status` gives
/// `id` the position 0 and `state` the position 1.
struct Positions<'m> {
    /// The columns that are not taken yet. They are the members of a line whose cells have their own positions as text,
    /// so the general reader's functions can rename them.
    left_over: Members<'m>,
}

impl<'m> Positions<'m> {
    fn of(reading: Reading<'m>, entity: &'m Entity, line: &Members<'m>) -> Self {
        let position = |index: usize| Member::Cell(index.to_string().into(), Quotes::None);
        let numbered = line.0.iter().enumerate().map(|(index, (name, _))| (name.clone(), position(index)));

        let mut members = Members(numbered.collect());
        reading.mapping.rename_in_line(reading.system, &mut members);
        table::rename(entity, &mut members, reading.mapping);
        Self { left_over: members }
    }

    /// Removes a column, and returns its position.
    fn take(&mut self, name: &str) -> Option<usize> {
        self.left_over.take(name)?.text().parse().ok()
    }
}

/// The positions of the parts of a row among the cells of a line. For any unusual header or cell it gives up, and the
/// general reader reads the line or says what is wrong.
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
        // No line names its entity here, so it is that of `--entity`, or the only one.
        let id = reading.entity(None).ok()?;
        let entity = system.entity(id);
        // `--column` may name a path within a cell, or join several cells. Neither has one position. An option
        // with an empty text names no column.
        let mut named_columns = mapping.columns.iter().map(|option| &option.text);
        if named_columns.any(|column| !column.is_empty() && line.get(column).is_none()) {
            return None;
        }

        let mut positions = Positions::of(reading, entity, line);
        let key = positions.take(&entity.key.wire)?;
        let state = positions.take("state")?;
        let fields = entity.fields.iter().map(|field| positions.take(&field.wire)).collect();
        let at = positions.take("at");

        // Only the general reader tells a field called `at`, say, from the time of the line.
        let shadows_line_key = entity.fields.iter().chain([&entity.key]).any(|field| is_line_key(&field.wire));
        if shadows_line_key || needs_general_reader(system, entity, &positions.left_over) {
            return None;
        }
        Some(Self { reading, entity: id, key, state, fields, at, spellings: RefCell::default() })
    }

    /// The record of a line, and its instant. `None` means that the general reader has to read this line.
    pub(crate) fn decode(&self, line: &Members, passed_over: &mut PassedOver) -> Option<(LogRecord, Option<LineTime>)> {
        let entity = self.reading.system.entity(self.entity);
        let state = self.state(&line.at_position(self.state).text(), passed_over)?;
        let key = self.value(&entity.key, line.at_position(self.key), passed_over)?;

        let mut fields = Vec::with_capacity(self.fields.len());
        for (field, position) in entity.fields.iter().zip(&self.fields) {
            let Some(position) = position else {
                // Only an optional field may lack its column.
                if !field.optional {
                    return None;
                }
                fields.push(None);
                continue;
            };

            let cell = line.at_position(*position);
            // Only an empty cell without quotes is sure to be an absent value. The general reader decides on `""` and
            // `NULL`, which may be texts.
            if field.optional && matches!(cell, Member::Cell(text, Quotes::None) if text.is_empty()) {
                passed_over.nulls = true;
                fields.push(None);
            } else {
                fields.push(Some(self.value(field, cell, passed_over)?));
            }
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

    /// Decodes a cell. Returns `None` if it may be a null, or is no value of the field's type.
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
