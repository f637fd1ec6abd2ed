//! The observations: the rows of the runs on which guessed invariants are tested.

use super::premises::{Premises, is_subset, smallest_beyond};
use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::{EntityId, StateId, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The maximum number of rows of each entity of one world that are combined with others.
const MAX_COMBINED: usize = 5;

/// A world, and an instant at which it exists.
pub(super) type TimedWorld = (Arc<World>, i64);

/// Different rows of one world, one for each of some entities.
pub(super) struct RowChoice {
    world: TimedWorld,
    rows: Vec<Arc<Row>>,
}

impl RowChoice {
    pub(super) fn all_in(world: &TimedWorld, entities: &[EntityId]) -> Vec<Self> {
        let (stored, _) = world;
        let most = if entities.len() == 1 { usize::MAX } else { MAX_COMBINED };

        let mut choices: Vec<Vec<Arc<Row>>> = vec![Vec::new()];
        for entity in entities {
            let mut longer = Vec::new();
            for (_, row) in stored.shared_rows().filter(|(own, _)| own == entity).take(most) {
                for chosen in &choices {
                    let has_row = chosen.iter().any(|other| Arc::ptr_eq(other, row));
                    if !has_row {
                        longer.push([chosen, std::slice::from_ref(row)].concat());
                    }
                }
            }
            choices = longer;
        }
        choices.into_iter().map(|rows| Self { world: world.clone(), rows }).collect()
    }

    pub(super) fn states(&self) -> Vec<StateId> {
        self.rows.iter().map(|row| row.state).collect()
    }

    /// Returns the scope that binds the rows, which were chosen for these entities.
    pub(super) fn scope<'s>(&'s self, system: &'s System, entities: &[EntityId]) -> Scope<'s> {
        let (world, now) = &self.world;
        let mut scope = Scope::world(system, world).at(*now);
        for (entity, row) in entities.iter().zip(&self.rows) {
            scope = scope.with_bound_row(*entity, row);
        }
        scope
    }
}

pub(super) struct ObservedRows {
    pub(super) rows: RowChoice,
    /// The premises that the rows satisfy.
    pub(super) premises: Premises,
}

/// The observations whose rows are in the same states.
#[derive(Default)]
pub(super) struct StateGroup {
    observations: Vec<ObservedRows>,
    /// A cache with the failures of each conclusion that was asked for, by its index.
    failures: BTreeMap<usize, SeenFailures>,
}

/// The observations of a group in which one conclusion fails.
#[derive(Default)]
struct SeenFailures {
    /// The number of observations that were examined, from the first on.
    examined: usize,
    /// The premises that the failing ones satisfy.
    premises: Vec<Premises>,
}

impl SeenFailures {
    /// Returns true if the conclusion has failed although all these premises held.
    fn refute(&self, premises: Premises) -> bool {
        self.premises.iter().any(|set| is_subset(premises, *set))
    }
}

impl StateGroup {
    pub(super) fn add(&mut self, observation: ObservedRows) {
        self.observations.push(observation);
    }

    pub(super) fn observations(&self) -> &[ObservedRows] {
        &self.observations
    }

    /// Counts the observations that satisfy some premises.
    pub(super) fn support(&self, premises: Premises) -> usize {
        self.observations.iter().filter(|observation| is_subset(premises, observation.premises)).count()
    }

    /// Returns the smallest sets of at most `max_size` of the `allowed` premises under which a conclusion never fails.
    /// `fails_for` evaluates that conclusion, and is called only for observations that the cache lacks.
    pub(super) fn sufficient_premises(
        &mut self,
        conclusion: usize,
        allowed: Premises,
        max_size: usize,
        fails_for: impl Fn(&RowChoice) -> bool,
    ) -> Vec<Premises> {
        let failures = self.failures.entry(conclusion).or_default();

        // Once all allowed premises together are refuted, so is each subset, and the other observations can wait.
        while !failures.refute(allowed) {
            let Some(ObservedRows { rows, premises }) = self.observations.get(failures.examined) else {
                return smallest_beyond(&failures.premises, allowed, max_size);
            };
            failures.examined += 1;
            if !failures.refute(*premises) && fails_for(rows) {
                failures.premises.push(*premises);
            }
        }
        Vec::new()
    }
}

/// Returns true if a world has a different row for each of some entities.
pub(super) fn has_rows(entities: &[EntityId], world: &World) -> bool {
    entities.iter().all(|entity| world.rows(*entity).len() >= entities.iter().filter(|other| *other == entity).count())
}

/// Takes items at even distances.
pub(super) fn spread<T>(all: Vec<T>, most: usize) -> impl Iterator<Item = T> {
    let distance = all.len().div_ceil(most).max(1);
    all.into_iter().step_by(distance)
}
