//! Gives the old declaration the facts of the new one, so that a proof in old terms also covers the new worlds.
//!
//! A *fact* is what the static analysis knows about a field in a state, such as "in `Paid`, `payer` is present". A
//! state without facts is one in which no row can be.

use super::Versions;
use crate::pairing::Named;
use selvedge_spec::ir::{Fact, Facts, Field, Known, Presence, System, TypeKind};

/// The old declaration with the facts that hold in the worlds of the new one.
pub(super) fn with_new_facts(versions @ Versions { old, new }: Versions<'_>) -> System {
    let mut system = old.clone();
    for entity in &mut system.entities {
        let Some(new_entity) = entity.namesake_in(&new.entities) else { continue };
        for (state, facts) in entity.states.iter().zip(&mut entity.facts) {
            let index = state.position_in(&new_entity.states);
            let new_facts = index.and_then(|index| new_entity.facts[index].as_ref());
            *facts = new_facts.map(|known| Facts {
                fields: restated_facts(versions, &entity.fields, &new_entity.fields, &known.fields),
            });
        }
    }
    system
}

/// Restates the facts about new fields for the old fields with the same names on the wire.
fn restated_facts(versions: Versions<'_>, old_fields: &[Field], new_fields: &[Field], new_facts: &[Fact]) -> Vec<Fact> {
    old_fields.iter().map(|old_field| restated_fact(versions, old_field, new_fields, new_facts)).collect()
}

/// Restates the fact of one old field. What cannot be restated becomes unknown, which only adds worlds.
fn restated_fact(versions: Versions<'_>, old_field: &Field, new_fields: &[Field], new_facts: &[Fact]) -> Fact {
    let declared = if old_field.optional { Presence::Either } else { Presence::Present };
    let Some(position) = old_field.position_in(new_fields) else {
        return Fact { presence: declared, value: Known::Any };
    };
    let new_type = &new_fields[position].ty;
    let new_fact = &new_facts[position];

    let kinds = (versions.old.underlying_kind(&old_field.ty), versions.new.underlying_kind(new_type));
    let is_same_base = versions.old.underlying_type(&old_field.ty) == versions.new.underlying_type(new_type);
    let value = match (&new_fact.value, kinds) {
        (Known::Enum(possible), (Some(TypeKind::Enum(old_variants)), Some(TypeKind::Enum(new_variants)))) => {
            let is_possible =
                |old: &usize| old_variants[*old].position_in(new_variants).is_some_and(|new| possible.contains(&new));
            Known::Enum((0..old_variants.len()).filter(is_possible).collect())
        }
        (Known::Record(of_parts), (Some(TypeKind::Record(old_parts)), Some(TypeKind::Record(new_parts)))) => {
            Known::Record(restated_facts(versions, old_parts, new_parts, of_parts))
        }
        (known @ (Known::Bool(_) | Known::Int(_)), _) if is_same_base => known.clone(),
        _ => Known::Any,
    };
    Fact { presence: if old_field.optional { new_fact.presence } else { declared }, value }
}
