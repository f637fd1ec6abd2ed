//! Fairness constraints, and the sets of worlds in which a fair run can stay forever.
//!
//! `under fair C` assumes weak fairness: if C is enabled forever without interruption, it is executed infinitely often.
//! `strongly fair C` assumes strong fairness: it is enough that C is enabled infinitely often. Each constraint applies
//! to each row that C can address, or to all together. A command counts as enabled or executed only if it changes a
//! row.
//!
//! For example, a cycle between the worlds A and B never executes C, which only B enables. It is weakly fair to C, but
//! not strongly. For strong fairness, [`fair_components`] therefore removes B, and looks for a fair run in the rest.

use crate::liveness::components::Components;
use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::liveness::obligations::Recurrence;
use crate::rules::row_liveness::covers;
use selvedge_spec::interpret::internal::{has_transactions, is_in_transaction};
use selvedge_spec::interpret::{Input, Value, is_repeat};
use selvedge_spec::ir::{Command, CommandId, EntityId, Fairness, System};
use std::collections::BTreeMap;

/// The fairness constraints of one rule: one for each declared assumption and each row.
///
/// A constraint about a command has the number `assumption * row_count + row`. An assumption about all rows together
/// uses only the row 0. Each of the `recurrences` is a further constraint, and they are numbered last.
pub(super) struct FairnessConstraints<'a> {
    assumptions: &'a [Fairness],
    /// For each command of the bound, the number of the row that it addresses.
    addressed_rows: &'a [usize],
    row_count: usize,
    /// Streett pairs, each with an entry for every world. A pair acts as a further strong constraint, which a *request*
    /// world enables and a *response* world executes.
    recurrences: &'a [Vec<Recurrence>],
    /// The system, if it has worlds within a transaction.
    with_transactions: Option<&'a System>,
}

/// Numbers the rows that the commands of the bound address. Returns the row of each command.
pub(super) fn number_addressed_rows(system: &System, commands: &[(CommandId, Input)]) -> Vec<usize> {
    let mut numbers: BTreeMap<(EntityId, Option<&Value>), usize> = BTreeMap::new();
    let addressed = commands.iter().map(|(id, input)| {
        let next = numbers.len();
        fair_row(system.command(*id), input).map_or(NO_ROW, |row| *numbers.entry(row).or_insert(next))
    });
    addressed.collect()
}

/// The number of the row of a command to which no fairness applies.
const NO_ROW: usize = usize::MAX;

/// Returns the row for which a command counts. For a delivery that is the row of its message. A repeated
/// delivery has none, because no fair run has to take it.
pub(crate) fn fair_row<'a>(command: &Command, input: &'a Input) -> Option<(EntityId, Option<&'a Value>)> {
    if is_repeat(command, input) {
        return None;
    }

    match &command.inbox {
        // The input after the declared ones chooses the hidden row that holds the message.
        Some(inbox) => Some((inbox.slots, input.0[inbox.inputs].as_ref())),
        None => Some((command.entity, input.0[command.key_input].as_ref())),
    }
}

impl<'a> FairnessConstraints<'a> {
    pub(super) fn new(assumptions: &'a [Fairness], addressed_rows: &'a [usize]) -> Self {
        Self {
            assumptions,
            addressed_rows,
            row_count: addressed_rows.iter().filter(|row| **row != NO_ROW).max().map_or(0, |last| last + 1),
            recurrences: &[],
            with_transactions: None,
        }
    }

    /// Notes that an open transaction of this system only lets other commands wait: it does not disable them.
    pub(super) fn across_transactions(self, system: &'a System) -> Self {
        Self { with_transactions: has_transactions(system).then_some(system), ..self }
    }

    /// Returns the same constraints about commands, with these recurrences.
    pub(super) fn with_recurrences(&self, recurrences: &'a [Vec<Recurrence>]) -> Self {
        Self { recurrences, ..*self }
    }

    /// Returns the number of constraints about commands. They come first.
    pub(super) fn command_constraint_count(&self) -> usize {
        self.assumptions.len() * self.row_count
    }

    /// Returns the number of constraints.
    fn len(&self) -> usize {
        self.command_constraint_count() + self.recurrences.len()
    }

    fn is_strong(&self, constraint: usize) -> bool {
        constraint >= self.command_constraint_count() || self.assumptions[constraint / self.row_count].strong
    }

    /// Iterates over the constraints whose command a step executes, if it changes a row.
    fn executed_by(&self, step: GraphStep) -> impl Iterator<Item = usize> {
        // Only a step that changes a row has an answer. Any other step, like one without a row, executes no constraint.
        let answer = step.edge.answer;
        let addressed = if answer.is_some() { self.addressed_rows[step.edge.act.command as usize] } else { NO_ROW };
        let assumptions = if addressed == NO_ROW { &[] } else { self.assumptions };

        assumptions.iter().enumerate().filter_map(move |(index, assumption)| {
            let (command, outcome) = answer?;
            let row = if assumption.any_row { 0 } else { addressed };
            covers(assumption, command, outcome).then_some(index * self.row_count + row)
        })
    }

    /// Returns, for each constraint, whether its command is enabled in a world.
    fn enabled(&self, graph: &ProductGraph<'_>, world: u32) -> Vec<bool> {
        let mut enabled = vec![false; self.command_constraint_count()];
        if !enabled.is_empty() {
            let executed = graph.steps(world).flat_map(|step| self.executed_by(step));
            executed.for_each(|constraint| enabled[constraint] = true);
        }
        enabled.extend(self.recurrences.iter().map(|pair| pair[world as usize].is_request));
        enabled
    }

    /// Returns true if a world enables one of the constraints with these numbers.
    fn enables_any(&self, graph: &ProductGraph<'_>, world: u32, constraints: &[usize]) -> bool {
        let enabled = self.enabled(graph, world);
        constraints.iter().any(|constraint| enabled[*constraint])
    }

    fn has_open_transaction(&self, graph: &ProductGraph<'_>, world: u32) -> bool {
        let Some(system) = self.with_transactions else { return false };
        graph.rows(system, world).is_some_and(|rows| is_in_transaction(system, &rows))
    }
}

/// The status of one constraint on a cycle. More worlds and steps can only raise it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Status {
    /// No world so far enables the command.
    NeverEnabled,
    /// Some world enables the command, and nothing so far satisfies the constraint.
    Violated,
    /// A step executes the command; or the constraint is weak, and some world does not enable its command.
    Satisfied,
}

/// The status of each fairness constraint on a cycle, or on a part of one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct FairnessStatus(Vec<Status>);

impl FairnessStatus {
    /// Creates the status of a cycle without worlds.
    pub(super) fn new(constraints: &FairnessConstraints<'_>) -> Self {
        Self(vec![Status::NeverEnabled; constraints.len()])
    }

    /// Adds a world to the cycle.
    pub(super) fn visit(&mut self, constraints: &FairnessConstraints<'_>, graph: &ProductGraph<'_>, world: u32) {
        let is_in_transaction = constraints.has_open_transaction(graph, world);

        for (index, is_enabled) in constraints.enabled(graph, world).into_iter().enumerate() {
            if is_enabled {
                self.0[index] = self.0[index].max(Status::Violated);
            } else if !constraints.is_strong(index) && !is_in_transaction {
                self.0[index] = Status::Satisfied;
            }
        }
        for (status, pair) in self.0[constraints.command_constraint_count()..].iter_mut().zip(constraints.recurrences) {
            if pair[world as usize].is_response {
                *status = Status::Satisfied;
            }
        }
    }

    /// Adds a step to the cycle.
    pub(super) fn execute(&mut self, constraints: &FairnessConstraints<'_>, step: GraphStep) {
        constraints.executed_by(step).for_each(|constraint| self.0[constraint] = Status::Satisfied);
    }

    /// Iterates over the constraints that repeating the cycle forever violates.
    fn violated(&self) -> impl Iterator<Item = usize> {
        (0..self.0.len()).filter(|index| self.0[*index] == Status::Violated)
    }

    /// Returns true if adding a step, and the world after it, satisfies a constraint that the cycle violates now.
    pub(super) fn is_improved_by(
        &self,
        constraints: &FairnessConstraints<'_>,
        graph: &ProductGraph<'_>,
        step: GraphStep,
    ) -> bool {
        let mut after = self.clone();
        after.execute(constraints, step);
        after.visit(constraints, graph, step.to);
        self.violated().any(|index| after.0[index] == Status::Satisfied)
    }

    /// Returns true if repeating the cycle forever satisfies all constraints.
    pub(super) fn is_fair(&self) -> bool {
        self.violated().next().is_none()
    }
}

/// Returns the maximal strongly connected sets of the allowed worlds in which a fair run can visit every world
/// infinitely often. A set of one world is one in which a fair run can stutter.
///
/// A strongly connected component that violates a weak constraint contains no fair cycle, because each part of it
/// violates the constraint too. If it violates only strong constraints, a part without the worlds that enable their
/// commands may be fair, so the search continues there. This is the usual emptiness check for Streett automata.
pub(super) fn fair_components(
    graph: &ProductGraph<'_>,
    is_allowed: &[bool],
    constraints: &FairnessConstraints<'_>,
) -> Vec<Vec<u32>> {
    let mut fair = Vec::new();
    let mut components = Components::new(graph);
    let mut open: Vec<Vec<u32>> = vec![graph.worlds().filter(|world| is_allowed[*world as usize]).collect()];
    while let Some(worlds) = open.pop() {
        components.for_each(&worlds, |component| {
            if is_unfair_stuttering(graph, component, constraints) {
                return;
            }
            let violated: Vec<usize> = status_of(graph, component, constraints).violated().collect();
            if violated.is_empty() {
                fair.push(component.to_vec());
            } else if violated.iter().all(|index| constraints.is_strong(*index)) {
                let rest = component.iter().filter(|world| !constraints.enables_any(graph, **world, &violated));
                open.push(rest.copied().collect());
            }
        });
    }
    fair
}

/// A shortcut for the most common component, a single world. A run that stays there takes no step, so it is unfair if
/// the world enables the command of any constraint.
fn is_unfair_stuttering(graph: &ProductGraph<'_>, component: &[u32], constraints: &FairnessConstraints<'_>) -> bool {
    let [world] = *component else { return false };
    graph.steps(world).any(|step| constraints.executed_by(step).next().is_some())
}

/// Returns the status of a cycle through all worlds and all inner steps of a component.
fn status_of(graph: &ProductGraph<'_>, component: &[u32], constraints: &FairnessConstraints<'_>) -> FairnessStatus {
    let mut status = FairnessStatus::new(constraints);
    if constraints.len() == 0 {
        return status;
    }
    for world in component {
        status.visit(constraints, graph, *world);
        let inner = graph.steps(*world).filter(|step| component.binary_search(&step.to).is_ok());
        inner.for_each(|step| status.execute(constraints, step));
    }
    status
}
