//! The product of independent components, enumerated breadth first in a bitmap.
//!
//! Each combination has a bit of its own, so the search is exact and hashes nothing.

mod factor;
mod level;

use crate::limits::{Limits, Stop};
use crate::progress::{Stage, Watch};
use crate::support::Instant;
use crate::support::sync::atomic::{AtomicU64, Ordering};
use factor::Factor;
use level::{Bitmaps, Level, LevelCounts};
use std::sync::Arc;

/// The state space of one row, without its content.
#[derive(Clone, Debug, Default)]
pub(crate) struct Component {
    /// For each local world, the distinct local worlds after one step, without itself.
    pub successors: Vec<Vec<u32>>,
}

/// The result of [`Product::sweep`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SweepResult {
    /// The number of combinations at each depth.
    pub levels: Vec<u64>,
    /// The number of combinations expanded.
    pub expanded: u64,
    /// The reason why the search is incomplete, if it is.
    pub stop: Option<Stop>,
}

impl SweepResult {
    /// Returns the number of combinations found.
    #[must_use]
    pub(crate) fn worlds(&self) -> u64 {
        self.levels.iter().sum()
    }
}

/// Limits that end [`Product::sweep`] before it is complete.
#[derive(Clone, Debug, Default)]
pub(crate) struct SweepLimits {
    /// Combinations at this depth are not expanded.
    pub depth: Option<u32>,
    /// Once this many combinations are found, no further level is expanded.
    pub worlds: Option<u64>,
    /// After this time, nothing is expanded.
    pub until: Option<Instant>,
    /// Receives the progress; after an interruption, nothing is expanded.
    pub watch: Arc<Watch>,
}

/// The product of some components.
#[derive(Debug)]
pub(crate) struct Product {
    factors: Vec<Factor>,
    size: u128,
}

impl Product {
    /// Creates the product. The first component is the lowest digit.
    #[must_use]
    pub(crate) fn new(components: &[Component]) -> Self {
        let mut factors = Vec::new();
        let mut size: u128 = 1;
        for component in components {
            factors.push(Factor::new(component, u64::try_from(size).unwrap_or(u64::MAX)));
            size = size.saturating_mul(component.successors.len() as u128);
        }
        Self { factors, size }
    }

    /// Returns the number of combinations, reachable or not.
    #[must_use]
    pub(crate) fn size(&self) -> u128 {
        self.size
    }

    /// Returns the memory that [`Product::sweep`] needs: three bits for each combination.
    #[must_use]
    pub(crate) fn bytes(&self) -> u128 {
        self.size.div_ceil(64).saturating_mul(3 * 8)
    }

    /// Returns the local world of each component in a combination.
    #[must_use]
    pub(crate) fn local_worlds(&self, combination: u64) -> Vec<u32> {
        self.factors.iter().map(|factor| factor.digit(combination)).collect()
    }

    /// Enumerates the reachable combinations breadth first. Calls `visit` for each with its depth, its number and its
    /// local worlds. The result does not depend on the number of threads; the order of the calls within a level does.
    /// Once a rule is violated, no further level is expanded.
    ///
    /// # Panics
    /// If the bitmaps exceed the address space; check [`Product::bytes`] first.
    pub(super) fn sweep(
        &self,
        threads: usize,
        limits: &SweepLimits,
        is_violated: &dyn Fn() -> bool,
        visit: &(impl Fn(u32, u64, &[u32]) + Sync),
    ) -> SweepResult {
        let words = usize::try_from(self.size.div_ceil(64)).expect("the caller asked how many bytes this needs");
        let bitmap = || -> Vec<AtomicU64> { (0..words).map(|_| AtomicU64::new(0)).collect() };
        let visited = bitmap();
        let mut current = bitmap();
        let mut next = bitmap();

        // The search starts in the combination 0, in which each component is in its local world 0.
        visited[0].store(1, Ordering::Relaxed);
        current[0].store(1, Ordering::Relaxed);
        limits.watch.begin(Stage::Combinations, u64::try_from(self.size).ok());
        limits.watch.found(1, 0);
        let mut result = SweepResult { levels: vec![1], ..SweepResult::default() };

        loop {
            let depth = u32::try_from(result.levels.len() - 1).unwrap_or(u32::MAX);
            let mut stop = limits.reached(depth, result.worlds());
            if stop.is_none() && is_violated() {
                stop = Some(Stop::Violation);
            }

            let bitmaps = Bitmaps { visited: &visited, current: &current, next: &next };
            let level = Level { product: self, depth, may_expand: stop.is_none(), limits, bitmaps };
            let LevelCounts { found, expanded } = level.run(threads, visit);

            result.expanded += expanded;
            // A limit makes the result incomplete only if it has left a world unexpanded.
            if expanded < result.levels[depth as usize] {
                result.stop = stop.or_else(|| limits.is_over());
            }
            if found == 0 {
                return result;
            }

            result.levels.push(found);
            std::mem::swap(&mut current, &mut next);
            for word in &mut next {
                *word.get_mut() = 0;
            }
        }
    }
}

impl SweepLimits {
    /// Returns the limit, if any, that forbids to expand this level.
    fn reached(&self, depth: u32, worlds: u64) -> Option<Stop> {
        let limit = self.worlds.map(|worlds| usize::try_from(worlds).unwrap_or(usize::MAX));
        let limits = Limits { depth: self.depth, worlds: limit, ..Limits::default() };
        limits.reached(depth, worlds).or_else(|| self.is_over())
    }

    /// Returns the reason to end the search at once, if there is one: an interruption or the time limit.
    pub(super) fn is_over(&self) -> Option<Stop> {
        if self.watch.is_interrupted() {
            return Some(Stop::Interrupted);
        }
        let is_late = self.until.is_some_and(|until| Instant::now() >= until);
        if is_late { Some(Stop::Time) } else { None }
    }
}

#[cfg(test)]
mod tests;
