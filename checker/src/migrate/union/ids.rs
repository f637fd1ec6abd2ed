//! Translates the ids of the old version to those of the *union*, the system with the items of both versions, and back.
//!
//! An id is a position. The union begins with the items of the new version, so a new id is an id of the union as it is.
//! An old id has the same Rust type, but must be translated:
//!
//! ```text
//! old fields      0 note    1 total
//! new fields      0 total   1 tax
//! union fields    0 total   1 tax     2 old note
//! ```
//!
//! Here `field_in_union` takes 0 to 2, and 1 to 0. `old_field` goes back, and finds nothing for `tax`.

use selvedge_spec::ir::{EntityId, FieldId, MoveId, StateId, TypeId};

/// The place in the union of each old entity and each old type. Both lists are indexed by the old ids.
pub(in crate::migrate) struct IdMap {
    pub(super) entities: Vec<EntityPlace>,
    pub(super) types: Vec<TypePlace>,
}

/// The ids in the union of an old entity and its parts. The lists are indexed by the old ids.
pub(super) struct EntityPlace {
    pub(super) id: EntityId,
    pub(super) fields: Vec<FieldId>,
    /// Different old states have different places.
    pub(super) states: Vec<StateId>,
    /// The position of the first old move, after the new ones.
    pub(super) first_move: usize,
}

/// The type of the union that stands for an old type. A *member* is a variant of an enum or a field of a record.
pub(super) enum TypePlace {
    /// A copy of the old type, or an equal newtype of the new version. Members keep their positions.
    Equal(TypeId),
    /// A new enum or record, in which the old members have these positions.
    Merged { id: TypeId, members: Vec<usize> },
}

/// From the old version to the union.
impl IdMap {
    pub(in crate::migrate) fn entity_in_union(&self, old_entity: EntityId) -> EntityId {
        self.entities[old_entity.0].id
    }

    pub(in crate::migrate) fn field_in_union(&self, old_entity: EntityId, old_field: FieldId) -> FieldId {
        self.entities[old_entity.0].fields[old_field.0]
    }

    /// The state of the union that an old row has before its conversion.
    pub(in crate::migrate) fn state_in_union(&self, old_entity: EntityId, old_state: StateId) -> StateId {
        self.entities[old_entity.0].states[old_state.0]
    }

    pub(in crate::migrate) fn move_in_union(&self, old_entity: EntityId, old_move: MoveId) -> MoveId {
        MoveId(self.entities[old_entity.0].first_move + old_move.0)
    }

    pub(in crate::migrate) fn type_in_union(&self, old_type: TypeId) -> TypeId {
        match self.types[old_type.0] {
            TypePlace::Equal(id) | TypePlace::Merged { id, .. } => id,
        }
    }

    pub(in crate::migrate) fn member_in_union(&self, old_type: TypeId, old_member: usize) -> usize {
        match &self.types[old_type.0] {
            TypePlace::Equal(_) => old_member,
            TypePlace::Merged { members, .. } => members[old_member],
        }
    }
}

/// From the union to the old version. The result is `None` for an item that only the new version has.
impl IdMap {
    pub(in crate::migrate) fn old_entity(&self, union_entity: EntityId) -> Option<EntityId> {
        self.entities.iter().position(|place| place.id == union_entity).map(EntityId)
    }

    pub(in crate::migrate) fn old_field(&self, old_entity: EntityId, union_field: FieldId) -> Option<FieldId> {
        self.entities[old_entity.0].fields.iter().position(|field| *field == union_field).map(FieldId)
    }

    /// The old types for which a type of the union stands. There are several if columns of different old enums or
    /// records get the same new type.
    pub(in crate::migrate) fn old_types(&self, union_type: TypeId) -> impl Iterator<Item = TypeId> {
        (0..self.types.len()).map(TypeId).filter(move |old_type| self.type_in_union(*old_type) == union_type)
    }

    pub(in crate::migrate) fn old_member(&self, old_type: TypeId, union_member: usize) -> Option<usize> {
        match &self.types[old_type.0] {
            TypePlace::Equal(_) => Some(union_member),
            TypePlace::Merged { members, .. } => members.iter().position(|member| *member == union_member),
        }
    }
}
