//! Selects the invariants that a rule needs.
//!
//! Each step must keep the rule, for which it may assume some guesses. Each of these needs a proof in turn. A guess
//! without one fails, and the steps that assumed it are examined again. This is the Houdini algorithm, but it looks only
//! at the guesses that some proof asks for. This file has its loop, and `support.rs` finds the guesses for one step.

use super::candidates::Candidates;
use super::observations::TimedWorld;
use super::pool::{ClaimPool, ClaimSet};
use super::ranking::FailedEquations;
use super::step_proofs::StepProofs;
use super::support::Support;
use crate::evidence::Evidence;
use crate::induction::claims::{InductiveClaim, StepId};
use crate::induction::session::SmtSession;
use crate::induction::solver::SolverError;
use selvedge_smt::guesses::terms::is_aggregate;
use selvedge_spec::ir::{Comparison, Expr, System};
use std::collections::BTreeMap;

/// The maximum number of counterexamples that are read for one rule. Z3 does not count that work.
const MAX_COUNTEREXAMPLES: usize = 600;

pub(super) struct Selection<'f, 'a> {
    /// The source of further guesses.
    pub(super) candidates: Candidates<'f, 'a>,
    pub(super) claims: ClaimPool<'a>,
    /// The equations in the claims that some step has broken. Clauses with such an equation are tried late.
    pub(super) failed_equations: FailedEquations,
    /// The claims that are given up. No step in `proofs` assumes one of them.
    failed: ClaimSet,
    proofs: StepProofs,
    /// For a claim, the last step that was hard to prove, with the guesses that were tried.
    obstacles: BTreeMap<usize, (StepId, Vec<usize>)>,
    /// The number of counterexamples read for the current goals.
    counterexamples: usize,
}

/// The next piece of work towards a proof of all needed claims.
enum NextTask {
    /// This claim has yet to be tested in the observed worlds.
    Test(usize),
    /// This step has yet to be shown to keep this claim.
    ProveStep(usize, StepId),
    /// Each step keeps each needed claim.
    Finish,
}

/// The way in which a world was reached.
#[derive(Clone, Copy)]
pub(super) enum WorldSource<'w> {
    /// A real run has it, so a guess that it refutes is false.
    Run,
    /// Some steps lead to it from this world, which may be unreachable. A guess that holds here and not there is not
    /// inductive.
    StepsFrom(&'w TimedWorld),
}

impl<'f, 'a> Selection<'f, 'a> {
    pub(super) fn new(given: Vec<InductiveClaim<'a>>, candidates: Candidates<'f, 'a>) -> Self {
        Self {
            claims: ClaimPool::new(given, candidates.world_guesses()),
            candidates,
            failed_equations: FailedEquations::default(),
            failed: ClaimSet::new(),
            proofs: StepProofs::default(),
            obstacles: BTreeMap::new(),
            counterexamples: 0,
        }
    }

    /// Returns claims that include the goals and seem to be inductive together; `None` if a goal fails, or the budget
    /// ends.
    pub(super) fn prove(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        goals: &[usize],
    ) -> Result<Option<ClaimSet>, SolverError> {
        self.counterexamples = 0;
        while !self.is_exhausted(session) && !goals.iter().any(|goal| self.failed.contains(goal)) {
            let needed = self.needed(goals);
            match self.next_task(evidence.setting.system_with_logs, &needed) {
                NextTask::Test(claim) => self.test(evidence, claim),
                NextTask::ProveStep(claim, step) => self.prove_step(evidence, session, claim, step, &needed)?,
                NextTask::Finish => return self.minimise(session, goals).map(Some),
            }
        }
        Ok(None)
    }

    /// Returns the goals, and everything that their proofs assume so far.
    fn needed(&self, goals: &[usize]) -> ClaimSet {
        let mut waiting = goals.to_vec();
        let mut needed = ClaimSet::new();
        while let Some(claim) = waiting.pop() {
            if needed.insert(claim) && !self.claims[claim].is_proved {
                waiting.extend(self.proofs.assumed_for(claim));
            }
        }
        needed
    }

    fn next_task(&self, system: &System, needed: &ClaimSet) -> NextTask {
        let unproved = needed.iter().copied().filter(|claim| !self.claims[*claim].is_proved);
        if let Some(claim) = unproved.clone().find(|claim| !self.proofs.has_begun(*claim)) {
            return NextTask::Test(claim);
        }

        // The latest guess is the likeliest to fail, and then no work is spent on what rests on it.
        for claim in unproved.rev() {
            let mut steps = self.claims[claim].steps(system).into_iter();
            if let Some(step) = steps.find(|step| !self.proofs.covers(claim, *step)) {
                return NextTask::ProveStep(claim, step);
            }
        }
        NextTask::Finish
    }

    /// Tests a claim in the first worlds and in those of the runs. Either its proof begins, or it fails.
    fn test(&mut self, evidence: &Evidence<'a>, claim: usize) {
        if let Some(world) = self.candidates.refuting(&self.claims[claim]) {
            self.observe(world, WorldSource::Run);
            self.fail(claim);
        } else if self.claims[claim].holds_at_first(evidence.setting) {
            self.proofs.begin(claim);
        } else {
            self.fail(claim);
        }
    }

    /// Seeks claims with which a step keeps a claim, and records them. If there are none, the claim fails.
    fn prove_step(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        claim: usize,
        step: StepId,
        needed: &ClaimSet,
    ) -> Result<(), SolverError> {
        match self.support(evidence, session, claim, step, needed)? {
            // If the solver has only given up, the caller's induction may still succeed, so that counts like a proof.
            Support::Proved(assumed) | Support::LeftToInduction(assumed) => self.proofs.record(claim, step, assumed),
            // The claim does not fail, since it may still be proved with the budget of a later goal.
            Support::OutOfBudget => {}
            Support::Failed => {
                if let Some(condition) = self.claims[claim].condition() {
                    self.failed_equations.add_all_in(&condition);
                }
                self.fail(claim);
            }
        }
        Ok(())
    }

    /// Drops the guesses that a world refutes, and shows that world to the candidates.
    pub(super) fn observe(&mut self, world: TimedWorld, source: WorldSource<'_>) {
        let system = self.candidates.flow.places.system;
        let guesses = self.claims.world_guesses().chain(self.proofs.begun_among(self.claims.clauses()));
        let is_open = |claim: &usize| !self.failed.contains(claim) && !self.claims[*claim].is_proved;
        let open: Vec<_> = guesses.filter(is_open).collect();
        for claim in open {
            let holds = |(world, now): &TimedWorld| self.claims[claim].holds_at(system, world, *now);
            let is_refuted = match source {
                WorldSource::Run => !holds(&world),
                WorldSource::StepsFrom(origin) => !holds(&world) && holds(origin),
            };
            if is_refuted {
                self.drop_claim(claim);
            }
        }
        self.candidates.observe(world);
    }

    /// Drops a claim. If it has an equation, a count or a sum, other equations are guessed in its place.
    fn fail(&mut self, claim: usize) {
        self.drop_claim(claim);

        let is_equation = |part: &Expr| matches!(part, Expr::Compare(Comparison::Eq, ..)) || is_aggregate(part);
        let claim = &self.claims[claim];
        // A claim has a subject if it says something of all rows of one entity.
        if let Some(entity) = claim.subject()
            && let Some(condition) = claim.condition().filter(|condition| condition.contains(is_equation))
        {
            self.candidates.guess_after_failure(entity, &condition);
        }
    }

    fn drop_claim(&mut self, claim: usize) {
        self.failed.insert(claim);
        self.proofs.forget_steps_assuming(claim);
    }

    /// Returns the claims that the finished proofs of the goals need, after trying to do without each guess.
    fn minimise(&mut self, session: &mut SmtSession<'_>, goals: &[usize]) -> Result<ClaimSet, SolverError> {
        let indices_of_guesses = self.claims.guesses();
        for guess in self.needed(goals).range(indices_of_guesses).rev() {
            self.try_without(session, goals, *guess)?;
        }

        // Proved claims without a condition, such as the types and the facts, always take part.
        let mut needed = self.needed(goals);
        let always_takes_part = |claim: &InductiveClaim<'_>| claim.is_proved && claim.condition().is_none();
        needed.extend(self.claims.given().filter(|claim| always_takes_part(&self.claims[*claim])));
        Ok(needed)
    }

    /// Gives up a guess if each step that assumes it can be proved with the other needed claims.
    fn try_without(&mut self, session: &mut SmtSession<'_>, goals: &[usize], guess: usize) -> Result<(), SolverError> {
        let mut others = self.needed(goals);
        if !others.remove(&guess) || self.claims[guess].is_proved {
            return Ok(());
        }
        let others = Vec::from_iter(others);

        // The new proofs replace the old ones only if all succeed.
        let mut proofs = self.proofs.clone();
        for &claim in others.iter().filter(|claim| !self.claims[**claim].is_proved) {
            for step in self.proofs.steps_assuming(claim, guess) {
                let Some(assumed) = self.support_among(session, claim, step, &others)? else { return Ok(()) };
                proofs.record(claim, step, assumed);
            }
        }
        self.proofs = proofs;
        Ok(())
    }

    /// Returns the claims that are given up.
    pub(super) fn failed(&self) -> &ClaimSet {
        &self.failed
    }

    /// Charges one counterexample to the budget of the current goals. Returns their number so far.
    pub(super) fn count_counterexample(&mut self) -> usize {
        self.counterexamples += 1;
        self.counterexamples
    }

    pub(super) fn is_exhausted(&self, session: &SmtSession<'_>) -> bool {
        session.is_exhausted() || self.counterexamples >= MAX_COUNTEREXAMPLES
    }

    /// Keeps a step and the guesses that were tried for it, as the explanation in case the claim fails.
    pub(super) fn note_obstacle(&mut self, claim: usize, step: StepId, guesses: Vec<usize>) {
        self.obstacles.insert(claim, (step, guesses));
    }

    /// Returns the step at which a claim has failed, and the guesses that did not exclude it.
    pub(super) fn obstacle(&self, claim: usize) -> Option<(StepId, Vec<InductiveClaim<'a>>)> {
        let (step, guesses) = self.obstacles.get(&claim)?;
        Some((*step, guesses.iter().map(|guess| self.claims[*guess].clone()).collect()))
    }
}
