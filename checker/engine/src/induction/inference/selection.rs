//! Keeps track of the invariants that a rule needs.
//!
//! Each step must keep the rule, for which it may assume some guesses. Each of these needs a proof in turn. A guess
//! without one fails, and the steps that assumed it are examined again. This is the Houdini algorithm, but it looks only
//! at the guesses that some proof asks for.
//!
//! Claims are known by their indices, so none is ever removed. One that fails goes through `drop_claim`, which also
//! forgets each step that assumed it.
//!
//! A *claim* is a statement to prove. It is *given* by the caller, like a rule, or it is a *guess*. A guess is about
//! whole worlds ("no two seats have the same holder"), or is a *clause* about a few rows ("packed orders are paid").
//! The caller proves the selected claims again, so a mistake here can only lose a proof.

use super::candidates::Candidates;
use super::table::TimedWorld;
use crate::evidence::Evidence;
use crate::induction::claims::{InductiveClaim, StepId};
use crate::induction::session::SmtSession;
use selvedge_smt::guesses::terms::is_aggregate;
use selvedge_spec::ir::{Comparison, Expr};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The maximum number of counterexamples that are read for one rule. Z3 does not count that work.
const MAX_COUNTEREXAMPLES: usize = 600;

/// Indices of claims.
pub(super) type ClaimSet = BTreeSet<usize>;

pub(super) struct Selection<'f, 'a> {
    pub(super) candidates: Candidates<'f, 'a>,
    /// The given claims, then the guesses about whole worlds, and then the clauses that were tried.
    pub(super) claims: Vec<InductiveClaim<'a>>,
    /// The index of the first claim that is not given.
    first_guess: usize,
    /// The index of the first clause.
    first_clause: usize,
    /// The index of the claim that states each condition.
    indices: BTreeMap<Expr, usize>,
    pub(super) failed: ClaimSet,
    /// The number of weakest preconditions that lead from a given claim to each claim: 0 for a given claim itself.
    /// Guesses from templates have no entry. `add_clause` adds the entries of clauses.
    pub(super) generations: BTreeMap<usize, usize>,
    /// For each claim that has passed its tests, and each step that keeps it, the claims that this assumes.
    uses: BTreeMap<usize, BTreeMap<StepId, ClaimSet>>,
    /// For a claim, the last step that was hard to prove, with the guesses that were tried. `note_obstacle` fills it,
    /// to explain a failure.
    pub(super) obstacles: BTreeMap<usize, (StepId, Vec<usize>)>,
    /// The number of counterexamples read for the current goals. `prove` resets it, and `exclude_worlds` counts.
    pub(super) counterexamples: usize,
}

impl<'f, 'a> Selection<'f, 'a> {
    pub(super) fn new(claims: Vec<InductiveClaim<'a>>, candidates: Candidates<'f, 'a>) -> Self {
        let indices =
            claims.iter().enumerate().filter_map(|(index, claim)| Some((claim.condition()?, index))).collect();
        let mut selection = Self {
            candidates,
            first_guess: claims.len(),
            first_clause: 0,
            generations: (0..claims.len()).map(|claim| (claim, 0)).collect(),
            claims,
            indices,
            failed: ClaimSet::new(),
            uses: BTreeMap::new(),
            obstacles: BTreeMap::new(),
            counterexamples: 0,
        };
        for guess in selection.candidates.of_worlds.clone() {
            selection.add(guess);
        }
        selection.first_clause = selection.claims.len();
        selection
    }

    /// Returns the indices of the claims that were passed to [`Self::new`].
    pub(super) fn given_claims(&self) -> Range<usize> {
        0..self.first_guess
    }

    /// Returns the indices of the guesses about whole worlds.
    pub(super) fn world_guesses(&self) -> Range<usize> {
        self.first_guess..self.first_clause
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

    pub(super) fn is_exhausted(&self, session: &SmtSession<'_>) -> bool {
        session.is_exhausted() || self.counterexamples >= MAX_COUNTEREXAMPLES
    }

    /// Returns the step at which a claim has failed, and the guesses that did not exclude it.
    pub(super) fn obstacle(&self, claim: usize) -> Option<(StepId, Vec<InductiveClaim<'a>>)> {
        let (step, guesses) = self.obstacles.get(&claim)?;
        Some((*step, guesses.iter().map(|guess| self.claims[*guess].clone()).collect()))
    }

    /// Returns claims that include the goals and seem to be inductive together.
    pub(super) fn prove(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        goals: &[usize],
    ) -> Result<Option<ClaimSet>, String> {
        self.counterexamples = 0;
        loop {
            if self.is_exhausted(session) || goals.iter().any(|goal| self.failed.contains(goal)) {
                return Ok(None);
            }

            let needed = self.needed(goals);
            let mut open = needed.iter().copied().filter(|claim| !self.claims[*claim].is_proved);
            if let Some(new) = open.clone().find(|claim| !self.uses.contains_key(claim)) {
                self.test(evidence, new);
                continue;
            }

            // The latest guess is the likeliest to fail, and then no work is spent on what rests on it.
            let open_step = |claim: usize| {
                let mut steps = self.claims[claim].steps(evidence.setting.places.system).into_iter();
                Some((claim, steps.find(|step| !self.uses[&claim].contains_key(step))?))
            };
            let Some((claim, step)) = open.by_ref().rev().find_map(open_step) else { break };
            match self.support(evidence, session, claim, step, &needed)? {
                Some(used) => _ = self.uses.entry(claim).or_default().insert(step, used),
                // The budget of these goals has ended, which says nothing about the claim.
                None if self.is_exhausted(session) => {}
                None => {
                    self.claims[claim].condition().iter().for_each(|it| self.candidates.note_failure(it));
                    self.fail(claim);
                }
            }
        }

        self.minimise(session, goals).map(Some)
    }

    /// Returns the claims that the finished proofs of the goals need, after trying to do without each guess.
    fn minimise(&mut self, session: &mut SmtSession<'_>, goals: &[usize]) -> Result<ClaimSet, String> {
        for guess in self.needed(goals).range(self.first_guess..).rev() {
            self.try_without(session, goals, *guess)?;
        }
        let mut needed = self.needed(goals);
        // Proved claims without a condition, such as the types and the facts, always take part.
        for (index, claim) in self.claims[..self.first_guess].iter().enumerate() {
            if claim.is_proved && claim.condition().is_none() {
                needed.insert(index);
            }
        }
        Ok(needed)
    }

    /// Returns the goals, and everything that their proofs use so far.
    fn needed(&self, goals: &[usize]) -> ClaimSet {
        let mut waiting = goals.to_vec();
        let mut needed = ClaimSet::new();
        while let Some(claim) = waiting.pop() {
            if needed.insert(claim) && !self.claims[claim].is_proved {
                waiting.extend(self.uses.get(&claim).into_iter().flat_map(BTreeMap::values).flatten());
            }
        }
        needed
    }

    /// Tests a claim in the first worlds and in those of the runs.
    fn test(&mut self, evidence: &Evidence<'a>, claim: usize) {
        if let Some(world) = self.candidates.refuting(&self.claims[claim]) {
            self.observe(world, None);
            self.fail(claim);
        } else if self.claims[claim].holds_at_first(evidence.setting) {
            self.uses.insert(claim, BTreeMap::new());
        } else {
            self.fail(claim);
        }
    }

    /// Drops the guesses that are false in `world`. If that world follows from an `origin` that may be unreachable, it
    /// refutes only the guesses that hold in the origin.
    pub(super) fn observe(&mut self, world: TimedWorld, origin: Option<&TimedWorld>) {
        let system = self.candidates.flow.places.system;
        let tested_clauses = self.uses.range(self.first_clause..).map(|(claim, _)| *claim);
        let guesses = self.world_guesses().chain(tested_clauses);
        let is_open = |claim: &usize| !self.failed.contains(claim) && !self.claims[*claim].is_proved;
        let open: Vec<_> = guesses.filter(is_open).collect();
        for claim in open {
            let holds = |(world, now): &TimedWorld| self.claims[claim].holds_at(system, world, *now);
            if !holds(&world) && origin.is_none_or(holds) {
                self.drop_claim(claim);
            }
        }
        self.candidates.observe(world);
    }

    /// Drops a claim. If it has an equation or an aggregate, other equations are guessed in its place.
    fn fail(&mut self, claim: usize) {
        self.drop_claim(claim);

        let is_equation = |part: &Expr| matches!(part, Expr::Compare(Comparison::Eq, ..)) || is_aggregate(part);
        let claim = &self.claims[claim];
        if let Some(entity) = claim.subject()
            && let Some(condition) = claim.condition().filter(|condition| condition.contains(is_equation))
        {
            self.candidates.guess_equations(entity, Some(&condition));
        }
    }

    fn drop_claim(&mut self, claim: usize) {
        self.failed.insert(claim);
        self.uses.values_mut().for_each(|steps| steps.retain(|_, used| !used.contains(&claim)));
    }

    /// Gives up a guess if the other needed ones do its work too.
    fn try_without(&mut self, session: &mut SmtSession<'_>, goals: &[usize], guess: usize) -> Result<(), String> {
        let mut others = self.needed(goals);
        if !others.remove(&guess) || self.claims[guess].is_proved {
            return Ok(());
        }

        let assumed: Vec<_> = others.iter().copied().collect();
        let mut uses = self.uses.clone();
        for (claim, steps) in &mut uses {
            if !others.contains(claim) || self.claims[*claim].is_proved {
                continue;
            }
            for (step, used) in steps.iter_mut().filter(|(_, used)| used.contains(&guess)) {
                let Some(fewer) = self.support_among(session, *claim, *step, &assumed)? else { return Ok(()) };
                *used = fewer;
            }
        }
        self.uses = uses;
        Ok(())
    }
}
