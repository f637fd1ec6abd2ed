//! Encodes the placeholders of a shape as values.
//!
//! The interpreter's `Value` has no variant for them, so they are encoded as variants of an enum that no declaration
//! has. Only [`Placeholder::read`] and [`Placeholder::value`] know how.

use super::shape::SlotId;
use selvedge_spec::interpret::{Row, Value};

/// A value that stands for an instant or a number.
#[derive(Clone, Copy, Debug)]
pub(super) struct Placeholder {
    pub(super) referent: Referent,
    pub(super) is_instant: bool,
}

/// The thing for which a placeholder stands.
#[derive(Clone, Copy, Debug)]
pub(super) enum Referent {
    /// The stored value that had this position before the current step. Zones have a variable for it.
    Slot(SlotId),
    /// The value with this index among those that the current step has computed.
    Computed(usize),
    /// A value for which zones have no variable.
    Forgotten,
}

/// Placeholders are stored as variants from this index on, which no enum reaches. The distance from it has two flags
/// in its lowest bits, and the index of the placeholder above them.
const FIRST_PLACEHOLDER: usize = 1 << 30;
const INSTANT_FLAG: usize = 0b01;
const COMPUTED_FLAG: usize = 0b10;
const FLAG_BITS: u32 = 2;

/// The index that encodes [`Referent::Forgotten`].
const FORGOTTEN: usize = 1 << 26;

impl Placeholder {
    /// Returns a row whose placeholders stand for no variable.
    pub(super) fn forget_all(row: &Row) -> Row {
        replaced(row, &mut |placeholder, _| Self { referent: Referent::Forgotten, ..placeholder }.value())
    }

    pub(super) fn slot(self) -> Option<SlotId> {
        match self.referent {
            Referent::Slot(slot) => Some(slot),
            Referent::Computed(_) | Referent::Forgotten => None,
        }
    }

    /// Decodes a placeholder; `None` for an ordinary value.
    pub(super) fn read(value: &Value) -> Option<Self> {
        let Value::Variant(variant) = value else { return None };
        let bits = variant.checked_sub(FIRST_PLACEHOLDER)?;
        let referent = match bits >> FLAG_BITS {
            index if bits & COMPUTED_FLAG != 0 => Referent::Computed(index),
            FORGOTTEN => Referent::Forgotten,
            slot => Referent::Slot(slot),
        };
        Some(Self { referent, is_instant: bits & INSTANT_FLAG != 0 })
    }

    /// Encodes the placeholder, so that a row can hold it.
    pub(super) fn value(self) -> Value {
        let referent = match self.referent {
            Referent::Slot(slot) => slot << FLAG_BITS,
            Referent::Computed(index) => (index << FLAG_BITS) | COMPUTED_FLAG,
            Referent::Forgotten => FORGOTTEN << FLAG_BITS,
        };
        let instant = if self.is_instant { INSTANT_FLAG } else { 0 };
        Value::Variant(FIRST_PLACEHOLDER + (referent | instant))
    }

    /// Returns true if a value is a placeholder or contains one.
    pub(super) fn is_in(value: &Value) -> bool {
        match value {
            Value::Record(fields) => fields.iter().flatten().any(Self::is_in),
            Value::List(items) => items.iter().any(Self::is_in),
            value => Self::read(value).is_some(),
        }
    }
}

/// A function that replaces a placeholder, given its position: the index of the field, and then those within records
/// and lists.
type Replace<'f> = dyn FnMut(Placeholder, &[usize]) -> Value + 'f;

/// Returns a row in which each placeholder is replaced.
pub(super) fn replaced(row: &Row, replace: &mut Replace<'_>) -> Row {
    Row { key: row.key.clone(), state: row.state, fields: replaced_fields(&row.fields, &mut Vec::new(), replace) }
}

pub(super) fn for_each_placeholder(row: &Row, mut visit: impl FnMut(Placeholder)) {
    replaced(row, &mut |placeholder, _| {
        visit(placeholder);
        placeholder.value()
    });
}

/// Replaces the placeholders in the fields of the row or record at `position`.
fn replaced_fields(
    fields: &[Option<Value>],
    position: &mut Vec<usize>,
    replace: &mut Replace<'_>,
) -> Vec<Option<Value>> {
    let fields = fields.iter().enumerate();
    fields.map(|(index, field)| Some(replaced_value(field.as_ref()?, index, position, replace))).collect()
}

/// Replaces the placeholders in a value that has this index in the row, record or list at `position`.
fn replaced_value(value: &Value, index: usize, position: &mut Vec<usize>, replace: &mut Replace<'_>) -> Value {
    if !Placeholder::is_in(value) {
        return value.clone();
    }

    position.push(index);
    let new = match value {
        Value::Record(fields) => Value::Record(replaced_fields(fields, position, replace).into()),
        Value::List(items) => {
            let items = items.iter().enumerate();
            Value::List(items.map(|(index, item)| replaced_value(item, index, position, replace)).collect())
        }
        value => Placeholder::read(value).map_or_else(|| value.clone(), |found| replace(found, position)),
    };
    position.pop();
    new
}
