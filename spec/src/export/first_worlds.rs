//! The worlds in which a bounded system starts.

use super::Unexportable;
use super::build::{MachineBuilder, no_value};
use super::lower::write;
use super::symbolic::{STATE, Term};
use crate::ir::{FirstRow, Literal, Start, StateId};
use crate::name_map::NameSet;

/// An export lists each first world, so that there may not be more of them.
const MAX_FIRST_WORLDS: u128 = 10_000;

/// A world in which the system starts.
#[derive(Clone, Debug, Default)]
pub struct FirstWorld {
    /// The rows that exist.
    pub rows: Vec<RowValues>,
}

/// A row with the values of its columns.
#[derive(Clone, Debug)]
pub struct RowValues {
    /// The table, as an index into [`Machine::tables`](super::Machine::tables).
    pub table: usize,
    /// The index of the row.
    pub row: usize,
    /// The columns that are not 0, with their values.
    pub values: Vec<(usize, Term)>,
}

impl MachineBuilder<'_> {
    /// The first worlds, each once. There are none if the only one has no rows.
    pub(super) fn first_worlds(&self) -> Result<Vec<FirstWorld>, Unexportable> {
        let count = self.bound.start.iter().fold(0, |sum: u128, start| sum.saturating_add(start.count()));
        if count > MAX_FIRST_WORLDS {
            let words =
                format!("{count} first worlds, and an export lists up to {MAX_FIRST_WORLDS}: choose another bound");
            return Err(Unexportable::new(format!("bound {}", self.bound.name), words));
        }
        let (mut worlds, mut known) = (Vec::new(), NameSet::default());
        for start in &self.bound.start {
            worlds.extend(self.worlds_of(start)?.into_iter().filter(|world| known.insert(format!("{world:?}"))));
        }
        Ok(worlds)
    }

    fn worlds_of(&self, start: &Start) -> Result<Vec<FirstWorld>, Unexportable> {
        let mut worlds = vec![FirstWorld::default()];
        for first in &start.rows {
            let rows = self.first_rows(first)?;
            let with_row = |world: &FirstWorld, row: &RowValues| {
                let mut world = world.clone();
                world.rows.push(row.clone());
                world
            };
            worlds = worlds.iter().flat_map(|world| rows.iter().map(move |row| with_row(world, row))).collect();
        }
        Ok(worlds)
    }

    /// All forms of a first row.
    fn first_rows(&self, first: &FirstRow) -> Result<Vec<RowValues>, Unexportable> {
        let table = first.entity.0;
        let row = self.bound.keys[table].iter().position(|key| self.is_one(key, &first.key)).unwrap_or_default();
        let state =
            |state: &StateId| RowValues { table, row, values: vec![(STATE, self.states[table][state.0].clone())] };
        let mut rows: Vec<RowValues> = first.states.iter().map(state).collect();
        for (index, values) in first.fields.iter().enumerate() {
            let columns = values.iter().map(|value| self.columns((table, index), value.as_ref()));
            let columns = columns.collect::<Result<Vec<_>, _>>()?;
            let with_value = |row: &RowValues, columns: &Vec<(usize, Term)>| {
                let mut row = row.clone();
                row.values.extend(columns.iter().cloned());
                row
            };
            rows = rows.iter().flat_map(|row| columns.iter().map(move |columns| with_value(row, columns))).collect();
        }
        Ok(rows)
    }

    /// The columns of a field with this value, except those that are 0.
    fn columns(
        &self,
        (table, field): (usize, usize),
        value: Option<&Literal>,
    ) -> Result<Vec<(usize, Term)>, Unexportable> {
        let place = format!("bound {}", self.bound.name);
        let value = self.constants.value(value);
        let mut columns = Vec::new();
        let mut put = |column, term| {
            if term != Term::Absent {
                columns.push((column, term));
            }
        };
        let fits = value.is_some_and(|value| write(&self.shapes[table][field], &value, &mut put));
        let name = &self.system.entities[table].fields[field].name;
        if fits { Ok(columns) } else { Err(Unexportable::new(place, no_value(name))) }
    }
}
