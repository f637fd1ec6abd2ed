//! Moves the numeric inputs of a step to the values at which a comparison in its guards may change its answer.
//!
//! Say that `Withdraw(amount: 30)` meets the guard `amount <= balance` with a balance of 100. The sides are 70 apart.
//! It is not known on which side the input counts, so both `30 + 70` and `30 - 70` are tried, as far as its type
//! allows.

use super::GuidedSearch;
use super::features::Sighting;
use super::pool::{ListedPath, Path};
use super::stretch::Stretch;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::RunStep;
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::CommandId;
use std::collections::BTreeSet;

/// The number of the last steps of a path whose numbers are moved.
const LAST_STEPS: usize = 8;

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Tries variants of a run, in each of which one of the last steps has an input at a boundary. If the changed step
    /// has an effect, the steps after it follow again. The paths on the way are offered to the pool of the search.
    pub(super) fn try_boundaries(&mut self, run: &ListedPath) {
        let system = self.runs.setting.declared_system;
        for (position, step) in run.steps.iter().enumerate().rev().take(LAST_STEPS) {
            let RunStep::Command(id, input) = step else { continue };
            let command = system.command(*id);
            // The inputs of a delivery come from its message, and cannot be chosen.
            let is_delivery = command.from.is_some();
            if is_delivery || number_inputs(command, input).next().is_none() {
                continue;
            }

            let before = self.replayed(run.beginning, &run.steps[..position]);
            let mut after = before.end.clone();
            after.take(step);
            // A `Stretch` holds steps that can be taken again, and `take_round` takes them once on a path.
            // A later input that equalled a stored number (an *echo*) is adjusted to that field's new value. So if
            // `Bill(30), Pay(30)` begins with `Bill(100)` instead, it goes on with `Pay(100)`.
            let mut later_steps = Stretch::new(system, &after, &run.steps[position + 1..]).with_echoes(&after);

            for changed in self.inputs_at_boundaries(&before, *id, input) {
                let mut path = before.clone();
                let taken = self.take_and_offer(&mut path, RunStep::Command(*id, changed));
                if taken.is_some_and(|taken| taken.has_effect) {
                    self.take_round(&mut path, &mut later_steps);
                }
            }
        }
    }

    /// Lists the inputs in which one number has moved so far that the sides of a comparison may be equal.
    pub(super) fn inputs_at_boundaries(&self, before: &Path<'a>, id: CommandId, input: &Input) -> BTreeSet<Input> {
        let system = self.runs.setting.declared_system;
        let command = system.command(id);
        let mut in_guards = Vec::new();
        self.observer.observe_command(&before.end, id, input, &mut in_guards);

        let mut inputs = BTreeSet::new();
        for difference in in_guards.iter().filter_map(Sighting::difference_of_sides) {
            for (index, number) in number_inputs(command, input) {
                for shift in [difference, -difference] {
                    let mut changed = input.clone();
                    set_number(system, command, &mut changed, index, number + i128::from(shift));
                    inputs.insert(changed);
                }
            }
        }
        inputs.remove(input);
        inputs
    }
}
