//! Finds a step of a path that the declaration rules out by the order of its messages, or by a `delay`.
//!
//! A path names no bound, and does not say which of two equal messages it delivers. So a step is refused only if it is
//! impossible in every bound, whichever of the equal messages is meant.
//!
//! The messages of one row wait in a *queue*, unless their event is `unordered` or comes from an outside system.
//! Suppose that a row emits `Picked`, `Billed`, and an equal `Picked`, and nothing is delivered yet. A delivery of
//! `Billed` is refused, because the first `Picked` waits ahead of it. One of `Picked` is not, because it may mean the
//! first.

use selvedge_spec::interpret::deliveries;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Value, World, due_at};
use selvedge_spec::ir::{Command, CommandId, EntityId, EventId, System};
use std::collections::BTreeMap;

/// A command with its input. Two messages are *equal* if they make the same request.
pub(super) type Request = (CommandId, Input);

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

/// One step of a path.
pub(super) struct PendingStep<'s> {
    /// The rows before it.
    pub(super) rows: &'s World,
    /// The instants at which it begins and ends.
    pub(super) now: i64,
    pub(super) until: i64,
    /// `None` if only time passes.
    pub(super) request: Option<&'s Request>,
    /// `None` unless the step has executed its command.
    pub(super) reply: Option<&'s Reply>,
}

/// The messages and timers along a path.
pub(super) struct Pending<'a> {
    system: &'a System,
    /// In the order of their events. A command stays after its delivery, because it can be delivered again.
    sent: Vec<SentCommand>,
    /// By command and key. A timer that fires is removed, so that its delay starts again even if its deadline stays.
    timers: BTreeMap<(CommandId, Value), RunningTimer>,
}

impl<'a> Pending<'a> {
    pub(super) fn new(system: &'a System) -> Self {
        Self { system, sent: Vec::new(), timers: BTreeMap::new() }
    }

    /// Moves past the next step.
    ///
    /// # Errors
    /// The reason why the declaration rules that step out.
    pub(super) fn advance(&mut self, step: &PendingStep<'_>) -> Result<(), String> {
        self.timers = self.timers_of(step.rows, step.now);
        if let Some(late) = self.late_command(step.until) {
            return Err(format!("waits longer than the `delay` of `{}`", self.system.command(late).name));
        }

        let Some(request) = step.request else { return Ok(()) };
        if let Some(refusal) = self.refusal(request) {
            return Err(refusal);
        }
        if let Some(reply) = step.reply {
            self.execute(request, reply, step.now);
        }
        Ok(())
    }

    /// Says why a command cannot come now, if it cannot.
    fn refusal(&self, request: &Request) -> Option<String> {
        let (id, _) = request;
        // A command without `from` is no delivery, and can always come.
        let event = &self.system.command(*id).from.as_ref()?.name;

        let mut last_blocker = None;
        for candidate in self.equal_to(request) {
            // If nothing waits ahead of this message, the step may mean it.
            last_blocker = Some(self.predecessors(candidate).find(|earlier| !earlier.is_accepted)?);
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
    fn execute(&mut self, request: &Request, reply: &Reply, now: i64) {
        let (id, Input(inputs)) = request;
        let command = self.system.command(*id);
        let Some(key) = &inputs[command.key_input] else { return };
        self.timers.remove(&(*id, key.clone()));
        self.note_delivery(request, reply.error.is_none(), now);

        let addressed_row = || (command.entity, key.clone());
        if let Some(event) = &reply.event {
            self.emit(addressed_row(), event, now);
        }
        for more in &reply.more_events {
            self.emit(more.row.clone().unwrap_or_else(addressed_row), &more.event, now);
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
        let queue = if has_order { Some(row) } else { None };
        let message = self.sent.len();

        for request in deliveries(self.system, *event, values) {
            self.sent.push(SentCommand { request, message, queue: queue.clone(), is_accepted: false, since });
        }
    }

    /// Computes the timers of some rows. One whose deadline is unchanged keeps the instant from which its delay counts.
    fn timers_of(&self, rows: &World, now: i64) -> BTreeMap<(CommandId, Value), RunningTimer> {
        let mut timers = BTreeMap::new();
        for (index, command) in self.system.commands.iter().enumerate() {
            for row in rows.rows(command.entity) {
                let Ok(Some(deadline)) = due_at(self.system, CommandId(index), row) else { continue };
                let key = (CommandId(index), row.key.clone());
                let timer = match self.timers.get(&key) {
                    Some(running) if running.deadline == deadline => *running,
                    Some(_) | None => RunningTimer { deadline, since: deadline.max(now) },
                };
                timers.insert(key, timer);
            }
        }
        timers
    }

    /// Finds a timer or a message that would exceed its `delay` if it waited until an instant.
    fn late_command(&self, until: i64) -> Option<CommandId> {
        let is_late = |command, since| self.delay(command).is_some_and(|delay| until.saturating_sub(since) > delay);
        for ((command, _), timer) in &self.timers {
            if is_late(*command, timer.since) {
                return Some(*command);
            }
        }
        for sent in self.sent.iter().filter(|sent| self.is_certainly_ready(sent)) {
            let (command, _) = sent.request;
            if is_late(command, sent.since) {
                return Some(command);
            }
        }
        None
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
        let by = &self.system.command(command).by;
        let mut greatest = None;
        for bound in &self.system.bounds {
            let delay = bound.delay[command.0]?;
            let skew = bound.skew_of(by);
            greatest = greatest.max(Some(delay + skew));
        }
        greatest
    }
}
