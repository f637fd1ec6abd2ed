//! Method names of earlier releases, for programs that call them.

use crate::state_graph::{Action, Edge, PathStep, RuleRecord, StateGraph, SystemState, Witness, WorldId};
use crate::subject::OpaqueWorld;
use selvedge_report::rules::RuleId;
use std::sync::Arc;

#[doc(hidden)]
impl SystemState {
    #[must_use]
    pub fn calm(store: OpaqueWorld) -> Self {
        Self::idle(store)
    }
}

#[doc(hidden)]
impl StateGraph {
    pub fn enter(&mut self, world: Arc<SystemState>, parent: Option<(WorldId, Action)>) -> WorldId {
        self.insert(world, parent)
    }

    pub fn lead_on(&mut self, from: WorldId, step: Edge) {
        self.add_edge(from, step);
    }

    #[must_use]
    pub fn onward(&self, id: WorldId) -> &[Edge] {
        self.edges(id)
    }

    pub fn expand(&mut self, id: WorldId) {
        self.set_expanded(id, true);
    }

    pub fn break_off(&mut self, id: WorldId) {
        self.set_expanded(id, false);
    }

    #[must_use]
    pub fn numbers(&self) -> std::ops::Range<WorldId> {
        self.ids()
    }

    #[must_use]
    pub fn taken(&self, site: Witness) -> Vec<PathStep> {
        self.path_steps(site)
    }

    pub fn give_up(&mut self, rule: impl Into<RuleId>, site: Witness, detail: impl FnOnce() -> String) {
        self.fail(rule, site, detail);
    }

    #[must_use]
    pub fn tally(&self, rule: impl Into<RuleId>) -> &RuleRecord {
        self.record(rule)
    }
}
