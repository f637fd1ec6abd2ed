//! Evaluates every rule in one world.

use super::Controller;
use super::convergence::{Convergence, End};
use super::explore::Explorer;
use super::plans::Plan;
use super::rules::{Common, Moment, Seen, SeenStep, What};
use super::world::{IdleState, LoopStep, Position, World};

/// The result of a rule in one world.
pub(super) enum RuleResult {
    /// The rule does not apply to this world.
    Nothing,
    /// The rule applies and is not decided here.
    Exercised,
    /// The rule is decided: an invariant is broken, or a hazard is found. The acts demonstrate it.
    Decided(Vec<LoopStep>),
}

impl RuleResult {
    /// Converts the result of a claim's condition; the acts demonstrate it where the condition holds.
    pub(super) fn of(condition: Option<bool>, acts: impl FnOnce() -> Vec<LoopStep>) -> Self {
        match condition {
            None => Self::Nothing,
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
    pub(super) fn judge(&mut self, number: u32, world: &World) -> Result<(), String> {
        match world.position {
            None => self.judge_idle(number, world.idle()),
            Some(position) => self.judge_step(number, world, position),
        }
    }

    /// Evaluates the rules in a world between two rounds. The number of remaining faults does not influence the result,
    /// so worlds that differ only in it share one.
    fn judge_idle(&mut self, number: u32, idle: IdleState) -> Result<(), String> {
        if let Some(exercised) = self.convergences.judged.get(&idle) {
            let exercised = *exercised;
            self.count(exercised);
            return Ok(());
        }
        let listed = self.rows.listed(&idle.rows);
        let decided = self.plans.decide(self.config, &mut self.rows, listed, idle.wanted, idle.memory)?;
        let listed = self.rows.store(&listed)?;
        let converged = self.settle(idle)?;
        let round = Round { idle, plan: decided.plan, listed, converged };
        let mut exercised = 0;
        for index in 0..self.rules.len() {
            let result = match self.rules[index].what {
                What::Common(common) => self.common(common, &round)?,
                What::Claim(place) => self.claim(place, &round)?,
            };
            exercised |= self.note(index, number, result);
        }
        self.convergences.judged.insert(idle, exercised);
        self.count(exercised);
        Ok(())
    }

    /// Records the result of a rule. Returns the rule's bit if the rule was exercised.
    pub(super) fn note(&mut self, index: usize, number: u32, result: RuleResult) -> u64 {
        match result {
            RuleResult::Nothing => return 0,
            RuleResult::Exercised => {}
            RuleResult::Decided(acts) => {
                let tally = &mut self.tallies[index];
                tally.decided.get_or_insert((number, acts));
            }
        }
        1 << index
    }

    pub(super) fn count(&mut self, exercised: u64) {
        for (index, tally) in self.tallies.iter_mut().enumerate() {
            tally.exercised += exercised >> index & 1;
        }
    }

    fn common(&mut self, common: Common, round: &Round<C::Store>) -> Result<RuleResult, String> {
        let (idle, converged) = (round.idle, round.converged);
        let wanted = &self.config.wanted[usize::from(idle.wanted)].1;
        let is_danger = matches!(common, Common::Wedged | Common::Unbounded | Common::AnotherEnd);
        if !is_danger && !(self.config.permits.speaks_of)(wanted) {
            return Ok(RuleResult::Nothing);
        }

        Ok(match common {
            Common::EventuallyStable | Common::WithinRounds
                if !(self.config.permits.reaches_from)(wanted, &round.listed) =>
            {
                RuleResult::Nothing
            }
            Common::NothingSpared if (self.config.permits.reaches_from)(wanted, &round.listed) => RuleResult::Nothing,
            Common::NothingSpared => RuleResult::of(Some(self.diverges(idle)?.is_none()), Vec::new),
            Common::EventuallyStable => match self.diverges(idle)? {
                None => RuleResult::Exercised,
                Some(acts) => RuleResult::Decided(acts),
            },
            Common::WithinRounds if converged.end != End::Goal => RuleResult::Nothing,
            Common::WithinRounds => {
                self.most_rounds = self.most_rounds.max(converged.rounds);
                self.unless(converged.rounds <= self.config.rounds, idle)?
            }
            Common::Idempotent => self.idempotent(idle, round.plan)?,
            Common::InterruptedSameEnd if !(self.config.permits.same_end_from)(wanted, &round.listed) => {
                RuleResult::Nothing
            }
            Common::InterruptedSameEnd | Common::AnotherEnd => match self.another_end(idle, &converged, is_danger)? {
                None if self.plans.first(round.plan).is_none() => RuleResult::Nothing,
                None => RuleResult::Exercised,
                Some(acts) => RuleResult::Decided(acts),
            },
            Common::OneActionPerRow => {
                RuleResult::of(one_row_twice(self.plans.plan(round.plan)), || vec![LoopStep::List])
            }
            Common::EndsBeforeStarts => RuleResult::of(ends_late(self.plans.plan(round.plan)), || vec![LoopStep::List]),
            Common::UnlistedUntouched => RuleResult::of(self.touches_unlisted(round), || vec![LoopStep::List]),
            Common::Wedged => {
                let is_still = self.carried_on(idle)? == idle && self.round(idle)? == idle;
                RuleResult::of(is_still.then_some(converged.end == End::Wedged), Vec::new)
            }
            Common::Unbounded => self.unbounded(idle, round.plan)?,
        })
    }

    /// Decides the rule, with the acts up to the final state, unless it holds.
    fn unless(&mut self, holds: bool, idle: IdleState) -> Result<RuleResult, String> {
        Ok(if holds { RuleResult::Exercised } else { RuleResult::Decided(self.acts_of_rest(idle)?) })
    }

    /// Checks that a round does not repeat a step of the round before it.
    fn idempotent(&mut self, idle: IdleState, plan: u32) -> Result<RuleResult, String> {
        if self.plans.first(plan).is_none() {
            return Ok(RuleResult::Nothing);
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

    /// Returns whether some fault, after its repair, leads back to the same world when it occurs again.
    fn unbounded(&mut self, idle: IdleState, plan: u32) -> Result<RuleResult, String> {
        // A repair is a step for a row that stays.
        if !self.plans.plan(plan).steps.iter().any(|step| step.row.is_some() && !step.ends) {
            return Ok(RuleResult::Nothing);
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

    fn claim(&mut self, place: usize, round: &Round<C::Store>) -> Result<RuleResult, String> {
        let claim = &self.config.claims[place];
        match claim.moment {
            Moment::Begins | Moment::BeginsAsListed => Ok(RuleResult::Nothing),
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
