//! Translates between the typed rows of a generated store and the interpreter's rows, without JSON.
//!
//! A row becomes known after it has passed the check of the wire format. Equal rows have equal encodings, so one such
//! check for each distinct row is enough.

use crate::subject::Observed;
use crate::subject::opaque::ErasedWorld;
use crate::support::fast_map::{Map, hash};
use hashbrown::HashTable;
use selvedge::__private::{RowVisitor, TypedRow};
use selvedge::{Store, wire};
use selvedge_spec::interpret::{Row, Value, World, wire as reference};
use selvedge_spec::ir::{EntityId, System};
use std::any::Any;
use std::sync::Arc;

/// A row as the interpreter has decoded it.
#[derive(Debug)]
enum DecodedRow {
    Stored(EntityId, Arc<Row>),
    /// A row of the view with this index.
    Shown(usize, Vec<Option<Value>>),
}

/// A row of any generated type. Despite its name, [`ErasedWorld`] stands for any value with `Eq` and `Hash`.
type ErasedRow = Arc<dyn ErasedWorld>;

/// The known rows of all entities and views, in both forms.
#[derive(Debug, Default)]
pub(super) struct KnownRows {
    /// Both forms of each row, found by the hash of the typed one.
    decoded: HashTable<(ErasedRow, DecodedRow)>,
    /// For each entity, the typed form of each row.
    typed: Vec<Map<Arc<Row>, ErasedRow>>,
}

impl KnownRows {
    fn find<R: TypedRow>(&self, row: &R) -> Option<&DecodedRow> {
        self.decoded.find(hash(row), |(typed, _)| typed.as_ref().equals(row)).map(|(_, decoded)| decoded)
    }

    /// Returns true once [`KnownRows::learn`] has given each entity its map.
    fn has_learnt_a_store(&self) -> bool {
        !self.typed.is_empty()
    }

    /// Returns the typed form of a row, if it is known.
    pub(super) fn typed(&self, entity: EntityId, row: &Arc<Row>) -> Option<&dyn Any> {
        Some(&**self.typed.get(entity.0)?.get(row)? as &dyn Any)
    }

    /// Reads the rows and views of a store; `None` if it has an unknown row, or if no macro generated it.
    pub(super) fn observe(&self, system: &System, store: &impl Store) -> Option<Observed> {
        // The first check of the wire format also covers the names of the views, even if there are no rows.
        if !self.has_learnt_a_store() {
            return None;
        }
        let observed = Observed { rows: World::empty(system), views: vec![Vec::new(); system.views.len()] };
        let mut reader = RowReader { known: self, observed: Some(observed) };
        if !store.visit_typed(&mut reader) {
            return None;
        }

        let mut observed = reader.observed?;
        observed.views.iter_mut().for_each(|rows| rows.sort());
        Some(observed)
    }

    /// Adds the rows of a store that has passed the check of the wire format.
    pub(super) fn learn(&mut self, system: &System, store: &impl Store) {
        self.typed.resize_with(system.entities.len(), Map::default);
        store.visit_typed(&mut RowLearner { known: self, system });
    }
}

/// Collects the decoded form of each row that it visits.
struct RowReader<'a> {
    known: &'a KnownRows,
    /// `None` after a row that is unknown, or whose key has occurred before.
    observed: Option<Observed>,
}

impl RowVisitor for RowReader<'_> {
    fn visit<R: TypedRow>(&mut self, _: &'static str, row: &R) {
        let Some(Observed { rows, views }) = &mut self.observed else { return };
        match self.known.find(row) {
            Some(DecodedRow::Stored(entity, row)) if rows.row(*entity, &row.key).is_none() => {
                rows.put_shared(*entity, Arc::clone(row));
            }
            Some(DecodedRow::Shown(view, row)) => views[*view].push(row.clone()),
            Some(DecodedRow::Stored(..)) | None => self.observed = None,
        }
    }
}

/// Makes each row that it visits known.
struct RowLearner<'a> {
    known: &'a mut KnownRows,
    system: &'a System,
}

impl RowLearner<'_> {
    /// Adds a row of the entity or the view that is called `owner`. A row that cannot be decoded stays unknown.
    fn add_row(&mut self, owner: &str, typed: ErasedRow, json: &serde_json::Value) -> Option<()> {
        let system = self.system;
        let decoded = if let Some(index) = system.entities.iter().position(|entity| entity.name.text == owner) {
            let row = Arc::new(reference::decode_row(system, EntityId(index), json).ok()?);
            self.known.typed[index].insert(Arc::clone(&row), Arc::clone(&typed));
            DecodedRow::Stored(EntityId(index), row)
        } else {
            let index = system.views.iter().position(|view| view.name.text == owner)?;
            DecodedRow::Shown(index, reference::decode_view_row(system, &system.views[index], json).ok()?)
        };
        let hash_of = |typed: &ErasedRow| typed.as_ref().hash_value();
        self.known.decoded.insert_unique(hash_of(&typed), (typed, decoded), |(other, _)| hash_of(other));
        Some(())
    }
}

impl RowVisitor for RowLearner<'_> {
    fn visit<R: TypedRow>(&mut self, owner: &'static str, row: &R) {
        if self.known.find(row).is_none()
            && let Ok(json) = wire::to_value(row)
        {
            self.add_row(owner, Arc::new(row.clone()), &json);
        }
    }
}
