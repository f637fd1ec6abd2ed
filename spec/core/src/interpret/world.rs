//! Worlds: the rows of all entities.

use super::{Row, Value};
use crate::ir::{EntityId, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// All rows of all entities. Worlds share their rows, so that cloning a world is cheap.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct World {
    entities: Vec<BTreeMap<Value, Arc<Row>>>,
}

impl World {
    /// A world without rows: the first one, unless a bound says otherwise.
    #[must_use]
    pub fn empty(system: &System) -> Self {
        Self { entities: vec![BTreeMap::new(); system.entities.len()] }
    }

    /// Merges worlds. If several worlds have a row with the same key, that of the last world wins.
    ///
    /// # Panics
    /// Panics if the worlds belong to different systems.
    #[must_use]
    pub fn merge<'a>(system: &System, worlds: impl IntoIterator<Item = &'a Self>) -> Self {
        let mut all = Self::empty(system);
        for world in worlds {
            for (into, rows) in all.entities.iter_mut().zip(&world.entities) {
                into.extend(rows.iter().map(|(key, row)| (key.clone(), Arc::clone(row))));
            }
        }
        all
    }

    /// The row with this key.
    #[must_use]
    pub fn row(&self, entity: EntityId, key: &Value) -> Option<&Row> {
        self.entities[entity.0].get(key).map(|row| &**row)
    }

    /// All rows of an entity, in the order of their keys.
    pub fn rows(&self, entity: EntityId) -> impl ExactSizeIterator<Item = &Row> {
        self.entities[entity.0].values().map(|row| &**row)
    }

    /// All rows of all entities: entities in declared order, rows in the order of their keys.
    pub fn all_rows(&self) -> impl Iterator<Item = (EntityId, &Row)> {
        self.shared_rows().map(|(entity, row)| (entity, &**row))
    }

    /// The same rows as [`World::all_rows`], in the form in which worlds share them.
    pub fn shared_rows(&self) -> impl Iterator<Item = (EntityId, &Arc<Row>)> {
        let entities = self.entities.iter().enumerate();
        entities.flat_map(|(entity, rows)| rows.values().map(move |row| (EntityId(entity), row)))
    }

    /// Stores a row, and replaces the row with the same key.
    pub fn put(&mut self, entity: EntityId, row: Row) {
        self.put_shared(entity, Arc::new(row));
    }

    /// Does the same as [`World::put`] for a row that other worlds share.
    pub fn put_shared(&mut self, entity: EntityId, row: Arc<Row>) {
        self.entities[entity.0].insert(row.key.clone(), row);
    }

    /// Removes the row with this key.
    pub fn remove(&mut self, entity: EntityId, key: &Value) {
        self.entities[entity.0].remove(key);
    }
}
