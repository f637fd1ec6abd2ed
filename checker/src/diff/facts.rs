//! Compares the facts of each state. The description of a service promises them, and decoders refuse a row without them.
//!
//! A *fact* is what the static analysis knows about a field in a state, such as "in `Paid`, `payer` is present".

use super::Versions;
use super::notes::Notes;
use crate::pairing::{Named, kept};
use selvedge_spec::ir::{Comparison, Entity, Fact, Field, IntSet, Known, Presence, System, TypeKind, range};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::record_fields;

static NOTHING_KNOWN: Fact = Fact { presence: Presence::Either, value: Known::Any };

/// A field with its fact.
#[derive(Clone, Copy)]
struct FieldFact<'a> {
    field: &'a Field,
    fact: &'a Fact,
}

impl Named for FieldFact<'_> {
    fn lasting_name(&self) -> &str {
        self.field.lasting_name()
    }
}

/// Notes each old fact of an entity that the new declaration does not keep. A stronger fact breaks no client.
pub(super) fn compare(versions: Versions<'_>, before: &Entity, after: &Entity, notes: &mut Notes) {
    for (state, old_facts) in before.states.iter().zip(&before.facts) {
        let namesake = state.position_in(&after.states);
        let new_facts = namesake.and_then(|index| after.facts[index].as_ref());
        // Otherwise one of the versions has no rows in this state.
        let (Some(old_facts), Some(new_facts)) = (old_facts, new_facts) else { continue };

        let old = with_facts(&before.fields, &old_facts.fields);
        let new = with_facts(&after.fields, &new_facts.fields);
        for FieldFact { field, fact } in weakened(versions, &old, &new) {
            let fact = Printer::new(versions.old).fact(field, fact);
            notes.breaks(
                format!(
                    "a row of `{}` in `{}` no longer has the fact `{}: {fact}`",
                    before.name, state.name, field.name
                ),
                None,
            );
        }
    }
}

/// Lists the old facts that do not follow from the new ones. `wire` reports a field that one version lacks.
fn weakened<'a>(versions: Versions<'_>, old: &[FieldFact<'a>], new: &[FieldFact<'a>]) -> Vec<FieldFact<'a>> {
    kept(old, new).filter(|(old, new)| !is_kept(versions, **old, **new)).map(|(old, _)| *old).collect()
}

/// Pairs each field with its fact. `facts` is empty for a record of which nothing is known.
fn with_facts<'a>(fields: &'a [Field], facts: &'a [Fact]) -> Vec<FieldFact<'a>> {
    let facts = facts.iter().chain(std::iter::repeat(&NOTHING_KNOWN));
    fields.iter().zip(facts).map(|(field, fact)| FieldFact { field, fact }).collect()
}

/// Returns true if the old fact of a field follows from its new fact and type.
fn is_kept(versions: Versions<'_>, old: FieldFact<'_>, new: FieldFact<'_>) -> bool {
    let new_presence = if new.field.optional { new.fact.presence } else { Presence::Present };
    // If a required field becomes optional, `wire` reports that.
    if old.field.optional && old.fact.presence != Presence::Either && old.fact.presence != new_presence {
        return false;
    }
    // An absent field has no value that could contradict the old fact.
    if new_presence == Presence::Absent {
        return true;
    }

    match &old.fact.value {
        Known::Any => true,
        Known::Bool(_) => old.fact.value == new.fact.value,
        Known::Int(allowed) => {
            let possible = possible_numbers(versions.new, new);
            possible.intersection(allowed) == possible
        }
        Known::Enum(_) => {
            let allowed = possible_variants(versions.old, old);
            possible_variants(versions.new, new).iter().all(|name| allowed.contains(name))
        }
        Known::Record(old_facts) => {
            let new_facts = if let Known::Record(facts) = &new.fact.value { &facts[..] } else { &[] };
            let old_parts = with_facts(record_fields(versions.old, &old.field.ty), old_facts);
            let new_parts = with_facts(record_fields(versions.new, &new.field.ty), new_facts);
            weakened(versions, &old_parts, &new_parts).is_empty()
        }
    }
}

/// The numbers that both the type and the fact of a field allow.
fn possible_numbers(system: &System, FieldFact { field, fact }: FieldFact<'_>) -> IntSet {
    let range = range(system, &field.ty);
    let of_type =
        IntSet::comparing(Comparison::Ge, range.low).intersection(&IntSet::comparing(Comparison::Le, range.high));
    if let Known::Int(known) = &fact.value { of_type.intersection(known) } else { of_type }
}

/// The names of the variants that the fact of a field allows.
fn possible_variants<'a>(system: &'a System, FieldFact { field, fact }: FieldFact<'a>) -> Vec<&'a str> {
    let Some(TypeKind::Enum(all)) = system.underlying_kind(&field.ty) else { return Vec::new() };
    let is_possible = |index: &usize| !matches!(&fact.value, Known::Enum(known) if !known.contains(index));
    (0..all.len()).filter(is_possible).map(|index| all[index].0.as_str()).collect()
}
