//! Checks rows against their types, and against the facts that the static analysis proved for their state.

use selvedge_spec::interpret::{Row, Value, admits};
use selvedge_spec::ir::{Entity, Fact, Field, Known, Presence, System, TypeKind};
use selvedge_spec::values::nth;
use std::sync::Arc;

/// Describes the key or the first field that is outside the range of its type; `None` if there is none.
#[must_use]
pub fn outside_type(system: &System, entity: &Entity, row: &Row) -> Option<String> {
    let fields = entity.fields.iter().zip(&row.fields).filter_map(|(field, value)| Some((field, value.as_ref()?)));
    let mut values = std::iter::once((&entity.key, &row.key)).chain(fields);
    let (field, _) = values.find(|(field, value)| !admits(system, &field.ty, value))?;
    Some(format!("`{}.{}` is outside the range of its type", entity.name, field.name))
}

/// Describes the first field that contradicts the facts of the row's state; `None` if all facts hold.
#[must_use]
pub fn contradiction(entity: &Entity, row: &Row) -> Option<String> {
    let state = &entity.state(row.state).name;
    let Some(facts) = &entity.facts[row.state.0] else {
        return Some(format!("a row rests in `{state}`, which no row can reach"));
    };
    let fields = entity.fields.iter().zip(&facts.fields).zip(&row.fields);
    for ((field, fact), value) in fields {
        if !holds(fact, value.as_ref()) {
            let name = &field.name;
            return Some(format!(
                "in `{state}`, the field `{name}` contradicts a fact that the static analysis proved"
            ));
        }
    }
    None
}

/// Returns true if a value, or its absence, satisfies a fact.
fn holds(fact: &Fact, value: Option<&Value>) -> bool {
    match (fact.presence, value) {
        (Presence::Absent, Some(_)) | (Presence::Present, None) => false,
        (_, None) => true,
        (_, Some(value)) => is_one_of(&fact.value, value),
    }
}

/// Returns true if a value is among those that a fact allows.
pub(crate) fn is_one_of(known: &Known, value: &Value) -> bool {
    match (known, value) {
        (Known::Bool(known), Value::Bool(value)) => known == value,
        (Known::Int(set), Value::Int(value)) => set.contains(*value),
        (Known::Enum(set), Value::Variant(index)) => set.contains(index),
        (Known::Record(facts), Value::Record(fields)) => {
            facts.iter().zip(fields.iter()).all(|(fact, field)| holds(fact, field.as_ref()))
        }
        // `Known::Any` allows every value, and a fact says nothing about a value of another type.
        _ => true,
    }
}

/// Changes the fields of a row as little as possible, so that they satisfy the facts of its state.
pub(crate) fn fitted(system: &System, entity: &Entity, mut row: Row) -> Row {
    if let Some(facts) = &entity.facts[row.state.0] {
        fit_fields(system, &entity.fields, &facts.fields, &mut row.fields);
    }
    row
}

fn fit_fields(system: &System, fields: &[Field], facts: &[Fact], values: &mut [Option<Value>]) {
    for ((field, fact), value) in fields.iter().zip(facts).zip(values) {
        match fact.presence {
            Presence::Absent => *value = None,
            Presence::Present => _ = value.get_or_insert_with(|| nth(system, &field.ty, 0)),
            Presence::Either => {}
        }

        match (&fact.value, value) {
            (Known::Bool(known), Some(Value::Bool(value))) => *value = *known,
            (Known::Int(set), Some(Value::Int(value))) => {
                let nearest_of_each = set.ranges.iter().map(|(low, high)| (*value).clamp(*low, *high));
                *value = nearest_of_each.min_by_key(|nearest| nearest.abs_diff(*value)).unwrap_or(*value);
            }
            (Known::Enum(set), Some(Value::Variant(index))) => {
                *index = set.range(*index..).chain(set.last()).next().copied().unwrap_or(*index);
            }
            (Known::Record(facts), Some(Value::Record(values)))
                if let Some(TypeKind::Record(fields)) = system.underlying_kind(&field.ty) =>
            {
                fit_fields(system, fields, facts, Arc::make_mut(values));
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::rules::facts::*;
    use selvedge_spec::ir::IntSet;

    #[test]
    fn a_fact_restricts_presence_and_value() {
        let zero = Known::Int(IntSet { ranges: vec![(0, 0)] });
        let fact = Fact { presence: Presence::Present, value: zero };
        assert!(holds(&fact, Some(&Value::Int(0))));
        assert!(!holds(&fact, Some(&Value::Int(1))));
        assert!(!holds(&fact, None));
        let absent = Fact { presence: Presence::Absent, value: Known::Any };
        assert!(!holds(&absent, Some(&Value::Int(0))));
    }
}
