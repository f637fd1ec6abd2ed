//! Executes commands that no bound lists, in lock-step.
//!
//! Searches, runs and the solver only propose paths. One is recorded for a rule after the system under check has
//! executed it, and only if that execution decides the rule.
//!
//! A path *decides* a rule if it is a counterexample, or the example that a `reach` asks for. A run is first
//! *simulated* on the interpreter, which skips its impossible steps and turns each delivery of a message into commands.

use super::Evidence;
use super::executed_path::{ExecutedPath, PlannedPath};
use crate::limits::Limits;
use crate::report::RuleReport;
use crate::rules::{Builtin, RuleId, Ruling, TimerRule};
use crate::simulation::{MAX_SHORTENED, Run, RunStep, Simulation};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, PathStep, SystemState};
use crate::step::Lockstep;
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use selvedge_report::slicing::Slicing;
use selvedge_spec::internal::CLOCK_END;
use selvedge_spec::internal::inserted;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::interpret::{Input, Scope, World};
use selvedge_spec::ir::{CommandId, Rule, RuleBody, RuleKind, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The maximum number of worlds that are kept of one run.
const MAX_WORLDS_PER_RUN: usize = 64;

/// The maximum number of steps that are tried to rid a long run of its detours.
const MAX_DETOUR_WORK: usize = 500_000;

/// For each this many rows and messages in the last world, a step counts once more against [`MAX_DETOUR_WORK`].
const SIZE_PER_STEP: usize = 8;

/// The length of the path of a rule that has none. Every path is shorter.
pub(super) const NO_PATH: usize = usize::MAX;

impl Evidence<'_> {
    /// Loads rows into the system under check if `uses_subject`, and else into the interpreter. Their world has the
    /// index 0. If the system refuses the commands, that is also recorded as a violation of `wire_as_declared`.
    pub(crate) fn start(
        &mut self,
        system: &Arc<System>,
        uses_subject: bool,
        commands: &[(CommandId, Input)],
        rows: &World,
    ) -> Result<(Lockstep, SystemState), String> {
        let commands: Arc<[_]> = commands.into();
        let subject = if uses_subject {
            (self.setting.make)(&self.setting.declaration.system, &commands).inspect_err(|fault| {
                self.found.rulings[Builtin::WireAsDeclared.index()] =
                    Ruling { exercised: 1, decided: Some(Vec::new()), detail: fault.clone(), ..Ruling::default() };
            })?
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
            late: vec![0; system.entities.len()].into(),
            symmetry: false,
            no_symmetry: true,
            slicing: Slicing::default(),
            threads: 1,
            started: self.setting.started,
            // The progress counts arrangements, not the worlds around each.
            watch: Arc::default(),
        });
        let world = SystemState::first(store, system);
        lockstep.start_at(&world);
        Ok((lockstep, world))
    }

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
        let mut actions = Vec::new();
        for index in 0..commands.len() {
            let last = commands.len() - 1;
            if issued_after == Some(index) {
                actions.push(Action::send(CommandIndex::new(last), Delivery::Issued));
            }
            let way = if issued_after.is_some() && index == last { Delivery::Late(0) } else { Delivery::AtOnce };
            actions.push(Action::send(CommandIndex::new(index), way));
        }

        let path = PlannedPath { commands: commands.to_vec(), actions, ..PlannedPath::default() };
        self.execute(first, path).is_some_and(|executed| self.record(rule, &executed))
    }

    /// Records a path as that of a rule, and returns true, if it decides the rule.
    fn record(&mut self, rule: RuleId, executed: &ExecutedPath) -> bool {
        let system = self.setting.system;
        let witnesses = executed.graph.record(rule);
        let steps = |witness| Some(self.with_shifted_commands(executed.steps_to(system, rule, witness)?));
        let decided = witnesses.decided.and_then(steps);
        let meaningless = witnesses.meaningless.and_then(steps);
        if decided.is_none() && meaningless.is_none() {
            return false;
        }

        self.found.rulings[rule.0] = Ruling {
            exercised: self.found.rulings[rule.0].exercised.max(1),
            decided,
            meaningless,
            first: executed.graph.rows(0),
            again: None,
            detail: witnesses.detail.clone(),
        };
        self.commands.extend_from_slice(&executed.path.commands);
        true
    }

    /// Prepares the steps of a path for the record, where all paths share the list `self.commands`. If that has 10
    /// commands, the path's command 0 becomes 10. The caller must then append the path's commands to the list.
    pub(super) fn with_shifted_commands(&self, mut steps: Vec<PathStep>) -> Vec<PathStep> {
        for step in &mut steps {
            let command = CommandIndex::new(self.commands.len() + step.act.command_index().get());
            step.act = Action::send(command, step.act.way);
        }
        steps
    }

    /// Executes a path up to the first step that fails; `None` if the system under check cannot be started.
    fn execute(&mut self, first: &World, path: PlannedPath) -> Option<ExecutedPath> {
        let system = &self.setting.declaration.system;
        // The system under check has no logs of messages.
        let first = World::merge(system, [first]);
        let (lockstep, world) = self.start(system, true, &path.commands, &first).ok()?;

        let mut world = Arc::new(world);
        let mut worlds = vec![0];
        for (index, action) in path.actions.iter().enumerate() {
            let Some(after) = lockstep.step_from(worlds[index], &world, *action) else { break };
            worlds.push(after.number);
            world = after.world;
        }
        Some(ExecutedPath { path, graph: lockstep.finish().0, worlds })
    }

    /// Executes those steps of a run that are possible.
    pub(super) fn execute_run(&mut self, run: &Run) -> Option<ExecutedPath> {
        self.execute_after(&self.setting.simulation(run.first), &run.steps)
    }

    /// Loads the rows of a simulation, and executes those of some steps that are possible there.
    fn execute_after(&mut self, start: &Simulation<'_>, steps: &[RunStep]) -> Option<ExecutedPath> {
        let mut simulation = start.clone();
        let mut path = PlannedPath::default();
        if start.now > self.setting.system.clock_start {
            path.actions.push(Action::wait(start.now - self.setting.system.clock_start));
        }
        path.settled.insert(path.actions.len(), (Arc::new(simulation.world.clone()), simulation.now));

        for step in steps {
            let Some(taken) = simulation.take(step) else { continue };
            if let RunStep::Wait(time) = step {
                path.actions.push(Action::wait(*time));
            }
            for command in taken.commands {
                path.actions.push(Action::send(CommandIndex::new(path.commands.len()), Delivery::AtOnce));
                path.commands.push(command);
            }
            path.cells.extend(taken.cells);
            path.settled.insert(path.actions.len(), (Arc::new(simulation.world.clone()), simulation.now));
        }
        self.execute(&start.world, path)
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
        }

        for rule in self.rules_of_runs() {
            if self.accepts_path(rule) && executed.decides(self.setting.system, rule) {
                self.replay_shortened(rule, run.clone());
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
        rules.retain(|rule| self.accepts_path(*rule) && executed.decides(self.setting.system, *rule));
        rules
    }

    /// Lists the rules that a finite run can decide.
    fn rules_of_runs(&self) -> Vec<RuleId> {
        let system = self.setting.system;
        let searched = system.rules.iter().enumerate().filter(|(_, rule)| searched_condition(rule).is_some());
        let declared = searched.map(|(index, _)| RuleId::declared(index));
        let of_timers = if system.has_timers() { Some(TimerRule::TimersAdvance.id(system)) } else { None };
        Builtin::ALL.iter().map(|rule| RuleId::from(*rule)).chain(declared).chain(of_timers).collect()
    }

    /// Records the size of an executed path, and the outcomes, moves, states and premises that it has reached.
    fn add_coverage(&mut self, executed: &ExecutedPath) {
        let graph = &executed.graph;
        self.found.steps += u128::from(graph.steps);
        if self.reason_for_runs.is_some() {
            self.found.worlds += graph.worlds() as u64;
            self.found.depth = self.found.depth.max(graph.depth());
        }

        self.found.cells.extend(&graph.cells);
        if executed.is_complete() {
            // The simulation also has the answers that were rolled back.
            self.found.cells.extend(&executed.path.cells);
        }
        self.found.moves.extend(&graph.moves);
        self.found.states.extend(&graph.states);
        self.found.event_faults.extend(graph.event_faults.iter().cloned());
        for rule in self.rules_of_runs() {
            self.found.rulings[rule.0].exercised += u64::from(executed.exercises(self.setting.system, rule));
        }
        self.keep_worlds(executed);
    }

    /// Keeps some worlds of a run, in which to test the guesses of invariants.
    fn keep_worlds(&mut self, executed: &ExecutedPath) {
        // The number of a world in the graph tells equal worlds apart from new ones.
        let settled = executed.path.settled.iter();
        let distinct: BTreeMap<_, _> =
            inserted(settled.filter_map(|(length, world)| Some((executed.worlds.get(*length)?, world))));
        let distance = distinct.len().div_ceil(MAX_WORLDS_PER_RUN).max(1);

        for (world, now) in distinct.into_values().rev().step_by(distance) {
            self.keep_world(Arc::clone(world), *now);
        }
    }

    /// Keeps a world that a run has reached at an instant.
    pub(crate) fn keep_world(&mut self, world: Arc<World>, now: i64) {
        // The induction lets a world last for any time, so every fourth one gets the last instant.
        let is_late = self.setting.uses_time && self.seen_worlds.len() % 4 == 3;
        self.seen_worlds.push((world, if is_late { CLOCK_END } else { now }));
    }

    /// Records a run that decides a rule, without the steps that it does not need.
    fn replay_shortened(&mut self, rule: RuleId, run: Run) {
        let system = self.setting.system;
        // This is only a guess, which `is_enough` has to confirm.
        let direct = self.without_detours(rule, run.clone());
        let mut is_enough = |shorter: &Run| {
            self.stop_at_once().is_none()
                && self.execute_run(shorter).is_some_and(|executed| executed.decides(system, rule))
        };
        let run = if direct.steps.len() < run.steps.len() && is_enough(&direct) { direct } else { run };
        let run = run.shortened(is_enough);
        if let Some(executed) = self.execute_run(&run) {
            self.record(rule, &executed);
        }
    }

    /// Guesses the part of a long run that a rule about worlds needs. The interpreter alone can try many more parts than
    /// the system under check.
    fn without_detours(&self, rule: RuleId, run: Run) -> Run {
        let Some(Rule { body: RuleBody::World(condition), kind, .. }) = self.setting.declared_rule(rule) else {
            return run;
        };
        if run.steps.len() <= MAX_SHORTENED {
            return run;
        }

        // A guard that counts rows makes each step as dear as the world is large.
        let max_work = MAX_DETOUR_WORK / (1 + self.setting.end_of(&run).size() / SIZE_PER_STEP);
        // Only an `always` is decided where its condition is false.
        let deciding_value = *kind != RuleKind::Always;
        run.without_detours(max_work, |shorter| {
            if self.stop_at_once().is_some() {
                return false;
            }
            let end = self.setting.end_of(shorter);
            let value = Scope::world(self.setting.system, &end.world).at(end.now).holds(condition);
            value.ok() == Some(deciding_value)
        })
    }

    pub(crate) fn has_path(&self, rule: RuleId) -> bool {
        self.path_length(rule) < NO_PATH
    }

    /// Returns the length of the path that decides a rule, or [`NO_PATH`].
    pub(crate) fn path_length(&self, rule: RuleId) -> usize {
        if let Some(RuleReport { path: Some(path), .. }) = &self.rules[rule.0].from_derived_bound {
            return path.len();
        }

        let ruling = &self.found.rulings[rule.0];
        ruling.meaningless.as_ref().or(ruling.decided.as_ref()).map_or(NO_PATH, Vec::len)
    }
}
