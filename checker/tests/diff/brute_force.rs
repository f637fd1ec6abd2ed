//! Judges a declaration and its mutant by trying inputs in worlds, with the interpreter alone. Both have the same
//! types and entities, so their values and worlds can be compared directly.

use selvedge_spec::interpret::{self, Input, Value, World, wire};
use selvedge_spec::ir::{CLOCK_START, CommandId, EntityId, Field, Limit, Literal, System, Type, TypeKind};
use selvedge_spec::values::different;
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The rows and the clock.
type Moment = (World, i64);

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
        Type::Ref(entity) => keys(system, *entity),
        Type::String => vec![Value::text("B"), Value::text("a")],
        // Only such a list lets a record contain itself.
        Type::List(item) if contains_own_list(system, item) => vec![Value::List([].into())],
        Type::List(item) | Type::Set(item) => {
            let items = values_of(system, item);
            [&[], &items[..1], &items[1..2], &items[..2]].map(|items| Value::List(items.into())).into()
        }
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => {
                (range.low.max(-1)..=range.high.min(3)).map(Value::Int).collect()
            }
            TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => values_of(system, base),
            TypeKind::Enum(variants) => (0..variants.len()).map(Value::Variant).collect(),
            TypeKind::Record(fields) => {
                product(system, fields).into_iter().map(|all| Value::Record(all.into())).collect()
            }
            TypeKind::External(_) => different(system, ty, 2).values,
        },
        Type::Json => vec![Value::json(&1.into())],
        Type::Timestamp => unreachable!("no random declaration has an instant as an input"),
    }
}

fn contains_own_list(system: &System, ty: &Type) -> bool {
    let Some(TypeKind::Record(fields)) = system.underlying_kind(ty) else { return false };
    fields.iter().any(|field| matches!(&field.ty, Type::List(item) if **item == *ty))
}

/// Three numbers, or the keys of the bound.
fn keys(system: &System, entity: EntityId) -> Vec<Value> {
    match system.identity(entity) {
        Type::Int => (1..=3).map(Value::Int).collect(),
        _ => system.bounds[0].keys[entity.0].iter().map(Value::from).collect(),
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

fn wide_inputs(system: &System, id: CommandId) -> Vec<Input> {
    let command = system.command(id);
    let mut inputs = command.inputs.clone();
    inputs[command.key_input].ty = Type::Ref(command.entity);
    product(system, &inputs).into_iter().map(Input).collect()
}

/// The rows after a command at the instant of the world.
fn after(system: &System, (world, now): &Moment, command: CommandId, input: &Input) -> World {
    let step = interpret::step_at(system, world, command, input, *now).expect("a reached world has a step");
    let mut after = world.clone();
    interpret::apply(&mut after, &step);
    after
}

/// Lists reachable worlds: up to `most` of the declared bound, breadth first, and up to as many more that wider inputs
/// and waiting lead to from those.
fn moments(system: &System, most: usize) -> BTreeSet<Moment> {
    let bound = &system.bounds[0];
    let commands: Vec<_> = interpret::commands(system, bound).collect();
    // The dates of a declaration lie within the last milliseconds before this.
    let start = if system.clock_start < CLOCK_START { CLOCK_START - 4 } else { CLOCK_START };

    let mut found: Vec<Moment> = interpret::first_worlds(system, bound).into_iter().map(|it| (it, start)).collect();
    let mut known: BTreeSet<Moment> = found.iter().cloned().collect();
    let mut next = 0;
    while next < found.len() && found.len() < most {
        let moment = found[next].clone();
        let successors = commands.iter().map(|(command, input)| (after(system, &moment, *command, input), start));
        found.extend(successors.filter(|moment| known.insert(moment.clone())));
        next += 1;
    }

    let inputs: Vec<_> = (0..system.commands.len()).map(|id| wide_inputs(system, CommandId(id))).collect();
    let mut random = fastrand::Rng::with_seed(1);
    let limit = found.len() + most;
    for _ in 0..most * 20 {
        let command = random.usize(..inputs.len());
        let input = &inputs[command][random.usize(..inputs[command].len())];
        let from = &found[random.usize(..found.len())];
        let wait = if system.reads_clock() { random.i64(0..3) } else { 0 };

        let moment = (after(system, from, CommandId(command), input), from.1 + wait);
        if found.len() < limit && known.insert(moment.clone()) {
            found.push(moment);
        }
    }
    known
}

fn in_step(old: &System, new: &System, moment: &Moment, command: CommandId, input: &Input) -> Difference {
    let (world, now) = moment;
    let Ok(one) = interpret::step_at(old, world, command, input, *now) else { return Difference::None };
    let Ok(other) = interpret::step_at(new, world, command, input, *now) else { return Difference::Breaks };
    if one == other {
        return Difference::None;
    }
    // Only a client can keep to what was accepted before.
    let is_asked = old.command(command).from.is_none() && old.command(command).due.is_none();
    if is_asked && one.outcome != other.outcome && one.error.is_some() && other.error.is_none() {
        return Difference::Accepts;
    }

    let is_same_reply = (one.outcome, &one.event, &one.more_events, &one.error)
        == (other.outcome, &other.event, &other.more_events, &other.error);
    let is_same = is_same_reply && after(old, moment, command, input) == after(new, moment, command, input);
    if is_same { Difference::None } else { Difference::Breaks }
}

fn in_views(old: &System, new: &System, (world, now): &Moment) -> Difference {
    let rows = |system: &System| {
        let mut all = Vec::new();
        for view in &system.views {
            all.push(interpret::view_rows_at(system, view, world, *now).expect("a view has rows"));
            for parameters in view.query.iter().flat_map(|query| product(system, &query.parameters)) {
                all.push(interpret::query_rows(system, view, world, &Input(parameters)).expect("a query has rows"));
            }
        }
        all
    };
    if rows(old) == rows(new) { Difference::None } else { Difference::Breaks }
}

/// Tries the views, and every wide input of the command with this name, in worlds of both declarations.
pub(super) fn difference(old: &System, new: &System, name: Option<&str>, most: usize) -> Difference {
    let command = old.commands.iter().position(|command| Some(command.name.as_str()) == name).map(CommandId);
    let inputs = command.map(|command| wide_inputs(old, command)).unwrap_or_default();

    let in_moment = |moment: &Moment| {
        let steps = command.iter().flat_map(|id| inputs.iter().map(|input| in_step(old, new, moment, *id, input)));
        steps.fold(in_views(old, new, moment), Difference::max)
    };
    moments(old, most).union(&moments(new, most)).map(in_moment).max().expect("there is a first world")
}

/// Follows the path of an example from its first world, and returns the difference at its end.
pub(super) fn replay(old: &System, new: &System, witness: &str) -> Difference {
    let witness: Json = serde_json::from_str(witness).expect("an example is JSON");
    let leader = if witness["path_in"] == "new" { new } else { old };
    let instant = |text: &Json| {
        let constant = text.as_str().map(|text| Value::from(&Literal::Timestamp(text.to_owned())));
        constant.and_then(|it| it.millis()).unwrap_or(leader.clock_start)
    };

    let mut world = World::empty(leader);
    for row in witness["first_rows"].as_array().into_iter().flatten() {
        let entity = leader.entities.iter().position(|entity| entity.name.text == row["entity"]).expect("an entity");
        world.put(EntityId(entity), wire::decode_row(leader, EntityId(entity), &row["row"]).expect("a row"));
    }
    let is_first = interpret::first_worlds(leader, &leader.bounds[0]).contains(&world);
    assert!(is_first || world == World::empty(leader), "the path begins in no first world");

    for (index, command) in witness["path"].as_array().expect("a path").iter().enumerate() {
        let (command, input) = wire::decode_command(leader, command).expect("a command");
        world = after(leader, &(world, instant(&witness["path_at"][index])), command, &input);
    }

    let moment = (world, instant(&witness["at"]));
    let Some(command) = witness.get("command") else { return in_views(old, new, &moment) };
    let (command, input) = wire::decode_command(old, command).expect("a command of old clients");
    in_step(old, new, &moment, command, &input)
}
