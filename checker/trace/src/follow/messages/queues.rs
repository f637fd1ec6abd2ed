//! Follows the queues of the outbox, and finds deliveries that do not fit them.
//!
//! A message is *hidden* if the log cannot show when it is accepted: it also goes to another system, or an equal
//! delivery waits at the same time. Its deliveries are then *unplaced*: they are counted, and may come in any order.
//! While delays are watched, [`Queued::Hidden`] keeps its place, so that the messages behind it are not owed.
//!
//! A *delivery* is one command that a message sends. The first message of a queue is *owed*: its `delay` runs. An
//! *excuse* is the reason, given in the report, why a delay was not checked.

use super::{Excuse, MessageDelivery, Messages, Origin, Queued, Waiting};
use crate::follow::timeline::LineInstant;
use crate::line::Exchange;
use selvedge_core::internal::deliveries;
use selvedge_spec::interpret::Value;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::ir::EventId;

impl Messages<'_> {
    /// Describes why the outbox cannot make this delivery now.
    pub(super) fn fault(&self, delivery: &MessageDelivery) -> Option<String> {
        if self.unplaced.contains_key(delivery) {
            return None;
        }
        let Some((origin, position)) = self.place_of(delivery) else {
            let name = self.name(delivery)?;
            return Some(format!("{name} accepts a message that does not wait: it came twice, or was never emitted"));
        };

        let overtaken = self.queues.get(&origin)?.range(..position).find_map(|queued| match queued {
            Queued::Shown(deliveries) => deliveries.first(),
            Queued::Hidden => None,
        });
        let earlier = self.name(overtaken?)?;
        Some(format!("{} comes before {earlier}, whose message the same row has emitted earlier", self.name(delivery)?))
    }

    pub(super) fn emit_all(&mut self, exchange: &Exchange, reply: &Reply, now: LineInstant) {
        let addressed = Origin::Row(exchange.entity, exchange.key(self.system).clone());
        if let Some((event, values)) = &reply.event {
            self.emit(&addressed, *event, values, now);
        }
        for more in &reply.more_events {
            let related = more.row.clone().map(|(entity, key)| Origin::Row(entity, key));
            let (event, values) = &more.event;
            self.emit(related.as_ref().unwrap_or(&addressed), *event, values, now);
        }
    }

    /// Queues the message of an event, if it sends any command.
    fn emit(&mut self, origin: &Origin, event: EventId, values: &[Option<Value>], now: LineInstant) {
        let all = deliveries(self.system.as_declared(), event, values)
            .map(|(command, input)| MessageDelivery { command, input });
        // The commands of other systems are numbered after those of the service.
        let goes_to_service = |delivery: &MessageDelivery| delivery.command.0 < self.system.commands.len();
        let (deliveries, outside): (Vec<_>, Vec<_>) = all.partition(goes_to_service);
        let mut is_hidden = !outside.is_empty();
        if deliveries.is_empty() && !is_hidden {
            return;
        }

        for delivery in &deliveries {
            if self.waiting.contains_key(delivery) || self.unplaced.contains_key(delivery) {
                self.hide(delivery);
                self.excuse(delivery, Excuse::Equal);
                is_hidden = true;
            }
        }

        let is_unordered = self.system.as_declared().events[event.0].is_unordered;
        if is_hidden {
            self.queue_hidden(origin, &deliveries, is_unordered);
        } else if is_unordered {
            self.queue_shown(&Origin::Unordered(deliveries.clone()), deliveries, now);
        } else {
            self.queue_shown(origin, deliveries, now);
        }
    }

    /// Counts the deliveries of a hidden message, and marks its place in the queue of its row.
    fn queue_hidden(&mut self, origin: &Origin, deliveries: &[MessageDelivery], is_unordered: bool) {
        deliveries.iter().for_each(|delivery| self.add_unplaced(delivery.clone()));
        // Only delays depend on the place of such a message.
        if self.watched.is_empty() {
            return;
        }

        // An unordered message holds no other back.
        if !is_unordered {
            let queue = self.queues.entry(origin.clone()).or_default();
            if queue.back() != Some(&Queued::Hidden) {
                queue.push_back(Queued::Hidden);
            }
        }
        for delivery in deliveries {
            self.excuses.entry(delivery.command).or_insert(Excuse::HeldBack);
        }
    }

    /// Appends a message to its queue, and starts its delays if it is the first there.
    fn queue_shown(&mut self, origin: &Origin, deliveries: Vec<MessageDelivery>, now: LineInstant) {
        let queue = self.queues.entry(origin.clone()).or_default();
        let is_held_back = queue.contains(&Queued::Hidden);
        for delivery in &deliveries {
            if is_held_back {
                self.excuses.entry(delivery.command).or_insert(Excuse::HeldBack);
            }
            self.waiting.insert(delivery.clone(), Waiting { origin: origin.clone(), owed_since: None });
        }

        queue.push_back(Queued::Shown(deliveries));
        self.owe_first(origin, now);
    }

    fn add_unplaced(&mut self, delivery: MessageDelivery) {
        *self.unplaced.entry(delivery).or_default() += 1;
        self.had_unplaced = true;
    }

    /// Stops tracking the waiting message with this delivery, because the next such line may be that of an equal one.
    fn hide(&mut self, delivery: &MessageDelivery) {
        let Some((origin, position)) = self.place_of(delivery) else { return };
        let Some(queue) = self.queues.get_mut(&origin) else { return };
        let Queued::Shown(deliveries) = std::mem::replace(&mut queue[position], Queued::Hidden) else { return };

        for later in queue.range(position..) {
            let Queued::Shown(held_back) = later else { continue };
            self.excuses.extend(held_back.iter().map(|other| (other.command, Excuse::HeldBack)));
        }
        // Only delays depend on the place of a hidden message.
        if self.watched.is_empty() {
            queue.remove(position);
            if queue.is_empty() {
                self.queues.remove(&origin);
            }
        }

        for delivery in deliveries {
            self.excuse(&delivery, Excuse::Equal);
            self.waiting.remove(&delivery);
            self.add_unplaced(delivery);
        }
    }

    /// Removes an accepted delivery, and its message if that has no other.
    pub(super) fn accept(&mut self, delivery: &MessageDelivery, now: LineInstant) {
        if let Some(copies) = self.unplaced.remove(delivery).filter(|copies| *copies > 1) {
            self.unplaced.insert(delivery.clone(), copies - 1);
        }

        let Some((origin, position)) = self.place_of(delivery) else { return };
        self.unwatch(delivery);
        self.waiting.remove(delivery);

        let Some(queue) = self.queues.get_mut(&origin) else { return };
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
            self.queues.remove(&origin);
        }
        self.owe_first(&origin, now);
    }

    /// The queue of a waiting delivery, and the position of its message there.
    fn place_of(&self, delivery: &MessageDelivery) -> Option<(Origin, usize)> {
        let origin = &self.waiting.get(delivery)?.origin;
        let position = self.queues.get(origin)?.iter().position(|queued| queued.shows(delivery))?;
        Some((origin.clone(), position))
    }
}
