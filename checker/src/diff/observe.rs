//! Executes a command, or reads a view, under both declarations, and describes the difference.
//!
//! Ids differ between the versions, so results are compared as JSON. The description names the first part that differs:
//! the outcome, the reply, the addressed row, or the other rows.

use super::Versions;
use super::convert::{convert_input, row_json, with_entity};
use super::timers::runs_unasked;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Input, Row, RowChange, StepResult, Value, World};
use selvedge_spec::ir::{Command, CommandId, EntityId, System, View};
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

impl ComparedItem<'_> {
    /// Compares the results. `input` is that of the old command; a view has none.
    ///
    /// `None` means that this example shows no difference. It proves nothing, because the results may also have been
    /// impossible to compare.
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
        // Decoding sorts the sets of the reply as the old declaration does. If that refuses the reply, it stays as it
        // is.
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
///
/// There is nothing to compare if the new version cannot decode the input, or the old one fails on it. If only the new
/// one fails, that is a breaking change.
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

    let PartDifference { breaking, what, old_part, new_part } = match in_new {
        Ok(in_new) => first_difference(in_old, in_new, new.command(after))?,
        Err(error) => {
            let what = format!("{} has become an error", in_old.reply["outcome"]);
            PartDifference { breaking: true, what, old_part: in_old.reply, new_part: error.to_string().into() }
        }
    };

    let row = worlds.old.row(old_step.entity, &old_step.key);
    let place = match row {
        Some(row) => format!("in {}", old.entity(old_step.entity).state(row.state).name),
        None => "where absent".to_owned(),
    };
    let witness = json!({
        "row": row.map(|row| wire::encode_row(old, old_step.entity, row)),
        "command": wire::encode_command(old, before, input),
        "old": old_part,
        "new": new_part,
    });
    Some(ObservedResult { breaking, what: format!("`{}` {place}: {what}", command.name), witness })
}

/// A part of the results of a step, as each version has it.
struct PartDifference {
    breaking: bool,
    what: String,
    old_part: Json,
    new_part: Json,
}

fn first_difference(old: Visible, new: Visible, new_command: &Command) -> Option<PartDifference> {
    let outcome = &old.reply["outcome"];
    let new_outcome = &new.reply["outcome"];
    if outcome != new_outcome {
        // Accepting more is compatible, unless a timer or a message sends the command, for which no client asks.
        let accepts = old.rejects && !new.rejects && !runs_unasked(new_command);
        let end = if accepts { ", which accepts what was rejected" } else { "" };
        let what = format!("the outcome was {outcome} and is now {new_outcome}{end}");
        return Some(PartDifference { breaking: !accepts, what, old_part: old.reply, new_part: new.reply });
    }

    let breaks = |what, old_part, new_part| Some(PartDifference { breaking: true, what, old_part, new_part });
    if old.reply != new.reply {
        breaks(format!("{outcome} has another reply"), old.reply, new.reply)
    } else if old.row != new.row {
        breaks(format!("{outcome} leaves the row with other content"), old.row, new.row)
    } else if old.others != new.others {
        breaks(format!("{outcome} changes other rows differently"), old.others, new.others)
    } else {
        None
    }
}

/// Compares the rows of a view, in the columns that both declarations show. There is nothing to compare if either view
/// cannot be evaluated.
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
            // Decoding sorts the sets of the row as the old declaration does. If that refuses the row, it stays as it
            // is.
            let decoded = wire::decode_view_row(self.old, self.before, &json);
            let mut json = decoded.map_or(json, |row| wire::encode_view_row(self.old, self.before, &row));
            json.as_object_mut()?.retain(|wire, _| self.contains(wire));
            rows.push(json);
        }
        rows.sort_by_cached_key(Json::to_string);
        Some(rows)
    }
}
