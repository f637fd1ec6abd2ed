//! Refuses a loop that does not fit its declaration, or that the search cannot represent.

use super::explore::OtherActorCommand;
use super::rows::Rows;
use super::world::CommandNumber;
use super::{CommandOf, Controller, Loop};
use selvedge_spec::ir::{Outcome, System};

impl<C: Controller> Loop<C> {
    /// Checks that the declaration has the actors of the loop, and that its rows are independent. These actors are the
    /// controller (`agent`) and those that finish their work after faults stop (`carries_on`).
    pub(super) fn validate_for(&self, system: &System) -> Result<(), String> {
        for actor in self.carries_on.iter().chain([&self.agent]) {
            if !system.actors.iter().any(|declared| declared.name.text == **actor) {
                return Err(format!("the declaration has no actor `{actor}`"));
            }
        }

        // `Rows` executes a command on its own row alone.
        if let Some(command) = system.commands.iter().find(|it| it.outcomes.iter().any(Outcome::relates_rows)) {
            return Err(format!(
                "`{}` reads or changes a row that it does not address, and the check of a loop needs independent rows",
                command.name
            ));
        }
        Ok(())
    }

    /// Checks that there is a desired state (`wanted`), and that the index of each fits into a byte. If the loop has
    /// independent parts that are explored one by one, each must have equally many desired states.
    pub(super) fn validate_desired_states(&self) -> Result<(), String> {
        match self.wanted.len() {
            0 => return Err("nothing may be wanted".to_owned()),
            1..=256 => {}
            count => return Err(format!("{count} states may be wanted, and 256 is the most")),
        }

        let Some(parts) = &self.parts else { return Ok(()) };
        let divides_evenly = self.wanted.len().checked_rem(parts.count.into()) == Some(0);
        if !divides_evenly {
            return Err("the wanted states do not belong to the parts, equally many to each".to_owned());
        }
        Ok(())
    }

    /// Numbers the commands of the other actors, and checks that none is the controller's.
    pub(super) fn intern_other_commands(&self, rows: &mut Rows<C::Store>) -> Result<Vec<OtherActorCommand>, String> {
        let mut others = Vec::new();
        for command in &self.others {
            let number = rows.intern_command(command)?;
            let actor = rows.actor(number);
            let actor = actor.as_deref();
            if actor == Some(self.agent) {
                return Err(format!("{command:?} is the controller's, and happens only where it decides so"));
            }
            let carries_on = actor.is_some_and(|actor| self.carries_on.contains(&actor));
            others.push(OtherActorCommand { command: number, carries_on });
        }
        Ok(others)
    }

    /// Numbers a command that the controller issues, and checks that its actor is the controller's.
    pub(super) fn intern_own_command(
        &self,
        rows: &mut Rows<C::Store>,
        command: &CommandOf<C>,
    ) -> Result<CommandNumber, String> {
        let number = rows.intern_command(command)?;
        match rows.actor(number).as_deref() {
            Some(actor) if actor == self.agent => Ok(number),
            actor => Err(format!(
                "the controller issues {command:?}, which {} issues and not `{}`",
                actor.map_or("anybody".to_owned(), |actor| format!("`{actor}`")),
                self.agent
            )),
        }
    }
}
