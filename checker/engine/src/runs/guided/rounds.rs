//! Appends repetitions of a stretch to a path.
//!
//! Each round of `Invite, Accept` adds a member, and so brings `count(active) <= 10` closer to being false. The rounds
//! go on as long as they make such progress. Each step offers the path to the pool of kept paths.
//!
//! A step is adjusted to the path in three ways before it is taken:
//!
//! 1. An echo follows its field again: `Receive(seq: 5)` becomes `Receive(seq: 6)` once the row has `last_seq = 5`.
//! 2. A step that went to the same row as the step before it does so again. In `Deliver(7), Accept(7)`, the delivery may
//!    go to row 8 in this round. Then `Accept` goes to row 8 too.
//! 3. `adapt_and_offer` waits until a timer is due. If a delivery changes nothing, it delivers another message to the
//!    same command, which is how a delivery gets to another row.

use super::GuidedSearch;
use super::pool::Path;
use super::stretch::Stretch;
use super::trial::StepGain;
use crate::simulation::RunStep;
use crate::simulation::tenants::share_tenant;

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Repeats a stretch until a round changes nothing, or `max_idle_rounds` consecutive rounds have been idle. A round
    /// is idle if it shows nothing new, and brings the sides of no comparison closer.
    pub(super) fn repeat_while_closer(
        &mut self,
        path: &mut Path<'a>,
        stretch: &mut Stretch<'a>,
        max_idle_rounds: usize,
    ) {
        let mut idle_rounds = 0;
        while idle_rounds < max_idle_rounds && self.has_budget() && self.has_goals() {
            let taken = self.take_round(path, stretch);
            if !taken.iter().any(|step| step.has_effect) {
                return;
            }
            idle_rounds = if taken.iter().any(|step| step.gain.is_new_or_closer()) { 0 } else { idle_rounds + 1 };
        }
    }

    /// Takes a stretch once, and returns the results of the steps that were possible.
    pub(super) fn take_round(&mut self, path: &mut Path<'a>, stretch: &mut Stretch<'a>) -> Vec<StepGain> {
        let mut taken: Vec<StepGain> = Vec::new();
        for (position, mut step) in stretch.next_round(&path.end).into_iter().enumerate() {
            stretch.apply_echoes(position, &mut step, &path.end.world);
            // If the previous step was not possible, this is about the last step of the round that was.
            let has_last_step_changed_world = taken.last().is_some_and(|last| last.has_effect);
            if stretch.shares_row_with_previous(position) && has_last_step_changed_world {
                self.address_last_row(&mut step, path);
            }
            taken.extend(self.adapt_and_offer(path, step));
        }
        taken
    }

    /// Sends a client's command to the row that a path has addressed last, if that is of its entity.
    pub(super) fn address_last_row(&self, step: &mut RunStep, path: &Path<'a>) {
        let system = self.runs.setting.declared_system;
        if let RunStep::Command(id, input) = step
            && let [RunStep::Command(last_id, last_input)] = &self.pool.last_steps(path, 1)[..]
            && let [command, last] = [*id, *last_id].map(|id| system.command(id))
            && command.from.is_none()
            && command.entity == last.entity
        {
            input.0[command.key_input].clone_from(&last_input.0[last.key_input]);
            share_tenant(system, *id, input);
        }
    }
}
