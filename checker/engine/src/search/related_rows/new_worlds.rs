//! Finds the worlds that a batch is the first to reach.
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

use crate::search::related_rows::chunk::{Chunk, HashedStep, KeptSteps};
use crate::search::related_rows::numbering::Numbering;
use crate::search::related_rows::shard::{Shard, WorldHash};
use crate::search::related_rows::terms::narrow;
use crate::search::related_rows::worlds::is_same;
use std::hint::black_box;

/// The index of a step among the steps of all chunks of a batch.
pub(super) type StepPosition = u32;

/// The number of slots that are prefetched together, so that their reads from memory overlap.
const PREFETCHED: usize = 128;

/// A new world, given by the first step to it.
struct NewWorld {
    hash: WorldHash,
    first_step: StepPosition,
}

/// A step to a new world, and the first step to the same world.
pub(super) struct StepToNewWorld {
    pub(super) step: StepPosition,
    pub(super) first: StepPosition,
}

/// The new worlds of one shard.
#[derive(Default)]
#[repr(align(128))] // Threads write to neighbours, which must not share a cache line.
pub(super) struct NewWorlds {
    worlds: Vec<NewWorld>,
    /// All steps to these worlds, if a rule needs the edges.
    steps: Vec<StepToNewWorld>,
}

impl NewWorlds {
    pub(super) fn clear(&mut self) {
        self.worlds.clear();
        self.steps.clear();
    }

    pub(super) fn is_empty(&self) -> bool {
        self.worlds.is_empty()
    }

    /// Iterates over the first step to each world.
    pub(super) fn first_steps(&self) -> impl Iterator<Item = StepPosition> {
        self.worlds.iter().map(|world| world.first_step)
    }

    pub(super) fn steps(&self) -> &[StepToNewWorld] {
        &self.steps
    }

    pub(super) fn insert_into(&self, shard: &mut Shard, numbering: &Numbering) {
        for block in self.worlds.chunks(PREFETCHED) {
            black_box(block.iter().fold(0, |read, world| read ^ shard.prefetch(world.hash)));
            for world in block {
                shard.insert(world.hash, numbering.target_of(world.first_step));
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
    fn has_target_of(self, other: Self, chunks: &[Chunk], width: usize) -> bool {
        // Different worlds of one word never share a hash, so their words need no comparison.
        self.hash == other.hash && (width == 1 || is_same(self.target(chunks, width), other.target(chunks, width)))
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
    kept: KeptSteps,
    /// The steps to the shard that is being examined, in order.
    steps: Vec<StepInChunk>,
    /// The position of each chunk's first step.
    starts: Vec<StepPosition>,
    /// Leads from the hash of a world to the index of the first of `steps` with that target.
    table: Shard,
}

impl<'c> FirstStepFinder<'c> {
    pub(super) fn new(chunks: &'c [Chunk], width: usize, kept: KeptSteps) -> Self {
        let mut starts = Vec::with_capacity(chunks.len());
        let mut next = 0;
        for chunk in chunks {
            starts.push(narrow(next));
            next += chunk.steps.len();
        }
        Self { chunks, width, kept, steps: Vec::new(), starts, table: Shard::default() }
    }

    /// Adds the new worlds of a shard to `found`, each with the first step to it.
    pub(super) fn find(&mut self, shard: usize, found: &mut NewWorlds) {
        let Self { chunks, width, kept, steps, starts, table } = self;
        // Other threads wrote most chunks. In a loop that only copies, the processor waits for many of them at once.
        steps.clear();
        for (number, chunk) in (0..).zip(*chunks) {
            let targets = chunk.new_targets(shard).iter();
            steps.extend(targets.map(|&HashedStep { hash, index }| StepInChunk { hash, chunk: number, index }));
        }

        table.reset(steps.len());
        for (index, step) in (0..).zip(steps.iter().copied()) {
            let first = table.find(step.hash, |earlier| steps[earlier as usize].has_target_of(step, chunks, *width));
            if first.is_none() {
                table.insert(step.hash, index);
                found.worlds.push(NewWorld { hash: step.hash, first_step: step.position(starts) });
            }
            if *kept == KeptSteps::All {
                let first_step = first.map_or(step, |first| steps[first as usize]);
                found.steps.push(StepToNewWorld { step: step.position(starts), first: first_step.position(starts) });
            }
        }
    }
}
