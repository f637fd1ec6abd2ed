//! Variants of a long run that may get as far in fewer steps.
//!
//! A download of a million bytes takes thousands of chunks. With a size that is a constant of the guards, a few may do.
//! The variants are guesses: the caller tests whether they still reach its goal.

use super::RandomRuns;
use super::boundaries::{number_inputs, numbers_in_guards, set_number};
use crate::simulation::{Run, RunStep};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, System};
use std::collections::{BTreeMap, BTreeSet};

/// The number of variants of one run after which no further step is varied.
const ENOUGH_VARIANTS: usize = 16;

impl RandomRuns<'_, '_> {
    /// Lists runs in which one input is lowered to a number in the guards of its command.
    pub(crate) fn with_lower_numbers(&self, run: &Run) -> Vec<Run> {
        let run = self.without_idle_steps(run.clone());
        let uniform = with_largest_inputs(self.setting.declared_system, run.clone());
        [run, uniform].iter().flat_map(|run| self.lowered(run)).collect()
    }

    /// Lists the variants in which one number of one step is lowered, in that step and in all that equal it.
    fn lowered(&self, run: &Run) -> Vec<Run> {
        let system = self.setting.declared_system;
        let constants = numbers_in_guards(system);
        let mut seen = BTreeSet::new();

        let mut variants = Vec::new();
        for step in &run.steps {
            let RunStep::Command(id, input) = step else { continue };
            if variants.len() >= ENOUGH_VARIANTS || !seen.insert((id, input)) {
                continue;
            }
            for (index, number) in number_inputs(system.command(*id), input) {
                for lower in constants[id.0].iter().filter(|constant| **constant < number) {
                    let mut changed = input.clone();
                    set_number(system, system.command(*id), &mut changed, index, *lower);
                    variants.push(with_step_replaced(run, step, &RunStep::Command(*id, changed)));
                }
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

/// Copies a run, with `new` in place of each step that equals `old`.
fn with_step_replaced(run: &Run, old: &RunStep, new: &RunStep) -> Run {
    let steps = run.steps.iter().map(|step| if step == old { new } else { step });
    Run { first: run.first, steps: steps.cloned().collect() }
}

/// Gives each step the largest input that its command has for the same row in this run: chunks of 3, 5 and 4 bytes all
/// get 5. With chunks of several sizes, a run would hardly meet a lowered total exactly.
fn with_largest_inputs(system: &System, mut run: Run) -> Run {
    let row_of = |id: CommandId, input: &Input| (id, input.0[system.command(id).key_input].clone());
    let mut largest: BTreeMap<_, Input> = BTreeMap::new();
    for step in &run.steps {
        if let RunStep::Command(id, input) = step {
            let known = largest.entry(row_of(*id, input)).or_insert_with(|| input.clone());
            if *input > *known {
                known.clone_from(input);
            }
        }
    }

    for step in &mut run.steps {
        if let RunStep::Command(id, input) = step {
            *input = largest[&row_of(*id, input)].clone();
        }
    }
    run
}
