//! Commands and outcomes.

use super::{
    ActorId, Conditional, Due, EntityId, ErrorId, EventId, Expr, Field, FieldId, Inbox, ListEdit, Literal, Lookup,
    MoveId, Name, OutcomeId, Path, Retained, Role, Root, Sources, SpanId, StateId, Step, System, Trigger, Type, TypeId,
    TypeKind,
};
use crate::sort::inserted;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// A command with all of its outcomes.
#[derive(Clone, Debug)]
pub struct Command {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The name as its author wrote it. In a machine, that is `send_end` for `SendEnd`, and `new` for `New`.
    pub written: Name,
    /// The paths in `#[derive(...)]`.
    pub derives: Vec<Name>,
    /// True if it is marked `pub` in a sealed machine.
    pub is_public: bool,
    /// The inputs.
    pub inputs: Vec<Field>,
    /// The entity of the addressed row.
    pub entity: EntityId,
    /// The index in `inputs` of the key of the addressed row.
    pub key_input: usize,
    /// The declared inputs from which the key is built after `on`, one for each of its fields. `inputs` has the whole
    /// key in their place. Empty if one input names the row.
    pub key_parts: Vec<Field>,
    /// The actors that may issue the command, in written order. Without any, every actor may.
    pub by: Vec<ActorId>,
    /// The timer that sends the command.
    pub due: Option<Due>,
    /// The event whose delivery sends the command.
    pub from: Option<Trigger>,
    /// The inputs that the sender copies from the addressed row, each with its field.
    pub reads: Vec<(usize, FieldId)>,
    /// The messages that the command delivers. Only [`System::with_messages`](super::System::with_messages) sets this.
    pub inbox: Option<Inbox>,
    /// The outcomes. The first one whose guard holds answers.
    pub outcomes: Vec<Outcome>,
    /// The outcomes that can answer in each state.
    pub answers: Answers,
}

impl Command {
    /// The outcome with this id.
    #[must_use]
    pub fn outcome(&self, id: OutcomeId) -> &Outcome {
        &self.outcomes[id.0]
    }

    /// The inputs that a request or an event gives: a built key is replaced by its parts.
    #[must_use]
    pub fn declared_inputs(&self) -> Cow<'_, [Field]> {
        if self.key_parts.is_empty() {
            return Cow::Borrowed(&self.inputs);
        }
        Cow::Owned([&self.inputs[..self.key_input], &self.key_parts, &self.inputs[self.key_input + 1..]].concat())
    }

    /// A command with the same inputs and one outcome, which has this guard and changes nothing. It turns a condition
    /// into a question for the tools that analyse guards.
    #[must_use]
    pub fn with_only_guard(&self, guard: Expr) -> Self {
        let outcome = Outcome {
            name: self.name.clone(),
            docs: String::new(),
            wire: String::new(),
            role: Role::Declared,
            written_sources: None,
            guard: Some(guard),
            guard_at: self.name.at,
            effect: Effect::Keep,
            sets: Vec::new(),
            clears: Vec::new(),
            also: Vec::new(),
            emits: Vec::new(),
        };
        Self { outcomes: vec![outcome], due: None, inbox: None, ..self.clone() }
    }

    /// All outcome ids, in declared order.
    pub fn outcome_ids(&self) -> impl Iterator<Item = OutcomeId> + use<> {
        (0..self.outcomes.len()).map(OutcomeId)
    }
}

/// The outcomes that can answer, by the state of the addressed row. Each list is in declared order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answers {
    /// The outcomes that can answer if the row does not exist.
    pub absent: Vec<OutcomeId>,
    /// The outcomes that can answer in each state, indexed by [`StateId`].
    pub states: Vec<Vec<OutcomeId>>,
}

impl Answers {
    /// The outcomes that can answer in `place`: a state, or `None` if the row does not exist.
    #[must_use]
    pub fn at(&self, place: Option<StateId>) -> &[OutcomeId] {
        match place {
            None => &self.absent,
            Some(state) => &self.states[state.0],
        }
    }
}

/// One possible result of a command.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The declared name, in snake case.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The name on the wire and in reports.
    pub wire: String,
    /// The reason why the command has it.
    pub role: Role,
    /// The states before the arrow, if it stands for a transition of a machine. The guard tests them too.
    pub written_sources: Option<Sources>,
    /// The guard. `None` is `otherwise`.
    pub guard: Option<Expr>,
    /// The location of the guard.
    pub guard_at: SpanId,
    /// The main effect on the addressed row.
    pub effect: Effect,
    /// The fields that are set, in declared order.
    pub sets: Vec<Assignment>,
    /// The fields that are cleared, in declared order.
    pub clears: Vec<FieldId>,
    /// The changes of other rows in the same step, in declared order.
    pub also: Vec<RelatedChange>,
    /// The events of the addressed row, in declared order.
    pub emits: Vec<Emission>,
}

impl Outcome {
    /// The changes of all rows: first that of the addressed row, whose entity is `own`.
    pub fn changes(&self, own: EntityId) -> impl Iterator<Item = Change<'_>> {
        let own = Change { entity: own, effect: &self.effect, sets: &self.sets, clears: &self.clears };
        std::iter::once(own).chain(self.also.iter().map(RelatedChange::change))
    }

    /// All value expressions of the outcome.
    pub fn sources(&self) -> impl Iterator<Item = &ValueExpr> {
        self.own_sources().chain(self.also.iter().flat_map(RelatedChange::sources))
    }

    /// The events of all rows.
    pub fn emissions(&self) -> impl Iterator<Item = &Emission> {
        self.emits.iter().chain(self.also.iter().flat_map(|also| &also.emits))
    }

    /// Returns true if the outcome declares other events than the first of the addressed row.
    #[must_use]
    pub fn has_more_events(&self) -> bool {
        self.emits.len() > 1 || self.also.iter().any(|also| !also.emits.is_empty())
    }

    /// The value expressions outside `also`: no row is bound in them.
    pub fn own_sources(&self) -> impl Iterator<Item = &ValueExpr> {
        let reported = match &self.effect {
            Effect::Reject { payload, .. } => payload.as_slice(),
            _ => &[],
        };
        let emitted = self.emits.iter().flat_map(|emission| &emission.payload);
        self.sets.iter().map(|set| &set.value).chain(emitted).chain(reported)
    }

    /// Returns true if the outcome may create, change or delete a row.
    #[must_use]
    pub fn changes_rows(&self) -> bool {
        !matches!(self.effect, Effect::Keep | Effect::Reject { .. }) || !self.also.is_empty()
    }

    /// Returns true if the outcome reports an error. It changes nothing then.
    #[must_use]
    pub fn is_rejection(&self) -> bool {
        matches!(self.effect, Effect::Reject { .. })
    }

    /// The executed move, if there is one.
    #[must_use]
    pub fn taken_move(&self) -> Option<MoveId> {
        match self.effect {
            Effect::Move(id) => Some(id),
            _ => None,
        }
    }
}

/// The main effect on a row.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Creates the row in this state.
    Create(StateId),
    /// Executes a move.
    Move(MoveId),
    /// Sets or clears fields and leaves the state as it is.
    Update,
    /// Succeeds and leaves the row as it is.
    Keep,
    /// Deletes the row.
    Delete,
    /// Fails with an error. Changes nothing and emits nothing.
    Reject {
        /// The error.
        error: ErrorId,
        /// One value for each field of the error, in declared order.
        payload: Vec<ValueExpr>,
    },
}

impl Effect {
    /// Returns true if the effect creates the row.
    #[must_use]
    pub fn creates(&self) -> bool {
        matches!(self, Self::Create(_))
    }

    /// The state of the new row, if the effect creates one.
    #[must_use]
    pub fn created_state(&self) -> Option<StateId> {
        if let Self::Create(state) = self { Some(*state) } else { None }
    }
}

/// The change of one row, or of each row that satisfies a condition.
#[derive(Clone, Copy, Debug)]
pub struct Change<'a> {
    /// The entity of the row.
    pub entity: EntityId,
    /// The main effect.
    pub effect: &'a Effect,
    /// The fields that are set.
    pub sets: &'a [Assignment],
    /// The fields that are cleared.
    pub clears: &'a [FieldId],
}

/// A change of rows that the command does not address (`also`). It happens in the same step, and all values are read
/// before the step.
#[derive(Clone, Debug)]
pub struct RelatedChange {
    /// The changed rows.
    pub target: Target,
    /// The main effect: create, move, update or delete. The analysis guarantees that it is possible whenever the outcome
    /// answers, and that no row is changed twice in one step.
    pub effect: Effect,
    /// The fields that are set, in declared order.
    pub sets: Vec<Assignment>,
    /// The fields that are cleared, in declared order.
    pub clears: Vec<FieldId>,
    /// The events of each row, in declared order.
    pub emits: Vec<Emission>,
    /// The location of the change.
    pub at: SpanId,
}

impl RelatedChange {
    /// The change of each row.
    #[must_use]
    pub fn change(&self) -> Change<'_> {
        Change { entity: self.entity(), effect: &self.effect, sets: &self.sets, clears: &self.clears }
    }

    /// The value expressions of the assignments and of the events.
    pub fn sources(&self) -> impl Iterator<Item = &ValueExpr> {
        self.sets.iter().map(|set| &set.value).chain(self.emits.iter().flat_map(|emission| &emission.payload))
    }

    /// The entity of the rows.
    #[must_use]
    pub fn entity(&self) -> EntityId {
        match &self.target {
            Target::One(lookup) => lookup.entity,
            Target::Each { entity, .. } => *entity,
        }
    }
}

/// The rows that a [`RelatedChange`] changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// `also Version[self.version] { ... }`: the row with this key. Value expressions read it as
    /// [`Root::Other`](super::Root::Other) with the same lookup.
    One(Lookup),
    /// `also each c in Context: condition { ... }`: every row that satisfies the condition. The condition and the
    /// value expressions read the row as [`Root::Bound`](super::Root::Bound) of depth 0.
    Each {
        /// The entity.
        entity: EntityId,
        /// The condition.
        condition: Expr,
    },
}

/// An assignment to a field.
#[derive(Clone, Debug)]
pub struct Assignment {
    /// The field.
    pub field: FieldId,
    /// The new value.
    pub value: ValueExpr,
    /// The location of the assignment.
    pub at: SpanId,
}

/// An emitted event.
#[derive(Clone, Debug)]
pub struct Emission {
    /// The event.
    pub event: EventId,
    /// One value for each field of the event, in declared order.
    pub payload: Vec<ValueExpr>,
}

/// A value expression. Fields of rows are read *before* the change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ValueExpr {
    /// A constant.
    Literal(Literal),
    /// An input or a stored field. If it is absent, so is the value.
    Path(Path),
    /// A record, with its fields in declared order.
    Record(TypeId, Vec<ValueExpr>),
    /// A computed value. A number is in the range of its field. A [condition](Expr::is_condition) is a `Bool`; it has
    /// no quantifier, and does not test the state of the addressed row.
    Number(Box<Expr>),
    /// Absent.
    Absent,
    /// A list or a set, which is a path, the empty constant or [`ValueExpr::Retained`], after some edits. No part is ever absent or conditional.
    List(Box<ValueExpr>, Vec<(ListEdit, ValueExpr)>),
    /// One of two values. Only the chosen one is evaluated.
    If(Box<Conditional>),
    /// A stored list or set without the elements that fail a condition.
    Retained(Box<Retained>),
}

/// For each field of a key that is built after `on`: its wire name, and that of its declared input.
#[must_use]
pub fn key_sources<'a>(system: &'a System, command: &'a Command) -> BTreeMap<&'a str, &'a str> {
    let Some(TypeKind::Record(fields)) = system.underlying_kind(system.identity(command.entity)) else {
        return BTreeMap::new();
    };
    inserted(fields.iter().zip(&command.key_parts).map(|(field, part)| (field.wire.as_str(), part.wire.as_str())))
}

/// The path to each of the [declared inputs](Command::declared_inputs).
#[must_use]
pub fn declared_paths(command: &Command) -> Vec<Path> {
    let mut paths: Vec<_> =
        (0..command.inputs.len()).map(|index| Path { root: Root::Input, steps: vec![Step::Input(index)] }).collect();
    if !command.key_parts.is_empty() {
        let key = paths[command.key_input].clone();
        let parts = (0..command.key_parts.len()).map(|index| key.extended(&[Step::Field(index)]));
        paths.splice(command.key_input..=command.key_input, parts);
    }
    paths
}

/// Makes the values of `inputs` from those of the [declared inputs](Command::declared_inputs).
pub fn with_built_key<T>(
    command: &Command,
    declared: impl Iterator<Item = T>,
    build: impl FnOnce(TypeId, Vec<T>) -> T,
) -> Vec<T> {
    let mut values: Vec<T> = declared.collect();
    if let (Type::Named(record), count @ 1..) = (&command.inputs[command.key_input].ty, command.key_parts.len()) {
        let parts = values.drain(command.key_input..command.key_input + count).collect();
        values.insert(command.key_input, build(*record, parts));
    }
    values
}

/// Returns true if some command receives an event of an outcome.
#[must_use]
pub fn sends_message(system: &super::System, outcome: &Outcome) -> bool {
    let receivers = &system.commands;
    outcome.emissions().any(|emission| receivers.iter().any(|command| command.comes_from(emission.event)))
}
