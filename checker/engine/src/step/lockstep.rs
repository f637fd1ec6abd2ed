//! Executes each step with the system under check and with the interpreter, in lock-step.
//!
//! A search decides which step comes next. [`Lockstep`] executes and evaluates the step and builds the state graph, so
//! the verdict does not depend on the search.

use crate::limits::{Limits, Stop};
use crate::memory::MemoryGrowth;
use crate::progress::Watch;
use crate::rules::Builtin;
use crate::rules::compiled::CompiledRules;
use crate::rules::evaluate::{Evaluator, rule_of_views};
use crate::state_graph::{Action, Delivery, Edge, StateGraph, SystemState, Witness, WorldId};
use crate::step::asynchronous::InFlightAfter;
use crate::subject::{Fault, Opaque};
use crate::support::Instant;
use crate::support::sync::Mutex;
use crate::task::Task;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, OutcomeId};
use std::sync::{Arc, PoisonError};

/// The world after a step.
#[derive(Debug)]
pub struct Successor {
    /// The world's index in the state graph.
    pub number: WorldId,
    /// True if this step found the world.
    pub is_new: bool,
    /// The world.
    pub world: Arc<SystemState>,
    /// The outcome that answered, if the step executed a command.
    pub answer: Option<(CommandId, OutcomeId)>,
}

/// A search in progress: the system under check, the interpreter's declaration, and the state graph so far.
#[derive(Debug)]
pub struct Lockstep {
    /// The declaration that the interpreter executes.
    pub system: Arc<LoweredSystem>,
    /// The commands of the bound.
    pub commands: Arc<[(CommandId, Input)]>,
    /// The system under check.
    pub subject: Opaque,
    pub(super) rules: Arc<CompiledRules>,
    limits: Limits,
    /// For each entity, the number of commands that may be in flight to one row.
    pub(super) max_in_flight: Arc<[usize]>,
    started: Instant,
    watch: Arc<Watch>,
    progress: Mutex<SearchProgress>,
}

/// The mutable part of a search.
#[derive(Debug)]
pub(super) struct SearchProgress {
    pub(super) graph: StateGraph,
    stop: Option<Stop>,
    memory: MemoryGrowth,
}

impl Lockstep {
    /// Creates a search with an empty state graph.
    #[must_use]
    pub fn new(task: &Task) -> Self {
        Self::with_rules(task, Arc::new(CompiledRules::compile(&task.system, task.bound)))
    }

    /// Creates a search that uses rules compiled before.
    pub(crate) fn with_rules(task: &Task, rules: Arc<CompiledRules>) -> Self {
        let Task { system, commands, subject, limits, late: max_in_flight, started, watch, .. } = task.clone();
        let progress = Mutex::new(SearchProgress {
            graph: StateGraph::new(rules.count),
            stop: None,
            memory: MemoryGrowth::default(),
        });
        Self { system, commands, subject, rules, limits, max_in_flight, started, watch, progress }
    }

    /// Inserts and evaluates the world from which the search starts.
    pub fn start_at(&self, world: &SystemState) {
        self.with_progress(|progress| {
            if progress.graph.find(world).is_none() {
                self.insert(&mut progress.graph, Arc::new(world.clone()), None);
            }
        });
    }

    /// Returns true if the search has to execute the steps from this world, and marks the world as expanded.
    ///
    /// A limit can forbid that. A world whose rows cannot be read is not expanded either: that fault is recorded, and
    /// no rule could be evaluated on its successors.
    pub fn may_expand(&self, world: &SystemState) -> bool {
        self.with_progress(|progress| {
            let Some(id) = progress.graph.find(world) else { return false };
            let worlds = progress.graph.worlds() as u64;
            let stop = self.limit_before_expanding(progress, id);
            progress.stop = progress.stop.or(stop);
            self.watch.expanded(u64::from(stop.is_none()));
            if stop.is_some() {
                return false;
            }

            let Some(rows) = progress.graph.rows(id) else { return false };
            progress.memory.add(worlds, &rows);
            progress.graph.set_expanded(id, true);
            true
        })
    }

    /// Returns the first limit that forbids expanding a world.
    fn limit_before_expanding(&self, progress: &mut SearchProgress, id: WorldId) -> Option<Stop> {
        let SearchProgress { graph, memory, .. } = progress;
        let is_violated = self.limits.fail_fast && self.rules.violations(graph).next().is_some();
        let limit = self.limits.over(self.started, &self.watch);
        let limit = limit.or_else(|| self.limits.reached(graph.depth_of(id), graph.worlds() as u64));
        if limit.is_some() {
            return limit;
        }
        if memory.exceeds(self.limits.max_bytes()) {
            return Some(Stop::Memory);
        }
        if is_violated { Some(Stop::Violation) } else { None }
    }

    /// Returns the entity and the key of the row that a command addresses.
    pub(super) fn addressed_row(&self, command: usize) -> (EntityId, Option<&Value>) {
        let (id, input) = &self.commands[command];
        let command = self.system.command(*id);
        (command.entity, input.0[command.key_input].as_ref())
    }

    fn address_same_row(&self, left: Action, right: Action) -> bool {
        self.addressed_row(left.command as usize) == self.addressed_row(right.command as usize)
    }

    /// Executes and evaluates a step. Returns `None` if there is no world after it: the code failed, the world before
    /// it is unknown, or the search was interrupted.
    pub fn step(&self, world: &SystemState, action: Action) -> Option<SystemState> {
        let from = self.with_progress(|progress| progress.graph.find(world))?;
        self.step_from(from, world, action).map(|successor| Arc::unwrap_or_clone(successor.world))
    }

    /// Does the same as [`Lockstep::step`] for a world whose index is known.
    pub fn step_from(&self, from: WorldId, world: &SystemState, action: Action) -> Option<Successor> {
        if self.watch.is_interrupted() {
            self.interrupt_expansion(from);
            return None;
        }
        match action.way {
            Delivery::AtOnce | Delivery::Late(_) | Delivery::Skewed(_) => self.execute(from, world, action),
            Delivery::Wait(time) => Some(self.wait(from, world, action, time)),
            Delivery::Issued => self.issue(from, world, action),
            Delivery::Projected => self.update_view(from, world, action),
            // This is the choice of a first world in an interactive session, and no step from a world.
            Delivery::Start => None,
        }
    }

    /// Executes a command, at once or after it was in flight.
    fn execute(&self, from: WorldId, world: &SystemState, action: Action) -> Option<Successor> {
        let result = self.subject.step_at(&world.store, action.command as usize, action.reading(world.now()));
        self.with_progress(|progress| {
            let graph = &mut progress.graph;
            graph.steps += 1;
            let witness = Witness { world: from, action: Some(action) };
            let (store, reply) = result.map_err(|fault| record_fault(graph, witness, fault)).ok()?;

            let rows = graph.rows(from);
            let InFlightAfter { waiting, executed } = self.in_flight_after(rows.as_deref(), world, action, &reply);
            let clock = self.clock_after(world, rows.as_deref(), action, &store, &reply);
            let after = Arc::new(SystemState { store, in_flight: waiting, clock });

            // Most commands change nothing, and comparing two worlds is cheaper than hashing one.
            let mut successor = if *after == *world {
                Successor { number: from, is_new: false, world: after, answer: None }
            } else {
                self.reach(graph, from, action, after)
            };
            successor.answer = Some((reply.command, reply.outcome));
            let to = successor.number;
            if self.rules.needs_edges && to != from {
                self.add_command_edge(graph, from, action, &successor);
            }

            self.evaluator(graph, world.now()).step(witness, &reply, to, &successor.world.store, executed.as_ref());
            self.check_timer(graph, witness, &reply, to);
            Some(successor)
        })
    }

    /// Finds the world after a step in the graph, or inserts and evaluates it. The result has no `answer`.
    #[inline]
    pub(super) fn reach(
        &self,
        graph: &mut StateGraph,
        from: WorldId,
        action: Action,
        world: Arc<SystemState>,
    ) -> Successor {
        let known = graph.find(&world);
        let number = known.unwrap_or_else(|| self.insert(graph, Arc::clone(&world), Some((from, action))));
        Successor { number, is_new: known.is_none(), world, answer: None }
    }

    /// Adds the edge of an executed command that leads to another world.
    fn add_command_edge(&self, graph: &mut StateGraph, from: WorldId, action: Action, successor: &Successor) {
        let to = successor.number;
        // Fairness counts only steps that change a row, not those that only change the commands in flight.
        let answer = if graph.rows(from) == graph.rows(to) { None } else { successor.answer };
        // Fairness applies to each row, so steps that address different rows are different edges.
        let is_same_edge = |known: Action| answer.is_none() || self.address_same_row(known, action);
        graph.add_distinct_edge(from, Edge { to, action, answer }, is_same_edge);
    }

    /// Records that an interruption left some steps from this world unexecuted.
    fn interrupt_expansion(&self, from: WorldId) {
        self.with_progress(|progress| {
            progress.stop = progress.stop.or(Some(Stop::Interrupted));
            progress.graph.set_expanded(from, false);
        });
    }

    fn evaluator<'a>(&'a self, graph: &'a mut StateGraph, now: i64) -> Evaluator<'a> {
        let Self { system, commands, subject, rules, .. } = self;
        Evaluator { system, commands, subject, rules, graph, now }
    }

    /// Inserts a new world into the graph and evaluates it.
    fn insert(&self, graph: &mut StateGraph, world: Arc<SystemState>, parent: Option<(WorldId, Action)>) -> WorldId {
        let now = world.now();
        let observed = self.subject.observe_settled(&self.system, &world.store, now);
        let id = graph.insert(world, parent);
        self.watch.found(1, graph.depth_of(id));
        // Reading the rows has put this rule to the test, so the world counts among those that exercise it.
        graph.exercise(Builtin::WireAsDeclared, id);
        match observed {
            Ok((rows, views)) => self.evaluator(graph, now).world(id, rows, &views),
            Err(fault) => record_fault(graph, Witness { world: id, action: None }, fault),
        }
        id
    }

    /// Ends the search. Returns the state graph, and the reason if the search is incomplete.
    pub fn finish(&self) -> (StateGraph, Option<Stop>) {
        self.with_progress(|progress| {
            let empty = StateGraph::new(self.rules.count);
            (std::mem::replace(&mut progress.graph, empty), progress.stop)
        })
    }

    /// Returns the findings about each rule since the last call.
    #[cfg(feature = "stateright")]
    pub(crate) fn take_records(&self) -> Vec<crate::state_graph::RuleRecord> {
        self.with_progress(|progress| progress.graph.records.iter_mut().map(std::mem::take).collect())
    }

    /// Locks the mutable part. A panic during an evaluation leaves the graph usable, so a poisoned lock is accepted.
    pub(super) fn with_progress<T>(&self, work: impl FnOnce(&mut SearchProgress) -> T) -> T {
        work(&mut self.progress.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Records a defect of the system under check as a violation of the rule that covers it.
pub(super) fn record_fault(graph: &mut StateGraph, witness: Witness, fault: Fault) {
    let (rule, detail) = match fault {
        Fault::NoAnswer(detail) => (Builtin::OneOutcome, detail),
        Fault::Wire(detail) => (Builtin::WireAsDeclared, detail),
        Fault::Pages(freshness, detail) => (rule_of_views(freshness), detail),
    };
    graph.exercise(rule, witness.world);
    graph.decide(rule, witness, || detail);
}
