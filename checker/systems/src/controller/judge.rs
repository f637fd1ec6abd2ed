//! Evaluates every rule of a controller's loop in one world.
//!
//! In a *round*, the controller lists the rows, makes a plan and issues its commands; between rounds it is *idle*.
//! It plans from the listed rows, its own *memory*, and the *desired state* (`wanted`), such as "two replicas of `w`".
//! A loop can consist of independent *parts*, such as workloads, each with desired states of its own.
//!
//! Every loop has the rules in `common_rules`, and may add *claims* of its own. An *act* is a [`LoopStep`].
//!
//! A condition describes the bad case, as an `Option<bool>`: `Some(true)` breaks a rule or shows a hazard, and `None`
//! means that the rule does not apply. A world *exercises* the rules that apply to it, and the report counts those.

use super::Controller;
use super::convergence::Convergence;
use super::explore::Explorer;
use super::rules::{Moment, RuleDefinition, Seen, SeenStep};
use super::world::{IdleState, LoopStep, Position, World};

/// The result of a rule in one world.
pub(super) enum RuleResult {
    /// The rule does not apply to this world.
    NotApplicable,
    /// The rule applies, and its bad case does not occur here.
    Passed,
    /// An invariant is broken, or a hazard is found. That decides the rule, and the acts demonstrate it.
    BadCase(Vec<LoopStep>),
}

impl RuleResult {
    pub(super) fn applies(&self) -> bool {
        !matches!(self, Self::NotApplicable)
    }

    /// Converts the result of a claim's condition; the acts demonstrate it where the condition holds.
    pub(super) fn of(condition: Option<bool>, acts: impl FnOnce() -> Vec<LoopStep>) -> Self {
        match condition {
            None => Self::NotApplicable,
            Some(false) => Self::Passed,
            Some(true) => Self::BadCase(acts()),
        }
    }
}

/// A set of indices into the rules of a loop. `Explorer::new` refuses a loop with more than it can hold.
#[derive(Clone, Copy, Default)]
pub(super) struct RuleSet(u64);

impl RuleSet {
    pub(super) const CAPACITY: usize = u64::BITS as usize;

    pub(super) fn insert(&mut self, index: usize) {
        self.0 |= 1 << index;
    }

    fn contains(self, index: usize) -> bool {
        self.0 >> index & 1 == 1
    }
}

/// A round that is about to begin.
pub(super) struct NextRound<S> {
    pub(super) idle: IdleState,
    /// The number of the plan that the controller makes.
    pub(super) plan: u32,
    /// A store with the rows that the controller sees.
    pub(super) listed: S,
    /// The end that the loop reaches from here without faults, and its number of rounds.
    pub(super) converged: Convergence,
}

impl<C: Controller> Explorer<'_, C> {
    /// Evaluates every rule in this world. It has a `position` in the controller's plan only during a round.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn judge(&mut self, world_id: u32, world: &World) -> Result<(), String> {
        match world.position {
            None => self.judge_idle(world_id, world.idle()),
            Some(position) => self.judge_step(world_id, world, position),
        }
    }

    /// Evaluates the rules in a world between two rounds. They read only the rows, the desired state and the memory. So
    /// worlds that differ only in their number of faults or their previous listing share one result.
    fn judge_idle(&mut self, world_id: u32, idle: IdleState) -> Result<(), String> {
        if let Some(exercised) = self.judged_idle.get(&idle).copied() {
            self.count_exercised(exercised);
            return Ok(());
        }

        let round = self.next_round(idle)?;
        let mut exercised = RuleSet::default();
        for index in 0..self.rules.len() {
            let result = match self.rules[index].definition {
                RuleDefinition::Common(common) => self.common_rule(common, &round)?,
                RuleDefinition::Claim(claim_index) => self.claim(claim_index, &round)?,
            };
            if result.applies() {
                exercised.insert(index);
            }
            self.keep_bad_case(index, world_id, result);
        }
        self.judged_idle.insert(idle, exercised);
        self.count_exercised(exercised);
        Ok(())
    }

    /// Lets the controller plan in an idle world, and finds the end that the loop reaches from there without faults.
    fn next_round(&mut self, idle: IdleState) -> Result<NextRound<C::Store>, String> {
        let planned = self.decide(idle)?;
        let listed = self.rows.listed_store(&idle.rows)?;
        let converged = self.settle(idle)?;
        Ok(NextRound { idle, plan: planned.plan, listed, converged })
    }

    /// Keeps the result of the rule at an index if it is the first bad case of that rule.
    pub(super) fn keep_bad_case(&mut self, index: usize, world_id: u32, result: RuleResult) {
        if let RuleResult::BadCase(acts) = result {
            self.tallies[index].decided.get_or_insert((world_id, acts));
        }
    }

    /// Counts one more world for each of these rules.
    pub(super) fn count_exercised(&mut self, exercised: RuleSet) {
        for (index, tally) in self.tallies.iter_mut().enumerate() {
            tally.exercised += u64::from(exercised.contains(index));
        }
    }

    /// Evaluates a claim on the next round: once that has made its plan, or once it has finished the plan undisturbed.
    fn claim(&mut self, claim_index: usize, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        let claim = &self.config.claims[claim_index];
        let condition = claim.weigh;
        match claim.moment {
            // `judge_step` evaluates these claims in the middle of a round.
            Moment::Begins | Moment::BeginsAsListed => Ok(RuleResult::NotApplicable),
            Moment::Plans => {
                let seen = self.seen(round.idle.wanted, &round.listed, round.plan, None);
                Ok(RuleResult::of(condition(&seen), || vec![LoopStep::List]))
            }
            Moment::Ends => {
                let after = self.after_round(round.idle)?;
                let listed = self.rows.listed_store(&after.rows)?;
                // `RuleResult::of` does not fit here, because `acts_of_round` can fail.
                Ok(match condition(&self.seen(after.wanted, &listed, round.plan, None)) {
                    None => RuleResult::NotApplicable,
                    Some(false) => RuleResult::Passed,
                    Some(true) => RuleResult::BadCase(self.acts_of_round(round.idle)?),
                })
            }
        }
    }

    /// Builds the observation that the condition of a claim reads. `begins` is the step that is about to execute, or
    /// `None` before and after the plan.
    ///
    /// The result has no `planned_on`. `judge_step` adds that, for a plan that is based on a stale listing.
    pub(super) fn seen<'s>(
        &'s self,
        wanted_index: u8,
        listed: &'s C::Store,
        plan: u32,
        begins: Option<Position>,
    ) -> Seen<'s, C> {
        let steps = self.plans.plan(plan).steps.iter().map(|step| SeenStep {
            // This is its description, such as `start w/0`.
            says: &step.says,
            row: step.row.map(|row| self.rows.text(row)),
            // This is true if the step ends that row.
            ends: step.ends,
        });
        let begins = begins.map(|position| {
            let command = self.rows.command(self.plans.command(position));
            (usize::from(position.step), &command.typed)
        });
        Seen {
            wanted: self.config.desired_state(wanted_index),
            // These are all desired states of the same part.
            known: &self.config.wanted[self.part_of(wanted_index)],
            listed,
            planned_on: None,
            // A controller can have rules of its own, and names the one that its plan breaks.
            breaks: self.plans.plan(plan).breaks.as_deref(),
            steps: steps.collect(),
            begins,
        }
    }
}
