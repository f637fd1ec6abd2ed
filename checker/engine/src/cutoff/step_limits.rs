//! Decides when a search of arrangements gives up for its number of steps.
//!
//! No search goes on beyond its `max_steps`. One that looks long is *postponed* before that, if its plan allows it: the
//! other methods go first, and the search is repeated for the rules that they leave open.
//!
//! A search that gives up proves nothing, so these limits cannot make a verdict wrong.

use super::proof::{PROOF_STEPS, PostponedSearch, TRIAL_STEPS};
use super::search::{ArrangementSearch, SearchBreak};
use crate::rules::RuleId;
use crate::support::numbers::grouped;

/// A search is postponed if it is expected to take more steps than this, also if the user's limits allow more.
const SHORT_SEARCH_STEPS: u128 = PROOF_STEPS / 4;

/// A search that stores a counter is postponed after this many steps. It would mostly visit every value of the counter.
const COUNTING_SEARCH_STEPS: u128 = 20_000;

impl ArrangementSearch<'_, '_> {
    /// Returns an error if the search has to give up after `steps`, in which it has `expanded` some arrangements.
    pub(super) fn check_step_limits(
        &mut self,
        steps: u128,
        expanded: usize,
        max_steps: u128,
    ) -> Result<(), SearchBreak> {
        if steps > max_steps {
            return Err(self.too_many_steps(max_steps));
        }

        let expected = self.expected_steps(steps, expanded);
        if self.should_postpone(steps, expected) {
            self.postponed
                .push(PostponedSearch { plan: self.plan.clone(), evidence_before: self.evidence.rules.clone() });
            return Err(self.too_many_steps(max_steps));
        }
        if self.is_hopeless(expected, max_steps) {
            return Err(self.too_many_steps(max_steps));
        }
        Ok(())
    }

    /// Estimates the steps for expanding all arrangements reached so far; `None` if it is too early to tell.
    fn expected_steps(&self, steps: u128, expanded: usize) -> Option<u128> {
        if steps > TRIAL_STEPS { Some(steps / expanded as u128 * self.reached.len() as u128) } else { None }
    }

    fn should_postpone(&self, steps: u128, expected: Option<u128>) -> bool {
        let has_counted_long = self.plan.counts_far && steps > COUNTING_SEARCH_STEPS;
        let looks_long = expected.is_some_and(|expected| expected > SHORT_SEARCH_STEPS);
        self.plan.may_be_postponed && (has_counted_long || looks_long)
    }

    /// Returns true if a search that cannot be postponed is far too large, and each of its declared rules has a path.
    fn is_hopeless(&self, expected: Option<u128>, max_steps: u128) -> bool {
        !self.plan.may_be_postponed
            && expected.is_some_and(|expected| expected / 2 > max_steps)
            && self.plan.rules.iter().all(|rule| self.evidence.has_path(RuleId::declared(*rule)))
    }

    /// Names the limit for the report. [`SHORT_SEARCH_STEPS`] needs no text: `proof.rs` replaces a search that it has
    /// ended by one with samples, and reports on that.
    fn too_many_steps(&self, max_steps: u128) -> SearchBreak {
        let limit = if self.plan.may_be_postponed && self.plan.counts_far { COUNTING_SEARCH_STEPS } else { max_steps };
        SearchBreak::Steps(format!("the limit of {} steps was reached", grouped(limit)))
    }
}
