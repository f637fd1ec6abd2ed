//! The guessed invariants that no observed world refutes. Testing one costs far less than a question to the solver.

use super::equations::{EquationGuesser, Speculation};
use super::generalisation::generalised;
use super::listing;
use super::observations::{TimedWorld, has_rows, spread};
use super::premises::NO_PREMISES;
use super::ranking::ClauseRanking;
use super::spaces::{ClauseSpaces, SpaceId};
use super::table::Clause;
use super::wider_limits::guess_wider_limits;
use crate::evidence::Evidence;
use crate::induction::claims::{InductiveClaim, StepId, brings_rows};
use selvedge_smt::guesses::candidates::{Breadth, Candidate};
use selvedge_smt::guesses::clauses::ClauseSpace;
use selvedge_smt::guesses::equations;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::preconditions::{spaces_for_steps, spaces_for_worlds};
use selvedge_smt::guesses::templates::{Guesses, Vocabulary};
use selvedge_smt::guesses::terms::is_aggregate;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Comparison, EntityId, Expr};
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
    /// True if the plain guesses have failed, so that costlier ones are worth making.
    is_wide: bool,
    /// At least one space for each entity, or none at all after [`Self::only`].
    spaces: ClauseSpaces<'a>,
    world_guesses: Vec<Expr>,
}

/// A clause of a table. The lower its rank, the likelier it is to be true and to help.
pub(super) struct RankedClause {
    pub(super) rank: usize,
    /// True if its conclusion counts, adds or asks for rows.
    pub(super) is_costly: bool,
    /// The number of weakest preconditions that lead from a rule to its space; `None` if that comes from templates.
    pub(super) generation: Option<usize>,
    space: SpaceId,
    clause: Clause,
}

impl<'f, 'a> Candidates<'f, 'a> {
    /// Makes the guesses of some breadth from the first worlds and those of the runs.
    pub(super) fn new(evidence: &Evidence<'a>, flow: &'f ValueFlow<'a>, breadth: Breadth) -> Self {
        let system = flow.places.system;
        let first = evidence.setting.first.iter().map(|world| (Arc::new(world.clone()), system.clock_start));
        let reached: Vec<_> = first.chain(evidence.seen_worlds.iter().cloned()).collect();

        let speculation = match breadth {
            Breadth::Plain | Breadth::Pairs => Speculation::Plain,
            // If one row is enough, the swarm search has driven its numbers to their boundaries.
            Breadth::Wide if evidence.setting.needs_one_row() => Speculation::WideWithExtremes,
            Breadth::Wide | Breadth::Long => Speculation::Wide,
        };
        let guesser = EquationGuesser { system, vocabularies: Vocabulary::all(flow), speculation };
        let spaces = ClauseSpace::all(flow, &guesser.vocabularies, breadth);
        let world_guesses = guess_about_worlds(&guesser, &reached);
        Self { flow, is_wide: guesser.is_wide(), spaces: ClauseSpaces::new(guesser, spaces, reached), world_guesses }
    }

    /// Takes some guesses about whole worlds, and makes no others.
    pub(super) fn only(flow: &'f ValueFlow<'a>, world_guesses: Vec<Expr>) -> Self {
        let guesser =
            EquationGuesser { system: flow.places.system, vocabularies: Vec::new(), speculation: Speculation::Plain };
        Self { flow, is_wide: false, spaces: ClauseSpaces::new(guesser, Vec::new(), Vec::new()), world_guesses }
    }

    pub(super) fn world_guesses(&self) -> &[Expr] {
        &self.world_guesses
    }

    /// Adds spaces whose premises and conclusions are the parts of a claim's weakest precondition for a step: the
    /// condition under which the claim holds after that step. `generation` counts the weakest preconditions that have
    /// led from a rule to the claim.
    pub(super) fn add_precondition(&mut self, claim: &InductiveClaim<'_>, step: StepId, generation: usize) {
        if !self.is_wide || generation >= MAX_GENERATIONS {
            return;
        }
        let (command, outcome) = step;
        let command = self.flow.places.system.command(command);
        let spaces = match (claim.condition(), claim.about_steps()) {
            (Some(about_worlds), _) => spaces_for_worlds(&about_worlds, command, outcome),
            // A precondition is about the world before the step, which lacks `basis`: the row as the sender saw it.
            (_, Some((rule, value))) if !rule.reads_basis() => spaces_for_steps(rule, value, command, outcome),
            _ => Vec::new(),
        };
        for space in spaces {
            self.spaces.add_derived(space, generation + 1);
        }
    }

    /// Guesses other equations for the rows of an entity, after one has `failed`.
    pub(super) fn guess_after_failure(&mut self, entity: EntityId, failed: &Expr) {
        self.spaces.guess_after_failure(entity, failed);
    }

    /// Adds a world in which all clauses that are listed from now on have to hold.
    pub(super) fn observe(&mut self, world: TimedWorld) {
        self.spaces.observe(world);
    }

    /// Returns true if a budget left out some guesses.
    pub(super) fn is_cut(&self) -> bool {
        self.spaces.ids().any(|id| self.spaces.space(id).is_cut)
    }

    /// Seeks a reached world that refutes a claim, among more than the tables have.
    pub(super) fn refuting(&self, claim: &InductiveClaim<'_>) -> Option<TimedWorld> {
        // A claim about all rows of an entity holds in each world that has none.
        let quantified_entity = claim.subject();
        let worlds = self.spaces.reached().iter().filter(|(world, _)| has_rows(quantified_entity.as_slice(), world));
        spread(worlds.collect(), MAX_WORLDS_BEFORE_PROOF)
            .find(|(world, now)| !claim.holds_at(self.flow.places.system, world, *now))
            .cloned()
    }

    /// Lists the clauses that exclude a world, the best first.
    pub(super) fn excluding(&mut self, world: &TimedWorld, ranking: &ClauseRanking<'_, '_>) -> Vec<RankedClause> {
        let (rows, _) = world;
        let mut ranked = Vec::new();
        for space in self.spaces.ids() {
            if !has_rows(&self.spaces.space(space).entities, rows) {
                continue;
            }

            let generation = self.spaces.generation(space);
            let table = self.spaces.table(space);
            for clause in table.excluding(world) {
                let rank = ranking.rank(table, &clause);
                let is_costly = is_costly(&table.space.conclusions[clause.conclusion]);
                ranked.push(RankedClause { rank, is_costly, generation, space, clause });
            }
        }
        // Among equal ranks, the clause whose premises more observed rows satisfy comes first.
        ranked.sort_by_key(|it| (it.rank, std::cmp::Reverse(it.clause.support)));
        ranked
    }

    /// Returns a clause as an invariant for all states in which no observed row refutes it, such as `Packed | Shipped`.
    pub(super) fn generalised_invariant(&mut self, ranked: &RankedClause) -> Expr {
        generalised(self.spaces.table(ranked.space), &ranked.clause)
    }

    /// Returns a clause as an invariant for only the states in which it was found, such as `Packed`.
    pub(super) fn invariant_for_own_states(&mut self, ranked: &RankedClause) -> Expr {
        self.spaces.table(ranked.space).invariant_for_own_states(&ranked.clause)
    }

    /// Lists the invariants without a premise that count or add the rows which name a row of an entity.
    pub(super) fn with_aggregates(&mut self, entity: EntityId) -> Vec<Expr> {
        if self.spaces.is_empty() {
            return Vec::new();
        }
        let mut invariants = self.without_premise(entity, &|conclusion| conclusion.contains(is_aggregate));

        // One about the rows in some states is mostly an accident, or follows from one about all. So these go last, and
        // within each kind the equations go first.
        let is_equation =
            |part: &Expr| matches!(part, Expr::Compare(Comparison::Eq, ..)) && part.contains(is_aggregate);
        invariants.sort_by_key(|invariant| {
            let is_about_some_states = invariant.contains(|part| matches!(part, Expr::Implies(..)));
            let lacks_equation = !invariant.contains(is_equation);
            (is_about_some_states, lacks_equation)
        });
        invariants
    }

    /// Lists the invariants without a premise that limit the length of a list by a constant.
    pub(super) fn limits_of_lists(&mut self, entity: EntityId) -> BTreeSet<Expr> {
        // The table is not built for an entity without such a conclusion.
        let space = SpaceId::of_entity(entity);
        if self.spaces.is_empty() || !self.spaces.space(space).conclusions.iter().any(limits_list) {
            return BTreeSet::new();
        }
        self.without_premise(entity, &limits_list).into_iter().collect()
    }

    /// Lists the clauses over one row of an entity that have a wanted conclusion and no premise, each generalised.
    fn without_premise(&mut self, entity: EntityId, is_wanted: &dyn Fn(&Expr) -> bool) -> Vec<Expr> {
        let clauses = self.spaces.clauses_of_entity(entity, NO_PREMISES, is_wanted);
        let table = self.spaces.table(SpaceId::of_entity(entity));
        clauses.iter().map(|clause| generalised(table, clause)).collect()
    }

    /// Lists the guesses about whole worlds, and the clauses over one row whose premise is at most a Boolean or an enum.
    pub(super) fn all(&mut self) -> Vec<Candidate> {
        let system = self.flow.places.system;
        let entities = (0..self.spaces.vocabularies().len()).map(EntityId);

        let mut all = Vec::new();
        all.extend(entities.clone().flat_map(|entity| listing::of_observed_states(&mut self.spaces, entity)));
        all.extend(self.world_guesses.iter().map(|condition| Candidate { rows: None, condition: condition.clone() }));
        all.extend(entities.flat_map(|entity| listing::of_unobserved_states(system, &mut self.spaces, entity)));
        all
    }
}

/// Lists the guesses about whole worlds that hold in a sample of the `reached` ones.
fn guess_about_worlds(guesser: &EquationGuesser<'_>, reached: &[TimedWorld]) -> Vec<Expr> {
    let sample = spread(reached.iter().collect(), MAX_WORLDS_AT_FIRST);
    let scopes: Vec<_> = sample.map(|(world, now)| Scope::world(guesser.system, world).at(*now)).collect();

    let mut guesses = Guesses::default();
    guesser.vocabularies.iter().for_each(|vocabulary| vocabulary.guess_unique(&mut guesses));
    if guesser.is_wide() {
        guess_wider_limits(guesser.system, &mut guesses);
        equations::guess_for_worlds(&guesser.vocabularies, std::slice::from_ref(&scopes), &mut guesses);
    }

    guesses.list.retain(|guess| scopes.iter().all(|scope| scope.holds(guess).unwrap_or(false)));
    guesses.list
}

/// Returns true if a conclusion has a count or a sum, or needs some row to exist in order to be true.
fn is_costly(conclusion: &Expr) -> bool {
    brings_rows(conclusion, true)
}

fn limits_list(conclusion: &Expr) -> bool {
    let Expr::Compare(Comparison::Le, length, limit) = conclusion else { return false };
    matches!((&**length, &**limit), (Expr::Elements(_), Expr::Literal(_)))
}
