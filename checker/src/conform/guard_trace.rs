//! Records how the guards of a step are evaluated, as a list of numbers. Lists are only compared: steps with equal ones
//! count as alike.
//!
//! The guard `count < limit && open` gives `[-1, 1]` if the count is less and `open` is true, and `[0]` if the count
//! equals the limit, because `open` is not read then.

use super::instants::TimedStep;
use selvedge_spec::interpret::{EvalError, Input, Scope, World};
use selvedge_spec::ir::{Command, CommandId, Comparison, Expr, Outcome, System, Target};
use std::cmp::Ordering;

/// The evaluation of a step: the result of each guard condition that was read, and the number of rows that each change
/// affected.
pub(super) fn evaluation(
    system: &System,
    world: &World,
    (id, input): (CommandId, &Input),
    timed: &TimedStep,
) -> Vec<i64> {
    let step = &timed.step;
    let command = system.command(id);
    let scope = Scope::guard(system, world, command, input, world.row(step.entity, &step.key)).at(timed.now);
    let mut trace = GuardTrace { scope, world, recorded: Vec::new() };
    // The interpreter has already executed the step, so an evaluation error only ends the trace.
    let _ = trace.step(command, command.outcome(step.outcome));
    trace.recorded
}

/// Records the evaluation of guards.
struct GuardTrace<'a> {
    scope: Scope<'a>,
    world: &'a World,
    recorded: Vec<i64>,
}

impl GuardTrace<'_> {
    /// Records the guards down to that of the answering outcome, and how many rows each of its `also each` changes.
    fn step(&mut self, command: &Command, answering: &Outcome) -> Result<(), EvalError> {
        for outcome in &command.outcomes {
            if let Some(guard) = &outcome.guard {
                self.holds(guard)?;
            }
            if std::ptr::eq(outcome, answering) {
                break;
            }
        }
        for also in &answering.also {
            if let Target::Each { entity, condition } = &also.target {
                let mut matching_rows = 0;
                for row in self.world.rows(*entity) {
                    matching_rows += i64::from(self.scope.clone().with_bound_row(*entity, row).holds(condition)?);
                }
                // The cases are no row, one row, and several.
                self.recorded.push(matching_rows.min(2));
            }
        }
        Ok(())
    }

    /// Evaluates a condition, and records its atoms. Operands that cannot change the result are not read.
    fn holds(&mut self, condition: &Expr) -> Result<bool, EvalError> {
        match condition {
            Expr::All(parts) => self.all_hold(parts),
            Expr::Any(parts) => self.any_holds(parts),
            Expr::Not(inner) => Ok(!self.holds(inner)?),
            Expr::Implies(premise, conclusion) => Ok(!self.holds(premise)? || self.holds(conclusion)?),
            Expr::Quantified { all, entity, body } => {
                let mut some_fails = false;
                let mut some_holds = false;
                for row in self.world.rows(*entity) {
                    let holds = self.scope.clone().with_bound_row(*entity, row).holds(body)?;
                    some_fails |= !holds;
                    some_holds |= holds;
                }
                self.recorded.extend([some_fails, some_holds].map(i64::from));
                Ok(if *all { !some_fails } else { some_holds })
            }
            Expr::Compare(comparison, left, right) => self.comparison_holds(*comparison, left, right, condition),
            _ => self.atom_holds(condition),
        }
    }

    /// Evaluates `condition`, which compares `left` with `right`. It records the order of two numbers, and for other
    /// values the result.
    fn comparison_holds(
        &mut self,
        comparison: Comparison,
        left: &Expr,
        right: &Expr,
        condition: &Expr,
    ) -> Result<bool, EvalError> {
        if let (Ok(left), Ok(right)) = (self.scope.number(left), self.scope.number(right)) {
            let order = left.cmp(&right);
            self.recorded.push(match order {
                Ordering::Less => -1,
                Ordering::Equal => 0,
                Ordering::Greater => 1,
            });
            return Ok(comparison.holds(order));
        }
        self.atom_holds(condition)
    }

    fn atom_holds(&mut self, atom: &Expr) -> Result<bool, EvalError> {
        let holds = self.scope.holds(atom)?;
        self.recorded.push(i64::from(holds));
        Ok(holds)
    }

    fn all_hold(&mut self, parts: &[Expr]) -> Result<bool, EvalError> {
        for part in parts {
            if !self.holds(part)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn any_holds(&mut self, parts: &[Expr]) -> Result<bool, EvalError> {
        for part in parts {
            if self.holds(part)? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
