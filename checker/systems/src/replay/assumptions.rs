//! Finds a step of a path that the declaration rules out by the order of its messages, or by a `delay`.
//!
//! A path names no bound, and does not say which of two equal messages it delivers. So a step is refused only if it is
//! impossible in every bound, whichever of the equal messages is meant.

use selvedge_core::internal::deliveries;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Value, World, due_at};
use selvedge_spec::ir::{CommandId, EntityId, EventId, System};
use std::collections::BTreeMap;

type Request = (CommandId, Input);

/// A command that an event has sent.
struct SentCommand {
    request: Request,
    /// Identifies the emission: the commands from one event share this number, and later events have greater ones.
    message: usize,
    /// The row in whose queue it waits, if it keeps an order.
    queue: Option<(EntityId, Value)>,
    is_accepted: bool,
    /// The instant of its event, or of the last delivery from its queue.
    since: i64,
}

/// The timer of one row.
#[derive(Clone, Copy)]
struct RunningTimer {
    deadline: i64,
    /// The instant from which its delay counts.
    since: i64,
}

/// The messages and timers along a path. For each step, call `wait`, then `refusal` and `execute` if it has a command.
pub(super) struct Pending<'a> {
    system: &'a System,
    sent: Vec<SentCommand>,
    /// By command and key. `wait` computes them from the rows, and `execute` removes a timer that fires.
    timers: BTreeMap<(CommandId, Value), RunningTimer>,
}

impl<'a> Pending<'a> {
    pub(super) fn new(system: &'a System) -> Self {
        Self { system, sent: Vec::new(), timers: BTreeMap::new() }
    }

    /// Says why a command cannot come now, if it cannot.
    pub(super) fn refusal(&self, request: &Request) -> Option<String> {
        let event = &self.system.command(request.0).from.as_ref()?.name;

        let mut refusal = format!("delivers an event `{event}` that no step before it has emitted");
        for own in self.sent.iter().filter(|sent| sent.request == *request) {
            // If nothing waits ahead of one of the equal messages, `?` accepts the delivery.
            let earlier =
                self.possible_blockers(own).find(|other| other.message < own.message && !other.is_accepted)?;
            let name = &self.system.command(earlier.request.0).name;
            refusal = format!("delivers `{event}` while an earlier message of its row waits for `{name}`");
        }
        Some(refusal)
    }

    /// Notes a command and its events.
    pub(super) fn execute(&mut self, request: &Request, reply: &Reply, now: i64) {
        let command = self.system.command(request.0);
        let Some(key) = &request.1.0[command.key_input] else { return };
        self.timers.remove(&(request.0, key.clone()));

        let queues: Vec<_> = self.sent.iter().filter(|it| it.request == *request).map(|it| it.queue.clone()).collect();
        for sent in self.sent.iter_mut().filter(|sent| queues.contains(&sent.queue)) {
            sent.since = now;
            sent.is_accepted |= sent.request == *request && reply.error.is_none();
        }

        let more = reply.more_events.iter().map(|more| (more.row.clone(), &more.event));
        for (row, event) in reply.event.iter().map(|event| (None, event)).chain(more) {
            self.emit(row.unwrap_or_else(|| (command.entity, key.clone())), event, now);
        }
    }

    fn emit(&mut self, row: (EntityId, Value), (event, values): &(EventId, Vec<Option<Value>>), since: i64) {
        let has_order = !self.system.events[event.0].is_unordered && !self.system.is_outside(row.0);
        let queue = has_order.then_some(row);
        let message = self.sent.len();

        for request in deliveries(self.system, *event, values) {
            self.sent.push(SentCommand { request, message, queue: queue.clone(), is_accepted: false, since });
        }
    }

    /// Updates the timers from the rows before a step that lasts from `now` to `until`. Returns a refusal if a timer or
    /// a message would exceed its `delay` by then.
    pub(super) fn wait(&mut self, rows: &World, now: i64, until: i64) -> Option<String> {
        let known = std::mem::take(&mut self.timers);
        for (index, command) in self.system.commands.iter().enumerate() {
            for row in rows.rows(command.entity) {
                let Ok(Some(due)) = due_at(self.system, CommandId(index), row) else { continue };
                let timer = (CommandId(index), row.key.clone());
                let kept = known.get(&timer).filter(|running| running.deadline == due);
                self.timers.insert(timer, kept.copied().unwrap_or(RunningTimer { deadline: due, since: due.max(now) }));
            }
        }

        let timers = self.timers.iter().map(|((command, _), timer)| (*command, timer.since));
        let messages =
            self.sent.iter().filter(|sent| self.is_certainly_ready(sent)).map(|sent| (sent.request.0, sent.since));
        let is_late = |(command, since): &(_, i64)| {
            self.delay(*command).is_some_and(|delay| until.saturating_sub(*since) > delay)
        };
        let (late, _) = timers.chain(messages).find(is_late)?;
        Some(format!("waits longer than the `delay` of `{}`", self.system.command(late).name))
    }

    /// The other commands from the same event, and those before it in its queue.
    fn possible_blockers<'s>(&'s self, own: &'s SentCommand) -> impl Iterator<Item = &'s SentCommand> {
        self.sent.iter().filter(move |other| {
            let is_before = other.message < own.message && own.queue.is_some() && other.queue == own.queue;
            is_before || other.message == own.message && other.request != own.request
        })
    }

    /// Returns true if a command is certainly ready for delivery, so that its `delay` counts. There is no certainty among
    /// equal messages, or behind a command to an outside system, because a path does not show when that system answers.
    fn is_certainly_ready(&self, own: &SentCommand) -> bool {
        let is_single = |sent: &SentCommand| self.sent.iter().filter(|it| it.request == sent.request).count() == 1;
        let is_out_of_the_way = |other: &SentCommand| {
            !self.system.is_outside(self.system.command(other.request.0).entity)
                && (other.message == own.message || other.is_accepted && is_single(other))
        };
        !own.is_accepted && is_single(own) && self.possible_blockers(own).all(is_out_of_the_way)
    }

    /// The greatest delay of a command with the skew of its actor, if every bound limits it.
    fn delay(&self, command: CommandId) -> Option<i64> {
        let actor = self.system.command(command).actor;
        let mut greatest = None;
        for bound in &self.system.bounds {
            greatest = greatest.max(Some(bound.delay[command.0]? + actor.map_or(0, |actor| bound.skew[actor.0])));
        }
        greatest
    }
}
