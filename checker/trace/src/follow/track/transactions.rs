//! The transactions of the outbox in a log of commands. The service's commands from one event run together, and nobody
//! sees the rows between them. A log does not mark where a transaction ends, but it is open until each has its line.

use crate::line::Exchange;
use selvedge_spec::ir::{CommandId, System};
use std::collections::BTreeMap;

#[derive(Clone, Default)]
pub(super) struct Transactions {
    /// For each command, the number of open transactions that lack its line.
    lacking: BTreeMap<CommandId, u64>,
    /// True if the last line is one of a transaction that is still open.
    pub(super) is_within: bool,
    /// The rules over several rows that the rows after that line break, each with the line.
    pub(super) put_off: BTreeMap<usize, u64>,
}

impl Transactions {
    pub(super) fn is_any_open(&self) -> bool {
        !self.lacking.is_empty()
    }

    pub(super) fn lack(&self, command: CommandId) -> bool {
        self.lacking.contains_key(&command)
    }

    /// Records the line of a command.
    pub(super) fn add(&mut self, system: &System, exchange: &Exchange) {
        self.is_within = false;
        self.put_off.clear();
        let Some(event) = system.command(exchange.command).from.as_ref().and_then(|from| from.event) else { return };
        if exchange.reply.as_ref().is_some_and(|reply| reply.error.is_some()) {
            return;
        }

        let all = (0..system.commands.len()).map(CommandId);
        let mut siblings = all.filter(|id| *id != exchange.command && system.command(*id).comes_from(event));
        match self.lacking.remove(&exchange.command) {
            // No open transaction lacks this line, so it opens one.
            None => {
                for sibling in siblings.clone() {
                    *self.lacking.entry(sibling).or_default() += 1;
                }
            }
            Some(1) => {}
            Some(count) => {
                self.lacking.insert(exchange.command, count - 1);
            }
        }
        self.is_within = siblings.any(|sibling| self.lack(sibling));
    }
}
