//! Executes a run on the interpreter, with a clock and with the messages that wait.
//!
//! A run may contain any steps. A simulation takes only those that the running system certainly allows, and skips the
//! others. So whatever it shows is real, wherever the run came from, and steps can be dropped from a run at will.
//!
//! Messages follow the outbox. A message is *owed* to each command that comes from its event, until the command accepts
//! it. The outbox first sends it to the outside systems, and then *routes* it: it executes all receiving commands of
//! the service in one transaction. The ordered messages of one row wait for each other.

mod hidden_rows;
mod message_log;
pub(crate) mod numbers;
pub(crate) mod pending;
mod run;
pub(crate) mod tenants;

pub(crate) use message_log::{MessageLogs, declared_rows};
pub(crate) use run::{MAX_SHORTENED, Run};

use crate::state_graph::Cell;
use pending::addressed_key;
use selvedge_spec::interpret::{self, Input, StepResult, Value, World};
use selvedge_spec::ir::{CLOCK_END, Command, CommandId, EntityId, EventId, Outcome, System, sends_message};

/// A step of a run.
#[derive(Clone, PartialEq)]
pub(crate) enum RunStep {
    /// A client or a timer sends a command, or a message with these inputs is delivered to it.
    Command(CommandId, Input),
    /// This many milliseconds pass.
    Wait(i64),
}

impl RunStep {
    /// Returns the command; `None` for a wait.
    pub(crate) fn command(&self) -> Option<CommandId> {
        match self {
            Self::Command(id, _) => Some(*id),
            Self::Wait(_) => None,
        }
    }
}

/// A message that a command can receive now.
pub(crate) struct PossibleDelivery {
    pub(crate) command: CommandId,
    pub(crate) input: Input,
    /// False for a repeat: the command has accepted the message before.
    pub(crate) is_owed: bool,
}

impl PossibleDelivery {
    pub(crate) fn into_step(self) -> RunStep {
        RunStep::Command(self.command, self.input)
    }
}

/// The result of a step.
#[derive(Default)]
pub(crate) struct TakenStep {
    /// The commands of its transaction. A wait has none.
    pub(crate) commands: Vec<(CommandId, Input)>,
    /// The command, the row's state and the outcome of each answer, also of those that were rolled back.
    pub(crate) cells: Vec<Cell>,
    /// True if a later step may depend on it.
    pub(crate) has_effect: bool,
}

#[derive(Clone, PartialEq)]
enum MessageSource {
    /// The outbox stores the message under the row with this key.
    Outbox(EntityId, Value),
    OutsideSystem,
}

/// The result of one command within a step.
#[derive(Clone, Copy, PartialEq)]
enum Acceptance {
    Accepted,
    /// Its outcome is an error, or it has none.
    Rejected,
}

#[derive(Clone)]
struct Message {
    event: EventId,
    values: Vec<Option<Value>>,
    source: MessageSource,
    emitted_at: i64,
    /// The commands that have not accepted it yet.
    owed: Vec<CommandId>,
}

/// A run in progress.
#[derive(Clone)]
pub(crate) struct Simulation<'a> {
    system: &'a System,
    logs: &'a MessageLogs,
    /// The `delay` of each command. It is empty without a bound.
    delays: &'a [Option<i64>],
    /// The rows, and the logs of the messages.
    pub(crate) world: World,
    pub(crate) now: i64,
    /// All messages so far, in the order of emission.
    messages: Vec<Message>,
}

impl<'a> Simulation<'a> {
    pub(crate) fn new(system: &'a System, logs: &'a MessageLogs, delays: &'a [Option<i64>], world: World) -> Self {
        Self { system, logs, delays, world, now: system.clock_start, messages: Vec::new() }
    }

    /// Takes a step; `None` if it is not possible.
    pub(crate) fn take(&mut self, step: &RunStep) -> Option<TakenStep> {
        match step {
            RunStep::Wait(time) => self.wait(*time),
            RunStep::Command(id, input) if self.system.command(*id).from.is_some() => self.deliver(*id, input),
            RunStep::Command(id, input) => {
                if !interpret::can_be_sent(self.system.command(*id), &self.world, input) {
                    return None;
                }
                let mut taken = TakenStep::default();
                self.execute(*id, input, &mut taken);
                Some(taken)
            }
        }
    }

    /// Takes a step and appends it to `steps`, if there is one and it is possible.
    pub(crate) fn take_and_record(&mut self, step: Option<RunStep>, steps: &mut Vec<RunStep>) {
        if let Some(step) = step
            && self.take(&step).is_some()
        {
            steps.push(step);
        }
    }

    /// Returns the number of rows, without those in the logs of messages.
    pub(crate) fn row_count(&self) -> usize {
        (0..self.system.entities.len()).map(|entity| self.world.rows(EntityId(entity)).len()).sum()
    }

    /// Returns the number of rows and messages.
    pub(crate) fn size(&self) -> usize {
        self.world.all_rows().count() + self.messages.len()
    }

    /// Returns the number of elements in the lists of all rows.
    pub(crate) fn element_count(&self) -> usize {
        let values = self.world.all_rows().flat_map(|(_, row)| row.fields.iter().flatten());
        values.map(|value| if let Value::List(elements) = value { elements.len() } else { 0 }).sum()
    }

    pub(crate) fn deliveries(&self) -> Vec<PossibleDelivery> {
        let mut deliveries = Vec::new();
        for (index, message) in self.messages.iter().enumerate() {
            for id in self.receivers(message.event).filter(|id| self.can_deliver(index, *id)) {
                let input = self.input(message, id);
                deliveries.push(PossibleDelivery { command: id, input, is_owed: message.owed.contains(&id) });
            }
        }
        deliveries
    }

    /// Lists the timers of all rows, each with the instant from which it is due.
    pub(crate) fn timers(&self) -> impl Iterator<Item = (CommandId, i64)> {
        let commands = self.system.commands.iter().enumerate().filter(|(_, command)| command.due.is_some());
        commands.flat_map(move |(index, command)| {
            let due_at = move |row| interpret::due_at(self.system, CommandId(index), row).ok().flatten();
            self.world.rows(command.entity).filter_map(due_at).map(move |due| (CommandId(index), due))
        })
    }

    /// Lets time pass, unless a timer or a message could then be later than its `delay`.
    fn wait(&mut self, time: i64) -> Option<TakenStep> {
        let end = self.now.checked_add(time).filter(|end| self.now < *end && *end <= CLOCK_END)?;

        let messages = self.messages.iter().flat_map(|it| it.owed.iter().map(|id| (*id, it.emitted_at)));
        let next_deadline =
            self.timers().chain(messages).filter_map(|(id, due_since)| self.deadline(id, due_since)).min();
        if next_deadline.is_some_and(|deadline| deadline < end) {
            return None;
        }

        self.now = end;
        Some(TakenStep { has_effect: true, ..TakenStep::default() })
    }

    /// Returns the last instant for a command that is due; `None` if it has no `delay`.
    fn deadline(&self, id: CommandId, due_since: i64) -> Option<i64> {
        let delay = self.delays.get(id.0).copied().flatten()?;
        Some(due_since.saturating_add(delay))
    }

    /// Executes a command, and adds it with its result to `taken`.
    fn execute(&mut self, id: CommandId, input: &Input, taken: &mut TakenStep) -> Acceptance {
        taken.commands.push((id, input.clone()));
        let Ok(step) = interpret::step_at(self.system, &self.world, id, input, self.now) else {
            return Acceptance::Rejected;
        };
        taken.cells.push((id, self.world.row(step.entity, &step.key).map(|row| row.state), step.outcome));

        if self.system.command(id).outcome(step.outcome).changes_rows() {
            let before = self.world.clone();
            interpret::apply(&mut self.world, &step);
            taken.has_effect |= self.world != before;
        }
        self.logs.pending.clear(&mut self.world, id, &step.key);
        taken.has_effect |= self.emit(&step);
        if step.error.is_none() { Acceptance::Accepted } else { Acceptance::Rejected }
    }

    /// Adds the messages of a step. Returns true if it has any.
    fn emit(&mut self, step: &StepResult) -> bool {
        let count = self.messages.len();
        // An event without a row of its own comes from the addressed row.
        let first = step.event.iter().map(|event| (None, event));
        let others = step.more_events.iter().map(|more| (more.row.clone(), &more.event));

        for (own_row, (event, values)) in first.chain(others) {
            let owed: Vec<_> = self.receivers(*event).collect();
            if owed.is_empty() {
                continue;
            }
            let sender = own_row.unwrap_or_else(|| (step.entity, step.key.clone()));
            self.logs.record(&mut self.world, *event, values, &sender);

            let (entity, key) = sender;
            for id in &owed {
                let addressed = addressed_key(self.system.command(*id), values);
                self.logs.pending.set(&mut self.world, *id, &addressed);
            }
            let source = if self.system.is_outside(entity) {
                MessageSource::OutsideSystem
            } else {
                MessageSource::Outbox(entity, key)
            };
            self.messages.push(Message { event: *event, values: values.clone(), source, emitted_at: self.now, owed });
        }
        self.messages.len() > count
    }

    fn receivers(&self, event: EventId) -> impl Iterator<Item = CommandId> + use<'a> {
        let system = self.system;
        (0..system.commands.len()).map(CommandId).filter(move |id| system.command(*id).comes_from(event))
    }

    fn input(&self, message: &Message, id: CommandId) -> Input {
        Input::from_event(self.system.command(id), &message.values)
    }

    /// Returns true if the outbox itself executes a command, in the transaction that deletes the message.
    fn is_routed(&self, message: &Message, id: CommandId) -> bool {
        message.source != MessageSource::OutsideSystem && !self.system.is_outside(self.system.command(id).entity)
    }

    /// Returns true if a command can now receive the message with this index.
    fn can_deliver(&self, index: usize, id: CommandId) -> bool {
        let message = &self.messages[index];
        // An outside system sends its messages in any order, and any number of times.
        if message.source == MessageSource::OutsideSystem {
            return true;
        }
        // Routing deletes a message, so only an outside system can get it again.
        let is_repeat = !message.owed.contains(&id);
        if is_repeat {
            return !self.is_routed(message, id);
        }

        // The worker routes a message after the outside systems have accepted it.
        let awaits_outside =
            self.is_routed(message, id) && message.owed.iter().any(|owed| !self.is_routed(message, *owed));
        !awaits_outside && !self.is_held_back(index)
    }

    /// Returns true if a message of the outbox is ordered, and an earlier ordered one of its row is still owed.
    fn is_held_back(&self, index: usize) -> bool {
        let message = &self.messages[index];
        let is_ordered = |message: &Message| !self.system.events[message.event.0].is_unordered;
        let mut earlier_owed = self.messages[..index].iter().filter(|earlier| !earlier.owed.is_empty());
        is_ordered(message) && earlier_owed.any(|earlier| is_ordered(earlier) && earlier.source == message.source)
    }

    /// Delivers a message with these inputs: one that is owed, or else one that can be repeated.
    fn deliver(&mut self, id: CommandId, input: &Input) -> Option<TakenStep> {
        let fits = |index: &usize| {
            let message = &self.messages[*index];
            self.system.command(id).comes_from(message.event)
                && self.input(message, id) == *input
                && self.can_deliver(*index, id)
        };
        let is_repeat = |index: &usize| !self.messages[*index].owed.contains(&id);
        let index = (0..self.messages.len()).filter(fits).min_by_key(is_repeat)?;
        if self.is_routed(&self.messages[index], id) {
            return Some(self.route(index));
        }

        let mut taken = TakenStep::default();
        if self.execute(id, input, &mut taken) == Acceptance::Accepted {
            let owed = &mut self.messages[index].owed;
            taken.has_effect |= owed.contains(&id);
            owed.retain(|owed| *owed != id);
        }
        Some(taken)
    }

    /// Executes all commands of the service that come from a message, and rolls back unless all accept. A command that
    /// rejects is tried again as long as some other has accepted in the same pass.
    fn route(&mut self, index: usize) -> TakenStep {
        let message = self.messages[index].clone();
        let mut transaction = self.clone();
        let mut taken = TakenStep::default();
        let mut owed = message.owed.clone();
        let mut rejections_before_first_acceptance = None;

        loop {
            let mut rejecting = Vec::new();
            for &id in &owed {
                let earlier_commands = taken.commands.len();
                match transaction.execute(id, &self.input(&message, id), &mut taken) {
                    Acceptance::Accepted => {
                        rejections_before_first_acceptance.get_or_insert(earlier_commands);
                    }
                    Acceptance::Rejected => rejecting.push(id),
                }
            }

            if rejecting.is_empty() {
                *self = transaction;
                self.messages[index].owed.clear();
                return TakenStep { has_effect: true, ..taken };
            }
            if rejecting.len() == owed.len() {
                break;
            }
            owed = rejecting;
        }

        // The transaction is rolled back. Only the rejections before its first accepted command have seen the real rows,
        // so only they can be executed again on the system under check.
        if let Some(rejections) = rejections_before_first_acceptance {
            taken.commands.truncate(rejections);
        }
        TakenStep { has_effect: false, ..taken }
    }
}

/// Returns true if a client or a timer sends a command, and it concerns only the row that it addresses.
pub(crate) fn is_isolated(system: &System, command: &Command) -> bool {
    let reaches_others = |outcome: &Outcome| outcome.relates_rows() || sends_message(system, outcome);
    command.from.is_none() && command.reads.is_empty() && !command.outcomes.iter().any(reaches_others)
}
