//! The product of independent components, enumerated breadth first in a bitmap.
//!
//! A component is the state space of one row: its *local worlds* and the steps between them. A combination is one local
//! world of each component. Its number is a mixed-radix number with one digit for each component. Each combination has
//! a bit of its own, so the search is exact and hashes nothing.
//!
//! For example, with components of 3 and 5 local worlds, the combination (2, 1) has the number 2 + 1 × 3 = 5. A step of
//! the second component from 1 to 4 adds (4 - 1) × 3 = 9 to the number, whatever the first digit is.
//!
//! Relaxed atomics suffice: within a level bits are only set, `fetch_or` lets exactly one thread count each new
//! combination, and all threads are joined before the next level.

use crate::limits::{Limits, Stop};
use crate::progress::{Stage, Watch};
use crate::support::Instant;
use crate::support::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use crate::support::sync::thread;
use std::sync::Arc;

/// The state space of one row, without its content.
#[derive(Clone, Debug, Default)]
pub struct Component {
    /// For each local world, the distinct local worlds after one step, without itself.
    pub successors: Vec<Vec<u32>>,
}

/// The result of [`Product::sweep`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SweepResult {
    /// The number of combinations at each depth.
    pub levels: Vec<u64>,
    /// The number of combinations expanded.
    pub expanded: u64,
    /// The reason why the search is incomplete, if it is.
    pub stop: Option<Stop>,
}

#[doc(hidden)]
pub use SweepResult as Swept;

impl SweepResult {
    /// Returns the number of combinations found.
    #[must_use]
    pub fn worlds(&self) -> u64 {
        self.levels.iter().sum()
    }
}

/// Limits that end [`Product::sweep`] before it is complete.
#[derive(Clone, Debug, Default)]
pub struct SweepLimits {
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
pub struct Product {
    factors: Vec<Factor>,
    size: u128,
}

/// A component as a digit of a combination's number.
#[derive(Debug)]
struct Factor {
    size: u32,
    /// The value of the digit 1.
    stride: u64,
    /// For each local world, the index of its first step in `offsets`.
    starts: Vec<u32>,
    /// For each step, the difference between the combination's numbers after and before it.
    offsets: Vec<i64>,
}

/// The number of bitmap words that a thread claims at once. In tests it is one, so that threads share even a small
/// bitmap.
const BLOCK: usize = if cfg!(test) { 1 } else { 1024 };

impl Product {
    /// Creates the product. The first component is the lowest digit.
    #[must_use]
    pub fn new(components: &[Component]) -> Self {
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
    pub fn size(&self) -> u128 {
        self.size
    }

    /// Returns the memory that [`Product::sweep`] needs: three bits for each combination.
    #[must_use]
    pub fn bytes(&self) -> u128 {
        self.size.div_ceil(64).saturating_mul(3 * 8)
    }

    /// Returns the local world of each component in a combination.
    #[must_use]
    pub fn local_worlds(&self, combination: u64) -> Vec<u32> {
        self.factors.iter().map(|factor| factor.digit(combination)).collect()
    }

    /// The name of [`Product::local_worlds`] in earlier releases.
    #[doc(hidden)]
    #[must_use]
    pub fn digits(&self, world: u64) -> Vec<u32> {
        self.local_worlds(world)
    }

    /// Enumerates the reachable combinations breadth first. Calls `visit` for each with its depth, its number and its
    /// local worlds. The result does not depend on the number of threads; the order of the calls within a level does.
    ///
    /// # Panics
    /// If the bitmaps exceed the address space; check [`Product::bytes`] first.
    pub fn sweep(
        &self,
        threads: usize,
        limits: &SweepLimits,
        visit: &(impl Fn(u32, u64, &[u32]) + Sync),
    ) -> SweepResult {
        self.sweep_until(threads, limits, &|| false, visit)
    }

    /// Enumerates the combinations like [`Product::sweep`], but expands no further level once a rule is violated.
    pub(super) fn sweep_until(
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

        visited[0].store(1, Ordering::Relaxed);
        current[0].store(1, Ordering::Relaxed);
        limits.watch.begin(Stage::Combinations, u64::try_from(self.size).ok());
        limits.watch.found(1, 0);
        let mut result = SweepResult { levels: vec![1], ..SweepResult::default() };

        loop {
            let depth = u32::try_from(result.levels.len() - 1).unwrap_or(u32::MAX);
            let stop = limits.reached(depth, result.worlds()).or_else(|| is_violated().then_some(Stop::Violation));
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
        is_late.then_some(Stop::Time)
    }
}

impl Factor {
    fn new(component: &Component, stride: u64) -> Self {
        let mut starts = vec![0];
        let mut offsets = Vec::new();
        let signed_stride = i64::try_from(stride).unwrap_or(i64::MAX);
        for (from, successors) in (0i64..).zip(&component.successors) {
            offsets.extend(successors.iter().map(|to| (i64::from(*to) - from).saturating_mul(signed_stride)));
            starts.push(u32::try_from(offsets.len()).expect("a component has fewer than 2^32 steps"));
        }
        let size = u32::try_from(component.successors.len()).expect("a component has fewer than 2^32 local worlds");
        Self { size, stride, starts, offsets }
    }

    /// Returns the offsets of the steps from a local world.
    fn offsets(&self, local_world: u32) -> &[i64] {
        let index = local_world as usize;
        &self.offsets[self.starts[index] as usize..self.starts[index + 1] as usize]
    }

    /// Returns the local world that this component has in a combination.
    fn digit(&self, combination: u64) -> u32 {
        u32::try_from(combination / self.stride % u64::from(self.size)).unwrap_or(u32::MAX)
    }
}

/// One level of the breadth-first search.
struct Level<'a> {
    product: &'a Product,
    depth: u32,
    may_expand: bool,
    limits: &'a SweepLimits,
    bitmaps: Bitmaps<'a>,
}

/// Three sets of combinations, with one bit for each combination.
struct Bitmaps<'a> {
    visited: &'a [AtomicU64],
    /// The combinations of this level.
    current: &'a [AtomicU64],
    /// The combinations of the next level.
    next: &'a [AtomicU64],
}

/// The work of one thread, or of all threads, on a level.
#[derive(Clone, Copy, Default)]
struct LevelCounts {
    /// The number of new combinations, which form the next level.
    found: u64,
    /// The number of combinations of this level that were expanded.
    expanded: u64,
}

impl LevelCounts {
    fn add(&mut self, other: Self) {
        self.found += other.found;
        self.expanded += other.expanded;
    }
}

impl Level<'_> {
    /// Visits and expands the level on several threads, which claim blocks of the bitmap.
    fn run(&self, threads: usize, visit: &(impl Fn(u32, u64, &[u32]) + Sync)) -> LevelCounts {
        let next_block = AtomicUsize::new(0);
        let work = || self.claim_blocks(&next_block, visit);
        thread::scope(|scope| {
            let workers: Vec<_> = (1..threads).map(|_| scope.spawn(work)).collect();
            let mut counts = work();
            workers.into_iter().for_each(|worker| counts.add(worker.join().expect("a sweep does not panic")));
            counts
        })
    }

    /// Works on one block after another, until all are claimed.
    fn claim_blocks(&self, next_block: &AtomicUsize, visit: &(impl Fn(u32, u64, &[u32]) + Sync)) -> LevelCounts {
        let mut counts = LevelCounts::default();
        loop {
            let start = next_block.fetch_add(BLOCK, Ordering::Relaxed);
            if start >= self.bitmaps.current.len() {
                return counts;
            }
            let block = self.block(start, visit);
            self.limits.watch.found(block.found, self.depth + u32::from(block.found > 0));
            self.limits.watch.expanded(block.expanded);
            counts.add(block);
        }
    }

    /// Visits and expands one block. After a limit was reached, it still visits the combinations of the level, which
    /// were counted, but expands none.
    fn block(&self, start: usize, visit: &(impl Fn(u32, u64, &[u32]) + Sync)) -> LevelCounts {
        let end = (start + BLOCK).min(self.bitmaps.current.len());
        let may_expand = self.may_expand && self.limits.is_over().is_none();
        let mut odometer: Option<Odometer<'_>> = None;
        let mut counts = LevelCounts::default();
        for word in start..end {
            let mut bits = self.bitmaps.current[word].load(Ordering::Relaxed);
            while bits != 0 {
                let combination = word as u64 * 64 + u64::from(bits.trailing_zeros());
                bits &= bits - 1; // Clears the lowest bit.
                let odometer = odometer.get_or_insert_with(|| Odometer::new(self.product, combination));
                odometer.advance_to(combination);
                visit(self.depth, combination, &odometer.digits);
                if may_expand {
                    counts.found += self.expand(combination, &odometer.digits);
                    counts.expanded += 1;
                }
            }
        }
        counts
    }

    /// Adds the successors of a combination to the next level, and returns the number of new ones.
    fn expand(&self, combination: u64, local_worlds: &[u32]) -> u64 {
        let mut found = 0;
        for (factor, local_world) in self.product.factors.iter().zip(local_worlds) {
            for offset in factor.offsets(*local_world) {
                let (word, bit) = bit_of(combination.wrapping_add_signed(*offset));
                // Most successors were visited before, and a plain read is cheaper than an atomic write.
                if self.bitmaps.visited[word].load(Ordering::Relaxed) & bit == 0
                    && self.bitmaps.visited[word].fetch_or(bit, Ordering::Relaxed) & bit == 0
                {
                    self.bitmaps.next[word].fetch_or(bit, Ordering::Relaxed);
                    found += 1;
                }
            }
        }
        found
    }
}

/// Returns the index of the bitmap word that holds a combination's bit, and the bit.
fn bit_of(combination: u64) -> (usize, u64) {
    let word = usize::try_from(combination / 64).expect("the bitmap has this word, so its index fits");
    (word, 1 << (combination % 64))
}

/// The digits of a combination's number. Going to the next combination adds the difference with carry, which is cheaper
/// than a division for each digit.
struct Odometer<'a> {
    factors: &'a [Factor],
    combination: u64,
    digits: Vec<u32>,
}

impl<'a> Odometer<'a> {
    fn new(product: &'a Product, combination: u64) -> Self {
        Self { factors: &product.factors, combination, digits: product.local_worlds(combination) }
    }

    fn advance_to(&mut self, combination: u64) {
        let mut carry = combination - self.combination;
        self.combination = combination;
        for (factor, digit) in self.factors.iter().zip(&mut self.digits) {
            if carry == 0 {
                return;
            }
            let size = u64::from(factor.size);
            let sum = u64::from(*digit) + carry;
            let (quotient, remainder) = if sum < size { (0, sum) } else { (sum / size, sum % size) };
            carry = quotient;
            *digit = u32::try_from(remainder).expect("a digit is less than the size of its factor, which fits");
        }
    }
}

#[cfg(test)]
mod tests;
