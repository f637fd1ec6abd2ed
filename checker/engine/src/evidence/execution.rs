//! Executes the paths that searches, runs and the solver propose.
//!
//! A path *decides* a rule if it is a counterexample, or the example that a `reach` asks for. It is recorded for the
//! rule only after the system under check has executed it, and only if that execution decides the rule.
//!
//! A search proposes plain commands ([`Evidence::replay`]). The other methods propose a [`Run`] ([`Evidence::follow`]),
//! whose steps can also wait or deliver a message. A run is first *simulated* on the interpreter, which skips its
//! impossible steps and turns each delivery into commands.

use super::Evidence;
use super::executed_path::{ExecutedPath, PlannedPath, Settled, SettledWorld};
use crate::rules::{Builtin, RuleId, TimerRule};
use crate::simulation::{Run, RunStep, Simulation};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::CommandId;
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeMap;
use std::sync::Arc;

impl Evidence<'_> {
    /// Executes a path on the system under check. If it decides the rule, records it and returns true.
    ///
    /// With `issued_after`, the last command is late. For the commands `A, B, C` and `Some(1)`, the steps are: execute
    /// `A`, issue `C`, execute `B`, execute `C`.
    pub(crate) fn replay(
        &mut self,
        rule: RuleId,
        first: &World,
        commands: &[(CommandId, Input)],
        issued_after: Option<usize>,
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
        self.execute(first, path).is_some_and(|executed| self.record(rule, &executed))
    }

    /// Executes a run on the system under check, and records everything that it shows. For a rule that it decides, the
    /// report prints `origin` as the source of the path.
    pub(crate) fn follow(&mut self, mut run: Run, origin: &'static str) {
        run.steps.truncate(self.setting.max_depth());
        let Some(executed) = self.execute_run(&run) else { return };
        self.add_coverage(&executed);
        self.keep_if_new(&run, &executed);
        if executed.is_complete() {
            self.keep_runs_to_premises(&run);
            self.record_dead_ends(&run);
        }

        for rule in self.rules_of_runs() {
            if self.accepts_path(rule) && executed.decides(self.setting.declared_system, rule) {
                self.record_shortened(rule, run.clone());
                self.rules[rule.0].path_origin = Some(origin);
            }
        }
    }

    /// Executes some steps from a world that is known to be reachable, and adds them to the coverage. Returns the rules
    /// that they newly decide, but records no path: for that, the caller has to [follow](Self::follow) the whole run.
    pub(crate) fn follow_after(&mut self, start: &Simulation<'_>, steps: &[RunStep]) -> Vec<RuleId> {
        let Some(executed) = self.execute_after(start, steps) else { return Vec::new() };
        self.add_coverage(&executed);

        let mut rules = self.rules_of_runs();
        rules.retain(|rule| self.accepts_path(*rule) && executed.decides(self.setting.declared_system, *rule));
        rules
    }

    /// Loads some rows into the system under check, and executes one command at an instant. The rows need not be
    /// reachable, so this says nothing about the design. It adds to the coverage, and can break the sought rules.
    pub(crate) fn probe(&mut self, rows: &World, now: i64, command: (CommandId, Input)) {
        let time = now - self.setting.declared_system.clock_start;
        let mut actions = if time > 0 { vec![Action::wait(time)] } else { Vec::new() };
        actions.push(Action::send(CommandIndex::new(0), Delivery::AtOnce));

        let path = PlannedPath { commands: vec![command], actions, settled: Settled::All, cells: Vec::new() };
        let Some(executed) = self.execute(rows, path) else { return };
        self.found.cells.extend(&executed.graph.cells);
        for rule in self.sought.clone() {
            self.record(rule, &executed);
        }
    }

    /// Lists the rules that a finite run can decide.
    pub(super) fn rules_of_runs(&self) -> Vec<RuleId> {
        let system = self.setting.declared_system;
        let searched = system.rules.iter().enumerate().filter(|(_, rule)| searched_condition(rule).is_some());
        let declared = searched.map(|(index, _)| RuleId::declared(index));
        let of_timers = if system.has_timers() { Some(TimerRule::TimersAdvance.id(system)) } else { None };
        Builtin::ALL.iter().map(|rule| RuleId::from(*rule)).chain(declared).chain(of_timers).collect()
    }

    /// Executes those steps of a run that are possible.
    pub(super) fn execute_run(&mut self, run: &Run) -> Option<ExecutedPath> {
        self.execute_after(&self.setting.simulation(run.first), &run.steps)
    }

    /// Loads the rows of a simulation, and executes those of some steps that are possible there.
    fn execute_after(&mut self, start: &Simulation<'_>, steps: &[RunStep]) -> Option<ExecutedPath> {
        self.execute(&start.world, simulate(start, steps, self.setting.declared_system.clock_start))
    }

    /// Executes a path up to the first step that fails; `None` if the system under check cannot be started.
    fn execute(&mut self, first: &World, path: PlannedPath) -> Option<ExecutedPath> {
        let system = &self.setting.declaration.lowered;
        // `first` may end with further entities that log messages, which `system` lacks. The copy leaves them out.
        let first = World::merge(system, [first]);
        let uses_subject = true;
        let (lockstep, world) = self.start(system, uses_subject, &path.commands, &first).ok()?;

        let mut world = Arc::new(world);
        // The number of each world of the path in the graph that `lockstep` builds as it executes and checks the steps.
        let mut worlds = vec![0];
        for (index, action) in path.actions.iter().enumerate() {
            let Some(after) = lockstep.step_from(worlds[index], &world, *action) else { break };
            worlds.push(after.number);
            world = after.world;
        }
        let (graph, _stop) = lockstep.finish();
        Some(ExecutedPath { path, graph, worlds })
    }
}

/// Turns the steps of a run into commands and waits, by taking them on a copy of the simulation `start`.
fn simulate(start: &Simulation<'_>, steps: &[RunStep], clock_start: i64) -> PlannedPath {
    let snapshot =
        |simulation: &Simulation<'_>| SettledWorld { world: Arc::new(simulation.world.clone()), now: simulation.now };
    let mut simulation = start.clone();
    let mut commands = Vec::new();
    let mut actions = Vec::new();
    let mut cells = Vec::new();
    // The *settled* worlds are those in which no transaction is open, each under the number of actions before it.
    // They lie between the steps of the run, and not between the several commands that one step can execute.
    let mut settled = BTreeMap::new();

    // The clock of an execution always begins at `clock_start`, so it has to catch up with that of the simulation.
    if start.now > clock_start {
        actions.push(Action::wait(start.now - clock_start));
    }
    settled.insert(actions.len(), snapshot(&simulation));

    for step in steps {
        let Some(taken) = simulation.take(step) else { continue };
        if let RunStep::Wait(time) = step {
            actions.push(Action::wait(*time));
        }
        for command in taken.commands {
            actions.push(Action::send(CommandIndex::new(commands.len()), Delivery::AtOnce));
            commands.push(command);
        }
        cells.extend(taken.cells);
        settled.insert(actions.len(), snapshot(&simulation));
    }
    PlannedPath { commands, actions, settled: Settled::Only(settled), cells }
}
