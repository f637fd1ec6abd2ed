//! Lets a command deliver the messages of its slots, as a worker of the outbox does.
//!
//! A worker takes the first message of a row's queue. It passes the message to the outside commands. When they have all
//! accepted it, it executes the commands of the service and deletes the message, in one transaction. After a failure it
//! starts again.
//!
//! A delivery *as repeat* is one that nobody owes, and that brings the end of its message no nearer:
//!
//! - a called command gets a message that it has accepted before;
//! - a called command gets the first message, but the worker misses the answer. This matters only if the command can
//!   reject the next attempt: otherwise it is the same as an answer and a repeat;
//! - one of an unknown number of copies is delivered, and the number stays unknown;
//! - a routed command gets a message again, in place of one that was merged with it;
//! - a routed command rejects, and gets another turn in the same transaction.

use super::expressions::{CHANGED, change_each, column, constant, input, is_in, key, number, read, same};
use super::hidden::{ACCEPT, AGAIN, DELETE, DONE, SEND_AGAIN, field};
use super::mailbox::{Mailbox, Outbox, Receiver};
use super::{Inbox, transaction};
use crate::internal::{all, any, compare, compute, not};
use crate::ir::{
    Arithmetic, Comparison, Effect, Expr, Field, FieldId, Literal, Path, RelatedChange, Root, RuleBody, Slot, SpanId,
    Step, System, Type, ValueExpr,
};

/// The delivery to one receiver, of the slot that its input chooses.
#[derive(Clone, Copy)]
pub(super) struct Delivery<'a> {
    pub(super) outbox: &'a Outbox,
    pub(super) mailbox: &'a Mailbox,
    pub(super) receiver: &'a Receiver,
}

/// Turns a command with `from` into a delivery.
pub(super) fn receive(system: &mut System, outbox: &Outbox, mailbox: &Mailbox, receiver: &Receiver) {
    let delivery = Delivery { outbox, mailbox, receiver };
    let is_possible = delivery.is_possible(system.as_declared());
    let id = receiver.command;
    let key = receiver.key_input;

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
        outcome.also.extend(if outcome.is_rejection() {
            delivery.on_rejection(at)
        } else {
            delivery.on_acceptance(at)
        });
    }
    command.restrict_to(&is_possible);

    let required = |name, ty| Field { optional: false, ..field(name, ty, at) };
    command.inputs.iter_mut().enumerate().for_each(|(index, input)| input.optional = index != key);
    command.inputs.extend([required("the message", Type::Int), required("as repeat", Type::Bool)]);
    command.inbox = Some(delivery.inbox());

    for bound in &mut system.bounds {
        let domains = &mut bound.inputs[id.0];
        domains.iter_mut().enumerate().filter(|(index, _)| *index != key).for_each(|(_, values)| *values = vec![None]);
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
        let exists = Expr::Exists(self.slot(), true);
        Inbox {
            slots: self.mailbox.slots,
            keys: self.receiver.keys,
            inputs: self.receiver.fields.len(),
            is_owed: all([exists, not(self.receiver.is_repeat()), self.is_ready(), self.is_addressed()]),
            first_field: self.receiver.fields.start,
            queue: self.mailbox.queue.clone(),
            is_routed: self.receiver.is_routed,
            transaction: self.outbox.transaction,
        }
    }

    fn is_addressed(self) -> Expr {
        let key = self.receiver.key_input;
        same(column(&self.slot(), self.receiver.fields.start + key), input(key))
    }

    /// The condition that the message waits for this receiver, and for nothing before it.
    fn is_ready(self) -> Expr {
        let slot = self.slot();
        let earlier = self.mailbox.called().filter(|_| self.receiver.is_routed);
        let parts = [self.mailbox.is_next(&slot), not(self.receiver.has_accepted(&slot))];
        all(parts.into_iter().chain(earlier.map(|called| called.has_accepted(&slot))))
    }

    /// The condition that all other receivers have accepted the current copy.
    pub(super) fn is_last(self) -> Expr {
        let others = self.mailbox.receivers.iter().filter(|other| other.command != self.receiver.command);
        all(others.map(|other| other.has_accepted(&self.slot())))
    }

    /// The condition under which the declared outcomes answer.
    fn is_possible(self, declared: &System) -> Expr {
        let Self { outbox, mailbox, receiver } = self;
        let slot = self.slot();
        let exists = Expr::Exists(slot.clone(), true);
        let is_first = not(receiver.is_repeat());
        let is_uncounted = mailbox.is_uncounted(&slot);

        if receiver.is_routed {
            let turn = transaction::turn(self, declared);
            let counts = any([is_first, all([self.is_last(), is_uncounted])]);
            let is_allowed = any([all([counts, turn.decides]), all([receiver.is_repeat(), turn.is_put_off])]);
            let stands_for_merged =
                all([constant(mailbox.can_merge()), receiver.is_repeat(), is_in(&slot, &[DONE, AGAIN])]);
            let is_allowed = any([all([self.is_ready(), is_allowed]), stands_for_merged]);
            return all([exists, is_allowed, self.is_addressed(), turn.is_free, not(outbox.has_lost())]);
        }

        let may_miss_answer = constant(receiver.can_reject && mailbox.queue.is_some());
        let is_unsettled =
            all([mailbox.is_next(&slot), any([may_miss_answer, receiver.has_accepted(&slot), is_uncounted])]);
        let may_repeat = all([receiver.is_repeat(), any([is_in(&slot, &[DONE, AGAIN]), is_unsettled])]);
        let is_allowed = any([all([is_first, self.is_ready()]), may_repeat]);
        all([exists, not(outbox.is_in_transaction()), is_allowed, self.is_addressed(), not(outbox.has_lost())])
    }

    /// The condition that an accepting outcome takes the slot out of its queue.
    pub(super) fn settles(self) -> Expr {
        let slot = self.slot();
        let copies = self.mailbox.queue.iter().map(|queue| read(&slot, queue.copies));
        let is_last_copy = copies.map(|copies| compare(Comparison::Eq, copies, number(1)));
        all([not(self.receiver.is_repeat()), self.is_last()].into_iter().chain(is_last_copy))
    }

    /// The condition that a bound row is the chosen slot.
    pub(super) fn is_chosen(self, slot: &Root) -> Expr {
        same(key(slot), self.receiver.slot_input())
    }

    fn change_slot(self, condition: Expr, effect: Effect, at: SpanId) -> RelatedChange {
        change_each(self.mailbox.slots, all([self.is_chosen(&CHANGED), condition]), effect, at)
    }

    /// The changes that record an acceptance. The rest of the queue moves up in [`emission`](super::emission).
    fn on_acceptance(self, at: SpanId) -> Vec<RelatedChange> {
        let Self { outbox, mailbox, receiver } = self;
        let Some(queue) = &mailbox.queue else {
            return vec![self.change_slot(self.settles(), Effect::Move(ACCEPT), at)];
        };
        let is_first = not(receiver.is_repeat());
        let may_repeat = mailbox.called().next().is_some();
        let flags: Vec<_> =
            mailbox.receivers.iter().filter_map(|it| it.accepted).chain(mailbox.last_accepted).collect();

        // Only what a repeat or a rule reads stays in the slot, so that worlds do not differ by their past.
        let unread = mailbox.routed().filter(|it| !it.is_watched).flat_map(|it| it.fields.clone());
        let order = queue.origins.iter().map(|(_, field)| *field).chain([queue.place, queue.copies]);
        let order: Vec<_> = order.chain(flags.clone()).collect();
        let is_kept = receiver.has_keys_in(&[Inbox::MERGED], 1);
        let end = Effect::Move(if may_repeat { ACCEPT } else { DELETE });
        let mut changes = Vec::new();
        let mut settles = self.settles();
        if receiver.is_routed && mailbox.can_merge() {
            let keep = self.change_slot(all([settles.clone(), is_kept.clone()]), Effect::Move(ACCEPT), at);
            changes.push(keep.clearing(order.clone()));
            settles = all([settles, not(is_kept)]);
        }
        changes.push(self.change_slot(settles, end, at).clearing(unread.chain(order)));

        let has_more = all([is_first.clone(), self.is_last(), not(self.settles())]);
        let fewer = outbox.stored(compute(Arithmetic::Sub, read(&CHANGED, queue.copies), number(1)));
        let effect = if may_repeat { Effect::Move(SEND_AGAIN) } else { Effect::Update };
        let next_copy = self.change_slot(has_more, effect, at).setting([(queue.copies, fewer)]).clearing(flags.clone());

        changes.push(next_copy);

        if let Some(flag) = receiver.accepted {
            let pass = self.change_slot(all([is_first, not(self.is_last())]), Effect::Update, at);
            changes
                .push(pass.setting([(flag, ValueExpr::Literal(Literal::Bool(true)))]).setting(transaction::mark(self)));
        }
        if receiver.is_routed && !flags.is_empty() {
            changes.push(self.change_slot(receiver.is_repeat(), Effect::Update, at).clearing(flags));
        }
        changes.extend(transaction::on_acceptance(self, at));
        changes
    }

    /// The changes that record a failed attempt.
    fn on_rejection(self, at: SpanId) -> Vec<RelatedChange> {
        let Self { outbox, mailbox, receiver } = self;
        let mut changes = Vec::from_iter(transaction::on_rejection(self, at));

        // The next attempt passes the message to the outside commands again, and they may reject it this time. If none
        // can, that is a repeat like any other.
        let others: Vec<_> = mailbox.called().filter(|other| other.command != receiver.command).collect();
        if others.iter().any(|other| other.can_reject) {
            let fails = all([not(receiver.is_repeat()), not(outbox.is_in_transaction())]);
            changes
                .push(self.change_slot(fails, Effect::Update, at).clearing(others.iter().filter_map(|it| it.accepted)));
        }
        changes
    }
}
