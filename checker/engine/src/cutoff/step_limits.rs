//! Decides when a search of arrangements gives up for its number of steps.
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

impl StepLimits {
    fn should_postpone(self, steps: u128, expected: Option<u128>) -> bool {
        match self.postponement {
            Postponement::Never => false,
            Postponement::IfLong => expected.is_some_and(|expected| expected > SHORT_SEARCH_STEPS),
            Postponement::IfCounting => steps > COUNTING_SEARCH_STEPS,
        }
    }

    /// Names the limit for the report. [`SHORT_SEARCH_STEPS`] needs no text: `proof.rs` replaces a search that it has
    /// ended by one with samples, and reports on that.
    fn exceeded(self) -> SearchStop {
        let limit = if self.postponement == Postponement::IfCounting { COUNTING_SEARCH_STEPS } else { self.max_steps };
        SearchStop::TooManySteps(format!("the limit of {} steps was reached", grouped(limit)))
    }
}

impl ArrangementSearch<'_, '_> {
    /// Returns an error if the search has to give up after `steps`, in which it has `expanded` some arrangements.
    pub(super) fn check_step_limits(
        &mut self,
        steps: u128,
        expanded: usize,
        limits: StepLimits,
    ) -> Result<(), SearchStop> {
        if steps > limits.max_steps {
            return Err(limits.exceeded());
        }

        let expected = self.expected_steps(steps, expanded);
        if limits.should_postpone(steps, expected) {
            *self.is_postponed = true;
            return Err(limits.exceeded());
        }
        if self.is_hopeless(expected, limits) {
            return Err(limits.exceeded());
        }
        Ok(())
    }

    /// Estimates the steps for expanding all arrangements reached so far; `None` if it is too early to tell.
    fn expected_steps(&self, steps: u128, expanded: usize) -> Option<u128> {
        if steps > TRIAL_STEPS { Some(steps / expanded as u128 * self.reached.len() as u128) } else { None }
    }

    /// Returns true if a search that cannot be postponed is far too large, and each of its declared rules has a path.
    fn is_hopeless(&self, expected: Option<u128>, limits: StepLimits) -> bool {
        limits.postponement == Postponement::Never
            && expected.is_some_and(|expected| expected / 2 > limits.max_steps)
            && self.plan.rules.iter().all(|rule| self.evidence.has_path(RuleId::declared(*rule)))
    }
}
