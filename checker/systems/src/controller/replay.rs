//! Replays a saved path of a loop: the controller decides again, the generated code executes all commands, and each
//! step is compared with the saved one.

use super::explore::Explorer;
use super::render::FAILS;
use super::world::{LoopStep, World};
use super::{Controller, Loop};
use crate::replay::{Replayed, ReplayedStep, SavedPath, SavedStep, departure};
use selvedge_engine::declaration::Declaration;
use selvedge_spec::interpret::wire;
use std::sync::Arc;

impl<C: Controller> Loop<C> {
    /// Replays a path from a report on this loop.
    #[must_use]
    pub fn replay(&self, declaration: &Declaration, saved: &SavedPath) -> Replayed {
        let mut replayed =
            Replayed { steps: Vec::new(), ends: None, rows: None, subject: "the controller in its loop" };
        let taken = Explorer::new(self, &declaration.system)
            .and_then(|mut explorer| explorer.replay_steps(declaration, saved, &mut replayed));
        if let Err(fault) = taken {
            replayed.ends = Some(fault);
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
            let act = self.act_of(&world, step);
            let act = act.ok_or_else(|| format!("step {number} cannot come next there: {}", step.wire))?;
            // The bound on faults does not apply to a saved path.
            world.faults = 0;
            let after = self.execute(&world, act)?.unwrap_or(world);
            let current = self.describe_act(declaration, &world, act, &after)?;
            let departures = departure(&current, step).into_iter().collect();
            replayed.steps.push(ReplayedStep { told: current, departures, breaks: Vec::new() });
            world = after;
        }
        replayed.rows = Some(Arc::new(self.rows.world(&world.rows)?));
        Ok(())
    }

    /// The act of a saved step, if it is possible in this world.
    fn act_of(&self, world: &World, step: &SavedStep) -> Option<LoopStep> {
        let (name, input) = step.wire.as_object()?.iter().next()?;
        match (name.as_str(), world.position) {
            ("Want", _) => {
                let state = input.get("state")?.as_str()?;
                let wanted = self.config.wanted.iter().position(|(name, _)| name == state)?;
                u8::try_from(wanted).ok().map(LoopStep::Wants)
            }
            ("Look", None) => Some(LoopStep::List),
            ("LookBack", None) => Some(LoopStep::ListStale),
            ("Die", _) => Some(LoopStep::Crash),
            (_, Some(position)) if self.is_saved_as(self.plans.command(position), step) => {
                Some(if step.outcome == FAILS { LoopStep::Fails } else { LoopStep::Issues })
            }
            _ => self
                .others
                .iter()
                .map(|other| other.command)
                .find(|other| self.is_saved_as(*other, step))
                .map(LoopStep::Happens),
        }
    }

    /// Returns whether a saved step is this command.
    fn is_saved_as(&self, command: u16, step: &SavedStep) -> bool {
        let named = self.rows.command(command);
        wire::encode_command(&self.system, named.id, &named.input) == step.wire
    }
}
