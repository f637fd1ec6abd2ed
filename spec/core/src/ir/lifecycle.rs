//! Entities: keys, fields, states, moves, and the facts that hold in each state.

use super::{Effect, Field, FieldId, MoveId, Name, StateId, TableMapping};
use std::collections::BTreeSet;

/// An entity.
#[derive(Clone, Debug)]
pub struct Entity {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The paths in `#[derive(...)]`, which the enum of its states gets.
    pub derives: Vec<Name>,
    /// The key.
    pub key: Field,
    /// The stored fields, without the key.
    pub fields: Vec<Field>,
    /// The states.
    pub states: Vec<State>,
    /// The named groups of states.
    pub groups: Vec<StateGroup>,
    /// The initial states, in declared order. There is at least one.
    pub initial: Vec<StateId>,
    /// The claim `resettable`, if the entity has it.
    pub resettable: Option<Resettable>,
    /// The permitted transitions.
    pub moves: Vec<Move>,
    /// The facts that hold in each state, indexed by [`StateId`]. `None` if no row can be in the state.
    pub facts: Vec<Option<Facts>>,
    /// The storage mapping, if a `table` item declares one.
    pub table: Option<TableMapping>,
    /// True if the author did not declare the entity: its rows hold the messages of a
    /// [`LoweredSystem`](super::LoweredSystem).
    pub is_hidden: bool,
    /// For a hidden entity of the proofs, the command for which it notes whether a message is pending. It has the keys
    /// of the rows that the command addresses.
    pub pending_for: Option<super::CommandId>,
}

/// The claim that every row of an entity can return to an initial state from each state that is not final.
#[derive(Clone, Debug)]
pub struct Resettable {
    /// The location of the keyword.
    pub at: super::SpanId,
    /// The bounds to which the claim is limited, as in [`Rule::within`](super::Rule::within).
    pub within: Vec<usize>,
}

impl Entity {
    /// Returns true if the entity is `resettable`, in all bounds or in some.
    #[must_use]
    pub fn is_resettable(&self) -> bool {
        self.resettable.is_some()
    }

    /// Returns true if the entity is `resettable` in the bound with this index.
    #[must_use]
    pub fn is_resettable_within(&self, bound: usize) -> bool {
        self.resettable.as_ref().is_some_and(|claim| claim.within.is_empty() || claim.within.contains(&bound))
    }

    /// The state with this id.
    #[must_use]
    pub fn state(&self, id: StateId) -> &State {
        &self.states[id.0]
    }

    /// The move with this id.
    #[must_use]
    pub fn move_(&self, id: MoveId) -> &Move {
        &self.moves[id.0]
    }

    /// The field with this id.
    #[must_use]
    pub fn field(&self, id: FieldId) -> &Field {
        &self.fields[id.0]
    }

    /// All state ids, in declared order.
    pub fn state_ids(&self) -> impl Iterator<Item = StateId> + use<> {
        (0..self.states.len()).map(StateId)
    }

    /// Returns true for an initial state.
    #[must_use]
    pub fn is_initial(&self, state: StateId) -> bool {
        self.initial.contains(&state)
    }

    /// Returns true if no other state is initial. A plain `create` then means this one.
    #[must_use]
    pub fn is_only_initial(&self, state: StateId) -> bool {
        self.initial == [state]
    }

    /// Returns true if a move leads from `from` to `to`.
    #[must_use]
    pub fn may_become(&self, from: StateId, to: StateId) -> bool {
        self.moves.iter().any(|mv| mv.to == to && mv.from.contains(&from))
    }
}

/// Returns the state into which an effect creates or moves a row.
#[must_use]
pub fn entered_state(entity: &Entity, effect: &Effect) -> Option<StateId> {
    match effect {
        Effect::Create(initial) => Some(*initial),
        Effect::Move(id) => Some(entity.move_(*id).to),
        Effect::Update | Effect::Keep | Effect::Delete | Effect::Reject { .. } => None,
    }
}

/// A state of an entity.
#[derive(Clone, Debug)]
pub struct State {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// True if the state is declared `final`: no move leaves it.
    pub is_final: bool,
    /// The name on the wire.
    pub wire: String,
}

/// A name for several states. Moves and conditions contain the states themselves.
#[derive(Clone, Debug)]
pub struct StateGroup {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The states.
    pub states: BTreeSet<StateId>,
}

/// A permitted transition.
#[derive(Clone, Debug)]
pub struct Move {
    /// The declared name, in snake case.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The name on the wire and in reports.
    pub wire: String,
    /// The states in which the move starts.
    pub from: BTreeSet<StateId>,
    /// The state in which the move ends.
    pub to: StateId,
}

/// A column of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Slot {
    /// The key.
    Key,
    /// A stored field.
    Field(FieldId),
    /// The state.
    State,
}

/// The facts about a row in one state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Facts {
    /// One fact for each field of the entity, indexed by [`FieldId`].
    pub fields: Vec<Fact>,
}

/// A fact about a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The presence of the field.
    pub presence: Presence,
    /// The known values of the field if it is present.
    pub value: Known,
}

/// The presence of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// Always absent.
    Absent,
    /// Always present.
    Present,
    /// Unknown.
    Either,
}

/// The known values of a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Known {
    /// Nothing is known.
    Any,
    /// This Boolean.
    Bool(bool),
    /// An integer in this set.
    Int(IntSet),
    /// One of these variants, by index.
    Enum(BTreeSet<usize>),
    /// A record, with a fact for each field.
    Record(Vec<Fact>),
}

/// A set of 64-bit integers: sorted, disjoint, non-adjacent inclusive ranges.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IntSet {
    /// The ranges, ascending.
    pub ranges: Vec<(i128, i128)>,
}

/// The names of the initial states for a message: `` `A` or `B` ``.
#[must_use]
pub fn initial_names(entity: &Entity) -> String {
    entity.initial.iter().map(|state| format!("`{}`", entity.state(*state).name)).collect::<Vec<_>>().join(" or ")
}
