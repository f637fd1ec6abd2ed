//! The first worlds of a bound.

use super::{EntityId, Literal, SpanId, StateId};

/// `start { ... }`: the rows that exist in the first worlds. Every other row is absent there.
#[derive(Clone, Debug)]
pub struct Start {
    /// The location of the word `start`.
    pub at: SpanId,
    /// The rows, each with a key of its own.
    pub rows: Vec<FirstRow>,
}

/// A row that exists in the first worlds. Each combination of its states and values gives worlds of their own.
#[derive(Clone, Debug)]
pub struct FirstRow {
    /// The entity.
    pub entity: EntityId,
    /// The key.
    pub key: Literal,
    /// The possible states. Never empty.
    pub states: Vec<StateId>,
    /// The possible values of each field, indexed by [`FieldId`](super::FieldId). `None` is absent. Never empty.
    pub fields: Vec<Vec<Option<Literal>>>,
}

impl Start {
    /// The number of first worlds, limited to the largest `u128`.
    #[must_use]
    pub fn count(&self) -> u128 {
        let choices =
            self.rows.iter().flat_map(|row| std::iter::once(row.states.len()).chain(row.fields.iter().map(Vec::len)));
        choices.fold(1, |product: u128, values| product.saturating_mul(values as u128))
    }
}
