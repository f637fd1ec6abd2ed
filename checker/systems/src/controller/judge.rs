//! Evaluates every rule of a controller's loop in one world.
//!
//! In a *round*, the controller lists the rows, makes a plan and issues its commands; between rounds it is *idle*.
//! Every loop has the rules in `common_rules`, and may add *claims* of its own. An *act* is a [`LoopStep`].
//!
//! A condition describes the bad case, as an `Option<bool>`: `Some(true)` breaks a rule or shows a hazard, and `None`
//! means that the rule does not apply.

use super::Controller;
use super::convergence::Convergence;
use super::explore::Explorer;
use super::rules::{Moment, RuleDefinition, Seen, SeenStep};
use super::world::{IdleState, LoopStep, Position, World};

/// The result of a rule in one world.
pub(super) enum RuleResult {
    /// The rule does not apply to this world.
    NotApplicable,
    /// The rule applies and is not decided here.
    Exercised,
    /// The rule is decided: an invariant is broken, or a hazard is found. The acts demonstrate it.
    Decided(Vec<LoopStep>),
}

impl RuleResult {
    /// Converts the result of a claim's condition; the acts demonstrate it where the condition holds.
    pub(super) fn of(condition: Option<bool>, acts: impl FnOnce() -> Vec<LoopStep>) -> Self {
        match condition {
            None => Self::NotApplicable,
            Some(false) => Self::Exercised,
            Some(true) => Self::Decided(acts()),
        }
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
    /// Evaluates every rule in this world.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn judge(&mut self, world_id: u32, world: &World) -> Result<(), String> {
        match world.position {
            None => self.judge_idle(world_id, world.idle()),
            Some(position) => self.judge_step(world_id, world, position),
        }
    }

    /// Evaluates the rules in a world between two rounds. The number of remaining faults does not influence the result,
    /// so worlds that differ only in it share one.
    fn judge_idle(&mut self, world_id: u32, idle: IdleState) -> Result<(), String> {
        if let Some(exercised) = self.convergences.judged.get(&idle) {
            let exercised = *exercised;
            self.count_exercised(exercised);
            return Ok(());
        }
        let listed = self.rows.listed(&idle.rows);
        let decided = self.plans.decide(self.config, &mut self.rows, listed, idle.wanted, idle.memory)?;
        let listed = self.rows.store(&listed)?;
        let converged = self.settle(idle)?;
        let round = NextRound { idle, plan: decided.plan, listed, converged };
        let mut exercised = 0;
        for index in 0..self.rules.len() {
            let result = match self.rules[index].definition {
                RuleDefinition::Common(common) => self.common_rule(common, &round)?,
                RuleDefinition::Claim(claim_index) => self.claim(claim_index, &round)?,
            };
            exercised |= self.record_result(index, world_id, result);
        }
        self.convergences.judged.insert(idle, exercised);
        self.count_exercised(exercised);
        Ok(())
    }

    /// Records the result of a rule. Returns the rule's bit if the rule was exercised.
    pub(super) fn record_result(&mut self, index: usize, world_id: u32, result: RuleResult) -> u64 {
        match result {
            RuleResult::NotApplicable => return 0,
            RuleResult::Exercised => {}
            RuleResult::Decided(acts) => {
                let tally = &mut self.tallies[index];
                tally.decided.get_or_insert((world_id, acts));
            }
        }
        1 << index
    }

    /// Counts one more world for each rule whose bit is set.
    pub(super) fn count_exercised(&mut self, exercised: u64) {
        for (index, tally) in self.tallies.iter_mut().enumerate() {
            tally.exercised += exercised >> index & 1;
        }
    }

    fn claim(&mut self, claim_index: usize, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        let claim = &self.config.claims[claim_index];
        match claim.moment {
            // `judge_step` evaluates these claims in the middle of a round.
            Moment::Begins | Moment::BeginsAsListed => Ok(RuleResult::NotApplicable),
            Moment::Plans => {
                let seen = self.seen(round.idle.wanted, &round.listed, round.plan, None);
                Ok(RuleResult::of((claim.weigh)(&seen), || vec![LoopStep::List]))
            }
            Moment::Ends => {
                let after = self.after_round(round.idle)?;
                let listed = self.rows.store(&self.rows.listed(&after.rows))?;
                let condition = (claim.weigh)(&self.seen(after.wanted, &listed, round.plan, None));
                let acts = if condition == Some(true) { self.acts_of_round(round.idle)? } else { Vec::new() };
                Ok(RuleResult::of(condition, || acts))
            }
        }
    }

    /// Builds the observation that the condition of a claim reads. `begins` is the step that is about to execute.
    pub(super) fn seen<'s>(
        &'s self,
        wanted_index: u8,
        listed: &'s C::Store,
        plan: u32,
        begins: Option<Position>,
    ) -> Seen<'s, C> {
        let steps = self.plans.plan(plan).steps.iter().map(|step| SeenStep {
            says: &step.says,
            row: step.row.map(|row| self.rows.text(row)),
            ends: step.ends,
        });
        let wanted_of_part = &self.config.wanted[self.part_of(wanted_index)];
        let wanted = &self.config.wanted[usize::from(wanted_index)].1;
        let breaks = self.plans.plan(plan).breaks.as_deref();
        let begins = begins.map(|position| {
            let command = self.rows.command(self.plans.command(position));
            (usize::from(position.step), &command.typed)
        });
        Seen { wanted, known: wanted_of_part, listed, planned_on: None, breaks, steps: steps.collect(), begins }
    }
}
