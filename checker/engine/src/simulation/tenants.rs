//! The tenants in the inputs of commands, and in rows.
//!
//! A *tenant* is a value in every key that keeps the rows of a server's customers apart. The server supplies it, so all
//! inputs of a real command have the same one. Values that the checker makes up need not.

use crate::random_values::list_of;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{CommandId, Field, System, Type, TypeKind};
#[cfg(feature = "solver")]
use selvedge_spec::{interpret::Row, ir::EntityId};
use std::collections::BTreeSet;

/// Lets a function change each tenant in a value of a type.
pub(crate) fn edit_tenants(system: &System, ty: &Type, value: &mut Value, edit: &mut dyn FnMut(&mut Value)) {
    match (&*value, system.underlying_type(ty), system.underlying_kind(ty)) {
        _ if system.is_tenant(ty) => edit(value),
        (Value::Record(values), _, Some(TypeKind::Record(fields))) => {
            let mut values = values.to_vec();
            for (field, value) in fields.iter().zip(&mut values) {
                if let Some(value) = value {
                    edit_tenants(system, &field.ty, value, edit);
                }
            }
            *value = Value::Record(values.into());
        }
        (Value::List(items), list @ (Type::List(item) | Type::Set(item)), _) => {
            let mut items = items.to_vec();
            items.iter_mut().for_each(|value| edit_tenants(system, item, value, edit));
            *value = list_of(list, items);
        }
        _ => {}
    }
}

/// Returns the tenant in a value of a type; the last one if it has several.
pub(crate) fn tenant_in(system: &System, ty: &Type, value: &Value) -> Option<Value> {
    let mut found = None;
    edit_tenants(system, ty, &mut value.clone(), &mut |tenant| found = Some(tenant.clone()));
    found
}

/// Gives all inputs of a command the tenant of its key, or else the first one, as a server does.
pub fn share_tenant(system: &System, command: CommandId, input: &mut Input) {
    let command = system.command(command);
    let mut tenant = None;
    for index in std::iter::once(command.key_input).chain(0..command.inputs.len()) {
        if let Some(value) = &mut input.0[index] {
            let mut replace = |own: &mut Value| *own = tenant.get_or_insert_with(|| own.clone()).clone();
            edit_tenants(system, &command.inputs[index].ty, value, &mut replace);
        }
    }
}

/// Returns true for inputs that no server supplies, because they mix tenants.
pub(crate) fn has_several_tenants(system: &System, command: CommandId, input: &Input) -> bool {
    tenants_in(system, system.command(command).inputs.iter().zip(input.0.clone())).len() > 1
}

/// Returns true for a row that only such inputs can lead to.
#[cfg(feature = "solver")]
pub(crate) fn mixes_tenants(system: &System, entity: EntityId, row: &Row) -> bool {
    let entity = system.entity(entity);
    let fields = entity.fields.iter().zip(row.fields.iter().cloned());
    tenants_in(system, fields.chain([(&entity.key, Some(row.key.clone()))])).len() > 1
}

fn tenants_in<'f>(system: &System, values: impl Iterator<Item = (&'f Field, Option<Value>)>) -> BTreeSet<Value> {
    let mut tenants = BTreeSet::new();
    for (field, value) in values {
        if let Some(mut value) = value {
            edit_tenants(system, &field.ty, &mut value, &mut |tenant| _ = tenants.insert(tenant.clone()));
        }
    }
    tenants
}
