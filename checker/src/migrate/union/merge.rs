//! Builds the [`Union`]: the new version, extended so that it also holds the rows and commands of the old one.
//!
//! A [`RowConversion`] says which old entity becomes which new one. Its `sources` give the old field of each new field,
//! and its `states` the new state of each old state. Such a pair shares one id in the union. All other old items are
//! appended.
//!
//! The work has two passes, because an old item can refer to any other. [`place_old_items`] gives each old item its id
//! in the union. Then [`with_old_items`] copies the rest of the old version, and translates the ids within it.

use super::ids::{EntityPlace, IdMap};
use super::old_items::with_old_items;
use super::types::TypeMerger;
use super::{Union, as_old};
use crate::migrate::MigrateOptions;
use crate::migrate::time::UnionTimer;
use selvedge_spec::ir::{Entity, EntityId, Field, FieldId, Form, State, StateId, System};
use selvedge_sql_schema::{DefaultValue, RowConversion};

impl<'a> Union<'a> {
    /// Fails with the reason if one system cannot describe the rows of both versions.
    pub(in crate::migrate) fn new(
        [old, new]: [&'a System; 2],
        conversions: &'a [RowConversion],
        options: &'a MigrateOptions,
    ) -> Result<Self, String> {
        let (system, ids) = place_old_items(old, new, conversions)?;
        let offline = options.migration.offline;
        let mut union = Self { old, new, conversions, options, offline, system, timers: Vec::new(), ids };

        union.system = with_old_items(&union);
        // The timers become ordinary commands, because a `due` cannot say that it holds only while its version runs.
        for (index, command) in union.system.commands.iter_mut().enumerate() {
            union.timers.extend(command.due.take().map(|due| UnionTimer { command: index, due }));
        }
        Ok(union)
    }
}

/// The first pass. The old fields and keys that it appends to the system keep their old types until the second pass.
fn place_old_items(old: &System, new: &System, conversions: &[RowConversion]) -> Result<(System, IdMap), String> {
    // The union begins with the types, entities, actors and commands of the new version. Its name, its supplied values
    // and its `clock_start` are those of the new version alone.
    let mut system = System {
        form: Form::Context,
        whole: None,
        boundary: None,
        events: Vec::new(),
        errors: Vec::new(),
        views: Vec::new(),
        bounds: Vec::new(),
        rules: Vec::new(),
        exemptions: Vec::new(),
        ..new.clone()
    };

    let mut types = TypeMerger::new(old, new, &mut system.types);
    for conversion in conversions {
        widen_columns(&mut system.entities[conversion.new.0], old.entity(conversion.old), conversion, &mut types)?;
    }
    let types = types.into_places();

    let mut entities = Vec::new();
    for (index, entity) in old.entities.iter().enumerate() {
        entities.push(match conversions.iter().find(|it| it.old.0 == index) {
            Some(conversion) => merge_entity(&mut system.entities[conversion.new.0], entity, conversion),
            None => append_removed_entity(&mut system, entity),
        });
    }
    Ok((system, IdMap { entities, types }))
}

/// Widens the key and the fields of a new entity, so that they also hold the old values and the computed defaults.
fn widen_columns(
    entity: &mut Entity,
    old: &Entity,
    conversion: &RowConversion,
    types: &mut TypeMerger<'_>,
) -> Result<(), String> {
    let kind_changes = |field: &Field| format!("the values of `{}.{}` change their kind", entity.name, field.name);
    entity.key.ty = types.merge(&old.key.ty, &entity.key.ty).ok_or_else(|| kind_changes(&entity.key))?;

    for (index, (field, source)) in entity.fields.iter_mut().zip(&conversion.sources).enumerate() {
        let old_field = source.map(|id| old.field(id));
        let computed_types = conversion.defaults.iter().filter_map(|default| match &default.value {
            DefaultValue::Computed(_, ty) if default.field.0 == index => Some(ty),
            _ => None,
        });
        for old_type in old_field.map(|it| &it.ty).into_iter().chain(computed_types) {
            field.ty = types.merge(old_type, &field.ty).ok_or_else(|| kind_changes(field))?;
        }
        // An old row lacks the value of a field that is new, and may lack that of one that was optional.
        field.optional |= old_field.is_none_or(|it| it.optional);
    }
    Ok(())
}

/// Finds the old fields and states in a new entity, and appends those that have no place there.
fn merge_entity(entity: &mut Entity, old: &Entity, conversion: &RowConversion) -> EntityPlace {
    let mut fields = Vec::new();
    for (index, field) in old.fields.iter().enumerate() {
        let kept = conversion.sources.iter().position(|source| *source == Some(FieldId(index)));
        fields.push(if let Some(position) = kept { FieldId(position) } else { append_field(entity, field) });
    }

    // If several old states become one new state, only one of them shares its id: the state with the same name, or else
    // the first.
    let mut states = Vec::new();
    for (state, target) in old.states.iter().zip(&conversion.states) {
        let place = match *target {
            Some(target) if !states.contains(&target) && !is_reserved(entity, old, conversion, state, target) => target,
            Some(_) | None => append_state(entity, state),
        };
        states.push(place);
    }

    // The second pass appends the old moves to the new ones.
    EntityPlace { id: conversion.new, fields, states, first_move: entity.moves.len() }
}

/// Returns true if the id of the new state `target` is reserved for another old state than `state`. If the old `Draft`
/// and `Open` both become `Open`, its id is reserved for the old `Open`.
fn is_reserved(entity: &Entity, old: &Entity, conversion: &RowConversion, state: &State, target: StateId) -> bool {
    let name = &entity.state(target).name.text;
    let mut old_states = old.states.iter().zip(&conversion.states);
    state.name.text != *name && old_states.any(|(other, to)| other.name.text == *name && *to == Some(target))
}

fn append_field(entity: &mut Entity, old: &Field) -> FieldId {
    let wire = format!("old {}", old.wire);
    entity.fields.push(Field { name: as_old(&old.name), wire, optional: true, ..old.clone() });
    FieldId(entity.fields.len() - 1)
}

fn append_state(entity: &mut Entity, old: &State) -> StateId {
    // The rule `rows_come_back` is about the new states, and asks nothing of a row in a final one.
    entity.states.push(State { name: as_old(&old.name), is_final: true, ..old.clone() });
    StateId(entity.states.len() - 1)
}

fn append_removed_entity(system: &mut System, old: &Entity) -> EntityPlace {
    let id = EntityId(system.entities.len());
    system.entities.push(Entity { name: as_old(&old.name), moves: Vec::new(), resettable: None, ..old.clone() });

    let fields = (0..old.fields.len()).map(FieldId).collect();
    EntityPlace { id, fields, states: old.state_ids().collect(), first_move: 0 }
}
