//! Tries to prove that a step keeps a claim with guesses that no small world has suggested.
//!
//! Small worlds do not suggest every needed guess. No small world breaks a limit of 100 rows, and the laws of sums may
//! need an equation that follows from other guesses. So the solver first gets the *base*: all guesses that seem to be of
//! use. It then gets the base with one *extra* guess at a time.
//!
//! The order of the guesses decides which proofs are found.
//!
//! The *laws* are axioms about counts and sums over rows. Every try has the basic ones. The further laws take a second
//! question to the solver, so only the most promising tries get all laws.
//!
//! | tries | guesses | laws |
//! |---|---|---|
//! | one | the base | all |
//! | up to 16 | the base and one extra guess, such as `total == sum(...)` | basic |
//! | up to 3, if the question has a sum | the base and one extra guess that limits a count, such as `count(...) <= 100` | all |
//!
//! Each try also assumes `question.always_assumed`: the claim to prove, and the accepted claims that are not costly.

use super::pool::ClaimSet;
use super::question::{Question, SumLaws};
use super::selection::Selection;
use crate::induction::session::SmtSession;
use crate::induction::solver::SolverError;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::{Comparison, EntityId, Expr};

/// The maximum number of extra guesses that are tried with the basic laws of sums.
const MAX_BLIND_TRIES: usize = 16;

/// The maximum number of extra guesses that are then tried with all laws of sums.
const MAX_TRIES_FOR_SUMS: usize = 3;

/// The guesses about each row of the entities that a question names.
#[derive(Default)]
struct RowGuesses {
    /// Those with a count or a sum, such as "the `total` of an order is the sum of its lines".
    with_aggregates: Vec<usize>,
    /// Those that limit the length of a list. The lists of a small world are too short to suggest them.
    list_limits: Vec<usize>,
}

impl<'a> Selection<'_, 'a> {
    /// Returns the claims that a proof uses; `None` if no try succeeds. `costly_guesses` are the costly guesses that were
    /// needed to exclude the small worlds.
    pub(super) fn try_unsuggested_guesses(
        &mut self,
        session: &mut SmtSession<'_>,
        question: &Question<'a>,
        costly_guesses: &[usize],
    ) -> Result<Option<ClaimSet>, SolverError> {
        let of_rows = self.add_row_guesses(&question.script);
        let base = self.base_guesses(question, costly_guesses, of_rows.list_limits);
        let extras = self.extra_guesses(question, &base, of_rows.with_aggregates);

        if let Some(used) = self.prove_with_guesses(session, question, &base, SumLaws::All)? {
            return Ok(Some(used));
        }
        for (extra, laws) in self.tries(question, &extras) {
            let guesses = [base.as_slice(), &[extra]].concat();
            if let Some(used) = self.prove_with_guesses(session, question, &guesses, laws)? {
                return Ok(Some(used));
            }
        }
        Ok(None)
    }

    /// Makes claims of the guesses about each entity of which a script names a row.
    fn add_row_guesses(&mut self, script: &SmtScript<'_>) -> RowGuesses {
        let mut guesses = RowGuesses::default();
        for (index, named_keys) in script.worlds.domain.named.iter().enumerate() {
            if named_keys.is_empty() {
                continue;
            }

            let entity = EntityId(index);
            for guess in self.candidates.with_aggregates(entity) {
                guesses.with_aggregates.push(self.claims.add(guess));
            }
            for guess in self.candidates.limits_of_lists(entity) {
                guesses.list_limits.push(self.claims.add(guess));
            }
        }
        guesses
    }

    /// Lists the base: the accepted costly claims, the guesses that have excluded worlds, and the limits of lists.
    fn base_guesses(&self, question: &Question<'a>, costly_guesses: &[usize], list_limits: Vec<usize>) -> Vec<usize> {
        // The question has every guess that has excluded a world. Of the costly ones, only the needed ones are taken.
        let cheap_guesses = question.guesses_by_rank(|it| !self.claims[it].is_costly());
        let mut base = [question.accepted_costly.as_slice(), costly_guesses, cheap_guesses.as_slice()].concat();
        base.extend(self.new_among(list_limits, question, &base));
        base
    }

    /// Lists the extra guesses: the costly claims beyond the base that read an entity which the question counts or adds.
    ///
    /// They come from the given claims, then from the guesses about whole worlds (as opposed to each row), and then from
    /// the guesses about each row `with_aggregates`.
    fn extra_guesses(&self, question: &Question<'a>, base: &[usize], with_aggregates: Vec<usize>) -> Vec<usize> {
        let known = self.claims.given().chain(self.claims.world_guesses());
        let costly = known.filter(|it| self.claims[*it].is_costly()).chain(with_aggregates).collect();

        let mut extras = self.new_among(costly, question, base);
        extras.retain(|claim| {
            // Only a claim about steps has no fixed entities, and it cannot be assumed.
            let Some(entities) = self.claims[*claim].entities() else { return false };
            entities.into_iter().any(|entity| question.script.sums_over(entity))
        });
        extras
    }

    /// Removes from some claims the repeats, those that have been given up as unprovable, and those that the question
    /// or `base` already assumes.
    fn new_among(&self, mut claims: Vec<usize>, question: &Question<'a>, base: &[usize]) -> Vec<usize> {
        let mut seen: ClaimSet = base.iter().chain(&question.always_assumed).chain(self.failed()).copied().collect();
        claims.retain(|claim| seen.insert(*claim));
        claims
    }

    /// Lists the extra guess and the laws of each try.
    fn tries(&self, question: &Question<'a>, extras: &[usize]) -> Vec<(usize, SumLaws)> {
        let mut tries: Vec<_> = extras.iter().take(MAX_BLIND_TRIES).map(|claim| (*claim, SumLaws::Basic)).collect();

        // The limit of a count also limits a sum over these rows, but only by one of the further laws.
        if question.script.adds_values() {
            let has_count_limit =
                |claim: &&usize| self.claims[**claim].condition().is_some_and(|it| it.contains(limits_count));
            let count_limits = extras.iter().filter(has_count_limit).take(MAX_TRIES_FOR_SUMS);
            tries.extend(count_limits.map(|claim| (*claim, SumLaws::All)));
        }
        tries
    }
}

/// Returns true for a condition like `count(s in Seat: s in Sold) <= 100`.
fn limits_count(condition: &Expr) -> bool {
    let Expr::Compare(Comparison::Le | Comparison::Lt, count, limit) = condition else { return false };
    matches!((&**count, &**limit), (Expr::Count(_), Expr::Literal(_)))
}
