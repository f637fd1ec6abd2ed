//! Effects of outcomes on facts, and the join of facts from several outcomes.

use super::refine::{AbstractState, path_field};
use super::{absent, unknown};
use crate::ir::{
    Assignment, Command, CommandId, Effect, Entity, Fact, Facts, FieldId, IntSet, Known, Literal, OutcomeId, Path,
    Presence, RelatedChange, StateId, System, ValueExpr,
};
use std::collections::BTreeSet;

/// The facts about the row after `outcome` answered under the facts `env`.
pub(super) fn facts_after(system: &System, command: &Command, outcome: OutcomeId, env: &AbstractState<'_>) -> Facts {
    let entity = system.entity(command.entity);
    let outcome = command.outcome(outcome);
    let mut fields: Vec<Fact> = match outcome.effect {
        Effect::Create(_) => entity.fields.iter().map(|_| absent()).collect(),
        _ => env.row.clone(),
    };
    write(entity, (&outcome.sets, &outcome.clears), &mut fields, &|path| env.fact(path));
    Facts { fields }
}

/// The target state and the facts of a row that a command on another row changes. Of the values that are read, only
/// their declaration is used. The guard of the outcome is ignored.
pub(super) fn related_change(
    system: &System,
    id: CommandId,
    also: &RelatedChange,
    place: Option<StateId>,
) -> Option<(StateId, Facts)> {
    let entity = system.entity(also.entity());
    let (target, mut fields) = match (&also.effect, place) {
        (Effect::Create(initial), None) => (*initial, entity.fields.iter().map(|_| absent()).collect()),
        (Effect::Move(taken), Some(state)) if entity.move_(*taken).from.contains(&state) => {
            (entity.move_(*taken).to, entity.facts[state.0].as_ref()?.fields.clone())
        }
        (Effect::Update, Some(state)) => (state, entity.facts[state.0].as_ref()?.fields.clone()),
        _ => return None,
    };
    let read = |path: &Path| {
        let field = path_field(system, system.command(id), Some(also.entity()), path);
        Fact { presence: Presence::Either, ..unknown(field) }
    };
    write(entity, (&also.sets, &also.clears), &mut fields, &read);
    Some((target, Facts { fields }))
}

/// Updates the facts about written fields.
fn write(
    entity: &Entity,
    (sets, clears): (&[Assignment], &[FieldId]),
    fields: &mut [Fact],
    read: &impl Fn(&Path) -> Fact,
) {
    for assignment in sets {
        let mut fact = source(&assignment.value, read);
        if !entity.field(assignment.field).optional {
            fact.presence = Presence::Present;
        }
        fields[assignment.field.0] = fact;
    }
    for field in clears {
        fields[field.0] = absent();
    }
}

fn source(source: &ValueExpr, read: &impl Fn(&Path) -> Fact) -> Fact {
    match source {
        ValueExpr::Literal(literal) => Fact { presence: Presence::Present, value: literal_value(literal) },
        ValueExpr::Path(path) => read(path),
        // Only the field's type limits a computed number, so that the analysis ends.
        ValueExpr::Number(_) | ValueExpr::Retained(_) | ValueExpr::List(..) => {
            Fact { presence: Presence::Present, value: Known::Any }
        }
        ValueExpr::Record(_, sources) => {
            let fields = sources.iter().map(|inner| self::source(inner, read)).collect();
            Fact { presence: Presence::Present, value: Known::Record(fields) }
        }
        ValueExpr::If(choice) => {
            let [mut fact, other] = choice.branches().map(|branch| self::source(branch, read));
            join(&mut fact, &other);
            fact
        }
        ValueExpr::Absent => absent(),
    }
}

fn literal_value(literal: &Literal) -> Known {
    match literal {
        Literal::Bool(value) => Known::Bool(*value),
        Literal::Int(value) => Known::Int(IntSet { ranges: vec![(*value, *value)] }),
        Literal::Variant(_, index) => Known::Enum(BTreeSet::from([*index])),
        Literal::Text(_)
        | Literal::Timestamp(_)
        | Literal::Newtype(..)
        | Literal::Record(..)
        | Literal::List(_)
        | Literal::Json(_) => Known::Any,
    }
}

/// Joins facts into those of a state. Returns true if the state's facts changed.
pub(super) fn join_into(state: &mut Option<Facts>, facts: Facts) -> bool {
    let Some(known) = state else {
        *state = Some(facts);
        return true;
    };
    let before = known.clone();
    join_all(&mut known.fields, &facts.fields);
    *known != before
}

/// Joins facts field by field.
pub(super) fn join_all(known: &mut [Fact], other: &[Fact]) {
    for (known, other) in known.iter_mut().zip(other) {
        join(known, other);
    }
}

fn join(known: &mut Fact, other: &Fact) {
    match (known.presence, other.presence) {
        // An absent value says nothing about the value if it is present.
        (Presence::Absent, Presence::Absent) => return,
        (Presence::Absent, _) => known.value = other.value.clone(),
        (_, Presence::Absent) => {}
        _ => join_values(&mut known.value, &other.value),
    }
    if known.presence != other.presence {
        known.presence = Presence::Either;
    }
}

fn join_values(known: &mut Known, other: &Known) {
    match (&mut *known, other) {
        (Known::Bool(a), Known::Bool(b)) if a == b => {}
        (Known::Enum(a), Known::Enum(b)) => a.extend(b),
        (Known::Int(a), Known::Int(b)) => {
            *a = a.union(b);
            if a.is_all() {
                *known = Known::Any;
            }
        }
        (Known::Record(a), Known::Record(b)) => join_all(a, b),
        _ => *known = Known::Any,
    }
}
