//! The parts from which proofs build their hidden entities for messages, and the emissions that change these.

use selvedge_spec::ir::{
    Assignment, Command, Effect, Emission, Entity, EntityId, EventId, Fact, Facts, Field, FieldId, Known, Lookup, Name,
    Outcome, Path, Presence, RelatedChange, Root, SpanId, State, StateId, Step, System, Target, Type, ValueExpr,
};

/// An event in an outcome, with the row that emits it.
pub(super) struct EmittedBy<'o> {
    pub(super) emission: &'o Emission,
    pub(super) entity: EntityId,
    pub(super) key: Path,
}

pub(super) fn emissions_of(system: &System, event: EventId) -> impl Iterator<Item = EmittedBy<'_>> {
    let outcomes = system.commands.iter().flat_map(|command| command.outcomes.iter().map(move |it| (command, it)));
    outcomes.filter_map(move |(command, outcome)| emitted_by(command, outcome, event))
}

/// Finds an event in an outcome. If the event sends a command, the analysis allows it only once in an outcome, and
/// never within `also each`.
pub(super) fn emitted_by<'o>(command: &Command, outcome: &'o Outcome, event: EventId) -> Option<EmittedBy<'o>> {
    if let Some(emission) = outcome.emits.iter().find(|emission| emission.event == event) {
        return Some(EmittedBy { emission, entity: command.entity, key: input(command.key_input) });
    }

    outcome.also.iter().find_map(|also| {
        let emission = also.emits.iter().find(|emission| emission.event == event)?;
        let Target::One(row) = &also.target else { unreachable!("`also each` emits no message") };
        Some(EmittedBy { emission, entity: row.entity, key: row.key.clone() })
    })
}

pub(super) fn input(index: usize) -> Path {
    Path { root: Root::Input, steps: vec![Step::Input(index)] }
}

/// Creates a name. One with a space cannot be the name of a declared item.
fn hidden_name(text: &str, at: SpanId) -> Name {
    Name { text: text.to_owned(), at }
}

pub(super) fn hidden_field(name: &str, ty: Type, at: SpanId) -> Field {
    Field { name: hidden_name(name, at), ty, optional: false, wire: name.to_owned(), docs: String::new(), column: None }
}

/// Creates an entity with one state.
pub(super) fn hidden_entity(name: &str, key: Field, fields: Vec<Field>) -> Entity {
    let at = key.name.at;
    let state = State { name: hidden_name("Sent", at), docs: String::new(), is_final: true, wire: "Sent".into() };
    let unknown = Facts { fields: vec![Fact { presence: Presence::Either, value: Known::Any }; fields.len()] };
    Entity {
        name: hidden_name(name, at),
        docs: String::new(),
        key,
        fields,
        states: vec![state],
        groups: Vec::new(),
        initial: vec![StateId(0)],
        derives: Vec::new(),
        resettable: None,
        moves: Vec::new(),
        facts: vec![Some(unknown)],
        table: None,
        is_hidden: true,
        pending_for: None,
    }
}

/// Returns the change that creates a hidden row with a value for each field, in place of any row with its key.
pub(super) fn created(row: Lookup, values: impl IntoIterator<Item = ValueExpr>, at: SpanId) -> RelatedChange {
    let sets = values.into_iter().enumerate().map(|(index, value)| Assignment { field: FieldId(index), value, at });
    RelatedChange {
        target: Target::One(row),
        effect: Effect::Create(StateId(0)),
        sets: sets.collect(),
        clears: Vec::new(),
        emits: Vec::new(),
        at,
    }
}
