//! Symbol tables for the members of entities, records and commands.

use super::scope::DeclarationMap;
use super::state_names::StateNames;
use crate::ir::{Entity, EntityId, Field, FieldId, MoveId, Name, Path, Root, StateId, Step, System, TypeId, TypeKind};
use crate::name_map::NameMap;

/// The members of all entities and records. The first of several equal names wins.
pub(super) struct Members {
    entities: Vec<EntityMembers>,
    records: Vec<NameMap<usize>>,
}

/// The members of one entity.
pub(super) struct EntityMembers {
    pub(super) states: StateNames,
    pub(super) fields: NameMap<FieldId>,
    pub(super) moves: NameMap<MoveId>,
}

impl Members {
    pub(super) fn new(system: &System) -> Self {
        let entities = system.entities.iter().map(|entity| EntityMembers {
            states: StateNames::new(states(entity), &entity.groups),
            fields: by_name(entity.fields.iter().map(|field| &field.name), FieldId),
            moves: by_name(entity.moves.iter().map(|mv| &mv.name), MoveId),
        });
        let records = system.types.iter().map(|def| match &def.kind {
            TypeKind::Record(fields) => by_name(fields.iter().map(|field| &field.name), |index| index),
            _ => NameMap::default(),
        });
        Self { entities: entities.collect(), records: records.collect() }
    }

    pub(super) fn entity(&self, id: EntityId) -> &EntityMembers {
        &self.entities[id.0]
    }

    /// The index of a record's field.
    pub(super) fn record_field(&self, id: TypeId, name: &str) -> Option<usize> {
        self.records[id.0].get(name).copied()
    }
}

/// The states of an entity with the locations of their declarations.
fn states(entity: &Entity) -> DeclarationMap<StateId> {
    let mut table = DeclarationMap::default();
    for (index, state) in entity.states.iter().enumerate() {
        table.or_insert(state.name.as_str(), (StateId(index), state.name.at));
    }
    table
}

/// The inputs of one command.
pub(super) struct Inputs<'a> {
    pub(super) fields: &'a [Field],
    positions: NameMap<usize>,
    key_input: usize,
    /// The declared inputs that are the fields of the key.
    key_parts: &'a [Field],
}

impl<'a> Inputs<'a> {
    pub(super) fn new(fields: &'a [Field]) -> Self {
        Self {
            fields,
            positions: by_name(fields.iter().map(|field| &field.name), |index| index),
            key_input: 0,
            key_parts: &[],
        }
    }

    pub(super) fn with_key_parts(self, key_input: usize, key_parts: &'a [Field]) -> Self {
        Self { key_input, key_parts, ..self }
    }

    /// Finds an input. A part of a built key hides the whole key if they have one name.
    pub(super) fn find(&self, name: &str) -> Option<(Path, &'a Field)> {
        let (steps, field) = if let Some(index) = self.key_parts.iter().position(|part| part.name.text == name) {
            (vec![Step::Input(self.key_input), Step::Field(index)], &self.key_parts[index])
        } else {
            let index = *self.positions.get(name)?;
            (vec![Step::Input(index)], &self.fields[index])
        };
        Some((Path { root: Root::Input, steps }, field))
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &'a str> {
        self.fields.iter().chain(self.key_parts).map(|field| field.name.as_str())
    }
}

fn by_name<'n, T>(names: impl Iterator<Item = &'n Name>, id: impl Fn(usize) -> T) -> NameMap<T> {
    let mut table = NameMap::default();
    for (index, name) in names.enumerate() {
        table.or_insert(name.as_str(), id(index));
    }
    table
}
