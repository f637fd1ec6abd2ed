//! The goals of [climbs](super::climbing), and the distance of a row from each.
//!
//! With `depth == 7`, a row misses the guard `depth >= 100` by 93, and a violation of `always depth <= 100` by 94.

use super::acceleration::reads_only_row;
use super::pool::Path;
use crate::evidence::PathGoal;
use crate::simulation::Simulation;
use selvedge_spec::interpret::{Input, Row, Scope};
use selvedge_spec::ir::{CommandId, Comparison, EntityId, Expr, OutcomeId, RuleBody, RuleKind, StateId, System};
use std::cmp::Ordering;

pub(super) struct Summit<'a> {
    system: &'a System,
    pub(super) goal: PathGoal,
    pub(super) entity: EntityId,
    target: SummitTarget<'a>,
}

enum SummitTarget<'a> {
    Outcome(CommandId, OutcomeId),
    /// A part of a rule about each row, and the value with which it decides the rule.
    Condition(&'a Expr, bool),
}

impl<'a> Summit<'a> {
    /// Lists the summits of a goal. A rule has one for each part that can decide it alone.
    pub(super) fn all(system: &'a System, goal: PathGoal) -> Vec<Self> {
        match goal {
            PathGoal::Outcome(id, outcome) | PathGoal::Cell((id, _, outcome)) => {
                vec![Self {
                    system,
                    goal,
                    entity: system.command(id).entity,
                    target: SummitTarget::Outcome(id, outcome),
                }]
            }
            PathGoal::Decision(index)
                if let RuleBody::World(Expr::Quantified { entity, body, .. }) = &system.rules[index].body =>
            {
                let value = system.rules[index].kind != RuleKind::Always;
                let parts = match (&**body, value) {
                    (Expr::All(parts), false) | (Expr::Any(parts), true) => parts,
                    (whole, _) => std::slice::from_ref(whole),
                };
                let targets = parts.iter().map(|part| SummitTarget::Condition(part, value));
                targets.map(|target| Self { system, goal, entity: *entity, target }).collect()
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn is_nearer(&self, path: &Path<'_>, other: &Path<'_>) -> bool {
        self.distance(&path.end).is_some_and(|distance| Some(distance) < self.distance(&other.end))
    }

    /// Returns the amount by which the row misses the summit; `None` without a row, or if no outcome is sought in its state.
    pub(super) fn distance(&self, end: &Simulation<'_>) -> Option<u128> {
        let row = end.world.rows(self.entity).next()?;
        match self.target {
            SummitTarget::Outcome(id, outcome) => self.distance_from_outcome(id, outcome, end, row),
            SummitTarget::Condition(condition, value) => {
                let scope = Scope::world(self.system, &end.world).at(end.now).with_bound_row(self.entity, row);
                Some(branch_distance(condition, value, &scope))
            }
        }
    }

    fn distance_from_outcome(
        &self,
        id: CommandId,
        outcome: OutcomeId,
        end: &Simulation<'_>,
        row: &Row,
    ) -> Option<u128> {
        let command = self.system.command(id);
        let possible = command.answers.at(Some(row.state));
        let is_other_state = matches!(self.goal, PathGoal::Cell((_, state, _)) if state != Some(row.state));
        if is_other_state || !possible.contains(&outcome) {
            return None;
        }

        // The first guard that holds decides, so the earlier ones have to be false.
        let scope = self.scope(id, end, row);
        let mut total = 0_u128;
        for id in possible.iter().filter(|id| **id <= outcome) {
            if let Some(guard) = &command.outcome(*id).guard {
                total = total.saturating_add(branch_distance(guard, *id == outcome, &scope));
            }
        }
        Some(total)
    }

    /// Returns all that guards can tell about the row. The search expands only one row for each such view, because counters
    /// make nearly all rows differ.
    pub(super) fn view_of_guards(&self, end: &Simulation<'_>) -> Option<(StateId, Vec<Option<Ordering>>)> {
        let row = end.world.rows(self.entity).next()?;
        let mut orders = Vec::new();
        for (id, command) in self.system.commands_on(self.entity) {
            let scope = self.scope(id, end, row);
            for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
                add_orders(guard, &scope, &mut orders);
            }
        }
        Some((row.state, orders))
    }

    /// Returns the scope for conditions that read no input.
    fn scope<'s>(&'s self, id: CommandId, end: &'s Simulation<'_>, row: &'s Row) -> Scope<'s> {
        static NO_INPUT: Input = Input(Vec::new());
        Scope::guard(self.system, &end.world, self.system.command(id), &NO_INPUT, Some(row)).at(end.now)
    }
}

/// Returns the amount by which a condition misses a value (Korel's *branch distance*). A client can choose the inputs and
/// the time, so a part that reads these misses nothing.
fn branch_distance(condition: &Expr, value: bool, scope: &Scope<'_>) -> u128 {
    match condition {
        Expr::Not(inner) => branch_distance(inner, !value, scope),
        Expr::All(parts) | Expr::Any(parts) => {
            let distances = parts.iter().map(|part| branch_distance(part, value, scope));
            let needs_all = matches!(condition, Expr::All(_)) == value;
            if needs_all { distances.fold(0, u128::saturating_add) } else { distances.min().unwrap_or(1) }
        }
        Expr::Implies(premise, conclusion) if !value => {
            branch_distance(premise, true, scope).saturating_add(branch_distance(conclusion, false, scope))
        }
        _ if condition.reads_input() || condition.reads_clock() || scope.holds(condition).ok() == Some(value) => 0,
        Expr::Compare(order, left, right) if let (Ok(left), Ok(right)) = (scope.exact(left), scope.exact(right)) => {
            let sought: Comparison = if value { *order } else { order.negated() };
            left.abs_diff(right).saturating_add(u128::from(!sought.holds(Ordering::Equal)))
        }
        // The row has to stay in its state, so a guard cannot be changed that way.
        Expr::In(..) | Expr::Exists(..) => u128::MAX,
        _ => 1,
    }
}

/// Adds the order of the sides of each comparison that reads only the row. Any other such atom is compared with `true`.
fn add_orders(condition: &Expr, scope: &Scope<'_>, orders: &mut Vec<Option<Ordering>>) {
    match condition {
        Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..) => {
            condition.for_each_child(|part, _| add_orders(part, scope, orders));
        }
        _ if !reads_only_row(condition) => {}
        Expr::Compare(_, left, right) if let (Ok(left), Ok(right)) = (scope.exact(left), scope.exact(right)) => {
            orders.push(Some(left.cmp(&right)));
        }
        _ => orders.push(scope.holds(condition).ok().map(|value| value.cmp(&true))),
    }
}
