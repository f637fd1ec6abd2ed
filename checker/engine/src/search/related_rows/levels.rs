//! Advances the breadth-first search by one batch.
//!
//! The limits are checked between batches. The worlds have consecutive numbers, in three parts:
//!
//! ```text
//! 0 ...... level.start ...... level.end ...... worlds.len()
//!  visited        the rest of       the next level,
//!                 this level        as far as it is found
//! ```

use crate::limits::Stop;
use crate::search::related_rows::RelatedRows;
use crate::search::related_rows::edges::EdgeLists;
use crate::search::related_rows::execute::Executor;
use crate::search::related_rows::symmetry::Reduction;
use crate::search::related_rows::terms::narrow;
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::WorldId;

/// The largest number of steps in a batch. The search checks its time and its memory between batches.
const MAX_BATCH_STEPS: usize = 1 << 20;

/// The largest number of worlds. Their numbers have 32 bits, and one batch can find millions.
const MAX_WORLDS: WorldId = WorldId::MAX / 2;

/// The first batch has this many worlds. Early batches are small, because the cache still lacks the results of most
/// commands, and each world for which it lacks one is looked up twice.
const FIRST_BATCH: usize = 4;

/// The number of visited worlds for which a later batch gets one more world.
const VISITED_PER_BATCH_WORLD: usize = 8;

/// A world counts as at least this many steps of a batch, because it takes time and memory of its own.
const MIN_STEPS_PER_WORLD: usize = 64;

impl RelatedRows<'_> {
    /// Visits some more worlds. Returns false if there are none.
    pub(super) fn visit_next_batch(&mut self) -> Result<bool, Unfit> {
        let task = self.task;
        let found_before = self.worlds.len();
        let expanded_before = self.expanded;
        let has_visited_all = self.level.start == found_before;
        if has_visited_all {
            return Ok(false);
        }
        if self.level.is_empty() {
            // The worlds that the finished level has found form the next one.
            self.level.end = found_before;
            self.depth += 1;
        }

        // After a stop, batches go on until the rules are evaluated in all worlds found so far, but add no world.
        if self.stop.is_none() {
            self.stop = self.reason_to_stop();
        }

        // Keep the cache of commands and that of the symmetry reduction from growing too large.
        self.cache.split_large_groups(found_before);
        self.reduction.iter_mut().for_each(Reduction::trim);

        let batch = self.level.start..self.level.start + narrow(self.batch_size());
        self.level.start = batch.end;
        // Unless `stop` is set, this appends new successors to `worlds`, and moves `expanded` to the batch's end.
        self.visit(batch)?;
        task.watch.found((self.worlds.len() - found_before).into(), self.depth + 1);
        task.watch.expanded((self.expanded - expanded_before).into());
        Ok(true)
    }

    /// Returns the first that applies of: an interruption or the time limit, the limit of memory, that of depth or of
    /// worlds, and a violation.
    fn reason_to_stop(&self) -> Option<Stop> {
        if let Some(stop) = self.task.over() {
            return Some(stop);
        }
        if self.is_full() {
            return Some(Stop::Memory);
        }
        if let Some(stop) = self.task.limits.reached(self.depth, self.worlds.len().into()) {
            return Some(stop);
        }
        if self.must_fail_fast() { Some(Stop::Violation) } else { None }
    }

    /// Returns true if a rule is violated and the task asks to stop then.
    pub(super) fn must_fail_fast(&self) -> bool {
        let Executor { rules, findings, .. } = self.executor();
        self.task.limits.fail_fast && findings.keys().any(|key| key.is_violation(rules))
    }

    fn is_full(&self) -> bool {
        let edges = self.edges.as_ref().map_or(0, EdgeLists::bytes);
        let reduction = self.reduction.as_ref().map_or(0, Reduction::bytes);
        let bytes = self.worlds.bytes() + self.cache.bytes() + edges + reduction;
        bytes as u64 > self.task.limits.max_bytes() || self.worlds.len() > MAX_WORLDS
    }

    /// Returns the number of worlds of the next batch.
    fn batch_size(&self) -> usize {
        let growing = FIRST_BATCH + self.level.start as usize / VISITED_PER_BATCH_WORLD;
        let within_steps = MAX_BATCH_STEPS / self.task.commands.len().max(MIN_STEPS_PER_WORLD);
        let mut size = growing.min(within_steps);
        if let Some(limit) = self.task.limits.worlds
            && self.stop.is_none()
        {
            // The limit applies before each world, so only the last world of a batch may reach it.
            let room = limit.saturating_sub(self.worlds.len() as usize);
            size = size.min(room / self.max_successors());
        }
        size.clamp(1, self.level.len())
    }

    /// Returns a positive upper bound on the number of steps from one world. Each command can be executed or issued,
    /// and each command in flight can be executed.
    fn max_successors(&self) -> usize {
        let identities = self.cache.identities();
        // For each entity, `late` has the number of commands that may be in flight to one row.
        let in_flight = identities.all().map(|row| self.task.late[identities.entity(row).0]);
        let executed_or_issued = 2 * self.task.commands.len();
        // One more keeps the result positive for a bound without commands.
        in_flight.fold(executed_or_issued + 1, usize::saturating_add)
    }
}
