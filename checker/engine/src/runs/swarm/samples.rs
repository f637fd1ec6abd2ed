//! Hands rows that the swarm has reached to the inference of invariants. They refute guesses that hold only near the
//! start.
//!
//! The *swarm* makes many long random runs of one row. A *boundary* is where a comparison in a guard or a rule changes
//! its answer, and the *archive* keeps the rows that came nearest to each. For `count < 1000`, that may be a row with
//! 999. It refutes the guess `count <= 10`, which all short runs would support.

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
            self.retrace(end.address(), &mut |step| {
                if step.length + TRAIL > end.length {
                    rows.push(step.after.clone());
                }
            });
        }
        rows
    }
}
