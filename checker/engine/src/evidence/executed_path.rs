//! A path that the system under check has executed, and the part of it that decides a rule.
//!
//! The *witness* of a rule is the world or the step at which the rule is broken, or at which the example that it asks
//! for occurs.
//!
//! Each *action* of a path is one command or one wait, but several commands can form one transaction. A world is
//! *settled* if no transaction is open in it. Declared rules about worlds are judged in settled worlds:
//!
//! | actions so far | last action | total of two accounts | settled |
//! |---|---|---|---|
//! | 0 | | 10 | yes |
//! | 1 | a transaction debits 3 | 7 | no |
//! | 2 | the same transaction credits 3 | 10 | yes |
//!
//! The execution records the world after one action as a witness against "the total is always 10". No settled world
//! confirms that, so the path does not decide the rule.

use crate::rules::{RuleId, RuleRef, premise};
use crate::state_graph::{Action, Cell, PathStep, StateGraph, Witness, WorldId};
use selvedge_spec::interpret::{Input, Scope, World};
use selvedge_spec::ir::{CommandId, Expr, Rule, RuleBody, RuleKind, System};
use selvedge_spec::sort::inserted;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A path that is ready to be executed, with real values and instants.
pub(super) struct PlannedPath {
    /// The commands, to which the actions refer by index.
    pub(super) commands: Vec<(CommandId, Input)>,
    pub(super) actions: Vec<Action>,
    pub(super) settled: Settled,
    /// The outcomes with which the interpreter has answered the commands, also in transactions that were rolled back.
    pub(super) cells: Vec<Cell>,
}

/// The worlds of a path in which no transaction is open.
pub(super) enum Settled {
    /// Each command is a transaction of its own, as in the path of a search.
    All,
    /// Only these worlds are settled. The key is the number of actions before the world.
    Only(BTreeMap<usize, SettledWorld>),
}

/// A world of the interpreter, which includes the logs of messages, and the time in it.
pub(super) struct SettledWorld {
    pub(super) world: Arc<World>,
    pub(super) now: i64,
}

impl SettledWorld {
    /// Returns the value of a condition; `None` if it cannot be evaluated.
    fn value_of(&self, system: &System, condition: &Expr) -> Option<bool> {
        Scope::world(system, &self.world).at(self.now).holds(condition).ok()
    }
}

/// A path, and the result of its execution.
pub(super) struct ExecutedPath {
    pub(super) path: PlannedPath,
    /// The worlds that the path has visited, and the witness of each rule among them, whether settled or not.
    pub(super) graph: StateGraph,
    /// The id in `graph` of the world after 0, 1, 2, ... actions. The list ends early at a step that fails.
    pub(super) worlds: Vec<WorldId>,
}

impl ExecutedPath {
    /// Returns true if no step has failed.
    pub(super) fn is_complete(&self) -> bool {
        self.worlds.len() > self.path.actions.len()
    }

    /// Lists the settled worlds of a path that is [`Settled::Only`], in the order in which it has first visited them.
    /// A world that it has visited several times is listed once, with the time of the last visit.
    pub(super) fn distinct_settled_worlds(&self) -> Vec<&SettledWorld> {
        let Settled::Only(settled) = &self.path.settled else { return Vec::new() };
        let with_ids = settled.iter().filter_map(|(length, world)| Some((*self.worlds.get(*length)?, world)));
        let by_id: BTreeMap<WorldId, &SettledWorld> = inserted(with_ids);
        by_id.into_values().collect()
    }

    /// Returns true if the premise of a rule has held, in a world that counts for the rule.
    pub(super) fn exercises(&self, system: &System, rule: RuleId) -> bool {
        if self.graph.record(rule).exercised == 0 {
            return false;
        }

        // The premise has held in some world. That is enough if all are settled, or the rule needs no settled one.
        let Settled::Only(settled) = &self.path.settled else { return true };
        let world_count = self.path.actions.len() + 1;
        if settled.len() == world_count {
            return true;
        }
        let Some(premise) = premise_to_confirm(system, rule) else { return true };
        settled.values().any(|world| world.value_of(system, &premise) == Some(true))
    }

    /// Returns true if a rule has a witness that counts. A rule that cannot be evaluated (`unevaluable`) has one too.
    pub(super) fn decides(&self, system: &System, rule: RuleId) -> bool {
        let record = self.graph.record(rule);
        let mut witnesses = record.decided.into_iter().chain(record.unevaluable);
        witnesses.any(|witness| self.length_to(system, rule, witness).is_some())
    }

    /// Returns the steps up to the witness of a rule, without the idle ones; `None` if no settled world confirms it.
    pub(super) fn steps_to(&self, system: &System, rule: RuleId, witness: Witness) -> Option<Vec<PathStep>> {
        let length = self.length_to(system, rule, witness)?;
        // A step that changes no row can still send or accept a message.
        let has_messages = system.commands.iter().any(|command| command.from.is_some());
        let is_deciding_step = |index: usize| witness.action.is_some() && index + 1 == length;
        let is_idle = |index: usize| self.worlds.get(index + 1) == Some(&self.worlds[index]);

        let indices = (0..length).filter(|index| has_messages || is_deciding_step(*index) || !is_idle(*index));
        let steps = indices.map_while(|index| {
            let before = self.graph.rows(self.worlds[index])?;
            // A path whose witness is a step ends with that step, and has no world after it.
            let after = if is_deciding_step(index) { None } else { self.graph.rows(self.worlds[index + 1]) };
            Some(PathStep { before, action: self.path.actions[index], after })
        });
        Some(steps.collect())
    }

    /// Returns all steps; `None` if one has failed.
    pub(super) fn all_steps(&self) -> Option<Vec<PathStep>> {
        let rows = |index: usize| self.graph.rows(*self.worlds.get(index)?);
        let step = |(index, action): (usize, &Action)| {
            Some(PathStep { before: rows(index)?, action: *action, after: Some(rows(index + 1)?) })
        };
        self.path.actions.iter().enumerate().map(step).collect()
    }

    /// Returns the number of actions after which a witness shows; `None` if it never does.
    fn length_to(&self, system: &System, rule: RuleId, witness: Witness) -> Option<usize> {
        match witness.action {
            Some(action) => self.length_to_step(witness.world, action),
            None => self.length_to_world(system, rule, witness.world),
        }
    }

    /// Returns the number of actions up to and including the first that takes `action` in the world `before`.
    fn length_to_step(&self, before: WorldId, action: Action) -> Option<usize> {
        let mut steps = self.worlds.iter().zip(&self.path.actions);
        steps.position(|step| step == (&before, &action)).map(|index| index + 1)
    }

    /// Returns the number of actions before a world. For a declared rule about worlds, the path goes on from there to
    /// the first settled world that decides the rule too. A constraint needs no such world.
    fn length_to_world(&self, system: &System, rule: RuleId, witness: WorldId) -> Option<usize> {
        let first_visit = self.worlds.iter().position(|world| *world == witness)?;
        let Settled::Only(settled) = &self.path.settled else { return Some(first_visit) };
        let Some((declared, condition)) = rule_about_worlds(system, rule) else { return Some(first_visit) };

        let mut later = settled.range(first_visit..self.worlds.len());
        let deciding = later.find(|(_, world)| match world.value_of(system, condition) {
            // `always` is decided where its condition is false, and the other kinds where it is true.
            Some(value) if declared.kind == RuleKind::Always => !value,
            Some(value) => value,
            // A rule that cannot be evaluated counts as violated.
            None => true,
        });
        match deciding {
            Some((length, _)) => Some(*length),
            None if applies_within_transactions(declared) => Some(first_visit),
            None => None,
        }
    }
}

/// Returns a rule with its condition, if it is a declared rule about worlds.
fn rule_about_worlds(system: &System, rule: RuleId) -> Option<(&Rule, &Expr)> {
    let RuleRef::Declared(index) = rule.rule() else { return None };
    let declared = system.rules.get(index)?;
    let RuleBody::World(condition) = &declared.body else { return None };
    Some((declared, condition))
}

/// Returns true for a constraint on single rows, which the database tests after each command.
fn applies_within_transactions(rule: &Rule) -> bool {
    rule.row_constraint().is_some()
}

/// Returns the premise of a rule if it has to hold in a settled world; `None` if any world or step counts.
fn premise_to_confirm(system: &System, rule: RuleId) -> Option<Expr> {
    let (declared, condition) = rule_about_worlds(system, rule)?;
    if applies_within_transactions(declared) {
        return None;
    }

    let claimed_value = declared.kind != RuleKind::Never;
    Some(premise(condition, claimed_value))
}
