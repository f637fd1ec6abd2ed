//! Decides when a search of arrangements gives up for its number of steps.
//!
//! A search with samples is smaller, but no proof.
//!
//! No search goes on beyond its `max_steps`. One that looks long is *postponed* before that, if its limits allow it: the
//! other methods go first, and the search is repeated for the rules that they leave open.
//!
//! A search that gives up proves nothing, so these limits cannot make a verdict wrong.

use super::search::SearchStop;
use crate::support::numbers::grouped;

/// The steps after which a proof gives up, unless the user sets a limit.
pub(super) const PROOF_STEPS: u128 = 2_000_000;

/// The steps after which a search gives up that can only find violations.
pub(super) const TRIAL_STEPS: u128 = 100_000;

/// A search is postponed if it is expected to take more steps than this, also if the user's limits allow more.
const SHORT_SEARCH_STEPS: u128 = PROOF_STEPS / 4;

/// A search that stores a counter is postponed after this many steps. It would mostly visit every value of the counter.
const COUNTING_SEARCH_STEPS: u128 = 20_000;

/// The limits on the steps of one search.
#[derive(Clone, Copy)]
pub(super) struct StepLimits {
    pub(super) max_steps: u128,
    pub(super) postponement: Postponement,
}

/// The condition under which a search is postponed.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Postponement {
    /// The search goes on until it is complete or gives up.
    Never,
    /// It is postponed once it is expected to exceed [`SHORT_SEARCH_STEPS`].
    IfLong,
    /// Its rows store a counter, so it is postponed after [`COUNTING_SEARCH_STEPS`].
    IfCounting,
}

/// The cause for which a search gives up.
#[derive(PartialEq)]
pub(super) enum CauseOfGivingUp {
    /// It has taken more than `max_steps`.
    OverLimit,
    /// The condition of its [`Postponement`] holds.
    Postponed,
    /// It is expected to take more than twice `max_steps`, and has little left to find.
    Hopeless,
}

/// The work that a search has done so far.
#[derive(Clone, Copy)]
pub(super) struct CutoffProgress {
    pub(super) steps: u128,
    /// The number of arrangements in which these steps were taken.
    pub(super) expanded: usize,
    /// The number of known arrangements, including the expanded ones.
    pub(super) reached: usize,
}

impl CutoffProgress {
    /// Estimates the steps for expanding all reached arrangements; `None` if it is too early to tell.
    fn expected_steps(self) -> Option<u128> {
        if self.steps <= TRIAL_STEPS {
            return None;
        }
        let steps_per_arrangement = self.steps / self.expanded as u128;
        Some(steps_per_arrangement * self.reached as u128)
    }
}

impl StepLimits {
    /// Returns `None` if a search can go on. `all_have_paths` tells whether each of its declared rules has a path.
    pub(super) fn cause_to_give_up(
        self,
        progress: CutoffProgress,
        all_have_paths: impl Fn() -> bool,
    ) -> Option<CauseOfGivingUp> {
        if progress.steps > self.max_steps {
            return Some(CauseOfGivingUp::OverLimit);
        }

        let expected = progress.expected_steps();
        let is_long = expected.is_some_and(|expected| expected > SHORT_SEARCH_STEPS);
        let is_far_too_long = expected.is_some_and(|expected| expected / 2 > self.max_steps);
        match self.postponement {
            Postponement::IfLong if is_long => Some(CauseOfGivingUp::Postponed),
            Postponement::IfCounting if progress.steps > COUNTING_SEARCH_STEPS => Some(CauseOfGivingUp::Postponed),
            // Going on could only shorten the paths, or test the built-in rules further. While a declared rule has no
            // path, the search uses all its steps, because it may still find one.
            Postponement::Never if is_far_too_long && all_have_paths() => Some(CauseOfGivingUp::Hopeless),
            Postponement::IfLong | Postponement::IfCounting | Postponement::Never => None,
        }
    }

    /// Describes a search that gives up. The text is the same for every cause, also for a hopeless search, which was
    /// only expected to reach its limit.
    pub(super) fn stop(self) -> SearchStop {
        let limit = match self.postponement {
            // Such a search is a proof, whose `max_steps` is at least `PROOF_STEPS`. So it passes this limit first.
            Postponement::IfCounting => COUNTING_SEARCH_STEPS,
            // A search postponed by `IfLong` has not reached this limit. But the report does not show its error: a
            // search with samples runs in its place, and the report describes that one.
            Postponement::Never | Postponement::IfLong => self.max_steps,
        };
        SearchStop::TooManySteps(format!("the limit of {} steps was reached", grouped(limit)))
    }
}
