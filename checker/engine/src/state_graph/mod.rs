//! The explored state graph: worlds, the steps between them, coverage, and a record for each rule.
//!
//! Worlds are numbered in the order of insertion, and each keeps the first step that reached it. Depths and paths are
//! therefore the shortest only if the search is breadth first.

mod action;
mod path;
mod rule_set;
mod system_state;

pub(crate) use action::{ActionExt, CommandIndex};
pub(crate) use rule_set::RuleSet;
pub use selvedge_report::steps::{Action, Cell, Delivery, PathStep};
pub use system_state::{Clock, InFlightCommand, SystemState};

use crate::support::fast_map::Map;
use selvedge_report::rules::RuleId;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{CommandId, EntityId, MoveId, OutcomeId, StateId};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The index of a world, in the order of discovery.
pub type WorldId = u32;

/// Converts the index of a world to a [`WorldId`]. Commands have [`CommandIndex`].
///
/// # Panics
/// If the index does not fit into 32 bits. A graph holds fewer worlds than that.
pub(crate) fn world_id(index: usize) -> WorldId {
    WorldId::try_from(index).expect("fewer than 2^32 worlds")
}

/// The place that decides a rule: a world, or a step from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Witness {
    /// The world, or the world before the step.
    pub world: WorldId,
    /// The step, if a step decides the rule.
    pub action: Option<Action>,
}

/// The findings about one rule.
#[derive(Clone, Debug, Default)]
pub struct RuleRecord {
    /// The number of worlds that exercised the rule, themselves or by a step from them.
    pub exercised: u64,
    /// The first witness that decides the rule: a violation of an invariant, or a sought example. Breadth-first search
    /// finds a nearest one first, so no other witness has a shorter path.
    pub decided: Option<Witness>,
    /// The first witness at which the rule could not be evaluated. The rule then counts as violated, whatever `decided`
    /// says.
    pub unevaluable: Option<Witness>,
    /// A description of the finding.
    pub detail: String,
}

/// A step to another world. Liveness checking follows these edges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    /// The world after the step.
    pub to: WorldId,
    /// The step.
    pub action: Action,
    /// The outcome that answered, if the step changed a row.
    pub answer: Option<(CommandId, OutcomeId)>,
}

/// A world of the graph.
#[derive(Debug)]
struct GraphEntry {
    /// The rows; `None` if they could not be read. No rule is evaluated on such a world.
    rows: Option<Arc<World>>,
    depth: u32,
    /// The step by which the search found this world first, and the world before it.
    parent: Option<(WorldId, Action)>,
    /// The rules that this world or a step from it exercised.
    exercised: RuleSet,
    /// The steps to other worlds, if the search keeps them; one for each pair of target and answer.
    edges: Vec<Edge>,
    is_expanded: bool,
}

/// The explored part of the state space.
#[derive(Debug)]
pub struct StateGraph {
    ids: Map<Arc<SystemState>, WorldId>,
    entries: Vec<GraphEntry>,
    pub(crate) records: Vec<RuleRecord>,
    /// The number of steps executed, including those that changed nothing.
    pub steps: u64,
    /// The cells covered.
    pub cells: BTreeSet<Cell>,
    /// The moves executed, as index of the entity and move.
    pub moves: BTreeSet<(usize, MoveId)>,
    /// The states in which a row was found, as index of the entity and state.
    pub states: BTreeSet<(usize, StateId)>,
    /// Everything that violates the rule `events_rebuild_rows`, in words.
    pub event_faults: BTreeSet<String>,
}

impl StateGraph {
    /// Creates an empty graph for a check with this number of rules.
    #[must_use]
    pub fn new(rules: usize) -> Self {
        Self {
            ids: Map::default(),
            entries: Vec::new(),
            records: vec![RuleRecord::default(); rules],
            steps: 0,
            cells: BTreeSet::new(),
            moves: BTreeSet::new(),
            states: BTreeSet::new(),
            event_faults: BTreeSet::new(),
        }
    }

    /// Returns the index of a world, if the graph contains it.
    #[must_use]
    pub fn find(&self, world: &SystemState) -> Option<WorldId> {
        self.ids.get(world).copied()
    }

    /// Inserts a world unless the graph contains it, and returns its index.
    ///
    /// # Panics
    /// If the graph holds 2^32 worlds.
    pub fn insert(&mut self, world: Arc<SystemState>, parent: Option<(WorldId, Action)>) -> WorldId {
        let next = world_id(self.entries.len());
        let id = *self.ids.entry(world).or_insert(next);
        if id == next {
            let depth = parent.map_or(0, |(parent, _)| self.depth_of(parent) + 1);
            let exercised = RuleSet::new(self.records.len());
            self.entries.push(GraphEntry {
                rows: None,
                depth,
                parent,
                exercised,
                edges: Vec::new(),
                is_expanded: false,
            });
        }
        id
    }

    /// Stores the rows of a world.
    pub fn set_rows(&mut self, id: WorldId, rows: World) {
        self.entries[id as usize].rows = Some(Arc::new(rows));
    }

    /// Returns the rows of a world, if they could be read.
    #[must_use]
    pub fn rows(&self, id: WorldId) -> Option<Arc<World>> {
        self.entries[id as usize].rows.clone()
    }

    /// Adds a step to another world, unless an equivalent one is there: same target, same answer.
    pub fn add_edge(&mut self, from: WorldId, edge: Edge) {
        self.add_distinct_edge(from, edge, |_| true);
    }

    /// Does the same as [`StateGraph::add_edge`], but only steps whose action satisfies `is_alike` are equivalent.
    pub(crate) fn add_distinct_edge(&mut self, from: WorldId, edge: Edge, is_alike: impl Fn(Action) -> bool) {
        let edges = &mut self.entries[from as usize].edges;
        if !edges.iter().any(|other| (other.to, other.answer) == (edge.to, edge.answer) && is_alike(other.action)) {
            edges.push(edge);
        }
    }

    /// Returns the steps from a world to other worlds, if the search kept them.
    #[must_use]
    pub fn edges(&self, id: WorldId) -> &[Edge] {
        &self.entries[id as usize].edges
    }

    /// Records whether the search executed every step from this world. If it did not, the absence of a step proves
    /// nothing.
    pub fn set_expanded(&mut self, id: WorldId, is_expanded: bool) {
        self.entries[id as usize].is_expanded = is_expanded;
    }

    /// Returns true if the search executed every step from this world.
    #[must_use]
    pub fn is_expanded(&self, id: WorldId) -> bool {
        self.entries[id as usize].is_expanded
    }

    /// Returns the indices of all worlds.
    #[must_use]
    pub fn ids(&self) -> std::ops::Range<WorldId> {
        0..world_id(self.entries.len())
    }

    /// Returns true if the search started in this world.
    #[must_use]
    pub fn is_first(&self, id: WorldId) -> bool {
        self.entries[id as usize].parent.is_none()
    }

    /// Returns the world in which the shortest path to a world starts.
    #[must_use]
    pub fn first_of(&self, id: WorldId) -> WorldId {
        let mut first = id;
        while let Some((parent, _)) = self.entries[first as usize].parent {
            first = parent;
        }
        first
    }

    /// Returns the length of the shortest path to a world.
    #[must_use]
    pub fn depth_of(&self, id: WorldId) -> u32 {
        self.entries[id as usize].depth
    }

    /// Returns the number of worlds.
    #[must_use]
    pub fn worlds(&self) -> usize {
        self.entries.len()
    }

    /// Returns the depth of the deepest world: the last one found.
    #[must_use]
    pub fn depth(&self) -> u32 {
        self.entries.last().map_or(0, |entry| entry.depth)
    }

    /// Records that a world, or a step from it, exercised a rule.
    pub fn exercise(&mut self, rule: impl Into<RuleId>, world: WorldId) {
        let rule = rule.into();
        if self.entries[world as usize].exercised.insert(rule) {
            self.records[rule.0].exercised += 1;
        }
    }

    /// Returns the rules that a world, or a step from it, exercised.
    pub(crate) fn exercised_in(&self, world: WorldId) -> &RuleSet {
        &self.entries[world as usize].exercised
    }

    /// Returns, for each row, its entity and the number of its different contents. Its absence counts as one.
    pub(crate) fn contents(&self) -> Vec<(EntityId, usize)> {
        count_contents(&self.entries, |entry| entry.rows.as_deref())
    }

    /// Records a witness that decides a rule, unless an earlier one did.
    pub fn decide(&mut self, rule: impl Into<RuleId>, witness: Witness, detail: impl FnOnce() -> String) {
        let record = &mut self.records[rule.into().0];
        if record.decided.is_none() && record.unevaluable.is_none() {
            record.decided = Some(witness);
            record.detail = detail();
        }
    }

    /// Records a witness at which a rule cannot be evaluated, unless there is an earlier one.
    pub fn fail(&mut self, rule: impl Into<RuleId>, witness: Witness, detail: impl FnOnce() -> String) {
        let rule = rule.into();
        self.exercise(rule, witness.world);
        let record = &mut self.records[rule.0];
        if record.unevaluable.is_none() {
            record.unevaluable = Some(witness);
            record.detail = detail();
        }
    }

    /// Returns the number of rules.
    #[must_use]
    pub fn rules(&self) -> usize {
        self.records.len()
    }

    /// Returns the findings about a rule.
    #[must_use]
    pub fn record(&self, rule: impl Into<RuleId>) -> &RuleRecord {
        &self.records[rule.into().0]
    }
}

/// Returns, for each identity, its entity and the number of its different contents. Its absence counts as one.
///
/// The counts only explain why a search has reached a limit, so a sample of the worlds is enough.
pub(crate) fn count_contents<T>(worlds: &[T], rows_of: fn(&T) -> Option<&World>) -> Vec<(EntityId, usize)> {
    const SAMPLE: usize = 20_000;
    let sample = worlds.iter().step_by(worlds.len() / SAMPLE + 1);
    let mut distinct = BTreeSet::new();
    distinct.extend(sample.filter_map(rows_of).flat_map(World::all_rows));

    // The set is sorted by entity and key, so the contents of one identity are adjacent.
    let rows = Vec::from_iter(distinct);
    let identities = rows.chunk_by(|(entity, row), (next_entity, next)| entity == next_entity && row.key == next.key);
    let counts = identities.map(|contents| {
        let (entity, _) = contents[0];
        (entity, contents.len() + 1)
    });
    counts.collect()
}
