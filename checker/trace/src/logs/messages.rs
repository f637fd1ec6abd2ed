//! The messages that wait in the outbox according to a log of commands: those that are overdue, and deliveries that
//! come out of order or twice.
//!
//! A message is *owed* from the moment at which all earlier messages of its row are accepted. A log shows less than the
//! outbox knows: it lacks deliveries to other systems, it may lack attempts that were rejected and rolled back, and it
//! does not say which of two equal messages a delivery belongs to. Wherever that could excuse a late message, the
//! message is not watched, and the report says so.

use super::knowledge::Knowledge;
use super::line::{Exchange, LogLine, LogRecord};
use super::timeline::{LineInstant, Tolerance, instant};
use selvedge_core::internal::deliveries;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{Input, Value, step_at};
use selvedge_spec::ir::{Command, CommandId, EntityId, EventId, Outcome, System};
use selvedge_spec::print::duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The greatest number of owed messages of which each line asks whether they would be rejected.
const MOST_REJECTABLE: usize = 100;

/// A command that a message sends.
type Delivery = (CommandId, Input);

/// The queue of a message.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Origin {
    /// That of the row which has emitted it.
    Row(EntityId, Value),
    /// One for the messages of an `unordered` event that send these commands.
    Unordered(Vec<Delivery>),
}

/// A place in the queue of a row.
#[derive(PartialEq, Eq)]
enum Queued {
    /// A message, with its deliveries that are not accepted yet.
    Shown(Vec<Delivery>),
    /// Messages of which the log does not show when they are accepted.
    Hidden,
}

/// The reason why some message of a command was not watched.
#[derive(Clone, Copy)]
enum Excuse {
    HeldBack,
    Equal,
    Rejectable,
}

pub(super) struct Messages<'a> {
    system: &'a System,
    /// False if the log cannot show which messages wait.
    is_tracking: bool,
    /// The commands whose delay is watched.
    watched: BTreeMap<CommandId, Tolerance>,
    queues: BTreeMap<Origin, VecDeque<Queued>>,
    /// The row of each delivery that a queue shows, and the instant since which it is owed.
    waiting: BTreeMap<Delivery, (Origin, Option<i64>)>,
    /// The owed deliveries that are watched, by the last instant at which each may come.
    by_limit: BTreeSet<(i64, Delivery)>,
    /// Those of them whose command has a rejection.
    rejectable: BTreeSet<Delivery>,
    /// The waiting deliveries that no queue shows, each with its number of copies.
    unplaced: BTreeMap<Delivery, u64>,
    /// True if there has ever been one. Its order is not checked.
    had_unplaced: bool,
    excuses: BTreeMap<CommandId, Excuse>,
    /// The first line whose events are unknown. Nothing is tracked from there on.
    lost_at: Option<u64>,
    /// The first line without an instant. No delay is watched from there on.
    timeless_at: Option<u64>,
    /// The first delivery that is out of order or has no message, in words.
    pub(super) misdelivery: Option<String>,
    is_misdelivery_reported: bool,
    /// The first overdue message of each command, in words.
    pub(super) overdue: BTreeMap<CommandId, String>,
}

impl<'a> Messages<'a> {
    /// Messages are tracked only if `is_whole`, which says that the log has all steps from the first, in their order.
    pub(super) fn new(system: &'a System, is_whole: bool) -> Self {
        let mut watched = BTreeMap::new();
        for (index, command) in system.commands.iter().enumerate() {
            if is_whole && has_own_event(command) {
                watched.extend(Tolerance::of(system, CommandId(index)).map(|it| (CommandId(index), it)));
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
    pub(super) fn gap(&self, command: CommandId) -> Option<String> {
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
    pub(super) fn gap_in_order(&self) -> Option<String> {
        if let Some(line) = self.lost_at {
            return Some(format!("evaluated only before line {line}, which does not show its events"));
        }
        self.had_unplaced.then(|| {
            "not evaluated for a message that waits together with an equal one, or also goes to another system"
                .to_owned()
        })
    }

    /// Returns the first misdelivery, once.
    pub(super) fn take_misdelivery(&mut self) -> Option<String> {
        let words = self.misdelivery.as_ref().filter(|_| !self.is_misdelivery_reported)?;
        self.is_misdelivery_reported = true;
        Some(words.clone())
    }

    /// Finds the messages that were not delivered in time before a command.
    pub(super) fn before(&mut self, line: &LogLine) -> Vec<String> {
        let mut found = Vec::new();
        if self.watched.is_empty() || !matches!(line.record, LogRecord::Command(_)) {
            return found;
        }
        let Some(now) = LineInstant::of(self.system, line) else { return found };

        while self.by_limit.first().is_some_and(|(limit, _)| *limit < now.earliest) {
            let Some((_, delivery)) = self.by_limit.pop_first() else { break };
            self.rejectable.remove(&delivery);
            found.extend(self.report(&delivery, line.number, now));
        }
        found
    }

    /// Takes the message that a line accepts, and those that it emits. `rows` are the rows after the line.
    pub(super) fn after(&mut self, line: &LogLine, rows: Option<&Knowledge>) -> Option<String> {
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
            let delivery = (exchange.command, exchange.input.clone());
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
            if self.rejects(&delivery, now, rows) != Some(false) {
                self.excuse(&delivery, Excuse::Rejectable);
            }
        }
        found
    }

    /// Stops tracking at a line that may have emitted or accepted any message.
    pub(super) fn lose_track(&mut self, line: u64) {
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

    fn stop_watching(&mut self, line: u64) {
        self.timeless_at.get_or_insert(line);
        self.watched.clear();
        self.by_limit.clear();
        self.rejectable.clear();
    }

    /// Describes why the outbox cannot make this delivery now.
    fn fault(&self, delivery: &Delivery) -> Option<String> {
        if self.unplaced.contains_key(delivery) {
            return None;
        }
        let Some((origin, position)) = self.place_of(delivery) else {
            let name = self.name(delivery)?;
            return Some(format!("{name} accepts a message that does not wait: it came twice, or was never emitted"));
        };

        let earlier = self.queues.get(&origin)?.range(..position).find_map(|queued| match queued {
            Queued::Shown(deliveries) => deliveries.first(),
            Queued::Hidden => None,
        });
        let earlier = self.name(earlier?)?;
        Some(format!("{} comes before {earlier}, whose message the same row has emitted earlier", self.name(delivery)?))
    }

    /// The command and the row of a delivery, in words.
    fn name(&self, (id, input): &Delivery) -> Option<String> {
        let command = self.system.command(*id);
        let entity = self.system.entity(command.entity);
        let key = wire::encode_value(self.system, &entity.key.ty, input.0[command.key_input].as_ref()?);
        Some(format!("`{}` for {} {key}", command.name, entity.name))
    }

    fn emit_all(&mut self, exchange: &Exchange, reply: &Reply, now: LineInstant) {
        let addressed = Origin::Row(exchange.entity, exchange.key(self.system).clone());
        if let Some((event, values)) = &reply.event {
            self.emit(&addressed, *event, values, now);
        }
        for more in &reply.more_events {
            let other = more.row.clone().map(|(entity, key)| Origin::Row(entity, key));
            self.emit(other.as_ref().unwrap_or(&addressed), more.event.0, &more.event.1, now);
        }
    }

    fn emit(&mut self, origin: &Origin, event: EventId, values: &[Option<Value>], now: LineInstant) {
        let is_own = |(id, _): &Delivery| id.0 < self.system.commands.len();
        let (deliveries, outside): (Vec<_>, Vec<_>) =
            deliveries(self.system.as_declared(), event, values).partition(is_own);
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

        if is_hidden {
            deliveries.iter().for_each(|delivery| self.add_unplaced(delivery.clone()));
            // Only delays depend on the place of such a message.
            if self.watched.is_empty() {
                return;
            }
        }

        let is_unordered = self.system.as_declared().events[event.0].is_unordered;
        if is_unordered && is_hidden {
            for (command, _) in &deliveries {
                self.excuses.entry(*command).or_insert(Excuse::HeldBack);
            }
            return;
        }
        let origin = if is_unordered { &Origin::Unordered(deliveries.clone()) } else { origin };

        let queue = self.queues.entry(origin.clone()).or_default();
        if is_hidden && queue.back() != Some(&Queued::Hidden) {
            queue.push_back(Queued::Hidden);
        }
        if queue.contains(&Queued::Hidden) {
            for (command, _) in &deliveries {
                self.excuses.entry(*command).or_insert(Excuse::HeldBack);
            }
        }
        if !is_hidden {
            self.waiting.extend(deliveries.iter().map(|delivery| (delivery.clone(), (origin.clone(), None))));
            queue.push_back(Queued::Shown(deliveries));
            self.owe_first(origin, now);
        }
    }

    fn add_unplaced(&mut self, delivery: Delivery) {
        *self.unplaced.entry(delivery).or_default() += 1;
        self.had_unplaced = true;
    }

    /// Stops tracking the waiting message with this delivery, because the next such line may be that of an equal message.
    fn hide(&mut self, delivery: &Delivery) {
        let Some((origin, position)) = self.place_of(delivery) else { return };
        let Some(queue) = self.queues.get_mut(&origin) else { return };
        let Queued::Shown(deliveries) = std::mem::replace(&mut queue[position], Queued::Hidden) else { return };

        for later in queue.range(position..) {
            let Queued::Shown(later) = later else { continue };
            self.excuses.extend(later.iter().map(|(command, _)| (*command, Excuse::HeldBack)));
        }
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

    fn accept(&mut self, delivery: &Delivery, now: LineInstant) {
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
        // The messages before it have been accepted too.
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

    /// The row of a waiting delivery, and the position of its message in the queue.
    fn place_of(&self, delivery: &Delivery) -> Option<(Origin, usize)> {
        let (origin, _) = self.waiting.get(delivery)?;
        let has_it = |queued: &Queued| matches!(queued, Queued::Shown(deliveries) if deliveries.contains(delivery));
        Some((origin.clone(), self.queues.get(origin)?.iter().position(has_it)?))
    }

    /// Starts the delays of the first message of a row, unless they run already.
    fn owe_first(&mut self, origin: &Origin, now: LineInstant) {
        let Some(Queued::Shown(deliveries)) = self.queues.get(origin).and_then(VecDeque::front) else { return };
        let system = self.system;
        let has_rejection = deliveries.iter().any(|(id, _)| can_reject(system.command(*id)));

        for delivery in deliveries {
            let Some((_, since @ None)) = self.waiting.get_mut(delivery) else { continue };
            *since = Some(now.latest);
            let Some(tolerance) = self.watched.get(&delivery.0) else { continue };

            // The rows at the lines tell whether a command rejects only if it runs alone and does not read the clock.
            let is_predictable = deliveries.len() == 1 && !system.command(delivery.0).reads_clock();
            if has_rejection && (!is_predictable || self.rejectable.len() == MOST_REJECTABLE) {
                self.excuses.entry(delivery.0).or_insert(Excuse::Rejectable);
                continue;
            }
            if has_rejection {
                self.rejectable.insert(delivery.clone());
            }
            self.by_limit.insert((tolerance.limit(now.latest), delivery.clone()));
        }
    }

    /// Returns true if a command accepts its message late, while the only other command of the event still rejects it.
    /// The rejections excuse nothing then, because this system does not run the two in one transaction.
    fn is_late_alone(&self, delivery: &Delivery, now: LineInstant, rows: Option<&Knowledge>) -> bool {
        let Some((origin, Some(since))) = self.waiting.get(delivery) else { return false };
        let is_late = self.watched.get(&delivery.0).is_some_and(|tolerance| tolerance.limit(*since) < now.earliest);
        if !is_late || can_reject(self.system.command(delivery.0)) {
            return false;
        }

        let Some(Queued::Shown(deliveries)) = self.queues.get(origin).and_then(VecDeque::front) else { return false };
        let others: Vec<_> = deliveries.iter().filter(|other| *other != delivery).collect();
        matches!(others[..], [other] if self.rejects(other, now, rows) == Some(true))
    }

    /// Returns true if the command would reject the delivery now; `None` if that depends on unknown rows.
    fn rejects(&self, (command, input): &Delivery, now: LineInstant, rows: Option<&Knowledge>) -> Option<bool> {
        let rows = rows.filter(|rows| rows.knows_all())?;
        let step = step_at(self.system, &rows.world, *command, input, now.shown).ok()?;
        Some(step.error.is_some())
    }

    fn excuse(&mut self, delivery: &Delivery, excuse: Excuse) {
        self.unwatch(delivery);
        self.excuses.entry(delivery.0).or_insert(excuse);
    }

    fn unwatch(&mut self, delivery: &Delivery) {
        self.rejectable.remove(delivery);
        if let (Some((_, Some(since))), Some(tolerance)) = (self.waiting.get(delivery), self.watched.get(&delivery.0)) {
            self.by_limit.remove(&(tolerance.limit(*since), delivery.clone()));
        }
    }

    /// Describes a message that is overdue, if it is the first of its command.
    fn report(&mut self, delivery: &Delivery, line: u64, now: LineInstant) -> Option<String> {
        let (id, input) = delivery;
        if self.overdue.contains_key(id) {
            return None;
        }

        let since = self.waiting.get(delivery)?.1?;
        let command = self.system.command(*id);
        let entity = self.system.entity(command.entity);
        let words = format!(
            "at line {line} `{}` is overdue for {} {}: its message has waited for {}, since {}, and {}",
            command.name,
            entity.name,
            wire::encode_value(self.system, &entity.key.ty, input.0[command.key_input].as_ref()?),
            duration(now.earliest - since),
            instant(since),
            self.watched[id].words(),
        );
        self.overdue.insert(*id, words.clone());
        Some(words)
    }
}

/// Returns true if the outbox itself sends a command.
pub(super) fn has_own_event(command: &Command) -> bool {
    command.from.as_ref().is_some_and(|from| from.event.is_some())
}

fn can_reject(command: &Command) -> bool {
    command.outcomes.iter().any(Outcome::is_rejection)
}
