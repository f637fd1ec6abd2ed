//! Numbers the new worlds that a batch reaches.
//!
//! The steps of a batch are listed in chunks, and have consecutive positions across them. New worlds are numbered in
//! the order of the *first step* to each. So the positions of these steps form a set of bits, and the number of a world
//! follows from the count of the bits below its own.
//!
//! For example, with 100 worlds before the batch and the first steps 0, 1 and 3, the bits are `0b1011`. Two of them are
//! below the position 3, so that step leads to the world 102.

use crate::search::related_rows::chunk::{Chunk, FoundStep};
use crate::search::related_rows::new_worlds::{NewWorlds, StepPosition};
use crate::state_graph::WorldId;

/// The steps at 64 consecutive positions.
#[derive(Clone, Copy, Default)]
struct PositionBlock {
    /// A bit for each step that is the first to its target.
    firsts: u64,
    /// The number of the world to which the lowest of these steps leads.
    base: WorldId,
}

/// The numbers of the new worlds of a batch.
#[derive(Default)]
pub(super) struct Numbering {
    blocks: Vec<PositionBlock>,
}

impl Numbering {
    /// Gives the new worlds the numbers from `next`.
    pub(super) fn assign(&mut self, mut next: WorldId, chunks: &[Chunk], new_worlds: &[NewWorlds]) {
        let steps: usize = chunks.iter().map(|chunk| chunk.steps.len()).sum();
        self.blocks.clear();
        self.blocks.resize(steps.div_ceil(64), PositionBlock::default());
        for first in new_worlds.iter().flat_map(NewWorlds::first_steps) {
            self.blocks[first as usize / 64].firsts |= 1 << (first % 64);
        }
        for block in &mut self.blocks {
            block.base = next;
            next += block.firsts.count_ones();
        }
    }

    /// Returns the number of the world to which a first step leads.
    #[inline]
    pub(super) fn target_of(&self, first: StepPosition) -> WorldId {
        let block = self.blocks[first as usize / 64];
        let lower_bits = (1 << (first % 64)) - 1;
        block.base + (block.firsts & lower_bits).count_ones()
    }

    /// Visits the first steps in the order of their targets' numbers.
    pub(super) fn for_each_first_step(&self, chunks: &[Chunk], mut visit: impl FnMut(&Chunk, &FoundStep)) {
        let mut cursor = ChunkCursor { rest: chunks, start: 0 };
        for (index, block) in self.blocks.iter().enumerate() {
            let mut bits = block.firsts;
            while bits != 0 {
                let position = index * 64 + bits.trailing_zeros() as usize;
                bits &= bits - 1; // Clears the lowest bit.
                let (chunk, step) = cursor.advance_to(position);
                visit(chunk, step);
            }
        }
    }
}

/// Finds the steps at ascending positions.
struct ChunkCursor<'c> {
    /// The chunks from the current one on.
    rest: &'c [Chunk],
    /// The position at which the current chunk starts.
    start: usize,
}

impl<'c> ChunkCursor<'c> {
    #[inline]
    fn advance_to(&mut self, position: usize) -> (&'c Chunk, &'c FoundStep) {
        while position - self.start >= self.rest[0].steps.len() {
            self.start += self.rest[0].steps.len();
            self.rest = &self.rest[1..];
        }
        let chunk = &self.rest[0];
        (chunk, &chunk.steps[position - self.start])
    }
}
