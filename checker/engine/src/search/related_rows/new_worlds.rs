//! Finds and numbers the worlds that a batch is the first to reach.
//!
//! Several steps of a batch may lead to one new world. The first of them decides the world's parent and its number, as
//! in a search with one thread. Equal worlds have the same shard, so threads can examine different shards at once.

use crate::search::related_rows::expand::{Chunk, FoundStep};
use crate::search::related_rows::terms::narrow;
use crate::search::related_rows::worlds::{Shard, WorldHash, is_same};
use crate::state_graph::WorldId;
use std::hint::black_box;

/// The index of a step among the steps of all chunks of a batch.
type Position = u32;

/// The new worlds of one shard.
#[derive(Default)]
#[repr(align(128))] // Threads write to neighbours, which must not share a cache line.
pub(super) struct NewWorlds {
    /// The hash of each world, and the first step to it.
    firsts: Vec<(WorldHash, Position)>,
    /// If a rule needs the edges: each step to one of the worlds, and the first step to the same world.
    steps: Vec<(Position, Position)>,
}

impl NewWorlds {
    pub(super) fn clear(&mut self) {
        self.firsts.clear();
        self.steps.clear();
    }

    pub(super) fn is_empty(&self) -> bool {
        self.firsts.is_empty()
    }

    pub(super) fn steps(&self) -> &[(Position, Position)] {
        &self.steps
    }

    pub(super) fn insert_into(&self, shard: &mut Shard, numbering: &Numbering) {
        for block in self.firsts.chunks(128) {
            black_box(block.iter().fold(0, |read, (hash, _)| read ^ shard.prefetch(*hash)));
            for (hash, first) in block {
                shard.insert(*hash, numbering.target_of(*first));
            }
        }
    }
}

/// Finds the first steps on one thread.
pub(super) struct FirstStepFinder<'c> {
    chunks: &'c [Chunk],
    width: usize,
    keeps_edges: bool,
    /// The steps to the shard, in order, each with the index of its chunk and its own index there.
    steps: Vec<(WorldHash, u32, u32)>,
    /// The position of each chunk's first step.
    starts: Vec<Position>,
    /// Leads from a world to the first of `steps` with that target.
    table: Shard,
}

impl<'c> FirstStepFinder<'c> {
    pub(super) fn new(chunks: &'c [Chunk], width: usize, keeps_edges: bool) -> Self {
        let starts = chunks.iter().scan(0, |next, chunk| Some(std::mem::replace(next, *next + chunk.steps.len())));
        let starts = starts.map(narrow).collect();
        Self { chunks, width, keeps_edges, steps: Vec::new(), starts, table: Shard::default() }
    }

    pub(super) fn find(&mut self, shard: usize, found: &mut NewWorlds) {
        let Self { chunks, width, keeps_edges, steps, starts, table } = self;
        // Other threads wrote most chunks. In a loop that only copies, the processor waits for many of them at once.
        steps.clear();
        for (index, chunk) in (0..).zip(*chunks) {
            steps.extend(chunk.new_targets(shard).iter().map(|(hash, step)| (*hash, index, *step)));
        }
        let position = |(_, chunk, step): (WorldHash, u32, u32)| starts[chunk as usize] + step;
        let target = |(_, chunk, step): (WorldHash, u32, u32)| {
            let chunk = &chunks[chunk as usize];
            chunk.target(&chunk.steps[step as usize], *width)
        };
        table.reset(steps.len());
        for (index, step) in (0..).zip(steps.iter().copied()) {
            let first = table.find(step.0, |other| {
                let other = steps[other as usize];
                // Worlds of one word have different hashes.
                other.0 == step.0 && (*width == 1 || is_same(target(other), target(step)))
            });
            if first.is_none() {
                table.insert(step.0, index);
                found.firsts.push((step.0, position(step)));
            }
            if *keeps_edges {
                found.steps.push((position(step), position(first.map_or(step, |first| steps[first as usize]))));
            }
        }
    }
}

/// The numbers of the new worlds of a batch.
#[derive(Default)]
pub(super) struct Numbering {
    /// For each 64 positions: a bit for each first step, and the number of the next new world before them.
    blocks: Vec<(u64, WorldId)>,
}

impl Numbering {
    /// Gives the new worlds the numbers from `next`.
    pub(super) fn assign(&mut self, mut next: WorldId, chunks: &[Chunk], new_worlds: &[NewWorlds]) {
        let steps: usize = chunks.iter().map(|chunk| chunk.steps.len()).sum();
        self.blocks.clear();
        self.blocks.resize(steps.div_ceil(64), (0, 0));
        for (_, first) in new_worlds.iter().flat_map(|it| &it.firsts) {
            self.blocks[*first as usize / 64].0 |= 1 << (first % 64);
        }
        for (bits, before) in &mut self.blocks {
            *before = next;
            next += bits.count_ones();
        }
    }

    /// Returns the number of the world to which a first step leads.
    #[inline]
    pub(super) fn target_of(&self, first: Position) -> WorldId {
        let (bits, before) = self.blocks[first as usize / 64];
        before + (bits & ((1 << (first % 64)) - 1)).count_ones()
    }

    /// Visits the first steps in the order of their targets' numbers.
    pub(super) fn for_each_first_step(&self, mut chunks: &[Chunk], mut visit: impl FnMut(&Chunk, &FoundStep)) {
        let mut chunk_start = 0;
        for (block, (mut bits, _)) in self.blocks.iter().copied().enumerate() {
            while bits != 0 {
                let position = block * 64 + bits.trailing_zeros() as usize;
                bits &= bits - 1;
                while position - chunk_start >= chunks[0].steps.len() {
                    chunk_start += chunks[0].steps.len();
                    chunks = &chunks[1..];
                }
                visit(&chunks[0], &chunks[0].steps[position - chunk_start]);
            }
        }
    }
}
