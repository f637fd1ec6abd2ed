//! Executes a command: the first outcome whose guard holds answers.

use super::effect::{EffectError, effect};
use super::range::admitted;
use super::related_changes::related_changes;
use super::{EvalError, Input, Row, Scope, Value, World};
use crate::ir::{
    Change, Command, CommandId, Effect, Emission, EntityId, ErrorId, EventId, Field, MoveId, Outcome, OutcomeId,
    Payload, System, ValueExpr,
};

/// The change of a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowChange {
    /// The row is unchanged.
    Unchanged,
    /// The row was created.
    Created(Row),
    /// The row was replaced by this one.
    Replaced(Row),
    /// The row was deleted.
    Deleted,
}

/// The change of a row that the command does not address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OtherChange {
    /// The entity of the row.
    pub entity: EntityId,
    /// The key of the row.
    pub key: Value,
    /// The change.
    pub change: RowChange,
    /// The executed move.
    pub taken: Option<MoveId>,
}

/// An event with its row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowEvent {
    /// The entity and the key of the row. `None` is the addressed row.
    pub row: Option<(EntityId, Value)>,
    /// The event, with one value for each of its fields.
    pub event: (EventId, Vec<Option<Value>>),
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepResult {
    /// The executed command.
    pub command: CommandId,
    /// The entity of the addressed row.
    pub entity: EntityId,
    /// The key of the addressed row.
    pub key: Value,
    /// The outcome that answered.
    pub outcome: OutcomeId,
    /// The change of the addressed row.
    pub change: RowChange,
    /// The changes of other rows. Each row occurs once.
    pub others: Vec<OtherChange>,
    /// The first event of the addressed row, with one value for each of its fields.
    pub event: Option<(EventId, Vec<Option<Value>>)>,
    /// Its other events, then those of each `also`, row by row in the order of the keys.
    pub more_events: Vec<RowEvent>,
    /// The error reported, with one value for each of its fields.
    pub error: Option<(ErrorId, Vec<Option<Value>>)>,
}

/// Executes a command in a world.
///
/// # Errors
/// Returns an error if the declaration has no meaning for this input: a value is outside the range of its type, no
/// outcome answers, a guard reads an absent value, an effect is impossible, or a row is changed twice.
pub fn step(system: &System, world: &World, command: CommandId, input: &Input) -> Result<StepResult, EvalError> {
    step_by_at(system, world, command, None, input, None)
}

/// Executes a command at an instant, in milliseconds since the Unix epoch.
///
/// # Errors
/// As [`step`], which also fails if the command reads `now`.
pub fn step_at(
    system: &System,
    world: &World,
    command: CommandId,
    input: &Input,
    now: i64,
) -> Result<StepResult, EvalError> {
    step_by_at(system, world, command, None, input, Some(now))
}

/// Executes an outcome of a command whatever its guard says, for a world of which not all rows are known.
///
/// # Errors
/// Returns an error if the outcome's effect is impossible, or if it reads a value that is unknown.
pub fn step_by(
    system: &System,
    world: &World,
    command: CommandId,
    outcome: OutcomeId,
    input: &Input,
) -> Result<StepResult, EvalError> {
    step_by_at(system, world, command, Some(outcome), input, None)
}

/// Does the same as [`step_by`] if an outcome is given, and as [`step_at`] if an instant is.
///
/// # Errors
/// As these two.
pub fn step_by_at(
    system: &System,
    world: &World,
    id: CommandId,
    outcome: Option<OutcomeId>,
    input: &Input,
    now: Option<i64>,
) -> Result<StepResult, EvalError> {
    let command = system.command(id);
    admitted(system, command, input).map_err(|error| error.at(|| command.name.text.clone()))?;
    let input = &*super::variants::canonical_input(system, command, input);
    let key = addressed(command, input)?;
    let scope = Scope::guard(system, world, command, input, world.row(command.entity, key)).with_clock(now);
    let outcome = outcome.map_or_else(|| first_match(command, &scope), Ok)?;
    execute(system, id, outcome, key, &scope)
}

fn execute(
    system: &System,
    command_id: CommandId,
    id: OutcomeId,
    key: &Value,
    scope: &Scope,
) -> Result<StepResult, EvalError> {
    let command = system.command(command_id);
    let outcome = command.outcome(id);
    let before = scope.addressed_row();
    let result = StepResult {
        command: command_id,
        entity: command.entity,
        key: key.clone(),
        outcome: id,
        change: RowChange::Unchanged,
        others: Vec::new(),
        event: None,
        more_events: Vec::new(),
        error: None,
    };
    perform(system, outcome, result, before, scope).map_err(|error| error.at(|| outcome_name(command, outcome)))
}

/// Applies the changes of a step to the world in which it was executed.
pub fn apply(world: &mut World, step: &StepResult) {
    let own = (step.entity, &step.key, &step.change);
    let others = step.others.iter().map(|other| (other.entity, &other.key, &other.change));
    for (entity, key, change) in std::iter::once(own).chain(others) {
        match change {
            RowChange::Unchanged => {}
            RowChange::Created(row) | RowChange::Replaced(row) => world.put(entity, row.clone()),
            RowChange::Deleted => world.remove(entity, key),
        }
    }
}

/// The key of the addressed row.
fn addressed<'a>(command: &Command, input: &'a Input) -> Result<&'a Value, EvalError> {
    input.0[command.key_input]
        .as_ref()
        .ok_or_else(|| EvalError::new("the input names no row").at(|| command.name.text.clone()))
}

/// Finds the outcome that answers: the first one whose guard holds. An outcome without a guard is `otherwise`.
fn first_match(command: &Command, scope: &Scope) -> Result<OutcomeId, EvalError> {
    for (index, outcome) in command.outcomes.iter().enumerate() {
        let answers = match &outcome.guard {
            None => true,
            Some(guard) => scope.holds(guard).map_err(|error| error.at(|| outcome_name(command, outcome)))?,
        };
        if answers {
            return Ok(OutcomeId(index));
        }
    }
    Err(EvalError::new("no outcome answers").at(|| command.name.text.clone()))
}

/// Evaluates the effects of an outcome. All values are read before the change.
fn perform(
    system: &System,
    outcome: &Outcome,
    mut result: StepResult,
    before: Option<&Row>,
    scope: &Scope,
) -> Result<StepResult, EvalError> {
    let own = Change { entity: result.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
    result.change = change_row(system, own, &result.key, before, scope)?;
    result.event = outcome.emits.first().map(|emission| emit(system, emission, scope)).transpose()?;
    for emission in outcome.emits.iter().skip(1) {
        result.more_events.push(RowEvent { row: None, event: emit(system, emission, scope)? });
    }
    result.others = related_changes(system, outcome, (result.entity, &result.key), scope, &mut result.more_events)?;
    if let Effect::Reject { error, payload: sources } = &outcome.effect {
        result.error = Some((*error, payload(&system.errors[error.0], sources, scope)?));
    }
    Ok(result)
}

/// Computes the change of one row.
pub(super) fn change_row(
    system: &System,
    change: Change<'_>,
    key: &Value,
    before: Option<&Row>,
    scope: &Scope,
) -> Result<RowChange, EvalError> {
    let result = effect(system, change, key, before, |set| scope.source(&set.value));
    let changed = result.map_err(|refused| match refused {
        EffectError::Presence if before.is_some() => EvalError::new("it creates a row that exists"),
        EffectError::Presence => EvalError::new("it changes a row that does not exist"),
        EffectError::Start => EvalError::new("its move does not start in the state of the row"),
        EffectError::Value(error) => error,
    })?;
    if let RowChange::Created(row) | RowChange::Replaced(row) = &changed {
        complete(&system.entity(change.entity).fields, &row.fields)?;
    }
    Ok(changed)
}

pub(super) fn emit(
    system: &System,
    emission: &Emission,
    scope: &Scope,
) -> Result<(EventId, Vec<Option<Value>>), EvalError> {
    Ok((emission.event, payload(&system.events[emission.event.0], &emission.payload, scope)?))
}

fn payload(shape: &Payload, sources: &[ValueExpr], scope: &Scope) -> Result<Vec<Option<Value>>, EvalError> {
    let values = sources.iter().map(|source| scope.source(source)).collect::<Result<Vec<_>, _>>()?;
    complete(&shape.fields, &values)?;
    Ok(values)
}

/// Returns an error if a field that is not optional is absent.
fn complete(fields: &[Field], values: &[Option<Value>]) -> Result<(), EvalError> {
    match fields.iter().zip(values).find(|(field, value)| value.is_none() && !field.optional) {
        None => Ok(()),
        Some((field, _)) => Err(EvalError::new(format!("it leaves `{}` absent, which is not optional", field.name))),
    }
}

/// `Command.outcome`, for error messages.
pub(super) fn outcome_name(command: &Command, outcome: &Outcome) -> String {
    format!("{}.{}", command.name, outcome.name)
}
