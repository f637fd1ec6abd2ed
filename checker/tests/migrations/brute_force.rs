//! Executes a migration of [`super::versions`] on a model of the database, in every order. It shares only the interpreter
//! with `selvedge migrate`.

use selvedge_spec::interpret::{self, Input, Row, Scope, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, RuleBody, RuleKind, StateId, System, Type, TypeKind};
use std::collections::{BTreeMap, BTreeSet};

/// A stored row: its state, and its columns by name. A size is 1 if it is large.
pub(super) type Stored<'a> = (&'a str, BTreeMap<&'a str, i64>);
/// The rows by table and key.
pub(super) type Tables<'a> = BTreeMap<(&'a str, i64), Stored<'a>>;

pub(super) struct Code<'a> {
    system: &'a System,
    commands: Vec<(CommandId, Input)>,
    /// The index of the variant `Large`.
    large: usize,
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
        Self { system, commands, large }
    }

    /// Panics if this version cannot read a row.
    fn load(&self, tables: &Tables<'_>) -> World {
        let mut world = World::empty(self.system);
        for ((table, key), (state, columns)) in tables {
            let Some(id) = self.system.entities.iter().position(|it| it.name.text == *table) else { continue };
            let entity = &self.system.entities[id];
            let state = StateId(entity.states.iter().position(|it| it.name.text == *state).expect("a known state"));
            let fields = entity.fields.iter().map(|field| {
                match (self.system.underlying_type(&field.ty), columns[field.name.as_str()]) {
                    (Type::Int, number) => Some(Value::Int(number)),
                    (_, is_large) => Some(Value::Variant(if is_large == 1 { self.large } else { 1 - self.large })),
                }
            });
            world.put(EntityId(id), Row { key: Value::Int(*key), state, fields: fields.collect() });
        }
        world
    }

    /// Writes the columns of this version. A new row of a pool gets `used` from the default of the column, if it has one.
    fn store(&self, world: &World, mut tables: Tables<'a>, used: Option<i64>) -> Tables<'a> {
        let number = |value: &Value| {
            if let Value::Int(number) = value { *number } else { (*value == Value::Variant(self.large)).into() }
        };
        let mut others = tables.clone();
        others.retain(|(table, _), _| self.system.entities.iter().all(|it| it.name.text != *table));
        for (id, row) in world.all_rows() {
            let entity = self.system.entity(id);
            let key = (entity.name.as_str(), number(&row.key));
            let fresh = || used.filter(|_| key.0 == "Pool").map(|used| ("used", used)).into_iter().collect();
            let mut columns = tables.remove(&key).map_or_else(fresh, |stored| stored.1);
            let values = row.fields.iter().map(|value| number(value.as_ref().expect("no field is optional")));
            columns.extend(entity.fields.iter().map(|field| field.name.as_str()).zip(values));
            others.insert(key, (entity.state(row.state).name.as_str(), columns));
        }
        others
    }

    /// The tables after each command that changes them.
    fn successors(&self, tables: &Tables<'a>, used: Option<i64>) -> Vec<Tables<'a>> {
        let before = self.load(tables);
        let worlds = self.commands.iter().map(|(command, input)| self.execute(&before, *command, input));
        let changed: BTreeSet<_> = worlds.filter(|after| *after != before).collect();
        changed.iter().map(|after| self.store(after, tables.clone(), used)).collect()
    }

    fn execute(&self, world: &World, command: CommandId, input: &Input) -> World {
        let mut after = world.clone();
        interpret::apply(&mut after, &interpret::step(self.system, world, command, input).expect("an outcome"));
        after
    }

    /// The rules that these tables, or the steps from them, break.
    fn broken(&self, tables: &Tables<'_>, successors: &[Tables<'_>]) -> Vec<&'a str> {
        let (system, world) = (self.system, self.load(tables));
        let rules = system.rules.iter().filter(|rule| match &rule.body {
            RuleBody::World(body) => Scope::world(system, &world).holds(body) != Ok(rule.kind == RuleKind::Always),
            RuleBody::Step(step) => successors.iter().map(|it| self.load(it)).any(|after| {
                let mut pairs =
                    world.rows(step.entity).filter_map(|row| Some((row, after.row(step.entity, &row.key)?)));
                pairs.any(|(old, new)| {
                    Scope::step(system, &after, step.entity, Some(old), Some(new)).holds(&step.condition) != Ok(true)
                })
            }),
            // Only `Finish` changes whether a running job can be finished, so the job is stuck exactly if it cannot now.
            RuleBody::Run(run) => {
                let (entity, finish) = (run.entity.expect("jobs"), run.fair[0].command);
                world.rows(entity).any(|job| {
                    let scope = Scope::world(system, &world).with_bound_row(entity, job);
                    scope.holds(run.premise.as_ref().expect("a premise")) == Ok(true)
                        && self.execute(&world, finish, &Input(vec![Some(job.key.clone())])) == world
                })
            }
            _ => unreachable!("no version has such a rule"),
        });
        rules.map(|rule| rule.name.as_str()).collect()
    }
}

/// The rules of the new version that some order of commands and the step breaks.
pub(super) fn broken_rules<'a>(
    [old, new]: [&Code<'a>; 2],
    convert: &dyn Fn(&Tables<'a>) -> Tables<'a>,
    offline: bool,
    used: Option<i64>,
) -> BTreeSet<&'a str> {
    let mut broken = BTreeSet::new();
    let before = reachable([Tables::new()].into(), |tables| old.successors(tables, None));
    reachable(before.iter().map(convert).collect(), |tables| {
        let mut successors = new.successors(tables, None);
        if !offline {
            successors.extend(old.successors(tables, used));
        }
        broken.extend(new.broken(tables, &successors));
        successors
    });
    broken
}

fn reachable<'a>(
    mut known: BTreeSet<Tables<'a>>,
    mut successors: impl FnMut(&Tables<'a>) -> Vec<Tables<'a>>,
) -> BTreeSet<Tables<'a>> {
    let mut open: Vec<_> = known.iter().cloned().collect();
    while let Some(tables) = open.pop() {
        open.extend(successors(&tables).into_iter().filter(|next| known.insert(next.clone())));
    }
    known
}
