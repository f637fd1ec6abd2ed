//! Judges a declaration and its mutant by trying inputs in worlds, with the interpreter alone. Both have the same
//! types and entities, so their values and worlds can be compared directly.

use selvedge_spec::interpret::{self, Input, Value, World, wire};
use selvedge_spec::ir::{CommandId, EntityId, Field, System, Type, TypeKind};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The gravest difference between two declarations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Difference {
    None,
    Accepts,
    Breaks,
}

/// Values of a field. They include and exceed those of the random declarations' bounds.
fn values(system: &System, field: &Field) -> Vec<Option<Value>> {
    values_of(system, &field.ty).into_iter().map(Some).chain(field.optional.then_some(None)).collect()
}

fn values_of(system: &System, ty: &Type) -> Vec<Value> {
    match ty {
        Type::Bool => vec![Value::Bool(false), Value::Bool(true)],
        Type::Int => (-1..=3).map(Value::Int).collect(),
        Type::Ref(_) => (1..=3).map(Value::Int).collect(),
        Type::String => vec![Value::text("a")],
        Type::List(item) => {
            let items = values_of(system, item);
            [&[], &items[..1], &items[1..2], &items[..2]].map(|items| Value::List(items.into())).into()
        }
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(_, Some(range)) => (range.low..=range.high).map(Value::Int).collect(),
            TypeKind::Enum(variants) => (0..variants.len()).map(Value::Variant).collect(),
            TypeKind::Record(fields) => {
                product(system, fields).into_iter().map(|all| Value::Record(all.into())).collect()
            }
            other => unreachable!("no random declaration has {other:?}"),
        },
        Type::Json => vec![Value::json(&1.into())],
        other => unreachable!("no random declaration has {other:?}"),
    }
}

fn product(system: &System, fields: &[Field]) -> Vec<Vec<Option<Value>>> {
    fields.iter().fold(vec![Vec::new()], |rows, field| {
        let values = values(system, field);
        rows.iter()
            .flat_map(|row| values.iter().map(move |value| [row, std::slice::from_ref(value)].concat()))
            .collect()
    })
}

fn wide_inputs(system: &System, command: CommandId) -> Vec<Input> {
    product(system, &system.command(command).inputs).into_iter().map(Input).collect()
}

fn after(system: &System, world: &World, command: CommandId, input: &Input) -> World {
    let mut after = world.clone();
    interpret::apply(&mut after, &interpret::step(system, world, command, input).expect("a reached world has a step"));
    after
}

/// Lists reachable worlds: up to `most` of the declared bound, breadth first, and up to as many more that wider inputs
/// lead to from those.
fn worlds(system: &System, most: usize) -> BTreeSet<World> {
    let bound = &system.bounds[0];
    let commands: Vec<_> = interpret::commands(system, bound).collect();
    let mut found = interpret::first_worlds(system, bound);
    let mut known: BTreeSet<World> = found.iter().cloned().collect();
    let mut next = 0;
    while next < found.len() && found.len() < most {
        let world = found[next].clone();
        let successors = commands.iter().map(|(command, input)| after(system, &world, *command, input));
        found.extend(successors.filter(|world| known.insert(world.clone())));
        next += 1;
    }
    let inputs: Vec<_> = (0..system.commands.len()).map(|id| wide_inputs(system, CommandId(id))).collect();
    let mut random = fastrand::Rng::with_seed(1);
    let limit = found.len() + most;
    for _ in 0..most * 20 {
        let command = random.usize(..inputs.len());
        let input = &inputs[command][random.usize(..inputs[command].len())];
        let world = after(system, &found[random.usize(..found.len())], CommandId(command), input);
        if found.len() < limit && known.insert(world.clone()) {
            found.push(world);
        }
    }
    known
}

fn in_step(old: &System, new: &System, world: &World, command: CommandId, input: &Input) -> Difference {
    let Ok(one) = interpret::step(old, world, command, input) else { return Difference::None };
    let Ok(other) = interpret::step(new, world, command, input) else { return Difference::Breaks };
    if one == other {
        return Difference::None;
    }
    if one.outcome != other.outcome && one.error.is_some() && other.error.is_none() {
        return Difference::Accepts;
    }
    let is_same_reply = (one.outcome, &one.event, &one.more_events, &one.error)
        == (other.outcome, &other.event, &other.more_events, &other.error);
    let is_same = is_same_reply && after(old, world, command, input) == after(new, world, command, input);
    if is_same { Difference::None } else { Difference::Breaks }
}

fn in_views(old: &System, new: &System, world: &World) -> Difference {
    let rows = |system: &System| -> Vec<_> {
        system.views.iter().map(|view| interpret::view_rows(system, view, world).expect("a view has rows")).collect()
    };
    if rows(old) == rows(new) { Difference::None } else { Difference::Breaks }
}

/// Tries the views, and every wide input of the command with this name, in worlds of both declarations.
pub(super) fn difference(old: &System, new: &System, name: &str, most: usize) -> Difference {
    let command = old.commands.iter().position(|command| command.name.text == name).map(CommandId);
    let inputs = command.map(|command| wide_inputs(old, command)).unwrap_or_default();
    let in_world = |world: &World| {
        let steps =
            command.iter().flat_map(|command| inputs.iter().map(|input| in_step(old, new, world, *command, input)));
        steps.fold(in_views(old, new, world), Difference::max)
    };
    worlds(old, most).union(&worlds(new, most)).map(in_world).max().expect("there is a first world")
}

/// Follows the path of an example from its first world, and returns the difference at its end.
pub(super) fn replay(old: &System, new: &System, witness: &str) -> Difference {
    let witness: Json = serde_json::from_str(witness).expect("an example is JSON");
    let leader = if witness["path_in"] == "new" { new } else { old };
    let mut world = World::empty(leader);
    for row in witness["first_rows"].as_array().into_iter().flatten() {
        let entity = leader.entities.iter().position(|entity| entity.name.text == row["entity"]).expect("an entity");
        world.put(EntityId(entity), wire::decode_row(leader, EntityId(entity), &row["row"]).expect("a row"));
    }
    let is_first = interpret::first_worlds(leader, &leader.bounds[0]).contains(&world);
    assert!(is_first || world == World::empty(leader), "the path begins in no first world");
    for command in witness["path"].as_array().expect("a path") {
        let (command, input) = wire::decode_command(leader, command).expect("a command");
        world = after(leader, &world, command, &input);
    }
    witness.get("command").map_or_else(
        || in_views(old, new, &world),
        |command| {
            let (command, input) = wire::decode_command(old, command).expect("a command of old clients");
            in_step(old, new, &world, command, &input)
        },
    )
}
