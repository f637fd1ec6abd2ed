//! Tries each command as the next step after a promising path, and lets the messages and timers after that path happen.
//!
//! The methods here return no path, because taking a step also offers the result to the pool of kept paths.
//! `take_exactly` takes a step as it is. `take_adapted` first waits until a timer is due, and it replaces a message
//! that changes nothing by one that is waiting. Each attempt works on a copy of the path.

use super::GuidedSearch;
use super::features::FeatureKind;
use super::pool::Path;
use crate::runs::acceleration::accelerate;
use crate::simulation::{PossibleDelivery, RunStep, Simulation};
use selvedge_spec::interpret::{Input, due_at};
use selvedge_spec::ir::CommandId;

/// The number of inputs with which each command is tried as the next step.
const DRAWS: usize = 4;

/// The maximum number of messages and timers that are let happen after a path.
const MAX_PENDING: usize = 8;

/// The maximum number of equal steps that let a counter run out.
const MAX_RUN_OUT: u64 = 1_000;

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Tries the next steps after a path. `kind` is that of the feature for which the pool has kept the path.
    pub(super) fn try_next_steps(&mut self, kept: &Path<'a>, kind: FeatureKind) {
        for id in (0..self.runs.setting.system.commands.len()).map(CommandId) {
            self.try_command(kept, id, kind);
        }
        self.let_pending_happen(&mut kept.clone());
    }

    /// Tries a command with several random inputs. The first that addresses an existing row is also tried with its
    /// numbers at the boundaries of the guards.
    fn try_command(&mut self, kept: &Path<'a>, id: CommandId, kind: FeatureKind) {
        // From here on, `next_command` draws only this command, or the delivery of a message. The restriction needs no
        // undoing, because each random variation begins by drawing a new style of inputs.
        self.inputs.keep_to([id].into_iter());

        let mut has_tried_boundaries = false;
        for draw in 0..DRAWS {
            let Some(mut step) = self.next_command(&kept.end) else { continue };
            if draw == 0 {
                self.address_last_row(&mut step, kept);
                self.try_on_last_row(kept, &step, kind);
            } else {
                self.take_adapted(&mut kept.clone(), step.clone());
            }

            if let RunStep::Command(drawn, input) = step
                && !has_tried_boundaries
                && self.addresses_row(&kept.end, drawn, &input)
            {
                has_tried_boundaries = true;
                for changed in self.inputs_at_boundaries(kept, drawn, &input) {
                    self.take_exactly(&mut kept.clone(), RunStep::Command(drawn, changed));
                }
            }
        }
    }

    /// Tries a step for the row that a path has addressed last. If the path was kept for a number in a row, the step is
    /// also repeated up to a limit.
    fn try_on_last_row(&mut self, kept: &Path<'a>, step: &RunStep, kind: FeatureKind) {
        let mut next = kept.clone();
        let has_effect = self.take_adapted(&mut next, step.clone()).is_some_and(|taken| taken.has_effect);
        if has_effect && kind == FeatureKind::Number {
            self.let_run_out(&mut next, step);
        }
    }

    /// Repeats a step that counts towards a limit until it has passed the limit. This carries the row's other numbers
    /// into its next state.
    fn let_run_out(&mut self, path: &mut Path<'a>, step: &RunStep) {
        let accelerated = accelerate(self.runs.setting.system, &path.end, std::slice::from_ref(step), MAX_RUN_OUT + 1);
        if let Some(rounds @ 2..=MAX_RUN_OUT) = accelerated.map(|alike| alike.count) {
            // After the equal rounds, one step may only meet the limit, and the next passes it.
            for _ in 0..rounds + 2 {
                self.take_exactly(path, step.clone());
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
            if !self.take_adapted(path, step).is_some_and(|taken| taken.has_effect) {
                return;
            }
        }
    }

    fn next_timer(&self, simulation: &Simulation<'_>) -> Option<RunStep> {
        let system = self.runs.setting.system;
        let (id, due) = simulation.timers().min_by_key(|(_, due)| *due)?;
        let command = system.command(id);
        let row = simulation.world.rows(command.entity).find(|row| due_at(system, id, row).ok() == Some(Some(due)))?;
        if command.inputs.len() == 1 { Some(RunStep::Command(id, Input(vec![Some(row.key.clone())]))) } else { None }
    }

    fn addresses_row(&self, simulation: &Simulation<'_>, id: CommandId, input: &Input) -> bool {
        let command = self.runs.setting.system.command(id);
        input.0[command.key_input].as_ref().is_some_and(|key| simulation.world.row(command.entity, key).is_some())
    }
}
