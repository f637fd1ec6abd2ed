//! The world from which a breadth-first search has reached each world, in about two bits for each.
//!
//! For example, the worlds 0 to 4 have the parents 0, 0, 0, 1 and 3. Adding each world's number gives 0, 1, 2, 4 and 7,
//! and these bits are set. The parent of the world 4 is the position of the fifth set bit, minus 4.

use crate::state_graph::WorldId;

/// A list of parents. They never decrease, so the sums of a world's number and its parent's are all different, and a set
/// of bits can hold them. Read from the lowest bit, that is a unary code: a 0 advances the parent, and a 1 assigns it
/// to the next world.
#[derive(Debug, Default)]
pub(super) struct Parents {
    len: WorldId,
    sums: Vec<u64>,
    /// The parent of every 64th world, from which [`Parents::get`] counts bits.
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
        if self.len.is_multiple_of(64) {
            self.samples.push(parent);
        }
        let sum = self.len as usize + parent as usize;
        while self.sums.len() <= sum / 64 {
            self.sums.push(0);
        }
        assert!(self.sums.len() == sum / 64 + 1 && self.sums[sum / 64] >> (sum % 64) == 0, "parents are in order");
        self.sums[sum / 64] |= 1 << (sum % 64);
        self.len += 1;
    }

    pub(super) fn get(&self, id: WorldId) -> WorldId {
        let mut world = id / 64 * 64;
        let mut parent = self.samples[id as usize / 64];
        loop {
            let sum = world as usize + parent as usize;
            let is_parent = self.sums[sum / 64] >> (sum % 64) & 1 == 1;
            if !is_parent {
                parent += 1;
            } else if world == id {
                return parent;
            } else {
                world += 1;
            }
        }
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
