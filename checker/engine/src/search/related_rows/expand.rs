//! Finds the steps from some worlds. It only reads the cache and the visited worlds, so threads do it at once.
//!
//! A world is packed into `width` words, and the cache keeps a step as a *transition*: the bits that it flips. A step's
//! *target* is the world after it. Lists of targets are flat, with `width` words for each.
//!
//! The search expands a *batch* of consecutive worlds together, and a [`Chunk`] is a part of that for one thread. An
//! [`Expander`] collects the steps of several worlds, seeks their targets together, and moves those that matter into
//! the chunk. This is the innermost loop of the search, so the buffers are reused.
//!
//! For example, the world `0b0101` has two cached transitions, which flip `0b0001` and `0b0010`. If the target `0b0100`
//! was visited before, its step is dropped unless a rule needs the edges. If `0b0111` was not, its step goes into the
//! chunk as [`FoundStep::NEW`], and [`new_worlds`](super::new_worlds) gives that target a number.
//!
//! A *shard* is a part of the hash table of visited worlds. A chunk sorts its steps by shard, so that each thread of
//! the next phase reads only its own.

use crate::search::related_rows::cache::{AnswerCache, LeafTransition};
use crate::search::related_rows::execute::QueryTally;
use crate::search::related_rows::identities::Unpacked;
use crate::search::related_rows::symmetry::Reducer;
use crate::search::related_rows::worlds::{SHARDS, VisitedWorlds, WorldHash, is_same};
use crate::state_graph::{RuleSet, WorldId};
use crate::support::fast_map::Map;
use std::hint::black_box;

/// The number of steps whose targets are sought together, so that their reads from memory overlap.
const STEPS_AT_ONCE: usize = 192;

/// The number of targets that a thread remembers. They fit into the processor's nearest cache.
const RECENT_TARGETS: usize = if cfg!(test) { 8 } else { 2048 };

/// The bits of a hash from this one upwards choose its slot among the recent targets.
const RECENT_SHIFT: u32 = 48;

/// The target of an earlier step, and the world from which that step started.
#[derive(Clone, Copy)]
struct RecentTarget {
    hash: WorldHash,
    from: WorldId,
}

impl RecentTarget {
    /// An unused slot. A step is dropped only if it starts in a world after `from`, so this slot drops none.
    const UNUSED: Self = Self { hash: WorldHash(0), from: WorldId::MAX };
}

/// The sums of the tallies of some worlds. The *tally* of a world counts its steps, and lists the rules it exercises.
#[derive(Debug, Default)]
pub(super) struct TallySums {
    pub(super) worlds: u128,
    pub(super) steps: u128,
    /// The number of worlds that exercise exactly these rules.
    pub(super) exercised: Map<RuleSet, u128>,
}

impl TallySums {
    /// Counts `weight` worlds with this tally.
    #[inline]
    fn add(&mut self, tally: QueryTally, weight: u128) {
        self.worlds = self.worlds.saturating_add(weight);
        self.steps = self.steps.saturating_add(weight.saturating_mul(tally.steps.into()));
        let worlds = self.exercised.entry(tally.exercised).or_default();
        *worlds = worlds.saturating_add(weight);
    }

    /// Sets the counts to 0, and keeps their memory.
    fn clear(&mut self) {
        self.worlds = 0;
        self.steps = 0;
        self.exercised.clear();
    }

    /// Adds other counts to these, and sets the others to 0.
    pub(super) fn absorb(&mut self, other: &mut Self) {
        self.worlds = self.worlds.saturating_add(std::mem::take(&mut other.worlds));
        self.steps = self.steps.saturating_add(std::mem::take(&mut other.steps));
        for (rules, more) in other.exercised.drain() {
            let worlds = self.exercised.entry(rules).or_default();
            *worlds = worlds.saturating_add(more);
        }
    }
}

/// A step to another world.
#[derive(Clone, Copy, Debug)]
pub(super) struct FoundStep {
    pub(super) from: WorldId,
    pub(super) transition: u32,
    /// The number of the target, or [`FoundStep::NEW`]. `seek_targets` sets this field and `target_start`.
    pub(super) to: WorldId,
    /// The start of a new target in [`Chunk::targets`].
    target_start: u32,
}

impl FoundStep {
    /// Marks a target that was not visited before the batch.
    pub(super) const NEW: WorldId = WorldId::MAX;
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
    pub(super) counts: TallySums,
    /// The steps to new worlds, in the order in which `--engine walk` takes them. A later step to the same world may be
    /// missing. If a rule needs the edges, the list has all steps, also those to visited worlds.
    pub(super) steps: Vec<FoundStep>,
    targets: Vec<u64>,
    /// The steps to new worlds, sorted by shard and then by index.
    by_shard: Vec<HashedStep>,
    /// The start of each shard in `by_shard`, and the end of the last.
    shard_starts: Vec<u32>,
}

impl Chunk {
    /// Forgets all results, and keeps their memory.
    pub(super) fn reset(&mut self, worlds: impl Iterator<Item = WorldId>) {
        self.counts.clear();
        self.steps.clear();
        self.targets.clear();
        self.pending.clear();
        self.pending.extend(worlds);
    }

    /// Lists the steps to new worlds of a shard.
    #[inline]
    pub(super) fn new_targets(&self, shard: usize) -> &[HashedStep] {
        &self.by_shard[self.shard_starts[shard] as usize..self.shard_starts[shard + 1] as usize]
    }

    /// Fills `by_shard` by a counting sort.
    fn sort_by_shard(&mut self, width: usize, unsorted: &mut Vec<HashedStep>) {
        let new = self.steps.iter().zip(0..).filter(|(step, _)| step.to == FoundStep::NEW);
        unsorted.clear();
        unsorted.extend(new.map(|(step, index)| HashedStep { hash: WorldHash::of(self.target(step, width)), index }));

        let mut ends = [0; SHARDS + 1];
        for step in unsorted.iter() {
            ends[step.hash.shard()] += 1;
        }
        for shard in 1..=SHARDS {
            ends[shard] += ends[shard - 1];
        }

        // Filling each shard from its end keeps the order of the steps, and turns the ends into starts.
        self.by_shard.resize(unsorted.len(), HashedStep::default());
        for &step in unsorted.iter().rev() {
            let end = &mut ends[step.hash.shard()];
            *end -= 1;
            self.by_shard[*end as usize] = step;
        }
        self.shard_starts.clear();
        self.shard_starts.extend(ends);
    }

    /// Returns the target of a step to a new world.
    #[inline]
    pub(super) fn target(&self, step: &FoundStep, width: usize) -> &[u64] {
        &self.targets[step.target_start as usize..][..width]
    }
}

/// Expands worlds on one thread.
pub(super) struct Expander<'s> {
    cache: &'s AnswerCache<'s>,
    worlds: &'s VisitedWorlds,
    /// False after a limit, when only the rules over worlds are evaluated.
    takes_steps: bool,
    keeps_edges: bool,
    /// With symmetry reduction, this replaces each target by the representative of its class. The caller sets it.
    pub(super) reducer: Option<Reducer<'s>>,
    world: Unpacked,
    /// The steps whose targets are yet to be sought, and these targets.
    steps: Vec<FoundStep>,
    targets: Vec<u64>,
    /// Those of `steps` that were not dropped as repeated. [`Chunk::sort_by_shard`] borrows it as a buffer.
    sought: Vec<HashedStep>,
    /// Some targets of earlier steps, in a direct-mapped cache. Empty if it is not used.
    recent: Vec<RecentTarget>,
}

impl<'s> Expander<'s> {
    pub(super) fn new(
        cache: &'s AnswerCache<'s>,
        worlds: &'s VisitedWorlds,
        takes_steps: bool,
        keeps_edges: bool,
    ) -> Self {
        let world = cache.identities().unpack(&[]);
        Self {
            cache,
            worlds,
            takes_steps,
            keeps_edges,
            reducer: None,
            world,
            steps: Vec::new(),
            targets: Vec::new(),
            sought: Vec::new(),
            recent: Vec::new(),
        }
    }

    /// Lets the expander drop steps whose target it has just reached from an earlier world. Neighbouring worlds share
    /// many successors, because most commands commute.
    ///
    /// Only the first step to a world matters unless a rule needs the edges, and a dropped step is never the first. So
    /// the result does not depend on which steps are dropped. Targets are compared by their hashes, which is exact
    /// only for worlds of one word.
    pub(super) fn skip_repeated_targets(&mut self) {
        if !self.keeps_edges && self.worlds.width() == 1 {
            self.recent = vec![RecentTarget::UNUSED; RECENT_TARGETS];
        }
    }

    /// Expands the pending worlds of a chunk. Those for which the cache lacks something stay pending.
    pub(super) fn expand_chunk(&mut self, chunk: &mut Chunk) {
        let is_retry = !chunk.steps.is_empty();
        let mut pending = std::mem::take(&mut chunk.pending);
        pending.retain(|id| {
            let steps_before = self.steps.len();
            let targets_before = self.targets.len();
            let is_missing = self.expand(*id, &mut chunk.counts).is_none();
            if is_missing {
                self.steps.truncate(steps_before);
                self.targets.truncate(targets_before);
            } else if self.steps.len() >= STEPS_AT_ONCE {
                self.seek_targets(chunk);
            }
            is_missing
        });
        self.seek_targets(chunk);
        chunk.pending = pending;

        // A retry appends its steps after those of later worlds. The stable sort keeps the order within a world.
        if is_retry {
            chunk.steps.sort_by_key(|step| step.from);
        }
        if chunk.pending.is_empty() {
            chunk.sort_by_shard(self.worlds.width(), &mut self.sought);
        }
    }

    /// Appends the steps from a world, and counts it. Returns `None` if the cache lacks something.
    #[inline]
    fn expand(&mut self, from: WorldId, counts: &mut TallySums) -> Option<()> {
        let Self { cache, world, steps, targets, .. } = self;
        let words = self.worlds.get(from);
        cache.identities().unpack_into(words, world);
        let transitions = &cache.answers.executor.transitions;
        let first_step = steps.len();
        let first_target = targets.len();

        let tally = cache.look_up(world, self.takes_steps, |LeafTransition { first_word, number: transition }| {
            steps.push(FoundStep { from, transition, to: FoundStep::NEW, target_start: 0 });
            targets.push(words[0] ^ first_word);
            if words.len() > 1 {
                let flipped = &transitions[transition as usize].flipped;
                targets.extend((1..words.len()).map(|index| words[index] ^ flipped.word(index)));
            }
        })?;

        // A representative counts for all worlds of its class.
        let weight = match &mut self.reducer {
            Some(reducer) => {
                let steps = steps[first_step..].iter().map(|step| &transitions[step.transition as usize]);
                reducer.reduce(words, world, steps, &mut targets[first_target..])?
            }
            None => 1,
        };
        counts.add(tally, weight);
        Some(())
    }

    /// Removes from `sought` the steps whose target was recently reached from an earlier world. On entry, `sought` has
    /// one element for each of `steps`, in the same order.
    #[expect(clippy::needless_bitwise_bool, reason = "the processor could not predict a branch")]
    fn drop_repeated_targets(&mut self) {
        let Ok(recent) = <&mut [_; RECENT_TARGETS]>::try_from(self.recent.as_mut_slice()) else { return };
        let mut kept = 0;
        for index in 0..self.sought.len() {
            let hash = self.sought[index].hash;
            let from = self.steps[index].from;
            let slot = (hash.0 >> RECENT_SHIFT) as usize % RECENT_TARGETS;
            let previous = std::mem::replace(&mut recent[slot], RecentTarget { hash, from });
            let may_be_first = (previous.hash != hash) | (previous.from >= from);

            // Every element is copied, and the next one overwrites it unless it is kept.
            self.sought[kept] = self.sought[index];
            kept += usize::from(may_be_first);
        }
        self.sought.truncate(kept);
    }

    /// Seeks the targets of the steps among the visited worlds, and moves the steps that matter into the chunk.
    fn seek_targets(&mut self, chunk: &mut Chunk) {
        let worlds = self.worlds;
        let width = worlds.width();
        self.sought.clear();
        let hashes = self.targets.chunks_exact(width).map(WorldHash::of);
        self.sought.extend(hashes.zip(0..).map(|(hash, index)| HashedStep { hash, index }));
        self.drop_repeated_targets();

        // Each pass covers all targets, so that the processor waits for many reads of memory at once.
        black_box(self.sought.iter().fold(0, |read, step| read ^ worlds.prefetch(step.hash)));
        for HashedStep { hash, index } in &self.sought {
            self.steps[*index as usize].to = worlds.guess(*hash).unwrap_or(FoundStep::NEW);
        }

        let first = chunk.steps.len();
        for HashedStep { index, .. } in &self.sought {
            let step = &mut self.steps[*index as usize];
            let target = &self.targets[*index as usize * width..][..width];
            // A guess rests on the hash alone, so it may be another world.
            if step.to != FoundStep::NEW && !is_same(worlds.get(step.to), target) {
                step.to = worlds.find(target).unwrap_or(FoundStep::NEW);
            }
            if step.to == FoundStep::NEW {
                step.target_start = super::terms::narrow(chunk.targets.len());
                for word in target {
                    chunk.targets.push(*word);
                }
            } else if !self.keeps_edges {
                continue;
            }
            chunk.steps.push(*step);
        }

        // The cache lists the steps of a world in its own order, but new worlds are numbered in that of the actions.
        let transitions = &self.cache.answers.executor.transitions;
        for of_world in chunk.steps[first..].chunk_by_mut(|step, next| step.from == next.from) {
            of_world.sort_unstable_by_key(|step| transitions[step.transition as usize].action);
        }

        self.steps.clear();
        self.targets.clear();
    }
}
