//! The visited worlds, numbered in the order of their discovery. The set is exact: it compares whole packed worlds.
//!
//! A hash table leads from a world to its number. It consists of *shards*, and a world's hash decides its shard. So
//! threads can fill different shards without locks, and the table never needs its memory twice while it grows.

use crate::search::related_rows::bits::trimmed;
use crate::search::related_rows::parents::Parents;
use crate::state_graph::WorldId;

/// The number of shards. More shards would be smaller, and allocators keep the small blocks that a growing shard frees.
pub(super) const SHARDS: usize = 16;

/// The *tag* of a hash or of a slot is its upper half.
const TAG_SHIFT: u32 = 32;

/// The bits of a hash from this one upwards choose its shard. Those that matter lie below the tag.
const SHARD_SHIFT: u32 = 26;

const EMPTY_SLOT: u64 = 0;

/// The hash of a packed world. Words of 0 at its end do not change it, so it stays valid when worlds get wider.
///
/// Worlds of one word have different hashes, because each operation of the mixing can be undone.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct WorldHash(pub(super) u64);

impl WorldHash {
    #[inline]
    pub(super) fn of(words: &[u64]) -> Self {
        let mix = |bits: u64| (bits ^ bits >> 32).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        // From the highest word down: mixing maps 0 to 0, so words of 0 at the end have no effect.
        let mut hash = 0;
        let mut rest = words;
        while let [lower @ .., word] = rest {
            hash = mix(mix(hash ^ word));
            rest = lower;
        }
        Self(hash)
    }

    #[inline]
    pub(super) fn shard(self) -> usize {
        (self.0 >> SHARD_SHIFT & 0xFFFF) as usize % SHARDS
    }

    /// Returns the part of the hash that a shard stores.
    #[inline]
    fn tag(self) -> u64 {
        self.0 >> TAG_SHIFT
    }
}

/// A hash table with linear probing. A slot is 0, or has a tag in its upper half and a world's number plus 1 in the
/// lower one. The tag alone decides the first slot to try, so the table grows without reading any world.
///
/// At most three quarters of the slots are used, so every search ends at an empty one.
#[derive(Debug)]
pub(super) struct Shard {
    slots: Vec<u64>,
    len: usize,
}

impl Default for Shard {
    fn default() -> Self {
        Self::with_slots(16)
    }
}

impl Shard {
    fn with_slots(slots: usize) -> Self {
        Self { slots: vec![EMPTY_SLOT; slots], len: 0 }
    }

    /// Removes all worlds, and reserves capacity for this many.
    pub(super) fn reset(&mut self, worlds: usize) {
        self.slots.clear();
        self.slots.resize(worlds * 3 / 2 + 4, EMPTY_SLOT);
        self.len = 0;
    }

    /// Returns the first slot to try: the tag, scaled from 32 bits to the number of slots.
    #[inline]
    fn home(&self, tag: u64) -> usize {
        ((tag * self.slots.len() as u64) >> 32) as usize
    }

    /// Returns the first number with the tag of this hash that `is_match` accepts.
    #[inline]
    pub(super) fn find(&self, hash: WorldHash, is_match: impl Fn(WorldId) -> bool) -> Option<WorldId> {
        let tag = hash.tag();
        let mut index = self.home(tag);
        loop {
            let Some(slot) = self.slots.get(index) else {
                index = 0;
                continue;
            };
            // The subtraction fails for an empty slot, which ends the search.
            let id = ((slot & 0xFFFF_FFFF) as WorldId).checked_sub(1)?;
            if slot >> TAG_SHIFT == tag && is_match(id) {
                return Some(id);
            }
            index += 1;
        }
    }

    /// See [`VisitedWorlds::prefetch`].
    #[inline]
    pub(super) fn prefetch(&self, hash: WorldHash) -> u64 {
        self.slots[self.home(hash.tag())]
    }

    /// Adds a world that the shard does not contain.
    #[inline]
    pub(super) fn insert(&mut self, hash: WorldHash, id: WorldId) {
        self.len += 1;
        if self.len * 4 > self.slots.len() * 3 {
            self.grow();
        }
        self.place(hash.tag() << TAG_SHIFT | u64::from(id + 1));
    }

    #[cold]
    fn grow(&mut self) {
        let larger = vec![EMPTY_SLOT; self.slots.len() * 2];
        for slot in std::mem::replace(&mut self.slots, larger) {
            if slot != EMPTY_SLOT {
                self.place(slot);
            }
        }
    }

    #[inline]
    fn place(&mut self, slot: u64) {
        let mut index = self.home(slot >> TAG_SHIFT);
        while self.slots[index] != EMPTY_SLOT {
            index = if index + 1 == self.slots.len() { 0 } else { index + 1 };
        }
        self.slots[index] = slot;
    }
}

/// The visited worlds, each with the world from which the search reached it.
#[derive(Debug)]
pub(super) struct VisitedWorlds {
    /// The number of words of each world.
    width: usize,
    words: Vec<u64>,
    /// The number of first worlds. They have the lowest numbers, and their parents mean nothing.
    first: WorldId,
    parents: Parents,
    shards: Box<[Shard; SHARDS]>,
}

impl VisitedWorlds {
    pub(super) fn new() -> Self {
        // Shards of different sizes grow at different times, so the memory of the table has no jumps.
        let shards = std::array::from_fn(|index| Shard::with_slots(16 + index));
        Self { width: 1, words: Vec::new(), first: 0, parents: Parents::default(), shards: Box::new(shards) }
    }

    #[inline]
    pub(super) fn len(&self) -> WorldId {
        self.parents.len()
    }

    #[inline]
    pub(super) fn width(&self) -> usize {
        self.width
    }

    /// Gives each world at least this many words.
    pub(super) fn widen(&mut self, width: usize) {
        if width > self.width {
            self.words.resize(self.len() as usize * width, 0);
            // Worlds move up in place, so the last one moves first.
            for id in (0..self.len() as usize).rev() {
                self.words.copy_within(id * self.width..(id + 1) * self.width, id * width);
                self.words[id * width + self.width..(id + 1) * width].fill(0);
            }
            self.width = width;
        }
    }

    #[inline]
    pub(super) fn get(&self, id: WorldId) -> &[u64] {
        &self.words[id as usize * self.width..][..self.width]
    }

    /// Returns the world before this one on a shortest path; `None` for a first world.
    pub(super) fn parent(&self, id: WorldId) -> Option<WorldId> {
        if self.is_first(id) { None } else { Some(self.parents.get(id)) }
    }

    pub(super) fn is_first(&self, id: WorldId) -> bool {
        id < self.first
    }

    /// Returns the number of a world, which may have any number of words.
    pub(super) fn find(&self, world: &[u64]) -> Option<WorldId> {
        let hash = WorldHash::of(world);
        self.shards[hash.shard()].find(hash, |id| trimmed(self.get(id)) == trimmed(world))
    }

    /// Returns the first world that may have this hash. If there is none, no world has it.
    #[inline]
    pub(super) fn guess(&self, hash: WorldHash) -> Option<WorldId> {
        self.shards[hash.shard()].find(hash, |_| true)
    }

    /// Reads the slot at which the search for a hash begins. A loop of such reads has no branches, so the processor
    /// waits for many of them at once.
    #[inline]
    pub(super) fn prefetch(&self, hash: WorldHash) -> u64 {
        self.shards[hash.shard()].prefetch(hash)
    }

    /// Returns the two parts that have to get each new world, so that different threads can fill them. The function
    /// appends a world of the set's width with its parent, which is not less than the last.
    pub(super) fn list_and_shards(&mut self) -> (impl FnMut(&[u64], WorldId), &mut [Shard]) {
        let Self { words, parents, shards, .. } = self;
        let push = |world: &[u64], parent| {
            for word in world {
                words.push(*word);
            }
            parents.push(parent);
        };
        (push, &mut **shards)
    }

    /// Adds a first world, unless the set contains it. First worlds come before all others.
    pub(super) fn insert_first(&mut self, world: &[u64]) {
        if self.find(world).is_none() {
            self.widen(world.len());
            let hash = WorldHash::of(world);
            let id = self.len();
            self.words.extend(world);
            self.parents.push(0);
            self.first += 1;
            self.words.resize(self.len() as usize * self.width, 0);
            self.shards[hash.shard()].insert(hash, id);
        }
    }

    /// Estimates the memory of the set, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let words = self.words.capacity() + self.shards.iter().map(|shard| shard.slots.len()).sum::<usize>();
        words * size_of::<u64>() + self.parents.bytes()
    }
}

/// Compares two worlds of the same width. For so few words, a loop is faster than the call that `==` makes.
#[inline]
pub(super) fn is_same(left: &[u64], right: &[u64]) -> bool {
    match (left, right) {
        ([left], [right]) => left == right,
        _ => left.iter().zip(right).all(|(left, right)| left == right),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::search::related_rows::bits::Bits;

    /// The worlds get wider, and each shard grows several times.
    #[test]
    fn worlds_that_differ_in_any_bit_have_their_own_numbers() {
        let mut visited = VisitedWorlds::new();
        let pairs = (0..200).flat_map(|high| (0..=high).map(move |low| Bits::from_iter([low, high])));
        let worlds: Vec<Bits> = pairs.chain([Bits::default()]).collect();
        for _ in 0..2 {
            worlds.iter().for_each(|world| visited.insert_first(world.words()));
        }
        assert_eq!(visited.len() as usize, worlds.len());
        for (id, world) in (0..).zip(&worlds) {
            assert_eq!((visited.find(world.words()), trimmed(visited.get(id))), (Some(id), world.words()));
        }
        assert_eq!(visited.find(&[7]), None);
    }

    #[test]
    fn worlds_with_the_same_tag_are_told_apart_at_the_end_of_a_shard() {
        let mut shard = Shard::default();
        let hash = WorldHash(u64::MAX);
        (0..40).for_each(|id| shard.insert(hash, id));
        for id in 0..=40 {
            assert_eq!(shard.find(hash, |found| found == id), Some(id).filter(|id| *id < 40));
        }
    }
}
