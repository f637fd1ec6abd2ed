//! Changes the settings that a path has chosen long before the guard at which it is stuck.
//!
//! Say that a nursery refuses the ninth preschool child for one carer, and a path has opened a room with three places for
//! infants. No change of one step brings it closer to that refusal. The room and its children all need the other age,
//! which is the next variant of an enum, and the room needs a larger number of places.
//!
//! So the path `Open(Infants, places: 3), Enrol(a, Infants)` becomes
//! `Open(Preschool, places: 100), Enrol(a, Preschool)`. Then its end is repeated for new rows, with
//! `Enrol(b, Preschool)` and so on, as long as that brings the guard closer.
//!
//! The new paths are not returned, because each repeated step offers its result to the pool of kept paths.

use super::GuidedSearch;
use super::pool::ListedPath;
use super::repeated_ends::Creation;
use super::stretch::Stretch;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::RunStep;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Command, System, Type, TypeKind};

/// The value for an input that may limit a number of rows.
const LARGE_LIMIT: i128 = 100;

/// The number of the last creations from which a path is repeated.
const LAST_ROWS: usize = 2;

/// The number of consecutive repetitions without progress after which a path is given up. The new path needs some to
/// catch up with the closest one so far.
const IDLE_ROUNDS: usize = 4;

impl GuidedSearch<'_, '_, '_> {
    /// Tries larger limits for a path, and for a copy in which each enum has its next variant. All change at once, so
    /// inputs that were equal stay equal.
    pub(super) fn try_other_settings(&mut self, run: &ListedPath) {
        let system = self.runs.setting.declared_system;
        self.try_larger_limits(run);
        let steps: Vec<_> = run.steps.iter().map(|step| with_next_variants(system, step.clone())).collect();
        if steps != run.steps {
            self.try_larger_limits(&ListedPath { beginning: run.beginning, steps });
        }
    }

    /// Splits a path before each of its last steps that create a row. Raises the numbers in the first part, and repeats
    /// the second part for further rows.
    fn try_larger_limits(&mut self, run: &ListedPath) {
        let system = self.runs.setting.declared_system;
        for Creation { position, before } in self.creations(run).into_iter().rev().take(LAST_ROWS) {
            let (setup, repeated) = run.steps.split_at(position);
            let raised: Vec<_> = setup.iter().map(|step| with_large_numbers(system, step.clone())).collect();
            let mut path = self.replayed(run.beginning, &[&raised, repeated].concat());

            // The rows that are new since `before` get other keys in each repetition. Those of the setup are shared.
            let after = &path.end;
            let mut stretch = Stretch::new(system, &before, repeated).with_fresh_keys(&before.world, &after.world);
            self.repeat_while_closer(&mut path, &mut stretch, IDLE_ROUNDS);
        }
    }
}

fn with_next_variants(system: &System, mut step: RunStep) -> RunStep {
    if let RunStep::Command(id, input) = &mut step {
        for (field, value) in system.command(*id).inputs.iter().zip(&mut input.0) {
            if let (Some(TypeKind::Enum(variants)), Some(Value::Variant(index))) =
                (system.underlying_kind(&field.ty), value)
                && !system.contains_tenant(&field.ty)
            {
                *index = (*index + 1) % variants.len();
            }
        }
    }
    step
}

/// Raises each number that a client sends to [`LARGE_LIMIT`], as far as its type allows. The keys of rows stay.
fn with_large_numbers(system: &System, mut step: RunStep) -> RunStep {
    if let RunStep::Command(id, input) = &mut step
        && let command @ Command { from: None, .. } = system.command(*id)
    {
        for (index, number) in number_inputs(command, input).collect::<Vec<_>>() {
            if !matches!(command.inputs[index].ty, Type::Ref(_)) {
                set_number(system, command, input, index, LARGE_LIMIT.max(number));
            }
        }
    }
    step
}
