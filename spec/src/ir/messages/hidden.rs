//! The hidden entities of an inbox, and expressions about their rows.

use super::{Inbox, emission};
use crate::ir::{
    CommandId, Comparison, Effect, Entity, EntityId, Expr, Fact, Facts, Field, FieldId, FirstRow, Known, Literal, Move,
    MoveId, Name, Path, Presence, RelatedChange, Root, Slot, SpanId, Start, State, StateId, Step, System, Target, Type,
};

/// The first state of slots and of keys.
pub(super) const FREE: StateId = StateId(0);
/// The message has never been accepted.
pub(super) const WAITING: StateId = StateId(1);
/// The message has been accepted. It may be repeated.
pub(super) const DONE: StateId = StateId(2);
/// The message has been accepted, and an equal one has been emitted since.
pub(super) const AGAIN: StateId = StateId(3);

pub(super) const SEND: MoveId = MoveId(0);
pub(super) const ACCEPT: MoveId = MoveId(1);
pub(super) const SEND_AGAIN: MoveId = MoveId(2);

pub(super) const OVERFLOW: MoveId = MoveId(0);
pub(super) const GO_ASTRAY: MoveId = MoveId(1);
pub(super) const LOSE_COUNT: MoveId = MoveId(2);

/// Adds the entities of a command's inbox, and their rows in each bound.
pub(super) fn add_inbox(system: &mut System, id: CommandId) -> Inbox {
    let command = system.command(id).clone();
    let at = command.name.at;
    let outcomes = system.commands.iter().flat_map(|emitter| emitter.outcomes.iter().map(move |it| (emitter, it)));
    let rows = outcomes.filter_map(|(emitter, outcome)| emission::origin(emitter, outcome, &command));
    let mut origins: Vec<EntityId> = rows.map(|(entity, _)| entity).filter(|id| !system.is_outside(*id)).collect();
    origins.sort();
    origins.dedup();
    let inputs = command.inputs.iter().map(|input| field(input.name.as_str(), input.ty.clone(), at));
    let origin = |id: &EntityId| field(&format!("from {}", system.entity(*id).name), system.identity(*id).clone(), at);
    let several = origins.first().map(|_| field("several copies", Type::Bool, at));
    let fields = inputs.chain(origins.iter().map(origin)).chain(several).collect();
    let moves: [(_, &[_], _); 3] =
        [("send", &[FREE], WAITING), ("accept", &[WAITING, AGAIN], DONE), ("send_again", &[DONE], AGAIN)];
    let name = named(&format!("{} message", command.name), at);
    let slots = entity(name, Type::Int, fields, &["Free", "Waiting", "Done", "Again"], &moves);
    let moves: [(_, &[_], _); 3] = [
        ("overflow", &[FREE], Inbox::FULL),
        ("go_astray", &[FREE], Inbox::STRAY),
        ("lose_count", &[FREE], Inbox::UNCOUNTED),
    ];
    let name = named(&format!("{} key", command.name), at);
    let keys = entity(
        name,
        system.identity(command.entity).clone(),
        Vec::new(),
        &["Open", "Full", "Stray", "Uncounted"],
        &moves,
    );
    let first = system.entities.len();
    for bound in &mut system.bounds {
        let numbers: Vec<_> = (1..).take(bound.messages[id.0]).map(Literal::Int).collect();
        let addressed: Vec<_> = bound.inputs[id.0][command.key_input].iter().flatten().cloned().collect();
        if bound.start.is_empty() {
            bound.start.push(Start { at, rows: Vec::new() });
        }
        for (entity, keys, fields) in [(first, numbers, slots.fields.len()), (first + 1, addressed, 0)] {
            let row = |key: &Literal| FirstRow {
                entity: EntityId(entity),
                key: key.clone(),
                states: vec![FREE],
                fields: vec![vec![None]; fields],
            };
            bound.start.iter_mut().for_each(|start| start.rows.extend(keys.iter().map(row)));
            bound.keys.push(keys);
            bound.late.push(0);
        }
    }
    system.entities.extend([slots, keys]);
    let (slots, keys) = (EntityId(first), EntityId(first + 1));
    Inbox { slots, keys, inputs: command.inputs.len(), is_owed: Expr::Any(Vec::new()), origins }
}

fn entity(name: Name, key: Type, fields: Vec<Field>, states: &[&str], moves: &[(&str, &[StateId], StateId)]) -> Entity {
    let at = name.at;
    let state =
        |name: &&str| State { name: named(name, at), docs: String::new(), is_final: false, wire: (*name).into() };
    let move_ = |(name, from, to): &(&str, &[StateId], StateId)| Move {
        name: named(name, at),
        docs: String::new(),
        wire: (*name).into(),
        from: from.iter().copied().collect(),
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
        initial: FREE,
        is_resettable: false,
        moves: moves.iter().map(move_).collect(),
        facts: vec![Some(unknown); states.len()],
        table: None,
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

pub(super) fn column(row: &Root, index: usize) -> Path {
    Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(FieldId(index)))] }
}

pub(super) fn key(row: &Root) -> Path {
    Path { root: row.clone(), steps: vec![Step::Slot(Slot::Key)] }
}

pub(super) fn is_in(row: &Root, states: &[StateId]) -> Expr {
    Expr::In(row.clone(), states.iter().copied().collect())
}

pub(super) fn compare(comparison: Comparison, left: Path, right: Path) -> Expr {
    Expr::Compare(comparison, Box::new(Expr::Path(left)), Box::new(Expr::Path(right)))
}

/// `also each row in entity: condition { move taken }`
pub(super) fn change_each(entity: EntityId, condition: Expr, taken: MoveId, at: SpanId) -> RelatedChange {
    let target = Target::Each { entity, condition };
    RelatedChange { target, effect: Effect::Move(taken), sets: Vec::new(), clears: Vec::new(), emits: Vec::new(), at }
}
