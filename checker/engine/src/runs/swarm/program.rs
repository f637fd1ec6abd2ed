//! The commands of one entity as a list of guarded transitions.
//!
//! Take a command with the outcomes `full when self.used >= 100` and then `stored`. In each state, `stored` becomes a
//! transition with the guard `used < 100`. An outcome that changes no row, as `full`, is kept only if it can reach a goal.
//! One whose guard has no [term](super::terms) is left out, which only loses paths.

use super::lowering::{Junction, RowLowering};
use super::terms::{RowCondition, RowNumber, RowScope};
use super::timed_row::TimedRow;
use crate::evidence::PathGoal;
use crate::runs::targets::RuleTarget;
use crate::state_graph::Cell;
use selvedge_spec::interpret::{Input, Scope, Value, World, canonical_input};
use selvedge_spec::ir::{
    Assignment, Command, CommandId, Effect, EntityId, Expr, FieldId, Outcome, Sides, StateId, StepBody, System,
    ValueExpr, entered_state,
};
use selvedge_spec::places::{ValueSort, sort_of};

pub(super) struct RowProgram<'a> {
    pub(super) system: &'a System,
    pub(super) entity: EntityId,
    pub(super) transitions: Vec<RowTransition<'a>>,
    /// The deepest nesting of conditions on elements, and at least 1. Each level multiplies the work by the length of a list.
    pub(super) list_nesting: u32,
    /// No command reads another row, so this is enough for the interpreter.
    no_rows: World,
}

pub(super) struct RowTransition<'a> {
    /// The command, the state before it, and the outcome.
    pub(super) cell: Cell,
    pub(super) command: &'a Command,
    pub(super) outcome: &'a Outcome,
    /// The state after it; `None` if there is no row then.
    pub(super) to: Option<StateId>,
    /// It includes that no earlier outcome answers.
    pub(super) guard: RowCondition,
    /// The range of each input; `None` for the key, and for what is no integer, flag or enum.
    pub(super) ranges: Vec<Option<InputRange>>,
    pub(super) assignments: Vec<RowAssignment<'a>>,
    /// The goals that it can reach.
    pub(super) goals: Vec<TransitionGoal>,
}

pub(super) struct RowAssignment<'a> {
    pub(super) field: FieldId,
    pub(super) value: AssignedValue<'a>,
}

pub(super) enum AssignedValue<'a> {
    /// A computed integer that has a term.
    Term(RowNumber),
    /// Any other value, which the interpreter evaluates.
    Declared(&'a ValueExpr),
}

impl<'a> RowAssignment<'a> {
    fn new(set: &'a Assignment, lowering: RowLowering) -> Self {
        let value = if let ValueExpr::Number(number) = &set.value
            && !number.is_condition()
            && let Some(term) = lowering.number(number)
        {
            AssignedValue::Term(term)
        } else {
            AssignedValue::Declared(&set.value)
        };
        Self { field: set.field, value }
    }
}

/// A path that the report lacks, and that a transition can complete.
pub(super) struct TransitionGoal {
    pub(super) goal: PathGoal,
    /// The condition under which a step with the transition reaches the goal.
    pub(super) condition: RowCondition,
}

#[derive(Clone, Copy)]
pub(super) struct InputRange {
    sort: ValueSort,
    pub(super) low: i128,
    pub(super) high: i128,
}

impl InputRange {
    pub(super) fn nearest(self, number: i128) -> Value {
        self.sort.value(number.clamp(self.low, self.high))
    }

    /// Returns the value that equals a number modulo the size of the range.
    pub(super) fn wrapped(self, number: i128) -> Value {
        self.nearest(self.low + (number - self.low).rem_euclid(self.size()))
    }

    pub(super) fn size(self) -> i128 {
        self.high - self.low + 1
    }
}

impl<'a> RowProgram<'a> {
    pub(super) fn new(system: &'a System, entity: EntityId, goals: &[PathGoal]) -> Self {
        let mut transitions = Vec::new();
        for (id, command) in system.commands_on(entity) {
            for state in system.entity(entity).state_ids().map(Some).chain([None]) {
                let cells = command.answers.at(state).iter().map(|outcome| (id, state, *outcome));
                transitions.extend(cells.filter_map(|cell| RowTransition::new(system, cell)));
            }
        }

        for goal in goals.iter().copied() {
            let target = RuleTarget::new(system, goal);
            for transition in &mut transitions {
                transition.add_goal_if_reachable(goal, target.as_ref());
            }
        }
        transitions.retain(|transition| transition.outcome.changes_rows() || !transition.goals.is_empty());

        let list_nesting = transitions.iter().map(RowTransition::list_nesting).fold(1, u32::max);
        Self { system, entity, transitions, list_nesting, no_rows: World::empty(system) }
    }

    /// Lists the goals of all transitions, with repeats.
    pub(super) fn goals(&self) -> impl Iterator<Item = PathGoal> {
        self.transitions.iter().flat_map(|transition| &transition.goals).map(|reachable| reachable.goal)
    }

    /// Returns the number of values of [`state_index`](super::timed_row::state_index).
    pub(super) fn state_count(&self) -> usize {
        self.system.entity(self.entity).states.len() + 1
    }

    /// Writes the effect of a transition to `after`, which is a copy of `before` at the instant of the step.
    pub(super) fn apply(&self, transition: &RowTransition<'_>, input: &Input, before: &TimedRow, after: &mut TimedRow) {
        let RowTransition { command, outcome, .. } = transition;
        after.exists = transition.to.is_some();
        match transition.to {
            Some(state) => after.row.state = state,
            None => after.row.fields.fill(None),
        }
        for field in &outcome.clears {
            after.row.fields[field.0] = None;
        }

        let input = &*canonical_input(self.system, command, input);
        let scope = RowScope::new(&before.row.fields, &input.0, after.now);
        for RowAssignment { field, value } in &transition.assignments {
            after.row.fields[field.0] = match value {
                AssignedValue::Term(number) => Value::integer(scope.number(number)),
                AssignedValue::Declared(ValueExpr::Literal(literal)) => Some(literal.into()),
                AssignedValue::Declared(value) => {
                    let interpreter = Scope::guard(self.system, &self.no_rows, command, input, before.existing());
                    // A value that cannot be computed is left absent. That only misleads the search.
                    interpreter.at(after.now).source(value).ok().flatten()
                }
            };
        }
    }
}

impl<'a> RowTransition<'a> {
    fn new(system: &'a System, cell: Cell) -> Option<Self> {
        let (id, from, outcome_id) = cell;
        let command = system.command(id);
        let outcome = command.outcome(outcome_id);
        // Guards and assigned values read the row before the step, so every name for the row has the state `from`.
        let lowering = RowLowering::new(from, from);

        // The outcome's own guard must hold, and those of all earlier outcomes must not.
        let mut guards = Vec::new();
        for tried in command.answers.at(from).iter().rev().filter(|tried| **tried <= outcome_id) {
            if let Some(guard) = &command.outcome(*tried).guard {
                let must_hold = *tried == outcome_id;
                guards.push(lowering.condition(guard, must_hold)?);
            }
        }

        let to = match &outcome.effect {
            Effect::Delete => None,
            effect => entered_state(system.entity(command.entity), effect).or(from),
        };
        Some(Self {
            cell,
            command,
            outcome,
            to,
            guard: Junction::And.join(guards),
            ranges: (0..command.inputs.len()).map(|input| range_of(system, command, input)).collect(),
            assignments: outcome.sets.iter().map(|set| RowAssignment::new(set, lowering)).collect(),
            goals: Vec::new(),
        })
    }

    pub(super) fn command_id(&self) -> CommandId {
        let (id, ..) = self.cell;
        id
    }

    /// Returns the state before it; `None` if there is no row then.
    pub(super) fn from(&self) -> Option<StateId> {
        let (_, state, _) = self.cell;
        state
    }

    fn list_nesting(&self) -> u32 {
        self.goals.iter().map(|reachable| reachable.condition.nesting()).fold(self.guard.nesting(), u32::max)
    }

    /// Lists the fields that it may change.
    pub(super) fn written_fields(&self) -> impl Iterator<Item = usize> {
        self.outcome.sets.iter().map(|set| set.field.0).chain(self.outcome.clears.iter().map(|field| field.0))
    }

    /// Returns true if a goal asks just for the cell or the outcome of this transition.
    pub(super) fn covers(&self, goal: PathGoal) -> bool {
        let (command, _, outcome) = self.cell;
        goal == PathGoal::Cell(self.cell) || goal == PathGoal::Outcome(command, outcome)
    }

    /// Adds a goal unless this transition plainly cannot reach it. `target` is its condition, if it is about a rule.
    fn add_goal_if_reachable(&mut self, goal: PathGoal, target: Option<&RuleTarget<'_>>) {
        let condition = match target {
            Some(target) => self.condition_for(target),
            None => Some(RowCondition::constant(self.covers(goal))),
        };
        if let Some(condition) = condition
            && condition != RowCondition::constant(false)
        {
            self.goals.push(TransitionGoal { goal, condition });
        }
    }

    /// Returns the condition under which this transition gives a target its sought value; `None` if the target is not
    /// about it, or has no term.
    fn condition_for(&self, target: &RuleTarget<'_>) -> Option<RowCondition> {
        // A target with `steps` is a rule over steps. Any other is about worlds.
        let about_row = match (target.steps, &target.condition) {
            (Some(steps), condition) if self.is_among(steps) => condition,
            // One row is enough to make `all` false, or `some` true.
            (None, Expr::Quantified { all, entity, body }) if *all != target.sought && self.writes_row_of(*entity) => {
                body
            }
            _ => return None,
        };
        RowLowering::new(self.from(), self.to).condition(about_row, target.sought)
    }

    /// Returns true if a rule over steps applies to this transition.
    fn is_among(&self, steps: &StepBody) -> bool {
        let (command, from, outcome) = self.cell;
        let fits_command = match steps.command {
            Some(only) => only == command,
            None => self.outcome.changes_rows(),
        };
        let fits_outcome = steps.outcome.is_none_or(|only| only == outcome);
        let exists = Sides { before: from.is_some(), after: self.to.is_some() };
        steps.entity == self.command.entity && fits_command && fits_outcome && steps.applies(exists)
    }

    /// Returns true if it creates or changes a row of an entity, and does not delete it.
    fn writes_row_of(&self, entity: EntityId) -> bool {
        entity == self.command.entity && self.outcome.changes_rows() && self.to.is_some()
    }
}

fn range_of(system: &System, command: &Command, input: usize) -> Option<InputRange> {
    let (sort, (low, high)) = sort_of(system, &command.inputs[input].ty);
    let is_number = matches!(sort, ValueSort::Int | ValueSort::Bool | ValueSort::Enum);
    (is_number && input != command.key_input).then_some(InputRange { sort, low, high })
}
