//! Recognises a hang that ends in a cycle: steps that lead back to the same world, and can repeat for ever.
//!
//! A *duty* is a fairness assumption for one row. A cycle meets a duty if it executes one of its commands, or if one
//! of its worlds does not enable them; for a strong assumption, if none does. Time and messages ask nothing of a cycle
//! that has no running timer, reads no clock, and begins in a world in which no message is owed.

use super::cone::WaitCone;
use super::enabling::Enabling;
use super::messages::owed_deliveries;
use super::{WaitWatch, WaitingRule};
use crate::rules::row_liveness::covers;
use crate::simulation::{RunStep, TakenStep};
use selvedge_spec::interpret::{Scope, Value, World};
use selvedge_spec::ir::EntityId;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct WaitingDuty {
    /// The index of the assumption in the rule.
    assumption: usize,
    keys: DutyKeys,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum DutyKeys {
    Row(EntityId, Value),
    /// The assumption is `on any row`.
    Together,
    /// Each key without a row has a duty of its own, and no cycle executes them all.
    WithoutRow,
}

/// The duties of one rule.
pub(crate) struct Duties<'a> {
    rule: WaitingRule<'a>,
    /// The enabling conditions of each command of each assumption, with the index of that.
    enablings: Vec<(usize, Enabling)>,
}

impl<'a> Duties<'a> {
    /// Returns `None` if an assumption names a command with `from`. Its duties are for messages, and not for rows.
    pub(crate) fn of(rule: WaitingRule<'a>) -> Option<Self> {
        let cone = WaitCone::whole(rule.system);
        let mut enablings = Vec::new();
        for (assumption, fair) in rule.body.fair.iter().enumerate() {
            for (id, named) in fair.commands() {
                if rule.system.command(id).from.is_some() {
                    return None;
                }
                enablings.push((assumption, Enabling::new(rule.system, &cone, id, &rule.outcomes_named(id, named))));
            }
        }
        Some(Self { rule, enablings })
    }

    /// Lists the duties whose commands a world may enable.
    fn enabled_in(&self, world: &World) -> BTreeSet<WaitingDuty> {
        let system = self.rule.system;
        let mut enabled = BTreeSet::new();
        for (assumption, enabling) in &self.enablings {
            if !matches!(Scope::world(system, world).holds(&enabling.without_row), Ok(false)) {
                enabled.insert(self.duty(*assumption, DutyKeys::WithoutRow));
            }
            for row in enabling.rows_in(system, world) {
                enabled.insert(self.duty(*assumption, DutyKeys::Row(enabling.entity, row.key.clone())));
            }
        }
        enabled
    }

    /// Lists the duties that a step with an effect executes.
    fn executed_by(&self, taken: &TakenStep) -> Vec<WaitingDuty> {
        let ([(id, input)], [(_, _, outcome)]) = (&taken.commands[..], &taken.cells[..]) else { return Vec::new() };
        let command = self.rule.system.command(*id);
        let Some(key) = &input.0[command.key_input] else { return Vec::new() };

        let covering = self.rule.body.fair.iter().enumerate().filter(|(_, fair)| covers(fair, *id, *outcome));
        covering.map(|(assumption, _)| self.duty(assumption, DutyKeys::Row(command.entity, key.clone()))).collect()
    }

    fn duty(&self, assumption: usize, keys: DutyKeys) -> WaitingDuty {
        WaitingDuty {
            assumption,
            keys: if self.rule.body.fair[assumption].any_row { DutyKeys::Together } else { keys },
        }
    }

    fn are_met_by(&self, cycle: &[Visit]) -> bool {
        let mut enabling_worlds: BTreeMap<&WaitingDuty, usize> = BTreeMap::new();
        for duty in cycle.iter().flat_map(|visit| &visit.enabled) {
            *enabling_worlds.entry(duty).or_default() += 1;
        }
        for duty in cycle.iter().flat_map(|visit| &visit.executed) {
            enabling_worlds.remove(duty);
        }

        // A key may lose its row within the cycle. So a duty without a row counts as strong: the world that seems to
        // excuse a row could enable the command for its bare key.
        enabling_worlds.into_iter().all(|(duty, worlds)| {
            let is_weak = !self.rule.body.fair[duty.assumption].strong && duty.keys != DutyKeys::WithoutRow;
            is_weak && worlds < cycle.len()
        })
    }
}

/// A world of a run, and the step from it.
struct Visit {
    world: World,
    owes_message: bool,
    enabled: BTreeSet<WaitingDuty>,
    executed: Vec<WaitingDuty>,
}

/// A run in progress that remembers its recent worlds.
pub(crate) struct Trail<'d, 'a> {
    duties: &'d Duties<'a>,
    pub(crate) watch: WaitWatch<'a>,
    /// The latest steps, as far back as they could belong to a cycle.
    visits: Vec<Visit>,
}

impl<'d, 'a> Trail<'d, 'a> {
    pub(crate) fn new(duties: &'d Duties<'a>, watch: WaitWatch<'a>) -> Self {
        Self { duties, watch, visits: Vec::new() }
    }

    /// Takes a step and returns true, unless the watch skips it or the run after it is not wanted.
    pub(crate) fn take(&mut self, step: &RunStep, is_wanted: impl FnOnce(&WaitWatch<'a>) -> bool) -> bool {
        let mut next = self.watch.clone();
        let Some(taken) = next.take(step) else { return false };
        if !is_wanted(&next) {
            return false;
        }

        let before = std::mem::replace(&mut self.watch, next);
        if self.can_repeat(&before, &taken) {
            self.visits.push(Visit {
                owes_message: !owed_deliveries(&before.simulation).is_empty(),
                enabled: self.duties.enabled_in(&before.simulation.world),
                executed: self.duties.executed_by(&taken),
                world: before.simulation.world,
            });
        } else {
            self.visits.clear();
        }
        true
    }

    /// Returns the number of steps of the shortest fair cycle with which the run ends. Some waiter stays throughout, and
    /// lacks the goal at its end.
    pub(crate) fn fair_cycle(&self) -> Option<usize> {
        let end = &self.watch.simulation;
        let goal = &self.duties.rule.body.goal;
        let without_goal = self.watch.waiters().filter(|(waiter, _)| self.watch.gives(waiter, goal, false));
        let longest_wait = without_goal.map(|(_, since)| self.watch.length - since).max()?;
        if !owed_deliveries(end).is_empty() {
            return None;
        }

        (1..=longest_wait.min(self.visits.len())).find(|length| {
            let cycle = &self.visits[self.visits.len() - length..];
            !cycle[0].owes_message && cycle[0].world == end.world && self.duties.are_met_by(cycle)
        })
    }

    /// Returns true if a step leaves a world with a waiter, and time plays no part in it.
    fn can_repeat(&self, before: &WaitWatch<'_>, taken: &TakenStep) -> bool {
        let system = self.duties.rule.system;
        let is_wait = taken.commands.is_empty();
        let reads_clock = taken.commands.iter().any(|(id, _)| system.command(*id).reads_clock());
        before.waiters().next().is_some() && !is_wait && !reads_clock && before.simulation.timers().next().is_none()
    }
}
