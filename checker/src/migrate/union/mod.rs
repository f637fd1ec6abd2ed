//! One system with the types, entities and commands of both versions.
//!
//! The union extends the new version, so the new commands and rules are valid in it as they are. A row has the fields of
//! both versions, as it has the columns of both in the database.
//!
//! ```text
//!          fields                 states                 commands
//! old      note, total            Open, Held             Pay
//! new      total, tax             Open, Paid             Pay, Refund
//! union    total, tax, old note   Open, Paid, old Held   Pay, Refund, Pay
//! ```
//!
//! Here `Held` is merged into `Open`, and keeps a state of its own for the time before the step. `tax` and `old note`
//! are optional in the union, because the rows of one version lack them.

use super::MigrateOptions;
use super::renumber::Renumber;
use super::time::UnionTimer;
use selvedge_spec::internal::{Lengths, TypeOrigin, range};
use selvedge_spec::ir::{
    Command, CommandId, Entity, EntityId, Field, FieldId, IntRange, Name, StateId, System, Type, TypeDef, TypeId,
    TypeKind,
};
use selvedge_sql_schema::{DefaultValue, RowConversion};

/// One of the two versions of a migration.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CodeVersion {
    Old,
    New,
}

pub(super) struct Union<'a> {
    pub(super) old: &'a System,
    pub(super) new: &'a System,
    pub(super) conversions: &'a [RowConversion],
    pub(super) options: &'a MigrateOptions,
    pub(super) offline: bool,
    /// The union. The old commands follow the new ones. So do the actors. It has no events, errors, views, bounds,
    /// rules or timers: a command refers to the events and errors of its own version.
    pub(super) system: System,
    /// The timers of both versions.
    pub(super) timers: Vec<UnionTimer>,
    /// The place of each old entity in the union.
    pub(super) entities: Vec<EntityPlace>,
    /// The place of each old type in the union.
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

pub(super) struct TypePlace {
    pub(super) id: TypeId,
    /// The index of each variant or field, if the type has been merged with a new one.
    pub(super) members: Option<Vec<usize>>,
}

impl<'a> Union<'a> {
    /// Fails with the reason if one system cannot describe the rows of both versions.
    pub(super) fn new(
        [old, new]: [&'a System; 2],
        conversions: &'a [RowConversion],
        options: &'a MigrateOptions,
    ) -> Result<Self, String> {
        let offline = options.migration.offline;
        let mut system = System { declared: None, boundary: None, ..new.clone() };
        (system.events, system.errors, system.views, system.bounds, system.rules, system.exemptions) =
            Default::default();
        // Each old type starts as a copy behind the new types. Merging then points it to a new type instead.
        let copies = (0..old.types.len()).map(|index| TypePlace { id: TypeId(new.types.len() + index), members: None });
        let (timers, entities) = Default::default();
        let mut union =
            Self { old, new, conversions, options, offline, system, timers, entities, types: copies.collect() };
        union.merge_equal_newtypes();
        for conversion in conversions {
            union.merge_stored_types(conversion)?;
        }
        for (index, entity) in old.entities.iter().enumerate() {
            let place = match conversions.iter().find(|it| it.old.0 == index) {
                Some(conversion) => union.merge_entity(entity, conversion),
                None => union.add_entity(entity),
            };
            union.entities.push(place);
        }
        union.copy_old_items();
        for (index, command) in union.system.commands.iter_mut().enumerate() {
            union.timers.extend(command.due.take().map(|due| UnionTimer { command: index, due }));
        }
        Ok(union)
    }

    /// Lets both versions share each unchanged newtype, so that a tenant in an old command is known as one.
    fn merge_equal_newtypes(&mut self) {
        for (old, place) in self.old.types.iter().zip(&mut self.types) {
            let Some(index) = self.new.types.iter().position(|new| new.name.text == old.name.text) else { continue };
            if is_same_newtype(old, &self.new.types[index]) {
                place.id = TypeId(index);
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
        match (old_system.underlying_type(old), new_system.underlying_type(new)) {
            _ if is_json(old_system, old) && is_json(new_system, new) => {}
            (Type::Int, Type::Int) => {
                if !includes(range(new_system, new), range(old_system, old)) {
                    return Some(Type::Int);
                }
            }
            (Type::String, Type::String) => {
                let old_lengths = old_system.text_length(old).unwrap_or(IntRange::ANY_LENGTH);
                if !includes(new_system.text_length(new).unwrap_or(IntRange::ANY_LENGTH), old_lengths) {
                    return Some(Type::String);
                }
            }
            (Type::List(old_item) | Type::Set(old_item), Type::List(new_item)) => {
                return Some(Type::List(self.merge_types(old_item, new_item)?.into()));
            }
            (Type::Set(old_item), Type::Set(new_item)) => {
                return Some(Type::Set(self.merge_types(old_item, new_item)?.into()));
            }
            (Type::Named(old_id), Type::Named(new_id)) => self.merge_declared(*old_id, *new_id)?,
            (old_base, new_base) if old_base == new_base => {}
            _ => return None,
        }
        Some(new.clone())
    }

    /// Lets a new enum or record stand for an old one too, matching their members by name. `None` if it cannot.
    fn merge_declared(&mut self, old: TypeId, new: TypeId) -> Option<()> {
        if self.types[old.0].members.is_some() {
            return (self.types[old.0].id == new).then_some(());
        }
        // A record can contain itself through a list, so it counts as merged from here on.
        self.types[old.0] = TypePlace { id: new, members: Some(Vec::new()) };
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
        self.types[old.0].members = Some(members);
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

    /// Copies the old types, moves and commands. All places must be known.
    fn copy_old_items(&mut self) {
        let mut system = self.system.clone();
        let renumber = Renumber::new(self);

        for def in &self.old.types {
            let mut def = def.clone();
            match &mut def.kind {
                TypeKind::Newtype(base, _) => *base = renumber.ty(base),
                TypeKind::Record(fields) => fields.iter_mut().for_each(|field| field.ty = renumber.ty(&field.ty)),
                TypeKind::Enum(_) | TypeKind::External(_) => {}
            }
            system.types.push(def);
        }

        for (old, place) in self.old.entities.iter().zip(&self.entities) {
            // Only the columns that the new version lacks still have old type ids. In a removed entity, all do.
            let new_field_count = self.new.entities.get(place.id.0).map(|new| new.fields.len());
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

        system.actors.extend(self.old.actors.iter().cloned());
        system.commands.extend(self.old.commands.iter().map(|command| renumber.command(command)));
        self.system = system;
    }

    /// Returns true if the step takes old rows to an entity of the new version.
    pub(super) fn has_old_rows(&self, entity: EntityId) -> bool {
        self.conversions.iter().any(|conversion| conversion.new == entity)
    }

    /// Returns true if the step leaves every row of an entity in its state of the union.
    pub(super) fn keeps_states(&self, conversion: &RowConversion) -> bool {
        let mut places = self.entities[conversion.old.0].states.iter().zip(&conversion.states);
        conversion.splits.is_empty() && places.all(|(place, target)| Some(*place) == *target)
    }

    /// Returns true if the step takes each field and each state to the one with the same name on the wire.
    pub(super) fn keeps_wire_names(&self) -> bool {
        self.conversions.iter().all(|conversion| {
            let old = self.old.entity(conversion.old);
            let new = self.new.entity(conversion.new);
            let mut fields = new.fields.iter().zip(&conversion.sources);
            let mut states = old.states.iter().zip(&conversion.states);

            old.name.text == new.name.text
                && fields.all(|(field, source)| source.is_none_or(|it| old.field(it).wire == field.wire))
                && states.all(|(state, target)| target.is_none_or(|it| new.state(it).wire == state.wire))
        })
    }

    /// The conversions that happen while the old code runs.
    pub(super) fn backfilled(&self) -> impl Iterator<Item = &'a RowConversion> + use<'a> {
        self.conversions.iter().filter(|conversion| conversion.is_backfilled)
    }

    pub(super) fn has_backfill(&self) -> bool {
        self.backfilled().next().is_some()
    }

    pub(super) fn uses_time(&self) -> bool {
        self.old.uses_time() || self.new.uses_time()
    }

    /// Returns true if a command of either version comes from the event with this name.
    pub(super) fn sends_command(&self, event: &Name) -> bool {
        self.system.commands.iter().flat_map(|command| &command.from).any(|from| from.name.text == event.text)
    }

    /// Returns true if a command of the union belongs to the old version.
    pub(super) fn is_old(&self, command: usize) -> bool {
        command >= self.new.commands.len()
    }

    pub(super) fn version(&self, version: CodeVersion) -> &'a System {
        match version {
            CodeVersion::Old => self.old,
            CodeVersion::New => self.new,
        }
    }

    /// The version of a command of the union, and its id there.
    pub(super) fn locate(&self, command: usize) -> (CodeVersion, CommandId) {
        match command.checked_sub(self.new.commands.len()) {
            Some(index) => (CodeVersion::Old, CommandId(index)),
            None => (CodeVersion::New, CommandId(command)),
        }
    }

    /// The index in the union of the command that has an index in the old version.
    pub(super) fn old_command_index(&self, index: usize) -> usize {
        self.new.commands.len() + index
    }

    /// The version of a command of the union, and its declaration there.
    pub(super) fn declared(&self, command: usize) -> (&'a System, &'a Command) {
        (self.declaring_system(command), self.declared_command(command))
    }

    pub(super) fn declaring_system(&self, command: usize) -> &'a System {
        if self.is_old(command) { self.old } else { self.new }
    }

    pub(super) fn declared_command(&self, command: usize) -> &'a Command {
        let (version, id) = self.locate(command);
        self.version(version).command(id)
    }
}

/// Returns true if the step takes the old state with this name to a new one.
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

/// The name of an old item in the union. No declared name contains a space, so it cannot collide.
pub(super) fn as_old(name: &Name) -> Name {
    Name { text: format!("old {name}"), at: name.at }
}

fn as_old_field(field: &Field) -> Field {
    Field { name: as_old(&field.name), wire: format!("old {}", field.wire), ..field.clone() }
}
