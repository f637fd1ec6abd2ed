//! The task of a search without clocks.
//!
//! In the system [`WithoutClocks`], a command may have one more input, its *choice*, which decides what time would.
//! The task has a copy of a real command for each choice, so the indices of commands differ. Those of rules do not:
//! a rule that is left out is silenced, and added rules come last.
//!
//! The search only outlines what can happen. The steps that it has executed are then repeated with clocks, on the real
//! system.

use crate::limits::Limits;
use crate::rules::{Builtin, RuleId};
use crate::search::have_same_symmetries;
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, PathStep};
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use selvedge_spec::WithoutClocks;
use selvedge_spec::interpret::{self, Input, Value, World};
use selvedge_spec::ir::build::{self, not};
use selvedge_spec::ir::{
    CommandId, ExemptPart, Exemption, Expr, LoweredSystem, OutcomeId, Rule, RuleBody, RuleKind, RunBody, System,
};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A task without clocks, and its relation to the real one.
pub(super) struct UntimedTask {
    pub(super) task: Task,
    /// For each command, the index of the real one, which has no choice.
    real_commands: Vec<usize>,
    /// For the index of each liveness rule, an added rule that seeks a world in which an *obligation* starts: the
    /// premise of the liveness rule holds, and its goal does not yet.
    obligation_rules: BTreeMap<usize, RuleId>,
}

/// A path with real commands, but without instants.
pub(super) struct UntimedPath {
    /// The index of its first world.
    pub(super) first: usize,
    pub(super) steps: Vec<UntimedStep>,
}

pub(super) struct UntimedStep {
    pub(super) action: Action,
    /// `None` if the command is only put in flight, or the interpreter gives it no outcome.
    pub(super) outcome: Option<OutcomeId>,
}

impl UntimedTask {
    /// Creates the task that checks the declared rules with these indices, up to the first violation and
    /// within a limit on its memory.
    pub(super) fn new(
        real: &Task,
        first_worlds: &[World],
        untimed: &WithoutClocks,
        rules: &BTreeSet<usize>,
        max_bytes: u64,
    ) -> Result<Self, String> {
        let (system, obligation_rules) = system_for_rules(untimed, rules);
        let system = Arc::new(real.system.executed_as(system));
        let (commands, real_commands) = commands_with_choices(real, untimed);
        let commands: Arc<[_]> = commands.into();
        let subject = subject_like(real, &system, &commands);

        let limits = Limits { bytes: Some(max_bytes), fail_fast: true, ..real.limits };
        let first = subject.start_all(first_worlds)?;
        let mut task = Task { system, commands, subject, first, limits, ..real.clone() };

        // An expression over time may be all that tells two keys apart. The steps of both keys must then be repeated
        // with clocks, so neither may be left out as symmetric.
        if !have_same_symmetries(real, &task) {
            forbid_symmetry(&mut task);
        }
        Ok(Self { task, real_commands, obligation_rules })
    }

    /// Returns the added rule that seeks a world in which the declared rule with this index has an obligation; `None`
    /// if that is no liveness rule.
    pub(super) fn rule_for_obligation_of(&self, index: usize) -> Option<RuleId> {
        self.obligation_rules.get(&index).copied()
    }

    /// Returns the real command of which a command of this task is a copy.
    pub(super) fn real_command(&self, command: usize) -> CommandIndex {
        CommandIndex::new(self.real_commands[command])
    }

    pub(super) fn outcome(&self, rows: &World, command: usize) -> Option<OutcomeId> {
        let (id, input) = &self.task.commands[command];
        Some(interpret::step(&self.task.system, rows, *id, input).ok()?.outcome)
    }

    /// Converts a path that starts with these rows.
    pub(super) fn path(&self, start: &World, steps: &[PathStep]) -> Option<UntimedPath> {
        let start = self.task.subject.restore(start)?;
        let first = self.task.first.iter().position(|world| *world == start)?;

        let steps = steps.iter().map(|PathStep { before, action, .. }| {
            let command = action.command as usize;
            let outcome = if action.way == Delivery::Issued { None } else { self.outcome(before, command) };
            UntimedStep { action: Action::send(self.real_command(command), action.way), outcome }
        });
        Some(UntimedPath { first, steps: steps.collect() })
    }
}

/// Returns the system without clocks in which only the declared rules with these indices are checked. For each liveness
/// rule among them it gets a `reach` rule, which is returned under the index of the liveness rule.
fn system_for_rules(untimed: &WithoutClocks, rules: &BTreeSet<usize>) -> (System, BTreeMap<usize, RuleId>) {
    let mut system = untimed.system.clone();
    let mut obligation_rules = BTreeMap::new();
    for (index, rule) in untimed.system.rules.iter().enumerate() {
        if !rules.contains(&index) {
            WithoutClocks::silence(&mut system.rules[index]);
        } else if let RuleBody::Run(body) = &rule.body {
            obligation_rules.insert(index, RuleId::declared(system.rules.len()));
            let body = RuleBody::World(obligation_starts(body));
            system.rules.push(Rule { kind: RuleKind::Reach, body, ..rule.clone() });
        }
    }

    // Two rules would hold too easily, and are not decided here: `events_rebuild_rows`, because a constant stands in
    // for each stored instant, and that for `resettable`, because a way back may exist only without clocks.
    let exempted = Builtin::EventsRebuildRows.name();
    system.exemptions.push(Exemption { rule: exempted, part: ExemptPart::System, reason: String::new() });
    system.entities.iter_mut().for_each(|entity| entity.resettable = None);
    (system, obligation_rules)
}

/// Lists a copy of each real command for each of its choices, and for each copy the index of the real command.
fn commands_with_choices(real: &Task, untimed: &WithoutClocks) -> (Vec<(CommandId, Input)>, Vec<usize>) {
    let mut commands = Vec::new();
    let mut real_commands = Vec::new();
    for (index, (id, input)) in real.commands.iter().enumerate() {
        if untimed.choices[id.0].is_empty() {
            commands.push((*id, input.clone()));
            real_commands.push(index);
        }
        for choice in &untimed.choices[id.0] {
            commands.push((*id, Input([&input.0[..], &[Some(Value::from(choice))]].concat())));
            real_commands.push(index);
        }
    }
    (commands, real_commands)
}

/// Returns the *subject*, the implementation that the search executes. It is always an interpreter, because no code is
/// generated for a system without clocks.
///
/// A search executes more steps for generated code than for an interpreter, to test which rows that code reads. Those
/// steps are later repeated with clocks on the real subject. So if that is generated code, this one must count as such.
fn subject_like(real: &Task, system: &Arc<LoweredSystem>, commands: &Arc<[(CommandId, Input)]>) -> Opaque {
    let commands = Arc::clone(commands);
    if real.subject.interprets(&real.system) {
        Opaque::new(Interpreted::new(Arc::clone(system), commands))
    } else {
        Opaque::new(Interpreted::posing_as_code(system, commands))
    }
}

/// Turns symmetry reduction off, both where the user has asked for it and where a large search would start it by
/// itself.
fn forbid_symmetry(task: &mut Task) {
    task.symmetry = false;
    task.no_symmetry = true;
}

/// Returns the condition that an obligation starts in a world: for `p leads to q` it is `!q && p`, for some row if the
/// rule is about an entity. Such a world keeps the rule from being vacuous. The rule must not have several `leads to`.
fn obligation_starts(rule: &RunBody) -> Expr {
    let is_pending = not(rule.goal.clone());
    let body = build::all([is_pending].into_iter().chain(rule.premise.clone()));
    match rule.entity {
        Some(entity) => Expr::Quantified { all: false, entity, body: Box::new(body) },
        None => body,
    }
}
