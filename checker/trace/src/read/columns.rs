//! Resolves the header of a CSV file once: which columns are read at all, and where a row has its parts.

use super::envelope::WRAPPERS;
use super::lenient::PassedOver;
use super::mapping::{fields, is_line_key};
use super::members::{Member, Members, Quotes};
use super::reading::Reading;
use super::spelling::{is_field, is_same_name, is_slip};
use super::table;
use super::unread::RESULTS;
use crate::line::{LogRecord, Moment, Observation};
use selvedge_spec::interpret::{Row, Value, admits, wire};
use selvedge_spec::ir::{Entity, EntityId, Field, StateId, Type};
use std::cell::RefCell;

/// The greatest number of spellings of states that are remembered.
const MAX_SPELLINGS: usize = 64;

/// Returns true if the cells of a column can have a meaning, or raise a doubt.
pub(crate) fn is_read(Reading { system, mapping, .. }: Reading, column: &str) -> bool {
    let is = |name: &str| is_same_name(name, column);
    let of_entity = |entity: &Entity| table::state_column(entity).is_some_and(is) || is_other_key(entity, column);
    let of_field = |field: &Field| {
        column.split('.').take(1).chain([column]).any(|name| is_field(name, field))
            || is_slip(column, &field.wire)
            || table::column(field).is_some_and(is)
            || table::stored_parts(system, field).iter().any(|name| is(name))
    };

    is_line_key(column)
        || ["state", "outcome"].into_iter().chain(RESULTS).chain(WRAPPERS).any(is)
        || mapping.mentions(column)
        || system.entities.iter().any(of_entity)
        || fields(system).any(of_field)
}

fn is_other_key(entity: &Entity, column: &str) -> bool {
    is_same_name(column, &format!("{}{}", entity.name, entity.key.name))
}

/// The positions of the parts of a bare row. This is only a short cut: for any unusual header or cell it gives up, and the
/// general reader reads the line or says what is wrong.
pub(crate) struct RowColumns<'a> {
    reading: Reading<'a>,
    entity: EntityId,
    key: usize,
    state: usize,
    fields: Vec<Option<usize>>,
    at: Option<usize>,
    spellings: RefCell<Vec<(String, StateId)>>,
}

impl<'a> RowColumns<'a> {
    /// Takes the names from the cells of any line.
    pub(crate) fn of(reading: Reading<'a>, line: &Members) -> Option<Self> {
        let Reading { system, mapping, .. } = reading;
        let id = reading.entity(None).ok()?;
        let entity = system.entity(id);
        if mapping.columns.iter().any(|pair| !pair.text.is_empty() && line.get(&pair.text).is_none()) {
            return None;
        }

        // The general reader renames a line whose cells are their own positions.
        let numbered = line.0.iter().enumerate();
        let numbered =
            numbered.map(|(index, (name, _))| (name.clone(), Member::Cell(index.to_string().into(), Quotes::None)));
        let mut members = Members(numbered.collect());
        mapping.rename(system, &mut members, false);
        table::rename(entity, &mut members, |name| mapping.column(name).is_some());

        let mut take = |name: &str| members.take(name)?.text().parse().ok();
        let key = take(&entity.key.wire)?;
        let state = take("state")?;
        let fields = entity.fields.iter().map(|field| take(&field.wire)).collect();
        let at = take("at");

        // The general reader may give a meaning to a column that is left over.
        let mut own = entity.fields.iter().chain([&entity.key]);
        let needs_care = |name: &str| {
            is_line_key(name)
                || is_other_key(entity, name)
                || RESULTS.iter().chain(&["state"]).any(|it| is_same_name(it, name))
                || entity.fields.iter().any(|field| is_slip(name, &field.wire))
        };
        let is_plain = !members.0.iter().any(|(name, _)| needs_care(name))
            && !own.any(|field| table::has(system, field, &members) || is_line_key(&field.wire));
        is_plain.then_some(Self { reading, entity: id, key, state, fields, at, spellings: RefCell::default() })
    }

    /// The record of a line, and its instant.
    pub(crate) fn decode(&self, line: &Members, notes: &mut PassedOver) -> Option<(LogRecord, Option<Moment>)> {
        let entity = self.reading.system.entity(self.entity);
        let cell = |position: usize| {
            let (_, cell) = &line.0[position];
            cell
        };
        let state = self.state(&cell(self.state).text(), notes)?;
        let key = self.value(&entity.key, cell(self.key), notes)?;

        let mut fields = Vec::with_capacity(self.fields.len());
        for (field, position) in entity.fields.iter().zip(&self.fields) {
            fields.push(match position.map(cell) {
                None if field.optional => None,
                Some(Member::Cell(text, Quotes::None)) if field.optional && text.is_empty() => {
                    notes.nulls = true;
                    None
                }
                member => Some(self.value(field, member?, notes)?),
            });
        }

        let at = self.at.map(|position| self.reading.moment(&cell(position).text())).transpose().ok()?;
        let row = Some(Row { key: key.clone(), state, fields });
        Some((LogRecord::Row(Observation { entity: self.entity, key, row, uid: None }), at))
    }

    fn state(&self, text: &str, notes: &mut PassedOver) -> Option<StateId> {
        let mut spellings = self.spellings.borrow_mut();
        if let Some((_, state)) = spellings.iter().find(|(known, _)| known == text) {
            return Some(*state);
        }
        if Member::Cell(text.into(), Quotes::None).is_null() {
            return None;
        }

        let entity = self.reading.system.entity(self.entity);
        let state = StateId(self.reading.state(entity, text)?);
        notes.state(self.reading, entity, Some(&mut text.trim().into()));
        if spellings.len() < MAX_SPELLINGS {
            spellings.push((text.to_owned(), state));
        }
        Some(state)
    }

    fn value(&self, field: &Field, cell: &Member, notes: &mut PassedOver) -> Option<Value> {
        let system = self.reading.system;
        if cell.is_null() {
            return None;
        }
        if *system.underlying_type(&field.ty) == Type::String {
            return Some(Value::Text(cell.text().into())).filter(|text| admits(system, &field.ty, text));
        }

        let mut json = cell.json(system, Some(field)).ok().filter(|json| !json.is_null())?;
        notes.field(self.reading, field, &mut json).ok()?;
        wire::decode_value(system, &field.ty, &json).ok()
    }
}
