//! The rows of one entity in a store.
//!
//! A hash table maps keys to slots. The order of the slots depends only on the executed commands, and not on hashes.

mod queries;
mod slot;
#[cfg(test)]
mod tests;

pub use queries::{collect, collect_sorted, count, every, some, sum, unique};
pub use slot::Slot;

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::any::Any;
use core::fmt;
use core::hash::{BuildHasher, Hash, Hasher};
use foldhash::SharedSeed;
use foldhash::fast::{FixedState, SeedableRandomState};
use hashbrown::HashTable;

/// A row with a key.
pub trait Keyed {
    /// The type of the key.
    type Key: Hash + Ord;

    /// Returns the key.
    fn key(&self) -> &Self::Key;
}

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
    /// The numbers of the occupied slots, hashed by key. Empty up to `FEW` slots.
    index: HashTable<u32>,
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
const FEW: usize = 8;

#[derive(Clone)]
struct Entry<R> {
    /// The number of rows that have been deleted from this slot.
    generation: u32,
    row: Option<Box<R>>,
}

/// The slot of a row that [`Rows::take`] took out.
#[derive(Debug)]
#[must_use = "the row must be restored, or its slot released"]
pub struct ReservedSlot {
    number: u32,
    /// The hash of the row's key, or 0 without an index.
    hash: u64,
}

impl<R> Rows<R> {
    /// Creates an empty collection.
    #[must_use]
    pub const fn new() -> Self {
        Self { slots: Vec::new(), free: Vec::new(), index: HashTable::new() }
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
        if self.slots.len() <= FEW {
            return (0..).zip(&self.slots).find(|(_, entry)| entry.has_key(key)).map(|(number, _)| number);
        }
        self.index.find(hash(key), |number| self.slots[*number as usize].has_key(key)).copied()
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
    pub fn get_mut(&mut self, key: &R::Key) -> Option<&mut R> {
        let number = self.find(key)?;
        self.entry(number).row.as_deref_mut()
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
    /// If there are 4,294,967,296 rows.
    pub fn insert(&mut self, row: Box<R>) -> Option<Box<R>> {
        if let Some(number) = self.find(row.key()) {
            return self.entry(number).row.replace(row);
        }
        let (number, first_unindexed) = match self.free.pop() {
            Some(number) => (number, number),
            None => self.new_slot(),
        };
        self.entry(number).row = Some(row);
        if self.slots.len() > FEW {
            (first_unindexed..=number).for_each(|number| self.add_to_index(number));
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

    /// Adds a slot. Returns its number and that of the first slot missing in the index: 0 if the index begins with this
    /// slot.
    fn new_slot(&mut self) -> (u32, u32) {
        let number = u32::try_from(self.slots.len()).expect("a store has fewer than 4,294,967,296 rows");
        self.slots.push(Entry { generation: 0, row: None });
        (number, if self.slots.len() == FEW + 1 { 0 } else { number })
    }

    /// Adds an occupied slot to the index.
    fn add_to_index(&mut self, number: u32) {
        let slots = &self.slots;
        let hash_of = |number: &u32| slots[*number as usize].row.as_ref().map_or(0, |row| hash(row.key()));
        if slots[number as usize].row.is_some() {
            self.index.insert_unique(hash_of(&number), number, hash_of);
        }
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
        let hash = if self.slots.len() > FEW { hash(key) } else { 0 };
        self.entry(number).row.take().map(|row| (ReservedSlot { number, hash }, row))
    }

    /// Puts a row back into its reserved slot.
    #[allow(clippy::needless_pass_by_value, reason = "a reserved slot is used once")]
    pub fn restore(&mut self, slot: ReservedSlot, row: Box<R>) {
        self.entry(slot.number).row = Some(row);
    }

    /// Frees the reserved slot of a deleted row.
    #[allow(clippy::needless_pass_by_value, reason = "a reserved slot is used once")]
    pub fn release(&mut self, slot: ReservedSlot) {
        let ReservedSlot { number, hash } = slot;
        if self.slots.len() > FEW
            && let Ok(found) = self.index.find_entry(hash, |other| *other == number)
        {
            found.remove();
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

/// Hashes a key for the index. The seed is random for each process, so that nobody can choose colliding keys.
fn hash<K: Hash>(key: &K) -> u64 {
    SeedableRandomState::with_seed(0, SharedSeed::global_random()).hash_one(key)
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
