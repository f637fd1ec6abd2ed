//! The position of a script in its path, which decides the names that its formulas read.
//!
//! Take a path whose first step sets `paid`, and whose second sets `shipped`:
//!
//! | step | its input | `paid` before it | `shipped` before it |
//! |---|---|---|---|
//! | 0 | `input Pay.id` | `Order.paid value` | `Order.shipped value` |
//! | 1 | `input Ship.id 1` | `Order.paid value 1` | `Order.shipped value` |
//! | 2 | `input Close.id 2` | `Order.paid value 1` | `Order.shipped value 2` |
//!
//! This is static single assignment: inputs get new names in each step, and a function of the rows only when a step
//! changes it. A script for a single step stays at step 0.

use super::signature::RowFunction;
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;

/// The step that is being encoded, and the world before it.
#[derive(Clone, Default)]
pub(super) struct PathPosition {
    step: usize,
    /// Each function that an earlier step has changed, with the step that follows its last change.
    versions: BTreeMap<(EntityId, RowFunction), usize>,
}

impl PathPosition {
    /// Returns the number of steps before this one.
    pub(super) fn step(&self) -> usize {
        self.step
    }

    /// Returns the step whose number is in the name of a function here.
    pub(super) fn version(&self, entity: EntityId, function: RowFunction) -> usize {
        self.versions.get(&(entity, function)).copied().unwrap_or(0)
    }

    /// Returns the position that has the present rows, and the inputs of an earlier step.
    pub(super) fn with_inputs_of(&self, step: usize) -> Self {
        Self { step, versions: self.versions.clone() }
    }

    /// Moves past a step that has changed these functions.
    pub(super) fn advance(&mut self, changed: impl Iterator<Item = (EntityId, RowFunction)>) {
        self.step += 1;
        for function in changed {
            self.versions.insert(function, self.step);
        }
    }
}

/// Returns the name that something has in a step.
pub(super) fn name_in_step(name: String, step: usize) -> String {
    if step == 0 { name } else { format!("{name} {step}") }
}
