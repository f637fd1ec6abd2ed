//! Executes the *acts* of a controller's loop, which are the edges of its search: each is a [`LoopStep`].
//!
//! `List` begins a *round*, and sets the world's `position` to the first command of the plan. `Issues` executes that
//! command, or `Fails` loses it. Between any two acts, another actor's command `Happens`, or the user `Wants` another
//! state. After the last command, `position` is `None` again, and the controller is between rounds.
//!
//! A plan is a list of *steps*, each a list of commands. If a command is lost or refused, the rest of its step is
//! skipped, and the plan goes on with the next step.

use super::Controller;
use super::explore::Explorer;
use super::plans::{DecisionInput, PlannedRound};
use super::world::{Codes, CommandNumber, EMPTY_MEMORY, IdleState, LoopStep, Position, World};

/// The result of a command of the controller.
pub(super) struct Issued {
    pub(super) rows: Codes,
    pub(super) is_accepted: bool,
    /// The position at which the plan goes on; `None` at its end.
    pub(super) next: Option<Position>,
}

impl<C: Controller> Explorer<'_, C> {
    /// The acts to try in a world.
    pub(super) fn acts(&self, world: &World) -> Vec<LoopStep> {
        let own: &[LoopStep] = match world.position {
            None if self.config.bound.stale => &[LoopStep::List, LoopStep::ListStale, LoopStep::Crash],
            None => &[LoopStep::List, LoopStep::Crash],
            Some(_) => &[LoopStep::Issues, LoopStep::Fails, LoopStep::Crash],
        };
        // A loop can consist of independent parts, each with its own desired states. A run keeps to one part.
        let wants = self.part_of(world.wanted).filter_map(|wanted| u8::try_from(wanted).ok()).map(LoopStep::Wants);
        let happens = self.others.iter().map(|other| LoopStep::Happens(other.command));
        own.iter().copied().chain(wants).chain(happens).collect()
    }

    /// Executes an act. Returns `None` if it is impossible in this world, or is no listing and changes nothing.
    pub(super) fn execute(&mut self, world: &World, act: LoopStep) -> Result<Option<World>, String> {
        let after = match (act, world.position) {
            (LoopStep::List, _) => return self.begin_round(world, self.rows.listed(&world.rows)).map(Some),
            (LoopStep::ListStale, _) => return self.begin_stale_round(world),
            (LoopStep::Happens(command), _) => self.after_other_actor(world, command)?,
            (LoopStep::Wants(wanted), _) => Some(World { wanted, ..*world }),
            (LoopStep::Issues, Some(position)) => {
                let issued = self.issue(&world.rows, position)?;
                Some(World { rows: issued.rows, ..*world }.at(issued.next))
            }
            (LoopStep::Fails, Some(position)) => self.with_one_more_fault(world.at(self.plans.next_step(position))),
            (LoopStep::Issues | LoopStep::Fails, None) => None,
            (LoopStep::Crash, _) => {
                Some(World { memory: EMPTY_MEMORY, position: None, previous_listing: None, planned_on: None, ..*world })
            }
        };
        Ok(after.filter(|after| after != world))
    }

    /// Executes the controller's command at a position. The environment refuses one that takes a resource of another row.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration, or there are more than 64 resources.
    pub(super) fn issue(&mut self, rows: &Codes, position: Position) -> Result<Issued, String> {
        let command = self.plans.command(position);
        let (after, answer) = self.rows.step(rows, command)?;
        if self.takes_held_resource(self.rows.command(command).row, rows, &after)? {
            return Ok(Issued { rows: *rows, is_accepted: false, next: self.plans.next_step(position) });
        }

        let next = if answer.accepted { self.plans.next_command(position) } else { self.plans.next_step(position) };
        Ok(Issued { rows: after, is_accepted: answer.accepted, next })
    }

    /// Returns what the controller decides if it lists the rows of a world between two rounds.
    pub(super) fn decide(&mut self, idle: IdleState) -> Result<PlannedRound, String> {
        let input = DecisionInput { listed: self.rows.listed(&idle.rows), wanted: idle.wanted, memory: idle.memory };
        self.plans.decide(self.config, &mut self.rows, input)
    }

    /// Executes a command of another actor. Returns `None` for a fault that the bound does not allow.
    fn after_other_actor(&mut self, world: &World, command: CommandNumber) -> Result<Option<World>, String> {
        let after = World { rows: self.rows.after(&world.rows, command)?, ..*world };
        // A command that *continues* finishes work that was begun. Any other counts as a fault.
        let is_fault = self.continuing_commands().all(|continuing| continuing != command);
        Ok(if is_fault { self.with_one_more_fault(after) } else { Some(after) })
    }

    /// Counts one more fault. Returns `None` if the bound allows no more.
    fn with_one_more_fault(&self, world: World) -> Option<World> {
        match self.config.bound.faults {
            None => Some(world),
            Some(most) if world.faults < most => Some(World { faults: world.faults + 1, ..world }),
            Some(_) => None,
        }
    }

    /// Begins a round with the listing of the previous one. Returns `None` if there is none, or a fresh one is the same.
    fn begin_stale_round(&mut self, world: &World) -> Result<Option<World>, String> {
        let Some(stale) = world.previous_listing else { return Ok(None) };
        if stale == self.rows.listed(&world.rows) {
            return Ok(None);
        }

        let after = self.begin_round(world, stale)?;

        // The world remembers the stale listing during the plan, but only if a rule about the controller reads it.
        let has_plan = after.position.is_some();
        let planned_on = if has_plan && self.keeps_listing { Some(stale) } else { None };
        Ok(Some(World { planned_on, ..after }))
    }

    /// Begins a round in which the controller sees these rows.
    fn begin_round(&mut self, world: &World, listed: Codes) -> Result<World, String> {
        let input = DecisionInput { listed, wanted: world.wanted, memory: world.memory };
        let decided = self.plans.decide(self.config, &mut self.rows, input)?;

        // The next round can see the rows as they are at this moment, whichever listing this round has used.
        let previous_listing = if self.config.bound.stale { Some(self.rows.listed(&world.rows)) } else { None };
        Ok(World { memory: decided.memory, previous_listing, ..*world }.at(self.plans.first(decided.plan)))
    }
}
