//! Decides when a breadth-first search over zones stops, and when it starts again.
//!
//! Say that a search meets a deadline of an hour after those of a minute. Widening may then have forgotten too much, so
//! a new pass starts from the first worlds. Only the last pass counts.

use super::model::TimedModel;
use super::shape::ShapeId;
use super::widening::Widening;
use crate::limits::Stop;
use crate::memory::MemoryGrowth;
use crate::task::Task;

/// A node takes about as long as computing this number of branches.
const WORK_PER_NODE: usize = 4;

/// The number of restarts that happen as soon as the constants of widening change.
const IMMEDIATE_RESTARTS: usize = 32;

/// A limit on the work of the searches in one model. The work is the number of branches (cases of steps and rules) that
/// the model has computed, plus a few units for each node of the current search.
pub(super) struct WorkLimit {
    most: usize,
    /// True once a search has exceeded the limit. All later searches then stop too.
    is_exceeded: bool,
}

impl WorkLimit {
    pub(super) fn new(most: usize) -> Self {
        Self { most, is_exceeded: false }
    }

    /// Creates a limit that is never exceeded.
    pub(super) fn none() -> Self {
        Self::new(usize::MAX)
    }

    pub(super) fn is_exceeded(&self) -> bool {
        self.is_exceeded
    }
}

/// The way in which a pass ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PassEnd {
    /// The constants of widening have changed, so the pass is discarded.
    Restart,
    /// The pass is the result of the search. It is complete, or a limit has stopped it.
    Finished,
}

/// The limits of one search, and its decisions to start again.
pub(super) struct SearchControl<'w> {
    /// The maximum number of nodes, besides the limits of the task.
    budget: usize,
    work: &'w mut WorkLimit,
    memory: MemoryGrowth,
    restarts: Restarts,
}

impl<'w> SearchControl<'w> {
    pub(super) fn new(budget: usize, work: &'w mut WorkLimit) -> Self {
        Self { budget, work, memory: MemoryGrowth::default(), restarts: Restarts::default() }
    }

    /// Accounts for the memory and the work of a pass of this size. Returns the limit, if any, that forbids to expand a
    /// node of this shape and depth.
    pub(super) fn check_limits(
        &mut self,
        model: &TimedModel<'_>,
        shape: ShapeId,
        depth: u32,
        nodes: usize,
    ) -> Option<Stop> {
        let task: &Task = model.input.task;
        if nodes as u64 > self.memory.worlds() {
            self.memory.add(nodes as u64, &model.shapes.get(shape).rows);
        }

        if let Some(stop) = task.over().or_else(|| task.limits.reached(depth, nodes as u64)) {
            return Some(stop);
        }

        let work = model.branch_count() + nodes * WORK_PER_NODE;
        self.work.is_exceeded |= work > self.work.most;
        if self.work.is_exceeded || nodes > self.budget {
            return Some(Stop::Worlds);
        }
        if self.memory.exceeds(task.limits.max_bytes()) { Some(Stop::Memory) } else { None }
    }

    /// Decides whether a pass of this size ends before its next node; `None` if it goes on. `is_done` says that
    /// it has no further node, or has reached a limit.
    pub(super) fn end_of_pass(
        &mut self,
        task: &Task,
        widening: &mut Widening,
        nodes: usize,
        is_done: bool,
    ) -> Option<PassEnd> {
        // After an interruption or the time limit, a new pass would find nothing.
        if task.over().is_none() {
            self.restarts.is_owed |= widening.update();
            // A pass with outdated constants must not be the result, whatever a restart costs.
            if self.restarts.is_owed && (is_done || self.restarts.is_affordable(nodes)) {
                self.restarts.record(nodes);
                return Some(PassEnd::Restart);
            }
        }
        if is_done { Some(PassEnd::Finished) } else { None }
    }
}

/// The restarts of a search.
#[derive(Default)]
struct Restarts {
    count: usize,
    /// The number of nodes of the pass that was discarded last.
    discarded_nodes: usize,
    /// True if the constants of widening have changed during the current pass.
    is_owed: bool,
}

impl Restarts {
    /// Returns true if a pass of this size may be discarded. After many restarts it must be twice as large as the one
    /// before, so that all further discarded passes together cost no more than twice the last of them.
    fn is_affordable(&self, nodes: usize) -> bool {
        self.count < IMMEDIATE_RESTARTS || nodes >= 2 * self.discarded_nodes
    }

    fn record(&mut self, nodes: usize) {
        *self = Self { count: self.count + 1, discarded_nodes: nodes, is_owed: false };
    }
}
