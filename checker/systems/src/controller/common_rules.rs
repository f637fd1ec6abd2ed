//! Evaluates the [`Common`] rules, which every loop has, in a world between two rounds.
//!
//! In a *round*, the controller lists the rows, makes a plan and issues its commands; between rounds it is *idle*. Its
//! *goal* is that the listed rows satisfy the desired (`wanted`) state. An *act* is a [`LoopStep`], and a broken rule
//! comes with the acts that demonstrate it.
//!
//! A condition describes the bad case, as an `Option<bool>`: `Some(true)` breaks a rule or shows a hazard, and `None`
//! means that the rule does not apply. A *hazard* is a bad case that the loop admits to have, in its `permits`. The
//! check must find it, and the permits exempt the worlds with that hazard from the rules that it would break.

use super::Controller;
use super::convergence::End;
use super::explore::Explorer;
use super::interruptions::Interruptions;
use super::judge::{NextRound, RuleResult};
use super::plans::Plan;
use super::rules::Common;
use super::world::{IdleState, LoopStep};

impl<C: Controller> Explorer<'_, C> {
    /// Evaluates one rule.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn common_rule(&mut self, rule: Common, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        if !self.is_required(rule, round) {
            return Ok(RuleResult::NotApplicable);
        }

        let listing = || vec![LoopStep::List];
        Ok(match rule {
            // `diverges` seeks a schedule without faults that misses the goal.
            Common::EventuallyStable => self.diverges(round.idle)?.map_or(RuleResult::Passed, RuleResult::BadCase),
            // A world that is excused from reaching the goal must really have such a schedule.
            Common::NoNeedlessExclusion => {
                let always_reaches_goal = self.diverges(round.idle)?.is_none();
                RuleResult::of(Some(always_reaches_goal), Vec::new)
            }
            Common::WithinRounds => self.within_rounds(round)?,
            Common::Idempotent => self.idempotent(round)?,
            // An interruption is a crash or a failed command. This rule says that none changes the final state, as long
            // as `same_end_from` selects the worlds before and after it.
            Common::InterruptedSameEnd => self.compare_ends(round, Interruptions::WithSameEndPromised)?,
            // This is the matching hazard: some interruption, in any world, does change the final state.
            Common::AnotherEnd => self.compare_ends(round, Interruptions::All)?,
            Common::OneActionPerRow => RuleResult::of(one_row_twice(self.plans.plan(round.plan)), listing),
            Common::EndsBeforeStarts => RuleResult::of(ends_late(self.plans.plan(round.plan)), listing),
            Common::UnlistedUntouched => RuleResult::of(self.touches_unlisted(round), listing),
            Common::Wedged => self.wedged(round)?,
            Common::Unbounded => self.endless_repair(round)?,
        })
    }

    /// Returns false if the loop's permits exempt this world from a rule.
    fn is_required(&self, rule: Common, round: &NextRound<C::Store>) -> bool {
        let permits = &self.config.permits;
        let wanted = self.config.desired_state(round.idle.wanted);
        let makes_promises = || (permits.speaks_of)(wanted);
        let must_reach_goal = || (permits.reaches_from)(wanted, &round.listed);
        match rule {
            Common::EventuallyStable | Common::WithinRounds => makes_promises() && must_reach_goal(),
            Common::NoNeedlessExclusion => makes_promises() && !must_reach_goal(),
            Common::InterruptedSameEnd => makes_promises() && (permits.same_end_from)(wanted, &round.listed),
            Common::Idempotent | Common::OneActionPerRow | Common::EndsBeforeStarts | Common::UnlistedUntouched => {
                makes_promises()
            }
            // These dangers are sought for every desired state.
            Common::Wedged | Common::Unbounded | Common::AnotherEnd => true,
        }
    }

    /// Checks that the goal is reached in no more rounds than the loop claims.
    fn within_rounds(&mut self, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        // `EventuallyStable` reports a missed goal.
        if round.converged.end != End::Goal {
            return Ok(RuleResult::NotApplicable);
        }

        self.most_rounds = self.most_rounds.max(round.converged.rounds);
        if round.converged.rounds <= self.config.rounds {
            return Ok(RuleResult::Passed);
        }
        Ok(RuleResult::BadCase(self.acts_until_settled(round.idle)?))
    }

    /// Checks that the loop has not stopped short of its goal, as it has if the controller leaves a paused container in
    /// place for ever. Only a world in which the loop has stopped counts, so that the reported path leads all the way
    /// there.
    fn wedged(&mut self, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        let idle = round.idle;
        // Pending work is what other actors have begun, such as the start of a container.
        let has_stopped = self.after_pending_work(idle)? == idle && self.after_round(idle)? == idle;
        if !has_stopped {
            return Ok(RuleResult::NotApplicable);
        }

        let misses_goal = round.converged.end == End::Wedged;
        Ok(RuleResult::of(Some(misses_goal), Vec::new))
    }

    /// Seeks an interruption that changes the final state. An empty plan has nothing to interrupt.
    fn compare_ends(&mut self, round: &NextRound<C::Store>, considered: Interruptions) -> Result<RuleResult, String> {
        Ok(match self.another_end(round.idle, &round.converged, considered)? {
            None if self.plans.is_empty(round.plan) => RuleResult::NotApplicable,
            None => RuleResult::Passed,
            Some(acts) => RuleResult::BadCase(acts),
        })
    }

    /// Checks that a round does not repeat a step of the round before it. Two steps are the same if they have the same
    /// description (`says`), such as `start w/0`.
    fn idempotent(&mut self, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        let NextRound { idle, plan, .. } = *round;
        if self.plans.is_empty(plan) {
            return Ok(RuleResult::NotApplicable);
        }
        let after = self.after_round(idle)?;
        let again = self.decide(after)?;

        let first = self.plans.plan(plan);
        let second = self.plans.plan(again.plan);
        if second.steps.iter().any(|step| first.steps.iter().any(|done| done.says == step.says)) {
            let mut acts = self.acts_of_round(idle)?;
            acts.push(LoopStep::List);
            return Ok(RuleResult::BadCase(acts));
        }
        Ok(RuleResult::Passed)
    }

    /// Returns whether the plan addresses a row that exists and was not listed.
    fn touches_unlisted(&self, round: &NextRound<C::Store>) -> Option<bool> {
        // Both arrays have the content of each row. They differ only where a row exists and the listing lacks it.
        let actual = round.idle.rows;
        let listed = self.rows.listed(&actual);
        if actual == listed {
            return None;
        }

        let is_unlisted = |row: usize| actual[row] != listed[row];
        let commands = self.plans.plan(round.plan).steps.iter().flat_map(|step| &step.commands);
        let mut addressed_rows = commands.map(|command| self.rows.command(*command).row);
        Some(addressed_rows.any(is_unlisted))
    }

    /// Seeks a fault that leads back to this world after the round has repaired it, so that both can repeat forever.
    fn endless_repair(&mut self, round: &NextRound<C::Store>) -> Result<RuleResult, String> {
        let NextRound { idle, plan, .. } = *round;
        // A repair is a step for a row that stays.
        if !self.plans.plan(plan).steps.iter().any(|step| step.row.is_some() && !step.ends) {
            return Ok(RuleResult::NotApplicable);
        }
        let repaired = self.after_round(idle)?;
        // A fault is a command of another actor that does not finish pending work.
        let faults: Vec<_> = self.others.iter().filter(|it| !it.carries_on).map(|it| it.command).collect();
        for fault in faults {
            let rows = self.rows.after(&repaired.rows, fault)?;
            if rows != repaired.rows && (IdleState { rows, ..repaired }) == idle {
                let mut acts = self.acts_of_round(idle)?;
                acts.push(LoopStep::Happens(fault));
                return Ok(RuleResult::BadCase(acts));
            }
        }
        Ok(RuleResult::Passed)
    }
}

/// Returns whether two steps address the same row. `None` for plans that address fewer than two rows.
fn one_row_twice(plan: &Plan) -> Option<bool> {
    let rows: Vec<usize> = plan.steps.iter().filter_map(|step| step.row).collect();
    let is_twice = |(index, row): (usize, &usize)| rows[..index].contains(row);
    if rows.len() > 1 { Some(rows.iter().enumerate().any(is_twice)) } else { None }
}

/// Returns whether a step that ends a row follows one that does not. `None` for plans without both kinds.
fn ends_late(plan: &Plan) -> Option<bool> {
    let first_other = plan.steps.iter().position(|step| !step.ends)?;
    let last_end = plan.steps.iter().rposition(|step| step.ends)?;
    Some(last_end > first_other)
}
