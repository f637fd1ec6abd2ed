//! Random commands for a run. Their values are small, or near a constant or a stored value, because that is where
//! guards change their answers. Each run has a *style* of its own, the odds that all its inputs share: some runs have
//! many rows, and some never use a command.
//!
//! All draws come from one seeded generator, so their order matters.

mod values;

use super::boundaries::computes_keys;
use super::odds::Odds;
use super::stored::{collect_texts, stored_instants};
use super::style::{RunStyle, SCALES, ScaledCommand};
use super::text_lengths::TextLengths;
use crate::random_values::DrawValues;
use crate::simulation::tenants::{edit_tenants, tenant_in};
use crate::simulation::{RunStep, Simulation, declared_rows};
use crate::support::random::Rng;
use selvedge_spec::interpret::{Input, Row, Value, World, admits};
use selvedge_spec::ir::{Command, CommandId, System, Type};
use selvedge_spec::places::number;
use selvedge_spec::values::nth;
use values::ValueDraw;

/// The maximum number of elements of a list.
const MAX_LENGTH: usize = 256;

pub(crate) struct RandomInputs<'a> {
    system: &'a System,
    pub(super) constants: Vec<Value>,
    text_lengths: TextLengths<'a>,
    pub(super) random: Rng,
    style: RunStyle,
    /// True if a guard names a row by a computed number, which can leave the range of the key.
    computes_keys: bool,
    /// The time at which the last command was drawn. `varied` also draws its instants near it.
    time_of_last_command: i64,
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
            time_of_last_command: system.clock_start,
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
    pub(super) fn change_style_to_only(&mut self, commands: impl Iterator<Item = CommandId>) {
        self.style.change_to_only(self.system, commands, &mut self.random);
    }

    /// Estimates the number of commands among which a run chooses. Most runs keep to one group of related entities.
    pub(super) fn command_count(&self) -> usize {
        self.system.commands.len() / self.style.groups.len().max(1)
    }

    /// Sometimes returns a wait: until a timer is due, until a known instant, or for a duration that the declaration
    /// mentions.
    pub(super) fn wait(&mut self, simulation: &Simulation<'_>) -> Option<RunStep> {
        // A system without time has no share of waits.
        let share_of_waits = self.style.waits?;
        if !self.random.sixteenths(share_of_waits) {
            return None;
        }

        let timers = simulation.timers().map(|(_, due)| due - simulation.now);
        let mut waits: Vec<_> = timers.filter(|wait| *wait > 0).collect();
        waits.extend([1, self.duration()]);
        let declared_instant = self.constant_like(&Value::instant(0));
        if let Some(instant) = declared_instant.or_else(|| self.stored_instant(&simulation.world)) {
            waits.extend(instant.millis().map(|millis| millis - simulation.now));
        }

        // A third of the waits miss their end by a millisecond, which tells `<` from `<=`.
        let offset = self.one_of(&[0, 0, 0, 0, 1, -1]);
        Some(RunStep::Wait(self.one_of(&waits).saturating_add(offset)))
    }

    /// Returns one more than a constant that may limit a count.
    pub(super) fn count_of_repeats(&mut self) -> Option<usize> {
        let constant = self.integer_constant()?;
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
        if let Some(delivery) = self.delivery(simulation) {
            return Some(delivery);
        }

        let system = self.system;
        let world = &simulation.world;
        self.time_of_last_command = simulation.now;
        let ScaledCommand { id, scales } = self.random.choice(&self.style.commands)?.clone();
        let command = system.command(id);

        let mut values = Vec::new();
        for (index, input) in command.inputs.iter().enumerate() {
            let mut draw = ValueDraw::new(self, simulation.now, scales[index]);
            let is_key = index == command.key_input;
            values.push(if is_key {
                Some(draw.key(system, command.entity, world))
            } else {
                draw.field(system, input, world)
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

    /// Sometimes returns the delivery of a message, which is rarely a repeated one.
    fn delivery(&mut self, simulation: &Simulation<'_>) -> Option<RunStep> {
        // A system without messages has no share of deliveries.
        let share_of_deliveries = self.style.deliveries?;
        if !self.random.sixteenths(share_of_deliveries) {
            return None;
        }

        let allows_repeat = self.one_in(4);
        let mut deliveries = simulation.deliveries();
        deliveries.retain(|delivery| delivery.is_owed || allows_repeat);
        Some(self.random.choice(deliveries)?.into_step())
    }

    /// Returns a command of a run again, with another value for one input. It also draws anew whether the style has
    /// large numbers.
    pub(super) fn varied(&mut self, steps: &[RunStep], simulation: &Simulation<'_>) -> Option<RunStep> {
        let RunStep::Command(id, Input(mut values)) = self.random.choice(steps)?.clone() else { return None };
        let system = self.system;
        let command = system.command(id);
        let index = self.random.usize(..values.len());

        let scale = self.one_of(&SCALES);
        self.style.is_wide = self.random.bool();
        let now = self.time_of_last_command;
        values[index] = ValueDraw::new(self, now, scale).field(system, &command.inputs[index], &simulation.world);
        self.keep_to_one_tenant(command, &mut values, &simulation.world);
        Some(RunStep::Command(id, Input(values)))
    }

    /// Draws a value of any type, as for an input.
    pub(super) fn value(&mut self, ty: &'a Type, world: &World, now: i64) -> Value {
        let system = self.system;
        let scale = self.one_of(&SCALES);
        ValueDraw::new(self, now, scale).value(system, ty, world)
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
        let nth_tenant = |index| nth(system, &supplied.field.ty, index);
        let tenant = match addressed {
            Some(key) => tenant_in(system, system.identity(command.entity), key),
            // An empty world begins with the tenant 0, so this lets the rows of a second one appear.
            None if self.one_in(16) => Some(nth_tenant(1)),
            None => declared_rows(system, world)
                .next()
                .and_then(|(entity, row)| tenant_in(system, system.identity(entity), &row.key)),
        };
        let tenant = tenant.unwrap_or_else(|| nth_tenant(0));

        for (input, value) in command.inputs.iter().zip(values) {
            if let Some(value) = value {
                edit_tenants(system, &input.ty, value, &mut |own| *own = tenant.clone());
            }
        }
    }

    fn integer_constant(&mut self) -> Option<i128> {
        self.constant_like(&Value::Int(0)).as_ref().and_then(number)
    }

    /// Draws a constant with the same variant as a value.
    fn constant_like(&mut self, value: &Value) -> Option<Value> {
        let is_alike = |other: &&Value| std::mem::discriminant(*other) == std::mem::discriminant(value);
        self.random.choice(self.constants.iter().filter(is_alike).collect::<Vec<_>>()).cloned()
    }
}
