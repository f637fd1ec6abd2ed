//! Effects on a row. The written values come from an input, or from an event when rows are rebuilt.

use super::{Row, RowChange, Value};
use crate::ir::{Assignment, Change, Effect, System};

/// The reason why an effect is impossible.
pub(super) enum EffectError<E> {
    /// The row exists and would be created, or it does not exist and would be changed.
    Presence,
    /// The move does not start in the row's state.
    Start,
    /// A written value cannot be determined.
    Value(E),
}

/// Applies an effect to the row with this key.
pub(super) fn effect<E>(
    system: &System,
    change: Change<'_>,
    key: &Value,
    before: Option<&Row>,
    value: impl Fn(&Assignment) -> Result<Option<Value>, E>,
) -> Result<RowChange, EffectError<E>> {
    let entity = system.entity(change.entity);
    let row = match (change.effect, before) {
        (Effect::Keep | Effect::Reject { .. }, _) => return Ok(RowChange::Unchanged),
        (Effect::Delete, Some(_)) => return Ok(RowChange::Deleted),
        (Effect::Create(initial), None) => {
            Row { key: key.clone(), state: *initial, fields: vec![None; entity.fields.len()] }
        }
        (Effect::Move(id), Some(row)) => {
            let taken = entity.move_(*id);
            if !taken.from.contains(&row.state) {
                return Err(EffectError::Start);
            }
            Row { state: taken.to, ..row.clone() }
        }
        (Effect::Update, Some(row)) => row.clone(),
        (Effect::Create(_), Some(_)) | (Effect::Move(_) | Effect::Update | Effect::Delete, None) => {
            return Err(EffectError::Presence);
        }
    };
    let row = written(row, change, value).map_err(EffectError::Value)?;
    Ok(if before.is_none() { RowChange::Created(row) } else { RowChange::Replaced(row) })
}

/// Applies `set` and `clear` to a row.
fn written<E>(
    mut row: Row,
    change: Change<'_>,
    value: impl Fn(&Assignment) -> Result<Option<Value>, E>,
) -> Result<Row, E> {
    for field in change.clears {
        row.fields[field.0] = None;
    }
    for assignment in change.sets {
        row.fields[assignment.field.0] = value(assignment)?;
    }
    Ok(row)
}
