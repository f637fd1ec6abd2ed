//! Makes one result of the two searches of a system with time.
//!
//! The search over zones keeps its results in `check`, together with all real runs. The search without clocks has its
//! results in the outline, here `self`.

use super::outline::UntimedOutline;
use crate::explored::{Explored, ZoneSummary};
use crate::zones::ZoneCheck;

impl UntimedOutline {
    /// Returns the result of zones, for when they have ended and the outline has settled only some rules. These keep
    /// their verdicts even if zones ended at a limit.
    pub(super) fn add_to_result_of_zones(self, mut check: ZoneCheck<'_>) -> Explored {
        let settled = self.settled(&check);
        check.doubts.retain(|doubt, _| doubt.rule().is_none_or(|rule| !settled.contains(&rule)));
        for rule in &settled {
            check.exercised[rule.0] = check.exercised[rule.0].max(self.exercised[rule.0]);
        }

        check.summary.settled = settled;
        check.summary.worlds_without_clocks = Some(self.explored.worlds);
        check.finish()
    }

    /// Returns the result of this search, for when it has settled all rules, or got at least as far as zones before a
    /// limit.
    ///
    /// Paths and coverage come from the real runs of the check, and the counts and the stop from this search. The
    /// doubts of zones, which are their observations without a real run, can be dropped: either all rules are settled,
    /// or `stop` marks the result as incomplete.
    pub(super) fn into_result(self, check: ZoneCheck<'_>) -> Explored {
        let Explored { worlds, steps, depth, stop, method, contents, symmetry_obstacles, .. } = self.explored;
        // `contents` counts the different values that each row has had, to explain why a search is large. The counts of
        // zones serve if this search has none.
        let contents = if contents.is_empty() { check.contents } else { contents };

        // `ZoneCheck::finish` turns real runs into a result. So they go into a new check, which has no doubts, together
        // with the counts of this search. Of `check`, only the real runs (`confirmed`) and `contents` are kept.
        let blank = ZoneCheck::new(check.task, check.exercised.len(), check.shortcuts);
        let combined = ZoneCheck {
            confirmed: check.confirmed,
            exercised: self.exercised,
            summary: ZoneSummary { method_without_clocks: Some(method), ..blank.summary },
            zones: worlds,
            depth,
            stop,
            contents,
            ..blank
        };
        // A `ZoneCheck` has no room for more than 64 bits of steps, or for several obstacles.
        Explored { steps, symmetry_obstacles, ..combined.finish() }
    }
}
