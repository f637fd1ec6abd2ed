//! Infers the transactions of the outbox from a log of commands.
//!
//! The commands that one event sends to the service are *siblings*. They run in one transaction, so nobody sees the
//! rows between them. A log does not mark transactions: one is *open* until every sibling has had its line.
//!
//! For example, an event sends `Debit` and `Credit`. After the line of `Debit`, a rule about the total is false, and
//! that breach is *deferred*. If the next line is `Credit`, the breach is dropped. If an unrelated line comes first,
//! the caller gets the breach back and puts the rule in doubt.

use crate::line::Exchange;
use selvedge_spec::ir::{CommandId, System};
use std::collections::BTreeMap;

/// The number of the line that breaks each rule, by the rule's position in the declaration.
type DeferredBreaches = BTreeMap<usize, u64>;

#[derive(Clone, Default)]
pub(super) struct Transactions {
    /// For each command, the number of open transactions that lack its line.
    lacking: BTreeMap<CommandId, u64>,
    /// `Some`, at first empty, if the last line has left its transaction open. `None` while breaches count at once.
    deferred: Option<DeferredBreaches>,
}

impl Transactions {
    /// Returns true if both defer and doubt the same breaches from here on.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        let defers_same_rules = match (&self.deferred, &other.deferred) {
            (Some(ours), Some(theirs)) => ours.keys().eq(theirs.keys()),
            (None, None) => true,
            (Some(_), None) | (None, Some(_)) => false,
        };
        self.lacking == other.lacking && defers_same_rules
    }

    /// Returns true if any transaction lacks a line, even if other lines have come since.
    pub(super) fn is_any_open(&self) -> bool {
        !self.lacking.is_empty()
    }

    /// Returns true if the last line has left its transaction open, so that breaches are deferred.
    pub(super) fn is_deferring(&self) -> bool {
        self.deferred.is_some()
    }

    /// Returns true if an open transaction needs a line of this command.
    pub(super) fn awaits(&self, command: CommandId) -> bool {
        self.lacking.contains_key(&command)
    }

    /// Holds back the breach of a rule over several rows, if a sibling may still repair it. Returns true then.
    pub(super) fn try_defer(&mut self, rule: usize, line: u64) -> bool {
        let Some(deferred) = &mut self.deferred else { return false };
        deferred.entry(rule).or_insert(line);
        true
    }

    /// Stops deferring, and returns the deferred breaches. The transaction stays open: its other lines may follow.
    pub(super) fn leave(&mut self) -> DeferredBreaches {
        self.deferred.take().unwrap_or_default()
    }

    /// Records the line of a command. Drops the deferred breaches, since the rules are evaluated again after the line.
    pub(super) fn add(&mut self, system: &System, exchange: &Exchange) {
        self.deferred = None;
        // Only a command that an event sends has siblings.
        let Some(event) = system.command(exchange.command).from.as_ref().and_then(|from| from.event) else { return };
        // A rejected attempt is rolled back, so its message still waits. Only the accepted attempt counts.
        if exchange.is_rejected(system) {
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
            // Otherwise one transaction fewer lacks it. A count of 0 has no entry.
            Some(1) => {}
            Some(count) => {
                self.lacking.insert(exchange.command, count - 1);
            }
        }

        if siblings.any(|sibling| self.awaits(sibling)) {
            self.deferred = Some(DeferredBreaches::new());
        }
    }
}
