//! Visits one batch of worlds, in five phases.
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
use crate::search::related_rows::cache::QueryScope;
use crate::search::related_rows::chunk::{Chunk, KeptSteps};
use crate::search::related_rows::expand::{ExpandOptions, Expander};
use crate::search::related_rows::new_worlds::{FirstStepFinder, NewWorlds};
use crate::search::related_rows::numbering::Numbering;
use crate::search::related_rows::shard::SHARDS;
use crate::search::related_rows::threads::{run_and_share, share};
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::WorldId;
use std::ops::Range;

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
            if let Some(edges) = &mut self.edges {
                edges.add_batch(batch.end, chunks, new_worlds, numbering);
            }
            self.expanded = batch.end;
        }
        self.buffers = buffers;
        Ok(())
    }

    fn threads_for(&self, worlds: usize) -> usize {
        self.task.threads.min(worlds / MIN_WORLDS_PER_THREAD).max(1)
    }

    fn kept_steps(&self) -> KeptSteps {
        if self.edges.is_some() { KeptSteps::All } else { KeptSteps::ToNewWorlds }
    }

    /// Returns the queries to ask in each world.
    fn scope(&self) -> QueryScope {
        if self.stop.is_none() { QueryScope::All } else { QueryScope::WithoutCommands }
    }

    /// Phases 1 and 2: fills the chunks with the steps from all worlds of a batch.
    fn expand(&mut self, batch: &Range<WorldId>, chunks: &mut [Chunk]) -> Result<(), Unfit> {
        distribute(batch, chunks);
        self.look_up(chunks);
        self.fill(chunks.iter().flat_map(|chunk| &chunk.pending).copied())?;

        // New rows may need another word in each packed world, and then the targets found so far have the wrong width.
        // In that case all worlds are looked up again, and otherwise only those that are still pending.
        let width = self.cache.identities().width();
        if width > self.worlds.width() {
            self.worlds.widen(width);
            distribute(batch, chunks);
        }
        self.look_up(chunks);
        assert!(chunks.iter().all(|chunk| chunk.pending.is_empty()), "the cache has all answers that were missing");
        Ok(())
    }

    /// Phase 1: expands the `pending` worlds of each chunk. Those for which the cache lacks something stay pending.
    fn look_up(&self, chunks: &mut [Chunk]) {
        let pending = chunks.iter().map(|chunk| chunk.pending.len()).sum();
        let threads = self.threads_for(pending);
        let options = ExpandOptions { scope: self.scope(), kept: self.kept_steps(), has_many_worlds: pending >= CHUNK };
        share(threads, shrinking_portions(chunks, threads), |portions| {
            let reducer = self.reduction.as_ref().map(|it| it.reducer(self.cache.identities(), &self.worlds));
            let mut expander = Expander::new(&self.cache, &self.worlds, reducer, options);
            for chunk in portions.flatten().filter(|chunk| !chunk.pending.is_empty()) {
                expander.expand_chunk(chunk);
            }
        });
    }

    /// Phase 2: adds everything to the caches that threads need to expand these worlds.
    fn fill(&mut self, ids: impl Iterator<Item = WorldId>) -> Result<(), Unfit> {
        let scope = self.scope();
        let mut world = self.cache.identities().unpack(&[]);
        for id in ids {
            self.cache.identities().unpack_into(self.worlds.get(id), &mut world);
            match &mut self.reduction {
                // With symmetry reduction, the world stands for a class, and threads need renamings of its rows too.
                Some(reduction) => reduction.fill_class(&mut self.cache, &self.worlds, id, &world, scope)?,
                None => self.cache.fill(id, &world, scope)?,
            }
        }
        Ok(())
    }

    /// Phase 3: finds the first step to each new world.
    fn find_first_steps(&self, threads: usize, chunks: &[Chunk], new_worlds: &mut Vec<NewWorlds>) {
        new_worlds.resize_with(SHARDS, NewWorlds::default);
        new_worlds.iter_mut().for_each(NewWorlds::clear);

        let is_used = |shard: usize| chunks.iter().any(|chunk| !chunk.new_targets(shard).is_empty());
        let used_shards = new_worlds.iter_mut().enumerate().filter(|(shard, _)| is_used(*shard));
        share(threads, used_shards, |shards| {
            let mut finder = FirstStepFinder::new(chunks, self.worlds.width(), self.kept_steps());
            shards.for_each(|(shard, new_worlds)| finder.find(shard, new_worlds));
        });
    }

    /// Phase 5: adds the new worlds to the visited ones.
    fn store(&mut self, threads: usize, chunks: &[Chunk], new_worlds: &[NewWorlds], numbering: &Numbering) {
        let width = self.worlds.width();
        let (list, shards) = self.worlds.list_and_shards();
        let fill_list = || {
            numbering.for_each_first_step(chunks, |chunk, step| list.push(chunk.target(step, width), step.from));
        };
        let shards = new_worlds.iter().zip(shards).filter(|(new_worlds, _)| !new_worlds.is_empty());
        run_and_share(fill_list, threads, shards, |shards| {
            shards.for_each(|(new_worlds, shard)| new_worlds.insert_into(shard, numbering));
        });
    }
}

/// Divides the worlds of a batch among chunks, which forget their earlier results. Every world is then pending.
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
