//! Finds a lasso that violates a liveness rule.
//!
//! The search finds the fair components among the worlds in which an obligation is pending, then the shortest stems to
//! them, and then a cycle from the end of a stem. [`Lasso::is_valid`] checks the result against the definition.
//!
//! In this lasso for `P leads to Q`, the obligation starts in the world 1, and neither that nor a later world satisfies
//! `Q`:
//!
//! ```text
//! 0 --> 1 (P) --> 2 --> 3      stem: 0 to 1, 1 to 2
//!                 ^-----'      cycle: 2 to 3, 3 to 2
//! ```

use crate::liveness::cycle;
use crate::liveness::fair_components::fair_components;
use crate::liveness::fairness::{FairnessConstraints, FairnessStatus};
use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::liveness::obligations::Obligations;
use crate::liveness::stems::{GraphPath, PendingWorld, StemSearch};

/// An infinite run.
#[derive(Clone, Debug, Default)]
pub(super) struct Lasso {
    /// The world in which the run starts.
    pub(super) start: u32,
    /// The steps from there to the cycle.
    pub(super) stem: Vec<GraphStep>,
    /// The steps that repeat forever. If there are none, the run stutters in the last world of the stem.
    pub(super) cycle: Vec<GraphStep>,
}

/// The length by which lassos are compared: first all steps, and then those of the stem.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LassoLength {
    pub(super) total: usize,
    stem: usize,
}

impl LassoLength {
    pub(super) fn of<T>(stem: &[T], cycle: &[T]) -> Self {
        Self { total: stem.len() + cycle.len(), stem: stem.len() }
    }
}

/// The fair components of a graph.
struct ComponentsByWorld {
    components: Vec<Vec<u32>>,
    /// For each world, the index of its component, or [`Self::OUTSIDE`]. An `Option` would take twice the memory.
    indices: Vec<u32>,
}

impl ComponentsByWorld {
    const OUTSIDE: u32 = u32::MAX;

    fn new(components: Vec<Vec<u32>>, world_count: usize) -> Self {
        let mut indices = vec![Self::OUTSIDE; world_count];
        for (index, component) in (0u32..).zip(&components) {
            component.iter().for_each(|world| indices[*world as usize] = index);
        }
        Self { components, indices }
    }

    fn containing(&self, world: u32) -> Option<&[u32]> {
        match self.indices[world as usize] {
            Self::OUTSIDE => None,
            index => Some(&self.components[index as usize]),
        }
    }
}

#[derive(Clone, Copy)]
enum CycleSearch {
    /// Always finds a cycle, but not the shortest.
    Greedy,
    /// Finds the shortest cycle, but may give up.
    Exact,
}

/// The number of worlds from which the search tries to close a cycle, nearest first, to find a short lasso.
const MAX_CYCLE_STARTS: usize = 10_000;

/// The number of steps that the search tries in order to shorten a lasso.
const MAX_SHORTENING_STEPS: usize = 200_000;

impl Lasso {
    pub(super) fn length(&self) -> LassoLength {
        LassoLength::of(&self.stem, &self.cycle)
    }

    /// Finds a short fair run on which an obligation stays pending forever; `None` if there is no such run.
    ///
    /// # Errors
    /// If the run found does not satisfy this definition, which would be a fault of the search.
    pub(super) fn find(
        graph: &ProductGraph<'_>,
        obligations: &Obligations,
        constraints: &FairnessConstraints<'_>,
    ) -> Result<Option<Self>, String> {
        // A rule that no single world can fulfil puts further demands on the cycle, which are treated like fairness.
        // Each *recurrence* has the form "if it visits one of these worlds, it also visits one of those".
        let constraints = &constraints.with_recurrences(&obligations.recurrences);
        // The commands enabled in an unexpanded world are unknown, so no run through it can be proved fair.
        let is_known = |world: u32| !constraints.concern_commands() || graph.is_expanded(world);
        let is_allowed: Vec<bool> =
            graph.worlds().map(|world| obligations.pending[world as usize] && is_known(world)).collect();
        let components = fair_components(graph, &is_allowed, constraints);
        if components.is_empty() {
            return Ok(None);
        }

        let components = ComponentsByWorld::new(components, graph.size());
        match Self::shortest(graph, obligations, constraints, &components) {
            Some(lasso) if !lasso.is_valid(graph, obligations, constraints) => {
                Err("the search found an invalid counterexample".to_owned())
            }
            lasso => Ok(lasso),
        }
    }

    /// Returns a lasso through one of the nearest worlds of fair components. No shorter one exists, unless the search
    /// reaches [`MAX_CYCLE_STARTS`] or [`MAX_SHORTENING_STEPS`].
    fn shortest(
        graph: &ProductGraph<'_>,
        obligations: &Obligations,
        constraints: &FairnessConstraints<'_>,
        components: &ComponentsByWorld,
    ) -> Option<Self> {
        let stems = StemSearch::run(graph, obligations);
        let mut shortest: Option<Self> = None;
        let cycle_starts =
            stems.pending_worlds().iter().filter_map(|start| Some((*start, components.containing(start.world)?)));
        let mut steps_left = MAX_SHORTENING_STEPS;

        // The greedy pass comes first, because its result limits the depth of the exact one.
        for search in [CycleSearch::Greedy, CycleSearch::Exact] {
            for (PendingWorld { world: cycle_start, depth }, component) in cycle_starts.clone().take(MAX_CYCLE_STARTS) {
                let length_to_beat = shortest.as_ref().map_or(usize::MAX, |lasso| lasso.length().total);
                if depth >= length_to_beat || steps_left == 0 {
                    break;
                }

                // Both searches return only cycles that are shorter than this, so each result is an improvement.
                let cycle_to_beat = length_to_beat - depth;
                let found = match search {
                    CycleSearch::Greedy => cycle::greedy(graph, component, cycle_start, constraints, cycle_to_beat),
                    CycleSearch::Exact => {
                        cycle::shortest(graph, component, cycle_start, constraints, cycle_to_beat, &mut steps_left)
                    }
                };
                if let Some(cycle) = found {
                    let GraphPath { start, steps: stem } = stems.stem_to(graph, cycle_start)?;
                    shortest = Some(Self { start, stem, cycle });
                }
            }
        }
        shortest
    }

    /// Checks a lasso against the definition: it is a path of the graph that ends in a fair cycle, and an obligation
    /// starts on it and stays pending.
    fn is_valid(
        &self,
        graph: &ProductGraph<'_>,
        obligations: &Obligations,
        constraints: &FairnessConstraints<'_>,
    ) -> bool {
        let steps = || self.stem.iter().chain(&self.cycle);
        let worlds: Vec<u32> = std::iter::once(self.start).chain(steps().map(|step| step.to)).collect();
        let is_path =
            steps().zip(&worlds).all(|(step, from)| step.from == *from && graph.steps(*from).any(|real| real == *step));

        let stays_pending = |from: usize| worlds[from..].iter().all(|world| obligations.pending[*world as usize]);
        let is_discharged = worlds.iter().any(|world| obligations.discharges[*world as usize]);
        let is_violation = !is_discharged
            && (0..=self.stem.len()).any(|index| obligations.starts[worlds[index] as usize] && stays_pending(index));

        let cycle = &worlds[self.stem.len()..];
        let mut status = FairnessStatus::new(constraints);
        cycle.iter().for_each(|world| status.visit(constraints, graph, *world));
        self.cycle.iter().for_each(|step| status.execute(constraints, *step));
        graph.is_first(self.start) && is_path && is_violation && cycle.first() == cycle.last() && status.is_fair()
    }
}

#[cfg(test)]
mod tests;
