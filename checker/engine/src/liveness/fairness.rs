//! Fairness constraints, and whether repeating a cycle forever satisfies them.
//!
//! `under fair C` assumes weak fairness: if C is enabled forever without interruption, it is executed infinitely often.
//! `strongly fair C` assumes strong fairness: it is enough that C is enabled infinitely often. Each constraint applies
//! to each row that C can address, or to all together. A command counts as enabled or executed only if it changes a
//! row.
//!
//! For example, a cycle between the worlds A and B never executes C, which only B enables. It is weakly fair to C, but
//! not strongly.

use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::liveness::obligations::Recurrence;
use crate::rules::row_liveness::covers;
use selvedge_spec::interpret::{Input, Value, has_transactions, is_in_transaction, is_repeat};
use selvedge_spec::ir::{Command, CommandId, EntityId, Fairness, System};
use std::collections::BTreeMap;

/// The meaning of the number of a constraint.
#[derive(Clone, Copy)]
enum FairnessConstraint {
    /// The declared assumption with an index, for the row with a number. One about all rows together uses only the row
    /// 0.
    Command { assumption: usize, row: usize },
    /// The Streett pair with this index.
    Recurrence(usize),
}

/// The fairness constraints of one rule, which are numbered from 0.
pub(super) struct FairnessConstraints<'a> {
    assumptions: &'a [Fairness],
    /// For each command of the bound, the number of the row that it addresses; `None` if no fairness applies.
    addressed_rows: &'a [Option<usize>],
    row_count: usize,
    /// Streett pairs, each with an entry for every world. A pair demands that a cycle with a *request* world also has a
    /// *response* world. So it acts as a further strong constraint, which a request enables and a response executes.
    recurrences: &'a [Vec<Recurrence>],
    /// The system, if it has worlds within a transaction.
    with_transactions: Option<&'a System>,
}

/// Numbers the rows that the commands of the bound address. Returns the row of each command.
pub(super) fn number_addressed_rows(system: &System, commands: &[(CommandId, Input)]) -> Vec<Option<usize>> {
    let mut numbers: BTreeMap<(EntityId, Option<&Value>), usize> = BTreeMap::new();
    let addressed = commands.iter().map(|(id, input)| {
        let next = numbers.len();
        fair_row(system.command(*id), input).map(|row| *numbers.entry(row).or_insert(next))
    });
    addressed.collect()
}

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
    pub(super) fn new(assumptions: &'a [Fairness], addressed_rows: &'a [Option<usize>]) -> Self {
        Self {
            assumptions,
            addressed_rows,
            row_count: addressed_rows.iter().flatten().max().map_or(0, |last| last + 1),
            recurrences: &[],
            with_transactions: None,
        }
    }

    /// Notes that an open transaction of this system only lets other commands wait: it does not disable them.
    pub(super) fn across_transactions(self, system: &'a System) -> Self {
        Self { with_transactions: if has_transactions(system) { Some(system) } else { None }, ..self }
    }

    /// Returns the same constraints about commands, with these recurrences.
    pub(super) fn with_recurrences(&self, recurrences: &'a [Vec<Recurrence>]) -> Self {
        Self { recurrences, ..*self }
    }

    /// Returns true if some constraint is about a command.
    pub(super) fn concern_commands(&self) -> bool {
        self.command_constraint_count() > 0
    }

    pub(super) fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn command_constraint_count(&self) -> usize {
        self.assumptions.len() * self.row_count
    }

    fn len(&self) -> usize {
        self.command_constraint_count() + self.recurrences.len()
    }

    /// Numbers a constraint. Those about commands come first.
    fn number_of(&self, constraint: FairnessConstraint) -> usize {
        match constraint {
            FairnessConstraint::Command { assumption, row } => assumption * self.row_count + row,
            FairnessConstraint::Recurrence(pair) => self.command_constraint_count() + pair,
        }
    }

    /// Inverts [`Self::number_of`].
    fn with_number(&self, number: usize) -> FairnessConstraint {
        match number.checked_sub(self.command_constraint_count()) {
            None => FairnessConstraint::Command { assumption: number / self.row_count, row: number % self.row_count },
            Some(pair) => FairnessConstraint::Recurrence(pair),
        }
    }

    pub(super) fn is_strong(&self, number: usize) -> bool {
        match self.with_number(number) {
            FairnessConstraint::Command { assumption, .. } => self.assumptions[assumption].strong,
            FairnessConstraint::Recurrence(_) => true,
        }
    }

    /// Iterates over the numbers of the constraints whose command a step executes.
    pub(super) fn executed_by(&self, step: GraphStep) -> impl Iterator<Item = usize> {
        // Only a step that changes a row has an answer. Any other step, like one without a row, executes no constraint.
        let execution =
            step.edge.answer.and_then(|answer| Some((answer, self.addressed_rows[step.edge.action.command as usize]?)));

        execution.into_iter().flat_map(move |((command, outcome), addressed_row)| {
            let covering = self.assumptions.iter().enumerate().filter(move |(_, fair)| covers(fair, command, outcome));
            covering.map(move |(assumption, fair)| {
                let row = if fair.any_row { 0 } else { addressed_row };
                self.number_of(FairnessConstraint::Command { assumption, row })
            })
        })
    }

    /// Returns, by the number of each constraint, whether a world enables it.
    fn enabled(&self, graph: &ProductGraph<'_>, world: u32) -> Vec<bool> {
        let mut enabled = vec![false; self.len()];
        if self.concern_commands() {
            let executed = graph.steps(world).flat_map(|step| self.executed_by(step));
            executed.for_each(|number| enabled[number] = true);
        }
        for (pair, roles) in self.recurrences.iter().enumerate() {
            enabled[self.number_of(FairnessConstraint::Recurrence(pair))] = roles[world as usize].is_request;
        }
        enabled
    }

    /// Returns true if a world enables one of the constraints with these numbers.
    pub(super) fn enables_any(&self, graph: &ProductGraph<'_>, world: u32, numbers: &[usize]) -> bool {
        let enabled = self.enabled(graph, world);
        numbers.iter().any(|number| enabled[*number])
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

/// The status of each fairness constraint on a cycle, or on a part of one, by its number.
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
                // One world that disables a command satisfies its weak constraint. An open transaction does not count,
                // because it only lets the command wait.
                self.0[index] = Status::Satisfied;
            }
        }

        for (pair, roles) in constraints.recurrences.iter().enumerate() {
            if roles[world as usize].is_response {
                self.0[constraints.number_of(FairnessConstraint::Recurrence(pair))] = Status::Satisfied;
            }
        }
    }

    /// Adds a step to the cycle.
    pub(super) fn execute(&mut self, constraints: &FairnessConstraints<'_>, step: GraphStep) {
        constraints.executed_by(step).for_each(|constraint| self.0[constraint] = Status::Satisfied);
    }

    /// Iterates over the numbers of the constraints that repeating the cycle forever violates.
    pub(super) fn violated(&self) -> impl Iterator<Item = usize> {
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
