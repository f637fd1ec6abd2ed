//! Lets the outcomes that emit an event put it into a slot.
//!
//! A step changes each slot at most once, and reads the slots as they were before it. So a step that settles one message
//! and emits others moves the queue up and extends it in the same changes.
//!
//! A message *joins* a slot as one more copy, or else *revives* one that keeps an equal message for repeats, or else
//! takes a free one. Without any of these it is merged or lost. The conditions of these cases must exclude each other.
//!
//! Bound rows are numbered from the outside. A condition with a `depth` is about `Root::Bound(depth)`, and its own
//! quantifiers bind from `depth + 1` on. The row that a change writes has the depth 0.

use super::Inbox;
use super::delivery::Delivery;
use super::expressions::{
    CHANGED, IN_CHANGE, change_each, column, constant, count, equals, has, input, is_in, key, none, number, read,
};
use super::hidden::{AGAIN, DONE, FREE, GO_ASTRAY, INTACT, MERGE, OVERFLOW, SEND, SEND_AGAIN, WAITING};
use super::mailbox::{Mailbox, Outbox, Receiver};
use crate::ir::build::{all, any, compare, compute, not};
use crate::ir::{
    Arithmetic, Command, Comparison, Effect, Emission, EntityId, EventId, Expr, Literal, Outcome, RelatedChange, Root,
    SpanId, StateId, System, Target, ValueExpr, with_built_key,
};
use crate::sort::sort;

/// The events that an outcome emits for one row, in their order.
struct RowEvents<'a> {
    entity: EntityId,
    key: ValueExpr,
    events: Vec<&'a Emission>,
}

/// Lists the rows under which the outbox stores the events of an outcome: the addressed one, and those of each `also`.
/// The analysis refuses an event that has a command within `also each`.
fn events_by_row<'a>(command: &Command, outcome: &'a Outcome) -> Vec<RowEvents<'a>> {
    let key = ValueExpr::Path(input(command.key_input));
    let mut rows = vec![RowEvents { entity: command.entity, key, events: outcome.emits.iter().collect() }];

    for also in &outcome.also {
        let Target::One(lookup) = &also.target else { continue };
        let key = match &lookup.key.root {
            Root::Key(_, key) => match &**key {
                Expr::Literal(literal) => ValueExpr::Literal(literal.clone()),
                Expr::Record(..) => ValueExpr::Path(lookup.key.clone()),
                _ => ValueExpr::Number(key.clone()),
            },
            _ => ValueExpr::Path(lookup.key.clone()),
        };
        rows.push(RowEvents { entity: lookup.entity, key, events: also.emits.iter().collect() });
    }
    rows
}

/// Lists the entities whose rows emit an event.
pub(super) fn origins(system: &System, event: EventId) -> Vec<EntityId> {
    let mut origins = Vec::new();
    for command in &system.commands {
        for row in command.outcomes.iter().flat_map(|outcome| events_by_row(command, outcome)) {
            if row.events.iter().any(|emission| emission.event == event) {
                origins.push(row.entity);
            }
        }
    }
    sort(&mut origins);
    origins.dedup();
    origins
}

/// Extends each outcome that emits or settles a message.
pub(super) fn record(system: &mut System, outbox: &Outbox) {
    for (index, command) in system.commands.iter_mut().enumerate() {
        let delivery = outbox.mailboxes.iter().filter(|mailbox| mailbox.queue.is_some()).find_map(|mailbox| {
            let receiver = mailbox.receivers.iter().find(|receiver| receiver.command.0 == index)?;
            Some(Delivery { outbox, mailbox, receiver })
        });

        for id in command.outcome_ids() {
            let outcome = command.outcome(id);
            if !outcome.is_rejection() && !command.lacks_message(id) {
                let changes = changes(outbox, delivery, &events_by_row(command, outcome), outcome.name.at);
                command.outcomes[id.0].also.extend(changes);
            }
        }
    }
}

/// The changes of an accepting outcome that emits these events. It has a `delivery` if it takes a message from a queue.
fn changes(outbox: &Outbox, delivery: Option<Delivery<'_>>, rows: &[RowEvents<'_>], at: SpanId) -> Vec<RelatedChange> {
    let mut changes = Vec::new();
    let mut messages: Vec<SentMessage<'_>> = Vec::new();

    for row in rows {
        let start_of_row = messages.len();
        for emission in &row.events {
            for mailbox in outbox.mailboxes.iter().filter(|mailbox| mailbox.event == emission.event) {
                let earlier = &messages[start_of_row..];
                let is_first = earlier.iter().all(|it| it.mailbox.is_unordered);
                let message = SentMessage { outbox, mailbox, delivery, row, emission, is_first, at };
                changes.extend(message.changes(earlier));
                messages.push(message);
            }
        }
    }

    if let Some(delivery) = delivery {
        changes.extend(advance_queue(delivery, &messages, at));
    }
    changes
}

/// The changes that move up the slots behind a settled message. A slot that one of the step's `messages` joins is left
/// out, because that change moves it up too.
fn advance_queue(delivery: Delivery<'_>, messages: &[SentMessage<'_>], at: SpanId) -> Vec<RelatedChange> {
    let outbox = delivery.outbox;
    let mut changes = Vec::new();
    for mailbox in &outbox.mailboxes {
        let Some(queue) = &mailbox.queue else { continue };
        let shares_queue = queue.origins.iter().any(|(entity, _)| delivery.mailbox.origin_field(*entity).is_some());
        if !shares_queue {
            continue;
        }

        let place = read(&CHANGED, queue.place);
        let shared = messages.iter().filter(|message| message.mailbox.slots == mailbox.slots);
        let moves_up = all([
            delivery.settles(),
            mailbox.is_of_same_row(&CHANGED, delivery.mailbox, &delivery.slot()),
            compare(Comparison::Gt, place.clone(), number(0)),
            not(any(shared.map(|message| message.joins(0)))),
        ]);
        let nearer = outbox.stored(compute(Arithmetic::Sub, place, number(1)));
        changes.push(change_each(mailbox.slots, moves_up, Effect::Update, at).setting([(queue.place, nearer)]));
    }
    changes
}

/// An emitted message. Its conditions are about the slot that the quantifier of some depth binds.
struct SentMessage<'a> {
    outbox: &'a Outbox,
    mailbox: &'a Mailbox,
    /// The delivery from a queue that the emitting step is, if it is one.
    delivery: Option<Delivery<'a>>,
    row: &'a RowEvents<'a>,
    emission: &'a Emission,
    /// True unless the step has added another message to the queue of the same row before this one.
    is_first: bool,
    at: SpanId,
}

/// Returns a value as it is written within the quantifiers up to this depth.
fn within(value: &ValueExpr, depth: usize) -> ValueExpr {
    (0..=depth).fold(value.clone(), |value, depth| value.inside(depth))
}

impl SentMessage<'_> {
    /// Lists the inputs of a receiver, each with its field.
    fn inputs(&self, receiver: &Receiver, depth: usize) -> Vec<(usize, ValueExpr)> {
        let fields = receiver.declared.from.iter().flat_map(|from| &from.fields);
        let values = fields.map(|field| within(&self.emission.payload[*field], depth));
        receiver.fields.clone().zip(with_built_key(&receiver.declared, values, ValueExpr::Record)).collect()
    }

    fn has_inputs<'r>(&self, receivers: impl Iterator<Item = &'r Receiver>, depth: usize) -> Expr {
        let inputs = receivers.flat_map(|receiver| self.inputs(receiver, depth));
        all(inputs.map(|(field, value)| equals(column(&Root::Bound(depth), field), &value)))
    }

    /// The condition that a slot of a mailbox is in the queue of the emitting row; `None` if none can be.
    fn is_of_row(&self, mailbox: &Mailbox, depth: usize) -> Option<Expr> {
        let origin = column(&Root::Bound(depth), mailbox.origin_field(self.row.entity)?);
        Some(equals(origin, &within(&self.row.key, depth)))
    }

    /// The number of slots in the queue of the emitting row.
    fn queue_length(&self, depth: usize) -> Expr {
        let counts = self.outbox.mailboxes.iter().filter_map(|it| Some(count(it.slots, self.is_of_row(it, depth)?)));
        counts.reduce(|sum, count| compute(Arithmetic::Add, sum, count)).unwrap_or(number(0))
    }

    /// Subtracts 1 from a place if the step settles the first message of the emitting row.
    fn moved_up(&self, place: Expr, depth: usize) -> Expr {
        let Some(delivery) = self.delivery else { return place };
        let Some(is_of_row) = self.is_of_row(delivery.mailbox, depth) else { return place };

        // At most the chosen slot counts, so this turns the condition into 0 or 1.
        let is_settled = all([delivery.is_chosen(&Root::Bound(depth)), delivery.settles(), is_of_row]);
        compute(Arithmetic::Sub, place, count(delivery.mailbox.slots, is_settled))
    }

    /// The condition that the message becomes one more copy in a slot. In a queue that is the last one, so no order
    /// changes. Without a queue, an equal message can be repeated anyway. Unordered messages share no slot, because copies
    /// take turns.
    fn joins(&self, depth: usize) -> Expr {
        let slot = Root::Bound(depth);
        let is_equal = self.has_inputs(self.mailbox.receivers.iter(), depth);
        let Some(queue) = &self.mailbox.queue else { return all([not(is_in(&slot, &[FREE, DONE])), is_equal]) };
        let Some(is_of_row) = self.is_of_row(self.mailbox, depth) else { return constant(false) };
        if !self.is_first {
            return constant(false);
        }

        let end = compute(Arithmetic::Add, read(&slot, queue.place), number(1));
        let is_last = compare(Comparison::Eq, end, self.queue_length(depth + 1));
        all([is_of_row, not(self.is_being_delivered(depth)), is_last, is_equal, not(self.is_merging(depth + 1))])
    }

    /// The condition that a slot keeps an equal message only for its repeats.
    fn revives(&self, depth: usize) -> Expr {
        if self.mailbox.repeated().next().is_none() {
            return constant(false);
        }
        all([is_in(&Root::Bound(depth), &[DONE]), self.has_inputs(self.mailbox.repeated(), depth)])
    }

    /// The condition that the message can be merged with that of a slot, which the outbox delivers before it.
    fn merges(&self, depth: usize) -> Expr {
        if !self.mailbox.can_merge() {
            return constant(false);
        }

        let is_waiting = if self.mailbox.is_unordered {
            Some(is_in(&Root::Bound(depth), &[WAITING, AGAIN]))
        } else {
            self.is_of_row(self.mailbox, depth)
        };
        let Some(is_waiting) = is_waiting else { return constant(false) };
        all([is_waiting, not(self.is_being_delivered(depth)), self.has_inputs(self.mailbox.receivers.iter(), depth)])
    }

    /// The condition that the emitting step delivers the message of a slot.
    fn is_being_delivered(&self, depth: usize) -> Expr {
        let own = self.delivery.filter(|delivery| delivery.mailbox.slots == self.mailbox.slots);
        any(own.map(|delivery| delivery.is_chosen(&Root::Bound(depth))))
    }

    /// The condition that the mailbox has given up the order of its messages. Merging then needs no lack of slots, and
    /// keeps the number of worlds small.
    fn is_merging(&self, depth: usize) -> Expr {
        all([constant(self.mailbox.can_merge()), self.mailbox.receivers[0].has_keys_in(&[Inbox::MERGED], depth)])
    }

    /// The condition that the message neither joins a slot nor is merged at once. It binds rows from this depth on.
    fn needs_slot(&self, depth: usize) -> Expr {
        let slots = self.mailbox.slots;
        all([none(slots, self.joins(depth)), any([not(self.is_merging(depth)), none(slots, self.merges(depth))])])
    }

    /// The condition that no slot before this one satisfies a condition of the next depth.
    fn is_first_with(&self, condition: Expr, depth: usize) -> Expr {
        let [own, other] = [depth, depth + 1].map(|depth| Expr::Path(key(&Root::Bound(depth))));
        none(self.mailbox.slots, all([compare(Comparison::Lt, other, own), condition]))
    }

    /// The condition that the message takes a slot with an equal one that is kept for repeats.
    fn takes_equal(&self, depth: usize) -> Expr {
        all([self.revives(depth), self.is_first_with(self.revives(depth + 1), depth), self.needs_slot(depth + 1)])
    }

    /// The condition that a slot is the home of the message. No two are.
    fn is_home(&self, depth: usize) -> Expr {
        let slot = Root::Bound(depth);
        let inputs = self.inputs(&self.mailbox.receivers[0], depth);
        let homes = &self.mailbox.homes;

        let is_any_home = any(homes.iter().map(|home| has(&slot, home.field)));
        let fits = homes.iter().map(|home| {
            let (_, value) = &inputs[home.input];
            any([not(has(&slot, home.field)), equals(column(&slot, home.field), value)])
        });
        all([is_any_home, all(fits)])
    }

    /// The condition that the message takes a free slot: its home, or else the first.
    fn takes_free(&self, depth: usize) -> Expr {
        let is_free = |depth| is_in(&Root::Bound(depth), &[FREE]);
        let mut is_best = self.is_first_with(is_free(depth + 1), depth);
        if !self.mailbox.homes.is_empty() {
            let lacks_home = none(self.mailbox.slots, all([is_free(depth + 1), self.is_home(depth + 1)]));
            is_best = any([self.is_home(depth), all([is_best, lacks_home])]);
        }

        let is_new = none(self.mailbox.slots, self.revives(depth + 1));
        all([is_free(depth), is_best, self.needs_slot(depth + 1), is_new])
    }

    /// The values of the slot that the message takes, after the step's `earlier` messages for the same row.
    fn values(&self, earlier: &[Self]) -> Vec<(usize, ValueExpr)> {
        let mut values: Vec<_> = self.mailbox.receivers.iter().flat_map(|receiver| self.inputs(receiver, 0)).collect();
        let Some(queue) = &self.mailbox.queue else { return values };
        let Some(origin) = self.mailbox.origin_field(self.row.entity) else {
            values.push((queue.place, ValueExpr::Literal(Literal::Int(0))));
            values.push((queue.copies, ValueExpr::Literal(Literal::Int(1))));
            return values;
        };

        let mut place = self.moved_up(self.queue_length(IN_CHANGE), IN_CHANGE);
        for message in earlier.iter().filter(|message| !message.mailbox.is_unordered) {
            let taken =
                count(message.mailbox.slots, any([message.takes_free(IN_CHANGE), message.takes_equal(IN_CHANGE)]));
            place = compute(Arithmetic::Add, place, taken);
        }

        values.push((origin, within(&self.row.key, 0)));
        values.push((queue.place, self.outbox.stored(place)));
        values.push((queue.copies, ValueExpr::Literal(Literal::Int(1))));
        values
    }

    /// The changes that record the message: it joins a slot, or revives one, or fills a free one. Otherwise it is
    /// merged or lost.
    fn changes(&self, earlier: &[Self]) -> Vec<RelatedChange> {
        let Self { outbox, mailbox, at, .. } = *self;
        let slots = mailbox.slots;

        let take =
            |condition, taken| change_each(slots, condition, Effect::Move(taken), at).setting(self.values(earlier));
        let mut changes = vec![take(self.takes_free(0), SEND)];
        if mailbox.repeated().next().is_some() {
            changes.push(take(self.takes_equal(0), SEND_AGAIN));
        }

        if let Some(queue) = &mailbox.queue
            && self.is_first
        {
            let capacity = count(slots, constant(true));
            let counted = compute(Arithmetic::Min, read(&CHANGED, queue.copies), capacity);
            let copies = outbox.stored(compute(Arithmetic::Add, counted, number(1)));
            let place = outbox.stored(self.moved_up(read(&CHANGED, queue.place), IN_CHANGE));
            let join = change_each(slots, self.joins(0), Effect::Update, at);
            changes.push(join.setting([(queue.place, place), (queue.copies, copies)]));
        }

        changes.extend(self.changes_of_keys());
        changes
    }

    /// The changes that record in the keys that the message is merged, finds no slot, or names a row beyond the bound.
    fn changes_of_keys(&self) -> Vec<RelatedChange> {
        let Self { mailbox, at, .. } = *self;
        let slots = mailbox.slots;
        let other = Root::Bound(IN_CHANGE);

        let mut changes = Vec::new();
        for (index, receiver) in mailbox.receivers.iter().enumerate() {
            let (_, addressed) = &self.inputs(receiver, IN_CHANGE)[receiver.key_input];
            let is_stray = none(receiver.keys, equals(key(&other), addressed));
            let record = |from: &[StateId], condition: Expr, taken| {
                change_each(receiver.keys, all([is_in(&CHANGED, from), condition]), Effect::Move(taken), at)
            };
            // The receivers share the slots, so only the first records a lack of them.
            if index == 0 {
                let is_new = all([self.needs_slot(IN_CHANGE), none(slots, self.revives(IN_CHANGE))]);
                let lacks_slot = all([none(slots, is_in(&other, &[FREE])), is_new, not(is_stray.clone())]);
                let is_alone = none(slots, self.merges(IN_CHANGE));
                changes.push(record(&INTACT, all([lacks_slot.clone(), is_alone.clone()]), OVERFLOW));
                changes.push(record(&[FREE], all([lacks_slot, not(is_alone)]), MERGE));
            }
            changes.push(record(&INTACT, is_stray, GO_ASTRAY));
        }
        changes
    }
}
