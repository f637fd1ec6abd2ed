//! Compares the facts of each state. The description of a service promises them, and decoders refuse a row without them.
//!
//! A *fact* is what the static analysis knows about a field in a state, such as "in `Paid`, `payer` is present".

use super::notes::Notes;
use super::{Paired, Versions, paired};
use selvedge_spec::internal::range;
use selvedge_spec::ir::{Comparison, Entity, Fact, Field, IntSet, Known, Presence, System, TypeKind};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::record_fields;

static NOTHING_KNOWN: Fact = Fact { presence: Presence::Either, value: Known::Any };

/// A field with its fact.
type FieldFact<'a> = (&'a Field, &'a Fact);

pub(super) fn compare(versions: Versions<'_>, before: &Entity, after: &Entity, notes: &mut Notes) {
    for (state, promised) in before.states.iter().zip(&before.facts) {
        let index = after.states.iter().position(|other| other.wire == state.wire);
        let (Some(promised), Some(kept)) = (promised, index.and_then(|it| after.facts[it].as_ref())) else { continue };

        for (field, fact) in weakened(versions, [&before.fields, &after.fields], [&promised.fields, &kept.fields]) {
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
fn weakened<'a>(versions: Versions<'_>, fields: [&'a [Field]; 2], facts: [&'a [Fact]; 2]) -> Vec<FieldFact<'a>> {
    let old = with_facts(fields[0], facts[0]);
    let new = with_facts(fields[1], facts[1]);

    let shared = paired(&old, &new, |(field, _)| field.wire.as_str()).into_iter().filter_map(Paired::both);
    shared.filter(|(old, new)| !is_kept(versions, **old, **new)).map(|(old, _)| *old).collect()
}

/// Pairs each field with its fact. `facts` is empty for a record of which nothing is known.
fn with_facts<'a>(fields: &'a [Field], facts: &'a [Fact]) -> Vec<FieldFact<'a>> {
    fields.iter().zip(facts.iter().chain(std::iter::repeat(&NOTHING_KNOWN))).collect()
}

/// Returns true if the old fact of a field follows from its new fact and type.
fn is_kept(
    versions @ Versions { old, new }: Versions<'_>,
    (before, promised): FieldFact<'_>,
    (after, fact): FieldFact<'_>,
) -> bool {
    let presence = if after.optional { fact.presence } else { Presence::Present };
    if before.optional && promised.presence != Presence::Either && promised.presence != presence {
        return false;
    }
    if presence == Presence::Absent {
        return true;
    }

    match &promised.value {
        Known::Any => true,
        Known::Bool(_) => promised.value == fact.value,
        Known::Int(allowed) => {
            let possible = numbers(new, (after, fact));
            possible.intersection(allowed) == possible
        }
        Known::Enum(_) => {
            let allowed = variants(old, (before, promised));
            variants(new, (after, fact)).iter().all(|name| allowed.contains(name))
        }
        Known::Record(promised) => {
            let facts = if let Known::Record(facts) = &fact.value { &facts[..] } else { &[] };
            let fields = [record_fields(old, &before.ty), record_fields(new, &after.ty)];
            weakened(versions, fields, [promised, facts]).is_empty()
        }
    }
}

fn numbers(system: &System, (field, fact): FieldFact<'_>) -> IntSet {
    let range = range(system, &field.ty);
    let of_type =
        IntSet::comparing(Comparison::Ge, range.low).intersection(&IntSet::comparing(Comparison::Le, range.high));
    if let Known::Int(known) = &fact.value { of_type.intersection(known) } else { of_type }
}

fn variants<'a>(system: &'a System, (field, fact): FieldFact<'a>) -> Vec<&'a str> {
    let Some(TypeKind::Enum(all)) = system.underlying_kind(&field.ty) else { return Vec::new() };
    let is_possible = |index: &usize| !matches!(&fact.value, Known::Enum(known) if !known.contains(index));
    (0..all.len()).filter(is_possible).map(|index| all[index].0.as_str()).collect()
}
