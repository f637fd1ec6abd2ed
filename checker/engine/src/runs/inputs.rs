//! Random commands for a run. Their values are small, or near a constant or a stored value, because that is where guards
//! change their answers. Each run has a style of its own: some have many rows, some never use a command.
//!
//! All draws come from one seeded generator. Adding, removing or moving a draw changes all later runs, and with them
//! the paths in reports.

use super::boundaries::computes_keys;
use super::odds::Odds;
use super::stored::{collect_texts, stored_instants, stored_numbers};
use super::style::{RunStyle, SCALES, ScaledCommand};
use super::text_lengths::TextLengths;
use crate::random_values::DrawValues;
use crate::simulation::tenants::edit_tenants;
use crate::simulation::{RunStep, Simulation, declared_rows};
use crate::support::random::Rng;
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::internal::values::nth;
use selvedge_spec::internal::{Lengths, RustType};
use selvedge_spec::interpret::{Input, Row, Value, World, admits};
use selvedge_spec::ir::{Command, CommandId, EntityId, Field, IntRange, System, Type};

/// The maximum number of elements of a list.
const MAX_LENGTH: usize = 256;

/// The largest constant that a style without large numbers uses.
const MAX_NARROW_CONSTANT: i128 = 100;

/// The largest small number in a key that is drawn as any other value. A large key would hardly ever name a row.
const KEY_SCALE: i128 = 3;

/// The source of a drawn number. If the source has nothing to offer, the number is a small one.
#[derive(Clone, Copy)]
enum NumberSource {
    Stored,
    DifferenceOfStored,
    Constant,
    EndOfRange,
    Negative,
    Small,
}

const NUMBER_SOURCES: [(NumberSource, u8); 6] = [
    (NumberSource::Stored, 3),
    (NumberSource::DifferenceOfStored, 1),
    (NumberSource::Constant, 3),
    (NumberSource::EndOfRange, 1),
    (NumberSource::Negative, 1),
    (NumberSource::Small, 7),
];

/// The source of a drawn key. If the source has nothing to offer, the key is one of the style's.
#[derive(Clone, Copy)]
enum KeySource {
    AnyValue,
    ExistingRow,
    EndOfRange,
    Style,
}

const KEY_SOURCES: [(KeySource, u8); 4] =
    [(KeySource::AnyValue, 1), (KeySource::ExistingRow, 7), (KeySource::EndOfRange, 3), (KeySource::Style, 5)];

pub(crate) struct RandomInputs<'a> {
    system: &'a System,
    pub(super) constants: Vec<Value>,
    text_lengths: TextLengths<'a>,
    pub(super) random: Rng,
    style: RunStyle,
    /// True if a guard names a row by a computed number, which can leave the range of the key.
    computes_keys: bool,
    context: ValueContext<'a>,
}

/// The arguments that all parts of a drawn value share, for which the recursion of [`DrawValues`] has no parameter.
struct ValueContext<'a> {
    /// The time of the simulation. `command` sets it before it draws inputs.
    now: i64,
    /// The upper limit of a "small" number. `command` and `varied` set it for each input, and `small_key` for its key.
    scale: i128,
    /// True only within `key_at_end`.
    is_at_end: bool,
    open_lists: Vec<&'a Type>,
}

impl<'a> RandomInputs<'a> {
    pub(super) fn new(system: &'a System, constants: Vec<Value>, seed: u64) -> Self {
        let random = Rng::with_seed(seed);
        Self {
            system,
            text_lengths: TextLengths::new(system, &constants),
            constants,
            random,
            style: RunStyle::new(system),
            computes_keys: computes_keys(system),
            context: ValueContext { now: system.clock_start, scale: 1, is_at_end: false, open_lists: Vec::new() },
        }
    }

    pub(super) fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        self.random.one_of(choices)
    }

    /// Returns true with a probability of one in `times`.
    pub(super) fn one_in(&mut self, times: u8) -> bool {
        self.random.one_in(times)
    }

    pub(super) fn change_style(&mut self) {
        self.style.change(self.system, &mut self.random);
    }

    /// Changes to a style with a few keys, in which clients and timers send only these commands.
    pub(super) fn keep_to(&mut self, commands: impl Iterator<Item = CommandId>) {
        self.style.keep_to(self.system, commands, &mut self.random);
    }

    /// Estimates the number of commands among which a run chooses. Most runs keep to one group of related entities.
    pub(super) fn command_count(&self) -> usize {
        self.system.commands.len() / self.style.groups.len().max(1)
    }

    /// Sometimes returns a wait: until a timer is due, or for a duration that the declaration mentions.
    pub(super) fn wait(&mut self, simulation: &Simulation<'_>) -> Option<RunStep> {
        if !self.random.sixteenths(self.style.waits?) {
            return None;
        }

        let timers = simulation.timers().map(|(_, due)| due - simulation.now);
        let mut waits: Vec<_> = timers.filter(|wait| *wait > 0).collect();
        waits.extend([1, self.duration()]);
        if let Some(instant) = self.constant_like(&Value::instant(0)).or_else(|| self.stored_instant(&simulation.world))
        {
            waits.extend(instant.millis().map(|millis| millis - simulation.now));
        }
        let offset = self.one_of(&[0, 0, 0, 0, 1, -1]);
        Some(RunStep::Wait(self.one_of(&waits).saturating_add(offset)))
    }

    /// Returns one more than a constant that may limit a count.
    pub(super) fn count_of_repeats(&mut self) -> Option<usize> {
        let constant = self.constant_like(&Value::Int(0)).as_ref().and_then(number)?;
        usize::try_from(constant + 1).ok().filter(|count| *count <= MAX_LENGTH)
    }

    /// Returns one of the positive constants, among which are the durations.
    fn duration(&mut self) -> i64 {
        let positive: Vec<_> = self.constants.iter().filter(|it| matches!(it, Value::Int(1..))).collect();
        self.random.choice(positive).and_then(Value::millis).unwrap_or(1)
    }

    fn stored_instant(&mut self, world: &World) -> Option<Value> {
        self.random.choice(stored_instants(world)).cloned()
    }

    /// Returns a delivery, or a command with an input that its types admit; `None` if the style has no command.
    pub(super) fn command(&mut self, simulation: &Simulation<'_>) -> Option<RunStep> {
        if self.style.deliveries.is_some_and(|share| self.random.sixteenths(share)) {
            let allows_repeat = self.one_in(4);
            let mut deliveries = simulation.deliveries();
            deliveries.retain(|delivery| delivery.is_owed || allows_repeat);
            if let Some(delivery) = self.random.choice(deliveries) {
                return Some(delivery.into_step());
            }
        }

        let world = &simulation.world;
        self.context.now = simulation.now;
        let ScaledCommand { id, scales } = self.random.choice(&self.style.commands)?.clone();
        let command = self.system.command(id);
        let mut values = Vec::new();
        for (index, input) in command.inputs.iter().enumerate() {
            let is_key = index == command.key_input;
            self.context.scale = scales[index];
            values.push(if is_key {
                Some(self.key(self.system, command.entity, world))
            } else {
                self.field(self.system, input, world)
            });
        }

        if let Some(row) = values[command.key_input].as_ref().and_then(|key| world.row(command.entity, key)) {
            // An input that the command `reads` has to equal the stored field, or the command cannot be sent.
            command.reads.iter().for_each(|(index, field)| values[*index].clone_from(&row.fields[field.0]));
            self.address_as_owner(command, row, &mut values);
        }
        self.keep_to_one_tenant(command, &mut values, world);
        Some(RunStep::Command(id, Input(values)))
    }

    /// Returns a command of a run again, with another value for one input.
    pub(super) fn varied(&mut self, steps: &[RunStep], simulation: &Simulation<'_>) -> Option<RunStep> {
        let RunStep::Command(id, Input(mut values)) = self.random.choice(steps)?.clone() else { return None };
        let command = self.system.command(id);
        let index = self.random.usize(..values.len());

        self.context.scale = self.one_of(&SCALES);
        self.style.is_wide = self.random.bool();
        values[index] = self.field(self.system, &command.inputs[index], &simulation.world);
        self.keep_to_one_tenant(command, &mut values, &simulation.world);
        Some(RunStep::Command(id, Input(values)))
    }

    /// Mostly lets a caller be someone whom the addressed row names. A stranger gets past few guards.
    fn address_as_owner(&mut self, command: &Command, row: &Row, values: &mut [Option<Value>]) {
        let system = self.system;
        for (input, value) in command.inputs.iter().zip(values) {
            let is_caller = system.supplier(input).is_some() && *system.underlying_type(&input.ty) == Type::String;
            if is_caller && !self.one_in(4) {
                let mut texts = Vec::new();
                row.fields.iter().flatten().for_each(|field| collect_texts(field, &mut texts));
                texts.retain(|text| admits(system, &input.ty, text));
                *value = self.random.choice(texts).cloned().or(value.take());
            }
        }
    }

    /// Gives all inputs the same tenant, as the server does: that of the addressed row, or else mostly that of the
    /// world's first row.
    fn keep_to_one_tenant(&mut self, command: &Command, values: &mut [Option<Value>], world: &World) {
        let system = self.system;
        let Some(supplied) = system.tenant() else { return };

        let addressed = values[command.key_input].as_ref().filter(|key| world.row(command.entity, key).is_some());
        let model_row = match addressed {
            Some(key) => Some((command.entity, key)),
            None => declared_rows(system, world).next().map(|(entity, row)| (entity, &row.key)),
        };
        let mut tenant = nth(system, &supplied.field.ty, 0);
        if addressed.is_none() && self.one_in(16) {
            tenant = nth(system, &supplied.field.ty, 1);
        } else if let Some((entity, key)) = model_row {
            // This edits only a copy of the key, in order to read its tenant.
            edit_tenants(system, system.identity(entity), &mut key.clone(), &mut |own| tenant = own.clone());
        }

        for (input, value) in command.inputs.iter().zip(values) {
            if let Some(value) = value {
                edit_tenants(system, &input.ty, value, &mut |own| *own = tenant.clone());
            }
        }
    }

    /// Sometimes gives a text a length near one that the declaration asks for. It draws no random number for a type
    /// that nothing measures, so the runs of a declaration without `len(text)` do not depend on it.
    fn with_compared_length(&mut self, word: &Value, ty: &Type) -> Option<Value> {
        let Value::Text(text) = word else { return None };
        let lengths = self.text_lengths.of(ty);
        if lengths.is_empty() || self.random.bool() {
            return None;
        }

        let length = self.one_of(&lengths);
        Some(Value::text(&IntRange { low: length, high: length }.fitted(text)))
    }

    fn constant_like(&mut self, value: &Value) -> Option<Value> {
        let is_alike = |other: &&Value| std::mem::discriminant(*other) == std::mem::discriminant(value);
        self.random.choice(self.constants.iter().filter(is_alike).collect::<Vec<_>>()).cloned()
    }

    /// Draws a number for a type with this range. The caller clamps it.
    fn number(&mut self, low: i128, high: i128, world: &World) -> i128 {
        if self.context.is_at_end {
            return self.one_of(&[low, high, high - 1]);
        }

        let small = low.max(0) + self.random.i128(0..=self.context.scale);
        let offset = self.one_of(&[0, 0, 0, 1, -1]);
        let special = match self.random.weighted(&NUMBER_SOURCES) {
            NumberSource::Stored => self.stored_number(world),
            NumberSource::DifferenceOfStored => {
                self.stored_number(world).zip(self.stored_number(world)).map(|(one, other)| (one - other).abs())
            }
            NumberSource::Constant => {
                let constant = self.constant_like(&Value::Int(0)).as_ref().and_then(number);
                constant.filter(|constant| self.style.is_wide || *constant <= MAX_NARROW_CONSTANT)
            }
            NumberSource::EndOfRange if self.style.is_wide => Some(self.one_of(&[low, high])),
            NumberSource::Negative if low < 0 => Some(-small),
            NumberSource::Small | NumberSource::EndOfRange | NumberSource::Negative => None,
        };
        special.map_or(small, |special| special + offset)
    }

    /// Draws a key as any other value of its type, whatever the scale of the input is.
    fn small_key(&mut self, system: &'a System, ty: &'a Type, world: &World) -> Value {
        let scale = std::mem::replace(&mut self.context.scale, KEY_SCALE);
        let key = self.value(system, ty, world);
        self.context.scale = scale;
        key
    }

    /// Draws a key whose numbers are at the ends of their ranges.
    fn key_at_end(&mut self, system: &'a System, ty: &'a Type, world: &World) -> Value {
        self.context.is_at_end = true;
        let key = self.value(system, ty, world);
        self.context.is_at_end = false;
        key
    }

    fn stored_number(&mut self, world: &World) -> Option<i128> {
        self.random.choice(stored_numbers(world)).and_then(number)
    }
}

impl<'a> DrawValues<'a> for RandomInputs<'a> {
    fn key(&mut self, system: &'a System, entity: EntityId, world: &World) -> Value {
        let ty = system.identity(entity);
        let rows = world.rows(entity).len();
        match self.random.weighted(&KEY_SOURCES) {
            KeySource::AnyValue => self.small_key(system, ty, world),
            KeySource::EndOfRange if self.computes_keys && self.style.is_wide => self.key_at_end(system, ty, world),
            KeySource::ExistingRow if rows > 0 => {
                world.rows(entity).nth(self.random.usize(..rows)).expect("a row").key.clone()
            }
            KeySource::Style | KeySource::EndOfRange | KeySource::ExistingRow => {
                nth(system, ty, self.random.usize(..self.style.keys[entity.0]))
            }
        }
    }

    fn field(&mut self, system: &'a System, field: &'a Field, world: &World) -> Option<Value> {
        if field.optional && self.one_in(4) { None } else { Some(self.value(system, &field.ty, world)) }
    }

    fn open_lists(&mut self) -> &mut Vec<&'a Type> {
        &mut self.context.open_lists
    }

    fn scalar(&mut self, system: &System, ty: &Type, world: &World) -> Value {
        let (sort, (low, high)) = sort_of(system, ty);
        match system.underlying_type(ty) {
            _ if matches!(sort, ValueSort::Bool | ValueSort::Enum) => sort.value(self.random.i128(low..=high)),
            Type::Timestamp if self.style.waits.is_some() && !self.one_in(4) => {
                let direction = self.one_of(&[-1, 0, 1, 1, 1, 2]);
                Value::instant(i128::from(self.context.now) + direction * i128::from(self.duration()))
            }
            Type::Int => sort.value(self.number(low, high, world).clamp(low, high)),
            _ => {
                let word = nth(system, ty, self.random.usize(..self.style.words * 2));
                // A constant or a text of another length need not be legal for a Rust type.
                if RustType::of(system, ty).is_some() {
                    return word;
                }
                if let Some(text) = self.with_compared_length(&word, ty) {
                    return text;
                }

                match self.constant_like(&word) {
                    Some(constant) if self.one_in(4) && admits(system, ty, &constant) => constant,
                    _ => word,
                }
            }
        }
    }

    /// Draws the length of a list. With time or messages, it is sometimes just beyond a small constant, because no
    /// search follows the runs there.
    fn length(&mut self) -> usize {
        let short = self.random.u8(..3).into();
        let has_time_or_messages = self.style.waits.is_some() || self.style.deliveries.is_some();
        if !has_time_or_messages || !self.one_in(16) {
            return short;
        }
        let constant = self.constant_like(&Value::Int(0)).as_ref().and_then(number);
        match constant.map(usize::try_from) {
            Some(Ok(constant)) if constant < MAX_LENGTH => constant + 1,
            _ => short,
        }
    }
}
