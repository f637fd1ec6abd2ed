//! Seeks a row that waits forever after a known run in which one number is replaced by a boundary value.
//!
//! Take a loop that copies only whole blocks of 512 bytes, and the rule that it finishes. The runs have found
//! `start(7)`. After its variant `start(513)`, `copy` can repeat forever with one byte left. The run before the
//! repetition is the *stem*, and the whole is a *hang*.

use super::HangSearch;
use super::values::reads_key;
use super::walk::RowWalk;
use crate::evidence::Hang;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::RunStep;
use selvedge_spec::interpret::Row;
use std::collections::BTreeSet;

/// The maximum number of commands of a stem whose inputs are varied.
const MAX_VARIED_COMMANDS: usize = 4;

impl<'a> HangSearch<'_, '_, 'a> {
    /// Tries the stems as they are, and then with one number replaced, until `max_work` is spent.
    pub(super) fn try_each_value(&mut self, stems: &[RowWalk<'a>], max_work: usize) -> Option<Hang> {
        let mut tried_rows = BTreeSet::new();
        for stem in stems {
            if !self.has_budget(max_work) {
                return None;
            }
            if let Some(hang) = self.try_stem(&stem.steps, &mut tried_rows) {
                return Some(hang);
            }
        }

        for stem in stems {
            for variant in self.with_each_number(&stem.steps) {
                if !self.has_budget(max_work) {
                    return None;
                }
                if let Some(hang) = self.try_stem(&variant, &mut tried_rows) {
                    return Some(hang);
                }
            }
        }
        None
    }

    /// Seeks a hang after some steps, if they lead to a waiting row that is not among the `tried_rows`.
    fn try_stem(&mut self, steps: &[RunStep], tried_rows: &mut BTreeSet<Option<Row>>) -> Option<Hang> {
        let stem = self.walk(steps);
        if stem.waits && tried_rows.insert(stem.row().cloned()) { self.hang_with_fair_commands(&stem) } else { None }
    }

    /// Lists the variants in which one number is a boundary value: the row's key, or an input in the last use of a
    /// command.
    fn with_each_number(&self, steps: &[RunStep]) -> Vec<Vec<RunStep>> {
        let system = self.rule.system;
        let mut variants = Vec::new();

        // The key matters only in the first step, because a walk sends all later ones to the row that this creates.
        if let Some(RunStep::Command(first, _)) = steps.first()
            && self.can_key_influence_row()
        {
            variants.extend(self.variants_at(steps, 0, system.command(*first).key_input));
        }

        let mut varied_commands = BTreeSet::new();
        for (position, step) in steps.iter().enumerate().rev() {
            let RunStep::Command(id, input) = step else { continue };
            let numbers: Vec<_> = number_inputs(system.command(*id), input).collect();
            if numbers.is_empty() || varied_commands.len() >= MAX_VARIED_COMMANDS {
                continue;
            }

            let is_last_use = varied_commands.insert(id);
            if is_last_use {
                variants.extend(numbers.into_iter().flat_map(|(index, _)| self.variants_at(steps, position, index)));
            }
        }
        variants
    }

    /// Returns true if the effect of some command that the search may send depends on the key of the row.
    fn can_key_influence_row(&self) -> bool {
        self.commands.iter().any(|id| reads_key(self.rule.system.command(*id)))
    }

    /// Lists a variant for each boundary value of one input of the step at a position.
    fn variants_at(&self, steps: &[RunStep], position: usize, input_index: usize) -> Vec<Vec<RunStep>> {
        let system = self.rule.system;
        let RunStep::Command(id, input) = &steps[position] else { return Vec::new() };
        let command = system.command(*id);

        let mut variants = Vec::new();
        for number in self.values.numbers_for(system, command, input_index) {
            let mut changed = input.clone();
            set_number(system, command, &mut changed, input_index, number);
            let mut variant = steps.to_vec();
            variant[position] = RunStep::Command(*id, changed);
            variants.push(variant);
        }
        variants
    }
}
