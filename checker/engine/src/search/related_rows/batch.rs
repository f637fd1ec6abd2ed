//! Visits a *batch*: consecutive worlds of one level.
//!
//! | phase | threads | job |
//! |---|---|---|
//! | 1 | each takes chunks of worlds | look the steps up, and seek their targets among the visited worlds |
//! | 2 | one | compute the answers that were missing, in the order of the worlds, and repeat phase 1 for these |
//! | 3 | each takes a part of the shards | find out which of the new targets are equal |
//! | 4 | one | number the new worlds in the order of the first steps to them |
//! | 5 | each takes a part of the shards | insert them into the table |
//!
//! No thread reads what another writes in the same phase, and batches do not depend on the number of threads. So
//! neither does the result, nor on their timing.

use crate::search::related_rows::RelatedRows;
use crate::search::related_rows::expand::{Chunk, Expander, FoundStep};
use crate::search::related_rows::identities::Unfit;
use crate::search::related_rows::worlds::{SHARDS, Shard, WorldHash, is_same};
use crate::state_graph::WorldId;
use crate::support::sync::{Mutex, thread};
use std::hint::black_box;
use std::ops::Range;
use std::sync::PoisonError;

/// The number of worlds in a chunk. In tests, threads share even a small level.
const CHUNK: usize = if cfg!(test) { 2 } else { 256 };

/// The smallest number of worlds for which a thread pays off.
const MIN_WORLDS_PER_THREAD: usize = if cfg!(test) { 1 } else { 512 };

/// The memory that one batch leaves to the next.
#[derive(Default)]
pub(super) struct BatchBuffers {
    chunks: Vec<Chunk>,
    parts: Vec<Part>,
}

/// The new worlds of a batch that belong to some consecutive shards.
#[derive(Default)]
#[repr(align(128))] // Threads write to neighbouring parts, which must not share a cache line.
struct Part {
    /// Leads from a world to its index in `words`.
    table: Shard,
    /// The worlds, in the order of the first steps to them.
    words: Vec<u64>,
    /// For each step to one of the worlds, in order, the index of that world.
    targets: Vec<u32>,
    /// The hash and the number of each world.
    numbered: Vec<(WorldHash, WorldId)>,
}

impl Part {
    /// Phase 3, for one of this many parts.
    fn compare_targets(&mut self, chunks: &[Chunk], width: usize, parts: usize, is_own: impl Fn(WorldHash) -> bool) {
        let Self { table, words, targets, numbered } = self;
        table.reset(chunks.iter().map(|chunk| chunk.new_targets(width)).sum::<usize>() / parts);
        words.clear();
        targets.clear();
        numbered.clear();
        let (mut own, mut next) = (Vec::new(), 0);
        for chunk in chunks {
            // Whether a step belongs to the part is random, so this loop has no branch that depends on it.
            let (mut count, mut index) = (0, 0);
            own.resize(own.len().max(chunk.steps.len()), 0);
            while let Some(step) = chunk.steps.get(index) {
                own[count] = index;
                count += usize::from(step.to == FoundStep::NEW) & usize::from(is_own(step.hash));
                index += 1;
            }
            let mut read = 0;
            for index in &own[..count] {
                read ^= table.prefetch(chunk.steps[*index].hash);
            }
            black_box(read);
            for index in &own[..count] {
                let step = &chunk.steps[*index];
                let target = chunk.target(step, width);
                if let Some(world) =
                    table.find(step.hash, |world| is_same(&words[world as usize * width..][..width], target))
                {
                    targets.push(world);
                } else {
                    table.insert(step.hash, next);
                    for word in target {
                        words.push(*word);
                    }
                    targets.push(next);
                    next += 1;
                }
            }
        }
    }

    /// Phase 5. The number of shards is a power of two.
    fn insert_into(&self, shards: &mut [Shard]) {
        let mask = shards.len() - 1;
        for block in self.numbered.chunks(128) {
            let mut read = 0;
            for (hash, _) in block {
                read ^= shards[hash.shard() & mask].prefetch(*hash);
            }
            black_box(read);
            for (hash, id) in block {
                shards[hash.shard() & mask].insert(*hash, *id);
            }
        }
    }
}

impl RelatedRows<'_> {
    /// Visits a batch. After a limit, it only evaluates the rules over worlds.
    pub(super) fn visit(&mut self, batch: Range<WorldId>) -> Result<(), Unfit> {
        let mut buffers = std::mem::take(&mut self.buffers);
        let count = batch.len().div_ceil(CHUNK);
        buffers.chunks.resize_with(buffers.chunks.len().max(count), Chunk::default);
        let chunks = &mut buffers.chunks[..count];
        self.expand(&batch, chunks)?;
        chunks.iter_mut().for_each(|chunk| self.counts.take(&mut chunk.counts));
        if self.stop.is_none() {
            let (threads, width) = (self.threads_for(batch.len()), self.worlds.width());
            let count = threads.next_power_of_two().min(SHARDS);
            buffers.parts.resize_with(buffers.parts.len().max(count), Part::default);
            let (parts, shift) = (&mut buffers.parts[..count], (SHARDS / count).ilog2());
            let part_of = move |hash: WorldHash| hash.shard() >> shift;
            share(threads, parts.iter_mut().enumerate(), |parts| {
                parts.for_each(|(index, part)| {
                    part.compare_targets(chunks, width, count, |hash| part_of(hash) == index);
                });
            });
            self.number(batch.end, chunks, parts, part_of);
            share(threads, parts.iter().zip(self.worlds.shards.chunks_mut(1 << shift)), |parts| {
                parts.for_each(|(part, shards)| part.insert_into(shards));
            });
        }
        self.buffers = buffers;
        Ok(())
    }

    fn threads_for(&self, worlds: usize) -> usize {
        self.task.threads.min(worlds / MIN_WORLDS_PER_THREAD).max(1)
    }

    /// Phases 1 and 2.
    fn expand(&mut self, batch: &Range<WorldId>, chunks: &mut [Chunk]) -> Result<(), Unfit> {
        let start_again = |chunks: &mut [Chunk]| {
            for (chunk, start) in chunks.iter_mut().zip(batch.clone().step_by(CHUNK)) {
                chunk.reset((start..batch.end).take(CHUNK));
            }
        };
        start_again(chunks);
        self.look_up(chunks);
        for id in chunks.iter().flat_map(|chunk| &chunk.pending) {
            self.fill(*id)?;
        }
        let width = self.cache.identities().width();
        if width > self.worlds.width() {
            self.worlds.widen(width);
            start_again(chunks);
        }
        self.look_up(chunks);
        assert!(chunks.iter().all(|chunk| chunk.pending.is_empty()), "the cache has all answers that were missing");
        Ok(())
    }

    /// Phase 1, for the pending worlds.
    fn look_up(&self, chunks: &mut [Chunk]) {
        let threads = self.threads_for(chunks.iter().map(|chunk| chunk.pending.len()).sum());
        share(threads, chunks.iter_mut().filter(|chunk| !chunk.pending.is_empty()), |chunks| {
            let mut expander = Expander::new(&self.cache, &self.worlds, self.stop.is_none(), self.keeps_edges);
            expander.reducer = self.reduction.as_ref().map(|it| it.reducer(self.cache.identities(), &self.worlds));
            chunks.for_each(|chunk| expander.expand_chunk(chunk));
        });
    }

    /// Phase 4, for a batch that ends before the world `end`.
    fn number(&mut self, end: WorldId, chunks: &[Chunk], parts: &mut [Part], part_of: impl Fn(WorldHash) -> usize) {
        let (mut seen, width) = ([0; SHARDS], self.worlds.width());
        for chunk in chunks {
            for step in &chunk.steps {
                let mut to = step.to;
                if to == FoundStep::NEW {
                    let index = part_of(step.hash);
                    let part = &mut parts[index];
                    let world = part.targets[seen[index]] as usize;
                    seen[index] += 1;
                    if world == part.numbered.len() {
                        part.numbered.push((step.hash, self.worlds.push(chunk.target(step, width), step.from)));
                    }
                    if self.keeps_edges {
                        to = part.numbered[world].1;
                    }
                }
                if self.keeps_edges {
                    self.edge_ends.resize(step.from as usize, self.edges.len());
                    self.edges.push((to, step.transition));
                }
            }
        }
        if self.keeps_edges {
            self.edge_ends.resize(end as usize, self.edges.len());
        }
        self.expanded = end;
    }
}

/// Runs `work` on several threads, of which this is one. Each item goes to the thread that asks first.
fn share<T>(
    threads: usize,
    mut items: impl Iterator<Item = T> + Send,
    work: impl Fn(&mut dyn Iterator<Item = T>) + Sync,
) {
    if threads == 1 {
        return work(&mut items);
    }
    let items = Mutex::new(items);
    let take_items = || work(&mut std::iter::from_fn(|| items.lock().unwrap_or_else(PoisonError::into_inner).next()));
    thread::scope(|scope| {
        for _ in 1..threads {
            scope.spawn(take_items);
        }
        take_items();
    });
}
