//! Executes proposed steps in lock-step: the system under check and the interpreter take each step, and their results
//! are compared. The execution begins with given rows, so it needs no declared bound.
//!
//! A run is first *simulated* on the interpreter, which skips its impossible steps and turns each delivery into commands.

use super::Setting;
use super::executed_path::{ExecutedPath, PlannedPath, Settled, SettledWorld};
use crate::ledger::{FoundPath, Ledger, Origin};
use crate::limits::Limits;
use crate::rules::{Builtin, RuleResult};
use crate::simulation::{Run, RunStep, Simulation};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, SystemState};
use crate::step::Lockstep;
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, LoweredSystem};
use std::collections::BTreeMap;
use std::sync::Arc;

pub(crate) struct PathExecutor<'e, 'a> {
    setting: &'a Setting<'a>,
    /// It gets the violation of `wire_as_declared` if the system under check refuses some commands.
    ledger: &'e mut Ledger,
}

impl<'e, 'a> PathExecutor<'e, 'a> {
    pub(super) fn new(setting: &'a Setting<'a>, ledger: &'e mut Ledger) -> Self {
        Self { setting, ledger }
    }

    /// Executes those steps of a run that are possible.
    pub(super) fn run(self, run: &Run) -> Option<ExecutedPath> {
        let start = self.setting.simulation(run.first);
        self.after(&start, &run.steps)
    }

    /// Loads the rows of a simulation, and executes those of some steps that are possible there.
    pub(super) fn after(self, start: &Simulation<'_>, steps: &[RunStep]) -> Option<ExecutedPath> {
        let path = simulate(start, steps, self.setting.declared_system.clock_start);
        self.path(&start.world, path)
    }

    /// Executes a path up to the first step that fails; `None` if the system under check cannot be started.
    pub(super) fn path(self, first: &World, path: PlannedPath) -> Option<ExecutedPath> {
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

    /// Prepares the execution of `commands` of `system`, and returns it with the world of `rows`, whose id is 0.
    ///
    /// Without `uses_subject`, an interpreter of `system` stands in for the system under check. That is enough for a
    /// search that leaves out the built-in rules.
    pub(crate) fn start(
        mut self,
        system: &Arc<LoweredSystem>,
        uses_subject: bool,
        commands: &[(CommandId, Input)],
        rows: &World,
    ) -> Result<(Lockstep, SystemState), String> {
        let commands: Arc<[_]> = commands.into();
        let subject = if uses_subject {
            self.system_under_check(&commands)?
        } else {
            Opaque::new(Interpreted::new(Arc::clone(system), Arc::clone(&commands)))
        };

        let store = if rows.all_rows().next().is_none() { Some(subject.first()) } else { subject.restore(rows) };
        let store = store.ok_or("the store cannot load the rows of an arrangement")?;

        let lockstep = Lockstep::new(&Task {
            system: Arc::clone(system),
            commands,
            subject,
            first: [store.clone()].into(),
            limits: Limits::default(),
            bound: 0,
            // No command is in flight.
            late: vec![0; system.entities.len()].into(),
            // Symmetry reduction is neither requested, nor may a large search turn it on by itself.
            symmetry: false,
            no_symmetry: true,
            threads: 1,
            started: self.setting.started,
            // The caller reports its own progress, so this execution gets a watch that nobody reads.
            watch: Arc::default(),
        });

        let world = SystemState::first(store, system);
        lockstep.start_at(&world);
        Ok((lockstep, world))
    }

    fn system_under_check(&mut self, commands: &Arc<[(CommandId, Input)]>) -> Result<Opaque, String> {
        let declaration = self.setting.declaration;
        (self.setting.make)(&declaration.lowered, commands).inspect_err(|fault| {
            let rule = Builtin::WireAsDeclared.into();
            let result = RuleResult::broken_at_once(fault.clone());
            self.ledger[rule].path = FoundPath::new(declaration, rule, commands, result, Origin::Run);
        })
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
