//! The values that rows hold. Inputs near them get past guards that no constant would.

use crate::simulation::{RunStep, Simulation};
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{Command, System, Type};

fn field_values(world: &World) -> impl Iterator<Item = &Value> {
    world.all_rows().flat_map(|(_, row)| row.fields.iter().flatten())
}

pub(super) fn stored_numbers(world: &World) -> Vec<&Value> {
    field_values(world).filter(|value| matches!(value, Value::Int(_))).collect()
}

pub(super) fn stored_instants(world: &World) -> Vec<&Value> {
    field_values(world).filter(|value| matches!(value, Value::Timestamp(_))).collect()
}

/// Returns a wait until the last stored instant, if that lies in the future.
pub(super) fn wait_for_last_instant(simulation: &Simulation<'_>) -> Option<RunStep> {
    let last = stored_instants(&simulation.world).into_iter().filter_map(Value::millis).max()?;
    if last > simulation.now { Some(RunStep::Wait(last - simulation.now)) } else { None }
}

/// Adds a text, or those in the fields of a record.
pub(super) fn collect_texts<'v>(value: &'v Value, texts: &mut Vec<&'v Value>) {
    match value {
        Value::Text(_) => texts.push(value),
        Value::Record(fields) => fields.iter().flatten().for_each(|field| collect_texts(field, texts)),
        _ => {}
    }
}

/// Returns the row that a command addresses, if it exists.
pub(super) fn addressed_row<'w>(command: &Command, input: &Input, world: &'w World) -> Option<&'w Row> {
    world.row(command.entity, input.0[command.key_input].as_ref()?)
}

/// Lists the numbers of the row that a command addresses, each with the index of its field.
pub(super) fn own_numbers<'w>(
    command: &Command,
    input: &Input,
    world: &'w World,
) -> impl Iterator<Item = (usize, i128)> + use<'w> {
    let row = addressed_row(command, input, world);
    let fields = row.into_iter().flat_map(|row| row.fields.iter().enumerate());
    fields.filter_map(|(index, value)| if let Some(Value::Int(number)) = value { Some((index, *number)) } else { None })
}

/// Returns the non-empty lists of the addressed row whose elements a client could send as the input at `index`.
pub(super) fn own_lists<'w>(
    system: &System,
    command: &Command,
    input: &Input,
    index: usize,
    world: &'w World,
) -> Vec<&'w [Value]> {
    let wanted = &command.inputs[index];
    let is_sent_by_message = command.from.is_some();
    let is_supplied_by_server = system.supplier(wanted).is_some();
    if is_sent_by_message || is_supplied_by_server {
        return Vec::new();
    }

    let mut lists = Vec::new();
    for (position, field) in system.entity(command.entity).fields.iter().enumerate() {
        if let Type::List(item) | Type::Set(item) = system.underlying_type(&field.ty)
            && **item == wanted.ty
            && let Some(row) = addressed_row(command, input, world)
            && let Some(Value::List(elements)) = &row.fields[position]
            && !elements.is_empty()
        {
            lists.push(&elements[..]);
        }
    }
    lists
}
