//! Passes values, inputs and rows from one declaration to another. Their ids differ, so all goes through JSON.

use super::Versions;
use crate::pairing::{Named, Paired, entity_in, paired};
use selvedge_spec::interpret::{Input, Row, Value, World, wire};
use selvedge_spec::ir::{CommandId, Entity, EntityId, Field, StateId, System};
use serde_json::Value as Json;

impl Versions<'_> {
    /// Returns true if both declarations have an entity of this name.
    pub(super) fn share(self, entity: &Entity) -> bool {
        [self.old, self.new].iter().all(|system| entity_in(system, entity).is_some())
    }
}

/// Converts a value to that of a field of another declaration, as the wire does.
pub(super) fn convert_value(
    (from, source): (&System, &Field),
    value: &Value,
    (to, target): (&System, &Field),
) -> Option<Value> {
    wire::decode_value(to, &target.ty, wire::encode_value(from, &source.ty, value)).ok()
}

/// Converts the values of some fields, and drops those that the other declaration lacks. `None` if it refuses one.
fn convert_fields(
    (from, sources): (&System, &[Field]),
    values: &[Option<Value>],
    (to, targets): (&System, &[Field]),
) -> Option<Vec<Option<Value>>> {
    let mut converted = Vec::new();
    for target in targets {
        converted.push(match target.position_in(sources).map(|index| (&sources[index], &values[index])) {
            Some((source, Some(value))) => Some(convert_value((from, source), value, (to, target))?),
            _ if target.optional => None,
            _ => return None,
        });
    }
    Some(converted)
}

/// Converts the inputs of a command to those of a command of another declaration.
pub(crate) fn convert_input(from: (&System, CommandId), input: &Input, to: (&System, CommandId)) -> Option<Input> {
    let [from, to] = [from, to].map(|(system, id)| (system, system.command(id).inputs.as_slice()));
    convert_fields(from, &input.0, to).map(Input)
}

pub(super) fn convert_row(
    (from, source): (&System, &Entity),
    row: &Row,
    (to, entity): (&System, &Entity),
) -> Option<Row> {
    let state = source.state(row.state).position_in(&entity.states)?;
    let key = convert_value((from, &source.key), &row.key, (to, &entity.key))?;
    let fields = convert_fields((from, &source.fields), &row.fields, (to, &entity.fields))?;
    Some(Row { key, state: StateId(state), fields })
}

/// A row of either declaration as JSON, in a form that can be compared: without the fields that only one declaration
/// has, and with sets in the order of the old one.
pub(super) fn row_json(Versions { old, new }: Versions<'_>, system: &System, id: EntityId, row: &Row) -> Json {
    let entity = system.entity(id);
    let (Some(in_old), Some(in_new)) = (entity_in(old, entity), entity_in(new, entity)) else {
        return wire::encode_row(system, id, row);
    };

    let mut json = match convert_row((system, entity), row, (old, old.entity(in_old))) {
        Some(as_old_row) => wire::encode_row(old, in_old, &as_old_row),
        // The old declaration has no such row, as with a new state, so the row keeps its own form.
        None => wire::encode_row(system, id, row),
    };
    for field in paired(&old.entity(in_old).fields, &new.entity(in_new).fields) {
        if let Paired::Removed(unshared) | Paired::Added(unshared) = field
            && let Some(object) = json.as_object_mut()
        {
            object.remove(&unshared.wire);
        }
    }
    json
}

pub(super) fn with_entity(system: &System, entity: EntityId, row: Json) -> Json {
    Json::from_iter([("entity", system.entity(entity).name.text.clone().into()), ("row", row)])
}

pub(super) fn rows_json(system: &System, world: &World) -> Json {
    world.all_rows().map(|(id, row)| with_entity(system, id, wire::encode_row(system, id, row))).collect()
}
