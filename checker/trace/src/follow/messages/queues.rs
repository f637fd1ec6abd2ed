//! Follows the queues of the outbox, and tells [`Delays`] when the delay of a delivery starts and ends.
//!
//! A message sends one or more commands, its *deliveries*. It waits in the queue of the row that has emitted it, and is
//! *owed* once it is the first there. A message is *hidden* if the log cannot show when it is accepted: it also goes to
//! another system, or an equal delivery waits at the same time. Its deliveries are only counted, and may come in any
//! order.
//!
//! For example, row 1 emits the messages A and B, so its queue is `[A, B]`. Then row 2 emits a message equal to A. A
//! line that accepts A may belong to either, so both are hidden. If delays are watched, the queues are `[Hidden, B]`
//! and `[Hidden]`, and A is counted twice. Nobody knows when B becomes owed, so its delay is *excused*: the report says
//! that it was not watched.
//!
//! An excuse changes no queue and no delay. It only chooses the words of the report, which gives one reason for each
//! command: `note_excuse` keeps a reason that the command has already, and `replace_excuse` overwrites it.

use super::MessageDelivery;
use super::delays::{Delays, Excuse};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
use std::collections::{BTreeMap, VecDeque};

/// The queue of a message.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    /// The queue of the row that has emitted the message.
    Row(EntityId, Value),
    /// A separate queue for the message of an `unordered` event that sends these commands.
    Unordered(Vec<MessageDelivery>),
}

/// A message that a line emits.
pub(super) struct Message {
    /// Its deliveries to the logged service.
    pub(super) deliveries: Vec<MessageDelivery>,
    /// True if it also goes to another system.
    pub(super) goes_outside: bool,
    pub(super) is_unordered: bool,
}

/// The reason why the outbox cannot make a delivery now.
pub(super) enum Misdelivery<'q> {
    NotWaiting,
    /// This delivery of an earlier message still waits in the same queue.
    Overtakes(&'q MessageDelivery),
}

/// A place in a queue.
#[derive(PartialEq, Eq)]
enum Queued {
    /// A message, with its deliveries that are not accepted yet.
    Shown(Vec<MessageDelivery>),
    /// Hidden messages. They keep the later ones from being owed, so they have a place only while delays are watched.
    Hidden,
}

impl Queued {
    fn deliveries(&self) -> &[MessageDelivery] {
        match self {
            Self::Shown(deliveries) => deliveries,
            Self::Hidden => &[],
        }
    }
}

/// The state of a delivery that a queue shows.
struct Placed {
    origin: Origin,
    /// `None` while earlier messages hold it back.
    owed_since: Option<i64>,
}

/// The deliveries of hidden messages, as a multiset.
#[derive(Default)]
struct HiddenDeliveries {
    copies: BTreeMap<MessageDelivery, u64>,
    was_ever_used: bool,
}

impl HiddenDeliveries {
    fn contains(&self, delivery: &MessageDelivery) -> bool {
        self.copies.contains_key(delivery)
    }

    fn add(&mut self, delivery: MessageDelivery) {
        *self.copies.entry(delivery).or_default() += 1;
        self.was_ever_used = true;
    }

    fn remove_one(&mut self, delivery: &MessageDelivery) {
        match self.copies.get_mut(delivery) {
            Some(1) => _ = self.copies.remove(delivery),
            Some(copies) => *copies -= 1,
            None => {}
        }
    }
}

/// The deliveries that wait. Each is either in `placed`, and then in the queue that this names, or in `hidden`.
#[derive(Default)]
pub(super) struct Queues {
    by_origin: BTreeMap<Origin, VecDeque<Queued>>,
    placed: BTreeMap<MessageDelivery, Placed>,
    hidden: HiddenDeliveries,
}

impl Queues {
    /// Returns true if a delivery was ever hidden. The order of such a delivery is not checked.
    pub(super) fn has_hidden_any(&self) -> bool {
        self.hidden.was_ever_used
    }

    /// The instant from which a delivery is owed, if it is.
    pub(super) fn owed_since(&self, delivery: &MessageDelivery) -> Option<i64> {
        self.placed.get(delivery)?.owed_since
    }

    /// The deliveries that the first message in the queue of this delivery has left.
    pub(super) fn first_in_queue_of(&self, delivery: &MessageDelivery) -> &[MessageDelivery] {
        let first = self.placed.get(delivery).and_then(|placed| self.by_origin.get(&placed.origin)?.front());
        first.map_or(&[], Queued::deliveries)
    }

    /// Says why the outbox cannot make this delivery now, if that is so.
    pub(super) fn misdelivery(&self, delivery: &MessageDelivery) -> Option<Misdelivery<'_>> {
        if self.hidden.contains(delivery) {
            return None;
        }
        let Some((origin, position)) = self.place_of(delivery) else { return Some(Misdelivery::NotWaiting) };
        let mut earlier = self.by_origin.get(&origin)?.range(..position);
        earlier.find_map(|queued| queued.deliveries().first()).map(Misdelivery::Overtakes)
    }

    /// Adds a message that the row of `origin` has emitted at the instant `now`.
    pub(super) fn emit(&mut self, origin: &Origin, message: Message, now: i64, delays: &mut Delays) {
        let has_equal = self.hide_equals_of(&message.deliveries, delays);
        if has_equal || message.goes_outside {
            self.push_hidden(origin, &message, delays);
        } else if message.is_unordered {
            self.push_shown(&Origin::Unordered(message.deliveries.clone()), message.deliveries, now, delays);
        } else {
            self.push_shown(origin, message.deliveries, now, delays);
        }
    }

    /// Hides each waiting message that has one of these deliveries. Returns true if there is any, hidden or not.
    fn hide_equals_of(&mut self, deliveries: &[MessageDelivery], delays: &mut Delays) -> bool {
        let mut has_equal = false;
        for delivery in deliveries {
            if self.placed.contains_key(delivery) || self.hidden.contains(delivery) {
                self.hide_message_of(delivery, delays);
                delays.note_excuse(delivery.command, Excuse::Equal);
                has_equal = true;
            }
        }
        has_equal
    }

    fn push_hidden(&mut self, origin: &Origin, message: &Message, delays: &mut Delays) {
        if needs_mark(message.is_unordered, delays) {
            self.push_mark(origin);
        }

        for delivery in &message.deliveries {
            self.hidden.add(delivery.clone());
            // A delivery that has an equal keeps that excuse. The others depend on a part of their message that the
            // log does not show.
            if delays.is_watching() {
                delays.note_excuse(delivery.command, Excuse::HeldBack);
            }
        }
    }

    /// Marks the place of a hidden message at the end of a queue. Adjacent hidden messages share a mark.
    fn push_mark(&mut self, origin: &Origin) {
        let queue = self.by_origin.entry(origin.clone()).or_default();
        if queue.back() != Some(&Queued::Hidden) {
            queue.push_back(Queued::Hidden);
        }
    }

    /// Appends a message to its queue, and starts its delays if it is the first there.
    fn push_shown(&mut self, origin: &Origin, deliveries: Vec<MessageDelivery>, now: i64, delays: &mut Delays) {
        let queue = self.by_origin.entry(origin.clone()).or_default();
        let is_held_back = queue.contains(&Queued::Hidden);
        for delivery in &deliveries {
            if is_held_back {
                delays.note_excuse(delivery.command, Excuse::HeldBack);
            }
            self.placed.insert(delivery.clone(), Placed { origin: origin.clone(), owed_since: None });
        }

        queue.push_back(Queued::Shown(deliveries));
        self.owe_first(origin, now, delays);
    }

    /// Starts the delays of the first message of a queue, unless they run already.
    fn owe_first(&mut self, origin: &Origin, now: i64, delays: &mut Delays) {
        let Some(Queued::Shown(message)) = self.by_origin.get(origin).and_then(VecDeque::front) else { return };
        for delivery in message {
            if let Some(placed) = self.placed.get_mut(delivery)
                && placed.owed_since.is_none()
            {
                placed.owed_since = Some(now);
                delays.start(delivery, message, now);
            }
        }
    }

    /// Hides the waiting message with this delivery, unless it is hidden already.
    fn hide_message_of(&mut self, delivery: &MessageDelivery, delays: &mut Delays) {
        let Some((origin, position)) = self.place_of(delivery) else { return };
        for delivery in self.take_message(&origin, position, delays) {
            self.unplace(&delivery, delays);
            delays.note_excuse(delivery.command, Excuse::Equal);
            self.hidden.add(delivery);
        }
    }

    /// Takes the deliveries of the shown message at this position out of its queue, and excuses the messages behind it.
    /// A mark stays in its place if one is needed.
    fn take_message(&mut self, origin: &Origin, position: usize, delays: &mut Delays) -> Vec<MessageDelivery> {
        let Some(queue) = self.by_origin.get_mut(origin) else { return Vec::new() };
        let Queued::Shown(deliveries) = std::mem::replace(&mut queue[position], Queued::Hidden) else {
            return Vec::new();
        };

        for held_back in queue.range(position..).flat_map(Queued::deliveries) {
            delays.replace_excuse(held_back.command, Excuse::HeldBack);
        }
        if !needs_mark(matches!(origin, Origin::Unordered(_)), delays) {
            queue.remove(position);
            if queue.is_empty() {
                self.by_origin.remove(origin);
            }
        }
        deliveries
    }

    /// Removes a delivery that is accepted at the instant `now`, and its message if that has no other.
    pub(super) fn accept(&mut self, delivery: &MessageDelivery, now: i64, delays: &mut Delays) {
        self.hidden.remove_one(delivery);

        // A hidden delivery has no place, and neither has one that does not wait.
        let Some((origin, position)) = self.place_of(delivery) else { return };
        self.unplace(delivery, delays);

        let Some(queue) = self.by_origin.get_mut(&origin) else { return };
        if let Queued::Shown(deliveries) = &mut queue[position] {
            deliveries.retain(|other| other != delivery);
            if deliveries.is_empty() {
                queue.remove(position);
            }
        }
        // A queue is delivered in order, so the hidden messages before this one have been accepted too.
        for earlier in (0..position).rev() {
            if queue[earlier] == Queued::Hidden {
                queue.remove(earlier);
            }
        }

        if queue.is_empty() {
            self.by_origin.remove(&origin);
        }
        self.owe_first(&origin, now, delays);
    }

    /// Removes a delivery from `placed`, and ends its delay. The caller removes it from its queue.
    fn unplace(&mut self, delivery: &MessageDelivery, delays: &mut Delays) {
        let owed_since = self.placed.remove(delivery).and_then(|placed| placed.owed_since);
        delays.end(delivery, owed_since);
    }

    /// The queue of a placed delivery, and the position of its message there.
    fn place_of(&self, delivery: &MessageDelivery) -> Option<(Origin, usize)> {
        let origin = &self.placed.get(delivery)?.origin;
        let position = self.by_origin.get(origin)?.iter().position(|queued| queued.deliveries().contains(delivery))?;
        Some((origin.clone(), position))
    }
}

/// Returns true if a hidden message leaves a [`Queued::Hidden`] in its queue. That mark only keeps the delays of later
/// messages from starting, and an unordered message holds no other back.
fn needs_mark(is_unordered: bool, delays: &Delays) -> bool {
    delays.is_watching() && !is_unordered
}
