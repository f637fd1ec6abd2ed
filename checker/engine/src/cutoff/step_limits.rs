//! Decides when a search of arrangements gives up for its number of steps.
//!
//! An *arrangement* is one order of the stored values, such as `0 < price < limit`, and a search *expands* it by trying
//! the commands in it. A search with *samples* tries only some values of a number, so it is smaller, but no proof.
//!
//! No search goes on beyond its `max_steps`. One that looks long is *postponed* before that, if its limits allow it: the
//! other methods go first, and the search is repeated for the rules that they leave open.
//!
//! A search that gives up proves nothing, so these limits cannot make a verdict wrong.

use super::search::{ArrangementSearch, SearchStop};
use crate::rules::RuleId;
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
enum GiveUp {
    /// It has taken more than `max_steps`.
    OverLimit,
    /// The condition of its [`Postponement`] holds.
    Postponed,
    /// It is expected to take more than twice `max_steps`, and has little left to find.
    Hopeless,
}

impl StepLimits {
    fn should_postpone(self, steps: u128, expected: Option<u128>) -> bool {
        match self.postponement {
            Postponement::Never => false,
            Postponement::IfLong => expected.is_some_and(|expected| expected > SHORT_SEARCH_STEPS),
            Postponement::IfCounting => steps > COUNTING_SEARCH_STEPS,
        }
    }

    /// Returns the limit that the report names as reached. It is the same for every cause, also for a hopeless search,
    /// which was only expected to reach it.
    fn reported_limit(self) -> u128 {
        match self.postponement {
            // Such a search is a proof, whose `max_steps` is at least `PROOF_STEPS`. So it passes this limit first.
            Postponement::IfCounting => COUNTING_SEARCH_STEPS,
            // A search postponed by `IfLong` has not reached this limit. But the report does not show its error: a
            // search with samples runs in its place, and the report describes that one.
            Postponement::Never | Postponement::IfLong => self.max_steps,
        }
    }
}

impl ArrangementSearch<'_, '_> {
    /// Returns an error if the search has to give up after `steps`, in which it has `expanded` some arrangements.
    ///
    /// A postponement is also recorded in `is_postponed`. Unlike the error, that flag is still there after a search with
    /// samples has replaced this one.
    pub(super) fn check_step_limits(
        &mut self,
        steps: u128,
        expanded: usize,
        limits: StepLimits,
    ) -> Result<(), SearchStop> {
        let Some(cause) = self.cause_to_give_up(steps, expanded, limits) else { return Ok(()) };
        if cause == GiveUp::Postponed {
            *self.is_postponed = true;
        }
        Err(SearchStop::TooManySteps(format!("the limit of {} steps was reached", grouped(limits.reported_limit()))))
    }

    fn cause_to_give_up(&self, steps: u128, expanded: usize, limits: StepLimits) -> Option<GiveUp> {
        if steps > limits.max_steps {
            return Some(GiveUp::OverLimit);
        }

        let expected = self.expected_steps(steps, expanded);
        if limits.should_postpone(steps, expected) {
            Some(GiveUp::Postponed)
        } else if self.is_hopeless(expected, limits) {
            Some(GiveUp::Hopeless)
        } else {
            None
        }
    }

    /// Estimates the steps for expanding all arrangements reached so far; `None` if it is too early to tell.
    fn expected_steps(&self, steps: u128, expanded: usize) -> Option<u128> {
        if steps > TRIAL_STEPS { Some(steps / expanded as u128 * self.reached.len() as u128) } else { None }
    }

    /// Returns true if a search that cannot be postponed is far too large, and each of its declared rules has a path.
    ///
    /// Going on could then only shorten these paths, or test the built-in rules further. While a declared rule has no
    /// path, the search uses all its steps, because it may still find one.
    fn is_hopeless(&self, expected: Option<u128>, limits: StepLimits) -> bool {
        limits.postponement == Postponement::Never
            && expected.is_some_and(|expected| expected / 2 > limits.max_steps)
            && self.plan.rules.iter().all(|rule| self.evidence.has_path(RuleId::declared(*rule)))
    }
}
