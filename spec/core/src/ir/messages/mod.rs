//! Lowers messages to rows, which every search and every export understands.
//!
//! A message lies in a *slot*, a row of a hidden entity. An outcome that emits the event fills a free slot. A command
//! with `from` gets two more inputs, which choose a slot and say whether this is a repeat, and reads the others from
//! that slot. If no such delivery is possible, its last outcome answers. Declared ids stay as they are.
//!
//! Nothing here executes a step. The functions build guards ([`Expr`]) and changes, which a search evaluates later. So
//! a `bool` is a fact about the declaration, and an `Expr` is one about a world. Every change here must keep this:
//!
//! - Entities, inputs and outcomes are only appended.
//! - `all` and `any` evaluate their parts in order, and reading an absent row or field is an error. So the part that
//!   establishes presence comes before the part that reads.
//! - The changes of a step read the world before it, and no two of them may select the same row.
//!
//! | module | job |
//! |---|---|
//! | `hidden`, `mailbox` | the hidden entities, and the fields of a slot |
//! | `expressions` | short forms of guards and changes |
//! | `emission`, `homes` | fill the slots |
//! | `delivery` | decides which message may be delivered, and records that it was accepted |
//! | `transaction` | executes the service's commands from one event together |

mod delivery;
mod emission;
mod expressions;
mod hidden;
mod homes;
mod mailbox;
mod transaction;

#[cfg(feature = "interpreter")]
pub(crate) use hidden::{OPEN, WAITING};
pub(crate) use mailbox::QueueFields;

use super::{
    Command, Effect, EntityId, Expr, Fairness, LoweredSystem, Outcome, OutcomeId, Role, RuleBody, StateId, System,
};
use crate::ir::build::{all, any, not};
use mailbox::{Mailbox, Outbox};
use std::sync::Arc;

/// The name of the outcome that stands for no step.
const NO_MESSAGE: &str = "no message";

/// The messages of a command with `from`.
#[derive(Clone, Debug)]
#[cfg_attr(not(feature = "interpreter"), expect(dead_code, reason = "only the interpreter reads some fields"))]
pub struct Inbox {
    /// The entity of the slots. Its first fields are the inputs of the command. All commands from one event of the
    /// service share their slots, which then have the inputs of one command after another.
    pub slots: EntityId,
    /// The entity of the keys: it has a row for each key of the bound, which records that a message did not fit.
    pub keys: EntityId,
    /// The number of declared inputs. The input with this index chooses the slot, and the next one is true for a repeat.
    pub inputs: usize,
    /// A condition on inputs and rows: the delivery is no repeat, and no earlier message holds it back.
    pub is_owed: Expr,
    /// The field of a slot that has the first input.
    pub(crate) first_field: usize,
    /// The fields that order the messages, if the service emits them.
    pub(crate) queue: Option<QueueFields>,
    /// True if the outbox itself executes the command.
    pub(crate) is_routed: bool,
    /// The entity that says whether a transaction is open, if any event has several such commands.
    pub(crate) transaction: Option<EntityId>,
}

impl Inbox {
    /// The state of the keys after a message has found no free slot.
    pub const FULL: StateId = StateId(1);
    /// The state of the keys after a message to a row that the bound lacks.
    pub const STRAY: StateId = StateId(2);
    /// The state of the keys after a rejection that undoes other commands, and that was not certain before them.
    pub const ROLLED_BACK: StateId = StateId(3);
    /// The states of the keys after a message did not fit.
    pub const LOST: [StateId; 3] = [Self::FULL, Self::STRAY, Self::ROLLED_BACK];
    /// The state of the keys after a message has found no free slot, but an equal one in the queue of its row. That one
    /// stands for it: from then on the messages of this inbox can be repeated.
    #[doc(hidden)]
    pub const MERGED: StateId = StateId(4);

    /// Returns true if the messages pass through the outbox of the service.
    #[doc(hidden)]
    #[must_use]
    pub fn is_ordered(&self) -> bool {
        self.queue.is_some()
    }

    /// Returns true if the outbox itself executes the command, so that each message takes effect once.
    #[doc(hidden)]
    #[must_use]
    pub fn is_routed(&self) -> bool {
        self.is_routed
    }
}

impl Command {
    /// Returns true for the last outcome of a command with an [`Inbox`]: the inputs choose no message. No real command
    /// corresponds to such a step. The other commands of such a system have this outcome too. It answers while
    /// a transaction is open, and after a message was lost.
    #[must_use]
    pub fn lacks_message(&self, outcome: OutcomeId) -> bool {
        self.outcome(outcome).role == Role::Idle
    }

    /// Adds a last outcome that [stands for no step](Self::lacks_message).
    pub fn add_idle_outcome(&mut self) {
        self.restrict_to(&Expr::ALWAYS);
    }

    /// Lets the outcomes answer only under a condition, and adds one that stands for no step.
    pub(crate) fn restrict_to(&mut self, condition: &Expr) {
        for outcome in &mut self.outcomes {
            outcome.guard = Some(all(std::iter::once(condition.clone()).chain(outcome.guard.take())));
        }

        let last = OutcomeId(self.outcomes.len());
        let idle = self.with_only_guard(condition.clone()).outcomes.remove(0);
        let name = hidden::named(NO_MESSAGE, self.name.at);
        let wire = NO_MESSAGE.to_owned();
        self.outcomes.push(Outcome { name, wire, role: Role::Idle, guard: None, effect: Effect::Keep, ..idle });
        self.answers.states.iter_mut().chain([&mut self.answers.absent]).for_each(|answers| answers.push(last));
    }
}

impl System {
    /// Returns true for an entity that [holds messages](super::Entity::is_hidden), here or in a lowered form of this system.
    #[must_use]
    pub fn is_hidden(&self, entity: EntityId) -> bool {
        self.entities.get(entity.0).is_none_or(|entity| entity.is_hidden)
    }

    /// Returns true if messages were lowered to rows.
    #[must_use]
    pub fn has_hidden_entities(&self) -> bool {
        // They come after the declared ones.
        self.entities.last().is_some_and(|entity| entity.is_hidden)
    }

    /// The system that a check explores: a command with `from` is executed only for an emitted event.
    ///
    /// # Panics
    /// If this is already the inside of a [`LoweredSystem`].
    #[must_use]
    pub fn with_messages(self) -> LoweredSystem {
        assert!(!self.has_hidden_entities(), "a lowered system was taken for the declared one");

        // A service alone lacks the senders of its messages.
        if self.whole.is_some() || self.commands.iter().all(|command| command.from.is_none()) {
            return LoweredSystem::without_messages(self);
        }

        let mut system = LoweredSystem::new(Arc::new(self.clone()), self);
        let outbox = Outbox::add_to(&mut system);
        for mailbox in &outbox.mailboxes {
            for receiver in &mailbox.receivers {
                delivery::receive(&mut system, &outbox, mailbox, receiver);
            }
        }
        emission::record(&mut system, &outbox);
        transaction::isolate(&mut system, &outbox);

        // The runs after a lost message decide nothing, and there are far more of them than before it.
        let is_running = not(any([outbox.is_in_transaction(), outbox.has_lost()]));
        for command in system.commands.iter_mut().filter(|command| command.inbox.is_none()) {
            command.restrict_to(&is_running);
        }

        // Without a clock, a limit on the delay excludes no order of steps.
        if !system.uses_time() {
            system.bounds.iter_mut().for_each(|bound| bound.delay.fill(None));
        }

        let lost_or_merged = [&Inbox::LOST[..], &[Inbox::MERGED]].concat();
        for rule in &mut system.rules {
            if let RuleBody::Run(body) = &mut rule.body {
                // A run that has left the bound is no counterexample, and must not hide one. The report says so.
                let bound_rows = usize::from(body.entity.is_some());
                let is_beyond_bound = outbox.has_keys_in(&lost_or_merged, bound_rows);
                body.goal = any([is_beyond_bound, body.goal.clone()]);
                body.fair.extend(outbox.mailboxes.iter().flat_map(fair_deliveries));
            }
        }
        system
    }
}

/// Lists the assumptions that each message is delivered in the end. The commands of one transaction count as one.
fn fair_deliveries(mailbox: &Mailbox) -> Vec<Fairness> {
    let mut assumptions: Vec<_> = mailbox.called().map(|receiver| Fairness::weak(receiver.command)).collect();

    let routed: Vec<_> = mailbox.routed().map(|receiver| (receiver.command, None)).collect();
    if !routed.is_empty() {
        assumptions.push(Fairness { strong: false, of: routed, any_row: false });
    }
    assumptions
}
