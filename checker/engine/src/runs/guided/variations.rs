//! Makes new paths from kept ones at random, as the mutators of a fuzzer do: it extends a path, edits one of its steps,
//! or leaves it to `random_repeats` to repeat some steps.
//!
//! `adapt_and_offer` takes a step of another path, and first fits it to this one, such as by waiting until its timer is
//! due.

use super::GuidedSearch;
use super::pool::{KeptPath, ListedPath, Path};
use crate::runs::boundaries::{number_inputs, set_number};
use crate::runs::odds::Odds;
use crate::runs::stored::{own_lists, own_numbers};
use crate::simulation::{RunStep, Simulation};
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{Command, CommandId};
use selvedge_spec::places::{ValueSort, number, sort_of};

/// The choices for the number of random steps that extend a path.
const EXTENSIONS: [usize; 6] = [1, 2, 3, 5, 8, 16];

/// The commands that an extension tries to find one that changes something.
const TRIES: usize = 4;

/// The choices for the distance of an input from a boundary. Most hit it exactly.
const BOUNDARY_OFFSETS: [i128; 6] = [0, 0, 0, 0, 1, -1];

/// The maximum length of a path that is taken again from its start. A longer one is only extended.
pub(super) const MAX_REPLAYED: usize = 200;

#[derive(Clone, Copy)]
enum PathVariation {
    Edit,
    RepeatStretch,
    Splice,
    Extend,
}

/// The variations, each with its weight in the draw.
const VARIATIONS: [(PathVariation, u8); 4] = [
    (PathVariation::Edit, 3),
    (PathVariation::RepeatStretch, 2),
    (PathVariation::Splice, 1),
    (PathVariation::Extend, 4),
];

/// A change at one position of a path. If the drawn edit does not apply, the step gets another input.
#[derive(Clone, Copy)]
enum PathEdit {
    InsertSteps,
    InsertCommand,
    InsertVariedEarlierStep,
    Remove,
    ShiftNumber,
    VaryInput,
}

/// The edits, each with its weight in the draw.
const EDITS: [(PathEdit, u8); 6] = [
    (PathEdit::InsertSteps, 1),
    (PathEdit::InsertCommand, 1),
    (PathEdit::InsertVariedEarlierStep, 1),
    (PathEdit::Remove, 1),
    (PathEdit::ShiftNumber, 2),
    (PathEdit::VaryInput, 2),
];

impl<'a> GuidedSearch<'_, '_, 'a> {
    pub(super) fn vary(&mut self, kept: &KeptPath<'a>) {
        let drawn = self.inputs.random.weighted(&VARIATIONS);
        let variation = if kept.path.length <= MAX_REPLAYED { drawn } else { PathVariation::Extend };
        match variation {
            PathVariation::Edit => self.edit(kept),
            PathVariation::RepeatStretch => self.repeat_own_stretch(&kept.path),
            PathVariation::Splice => self.splice(&kept.path),
            PathVariation::Extend => self.extend_and_retry(&kept.path),
        }
    }

    /// Adds random steps, and then takes the last step of the path once more, which may now have another outcome.
    fn extend_and_retry(&mut self, kept: &Path<'a>) {
        let mut path = kept.clone();
        self.extend(&mut path);
        for step in self.pool.last_steps(kept, 1) {
            self.adapt_and_offer(&mut path, step);
        }
    }

    fn extend(&mut self, path: &mut Path<'a>) {
        for _ in 0..self.inputs.one_of(&EXTENSIONS) {
            self.take_effective_step(path, TRIES);
        }
    }

    /// Sometimes waits, and then tries random commands until one changes something. Returns that one.
    pub(super) fn take_effective_step(&mut self, path: &mut Path<'a>, tries: usize) -> Option<RunStep> {
        if let Some(wait) = self.inputs.wait(&path.end) {
            self.take_and_offer(path, wait);
        }
        for _ in 0..tries {
            let step = self.next_command(&path.end)?;
            if self.take_and_offer(path, step.clone()).is_some_and(|taken| taken.has_effect) {
                return Some(step);
            }
        }
        None
    }

    /// Draws a command, and fits some of its inputs to the guards and to the addressed row.
    pub(super) fn next_command(&mut self, simulation: &Simulation<'_>) -> Option<RunStep> {
        let mut step = self.inputs.command(simulation)?;
        if let RunStep::Command(id, input) = &mut step {
            let command = self.runs.setting.declared_system.command(*id);
            if self.is_one_row_enough
                && let Some(row) = simulation.world.rows(command.entity).next()
            {
                input.0[command.key_input] = Some(row.key.clone());
            }
            // The inputs of a message cannot be chosen.
            if command.from.is_none() && self.inputs.random.bool() {
                self.take_boundary_number(*id, input, &simulation.world);
            }
            self.take_stored_elements(command, input, &simulation.world);
        }
        Some(step)
    }

    /// Puts one numeric input at or next to a number of the guards or of the addressed row, however large that is.
    fn take_boundary_number(&mut self, id: CommandId, input: &mut Input, world: &World) {
        let system = self.runs.setting.declared_system;
        let command = system.command(id);
        let Some((index, _)) = self.inputs.random.choice(number_inputs(command, input).collect::<Vec<_>>()) else {
            return;
        };

        let stored = own_numbers(command, input, world).map(|(_, number)| number);
        let numbers: Vec<i128> = self.guard_numbers[id.0].iter().copied().chain(stored).collect();
        if let Some(number) = self.inputs.random.choice(numbers) {
            set_number(system, command, input, index, number + self.inputs.one_of(&BOUNDARY_OFFSETS));
        }
    }

    /// Sometimes replaces an input by an element of a list in the addressed row. Queues and stacks ask for one of its ends.
    fn take_stored_elements(&mut self, command: &Command, input: &mut Input, world: &World) {
        let system = self.runs.setting.declared_system;
        for index in (0..input.0.len()).filter(|index| *index != command.key_input) {
            if let Some(list) = self.inputs.random.choice(own_lists(system, command, input, index, world))
                && self.inputs.one_in(3)
            {
                let positions = [0, list.len() - 1, self.inputs.random.usize(..list.len())];
                input.0[index] = Some(list[self.inputs.one_of(&positions)].clone());
            }
        }
    }

    /// Edits a path at a random position, and takes the steps from there on again.
    fn edit(&mut self, kept: &KeptPath<'a>) {
        let ListedPath { beginning, steps: mut earlier } = self.pool.listed(&kept.path);
        let position =
            if self.inputs.one_in(3) { earlier.len() - 1 } else { self.inputs.random.usize(..earlier.len()) };
        let mut rest = earlier.split_off(position);
        let mut path = self.replayed(beginning, &earlier);

        match self.inputs.random.weighted(&EDITS) {
            PathEdit::InsertSteps => self.extend(&mut path),
            PathEdit::InsertCommand => {
                if let Some(step) = self.next_command(&path.end) {
                    rest.insert(0, step);
                }
            }
            PathEdit::InsertVariedEarlierStep => {
                if let Some(step) = self.inputs.varied(&earlier, &path.end) {
                    rest.insert(0, step);
                }
            }
            PathEdit::Remove if rest.len() > 1 => {
                rest.remove(0);
            }
            // The distance is 0 if the path was kept for something that no number measures.
            PathEdit::ShiftNumber if kept.distance > 0 => self.shift_number(&mut rest[0], kept.distance),
            PathEdit::VaryInput | PathEdit::Remove | PathEdit::ShiftNumber => {
                if let Some(step) = self.inputs.varied(&rest[..1], &path.end) {
                    rest[0] = step;
                }
            }
        }

        for step in rest {
            self.adapt_and_offer(&mut path, step);
        }
    }

    /// Changes a number of a step by about `distance`. The path was kept for a comparison that gets its other value if
    /// one side changes by that amount, and the number may flow into that side.
    fn shift_number(&mut self, step: &mut RunStep, distance: u128) {
        let Ok(distance) = i64::try_from(distance) else { return };
        let shift = self.inputs.one_of(&[distance, distance - 1]) * self.inputs.one_of(&[1, -1]);
        match step {
            RunStep::Wait(time) => *time = time.saturating_add(shift),
            RunStep::Command(id, input) => self.shift_random_input(*id, input, shift),
        }
    }

    /// Picks an input, and adds `shift` to it if it is a number or an instant. Keys and tenants stay.
    fn shift_random_input(&mut self, id: CommandId, input: &mut Input, shift: i64) {
        let system = self.runs.setting.declared_system;
        let command = system.command(id);
        let index = self.inputs.random.usize(..input.0.len());
        if index == command.key_input || system.contains_tenant(&command.inputs[index].ty) {
            return;
        }

        let Some(value) = input.0[index].as_mut() else { return };
        match sort_of(system, &command.inputs[index].ty) {
            (ValueSort::Int, (low, high)) if let Some(old) = number(value) => {
                *value = ValueSort::Int.value((old + i128::from(shift)).clamp(low, high));
            }
            (ValueSort::Instant, _) if let Some(old) = value.millis() => {
                *value = Value::instant(i128::from(old) + i128::from(shift));
            }
            _ => {}
        }
    }
}
