//! Evaluates the claims about the beginning of a plan's step.

use super::Controller;
use super::explore::Explorer;
use super::judge::RuleResult;
use super::rules::{Moment, Seen, What};
use super::world::{LoopStep, Position, World};

impl<C: Controller> Explorer<'_, C> {
    /// Evaluates these claims where a step starts a new row although an earlier step of the same plan failed to end its
    /// row.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn judge_step(&mut self, number: u32, world: &World, position: Position) -> Result<(), String> {
        let is_begin = position.command == 0 && self.plans.step(position).row.is_none();
        let earlier = &self.plans.plan(position.plan).steps[..usize::from(position.step)];
        let is_there = |row: Option<usize>| row.is_some_and(|row| world.rows[row] != 0);
        if !is_begin || !earlier.iter().any(|step| step.ends && is_there(step.row)) {
            return Ok(());
        }
        // A command that the environment refuses does not begin the step.
        let begins = self.issue(&world.rows, self.plans.command(position))?.1;
        let listed = self.rows.store(&self.rows.listed(&world.rows))?;
        let on = world.on.map(|on| self.rows.store(&on)).transpose()?;
        let mut exercised = 0;
        for index in 0..self.rules.len() {
            let What::Claim(place) = self.rules[index].what else { continue };
            let claim = &self.config.claims[place];
            if matches!(claim.moment, Moment::Begins | Moment::BeginsAsListed) {
                let seen = self.seen(world.wanted, &listed, position.plan, Some(position));
                let seen = Seen { planned_on: on.as_ref(), ..seen };
                let condition = (claim.weigh)(&seen).map(|is_so| is_so && begins);
                let result = RuleResult::of(condition, || vec![LoopStep::Issues]);
                exercised |= self.note(index, number, result);
            }
        }
        self.count(exercised);
        Ok(())
    }
}
