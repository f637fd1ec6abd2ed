//! The messages that wait in the outbox according to a log of commands: those that are overdue, and deliveries that
//! come out of order or twice.
//!
//! A message is *owed* from the moment at which all earlier messages of its row are accepted. A log shows less than the
//! outbox knows: it lacks deliveries to other systems, it may lack attempts that were rejected and rolled back, and it
//! does not say which of two equal messages a delivery belongs to. Wherever that could excuse a late message, the
//! message is not watched, and the report says so.
//!
//! `queues` follows the messages from their emission to their acceptance, and `delays` watches the owed ones. A
//! delivery that waits is either in `waiting` and in the queue that this names, or counted in `unplaced`.
//!
//! For example, a row emits the messages A and B at 10:00, and the bounds allow each a `delay` of one minute. A is owed
//! at once. If it is accepted at 10:00:50, B is owed from then on, and is overdue after 10:01:50. Accepting B before A
//! would be a misdelivery.

mod delays;
mod queues;

use super::knowledge::Knowledge;
use super::timeline::{LineInstant, Tolerance};
use crate::line::{LogLine, LogRecord};
use selvedge_spec::interpret::{Input, Value, wire};
use selvedge_spec::ir::{Command, CommandId, EntityId, System};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A command that a message sends.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct MessageDelivery {
    command: CommandId,
    input: Input,
}

/// The state of a delivery that a queue shows.
struct Waiting {
    origin: Origin,
    /// `None` while earlier messages hold it back.
    owed_since: Option<i64>,
}

/// The queue of a message.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Origin {
    /// The queue of the row that has emitted the message.
    Row(EntityId, Value),
    /// A separate queue for the messages of an `unordered` event that send these commands.
    Unordered(Vec<MessageDelivery>),
}

/// A place in the queue of a row.
#[derive(PartialEq, Eq)]
enum Queued {
    /// A message, with its deliveries that are not accepted yet.
    Shown(Vec<MessageDelivery>),
    /// Messages of which the log does not show when they are accepted.
    Hidden,
}

impl Queued {
    fn shows(&self, delivery: &MessageDelivery) -> bool {
        matches!(self, Self::Shown(deliveries) if deliveries.contains(delivery))
    }
}

/// The reason why some message of a command was not watched.
#[derive(Clone, Copy)]
enum Excuse {
    /// It may have waited for a delivery that the log does not show.
    HeldBack,
    /// An equal message waited at the same time, and a line may belong to either.
    Equal,
    /// An attempt may have been rejected and rolled back without a line.
    Rejectable,
}

pub(crate) struct Messages<'a> {
    system: &'a System,
    /// False if the log cannot show which messages wait.
    is_tracking: bool,
    /// The commands whose delay is watched.
    watched: BTreeMap<CommandId, Tolerance>,
    queues: BTreeMap<Origin, VecDeque<Queued>>,
    /// The deliveries that the queues show.
    waiting: BTreeMap<MessageDelivery, Waiting>,
    /// The owed deliveries that are watched, by the last instant at which each may come.
    by_limit: BTreeSet<(i64, MessageDelivery)>,
    /// The deliveries of `by_limit` whose command has a rejection.
    rejectable: BTreeSet<MessageDelivery>,
    /// The waiting deliveries that no queue shows, each with its number of copies.
    unplaced: BTreeMap<MessageDelivery, u64>,
    /// True if `unplaced` has ever had an entry. The order of such a delivery is not checked.
    had_unplaced: bool,
    excuses: BTreeMap<CommandId, Excuse>,
    /// The first line whose events are unknown. Nothing is tracked from there on.
    lost_at: Option<u64>,
    /// The first line without an instant. No delay is watched from there on.
    timeless_at: Option<u64>,
    /// The first delivery that is out of order or has no message, in words.
    pub(crate) misdelivery: Option<String>,
    is_misdelivery_reported: bool,
    /// The first overdue message of each command, in words.
    pub(crate) overdue: BTreeMap<CommandId, String>,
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

        Self {
            system,
            is_tracking: is_whole && system.commands.iter().any(has_own_event),
            watched,
            queues: BTreeMap::new(),
            waiting: BTreeMap::new(),
            by_limit: BTreeSet::new(),
            rejectable: BTreeSet::new(),
            unplaced: BTreeMap::new(),
            had_unplaced: false,
            excuses: BTreeMap::new(),
            lost_at: None,
            timeless_at: None,
            misdelivery: None,
            is_misdelivery_reported: false,
            overdue: BTreeMap::new(),
        }
    }

    /// Says why not all messages of a command were watched, if that is so.
    pub(crate) fn gap(&self, command: CommandId) -> Option<String> {
        if let Some(line) = self.timeless_at.or(self.lost_at) {
            return Some(format!("evaluated only before line {line}, which does not show its events or its instant"));
        }

        let which = match self.excuses.get(&command)? {
            Excuse::HeldBack => "that may have waited for a delivery which the log does not show",
            Excuse::Equal => "that is equal to another one",
            Excuse::Rejectable => "that may have been rejected",
        };
        Some(format!("not evaluated for a message {which}"))
    }

    /// Says why the order of some deliveries was not checked, if that is so.
    pub(crate) fn gap_in_order(&self) -> Option<String> {
        if let Some(line) = self.lost_at {
            return Some(format!("evaluated only before line {line}, which does not show its events"));
        }
        let words = "not evaluated for a message that waits together with an equal one, or also goes to another system";
        if self.had_unplaced { Some(words.to_owned()) } else { None }
    }

    /// Returns the first misdelivery, once.
    pub(crate) fn take_misdelivery(&mut self) -> Option<String> {
        if self.is_misdelivery_reported {
            return None;
        }
        let words = self.misdelivery.as_ref()?;
        self.is_misdelivery_reported = true;
        Some(words.clone())
    }

    /// Takes the message that a line accepts, and those that it emits. `rows` are the rows after the line.
    /// Returns the description of an overdue message, if the line shows one.
    pub(crate) fn after(&mut self, line: &LogLine, rows: Option<&Knowledge>) -> Option<String> {
        if !self.is_tracking {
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
        // Where no delay is watched, any instant serves.
        let now = LineInstant::of(self.system, line).unwrap_or_else(|| {
            self.stop_watching(line.number);
            LineInstant::default()
        });

        let mut found = None;
        if reply.error.is_none() && has_own_event(self.system.command(exchange.command)) {
            let delivery = MessageDelivery { command: exchange.command, input: exchange.input.clone() };
            if self.is_late_alone(&delivery, now, rows) {
                found = self.report(&delivery, line.number, now);
            }
            if self.misdelivery.is_none() {
                self.misdelivery = self.fault(&delivery).map(|fault| format!("at line {} {fault}", line.number));
            }
            self.accept(&delivery, now);
        }
        self.emit_all(exchange, reply, now);

        // A rejected attempt is rolled back, and may have no line.
        for delivery in self.rejectable.clone() {
            let may_be_rejected = self.rejects(&delivery, now, rows).unwrap_or(true);
            if may_be_rejected {
                self.excuse(&delivery, Excuse::Rejectable);
            }
        }
        found
    }

    /// Stops tracking at a line that may have emitted or accepted any message.
    pub(crate) fn lose_track(&mut self, line: u64) {
        if !self.is_tracking {
            return;
        }

        *self = Self {
            lost_at: Some(line),
            timeless_at: self.timeless_at,
            misdelivery: self.misdelivery.take(),
            is_misdelivery_reported: self.is_misdelivery_reported,
            overdue: std::mem::take(&mut self.overdue),
            ..Self::new(self.system, false)
        };
    }

    /// The command and the row of a delivery, in words.
    fn name(&self, delivery: &MessageDelivery) -> Option<String> {
        Some(format!("`{}` for {}", self.system.command(delivery.command).name, self.row_name(delivery)?))
    }

    /// The entity and the key that a delivery addresses, in words.
    fn row_name(&self, delivery: &MessageDelivery) -> Option<String> {
        let command = self.system.command(delivery.command);
        let entity = self.system.entity(command.entity);
        let key = wire::encode_value(self.system, &entity.key.ty, delivery.input.0[command.key_input].as_ref()?);
        Some(format!("{} {key}", entity.name))
    }
}

/// Returns true if the outbox itself sends a command.
pub(crate) fn has_own_event(command: &Command) -> bool {
    command.from.as_ref().is_some_and(|from| from.event.is_some())
}
