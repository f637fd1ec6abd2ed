//! Explains a log with the interpreter alone: it tries every input, every order and every first row.

use super::run::{Line, breaks, execute};
use selvedge_checker::logs::TraceOptions;
use selvedge_engine::rules::facts::contradiction;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Expr, Field, Outcome, Rule, RuleBody, RuleKind, System, Type, TypeKind};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

type RowId = (EntityId, Value);

/// A world, and the rows that its last step has changed and no line has shown yet.
type Point = (World, BTreeSet<RowId>);

pub(super) struct BruteForce<'a> {
    system: &'a System,
    successors: BTreeMap<(World, RowId), Rc<BTreeSet<World>>>,
}

impl<'a> BruteForce<'a> {
    pub(super) fn new(system: &'a System) -> Self {
        Self { system, successors: BTreeMap::new() }
    }

    /// Returns true if some run explains the log and keeps these rules. `None` if it depends on related rows that the
    /// log does not show: there can be any number of them.
    pub(super) fn explains_keeping(&mut self, lines: &[Line], options: TraceOptions, kept: &[&Rule]) -> Option<bool> {
        let system = self.system;
        let lines: Vec<_> = lines.iter().enumerate().collect();
        if !options.midway && !options.gaps && options.coalesced.is_none() {
            return Some(self.explains_from(World::empty(system), &lines, options, kept));
        }
        if system.commands.iter().flat_map(|command| &command.outcomes).any(Outcome::relates_rows) {
            return None;
        }
        let kept: Vec<_> = kept.iter().copied().filter(|rule| is_about_one_row(rule)).collect();
        let mut rows: BTreeMap<RowId, Vec<_>> = BTreeMap::new();
        lines.iter().for_each(|line| rows.entry(line.1.row(system)).or_default().push(*line));
        // After a gap, a row can be anything.
        let mut parts = rows.values().flat_map(|lines| lines.chunks(if options.gaps { 1 } else { lines.len() }));
        Some(parts.all(|lines| {
            if !options.midway && !options.gaps {
                return self.explains_from(World::empty(system), lines, options, &kept);
            }
            let worlds: BTreeSet<_> = lines.iter().flat_map(|(_, line)| first_worlds(system, line)).collect();
            worlds.into_iter().any(|world| self.explains_from(world, lines, options, &kept))
        }))
    }

    /// Each line comes with its position in the log.
    fn explains_from(&mut self, world: World, lines: &[(usize, &Line)], options: TraceOptions, kept: &[&Rule]) -> bool {
        let window = usize::try_from(options.reordered).expect("it is small");
        let (mut open, mut seen) =
            (vec![((0..lines.len()).collect::<Vec<_>>(), (world, BTreeSet::new()))], BTreeSet::new());
        while let Some((left, point)) = open.pop() {
            let Some(oldest) = left.first() else { return true };
            for next in left.iter().filter(|next| lines[**next].0 <= lines[*oldest].0 + window) {
                let rest: Vec<usize> = left.iter().copied().filter(|other| other != next).collect();
                let after = self.after(&point, lines[*next].1, options.coalesced.unwrap_or(1), kept);
                open.extend(
                    after.into_iter().map(|point| (rest.clone(), point)).filter(|own| seen.insert(own.clone())),
                );
            }
        }
        false
    }

    fn after(&mut self, (world, unshown): &Point, line: &Line, most: u32, kept: &[&Rule]) -> Vec<Point> {
        let system = self.system;
        let id = line.row(system);
        let keeps = |after: &World, command| !kept.iter().any(|rule| breaks(system, rule, (world, after), command));
        let row = match line {
            Line::Row(.., row) => row.as_ref(),
            Line::Command(command, input, reply) => {
                let (step, after) = execute(self.system, world, *command, input);
                let fits = reply.as_ref().is_none_or(|reply| *reply == Reply::from_step(*command, &step));
                let is_possible = fits && keeps(&after, Some((&step, input)));
                let worlds = is_possible.then_some(after).into_iter().chain(reply.is_none().then(|| world.clone()));
                return worlds.map(|world| (world, BTreeSet::new())).collect();
            }
        };
        let shows = |world: &World| world.row(id.0, &id.1) == row;
        if shows(world) {
            if !keeps(world, None) {
                return Vec::new();
            }
            return vec![(world.clone(), unshown.iter().filter(|other| **other != id).cloned().collect())];
        }
        let mut worlds = BTreeSet::from([world.clone()]);
        for _ in 0..most {
            if unshown.is_empty() && !worlds.iter().any(shows) {
                worlds = worlds.iter().flat_map(|world| (*self.successors(world, &id)).clone()).collect();
            }
        }
        let point = |after: World| {
            let all = world.all_rows().chain(after.all_rows()).map(|(entity, row)| (entity, row.key.clone()));
            let changed =
                all.filter(|own| *own != id && world.row(own.0, &own.1) != after.row(own.0, &own.1)).collect();
            (after, changed)
        };
        worlds.into_iter().filter(|after| shows(after) && keeps(after, None)).map(point).collect()
    }

    /// The worlds after each command that can change the row.
    fn successors(&mut self, world: &World, id: &RowId) -> Rc<BTreeSet<World>> {
        let system = self.system;
        let compute = || {
            let mut worlds = BTreeSet::new();
            for (index, command) in system.commands.iter().enumerate() {
                let keys = if command.entity == id.0 {
                    vec![id.1.clone()]
                } else {
                    let has_also = command.outcomes.iter().any(|outcome| !outcome.also.is_empty());
                    // The command may create its row, so keys that no row has count too.
                    (0..=3).map(Value::Int).filter(|_| has_also).collect()
                };
                for key in keys {
                    for mut input in combinations(system, &command.inputs[1..]) {
                        input.insert(0, Some(key.clone()));
                        worlds.insert(execute(system, world, CommandId(index), &Input(input)).1);
                    }
                }
            }
            Rc::new(worlds)
        };
        Rc::clone(self.successors.entry((world.clone(), id.clone())).or_insert_with(compute))
    }
}

fn is_about_one_row(rule: &Rule) -> bool {
    match &rule.body {
        RuleBody::World(Expr::Quantified { all, body, .. }) => {
            *all == (rule.kind == RuleKind::Always) && !body.relates_rows()
        }
        RuleBody::Step(body) => !body.condition.relates_rows(),
        _ => false,
    }
}

/// The worlds with at most the row of this line, if the row satisfies the facts of its state.
fn first_worlds(system: &System, line: &Line) -> impl Iterator<Item = World> {
    let (id, key) = line.row(system);
    let (entity, mut rows) = (system.entity(id), vec![None]);
    if let Line::Row(.., row) = line {
        rows[0].clone_from(row);
    } else {
        for fields in combinations(system, &entity.fields) {
            rows.extend(entity.state_ids().map(|state| Some(Row { key: key.clone(), state, fields: fields.clone() })));
        }
    }
    rows.into_iter().filter(|row| row.iter().all(|row| contradiction(entity, row).is_none())).map(move |row| {
        let mut world = World::empty(system);
        row.into_iter().for_each(|row| world.put(id, row));
        world
    })
}

/// All values of these fields, with integers well beyond those that the declarations name.
fn combinations(system: &System, fields: &[Field]) -> Vec<Vec<Option<Value>>> {
    fields.iter().fold(vec![Vec::new()], |all, field| {
        let values: Vec<Value> = match field.ty {
            Type::Int if field.name.text == "other" => (0..=2).map(Value::Int).collect(),
            Type::Int => (-4..=5).map(Value::Int).collect(),
            Type::Ref(_) => (0..=2).map(Value::Int).collect(),
            Type::Named(id) if let TypeKind::Newtype(_, Some(range)) = system.type_def(id).kind => {
                (range.low..=range.high).map(Value::Int).collect()
            }
            Type::Bool => [false, true].map(Value::Bool).into(),
            _ => [0, 1].map(Value::Variant).into(),
        };
        let values = values.into_iter().map(Some).chain(field.optional.then_some(None));
        values.flat_map(|value| all.iter().map(move |own| [own, std::slice::from_ref(&value)].concat())).collect()
    })
}
