//! Interprets a probe, and records its branches.
//!
//! With a balance of 7, `self.balance < 10` is a branch with the difference -3. A `min`, a `max` and a remainder are
//! branches too, because a number saturates or wraps around there. A condition without an order, such as
//! `input.name == "root"`, has the difference 1 if it is true, and else 0.

use super::probe::Probe;
use crate::rules::facts::{contradiction, outside_type};
use crate::state_graph::Cell;
use selvedge_spec::interpret::{self, Scope, Value, World};
use selvedge_spec::ir::{Arithmetic, EntityId, Expr, Outcome, System, Target, ValueExpr};
use std::cmp::Ordering;

/// The number of rows or elements for which the branches within a quantifier are recorded.
const RECORDED_ITEMS: usize = 3;

/// The address of an expression in memory, and the sign of its difference.
pub(super) type BranchSide = (usize, Ordering);

#[derive(Clone, Copy)]
pub(super) struct ProbeBranch {
    address: usize,
    pub(super) difference: i128,
}

impl ProbeBranch {
    pub(super) fn side(&self) -> BranchSide {
        (self.address, self.difference.cmp(&0))
    }

    pub(super) fn is_of_same_expression(&self, other: &Self) -> bool {
        self.address == other.address
    }
}

/// The interpreter's answer to a probe.
#[derive(Clone)]
pub(super) struct ProbeAnswer {
    pub(super) cell: Cell,
    /// The branches of the guards up to that of the outcome, and then those of its values.
    pub(super) branches: Vec<ProbeBranch>,
}

impl ProbeAnswer {
    /// Interprets a probe. Returns `None` if it is *illegal*: it has no answer, or that or a row before or after it
    /// contradicts a type or the static analysis. Generated code relies on both.
    pub(super) fn to(system: &System, probe: &Probe) -> Option<Self> {
        let command = system.command(probe.command);
        if !is_legal(system, &probe.world) {
            return None;
        }
        let step = interpret::step_at(system, &probe.world, probe.command, &probe.input, probe.now).ok()?;

        let row = probe.addressed_row(system);
        let state = row.map(|row| row.state);
        let possible = command.answers.at(state);
        let mut after = probe.world.clone();
        interpret::apply(&mut after, &step);
        if !possible.contains(&step.outcome) || !is_legal(system, &after) {
            return None;
        }

        let scope = Scope::guard(system, &probe.world, command, &probe.input, row).at(probe.now);
        let mut recorder = BranchRecorder { world: &probe.world, branches: Vec::new() };
        for tested in possible.iter().take_while(|outcome| **outcome <= step.outcome) {
            command.outcome(*tested).guard.iter().for_each(|guard| recorder.expr(guard, &scope));
        }
        recorder.effects(command.outcome(step.outcome), &scope);
        Some(Self { cell: (probe.command, state, step.outcome), branches: recorder.branches })
    }

    pub(super) fn sides(&self) -> Vec<BranchSide> {
        self.branches.iter().map(ProbeBranch::side).collect()
    }
}

fn is_legal(system: &System, world: &World) -> bool {
    world.all_rows().all(|(entity, row)| {
        let entity = system.entity(entity);
        outside_type(system, entity, row).is_none() && contradiction(entity, row).is_none()
    })
}

/// Records each branch that has a value, also one that `&&` or `||` would skip. So a search sees all that a guard lacks.
struct BranchRecorder<'w> {
    world: &'w World,
    branches: Vec<ProbeBranch>,
}

impl<'w> BranchRecorder<'w> {
    fn effects(&mut self, outcome: &Outcome, scope: &Scope<'w>) {
        outcome.own_sources().for_each(|value| self.value(value, scope));
        for also in &outcome.also {
            match &also.target {
                Target::One(_) => also.sources().for_each(|value| self.value(value, scope)),
                Target::Each { entity, condition } => {
                    for scope in self.for_rows(*entity, scope) {
                        self.expr(condition, &scope);
                        if scope.holds(condition).unwrap_or(false) {
                            also.sources().for_each(|value| self.value(value, &scope));
                        }
                    }
                }
            }
        }
    }

    fn value(&mut self, value: &ValueExpr, scope: &Scope<'_>) {
        match value {
            ValueExpr::Number(number) => self.expr(number, scope),
            other => other.parts().into_iter().for_each(|part| self.value(part, scope)),
        }
    }

    fn expr(&mut self, expr: &Expr, scope: &Scope<'_>) {
        let difference = |left, right| Some(scope.exact(left).ok()?.saturating_sub(scope.exact(right).ok()?));
        let truth = || scope.holds(expr).ok().map(i128::from);
        match expr {
            Expr::Compare(_, left, right) => self.add(expr, difference(left, right).or_else(truth)),
            Expr::Arithmetic(Arithmetic::Min | Arithmetic::Max, left, right) => self.add(expr, difference(left, right)),
            Expr::Arithmetic(Arithmetic::Rem, dividend, divisor) => {
                self.add(expr, difference(dividend, divisor));
                self.add(dividend, scope.exact(dividend).ok());
            }
            Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..) | Expr::Literal(_) => {}
            Expr::Path(path) if let Ok(Some(value)) = scope.find(path) => {
                if let Value::Bool(flag) = *value {
                    self.add(expr, Some(flag.into()));
                }
            }
            _ if expr.is_condition() => self.add(expr, truth()),
            _ => {}
        }

        if let Expr::Elements(elements) = expr {
            let list = scope.find(&elements.list).ok().flatten();
            if let Some(Value::List(list)) = list.as_deref() {
                for (index, element) in list.iter().enumerate().take(RECORDED_ITEMS) {
                    self.expr(&elements.condition, &scope.clone().with_element(index, element));
                }
            }
            return;
        }
        expr.for_each_child(|child, role| match role.bound {
            Some(entity) => self.for_rows(entity, scope).iter().for_each(|scope| self.expr(child, scope)),
            None => self.expr(child, scope),
        });
    }

    /// Lists a scope for each of the first rows of an entity.
    fn for_rows<'s>(&self, entity: EntityId, scope: &Scope<'s>) -> Vec<Scope<'s>>
    where
        'w: 's,
    {
        self.world.rows(entity).take(RECORDED_ITEMS).map(|row| scope.clone().with_bound_row(entity, row)).collect()
    }

    fn add(&mut self, expr: &Expr, difference: Option<i128>) {
        let address = std::ptr::from_ref(expr).addr();
        self.branches.extend(difference.map(|difference| ProbeBranch { address, difference }));
    }
}
