//! Replays a saved path of a loop: the controller decides again, the generated code executes all commands, and each
//! step is compared with the saved one.
//!
//! A *loop* is a controller with its environment. In each *round*, the controller lists the rows, makes a plan and issues
//! its commands. A saved step is JSON with one key: the name of a command, or one of the names below.

use super::explore::Explorer;
use super::render::FAILS;
use super::world::{CommandNumber, LoopStep, World};
use super::{Controller, Loop};
use crate::replay::{Replayed, ReplayedStep, SavedPath, SavedStep, departure};
use selvedge_engine::declaration::Declaration;
use selvedge_spec::interpret::wire;
use std::sync::Arc;

/// The desired state changes.
const SAVED_WANTS: &str = "Want";
/// A round begins with the current rows.
const SAVED_LIST: &str = "Look";
/// A round begins with the listing of the previous round.
const SAVED_LIST_STALE: &str = "LookBack";
/// The controller restarts without its memory.
const SAVED_CRASH: &str = "Die";

impl<C: Controller> Loop<C> {
    /// Replays a path from a report on this loop.
    #[must_use]
    pub fn replay(&self, declaration: &Declaration, saved: &SavedPath) -> Replayed {
        let mut replayed = Replayed {
            steps: Vec::new(),
            ends: None,
            rows: None,
            explanation: None,
            subject: "the controller in its loop",
        };
        let taken = Explorer::new(self, &declaration.lowered)
            .and_then(|mut explorer| explorer.replay_steps(declaration, saved, &mut replayed));
        if let Err(reason_for_early_end) = taken {
            replayed.ends = Some(reason_for_early_end);
        }
        replayed
    }
}

impl<C: Controller> Explorer<'_, C> {
    /// # Errors
    /// The reason why the path cannot continue.
    fn replay_steps(
        &mut self,
        declaration: &Declaration,
        saved: &SavedPath,
        replayed: &mut Replayed,
    ) -> Result<(), String> {
        let mut world = *self.first()?.first().ok_or("there is no first world")?;
        for (number, step) in (1..).zip(&saved.steps) {
            let loop_step = self.decode_step(&world, step);
            let loop_step = loop_step.ok_or_else(|| format!("step {number} cannot come next there: {}", step.wire))?;
            // The bound on faults does not apply to a saved path.
            world.faults = 0;
            // `execute` returns no world for a step that is impossible or changes nothing. The replay goes on.
            let after = self.execute(&world, loop_step)?.unwrap_or(world);
            let step_report = self.describe_act(declaration, &world, loop_step, &after)?;
            let departures = departure(&step_report, step).into_iter().collect();
            replayed.steps.push(ReplayedStep { told: step_report, departures, breaks: Vec::new() });
            world = after;
        }
        replayed.rows = Some(Arc::new(self.rows.world(&world.rows)?));
        Ok(())
    }

    /// Decodes a saved step. Returns `None` if it cannot come next in this world.
    fn decode_step(&self, world: &World, step: &SavedStep) -> Option<LoopStep> {
        let (name, input) = step.wire.as_object()?.iter().next()?;
        let is_between_rounds = world.position.is_none();
        match name.as_str() {
            SAVED_WANTS => {
                let state = input.get("state")?.as_str()?;
                let wanted = self.config.wanted.iter().position(|(name, _)| name == state)?;
                u8::try_from(wanted).ok().map(LoopStep::Wants)
            }
            SAVED_LIST if is_between_rounds => Some(LoopStep::List),
            SAVED_LIST_STALE if is_between_rounds => Some(LoopStep::ListStale),
            SAVED_CRASH => Some(LoopStep::Crash),
            _ => self.decode_command(world, step),
        }
    }

    /// Recognises the next command of the controller's plan, or else a command of another actor.
    fn decode_command(&self, world: &World, step: &SavedStep) -> Option<LoopStep> {
        if world.position.is_some_and(|next| self.is_saved_as(self.plans.command(next), step)) {
            return Some(if step.outcome == FAILS { LoopStep::Fails } else { LoopStep::Issues });
        }
        let mut commands = self.others.iter().map(|other| other.command);
        commands.find(|command| self.is_saved_as(*command, step)).map(LoopStep::Happens)
    }

    /// Returns whether a saved step is this command.
    fn is_saved_as(&self, command: CommandNumber, step: &SavedStep) -> bool {
        let named = self.rows.command(command);
        wire::encode_command(&self.system, named.id, &named.input) == step.wire
    }
}
