//! Names of places: one place, consecutive places, and a table with an entry for each.

use std::ops::{Index, IndexMut};

/// The position of a place in [`ValuePlaces`](super::ValuePlaces).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlaceId(usize);

impl PlaceId {
    /// Returns the place that comes `offset` places later.
    #[inline]
    pub fn plus(self, offset: usize) -> Self {
        Self(self.0 + offset)
    }

    /// Reverses [`PlaceId::plus`].
    #[inline]
    pub fn offset_from(self, first: Self) -> usize {
        self.0 - first.0
    }

    /// Returns a number that no other place has, from which to derive an example value.
    #[inline]
    pub fn seed(self) -> usize {
        self.0
    }

    /// Iterates over this place and all later ones.
    pub fn onwards(self) -> impl Iterator<Item = Self> {
        (self.0..).map(Self)
    }
}

/// Consecutive places, such as those of one entity or of one record.
#[derive(Clone, Copy)]
pub struct PlaceRange {
    /// The first place.
    pub start: PlaceId,
    /// The place after the last one.
    pub end: PlaceId,
}

impl PlaceRange {
    /// Lists the places in order.
    #[inline]
    pub fn iter(self) -> impl Iterator<Item = PlaceId> {
        (self.start.0..self.end.0).map(PlaceId)
    }

    /// Returns the number of places.
    #[inline]
    pub fn count(self) -> usize {
        self.end.offset_from(self.start)
    }

    /// Returns true if the place is one of them.
    #[inline]
    pub fn contains(self, place: PlaceId) -> bool {
        self.start <= place && place < self.end
    }
}

/// A value for each place.
pub struct PerPlace<T>(Vec<T>);

impl<T> Default for PerPlace<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> PerPlace<T> {
    /// Adds the value of the place [`PlaceRange::end`] of [`PerPlace::ids`].
    pub fn push(&mut self, value: T) {
        self.0.push(value);
    }

    /// Returns the places that have a value.
    pub fn ids(&self) -> PlaceRange {
        PlaceRange { start: PlaceId(0), end: PlaceId(self.0.len()) }
    }

    /// Lists the values in the order of their places.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter()
    }

    /// Builds another table for the same places.
    pub fn with_each<U>(&self, value: impl FnMut(PlaceId) -> U) -> PerPlace<U> {
        PerPlace(self.ids().iter().map(value).collect())
    }
}

impl<T> Index<PlaceId> for PerPlace<T> {
    type Output = T;

    fn index(&self, place: PlaceId) -> &T {
        &self.0[place.0]
    }
}

impl<T> IndexMut<PlaceId> for PerPlace<T> {
    fn index_mut(&mut self, place: PlaceId) -> &mut T {
        &mut self.0[place.0]
    }
}
