//! The commands, timers and rules from which a model is built, and their names in messages.
//!
//! A *model* describes the steps of a bound for the search with zones. A *branch* is one way in which a command or a
//! rule can go: a command with the guard `now <= self.expires` has one before that instant and one after it.
//!
//! The *index* of a command is its position in [`Task::commands`], where a declared command appears once for each
//! input of the bound: `Expire(1)` and `Expire(2)` have two indices and one `CommandId`. If rows do not affect each
//! other, a model may have only the commands to one row. They keep their indices.

use super::branch::{Branch, BranchOf, RuleParts};
use crate::rules::compiled::CompiledRules;
use crate::rules::time_assumptions::TimeAssumptions;
use crate::step::Lockstep;
use crate::task::Task;
use selvedge_spec::internal::inserted;
use selvedge_spec::interpret::{Value, is_repeat, wire};
use selvedge_spec::ir::{Command, CommandId, EntityId, Expr, RuleBody};
use selvedge_spec::print::Printer;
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
        let time = &rules.time;
        let mut timers = Vec::new();
        for &index in commands {
            let (id, input) = &task.commands[index];
            let command = task.system.command(*id);
            // A `delay` limits the first delivery of a message. A repeated delivery need not happen at all.
            if let Some(key) = &input.0[command.key_input]
                && !is_repeat(command, input)
                && let Some(limit) = time.limits[id.0]
            {
                timers.push(DelayedTimer { index, command: *id, entity: command.entity, key, limit });
            }
        }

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

        let timer_keys = task.commands.iter().filter_map(|(id, input)| {
            let command = task.system.command(*id);
            command.due.as_ref().and(input.0[command.key_input].as_ref()).map(|key| (*id, key))
        });

        Self { task, rules, time, commands, timers, timer_keys: inserted(timer_keys), step_rules, world_rules }
    }

    /// Returns the declaration of the command with this index in the bound.
    pub(super) fn command(&self, index: usize) -> &'a Command {
        self.task.system.command(self.task.commands[index].0)
    }

    /// Returns true if a branch is the step of a timer that is due, or a delivery.
    pub(super) fn fires(&self, branch: &Branch) -> bool {
        let BranchOf::Command(index) = branch.of else { return false };
        let command = self.command(index);
        branch.result.outcome.map_or(command.due.is_some(), |outcome| command.fires(outcome))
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

    /// Says that a row has a timer which the bound never sends, and how to mend that.
    pub(super) fn lacks_timer(&self, timer: CommandId, key: &Value) -> String {
        let system = &self.task.system;
        let command = system.command(timer);
        let entity = system.entity(command.entity);
        let mut listed = system.bounds.get(self.task.bound).into_iter().flat_map(|bound| &bound.keys[command.entity.0]);

        // If the bound lists the key for the entity, only the values of the timer's own input can lack it.
        let entry = if listed.any(|listed| Value::from(listed) == *key) {
            format!("{}.{}", command.name, command.inputs[command.key_input].name)
        } else {
            entity.name.text.clone()
        };
        let key = wire::encode_value(system, &entity.key.ty, key);
        format!(
            "the row `{}[{key}]` has the timer `{}`, which the bound does not send to it: add its key to `{entry}`, \
             or end the runs at that row with `until`",
            entity.name, command.name
        )
    }

    /// Creates an executor of concrete steps. They count for no progress, and end at no limit.
    pub(super) fn lockstep(&self) -> Lockstep {
        Lockstep::with_rules(&Task { watch: Arc::default(), ..self.task.clone() }, Arc::clone(self.rules))
    }

    /// Names an item, with those of its expressions that compute with time.
    pub(super) fn quote(&self, item: BranchOf) -> String {
        let system = &self.task.system;
        let printer = Printer::new(system);
        match item {
            BranchOf::Rows => "the filters of the views".to_owned(),
            BranchOf::Rule(index) => format!("`{}`", printer.rule(&system.as_declared().rules[index].body)),
            BranchOf::Command(index) => self.quote_command(index),
        }
    }

    fn quote_command(&self, index: usize) -> String {
        let system = &self.task.system;
        let command = system.as_declared().command(self.task.commands[index].0);
        let printer = Printer::new(system).on(command.entity).in_command(command);
        let mut parts: Vec<String> = command.due.iter().map(|due| printer.expr(&due.instant)).collect();

        // The first outcome of a timer is `not_due`, whose guard only repeats the `due` clause.
        for outcome in command.outcomes.iter().skip(usize::from(command.due.is_some())) {
            let guard = outcome.guard.iter().filter(|guard| guard.uses_time());
            parts.extend(guard.map(|guard| printer.expr(guard)));
            // The values of an `also` may read its row, which this printer cannot name.
            let values = outcome.own_sources().filter(|value| value.has_number(Expr::uses_time));
            parts.extend(values.map(|value| printer.source(value)));
            if outcome.also.iter().any(|also| also.sources().any(|value| value.has_number(Expr::uses_time))) {
                parts.push(printer.effects_in_full(outcome).join(", "));
            }
        }

        let parts: Vec<String> = parts.iter().map(|part| format!("`{part}`")).collect();
        let parts = if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) };
        format!("the command `{}`{parts}", command.name)
    }

    /// Says that zones cannot decide an item, and why.
    pub(super) fn cannot_decide(&self, item: BranchOf, reason: &str) -> String {
        format!("zones cannot decide {}: {reason}", self.quote(item))
    }
}
