//! Random runs of a service with its clock, its outbox and the systems around it, and what is true of them.

use super::brute_force::is_about_one_row;
use super::line::{Kept, Line, Record};
use fastrand::Rng;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, Input, Scope, StepResult, Value, World, apply, due_at, step_at};
use selvedge_spec::ir::{CommandId, EntityId, EventId, Rule, RuleBody, RuleKind, System};
use selvedge_trace::logs::TraceOptions;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The commands that run in one transaction: that of a client, or all that come from one message.
type Transaction = Vec<(CommandId, Input)>;

type RowId = (EntityId, Value);

#[derive(Default)]
pub(super) struct Run {
    commands: Vec<Line>,
    rows: Vec<Line>,
    pub(super) has_first_rows: bool,
    /// The rules that the run breaks according to the interpreter, each with the number of its first command.
    pub(super) broken: BTreeMap<String, u64>,
    /// The rules that the rows break at any instant, also between two commands.
    broken_at_any_time: BTreeSet<String>,
    /// The longest time for which a timer or a message of each command was due at the instant of some line.
    pub(super) lateness: BTreeMap<CommandId, i64>,
}

impl Run {
    /// Draws a run of at least this many commands, unless too few are the service's. `system` is as declared.
    pub(super) fn draw(system: &System, random: &mut Rng, length: usize) -> Self {
        let bound = &system.bounds[0];
        let is_sent = |(id, _): &(CommandId, Input)| system.command(*id).from.is_none();
        let sent: Vec<_> = interpret::commands(system, bound).filter(is_sent).collect();
        let world = random.choice(interpret::first_worlds(system, bound)).unwrap_or_else(|| World::empty(system));

        let mut service = Service {
            system,
            own: &system.service(),
            run: Self { has_first_rows: world != World::empty(system), ..Self::default() },
            world,
            now: system.clock_start,
            queues: BTreeMap::new(),
            timers: BTreeMap::new(),
            executed: 0,
            remaining: 0,
        };
        for _ in 0..length * 4 {
            if service.run.commands.len() >= length {
                break;
            }
            service.now += random.choice([0, 0, 1, 1, 2]).expect("a pause");

            let waiting = random.choice(service.queues.keys()).cloned();
            if let Some(origin) = waiting
                && random.bool()
            {
                service.deliver(&origin, random);
                continue;
            }
            // Most commands change nothing, so the best of a few is taken.
            let tries = (0..length / 2).map(|_| &sent[random.usize(..sent.len())]);
            let best = tries.max_by_key(|(id, input)| {
                let (step, after) = execute(system, &service.world, *id, input, service.now);
                (after != service.world, step.others.len())
            });
            let (id, input) = best.expect("a try");
            service.take(*id, input, random);
        }
        service.run
    }

    /// The log, and the options that it needs.
    pub(super) fn log(
        &self,
        system: &System,
        random: &mut Rng,
        of_rows: bool,
        kept: Kept,
    ) -> (Vec<Line>, TraceOptions) {
        let mut lines = if of_rows { self.rows.clone() } else { self.commands.clone() };
        let mut options = TraceOptions { midway: self.has_first_rows, ..TraceOptions::default() };
        kept.apply(system, random, &mut lines, &mut options);
        (lines, options)
    }

    /// Returns true if the run breaks a rule at any instant.
    pub(super) fn breaks(&self, rule: &str) -> bool {
        self.broken_at_any_time.contains(rule)
    }
}

/// The row of a queue, and a number that is 0 unless the queue is that of one unordered message.
type QueueId = (RowId, usize);

/// A run in progress.
struct Service<'a> {
    system: &'a System,
    /// The system without its outside items.
    own: &'a System,
    world: World,
    now: i64,
    /// The waiting messages of each row, and the instant since which the first is due.
    queues: BTreeMap<QueueId, (i64, VecDeque<Transaction>)>,
    /// The deadline of each timer, and the instant since which it is due.
    timers: BTreeMap<(CommandId, Value), (i64, i64)>,
    /// The numbers of the service's commands before and after the current one in its transaction.
    executed: usize,
    remaining: usize,
    run: Run,
}

impl Service<'_> {
    /// Attempts the first message of a row. If a command rejects it, nothing happens and nothing is logged.
    fn deliver(&mut self, origin: &QueueId, random: &mut Rng) {
        let transaction = self.queues[origin].1[0].clone();
        let mut world = self.world.clone();
        let is_accepted = transaction.iter().all(|(id, input)| {
            let (step, after) = execute(self.system, &world, *id, input, self.now);
            world = after;
            step.error.is_none()
        });
        if is_accepted {
            let own = self.own.commands.len();
            self.remaining = transaction.iter().filter(|(id, _)| id.0 < own).count();
            for (id, input) in &transaction {
                self.remaining -= usize::from(id.0 < own);
                self.take(*id, input, random);
                self.executed += usize::from(id.0 < own);
            }
            self.executed = 0;
        }

        let (since, queue) = self.queues.get_mut(origin).expect("it has a message");
        *since = self.now;
        if is_accepted {
            queue.pop_front();
        }
        self.queues.retain(|_, (_, queue)| !queue.is_empty());
    }

    fn take(&mut self, id: CommandId, input: &Input, random: &mut Rng) {
        let (step, after) = execute(self.system, &self.world, id, input, self.now);
        if !self.system.is_outside(step.entity) {
            self.note_lateness();
            self.log(input, &step, &after, random);
        }

        let addressed = (step.entity, step.key.clone());
        if let Some((event, values)) = &step.event {
            self.emit(&addressed, *event, values);
        }
        for more in &step.more_events {
            self.emit(more.row.as_ref().unwrap_or(&addressed), more.event.0, &more.event.1);
        }

        self.world = after;
        self.timers.remove(&(id, step.key));
        self.set_timers();
    }

    fn emit(&mut self, origin: &RowId, event: EventId, values: &[Option<Value>]) {
        let mut transaction = Transaction::new();
        for (index, command) in self.system.commands.iter().enumerate() {
            if command.comes_from(event) {
                transaction.push((CommandId(index), Input::from_event(command, values)));
            }
        }

        if !transaction.is_empty() {
            let mut queue = (origin.clone(), usize::from(self.system.events[event.0].is_unordered));
            while queue.1 > 0 && self.queues.contains_key(&queue) {
                queue.1 += 1;
            }
            self.queues.entry(queue).or_insert((self.now, VecDeque::new())).1.push_back(transaction);
        }
    }

    fn set_timers(&mut self) {
        let earlier = std::mem::take(&mut self.timers);
        for (index, command) in self.own.commands.iter().enumerate().filter(|(_, command)| command.due.is_some()) {
            for row in self.world.rows(command.entity) {
                let Some(due) = due_at(self.system, CommandId(index), row).expect("it has a value") else { continue };
                let timer = (CommandId(index), row.key.clone());
                let unchanged = earlier.get(&timer).filter(|(earlier, _)| *earlier == due);
                self.timers.insert(timer, unchanged.copied().unwrap_or((due, due.max(self.now))));
            }
        }
    }

    fn note_lateness(&mut self) {
        let timers = self.timers.iter().map(|((id, _), (_, since))| (*id, *since));
        let messages = self.queues.values().flat_map(|(since, queue)| queue[0].iter().map(|(id, _)| (*id, *since)));
        for (id, since) in timers.chain(messages) {
            let longest = self.run.lateness.entry(id).or_default();
            *longest = (self.now - since).max(*longest);
        }
    }

    fn log(&mut self, input: &Input, step: &StepResult, after: &World, random: &mut Rng) {
        let (run, at) = (&mut self.run, self.now);
        let previous = run.commands.last().map_or(at, |line| line.at);
        let reply = Reply::from_step(step.command, step);
        run.commands.push(Line { at, record: Record::Command(step.command, input.clone(), Some(reply)) });

        let mut rows: Vec<_> = step.others.iter().map(|other| (other.entity, &other.key)).collect();
        rows.push((step.entity, &step.key));
        random.shuffle(&mut rows);
        for (id, key) in rows.into_iter().filter(|(id, key)| self.world.row(*id, key) != after.row(*id, key)) {
            run.rows.push(Line { at, record: Record::Row(id, key.clone(), after.row(id, key).cloned()) });
        }

        for rule in &self.own.rules {
            let is_broken_before = |at| breaks(self.system, rule, (&self.world, &self.world), None, at);
            let is_broken_after = breaks(self.system, rule, (&self.world, after), Some((step, input)), at);
            if is_broken_after || (previous..=at).any(is_broken_before) {
                run.broken_at_any_time.insert(rule.name.text.clone());
            }

            // Nobody sees several rows between two commands of a transaction.
            let is_always_seen = matches!(rule.body, RuleBody::Step(_)) || is_about_one_row(rule);
            let reads_clock = matches!(&rule.body, RuleBody::World(body) if body.reads_clock());
            let has_waited = reads_clock && self.executed == 0 && is_broken_before(at);
            if has_waited || (is_broken_after && (is_always_seen || self.remaining == 0)) {
                run.broken.entry(rule.name.text.clone()).or_insert(run.commands.len() as u64);
            }
        }
    }
}

/// Returns true if the step from one world to the other breaks a rule. Without its command, only changed rows take a step.
pub(super) fn breaks(
    system: &System,
    rule: &Rule,
    (before, after): (&World, &World),
    command: Option<(&StepResult, &Input)>,
    now: i64,
) -> bool {
    let bad = Ok(rule.kind != RuleKind::Always);
    let body = match &rule.body {
        _ if rule.kind == RuleKind::Reach => return false,
        RuleBody::World(body) => return Scope::world(system, after).at(now).holds(body) == bad,
        RuleBody::Step(body) if !body.reads_basis() => body,
        _ => return false,
    };

    let stored = before.rows(body.entity).chain(after.rows(body.entity)).map(|row| &row.key);
    let addressed = command.iter().filter(|(taken, _)| taken.entity == body.entity).map(|(taken, _)| &taken.key);
    stored.chain(addressed).collect::<BTreeSet<_>>().into_iter().any(|key| {
        let [old, new] = [before, after].map(|world| world.row(body.entity, key));
        if (old.is_none() && body.needs.before) || (new.is_none() && body.needs.after) {
            return false;
        }

        let scope = Scope::step(system, after, body.entity, old, new).at(now);
        let Some((taken, input)) = command else {
            return body.command.is_none() && old != new && scope.holds(&body.condition) == bad;
        };
        let is_addressed = (taken.entity, &taken.key) == (body.entity, key);
        let is_selected = match body.command {
            None => is_addressed || taken.others.iter().any(|other| (other.entity, &other.key) == (body.entity, key)),
            Some(id) => is_addressed && id == taken.command && body.outcome.is_none_or(|own| own == taken.outcome),
        };
        is_selected && scope.with_command(system.command(taken.command), input).holds(&body.condition) == bad
    })
}

pub(super) fn execute(
    system: &System,
    world: &World,
    command: CommandId,
    input: &Input,
    now: i64,
) -> (StepResult, World) {
    let taken = step_at(system, world, command, input, now).expect("the command has an answer");
    let mut after = world.clone();
    apply(&mut after, &taken);
    (taken, after)
}
