//! Translates a step that was computed on some of the rows, its footprint, to all rows.
//!
//! The variables of a shape are `ZERO`, `NOW` and one for each slot, so a slot has other variables in different shapes.
//!
//! For example, a command that reads only `Hold[2]` has that row as its footprint, whatever `Hold[1]` contains. Let it
//! set `expires = expires + 5s` if `now <= expires`, and write `vN` for the variable with the number N:
//!
//! ```text
//!             variables after ZERO and NOW             guard       values of the slots after the step
//! footprint   v2 Hold[2].expires                       now <= v2   [v2 + 5s]
//! whole       v2 Hold[1].expires, v3 Hold[2].expires   now <= v3   [v2, v3 + 5s]
//! ```

use crate::zones::branch::Arrival;
use crate::zones::guard::{Guard, Unknown};
use crate::zones::linear::LinearSum;
use crate::zones::shape::{Shape, ShapeId, SlotId};
use crate::zones::shapes::Shapes;
use crate::zones::zone::{Constraint, FIRST_SLOT, Offset, ZoneVariable};
use std::rc::Rc;

/// Translates the variables of a footprint to those of the whole shape. Both are the shapes before the step.
pub(super) struct Lifting {
    pub(super) footprint: Rc<Shape>,
    pub(super) whole: Rc<Shape>,
}

impl Lifting {
    /// Lifts the arrival of a step: the shape after it, and the value of each variable of that shape as a variable from
    /// before the step plus a constant.
    pub(super) fn arrival(&self, of_footprint: &Arrival, shapes: &Shapes, whole_after: ShapeId) -> Arrival {
        let footprint_after = shapes.get(of_footprint.shape);
        let value_of = |slot: &SlotId| match footprint_after.variable(*slot) {
            Some(variable_after) => self.offset(of_footprint.values[variable_after]),
            // A slot outside the footprint keeps its value.
            None => self.slot(*slot).into(),
        };

        let zero_and_now = of_footprint.values[..FIRST_SLOT].iter().copied();
        let values = zero_and_now.chain(shapes.get(whole_after).slots.iter().map(value_of)).collect();
        // Symmetry reduction sets `former_commands` later, if it renames the keys of the whole shape.
        Arrival { shape: whole_after, values, changes_row: of_footprint.changes_row, former_commands: None }
    }

    /// Returns the variable that a slot has in the whole shape.
    fn slot(&self, slot: SlotId) -> ZoneVariable {
        self.whole.variable(slot).expect("a shape has the slots of its parts")
    }

    fn variable(&self, variable: ZoneVariable) -> ZoneVariable {
        // The variables are `ZERO` and `NOW`, then the slots, and then the unknowns: the intermediate results of
        // the step, such as that of `months`.
        if variable < FIRST_SLOT {
            variable
        } else if variable < self.footprint.size() {
            self.slot(self.footprint.slots[variable - FIRST_SLOT])
        } else {
            variable - self.footprint.size() + self.whole.size()
        }
    }

    pub(super) fn offset(&self, offset: Offset) -> Offset {
        Offset { variable: self.variable(offset.variable), by: offset.by }
    }

    fn sum(&self, sum: &LinearSum) -> LinearSum {
        sum.substituted(|variable| LinearSum::variable(self.variable(variable)))
    }

    fn constraint(&self, Constraint { left, right, most }: Constraint) -> Constraint {
        Constraint { left: self.variable(left), right: self.variable(right), most }
    }

    fn unknown(&self, unknown: &Unknown) -> Unknown {
        match unknown {
            Unknown::Reading(skew) => Unknown::Reading(*skew),
            Unknown::Months { from, count } => Unknown::Months { from: self.offset(*from), count: *count },
            Unknown::Next { from, period, clock } => {
                Unknown::Next { from: self.offset(*from), period: *period, clock: self.variable(*clock) }
            }
            Unknown::Sum(sum) => Unknown::Sum(self.sum(sum)),
            Unknown::Nonlinear(operator, left, right) => Unknown::Nonlinear(*operator, self.sum(left), self.sum(right)),
        }
    }

    pub(super) fn guard(&self, guard: &Guard) -> Guard {
        Guard {
            unknowns: guard.unknowns.iter().map(|unknown| self.unknown(unknown)).collect(),
            constraints: guard.constraints.iter().map(|constraint| self.constraint(*constraint)).collect(),
        }
    }
}
