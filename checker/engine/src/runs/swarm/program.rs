//! The commands of one entity as a list of guarded transitions: one for each outcome in each state.
//!
//! Take a command with the outcomes `full when self.used >= 100` and then `stored`. In each state, `stored` becomes a
//! transition with the guard `used < 100`. An outcome that changes no row, as `full`, is kept only if it can reach a goal.
//! One whose guard has no [term](super::terms) is left out, which only loses paths.

use super::lowering::{RowLowering, joined};
use super::terms::{RowCondition, RowNumber, RowScope};
use crate::evidence::PathGoal;
use crate::runs::targets::RuleTarget;
use crate::state_graph::Cell;
use selvedge_spec::internal::entered_state;
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::internal::values::nth;
use selvedge_spec::interpret::{Input, Row, Scope, Value, World};
use selvedge_spec::ir::{Command, Effect, EntityId, Expr, Outcome, StateId, System, ValueExpr};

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
    pub(super) cell: Cell,
    pub(super) command: &'a Command,
    pub(super) outcome: &'a Outcome,
    /// The state after it; `None` if there is no row then.
    pub(super) to: Option<StateId>,
    /// It includes that no earlier outcome answers.
    pub(super) guard: RowCondition,
    /// The range of each input; `None` for the key, and for what is no integer, flag or enum.
    pub(super) ranges: Vec<Option<InputRange>>,
    /// The term for each assignment of the outcome that computes an integer. The interpreter evaluates the others.
    pub(super) numbers: Vec<Option<RowNumber>>,
    /// The goals that it can reach, each with its condition on the step.
    pub(super) goals: Vec<(PathGoal, RowCondition)>,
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
}

/// A row at an instant.
#[derive(Clone)]
pub(super) struct TimedRow {
    /// Before its creation, it has only a key.
    pub(super) row: Row,
    pub(super) exists: bool,
    pub(super) now: i64,
}

impl TimedRow {
    pub(super) fn uncreated(system: &System, entity: EntityId) -> Self {
        let entity = system.entity(entity);
        let row =
            Row { key: nth(system, &entity.key.ty, 0), state: StateId(0), fields: vec![None; entity.fields.len()] };
        Self { row, exists: false, now: system.clock_start }
    }

    pub(super) fn state(&self) -> Option<StateId> {
        self.exists.then_some(self.row.state)
    }
}

/// Numbers the states from 1, and the absence of the row as 0.
pub(super) fn state_index(state: Option<StateId>) -> usize {
    state.map_or(0, |state| state.0 + 1)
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
                let condition = match &target {
                    Some(target) => transition.condition_for(target),
                    None => Some(RowCondition::constant(transition.covers(goal))),
                };
                let possible = condition.filter(|condition| *condition != RowCondition::constant(false));
                transition.goals.extend(possible.map(|condition| (goal, condition)));
            }
        }
        transitions.retain(|transition| transition.outcome.changes_rows() || !transition.goals.is_empty());
        let conditions = transitions
            .iter()
            .flat_map(|transition| transition.goals.iter().map(|(_, condition)| condition).chain([&transition.guard]));
        let list_nesting = conditions.map(RowCondition::nesting).fold(1, u32::max);
        Self { system, entity, transitions, list_nesting, no_rows: World::empty(system) }
    }

    /// Returns the number of values of [`state_index`].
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

        let scope = RowScope::new(&before.row.fields, &input.0, after.now);
        for (set, number) in outcome.sets.iter().zip(&transition.numbers) {
            after.row.fields[set.field.0] = match (number, &set.value) {
                (Some(number), _) => scope.number(number).try_into().ok().map(Value::Int),
                (None, ValueExpr::Literal(literal)) => Some(literal.into()),
                (None, value) => {
                    let row = before.exists.then_some(&before.row);
                    Scope::guard(self.system, &self.no_rows, command, input, row)
                        .at(after.now)
                        .source(value)
                        .ok()
                        .flatten()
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
        let lowering = RowLowering::new(from, from);

        // The outcome's own guard must hold, and those of all earlier outcomes must not.
        let mut guards = Vec::new();
        for tried in command.answers.at(from).iter().rev().filter(|tried| **tried <= outcome_id) {
            if let Some(guard) = &command.outcome(*tried).guard {
                let must_hold = *tried == outcome_id;
                guards.push(lowering.condition(guard, must_hold)?);
            }
        }
        let numbers = outcome.sets.iter().map(|set| match &set.value {
            ValueExpr::Number(number) if !number.is_condition() => lowering.number(number),
            _ => None,
        });
        let to = match &outcome.effect {
            Effect::Delete => None,
            effect => entered_state(system.entity(command.entity), effect).or(from),
        };
        Some(Self {
            cell,
            command,
            outcome,
            to,
            guard: joined(guards, true),
            ranges: (0..command.inputs.len()).map(|input| range_of(system, command, input)).collect(),
            numbers: numbers.collect(),
            goals: Vec::new(),
        })
    }

    pub(super) fn from(&self) -> Option<StateId> {
        self.cell.1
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

    /// Returns the condition under which this transition gives a target its sought value; `None` if the target is not
    /// about it, or has no term.
    fn condition_for(&self, target: &RuleTarget<'_>) -> Option<RowCondition> {
        let (command, from, outcome) = self.cell;
        let (entity, is_selected, condition) = match (target.steps, &target.condition) {
            (Some(steps), condition) => {
                let is_named = steps.command.map_or(self.outcome.changes_rows(), |only| only == command)
                    && steps.outcome.is_none_or(|only| only == outcome);
                let has_rows = from.is_some() && self.to.is_some() || steps.covers_absent_rows();
                (steps.entity, is_named && has_rows, condition)
            }
            // One row is enough to make `all` false, or `some` true.
            (None, Expr::Quantified { all, entity, body }) if *all != target.sought => {
                (*entity, self.to.is_some() && self.outcome.changes_rows(), &**body)
            }
            (None, _) => return None,
        };
        if entity != self.command.entity || !is_selected {
            return None;
        }
        RowLowering::new(from, self.to).condition(condition, target.sought)
    }
}

fn range_of(system: &System, command: &Command, input: usize) -> Option<InputRange> {
    let (sort, (low, high)) = sort_of(system, &command.inputs[input].ty);
    let is_number = matches!(sort, ValueSort::Int | ValueSort::Bool | ValueSort::Enum);
    (is_number && input != command.key_input).then_some(InputRange { sort, low, high })
}
