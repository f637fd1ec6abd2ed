//! Builds the [`Union`]: the new version, extended so that it also holds the rows and commands of the old one.
//!
//! A [`RowConversion`] says which old entity becomes which new one. Its `sources` give the old field of each new field,
//! and its `states` the new state of each old state. Such a pair shares one id in the union. All other old items are
//! appended. A column that both versions store gets a type with the values of both:
//!
//! ```text
//! old type                new type                 type in the union
//! enum { Low, Urgent }    enum { Low, High }       enum { Low, High, Urgent }
//! Int in 0..=10           Int in 0..=99            Int in 0..=99
//! Int in 0..=99           Int in 0..=10            Int
//! ```
//!
//! The work has two passes, because an old item can refer to any other. A [`Merger`] first gives each old item its id
//! in the union. Then [`with_old_items`] copies the rest of the old version, and translates the ids within it.

use super::ids::{EntityPlace, IdMap, TypePlace};
use super::{Union, as_old};
use crate::migrate::MigrateOptions;
use crate::migrate::renumber::Renumber;
use crate::migrate::time::UnionTimer;
use selvedge_spec::internal::{Lengths, TypeOrigin, range};
use selvedge_spec::ir::{
    Entity, EntityId, Field, FieldId, IntRange, Name, StateId, System, Type, TypeDef, TypeId, TypeKind,
};
use selvedge_sql_schema::{DefaultValue, RowConversion};

impl<'a> Union<'a> {
    /// Fails with the reason if one system cannot describe the rows of both versions.
    pub(in crate::migrate) fn new(
        [old, new]: [&'a System; 2],
        conversions: &'a [RowConversion],
        options: &'a MigrateOptions,
    ) -> Result<Self, String> {
        let Merger { system, ids, .. } = Merger::new(old, new).merge(conversions)?;
        let offline = options.migration.offline;
        let mut union = Self { old, new, conversions, options, offline, system, timers: Vec::new(), ids };

        union.system = with_old_items(&union);
        for (index, command) in union.system.commands.iter_mut().enumerate() {
            union.timers.extend(command.due.take().map(|due| UnionTimer { command: index, due }));
        }
        Ok(union)
    }
}

/// The first pass.
struct Merger<'a> {
    old: &'a System,
    new: &'a System,
    /// The union so far. The old fields and keys that are appended to it keep their old types until the second pass.
    system: System,
    ids: IdMap,
}

impl<'a> Merger<'a> {
    fn new(old: &'a System, new: &'a System) -> Self {
        // The union begins with the types, entities, actors and commands of the new version, and gets the old ones
        // later. Its name, its supplied values and its `clock_start` are those of the new version alone.
        let mut system = System { declared: None, boundary: None, ..new.clone() };
        (system.events, system.errors, system.views, system.bounds, system.rules, system.exemptions) =
            Default::default();

        // The second pass appends a copy of each old type. That is its place unless it is merged with a new type.
        let copies = (0..old.types.len()).map(|index| TypePlace::Equal(TypeId(new.types.len() + index)));
        Self { old, new, system, ids: IdMap { entities: Vec::new(), types: copies.collect() } }
    }

    fn merge(mut self, conversions: &[RowConversion]) -> Result<Self, String> {
        self.merge_equal_newtypes();
        for conversion in conversions {
            self.merge_stored_types(conversion)?;
        }
        for (index, entity) in self.old.entities.iter().enumerate() {
            let place = match conversions.iter().find(|it| it.old.0 == index) {
                Some(conversion) => self.merge_entity(entity, conversion),
                None => self.add_entity(entity),
            };
            self.ids.entities.push(place);
        }
        Ok(self)
    }

    /// Lets both versions share each unchanged newtype, so that a tenant in an old command is known as one.
    fn merge_equal_newtypes(&mut self) {
        for (old, place) in self.old.types.iter().zip(&mut self.ids.types) {
            let Some(index) = self.new.types.iter().position(|new| new.name.text == old.name.text) else { continue };
            if is_same_newtype(old, &self.new.types[index]) {
                *place = TypePlace::Equal(TypeId(index));
            }
        }
    }

    /// Widens the key and the fields of an entity, so that they also hold the old values and the computed defaults.
    fn merge_stored_types(&mut self, conversion: &RowConversion) -> Result<(), String> {
        let old = self.old.entity(conversion.old);
        let new = self.new.entity(conversion.new);
        let kind_changes = |field: &Field| format!("the values of `{}.{}` change their kind", new.name, field.name);
        let key = self.merge_types(&old.key.ty, &new.key.ty).ok_or_else(|| kind_changes(&new.key))?;
        self.system.entities[conversion.new.0].key.ty = key;
        for (index, (field, source)) in new.fields.iter().zip(&conversion.sources).enumerate() {
            let source = source.map(|id| old.field(id));
            let computed = conversion.defaults.iter().filter_map(|default| match &default.value {
                DefaultValue::Computed(_, ty) if default.field.0 == index => Some(ty),
                _ => None,
            });
            let mut merged = field.ty.clone();
            for ty in source.map(|source| &source.ty).into_iter().chain(computed) {
                merged = self.merge_types(ty, &merged).ok_or_else(|| kind_changes(field))?;
            }
            let widened = &mut self.system.entities[conversion.new.0].fields[index];
            widened.ty = merged;
            widened.optional |= source.is_none_or(|source| source.optional);
        }
        Ok(())
    }

    /// Returns a type for the values of an old and a new one, which is the new one if that has them all. Extends enums
    /// and records as needed. `None` if the values are of different kinds, such as numbers and texts.
    fn merge_types(&mut self, old: &Type, new: &Type) -> Option<Type> {
        let old_system = self.old;
        let new_system = self.new;
        if is_json(old_system, old) && is_json(new_system, new) {
            return Some(new.clone());
        }

        match (old_system.underlying_type(old), new_system.underlying_type(new)) {
            (Type::Int, Type::Int) => {
                let has_old_values = includes(range(new_system, new), range(old_system, old));
                Some(if has_old_values { new.clone() } else { Type::Int })
            }
            (Type::String, Type::String) => {
                let old_lengths = old_system.text_length(old).unwrap_or(IntRange::ANY_LENGTH);
                let new_lengths = new_system.text_length(new).unwrap_or(IntRange::ANY_LENGTH);
                Some(if includes(new_lengths, old_lengths) { new.clone() } else { Type::String })
            }
            (Type::List(old_item) | Type::Set(old_item), Type::List(new_item)) => {
                Some(Type::List(self.merge_types(old_item, new_item)?.into()))
            }
            (Type::Set(old_item), Type::Set(new_item)) => Some(Type::Set(self.merge_types(old_item, new_item)?.into())),
            (Type::Named(old_id), Type::Named(new_id)) => {
                self.merge_declared(*old_id, *new_id)?;
                Some(new.clone())
            }
            (old_base, new_base) if old_base == new_base => Some(new.clone()),
            _ => None,
        }
    }

    /// Lets a new enum or record stand for an old one too, matching their members by name. `None` if it cannot.
    fn merge_declared(&mut self, old: TypeId, new: TypeId) -> Option<()> {
        // An old type has only one place.
        if let TypePlace::Merged { id, .. } = self.ids.types[old.0] {
            return (id == new).then_some(());
        }
        // A record can contain itself through a list, so it counts as merged from here on.
        self.ids.types[old.0] = TypePlace::Merged { id: new, members: Vec::new() };

        let mut members = Vec::new();
        match (&self.old.type_def(old).kind, self.system.type_def(new).kind.clone()) {
            (TypeKind::Enum(old_variants), TypeKind::Enum(mut variants)) => {
                for variant in old_variants {
                    let known = variants.iter().position(|(name, _)| name.text == variant.0.text);
                    members.push(known.unwrap_or(variants.len()));
                    if known.is_none() {
                        variants.push(variant.clone());
                    }
                }
                self.system.types[new.0].kind = TypeKind::Enum(variants);
            }
            (TypeKind::Record(old_fields), TypeKind::Record(mut fields)) => {
                for field in old_fields {
                    let index = fields.iter().position(|it| it.wire == field.wire)?;
                    fields[index].ty = self.merge_types(&field.ty, &fields[index].ty)?;
                    fields[index].optional |= field.optional;
                    members.push(index);
                }
                self.system.types[new.0].kind = TypeKind::Record(fields);
            }
            _ => return None,
        }
        self.ids.types[old.0] = TypePlace::Merged { id: new, members };
        Some(())
    }

    /// Adds the old fields and states that have no place in the new entity.
    fn merge_entity(&mut self, old: &Entity, conversion: &RowConversion) -> EntityPlace {
        let entity = &mut self.system.entities[conversion.new.0];
        let mut fields = Vec::new();
        for (index, field) in old.fields.iter().enumerate() {
            let kept = conversion.sources.iter().position(|source| *source == Some(FieldId(index)));
            fields.push(FieldId(kept.unwrap_or(entity.fields.len())));
            if kept.is_none() {
                entity.fields.push(Field { optional: true, ..as_old_field(field) });
            }
        }

        let mut states = Vec::new();
        for (state, target) in old.states.iter().zip(&conversion.states) {
            // If several old states become one new state, only one of them shares its id: the state with the same name,
            // or else the first.
            let place = target.filter(|target| {
                let name = &entity.state(*target).name;
                let has_rival = name.text != state.name.text && becomes(old, conversion, name, *target);
                !states.contains(target) && !has_rival
            });
            states.push(place.unwrap_or(StateId(entity.states.len())));
            if place.is_none() {
                let mut added = state.clone();
                added.name = as_old(&added.name);
                // The rule `rows_come_back` is about the new states, and asks nothing of a row in a final one.
                added.is_final = true;
                entity.states.push(added);
            }
        }
        EntityPlace { id: conversion.new, fields, states, first_move: entity.moves.len() }
    }

    /// Adds an old entity that the new version lacks.
    fn add_entity(&mut self, old: &Entity) -> EntityPlace {
        let id = EntityId(self.system.entities.len());
        let entity = Entity { name: as_old(&old.name), moves: Vec::new(), is_resettable: false, ..old.clone() };
        self.system.entities.push(entity);
        EntityPlace {
            id,
            fields: (0..old.fields.len()).map(FieldId).collect(),
            states: old.state_ids().collect(),
            first_move: 0,
        }
    }
}

/// The second pass: returns the system of the union with the old types, moves, actors and commands.
fn with_old_items(union: &Union<'_>) -> System {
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

    for (old, place) in union.old.entities.iter().zip(&union.ids.entities) {
        // Only the columns that the new version lacks still have old type ids. In a removed entity, all do.
        let new_field_count = union.new.entities.get(place.id.0).map(|new| new.fields.len());
        let entity = &mut system.entities[place.id.0];
        if new_field_count.is_none() {
            entity.key.ty = renumber.ty(&old.key.ty);
        }
        let first_old_field = new_field_count.unwrap_or(0);
        for (field, id) in old.fields.iter().zip(&place.fields).filter(|(_, id)| id.0 >= first_old_field) {
            entity.fields[id.0].ty = renumber.ty(&field.ty);
        }

        for declared in &old.moves {
            let mut renumbered = declared.clone();
            renumbered.from = declared.from.iter().map(|state| place.states[state.0]).collect();
            renumbered.to = place.states[declared.to.0];
            entity.moves.push(renumbered);
        }
    }

    system.actors.extend(union.old.actors.iter().cloned());
    system.commands.extend(union.old.commands.iter().map(|command| renumber.command(command)));
    system
}

/// Returns true if a conversion takes the old state with this name to a new one.
fn becomes(old: &Entity, conversion: &RowConversion, name: &Name, target: StateId) -> bool {
    old.states.iter().zip(&conversion.states).any(|(state, to)| state.name.text == name.text && *to == Some(target))
}

fn includes(outer: IntRange, inner: IntRange) -> bool {
    outer.contains(inner.low) && outer.contains(inner.high)
}

fn is_json(system: &System, ty: &Type) -> bool {
    *system.underlying_type(ty) == Type::Json || matches!(system.underlying_kind(ty), Some(TypeKind::External(_)))
}

/// Returns true for two newtypes with the same numbers or the same texts.
fn is_same_newtype(old: &TypeDef, new: &TypeDef) -> bool {
    let (TypeKind::Newtype(old_base, old_range), TypeKind::Newtype(base, range)) = (&old.kind, &new.kind) else {
        return false;
    };
    matches!(base, Type::Int | Type::String)
        && (old_base, old_range, old.length, old.is_duration) == (base, range, new.length, new.is_duration)
        && TypeOrigin::of(old) == TypeOrigin::of(new)
}

fn as_old_field(field: &Field) -> Field {
    Field { name: as_old(&field.name), wire: format!("old {}", field.wire), ..field.clone() }
}
