//! The task of a search without clocks.
//!
//! In the system [`WithoutClocks`], a command may have one more input, its *choice*, which decides what time would.
//! The task has a copy of a real command for each choice, so the indices of commands differ. Those of rules do not:
//! a rule that is left out is silenced, and added rules come last.

use crate::limits::Limits;
use crate::rules::{Builtin, RuleId};
use crate::search::have_same_symmetries;
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, PathStep};
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use selvedge_spec::internal::{WithoutClocks, not};
use selvedge_spec::interpret::{self, Input, Value, World};
use selvedge_spec::ir::{ExemptPart, Exemption, Expr, OutcomeId, Rule, RuleBody, RuleKind, RunBody};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A task without clocks, and its relation to the real one.
pub(super) struct UntimedTask {
    pub(super) task: Task,
    /// For each command, the index of the real one, which has no choice.
    real_commands: Vec<usize>,
    /// For the index of each liveness rule, an added rule that seeks a world in which an obligation starts.
    pub(super) starts: BTreeMap<usize, RuleId>,
}

/// A path with real commands, but without instants.
pub(super) struct UntimedPath {
    /// The index of its first world.
    pub(super) first: usize,
    /// Each step, with its outcome if it has one.
    pub(super) steps: Vec<(Action, Option<OutcomeId>)>,
}

impl UntimedTask {
    /// Creates the task that checks the declared rules with these indices, up to the first violation.
    pub(super) fn new(
        real: &Task,
        first: &[World],
        untimed: &WithoutClocks,
        rules: &BTreeSet<usize>,
        bytes: u64,
    ) -> Result<Self, String> {
        let mut system = untimed.system.clone();
        let mut starts = BTreeMap::new();
        for (index, rule) in untimed.system.rules.iter().enumerate() {
            if !rules.contains(&index) {
                WithoutClocks::silence(&mut system.rules[index]);
            } else if let RuleBody::Run(body) = &rule.body {
                starts.insert(index, RuleId::declared(system.rules.len()));
                system.rules.push(Rule {
                    kind: RuleKind::Reach,
                    body: RuleBody::World(obligation_starts(body)),
                    ..rule.clone()
                });
            }
        }

        // Without clocks, a constant stands in for each stored instant, and there are more runs. So
        // `events_rebuild_rows` and the rule for `resettable` would hold too easily, and are not decided here.
        let exempted = Builtin::EventsRebuildRows.name();
        system.exemptions.push(Exemption { rule: exempted, part: ExemptPart::System, reason: String::new() });
        system.entities.iter_mut().for_each(|entity| entity.is_resettable = false);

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

        // This search always runs an interpreter. If the real subject is generated code, the search must still execute
        // the steps that test what such code reads, because the module `steps` repeats them on the real subject. So the
        // interpreter then gets a clone: `interprets` recognises a system by its address, and takes it for other code.
        let system = Arc::new(system);
        let is_interpreted = real.subject.interprets(&real.system);
        let system_of_subject = if is_interpreted { Arc::clone(&system) } else { Arc::new((*system).clone()) };
        let commands: Arc<[_]> = commands.into();
        let subject = Opaque::new(Interpreted::new(system_of_subject, Arc::clone(&commands)));

        let limits = Limits { bytes: Some(bytes), fail_fast: true, ..real.limits };
        let mut task = Task { system, commands, first: subject.start_all(first)?, subject, limits, ..real.clone() };

        // An expression over time may be all that tells two keys apart. The steps of both keys must then be repeated
        // with clocks, so neither may be left out as symmetric.
        if !have_same_symmetries(real, &task) {
            task.symmetry = false;
            task.no_symmetry = true;
        }
        Ok(Self { task, real_commands, starts })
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

        let steps = steps.iter().map(|PathStep { before, act, .. }| {
            let command = act.command as usize;
            let outcome = if act.way == Delivery::Issued { None } else { self.outcome(before, command) };
            (Action::send(self.real_command(command), act.way), outcome)
        });
        Some(UntimedPath { first, steps: steps.collect() })
    }
}

/// Returns a condition on a world that keeps a liveness rule without nested premises from being vacuous.
fn obligation_starts(rule: &RunBody) -> Expr {
    let is_pending = not(rule.goal.clone());
    let body = Expr::All([is_pending].into_iter().chain(rule.premise.clone()).collect());
    match rule.entity {
        Some(entity) => Expr::Quantified { all: false, entity, body: Box::new(body) },
        None => body,
    }
}
