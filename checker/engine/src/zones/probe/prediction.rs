//! Tests that a branch predicts what the interpreter does at concrete instants.
//!
//! For example, a branch says that `Pay` succeeds where `now <= expires`, and stores `paid = now`. Executed at the
//! point `now = 3s, expires = 10s`, the step must have that outcome and store 3s.

use super::{Bystander, ORIGIN, with_bystander};
use crate::state_graph::StateGraph;
use crate::step::Successor;
use crate::zones::branch::Branch;
use crate::zones::model::TimedModel;
use std::sync::Arc;

/// The size of a value, about 550 years, from which branches are not compared with the interpreter. Near the ends of
/// the range of `Timestamp`, the interpreter clamps instants.
const EXTREME_VALUE: i64 = 1 << 44;

/// A branch, with the result of executing its command.
pub(super) struct ExecutedBranch<'b> {
    pub(super) branch: &'b Branch,
    pub(super) after: Successor,
}

/// A point from which steps were executed.
pub(super) struct ExecutedPoint<'a, 'm> {
    pub(super) model: &'a TimedModel<'m>,
    /// The value of each variable.
    pub(super) point: &'a [i64],
    /// The world of the point, and those after the steps.
    pub(super) graph: &'a StateGraph,
    /// An extra row in all these worlds, which no step may change. Branches do not know of it.
    pub(super) bystander: Option<&'a Bystander>,
}

impl ExecutedPoint<'_, '_> {
    /// Fails if a branch does not predict the result of its step.
    pub(super) fn verify(&self, steps: &[ExecutedBranch<'_>]) -> Result<(), String> {
        if self.point.iter().any(|value| value.abs() >= EXTREME_VALUE) {
            return Ok(());
        }

        for ExecutedBranch { branch, after } in steps {
            // An approximated guard also has points at which the step takes another branch.
            if branch.is_exact() && !self.predicts(branch, after) {
                return Err(format!("zones and the interpreter disagree about {}", self.model.input.quote(branch.of)));
            }
        }
        Ok(())
    }

    /// Returns true if a branch has the outcome and the rows that its execution gave.
    fn predicts(&self, branch: &Branch, after: &Successor) -> bool {
        if after.answer.map(|(_, outcome)| outcome) != branch.result.outcome {
            return false;
        }

        // The arrival is the predicted world: its shape, and each variable as an old one plus a constant.
        let expected = match &branch.result.arrival {
            // After symmetry reduction the rows have other keys than the executed ones, so they cannot be compared.
            Some(arrival) if arrival.has_renamed_keys() => return true,
            Some(arrival) => {
                let values: Vec<i64> = arrival.values.iter().map(|it| self.point[it.variable] + it.by).collect();
                let rows = self.model.shapes.get(arrival.shape).rows_at(&values);
                Some(Arc::new(with_bystander(rows, self.bystander)))
            }
            // The branch predicts no change, so the rows are those of the world in which the step has started.
            None => self.graph.rows(ORIGIN),
        };
        self.graph.rows(after.number) == expected
    }
}
