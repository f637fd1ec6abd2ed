//! Lists the steps that are possible in a world.
//!
//! A command is executed *at once*, or is *issued* and then *in flight* until a later step executes it. Commands are
//! given by their indices in the bound.

use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, InFlightCommand, SystemState};
use crate::step::lockstep::Lockstep;
use crate::subject::eventual_views;
use selvedge_spec::interpret::{self, World};

impl Lockstep {
    /// Lists the steps that are possible in a world, given the indices of the commands to use, in ascending order.
    ///
    /// The steps come in this order:
    ///
    /// 1. commands that are executed at once;
    /// 2. updates of views that lag;
    /// 3. commands that are issued, if the bound allows one more in flight to their row;
    /// 4. executions of commands in flight.
    ///
    /// With `reads`, the sender copies inputs from the addressed row, so it sends the command only with the values that
    /// the row has. After the `until` of the bound, only the commands that a liveness rule relies on remain.
    #[must_use]
    pub fn actions(&self, world: &SystemState, commands: &[usize]) -> Vec<Action> {
        let has_reads = self.system.commands.iter().any(|command| !command.reads.is_empty());
        let needs_rows = has_reads || self.rules.end_of_runs.is_some();
        // If the rows cannot be read, neither `reads` nor `until` removes a step.
        let observed = if needs_rows { self.subject.observe_at(&world.store, world.now()).ok() } else { None };
        let rows = observed.as_ref().map(|observed| &observed.rows);
        let mut actions = self.command_actions(rows, &world.in_flight, commands);

        if rows.is_some_and(|rows| self.has_run_ended(rows)) {
            actions.retain(|action| self.rules.goes_on(self.commands[action.command as usize].0));
        }
        if self.subject.lags() {
            let end_of_at_once = actions.partition_point(|action| action.way == Delivery::AtOnce);
            actions.splice(end_of_at_once..end_of_at_once, eventual_views(&self.system).map(Action::project));
        }
        actions
    }

    /// Returns true if the bound has an `until`, and it holds.
    fn has_run_ended(&self, rows: &World) -> bool {
        let Some(end) = &self.rules.end_of_runs else { return false };
        interpret::Scope::world(&self.system, rows).holds(end).is_ok_and(|holds| holds)
    }

    /// Lists those of the [`Lockstep::actions`] that issue or execute a command. The rows matter only for `reads`.
    pub(crate) fn command_actions(
        &self,
        rows: Option<&World>,
        in_flight: &[InFlightCommand],
        commands: &[usize],
    ) -> Vec<Action> {
        let at_once = commands.iter().filter(|command| self.can_be_sent(**command, rows));
        let mut actions: Vec<Action> =
            at_once.map(|command| Action::send(CommandIndex::new(*command), Delivery::AtOnce)).collect();

        if self.max_in_flight.iter().all(|max| *max == 0) {
            return actions;
        }

        let issued = commands.iter().filter(|command| self.can_be_issued(**command, rows, in_flight));
        actions.extend(issued.map(|command| Action::send(CommandIndex::new(*command), Delivery::Issued)));

        for (index, waiting) in in_flight.iter().enumerate() {
            if commands.binary_search(&(waiting.command as usize)).is_ok() {
                actions.push(Action::send(waiting.command_index(), Delivery::Late(index)));
            }
        }
        actions
    }

    /// Returns false if the command with this index `reads` an input whose value differs from that in its row.
    fn can_be_sent(&self, index: usize, rows: Option<&World>) -> bool {
        let (id, input) = &self.commands[index];
        let command = self.system.command(*id);
        command.reads.is_empty() || rows.is_none_or(|rows| interpret::can_be_sent(command, rows, input))
    }

    /// Returns true if the command with this index can join those in flight. The delivery of a message never does.
    fn can_be_issued(&self, index: usize, rows: Option<&World>, in_flight: &[InFlightCommand]) -> bool {
        let (entity, key) = self.addressed_row(index);
        let to_same_row =
            in_flight.iter().filter(|flight| self.addressed_row(flight.command as usize) == (entity, key));
        let is_delivery = self.system.command(self.commands[index].0).inbox.is_some();
        !is_delivery && self.can_be_sent(index, rows) && to_same_row.count() < self.max_in_flight[entity.0]
    }
}
