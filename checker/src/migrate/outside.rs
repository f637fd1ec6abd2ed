//! Relates the entities in the `outside` blocks of two versions, so that one system can have the rows of both.
//!
//! Their rows are not in the database, so the migration has no conversion for them. This file makes up one that
//! converts nothing.

use selvedge_spec::ir::{Entity, EntityId, FieldId, StateId, System};
use selvedge_sql_schema::RowConversion;
use std::collections::BTreeSet;

/// The conversions of the outside entities. Names alone relate the two versions.
pub(super) fn outside_conversions([old, new]: [&System; 2]) -> Vec<RowConversion> {
    let earlier = outside_entities(old);
    let pairs = outside_entities(new).into_iter().filter_map(|id| {
        let before = earlier.iter().find(|it| old.entity(**it).name.text == new.entity(id).name.text)?;
        Some(by_name([*before, id], [old.entity(*before), new.entity(id)]))
    });
    pairs.collect()
}

fn outside_entities(system: &System) -> Vec<EntityId> {
    (0..system.entities.len()).map(EntityId).filter(|entity| system.is_outside(*entity)).collect()
}

fn by_name([old, new]: [EntityId; 2], [before, after]: [&Entity; 2]) -> RowConversion {
    let source = |name: &str| before.fields.iter().position(|it| it.name.text == name).map(FieldId);
    let target = |name: &str| after.states.iter().position(|it| it.name.text == name).map(StateId);
    RowConversion {
        old,
        new,
        sources: after.fields.iter().map(|field| source(field.name.as_str())).collect(),
        states: before.states.iter().map(|state| target(state.name.as_str())).collect(),
        splits: Vec::new(),
        defaults: Vec::new(),
        is_backfilled: false,
        recomputed: BTreeSet::new(),
        // No schema constrains outside rows, so none can be illegal.
        is_proved_legal: true,
    }
}
