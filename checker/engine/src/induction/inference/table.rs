//! Finds the clauses that hold for all observed rows, and fail for some other rows.
//!
//! A *clause* is a guessed invariant: "each order in `Packed` with `is_express` (a *premise*) has `fee > 0` (the
//! *conclusion*)". A *space* lists the possible premises and conclusions for some entities. An *observation* is a row
//! of each of these entities, all from one world. The induction proves each clause that is used, so a mistake here can
//! only lose a proof.
//!
//! There are far too many clauses to list. So a table keeps, for each conclusion, the sets of premises under which it
//! was seen to fail. A clause holds if its premises are part of no such set.
//!
//! These *failures* are a cache: a conclusion is evaluated only when asked for, which is why queries take `&mut self`.
//! Observations and conclusions are only ever appended, because the cache refers to them by position.

use super::premises::{NO_PREMISES, Premises, is_subset, singleton, smallest_beyond};
use selvedge_smt::guesses::clauses::{ClauseSpace, NO_ROWS};
use selvedge_smt::guesses::merging::{excluded_cases, excluding};
use selvedge_smt::guesses::terms::not;
use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::{EntityId, Expr, StateId, System};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of observations in one state with which a table of one row begins.
const MAX_SINGLE_OBSERVATIONS: usize = 200;

/// The corresponding limit for a table of several rows.
const MAX_COMBINED_OBSERVATIONS: usize = 500;

/// The maximum number of worlds from which the first observations come.
const MAX_WORLDS: usize = 3_000;

/// The maximum number of rows of each entity of one world that are combined with others.
const MAX_COMBINED: usize = 5;

/// A world, and an instant at which it exists.
pub(super) type TimedWorld = (Arc<World>, i64);

/// Different rows of one world, one for each entity of a table.
struct ObservedRows {
    world: TimedWorld,
    rows: Vec<Arc<Row>>,
    /// The premises that they satisfy.
    premises: Premises,
}

/// The observations whose rows are in the same states.
#[derive(Default)]
struct StateGroup {
    observations: Vec<ObservedRows>,
    /// The failures of each conclusion that was asked for, by its index.
    failures: BTreeMap<usize, SeenFailures>,
}

/// The observations of a group in which one conclusion fails.
#[derive(Default)]
struct SeenFailures {
    /// The number of observations that were examined.
    tried: usize,
    /// The premises that the failing ones satisfy.
    premises: Vec<Premises>,
}

impl SeenFailures {
    /// Returns true if the conclusion has failed although all these premises held.
    fn refute(&self, premises: Premises) -> bool {
        self.premises.iter().any(|set| is_subset(premises, *set))
    }
}

/// A clause about rows in one state each.
pub(super) struct Clause {
    pub(super) states: Vec<StateId>,
    pub(super) premises: Premises,
    pub(super) conclusion: usize,
    /// The number of observations that satisfy its premises.
    pub(super) support: usize,
}

pub(super) struct ClauseTable<'a> {
    system: &'a System,
    pub(super) space: ClauseSpace,
    /// For each premise, the test that it holds.
    premise_tests: Vec<Expr>,
    /// For each conclusion, the test that it fails.
    failure_tests: Vec<Expr>,
    /// The observations, by the state of each of their rows. A group can be empty, because `refresh_failures` adds one
    /// for any states that are asked about.
    groups: BTreeMap<Vec<StateId>, StateGroup>,
    /// The indices of the conclusions that are worth a try only if they exclude a world that the solver has shown.
    speculative: BTreeSet<usize>,
}

impl<'a> ClauseTable<'a> {
    pub(super) fn new(system: &'a System, mut space: ClauseSpace, worlds: &[TimedWorld]) -> Self {
        space.premises.truncate(Premises::BITS as usize);
        let premise_tests = space.premises.iter().map(|it| space.test(system, it.clone())).collect();
        let failure_tests = space.conclusions.iter().map(|it| space.test(system, not(it.clone()))).collect();
        let mut table =
            Self { system, space, premise_tests, failure_tests, groups: BTreeMap::new(), speculative: BTreeSet::new() };

        let worlds: Vec<_> = worlds.iter().filter(|(world, _)| has_rows(&table.space.entities, world)).collect();
        let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for observation in spread(worlds, MAX_WORLDS).flat_map(|world| table.rows_of(world)) {
            all.entry(observation.states()).or_default().push(observation);
        }

        let most = if table.space.entities.len() == 1 { MAX_SINGLE_OBSERVATIONS } else { MAX_COMBINED_OBSERVATIONS };
        for observation in all.into_values().flat_map(|group| spread(group, most)) {
            table.add(observation);
        }
        table
    }

    pub(super) fn observe(&mut self, world: &TimedWorld) {
        self.rows_of(world).into_iter().for_each(|observation| self.add(observation));
    }

    fn add(&mut self, mut observation: ObservedRows) {
        observation.premises = self.satisfied(&observation.scope(self.system, &self.space.entities));
        self.groups.entry(observation.states()).or_default().observations.push(observation);
    }

    pub(super) fn add_conclusion(&mut self, conclusion: Expr) {
        if !self.space.conclusions.contains(&conclusion) {
            self.failure_tests.push(self.space.test(self.system, not(conclusion.clone())));
            self.space.conclusions.push(conclusion);
        }
    }

    pub(super) fn add_speculative_conclusion(&mut self, conclusion: Expr) {
        let known = self.space.conclusions.len();
        self.add_conclusion(conclusion);
        self.speculative.extend(known..self.space.conclusions.len());
    }

    pub(super) fn is_speculative(&self, conclusion: usize) -> bool {
        self.speculative.contains(&conclusion)
    }

    pub(super) fn has_speculative_conclusions(&self) -> bool {
        !self.speculative.is_empty()
    }

    /// Returns the observations of each state, as the scopes in which their rows are bound.
    pub(super) fn scopes(&self) -> Vec<Vec<Scope<'_>>> {
        let groups = self.groups.values().filter(|group| !group.observations.is_empty());
        groups
            .map(|group| group.observations.iter().map(|it| it.scope(self.system, &self.space.entities)).collect())
            .collect()
    }

    /// Lists subsets of the observations in which an equation may hold that fails in the whole. There are two kinds:
    /// - for each group, the observations outside it, since a state such as `Cancelled` often clears a field;
    /// - for each premise, the observations that satisfy it.
    pub(super) fn subsets_for_equations(&self) -> Vec<Vec<Scope<'_>>> {
        let mut subsets = Vec::new();
        for states in self.groups.keys() {
            subsets.push(self.scopes_where(&|rows| rows.states() != *states));
        }
        for premise in (0..self.space.premises.len()).map(singleton) {
            subsets.push(self.scopes_where(&|rows| is_subset(premise, rows.premises)));
        }
        subsets
    }

    fn scopes_where(&self, is_wanted: &dyn Fn(&ObservedRows) -> bool) -> Vec<Scope<'_>> {
        let all = self.groups.values().flat_map(|group| &group.observations);
        let wanted = spread(all.filter(|rows| is_wanted(rows)).collect(), MAX_COMBINED_OBSERVATIONS);
        wanted.map(|rows| rows.scope(self.system, &self.space.entities)).collect()
    }

    /// Returns true if rows were observed in these states.
    pub(super) fn has_observed(&self, states: &[StateId]) -> bool {
        self.groups.get(states).is_some_and(|group| !group.observations.is_empty())
    }

    /// Lists the choices of rows in a world, without their premises.
    fn rows_of(&self, world: &TimedWorld) -> Vec<ObservedRows> {
        let (stored, _) = world;
        let most = if self.space.entities.len() == 1 { usize::MAX } else { MAX_COMBINED };
        let mut choices: Vec<Vec<Arc<Row>>> = vec![Vec::new()];
        for entity in &self.space.entities {
            let mut longer = Vec::new();
            for (_, row) in stored.shared_rows().filter(|(own, _)| own == entity).take(most) {
                let others = choices.iter().filter(|rows| !rows.iter().any(|other| Arc::ptr_eq(other, row)));
                longer.extend(others.map(|rows| [rows, std::slice::from_ref(row)].concat()));
            }
            choices = longer;
        }
        choices.into_iter().map(|rows| ObservedRows { world: world.clone(), rows, premises: NO_PREMISES }).collect()
    }

    fn satisfied(&self, scope: &Scope<'_>) -> Premises {
        let mut satisfied = NO_PREMISES;
        for (index, test) in self.premise_tests.iter().enumerate() {
            if scope.holds(test).unwrap_or(false) {
                satisfied |= singleton(index);
            }
        }
        satisfied
    }

    /// Lists the shortest clauses that hold in all observations and fail in a world.
    pub(super) fn excluding(&mut self, world: &TimedWorld) -> Vec<Clause> {
        let mut clauses = Vec::new();
        for rows in self.rows_of(world) {
            let scope = rows.scope(self.system, &self.space.entities);
            let premises = self.satisfied(&scope);
            let states = rows.states();
            for conclusion in 0..self.failure_tests.len() {
                if scope.holds(&self.failure_tests[conclusion]).unwrap_or(false) {
                    clauses.extend(self.clauses(&states, premises, conclusion));
                }
            }
        }
        clauses
    }

    /// Lists the shortest clauses with a conclusion that hold in all observations, and take their premises from a set.
    pub(super) fn clauses(&mut self, states: &[StateId], allowed: Premises, conclusion: usize) -> Vec<Clause> {
        self.refresh_failures(states, allowed, conclusion);
        let sets = self.sufficient(states, allowed, conclusion);
        let observations = &self.groups[states].observations;
        let clauses = sets.into_iter().map(|premises| {
            let support = observations.iter().filter(|observation| is_subset(premises, observation.premises)).count();
            Clause { states: states.to_vec(), premises, conclusion, support }
        });
        // Premises that were never seen together imply everything. The only conclusion that they suggest is `NO_ROWS`,
        // which says that they never hold together.
        clauses.filter(|clause| clause.support > 0 || self.space.conclusions[conclusion] == NO_ROWS).collect()
    }

    /// Evaluates a conclusion in the observations of some states that are new to it, until `sufficient` can answer for
    /// the `allowed` premises. Adds an empty group if these states have none.
    fn refresh_failures(&mut self, states: &[StateId], allowed: Premises, conclusion: usize) {
        let StateGroup { observations, failures } = self.groups.entry(states.to_vec()).or_default();
        let failures = failures.entry(conclusion).or_default();

        // Once all allowed premises together are refuted, so is each subset, and the other observations can wait.
        while let Some(observation) = observations.get(failures.tried)
            && !failures.refute(allowed)
        {
            failures.tried += 1;
            if failures.refute(observation.premises) {
                continue;
            }
            let scope = observation.scope(self.system, &self.space.entities);
            if scope.holds(&self.failure_tests[conclusion]).unwrap_or(false) {
                failures.premises.push(observation.premises);
            }
        }
    }

    /// Returns the smallest subsets of some premises under which a conclusion was never seen to fail. Call
    /// `refresh_failures` with the same arguments first.
    fn sufficient(&self, states: &[StateId], allowed: Premises, conclusion: usize) -> Vec<Premises> {
        let failures = &self.groups[states].failures[&conclusion];
        if failures.refute(allowed) {
            return Vec::new();
        }
        smallest_beyond(&failures.premises, allowed, self.space.max_premises)
    }

    pub(super) fn premises(&self, set: Premises) -> Vec<&Expr> {
        let all = self.space.premises.iter().enumerate();
        all.filter(|(index, _)| is_subset(singleton(*index), set)).map(|(_, premise)| premise).collect()
    }

    /// Returns a clause as an invariant, only for its own states.
    pub(super) fn invariant_for_own_states(&self, clause: &Clause) -> Expr {
        let states: Vec<_> = clause.states.iter().map(|state| [*state].into()).collect();
        let conclusion = &self.space.conclusions[clause.conclusion];
        self.space.invariant(self.system, &states, &self.premises(clause.premises), conclusion)
    }

    /// Returns a clause as an invariant, with a strengthened conclusion and for all states in which no observation
    /// refutes it. One such invariant does the work of many.
    ///
    /// Take a clause about an order in `Packed` and a payment in `Settled`. The order gains `Shipped` if the clause
    /// holds for `(Shipped, Settled)`. The payment then gains `Refunded` only if it holds for both `(Packed, Refunded)`
    /// and `(Shipped, Refunded)`.
    pub(super) fn generalised(&mut self, clause: &Clause) -> Expr {
        let (conclusion, conjuncts) = self.strengthened_conclusion(clause);

        let mut state_sets: Vec<_> = clause.states.iter().map(|state| BTreeSet::from([*state])).collect();
        // All ways to choose one state from each of these sets.
        let mut combinations = vec![clause.states.clone()];
        for (row, entity) in self.space.entities.clone().into_iter().enumerate() {
            let with_own_state = combinations.clone();
            for state in self.system.entity(entity).state_ids().filter(|state| *state != clause.states[row]) {
                let mut added = with_own_state.clone();
                added.iter_mut().for_each(|combination| combination[row] = state);
                if added.iter().all(|combination| self.test_conclusions(combination, clause.premises, &conjuncts)) {
                    state_sets[row].insert(state);
                    combinations.extend(added);
                }
            }
        }
        self.space.invariant(self.system, &state_sets, &self.premises(clause.premises), &conclusion)
    }

    /// Returns the conclusion of a clause, and the indices of the conclusions of which it is the conjunction.
    ///
    /// A conclusion such as `!(Order[a.order] in Open)` is joined with all others that exclude a state of the same row,
    /// or its absence, and that hold under the same premises. Any other conclusion stays as it is.
    fn strengthened_conclusion(&mut self, clause: &Clause) -> (Expr, Vec<usize>) {
        let mut conclusion = self.space.conclusions[clause.conclusion].clone();
        let mut conjuncts = vec![clause.conclusion];
        if let Some((root, entity, _)) = excluded_cases(&conclusion) {
            let mut excluded = BTreeSet::new();
            for index in 0..self.space.conclusions.len() {
                if let Some((other_root, _, cases)) = excluded_cases(&self.space.conclusions[index])
                    && other_root == root
                    && self.test_conclusions(&clause.states, clause.premises, &[index])
                {
                    excluded.extend(cases);
                    conjuncts.push(index);
                }
            }
            conclusion = excluding(self.system, root, entity, &excluded);
        }

        (conclusion, conjuncts)
    }

    /// Evaluates some conclusions, and returns true if each holds in all observations with these states and premises.
    fn test_conclusions(&mut self, states: &[StateId], premises: Premises, conclusions: &[usize]) -> bool {
        conclusions.iter().all(|conclusion| {
            self.refresh_failures(states, premises, *conclusion);
            !self.sufficient(states, premises, *conclusion).is_empty()
        })
    }
}

impl ObservedRows {
    fn states(&self) -> Vec<StateId> {
        self.rows.iter().map(|row| row.state).collect()
    }

    fn scope<'s>(&'s self, system: &'s System, entities: &[EntityId]) -> Scope<'s> {
        let (world, now) = &self.world;
        let mut scope = Scope::world(system, world).at(*now);
        for (entity, row) in entities.iter().zip(&self.rows) {
            scope = scope.with_bound_row(*entity, row);
        }
        scope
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
