//! The lines of a log, the ways in which it is kept, and faults in it.

use fastrand::Rng;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{Input, Row, Value};
use selvedge_spec::ir::{CommandId, Effect, EntityId, OutcomeId, StateId, System, Type};
use selvedge_trace::logs::TraceOptions;
use serde_json::json;
use std::collections::BTreeMap;

#[derive(Clone)]
pub(super) struct Line {
    /// The instant, in milliseconds since 1970.
    pub(super) at: i64,
    pub(super) record: Record,
}

#[derive(Clone)]
pub(super) enum Record {
    /// Without a reply, the effect of the command is unknown.
    Command(CommandId, Input, Option<Reply>),
    Row(EntityId, Value, Option<Row>),
}

impl Line {
    pub(super) fn json(&self, system: &System) -> serde_json::Value {
        let entity = &system.entity(self.row(system).0).name.text;
        let mut json = match &self.record {
            Record::Command(id, input, None) => {
                json!({ "command": wire::encode_command(system, *id, input), "effect": "unknown" })
            }
            Record::Command(id, input, Some(reply)) => {
                json!({ "command": wire::encode_command(system, *id, input), "reply": wire::encode_reply(system, reply) })
            }
            Record::Row(id, _, Some(row)) => json!({ "entity": entity, "row": wire::encode_row(system, *id, row) }),
            Record::Row(id, key, None) => {
                json!({ "entity": entity, "deleted": wire::encode_value(system, system.identity(*id), key) })
            }
        };
        json["at"] = wire::encode_value(system, &Type::Timestamp, &Value::instant(self.at.into()));
        json
    }

    pub(super) fn row(&self, system: &System) -> (EntityId, Value) {
        match &self.record {
            Record::Command(id, input, _) => {
                (system.command(*id).entity, input.0[system.command(*id).key_input].clone().expect("a key"))
            }
            Record::Row(entity, key, _) => (*entity, key.clone()),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kept {
    Whole,
    Cut,
    Thinned,
    Reordered,
    Coalesced,
    /// One reply is lost, and one command that was sent never arrives.
    Uncertain,
}

impl Kept {
    /// Each way, with true for a log of rows.
    pub(super) const ALL: [(bool, Self); 10] = [
        (false, Self::Whole),
        (false, Self::Cut),
        (false, Self::Thinned),
        (false, Self::Reordered),
        (false, Self::Uncertain),
        (true, Self::Whole),
        (true, Self::Cut),
        (true, Self::Thinned),
        (true, Self::Reordered),
        (true, Self::Coalesced),
    ];

    /// Changes a log as this way of keeping it does, and sets the option that allows it.
    pub(super) fn apply(self, system: &System, random: &mut Rng, lines: &mut Vec<Line>, options: &mut TraceOptions) {
        let count = lines.len();
        match self {
            Self::Whole => {}
            Self::Cut => {
                options.midway = true;
                lines.drain(..random.usize(..=count / 2));
            }
            Self::Thinned => {
                options.gaps = true;
                lines.retain(|_| random.u8(..3) > 0);
            }
            Self::Reordered => {
                let size = random.usize(2..=3);
                options.reordered = size as u64 - 1;
                lines.chunks_mut(size).for_each(|chunk| random.shuffle(chunk));
            }
            Self::Coalesced => {
                let (most, mut steps) = (random.u32(2..=3), BTreeMap::new());
                options.coalesced = Some(most);
                lines.retain(|line| {
                    let steps = steps.entry(line.row(system)).or_insert(0);
                    *steps = if random.bool() { 0 } else { (*steps + 1) % most };
                    *steps == 0 || matches!(line.record, Record::Command(..))
                });
            }
            Self::Uncertain => {
                let at = random.usize(1..=count);
                let record = lines[random.usize(..count)].record.clone();
                lines.insert(at, Line { at: lines[at - 1].at, record });
                for at in [at, random.usize(..count)] {
                    if let Record::Command(.., reply) = &mut lines[at].record {
                        *reply = None;
                    }
                }
            }
        }
    }
}

/// Drops a line, or changes its outcome, its state, its instant or one of its values.
pub(super) fn plant_fault(system: &System, random: &mut Rng, lines: &mut Vec<Line>) {
    let index = random.usize(..lines.len());
    let earlier = lines[index.saturating_sub(1)].at;
    let line = &mut lines[index];
    let kind = random.u8(..7);
    let mut other = |own: usize, count: usize| (own + random.usize(1..count.max(2))) % count;

    let is_changed = match (&mut line.record, kind) {
        (Record::Command(id, input, Some(reply)), 0..3) => {
            let command = system.command(*id);
            reply.outcome = OutcomeId(other(reply.outcome.0, command.outcomes.len()));
            let outcome = command.outcome(reply.outcome);
            reply.error = None;
            if let Effect::Reject { error, .. } = &outcome.effect {
                let values = system.errors[error.0].fields.iter().map(|field| match field.ty {
                    Type::Bool => Some(Value::Bool(false)),
                    Type::Int => Some(Value::Int(0)),
                    _ => input.0[command.key_input].clone(),
                });
                reply.error = Some((*error, values.collect()));
            }
            if outcome.emissions().next().is_none() {
                reply.event = None;
                reply.more_events.clear();
            }
            true
        }
        (Record::Row(id, _, Some(row)), 0 | 1) => {
            row.state = StateId(other(row.state.0, system.entity(*id).states.len()));
            true
        }
        (Record::Row(.., row), 2) => row.take().is_some(),
        (Record::Command(_, Input(values), _) | Record::Row(.., Some(Row { fields: values, .. })), 3 | 4) => {
            random.choice(values).and_then(Option::as_mut).is_some_and(change_value)
        }
        (_, 5) if system.uses_time() => std::mem::replace(&mut line.at, earlier) != earlier,
        _ => false,
    };
    if !is_changed {
        lines.remove(index);
    }
}

/// Replaces a value by a near one. Returns false if it has none.
fn change_value(value: &mut Value) -> bool {
    *value = match &*value {
        Value::Int(number) => Value::Int(i128::from(*number == 0)),
        Value::Bool(value) => Value::Bool(!value),
        Value::Variant(index) => Value::Variant(usize::from(*index == 0)),
        Value::Timestamp(_) => Value::instant(i128::from(value.millis().expect("an instant")) + 1),
        _ => return false,
    };
    true
}
