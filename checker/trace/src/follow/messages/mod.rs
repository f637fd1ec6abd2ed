//! The messages that wait in the outbox according to a log of commands: those that are overdue, and deliveries that
//! come out of order or twice.
//!
//! A message is *owed* from the moment at which all earlier messages of its row are accepted. A log shows less than the
//! outbox knows: it lacks deliveries to other systems, it may lack attempts that were rejected and rolled back, and it
//! does not say which of two equal messages a delivery belongs to. Wherever that could excuse a late message, the
//! message is not watched, and the report says so.
//!
//! A *delivery* is one command that a message sends. [`Queues`] follows the deliveries from their emission to their
//! acceptance, and [`Delays`] watches the owed ones. This file feeds the lines to both, and puts their faults into
//! words.
//!
//! For example, a row emits the messages A and B at 10:00, and the bounds allow each a `delay` of one minute. A is owed
//! at once. If it is accepted at 10:00:50, B is owed from then on, and is overdue after 10:01:50. Accepting B before A
//! would be a misdelivery.

mod delays;
mod delivery;
mod queues;

use super::knowledge::Knowledge;
use super::timeline::{LineInstant, Tolerance, instant};
use crate::line::{Exchange, LogLine, LogRecord};
use delays::{Delays, Excuse, can_reject};
use delivery::{Answer, MessageDelivery};
use queues::{Message, Misdelivery, Origin, Queues};
use selvedge_spec::interpret::Value;
use selvedge_spec::interpret::deliveries;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::ir::{Command, CommandId, EventId, System};
use selvedge_spec::print::duration;
use std::collections::BTreeMap;

/// The outbox according to the lines so far, and the faults that they have shown.
pub(crate) struct Messages<'a> {
    system: &'a System,
    tracking: Tracking,
    queues: Queues,
    delays: Delays<'a>,
    /// The first line without an instant. No delay is watched from there on.
    timeless_at: Option<u64>,
    /// The first delivery that is out of order or has no message, in words.
    pub(crate) misdelivery: Option<String>,
    /// The same words, until `take_misdelivery` hands them out.
    unreported_misdelivery: Option<String>,
    /// The first overdue message of each command, in words.
    pub(crate) overdue: BTreeMap<CommandId, String>,
}

/// The extent to which the log shows which messages wait. Unless it is `On`, no message is queued or watched.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Tracking {
    /// The system has no messages, or the log does not have all steps in their order.
    Off,
    On,
    /// The events of the line with this number are unknown.
    LostAt(u64),
}

impl<'a> Messages<'a> {
    /// Messages are tracked only if `is_whole`, which says that the log has all steps from the first, in their order.
    pub(crate) fn new(system: &'a System, is_whole: bool) -> Self {
        let mut watched = BTreeMap::new();
        for (index, command) in system.commands.iter().enumerate() {
            let id = CommandId(index);
            if is_whole
                && has_own_event(command)
                && let Some(tolerance) = Tolerance::of(system, id)
            {
                watched.insert(id, tolerance);
            }
        }

        let has_messages = system.commands.iter().any(has_own_event);
        Self {
            system,
            tracking: if is_whole && has_messages { Tracking::On } else { Tracking::Off },
            queues: Queues::default(),
            delays: Delays::new(system, watched),

            timeless_at: None,
            misdelivery: None,
            unreported_misdelivery: None,
            overdue: BTreeMap::new(),
        }
    }

    /// Says why not all messages of a command were watched, if that is so.
    pub(crate) fn gap_in_delay(&self, command: CommandId) -> Option<String> {
        let lost_at = if let Tracking::LostAt(line) = self.tracking { Some(line) } else { None };
        if let Some(line) = self.timeless_at.or(lost_at) {
            return Some(format!("evaluated only before line {line}, which does not show its events or its instant"));
        }

        let which = match self.delays.excuse_of(command)? {
            Excuse::HeldBack => "that may have waited for a delivery which the log does not show",
            Excuse::Equal => "that is equal to another one",
            Excuse::Rejectable => "that may have been rejected",
        };
        Some(format!("not evaluated for a message {which}"))
    }

    /// Says why the order of some deliveries was not checked, if that is so.
    pub(crate) fn gap_in_order(&self) -> Option<String> {
        if let Tracking::LostAt(line) = self.tracking {
            return Some(format!("evaluated only before line {line}, which does not show its events"));
        }
        let words = "not evaluated for a message that waits together with an equal one, or also goes to another system";
        if self.queues.has_hidden_any() { Some(words.to_owned()) } else { None }
    }

    /// Returns the first misdelivery, once.
    pub(crate) fn take_misdelivery(&mut self) -> Option<String> {
        self.unreported_misdelivery.take()
    }

    /// Describes the messages that were not delivered in time before a command, and stops watching them.
    pub(crate) fn take_overdue_before(&mut self, line: &LogLine) -> Vec<String> {
        let mut found = Vec::new();
        if !self.delays.is_watching() || !matches!(line.record, LogRecord::Command(_)) {
            return found;
        }
        let Some(now) = LineInstant::of(self.system, line) else { return found };

        while let Some(delivery) = self.delays.pop_overdue(now) {
            found.extend(self.report_overdue(&delivery, line.number, now));
        }
        found
    }

    /// Takes the message that a line accepts, and those that it emits. `rows` are the rows after the line, if all
    /// explanations of the log agree on them. Returns the description of an overdue message, if the line shows one.
    pub(crate) fn add_line(&mut self, line: &LogLine, rows: Option<&Knowledge>) -> Option<String> {
        if self.tracking != Tracking::On {
            return None;
        }
        let exchange = match &line.record {
            LogRecord::Command(exchange) => exchange,
            LogRecord::Row(_) => return None,
            LogRecord::Unreadable(_) => {
                self.lose_track(line.number);
                return None;
            }
        };
        let Some(reply) = &exchange.reply else {
            self.lose_track(line.number);
            return None;
        };

        let instant = LineInstant::of(self.system, line);
        if instant.is_none() {
            self.timeless_at.get_or_insert(line.number);
            self.delays.stop_watching();
        }
        // Only delays depend on the instant, so any serves once none is watched.
        let now = instant.unwrap_or_default();

        let is_delivery = reply.error.is_none() && has_own_event(self.system.command(exchange.command));
        let overdue = if is_delivery { self.take_delivery(exchange, line.number, now, rows) } else { None };
        self.emit_events(exchange, reply, now);
        self.excuse_rejectable(now, rows);
        overdue
    }

    /// Checks a delivery against its queue, and then removes it there. Returns a description if it is overdue.
    fn take_delivery(
        &mut self,
        exchange: &Exchange,
        line: u64,
        now: LineInstant,
        rows: Option<&Knowledge>,
    ) -> Option<String> {
        let delivery = MessageDelivery { command: exchange.command, input: exchange.input.clone() };
        let is_overdue = self.is_late_without_sibling(&delivery, now, rows);
        let overdue = if is_overdue { self.report_overdue(&delivery, line, now) } else { None };
        if self.misdelivery.is_none() {
            self.misdelivery = self.describe_misdelivery(&delivery, line);
            self.unreported_misdelivery.clone_from(&self.misdelivery);
        }

        self.queues.accept(&delivery, now.latest, &mut self.delays);
        overdue
    }

    /// Returns true if a delivery is accepted late, while the only other delivery of its message is still rejected.
    ///
    /// For example, a message sends `Notify`, which cannot reject, and `Charge`, which can. They should run in one
    /// transaction, so a rejected `Charge` would delay `Notify` too, and neither is watched. But then a line
    /// accepts `Notify` an hour late, although `Charge` would still reject. So the logged program runs them apart, and
    /// `Notify` had no reason to wait.
    fn is_late_without_sibling(&self, delivery: &MessageDelivery, now: LineInstant, rows: Option<&Knowledge>) -> bool {
        let Some(since) = self.queues.owed_since(delivery) else { return false };
        let Some(tolerance) = self.delays.tolerance(delivery.command) else { return false };
        let is_late = tolerance.limit(since) < now.earliest;
        if !is_late || can_reject(self.system.command(delivery.command)) {
            return false;
        }

        let message = self.queues.first_in_queue_of(delivery);
        let siblings: Vec<_> = message.iter().filter(|other| *other != delivery).collect();
        matches!(siblings[..], [sibling] if sibling.answer(self.system, now, rows) == Answer::Rejected)
    }

    /// Queues the messages of the events in a reply, each at the row that has emitted it.
    fn emit_events(&mut self, exchange: &Exchange, reply: &Reply, now: LineInstant) {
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
        let declared = self.system.as_declared();
        let all = deliveries(declared, event, values).map(|(command, input)| MessageDelivery { command, input });
        // The commands of other systems are numbered after those of the service.
        let goes_to_service = |delivery: &MessageDelivery| delivery.command.0 < self.system.commands.len();
        let (deliveries, outside): (Vec<_>, Vec<_>) = all.partition(goes_to_service);
        if deliveries.is_empty() && outside.is_empty() {
            return;
        }

        let is_unordered = declared.events[event.0].is_unordered;
        let message = Message { deliveries, goes_outside: !outside.is_empty(), is_unordered };
        self.queues.emit(origin, message, now.latest, &mut self.delays);
    }

    /// Stops watching the deliveries that their command may reject on these rows. A rejected attempt is rolled back and
    /// may have no line, so they may have been tried in time.
    fn excuse_rejectable(&mut self, now: LineInstant, rows: Option<&Knowledge>) {
        for delivery in self.delays.rejectable().clone() {
            if delivery.answer(self.system, now, rows) != Answer::Accepted {
                self.delays.end(&delivery, self.queues.owed_since(&delivery));
                self.delays.note_excuse(delivery.command, Excuse::Rejectable);
            }
        }
    }

    /// Stops tracking at a line that may have emitted or accepted any message.
    pub(crate) fn lose_track(&mut self, line: u64) {
        if self.tracking == Tracking::On {
            self.tracking = Tracking::LostAt(line);
            self.queues = Queues::default();
            self.delays.stop_watching();
        }
    }

    /// Describes why the outbox cannot make this delivery now, if that is so.
    fn describe_misdelivery(&self, delivery: &MessageDelivery, line: u64) -> Option<String> {
        let fault = match self.queues.misdelivery(delivery)? {
            Misdelivery::NotWaiting => {
                "accepts a message that does not wait: it came twice, or was never emitted".to_owned()
            }
            Misdelivery::Overtakes(earlier) => {
                format!("comes before {}, whose message the same row has emitted earlier", earlier.name(self.system)?)
            }
        };
        Some(format!("at line {line} {} {fault}", delivery.name(self.system)?))
    }

    /// Records and describes a message that is overdue, if it is the first of its command.
    fn report_overdue(&mut self, delivery: &MessageDelivery, line: u64, now: LineInstant) -> Option<String> {
        let id = delivery.command;
        if self.overdue.contains_key(&id) {
            return None;
        }

        let since = self.queues.owed_since(delivery)?;
        let words = format!(
            "at line {line} `{}` is overdue for {}: its message has waited for {}, since {}, and {}",
            self.system.command(id).name,
            delivery.row_name(self.system)?,
            duration(now.earliest - since),
            instant(since),
            self.delays.tolerance(id)?.words(),
        );
        self.overdue.insert(id, words.clone());
        Some(words)
    }
}

/// Returns true if the outbox itself sends a command.
pub(crate) fn has_own_event(command: &Command) -> bool {
    command.from.as_ref().is_some_and(|from| from.event.is_some())
}
