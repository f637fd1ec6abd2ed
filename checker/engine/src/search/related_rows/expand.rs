//! Finds the steps from some worlds. It only reads the cache and the visited worlds, so threads do it at once.
//!
//! A world is packed into `width` words. Lists of targets are flat, with `width` words for each.
//!
//! An [`Expander`] collects the steps of several worlds, seeks their targets together, and moves those that matter into
//! a [`Chunk`]. This is the innermost loop of the search, so the buffers are reused.
//!
//! For example, the world `0b0101` has two cached transitions, which flip `0b0001` and `0b0010`. If the target `0b0100`
//! was visited before, its step is dropped unless a rule needs the edges. If `0b0111` was not, its step goes into the
//! chunk as [`FoundStep::NEW`], and [`new_worlds`](super::new_worlds) gives that target a number.

mod recent_targets;

use crate::search::related_rows::cache::{AnswerCache, LeafTransition, QueryScope};
use crate::search::related_rows::chunk::{Chunk, FoundStep, HashedStep, KeptSteps};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::shard::WorldHash;
use crate::search::related_rows::symmetry::Reducer;
use crate::search::related_rows::tally::TallySums;
use crate::search::related_rows::worlds::{VisitedWorlds, is_same};
use crate::state_graph::WorldId;
use recent_targets::RecentTargets;
use std::hint::black_box;

/// The number of steps whose targets are sought together, so that their reads from memory overlap.
const STEPS_AT_ONCE: usize = 192;

/// The settings of an [`Expander`].
#[derive(Clone, Copy)]
pub(super) struct ExpandOptions {
    pub(super) scope: QueryScope,
    pub(super) kept: KeptSteps,
    /// True if there are enough worlds to pay for the table of [`RecentTargets`].
    pub(super) has_many_worlds: bool,
}

/// Expands worlds on one thread.
pub(super) struct Expander<'s> {
    cache: &'s AnswerCache<'s>,
    worlds: &'s VisitedWorlds,
    scope: QueryScope,
    kept: KeptSteps,
    /// With symmetry reduction, this replaces each target by the representative of its class.
    reducer: Option<Reducer<'s>>,
    /// `None` if no step is dropped for having the target of an earlier one.
    recent: Option<RecentTargets>,
    /// A buffer for the world that is being expanded.
    world: Unpacked,
    /// The steps whose targets are yet to be sought.
    steps: Vec<FoundStep>,
    /// The target of each of `steps`.
    targets: Vec<u64>,
    /// A buffer for [`Expander::seek_targets`] and [`Chunk::sort_by_shard`]. Each clears it first.
    hashed: Vec<HashedStep>,
}

impl<'s> Expander<'s> {
    pub(super) fn new(
        cache: &'s AnswerCache<'s>,
        worlds: &'s VisitedWorlds,
        reducer: Option<Reducer<'s>>,
        options: ExpandOptions,
    ) -> Self {
        let ExpandOptions { scope, kept, has_many_worlds } = options;
        let hashes_identify_worlds = worlds.width() == 1;
        let drops_repeated = has_many_worlds && kept == KeptSteps::ToNewWorlds && hashes_identify_worlds;
        Self {
            cache,
            worlds,
            scope,
            kept,
            reducer,
            recent: if drops_repeated { Some(RecentTargets::new()) } else { None },
            world: cache.identities().unpack(&[]),
            steps: Vec::new(),
            targets: Vec::new(),
            hashed: Vec::new(),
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
            chunk.sort_by_shard(self.worlds.width(), &mut self.hashed);
        }
    }

    /// Appends the steps from a world, and counts it. Returns `None` if the cache lacks something.
    #[inline]
    fn expand(&mut self, from: WorldId, counts: &mut TallySums) -> Option<()> {
        let Self { cache, world, steps, targets, .. } = self;
        let words = self.worlds.get(from);
        cache.identities().unpack_into(words, world);
        let transitions = &cache.executor().transitions;
        let first_step = steps.len();
        let first_target = targets.len();

        // The cache calls the closure for each step. `first_flipped` is a copy of the first word of the flipped bits,
        // so that a world of one word need not read `transitions`.
        let tally = cache.look_up(world, self.scope, |LeafTransition { first_word: first_flipped, transition }| {
            steps.push(FoundStep::new(from, transition));
            targets.push(words[0] ^ first_flipped);
            if words.len() > 1 {
                let flipped = &transitions[transition].flipped;
                targets.extend((1..words.len()).map(|index| words[index] ^ flipped.word(index)));
            }
        })?;

        // A representative counts for all worlds of its class.
        let weight = match &mut self.reducer {
            Some(reducer) => {
                let steps = steps[first_step..].iter().map(|step| &transitions[step.transition]);
                reducer.reduce(words, world, steps, &mut targets[first_target..])?
            }
            None => 1,
        };
        counts.add(tally, weight);
        Some(())
    }

    /// Seeks the targets of `steps` among the visited worlds, moves the steps that matter into the chunk, and drops the
    /// others.
    fn seek_targets(&mut self, chunk: &mut Chunk) {
        // Each pass covers all targets, so that the processor waits for many reads of memory at once.
        self.hash_targets();
        if let Some(recent) = &mut self.recent {
            recent.drop_repeated(&mut self.hashed, &self.steps);
        }
        self.guess_targets();

        let first_moved = chunk.steps.len();
        self.confirm_guesses_and_move(chunk);
        self.sort_by_action(&mut chunk.steps[first_moved..]);

        self.steps.clear();
        self.targets.clear();
    }

    /// Lists each of `steps` in `hashed`.
    #[inline]
    fn hash_targets(&mut self) {
        let hashes = self.targets.chunks_exact(self.worlds.width()).map(WorldHash::of);
        self.hashed.clear();
        self.hashed.extend(hashes.zip(0..).map(|(hash, index)| HashedStep { hash, index }));
    }

    /// Lets each step in `hashed` lead to a visited world that may have the hash of its target, if there is one.
    #[inline]
    fn guess_targets(&mut self) {
        let worlds = self.worlds;
        // This only loads the slots of the hash table into the processor's cache. `black_box` keeps the unused reads.
        black_box(self.hashed.iter().fold(0, |read, step| read ^ worlds.prefetch(step.hash)));
        for HashedStep { hash, index } in &self.hashed {
            self.steps[*index as usize].to = worlds.guess(*hash).unwrap_or(FoundStep::NEW);
        }
    }

    /// Corrects each wrong guess, and appends the steps in `hashed` to the chunk if they are to be kept.
    #[inline]
    fn confirm_guesses_and_move(&mut self, chunk: &mut Chunk) {
        let worlds = self.worlds;
        let width = worlds.width();
        for HashedStep { index, .. } in &self.hashed {
            let step = &mut self.steps[*index as usize];
            let target = &self.targets[*index as usize * width..][..width];
            let is_wrong_guess = !step.leads_to_new_world() && !is_same(worlds.get(step.to), target);
            if is_wrong_guess {
                step.to = worlds.find(target).unwrap_or(FoundStep::NEW);
            }

            if step.leads_to_new_world() {
                chunk.store_target(step, target);
            } else if self.kept == KeptSteps::ToNewWorlds {
                continue;
            }
            chunk.steps.push(*step);
        }
    }

    /// Sorts the steps of each world. The cache lists them in its own order, but new worlds are numbered in that of the
    /// actions.
    #[inline]
    fn sort_by_action(&self, steps: &mut [FoundStep]) {
        let transitions = &self.cache.executor().transitions;
        for of_world in steps.chunk_by_mut(|step, next| step.from == next.from) {
            of_world.sort_unstable_by_key(|step| transitions[step.transition].action);
        }
    }
}
