//! Chooses the guesses that exclude one counterexample.
//!
//! The *rank* of a claim is a preference: a proof uses one with a high rank only if the lower ones are not enough.
//!
//! The limits below decide which proofs are found within the budget, and `benches/scoreboard.sh right/` shows what a
//! change wins or loses.

use super::candidates::RankedClause;
use super::observations::TimedWorld;
use super::pool::ClaimSet;
use super::question::{Question, RankedGuess};
use super::ranking::ClauseRanking;
use super::selection::Selection;

/// One world adds at most this many clauses, or as many as the question has guesses if that is more.
const BATCH_LIMIT: usize = 8;

/// The maximum number of costly clauses that one world adds.
const MAX_COSTLY: usize = 2;

/// The maximum difference between the ranks of the clauses that one world adds. A worse clause gets its turn if the
/// better ones leave a world.
const RANK_RANGE: usize = 3;

/// The rank of an accepted claim.
const RANK_OF_ACCEPTED: usize = 0;

/// The rank of any other given claim.
const RANK_OF_GIVEN: usize = 2;

/// The rank of a guess about whole worlds, on the scale of the clauses.
const RANK_OF_WORLD_GUESS: usize = 6;

impl<'a> Selection<'_, 'a> {
    /// Chooses the best claims that exclude a world and are not `assumed` yet. New clauses among them become claims.
    pub(super) fn choose_guesses(
        &mut self,
        world: &TimedWorld,
        question: &Question<'a>,
        assumed: &[usize],
    ) -> Vec<RankedGuess> {
        let mut unavailable: ClaimSet = assumed.iter().chain(self.failed()).copied().collect();
        let mut chosen = self.excluding_claims(world, question, &unavailable);

        // A clause can state the same condition as one of these claims.
        unavailable.extend(chosen.iter().map(|guess| guess.claim));
        let clauses = self.add_excluding_clauses(world, question, unavailable);

        // A costly guess about whole worlds, such as an equation between counts, can be false in every small
        // counterexample merely because that has no rows of some entity. So drop those if a clause ranks much better.
        let has_much_better_clause = clauses.first().is_some_and(|best| best.rank + RANK_RANGE < RANK_OF_WORLD_GUESS);
        if has_much_better_clause {
            chosen.retain(|guess| guess.rank != RANK_OF_WORLD_GUESS || !self.claims[guess.claim].is_costly());
        }
        chosen.extend(clauses);
        chosen
    }

    /// Lists the available ones among the accepted claims, the given claims and the guesses about whole worlds that
    /// exclude a world.
    fn excluding_claims(
        &self,
        world: &TimedWorld,
        question: &Question<'a>,
        unavailable: &ClaimSet,
    ) -> Vec<RankedGuess> {
        // The accepted claims that are not costly are assumed from the start.
        let accepted = question.accepted_costly.iter().map(|&claim| RankedGuess { rank: RANK_OF_ACCEPTED, claim });
        let given = self.claims.given().map(|claim| RankedGuess { rank: RANK_OF_GIVEN, claim });
        let of_worlds = self.claims.world_guesses().map(|claim| RankedGuess { rank: RANK_OF_WORLD_GUESS, claim });
        let others = given.chain(of_worlds).filter(|guess| !question.accepted_costly.contains(&guess.claim));

        let (rows, now) = world;
        let system = self.candidates.flow.places.system;
        let available = accepted.chain(others).filter(|guess| !unavailable.contains(&guess.claim));
        available.filter(|guess| !self.claims[guess.claim].holds_at(system, rows, *now)).collect()
    }

    /// Makes claims of the best clauses that exclude a world, and lists the available ones, the best first.
    fn add_excluding_clauses(
        &mut self,
        world: &TimedWorld,
        question: &Question<'a>,
        mut unavailable: ClaimSet,
    ) -> Vec<RankedGuess> {
        let ranking = ClauseRanking {
            flow: self.candidates.flow,
            places: &question.read,
            is_read: &question.script.worlds.is_read,
            needs_witness: self.claims[question.claim].needs_witness(),
            failed_equations: &self.failed_equations,
        };
        let clauses = self.candidates.excluding(world, &ranking);

        let most = BATCH_LIMIT.max(question.guesses.len());
        let mut found: Vec<RankedGuess> = Vec::new();
        let mut costly = 0;
        for clause in clauses {
            if found.len() >= most || found.first().is_some_and(|best| clause.rank > best.rank + RANK_RANGE) {
                break;
            }
            if clause.is_costly && costly >= MAX_COSTLY {
                continue;
            }

            // Several clauses can give the same claim, which is listed only once.
            let claim = self.add_clause(&clause);
            if unavailable.insert(claim) {
                costly += usize::from(clause.is_costly);
                found.push(RankedGuess { rank: clause.rank, claim });
            }
        }
        found
    }

    /// Returns the claim for a clause in all states where it was seen to hold. If that claim has failed, returns the one
    /// for the clause's own states.
    fn add_clause(&mut self, clause: &RankedClause) -> usize {
        let mut claim = self.claims.add(self.candidates.generalised_invariant(clause));
        // No run may have got far enough to show that the clause fails in another state.
        if self.failed().contains(&claim) {
            claim = self.claims.add(self.candidates.invariant_for_own_states(clause));
        }

        // A clause can be derived from the weakest precondition of a given claim (generation 1), another from that of
        // this clause (generation 2), and so on. The claim keeps that number, because such a chain has a limit.
        if let Some(generation) = clause.generation {
            self.claims.note_generation(claim, generation);
        }
        claim
    }
}
