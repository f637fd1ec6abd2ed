//! Copies the items of the old version into the union of both versions, once each has its id there.

use super::Union;
use crate::migrate::renumber::Renumber;
use selvedge_spec::ir::{System, TypeKind};

/// Returns the system of the union with the old types, moves, actors and commands.
pub(super) fn with_old_items(union: &Union<'_>) -> System {
    let mut system = union.system.clone();
    let renumber = Renumber::new(union);

    for def in &union.old.types {
        let mut def = def.clone();
        match &mut def.kind {
            TypeKind::Newtype(base, _) => *base = renumber.ty(base),
            TypeKind::Record(fields) => fields.iter_mut().for_each(|field| field.ty = renumber.ty(&field.ty)),
            TypeKind::Enum(_) | TypeKind::External(_) => {}
        }
        system.types.push(def);
    }

    // The union has the entities already. `ids` has the ids there of an old entity, its fields and its states.
    for (old, ids) in union.old.entities.iter().zip(&union.ids.entities) {
        // Only the columns that the new version lacks still have old type ids. In a removed entity, all do.
        let new_field_count = union.new.entities.get(ids.id.0).map(|new| new.fields.len());
        let entity = &mut system.entities[ids.id.0];
        let is_removed = new_field_count.is_none();
        if is_removed {
            entity.key.ty = renumber.ty(&old.key.ty);
        }
        let first_old_field = new_field_count.unwrap_or(0);
        for (field, id) in old.fields.iter().zip(&ids.fields).filter(|(_, id)| id.0 >= first_old_field) {
            entity.fields[id.0].ty = renumber.ty(&field.ty);
        }

        for declared in &old.moves {
            let mut renumbered = declared.clone();
            renumbered.from = declared.from.iter().map(|state| ids.states[state.0]).collect();
            renumbered.to = ids.states[declared.to.0];
            entity.moves.push(renumbered);
        }
    }

    system.actors.extend(union.old.actors.iter().cloned());
    system.commands.extend(union.old.commands.iter().map(|command| renumber.command(command)));
    system
}
