//! The outbox with explicit queues, as `selvedge-sql` runs it. It knows nothing of the lowering of messages.
//!
//! Time passes in ticks of a millisecond. Timers have no `delay`, and clocks no skew.

use selvedge_spec::interpret::{Input, Row, Scope, StepResult, Value, World, apply, commands, first_worlds, step_at};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::collections::{BTreeMap, BTreeSet};

/// The most messages that wait at a time. Leaving out runs with more keeps the search finite.
const MOST_WAITING: usize = 4;

/// The number of milliseconds that pass in a declaration with time.
pub(super) const TICKS: i64 = 3;

/// The rows that the declaration names, and the instant.
pub(super) type Moment = (Vec<(EntityId, Row)>, i64);

/// What a search has reached.
#[derive(Default)]
pub(super) struct Reached {
    pub(super) moments: BTreeSet<Moment>,
    /// Those at which no delivery can bring a message nearer to its end, because none waits or each is rejected.
    pub(super) at_rest: BTreeSet<Moment>,
    /// True if runs were left out or added, because too many messages wait.
    pub(super) is_inexact: bool,
}

impl Reached {
    pub(super) fn add(&mut self, system: &System, rows: &World, now: i64, is_at_rest: bool) {
        let visible = rows.all_rows().filter(|(entity, _)| !system.is_hidden(*entity));
        let moment = (visible.map(|(entity, row)| (entity, row.clone())).collect::<Vec<_>>(), now);

        if is_at_rest {
            self.at_rest.insert(moment.clone());
        }
        self.moments.insert(moment);
    }
}

type Call = (CommandId, Input);

/// The name of a queue.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum RowKey {
    Row(EntityId, Value),
    /// An unordered message has a queue of its own. The number tells equal messages apart.
    Alone(Vec<Call>, usize),
}

/// An event in the outbox.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Message {
    /// The outside commands, which the worker's function calls.
    calls: Vec<Call>,
    /// The commands of the service.
    routed: Vec<Call>,
    /// The calls that have succeeded in the current attempt.
    answered: BTreeSet<CommandId>,
    /// For each command with a `delay` that the message waits for, the instant at which that ends.
    deadlines: BTreeMap<CommandId, i64>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct QueueWorld {
    pub(super) rows: World,
    pub(super) now: i64,
    outbox: BTreeMap<RowKey, Vec<Message>>,
    /// The events of outside systems that wait, each with the end of its `delay`.
    webhooks: BTreeMap<Call, Option<i64>>,
    /// The calls and webhooks that can come again.
    repeats: BTreeSet<Call>,
}

/// Returns the reachable worlds of a declared system, and what they show.
pub(super) fn explore(system: &System) -> (BTreeSet<QueueWorld>, Reached) {
    let bound = &system.bounds[0];
    let sent: Vec<_> = commands(system, bound).filter(|(id, _)| system.command(*id).from.is_none()).collect();
    let start = |rows| QueueWorld {
        rows,
        now: system.clock_start,
        outbox: BTreeMap::new(),
        webhooks: BTreeMap::new(),
        repeats: BTreeSet::new(),
    };

    let mut open: Vec<_> = first_worlds(system, bound).into_iter().map(start).collect();
    let mut seen = BTreeSet::from_iter(open.clone());
    let mut reached = Reached::default();
    while let Some(world) = open.pop() {
        let mut steps = Steps { system, from: &world, to: Vec::new(), has_progress: false };
        if !system.end_of_runs(0).is_some_and(|end| Scope::world(system, &world.rows).holds(end) == Ok(true)) {
            steps.by_clients(&sent);
            steps.by_webhooks();
            world.outbox.keys().for_each(|row| steps.by_worker(row));
        }
        steps.tick();
        reached.add(system, &world.rows, world.now, !steps.has_progress);

        for mut after in steps.to {
            after.start_delays(system);
            if after.outbox.values().map(Vec::len).sum::<usize>() > MOST_WAITING {
                reached.is_inexact = true;
            } else if seen.insert(after.clone()) {
                open.push(after);
            }
        }
    }
    (seen, reached)
}

/// The steps from one world.
struct Steps<'a> {
    system: &'a System,
    from: &'a QueueWorld,
    to: Vec<QueueWorld>,
    has_progress: bool,
}

impl Steps<'_> {
    fn by_clients(&mut self, sent: &[Call]) {
        let (system, from) = (self.system, self.from);
        let is_read = |(id, input): &&Call| {
            let command = system.command(*id);
            let row = from.rows.rows(command.entity).find(|row| Some(&row.key) == input.0[command.key_input].as_ref());
            command.reads.iter().all(|(index, field)| row.map(|row| &row.fields[field.0]) == Some(&input.0[*index]))
        };

        self.to.extend(sent.iter().filter(is_read).chain(&from.repeats).filter_map(|call| from.after(system, call)));
    }

    fn by_webhooks(&mut self) {
        for call in self.from.webhooks.keys() {
            let mut before = self.from.clone();
            before.webhooks.insert(call.clone(), None);

            let Some(mut after) = before.after(self.system, call) else {
                self.to.push(before);
                continue;
            };
            after.webhooks.remove(call);
            after.repeats.insert(call.clone());
            self.has_progress = true;
            self.to.push(after);
        }
    }

    /// The steps of a worker for the first message of a row.
    fn by_worker(&mut self, row: &RowKey) {
        let message = &self.from.outbox[row][0];
        let unanswered: Vec<_> = message.calls.iter().filter(|(id, _)| !message.answered.contains(id)).collect();

        for &call in &unanswered {
            let Some(mut after) = self.from.after(self.system, call) else {
                self.fail(row, std::slice::from_ref(call));
                continue;
            };
            after.repeats.insert(call.clone());
            // The worker can die before it learns of the answer.
            self.to.push(after.clone());

            let first = after.first(row);
            first.answered.insert(call.0);
            first.deadlines.remove(&call.0);
            if unanswered.len() == 1 && message.routed.is_empty() {
                after.delete_first(row);
            }
            self.has_progress = true;
            self.to.push(after);
        }

        if unanswered.is_empty() {
            match self.from.after_all(self.system, &message.routed) {
                Some(mut after) => {
                    after.delete_first(row);
                    self.has_progress = true;
                    self.to.push(after);
                }
                None => self.fail(row, &message.routed),
            }
        }
    }

    /// Ends an attempt that some commands have rejected. Their delays start again.
    fn fail(&mut self, row: &RowKey, rejecting: &[Call]) {
        let mut after = self.from.clone();
        let deadline = after.deadline(self.system, rejecting);

        let first = after.first(row);
        first.answered.clear();
        first.deadlines.extend(deadline.map(|deadline| (rejecting[0].0, deadline)));
        self.to.push(after);
    }

    fn tick(&mut self) {
        let from = self.from;
        let firsts = from.outbox.values().flat_map(|queue| queue[0].deadlines.values());
        let mut deadlines = firsts.chain(from.webhooks.values().flatten());

        if self.system.uses_time() && from.now < self.system.clock_start + TICKS && deadlines.all(|it| *it > from.now) {
            self.to.push(QueueWorld { now: from.now + 1, ..from.clone() });
        }
    }
}

impl QueueWorld {
    fn first(&mut self, row: &RowKey) -> &mut Message {
        &mut self.outbox.get_mut(row).expect("the row has a queue")[0]
    }

    fn delete_first(&mut self, row: &RowKey) {
        self.outbox.get_mut(row).expect("the row has a queue").remove(0);
        self.outbox.retain(|_, queue| !queue.is_empty());
    }

    /// The end of the least delay of some commands, if it starts now.
    fn deadline(&self, system: &System, calls: &[Call]) -> Option<i64> {
        let delays = calls.iter().filter_map(|(id, _)| system.bounds[0].delay[id.0]);
        delays.min().filter(|_| system.uses_time()).map(|delay| self.now + delay)
    }

    /// Starts the delay of each delivery that nothing holds back any more.
    fn start_delays(&mut self, system: &System) {
        let old = self.clone();
        for (call, deadline) in &mut self.webhooks {
            *deadline = deadline.or(old.deadline(system, std::slice::from_ref(call)));
        }

        for message in self.outbox.values_mut().map(|queue| &mut queue[0]) {
            let mut next: Vec<_> = message.calls.chunks(1).filter(|it| !message.answered.contains(&it[0].0)).collect();
            if next.is_empty() {
                next.push(&message.routed);
            }
            for calls in next {
                if let Some(deadline) = old.deadline(system, calls) {
                    message.deadlines.entry(calls[0].0).or_insert(deadline);
                }
            }
        }
    }

    /// Executes commands in one transaction. Those that reject get another turn if others have accepted.
    fn after_all(&self, system: &System, calls: &[Call]) -> Option<Self> {
        let mut world = self.clone();
        let mut open = calls.to_vec();
        while !open.is_empty() {
            let count = open.len();
            open.retain(|call| world.after(system, call).map(|after| world = after).is_none());
            if open.len() == count {
                return None;
            }
        }
        Some(world)
    }

    /// Executes a command. Returns `None` if it rejects.
    fn after(&self, system: &System, (id, input): &Call) -> Option<Self> {
        let result = step_at(system, &self.rows, *id, input, self.now).expect("the declaration answers");
        if result.error.is_some() {
            return None;
        }

        let mut after = self.clone();
        apply(&mut after.rows, &result);
        after.store_events(system, &result);
        Some(after)
    }

    fn store_events(&mut self, system: &System, result: &StepResult) {
        let more_events = result.more_events.iter().map(|more| (more.row.clone(), &more.event));
        for (row, (event, values)) in result.event.iter().map(|event| (None, event)).chain(more_events) {
            let fields = &system.events[event.0].fields;
            let value = |name: &str| values[fields.iter().position(|field| field.name.text == name)?].clone();
            let receivers = system.commands.iter().enumerate().filter(|(_, command)| command.comes_from(*event));
            let all = receivers.map(|(index, command)| {
                (CommandId(index), Input(command.inputs.iter().map(|input| value(input.name.as_str())).collect()))
            });

            let row = row.unwrap_or_else(|| (result.entity, result.key.clone()));
            if system.is_outside(row.0) {
                all.for_each(|call| _ = self.webhooks.entry(call).or_default());
                continue;
            }

            let (calls, routed): (Vec<_>, Vec<_>) =
                all.partition(|(id, _)| system.is_outside(system.command(*id).entity));
            if !calls.is_empty() || !routed.is_empty() {
                let mut queue = RowKey::Row(row.0, row.1);
                if system.events[event.0].is_unordered {
                    let mut names = (0..).map(|number| RowKey::Alone([&calls[..], &routed].concat(), number));
                    queue = names.find(|name| !self.outbox.contains_key(name)).expect("the numbers do not end");
                }

                let message = Message { calls, routed, answered: BTreeSet::new(), deadlines: BTreeMap::new() };
                self.outbox.entry(queue).or_default().push(message);
            }
        }
    }
}
