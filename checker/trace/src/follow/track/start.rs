//! Starts a machine at its first command. The short form `machine` adds the command `New` implicitly, so the logged
//! program may have no such command. The row is then assumed to be as `New` would have left it.

use super::Tracker;
use crate::line::{LogLine, LogRecord};
use selvedge_spec::ir::CommandId;

/// The command `New` of a machine.
const NEW: CommandId = CommandId(0);

impl Tracker<'_> {
    /// Creates the machine that a command addresses, unless it exists or the log shows creations.
    pub(crate) fn start_machine(&mut self, line: &LogLine) {
        let setup = self.setup;
        let LogRecord::Command(exchange) = &line.record else { return };
        if !setup.is_machine {
            return;
        }
        self.habits.shows_creations |= exchange.command == NEW;

        // A store rejects commands for a machine that it does not have yet.
        let key = exchange.key(setup.system);
        let is_refused = exchange
            .reply
            .as_ref()
            .is_some_and(|reply| setup.system.command(reply.command).outcome(reply.outcome).role.is_implicit());
        if self.habits.shows_creations || is_refused || !self.knowledge.is_absent(exchange.entity, key) {
            return;
        }

        let rows = setup.explainer.created(exchange.entity, key, line.window.last);
        self.knowledge.put_one_of(setup.system, exchange.entity, key, rows);
        self.assumptions.has_started_machine = true;
    }
}
