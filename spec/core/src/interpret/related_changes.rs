//! Changes of rows that the command does not address (`also`).

use super::step::{change_row, emit};
use super::{EvalError, OtherChange, Row, RowEvent, Scope, Value};
use crate::ir::{Effect, EntityId, Outcome, RelatedChange, System, Target};
use crate::sort::inserted;
use std::collections::BTreeSet;

/// Computes the changes of other rows, and appends their events. `own` is the addressed row.
///
/// # Errors
/// Returns an error if an effect is impossible, or if a row is changed twice.
pub(super) fn related_changes(
    system: &System,
    outcome: &Outcome,
    own: (EntityId, &Value),
    scope: &Scope,
    events: &mut Vec<RowEvent>,
) -> Result<Vec<OtherChange>, EvalError> {
    let mut others = Vec::new();
    if outcome.also.is_empty() {
        return Ok(others);
    }

    for also in &outcome.also {
        match &also.target {
            Target::One(lookup) => {
                let key = scope.lookup_key(lookup)?.into_owned();
                others.push(other(system, also, key, scope, events)?);
            }
            Target::Each { entity, condition } => {
                scope.for_each_row(*entity, condition, |inner, row| {
                    others.push(other(system, also, row.key.clone(), inner, events)?);
                    Ok(())
                })?;
            }
        }
    }

    let mut seen: BTreeSet<(EntityId, &Value)> = inserted([own]);
    match others.iter().find(|other| !seen.insert((other.entity, &other.key))) {
        None => Ok(others),
        Some(twice) => {
            let entity = &system.entity(twice.entity).name;
            Err(EvalError::new(format!("it changes one row of `{entity}` twice")))
        }
    }
}

fn other(
    system: &System,
    also: &RelatedChange,
    key: Value,
    scope: &Scope,
    events: &mut Vec<RowEvent>,
) -> Result<OtherChange, EvalError> {
    let id = also.entity();
    let before: Option<&Row> = scope.stored_row(id, &key);
    let change = change_row(system, also.change(), &key, before, scope)?;
    for emission in &also.emits {
        events.push(RowEvent { row: Some((id, key.clone())), event: emit(system, emission, scope)? });
    }
    let taken = if let Effect::Move(id) = also.effect { Some(id) } else { None };
    Ok(OtherChange { entity: id, key, change, taken })
}
