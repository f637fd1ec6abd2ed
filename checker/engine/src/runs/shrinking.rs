//! Variants of a long run that may get as far in fewer steps.

use super::RandomRuns;
use super::boundaries::{number_inputs, numbers_in_guards, set_number};
use crate::simulation::{Run, RunStep};

/// The most variants of one run.
const MAX_VARIANTS: usize = 32;

impl RandomRuns<'_, '_> {
    /// Lists the runs in which one input is lowered to a number in the guards of its command, earlier steps first.
    pub(crate) fn with_lower_numbers(&self, run: &Run) -> Vec<Run> {
        let system = self.setting.system;
        let constants = numbers_in_guards(system);
        let run = self.without_idle_steps(run.clone());

        let mut variants = Vec::new();
        for (position, step) in run.steps.iter().enumerate() {
            let RunStep::Command(id, input) = step else { continue };
            for (index, number) in number_inputs(system.command(*id), input) {
                for lower in constants[id.0].iter().filter(|constant| **constant < number.into()) {
                    let mut changed = input.clone();
                    set_number(system, system.command(*id), &mut changed, index, *lower);
                    let mut variant = run.clone();
                    variant.steps[position] = RunStep::Command(*id, changed);
                    variants.push(variant);
                }
            }
            if variants.len() >= MAX_VARIANTS {
                break;
            }
        }
        variants
    }

    /// Drops the steps that are not possible, or change nothing.
    pub(crate) fn without_idle_steps(&self, mut run: Run) -> Run {
        let mut simulation = self.setting.simulation(run.first);
        run.steps.retain(|step| simulation.take(step).is_some_and(|taken| taken.has_effect));
        run
    }
}
