//! The support of a condition, and the ways to combine supports.
//!
//! A support has two parts. Of most rows only the number is known, such as the one witness of `some b in Booking: ...`.
//! A row that a *lookup* such as `Seat[self.seat]` reads is known by its key, so two equal lookups need only one row.
//! That holds only while the key means the same, which is within one step or one quantifier. When a support leaves that
//! scope, its lookups have to be [counted](RowSupport::counted).
//!
//! For example, a condition on a booking `b` reads `Seat[b.seat]` twice, so its support is one lookup. For two such
//! bookings it is two bookings and two seats, because each booking may name another seat.

use selvedge_spec::ir::{EntityId, Lookup};

/// The support of a condition.
#[derive(Clone)]
pub(super) struct RowSupport {
    /// For each entity, the number of rows whose keys are not known.
    rows: Vec<usize>,
    /// Further rows, by their keys.
    pub(super) lookups: Vec<Lookup>,
}

/// A support, or the reason why no number of rows is one.
pub(super) type Supported = Result<RowSupport, &'static str>;

impl RowSupport {
    /// Creates the empty support in a system with this number of entities.
    pub(super) fn empty(entities: usize) -> Self {
        Self { rows: vec![0; entities], lookups: Vec::new() }
    }

    /// Returns true if the support has rows besides those of its lookups.
    pub(super) fn has_counted_rows(&self) -> bool {
        self.rows.iter().any(|rows| *rows > 0)
    }

    /// Combines the supports of two conditions that both have to keep their values.
    pub(super) fn and(self, other: &Self) -> Self {
        self.combined(other, usize::saturating_add)
    }

    /// Combines the supports of two conditions of which one has to keep its value.
    pub(super) fn or(self, other: &Self) -> Self {
        self.combined(other, usize::max)
    }

    /// Combines the numbers of rows of each entity by a function, and keeps the lookups of both supports.
    fn combined(mut self, other: &Self, combine: fn(usize, usize) -> usize) -> Self {
        for (entity, rows) in self.rows.iter_mut().enumerate() {
            *rows = combine(*rows, other.rows[entity]);
        }
        for lookup in &other.lookups {
            if !self.lookups.contains(lookup) {
                self.lookups.push(lookup.clone());
            }
        }
        self
    }

    /// Turns each lookup into one more row of its entity, so that it is not merged with an equal lookup of another scope.
    pub(super) fn counted(mut self) -> Self {
        while let Some(Lookup { entity, .. }) = self.lookups.pop() {
            self.rows[entity.0] = self.rows[entity.0].saturating_add(1);
        }
        self
    }

    /// Returns the number of rows of each entity, including those of the lookups.
    pub(super) fn into_counts(self) -> Vec<usize> {
        self.counted().rows
    }

    /// Returns the support of `count` rows, each of which has this support.
    pub(super) fn for_some(self, entity: EntityId, count: usize) -> Self {
        let mut all = self.counted();
        all.rows[entity.0] = all.rows[entity.0].saturating_add(1);
        all.rows.iter_mut().for_each(|rows| *rows = rows.saturating_mul(count));
        all
    }

    /// Returns the support of a condition that has this support for every row. There can be any number of rows, so
    /// only an empty support has a limit.
    pub(super) fn for_all(self) -> Supported {
        if self.has_counted_rows() || !self.lookups.is_empty() {
            Err("asks for another row for each row")
        } else {
            Ok(self)
        }
    }
}
