//! Executes a migration of [`super::versions`] on a model of the database, in every order. It shares only the interpreter
//! with `selvedge migrate`.

use selvedge_spec::interpret::{self, Input, Row, Scope, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, RuleBody, RuleKind, StateId, System, TypeKind};
use std::collections::BTreeSet;

/// The claim that the triggers of a backfill find nothing to convert, except after an old command.
pub(super) const TRIGGERS: &str = "the triggers keep what new code writes";

/// A stored pool, with the columns of both versions.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Pool {
    is_open: bool,
    pub(super) cap: i64,
    pub(super) used: Option<i64>,
}

/// A stored job. Jobs are never deleted, so a timer is a part of its job.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Job<'a> {
    pub(super) state: &'a str,
    pub(super) pool: i64,
    pub(super) is_large: bool,
    has_timer: bool,
}

/// The rows. The first of each table has the key 1.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Tables<'a> {
    pub(super) pools: [Option<Pool>; 2],
    pub(super) jobs: [Option<Job<'a>>; 4],
}

impl Tables<'_> {
    /// No version names the key of a job or orders two, so tables that differ only in these keys break the same rules.
    fn with_sorted_jobs(mut self) -> Self {
        self.jobs.sort_by(|a, b| b.cmp(a));
        self
    }
}

/// One version, with all its commands to some pools and jobs.
pub(super) struct Code<'a> {
    system: &'a System,
    commands: Vec<(CommandId, Input)>,
    /// The index of the variant `Large`.
    large: usize,
    pool: EntityId,
    job: EntityId,
    timer: Option<EntityId>,
}

impl<'a> Code<'a> {
    pub(super) fn new(system: &'a System, pools: i64, jobs: i64) -> Self {
        let variants =
            system.types.iter().find_map(|it| if let TypeKind::Enum(all) = &it.kind { Some(all) } else { None });
        let large = variants.and_then(|all| all.iter().position(|(name, _)| name.text == "Large")).expect("a size");
        let mut commands = Vec::new();
        for (index, command) in system.commands.iter().enumerate() {
            let mut inputs = vec![Vec::new()];
            for input in &command.inputs {
                let values: Vec<_> = match (command.name.as_str(), input.name.as_str()) {
                    (_, "size") => vec![Value::Variant(0), Value::Variant(1)],
                    (_, "cap") => (0..jobs).map(Value::Int).collect(),
                    ("Manage", _) | (_, "pool") => (1..=pools).map(Value::Int).collect(),
                    _ => (1..=jobs).map(Value::Int).collect(),
                };
                let longer = |known: &Vec<_>| {
                    values.iter().map(|it| [&known[..], &[Some(it.clone())]].concat()).collect::<Vec<_>>()
                };
                inputs = inputs.iter().flat_map(longer).collect();
            }
            commands.extend(inputs.into_iter().map(|input| (CommandId(index), Input(input))));
        }
        let entity = |name| system.entities.iter().position(|it| it.name.text == name).map(EntityId);
        let [pool, job] = ["Pool", "Job"].map(|name| entity(name).expect("each version has it"));
        Self { system, commands, large, pool, job, timer: entity("Timer") }
    }

    /// Panics if this version cannot read a row.
    fn load(&self, tables: &Tables<'_>) -> World {
        let mut world = World::empty(self.system);
        let mut put = |id, key, state: &str, column: &dyn Fn(&str) -> Value| {
            let entity = self.system.entity(id);
            let state = StateId(entity.states.iter().position(|it| it.name.text == state).expect("a known state"));
            let fields = entity.fields.iter().map(|field| Some(column(field.name.as_str())));
            world.put(id, Row { key: Value::Int(key), state, fields: fields.collect() });
        };
        for (key, pool) in (1..).zip(tables.pools).filter_map(|(key, pool)| Some((key, pool?))) {
            let column = |name: &str| Value::Int(if name == "cap" { pool.cap } else { pool.used.expect("a counter") });
            put(self.pool, key, if pool.is_open { "Open" } else { "Closed" }, &column);
        }
        for (key, job) in (1..).zip(tables.jobs).filter_map(|(key, job)| Some((key, job?))) {
            let size = Value::Variant(if job.is_large { self.large } else { 1 - self.large });
            put(self.job, key, job.state, &|name| if name == "pool" { Value::Int(job.pool) } else { size.clone() });
            if let Some(timer) = self.timer.filter(|_| job.has_timer) {
                put(timer, key, "Armed", &|_| unreachable!("a timer has no fields"));
            }
        }
        world
    }

    /// Writes the columns of this version, and leaves the others as they are.
    fn store(&self, world: &World, mut tables: Tables<'a>) -> Tables<'a> {
        let number = |value: &Value| if let Value::Int(number) = value { *number } else { unreachable!("a number") };
        for (id, row) in world.all_rows() {
            let entity = self.system.entity(id);
            let index = usize::try_from(number(&row.key) - 1).expect("keys start at 1");
            let state = entity.state(row.state).name.as_str();
            let column = |name| row.fields[entity.fields.iter().position(|it| it.name.text == name)?].as_ref();
            if id == self.pool {
                let used = column("used").map(number).or(tables.pools[index].and_then(|pool| pool.used));
                let cap = number(column("cap").expect("a capacity"));
                tables.pools[index] = Some(Pool { is_open: state == "Open", cap, used });
            } else if id == self.job {
                let had_timer = tables.jobs[index].is_some_and(|job| job.has_timer);
                let has_timer = self.timer.map_or(had_timer, |timer| world.row(timer, &row.key).is_some());
                let is_large = column("size") == Some(&Value::Variant(self.large));
                let pool = number(column("pool").expect("a pool"));
                tables.jobs[index] = Some(Job { state, pool, is_large, has_timer });
            }
        }
        tables
    }

    /// The tables after each command that changes them.
    fn successors(&self, tables: &Tables<'a>) -> Vec<Tables<'a>> {
        let before = self.load(tables);
        let worlds = self.commands.iter().filter_map(|(command, input)| self.execute(&before, *command, input));
        worlds.map(|after| self.store(&after, *tables)).collect()
    }

    /// The world after a command, if that changes it.
    fn execute(&self, world: &World, command: CommandId, input: &Input) -> Option<World> {
        let mut after = world.clone();
        interpret::apply(&mut after, &interpret::step(self.system, world, command, input).expect("an outcome"));
        (after != *world).then_some(after)
    }

    /// Adds the rules that these tables, or the steps from them, break.
    fn add_broken(&self, tables: &Tables<'_>, successors: &[Tables<'_>], broken: &mut BTreeSet<&'a str>) {
        let system = self.system;
        let world = self.load(tables);
        let is_broken = |kind, body: &RuleBody| match body {
            RuleBody::World(body) => Scope::world(system, &world).holds(body) != Ok(kind == RuleKind::Always),
            RuleBody::Step(step) => successors.iter().map(|it| self.load(it)).any(|after| {
                let mut pairs =
                    world.rows(step.entity).filter_map(|row| Some((row, after.row(step.entity, &row.key)?)));
                pairs.any(|(old, new)| {
                    Scope::step(system, &after, step.entity, Some(old), Some(new)).holds(&step.condition) != Ok(true)
                })
            }),
            // Only `Finish` changes whether a running job can be finished, so the job is stuck exactly if it cannot now.
            RuleBody::Run(run) => world.rows(self.job).any(|job| {
                let scope = Scope::world(system, &world).with_bound_row(self.job, job);
                scope.holds(run.premise.as_ref().expect("a premise")) == Ok(true)
                    && self.execute(&world, run.fair[0].command, &Input(vec![Some(job.key.clone())])).is_none()
            }),
            _ => unreachable!("no version has such a rule"),
        };
        for rule in &system.rules {
            if !broken.contains(rule.name.as_str()) && is_broken(rule.kind, &rule.body) {
                broken.insert(rule.name.as_str());
            }
        }
    }
}

/// The changes that the steps of a migration make to the tables.
pub(super) trait Steps {
    /// Converts all rows, before the new code starts.
    fn convert<'a>(&self, tables: Tables<'a>) -> Tables<'a>;

    /// Completes the writes of an old command that runs after the conversion. `None` if no old command does.
    fn complete<'a>(&self, tables: Tables<'a>) -> Option<Tables<'a>>;

    /// The tables after a backfill has converted one row. There are none without a backfill.
    fn batches<'a>(&self, tables: Tables<'a>) -> Vec<Tables<'a>>;
}

/// The rules of the new version that some order of commands and the steps breaks.
pub(super) fn broken_rules<'a>([old, new]: [&Code<'a>; 2], steps: &impl Steps) -> BTreeSet<&'a str> {
    let mut broken = BTreeSet::new();
    let before = reachable([Tables::default()], |tables| [old.successors(tables), steps.batches(*tables)].concat());
    reachable(before.into_iter().map(|tables| steps.convert(tables)), |tables| {
        let mut successors = new.successors(tables);
        if let Some(completed) = steps.complete(*tables) {
            broken.extend((completed != *tables).then_some(TRIGGERS));
            successors.extend(old.successors(tables).into_iter().filter_map(|after| steps.complete(after)));
        }
        new.add_broken(tables, &successors, &mut broken);
        successors
    });
    broken
}

fn reachable<'a>(
    first: impl IntoIterator<Item = Tables<'a>>,
    mut successors: impl FnMut(&Tables<'a>) -> Vec<Tables<'a>>,
) -> BTreeSet<Tables<'a>> {
    let mut known = BTreeSet::new();
    let mut open = Vec::from_iter(first);
    while let Some(tables) = open.pop().map(Tables::with_sorted_jobs) {
        if known.insert(tables) {
            open.extend(successors(&tables));
        }
    }
    known
}
