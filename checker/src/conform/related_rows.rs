//! Test vectors with several rows, found by exploring the bounds, or else by random runs.
//!
//! A *vector* is one step with its expected result. Steps count as alike if their guards are evaluated alike: for
//! `count < limit`, the cases less, equal and greater each get vectors. The limits here can only cost vectors, and the
//! caller reports each outcome that has none in some state.
//!
//! `whole` is the declaration with its outside systems, and `service` the part under test. The items of the service
//! come first, so an index beyond them belongs to an outside system.

use super::guard_trace::evaluation;
use super::instants::{shape, steps};
use super::vectors::VectorSet;
use selvedge_engine::__private::unbounded::example_steps;
use selvedge_spec::interpret::deliveries;
use selvedge_spec::interpret::{self, Input, RowChange, StepResult, World};
use selvedge_spec::ir::{Bound, CommandId, Literal, System, Type};
use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

/// The greatest number of steps within the first bound; each other search executes at most a quarter of them.
const MAX_STEPS: usize = 2_000_000;

/// The greatest number of different deliveries in one search.
const MAX_DELIVERIES: usize = 200;

/// Adds a vector for every way in which the guards and changes of a command can be evaluated: within the first bound,
/// within the other bounds, and within the first bound with more values for each input.
pub(super) fn find_vectors(service: &System, kept: &mut VectorSet) {
    let whole = service.as_declared();
    let Some(first) = whole.bounds.first() else { return from_runs(service, kept) };
    // Instants multiply the worlds, but hardly the ways in which a guard is evaluated.
    let max_steps = if kept.has_time { MAX_STEPS / 20 } else { MAX_STEPS };

    explore_bound(service, first, max_steps, kept);
    whole.bounds[1..].iter().for_each(|bound| explore_bound(service, bound, max_steps / 4, kept));
    explore_bound(service, &widened(whole, first), max_steps / 4, kept);
}

/// Takes the steps of the runs with which a check without a bound reaches the outcomes.
fn from_runs(service: &System, kept: &mut VectorSet) {
    for (world, commands) in example_steps(service) {
        let service_rows = rows_of(service, &world);
        for (command, input) in commands.iter().filter(|(command, _)| command.0 < service.commands.len()) {
            for timed in steps(service, kept.has_time, &service_rows, *command, input) {
                let evaluation = evaluation(service, &service_rows, (*command, input), &timed);
                kept.keep((*command, input), &service_rows, timed, evaluation);
            }
        }
    }
}

/// Explores the worlds of a bound, until none is left, or too few steps remain to try all commands in one.
fn explore_bound(service: &System, bound: &Bound, max_steps: usize, kept: &mut VectorSet) {
    let whole = service.as_declared();
    let has_time = whole.reads_clock();
    // Each command takes a step in each world, so no more than `max_steps` of them can be tried.
    let mut commands = CommandPool::new(whole, bound, max_steps);
    let mut frontier = WorldFrontier::new(whole, bound);

    let mut steps_left = max_steps;
    while let Some(world) = frontier.pop()
        && commands.all.len() <= steps_left
    {
        steps_left -= commands.all.len();
        let service_rows = rows_of(service, &world);

        // The list grows by the deliveries that these steps cause.
        let mut index = 0;
        while let Some((command, input)) = commands.all.get(index).cloned() {
            index += 1;
            for timed in steps(whole, has_time, &world, command, &input) {
                frontier.push_successor(whole, &world, &timed.step);
                commands.add_deliveries(whole, &timed.step);
                if !whole.is_outside(timed.step.entity) {
                    let evaluation = evaluation(whole, &world, (command, &input), &timed);
                    kept.keep((command, &input), &service_rows, timed, evaluation);
                }
            }
        }
    }
}

/// The commands to try in each world.
///
/// Outside commands take part only for their events. An event that was emitted anywhere is delivered in all later
/// worlds: a vector is a single step, and needs no run that leads to it.
struct CommandPool {
    all: Vec<(CommandId, Input)>,
    /// Those of `all` that deliver an event.
    deliveries: BTreeSet<(CommandId, Input)>,
}

impl CommandPool {
    /// The first commands of a bound that need no event.
    fn new(whole: &System, bound: &Bound, max_commands: usize) -> Self {
        let needs_no_event = |(id, _): &(CommandId, Input)| whole.command(*id).from.is_none();
        let all = interpret::commands(whole, bound).filter(needs_no_event).take(max_commands).collect();
        Self { all, deliveries: BTreeSet::new() }
    }

    fn add_deliveries(&mut self, whole: &System, step: &StepResult) {
        for (event, values) in step.event.iter().chain(step.more_events.iter().map(|more| &more.event)) {
            for delivery in deliveries(whole, *event, values) {
                if self.deliveries.len() < MAX_DELIVERIES && self.deliveries.insert(delivery.clone()) {
                    self.all.push(delivery);
                }
            }
        }
    }
}

/// The worlds that are still to be explored.
struct WorldFrontier {
    open: VecDeque<World>,
    /// The [`shape`] of each world that was ever open. Each step can store a new instant, so worlds count as one if
    /// their instants have the same order.
    shapes: BTreeSet<World>,
    /// The number of calls of `pop`.
    turns: usize,
}

impl WorldFrontier {
    fn new(whole: &System, bound: &Bound) -> Self {
        let open = VecDeque::from(interpret::first_worlds(whole, bound));
        let shapes = open.iter().map(|world| shape(whole, world)).collect();
        Self { open, shapes, turns: 0 }
    }

    /// Alternates between breadth-first and depth-first. So the search covers the near worlds, and reaches some distant
    /// ones even if there are too many.
    fn pop(&mut self) -> Option<World> {
        let next = if self.turns.is_multiple_of(2) { self.open.pop_front() } else { self.open.pop_back() };
        self.turns += 1;
        next
    }

    fn push_successor(&mut self, whole: &System, world: &World, step: &StepResult) {
        if step.change == RowChange::Unchanged && step.others.is_empty() {
            return;
        }

        let mut after = world.clone();
        interpret::apply(&mut after, step);
        if self.shapes.insert(shape(whole, &after)) {
            self.open.push_back(after);
        }
    }
}

/// The rows of the service alone.
fn rows_of(service: &System, world: &World) -> World {
    let mut rows = World::empty(service);
    for (entity, row) in world.shared_rows().filter(|(entity, _)| entity.0 < service.entities.len()) {
        rows.put_shared(entity, Arc::clone(row));
    }
    rows
}

/// The bound in which every input takes the values of all inputs of its type. Its state space is too large to explore
/// completely, which this search does not need.
fn widened(system: &System, bound: &Bound) -> Bound {
    let mut wide = bound.clone();
    for (command, inputs) in system.commands.iter().zip(&mut wide.inputs) {
        for (index, (field, values)) in command.inputs.iter().zip(inputs).enumerate() {
            let more = match &field.ty {
                _ if index == command.key_input => bound.keys[command.entity.0].clone(),
                Type::Ref(entity) => bound.keys[entity.0].clone(),
                ty => input_values_of_type(system, bound, ty),
            };
            for value in more.into_iter().map(Some) {
                if !values.contains(&value) {
                    values.push(value);
                }
            }
        }
    }
    wide
}

/// The values that a bound gives to any input of a type. The absent value is left out, as an input may be required.
fn input_values_of_type(system: &System, bound: &Bound, ty: &Type) -> Vec<Literal> {
    let mut found = Vec::new();
    for (command, inputs) in system.commands.iter().zip(&bound.inputs) {
        for (field, values) in command.inputs.iter().zip(inputs) {
            if field.ty == *ty {
                found.extend(values.iter().flatten().cloned());
            }
        }
    }
    found
}
