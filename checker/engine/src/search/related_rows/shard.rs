//! The hash of a packed world, and a hash table that leads from it to a number.
//!
//! The table of all visited worlds consists of [`SHARDS`] such tables, the shards. A shard stores no worlds, so its
//! user has to compare them.
//!
//! ```text
//! bit      63 ....... 32   31 30   29 .. 26   25 ..... 0
//! a hash   the tag                 its shard
//! a slot   the tag         the number plus 1, or 0 if it is empty
//! ```

use crate::state_graph::WorldId;

/// The number of shards. More shards would be smaller, and allocators keep the small blocks that a growing shard frees.
pub(super) const SHARDS: usize = 16;

/// The *tag* of a hash or of a slot is its upper half.
const TAG_SHIFT: u32 = 32;

/// The bits of a hash from this one upwards choose its shard. Those that matter lie below the tag.
const SHARD_SHIFT: u32 = 26;

const EMPTY_SLOT: u64 = 0;

#[inline]
fn slot_for(hash: WorldHash, id: WorldId) -> u64 {
    hash.tag() << TAG_SHIFT | u64::from(id + 1)
}

#[inline]
fn tag_in(slot: u64) -> u64 {
    slot >> TAG_SHIFT
}

/// Returns the number in a slot; `None` if the slot is empty.
#[inline]
fn id_in(slot: u64) -> Option<WorldId> {
    ((slot & 0xFFFF_FFFF) as WorldId).checked_sub(1)
}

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

/// A hash table with linear probing. The tag alone decides the first slot to try, so the table grows without reading
/// any world.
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
    pub(super) fn with_slots(slots: usize) -> Self {
        Self { slots: vec![EMPTY_SLOT; slots], len: 0 }
    }

    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.slots)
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
            let Some(&slot) = self.slots.get(index) else {
                // The search wraps around.
                index = 0;
                continue;
            };
            let id = id_in(slot)?;
            if tag_in(slot) == tag && is_match(id) {
                return Some(id);
            }
            index += 1;
        }
    }

    /// Reads the slot at which the search for a hash begins, to load it into the cache of the processor.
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
        self.place(slot_for(hash, id));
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
        let mut index = self.home(tag_in(slot));
        while self.slots[index] != EMPTY_SLOT {
            index = if index + 1 == self.slots.len() { 0 } else { index + 1 };
        }
        self.slots[index] = slot;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
