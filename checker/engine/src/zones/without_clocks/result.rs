//! Makes one result of the two searches of a system with time.
//!
//! The search over *zones* keeps its results in `check`, together with all *real runs*: paths that were executed at
//! concrete instants. The search without clocks has its results in the *outline*, here `self`. A rule is *settled* if
//! the outline and the real runs decide it, so that zones could change neither its verdict nor its path.

use super::outline::UntimedOutline;
use crate::explored::Explored;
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
    pub(super) fn into_result(self, mut check: ZoneCheck<'_>) -> Explored {
        let Explored { worlds, steps, depth, stop, method, contents, symmetry_obstacles, .. } = self.explored;
        // The counts of contents explain why a search is large. Those of zones serve if this search has none.
        let contents = if contents.is_empty() { std::mem::take(&mut check.contents) } else { contents };

        // `finish` derives the rulings and the summary from these fields, in which worlds take the place of zones.
        check.forget_zones();
        check.zones = worlds;
        check.stop = stop;
        check.exercised = self.exercised;
        check.summary.method_without_clocks = Some(method);

        // It only copies the other fields, so they are replaced afterwards.
        Explored { steps, depth, contents, symmetry_obstacles, ..check.finish() }
    }
}
