//! Evaluates every rule of a controller's loop in one world.
//!
//! In a *round*, the controller lists the rows, makes a plan and issues its commands; between rounds it is *idle*.
//! Every loop has the [`Common`] rules, and may add *claims* of its own. An *act* is a [`LoopStep`].
//!
//! A condition describes the bad case, as an `Option<bool>`: `Some(true)` breaks a rule or shows a hazard, and `None`
//! means that the rule does not apply.

use super::Controller;
use super::convergence::{Convergence, End, Interruptions};
use super::explore::Explorer;
use super::plans::Plan;
use super::rules::{Common, Moment, RuleDefinition, Seen, SeenStep};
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
struct Round<S> {
    idle: IdleState,
    plan: u32,
    listed: S,
    converged: Convergence,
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
        let round = Round { idle, plan: decided.plan, listed, converged };
        let mut exercised = 0;
        for index in 0..self.rules.len() {
            let result = match self.rules[index].definition {
                RuleDefinition::Common(common) => self.common(common, &round)?,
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

    fn common(&mut self, common: Common, round: &Round<C::Store>) -> Result<RuleResult, String> {
        let (idle, converged) = (round.idle, round.converged);
        let wanted = &self.config.wanted[usize::from(idle.wanted)].1;
        // `speaks_of` limits only what the controller promises. The dangers are sought for every desired state.
        let is_danger = matches!(common, Common::Wedged | Common::Unbounded | Common::AnotherEnd);
        if !is_danger && !(self.config.permits.speaks_of)(wanted) {
            return Ok(RuleResult::NotApplicable);
        }

        Ok(match common {
            Common::EventuallyStable | Common::WithinRounds
                if !(self.config.permits.reaches_from)(wanted, &round.listed) =>
            {
                RuleResult::NotApplicable
            }
            // A world that is excused from reaching the goal must really have a schedule that misses it.
            Common::NoNeedlessExclusion if (self.config.permits.reaches_from)(wanted, &round.listed) => {
                RuleResult::NotApplicable
            }
            Common::NoNeedlessExclusion => RuleResult::of(Some(self.diverges(idle)?.is_none()), Vec::new),
            Common::EventuallyStable => match self.diverges(idle)? {
                None => RuleResult::Exercised,
                Some(acts) => RuleResult::Decided(acts),
            },
            // `EventuallyStable` reports a missed goal.
            Common::WithinRounds if converged.end != End::Goal => RuleResult::NotApplicable,
            Common::WithinRounds => {
                self.most_rounds = self.most_rounds.max(converged.rounds);
                if converged.rounds <= self.config.rounds {
                    RuleResult::Exercised
                } else {
                    RuleResult::Decided(self.acts_until_settled(idle)?)
                }
            }
            Common::Idempotent => self.idempotent(idle, round.plan)?,
            Common::InterruptedSameEnd if !(self.config.permits.same_end_from)(wanted, &round.listed) => {
                RuleResult::NotApplicable
            }
            Common::InterruptedSameEnd => self.compare_ends(round, Interruptions::Claimed)?,
            Common::AnotherEnd => self.compare_ends(round, Interruptions::All)?,
            Common::OneActionPerRow => {
                RuleResult::of(one_row_twice(self.plans.plan(round.plan)), || vec![LoopStep::List])
            }
            Common::EndsBeforeStarts => RuleResult::of(ends_late(self.plans.plan(round.plan)), || vec![LoopStep::List]),
            Common::UnlistedUntouched => RuleResult::of(self.touches_unlisted(round), || vec![LoopStep::List]),
            Common::Wedged => {
                let is_still = self.after_pending_work(idle)? == idle && self.round(idle)? == idle;
                RuleResult::of(is_still.then_some(converged.end == End::Wedged), Vec::new)
            }
            Common::Unbounded => self.endless_repair(idle, round.plan)?,
        })
    }

    /// Seeks an interruption that changes the final state. An empty plan has nothing to interrupt.
    fn compare_ends(&mut self, round: &Round<C::Store>, considered: Interruptions) -> Result<RuleResult, String> {
        Ok(match self.another_end(round.idle, &round.converged, considered)? {
            None if self.plans.first(round.plan).is_none() => RuleResult::NotApplicable,
            None => RuleResult::Exercised,
            Some(acts) => RuleResult::Decided(acts),
        })
    }

    /// Checks that a round does not repeat a step of the round before it.
    fn idempotent(&mut self, idle: IdleState, plan: u32) -> Result<RuleResult, String> {
        if self.plans.first(plan).is_none() {
            return Ok(RuleResult::NotApplicable);
        }
        let after = self.round(idle)?;
        let listed = self.rows.listed(&after.rows);
        let again = self.plans.decide(self.config, &mut self.rows, listed, after.wanted, after.memory)?;
        let (first, second) = (self.plans.plan(plan), self.plans.plan(again.plan));
        if second.steps.iter().any(|step| first.steps.iter().any(|done| done.says == step.says)) {
            let mut acts = self.acts_of_round(idle)?;
            acts.push(LoopStep::List);
            return Ok(RuleResult::Decided(acts));
        }
        Ok(RuleResult::Exercised)
    }

    /// Returns whether the plan addresses a row that exists and was not listed.
    fn touches_unlisted(&self, round: &Round<C::Store>) -> Option<bool> {
        let (rows, listed) = (&round.idle.rows, self.rows.listed(&round.idle.rows));
        if *rows == listed {
            return None;
        }
        let commands = self.plans.plan(round.plan).steps.iter().flat_map(|step| &step.commands);
        Some(commands.map(|command| self.rows.command(*command).row).any(|row| rows[row] != listed[row]))
    }

    /// Seeks a fault that leads back to this world after the round has repaired it, so that both can repeat forever.
    fn endless_repair(&mut self, idle: IdleState, plan: u32) -> Result<RuleResult, String> {
        // A repair is a step for a row that stays.
        if !self.plans.plan(plan).steps.iter().any(|step| step.row.is_some() && !step.ends) {
            return Ok(RuleResult::NotApplicable);
        }
        let repaired = self.round(idle)?;
        let faults: Vec<u16> = self.others.iter().filter(|it| !it.carries_on).map(|it| it.command).collect();
        for fault in faults {
            let (rows, _) = self.rows.step(&repaired.rows, fault)?;
            if rows != repaired.rows && (IdleState { rows, ..repaired }) == idle {
                let mut acts = self.acts_of_round(idle)?;
                acts.push(LoopStep::Happens(fault));
                return Ok(RuleResult::Decided(acts));
            }
        }
        Ok(RuleResult::Exercised)
    }

    fn claim(&mut self, claim_index: usize, round: &Round<C::Store>) -> Result<RuleResult, String> {
        let claim = &self.config.claims[claim_index];
        match claim.moment {
            // `judge_step` evaluates these claims in the middle of a round.
            Moment::Begins | Moment::BeginsAsListed => Ok(RuleResult::NotApplicable),
            Moment::Plans => {
                let seen = self.seen(round.idle.wanted, &round.listed, round.plan, None);
                Ok(RuleResult::of((claim.weigh)(&seen), || vec![LoopStep::List]))
            }
            Moment::Ends => {
                let after = self.round(round.idle)?;
                let listed = self.rows.store(&self.rows.listed(&after.rows))?;
                let condition = (claim.weigh)(&self.seen(after.wanted, &listed, round.plan, None));
                let acts = if condition == Some(true) { self.acts_of_round(round.idle)? } else { Vec::new() };
                Ok(RuleResult::of(condition, || acts))
            }
        }
    }

    /// Builds the observation that the condition of a claim reads.
    pub(super) fn seen<'s>(
        &'s self,
        wanted: u8,
        listed: &'s C::Store,
        plan: u32,
        begins: Option<Position>,
    ) -> Seen<'s, C> {
        let steps = self.plans.plan(plan).steps.iter().map(|step| SeenStep {
            says: &step.says,
            row: step.row.map(|row| self.rows.text(row)),
            ends: step.ends,
        });
        let known = &self.config.wanted[self.part_of(wanted)];
        let wanted = &self.config.wanted[usize::from(wanted)].1;
        let breaks = self.plans.plan(plan).breaks.as_deref();
        let begins = begins.map(|position| {
            let command = self.rows.command(self.plans.command(position));
            (usize::from(position.step), &command.typed)
        });
        Seen { wanted, known, listed, planned_on: None, breaks, steps: steps.collect(), begins }
    }
}

/// Returns whether two steps address the same row. `None` for plans that address fewer than two rows.
fn one_row_twice(plan: &Plan) -> Option<bool> {
    let rows: Vec<usize> = plan.steps.iter().filter_map(|step| step.row).collect();
    let is_twice = |(index, row): (usize, &usize)| rows[..index].contains(row);
    (rows.len() > 1).then(|| rows.iter().enumerate().any(is_twice))
}

/// Returns whether a step that ends a row follows one that does not. `None` for plans without both kinds.
fn ends_late(plan: &Plan) -> Option<bool> {
    let has = |ends| plan.steps.iter().any(|step| step.ends == ends);
    (has(true) && has(false)).then(|| !plan.steps.is_sorted_by_key(|step| !step.ends))
}
