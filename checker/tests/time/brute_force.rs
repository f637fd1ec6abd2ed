//! Decides the rules of a small timed declaration with ticks of one millisecond, on the interpreter alone.
//!
//! Long gaps between the past instants of a world are shortened, and the world is moved in time as far as no condition
//! notices. That is exact for generated declarations: they compare nothing over more than 4 ms, and set no instant more
//! than 2 ms into the past.

use selvedge_engine::__private::rules::premise;
use selvedge_engine::__private::state_graph::Cell;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{self, Input, Row, Scope, StepResult, Value, World};
use selvedge_spec::ir::{CommandId, Due, Expr, Inbox, Literal, RuleBody, RuleKind, RunBody, StepBody, System};
use std::collections::{BTreeMap, BTreeSet};

const LONGEST_GAP: i64 = 6;

/// A declaration with more worlds is given up.
const MAX_WORLDS: usize = 1_500;

/// A command with its input.
type Sent = (CommandId, Input);

/// A command with the row or the message for which it is fair.
type Duty = (CommandId, Option<Value>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Ticked {
    now: i64,
    rows: World,
    /// The ticks for which a timer has been due, or a message has been owed, if its command has a `delay`.
    waited: BTreeMap<Sent, i64>,
}

/// What leads from one world to another.
#[derive(Clone, PartialEq)]
enum Move {
    Tick,
    /// A command that fires or changes a row.
    Progress(Duty),
    /// A repeated message, or a tick that brings no date nearer.
    Other,
}

pub(super) struct BruteForce<'a> {
    system: &'a System,
    /// The commands of the bound, without the timers.
    commands: Vec<Sent>,
    /// The instants that the declaration names.
    dates: BTreeSet<i64>,
    premises: Vec<Option<Expr>>,
    worlds: Vec<Ticked>,
    numbers: BTreeMap<Ticked, usize>,
    moves: Vec<Vec<(Move, usize)>>,
    /// For each world, the duties that a command does whatever its clock shows.
    enabled: Vec<BTreeSet<Duty>>,
    /// For each rule, whether it was exercised and whether it was decided.
    found: Vec<(bool, bool)>,
    pub(super) cells: BTreeSet<Cell>,
    pub(super) has_stuck_timer: bool,
}

impl<'a> BruteForce<'a> {
    /// Explores all worlds. `None` if they are too many.
    pub(super) fn explore(system: &'a System) -> Option<Self> {
        let bound = &system.bounds[0];
        let premises = system.rules.iter().map(|rule| match &rule.body {
            RuleBody::World(body) | RuleBody::Step(StepBody { condition: body, .. }) => {
                Some(premise(body, rule.kind == RuleKind::Always))
            }
            _ => None,
        });
        let mut search = Self {
            system,
            commands: interpret::commands(system, bound).filter(|(id, _)| system.command(*id).due.is_none()).collect(),
            dates: dates(system),
            premises: premises.collect(),
            worlds: Vec::new(),
            numbers: BTreeMap::new(),
            moves: Vec::new(),
            enabled: Vec::new(),
            // An `impossible` outcome is meant never to answer, so its rule is not vacuous for that.
            found: system.rules.iter().map(|rule| (rule.forbids_outcome(), false)).collect(),
            cells: BTreeSet::new(),
            has_stuck_timer: false,
        };

        let now = search.long_before().unwrap_or(system.clock_start);
        for rows in interpret::first_worlds(system, bound) {
            search.number(&Ticked { now, rows, waited: BTreeMap::new() });
        }
        while search.moves.len() < search.worlds.len() {
            if search.worlds.len() > MAX_WORLDS {
                return None;
            }
            search.expand(&search.worlds[search.moves.len()].clone());
        }
        Some(search)
    }

    /// The clock that stands for all those long before the first date.
    fn long_before(&self) -> Option<i64> {
        self.dates.first().map(|date| date - LONGEST_GAP)
    }

    fn number(&mut self, world: &Ticked) -> usize {
        let stored = world.rows.all_rows().flat_map(|(_, row)| &row.fields).filter_map(|value| millis(value.as_ref()));
        let past: BTreeSet<i64> = stored.chain(self.dates.clone()).filter(|instant| *instant < world.now).collect();

        let mut moved = BTreeMap::new();
        let mut later = (world.now, world.now);
        for instant in past.into_iter().rev() {
            later = (instant, later.1 - (later.0 - instant).min(LONGEST_GAP));
            moved.insert(instant, later.1);
        }
        let shortened = |instant: i64| moved.get(&instant).copied().unwrap_or(instant);

        // Dates stay where they are. Without any, the clock does.
        let shift = self.dates.first().map_or(self.system.clock_start - world.now, |date| date - shortened(*date));
        let world = with_instants(self.system, world, |instant| shortened(instant) + shift);
        *self.numbers.entry(world).or_insert_with_key(|world| {
            self.worlds.push(world.clone());
            self.worlds.len() - 1
        })
    }

    /// The commands of the bound, and the timers of every row, whatever its key.
    fn commands_in(&self, rows: &World) -> Vec<Sent> {
        let mut all = self.commands.clone();
        for (entity, row) in rows.all_rows() {
            let timers = self.system.commands_on(entity).filter(|(_, command)| command.due.is_some());
            all.extend(timers.map(|(id, _)| (id, Input(vec![Some(row.key.clone())]))));
        }
        all
    }

    fn due(&self, rows: &World, (id, input): &Sent) -> Option<i64> {
        let command = self.system.command(*id);
        command.due.as_ref()?;
        let row = rows.row(command.entity, input.0[0].as_ref()?)?;
        interpret::due_at(self.system, *id, row).expect("a timer")
    }

    /// Returns true for a timer that is due, and for a message that is owed.
    fn waits(&self, rows: &World, now: i64, sent: &Sent) -> bool {
        self.due(rows, sent).is_some_and(|due| due <= now) || interpret::is_owed(self.system, rows, sent.0, &sent.1)
    }

    /// The commands of one transaction count as the first of them.
    fn duty(&self, (id, input): &Sent) -> Duty {
        let command = self.system.command(*id);
        let Some(inbox) = &command.inbox else { return (*id, input.0[command.key_input].clone()) };

        let is_together = |other: &Inbox| inbox.is_routed() && other.is_routed() && other.slots == inbox.slots;
        let first = self.system.commands.iter().position(|other| other.inbox.as_ref().is_some_and(is_together));
        (first.map_or(*id, CommandId), input.0[inbox.inputs].clone())
    }

    fn observe(&mut self, rule: usize, scope: &Scope<'_>, body: &Expr) {
        let holds = |condition| scope.holds(condition).expect("a value");
        let (is_exercised, is_decided) = &mut self.found[rule];

        *is_exercised = *is_exercised || self.premises[rule].as_ref().is_some_and(holds);
        *is_decided = *is_decided || holds(body) != (self.system.rules[rule].kind == RuleKind::Always);
    }

    fn expand(&mut self, world: &Ticked) {
        let system = self.system;
        let bound = &system.bounds[0];
        for (index, rule) in system.rules.iter().enumerate() {
            if let RuleBody::World(body) = &rule.body {
                self.observe(index, &Scope::world(system, &world.rows).at(world.now), body);
            }
        }

        let mut moves = Vec::new();
        let mut enabled = BTreeSet::new();
        let mut later = Ticked { now: world.now + 1, ..world.clone() };
        let has_ended =
            system.end_of_runs(0).is_some_and(|end| Scope::world(system, &world.rows).holds(end) == Ok(true));
        let mut may_tick = !has_ended;
        for sent in self.commands_in(&world.rows) {
            let skew = bound.skew_of(&system.command(sent.0).by);
            let mut steps = Vec::new();
            if !has_ended {
                steps.extend((-skew..=skew).map(|ahead| self.step(world, &sent, world.now + ahead)));
            }
            if !has_ended && steps.iter().all(|step| matches!(step, Some((Move::Progress(_), _)))) {
                enabled.insert(self.duty(&sent));
            }
            moves.extend(steps.into_iter().flatten());

            if let Some(delay) = bound.delay[sent.0.0]
                && self.waits(&world.rows, world.now, &sent)
            {
                let limit = if system.command(sent.0).due.is_some() { delay + skew } else { delay };
                let waited = later.waited.entry(sent).or_default();
                may_tick &= *waited < limit;
                *waited += 1;
            }
        }

        if may_tick {
            moves.push((Move::Tick, self.number(&later)));
        }
        if may_tick && Some(world.now) == self.long_before() {
            moves.push((Move::Other, self.number(&with_instants(system, &later, |instant| instant - 1))));
        }
        self.moves.push(moves);
        self.enabled.push(enabled);
    }

    /// Executes a command. Returns the move and the world after it, if it fires or changes a row.
    fn step(&mut self, world: &Ticked, sent: &Sent, clock: i64) -> Option<(Move, usize)> {
        let system = self.system;
        let command = system.command(sent.0);
        let step = interpret::step_at(system, &world.rows, sent.0, &sent.1, clock).expect("an answer");
        if command.lacks_message(step.outcome) {
            return None;
        }

        let mut rows = world.rows.clone();
        interpret::apply(&mut rows, &step);
        self.cells.insert((sent.0, world.rows.row(step.entity, &step.key).map(|row| row.state), step.outcome));
        self.observe_step(world, &rows, &sent.1, &step);

        let timer_fires = command.due.is_some() && step.outcome != Due::NOT_DUE;
        let is_not_later = self.due(&rows, sent).is_some_and(|due| Some(due) <= self.due(&world.rows, sent));
        self.has_stuck_timer |= timer_fires && is_not_later;

        let changes = rows != world.rows;
        if !changes && !command.fires(step.outcome) {
            return None;
        }
        let restarts = |other| command.fires(step.outcome) && interpret::restarts_delay(system, &rows, sent, other);
        let goes_on = world.waited.iter().filter(|(other, _)| !restarts(other) && self.waits(&rows, world.now, other));
        let waited = goes_on.map(|(other, ticks)| (other.clone(), *ticks)).collect();

        let is_progress = (changes || timer_fires) && !interpret::is_repeat(command, &sent.1);
        let kind = if is_progress { Move::Progress(self.duty(sent)) } else { Move::Other };
        Some((kind, self.number(&Ticked { now: world.now, rows, waited })))
    }

    fn observe_step(&mut self, world: &Ticked, after: &World, input: &Input, step: &StepResult) {
        let system = self.system;
        for (index, rule) in system.rules.iter().enumerate() {
            let RuleBody::Step(body) = &rule.body else { continue };
            if body.command.is_some_and(|id| id != step.command) || body.outcome.is_some_and(|id| id != step.outcome) {
                continue;
            }

            let others = step.others.iter().filter(|_| body.command.is_none()).map(|other| (other.entity, &other.key));
            for (entity, key) in others.chain([(step.entity, &step.key)]).filter(|(entity, _)| *entity == body.entity) {
                let old = world.rows.row(entity, key);
                let new = after.row(entity, key);
                if (old.is_none() && body.needs.before) || (new.is_none() && body.needs.after) {
                    continue;
                }

                let scope = Scope::step(system, after, entity, old, new);
                self.observe(
                    index,
                    &scope.with_command(system.command(step.command), input).at(world.now),
                    &body.condition,
                );
            }
        }
    }

    /// Returns the verdict of a declared rule. `None` for `reach every ...`.
    pub(super) fn verdict(&self, rule: usize) -> Option<Verdict> {
        let declared = &self.system.rules[rule];
        let (is_exercised, is_decided) = match &declared.body {
            RuleBody::World(_) | RuleBody::Step(_) => self.found[rule],
            RuleBody::Run(body) => {
                let entity = body.entity.expect("the rule is about each row");
                let keys: BTreeSet<&Value> =
                    self.worlds.iter().flat_map(|it| it.rows.rows(entity)).map(|row| &row.key).collect();
                let results: Vec<_> = keys.into_iter().map(|key| self.runs(body, key)).collect();
                (results.iter().any(|result| result.0), results.iter().any(|result| result.1))
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => return None,
        };

        let is_search = matches!(declared.kind, RuleKind::Reach | RuleKind::Hazard);
        Some(match (is_search, is_decided, is_exercised) {
            (true, true, _) | (false, false, true) => Verdict::Holds,
            (true, false, _) | (false, true, _) => Verdict::Violated,
            (false, false, false) => Verdict::Vacuous,
        })
    }

    /// Returns whether an obligation of a row starts, and whether it stays pending on a fair run with endless ticks.
    fn runs(&self, rule: &RunBody, key: &Value) -> (bool, bool) {
        let entity = rule.entity.expect("the rule is about each row");
        let is = |world: &Ticked, condition, value| {
            let scope = |row| Scope::world(self.system, &world.rows).at(world.now).with_bound_row(entity, row);
            world.rows.row(entity, key).is_some_and(|row| scope(row).holds(condition) == Ok(value))
        };
        let premise = rule.premise.as_ref().expect("a premise");
        let mut staying: Vec<bool> = self.worlds.iter().map(|world| is(world, &rule.goal, false)).collect();
        let is_start = |world: &usize| staying[*world] && is(&self.worlds[*world], premise, true);
        let starts: Vec<usize> = (0..staying.len()).filter(is_start).collect();

        let is_fair = |id| self.system.command(id).due.is_some() || rule.fair.iter().any(|fair| fair.of[0].0 == id);
        let fair: BTreeSet<&Duty> = self.enabled.iter().flatten().filter(|(id, _)| is_fair(*id)).collect();
        let duties: Vec<Move> = fair.into_iter().cloned().map(Move::Progress).chain([Move::Tick]).collect();

        let mut before = vec![Vec::new(); self.worlds.len()];
        for (from, moves) in self.moves.iter().enumerate() {
            moves.iter().for_each(|(_, to)| before[*to].push(from));
        }

        // The greatest set of worlds from which each duty can be done within the set.
        loop {
            let old = staying.clone();
            for duty in &duties {
                staying = self.able_to(duty, &staying, &before);
            }
            if staying == old {
                return (!starts.is_empty(), starts.iter().any(|world| staying[*world]));
            }
        }
    }

    /// Returns the worlds of a set from which a run within it does a duty, or comes where it is not enabled.
    fn able_to(&self, duty: &Move, set: &[bool], before: &[Vec<usize>]) -> Vec<bool> {
        let is_done = |world: &usize| {
            // An open transaction only lets other commands wait.
            let is_waived = matches!(duty, Move::Progress(duty) if !self.enabled[*world].contains(duty))
                && !interpret::is_in_transaction(self.system, &self.worlds[*world].rows);
            self.moves[*world].iter().any(|(by, to)| set[*to] && (is_waived || by == duty))
        };

        let mut open: Vec<usize> = (0..set.len()).filter(is_done).collect();
        let mut able = vec![false; set.len()];
        while let Some(world) = open.pop() {
            if set[world] && !std::mem::replace(&mut able[world], true) {
                open.extend(&before[world]);
            }
        }
        able
    }
}

fn millis(value: Option<&Value>) -> Option<i64> {
    value.filter(|value| matches!(value, Value::Timestamp(_)))?.millis()
}

/// Returns a world in which the clock and all stored instants are replaced.
fn with_instants(system: &System, world: &Ticked, replace: impl Fn(i64) -> i64) -> Ticked {
    let replaced = |value: &Option<Value>| match millis(value.as_ref()) {
        Some(instant) => Some(Value::instant(replace(instant).into())),
        None => value.clone(),
    };

    let mut rows = World::empty(system);
    for (entity, row) in world.rows.all_rows() {
        rows.put(entity, Row { fields: row.fields.iter().map(replaced).collect(), ..row.clone() });
    }
    Ticked { now: replace(world.now), rows, waited: world.waited.clone() }
}

/// The constant instants in a declaration. Views do not matter to rules.
fn dates(system: &System) -> BTreeSet<i64> {
    let text = format!("{:?} {:?}", system.commands, system.rules);
    let constants = text.split("Timestamp(\"").skip(1).filter_map(|rest| rest.split('"').next());
    constants.filter_map(|text| Value::from(&Literal::Timestamp(text.to_owned())).millis()).collect()
}
