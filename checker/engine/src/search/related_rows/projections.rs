//! Finds contents that a term cannot tell apart, so that it is evaluated for only one of them.
//!
//! The *projection* of a content to some columns is the values of these columns.
//!
//! For example, `Seat[1]` has 40 contents, and a term reads only its field `is_sold`. The first sold seat and the first
//! unsold one then stand for all that have a row.

use crate::search::related_rows::identities::{ContentNumber, Identities, Identity};
use crate::support::fast_map::{Map, hash};
use hashbrown::HashTable;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::Slot;

/// A set of columns of any identities, with one bit for each. Several columns share a bit, so the set can have more
/// members than were added, but never fewer.
///
/// Each identity uses the bits from some offset on, and wraps around: one for its whole content, one for its state, and
/// one for each field. Its key is the same in all of its rows, and needs none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Columns(u64);

const CONTENT_BIT: usize = 0;
const STATE_BIT: usize = 1;
const FIRST_FIELD_BIT: usize = 2;

/// The distance between the offsets of consecutive identities. It is odd, so 64 identities have different offsets.
const STRIDE: u32 = 13;

impl Columns {
    /// Returns the set that stands for the whole content of an identity.
    pub(super) fn content(identity: Identity) -> Self {
        Self::bit(identity, CONTENT_BIT)
    }

    pub(super) fn column(identity: Identity, slot: Slot) -> Self {
        match slot {
            Slot::Key => Self::default(),
            Slot::State => Self::bit(identity, STATE_BIT),
            Slot::Field(field) => Self::bit(identity, FIRST_FIELD_BIT + field.0),
        }
    }

    fn bit(identity: Identity, position: usize) -> Self {
        Self::at_offset_of(identity, 1 << (position % 64))
    }

    /// Moves bits from the offset 0 to that of an identity.
    #[inline]
    fn at_offset_of(identity: Identity, bits: u64) -> Self {
        Self(bits.rotate_left(u32::from(identity) * STRIDE))
    }

    pub(super) fn add(&mut self, other: Self) {
        self.0 |= other.0;
    }

    #[inline]
    fn has(self, identity: Identity, position: usize) -> bool {
        self.0 & Self::bit(identity, position).0 != 0
    }

    /// Removes the bits that no column of this row uses. Then terms that differ only in other rows have equal sets.
    #[inline]
    fn of_row(self, identity: Identity, row: &Row) -> Self {
        let used = (FIRST_FIELD_BIT + row.fields.len()).min(64);
        let all_of_row = Self::at_offset_of(identity, u64::MAX >> (64 - used));
        Self(self.0 & all_of_row.0)
    }
}

/// A content that has a row, and the columns to which it is projected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Projection {
    identity: Identity,
    columns: Columns,
    content: ContentNumber,
}

impl Projection {
    fn row(self, identities: &Identities) -> &Row {
        identities.row(self.identity, self.content).expect("only contents with a row are projected")
    }

    /// Iterates over the indices of the fields among the columns.
    fn fields(self, row: &Row) -> impl Iterator<Item = usize> {
        (0..row.fields.len()).filter(move |field| self.columns.has(self.identity, FIRST_FIELD_BIT + field))
    }

    fn has_state(self) -> bool {
        self.columns.has(self.identity, STATE_BIT)
    }

    fn hash_of_values(self, identities: &Identities) -> u64 {
        let row = self.row(identities);
        let state = if self.has_state() { Some(row.state) } else { None };
        let of_state = hash((self.identity, self.columns, state));
        self.fields(row).fold(of_state, |so_far, field| hash((so_far, &row.fields[field])))
    }

    fn has_values_of(self, other: Self, identities: &Identities) -> bool {
        if (self.identity, self.columns) != (other.identity, other.columns) {
            return false;
        }
        let row = self.row(identities);
        let other_row = other.row(identities);
        (!self.has_state() || row.state == other_row.state)
            && self.fields(row).all(|field| row.fields[field] == other_row.fields[field])
    }
}

/// The projections so far.
#[derive(Debug, Default)]
pub(super) struct Projections {
    /// The result of [`Projections::representative`] for each earlier call.
    results: Map<Projection, ContentNumber>,
    /// One projection for each combination of values.
    representatives: HashTable<Projection>,
}

impl Projections {
    /// Returns a content of the identity that agrees with this one in the columns, and in whether it has a row.
    #[inline]
    pub(super) fn representative(
        &mut self,
        identities: &Identities,
        identity: Identity,
        content: ContentNumber,
        columns: Columns,
    ) -> ContentNumber {
        if columns.has(identity, CONTENT_BIT) {
            return content;
        }
        let Some(row) = identities.row(identity, content) else { return content };

        let projection = Projection { identity, columns: columns.of_row(identity, row), content };
        *self.results.entry(projection).or_insert_with(|| {
            let entry = self.representatives.entry(
                projection.hash_of_values(identities),
                |known| known.has_values_of(projection, identities),
                |known| known.hash_of_values(identities),
            );
            entry.or_insert(projection).get().content
        })
    }

    pub(super) fn len(&self) -> usize {
        self.results.len()
    }

    pub(super) fn clear(&mut self) {
        self.results.clear();
        self.representatives.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::search::related_rows::identities::Content;
    use selvedge_spec::interpret::Value;
    use selvedge_spec::ir::{EntityId, FieldId, StateId};
    use std::sync::Arc;

    const IDENTITIES: Identity = 70;

    /// Adds a content whose state and fields are mostly 0, so that many contents have equal projections.
    fn add_random_row(identities: &mut Identities, identity: Identity, fields: usize, rng: &mut fastrand::Rng) -> u32 {
        let fields = (0..fields).map(|_| Some(Value::Bool(rng.usize(..fields) == 0))).collect();
        let row = Row { key: identities.key_value(identity).clone(), state: StateId(rng.usize(..2)), fields };
        let content = Content { row: Some(Arc::new(row)), in_flight: Vec::new() };
        identities.intern(identity, content).expect("there are few contents")
    }

    /// With this many identities and fields, the bits of the columns wrap around and are shared.
    #[test]
    fn a_representative_agrees_in_every_column_that_was_added() {
        let mut rng = fastrand::Rng::with_seed(1);
        for fields in [1, 3, 62, 63, 130] {
            let keys = (0..IDENTITIES).map(|key| (EntityId(0), Value::Int(key.into()))).collect();
            let mut identities = Identities::new(&keys).expect("there are few identities");
            let mut projections = Projections::default();
            let mut replaced = 0;

            for _ in 0..200 {
                let identity = rng.u16(..IDENTITIES);
                let slots = [Slot::Field(FieldId(rng.usize(..fields))), [Slot::State, Slot::Key][rng.usize(..2)]];
                let mut columns = Columns::column(rng.u16(..IDENTITIES), Slot::Field(FieldId(rng.usize(..fields))));
                slots.iter().for_each(|slot| columns.add(Columns::column(identity, *slot)));

                for _ in 0..20 {
                    let content = add_random_row(&mut identities, identity, fields, &mut rng);
                    let representative = projections.representative(&identities, identity, content, columns);
                    let values = |content| slots.map(|slot| identities.row(identity, content)?.slot(slot));
                    assert_eq!(values(representative), values(content));
                    replaced += usize::from(representative != content);

                    let whole = Columns::content(identity);
                    assert_eq!(projections.representative(&identities, identity, content, whole), content);
                }
            }
            assert!(replaced > 100, "{fields} fields: {replaced}");
        }
    }
}
