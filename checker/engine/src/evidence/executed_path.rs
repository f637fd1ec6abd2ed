//! A path that the system under check has executed, and the part of it that decides a rule.
//!
//! A *witness* is the world or the step at which a rule is broken, or has its example.
//!
//! A world is *settled* if no transaction is open in it. The graph also has the worlds between the commands of one
//! transaction, so the witness of a declared rule about worlds counts only if a settled world confirms it. For example, a
//! transaction debits one account and then credits another. The total is wrong in between, but no rule sees that.

use crate::rules::{RuleId, RuleRef, premise};
use crate::state_graph::{Action, Cell, PathStep, StateGraph, Witness, WorldId};
use selvedge_spec::interpret::{Input, Scope, World};
use selvedge_spec::ir::{CommandId, RuleBody, RuleKind, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Steps with real values and instants.
#[derive(Default)]
pub(super) struct PlannedPath {
    /// The commands, to which the actions refer by index.
    pub(super) commands: Vec<(CommandId, Input)>,
    pub(super) actions: Vec<Action>,
    /// For each number of actions after which no transaction is open, the rows with the logs of messages, and the time.
    /// It is empty for a path of a search, in which each command is a transaction.
    pub(super) settled: BTreeMap<usize, (Arc<World>, i64)>,
    /// The answers, also those that were rolled back.
    pub(super) cells: Vec<Cell>,
}

pub(super) struct ExecutedPath {
    pub(super) path: PlannedPath,
    pub(super) graph: StateGraph,
    /// The world before each action, and then the last one. It ends early at a step that fails.
    pub(super) worlds: Vec<WorldId>,
}

impl ExecutedPath {
    /// Returns true if no step has failed.
    pub(super) fn is_complete(&self) -> bool {
        self.worlds.len() > self.path.actions.len()
    }

    /// Returns true if the premise of a rule has held. For a declared rule about worlds, that must be in a settled
    /// world, unless the rule is a constraint on single rows, which also applies within a transaction.
    pub(super) fn exercises(&self, system: &System, rule: RuleId) -> bool {
        if self.graph.record(rule).exercised == 0 {
            return false;
        }

        // A path has one world more than it has actions.
        let has_unsettled_worlds = self.path.settled.len() <= self.path.actions.len();
        if has_unsettled_worlds
            && let RuleRef::Declared(index) = rule.rule()
            && let Some(declared) = system.rules.get(index).filter(|it| it.row_constraint().is_none())
            && let RuleBody::World(body) = &declared.body
        {
            let premise = premise(body, declared.kind != RuleKind::Never);
            let mut settled = self.path.settled.values();
            return settled.any(|(world, now)| Scope::world(system, world).at(*now).holds(&premise).ok() == Some(true));
        }
        true
    }

    /// Returns true if a rule has a witness that counts. A rule that cannot be evaluated (`meaningless`) has one too.
    pub(super) fn decides(&self, system: &System, rule: RuleId) -> bool {
        let record = self.graph.record(rule);
        let mut witnesses = record.decided.into_iter().chain(record.meaningless);
        witnesses.any(|witness| self.length_to(system, rule, witness).is_some())
    }

    /// Returns the steps up to the witness of a rule, without the idle ones; `None` if no settled world confirms it.
    pub(super) fn steps_to(&self, system: &System, rule: RuleId, witness: Witness) -> Option<Vec<PathStep>> {
        let length = self.length_to(system, rule, witness)?;
        // A step that changes no row can still send or accept a message.
        let has_messages = system.commands.iter().any(|command| command.from.is_some());
        let is_deciding_step = |index: usize| witness.act.is_some() && index + 1 == length;
        let is_idle = |index: usize| self.worlds.get(index + 1) == Some(&self.worlds[index]);

        let indices = (0..length).filter(|index| has_messages || is_deciding_step(*index) || !is_idle(*index));
        let steps = indices.map_while(|index| {
            let before = self.graph.rows(self.worlds[index])?;
            let after = if is_deciding_step(index) { None } else { self.graph.rows(self.worlds[index + 1]) };
            Some(PathStep { before, act: self.path.actions[index], after })
        });
        Some(steps.collect())
    }

    /// Returns all steps; `None` if one has failed.
    pub(super) fn all_steps(&self) -> Option<Vec<PathStep>> {
        let rows = |index: usize| self.graph.rows(*self.worlds.get(index)?);
        let step = |(index, act): (usize, &Action)| {
            Some(PathStep { before: rows(index)?, act: *act, after: Some(rows(index + 1)?) })
        };
        self.path.actions.iter().enumerate().map(step).collect()
    }

    /// Returns the number of actions after which a witness shows; `None` if it never does.
    fn length_to(&self, system: &System, rule: RuleId, witness: Witness) -> Option<usize> {
        if let Some(action) = witness.act {
            let mut steps = self.worlds.iter().zip(&self.path.actions);
            return steps.position(|step| step == (&witness.world, &action)).map(|index| index + 1);
        }

        let first_visit = self.worlds.iter().position(|world| *world == witness.world)?;
        let declared = match rule.rule() {
            RuleRef::Declared(index) if !self.path.settled.is_empty() => system.rules.get(index),
            _ => None,
        };
        let Some((RuleBody::World(condition), kind)) = declared.map(|rule| (&rule.body, rule.kind)) else {
            return Some(first_visit);
        };

        // The witness may lie within a transaction. So seek the first settled world from there on that decides the rule:
        // the condition of an `always` is false, that of another rule is true, or it cannot be evaluated.
        let undecided_value = kind == RuleKind::Always;
        for (length, (world, now)) in self.path.settled.range(first_visit..self.worlds.len()) {
            let value = Scope::world(system, world).at(*now).holds(condition).ok();
            if value != Some(undecided_value) {
                return Some(*length);
            }
        }
        None
    }
}
