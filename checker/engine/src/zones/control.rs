//! Decides when a breadth-first search over zones stops, and when it starts again.
//!
//! A search *widens* its zones: it forgets distances between instants that are beyond the constants which it has met so
//! far. If it then meets a larger constant, such as a deadline of an hour after those of a minute, the earlier zones
//! may have forgotten too much. So a search consists of *passes*, each from the first worlds, and only the last one
//! counts.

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
    restarts: usize,
    /// The number of nodes at the last restart.
    nodes_at_restart: usize,
    /// True if the constants of widening have changed since then.
    is_stale: bool,
}

impl<'w> SearchControl<'w> {
    pub(super) fn new(budget: usize, work: &'w mut WorkLimit) -> Self {
        Self { budget, work, memory: MemoryGrowth::default(), restarts: 0, nodes_at_restart: 0, is_stale: false }
    }

    /// Returns the limit, if any, that forbids to expand a node of this shape and depth in a pass of this size.
    pub(super) fn stop(&mut self, model: &TimedModel<'_>, shape: ShapeId, depth: u32, nodes: usize) -> Option<Stop> {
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
        self.memory.exceeds(task.limits.max_bytes()).then_some(Stop::Memory)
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
        if task.over().is_none() && self.must_restart(widening, nodes, is_done) {
            return Some(PassEnd::Restart);
        }
        is_done.then_some(PassEnd::Finished)
    }

    /// Returns true if the search has to start again with new constants. After many restarts it waits until the
    /// number of nodes has doubled, so that all restarts together cost no more than the last pass.
    fn must_restart(&mut self, widening: &mut Widening, nodes: usize, is_done: bool) -> bool {
        self.is_stale |= widening.update();
        let is_affordable = self.restarts < IMMEDIATE_RESTARTS || nodes >= 2 * self.nodes_at_restart;
        let must_restart = self.is_stale && (is_done || is_affordable);
        if must_restart {
            self.restarts += 1;
            self.nodes_at_restart = nodes;
            self.is_stale = false;
        }
        must_restart
    }
}
