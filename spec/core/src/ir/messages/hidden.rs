//! The hidden entities, and their rows in each bound.
//!
//! There are three kinds: the slots of a mailbox, the keys of a receiver, and the transaction. Their rows exist in every
//! world. The ids below, and the states in [`Inbox`], are positions in the lists of the function that adds the entity.

use super::Inbox;
use crate::ir::{
    Bound, Command, CommandId, Entity, EntityId, Fact, Facts, Field, FirstRow, Known, Literal, Move, MoveId, Name,
    Presence, SpanId, Start, State, StateId, System, Type,
};
use crate::sort::inserted;

/// The first state of each hidden entity.
pub(super) const FREE: StateId = StateId(0);
/// The message waits for its delivery.
pub(crate) const WAITING: StateId = StateId(1);
/// The message has been accepted. It may be repeated.
pub(super) const DONE: StateId = StateId(2);
/// The message has been accepted, and an equal one waits.
pub(super) const AGAIN: StateId = StateId(3);

// The moves of a slot.
pub(super) const SEND: MoveId = MoveId(0);
pub(super) const ACCEPT: MoveId = MoveId(1);
pub(super) const SEND_AGAIN: MoveId = MoveId(2);
pub(super) const DELETE: MoveId = MoveId(3);

// The moves of the keys.
pub(super) const OVERFLOW: MoveId = MoveId(0);
pub(super) const GO_ASTRAY: MoveId = MoveId(1);
pub(super) const ROLL_BACK: MoveId = MoveId(2);
pub(super) const MERGE: MoveId = MoveId(3);

/// The states of the keys in which no message has been lost.
pub(super) const INTACT: [StateId; 2] = [FREE, Inbox::MERGED];

/// Some commands of an event have accepted it, and the others have to follow.
pub(crate) const OPEN: StateId = StateId(1);

// The moves of the transaction.
pub(super) const BEGIN: MoveId = MoveId(0);
pub(super) const COMMIT: MoveId = MoveId(1);

/// Adds the slots for the messages of a command, as many as each bound says.
pub(super) fn add_slots(system: &mut System, command: &Command, id: CommandId, fields: Vec<Field>) -> EntityId {
    let moves: [(_, &[_], _); 4] = [
        ("send", &[FREE], WAITING),
        ("accept", &[WAITING, AGAIN], DONE),
        ("send_again", &[WAITING, DONE, AGAIN], AGAIN),
        ("delete", &[WAITING], FREE),
    ];
    let name = named(&format!("{} message", command.name), command.name.at);
    let slots = entity(name, Type::Int, fields, &["Free", "Waiting", "Done", "Again"], &moves);

    add_entity(system, slots, |bound| (1..).take(bound.messages[id.0]).map(Literal::Int).collect())
}

/// Adds a row for each key to which a bound sends a command.
pub(super) fn add_keys(system: &mut System, command: &Command, id: CommandId) -> EntityId {
    let moves: [(_, &[_], _); 4] = [
        ("overflow", &INTACT, Inbox::FULL),
        ("go_astray", &INTACT, Inbox::STRAY),
        ("roll_back", &INTACT, Inbox::ROLLED_BACK),
        ("merge", &[FREE], Inbox::MERGED),
    ];
    let name = named(&format!("{} key", command.name), command.name.at);
    let key = system.identity(command.entity).clone();
    let keys = entity(name, key, Vec::new(), &["Open", "Full", "Stray", "RolledBack", "Merged"], &moves);

    add_entity(system, keys, |bound| bound.inputs[id.0][command.key_input].iter().flatten().cloned().collect())
}

/// Adds the row with the key 1 that says whether a transaction is open.
pub(super) fn add_transaction(system: &mut System) -> EntityId {
    let moves: [(_, &[_], _); 2] = [("begin", &[FREE], OPEN), ("commit", &[OPEN], FREE)];
    let name = named("the transaction", system.name.at);
    let transaction = entity(name, Type::Int, Vec::new(), &["Closed", "Open"], &moves);

    add_entity(system, transaction, |_| vec![Literal::Int(1)])
}

/// Adds an entity whose rows exist in every world.
fn add_entity(system: &mut System, entity: Entity, keys: impl Fn(&Bound) -> Vec<Literal>) -> EntityId {
    let id = EntityId(system.entities.len());
    let fields = vec![vec![None]; entity.fields.len()];
    let row = |key: &Literal| FirstRow { entity: id, key: key.clone(), states: vec![FREE], fields: fields.clone() };

    for bound in &mut system.bounds {
        let keys = keys(bound);
        if bound.start.is_empty() {
            bound.start.push(Start { at: entity.name.at, rows: Vec::new() });
        }
        bound.start.iter_mut().for_each(|start| start.rows.extend(keys.iter().map(row)));
        bound.keys.push(keys);
        bound.late.push(0);
    }

    system.entities.push(entity);
    id
}

fn entity(name: Name, key: Type, fields: Vec<Field>, states: &[&str], moves: &[(&str, &[StateId], StateId)]) -> Entity {
    let at = name.at;
    let state =
        |name: &&str| State { name: named(name, at), docs: String::new(), is_final: false, wire: (*name).into() };
    let move_ = |(name, from, to): &(&str, &[StateId], StateId)| Move {
        name: named(name, at),
        docs: String::new(),
        wire: (*name).into(),
        from: inserted(from.iter().copied()),
        to: *to,
    };
    let unknown = Facts { fields: vec![Fact { presence: Presence::Either, value: Known::Any }; fields.len()] };
    Entity {
        name,
        docs: String::new(),
        key: Field { optional: false, ..field("its key", key, at) },
        fields,
        states: states.iter().map(state).collect(),
        groups: Vec::new(),
        initial: vec![FREE],
        derives: Vec::new(),
        resettable: None,
        moves: moves.iter().map(move_).collect(),
        facts: vec![Some(unknown); states.len()],
        table: None,
        is_hidden: true,
        pending_for: None,
    }
}

/// Creates a name. One with a space cannot be the name of a declared item.
pub(super) fn named(text: &str, at: SpanId) -> Name {
    Name { text: text.to_owned(), at }
}

/// Creates an optional field.
pub(super) fn field(name: &str, ty: Type, at: SpanId) -> Field {
    Field { name: named(name, at), ty, optional: true, wire: name.to_owned(), docs: String::new(), column: None }
}
