//! Test vectors with several rows, found by exploring the bounds, or else by random runs.
//!
//! A *vector* is one step with its expected result. Steps count as alike if their guards are evaluated alike: for
//! `count < limit`, the cases less, equal and greater each get vectors. The limits here can only cost vectors, and the
//! caller reports each outcome that has none in some state.
//!
//! `whole` is the declaration with its outside systems, and `service` the part under test. The items of the service
//! come first, so an index beyond them belongs to an outside system.

use super::instants::{TimedStep, shape, steps};
use super::vectors::VectorSet;
use selvedge_core::internal::deliveries;
use selvedge_engine::unbounded::internal::example_steps;
use selvedge_spec::interpret::{self, EvalError, Input, RowChange, Scope, World};
use selvedge_spec::ir::{Bound, Command, CommandId, Comparison, Expr, Literal, Outcome, System, Target, Type};
use std::cmp::Ordering;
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
    for (world, command, input) in example_steps(service) {
        if command.0 >= service.commands.len() {
            continue;
        }

        let service_rows = rows_of(service, &world);
        for timed in steps(service, kept.has_time, &service_rows, command, &input) {
            let evaluation = evaluation(service, &service_rows, (command, &input), &timed);
            kept.keep((command, &input), &service_rows, timed, evaluation);
        }
    }
}

/// Explores the worlds of a bound, alternating between breadth-first and depth-first. So it covers the near worlds, and
/// reaches some distant ones even if there are too many.
///
/// Outside commands take part only for their events. An event that was emitted anywhere is delivered in all later
/// worlds: a vector is a single step, and needs no run that leads to it.
fn explore_bound(service: &System, bound: &Bound, max_steps: usize, kept: &mut VectorSet) {
    let whole = service.as_declared();
    let has_time = whole.reads_clock();
    let needs_no_event = |(id, _): &(CommandId, Input)| whole.command(*id).from.is_none();
    let mut commands: Vec<_> = interpret::commands(whole, bound).filter(needs_no_event).take(max_steps).collect();
    let mut delivered = BTreeSet::new();
    let mut open = VecDeque::from(interpret::first_worlds(whole, bound));
    // Each step can store a new instant. So `shape` replaces instants by their ranks, and equal shapes count as one
    // world.
    let mut visited: BTreeSet<World> = open.iter().map(|world| shape(whole, world)).collect();

    let mut steps_left = max_steps;
    for turn in 0_usize.. {
        let next = if turn.is_multiple_of(2) { open.pop_front() } else { open.pop_back() };
        // The search ends when no world is open, or too few steps are left to try all commands in one.
        let (Some(world), Some(rest)) = (next, steps_left.checked_sub(commands.len())) else { break };
        steps_left = rest;
        let service_rows = rows_of(service, &world);

        // The list grows by the deliveries that these steps cause.
        let mut index = 0;
        while let Some((command, input)) = commands.get(index).cloned() {
            index += 1;
            for timed in steps(whole, has_time, &world, command, &input) {
                let step = &timed.step;
                if step.change != RowChange::Unchanged || !step.others.is_empty() {
                    let mut after = world.clone();
                    interpret::apply(&mut after, step);
                    if visited.insert(shape(whole, &after)) {
                        open.push_back(after);
                    }
                }

                for (event, values) in step.event.iter().chain(step.more_events.iter().map(|more| &more.event)) {
                    for delivery in deliveries(whole, *event, values) {
                        if delivered.len() < MAX_DELIVERIES && delivered.insert(delivery.clone()) {
                            commands.push(delivery);
                        }
                    }
                }

                if !whole.is_outside(step.entity) {
                    let evaluation = evaluation(whole, &world, (command, &input), &timed);
                    kept.keep((command, &input), &service_rows, timed, evaluation);
                }
            }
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
    let all_inputs =
        || system.commands.iter().zip(&bound.inputs).flat_map(|(command, values)| command.inputs.iter().zip(values));
    for (command, inputs) in system.commands.iter().zip(&mut wide.inputs) {
        for (index, (field, values)) in command.inputs.iter().zip(inputs).enumerate() {
            let more: Vec<Option<Literal>> = match &field.ty {
                _ if index == command.key_input => bound.keys[command.entity.0].iter().cloned().map(Some).collect(),
                Type::Ref(entity) => bound.keys[entity.0].iter().cloned().map(Some).collect(),
                ty => {
                    all_inputs().filter(|(other, _)| other.ty == *ty).flat_map(|(_, values)| values.clone()).collect()
                }
            };
            // The absent value is left out, because this input may be required.
            for value in more.into_iter().flatten().map(Some) {
                if !values.contains(&value) {
                    values.push(value);
                }
            }
        }
    }
    wide
}

/// The evaluation of a step: the result of each guard condition that was read, and the number of rows that each change
/// affected.
fn evaluation(system: &System, world: &World, (id, input): (CommandId, &Input), timed: &TimedStep) -> Vec<i64> {
    let step = &timed.step;
    let command = system.command(id);
    let scope = Scope::guard(system, world, command, input, world.row(step.entity, &step.key)).at(timed.now);
    let mut trace = GuardTrace { scope, world, recorded: Vec::new() };
    // The interpreter has already executed the step, so an evaluation error only ends the trace.
    let _ = trace.step(command, command.outcome(step.outcome));
    trace.recorded
}

/// Records the evaluation of guards.
struct GuardTrace<'a> {
    scope: Scope<'a>,
    world: &'a World,
    recorded: Vec<i64>,
}

impl GuardTrace<'_> {
    /// Records the guards down to that of the answering outcome, and how many rows each of its `also each` changes.
    fn step(&mut self, command: &Command, answering: &Outcome) -> Result<(), EvalError> {
        for outcome in &command.outcomes {
            if let Some(guard) = &outcome.guard {
                self.holds(guard)?;
            }
            if std::ptr::eq(outcome, answering) {
                break;
            }
        }
        for also in &answering.also {
            if let Target::Each { entity, condition } = &also.target {
                let mut matching_rows = 0;
                for row in self.world.rows(*entity) {
                    matching_rows += i64::from(self.scope.clone().with_bound_row(*entity, row).holds(condition)?);
                }
                // The cases are no row, one row, and several.
                self.recorded.push(matching_rows.min(2));
            }
        }
        Ok(())
    }

    /// Evaluates a condition, and records its atoms. Operands that cannot change the result are not read.
    fn holds(&mut self, condition: &Expr) -> Result<bool, EvalError> {
        match condition {
            Expr::All(parts) => self.chain_holds(parts, true),
            Expr::Any(parts) => self.chain_holds(parts, false),
            Expr::Not(inner) => Ok(!self.holds(inner)?),
            Expr::Implies(premise, conclusion) => Ok(!self.holds(premise)? || self.holds(conclusion)?),
            Expr::Quantified { all, entity, body } => {
                let mut some_fails = false;
                let mut some_holds = false;
                for row in self.world.rows(*entity) {
                    let holds = self.scope.clone().with_bound_row(*entity, row).holds(body)?;
                    some_fails |= !holds;
                    some_holds |= holds;
                }
                self.recorded.extend([some_fails, some_holds].map(i64::from));
                Ok(if *all { !some_fails } else { some_holds })
            }
            Expr::Compare(comparison, left, right) => self.comparison_holds(*comparison, left, right, condition),
            _ => {
                let holds = self.scope.holds(condition)?;
                self.recorded.push(i64::from(holds));
                Ok(holds)
            }
        }
    }

    /// Evaluates `condition`, which compares `left` with `right`. It records the order of two numbers, and for other
    /// values the result.
    fn comparison_holds(
        &mut self,
        comparison: Comparison,
        left: &Expr,
        right: &Expr,
        condition: &Expr,
    ) -> Result<bool, EvalError> {
        if let (Ok(left), Ok(right)) = (self.scope.number(left), self.scope.number(right)) {
            let order = left.cmp(&right);
            self.recorded.push(match order {
                Ordering::Less => -1,
                Ordering::Equal => 0,
                Ordering::Greater => 1,
            });
            return Ok(comparison.holds(order));
        }
        let holds = self.scope.holds(condition)?;
        self.recorded.push(i64::from(holds));
        Ok(holds)
    }

    /// Evaluates the parts of a chain as long as they have the wanted value: true for `&&`, and false for `||`.
    fn chain_holds(&mut self, parts: &[Expr], wanted: bool) -> Result<bool, EvalError> {
        for part in parts {
            if self.holds(part)? != wanted {
                return Ok(!wanted);
            }
        }
        Ok(wanted)
    }
}
