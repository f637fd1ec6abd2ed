//! Evaluates claims at [`Moment::Begins`]: a step of a plan starts a new row after an earlier step failed to end a row.
//! No other step is observed when it begins.
//!
//! For example, the plan is "stop the container `a`, then start a new one", and the stop fails. These claims are
//! evaluated when the start begins, while `a` still exists.
//!
//! A *claim* is a rule of one controller, and describes a bad case, such as "two containers run at once". A world
//! *exercises* a claim that applies to it, and the report counts these worlds. A `Position` names the next command: its
//! plan, the step in that plan, and the command in that step.

use super::Controller;
use super::explore::Explorer;
use super::judge::{RuleResult, RuleSet};
use super::rules::{Moment, RuleDefinition, Seen};
use super::world::{ABSENT, LoopStep, Position, World};

impl<C: Controller> Explorer<'_, C> {
    /// Evaluates these claims where a step starts a new row although an earlier step of the same plan failed to end its
    /// row.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn judge_step(&mut self, world_id: u32, world: &World, position: Position) -> Result<(), String> {
        if !self.begins_after_failed_end(world, position) {
            return Ok(());
        }

        // This only tries the command, and leaves the world as it is.
        let is_accepted = self.issue(&world.rows, position)?.is_accepted;
        // A claim sees the rows that the controller would list now. One at `BeginsAsListed` also reads the rows on
        // which the plan was based, if that listing was stale.
        let listed = self.rows.listed_store(&world.rows)?;
        let planned_on = world.planned_on.map(|planned_on| self.rows.store(&planned_on)).transpose()?;

        let mut exercised = RuleSet::default();
        for index in 0..self.rules.len() {
            let RuleDefinition::Claim(claim_index) = self.rules[index].definition else { continue };
            let claim = &self.config.claims[claim_index];
            if matches!(claim.moment, Moment::Begins | Moment::BeginsAsListed) {
                let observation = self.seen(world.wanted, &listed, position.plan, Some(position));
                let observation = Seen { planned_on: planned_on.as_ref(), ..observation };
                // `weigh` says whether the bad case occurs, and is `None` if the claim does not apply. A refused
                // command starts nothing, so it is no bad case.
                let occurs = (claim.weigh)(&observation).map(|holds| holds && is_accepted);
                let result = RuleResult::of(occurs, || vec![LoopStep::Issues]);
                if result.applies() {
                    exercised.insert(index);
                }
                self.keep_bad_case(index, world_id, result);
            }
        }
        self.count_exercised(exercised);
        Ok(())
    }

    /// Returns true if a step begins to make a new row while one exists that an earlier step should have ended.
    fn begins_after_failed_end(&self, world: &World, position: Position) -> bool {
        let is_first_command = position.command == 0;
        let makes_new_row = self.plans.step(position).row.is_none();

        let earlier_steps = &self.plans.plan(position.plan).steps[..usize::from(position.step)];
        let mut rows_to_end = earlier_steps.iter().filter(|step| step.ends).filter_map(|step| step.row);
        is_first_command && makes_new_row && rows_to_end.any(|row| world.rows[row] != ABSENT)
    }
}
