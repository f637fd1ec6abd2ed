//! The distances of a row from the boundaries at which its commands behave differently.
//!
//! The guard `self.used + input.size <= 100` has the margin `used - 100`, since inputs count as 0. The assignment
//! `next = (self.next + 1) % 256` has `next + 1 - 256`.

use super::program::{AssignedValue, RowAssignment, RowProgram, RowTransition, TransitionGoal};
use super::terms::{RowCondition, RowNumber, RowScope};
use super::timed_row::TimedRow;
use selvedge_spec::ir::{Arithmetic, FieldId, Root, add_fields, operands};
use std::collections::BTreeSet;

pub(super) struct Margins {
    /// The two numbers whose difference each margin is.
    sides: Vec<[RowNumber; 2]>,
    /// The margins below this index occur in the goals.
    of_goals: usize,
    /// The margins that each transition may change.
    pub(super) changed_by: Vec<Vec<usize>>,
}

impl Margins {
    pub(super) fn of(program: &RowProgram<'_>) -> Self {
        let mut list = MarginList::default();
        list.add_goals(program);
        let of_goals = list.sides.len();
        program.transitions.iter().for_each(|transition| list.add_condition(&transition.guard));
        list.add_assignments(program);

        let changed_by = program.transitions.iter().map(|transition| list.affected_by(transition)).collect();
        Self { sides: list.sides, of_goals, changed_by }
    }

    pub(super) fn count(&self) -> usize {
        self.sides.len()
    }

    /// Returns true if a margin occurs in a goal.
    pub(super) fn is_of_goal(&self, margin: usize) -> bool {
        margin < self.of_goals
    }

    /// Evaluates a margin for a row. A result beyond 64 bits saturates, at the same distance from 0 on both sides.
    pub(super) fn value(&self, margin: usize, timed: &TimedRow) -> i64 {
        let scope = RowScope::new(&timed.row.fields, &[], timed.now);
        let [left, right] = &self.sides[margin];
        let difference = scope.number(left).wrapping_sub(scope.number(right));
        difference.try_into().unwrap_or(if difference < 0 { -i64::MAX } else { i64::MAX })
    }
}

/// The margins while they are collected, each as the two numbers whose difference it is.
#[derive(Default)]
struct MarginList {
    sides: Vec<[RowNumber; 2]>,
}

impl MarginList {
    fn add_goals(&mut self, program: &RowProgram<'_>) {
        for transition in &program.transitions {
            for TransitionGoal { goal, condition } in &transition.goals {
                // A goal that asks only for this transition has the condition `true`. Its boundaries are in the guard.
                self.add_condition(if transition.covers(*goal) { &transition.guard } else { condition });
            }
        }
    }

    /// Adds the limits in the assignments on which the margins so far depend. Other counters wrap around unnoticed.
    fn add_assignments(&mut self, program: &RowProgram<'_>) {
        let compared = self.sides.iter().flatten().flat_map(RowNumber::fields).map(FieldId).collect();
        let relevant = with_sources(compared, program);
        for RowAssignment { field, value } in program.transitions.iter().flat_map(|transition| &transition.assignments)
        {
            if relevant.contains(field)
                && let AssignedValue::Term(number) = value
            {
                self.add_limits(number);
            }
        }
    }

    fn add_condition(&mut self, condition: &RowCondition) {
        for comparison in condition.comparisons() {
            self.add([comparison.left.clone(), comparison.right.clone()]);
            self.add_limits(&comparison.left);
            self.add_limits(&comparison.right);
        }
    }

    /// Adds the boundaries at which a number saturates or wraps around.
    fn add_limits(&mut self, number: &RowNumber) {
        for part in number.parts() {
            if let RowNumber::Computed(Arithmetic::Min | Arithmetic::Max | Arithmetic::Rem, operands) = part {
                self.add((**operands).clone());
            }
        }
    }

    /// Adds a margin, unless it is known or reads no field.
    fn add(&mut self, sides: [RowNumber; 2]) {
        if sides.iter().any(|side| !side.fields().is_empty()) && !self.sides.contains(&sides) {
            self.sides.push(sides);
        }
    }

    /// Lists the margins that read a field which a transition writes; all of them if no row exists after it.
    fn affected_by(&self, transition: &RowTransition<'_>) -> Vec<usize> {
        let written: BTreeSet<_> = transition.written_fields().collect();
        let leaves_no_row = transition.to.is_none();
        let is_changed = |margin: &usize| {
            leaves_no_row || self.sides[*margin].iter().flat_map(RowNumber::fields).any(|it| written.contains(&it))
        };
        (0..self.sides.len()).filter(is_changed).collect()
    }
}

/// Adds the fields from which some fields are computed, transitively.
fn with_sources(mut fields: BTreeSet<FieldId>, program: &RowProgram<'_>) -> BTreeSet<FieldId> {
    loop {
        let count = fields.len();
        for set in program.transitions.iter().flat_map(|transition| &transition.outcome.sets) {
            if fields.contains(&set.field) {
                operands(&set.value).iter().for_each(|operand| add_fields(operand, &Root::Row, &mut fields));
            }
        }
        if fields.len() == count {
            return fields;
        }
    }
}
