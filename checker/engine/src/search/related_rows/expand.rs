//! Finds the steps from some worlds. It only reads the cache and the visited worlds, so threads do it at once.

use crate::rules::RuleSet;
use crate::search::related_rows::cache::AnswerCache;
use crate::search::related_rows::execute::Tally;
use crate::search::related_rows::identities::Unpacked;
use crate::search::related_rows::symmetry::Reducer;
use crate::search::related_rows::worlds::{VisitedWorlds, WorldHash, is_same};
use crate::state_graph::WorldId;
use crate::support::fast_map::Map;
use std::hint::black_box;

/// The number of steps whose targets are sought together, so that their reads from memory overlap.
const STEPS_AT_ONCE: usize = 192;

/// The sums of the tallies of some worlds.
#[derive(Debug, Default)]
pub(super) struct Counts {
    pub(super) worlds: u128,
    pub(super) steps: u128,
    /// The number of worlds that exercise exactly these rules.
    pub(super) exercised: Map<RuleSet, u128>,
}

impl Counts {
    /// Counts `weight` worlds with this tally.
    #[inline]
    fn add(&mut self, tally: Tally, weight: u128) {
        self.worlds = self.worlds.saturating_add(weight);
        self.steps = self.steps.saturating_add(weight.saturating_mul(tally.steps.into()));
        let worlds = self.exercised.entry(tally.exercised).or_default();
        *worlds = worlds.saturating_add(weight);
    }

    /// Moves other counts into these.
    pub(super) fn take(&mut self, other: &mut Self) {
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
    /// The hash of the target.
    pub(super) hash: WorldHash,
    pub(super) from: WorldId,
    pub(super) transition: u32,
    /// The number of the target, or [`FoundStep::NEW`].
    pub(super) to: WorldId,
    /// The start of a new target in [`Chunk::targets`].
    start: u32,
}

impl FoundStep {
    /// Marks a target that was not visited before the batch.
    pub(super) const NEW: WorldId = WorldId::MAX;
}

/// Consecutive worlds that one thread expands, and its results.
#[derive(Debug, Default)]
#[repr(align(128))] // Threads write to neighbouring chunks, which must not share a cache line.
pub(super) struct Chunk {
    /// The worlds that are still to be expanded.
    pub(super) pending: Vec<WorldId>,
    pub(super) counts: Counts,
    /// The steps to new worlds, or all if a rule needs the edges, in the order in which `--engine walk` takes them.
    pub(super) steps: Vec<FoundStep>,
    targets: Vec<u64>,
}

impl Chunk {
    /// Forgets all results, and keeps their memory.
    pub(super) fn reset(&mut self, worlds: impl Iterator<Item = WorldId>) {
        Counts::default().take(&mut self.counts);
        self.steps.clear();
        self.targets.clear();
        self.pending.clear();
        self.pending.extend(worlds);
    }

    /// Returns the number of steps to new worlds.
    pub(super) fn new_targets(&self, width: usize) -> usize {
        self.targets.len() / width
    }

    /// Returns the target of a step to a new world.
    #[inline]
    pub(super) fn target(&self, step: &FoundStep, width: usize) -> &[u64] {
        &self.targets[step.start as usize..][..width]
    }
}

/// Expands worlds on one thread.
pub(super) struct Expander<'s> {
    cache: &'s AnswerCache<'s>,
    worlds: &'s VisitedWorlds,
    /// False after a limit, when only the rules over worlds are evaluated.
    takes_steps: bool,
    keeps_edges: bool,
    pub(super) reducer: Option<Reducer<'s>>,
    world: Unpacked,
    /// The steps whose targets are yet to be sought, and these targets.
    steps: Vec<FoundStep>,
    targets: Vec<u64>,
}

impl<'s> Expander<'s> {
    pub(super) fn new(
        cache: &'s AnswerCache<'s>,
        worlds: &'s VisitedWorlds,
        takes_steps: bool,
        keeps_edges: bool,
    ) -> Self {
        let world = cache.identities().unpack(&[]);
        Self { cache, worlds, takes_steps, keeps_edges, reducer: None, world, steps: Vec::new(), targets: Vec::new() }
    }

    /// Expands the pending worlds of a chunk. Those for which the cache lacks something stay pending.
    pub(super) fn expand_chunk(&mut self, chunk: &mut Chunk) {
        let is_retry = !chunk.steps.is_empty();
        let mut pending = std::mem::take(&mut chunk.pending);
        pending.retain(|id| {
            let known = (self.steps.len(), self.targets.len());
            let is_missing = self.expand(*id, &mut chunk.counts).is_none();
            if is_missing {
                self.steps.truncate(known.0);
                self.targets.truncate(known.1);
            } else if self.steps.len() >= STEPS_AT_ONCE {
                self.seek_targets(chunk);
            }
            is_missing
        });
        self.seek_targets(chunk);
        chunk.pending = pending;
        if is_retry {
            chunk.steps.sort_by_key(|step| step.from);
        }
    }

    /// Appends the steps from a world, and counts it. Returns `None` if the cache lacks something.
    #[inline]
    fn expand(&mut self, from: WorldId, counts: &mut Counts) -> Option<()> {
        let Self { cache, world, steps, targets, .. } = self;
        let words = self.worlds.get(from);
        cache.identities().unpack_into(words, world);
        let transitions = &cache.answers.executor.transitions;
        let (first, start) = (steps.len(), targets.len());
        let tally = cache.look_up(world, self.takes_steps, |flipped, transition| {
            steps.push(FoundStep { hash: WorldHash::default(), from, transition, to: FoundStep::NEW, start: 0 });
            targets.push(words[0] ^ flipped);
            if words.len() > 1 {
                let flipped = &transitions[transition as usize].flipped;
                targets.extend((1..words.len()).map(|index| words[index] ^ flipped.word(index)));
            }
        })?;
        let weight = match &mut self.reducer {
            Some(reducer) => {
                let steps = steps[first..].iter().map(|step| &transitions[step.transition as usize]);
                reducer.reduce((words, world), steps, &mut targets[start..])?
            }
            None => 1,
        };
        counts.add(tally, weight);
        Some(())
    }

    /// Seeks the targets of the steps among the visited worlds, and moves the steps that matter into the chunk.
    fn seek_targets(&mut self, chunk: &mut Chunk) {
        let (worlds, width) = (self.worlds, self.worlds.width());
        let mut start = 0;
        for step in &mut self.steps {
            step.hash = WorldHash::of(&self.targets[start..start + width]);
            start += width;
        }
        let mut read = 0;
        for step in &self.steps {
            read ^= worlds.prefetch(step.hash);
        }
        black_box(read);
        for step in &mut self.steps {
            step.to = worlds.guess(step.hash).unwrap_or(FoundStep::NEW);
        }
        let first = chunk.steps.len();
        let mut rest = self.targets.as_slice();
        for step in &mut self.steps {
            let target;
            (target, rest) = rest.split_at(width);
            if step.to != FoundStep::NEW && !is_same(worlds.get(step.to), target) {
                step.to = worlds.find(target).unwrap_or(FoundStep::NEW);
            }
            if step.to == FoundStep::NEW {
                step.start = super::terms::narrow(chunk.targets.len());
                for word in target {
                    chunk.targets.push(*word);
                }
            } else if !self.keeps_edges {
                continue;
            }
            chunk.steps.push(*step);
        }
        let transitions = &self.cache.answers.executor.transitions;
        for of_world in chunk.steps[first..].chunk_by_mut(|one, other| one.from == other.from) {
            of_world.sort_unstable_by_key(|step| transitions[step.transition as usize].action);
        }
        self.steps.clear();
        self.targets.clear();
    }
}
