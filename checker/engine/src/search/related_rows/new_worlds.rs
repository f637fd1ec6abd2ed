//! Finds and numbers the worlds that a batch is the first to reach.
//!
//! A *batch* is some consecutive worlds that the search expands together, and a *chunk* has the steps from a part of
//! them. A *shard* is a part of the hash table of visited worlds. The *target* of a step is the world after it.
//!
//! Several steps of a batch may lead to one new world. The first of them decides the world's parent and its number, as
//! in a search with one thread. Equal worlds have the same shard, so threads can examine different shards at once.
//!
//! For example, with 100 worlds before the batch:
//!
//! ```text
//! position of the step   0     1     2     3
//! target                 A     B     A     C
//! is the first to it     yes   yes   no    yes
//! number of the target   100   101   100   102
//! ```

use crate::search::related_rows::expand::{Chunk, FoundStep, HashedStep};
use crate::search::related_rows::terms::narrow;
use crate::search::related_rows::worlds::{Shard, WorldHash, is_same};
use crate::state_graph::WorldId;
use std::hint::black_box;

/// The index of a step among the steps of all chunks of a batch.
type StepPosition = u32;

/// The number of slots that are prefetched together, so that their reads from memory overlap.
const PREFETCHED: usize = 128;

/// A step to a new world, and the first step to the same world.
pub(super) struct StepToNewWorld {
    pub(super) step: StepPosition,
    pub(super) first: StepPosition,
}

/// The new worlds of one shard.
#[derive(Default)]
#[repr(align(128))] // Threads write to neighbours, which must not share a cache line.
pub(super) struct NewWorlds {
    /// The hash of each world, and the first step to it.
    firsts: Vec<(WorldHash, StepPosition)>,
    /// All steps to these worlds, if a rule needs the edges.
    steps: Vec<StepToNewWorld>,
}

impl NewWorlds {
    pub(super) fn clear(&mut self) {
        self.firsts.clear();
        self.steps.clear();
    }

    pub(super) fn is_empty(&self) -> bool {
        self.firsts.is_empty()
    }

    pub(super) fn steps(&self) -> &[StepToNewWorld] {
        &self.steps
    }

    pub(super) fn insert_into(&self, shard: &mut Shard, numbering: &Numbering) {
        for block in self.firsts.chunks(PREFETCHED) {
            black_box(block.iter().fold(0, |read, (hash, _)| read ^ shard.prefetch(*hash)));
            for (hash, first) in block {
                shard.insert(*hash, numbering.target_of(*first));
            }
        }
    }
}

/// A step to a new world.
#[derive(Clone, Copy)]
struct StepInChunk {
    /// The hash of the target.
    hash: WorldHash,
    chunk: u32,
    /// The index among the steps of the chunk.
    index: u32,
}

impl StepInChunk {
    /// Returns the position in the batch, given that of each chunk's first step.
    #[inline]
    fn position(self, starts: &[StepPosition]) -> StepPosition {
        starts[self.chunk as usize] + self.index
    }

    #[inline]
    fn target(self, chunks: &[Chunk], width: usize) -> &[u64] {
        let chunk = &chunks[self.chunk as usize];
        chunk.target(&chunk.steps[self.index as usize], width)
    }
}

/// Finds the first steps on one thread.
pub(super) struct FirstStepFinder<'c> {
    chunks: &'c [Chunk],
    /// The number of 64-bit words into which a world is packed.
    width: usize,
    keeps_edges: bool,
    /// The steps to the shard, in order.
    steps: Vec<StepInChunk>,
    /// The position of each chunk's first step.
    starts: Vec<StepPosition>,
    /// Leads from a world to the first of `steps` with that target.
    table: Shard,
}

impl<'c> FirstStepFinder<'c> {
    pub(super) fn new(chunks: &'c [Chunk], width: usize, keeps_edges: bool) -> Self {
        let mut starts = Vec::with_capacity(chunks.len());
        let mut next = 0;
        for chunk in chunks {
            starts.push(narrow(next));
            next += chunk.steps.len();
        }
        Self { chunks, width, keeps_edges, steps: Vec::new(), starts, table: Shard::default() }
    }

    /// Adds the new worlds of a shard to `found`, each with the first step to it.
    pub(super) fn find(&mut self, shard: usize, found: &mut NewWorlds) {
        let Self { chunks, width, keeps_edges, steps, starts, table } = self;
        // Other threads wrote most chunks. In a loop that only copies, the processor waits for many of them at once.
        steps.clear();
        for (number, chunk) in (0..).zip(*chunks) {
            let targets = chunk.new_targets(shard).iter();
            steps.extend(targets.map(|&HashedStep { hash, index }| StepInChunk { hash, chunk: number, index }));
        }

        table.reset(steps.len());
        for (index, step) in (0..).zip(steps.iter().copied()) {
            let first = table.find(step.hash, |earlier| {
                let earlier = steps[earlier as usize];
                // Different worlds of one word never share a hash, so their words need no comparison.
                earlier.hash == step.hash
                    && (*width == 1 || is_same(earlier.target(chunks, *width), step.target(chunks, *width)))
            });
            if first.is_none() {
                table.insert(step.hash, index);
                found.firsts.push((step.hash, step.position(starts)));
            }
            if *keeps_edges {
                let first_step = first.map_or(step, |first| steps[first as usize]);
                found.steps.push(StepToNewWorld { step: step.position(starts), first: first_step.position(starts) });
            }
        }
    }
}

/// The steps at 64 consecutive positions.
#[derive(Clone, Copy, Default)]
struct PositionBlock {
    /// A bit for each step that is the first to its target.
    firsts: u64,
    /// The number of the world to which the lowest of these steps leads.
    base: WorldId,
}

/// The numbers of the new worlds of a batch. They follow the rank of each world's first step among all first steps.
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
        for (_, first) in new_worlds.iter().flat_map(|shard| &shard.firsts) {
            self.blocks[*first as usize / 64].firsts |= 1 << (first % 64);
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
    pub(super) fn for_each_first_step(&self, mut chunks: &[Chunk], mut visit: impl FnMut(&Chunk, &FoundStep)) {
        let mut chunk_start = 0;
        for (index, block) in self.blocks.iter().enumerate() {
            let mut bits = block.firsts;
            while bits != 0 {
                let position = index * 64 + bits.trailing_zeros() as usize;
                bits &= bits - 1; // Clears the lowest bit.
                while position - chunk_start >= chunks[0].steps.len() {
                    chunk_start += chunks[0].steps.len();
                    chunks = &chunks[1..];
                }
                visit(&chunks[0], &chunks[0].steps[position - chunk_start]);
            }
        }
    }
}
