//! The systems around the service, played by the interpreter.

use super::run::Run;
use super::store::{Event, receivers};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::CommandId;
use std::collections::BTreeMap;

/// A message that an outside command has emitted, for one of its receivers. Such messages have no order.
#[derive(Clone)]
pub(super) struct Webhook {
    pub(super) command: CommandId,
    pub(super) input: Input,
    pub(super) is_accepted: bool,
}

#[derive(Default)]
pub(super) struct Outside {
    pub(super) webhooks: Vec<Webhook>,
    /// The messages of the outbox that outside commands have accepted, by `seq` and command.
    pub(super) accepted: BTreeMap<(i64, CommandId), Input>,
}

impl Outside {
    /// Executes an outside command. Returns false if it rejects.
    pub(super) fn execute(&mut self, run: &mut Run, command: CommandId, input: Input) -> bool {
        let result = run.execute(command, input);
        run.observe();

        for event in result.event.iter().chain(result.more_events.iter().map(|more| &more.event)) {
            let new = receivers(&run.system, event).into_iter();
            self.webhooks.extend(new.map(|(command, input)| Webhook { command, input, is_accepted: false }));
        }
        result.error.is_none()
    }

    /// Passes a message of the outbox to each outside command that comes from its event. Returns true if all accept.
    pub(super) fn receive(&mut self, run: &mut Run, seq: i64, event: &Event) -> bool {
        let mut is_accepted = true;
        for (command, input) in receivers(&run.system, event) {
            if !run.system.is_outside(run.system.command(command).entity) {
                continue;
            }
            if self.execute(run, command, input.clone()) {
                self.accepted.insert((seq, command), input);
            } else {
                is_accepted = false;
            }
        }
        is_accepted
    }

    /// The indices of the webhooks that no attempt has delivered.
    pub(super) fn waiting(&self) -> Vec<usize> {
        (0..self.webhooks.len()).filter(|index| !self.webhooks[*index].is_accepted).collect()
    }
}
