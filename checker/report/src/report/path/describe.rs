//! Describes the steps of a path. The interpreter executes each command again, for its outcome and its events.

use super::{ABSENT, Change, ChangedRow, Late, StepReport};
use crate::declaration::Declaration;
use crate::report::flow::{Invocation, StepFlow};
use crate::report::messages::repeat_text;
use crate::report::{FirstRowReport, first_rows_text, time};
use crate::steps::Delivery;
use crate::steps::PathStep;
use selvedge_spec::interpret::{self, Input, Row, RowEvent, Value, World, wire};
use selvedge_spec::ir::{
    Command, CommandId, Effect, Entity, EntityId, Field, Outcome, Payload, SpanId, System, Type, View,
};
use std::collections::{BTreeMap, BTreeSet};

struct PathDescriber<'a> {
    declaration: &'a Declaration,
    commands: &'a [(CommandId, Input)],
    /// The statements that have been quoted so far. A long path has few different ones.
    statements: BTreeMap<SpanId, QuotedStatement>,
}

struct QuotedStatement {
    /// The file and the line.
    place: String,
    text: String,
}

/// Describes each step of a path. If a step has no recorded world after it, the interpreter computes one.
#[must_use]
pub fn describe_path(declaration: &Declaration, commands: &[(CommandId, Input)], path: &[PathStep]) -> Vec<StepReport> {
    describe_path_from(declaration, commands, path, declaration.lowered.clock_start)
}

/// Does the same as [`describe_path`] for a path that starts at this instant.
#[must_use]
pub fn describe_path_from(
    declaration: &Declaration,
    commands: &[(CommandId, Input)],
    path: &[PathStep],
    mut now: i64,
) -> Vec<StepReport> {
    let mut describer = PathDescriber { declaration, commands, statements: BTreeMap::new() };
    let steps = path.iter().map(|step| {
        now = step.action.time_after(now);
        describer.step(step, now)
    });
    steps.collect()
}

impl PathDescriber<'_> {
    fn step(&mut self, step: &PathStep, now: i64) -> StepReport {
        let Self { declaration, commands, .. } = *self;
        // The index of a command, of a view or of a first world, according to the kind of step.
        let index = step.action.command as usize;
        match step.action.way {
            Delivery::AtOnce => self.execution(step, now),
            Delivery::Skewed(ahead) => StepReport { skew_ms: Some(ahead), ..self.execution(step, now) },
            Delivery::Wait(length) => time::wait(length, now),
            Delivery::Late(_) => StepReport { late: Some(Late::Lands), ..self.execution(step, now) },
            Delivery::Issued => issue(declaration, &step.before, commands[index].0, &commands[index].1),
            Delivery::Projected => view_update(declaration, &declaration.system.views[index]),
            Delivery::Start => start(declaration, index, step.after.as_deref()),
        }
    }

    /// A command that is executed. `now` is the true time, from which the clock of its actor may differ.
    fn execution(&mut self, step: &PathStep, now: i64) -> StepReport {
        let Self { declaration, commands, .. } = *self;
        let (id, ref input) = commands[step.action.command as usize];
        let before = &*step.before;
        let system = &declaration.lowered;
        // For a message, `input` selects the hidden row in which it waits. The report shows the inputs of the message.
        let declared = interpret::declared_input(system.command(id), before, input);
        let command = command_text(system, id, &declared) + &source_of_message(system.command(id), before, input);
        let on_wire = wire::encode_command(system.as_declared(), id, &declared);

        let expected = match interpret::step_at(system, before, id, input, step.action.reading(now)) {
            Ok(expected) => expected,
            Err(error) => {
                let mut report = without_outcome(command, on_wire, &error.to_string());
                report.flow.invocation = Some(Invocation { command: id, input: declared, outcome: None });
                return report;
            }
        };

        let outcome = system.command(id).outcome(expected.outcome);
        let mut applied = before.clone();
        interpret::apply(&mut applied, &expected);
        let after = step.after.as_deref().unwrap_or(&applied);

        let entity = system.entity(expected.entity);
        let old = before.row(expected.entity, &expected.key);
        let new = after.row(expected.entity, &expected.key);
        let quoted = self.statements.entry(outcome.name.at).or_insert_with_key(|at| QuotedStatement {
            place: format!("{}:{}", declaration.path, declaration.line(*at).0),
            text: declaration.statement(*at),
        });
        let event = expected.event.as_ref().map(|(id, values)| payload_text(system, &system.events[id.0], values));
        let error = expected.error.as_ref().map(|(id, values)| payload_text(system, &system.errors[id.0], values));

        StepReport {
            command,
            wire: on_wire,
            entity: entity.name.text.clone(),
            row: wire::encode_value(system, &entity.key.ty, &expected.key).to_string(),
            late: None,
            by: actor(system, id),
            outcome: outcome.wire.clone(),
            event,
            more_events: expected.more_events.iter().map(|more| row_event_text(system, more)).collect(),
            error,
            from: state_name(entity, old),
            to: state_name(entity, new),
            taken: move_name(entity, outcome),
            changes: changes(system, expected.entity, old, new),
            others: other_rows(system, (expected.entity, &expected.key), before, after),
            line: quoted.place.clone(),
            source: quoted.text.clone(),
            passes_ms: None,
            skew_ms: None,
            flow: StepFlow::of(system, id, input, &declared, Some(&expected)),
        }
    }
}

/// The choice of the world in which a path starts.
fn start(declaration: &Declaration, index: usize, first: Option<&World>) -> StepReport {
    let rows = first.map_or_else(Vec::new, |world| FirstRowReport::all(&declaration.lowered, world));
    let command = format!("start in world {}", index + 1);
    StepReport::bare(command, serde_json::Value::Null, first_rows_text(&rows))
}

/// An eventual view that catches up with the rows. No row changes.
fn view_update(declaration: &Declaration, view: &View) -> StepReport {
    let (line, source) = declaration.line(view.name.at);
    let outcome = "the view catches up with the rows".to_owned();
    StepReport {
        line: format!("{}:{line}", declaration.path),
        source: source.split_whitespace().collect::<Vec<_>>().join(" "),
        ..StepReport::bare(format!("update of the view {}", view.name), serde_json::json!({}), outcome)
    }
}

/// A command that is issued and not yet delivered.
fn issue(declaration: &Declaration, before: &World, id: CommandId, input: &Input) -> StepReport {
    let system = &declaration.lowered;
    let command = system.command(id);
    let entity = system.entity(command.entity);
    let key = input.0[command.key_input].as_ref();
    let state = state_name(entity, key.and_then(|key| before.row(command.entity, key)));
    let (line, source) = declaration.line(command.name.at);

    StepReport {
        command: command_text(system, id, input),
        wire: wire::encode_command(system, id, input),
        entity: entity.name.text.clone(),
        row: key.map_or_else(String::new, |key| wire::encode_value(system, &entity.key.ty, key).to_string()),
        late: Some(Late::Issued),
        by: actor(system, id),
        outcome: "under way".to_owned(),
        event: None,
        more_events: Vec::new(),
        error: None,
        from: state.clone(),
        to: state,
        taken: None,
        changes: Vec::new(),
        others: Vec::new(),
        line: format!("{}:{line}", declaration.path),
        source: source.split_whitespace().collect::<Vec<_>>().join(" "),
        passes_ms: None,
        skew_ms: None,
        flow: StepFlow::of(system, id, input, &interpret::declared_input(command, before, input), None),
    }
}

/// The words after a command that an event has sent, such as ` from Paid` or ` from Paid, again`; else nothing.
fn source_of_message(command: &Command, before: &World, input: &Input) -> String {
    let repetition = repeat_text(command, before, input);
    command.from.as_ref().map_or(String::new(), |event| format!(" from {}{repetition}", event.name))
}

/// Lists the rows in which two worlds differ, except the addressed one. Comparing the worlds also shows a row that
/// faulty code changed without an `also`.
fn other_rows(system: &System, addressed: (EntityId, &Value), before: &World, after: &World) -> Vec<ChangedRow> {
    let rows = before.all_rows().chain(after.all_rows());
    let keys: BTreeSet<(EntityId, &Value)> = rows.map(|(entity, row)| (entity, &row.key)).collect();
    let mut changed = Vec::new();
    for (id, key) in keys.into_iter().filter(|&(id, key)| (id, key) != addressed && !system.is_hidden(id)) {
        let old = before.row(id, key);
        let new = after.row(id, key);
        if old == new {
            continue;
        }
        let entity = system.entity(id);
        changed.push(ChangedRow {
            entity: entity.name.text.clone(),
            row: wire::encode_value(system, &entity.key.ty, key).to_string(),
            from: state_name(entity, old),
            to: state_name(entity, new),
            changes: changes(system, id, old, new),
        });
    }
    changed
}

fn without_outcome(command: String, wire: serde_json::Value, error: &str) -> StepReport {
    StepReport::bare(command, wire, format!("no outcome: {error}"))
}

/// The actor that issues a command.
fn actor(system: &System, id: CommandId) -> Option<String> {
    system.actor_list(&system.command(id).by)
}

fn move_name(entity: &Entity, outcome: &Outcome) -> Option<String> {
    match outcome.effect {
        Effect::Move(id) => Some(entity.move_(id).wire.clone()),
        _ => None,
    }
}

fn state_name(entity: &Entity, row: Option<&Row>) -> String {
    row.map_or_else(|| ABSENT.to_owned(), |row| entity.state(row.state).name.text.clone())
}

/// `Command(a: 1, b: "x")`, without absent inputs.
#[must_use]
pub fn command_text(system: &System, id: CommandId, input: &Input) -> String {
    let command = system.command(id);
    call_text(system, &command.name.text, &command.inputs, &input.0, wire_text)
}

/// `Event(a: 1, b: "x")`, without absent fields.
fn payload_text(system: &System, payload: &Payload, values: &[Option<Value>]) -> String {
    call_text(system, &payload.name.text, &payload.fields, values, wire_text)
}

fn row_event_text(system: &System, RowEvent { row, event: (id, values) }: &RowEvent) -> String {
    let event = payload_text(system, &system.events[id.0], values);
    let Some((entity, key)) = row else { return event };
    let entity = system.entity(*entity);
    format!("{}[{}]: {event}", entity.name, wire::encode_value(system, &entity.key.ty, key))
}

/// A way to write a value of a type.
pub(crate) type ValueText = fn(&System, &Type, &Value) -> String;

/// A value as JSON.
pub(crate) fn wire_text(system: &System, ty: &Type, value: &Value) -> String {
    wire::encode_value(system, ty, value).to_string()
}

/// `name(a: 1, b: "x")`, without absent fields.
pub(crate) fn call_text(
    system: &System,
    name: &str,
    fields: &[Field],
    values: &[Option<Value>],
    value_text: ValueText,
) -> String {
    let fields = fields.iter().zip(values).filter_map(|(field, value)| {
        value.as_ref().map(|value| format!("{}: {}", field.name, value_text(system, &field.ty, value)))
    });
    format!("{name}({})", fields.collect::<Vec<_>>().join(", "))
}

/// The fields that differ between two versions of a row; none if the row was deleted.
fn changes(system: &System, entity: EntityId, before: Option<&Row>, after: Option<&Row>) -> Vec<Change> {
    let Some(after) = after else { return Vec::new() };
    let fields = system.entity(entity).fields.iter().enumerate();
    let differing = fields.filter_map(|(index, field)| {
        let values = [before.and_then(|row| row.fields[index].as_ref()), after.fields[index].as_ref()];
        let [before, after] = values.map(|value| Some(wire_text(system, &field.ty, value?)));
        let millis = |value: Option<&Value>| if let Value::Int(millis) = value? { Some(*millis) } else { None };
        let lengths = system.is_duration(&field.ty).then_some(values.map(millis));
        if before == after { None } else { Some(Change { field: field.name.text.clone(), before, after, lengths }) }
    });
    differing.collect()
}
