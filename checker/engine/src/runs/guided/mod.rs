//! A search that keeps each path which shows something new, and makes further paths from the kept ones, as a
//! coverage-guided fuzzer does with its inputs.
//!
//! Take a team of at most ten members, and the faulty guard `count(active) <= 10`. Random runs find `Found, Invite, Accept`,
//! but hardly eleven members. The search keeps that path, repeats its last two steps with a fresh key, and sees the
//! count come closer to 10. So it repeats them again, until the rule breaks.
//!
//! | module | job |
//! |---|---|
//! | `features` | what a step shows: its outcome, the values of conditions, how close comparisons are, numbers of rows |
//! | `pool` | the best path to each feature |
//! | `trial` | executes the steps of a new path on the interpreter, and offers it to the pool |
//! | `variations`, `stretch` | make a new path from kept ones |
//!
//! The search only proposes paths. One counts after [`Evidence::follow`](crate::evidence::Evidence::follow) has executed it.

mod features;
mod pool;
mod stretch;
mod trial;
mod variations;

use super::RandomRuns;
use super::inputs::RandomInputs;
use features::Observer;
use pool::Pool;

/// The work after which the search ends, in steps on a small world.
const MAX_WORK: usize = 150_000;

/// The work without progress after which it gives up.
const PATIENCE: usize = 2_000;

/// The further such work for each cell that runs have reached, because a large declaration has more to try.
const PATIENCE_PER_CELL: usize = 300;

struct GuidedSearch<'s, 'e, 'a> {
    runs: &'s mut RandomRuns<'e, 'a>,
    inputs: RandomInputs<'a>,
    observer: Observer<'a>,
    pool: Pool<'a>,
    work: usize,
    max_work: usize,
    /// The work at the last new or closer feature.
    last_progress: usize,
}

impl RandomRuns<'_, '_> {
    /// Seeks the outcomes, premises, examples and counterexamples that are still missing.
    pub(crate) fn search_guided(&mut self) {
        self.search_guided_within(MAX_WORK);
    }

    /// Does the same with less work.
    pub(crate) fn search_guided_within(&mut self, max_work: usize) {
        if !self.evidence.lacks_path() {
            return;
        }

        let seeds = self.short_runs();
        let inputs = self.random_inputs();
        let observer = Observer::new(self.evidence, &inputs.constants);
        let mut search =
            GuidedSearch { runs: self, inputs, observer, pool: Pool::default(), work: 0, max_work, last_progress: 0 };
        seeds.iter().for_each(|run| search.try_run(run));
        search.run();
    }
}

impl GuidedSearch<'_, '_, '_> {
    fn run(&mut self) {
        while self.has_budget() && self.observer.has_goals() {
            let Some(kept) = self.pool.choose(&mut self.inputs.random) else { return };
            self.inputs.change_style();
            self.vary(&kept);
            // A variation without a possible step must not be free.
            self.work += 1;
        }
    }

    fn has_budget(&self) -> bool {
        let patience = PATIENCE + PATIENCE_PER_CELL * self.runs.corpus.cells.len();
        self.work < self.max_work.min(self.last_progress + patience) && self.runs.evidence.stop().is_none()
    }
}
