//! Hands rows that the swarm has reached to the inference of invariants. They refute guesses that hold only near the
//! start.
//!
//! The swarm's *archive* keeps the rows that are nearest to each boundary of a guard or a rule.

use super::program::TimedRow;
use super::{Swarm, SwarmEffort};
use selvedge_spec::interpret::World;
use std::sync::Arc;

/// The inference gets the rows of this many last steps of each path that ends near a goal.
const TRAIL: usize = 48;

/// The maximum length of a path that is repeated for the sake of these rows.
const MAX_TRAILED_LENGTH: usize = 5_000;

impl Swarm<'_, '_, '_> {
    /// Adds a world to the evidence for each of the rows at the boundaries.
    pub(super) fn keep_worlds(&mut self, effort: SwarmEffort) {
        // The wide inference, a costly attempt to guess invariants, follows the swarm with the `Usual` effort. Only it
        // looks at all rows.
        let archived = if effort == SwarmEffort::Usual { self.archive.rows() } else { self.archive.nearest_rows() };
        let mut rows: Vec<_> = archived.iter().map(|row| row.timed.clone()).collect();
        if effort == SwarmEffort::Usual {
            rows.extend(self.rows_on_ways_to_goals());
        }

        for timed in rows.into_iter().filter(|timed| timed.exists) {
            let mut world = World::clone(&self.runs.setting.first[0]);
            world.put(self.program.entity, timed.row);
            self.runs.evidence.keep_world(Arc::new(world), timed.now);
        }
    }

    /// Lists the last rows before those that are nearest to breaking a rule. They lie on the edge of its invariant.
    fn rows_on_ways_to_goals(&self) -> Vec<TimedRow> {
        let mut rows = Vec::new();
        for end in self.archive.rows_nearest_to_goals().iter().filter(|end| end.length <= MAX_TRAILED_LENGTH) {
            self.retrace(end.origin, end.length, &mut |rollout| {
                if rollout.length + TRAIL > end.length {
                    rows.push(rollout.row().clone());
                }
            });
        }
        rows
    }
}
