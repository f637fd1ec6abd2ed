//! The guesses that no observed world refutes. Testing one costs far less than a question to the solver.
//!
//! A table is built when it is first needed. It then observes the worlds that were added in the meantime, so that no
//! table misses a world that has refuted a guess.
//!
//! Most guesses are *clauses*: "each order in `Packed` with `is_express` (a *premise*) has `fee > 0` (the
//! *conclusion*)". A *space* lists the possible premises and conclusions for some entities, and its *table* finds the
//! clauses that hold in all observed rows. A guess *excludes* a world in which it is false. The induction proves each
//! guess that is used, so a guess that is wrong or missing can only lose a proof.

use super::premises::{NO_PREMISES, Premises};
use super::ranking::{ClauseRanking, MIN_SUPPORT, leaves_of_equation};
use super::table::{Clause, ClauseTable, TimedWorld, has_rows, spread};
use super::wider_limits::guess_wider_limits;
use crate::evidence::Evidence;
use crate::induction::claims::{InductiveClaim, StepId, brings_rows};
use crate::support::fast_map::Set;
use selvedge_smt::guesses::candidates::{Breadth, Candidate, CandidateRows};
use selvedge_smt::guesses::clauses::{ClauseSpace, NO_ROWS};
use selvedge_smt::guesses::equations;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::preconditions::{spaces_for_steps, spaces_for_worlds};
use selvedge_smt::guesses::rings;
use selvedge_smt::guesses::templates::{Guesses, Vocabulary};
use selvedge_smt::guesses::terms::is_aggregate;
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Path};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of worlds in which a guess is tested at first.
const MAX_WORLDS_AT_FIRST: usize = 200;

/// The maximum number of worlds in which a guess is tested before a proof relies on it.
const MAX_WORLDS_BEFORE_PROOF: usize = 4_000;

/// The maximum number of weakest preconditions that are taken in succession from a rule. With a counter, each would
/// give new conditions without end.
const MAX_GENERATIONS: usize = 3;

pub(super) struct Candidates<'f, 'a> {
    pub(super) flow: &'f ValueFlow<'a>,
    /// True if the plain guesses have failed, so that dearer ones are worth making.
    is_wide: bool,
    /// True if the extremes of the runs are worth a guess, because the swarm has been to the boundaries.
    guesses_extremes: bool,
    vocabularies: Vec<Vocabulary<'a>>,
    /// First the space over one row of each entity, at the index of its [`EntityId`]. Then the spaces over several
    /// rows, and those from weakest preconditions.
    spaces: Vec<LazyTable<'a>>,
    /// The guesses about whole worlds.
    pub(super) of_worlds: Vec<Expr>,
    /// The worlds of the runs.
    reached: Vec<TimedWorld>,
    /// The worlds that `observe` has added to those of the runs, because they may refute guesses.
    added: Vec<TimedWorld>,
    /// The leaves of each equation with an aggregate that some step has broken.
    failed_equations: BTreeSet<BTreeSet<Expr>>,
}

/// A space, with its table once a question has needed it.
struct LazyTable<'a> {
    space: ClauseSpace,
    table: Option<ClauseTable<'a>>,
    /// The number of weakest preconditions that lead from a rule to the space; `None` if it comes from templates.
    generation: Option<usize>,
}

/// A clause of a table. The lower its rank, the likelier it is to be true and to help.
pub(super) struct RankedClause {
    pub(super) rank: usize,
    pub(super) is_costly: bool,
    /// The [`LazyTable::generation`] of its table.
    pub(super) generation: Option<usize>,
    table: usize,
    clause: Clause,
}

impl<'f, 'a> Candidates<'f, 'a> {
    pub(super) fn none(flow: &'f ValueFlow<'a>) -> Self {
        Self {
            flow,
            is_wide: false,
            guesses_extremes: false,
            vocabularies: Vec::new(),
            spaces: Vec::new(),
            of_worlds: Vec::new(),
            reached: Vec::new(),
            added: Vec::new(),
            failed_equations: BTreeSet::new(),
        }
    }

    pub(super) fn new(evidence: &Evidence<'a>, flow: &'f ValueFlow<'a>, breadth: Breadth) -> Self {
        let system = flow.places.system;
        let first = evidence.setting.first.iter().map(|world| (Arc::new(world.clone()), system.clock_start));
        let reached = first.chain(evidence.seen_worlds.iter().cloned()).collect();
        let is_wide = matches!(breadth, Breadth::Wide | Breadth::Long);
        let guesses_extremes = breadth == Breadth::Wide && evidence.setting.needs_one_row();
        let mut candidates =
            Self { is_wide, guesses_extremes, vocabularies: Vocabulary::all(flow), reached, ..Self::none(flow) };

        for space in ClauseSpace::all(flow, &candidates.vocabularies, breadth) {
            candidates.spaces.push(LazyTable { space, table: None, generation: None });
        }

        let sample = spread(candidates.reached.iter().collect(), MAX_WORLDS_AT_FIRST);
        let scopes = sample.map(|(world, now)| Scope::world(system, world).at(*now));
        let worlds = [scopes.collect::<Vec<_>>()];
        let mut guesses = Guesses::default();
        candidates.vocabularies.iter().for_each(|vocabulary| vocabulary.guess_unique(&mut guesses));
        if is_wide {
            guess_wider_limits(system, &mut guesses);
            equations::guess_for_worlds(&candidates.vocabularies, &worlds, &mut guesses);
        }
        let holds_in_sample = |guess: &Expr| worlds[0].iter().all(|scope| scope.holds(guess).unwrap_or(false));
        guesses.list.retain(holds_in_sample);
        candidates.of_worlds = guesses.list;
        candidates
    }

    /// Adds spaces whose premises and conclusions are the parts of a claim's weakest precondition for a step. They are
    /// one generation later than the claim.
    pub(super) fn add_precondition(&mut self, claim: &InductiveClaim<'_>, step: StepId, generation: usize) {
        if !self.is_wide || generation >= MAX_GENERATIONS {
            return;
        }
        let (command, outcome) = step;
        let command = self.flow.places.system.command(command);
        let spaces = match (claim.condition(), claim.about_steps()) {
            (Some(condition), _) => spaces_for_worlds(&condition, command, outcome),
            (_, Some((rule, value))) if !rule.reads_basis() => spaces_for_steps(rule, value, command, outcome),
            _ => Vec::new(),
        };
        for space in spaces {
            if self.spaces.iter().all(|known| known.space != space) {
                self.spaces.push(LazyTable { space, table: None, generation: Some(generation + 1) });
            }
        }
    }

    /// Returns true if a budget left out some guesses.
    pub(super) fn is_cut(&self) -> bool {
        self.spaces.iter().any(|lazy| lazy.space.is_cut)
    }

    /// Returns the table of a space. The first call builds it, and guesses its equations.
    fn table(&mut self, index: usize) -> &mut ClauseTable<'a> {
        let lazy = &mut self.spaces[index];
        if lazy.table.is_none() {
            let table = lazy.table.insert(ClauseTable::new(self.flow.places.system, lazy.space.clone(), &self.reached));
            self.added.iter().for_each(|world| table.observe(world));
            // This does nothing for the later spaces, whose index is that of no entity.
            self.guess_equations(EntityId(index), None);
        }
        self.spaces[index].table.as_mut().expect("the table was just made")
    }

    /// Adds the equations and limits that the observed rows of an entity satisfy. When an equation has `failed`, a
    /// longer one may hold.
    pub(super) fn guess_equations(&mut self, entity: EntityId, failed: Option<&Expr>) {
        let Some(own) = self.vocabularies.get(entity.0) else { return };
        let Some(LazyTable { table: Some(table), .. }) = self.spaces.get(entity.0) else { return };

        let rows_by_state = table.scopes();
        let mut guesses = Guesses::default();
        equations::guess_for_rows(own, &self.vocabularies, &rows_by_state, &|_| true, &mut guesses);

        // A speculative conclusion is tried only if it excludes a world that the solver has shown. Only this function
        // adds such conclusions, and it guesses most kinds only while the table has none.
        let has_speculated = table.has_speculative_conclusions();
        let mut speculative: Vec<_> = guesses.list.iter().flat_map(equations::halves).collect();
        let mut products = own.products(self.is_wide);
        if has_speculated {
            // The products of the failed equation are tried again. A factor may have had the same value in all runs,
            // and another in the world that has refuted the equation.
            products.retain(|product| failed.is_some_and(|failed| failed.contains(|part| part == product)));
        }
        speculative.extend(products.iter().flat_map(|product| own.equations_with(product, &rows_by_state)));
        if !has_speculated {
            speculative.extend(rings::guess(own, &rows_by_state));
            if self.is_wide {
                speculative.extend(super::polyhedra::inequalities(self.flow.places.system, entity));
                let subsets = table.subsets_for_equations();
                speculative.extend(subsets.into_iter().flat_map(|subset| equations::of_own_numbers(own, subset)));
            }
            if self.guesses_extremes {
                speculative.extend(own.extremes(&self.reached_rows(entity)));
            }
        }

        let table = self.table(entity.0);
        guesses.list.into_iter().for_each(|equation| table.add_conclusion(equation));
        speculative.into_iter().for_each(|guess| table.add_speculative_conclusion(guess));
    }

    /// Lists all different rows of the runs by state. A table has only a sample, which may lack the extreme ones.
    fn reached_rows(&self, entity: EntityId) -> Vec<Vec<Scope<'_>>> {
        let system = self.flow.places.system;
        let mut states = vec![Vec::new(); system.entity(entity).states.len()];
        let mut seen = Set::default();
        for (world, _) in &self.reached {
            for row in world.rows(entity).filter(|row| seen.insert((row.state, &row.fields))) {
                states[row.state.0].push(Scope::world(system, world).with_bound_row(entity, row));
            }
        }
        states
    }

    /// Remembers the equations of a claim that some step breaks. A failed proof about a count takes seconds.
    pub(super) fn note_failure(&mut self, claim: &Expr) {
        claim.visit(&mut |part| self.failed_equations.extend(leaves_of_equation(part)));
    }

    pub(super) fn observe(&mut self, world: TimedWorld) {
        for table in self.spaces.iter_mut().filter_map(|lazy| lazy.table.as_mut()) {
            table.observe(&world);
        }
        self.added.push(world);
    }

    /// Seeks a reached world that refutes a claim, among more than the tables have.
    pub(super) fn refuting(&self, claim: &InductiveClaim<'_>) -> Option<TimedWorld> {
        let worlds = self.reached.iter().filter(|(world, _)| has_rows(claim.subject().as_slice(), world));
        spread(worlds.collect(), MAX_WORLDS_BEFORE_PROOF)
            .find(|(world, now)| !claim.holds_at(self.flow.places.system, world, *now))
            .cloned()
    }

    /// Lists the clauses that exclude a world, the best first. The other arguments are the fields of [`ClauseRanking`].
    pub(super) fn excluding(
        &mut self,
        world: &TimedWorld,
        places: &BTreeSet<PlaceId>,
        is_read: &[bool],
        needs_witness: bool,
    ) -> Vec<RankedClause> {
        let (rows, _) = world;
        let failed_equations = self.failed_equations.clone();
        let ranking = ClauseRanking { flow: self.flow, places, is_read, needs_witness, failed_equations };
        let mut ranked = Vec::new();
        for index in 0..self.spaces.len() {
            if has_rows(&self.spaces[index].space.entities, rows) {
                let generation = self.spaces[index].generation;
                let table = self.table(index);
                for clause in table.excluding(world) {
                    let rank = ranking.rank(table, &clause);
                    let is_costly = brings_rows(&table.space.conclusions[clause.conclusion], true);
                    ranked.push(RankedClause { rank, is_costly, generation, table: index, clause });
                }
            }
        }
        ranked.sort_by_key(|it| (it.rank, std::cmp::Reverse(it.clause.support)));
        ranked
    }

    pub(super) fn invariant(&mut self, ranked: &RankedClause) -> Expr {
        self.table(ranked.table).generalised(&ranked.clause)
    }

    pub(super) fn invariant_for_own_states(&mut self, ranked: &RankedClause) -> Expr {
        self.table(ranked.table).invariant(&ranked.clause)
    }

    /// Lists the invariants without a premise that count or add the rows which name a row of an entity.
    pub(super) fn with_aggregates(&mut self, entity: EntityId) -> Vec<Expr> {
        if self.spaces.is_empty() {
            return Vec::new();
        }
        let clauses = self.of_entity(entity, NO_PREMISES, &|conclusion| conclusion.contains(is_aggregate));
        let mut invariants: Vec<_> = clauses.iter().map(|clause| self.table(entity.0).generalised(clause)).collect();

        // Equations come first. One about the rows in some states is mostly an accident, or follows from one about all.
        invariants.sort_by_key(|invariant| {
            let is_equation =
                |part: &Expr| matches!(part, Expr::Compare(Comparison::Eq, ..)) && part.contains(is_aggregate);
            (invariant.contains(|part| matches!(part, Expr::Implies(..))), !invariant.contains(is_equation))
        });
        invariants
    }

    /// Lists the invariants without a premise that limit the length of a list by a constant.
    pub(super) fn limits_of_lists(&mut self, entity: EntityId) -> BTreeSet<Expr> {
        if !self.spaces.get(entity.0).is_some_and(|lazy| lazy.space.conclusions.iter().any(limits_list)) {
            return BTreeSet::new();
        }
        let clauses = self.of_entity(entity, NO_PREMISES, &limits_list);
        clauses.iter().map(|clause| self.table(entity.0).generalised(clause)).collect()
    }

    /// Lists the guesses about whole worlds, and the clauses over one row whose premise is at most a Boolean or an enum.
    pub(super) fn all(&mut self) -> Vec<Candidate> {
        let mut all = Vec::new();
        for entity in (0..self.vocabularies.len()).map(EntityId) {
            // The flags are the first premises of a space.
            let flags = self.vocabularies[entity.0].flags().len().min(Premises::BITS as usize - 1);
            let flag_premises: Premises = (1 << flags) - 1;
            for clause in self.of_entity(entity, flag_premises, &|conclusion| *conclusion != NO_ROWS) {
                let table = self.table(entity.0);
                let premise = table.premises(clause.premises).pop().cloned();
                let condition = table.space.conclusions[clause.conclusion].clone();
                // A premise counts only with enough observations, and if it does not read just what the conclusion
                // does.
                let is_likely = match &premise {
                    Some(premise) => clause.support >= MIN_SUPPORT && paths_of(premise) != paths_of(&condition),
                    None => true,
                };
                if is_likely {
                    let rows = CandidateRows { entity, premise, states: [clause.states[0]].into() };
                    all.push(Candidate { rows: Some(rows), condition });
                }
            }
        }
        all.extend(self.of_worlds.iter().map(|condition| Candidate { rows: None, condition: condition.clone() }));
        all.extend((0..self.vocabularies.len()).flat_map(|entity| self.of_unobserved_states(EntityId(entity))));
        all
    }

    /// Guesses every conclusion for the states that no run has reached. The stored rows of a migration can be in such a
    /// state, and no observation refutes a guess about it.
    fn of_unobserved_states(&mut self, entity: EntityId) -> Vec<Candidate> {
        let declared = self.flow.places.system.entity(entity);
        let table = self.table(entity.0);

        let mut guesses = Vec::new();
        for state in declared.state_ids() {
            let is_reachable = declared.facts[state.0].is_some();
            if !is_reachable || table.has_observed(&[state]) {
                continue;
            }
            let conclusions = table.space.conclusions.iter().enumerate();
            for (_, condition) in conclusions.filter(|(index, it)| **it != NO_ROWS && !table.is_speculative(*index)) {
                let rows = CandidateRows { entity, premise: None, states: [state].into() };
                guesses.push(Candidate { rows: Some(rows), condition: condition.clone() });
            }
        }
        guesses
    }

    /// Lists the clauses over one row of an entity that have a wanted conclusion, and take their premises from a set.
    fn of_entity(&mut self, entity: EntityId, premises: Premises, is_wanted: &dyn Fn(&Expr) -> bool) -> Vec<Clause> {
        let declared = self.flow.places.system.entity(entity);
        let table = self.table(entity.0);
        let mut clauses = Vec::new();
        for conclusion in 0..table.space.conclusions.len() {
            if is_wanted(&table.space.conclusions[conclusion]) && !table.is_speculative(conclusion) {
                clauses.extend(declared.state_ids().flat_map(|state| table.clauses(&[state], premises, conclusion)));
            }
        }
        clauses
    }
}

fn limits_list(conclusion: &Expr) -> bool {
    let Expr::Compare(Comparison::Le, length, limit) = conclusion else { return false };
    matches!((&**length, &**limit), (Expr::Elements(_), Expr::Literal(_)))
}

fn paths_of(condition: &Expr) -> BTreeSet<Path> {
    let mut paths = BTreeSet::new();
    condition.visit_paths(&mut |path| _ = paths.insert(path.clone()));
    paths
}
