//! Decides the rules of a small timed declaration with ticks of one millisecond, on the interpreter alone.
//!
//! Worlds are moved so that `now` is always the start of the clock, and long gaps between their instants are shortened.
//! That is exact for the declarations of `random`: they compare nothing over more than 5 ms, and set no instant more
//! than 2 ms into the past.

use selvedge_engine::rules::premise;
use selvedge_engine::state_graph::Cell;
use selvedge_engine::verdict::Verdict;
use selvedge_spec::interpret::{self, Input, Row, Scope, Value, World};
use selvedge_spec::ir::{CLOCK_START as NOW, CommandId, Due, EntityId, RuleBody, RuleKind, RunBody, System};
use std::collections::{BTreeMap, BTreeSet};

const LONGEST_GAP: i64 = 8;
const ROWS: EntityId = EntityId(0);

/// The rows, and for each command the number of ticks for which it has been due, if it has a `delay`.
type Ticked = (World, Vec<i64>);

/// A command that fires or changes a row, or else a tick, and the index of the world after it.
type Move = (Option<usize>, usize);

pub(super) struct BruteForce<'a> {
    system: &'a System,
    commands: Vec<(CommandId, Input)>,
    worlds: Vec<Ticked>,
    numbers: BTreeMap<Ticked, usize>,
    moves: Vec<Vec<Move>>,
    /// For each world, the commands that fire or change a row whatever their clocks show.
    enabled: Vec<BTreeSet<usize>>,
    /// For each rule, whether it was exercised and whether it was decided.
    found: Vec<(bool, bool)>,
    pub(super) cells: BTreeSet<Cell>,
    pub(super) has_stuck_timer: bool,
}

impl<'a> BruteForce<'a> {
    pub(super) fn explore(system: &'a System) -> Self {
        let commands: Vec<_> = interpret::commands(system, &system.bounds[0]).collect();
        let first = (World::empty(system), vec![0; commands.len()]);
        let mut search = Self {
            system,
            commands,
            worlds: Vec::new(),
            numbers: BTreeMap::new(),
            moves: Vec::new(),
            enabled: Vec::new(),
            found: vec![(false, false); system.rules.len()],
            cells: BTreeSet::new(),
            has_stuck_timer: false,
        };
        search.number(&first.0, first.1, NOW);
        while search.moves.len() < search.worlds.len() {
            search.expand(&search.worlds[search.moves.len()].clone());
        }
        search
    }

    fn number(&mut self, rows: &World, overdue: Vec<i64>, now: i64) -> usize {
        let millis = |value: &Option<Value>| value.as_ref().and_then(Value::millis).expect("an instant");
        let past: BTreeSet<i64> =
            rows.rows(ROWS).flat_map(|row| &row.fields).map(millis).filter(|it| *it < now).collect();
        let mut moved = BTreeMap::new();
        past.iter().rev().fold((now, NOW), |(later, later_moved), instant| {
            (*instant, *moved.entry(*instant).or_insert(later_moved - (later - instant).min(LONGEST_GAP)))
        });
        let mut world = World::empty(self.system);
        for row in rows.rows(ROWS) {
            let fields = row.fields.iter().map(millis).map(|it| moved.get(&it).copied().unwrap_or(it - now + NOW));
            world.put(ROWS, Row { fields: fields.map(|it| Some(Value::instant(it.into()))).collect(), ..row.clone() });
        }
        *self.numbers.entry((world, overdue)).or_insert_with_key(|world| {
            self.worlds.push(world.clone());
            self.worlds.len() - 1
        })
    }

    fn due(&self, rows: &World, command: usize) -> Option<i64> {
        let (id, input) = &self.commands[command];
        interpret::due_at(self.system, *id, rows.row(ROWS, input.0[0].as_ref()?)?).expect("a timer")
    }

    fn skew(&self, command: usize) -> i64 {
        self.system.command(self.commands[command].0).actor.map_or(0, |actor| self.system.bounds[0].skew[actor.0])
    }

    fn observe(&mut self, rule: usize, scope: &Scope<'_>, body: &selvedge_spec::ir::Expr) {
        let kind = self.system.rules[rule].kind;
        let holds = |condition| scope.holds(condition).expect("a value");
        self.found[rule].0 = self.found[rule].0 || holds(&premise(body, kind != RuleKind::Never));
        self.found[rule].1 |= scope.holds(body).expect("a value") != (kind == RuleKind::Always);
    }

    fn expand(&mut self, (rows, overdue): &Ticked) {
        let system = self.system;
        for (index, rule) in system.rules.iter().enumerate() {
            if let RuleBody::World(body) = &rule.body {
                self.observe(index, &Scope::world(system, rows).at(NOW), body);
            }
        }
        let mut moves = Vec::new();
        let mut enabled = BTreeSet::new();
        let mut later = Some(overdue.clone());
        for command in 0..self.commands.len() {
            let skew = self.skew(command);
            let steps: Vec<_> = (-skew..=skew).map(|ahead| self.step(rows, overdue, command, NOW + ahead)).collect();
            enabled.extend(steps.iter().all(Option::is_some).then_some(command));
            moves.extend(steps.into_iter().flatten().map(|to| (Some(command), to)));
            if let Some(delay) = system.bounds[0].delay[self.commands[command].0.0]
                && self.due(rows, command).is_some_and(|due| due <= NOW)
            {
                later = later.filter(|_| overdue[command] < delay + skew);
                later.iter_mut().for_each(|later| later[command] += 1);
            }
        }
        moves.extend(later.map(|later| (None, self.number(rows, later, NOW + 1))));
        self.moves.push(moves);
        self.enabled.push(enabled);
    }

    /// Executes a command. Returns the world after it, if it fires or changes a row.
    fn step(&mut self, rows: &World, overdue: &[i64], command: usize, clock: i64) -> Option<usize> {
        let system = self.system;
        let (id, input) = self.commands[command].clone();
        let step = interpret::step_at(system, rows, id, &input, clock).expect("an answer");
        let mut after = rows.clone();
        interpret::apply(&mut after, &step);
        let [old, new] = [rows, &after].map(|rows| rows.row(ROWS, &step.key));
        self.cells.insert((id, old.map(|row| row.state), step.outcome));
        for (index, rule) in system.rules.iter().enumerate().filter(|_| old.and(new).is_some()) {
            if let RuleBody::Step(body) = &rule.body
                && body.command == Some(id)
            {
                self.observe(index, &Scope::step(system, &after, ROWS, old, new).at(NOW), &body.condition);
            }
        }
        let fires = system.command(id).due.is_some() && step.outcome != Due::NOT_DUE;
        self.has_stuck_timer |=
            fires && self.due(&after, command).is_some_and(|due| Some(due) <= self.due(rows, command));
        let stays_due = |other| !(fires && other == command) && self.due(&after, other).is_some_and(|due| due <= NOW);
        let overdue = (0..overdue.len()).map(|other| if stays_due(other) { overdue[other] } else { 0 }).collect();
        (fires || after != *rows).then(|| self.number(&after, overdue, NOW))
    }

    /// Returns the verdict of a declared rule.
    pub(super) fn verdict(&self, rule: usize) -> Verdict {
        let declared = &self.system.rules[rule];
        let (is_exercised, is_decided) = match &declared.body {
            RuleBody::Run(body) => {
                let rows = self.system.bounds[0].keys[0].iter().map(|key| self.runs(body, &key.into()));
                rows.fold((false, false), |all, row| (all.0 || row.0, all.1 || row.1))
            }
            _ => self.found[rule],
        };
        match (declared.kind == RuleKind::Reach, is_decided, is_exercised) {
            (true, true, _) | (false, false, true) => Verdict::Holds,
            (true, false, _) | (false, true, _) => Verdict::Violated,
            (false, false, false) => Verdict::Vacuous,
        }
    }

    /// Returns whether an obligation of a row starts, and whether it stays pending on a fair run with endless ticks.
    fn runs(&self, rule: &RunBody, key: &Value) -> (bool, bool) {
        let is = |world: usize, condition, value| {
            let rows = &self.worlds[world].0;
            let scope =
                rows.row(ROWS, key).map(|row| Scope::world(self.system, rows).at(NOW).with_bound_row(ROWS, row));
            scope.is_some_and(|scope| scope.holds(condition) == Ok(value))
        };
        let mut staying: Vec<bool> = (0..self.worlds.len()).map(|world| is(world, &rule.goal, false)).collect();
        let premise = rule.premise.as_ref().expect("a premise");
        let starts: Vec<usize> =
            (0..staying.len()).filter(|world| staying[*world] && is(*world, premise, true)).collect();
        let is_fair = |id| self.system.command(id).due.is_some() || rule.fair.iter().any(|fair| fair.command == id);
        let fair = (0..self.commands.len()).filter(|command| is_fair(self.commands[*command].0));
        let duties: Vec<Option<usize>> = fair.map(Some).chain([None]).collect();
        let mut before = vec![Vec::new(); staying.len()];
        self.moves.iter().enumerate().for_each(|(from, moves)| moves.iter().for_each(|it| before[it.1].push(from)));
        // The greatest set of worlds from which each duty can be done within the set.
        loop {
            let old = staying.clone();
            for duty in &duties {
                let is_done = |world: &usize| {
                    let is_waived = duty.is_some_and(|command| !self.enabled[*world].contains(&command));
                    self.moves[*world].iter().any(|(by, to)| staying[*to] && (is_waived || by == duty))
                };
                let mut open: Vec<usize> = (0..staying.len()).filter(is_done).collect();
                let mut reaching = vec![false; staying.len()];
                while let Some(world) = open.pop() {
                    if staying[world] && !std::mem::replace(&mut reaching[world], true) {
                        open.extend(&before[world]);
                    }
                }
                staying = reaching;
            }
            if staying == old {
                return (!starts.is_empty(), starts.iter().any(|world| staying[*world]));
            }
        }
    }
}
