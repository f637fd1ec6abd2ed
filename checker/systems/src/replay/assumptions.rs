//! Finds a step of a path that the declaration rules out by the order of its messages, or by a `delay`.
//!
//! A path names no bound, and does not say which of two equal messages it delivers. So a step is refused only if it is
//! impossible in every bound, whichever of the equal messages is meant.
//!
//! The messages of one row wait in a *queue*, unless their event is `unordered` or comes from an outside system.
//! Suppose that a row emits `Picked`, `Billed`, and an equal `Picked`, and nothing is delivered yet. A delivery of
//! `Billed` is refused, because the first `Picked` waits ahead of it. One of `Picked` is not, because it may mean the
//! first.

use selvedge_core::internal::deliveries;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Value, World, due_at};
use selvedge_spec::ir::{Command, CommandId, EntityId, EventId, System};
use std::collections::BTreeMap;

/// A command with its input. Two messages are *equal* if they make the same request.
type Request = (CommandId, Input);

/// A command that an event has sent.
struct SentCommand {
    request: Request,
    /// Identifies the emission. The commands from one event are adjacent in `Pending::sent`, and this is the index of
    /// the first.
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
    /// In the order of their events. A command stays after its delivery, because it can be delivered again.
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
        let (id, _) = request;
        // A command without `from` is no delivery, and can always come.
        let event = &self.system.command(*id).from.as_ref()?.name;

        let mut last_blocker = None;
        for candidate in self.equal_to(request) {
            match self.predecessors(candidate).find(|earlier| !earlier.is_accepted) {
                Some(blocker) => last_blocker = Some(blocker),
                // The step may mean this message, and nothing waits ahead of it.
                None => return None,
            }
        }

        Some(match last_blocker {
            Some(blocker) => {
                let name = &self.command_of(blocker).name;
                format!("delivers `{event}` while an earlier message of its row waits for `{name}`")
            }
            None => format!("delivers an event `{event}` that no step before it has emitted"),
        })
    }

    /// Notes a command and its events.
    pub(super) fn execute(&mut self, request: &Request, reply: &Reply, now: i64) {
        let (id, Input(inputs)) = request;
        let command = self.system.command(*id);
        let Some(key) = &inputs[command.key_input] else { return };
        self.timers.remove(&(*id, key.clone()));
        self.note_delivery(request, reply.error.is_none(), now);

        let more = reply.more_events.iter().map(|more| (more.row.clone(), &more.event));
        for (row, event) in reply.event.iter().map(|event| (None, event)).chain(more) {
            self.emit(row.unwrap_or_else(|| (command.entity, key.clone())), event, now);
        }
    }

    /// Notes an attempt to deliver a message, after which the delays of its event and of its queue start again. The
    /// step may mean any of the equal messages, so it counts for all of them.
    fn note_delivery(&mut self, request: &Request, is_accepted: bool, now: i64) {
        let messages: Vec<_> = self.equal_to(request).map(|sent| sent.message).collect();
        let queues: Vec<_> = self.equal_to(request).filter_map(|sent| sent.queue.clone()).collect();
        let is_concerned = |sent: &SentCommand| {
            messages.contains(&sent.message) || sent.queue.as_ref().is_some_and(|queue| queues.contains(queue))
        };
        for sent in self.sent.iter_mut().filter(|sent| is_concerned(sent)) {
            sent.since = now;
            sent.is_accepted |= sent.request == *request && is_accepted;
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

    /// Returns true if a command is certainly ready for delivery, so that its `delay` counts. A wrong `false` only lets
    /// a path pass. A command is ready if it is still due and waits for no other:
    ///
    /// 1. It is not accepted yet, and has no equal, with which a step could be confused.
    /// 2. Each command ahead of it in its queue is accepted, and has no equal either.
    /// 3. None of those, and no other command from its event, goes to an outside system. A path does not show when that
    ///    system answers.
    fn is_certainly_ready(&self, own: &SentCommand) -> bool {
        let is_single = |sent: &SentCommand| self.equal_to(&sent.request).count() == 1;
        let is_for_service = |sent: &SentCommand| !self.system.is_outside(self.command_of(sent).entity);
        let is_certainly_done = |sent: &SentCommand| is_for_service(sent) && sent.is_accepted && is_single(sent);

        !own.is_accepted
            && is_single(own)
            && self.predecessors(own).all(is_certainly_done)
            // The service gets an event only after the outside systems have accepted it.
            && self.siblings(own).all(is_for_service)
    }

    /// The sent commands that make this request.
    fn equal_to(&self, request: &Request) -> impl Iterator<Item = &SentCommand> {
        self.sent.iter().filter(move |sent| sent.request == *request)
    }

    /// The commands from earlier events in the same queue.
    fn predecessors(&self, own: &SentCommand) -> impl Iterator<Item = &SentCommand> {
        self.sent[..own.message].iter().filter(|earlier| own.queue.is_some() && earlier.queue == own.queue)
    }

    /// The other commands from the same event.
    fn siblings(&self, own: &SentCommand) -> impl Iterator<Item = &SentCommand> {
        let of_event = self.sent[own.message..].iter().take_while(|other| other.message == own.message);
        of_event.filter(|other| other.request != own.request)
    }

    fn command_of(&self, sent: &SentCommand) -> &Command {
        let (id, _) = sent.request;
        self.system.command(id)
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
