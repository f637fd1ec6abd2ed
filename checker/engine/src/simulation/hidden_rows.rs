//! The parts from which proofs build their hidden entities for messages.

use selvedge_spec::ir::{
    Assignment, Effect, Entity, Fact, Facts, Field, FieldId, Known, Lookup, Name, Path, Presence, RelatedChange, Root,
    SpanId, State, StateId, Step, Target, Type, ValueExpr,
};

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
