//! Random commands for a run. Their values are small, or near a constant or a stored value, because that is where guards
//! change their answers. Each run has a style of its own: some have many rows, some never use a command.

use super::places::{ValueSort, example, number, sort_of};
use super::plan::searched_condition;
use fastrand::Rng;
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{CommandId, Effect, EntityId, Expr, Field, Outcome, System, Target, Type, TypeKind, ValueExpr};
use std::collections::BTreeSet;

/// The choices of a style for the number of keys of an entity.
const KEYS: [usize; 6] = [1, 1, 2, 2, 3, 9];

/// The number of keys of the one entity that has many rows in some runs.
const CROWD: usize = 40;

/// The choices for the largest small number of an input.
const SCALES: [i128; 6] = [1, 3, 3, 7, 12, 100];

/// The choices for the relative frequency of a command.
const WEIGHTS: [usize; 8] = [0, 1, 1, 2, 2, 2, 4, 8];

pub(super) struct RandomInputs<'a> {
    system: &'a System,
    constants: Vec<Value>,
    pub(super) random: Rng,
    /// For each entity, the number of keys.
    keys: Vec<usize>,
    /// Each command as often as its weight says, with the largest small number of each input.
    commands: Vec<(CommandId, Vec<i128>)>,
    /// The number of strings other than the constants.
    words: usize,
    /// True if numbers can be large.
    is_wide: bool,
}

impl<'a> RandomInputs<'a> {
    pub(super) fn new(system: &'a System, constants: Vec<Value>, seed: u64) -> Self {
        let random = Rng::with_seed(seed);
        Self { system, constants, random, keys: Vec::new(), commands: Vec::new(), words: 1, is_wide: false }
    }

    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.usize(..choices.len())]
    }

    pub(super) fn change_style(&mut self) {
        let system = self.system;
        self.keys = system.entities.iter().map(|_| self.one_of(&KEYS)).collect();
        // Limits on the rows that name one row show only if these are many, and stay.
        let is_crowded = self.random.u8(..4) == 0 && !self.keys.is_empty();
        if is_crowded {
            self.keys.fill(1);
            self.keys[self.random.usize(..system.entities.len())] = CROWD;
        }
        self.words = self.one_of(&[1, 2, 3, 6]);
        self.is_wide = self.random.u8(..3) == 0;
        self.commands.clear();
        for (index, command) in system.commands.iter().enumerate() {
            let scales: Vec<_> = command.inputs.iter().map(|_| self.one_of(&SCALES)).collect();
            let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
            let creates = changes.any(|change| matches!(change.effect, Effect::Create));
            let weights = if is_crowded && !creates { &WEIGHTS[..2] } else { &WEIGHTS };
            let weight = self.one_of(weights).max(creates.into());
            self.commands.extend(std::iter::repeat_n((CommandId(index), scales), weight));
        }
    }

    /// Returns a command with an input that its types admit; `None` if the style has no command.
    pub(super) fn command(&mut self, world: &World) -> Option<(CommandId, Input)> {
        let (id, scales) = self.random.choice(&self.commands)?.clone();
        let command = self.system.command(id);
        let mut values = Vec::new();
        for (index, input) in command.inputs.iter().enumerate() {
            let is_key = index == command.key_input;
            values.push(if is_key {
                Some(self.key(command.entity, world))
            } else {
                self.field(input, scales[index], world)
            });
        }
        Some((id, Input(values)))
    }

    fn key(&mut self, entity: EntityId, world: &World) -> Value {
        let ty = self.system.identity(entity);
        let rows = world.rows(entity).len();
        match self.random.u8(..16) {
            0 => self.value(ty, 3, world),
            1..8 if rows > 0 => world.rows(entity).nth(self.random.usize(..rows)).expect("a row").key.clone(),
            _ => example(self.system, ty, self.random.usize(..self.keys[entity.0]), false),
        }
    }

    fn field(&mut self, field: &Field, scale: i128, world: &World) -> Option<Value> {
        (!field.optional || self.random.u8(..4) > 0).then(|| self.value(&field.ty, scale, world))
    }

    fn value(&mut self, ty: &Type, scale: i128, world: &World) -> Value {
        let system = self.system;
        if let Type::Ref(entity) = ty {
            return self.key(*entity, world);
        }
        let (sort, (low, high)) = sort_of(system, ty);
        match (system.underlying_type(ty), system.underlying_kind(ty)) {
            (_, Some(TypeKind::Record(fields))) => {
                Value::Record(fields.iter().map(|field| self.field(field, scale, world)).collect())
            }
            (list @ (Type::List(item) | Type::Set(item)), _) => {
                let mut items: Vec<_> = (0..self.random.u8(..3)).map(|_| self.value(item, scale, world)).collect();
                if matches!(list, Type::Set(_)) {
                    items.sort();
                    items.dedup();
                }
                Value::List(items.into())
            }
            _ if matches!(sort, ValueSort::Bool | ValueSort::Enum) => sort.value(self.random.i128(low..=high)),
            (Type::Int, _) => sort.value(self.number((low, high), scale, world).clamp(low, high)),
            _ => {
                let word = example(system, ty, self.random.usize(..self.words * 2), false);
                let constant = self.constant_like(&word).filter(|_| self.random.u8(..4) == 0);
                constant.unwrap_or(word)
            }
        }
    }

    fn constant_like(&mut self, value: &Value) -> Option<Value> {
        let is_alike = |other: &&Value| std::mem::discriminant(*other) == std::mem::discriminant(value);
        self.random.choice(self.constants.iter().filter(is_alike).collect::<Vec<_>>()).cloned()
    }

    fn number(&mut self, (low, high): (i128, i128), scale: i128, world: &World) -> i128 {
        let small = low.max(0) + self.random.i128(0..=scale);
        let offset = self.one_of(&[0, 0, 0, 1, -1]);
        let special = match self.random.u8(..16) {
            0..3 => self.stored_number(world),
            3 => self.stored_number(world).zip(self.stored_number(world)).map(|(one, other)| (one - other).abs()),
            4..7 => {
                self.constant_like(&Value::Int(0)).as_ref().and_then(number).filter(|it| self.is_wide || *it <= 100)
            }
            7 if self.is_wide => Some(self.one_of(&[low, high])),
            8 if low < 0 => Some(-small),
            _ => None,
        };
        special.map_or(small, |special| special + offset)
    }

    fn stored_number(&mut self, world: &World) -> Option<i128> {
        let values = world.all_rows().flat_map(|(_, row)| row.fields.iter().flatten());
        self.random.choice(values.filter(|value| matches!(value, Value::Int(_))).collect::<Vec<_>>()).and_then(number)
    }
}

/// Lists the constants of the guards, effects, rules and bounds.
pub(super) fn constants_of(system: &System) -> Vec<Value> {
    let mut conditions: Vec<&Expr> = system.rules.iter().filter_map(searched_condition).collect();
    let mut constants = BTreeSet::new();
    let outcomes = || system.commands.iter().flat_map(|command| &command.outcomes);
    for outcome in outcomes() {
        conditions.extend(&outcome.guard);
        for also in &outcome.also {
            if let Target::Each { condition, .. } = &also.target {
                conditions.push(condition);
            }
        }
    }
    for source in outcomes().flat_map(Outcome::sources) {
        match source {
            ValueExpr::Literal(literal) => _ = constants.insert(Value::from(literal)),
            ValueExpr::Number(number) => conditions.push(number),
            _ => {}
        }
    }
    for condition in conditions {
        condition.visit(&mut |part| {
            if let Expr::Literal(literal) = part {
                constants.insert(Value::from(literal));
            }
        });
    }
    let bounded = system.bounds.iter().flat_map(|bound| bound.inputs.iter().flatten().flatten().flatten());
    constants.extend(bounded.map(Value::from));
    constants.into_iter().collect()
}
