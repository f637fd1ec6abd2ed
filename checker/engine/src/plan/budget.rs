//! The budgets of the searches that the user has not chosen: those of further bounds, and of derived ones.
//!
//! Take a declaration with the bounds `small` and `huge`. A check searches `small` in full, and `huge` only as far as its
//! budget goes, so that it stays quick. A search that exceeds its budget is incomplete, and proves nothing.

use selvedge_spec::interpret::command_count;
use selvedge_spec::ir::{Bound, System};

/// The maximum number of worlds and steps of a search.
#[derive(Clone, Copy)]
pub(super) struct BoundBudget {
    /// Takes the place of `worlds` if the declaration uses time.
    worlds_with_time: usize,
    worlds: usize,
    steps: u128,
}

/// The budget of a search that comes before cheaper methods, or has several sizes to try.
pub(super) const SHORT: BoundBudget = BoundBudget { worlds_with_time: 500, worlds: 2_000, steps: 100_000 };

/// The budget of a further bound without whose coverage the check is vacuous.
pub(super) const FOR_COVERAGE: BoundBudget =
    BoundBudget { worlds_with_time: 50_000, worlds: 1_000_000, steps: u128::MAX };

/// The budget of any other further bound.
pub(super) const FOR_VIOLATIONS: BoundBudget =
    BoundBudget { worlds_with_time: 50_000, worlds: 200_000, steps: 10_000_000 };

/// The budget of a derived bound that only adds paths, or a proof.
pub(super) const FOR_PATHS: BoundBudget = BoundBudget { worlds_with_time: 5_000, worlds: 20_000, steps: 1_000_000 };

/// The budget of a derived bound without which a liveness rule stays undecided, or whose search is likely to end.
pub(super) const LARGE_FOR_LIVENESS: BoundBudget =
    BoundBudget { worlds_with_time: 10_000, worlds: 200_000, steps: u128::MAX };

/// The budget of a derived bound for liveness if a smaller one can take its place.
pub(super) const SMALL_FOR_LIVENESS: BoundBudget =
    BoundBudget { worlds_with_time: 2_000, worlds: 10_000, steps: 300_000 };

/// The cost of a step that is executed, in steps that come from a cache.
const UNCACHED_COST: u128 = 10;

/// Returns true if the exact engine reuses the results of steps.
pub(super) fn caches_steps(system: &System) -> bool {
    system.relates_rows() || system.uses_time()
}

impl BoundBudget {
    /// Returns the whole budget that has fewer steps.
    pub(super) fn min(self, other: Self) -> Self {
        if self.steps <= other.steps { self } else { other }
    }

    /// Converts the budget to a limit of worlds. Each world costs one step for each command of the bound.
    pub(super) fn worlds_in(self, system: &System, bound: &Bound) -> usize {
        let worlds = if system.uses_time() { self.worlds_with_time } else { self.worlds };
        let steps = if caches_steps(system) { self.steps } else { self.steps / UNCACHED_COST };
        let affordable = steps / command_count(system, bound).max(1);
        worlds.min(affordable.try_into().unwrap_or(usize::MAX))
    }
}
