//! Has the proposals of the methods executed, and records what they show: the rules that they decide, their coverage,
//! and some of their worlds.

use super::Evidence;
use super::executed_path::{ExecutedPath, PlannedPath, Settled, SettledWorld};
use super::hang::record_dead_ends;
use super::shortening::shortened_run;
use crate::ledger::{FoundPath, Origin};
use crate::rules::{Builtin, RuleId, RuleResult, TimerRule};
use crate::simulation::{Run, RunStep, Simulation};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CLOCK_END, CommandId, RuleKind};
use selvedge_spec::proof_scope::searched_condition;
use std::sync::Arc;

/// The maximum number of worlds that are kept of one run.
const MAX_WORLDS_PER_RUN: usize = 64;

impl Evidence<'_> {
    /// Executes a run, and records everything that it shows. A rule that it decides gets a shortened copy as its path.
    pub(crate) fn follow(&mut self, mut run: Run, origin: Origin) {
        let system = self.setting.declared_system;
        run.steps.truncate(self.setting.max_depth());
        let Some(executed) = self.executor().run(&run) else { return };
        self.add_coverage(&executed);
        self.first_runs.keep_if_new(system, &run, &executed);
        if executed.is_complete() {
            self.keep_runs_to_premises(&run);
            record_dead_ends(self, &run);
        }

        for rule in self.newly_decided_by(&executed) {
            self.record_shortened(rule, run.clone(), origin);
        }
    }

    /// Records a run that decides a rule, without the steps that it does not need.
    fn record_shortened(&mut self, rule: RuleId, run: Run, origin: Origin) {
        let setting = self.setting;
        let run = shortened_run(setting, rule, run, &mut |shorter| {
            self.stop_at_once().is_none()
                && self.executor().run(shorter).is_some_and(|executed| executed.decides(setting.declared_system, rule))
        });
        if self.ledger[rule].path_length().is_none_or(|known| run.steps.len() < known)
            && let Some(executed) = self.executor().run(&run)
        {
            self.record(rule, &executed, origin);
        }
    }

    /// Executes some steps from a world that is known to be reachable, and adds them to the coverage. Returns the rules
    /// that they newly decide, but records no path: for that, the caller has to [follow](Self::follow) the whole run.
    pub(crate) fn follow_after(&mut self, start: &Simulation<'_>, steps: &[RunStep]) -> Vec<RuleId> {
        let Some(executed) = self.executor().after(start, steps) else { return Vec::new() };
        self.add_coverage(&executed);
        self.newly_decided_by(&executed)
    }

    /// Executes the commands of a path between arrangements. If they decide the rule, records them and returns true.
    ///
    /// With `issued_after`, the last command is late. For the commands `A, B, C` and `Some(1)`, the steps are: execute
    /// `A`, issue `C`, execute `B`, execute `C`.
    pub(crate) fn replay(
        &mut self,
        rule: RuleId,
        first: &World,
        commands: &[(CommandId, Input)],
        issued_after: Option<usize>,
        origin: Origin,
    ) -> bool {
        // The number is an index into the commands in flight, and only one is ever issued.
        let late = Delivery::Late(0);
        let mut actions = Vec::new();
        for index in 0..commands.len() {
            let last = commands.len() - 1;
            if issued_after == Some(index) {
                actions.push(Action::send(CommandIndex::new(last), Delivery::Issued));
            }
            let way = if issued_after.is_some() && index == last { late } else { Delivery::AtOnce };
            actions.push(Action::send(CommandIndex::new(index), way));
        }

        let path = PlannedPath { commands: commands.to_vec(), actions, settled: Settled::All, cells: Vec::new() };
        let is_recorded = self.executor().path(first, path).is_some_and(|it| self.record(rule, &it, origin));

        // A search that has only sampled an input may have missed a shorter path.
        if is_recorded
            && issued_after.is_none()
            && self.setting.declared_rule(rule).is_some_and(|rule| rule.kind != RuleKind::Reach)
            && let Some(first) = self.setting.first.iter().position(|world| world == first)
        {
            let steps = commands.iter().map(|(id, input)| RunStep::Command(*id, input.clone()));
            self.record_shortened(rule, Run { first, steps: steps.collect() }, origin);
        }
        is_recorded
    }

    /// Loads some rows into the system under check, and executes one command at an instant. The rows need not be
    /// reachable, so this says nothing about the design. It adds to the coverage, and can break the sought rules.
    pub(crate) fn probe(&mut self, rows: &World, now: i64, command: (CommandId, Input)) {
        let time = now - self.setting.declared_system.clock_start;
        let mut actions = if time > 0 { vec![Action::wait(time)] } else { Vec::new() };
        actions.push(Action::send(CommandIndex::new(0), Delivery::AtOnce));

        let path = PlannedPath { commands: vec![command], actions, settled: Settled::All, cells: Vec::new() };
        let Some(executed) = self.executor().path(rows, path) else { return };
        self.ledger.attempt_mut().reached.cells.extend(&executed.graph.cells);
        for rule in self.sought.clone() {
            self.record(rule, &executed, Origin::Run);
        }
    }

    /// Records that a run which is too long to be executed would decide some rules.
    pub(crate) fn note_overlong_run(&mut self, decided: &[RuleId], length: u128) {
        for rule in decided {
            let known = &mut self.ledger[*rule].gaps_mut().overlong_run;
            *known = Some(known.map_or(length, |known| known.min(length)));
        }
    }

    fn newly_decided_by(&self, executed: &ExecutedPath) -> Vec<RuleId> {
        let mut rules = self.rules_of_runs();
        rules.retain(|rule| self.open().accepts_path(*rule) && executed.decides(self.setting.declared_system, *rule));
        rules
    }

    /// Lists the rules that a finite run can decide.
    fn rules_of_runs(&self) -> Vec<RuleId> {
        let system = self.setting.declared_system;
        let searched = system.rules.iter().enumerate().filter(|(_, rule)| searched_condition(rule).is_some());
        let declared = searched.map(|(index, _)| RuleId::declared(index));
        let of_timers = if system.has_timers() { Some(TimerRule::TimersAdvance.id(system)) } else { None };
        let builtin = Builtin::ALL.iter().filter(|rule| **rule != Builtin::RowsComeBack);
        builtin.map(|rule| RuleId::from(*rule)).chain(declared).chain(of_timers).collect()
    }

    /// Records a path as that of a rule, and returns true, if it decides the rule.
    fn record(&mut self, rule: RuleId, executed: &ExecutedPath, origin: Origin) -> bool {
        let witnesses = executed.graph.record(rule);
        let steps_to = |witness| executed.steps_to(self.setting.declared_system, rule, witness);
        let result = RuleResult {
            exercised: 1,
            decided: witnesses.decided.and_then(steps_to),
            unevaluable: witnesses.unevaluable.and_then(steps_to),
            first: executed.graph.rows(0),
            again: None,
            detail: witnesses.detail.clone(),
        };
        self.set_path(rule, result, executed, origin)
    }

    /// Gives a rule the path of a result, whose steps are those of an execution. Returns false if there is none.
    pub(super) fn set_path(
        &mut self,
        rule: RuleId,
        result: RuleResult,
        executed: &ExecutedPath,
        origin: Origin,
    ) -> bool {
        let commands = executed.path.commands.as_slice().into();
        let Some(path) = FoundPath::new(self.setting.declaration, rule, &commands, result, origin) else {
            return false;
        };

        let entry = &mut self.ledger[rule];
        entry.path = Some(path);
        entry.exercised = entry.exercised.max(1);
        true
    }

    /// Keeps the prefix of an executed run up to each premise of liveness that no earlier run has reached.
    fn keep_runs_to_premises(&mut self, run: &Run) {
        for rule in self.goals().liveness_without_premise() {
            if let Some(beginning) = self.setting.up_to(run, &[rule.premise_of_some_row()]) {
                self.ledger[RuleId::declared(rule.index)].exercised += 1;
                self.runs_to_premises.insert(rule.index, beginning);
            }
        }
    }

    /// Records the size of an executed path, and the outcomes, moves, states and premises that it has reached.
    fn add_coverage(&mut self, executed: &ExecutedPath) {
        let graph = &executed.graph;
        let attempt = self.ledger.attempt_mut();
        attempt.steps += u128::from(graph.steps);
        if attempt.tests_by_runs {
            attempt.worlds += graph.worlds() as u64;
            attempt.depth = attempt.depth.max(graph.depth());
        }

        attempt.reached.cells.extend(&graph.cells);
        if executed.is_complete() {
            // Only the planned path has the outcomes of transactions that were rolled back.
            attempt.reached.cells.extend(&executed.path.cells);
        }
        attempt.reached.moves.extend(&graph.moves);
        attempt.reached.states.extend(&graph.states);

        self.ledger.event_faults.extend(graph.event_faults.iter().cloned());
        for rule in self.rules_of_runs() {
            self.ledger[rule].exercised += u64::from(executed.exercises(self.setting.declared_system, rule));
        }
        self.keep_worlds(executed);
    }

    /// Keeps some evenly spaced worlds of a run, in which to test the guesses of invariants.
    fn keep_worlds(&mut self, executed: &ExecutedPath) {
        let worlds = executed.distinct_settled_worlds();
        let distance = worlds.len().div_ceil(MAX_WORLDS_PER_RUN).max(1);
        for SettledWorld { world, now } in worlds.into_iter().rev().step_by(distance) {
            self.keep_world(Arc::clone(world), *now);
        }
    }

    /// Keeps a world that a run has reached at an instant.
    pub(crate) fn keep_world(&mut self, world: Arc<World>, now: i64) {
        // The induction lets any time pass without a step, so it cannot prove a guess that holds only while the clock
        // is early. To refute such guesses, every fourth world is kept with the last instant instead of its own.
        let is_late = self.setting.uses_time && self.seen_worlds.len() % 4 == 3;
        self.seen_worlds.push((world, if is_late { CLOCK_END } else { now }));
    }
}
