//! Concurrency tests under `shuttle`, which controls the schedule of threads.
//!
//! In unit tests, this crate's locks are those of `shuttle` instead of `std`. A test that uses them must run inside
//! [`on_many`] (random schedules) or [`on_all`] (every schedule).
//!
//! `shuttle` executes atomics as sequentially consistent, so these tests do not find errors in weaker memory orderings.
//! The code under test does not rely on them: threads read shared data after a join or under a lock.

use shuttle::scheduler::{DfsScheduler, PctScheduler, RandomScheduler, Scheduler};
use shuttle::{Config, MaxSteps, Runner};
use std::sync::Arc;

/// All tests have this one type, so that the large runner of `shuttle` is compiled once and not for each of them.
type Test = Arc<dyn Fn() + Send + Sync>;

/// The seed of the random schedules. The variable `SHUTTLE_RANDOM_SEED` replaces it.
const SEED: u64 = 1;

/// The number of preemptions in a schedule of [`PctScheduler`]. Most concurrency bugs need few.
const PREEMPTIONS: usize = 3;

/// The number of steps after which a test counts as an endless loop.
const MAX_STEPS: usize = 10_000_000;

/// Runs the test on this number of random schedules, and on as many with few preemptions. The variable
/// `SELVEDGE_SCALE` multiplies the number.
///
/// # Panics
/// If a schedule fails.
pub fn on_many(schedules: usize, test: impl Fn() + Send + Sync + 'static) {
    run_many(schedules, Arc::new(test));
}

fn run_many(schedules: usize, test: Test) {
    let schedules = crate::scaled(schedules);
    report(run(RandomScheduler::new_from_seed(SEED, schedules), Arc::clone(&test)));
    report(run(PctScheduler::new_from_seed(SEED, PREEMPTIONS, schedules), test));
}

/// Runs the test on every schedule.
///
/// # Panics
/// If there are a hundred thousand or more.
pub fn on_all(test: impl Fn() + Send + Sync + 'static) {
    run_all(Arc::new(test));
}

fn run_all(test: Test) {
    let limit = 100_000;
    let schedules = run(DfsScheduler::new(Some(limit), false), test);
    assert!(schedules < limit, "the test has {limit} schedules or more: use `on_many`");
    report(schedules);
}

fn run(scheduler: impl Scheduler + 'static, test: Test) -> usize {
    let mut config = Config::new();
    config.stack_size = 1 << 22;
    config.max_steps = MaxSteps::FailAfter(MAX_STEPS);
    // `shuttle` warns that it ignores memory orderings; the module's documentation says so.
    config.silence_warnings = true;
    Runner::new(scheduler, config).run(move || test())
}

fn report(schedules: usize) {
    let thread = std::thread::current();
    println!("{}: {schedules} schedules", thread.name().unwrap_or("a test"));
}
