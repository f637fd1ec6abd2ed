//! An event with its row.

use crate::wire::shape::Shapes;
use crate::wire::struct_encoder::StructEncoder;
use crate::wire::{Decode, FieldSource, Record};
use serde_core::{Serialize, Serializer};

/// An element of a reply's `more_events`. The type arguments are the generated `RowKey` and `Event`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RowEvent<K, E> {
    /// The row that an `also` changed. `None` is the row that the command addressed.
    pub row: Option<K>,
    /// The event.
    pub event: E,
}

impl<K: Decode, E: Decode> Record for RowEvent<K, E> {
    const KEYS: &'static [&'static str] = &["row", "event"];
    const SHAPES: Shapes = &[K::shape, E::shape];

    fn from_fields_unchecked<S: FieldSource>(fields: &mut S) -> Result<Self, S::Error> {
        Ok(Self { row: fields.optional("row")?, event: fields.required("event")? })
    }
}

impl<K: Decode + Serialize, E: Decode + Serialize> Serialize for RowEvent<K, E> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = StructEncoder::with_length(serializer, "RowEvent", 1 + usize::from(self.row.is_some()))?;
        fields.optional("row", &self.row)?;
        fields.required("event", &self.event)?;
        fields.end()
    }
}
