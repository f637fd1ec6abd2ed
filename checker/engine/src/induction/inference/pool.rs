//! Numbers the claims among which the inference selects.
//!
//! The rest of the inference and the solver know a claim by its index, so none is ever removed.

use crate::induction::claims::InductiveClaim;
use selvedge_spec::ir::Expr;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Index, Range};

/// Indices of claims.
pub(super) type ClaimSet = BTreeSet<usize>;

pub(super) struct ClaimPool<'a> {
    /// The given claims, then the guesses about whole worlds, and then the clauses that were tried.
    claims: Vec<InductiveClaim<'a>>,
    /// The index of the first claim that is not given.
    first_guess: usize,
    /// The index of the first clause.
    first_clause: usize,
    /// The index of the claim that states each condition.
    indices: BTreeMap<Expr, usize>,
    /// The [generation](Self::generation) of each claim that has one.
    generations: BTreeMap<usize, usize>,
}

impl<'a> ClaimPool<'a> {
    pub(super) fn new(given: Vec<InductiveClaim<'a>>, world_guesses: &[Expr]) -> Self {
        let indices = given.iter().enumerate().filter_map(|(index, claim)| Some((claim.condition()?, index))).collect();
        let generations = (0..given.len()).map(|claim| (claim, 0)).collect();
        let mut pool = Self { first_guess: given.len(), first_clause: 0, claims: given, indices, generations };

        for guess in world_guesses {
            pool.add(guess.clone());
        }
        pool.first_clause = pool.claims.len();
        pool
    }

    pub(super) fn all(&self) -> Range<usize> {
        0..self.claims.len()
    }

    pub(super) fn given(&self) -> Range<usize> {
        0..self.first_guess
    }

    /// Returns the indices of all claims that are not given.
    pub(super) fn guesses(&self) -> Range<usize> {
        self.first_guess..self.claims.len()
    }

    /// Returns the indices of the guesses about whole worlds.
    pub(super) fn world_guesses(&self) -> Range<usize> {
        self.first_guess..self.first_clause
    }

    pub(super) fn clauses(&self) -> Range<usize> {
        self.first_clause..self.claims.len()
    }

    pub(super) fn index_of(&self, goal: &InductiveClaim<'a>) -> usize {
        self.claims.iter().position(|claim| claim.is_same(goal)).expect("a goal is a given claim")
    }

    /// Returns the index of a guess, and adds it if it is new.
    pub(super) fn add(&mut self, guess: Expr) -> usize {
        *self.indices.entry(guess).or_insert_with_key(|guess| {
            self.claims.push(InductiveClaim::guess(guess.clone()));
            self.claims.len() - 1
        })
    }

    /// Replaces a claim by the same one after the induction, which has given it a name and a proof.
    pub(super) fn update(&mut self, index: usize, claim: InductiveClaim<'a>) {
        self.claims[index] = claim;
    }

    /// Returns the number of weakest preconditions that lead from a given claim to this one: 0 for a given claim, 1 for
    /// a clause that was derived from its precondition, and so on. A guess from a template has none.
    pub(super) fn generation(&self, claim: usize) -> Option<usize> {
        self.generations.get(&claim).copied()
    }

    /// Sets the generation of a claim, unless it has one.
    pub(super) fn note_generation(&mut self, claim: usize, generation: usize) {
        self.generations.entry(claim).or_insert(generation);
    }
}

impl<'a> Index<usize> for ClaimPool<'a> {
    type Output = InductiveClaim<'a>;

    fn index(&self, index: usize) -> &Self::Output {
        &self.claims[index]
    }
}
