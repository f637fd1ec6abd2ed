//! Finds the clauses that hold for all observed rows, and fail for some other rows.
//!
//! There are far too many clauses to list. So a table keeps, for each conclusion, the sets of premises under which it
//! was seen to fail. A clause holds if its premises are part of no such set.
//!
//! These sets are cached: a conclusion is evaluated only when asked for, which is why queries take `&mut self`.
//! Conclusions are only ever appended, because the cache refers to them by position.

use super::observations::{ObservedRows, RowChoice, StateGroup, TimedWorld, has_rows, spread};
use super::premises::{NO_PREMISES, Premises, is_subset, singleton};
use selvedge_smt::guesses::clauses::{ClauseSpace, NO_ROWS};
use selvedge_smt::guesses::terms::not;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Expr, StateId, System};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of observations in one state with which a table of one row begins.
const MAX_SINGLE_OBSERVATIONS: usize = 200;

/// The corresponding limit for a table of several rows.
const MAX_COMBINED_OBSERVATIONS: usize = 500;

/// The maximum number of worlds from which the first observations come.
const MAX_WORLDS: usize = 3_000;

/// A clause about rows in one state each.
pub(super) struct Clause {
    pub(super) states: Vec<StateId>,
    pub(super) premises: Premises,
    pub(super) conclusion: usize,
    /// The number of observations that satisfy its premises.
    pub(super) support: usize,
}

pub(super) struct ClauseTable<'a> {
    pub(super) system: &'a System,
    pub(super) space: ClauseSpace,
    /// For each premise, the *test* that it holds: the condition that its values can be read, and that it is true.
    premise_tests: Vec<Expr>,
    /// For each conclusion, the test that it fails.
    failure_tests: Vec<Expr>,
    /// The observations, by the state of each of their rows. A group can be empty, because `sufficient_premises` adds
    /// one for any states that are asked about.
    groups: BTreeMap<Vec<StateId>, StateGroup>,
    /// The indices of the conclusions that are worth a try only if they exclude a world that the solver has shown.
    speculative: BTreeSet<usize>,
}

impl<'a> ClauseTable<'a> {
    /// Creates a table with a sample of the rows of some worlds, which `spread` takes at even distances.
    pub(super) fn new(system: &'a System, mut space: ClauseSpace, worlds: &[TimedWorld]) -> Self {
        // A set of premises is an integer with one bit for each.
        space.premises.truncate(Premises::BITS as usize);
        let premise_tests = space.premises.iter().map(|it| space.test(system, it.clone())).collect();
        let failure_tests = space.conclusions.iter().map(|it| space.test(system, not(it.clone()))).collect();
        let mut table =
            Self { system, space, premise_tests, failure_tests, groups: BTreeMap::new(), speculative: BTreeSet::new() };

        let worlds: Vec<_> = worlds.iter().filter(|(world, _)| has_rows(&table.space.entities, world)).collect();
        let mut by_states: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for rows in spread(worlds, MAX_WORLDS).flat_map(|world| RowChoice::all_in(world, &table.space.entities)) {
            by_states.entry(rows.states()).or_default().push(rows);
        }

        let most = if table.space.entities.len() == 1 { MAX_SINGLE_OBSERVATIONS } else { MAX_COMBINED_OBSERVATIONS };
        for rows in by_states.into_values().flat_map(|group| spread(group, most)) {
            table.add(rows);
        }
        table
    }

    pub(super) fn observe(&mut self, world: &TimedWorld) {
        RowChoice::all_in(world, &self.space.entities).into_iter().for_each(|rows| self.add(rows));
    }

    fn add(&mut self, rows: RowChoice) {
        let premises = self.satisfied_premises(&self.scope_of(&rows));
        self.groups.entry(rows.states()).or_default().add(ObservedRows { rows, premises });
    }

    fn scope_of<'s>(&'s self, rows: &'s RowChoice) -> Scope<'s> {
        rows.scope(self.system, &self.space.entities)
    }

    pub(super) fn add_conclusion(&mut self, conclusion: Expr) {
        if !self.space.conclusions.contains(&conclusion) {
            self.failure_tests.push(self.space.test(self.system, not(conclusion.clone())));
            self.space.conclusions.push(conclusion);
        }
    }

    pub(super) fn add_speculative_conclusion(&mut self, conclusion: Expr) {
        if !self.space.conclusions.contains(&conclusion) {
            self.speculative.insert(self.space.conclusions.len());
            self.add_conclusion(conclusion);
        }
    }

    pub(super) fn is_speculative(&self, conclusion: usize) -> bool {
        self.speculative.contains(&conclusion)
    }

    pub(super) fn has_speculative_conclusions(&self) -> bool {
        !self.speculative.is_empty()
    }

    /// Returns the observations of each state, as the scopes in which their rows are bound.
    pub(super) fn scopes(&self) -> Vec<Vec<Scope<'_>>> {
        let groups = self.groups.values().map(StateGroup::observations).filter(|group| !group.is_empty());
        groups.map(|group| group.iter().map(|seen| self.scope_of(&seen.rows)).collect()).collect()
    }

    /// Lists subsets of the observations in which an equation may hold that fails in the whole. There are two kinds:
    /// - for each group, the observations outside it, since a state such as `Cancelled` often clears a field;
    /// - for each premise, the observations that satisfy it.
    pub(super) fn subsets_for_equations(&self) -> Vec<Vec<Scope<'_>>> {
        let mut subsets = Vec::new();
        for states in self.groups.keys() {
            subsets.push(self.scopes_where(&|seen| seen.rows.states() != *states));
        }
        for premise in (0..self.space.premises.len()).map(singleton) {
            subsets.push(self.scopes_where(&|seen| is_subset(premise, seen.premises)));
        }
        subsets
    }

    fn scopes_where(&self, is_wanted: &dyn Fn(&ObservedRows) -> bool) -> Vec<Scope<'_>> {
        let all = self.groups.values().flat_map(StateGroup::observations);
        let wanted = spread(all.filter(|seen| is_wanted(seen)).collect(), MAX_COMBINED_OBSERVATIONS);
        wanted.map(|seen| self.scope_of(&seen.rows)).collect()
    }

    /// Returns true if rows were observed in these states.
    pub(super) fn has_observed(&self, states: &[StateId]) -> bool {
        self.groups.get(states).is_some_and(|group| !group.observations().is_empty())
    }

    fn satisfied_premises(&self, scope: &Scope<'_>) -> Premises {
        let mut satisfied = NO_PREMISES;
        for (index, test) in self.premise_tests.iter().enumerate() {
            if passes(scope, test) {
                satisfied |= singleton(index);
            }
        }
        satisfied
    }

    /// Lists the shortest clauses that hold in all observations and fail in a world.
    pub(super) fn excluding(&mut self, world: &TimedWorld) -> Vec<Clause> {
        let mut clauses = Vec::new();
        for rows in RowChoice::all_in(world, &self.space.entities) {
            let scope = rows.scope(self.system, &self.space.entities);
            let premises = self.satisfied_premises(&scope);
            let states = rows.states();
            for conclusion in 0..self.failure_tests.len() {
                if passes(&scope, &self.failure_tests[conclusion]) {
                    clauses.extend(self.clauses(&states, premises, conclusion));
                }
            }
        }
        clauses
    }

    /// Lists the shortest clauses with a conclusion that hold in all observations, and take their premises from a set.
    pub(super) fn clauses(&mut self, states: &[StateId], allowed: Premises, conclusion: usize) -> Vec<Clause> {
        // Premises that were never seen together imply everything. The only conclusion that they suggest is `NO_ROWS`,
        // which says that they never hold together.
        let needs_support = self.space.conclusions[conclusion] != NO_ROWS;

        let mut clauses = Vec::new();
        for premises in self.sufficient_premises(states, allowed, conclusion) {
            let support = self.groups[states].support(premises);
            if support > 0 || !needs_support {
                clauses.push(Clause { states: states.to_vec(), premises, conclusion, support });
            }
        }
        clauses
    }

    /// Returns true if a conclusion holds in all observations with these states and premises.
    pub(super) fn always_holds(&mut self, states: &[StateId], premises: Premises, conclusion: usize) -> bool {
        !self.sufficient_premises(states, premises, conclusion).is_empty()
    }

    /// Returns the smallest subsets of some premises under which a conclusion was never seen to fail in some states.
    fn sufficient_premises(&mut self, states: &[StateId], allowed: Premises, conclusion: usize) -> Vec<Premises> {
        let fails_for =
            |rows: &RowChoice| passes(&rows.scope(self.system, &self.space.entities), &self.failure_tests[conclusion]);
        let group = self.groups.entry(states.to_vec()).or_default();
        group.sufficient_premises(conclusion, allowed, self.space.max_premises, fails_for)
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
}

/// Evaluates a test of a space. One that has no value for these rows counts as false.
fn passes(scope: &Scope<'_>, test: &Expr) -> bool {
    scope.holds(test).unwrap_or(false)
}
