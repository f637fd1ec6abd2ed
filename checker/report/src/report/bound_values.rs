//! Lists the constants of a bound that a user's own Rust type may refuse, as assumptions for the report.
//!
//! Say that an input has the Rust type `Email`, and the bound gives it the value `"a"`. The checker may not know
//! whether `Email` accepts that, but a search uses it all the same. So its verdicts assume that `Email` accepts `"a"`.

use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Bound, Legality, Literal, LoweredSystem, Type};
use selvedge_spec::values::{Doubt, doubts};
use std::collections::{BTreeMap, BTreeSet};

/// Returns one assumption for each Rust type with unknown values, and one for each with values that it is known to
/// refuse. The `path` of a `Doubt` is the name of that type.
pub(super) fn assumed_values(system: &LoweredSystem, bound: &Bound) -> Vec<String> {
    let mut by_type: BTreeMap<_, BTreeSet<String>> = BTreeMap::new();
    for (ty, constant) in constants(system, bound) {
        for Doubt { legality, path, json } in doubts(system, ty, &Value::from(constant)) {
            by_type.entry((path, legality)).or_default().insert(json);
        }
    }

    let mut assumptions = Vec::new();
    for ((path, legality), values) in by_type {
        let remark = if legality == Legality::Illegal { ", which it does not" } else { "" };
        assumptions.push(format!("`{path}` accepts {}{remark}", Vec::from_iter(values).join(", ")));
    }
    assumptions
}

/// Lists the keys, the inputs and the values of first rows. The hidden rows of messages only copy these constants.
fn constants<'a>(system: &'a LoweredSystem, bound: &'a Bound) -> Vec<(&'a Type, &'a Literal)> {
    let declared = system.as_declared();
    let mut found = Vec::new();
    for (entity, keys) in declared.entities.iter().zip(&bound.keys) {
        found.extend(keys.iter().map(|key| (&entity.key.ty, key)));
    }
    for (command, inputs) in declared.commands.iter().zip(&bound.inputs) {
        for (input, values) in command.inputs.iter().zip(inputs) {
            found.extend(values.iter().flatten().map(|value| (&input.ty, value)));
        }
    }
    for row in bound.start.iter().flat_map(|start| &start.rows) {
        let entity = system.entity(row.entity);
        found.push((&entity.key.ty, &row.key));
        for (field, values) in entity.fields.iter().zip(&row.fields) {
            found.extend(values.iter().flatten().map(|value| (&field.ty, value)));
        }
    }
    found
}
