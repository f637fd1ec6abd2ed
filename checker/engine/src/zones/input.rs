//! The commands, timers and rules from which a model is built.
//!
//! The *index* of a command is its position in [`Task::commands`], where a declared command appears once for each
//! input of the bound: `Expire(1)` and `Expire(2)` have two indices and one `CommandId`. If rows do not affect each
//! other, a model may have only the commands to one row. They keep their indices.

mod wording;

use super::branch::{Branch, BranchOf, RuleParts};
use crate::rules::RuleId;
use crate::rules::compiled::CompiledRules;
use crate::rules::time_assumptions::TimeAssumptions;
use crate::step::Lockstep;
use crate::task::Task;
use selvedge_spec::interpret::{Value, is_repeat};
use selvedge_spec::ir::{Command, CommandId, EntityId, RuleBody, RunBody};
use std::collections::BTreeSet;
use std::sync::Arc;

/// A timer of one row for which the bound assumes a `delay`.
pub(super) struct DelayedTimer<'a> {
    /// The index of its command in the bound.
    pub(super) index: usize,
    pub(super) command: CommandId,
    pub(super) entity: EntityId,
    pub(super) key: &'a Value,
    /// The `delay`: the longest time for which it may be due without firing.
    pub(super) limit: i64,
}

impl<'a> DelayedTimer<'a> {
    /// Returns the command with this index in the bound, if the bound assumes a `delay` for it.
    fn of(task: &'a Task, time: &TimeAssumptions, index: usize) -> Option<Self> {
        let (id, input) = &task.commands[index];
        let command = task.system.command(*id);
        let key = input.0[command.key_input].as_ref()?;
        // A `delay` limits the first delivery of a message. A repeated delivery need not happen at all.
        if is_repeat(command, input) {
            return None;
        }
        Some(Self { index, command: *id, entity: command.entity, key, limit: time.limits[id.0]? })
    }
}

/// A declared rule about runs, which is a liveness rule.
#[derive(Clone, Copy)]
pub(super) struct RunRule<'a> {
    /// Its index in the declaration.
    pub(super) index: usize,
    pub(super) body: &'a RunBody,
}

impl<'a> RunRule<'a> {
    /// Lists those that apply to the bound of a task.
    pub(super) fn all(task: &'a Task) -> Vec<Self> {
        let rules = task.system.rules.iter().enumerate().filter_map(|(index, rule)| match &rule.body {
            RuleBody::Run(body) if rule.is_decided_within(task.bound) => Some(Self { index, body }),
            _ => None,
        });
        rules.collect()
    }

    pub(super) fn id(self) -> RuleId {
        RuleId::declared(self.index)
    }
}

/// The parts of a check that a model is built from.
pub(super) struct ModelInput<'a> {
    pub(super) task: &'a Task,
    pub(super) rules: &'a Arc<CompiledRules>,
    pub(super) time: &'a TimeAssumptions,
    /// The indices of the commands that the model executes.
    pub(super) commands: &'a [usize],
    pub(super) timers: Vec<DelayedTimer<'a>>,
    /// The keys to which the bound sends each command with `due`.
    timer_keys: BTreeSet<(CommandId, &'a Value)>,
    pub(super) step_rules: Vec<RuleParts<'a>>,
    pub(super) world_rules: Vec<RuleParts<'a>>,
}

impl<'a> ModelInput<'a> {
    pub(super) fn new(task: &'a Task, rules: &'a Arc<CompiledRules>, commands: &'a [usize]) -> Self {
        let mut step_rules = Vec::new();
        let mut world_rules = Vec::new();
        for (index, rule) in task.system.rules.iter().enumerate().filter(|(_, it)| it.is_decided_within(task.bound)) {
            let parts = |body| RuleParts { index, kind: rule.kind, body, premise: &rules.premises[index] };
            match &rule.body {
                RuleBody::World(body) => world_rules.push(parts(body)),
                RuleBody::Step(body) => step_rules.push(parts(&body.condition)),
                RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
            }
        }

        let timers = commands.iter().filter_map(|index| DelayedTimer::of(task, &rules.time, *index)).collect();
        Self { task, rules, time: &rules.time, commands, timers, timer_keys: timer_keys(task), step_rules, world_rules }
    }

    /// Returns the declaration of the command with this index in the bound.
    pub(super) fn command(&self, index: usize) -> &'a Command {
        self.task.system.command(self.task.commands[index].0)
    }

    /// Returns true if a branch is the step of a timer that is due, or a delivery.
    pub(super) fn fires(&self, branch: &Branch) -> bool {
        let BranchOf::Command(index) = branch.of else { return false };
        let command = self.command(index);
        match branch.result.outcome {
            Some(outcome) => command.fires(outcome),
            // A timer whose outcome is unknown may have fired.
            None => command.due.is_some(),
        }
    }

    /// Returns true if the bound assumes that some timer fires without delay.
    pub(super) fn has_prompt_timer(&self) -> bool {
        self.timers.iter().any(|timer| timer.limit == 0)
    }

    /// Returns true if the command with this index is a timer that the bound allows no delay.
    pub(super) fn is_prompt_timer(&self, index: usize) -> bool {
        self.timers.iter().any(|timer| timer.limit == 0 && timer.index == index)
    }

    /// Lists the timers of an entity that the bound never sends to the row with this key.
    pub(super) fn unsent_timers(&self, entity: EntityId, key: &Value) -> Vec<CommandId> {
        let timers = self.task.system.commands_on(entity).filter(|(_, command)| command.due.is_some());
        timers.map(|(id, _)| id).filter(|id| !self.timer_keys.contains(&(*id, key))).collect()
    }

    /// Creates an executor of concrete steps. They count for no progress, and end at no limit.
    pub(super) fn lockstep(&self) -> Lockstep {
        Lockstep::with_rules(&Task { watch: Arc::default(), ..self.task.clone() }, Arc::clone(self.rules))
    }
}

/// Lists the keys to which a bound sends each command with `due`.
fn timer_keys(task: &Task) -> BTreeSet<(CommandId, &Value)> {
    let mut keys = BTreeSet::new();
    for (id, input) in task.commands.iter() {
        let command = task.system.command(*id);
        if command.due.is_some()
            && let Some(key) = &input.0[command.key_input]
        {
            keys.insert((*id, key));
        }
    }
    keys
}
