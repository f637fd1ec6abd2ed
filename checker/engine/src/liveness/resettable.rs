//! The built-in rule about `resettable` entities: from every state that is not final, some commands lead a row back to
//! its initial state.
//!
//! For example, a job goes from `Idle` to `Running`, and from there back to `Idle` or on to `Stuck`. If `Stuck` is not
//! final and no command leaves it, the path to the nearest world with a stuck job violates the rule.

use crate::liveness::world_graph::{WorldGraph, edges};
use crate::rules::RuleResult;
use crate::state_graph::WorldId;
use crate::task::Task;
use selvedge_spec::ir::{Entity, EntityId, StateId, initial_names};
use std::sync::Arc;

/// Checks the rule on each row of the graph.
pub(crate) fn check_resettable(task: &Task, graph: &dyn WorldGraph) -> RuleResult {
    let system = &task.system;
    if !system.entities.iter().any(|entity| entity.is_resettable_within(task.bound)) {
        return RuleResult::default();
    }

    let predecessors = Predecessors::new(graph);
    let mut is_exercised = vec![false; graph.size() as usize];
    let mut nearest: Option<(WorldId, String)> = None;
    for (index, entity) in
        system.entities.iter().enumerate().filter(|(_, entity)| entity.is_resettable_within(task.bound))
    {
        let must_reset = |state: &StateId| !entity.is_initial(*state) && !entity.state(*state).is_final;
        for key in graph.keys(EntityId(index)) {
            let states = graph.states_of(EntityId(index), &key);
            let can_reset = worlds_that_can_reset(graph, &predecessors, &states, entity);
            for (world, state) in (0..).zip(states) {
                let Some(state) = state.filter(must_reset) else { continue };
                is_exercised[world as usize] = true;
                if !can_reset[world as usize] && nearest.as_ref().is_none_or(|(known, _)| world < *known) {
                    let name = &entity.state(state).name;
                    let initial = initial_names(entity);
                    nearest = Some((world, format!("from `{name}` no commands lead this row back to {initial}")));
                }
            }
        }
    }

    let exercised = is_exercised.iter().filter(|is_exercised| **is_exercised).count() as u64;
    let Some((world, detail)) = nearest else { return RuleResult { exercised, ..RuleResult::default() } };

    let path = graph.path_to(world);
    let first = match path.first() {
        Some(step) => Some(Arc::clone(&step.before)),
        None => graph.rows(world),
    };
    RuleResult { exercised, first, decided: Some(path), detail, ..RuleResult::default() }
}

/// The reversed edges of a graph, as compressed sparse rows.
struct Predecessors {
    /// For each world, the start of its predecessors in `worlds`; then the end of the last.
    starts: Vec<usize>,
    worlds: Vec<WorldId>,
}

impl Predecessors {
    fn new(graph: &dyn WorldGraph) -> Self {
        let steps = || (0..graph.size()).flat_map(|from| edges(graph, from).map(move |edge| (from, edge.to as usize)));

        // A counting sort: each entry first becomes the end of its range, and moves to the start as that is filled.
        let mut starts = vec![0; graph.size() as usize + 1];
        steps().for_each(|(_, to)| starts[to] += 1);
        for world in 1..starts.len() {
            starts[world] += starts[world - 1];
        }

        let mut worlds = vec![0; starts[graph.size() as usize]];
        for (from, to) in steps() {
            starts[to] -= 1;
            worlds[starts[to]] = from;
        }
        Self { starts, worlds }
    }

    fn of(&self, world: WorldId) -> &[WorldId] {
        &self.worlds[self.starts[world as usize]..self.starts[world as usize + 1]]
    }
}

/// Returns, for each world, whether a row can reach its initial state from there without being deleted.
///
/// This is a backward search from the worlds in which the row is in that state. It also starts from worlds that were
/// not expanded, because their successors are unknown and must not count as a violation.
fn worlds_that_can_reset(
    graph: &dyn WorldGraph,
    predecessors: &Predecessors,
    states: &[Option<StateId>],
    entity: &Entity,
) -> Vec<bool> {
    let is_start = |world: &WorldId| {
        states[*world as usize].is_some_and(|state| entity.is_initial(state)) || !graph.is_expanded(*world)
    };
    let mut open: Vec<WorldId> = (0..graph.size()).filter(is_start).collect();
    let mut can_reset = vec![false; states.len()];
    while let Some(world) = open.pop() {
        let has_row = states[world as usize].is_some();
        if has_row && !can_reset[world as usize] {
            can_reset[world as usize] = true;
            open.extend(predecessors.of(world).iter().filter(|earlier| !can_reset[**earlier as usize]));
        }
    }
    can_reset
}
