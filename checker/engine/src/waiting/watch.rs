//! Follows a run, and keeps track of the waiters of one rule.

use crate::simulation::tenants::has_several_tenants;
use crate::simulation::{RunStep, Simulation, TakenStep};
use selvedge_spec::interpret::{Scope, Value};
use selvedge_spec::ir::{CommandId, Effect, Expr, OutcomeId, RuleBody, RunBody, System};
use std::collections::BTreeMap;

/// The key of a row; `None` stands for the whole world.
pub(crate) type Waiter = Option<Value>;

/// An `eventually` rule that a run breaks if a row waits for ever, and lacks the goal again and again.
#[derive(Clone, Copy)]
pub(crate) struct WaitingRule<'a> {
    pub(crate) system: &'a System,
    /// The index of the declared rule.
    pub(crate) index: usize,
    pub(super) body: &'a RunBody,
}

impl<'a> WaitingRule<'a> {
    /// Returns the declared rule with an index, unless it has a nested `leads to`, which an endless wait can satisfy, or
    /// reads the clock, which can end a wait between two steps.
    pub(crate) fn of(system: &'a System, index: usize) -> Option<Self> {
        let RuleBody::Run(body) = &system.rules[index].body else { return None };
        let is_plain = body.nested.is_empty() && !body.conditions().any(Expr::reads_clock);
        is_plain.then_some(Self { system, index, body })
    }

    /// Lists the forced outcomes of each command that has some. Messages are not among them.
    pub(crate) fn forced_outcomes(self) -> BTreeMap<CommandId, Vec<OutcomeId>> {
        let timers = (0..self.system.commands.len()).map(CommandId).filter(|id| self.system.command(*id).due.is_some());
        let fair = self.body.fair.iter().flat_map(|fair| fair.of.iter().copied());

        let mut forced: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (id, named) in timers.map(|id| (id, None)).chain(fair) {
            if self.system.command(id).from.is_none() {
                forced.entry(id).or_default().extend(self.outcomes_named(id, named));
            }
        }
        forced
    }

    /// Lists the outcomes for which `fair C` or `fair C.outcome` stands.
    pub(super) fn outcomes_named(self, id: CommandId, named: Option<OutcomeId>) -> Vec<OutcomeId> {
        self.system.command(id).outcome_ids().filter(|outcome| named.is_none_or(|named| named == *outcome)).collect()
    }
}

/// The relation of a row, or of the world, to a rule whose premise it has met.
#[derive(Clone, Copy, PartialEq)]
enum WaitStatus {
    /// It has waited ever since the run had this many steps.
    Waiting { since: usize },
    /// It has met a goal that it owes only once.
    Discharged,
}

/// A run in progress, with its waiters.
#[derive(Clone)]
pub(crate) struct WaitWatch<'a> {
    pub(super) rule: WaitingRule<'a>,
    pub(crate) simulation: Simulation<'a>,
    /// The number of steps taken.
    pub(super) length: usize,
    statuses: BTreeMap<Waiter, WaitStatus>,
}

impl<'a> WaitWatch<'a> {
    /// Begins in a first world.
    pub(crate) fn new(rule: WaitingRule<'a>, first: Simulation<'a>) -> Self {
        let mut watch = Self { rule, simulation: first, length: 0, statuses: BTreeMap::new() };
        watch.update();
        watch
    }

    /// Takes a step; `None` if it is impossible, has no effect, or mixes tenants, which no server does.
    pub(crate) fn take(&mut self, step: &RunStep) -> Option<TakenStep> {
        if matches!(step, RunStep::Command(id, input) if has_several_tenants(self.rule.system, *id, input)) {
            return None;
        }
        let taken = self.simulation.take(step).filter(|taken| taken.has_effect)?;

        if self.may_replace_row(&taken) {
            self.statuses.retain(|_, status| *status == WaitStatus::Discharged);
        }
        self.length += 1;
        self.update();
        Some(taken)
    }

    /// Takes some steps, and returns those that it has not skipped.
    pub(crate) fn take_all(&mut self, steps: &[RunStep]) -> Vec<RunStep> {
        steps.iter().filter(|step| self.take(step).is_some()).cloned().collect()
    }

    /// Lists the waiters, each with the number of steps before its wait.
    pub(crate) fn waiters(&self) -> impl Iterator<Item = (&Waiter, usize)> {
        self.statuses.iter().filter_map(|(waiter, status)| match status {
            WaitStatus::Waiting { since } => Some((waiter, *since)),
            WaitStatus::Discharged => None,
        })
    }

    pub(crate) fn is_waiting(&self, waiter: &Waiter) -> bool {
        matches!(self.statuses.get(waiter), Some(WaitStatus::Waiting { .. }))
    }

    /// Returns true if a condition of the rule has a value for a waiter.
    pub(super) fn gives(&self, waiter: &Waiter, condition: &Expr, value: bool) -> bool {
        self.scope_of(waiter).is_some_and(|scope| scope.holds(condition).ok() == Some(value))
    }

    /// Returns the scope in which the conditions of the rule read a waiter; `None` if its row does not exist.
    fn scope_of(&self, waiter: &Waiter) -> Option<Scope<'_>> {
        let world = &self.simulation.world;
        let scope = Scope::world(self.rule.system, world);
        let Some((entity, key)) = self.rule.body.entity.zip(waiter.as_ref()) else { return Some(scope) };
        Some(scope.with_bound_row(entity, world.row(entity, key)?))
    }

    /// Returns true if a transaction may have deleted a row of the rule and created another with the same key.
    fn may_replace_row(&self, taken: &TakenStep) -> bool {
        let mut changes = taken.cells.iter().flat_map(|(id, _, outcome)| {
            let command = self.rule.system.command(*id);
            command.outcome(*outcome).changes(command.entity)
        });
        taken.commands.len() > 1
            && changes.any(|it| Some(it.entity) == self.rule.body.entity && matches!(it.effect, Effect::Delete))
    }

    fn update(&mut self) {
        let candidates: Vec<Waiter> = match self.rule.body.entity {
            Some(entity) => self.simulation.world.rows(entity).map(|row| Some(row.key.clone())).collect(),
            None => vec![None],
        };
        let with_status = |waiter: Waiter| self.next_status(&waiter).map(|status| (waiter, status));
        self.statuses = candidates.into_iter().filter_map(with_status).collect();
    }

    /// Returns the status in the current world. A condition that cannot be evaluated neither starts nor prolongs a wait.
    fn next_status(&self, waiter: &Waiter) -> Option<WaitStatus> {
        let body = self.rule.body;
        let before = self.statuses.get(waiter).copied();
        let ends_wait = !body.forever && !self.gives(waiter, &body.goal, false);
        if ends_wait {
            return body.is_owed_once.then_some(WaitStatus::Discharged);
        }

        let meets_premise = body.premise.as_ref().map_or(self.length == 0, |premise| self.gives(waiter, premise, true));
        before.or(meets_premise.then_some(WaitStatus::Waiting { since: self.length }))
    }
}
