//! Hands rows that the swarm has reached to the inference of invariants. They refute guesses that hold only near the
//! start.
//!
//! For the guard `count < 1000`, the archive may have a row with 999. It refutes the guess `count <= 10`, which all
//! short runs would support.

use super::timed_row::TimedRow;
use super::{Swarm, SwarmEffort};
use selvedge_spec::interpret::World;
use std::sync::Arc;

/// The inference gets the rows of this many last steps of each path that comes nearest to breaking a rule.
const TRAIL: usize = 48;

/// The maximum length of a path that is repeated for the sake of these rows.
const MAX_TRAILED_LENGTH: usize = 5_000;

impl Swarm<'_, '_, '_> {
    /// Adds a world to the evidence for each of the rows at the boundaries.
    pub(super) fn keep_worlds(&mut self, effort: SwarmEffort) {
        // After the `Usual` effort comes the costly attempt to guess invariants, which uses the whole archive and the
        // ends of paths too. After any other effort, the rows that are nearest to the boundaries are enough.
        let wants_all_samples = effort == SwarmEffort::Usual;
        let archived = if wants_all_samples { self.archive.rows() } else { self.archive.nearest_rows() };
        let mut rows: Vec<_> = archived.iter().map(|row| row.timed.clone()).collect();
        if wants_all_samples {
            rows.extend(self.rows_on_ways_to_goals());
        }

        // The evidence keeps whole worlds, so each row is put into a copy of the first world in which runs start.
        for timed in rows.into_iter().filter(|timed| timed.exists) {
            let mut world = World::clone(&self.runs.setting.first[0]);
            world.put(self.program.entity, timed.row);
            self.runs.evidence.keep_world(Arc::new(world), timed.now);
        }
    }

    /// Lists the last rows on the paths that come nearest to a *goal*: a path that the report still lacks, such as one
    /// that breaks a rule. If the rule is true, these rows show how far its invariant has to reach.
    fn rows_on_ways_to_goals(&self) -> Vec<TimedRow> {
        let mut rows = Vec::new();
        for end in self.archive.rows_nearest_to_goals().iter().filter(|end| end.length <= MAX_TRAILED_LENGTH) {
            self.retrace(end.address(), &mut |step| {
                // Both lengths count the commands since the first world.
                let is_among_last_steps = step.length + TRAIL > end.length;
                if is_among_last_steps {
                    rows.push(step.after.clone());
                }
            });
        }
        rows
    }
}
