//! Tries each command as the next step after a promising path, and lets the messages and timers after that path happen.
//!
//! Each attempt works on a copy of the path, and offers it to the pool of kept paths.
//!
//! `take_and_offer` takes a step as it is. `adapt_and_offer` also lets a timer wait until it is due, and tries another
//! message if a delivery changes nothing.

use super::GuidedSearch;
use super::pool::Path;
use crate::runs::acceleration::accelerate;
use crate::runs::stored::addressed_row;
use crate::simulation::{PossibleDelivery, RunStep, Simulation};
use selvedge_spec::interpret::{Input, due_at};
use selvedge_spec::ir::CommandId;

/// The number of inputs with which each command is tried as the next step.
const DRAWS: usize = 4;

/// The maximum number of messages and timers that are let happen after a path.
const MAX_PENDING: usize = 8;

/// The maximum number of equal steps that let a counter run out.
const MAX_RUN_OUT: u64 = 1_000;

/// The number of times that a next step is sent to the row which the path has addressed last.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum NextStepRepeats {
    Once,
    /// If the step counts towards a limit, it is repeated until it has passed that limit.
    PastLimit,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    pub(super) fn try_next_steps(&mut self, kept: &Path<'a>, repeats: NextStepRepeats) {
        for id in (0..self.runs.setting.declared_system.commands.len()).map(CommandId) {
            self.try_command(kept, id, repeats);
        }
        self.let_pending_happen(&mut kept.clone());
    }

    /// Tries a command with several random inputs, or deliveries of messages in its place. The first step that
    /// addresses an existing row is also tried with its numbers at the boundaries of the guards.
    fn try_command(&mut self, kept: &Path<'a>, id: CommandId, repeats: NextStepRepeats) {
        let system = self.runs.setting.declared_system;
        // From here on, `next_command` draws only this command or a delivery. This style of drawing needs no undoing,
        // because each random variation of a path begins by choosing a new one.
        self.inputs.change_style_to_only([id].into_iter());

        let mut has_tried_boundaries = false;
        for draw in 0..DRAWS {
            let Some(mut step) = self.next_command(&kept.end) else { continue };
            if draw == 0 {
                self.address_last_row(&mut step, kept);
                self.try_with_repeats(kept, &step, repeats);
            } else {
                self.adapt_and_offer(&mut kept.clone(), step.clone());
            }

            if !has_tried_boundaries
                && let RunStep::Command(drawn, input) = step
                && addressed_row(system.command(drawn), &input, &kept.end.world).is_some()
            {
                has_tried_boundaries = true;
                for changed in self.inputs_at_boundaries(kept, drawn, &input) {
                    self.take_and_offer(&mut kept.clone(), RunStep::Command(drawn, changed));
                }
            }
        }
    }

    fn try_with_repeats(&mut self, kept: &Path<'a>, step: &RunStep, repeats: NextStepRepeats) {
        let mut next = kept.clone();
        let has_effect = self.adapt_and_offer(&mut next, step.clone()).is_some_and(|taken| taken.has_effect);
        if has_effect && repeats == NextStepRepeats::PastLimit {
            self.let_run_out(&mut next, step);
        }
    }

    /// Repeats a step that counts towards a limit until it has passed the limit. This carries the row's other numbers
    /// into its next state.
    fn let_run_out(&mut self, path: &mut Path<'a>, step: &RunStep) {
        let system = self.runs.setting.declared_system;
        // This counts the repetitions that take the same branches, without taking them. It looks one beyond the
        // maximum, to notice a limit that is too far away.
        let equal_rounds = accelerate(system, &path.end, std::slice::from_ref(step), MAX_RUN_OUT + 1);
        if let Some(rounds @ 2..=MAX_RUN_OUT) = equal_rounds.map(|equal| equal.count) {
            // After the equal rounds, one step may only meet the limit, and the next passes it.
            for _ in 0..rounds + 2 {
                self.take_and_offer(path, step.clone());
            }
        }
    }

    /// Delivers the messages that are owed, and else fires the next timer. That takes whatever is special about a row
    /// into the later states of its lifecycle.
    fn let_pending_happen(&mut self, path: &mut Path<'a>) {
        for _ in 0..MAX_PENDING {
            let owed = path.end.deliveries().into_iter().find(|delivery| delivery.is_owed);
            let Some(step) = owed.map(PossibleDelivery::into_step).or_else(|| self.next_timer(&path.end)) else {
                return;
            };
            if !self.adapt_and_offer(path, step).is_some_and(|taken| taken.has_effect) {
                return;
            }
        }
    }

    fn next_timer(&self, simulation: &Simulation<'_>) -> Option<RunStep> {
        let system = self.runs.setting.declared_system;
        let (id, due) = simulation.timers().min_by_key(|(_, due)| *due)?;
        let command = system.command(id);
        let row = simulation.world.rows(command.entity).find(|row| due_at(system, id, row).ok() == Some(Some(due)))?;
        let takes_only_key = command.inputs.len() == 1;
        if takes_only_key { Some(RunStep::Command(id, Input(vec![Some(row.key.clone())]))) } else { None }
    }
}
