//! Rounds the computed instants of a log down to milliseconds.
//!
//! A declaration computes instants in milliseconds, and many services in microseconds. So a field that is only ever
//! computed, for example from `now`, is rounded down as `now` is. A field that an input can set stays exact.

use crate::line::LogRecord;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{Effect, EntityId, Root, Slot, Step, System, Type, ValueExpr};
use std::collections::BTreeSet;

/// An item with fields.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Owner {
    Entity(usize),
    Event(usize),
    Error(usize),
}

/// A field, by its owner and its position.
type OwnedField = (Owner, usize);

/// A value that an outcome writes to a field.
struct FieldWrite<'a> {
    field: OwnedField,
    /// The entity that the command addresses.
    addressed: EntityId,
    source: &'a ValueExpr,
}

impl FieldWrite<'_> {
    /// Returns true if the value is computed, absent, or a copy of one of these fields of the addressed row.
    fn is_computed(&self, computed: &BTreeSet<OwnedField>) -> bool {
        match self.source {
            ValueExpr::Number(_) | ValueExpr::Absent => true,
            ValueExpr::Path(path) if path.root == Root::Row => {
                let [Step::Slot(Slot::Field(id))] = path.steps[..] else { return false };
                computed.contains(&(Owner::Entity(self.addressed.0), id.0))
            }
            ValueExpr::Path(_)
            | ValueExpr::Literal(_)
            | ValueExpr::Retained(_)
            | ValueExpr::Record(..)
            | ValueExpr::List(..)
            | ValueExpr::If(_) => false,
        }
    }
}

/// The fields whose instants are always computed.
pub(crate) struct ComputedInstants(BTreeSet<OwnedField>);

impl ComputedInstants {
    pub(crate) fn new(system: &System) -> Self {
        let writes = writes(system);
        let mut computed: BTreeSet<OwnedField> =
            writes.iter().map(|write| write.field).filter(|field| is_instant(system, *field)).collect();

        // A field drops out if anything else is written to it, and then so do its copies.
        loop {
            let exact = writes.iter().find(|write| computed.contains(&write.field) && !write.is_computed(&computed));
            let Some(exact) = exact else { return Self(computed) };
            computed.remove(&exact.field);
        }
    }

    pub(crate) fn round(&self, record: &mut LogRecord) {
        if self.0.is_empty() {
            return;
        }

        match record {
            LogRecord::Row(seen) => {
                if let Some(row) = &mut seen.row {
                    self.round_row(seen.entity, row);
                }
            }
            LogRecord::Command(exchange) => {
                let Some(reply) = &mut exchange.reply else { return };
                let more = reply.more_events.iter_mut().map(|more| &mut more.event);
                for (event, values) in reply.event.iter_mut().chain(more) {
                    self.round_fields(Owner::Event(event.0), values);
                }
                if let Some((error, values)) = &mut reply.error {
                    self.round_fields(Owner::Error(error.0), values);
                }
            }
            LogRecord::Unreadable(_) => {}
        }
    }

    pub(crate) fn round_row(&self, entity: EntityId, row: &mut Row) {
        self.round_fields(Owner::Entity(entity.0), &mut row.fields);
    }

    fn round_fields(&self, owner: Owner, values: &mut [Option<Value>]) {
        for (_, index) in self.0.range((owner, 0)..(owner, values.len())) {
            if let Some(Value::Timestamp(instant)) = &values[*index] {
                values[*index] = Some(Value::instant(instant.as_nanosecond().div_euclid(1_000_000)));
            }
        }
    }
}

/// Everything that an outcome writes to a field.
fn writes(system: &System) -> Vec<FieldWrite<'_>> {
    let mut writes = Vec::new();
    for command in &system.commands {
        for outcome in &command.outcomes {
            let mut add = |field, source| writes.push(FieldWrite { field, addressed: command.entity, source });

            for change in outcome.changes(command.entity) {
                change.sets.iter().for_each(|set| add((Owner::Entity(change.entity.0), set.field.0), &set.value));
            }
            for emission in outcome.emissions() {
                let sources = emission.payload.iter().enumerate();
                sources.for_each(|(index, source)| add((Owner::Event(emission.event.0), index), source));
            }
            if let Effect::Reject { error, payload } = &outcome.effect {
                payload.iter().enumerate().for_each(|(index, source)| add((Owner::Error(error.0), index), source));
            }
        }
    }
    writes
}

fn is_instant(system: &System, (owner, index): OwnedField) -> bool {
    let fields = match owner {
        Owner::Entity(id) => &system.entities[id].fields,
        Owner::Event(id) => &system.events[id].fields,
        Owner::Error(id) => &system.errors[id].fields,
    };
    *system.underlying_type(&fields[index].ty) == Type::Timestamp
}
