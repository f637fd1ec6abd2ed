//! The world from which a breadth-first search has reached each world, in about two bits for each.
//!
//! For example, the worlds 0 to 4 have the parents 0, 0, 0, 1 and 3. Adding each world's number gives 0, 1, 2, 4 and 7,
//! and these bits are set. The parent of the world 4 is the position of the fifth set bit, minus 4.

use crate::state_graph::WorldId;

const WORLDS_PER_SAMPLE: WorldId = 64;

/// The place in [`Parents::sums`] of the bit that gives a world its parent.
#[derive(Clone, Copy)]
struct BitPlace {
    word: usize,
    bit: usize,
}

impl BitPlace {
    #[inline]
    fn of(world: WorldId, parent: WorldId) -> Self {
        let sum = world as usize + parent as usize;
        Self { word: sum / 64, bit: sum % 64 }
    }
}

/// A list of parents. They never decrease, so the sums of a world's number and its parent's are all different, and a
/// set of bits can hold them. Read from the lowest bit, that is a unary code: a 0 advances the parent, and a 1 assigns
/// it to the next world.
#[derive(Debug, Default)]
pub(super) struct Parents {
    len: WorldId,
    sums: Vec<u64>,
    /// The parent of each world whose number is a multiple of [`WORLDS_PER_SAMPLE`].
    samples: Vec<WorldId>,
}

impl Parents {
    #[inline]
    pub(super) fn len(&self) -> WorldId {
        self.len
    }

    /// Adds the parent of the next world. It must not be less than the last.
    #[inline]
    pub(super) fn push(&mut self, parent: WorldId) {
        if self.len.is_multiple_of(WORLDS_PER_SAMPLE) {
            self.samples.push(parent);
        }
        let BitPlace { word, bit } = BitPlace::of(self.len, parent);
        while self.sums.len() <= word {
            self.sums.push(0);
        }
        let is_highest_bit = self.sums.len() == word + 1 && self.sums[word] >> bit == 0;
        assert!(is_highest_bit, "parents are in order");
        self.sums[word] |= 1 << bit;
        self.len += 1;
    }

    /// Returns the parent of a world. It reads the unary code from the last sample on.
    pub(super) fn get(&self, id: WorldId) -> WorldId {
        let sample = id / WORLDS_PER_SAMPLE;
        let mut parent = self.samples[sample as usize];
        for world in sample * WORLDS_PER_SAMPLE..=id {
            while !self.is_set(BitPlace::of(world, parent)) {
                parent += 1;
            }
        }
        parent
    }

    fn is_set(&self, place: BitPlace) -> bool {
        self.sums[place.word] >> place.bit & 1 == 1
    }

    pub(super) fn bytes(&self) -> usize {
        self.sums.capacity() * size_of::<u64>() + self.samples.capacity() * size_of::<WorldId>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parents_may_repeat_and_leave_gaps() {
        let expected: Vec<WorldId> = (0..1000).map(|id| if id < 500 { id / 150 * 150 } else { id - 1 }).collect();
        let mut parents = Parents::default();
        for parent in &expected {
            parents.push(*parent);
        }
        assert_eq!((0..parents.len()).map(|id| parents.get(id)).collect::<Vec<_>>(), expected);
    }
}
