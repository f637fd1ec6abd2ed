//! Collects guesses that exclude the small worlds from which a step breaks a claim.
//!
//! A rule says that shipped orders are paid. The solver shows an unpaid order in `Packed`, which `Ship` would take. Every run
//! agrees with the guess "packed orders are paid", and that world does not. So the guess is assumed, and the solver is asked again.
//!
//! - A *claim* is a statement to prove, known by its index. It is *given*, like that rule, or it is a *guess*.
//! - A guess is a *clause* about a few rows, like the one above, or is about whole worlds, like a `unique`.
//! - A claim *excludes* the worlds in which it is false.
//! - A claim is *costly* if it counts, adds or asks for rows: assuming it brings further rows into a question.
//!
//! No edit here can prove a false rule. The limits below decide which proofs are found within the budget, and
//! `benches/scoreboard.sh right/` shows what a change wins or loses.

use super::candidates::RankedClause;
use super::question::{Question, RankedGuess, WORK, best_core};
use super::selection::{ClaimSet, Selection};
use super::table::TimedWorld;
use crate::evidence::Evidence;
use crate::induction::counterexample::rows_for_step;
use crate::induction::model::SolverModel;
use crate::induction::session::SmtSession;
use crate::induction::solver::SolverAnswer;
use crate::runs::worlds_from;
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::SmtScript;
use std::sync::Arc;

/// One world adds at most this many clauses, or as many as the question has guesses if that is more.
const BATCH_LIMIT: usize = 8;

/// The maximum number of costly clauses that one world adds.
const MAX_COSTLY: usize = 2;

/// The maximum difference between the ranks of the clauses that one world adds. A worse clause gets its turn if the
/// better ones leave a world.
const RANK_RANGE: usize = 3;

/// The rank of a claim that is proved or needed anyway. Lower ranks are tried first.
const RANK_OF_ACCEPTED: usize = 0;

/// The rank of any other given claim.
const RANK_OF_GIVEN: usize = 2;

/// The rank of a guess about whole worlds, on the scale of the clauses.
const RANK_OF_WORLD_GUESS: usize = 6;

/// The rows of a small world beyond those that a question names.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum WorldSize {
    /// This many of each entity.
    Spare(usize),
    /// Any number, which show only in counts and sums. Lists likewise have elements that show only in their lengths.
    Crowd,
}

/// The result of a search among small worlds.
pub(super) enum SmallWorlds {
    /// No world is left. Of the costly guesses, those in this list are enough. It may contain other claims too.
    Excluded(Vec<usize>),
    /// Some world satisfies all guesses.
    Remain,
    /// The search has reached a limit, could not read a world, or could not exclude a crowd.
    Unknown,
}

/// A question about small worlds that the solver has received. Only [`Selection::add_guesses`] adds assumptions.
struct PosedQuestion<'q, 'a> {
    question: &'q mut Question<'a>,
    /// The encoding of the small world. Its text has been sent, and is empty.
    script: SmtScript<'a>,
    /// The claims that the solver assumes, in the order in which they were added.
    assumed: Vec<usize>,
}

impl<'a> Selection<'_, 'a> {
    /// Adds guesses to a question until no small world has its step, or one satisfies them all.
    pub(super) fn exclude_worlds(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        question: &mut Question<'a>,
        size: WorldSize,
    ) -> Result<SmallWorlds, String> {
        let claim = &self.claims[question.claim];
        let places = evidence.setting.places;
        let world = match size {
            WorldSize::Spare(spare) => SmtScript::for_example(places, &rows_for_step(&question.script, claim, spare)),
            WorldSize::Crowd => SmtScript::with_crowd(places, &rows_for_step(&question.script, claim, 0)),
        };

        let Some(mut script) = claim.broken_by(world, question.step) else {
            // The step does not concern the claim among these rows, which says nothing about more rows.
            return Ok(SmallWorlds::Unknown);
        };
        let assumed = [question.always_assumed.clone(), question.all_guesses()].concat();
        self.assume(&mut script, &assumed);

        let text = std::mem::take(&mut script.text);
        let posed = PosedQuestion { question, script, assumed };
        session.with(&text, |session| self.exclude_one_by_one(evidence, session, posed, size))
    }

    /// Asks for a world and assumes guesses that exclude it, again and again.
    fn exclude_one_by_one(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        mut posed: PosedQuestion<'_, 'a>,
        size: WorldSize,
    ) -> Result<SmallWorlds, String> {
        loop {
            let answer = session.check_numbered(&posed.assumed, WORK)?;
            if answer == SolverAnswer::Unknown || self.is_exhausted(session) {
                break;
            }
            if answer == SolverAnswer::Unsat {
                return self.needed_costly(session, posed.question, posed.assumed).map(SmallWorlds::Excluded);
            }

            self.counterexamples += 1;
            let mut model = SolverModel::new(&mut session.solver, &mut posed.script);
            let now = model.instant(NOW).unwrap_or(evidence.setting.system.clock_start);
            let Some(before) = model.world(Moment::Before).map(|world| (Arc::new(world), now)) else { break };

            let added = self.choose_guesses(&before, posed.question, &posed.assumed);
            // A model with a crowd is no real world, so it refutes no guess.
            if added.is_empty() && size == WorldSize::Crowd {
                break;
            }
            if added.is_empty() {
                // Inductive guesses hold in this world, and so in each that follows it, reachable or not.
                if let Some(after) = model.world(Moment::After) {
                    for later in worlds_from(evidence.setting, after, now, self.counterexamples as u64) {
                        self.observe(later, Some(&before));
                    }
                }
                self.note_obstacle(posed.question);
                return Ok(SmallWorlds::Remain);
            }

            self.add_guesses(session, &mut posed, added)?;
        }
        Ok(SmallWorlds::Unknown)
    }

    /// Adds guesses to a question, and lets the solver assume them.
    fn add_guesses(
        &self,
        session: &mut SmtSession<'_>,
        posed: &mut PosedQuestion<'_, 'a>,
        guesses: Vec<RankedGuess>,
    ) -> Result<(), String> {
        let claims: Vec<_> = guesses.iter().map(|guess| guess.claim).collect();
        self.assume(&mut posed.script, &claims);
        session.add(&mut posed.script)?;
        posed.assumed.extend(claims);
        posed.question.guesses.extend(guesses);
        Ok(())
    }

    /// Returns the list for [`SmallWorlds::Excluded`]: a core with few costly guesses, or else all costly guesses.
    fn needed_costly(
        &self,
        session: &mut SmtSession<'_>,
        question: &Question<'a>,
        mut assumed: Vec<usize>,
    ) -> Result<Vec<usize>, String> {
        let costly = question.best(|it| self.claims[it].is_costly());
        assumed.retain(|it| !costly.contains(it));
        let core = if costly.is_empty() { None } else { best_core(session, &assumed, &costly)? };
        Ok(core.map_or(costly, Vec::from_iter))
    }

    /// Chooses the best claims that exclude a world and are not assumed yet. New clauses among them become claims.
    fn choose_guesses(&mut self, world: &TimedWorld, question: &Question<'a>, assumed: &[usize]) -> Vec<RankedGuess> {
        let mut passed_over: ClaimSet = assumed.iter().chain(&self.failed).copied().collect();
        let accepted = question.accepted_costly.iter().copied();
        let mut chosen = self.excluding_claims(world, accepted, RANK_OF_ACCEPTED, &mut passed_over);
        chosen.extend(self.excluding_claims(world, self.given_claims(), RANK_OF_GIVEN, &mut passed_over));
        let mut world_guesses =
            self.excluding_claims(world, self.world_guesses(), RANK_OF_WORLD_GUESS, &mut passed_over);
        let clauses = self.add_excluding_clauses(world, question, &mut passed_over);

        // An equation between counts can exclude all small worlds, only because these lack the rows of some entity.
        // So a much better clause takes its place.
        if clauses.first().is_some_and(|best| best.rank + RANK_RANGE < RANK_OF_WORLD_GUESS) {
            world_guesses.retain(|guess| !self.claims[guess.claim].is_costly());
        }
        chosen.extend(world_guesses);
        chosen.extend(clauses);
        chosen
    }

    /// Gives a rank to each of the `claims` that excludes a world and is not in `passed_over`, and adds it to that set.
    fn excluding_claims(
        &self,
        world: &TimedWorld,
        claims: impl Iterator<Item = usize>,
        rank: usize,
        passed_over: &mut ClaimSet,
    ) -> Vec<RankedGuess> {
        let (rows, now) = world;
        let system = self.candidates.flow.places.system;

        let mut found = Vec::new();
        for claim in claims {
            if !passed_over.contains(&claim) && !self.claims[claim].holds_at(system, rows, *now) {
                passed_over.insert(claim);
                found.push(RankedGuess { rank, claim });
            }
        }
        found
    }

    /// Makes claims of the best clauses that exclude a world, and lists them, the best first.
    fn add_excluding_clauses(
        &mut self,
        world: &TimedWorld,
        question: &Question<'a>,
        passed_over: &mut ClaimSet,
    ) -> Vec<RankedGuess> {
        let most = BATCH_LIMIT.max(question.guesses.len());
        let needs_witness = self.claims[question.claim].needs_witness();
        let mut found: Vec<RankedGuess> = Vec::new();
        let mut costly = 0;
        for clause in self.candidates.excluding(world, &question.read, &question.script.is_read, needs_witness) {
            if found.len() >= most || found.first().is_some_and(|best| clause.rank > best.rank + RANK_RANGE) {
                break;
            }
            if clause.is_costly && costly >= MAX_COSTLY {
                continue;
            }

            let claim = self.add_clause(&clause);
            if passed_over.insert(claim) {
                costly += usize::from(clause.is_costly);
                found.push(RankedGuess { rank: clause.rank, claim });
            }
        }
        found
    }

    /// Returns the claim for a clause in all states where it was seen to hold, or else in its own.
    fn add_clause(&mut self, clause: &RankedClause) -> usize {
        let invariant = self.candidates.invariant(clause);
        let mut claim = self.add(invariant);
        // No run may have got far enough to show that the clause fails in another state.
        if self.failed.contains(&claim) {
            let narrower = self.candidates.invariant_for_own_states(clause);
            claim = self.add(narrower);
        }
        if let Some(generation) = clause.generation {
            self.generations.entry(claim).or_insert(generation);
        }
        claim
    }
}
