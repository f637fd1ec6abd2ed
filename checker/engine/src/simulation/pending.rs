//! Pending messages in proofs: the flags from which a rank concludes that a command is going to run.
//!
//! A command with `from` gets a hidden entity with the keys of the rows that it addresses, and one flag. Emitting the
//! event sets the flag of the addressed key, and each message that the command accepts for that key clears it. So
//! **while a flag is set, some message is owed.** The converse does not hold: of two messages, the first clears it.
//!
//! For `Confirm(id) on Order[id] from Charged`, a proof can then find and use the invariant "each order in `Asking` has
//! `pending Confirm[id]` set". No flag stays set without `Confirm` running, because only commands whose messages
//! [are sure to arrive](is_sure_to_arrive) get one.

use super::hidden_rows::{created, hidden_entity, hidden_field, input};
use crate::rules::emissions::{emitted_by, is_sure_to_arrive};
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{
    Command, CommandId, Emission, Entity, EntityId, Expr, Literal, Lookup, Path, Root, RuleKind, Slot, StateId, Step,
    System, Type, ValueExpr,
};

/// The commands that have flags, each with their entity.
#[derive(Default)]
pub(crate) struct PendingFlags(Vec<(CommandId, EntityId)>);

impl PendingFlags {
    /// Adds the flags to the system about which proofs reason, if some rule can have a use for them.
    pub(super) fn add_to(system: &mut System, declared: &System) -> Self {
        let mut flags = Self::default();
        if !declared.rules.iter().any(|rule| rule.kind == RuleKind::Eventually && rule.within.is_empty()) {
            return flags;
        }

        for id in (0..declared.commands.len()).map(CommandId).filter(|id| is_sure_to_arrive(declared, *id)) {
            let command = declared.command(id);
            let key = declared.entity(command.entity).key.clone();
            let flag = hidden_field("is_set", Type::Bool, command.name.at);
            let entity = hidden_entity(&format!("pending {}", command.name), key, vec![flag]);

            let entity_id = EntityId(system.entities.len());
            system.entities.push(Entity { pending_for: Some(id), ..entity });
            add_changes(system, declared, id, entity_id);
            flags.0.push((id, entity_id));
        }
        flags
    }

    /// Notes in a world that a message for a key is now owed to a command.
    pub(super) fn set(&self, world: &mut World, id: CommandId, key: &Value) {
        if let Some(entity) = self.entity_for(id) {
            world.put(entity, flag_row(key, true));
        }
    }

    /// Notes in a world that a command has accepted a message.
    pub(super) fn clear(&self, world: &mut World, id: CommandId, key: &Value) {
        if let Some(entity) = self.entity_for(id) {
            world.put(entity, flag_row(key, false));
        }
    }

    fn entity_for(&self, id: CommandId) -> Option<EntityId> {
        self.0.iter().find(|(command, _)| *command == id).map(|(_, entity)| *entity)
    }
}

/// Returns the key that a message with some values addresses.
pub(super) fn addressed_key(command: &Command, values: &[Option<Value>]) -> Value {
    Input::from_event(command, values).0.swap_remove(command.key_input).expect("a key is never absent")
}

fn flag_row(key: &Value, is_set: bool) -> Row {
    Row { key: key.clone(), state: StateId(0), fields: vec![Some(Value::Bool(is_set))] }
}

/// Lets the outcomes of a receiver clear its flags, and those that emit its event set them.
fn add_changes(system: &mut System, declared: &System, receiver_id: CommandId, entity: EntityId) {
    let receiver = declared.command(receiver_id);
    let event = receiver.from.as_ref().and_then(|from| from.event).expect("its messages arrive");
    let own_keys = [input(receiver.key_input), Path { root: Root::Row, steps: vec![Step::Slot(Slot::Key)] }];

    for (index, (command, with_flags)) in declared.commands.iter().zip(&mut system.commands).enumerate() {
        let is_receiver = CommandId(index) == receiver_id;
        for (outcome, with_flags) in command.outcomes.iter().zip(&mut with_flags.outcomes) {
            let key = emitted_by(command, outcome, event).and_then(|it| key_in(it.emission, receiver, entity));

            // If both changes turn out to have the same row, either may win, since a new message is owed.
            let sets_own_flag = key.as_ref().is_some_and(|key| own_keys.contains(key));
            let cleared = if is_receiver && !sets_own_flag { Some(own_keys[0].clone()) } else { None };
            let keys = cleared.map(|key| (key, false)).into_iter().chain(key.map(|key| (key, true)));
            let changes = keys.map(|(key, is_set)| {
                created(Lookup { entity, key }, [ValueExpr::Literal(Literal::Bool(is_set))], outcome.name.at)
            });
            with_flags.also.extend(changes);
        }
    }
}

/// Returns the key that an emitted message addresses; `None` if it is computed. That message then sets no flag.
fn key_in(emission: &Emission, receiver: &Command, entity: EntityId) -> Option<Path> {
    let fields = &receiver.from.as_ref()?.fields[receiver.key_input..];
    let operand = |field: &usize| match &emission.payload[*field] {
        ValueExpr::Path(path) => Some(Expr::Path(path.clone())),
        ValueExpr::Literal(constant) => Some(Expr::Literal(constant.clone())),
        _ => None,
    };

    let key = match (&receiver.inputs[receiver.key_input].ty, receiver.key_parts.len()) {
        (Type::Named(record), count @ 1..) => {
            Expr::Record(*record, fields[..count].iter().map(|field| operand(field).map(Some)).collect::<Option<_>>()?)
        }
        _ => operand(&fields[0])?,
    };
    Some(match key {
        Expr::Path(path) => path,
        built => Path { root: Root::Key(entity, built.into()), steps: vec![Step::Slot(Slot::Key)] },
    })
}
