//! The rows of one entity in a store.
//!
//! A hash table maps keys to slots. The order of the slots depends only on the executed commands, and not on hashes.
//!
//! The table chains the slots of each bucket. A general table of slot numbers needs twice the instructions for a
//! look-up, because it does not know that it can find keys and links in the slots.

mod queries;
mod slot;
#[cfg(test)]
mod tests;

pub use queries::{collect, collect_sorted, count, every, some, sum, total, unique, unlike};
pub use slot::Slot;

use crate::__private::Keyed;
use alloc::boxed::Box;
use alloc::vec::Vec;
use core::any::Any;
use core::fmt;
use core::hash::{BuildHasher, Hash, Hasher};
use foldhash::SharedSeed;
use foldhash::fast::{FixedState, SeedableRandomState};

/// Rows by key: a slab with an index.
///
/// Each row is boxed in a slot and stays there until it is deleted. Up to `FEW` slots are searched one by one; beyond
/// that, a hash table maps keys to slot numbers. Keys are stored only in the rows. Iteration follows the slots, so its
/// order depends on past insertions and deletions, and never on hashes.
#[derive(Clone)]
pub struct Rows<R> {
    slots: Vec<Entry<R>>,
    /// The numbers of the empty slots.
    free: Vec<u32>,
    /// The first slot of each chain. There are none up to `FEW` slots, and otherwise a power of two.
    buckets: Vec<u32>,
    /// Random for each process once there are buckets, so that nobody can choose colliding keys.
    seed: &'static SharedSeed,
}

fn sorted_by_key<'r, R: Keyed>(rows: &[&'r R]) -> Vec<&'r R> {
    // Sorting takes long to compile. Entities with the same type of key share the code that sorts these pairs.
    let mut order = Vec::with_capacity(rows.len());
    for row in rows {
        order.push((row.key(), order.len()));
    }
    order.sort_unstable();
    let mut sorted = Vec::with_capacity(rows.len());
    for (_, index) in order {
        sorted.push(rows[index]);
    }
    sorted
}

/// The number of slots up to which a linear search is as fast as a hash table.
const FEW: usize = 4;

/// Each step along a chain reads a row, so chains must be short. With this many buckets, one look-up in eight takes a step.
const MIN_BUCKETS_PER_SLOT: usize = 4;

/// The end of a chain. No slot has this number.
const END: u32 = u32::MAX;

#[derive(Clone)]
struct Entry<R> {
    /// The number of rows that have been deleted from this slot.
    generation: u32,
    /// The next slot in the chain, if this one is in one.
    next: u32,
    row: Option<Box<R>>,
}

/// The slot of a row that [`Rows::take`] took out.
#[derive(Debug)]
#[must_use = "the row must be restored, or its slot released"]
pub struct ReservedSlot {
    number: u32,
    /// The bucket of the row's key, or 0 without buckets.
    bucket: usize,
}

impl<R> Rows<R> {
    /// Creates an empty collection.
    #[must_use]
    pub const fn new() -> Self {
        Self { slots: Vec::new(), free: Vec::new(), buckets: Vec::new(), seed: SharedSeed::global_fixed() }
    }

    /// Returns the number of rows.
    #[must_use]
    pub fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// Returns true if there is no row.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Iterates over all rows in no particular order.
    pub fn values(&self) -> impl Iterator<Item = &R> {
        self.slots.iter().filter_map(|entry| entry.row.as_deref())
    }

    /// Returns the row in a slot, unless it has been deleted.
    #[must_use]
    pub fn at(&self, slot: Slot<R>) -> Option<&R> {
        self.slots.get(slot.index()).filter(|entry| slot.is_of_generation(entry.generation))?.row.as_deref()
    }

    /// Returns the row in a slot for changes.
    #[must_use]
    pub fn at_mut(&mut self, slot: Slot<R>) -> Option<&mut R> {
        self.slots.get_mut(slot.index()).filter(|entry| slot.is_of_generation(entry.generation))?.row.as_deref_mut()
    }

    fn entry(&mut self, number: u32) -> &mut Entry<R> {
        &mut self.slots[number as usize]
    }
}

impl<R: Keyed> Rows<R> {
    /// Finds the number of the slot that contains the row with the key.
    fn find(&self, key: &R::Key) -> Option<u32> {
        if self.buckets.is_empty() {
            return (0..).zip(&self.slots).find(|(_, entry)| entry.has_key(key)).map(|(number, _)| number);
        }
        self.find_in_index(key)
    }

    #[inline(always)]
    #[allow(clippy::inline_always, reason = "a call costs as much as the search")]
    fn find_in_index(&self, key: &R::Key) -> Option<u32> {
        let mut number = *self.buckets.get(self.bucket(key))?;
        loop {
            let entry = self.slots.get(number as usize)?;
            if entry.has_key(key) {
                return Some(number);
            }
            number = entry.next;
        }
    }

    #[inline]
    #[allow(clippy::cast_possible_truncation, reason = "only the low bits count")]
    fn bucket(&self, key: &R::Key) -> usize {
        SeedableRandomState::with_seed(0, self.seed).hash_one(key) as usize & (self.buckets.len() - 1)
    }

    /// Returns the slot of the row with the key.
    #[must_use]
    pub fn slot(&self, key: &R::Key) -> Option<Slot<R>> {
        self.find(key).map(|number| Slot::new(number, self.slots[number as usize].generation))
    }

    /// Returns the row with the key.
    #[must_use]
    pub fn get(&self, key: &R::Key) -> Option<&R> {
        self.slots[self.find(key)? as usize].row.as_deref()
    }

    /// Returns the row with the key for changes.
    #[must_use]
    #[inline(always)]
    #[allow(clippy::inline_always, reason = "a call costs as much as the search")]
    pub fn get_mut(&mut self, key: &R::Key) -> Option<&mut R> {
        if self.buckets.is_empty() {
            return self.slots.iter_mut().filter_map(|entry| entry.row.as_deref_mut()).find(|row| row.key() == key);
        }

        // After a call of `find_in_index`, the compiler would read and test the slot a second time.
        let mut index = *self.buckets.get(self.bucket(key))? as usize;
        loop {
            let entry = self.slots.get(index)?;
            if entry.has_key(key) {
                return self.slots[index].row.as_deref_mut();
            }
            index = entry.next as usize;
        }
    }

    /// Returns true if there is a row with the key.
    #[must_use]
    pub fn contains_key(&self, key: &R::Key) -> bool {
        self.find(key).is_some()
    }

    /// Returns all rows, sorted by key.
    #[must_use]
    pub fn sorted(&self) -> Vec<&R> {
        sorted_by_key(&self.values().collect::<Vec<_>>())
    }

    /// Inserts a row. It replaces a row with the same key, takes over its slot, and returns it.
    ///
    /// # Panics
    /// If there are 4,294,967,295 rows.
    pub fn insert(&mut self, row: Box<R>) -> Option<Box<R>> {
        if let Some(number) = self.find(row.key()) {
            return self.entry(number).row.replace(row);
        }

        let number = self.free.pop().unwrap_or_else(|| self.new_slot());
        self.entry(number).row = Some(row);
        if !self.buckets.is_empty() {
            self.add_to_index(number);
        }
        None
    }

    /// Inserts a copy of a value if it is a row of this type, and returns true if it is.
    pub fn insert_any(&mut self, value: &dyn Any) -> bool
    where
        R: Any + Clone,
    {
        value.downcast_ref::<R>().map(|row| self.insert(Box::new(row.clone()))).is_some()
    }

    /// Adds an empty slot, and returns its number.
    fn new_slot(&mut self) -> u32 {
        let number = u32::try_from(self.slots.len()).unwrap_or(END);
        assert!(number != END, "a store has at most 4,294,967,295 rows");
        self.slots.push(Entry { generation: 0, next: END, row: None });

        let needed = MIN_BUCKETS_PER_SLOT * self.slots.len();
        if self.slots.len() > FEW && self.buckets.len() < needed {
            self.seed = SharedSeed::global_random();
            self.buckets = alloc::vec![END; needed.next_power_of_two()];
            (0..number).for_each(|number| self.add_to_index(number));
        }
        number
    }

    /// Puts a slot at the start of its chain, if it is occupied.
    fn add_to_index(&mut self, number: u32) {
        if let Some(row) = &self.slots[number as usize].row {
            let bucket = self.bucket(row.key());
            self.entry(number).next = core::mem::replace(&mut self.buckets[bucket], number);
        }
    }

    fn remove_from_index(&mut self, number: u32, bucket: usize) {
        let next = self.entry(number).next;
        let mut link = &mut self.buckets[bucket];
        while *link != number {
            let before = *link as usize;
            link = &mut self.slots[before].next;
        }
        *link = next;
    }

    /// Removes the row with the key.
    pub fn remove(&mut self, key: &R::Key) -> Option<Box<R>> {
        let (slot, row) = self.take(key)?;
        self.release(slot);
        Some(row)
    }

    /// Takes the row with the key out and reserves its slot. Call [`restore`](Self::restore) or
    /// [`release`](Self::release) before any other method that changes the rows.
    pub fn take(&mut self, key: &R::Key) -> Option<(ReservedSlot, Box<R>)> {
        let number = self.find(key)?;
        let bucket = if self.buckets.is_empty() { 0 } else { self.bucket(key) };
        self.entry(number).row.take().map(|row| (ReservedSlot { number, bucket }, row))
    }

    /// Puts a row back into its reserved slot.
    #[allow(clippy::needless_pass_by_value, reason = "a reserved slot is used once")]
    pub fn restore(&mut self, slot: ReservedSlot, row: Box<R>) {
        self.entry(slot.number).row = Some(row);
    }

    /// Frees the reserved slot of a deleted row.
    #[allow(clippy::needless_pass_by_value, reason = "a reserved slot is used once")]
    pub fn release(&mut self, slot: ReservedSlot) {
        let ReservedSlot { number, bucket } = slot;
        if !self.buckets.is_empty() {
            self.remove_from_index(number, bucket);
        }
        self.free.push(number);
        let entry = self.entry(number);
        entry.generation = entry.generation.wrapping_add(1);
    }
}

impl<R: Keyed> Entry<R> {
    /// Returns true if the slot contains the row with the key.
    fn has_key(&self, key: &R::Key) -> bool {
        self.row.as_ref().is_some_and(|row| row.key() == key)
    }
}

impl<R> Default for Rows<R> {
    fn default() -> Self {
        Self::new()
    }
}

impl<R: Keyed + PartialEq> PartialEq for Rows<R> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.values().all(|row| other.get(row.key()) == Some(row))
    }
}

impl<R: Keyed + Eq> Eq for Rows<R> {}

/// Equal collections have equal hashes, whatever the order of their slots: the hashes of the rows are added up.
impl<R: Hash> Hash for Rows<R> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let sum = self.values().fold(0_u64, |sum, row| sum.wrapping_add(FixedState::default().hash_one(row)));
        hasher.write_u64(sum);
    }
}

impl<R: Keyed + fmt::Debug> fmt::Debug for Rows<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.sorted()).finish()
    }
}
