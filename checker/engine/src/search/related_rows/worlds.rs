//! The visited worlds, numbered in the order of their discovery. The set is exact: it compares whole packed worlds.
//!
//! A hash table leads from a world to its number. It consists of shards, and a world's hash decides its shard. So
//! threads can fill different shards without locks, and the table never needs its memory twice while it grows.

use crate::search::related_rows::bits::trimmed;
use crate::search::related_rows::parents::Parents;
use crate::search::related_rows::shard::{SHARDS, Shard, WorldHash};
use crate::state_graph::WorldId;

/// The visited worlds, each with the world from which the search reached it.
#[derive(Debug)]
pub(super) struct VisitedWorlds {
    list: WorldList,
    /// The number of first worlds. They have the lowest numbers, and their parents mean nothing.
    first_count: WorldId,
    shards: Box<[Shard; SHARDS]>,
}

impl VisitedWorlds {
    pub(super) fn new() -> Self {
        // Shards of different sizes grow at different times, so the memory of the table has no jumps.
        let shards = std::array::from_fn(|index| Shard::with_slots(16 + index));
        let list = WorldList { width: 1, words: Vec::new(), parents: Parents::default() };
        Self { list, first_count: 0, shards: Box::new(shards) }
    }

    #[inline]
    pub(super) fn len(&self) -> WorldId {
        self.list.parents.len()
    }

    #[inline]
    pub(super) fn width(&self) -> usize {
        self.list.width
    }

    /// Gives each world at least this many words.
    pub(super) fn widen(&mut self, width: usize) {
        self.list.widen(width);
    }

    #[inline]
    pub(super) fn get(&self, id: WorldId) -> &[u64] {
        self.list.get(id)
    }

    /// Returns the world before this one on a shortest path; `None` for a first world.
    pub(super) fn parent(&self, id: WorldId) -> Option<WorldId> {
        if self.is_first(id) { None } else { Some(self.list.parents.get(id)) }
    }

    pub(super) fn is_first(&self, id: WorldId) -> bool {
        id < self.first_count
    }

    /// Returns the number of a world, which may have any number of words.
    pub(super) fn find(&self, world: &[u64]) -> Option<WorldId> {
        let hash = WorldHash::of(world);
        self.shards[hash.shard()].find(hash, |id| trimmed(self.get(id)) == trimmed(world))
    }

    /// Returns a world that may have this hash, without comparing words. If there is none, no world has it.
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

    /// Returns the two parts that have to get each new world, so that different threads can fill them.
    pub(super) fn list_and_shards(&mut self) -> (&mut WorldList, &mut [Shard]) {
        (&mut self.list, &mut *self.shards)
    }

    /// Adds a first world, unless the set contains it. First worlds come before all others.
    pub(super) fn insert_first(&mut self, world: &[u64]) {
        if self.find(world).is_some() {
            return;
        }

        let hash = WorldHash::of(world);
        let id = self.len();
        self.list.push_first(world);
        self.first_count += 1;
        self.shards[hash.shard()].insert(hash, id);
    }

    /// Estimates the memory of the set, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.list.bytes() + self.shards.iter().map(Shard::bytes).sum::<usize>()
    }
}

/// The words and the parent of each world, by its number.
#[derive(Debug)]
pub(super) struct WorldList {
    /// The number of words of each world.
    width: usize,
    words: Vec<u64>,
    parents: Parents,
}

impl WorldList {
    #[inline]
    fn get(&self, id: WorldId) -> &[u64] {
        &self.words[id as usize * self.width..][..self.width]
    }

    /// Appends a world of the list's width. Its parent must not have a lower number than that of the previous world.
    #[inline]
    pub(super) fn push(&mut self, world: &[u64], parent: WorldId) {
        for word in world {
            self.words.push(*word);
        }
        self.parents.push(parent);
    }

    /// Appends a first world, which may have any number of words.
    fn push_first(&mut self, world: &[u64]) {
        self.widen(world.len());
        self.words.extend(world);
        self.parents.push(0);
        self.words.resize(self.parents.len() as usize * self.width, 0);
    }

    fn widen(&mut self, new_width: usize) {
        let old_width = self.width;
        if new_width <= old_width {
            return;
        }

        let count = self.parents.len() as usize;
        self.words.resize(count * new_width, 0);
        // Worlds move up in place, so the last one moves first.
        for id in (0..count).rev() {
            let old_start = id * old_width;
            let new_start = id * new_width;
            self.words.copy_within(old_start..old_start + old_width, new_start);
            self.words[new_start + old_width..new_start + new_width].fill(0);
        }
        self.width = new_width;
    }

    fn bytes(&self) -> usize {
        self.words.capacity() * size_of::<u64>() + self.parents.bytes()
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
}
