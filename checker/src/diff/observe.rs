//! Executes a command, or reads a view, under both declarations, and describes the difference.
//!
//! Ids differ between the versions, so values pass from one to the other as JSON, and results are compared as JSON. The
//! description names the first part that differs: the outcome, the reply, the addressed row, or the other rows.

use super::Versions;
use super::timers::runs_unasked;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Input, Row, RowChange, StepResult, Value, World};
use selvedge_spec::ir::{CommandId, Entity, EntityId, Field, StateId, System, View};
use serde_json::{Value as Json, json};

/// The item that is compared, in the old and in the new declaration.
#[derive(Clone, Copy)]
pub(super) enum ComparedItem<'a> {
    Command(CommandId, CommandId),
    View(&'a View, &'a View),
}

/// The same rows, as each declaration holds them.
#[derive(Clone)]
pub(super) struct Worlds {
    pub(super) old: World,
    pub(super) new: World,
    /// The instant of the next step.
    pub(super) now: i64,
}

/// A difference that the interpreter has shown.
pub(super) struct ObservedResult {
    pub(super) breaking: bool,
    pub(super) what: String,
    /// A JSON object with both results, and with the command and its row if there is one.
    pub(super) witness: Json,
}

impl Versions<'_> {
    /// Returns true if both declarations have an entity of this name.
    pub(super) fn share(self, entity: &Entity) -> bool {
        [self.old, self.new].iter().all(|system| entity_named(system, entity.name.as_str()).is_some())
    }
}

pub(super) fn entity_named(system: &System, name: &str) -> Option<EntityId> {
    system.entities.iter().position(|entity| entity.name.text == name).map(EntityId)
}

/// Converts a value to that of a field of another declaration, as the wire does.
pub(super) fn convert_value(
    (from, source): (&System, &Field),
    value: &Value,
    (to, target): (&System, &Field),
) -> Option<Value> {
    wire::decode_value(to, &target.ty, wire::encode_value(from, &source.ty, value)).ok()
}

/// Converts the values of some fields, and drops those that the other declaration lacks. `None` if it refuses one.
fn convert(
    (from, sources): (&System, &[Field]),
    values: &[Option<Value>],
    (to, targets): (&System, &[Field]),
) -> Option<Vec<Option<Value>>> {
    let mut converted = Vec::new();
    for target in targets {
        converted.push(match sources.iter().zip(values).find(|(source, _)| source.wire == target.wire) {
            Some((source, Some(value))) => Some(convert_value((from, source), value, (to, target))?),
            _ if target.optional => None,
            _ => return None,
        });
    }
    Some(converted)
}

/// Converts the inputs of a command to those of a command of another declaration.
pub(crate) fn convert_input(from: (&System, CommandId), input: &Input, to: (&System, CommandId)) -> Option<Input> {
    let [from, to] = [from, to].map(|(system, id)| (system, system.command(id).inputs.as_slice()));
    convert(from, &input.0, to).map(Input)
}

pub(super) fn convert_row(
    (from, source): (&System, &Entity),
    row: &Row,
    (to, entity): (&System, &Entity),
) -> Option<Row> {
    let state = entity.states.iter().position(|state| state.wire == source.state(row.state).wire)?;
    let key = convert_value((from, &source.key), &row.key, (to, &entity.key))?;
    let fields = convert((from, &source.fields), &row.fields, (to, &entity.fields))?;
    Some(Row { key, state: StateId(state), fields })
}

/// A row of either declaration as JSON, in a form that can be compared: without the fields that only one declaration
/// has, and with sets in the order of the old one.
pub(super) fn row_json(Versions { old, new }: Versions<'_>, system: &System, id: EntityId, row: &Row) -> Json {
    let entity = system.entity(id);
    let (Some(in_old), Some(in_new)) = (entity_named(old, &entity.name.text), entity_named(new, &entity.name.text))
    else {
        return wire::encode_row(system, id, row);
    };
    let converted = convert_row((system, entity), row, (old, old.entity(in_old)));
    let mut json =
        converted.map_or_else(|| wire::encode_row(system, id, row), |row| wire::encode_row(old, in_old, &row));
    let fields = super::paired(&old.entity(in_old).fields, &new.entity(in_new).fields, |field| field.wire.as_str());
    for field in fields.iter().filter(|field| !matches!(field, super::Paired::Both(..))) {
        json.as_object_mut().map(|object| object.remove(&field.item().wire));
    }
    json
}

pub(super) fn with_entity(system: &System, entity: EntityId, row: Json) -> Json {
    Json::from_iter([("entity", system.entity(entity).name.text.clone().into()), ("row", row)])
}

pub(super) fn rows_json(system: &System, world: &World) -> Json {
    world.all_rows().map(|(id, row)| with_entity(system, id, wire::encode_row(system, id, row))).collect()
}

/// The entity, the key and the change of each row that a step changes.
pub(super) fn changed_rows(step: &StepResult) -> impl Iterator<Item = (EntityId, &Value, &RowChange)> {
    let others = step.others.iter().map(|other| (other.entity, &other.key, &other.change));
    std::iter::once((step.entity, &step.key, &step.change)).chain(others).filter(|row| *row.2 != RowChange::Unchanged)
}

impl ComparedItem<'_> {
    /// Compares the results. `input` is that of the old command; a view has none.
    pub(super) fn observe(self, versions: Versions<'_>, worlds: &Worlds, input: &Input) -> Option<ObservedResult> {
        match self {
            Self::Command(before, after) => observe_step(versions, (before, after), worlds, input),
            Self::View(before, after) => observe_view(versions, (before, after), worlds),
        }
    }
}

/// The visible results of a step.
struct Visible {
    rejects: bool,
    reply: Json,
    row: Json,
    /// The other rows that differ after the step, in a fixed order. A deleted one has only its key.
    others: Json,
}

impl Visible {
    fn new(versions: Versions<'_>, system: &System, world: &World, step: &StepResult) -> Self {
        let json = |entity, row: Option<&Row>| row.map_or(Json::Null, |row| row_json(versions, system, entity, row));

        let mut others = Vec::new();
        for related in &step.others {
            let entity = system.entity(related.entity);
            match json(related.entity, row_after(world, related.entity, &related.key, &related.change)) {
                // The step has written what the row had already.
                row if row == json(related.entity, world.row(related.entity, &related.key)) => {}
                Json::Null => {
                    let key = wire::encode_value(system, &entity.key.ty, &related.key);
                    others.push(json!({ "entity": entity.name.text, "deleted": key }));
                }
                row => others.push(with_entity(system, related.entity, row)),
            }
        }
        others.sort_by_cached_key(Json::to_string);
        let reply = wire::encode_reply(system, &Reply::from_step(step.command, step));
        // Decoding sorts the sets of the reply as the old declaration does.
        let decoded = wire::decode_reply(versions.old, &reply);
        let reply = decoded.map_or(reply, |reply| wire::encode_reply(versions.old, &reply));
        Self {
            rejects: step.error.is_some(),
            reply,
            row: json(step.entity, row_after(world, step.entity, &step.key, &step.change)),
            others: others.into(),
        }
    }
}

fn row_after<'w>(before: &'w World, entity: EntityId, key: &Value, change: &'w RowChange) -> Option<&'w Row> {
    match change {
        RowChange::Created(row) | RowChange::Replaced(row) => Some(row),
        RowChange::Unchanged => before.row(entity, key),
        RowChange::Deleted => None,
    }
}

/// Executes a command under both declarations, and describes the first part in which the results differ.
fn observe_step(
    versions @ Versions { old, new }: Versions<'_>,
    (before, after): (CommandId, CommandId),
    worlds: &Worlds,
    input: &Input,
) -> Option<ObservedResult> {
    let command = old.command(before);
    let converted = convert_input((old, before), input, (new, after))?;
    let old_step = interpret::step_at(old, &worlds.old, before, input, worlds.now).ok()?;
    let in_old = Visible::new(versions, old, &worlds.old, &old_step);
    let new_step = interpret::step_at(new, &worlds.new, after, &converted, worlds.now);
    let in_new = new_step.map(|step| Visible::new(versions, new, &worlds.new, &step));

    let outcome = &in_old.reply["outcome"];
    let (breaking, what, old_part, new_part) = match in_new {
        Err(error) => (true, format!("{outcome} has become an error"), in_old.reply, error.to_string().into()),
        Ok(in_new) if *outcome != in_new.reply["outcome"] => {
            // Accepting more is compatible, unless a timer or a message sends the command, for which no client asks.
            let accepts = in_old.rejects && !in_new.rejects && !runs_unasked(new.command(after));
            let end = if accepts { ", which accepts what was rejected" } else { "" };
            let what = format!("the outcome was {outcome} and is now {}{end}", in_new.reply["outcome"]);
            (!accepts, what, in_old.reply, in_new.reply)
        }
        Ok(in_new) if in_old.reply != in_new.reply => {
            (true, format!("{outcome} has another reply"), in_old.reply, in_new.reply)
        }
        Ok(in_new) if in_old.row != in_new.row => {
            (true, format!("{outcome} leaves the row with other content"), in_old.row, in_new.row)
        }
        Ok(in_new) if in_old.others != in_new.others => {
            (true, format!("{outcome} changes other rows differently"), in_old.others, in_new.others)
        }
        Ok(_) => return None,
    };
    let row = worlds.old.row(old_step.entity, &old_step.key);
    let place = row
        .map_or("where absent".to_owned(), |row| format!("in {}", old.entity(old_step.entity).state(row.state).name));
    let witness = json!({
        "row": row.map(|row| wire::encode_row(old, old_step.entity, row)),
        "command": wire::encode_command(old, before, input),
        "old": old_part,
        "new": new_part,
    });
    Some(ObservedResult { breaking, what: format!("`{}` {place}: {what}", command.name), witness })
}

/// Compares the rows of a view, in the columns that both declarations show.
fn observe_view(
    Versions { old, new }: Versions<'_>,
    (before, after): (&View, &View),
    worlds: &Worlds,
) -> Option<ObservedResult> {
    let columns = SharedColumns { old, before, after };
    let old_rows = columns.rows(old, before, &worlds.old, worlds.now)?;
    let new_rows = columns.rows(new, after, &worlds.new, worlds.now)?;
    if old_rows == new_rows {
        return None;
    }

    let is_same_entity = old.entity(before.entity).name.text == new.entity(after.entity).name.text;
    let what = if is_same_entity { "has another filter" } else { "shows another entity" };
    Some(ObservedResult {
        breaking: true,
        what: format!("the view `{}` {what}", before.name),
        witness: json!({ "old": old_rows, "new": new_rows }),
    })
}

/// The columns that both versions of a view show.
struct SharedColumns<'a> {
    old: &'a System,
    before: &'a View,
    after: &'a View,
}

impl SharedColumns<'_> {
    fn contains(&self, wire: &str) -> bool {
        [self.before, self.after].iter().all(|view| view.fields.iter().any(|field| field.wire == wire))
    }

    /// Reads either version of the view, in these columns and in a fixed order.
    fn rows(&self, system: &System, view: &View, world: &World, now: i64) -> Option<Vec<Json>> {
        let mut rows = Vec::new();
        for row in interpret::view_rows_at(system, view, world, now).ok()? {
            let json = wire::encode_view_row(system, view, &row);
            // Decoding sorts the sets of the row as the old declaration does.
            let decoded = wire::decode_view_row(self.old, self.before, &json);
            let mut json = decoded.map_or(json, |row| wire::encode_view_row(self.old, self.before, &row));
            json.as_object_mut()?.retain(|wire, _| self.contains(wire));
            rows.push(json);
        }
        rows.sort_by_cached_key(Json::to_string);
        Some(rows)
    }
}
