//! Visits and expands one level of the breadth-first search over a product.
//!
//! A set of combinations is a bitmap, of which threads claim one *block* after another.
//!
//! Relaxed atomics suffice: within a level bits are only set, `fetch_or` lets exactly one thread count each new
//! combination, and all threads are joined before the next level.

use super::factor::Odometer;
use super::{Product, SweepLimits};
use crate::support::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use crate::support::sync::thread;

/// The number of bitmap words that a thread claims at once. In tests it is one, so that threads share even a small
/// bitmap.
const BLOCK: usize = if cfg!(test) { 1 } else { 1024 };

/// One level of the breadth-first search.
pub(super) struct Level<'a> {
    pub(super) product: &'a Product,
    pub(super) depth: u32,
    pub(super) may_expand: bool,
    pub(super) limits: &'a SweepLimits,
    pub(super) bitmaps: Bitmaps<'a>,
}

/// Three sets of combinations, with one bit for each combination.
pub(super) struct Bitmaps<'a> {
    pub(super) visited: &'a [AtomicU64],
    /// The combinations of this level.
    pub(super) current: &'a [AtomicU64],
    /// The combinations of the next level.
    pub(super) next: &'a [AtomicU64],
}

impl Bitmaps<'_> {
    /// Adds a combination to the next level and returns true, unless it was visited before.
    #[inline]
    fn discover(&self, combination: u64) -> bool {
        let word = usize::try_from(combination / 64).expect("the bitmap has this word, so its index fits");
        let bit = 1 << (combination % 64);

        // Most successors were visited before, and a plain read is cheaper than an atomic write.
        let is_new = self.visited[word].load(Ordering::Relaxed) & bit == 0
            && self.visited[word].fetch_or(bit, Ordering::Relaxed) & bit == 0;
        if is_new {
            self.next[word].fetch_or(bit, Ordering::Relaxed);
        }
        is_new
    }
}

/// The work of one thread, or of all threads, on a level.
#[derive(Clone, Copy, Default)]
pub(super) struct LevelCounts {
    /// The number of new combinations, which form the next level.
    pub(super) found: u64,
    /// The number of combinations of this level that were expanded.
    pub(super) expanded: u64,
}

impl LevelCounts {
    fn add(&mut self, other: Self) {
        self.found += other.found;
        self.expanded += other.expanded;
    }
}

impl Level<'_> {
    /// Visits and expands the level on several threads, which claim blocks of the bitmap. `visit` gets the depth, the
    /// number of a combination, and its local worlds.
    pub(super) fn run(&self, threads: usize, visit: &(impl Fn(u32, u64, &[u32]) + Sync)) -> LevelCounts {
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
            let block = self.run_block(start, visit);
            let depth_reached = if block.found > 0 { self.depth + 1 } else { self.depth };
            self.limits.watch.found(block.found, depth_reached);
            self.limits.watch.expanded(block.expanded);
            counts.add(block);
        }
    }

    /// Visits and expands one block. After a limit was reached, it still visits the combinations of the level, which
    /// were counted, but expands none.
    fn run_block(&self, start: usize, visit: &(impl Fn(u32, u64, &[u32]) + Sync)) -> LevelCounts {
        let end = (start + BLOCK).min(self.bitmaps.current.len());
        let may_expand = self.may_expand && self.limits.is_over().is_none();
        // It finds the digits of ascending numbers by adding with carry, which is cheaper than dividing.
        let mut odometer: Option<Odometer<'_>> = None;
        let mut counts = LevelCounts::default();
        for word in start..end {
            let mut bits = self.bitmaps.current[word].load(Ordering::Relaxed);
            while bits != 0 {
                let combination = word as u64 * 64 + u64::from(bits.trailing_zeros());
                bits &= bits - 1; // Clears the lowest bit.
                let odometer = odometer.get_or_insert_with(|| Odometer::new(self.product, combination));
                odometer.advance_to(combination);

                let local_worlds = odometer.digits();
                visit(self.depth, combination, local_worlds);
                if may_expand {
                    counts.found += self.expand(combination, local_worlds);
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
            // A step of one component changes one digit, so it adds a fixed offset to the number.
            for offset in factor.offsets(*local_world) {
                if self.bitmaps.discover(combination.wrapping_add_signed(*offset)) {
                    found += 1;
                }
            }
        }
        found
    }
}
