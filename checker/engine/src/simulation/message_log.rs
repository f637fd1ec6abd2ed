//! Messages in proofs: the set of emitted events, which only grows.
//!
//! Each event that sends a command gets a hidden entity, its *log*. Emitting the event adds a row to it, and the command
//! answers only if its inputs are those of some row. Nothing says in which order, how often or how late a message is
//! delivered, so every real run is one of this system. Invariants about a log relate a message to the rows of its sender
//! and its receiver. A proof without such an invariant holds whatever inputs a `from` command gets.
//!
//! For example, `emit Paid { order }` adds a row to the log `emitted Paid`. A command `from Paid` gets a further input
//! that names a row of that log, and the guard that this row exists and has the command's `order`.
//!
//! The solver chooses the key of a new row. It may replace an older row, which only adds runs. No interpreter executes
//! these commands: a [simulation](super::simulation) executes the declared ones, and fills the logs itself.

use super::hidden_rows::{created, hidden_entity, hidden_field, input};
use super::pending::PendingFlags;
use crate::rules::emissions::{EmittedBy, emissions_of, emitted_by};
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::build::{all, any, compare};
use selvedge_spec::ir::{
    Command, Comparison, Entity, EntityId, EventId, Expr, Field, FieldId, Lookup, LoweredSystem, Path, Root, Slot,
    StateId, Step, System, Type, ValueExpr, declared_paths,
};
use std::sync::Arc;

/// The logs of a declaration.
#[derive(Default)]
pub(crate) struct MessageLogs {
    of_events: Vec<MessageLog>,
    pub(super) pending: PendingFlags,
}

struct MessageLog {
    event: EventId,
    entity: EntityId,
    /// The entities whose rows emit the event without naming themselves in it. After the fields of the event, a row of
    /// the log has a key for each.
    senders: Vec<EntityId>,
}

/// Lists the rows of a world without those of the logs, whose entities are numbered after the declared ones.
pub(crate) fn declared_rows<'w>(
    declared: &System,
    world: &'w World,
) -> impl Iterator<Item = (EntityId, &'w Row)> + use<'w> {
    let entities = declared.entities.len();
    world.all_rows().filter(move |(entity, _)| entity.0 < entities)
}

impl MessageLogs {
    /// Returns the system about which proofs reason, and its logs. Declared ids stay as they are.
    pub(crate) fn add_to(declared: &Arc<LoweredSystem>) -> (Arc<LoweredSystem>, Self) {
        let mut logs = Self::default();
        if declared.commands.iter().all(|command| command.from.is_none()) {
            return (Arc::clone(declared), logs);
        }

        let mut system = LoweredSystem::new(Arc::new(System::clone(declared)), System::clone(declared));
        for event in (0..declared.events.len()).map(EventId) {
            if declared.commands.iter().any(|command| command.comes_from(event)) {
                let log =
                    MessageLog { event, entity: EntityId(system.entities.len()), senders: senders(declared, event) };
                system.entities.push(log.to_entity(declared));
                logs.of_events.push(log);
            }
        }

        for command in &mut system.commands {
            for log in &logs.of_events {
                log.require_row(command, declared);
                log.add_rows(command);
            }
        }
        logs.pending = PendingFlags::add_to(&mut system, declared);
        (Arc::new(system), logs)
    }

    /// Adds an event that a row has emitted to the logs in a world.
    pub(crate) fn record(
        &self,
        world: &mut World,
        event: EventId,
        values: &[Option<Value>],
        sender: &(EntityId, Value),
    ) {
        let Some(log) = self.of_events.iter().find(|log| log.event == event) else { return };
        let (sender_entity, key) = sender;
        let sender_keys =
            log.senders.iter().map(|entity| if entity == sender_entity { Some(key.clone()) } else { None });
        let fields: Vec<_> = values.iter().cloned().chain(sender_keys).collect();

        if world.rows(log.entity).all(|row| row.fields != fields) {
            let number = world.rows(log.entity).len() as i128;
            world.put(log.entity, Row { key: Value::Int(number), state: StateId(0), fields });
        }
    }
}

impl MessageLog {
    fn to_entity(&self, system: &System) -> Entity {
        let event = &system.events[self.event.0];
        let at = event.name.at;

        let mut fields = event.fields.clone();
        for sender in &self.senders {
            fields.push(self.sender_field(system, *sender, &fields));
        }

        hidden_entity(&format!("emitted {}", event.name), hidden_field("its number", Type::Int, at), fields)
    }

    /// Creates the field for the key of a sender, with a name that none of the `earlier` fields has. It is optional if
    /// rows of another entity emit the event too.
    fn sender_field(&self, system: &System, sender: EntityId, earlier: &[Field]) -> Field {
        let mut name = if self.senders.len() == 1 {
            "sender".to_owned()
        } else {
            format!("sender_{}", system.entity(sender).name)
        };
        while earlier.iter().any(|field| field.name.text == name) {
            name.push('_');
        }

        let optional = emissions_of(system, self.event).any(|emitted| emitted.entity != sender);
        Field { optional, ..hidden_field(&name, Type::Ref(sender), system.events[self.event.0].name.at) }
    }

    /// Lets a command that comes from the event answer only with the inputs of a row of the log.
    fn require_row(&self, command: &mut Command, system: &System) {
        if !command.comes_from(self.event) {
            return;
        }
        let Some(from) = command.from.clone() else { return };
        let row = Root::Other(Box::new(self.add_row_input(command, "the delivered")));

        let mut tests = vec![Expr::Exists(row.clone(), true)];
        for (index, (field, received)) in from.fields.iter().zip(declared_paths(command)).enumerate() {
            let sent = Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(FieldId(*field)))] };
            let is_optional =
                command.declared_inputs()[index].optional || system.events[self.event.0].fields[*field].optional;
            tests.push(if is_optional { equal_or_both_absent(&sent, &received) } else { equal(&sent, &received) });
        }

        for outcome in &mut command.outcomes {
            outcome.guard = Some(all(tests.iter().cloned().chain(outcome.guard.take())));
        }
    }

    /// Lets each outcome that emits the event add a row to the log.
    fn add_rows(&self, command: &mut Command) {
        let values_of = |outcome| emitted_by(command, outcome, self.event).map(|emitted| self.values(&emitted));
        let values: Vec<_> = command.outcomes.iter().map(values_of).collect();
        if values.iter().all(Option::is_none) {
            return;
        }

        let row = self.add_row_input(command, "the new");
        for (outcome, values) in command.outcomes.iter_mut().zip(values) {
            let Some(values) = values else { continue };
            outcome.also.push(created(row.clone(), values, outcome.name.at));
        }
    }

    /// Lists the fields of the row that an emission adds to the log: its payload, and then the keys of `senders`.
    fn values(&self, emitted: &EmittedBy<'_>) -> Vec<ValueExpr> {
        let key = |sender: &EntityId| {
            if *sender == emitted.entity { ValueExpr::Path(emitted.key.clone()) } else { ValueExpr::Absent }
        };
        emitted.emission.payload.iter().cloned().chain(self.senders.iter().map(key)).collect()
    }

    /// Adds an input to a command that chooses a row of the log, and returns that row.
    fn add_row_input(&self, command: &mut Command, which: &str) -> Lookup {
        let name = format!("{which} message {}", self.event.0);
        command.inputs.push(hidden_field(&name, Type::Int, command.name.at));
        Lookup { entity: self.entity, key: input(command.inputs.len() - 1) }
    }
}

/// Lists the entities whose rows emit an event without their key among its fields.
fn senders(system: &System, event: EventId) -> Vec<EntityId> {
    let is_unnamed = |emitted: &EmittedBy<'_>| {
        let own_key = Path { root: Root::Row, steps: vec![Step::Slot(Slot::Key)] };
        let keys = [emitted.key.clone(), own_key].map(ValueExpr::Path);
        !emitted.emission.payload.iter().any(|value| keys.contains(value))
    };
    let mut senders: Vec<_> = emissions_of(system, event).filter(is_unnamed).map(|emitted| emitted.entity).collect();
    senders.sort();
    senders.dedup();
    senders
}

fn equal(one: &Path, other: &Path) -> Expr {
    compare(Comparison::Eq, Expr::Path(one.clone()), Expr::Path(other.clone()))
}

fn equal_or_both_absent(one: &Path, other: &Path) -> Expr {
    let is_absent = |path: &Path| Expr::Is(path.clone(), false);
    let is_present = |path: &Path| Expr::Is(path.clone(), true);
    any([all([is_absent(one), is_absent(other)]), all([is_present(one), is_present(other), equal(one, other)])])
}
