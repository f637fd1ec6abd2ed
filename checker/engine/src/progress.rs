//! The state that a running search shares with its observers: its progress, and the request to end it.

use crate::support::sync::atomic::{AtomicU8, AtomicU32, AtomicU64, Ordering};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// Progress counters of a running search, and a flag that ends it. The counters never influence a result.
#[derive(Debug, Default)]
pub struct Watch {
    /// An atomic of `std`, because a signal handler may set it.
    interrupted: Arc<AtomicBool>,
    stage: AtomicU8,
    found: AtomicU64,
    expanded: AtomicU64,
    depth: AtomicU32,
    /// 0 if the total is unknown.
    total: AtomicU64,
    reporter: Option<fn(Progress)>,
}

/// The number of expanded worlds between two calls of a reporter.
const REPORT_INTERVAL: u64 = 1_024;

/// The phase of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(u8)]
pub enum Stage {
    /// Breadth-first search, world by world.
    #[default]
    Worlds,
    /// Explores the state space of each row alone.
    Identities,
    /// Checks that rows are independent: repeats each row's steps while another row exists.
    Independence,
    /// Enumerates the product of the rows' state spaces.
    Combinations,
    /// Enumerates one representative of each symmetry class of that product.
    Orbits,
    /// Breadth-first search of a system with related rows, with cached results.
    Levels,
    /// Checks liveness: searches the state graph for fair cycles.
    Runs,
    /// Infers invariants: drops the candidates that are not inductive. The counters count candidates, not worlds.
    Invariants,
}

/// Every stage, at the index of its discriminant, which is what a [`Watch`] stores.
const STAGES: [Stage; 8] = [
    Stage::Worlds,
    Stage::Identities,
    Stage::Independence,
    Stage::Combinations,
    Stage::Orbits,
    Stage::Levels,
    Stage::Runs,
    Stage::Invariants,
];

/// The progress of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The current phase.
    pub stage: Stage,
    /// Worlds found in this phase.
    pub found: u64,
    /// Worlds found but not yet expanded.
    pub frontier: u64,
    /// The depth of the deepest world found.
    pub depth: u32,
    /// An upper bound for `found`, if one is known in advance.
    pub total: Option<u64>,
}

impl Watch {
    /// Creates a watch whose search ends once the flag is set, for example by a signal handler.
    #[must_use]
    pub fn until(interrupted: Arc<AtomicBool>) -> Self {
        Self { interrupted, ..Self::default() }
    }

    /// Creates a watch that calls a function now and then, for an observer that has no thread of its own.
    #[must_use]
    pub fn reporting_to(reporter: fn(Progress)) -> Self {
        Self { reporter: Some(reporter), ..Self::default() }
    }

    /// Ends the search early. It then reports the results so far.
    pub fn interrupt(&self) {
        self.interrupted.store(true, Ordering::Relaxed);
    }

    /// Returns true if the search was asked to end.
    #[must_use]
    pub fn is_interrupted(&self) -> bool {
        self.interrupted.load(Ordering::Relaxed)
    }

    /// Reads the progress. The counters are read one after another while the search continues, so they may be a few
    /// worlds apart.
    #[must_use]
    pub fn progress(&self) -> Progress {
        // Read before `found`, so that the frontier is never too small: a world is found before it is expanded.
        // `Acquire` pairs with the `Release` in `expanded`, and so makes the earlier counts of `found` visible.
        let expanded = self.expanded.load(Ordering::Acquire);
        let found = self.found.load(Ordering::Relaxed);
        Progress {
            stage: STAGES[usize::from(self.stage.load(Ordering::Relaxed))],
            found,
            frontier: found.saturating_sub(expanded),
            depth: self.depth.load(Ordering::Relaxed),
            total: Some(self.total.load(Ordering::Relaxed)).filter(|total| *total > 0),
        }
    }

    /// Starts a phase and resets the counters; `total` is an upper bound for the worlds to be found.
    pub fn begin(&self, stage: Stage, total: Option<u64>) {
        for counter in [&self.found, &self.expanded] {
            counter.store(0, Ordering::Relaxed);
        }
        self.depth.store(0, Ordering::Relaxed);
        self.total.store(total.unwrap_or(0), Ordering::Relaxed);
        self.stage.store(stage as u8, Ordering::Relaxed);
    }

    /// Counts worlds found at this depth.
    pub(crate) fn found(&self, worlds: u64, depth: u32) {
        self.found.fetch_add(worlds, Ordering::Relaxed);
        self.depth.fetch_max(depth, Ordering::Relaxed);
    }

    /// Counts worlds expanded.
    pub(crate) fn expanded(&self, worlds: u64) {
        let before = self.expanded.fetch_add(worlds, Ordering::Release);
        if let Some(report) = self.reporter
            && before % REPORT_INTERVAL + worlds >= REPORT_INTERVAL
        {
            report(self.progress());
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::progress::*;
    use crate::support::sync::thread;
    use selvedge_tests::schedules::on_all;

    /// Three worlds are found and two expanded, so every reading shows a frontier of at least one world.
    #[test]
    fn the_frontier_is_never_empty_before_the_search_ends() {
        on_all(|| {
            let watch = Watch::default();
            watch.begin(Stage::Combinations, Some(9));
            watch.found(1, 0);
            thread::scope(|scope| {
                scope.spawn(|| {
                    watch.found(2, 7);
                    watch.expanded(2);
                });
                let progress = watch.progress();
                assert!(progress.frontier >= 1 && progress.frontier <= progress.found && progress.found <= 3);
            });
            let expected = Progress { stage: Stage::Combinations, found: 3, frontier: 1, depth: 7, total: Some(9) };
            assert_eq!(watch.progress(), expected);
        });
    }

    #[test]
    fn concurrent_counts_add_up() {
        on_all(|| {
            let watch = Watch::default();
            thread::scope(|scope| {
                scope.spawn(|| watch.found(2, 7));
                scope.spawn(|| watch.found(1, 3));
            });
            let expected = Progress { found: 3, frontier: 3, depth: 7, ..Progress::default() };
            assert_eq!(watch.progress(), expected);
        });
    }
}
