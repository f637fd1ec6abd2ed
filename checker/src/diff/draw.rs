//! Draws the inputs of a random walk.
//!
//! Each walk has its own habits (swarm testing): few keys or many, fresh values or always the same. A limit of ten
//! bookings for each customer shows only in a walk with many keys and one customer.
//!
//! The *leader* is the version that executes the walk. All chances are heuristics: they decide which examples are
//! found, and no proof rests on them.

use super::Versions;
use crate::inputs::CandidateValues;
use fastrand::Rng;
use selvedge_engine::__private::random_testing::{DrawValues, share_tenant};
use selvedge_engine::__private::unbounded::TimedCommand;
use selvedge_spec::interpret::{Input, Value, World, admits};
use selvedge_spec::ir::{
    Bound, CommandId, EntityId, Field, IntRange, Outcome, System, Type, TypeKind, constants_in, outcome_conditions,
    range,
};
use selvedge_spec::places::{ValueSort, sort_of};
use selvedge_spec::values::{doubts, nth};
use std::collections::BTreeMap;

/// The values that both declarations mention, with their neighbours.
pub(super) fn constants(Versions { old, new }: Versions<'_>) -> CandidateValues {
    let mut found = CandidateValues::default();
    for system in [old, new] {
        let outcomes = || system.commands.iter().flat_map(|command| &command.outcomes);
        let filters = system.views.iter().filter_map(|view| view.filter.as_ref());
        let conditions: Vec<_> = outcomes().flat_map(outcome_conditions).chain(filters).collect();
        let values: Vec<_> = outcomes().flat_map(Outcome::sources).collect();
        constants_in(&conditions, &values).iter().for_each(|constant| found.add(&Value::from(constant)));
    }

    found.with_neighbours(1)
}

/// Keeps a value with a chance of one half. It draws no random number if there is no value.
pub(super) fn half_the_time<T>(value: Option<T>, random: &mut Rng) -> Option<T> {
    if value.is_some() && random.bool() { value } else { None }
}

fn one_of<T: Copy, const N: usize>(choices: [T; N], random: &mut Rng) -> T {
    choices[random.usize(..N)]
}

/// The habit of giving a field the value that it had last.
#[derive(Clone)]
struct ValueReuse<'a> {
    chance_in_16: u8,
    /// The last value of each field, by its name.
    last_values: BTreeMap<&'a str, Option<Value>>,
}

/// The habits of one walk.
pub(super) struct Habits<'a> {
    pub(super) random: Rng,
    /// The number of steps.
    pub(super) length: u32,
    /// The commands that the walk uses.
    commands: Vec<CommandId>,
    /// The chance in 64 that a command is sent again after it has changed a row.
    resend_in_64: u8,
    pub(super) constants: &'a CandidateValues,
    /// Values of fields with which Z3 satisfies the condition for a difference.
    hints: &'a [(String, Value)],
    /// The number of different keys.
    keys: u32,
    reuse: ValueReuse<'a>,
    /// Scratch space for [`DrawValues`]: the element types of the lists that are being drawn.
    open_lists: Vec<&'a Type>,
}

impl<'a> Habits<'a> {
    pub(super) fn new(
        mut random: Rng,
        leader: &System,
        constants: &'a CandidateValues,
        hints: &'a [(String, Value)],
        length: u32,
    ) -> Self {
        let keys = one_of([1, 1, 2, 2, 3, 4, length / 4, length * 4], &mut random).max(1);
        let reuse = ValueReuse {
            chance_in_16: one_of([0, 0, 8, 14, 16], &mut random),
            last_values: hints.iter().map(|(name, value)| (name.as_str(), Some(value.clone()))).collect(),
        };
        let resend_in_64 = one_of([0, 0, 48, 63], &mut random);

        // Each command takes part with this chance, and one more in any case.
        let takes_part_in_16 = one_of([16, 16, 8, 4], &mut random);
        let ids = (0..leader.commands.len()).map(CommandId);
        let mut commands: Vec<_> = ids.clone().filter(|_| random.u8(..16) < takes_part_in_16).collect();
        commands.extend(random.choice(ids));
        Self { random, length, commands, resend_in_64, constants, hints, keys, reuse, open_lists: Vec::new() }
    }

    fn chance_in_16(&mut self, chance: u8) -> bool {
        self.random.u8(..16) < chance
    }

    /// Draws the next command of the walk; `None` if there are no commands. `previous` is the command before it, if
    /// that changed a row.
    pub(super) fn command(
        &mut self,
        system: &'a System,
        bound: Option<&Bound>,
        previous: Option<&TimedCommand>,
        world: &World,
    ) -> Option<(CommandId, Input)> {
        if let Some(previous) = previous
            && self.random.u8(..64) < self.resend_in_64
        {
            return Some((previous.id, previous.input.clone()));
        }
        let id = *self.random.choice(&self.commands)?;
        Some((id, self.input(system, bound, id, world)))
    }

    /// Draws an input. The values of a bound are likely to pass the guards, so they lead far into a lifecycle.
    fn input(&mut self, system: &'a System, bound: Option<&Bound>, id: CommandId, world: &World) -> Input {
        let command = system.command(id);
        let mut input = Input(Vec::with_capacity(command.inputs.len()));
        for (index, field) in command.inputs.iter().enumerate() {
            let of_bound = match bound.map(|bound| &bound.inputs[id.0][index]) {
                Some(values) if !values.is_empty() && self.chance_in_16(15) => self.random.choice(values),
                _ => None,
            };
            input.0.push(match of_bound {
                Some(value) => value.as_ref().map(Value::from),
                None if index == command.key_input => Some(self.key(system, command.entity, world)),
                None => self.field(system, field, world),
            });
        }
        share_tenant(system, id, &mut input);
        input
    }

    /// Draws an input for a command that is only tried, and is no step of the walk. It draws its own chance of reusing
    /// values, and its values are not remembered.
    pub(super) fn probe(&mut self, system: &'a System, bound: Option<&Bound>, id: CommandId, world: &World) -> Input {
        let reuse_of_walk = self.reuse.clone();
        self.reuse.chance_in_16 = one_of([0, 8, 14], &mut self.random);

        let bound = if bound.is_some() && self.chance_in_16(8) { bound } else { None };
        let input = self.input(system, bound, id, world);

        self.reuse = reuse_of_walk;
        input
    }

    /// Draws one of the first values of a type.
    fn one_of_first(&mut self, system: &System, ty: &Type, count: u32) -> Value {
        nth(system, ty, self.random.u32(..count) as usize)
    }

    /// Draws a number, a string or an instant. It may be outside the type.
    fn candidate(&mut self, system: &System, ty: &Type, world: &World) -> Option<Value> {
        let mut near = CandidateValues::default();
        let candidates = match self.random.u8(..8) {
            // A value at or next to a constant of the declarations.
            0..=2 => self.constants.values(system, ty),
            // A value of some row, or one next to it.
            3 | 4 => {
                let rows = world.all_rows().count();
                near.add_row(world.all_rows().nth(self.random.usize(..rows.max(1)))?.1);
                near.with_neighbours(self.random.u32(..2)).values(system, ty)
            }
            // A value that Z3 has suggested.
            5 => self.hints.iter().map(|(_, value)| value.clone()).collect(),
            // An end of the range of the type, any number in it, or a small number.
            6 => {
                let IntRange { low, high } = range(system, ty);
                let any = self.random.i128(low..=high);
                let small = self.random.i128(0..200);
                [low, high, any, small, small].map(Value::Int).into()
            }
            // No candidate, so the caller takes one of the first values of the type.
            _ => Vec::new(),
        };
        self.random.choice(candidates)
    }
}

impl<'a> DrawValues<'a> for Habits<'a> {
    fn field(&mut self, system: &'a System, field: &'a Field, world: &World) -> Option<Value> {
        let name = field.name.as_str();
        if self.chance_in_16(self.reuse.chance_in_16)
            && let Some(last) = self.reuse.last_values.get(name)
            && last.as_ref().map_or(field.optional, |value| is_scalar_of(system, &field.ty, value))
        {
            return last.clone();
        }
        let value =
            if !field.optional || self.chance_in_16(11) { Some(self.value(system, &field.ty, world)) } else { None };
        self.reuse.last_values.insert(name, value.clone());
        value
    }

    fn key(&mut self, system: &'a System, entity: EntityId, world: &World) -> Value {
        let ty = system.identity(entity);
        match self.random.choice(world.rows(entity)) {
            Some(row) if self.chance_in_16(4) => row.key.clone(),
            _ if self.chance_in_16(13) => self.one_of_first(system, ty, self.keys),
            _ => self.value(system, ty, world),
        }
    }

    fn length(&mut self) -> usize {
        if self.chance_in_16(15) { self.random.usize(..4) } else { self.random.usize(..40) }
    }

    fn open_lists(&mut self) -> &mut Vec<&'a Type> {
        &mut self.open_lists
    }

    fn scalar(&mut self, system: &System, ty: &Type, world: &World) -> Value {
        match system.underlying_type(ty) {
            Type::Int | Type::String | Type::Timestamp => {
                let value = self.candidate(system, ty, world).filter(|value| is_scalar_of(system, ty, value));
                value.unwrap_or_else(|| self.one_of_first(system, ty, self.keys.max(2)))
            }
            _ if sort_of(system, ty).0 == ValueSort::Unordered => self.one_of_first(system, ty, self.keys.max(3)),
            _ => self.one_of_first(system, ty, u32::MAX),
        }
    }
}

/// Returns true if a value, which may come from a place of another type, is a legal scalar of this type.
fn is_scalar_of(system: &System, ty: &Type, value: &Value) -> bool {
    match (system.underlying_type(ty), system.underlying_kind(ty), value) {
        (Type::Int, _, Value::Int(_)) => admits(system, ty, value),
        (Type::String, _, Value::Text(_)) => admits(system, ty, value) && doubts(system, ty, value).is_empty(),
        (_, Some(TypeKind::Enum(variants)), Value::Variant(index)) => *index < variants.len(),
        (Type::Bool, _, Value::Bool(_)) | (Type::Timestamp, _, Value::Timestamp(_)) => true,
        _ => false,
    }
}
