//! The steps that one thread has found from some consecutive worlds.
//!
//! The target of a step is packed into `width` words. It is *new* if it was not visited before the batch.
//!
//! A chunk sorts its steps by shard, so that each thread of the next phase reads only its own.

use crate::search::related_rows::shard::{SHARDS, WorldHash};
use crate::search::related_rows::tally::TallySums;
use crate::search::related_rows::terms::narrow;
use crate::search::related_rows::transitions::TransitionIndex;
use crate::state_graph::WorldId;

/// The steps that a search has to keep.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeptSteps {
    /// At least the first step to each new world.
    ToNewWorlds,
    /// Every step to another world, because a rule needs the edges.
    All,
}

/// A step to another world.
#[derive(Clone, Copy, Debug)]
pub(super) struct FoundStep {
    pub(super) from: WorldId,
    pub(super) transition: TransitionIndex,
    /// The number of the target, or [`FoundStep::NEW`].
    pub(super) to: WorldId,
    /// The place at which [`Chunk::store_target`] has stored a new target.
    target_start: u32,
}

impl FoundStep {
    /// Stands for a new target, which has no number yet.
    pub(super) const NEW: WorldId = WorldId::MAX;

    /// Creates a step whose target counts as new, until it is found among the visited worlds.
    #[inline]
    pub(super) fn new(from: WorldId, transition: TransitionIndex) -> Self {
        Self { from, transition, to: Self::NEW, target_start: 0 }
    }

    #[inline]
    pub(super) fn leads_to_new_world(&self) -> bool {
        self.to == Self::NEW
    }
}

/// A step in some list, with the hash of its target.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct HashedStep {
    pub(super) hash: WorldHash,
    /// The index in that list.
    pub(super) index: u32,
}

/// Consecutive worlds that one thread expands, and its results.
#[derive(Debug, Default)]
#[repr(align(128))] // Threads write to neighbouring chunks, which must not share a cache line.
pub(super) struct Chunk {
    /// The worlds that are still to be expanded.
    pub(super) pending: Vec<WorldId>,
    /// The numbers of worlds and steps for the report, and of the worlds that exercise the rules.
    pub(super) counts: TallySums,
    /// The [`KeptSteps`], in the order in which `--engine walk` takes them.
    pub(super) steps: Vec<FoundStep>,
    /// The words of the new targets.
    targets: Vec<u64>,
    to_new_worlds: StepsByShard,
}

impl Chunk {
    /// Begins with these worlds. Forgets all results, and keeps their memory.
    pub(super) fn reset(&mut self, worlds: impl Iterator<Item = WorldId>) {
        self.counts.clear();
        self.steps.clear();
        self.targets.clear();
        self.pending.clear();
        self.pending.extend(worlds);
    }

    /// Stores the target of a step to a new world, and notes its place in the step.
    #[inline]
    pub(super) fn store_target(&mut self, step: &mut FoundStep, target: &[u64]) {
        step.target_start = narrow(self.targets.len());
        for word in target {
            self.targets.push(*word);
        }
    }

    /// Returns the target of a step to a new world.
    #[inline]
    pub(super) fn target(&self, step: &FoundStep, width: usize) -> &[u64] {
        &self.targets[step.target_start as usize..][..width]
    }

    /// Prepares [`Chunk::new_targets`], once the chunk has all its steps.
    pub(super) fn sort_by_shard(&mut self, width: usize, buffer: &mut Vec<HashedStep>) {
        let new = self.steps.iter().zip(0..).filter(|(step, _)| step.leads_to_new_world());
        buffer.clear();
        buffer.extend(new.map(|(step, index)| HashedStep { hash: WorldHash::of(self.target(step, width)), index }));
        self.to_new_worlds.assign(buffer);
    }

    /// Lists the steps to new worlds of a shard, in their order.
    #[inline]
    pub(super) fn new_targets(&self, shard: usize) -> &[HashedStep] {
        self.to_new_worlds.of_shard(shard)
    }
}

/// Steps, grouped by the shard of their target.
#[derive(Debug, Default)]
struct StepsByShard {
    steps: Vec<HashedStep>,
    /// The start of each shard in `steps`, and the end of the last.
    starts: Vec<u32>,
}

impl StepsByShard {
    /// Replaces the steps, by a stable counting sort.
    #[inline]
    fn assign(&mut self, unsorted: &[HashedStep]) {
        let mut ends = [0; SHARDS + 1];
        for step in unsorted {
            ends[step.hash.shard()] += 1;
        }
        for shard in 1..=SHARDS {
            ends[shard] += ends[shard - 1];
        }

        // Filling each shard from its end keeps the order of the steps, and turns the ends into starts.
        self.steps.resize(unsorted.len(), HashedStep::default());
        for &step in unsorted.iter().rev() {
            let end = &mut ends[step.hash.shard()];
            *end -= 1;
            self.steps[*end as usize] = step;
        }
        self.starts.clear();
        self.starts.extend(ends);
    }

    #[inline]
    fn of_shard(&self, shard: usize) -> &[HashedStep] {
        &self.steps[self.starts[shard] as usize..self.starts[shard + 1] as usize]
    }
}
