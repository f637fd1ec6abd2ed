//! Visits a *batch*: consecutive worlds of one level.
//!
//! Steps come from a cache of *answers*. A *chunk* is the part of a batch that one thread expands, and a *shard* is a
//! part of the hash table of visited worlds. The *target* of a step is the world after it.
//!
//! | phase | threads | job |
//! |---|---|---|
//! | 1 | each takes chunks of worlds | look the steps up, and seek their targets among the visited worlds |
//! | 2 | one | compute the answers that were missing, in the order of the worlds, and repeat phase 1 for these |
//! | 3 | each takes shards | find the first step to each new world |
//! | 4 | one | number the new worlds in the order of these steps |
//! | 5 | each takes shards, and one the list of worlds | store the new worlds |
//!
//! No thread reads what another writes in the same phase, and batches do not depend on the number of threads. So
//! the result depends neither on the number of threads nor on their timing.

use crate::search::related_rows::RelatedRows;
use crate::search::related_rows::expand::{Chunk, Expander};
use crate::search::related_rows::graph::PackedEdge;
use crate::search::related_rows::identities::Unfit;
use crate::search::related_rows::new_worlds::{FirstStepFinder, NewWorlds, Numbering, StepToNewWorld};
use crate::search::related_rows::worlds::SHARDS;
use crate::state_graph::WorldId;
use crate::support::sync::{Mutex, thread};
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
    /// One for each shard.
    new_worlds: Vec<NewWorlds>,
    numbering: Numbering,
}

impl RelatedRows<'_> {
    /// Visits a batch. After a limit, it only evaluates the rules over worlds.
    pub(super) fn visit(&mut self, batch: Range<WorldId>) -> Result<(), Unfit> {
        let mut buffers = std::mem::take(&mut self.buffers);
        let BatchBuffers { chunks, new_worlds, numbering } = &mut buffers;
        let count = batch.len().div_ceil(CHUNK);
        chunks.resize_with(chunks.len().max(count), Chunk::default);
        let chunks = &mut chunks[..count];
        self.expand(&batch, chunks)?;
        chunks.iter_mut().for_each(|chunk| self.counts.absorb(&mut chunk.counts));

        if self.stop.is_none() {
            let threads = self.threads_for(batch.len());
            self.find_first_steps(threads, chunks, new_worlds);
            numbering.assign(self.worlds.len(), chunks, new_worlds);
            self.store(threads, chunks, new_worlds, numbering);
            if self.keeps_edges {
                self.add_edges(batch.end, chunks, new_worlds, numbering);
            }
            self.expanded = batch.end;
        }
        self.buffers = buffers;
        Ok(())
    }

    fn threads_for(&self, worlds: usize) -> usize {
        self.task.threads.min(worlds / MIN_WORLDS_PER_THREAD).max(1)
    }

    /// Phases 1 and 2: fills the chunks with the steps from all worlds of a batch.
    fn expand(&mut self, batch: &Range<WorldId>, chunks: &mut [Chunk]) -> Result<(), Unfit> {
        distribute(batch, chunks);
        self.look_up(chunks);
        self.fill(chunks.iter().flat_map(|chunk| &chunk.pending).copied())?;

        // New rows may need another word in each packed world, and then the targets found so far have the wrong width.
        let width = self.cache.identities().width();
        if width > self.worlds.width() {
            self.worlds.widen(width);
            distribute(batch, chunks);
        }
        self.look_up(chunks);
        assert!(chunks.iter().all(|chunk| chunk.pending.is_empty()), "the cache has all answers that were missing");
        Ok(())
    }

    /// Phase 1, for the pending worlds.
    fn look_up(&self, chunks: &mut [Chunk]) {
        let pending = chunks.iter().map(|chunk| chunk.pending.len()).sum();
        let threads = self.threads_for(pending);
        share(threads, shrinking_portions(chunks, threads), |portions| {
            let mut expander = Expander::new(&self.cache, &self.worlds, self.stop.is_none(), self.keeps_edges);
            // Skipping is optional, and its table is not worth allocating for a few worlds.
            if pending >= CHUNK {
                expander.skip_repeated_targets();
            }
            expander.reducer =
                self.reduction.as_ref().map(|reduction| reduction.reducer(self.cache.identities(), &self.worlds));
            for chunk in portions.flatten().filter(|chunk| !chunk.pending.is_empty()) {
                expander.expand_chunk(chunk);
            }
        });
    }

    /// Phase 3: finds the first step to each new world.
    fn find_first_steps(&self, threads: usize, chunks: &[Chunk], new_worlds: &mut Vec<NewWorlds>) {
        new_worlds.resize_with(SHARDS, NewWorlds::default);
        new_worlds.iter_mut().for_each(NewWorlds::clear);

        let is_used = |shard: usize| chunks.iter().any(|chunk| !chunk.new_targets(shard).is_empty());
        let used_shards = new_worlds.iter_mut().enumerate().filter(|(shard, _)| is_used(*shard));
        share(threads, used_shards, |shards| {
            let mut finder = FirstStepFinder::new(chunks, self.worlds.width(), self.keeps_edges);
            shards.for_each(|(shard, new_worlds)| finder.find(shard, new_worlds));
        });
    }

    /// Phase 5: adds the new worlds to the visited ones.
    fn store(&mut self, threads: usize, chunks: &[Chunk], new_worlds: &[NewWorlds], numbering: &Numbering) {
        let width = self.worlds.width();
        let (mut push, shards) = self.worlds.list_and_shards();
        let fill_list = || {
            numbering.for_each_first_step(chunks, |chunk, step| push(chunk.target(step, width), step.from));
        };
        let shards = new_worlds.iter().zip(shards).filter(|(new_worlds, _)| !new_worlds.is_empty());
        run_and_share(fill_list, threads, shards, |shards| {
            shards.for_each(|(new_worlds, shard)| new_worlds.insert_into(shard, numbering));
        });
    }

    /// Keeps the steps of a batch that ends before the world `end`.
    fn add_edges(&mut self, end: WorldId, chunks: &[Chunk], new_worlds: &[NewWorlds], numbering: &Numbering) {
        let start = self.edges.len();
        for step in chunks.iter().flat_map(|chunk| &chunk.steps) {
            self.edge_ends.resize(step.from as usize, self.edges.len());
            self.edges.push(PackedEdge { to: step.to, transition: step.transition });
        }
        self.edge_ends.resize(end as usize, self.edges.len());

        // The steps to new worlds still have the target `FoundStep::NEW`.
        for StepToNewWorld { step, first } in new_worlds.iter().flat_map(NewWorlds::steps) {
            self.edges[start + *step as usize].to = numbering.target_of(*first);
        }
    }
}

/// Divides the worlds of a batch among chunks, which forget their earlier results.
fn distribute(batch: &Range<WorldId>, chunks: &mut [Chunk]) {
    for (chunk, start) in chunks.iter_mut().zip(batch.clone().step_by(CHUNK)) {
        chunk.reset((start..batch.end).take(CHUNK));
    }
}

/// Divides chunks into the portions that threads take, as in guided self-scheduling. For two threads, 12 chunks form
/// portions of 4, 3, 2, 1, 1 and 1.
///
/// Neighbouring worlds read the same parts of the cache, so long portions save each processor from loading all of them.
/// The short portions at the end let the threads finish together.
fn shrinking_portions(mut rest: &mut [Chunk], threads: usize) -> impl Iterator<Item = &mut [Chunk]> {
    std::iter::from_fn(move || {
        // Two thirds of an equal share leave work for the others if one thread is slow.
        let length = (2 * rest.len()).div_ceil(3 * threads);
        if length == 0 { None } else { rest.split_off_mut(..length) }
    })
}

/// Runs `work` on several threads, of which this is one. Each item goes to the thread that asks first.
fn share<T>(threads: usize, items: impl Iterator<Item = T> + Send, work: impl Fn(&mut dyn Iterator<Item = T>) + Sync) {
    run_and_share(|| {}, threads, items, work);
}

/// Like [`share`], but this thread runs `first` while the others begin.
fn run_and_share<T>(
    first: impl FnOnce(),
    threads: usize,
    mut items: impl Iterator<Item = T> + Send,
    work: impl Fn(&mut dyn Iterator<Item = T>) + Sync,
) {
    if threads == 1 {
        first();
        return work(&mut items);
    }
    let items = Mutex::new(items);
    let take_items = || work(&mut std::iter::from_fn(|| items.lock().unwrap_or_else(PoisonError::into_inner).next()));
    run_on_threads(Box::new(first), threads, &take_items);
}

/// This is not generic, because starting a thread takes much code, which would be compiled for each caller.
fn run_on_threads(first: Box<dyn FnOnce() + '_>, threads: usize, work: &(dyn Fn() + Sync)) {
    thread::scope(|scope| {
        for _ in 1..threads {
            scope.spawn(work);
        }
        first();
        work();
    });
}
