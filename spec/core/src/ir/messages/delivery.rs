//! Lets a command deliver the messages of its slots, as a worker of the outbox does.
//!
//! A worker takes the first message of a row's queue. It passes the message to the outside commands. When they have all
//! accepted it, it executes the commands of the service and deletes the message, in one transaction. After a failure it
//! starts again.
//!
//! [`mailbox`](super::mailbox) defines *routed* and *called* receivers, *copies* and *merged* messages. One step delivers
//! one copy to one receiver. If it is no repeat and the receiver accepts, exactly one of these changes the slot:
//!
//! | other receivers are left | more copies wait | change |
//! |---|---|---|
//! | yes | | `note_acceptance` sets the flag of this receiver |
//! | no | yes | `start_next_copy` counts down, and clears all flags |
//! | no | no | `leave_queue`: the message is *settled* |
//!
//! The guard, `is_possible`, must allow every run of the real outbox, or a proof would miss some.
//!
//! A delivery *as repeat* is one that nobody owes, and that brings the end of its message no nearer:
//!
//! - a called command gets a message that it has accepted before;
//! - a called command gets the first message, but the worker misses the answer. This matters only if the command can
//!   reject the next attempt: otherwise it is the same as an answer and a repeat;
//! - one of an unknown number of copies is delivered, and the number stays unknown;
//! - a routed command gets a message again, in place of one that was merged with it;
//! - a routed command rejects, and gets another turn in the same transaction.

use super::expressions::{CHANGED, IN_CHANGE, change_each, column, constant, input, is_in, key, number, read, same};
use super::hidden::{ACCEPT, AGAIN, DELETE, DONE, SEND_AGAIN, field};
use super::mailbox::{Mailbox, Outbox, QueueFields, Receiver};
use super::{Inbox, transaction};
use crate::ir::build::{all, any, compare, compute, not};
use crate::ir::{
    Arithmetic, Comparison, Effect, Expr, Field, FieldId, Literal, LoweredSystem, Path, RelatedChange, Root, RuleBody,
    Slot, SpanId, Step, System, Type, ValueExpr,
};

/// The delivery to one receiver, of the slot that its input chooses.
#[derive(Clone, Copy)]
pub(super) struct Delivery<'a> {
    pub(super) outbox: &'a Outbox,
    pub(super) mailbox: &'a Mailbox,
    pub(super) receiver: &'a Receiver,
}

/// Turns a command with `from` into a delivery.
pub(super) fn receive(system: &mut LoweredSystem, outbox: &Outbox, mailbox: &Mailbox, receiver: &Receiver) {
    let delivery = Delivery { outbox, mailbox, receiver };
    let is_possible = delivery.is_possible(system.as_declared());
    let id = receiver.command;
    let key = receiver.key_input;

    // The key stays an input, because it addresses the row. All other inputs come from the slot.
    let slot = delivery.slot();
    let mut read_slot = |path: &mut Path| {
        if path.steps[0] != Step::Input(key) {
            redirect_input(path, &slot, receiver);
        }
    };
    for rule in &mut system.rules {
        if let RuleBody::Step(body) = &mut rule.body
            && body.command == Some(id)
        {
            body.condition.edit_paths(&mut read_slot);
        }
    }

    let command = &mut system.commands[id.0];
    let at = command.name.at;
    for outcome in &mut command.outcomes {
        outcome.edit_paths(&mut read_slot);
        let changes = if outcome.is_rejection() { delivery.on_rejection(at) } else { delivery.on_acceptance(at) };
        outcome.also.extend(changes);
    }
    command.restrict_to(&is_possible);

    for (index, input) in command.inputs.iter_mut().enumerate() {
        input.optional = index != key;
    }
    // `Receiver::slot_input` and `Receiver::is_repeat` rely on this order.
    let required = |name, ty| Field { optional: false, ..field(name, ty, at) };
    command.inputs.extend([required("the message", Type::Int), required("as repeat", Type::Bool)]);
    command.inbox = Some(delivery.inbox());

    for bound in &mut system.bounds {
        let domains = &mut bound.inputs[id.0];
        for (index, values) in domains.iter_mut().enumerate() {
            if index != key {
                *values = vec![None];
            }
        }
        domains.push(bound.keys[mailbox.slots.0].iter().cloned().map(Some).collect());
        domains.push([false, true].map(|it| Some(Literal::Bool(it))).into());
    }
}

/// Lets a path that reads an input of a receiver read it from a slot.
pub(super) fn redirect_input(path: &mut Path, slot: &Root, receiver: &Receiver) {
    if let (Root::Input, Step::Input(index)) = (&path.root, path.steps[0]) {
        path.root = slot.clone();
        path.steps[0] = Step::Slot(Slot::Field(FieldId(receiver.fields.start + index)));
    }
}

impl Delivery<'_> {
    pub(super) fn slot(self) -> Root {
        self.mailbox.chosen(self.receiver)
    }

    fn inbox(self) -> Inbox {
        Inbox {
            slots: self.mailbox.slots,
            keys: self.receiver.keys,
            inputs: self.receiver.fields.len(),
            is_owed: all([self.slot_exists(), self.receiver.is_regular(), self.is_ready(), self.is_addressed()]),
            first_field: self.receiver.fields.start,
            queue: self.mailbox.queue.clone(),
            is_routed: self.receiver.is_routed,
            transaction: self.outbox.transaction,
        }
    }

    /// The condition that the command addresses the row that the message names.
    fn is_addressed(self) -> Expr {
        let key = self.receiver.key_input;
        same(column(&self.slot(), self.receiver.fields.start + key), input(key))
    }

    /// The condition that the message waits for this receiver, and for nothing before it.
    fn is_ready(self) -> Expr {
        let slot = self.slot();
        let mut parts = vec![self.mailbox.is_next(&slot), not(self.receiver.has_accepted(&slot))];
        if self.receiver.is_routed {
            parts.extend(self.mailbox.called().map(|called| called.has_accepted(&slot)));
        }
        all(parts)
    }

    /// The condition that all other receivers have accepted the current copy.
    pub(super) fn is_last(self) -> Expr {
        let others = self.mailbox.receivers.iter().filter(|other| other.command != self.receiver.command);
        all(others.map(|other| other.has_accepted(&self.slot())))
    }

    /// The condition under which the declared outcomes answer.
    fn is_possible(self, declared: &System) -> Expr {
        if self.receiver.is_routed { self.can_route(declared) } else { self.can_call() }
    }

    /// The condition that the outbox can execute a routed command.
    fn can_route(self, declared: &System) -> Expr {
        let Self { outbox, mailbox, receiver } = self;
        let slot = self.slot();
        let turn = transaction::turn(self, declared);

        // Only the last receiver counts a copy down, so only its repeat can leave an unknown number as it is.
        let ends_uncounted_copy = all([self.is_last(), mailbox.is_uncounted(&slot)]);
        let delivers_copy = any([receiver.is_regular(), ends_uncounted_copy]);
        let decides = all([delivers_copy, turn.decides]);
        let is_put_off = all([receiver.is_repeat(), turn.is_put_off]);
        let takes_turn = all([self.is_ready(), any([decides, is_put_off])]);

        let stands_for_merged = all([constant(mailbox.can_merge()), receiver.is_repeat(), self.was_accepted()]);
        let is_allowed = any([takes_turn, stands_for_merged]);
        all([self.slot_exists(), is_allowed, self.is_addressed(), turn.is_free, not(outbox.has_lost())])
    }

    /// The condition that a called command can get the message.
    fn can_call(self) -> Expr {
        let Self { outbox, mailbox, receiver } = self;
        let slot = self.slot();

        let may_miss_answer = constant(receiver.can_reject && mailbox.queue.is_some());
        let has_cause_to_repeat = any([may_miss_answer, receiver.has_accepted(&slot), mailbox.is_uncounted(&slot)]);
        let repeats_while_waiting = all([mailbox.is_next(&slot), has_cause_to_repeat]);
        let as_repeat = all([receiver.is_repeat(), any([self.was_accepted(), repeats_while_waiting])]);

        let as_regular = all([receiver.is_regular(), self.is_ready()]);
        let is_allowed = any([as_regular, as_repeat]);
        all([
            self.slot_exists(),
            not(outbox.is_in_transaction()),
            is_allowed,
            self.is_addressed(),
            not(outbox.has_lost()),
        ])
    }

    fn slot_exists(self) -> Expr {
        Expr::Exists(self.slot(), true)
    }

    /// The condition that the slot keeps an accepted message for its repeats.
    fn was_accepted(self) -> Expr {
        is_in(&self.slot(), &[DONE, AGAIN])
    }

    /// The condition that an accepting outcome takes the slot out of its queue.
    pub(super) fn settles(self) -> Expr {
        let mut parts = vec![self.receiver.is_regular(), self.is_last()];
        if let Some(queue) = &self.mailbox.queue {
            let is_last_copy = compare(Comparison::Eq, read(&self.slot(), queue.copies), number(1));
            parts.push(is_last_copy);
        }
        all(parts)
    }

    /// The condition that a bound row is the chosen slot.
    pub(super) fn is_chosen(self, slot: &Root) -> Expr {
        same(key(slot), self.receiver.slot_input())
    }

    /// A change of the chosen slot, which happens only under a condition.
    fn change_slot(self, condition: Expr, effect: Effect, at: SpanId) -> RelatedChange {
        change_each(self.mailbox.slots, all([self.is_chosen(&CHANGED), condition]), effect, at)
    }

    /// The changes that record an acceptance. The rest of the queue moves up in [`emission`](super::emission).
    fn on_acceptance(self, at: SpanId) -> Vec<RelatedChange> {
        let Some(queue) = &self.mailbox.queue else {
            return vec![self.change_slot(self.settles(), Effect::Move(ACCEPT), at)];
        };

        let mut changes = self.leave_queue(queue, at);
        changes.push(self.start_next_copy(queue, at));
        changes.extend(self.note_acceptance(at));
        changes.extend(self.end_uncounted_copy(at));
        changes.extend(transaction::on_acceptance(self, at));
        changes
    }

    /// The changes that settle the message. Its slot becomes free, unless the message can be repeated.
    ///
    /// Only what a repeat or a rule reads stays in the slot, so that worlds do not differ by their past.
    fn leave_queue(self, queue: &QueueFields, at: SpanId) -> Vec<RelatedChange> {
        let Self { mailbox, receiver, .. } = self;
        let bookkeeping: Vec<_> = queue.fields().chain(mailbox.acceptance_fields()).collect();
        let mut changes = Vec::new();
        let mut settles = self.settles();

        // After a merge a routed command gets repeats too, so the slot keeps its inputs.
        if receiver.is_routed && mailbox.can_merge() {
            let has_merged = receiver.has_keys_in(&[Inbox::MERGED], IN_CHANGE);
            let keep = self.change_slot(all([settles.clone(), has_merged.clone()]), Effect::Move(ACCEPT), at);
            changes.push(keep.clearing(bookkeeping.clone()));
            settles = all([settles, not(has_merged)]);
        }

        let unread_inputs = mailbox.routed().filter(|it| !it.is_watched).flat_map(|it| it.fields.clone());
        let effect = Effect::Move(if mailbox.has_called() { ACCEPT } else { DELETE });
        changes.push(self.change_slot(settles, effect, at).clearing(unread_inputs.chain(bookkeeping)));
        changes
    }

    /// The change after the last receiver has accepted a copy that is not the last.
    fn start_next_copy(self, queue: &QueueFields, at: SpanId) -> RelatedChange {
        let Self { outbox, mailbox, receiver } = self;
        let has_more = all([receiver.is_regular(), self.is_last(), not(self.settles())]);
        let one_fewer = outbox.stored(compute(Arithmetic::Sub, read(&CHANGED, queue.copies), number(1)));
        let effect = if mailbox.has_called() { Effect::Move(SEND_AGAIN) } else { Effect::Update };

        self.change_slot(has_more, effect, at)
            .setting([(queue.copies, one_fewer)])
            .clearing(mailbox.acceptance_fields())
    }

    /// The change after which the copy waits only for the other receivers; `None` if there are none.
    fn note_acceptance(self, at: SpanId) -> Option<RelatedChange> {
        let flag = self.receiver.accepted?;
        let others_are_left = all([self.receiver.is_regular(), not(self.is_last())]);

        let change = self.change_slot(others_are_left, Effect::Update, at);
        Some(change.setting([(flag, ValueExpr::Literal(Literal::Bool(true)))]).setting(transaction::mark(self)))
    }

    /// The change after a routed command has accepted a repeat: the receivers start again, and the count stays.
    fn end_uncounted_copy(self, at: SpanId) -> Option<RelatedChange> {
        let flags = self.mailbox.acceptance_fields();
        if !self.receiver.is_routed || flags.is_empty() {
            return None;
        }
        Some(self.change_slot(self.receiver.is_repeat(), Effect::Update, at).clearing(flags))
    }

    /// The changes that record a failed attempt.
    fn on_rejection(self, at: SpanId) -> Vec<RelatedChange> {
        let Self { outbox, mailbox, receiver } = self;
        let mut changes = Vec::from_iter(transaction::on_rejection(self, at));

        // The next attempt passes the message to the outside commands again, and they may reject it this time. If none
        // can, that is a repeat like any other.
        let others: Vec<_> = mailbox.called().filter(|other| other.command != receiver.command).collect();
        if others.iter().any(|other| other.can_reject) {
            let fails = all([receiver.is_regular(), not(outbox.is_in_transaction())]);
            let flags = others.iter().filter_map(|other| other.accepted);
            changes.push(self.change_slot(fails, Effect::Update, at).clearing(flags));
        }
        changes
    }
}
