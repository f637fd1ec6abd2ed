//! Executes commands that no bound lists, in lock-step.

use super::UnboundedCheck;
use super::plan::searched_condition;
use super::runs::Run;
use crate::limits::Limits;
use crate::rules::{Builtin, RuleId, Ruling};
use crate::search::{Lockstep, Slicing};
use crate::state_graph::{Action, Delivery, StateGraph, SystemState, Witness, world_id};
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, System};
use std::sync::Arc;

/// The most steps of a path that is shortened. The time for that is quadratic.
const MAX_SHORTENED: usize = 200;

/// The most worlds that are kept of one run.
const MAX_KEPT: usize = 64;

impl UnboundedCheck<'_> {
    /// Loads rows into the system under check, or only into the interpreter. Their world has the index 0.
    pub(super) fn start(
        &mut self,
        system: &Arc<System>,
        uses_subject: bool,
        commands: &[(CommandId, Input)],
        rows: &World,
    ) -> Result<(Lockstep, SystemState), String> {
        let commands: Arc<[_]> = commands.into();
        let subject = if uses_subject {
            (self.make)(&self.declaration.system, &commands).inspect_err(|fault| {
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
            started: self.started,
            // The progress counts arrangements, not the worlds around each.
            watch: Arc::default(),
        });
        let world = SystemState::idle(store);
        lockstep.start_at(&world);
        Ok((lockstep, world))
    }

    /// Executes a path on the system under check. If it decides the rule, records it and returns true. `issued` is the
    /// number of commands after which the last one is issued, if that is late.
    pub(super) fn replay(
        &mut self,
        rule: RuleId,
        first: &World,
        commands: &[(CommandId, Input)],
        issued: Option<usize>,
    ) -> bool {
        let Some(graph) = self.execute_path(first, commands, issued) else { return false };
        let record = graph.record(rule);
        if record.decided.or(record.meaningless).is_none() {
            return false;
        }
        let path = |witness: Witness| {
            let mut steps = graph.path_steps(witness);
            steps.iter_mut().for_each(|step| step.act.command += world_id(self.commands.len()));
            steps
        };
        self.found.rulings[rule.0] = Ruling {
            exercised: self.found.rulings[rule.0].exercised.max(1),
            decided: record.decided.map(path),
            meaningless: record.meaningless.map(path),
            first: graph.rows(0),
            again: None,
            detail: record.detail.clone(),
        };
        self.commands.extend_from_slice(commands);
        true
    }

    fn execute_path(
        &mut self,
        first: &World,
        commands: &[(CommandId, Input)],
        issued: Option<usize>,
    ) -> Option<StateGraph> {
        let (lockstep, mut world) = self.start(&self.declaration.system, true, commands, first).ok()?;
        let mut actions = Vec::new();
        for index in 0..commands.len() {
            let last = commands.len() - 1;
            if issued == Some(index) {
                actions.push(Action { command: world_id(last), way: Delivery::Issued });
            }
            let way = if issued.is_some() && index == last { Delivery::Late(0) } else { Delivery::AtOnce };
            actions.push(Action { command: world_id(index), way });
        }
        for action in actions {
            let Some(after) = lockstep.step(&world, action) else { break };
            world = after;
        }
        Some(lockstep.finish().0)
    }

    /// Executes a run on the system under check, and records everything that it shows. `origin` is the grounds for a
    /// rule that it decides.
    pub(super) fn follow(&mut self, mut run: Run, origin: &'static str) {
        run.commands.truncate(self.max_depth());
        let first = &self.first[run.first];
        let Some(graph) = self.execute_path(first, &run.commands, None) else { return };
        self.found.steps += u128::from(graph.steps);
        if self.uses_elements {
            self.found.worlds += graph.worlds() as u64;
            self.found.depth = self.found.depth.max(graph.depth());
        }
        self.found.cells.extend(&graph.cells);
        self.found.moves.extend(&graph.moves);
        self.found.states.extend(&graph.states);
        self.found.event_faults.extend(graph.event_faults.iter().cloned());
        let kept = graph.ids().rev().step_by(graph.worlds().div_ceil(MAX_KEPT).max(1));
        self.runs.worlds.extend(kept.filter_map(|world| Some((graph.rows(world)?, CLOCK_START))));
        let declared = self.places.system.rules.iter().enumerate();
        let declared = declared.filter(|(_, rule)| searched_condition(rule).is_some()).map(|it| RuleId::declared(it.0));
        for rule in Builtin::ALL.iter().map(|rule| RuleId::from(*rule)).chain(declared) {
            let record = graph.record(rule);
            self.found.rulings[rule.0].exercised += record.exercised.min(1);
            if record.decided.or(record.meaningless).is_some() && self.accepts_path(rule) {
                self.replay_shortened(rule, first, run.commands.clone());
                self.evidence[rule.0].path_origin = Some(origin);
            }
        }
    }

    /// Records a path that decides a rule, without the commands that it does not need.
    fn replay_shortened(&mut self, rule: RuleId, first: &World, mut commands: Vec<(CommandId, Input)>) {
        let mut length = usize::MAX;
        while commands.len() < length && commands.len() <= MAX_SHORTENED {
            length = commands.len();
            for size in [length / 4, length / 8, 2, 1].into_iter().filter(|size| *size > 0) {
                let mut end = commands.len();
                while end >= size && self.stop().is_none() {
                    let shorter = [&commands[..end - size], &commands[end..]].concat();
                    let graph = self.execute_path(first, &shorter, None);
                    if graph.is_some_and(|it| it.record(rule).decided.or(it.record(rule).meaningless).is_some()) {
                        commands = shorter;
                        end -= size;
                    } else {
                        end -= if size > 2 { size } else { 1 };
                    }
                }
            }
        }
        self.replay(rule, first, &commands, None);
    }

    /// Returns the length of the path that decides a rule; the largest number if there is none yet.
    pub(super) fn path_length(&self, rule: RuleId) -> usize {
        let ruling = &self.found.rulings[rule.0];
        ruling.meaningless.as_ref().or(ruling.decided.as_ref()).map_or(usize::MAX, Vec::len)
    }
}
