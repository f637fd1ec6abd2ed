//! Gives a column that both versions store a type with the values of both:
//!
//! ```text
//! old type                new type                 type in the union
//! enum { Low, Urgent }    enum { Low, High }       enum { Low, High, Urgent }
//! Int in 0..=10           Int in 0..=99            Int in 0..=99
//! Int in 0..=99           Int in 0..=10            Int
//! ```

use super::ids::TypePlace;
use crate::pairing::Named;
use selvedge_spec::ir::{Field, IntRange, Lengths, System, Type, TypeDef, TypeId, TypeKind, range};

pub(super) struct TypeMerger<'a> {
    old: &'a System,
    new: &'a System,
    /// The types of the union so far: those of the new version, whose enums and records are widened here.
    definitions: &'a mut [TypeDef],
    /// The place in the union of each old type.
    places: Vec<TypePlace>,
}

impl<'a> TypeMerger<'a> {
    /// `definitions` is a copy of the types of the new version.
    pub(super) fn new(old: &'a System, new: &'a System, definitions: &'a mut [TypeDef]) -> Self {
        let mut places = Vec::new();
        for (old_index, old_type) in old.types.iter().enumerate() {
            let index = match old_type.position_in(&new.types) {
                // The versions share an unchanged newtype, so that a tenant in an old command is known as one.
                Some(namesake) if is_same_newtype(old_type, &new.types[namesake]) => namesake,
                // `with_old_items` appends a copy of each old type to the new ones.
                Some(_) | None => new.types.len() + old_index,
            };
            places.push(TypePlace::Equal(TypeId(index)));
        }
        Self { old, new, definitions, places }
    }

    pub(super) fn into_places(self) -> Vec<TypePlace> {
        self.places
    }

    /// Returns a type for the values of an old and a new one, which is the new one if that has them all. Extends enums
    /// and records as needed. `None` if the values are of different kinds, such as numbers and texts.
    pub(super) fn merge(&mut self, old: &Type, new: &Type) -> Option<Type> {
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
                Some(Type::List(self.merge(old_item, new_item)?.into()))
            }
            (Type::Set(old_item), Type::Set(new_item)) => Some(Type::Set(self.merge(old_item, new_item)?.into())),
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
        if let TypePlace::Merged { id, .. } = self.places[old.0] {
            return if id == new { Some(()) } else { None };
        }
        // A record can contain itself through a list, so it counts as merged from here on.
        self.places[old.0] = TypePlace::Merged { id: new, members: Vec::new() };

        let mut merged = self.definitions[new.0].kind.clone();
        let mut members = Vec::new();
        match (&self.old.type_def(old).kind, &mut merged) {
            (TypeKind::Enum(old_variants), TypeKind::Enum(variants)) => {
                for variant in old_variants {
                    if let Some(known) = variant.position_in(variants) {
                        members.push(known);
                    } else {
                        members.push(variants.len());
                        variants.push(variant.clone());
                    }
                }
            }
            (TypeKind::Record(old_fields), TypeKind::Record(fields)) => {
                for old_field in old_fields {
                    members.push(self.merge_field(old_field, fields)?);
                }
            }
            _ => return None,
        }

        self.definitions[new.0].kind = merged;
        self.places[old.0] = TypePlace::Merged { id: new, members };
        Some(())
    }

    /// Widens the field of a new record that has the wire name of an old one, and returns its position.
    fn merge_field(&mut self, old: &Field, fields: &mut [Field]) -> Option<usize> {
        let position = old.position_in(fields)?;
        let field = &mut fields[position];
        field.ty = self.merge(&old.ty, &field.ty)?;
        field.optional |= old.optional;
        Some(position)
    }
}

fn includes(outer: IntRange, inner: IntRange) -> bool {
    outer.contains(inner.low) && outer.contains(inner.high)
}

fn is_json(system: &System, ty: &Type) -> bool {
    *system.underlying_type(ty) == Type::Json || matches!(system.underlying_kind(ty), Some(TypeKind::External(_)))
}

/// Returns true for two newtypes with the same numbers or the same texts.
fn is_same_newtype(old: &TypeDef, new: &TypeDef) -> bool {
    let (TypeKind::Newtype(old_base, old_limit), TypeKind::Newtype(base, limit)) = (&old.kind, &new.kind) else {
        return false;
    };
    matches!(base, Type::Int | Type::String) && (old_base, old_limit) == (base, limit) && old.rust == new.rust
}
