//! Explains a log with the interpreter alone: it tries every input, every instant, every order and every first row.

use super::line::{Line, Record};
use super::run::{breaks, execute};
use selvedge_engine::__private::rules::facts::contradiction;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, Field, Limit, Outcome, Rule, RuleBody, RuleKind, System, Type, TypeKind,
};
use selvedge_trace::logs::TraceOptions;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

type RowId = (EntityId, Value);

/// A world, and the rows that its last step has changed and no line has shown yet.
type Point = (World, BTreeSet<RowId>);

/// A line with its position in the log, and the first instant at which its step can have happened.
type Placed<'l> = (usize, &'l Line, i64);

/// No generated condition tells apart instants that are more milliseconds than this before a run.
const LONG_AGO: i64 = 8;

/// A world, a row, an instant, and the names of the rules that a step has to keep.
type Situation = (World, RowId, i64, Vec<String>);

pub(super) struct BruteForce<'a> {
    system: &'a System,
    successors: BTreeMap<Situation, Rc<BTreeSet<World>>>,
}

impl<'a> BruteForce<'a> {
    pub(super) fn new(system: &'a System) -> Self {
        Self { system, successors: BTreeMap::new() }
    }

    /// Returns true if some run explains the log and keeps these rules. `None` if there are too many runs to try: the
    /// log hides related rows, an instant without limit, or values of a type that has too many.
    pub(super) fn explains_keeping(&mut self, lines: &[Line], options: TraceOptions, kept: &[&Rule]) -> Option<bool> {
        let system = self.system;
        let is_whole = !options.midway && !options.gaps && options.coalesced.is_none();
        let hides_values = !is_whole || lines.iter().any(|line| matches!(line.record, Record::Row(..)));
        let hides_instant = |line: &Line| match &line.record {
            Record::Command(id, _, reply) => reply.is_none() && system.command(*id).reads_clock(),
            Record::Row(..) => false,
        };
        let has_fixed_rows = (0..system.entities.len()).any(|entity| !system.creates_rows(EntityId(entity)));
        if has_fixed_rows || lines.iter().any(hides_instant) || (hides_values && !has_few_values(system)) {
            return None;
        }

        // The search takes the instant of a step from its first line, so it cannot judge those of the others.
        let has_also = system.commands.iter().flat_map(|it| &it.outcomes).any(|outcome| !outcome.also.is_empty());
        if hides_values && has_also && system.uses_time() {
            return None;
        }

        let lines = self.placed(lines, options.reordered > 0);
        if is_whole {
            return Some(self.explains_from(World::empty(system), &lines, options, kept));
        }
        if system.uses_time() || system.commands.iter().flat_map(|it| &it.outcomes).any(Outcome::relates_rows) {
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
            let worlds: BTreeSet<_> = lines.iter().flat_map(|(_, line, _)| first_worlds(system, line)).collect();
            worlds.into_iter().any(|world| self.explains_from(world, lines, options, &kept))
        }))
    }

    /// The step of a `row` line comes after the previous line of that row. If lines may be reordered, that needs a
    /// smaller timestamp; without one, the limit of the previous line applies if it is smaller.
    fn placed<'l>(&self, lines: &'l [Line], may_be_reordered: bool) -> Vec<Placed<'l>> {
        let long_ago = self.system.clock_start - LONG_AGO;
        let mut previous = BTreeMap::new();
        let mut placed = Vec::new();
        for (position, line) in lines.iter().enumerate() {
            let first = match (&line.record, previous.remove(&line.row(self.system))) {
                (Record::Command(..), _) => line.at,
                (_, Some((at, _))) if at < line.at || (at == line.at && !may_be_reordered) => at,
                (_, Some((_, limit))) if may_be_reordered && limit < line.at => limit,
                _ => long_ago,
            };
            if let Record::Row(.., Some(_)) = line.record {
                previous.insert(line.row(self.system), (line.at, first));
            }
            placed.push((position, line, if self.system.uses_time() { first } else { line.at }));
        }
        placed
    }

    fn explains_from(&mut self, world: World, lines: &[Placed], options: TraceOptions, kept: &[&Rule]) -> bool {
        let window = usize::try_from(options.reordered).expect("it is small");
        let (mut open, mut seen) =
            (vec![((0..lines.len()).collect::<Vec<_>>(), (world, BTreeSet::new()))], BTreeSet::new());
        while let Some((left, point)) = open.pop() {
            let Some(oldest) = left.first() else { return true };
            for next in left.iter().filter(|next| lines[**next].0 <= lines[*oldest].0 + window) {
                let rest: Vec<usize> = left.iter().copied().filter(|other| other != next).collect();
                let after = self.after(&point, lines[*next], options.coalesced.unwrap_or(1), kept);
                open.extend(
                    after.into_iter().map(|point| (rest.clone(), point)).filter(|own| seen.insert(own.clone())),
                );
            }
        }
        false
    }

    fn after(&mut self, (world, unshown): &Point, (_, line, first): Placed, most: u32, kept: &[&Rule]) -> Vec<Point> {
        let system = self.system;
        let id = line.row(system);
        let keeps =
            |after: &World, command| !kept.iter().any(|rule| breaks(system, rule, (world, after), command, line.at));
        let row = match &line.record {
            Record::Row(.., row) => row.as_ref(),
            Record::Command(command, input, reply) => {
                let (step, after) = execute(self.system, world, *command, input, line.at);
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
                let steps = worlds.iter().flat_map(|world| (first..=line.at).map(move |now| (world, now)));
                worlds = steps.flat_map(|(world, now)| (*self.successors(world, &id, now, kept)).clone()).collect();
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

    /// The worlds after each command that can change the row, and keeps those of the rules that name a command.
    fn successors(&mut self, world: &World, id: &RowId, now: i64, kept: &[&Rule]) -> Rc<BTreeSet<World>> {
        let system = self.system;
        let now = if system.uses_time() { now } else { system.clock_start };
        let kept: Vec<_> = kept.iter().filter(|rule| names_command(rule)).collect();
        let compute = || {
            let mut worlds = BTreeSet::new();
            for (index, command) in system.commands.iter().enumerate() {
                let has_also = command.outcomes.iter().any(|outcome| !outcome.also.is_empty());
                let mut keys = if has_also { keys(system, command.entity) } else { Vec::new() };
                if command.entity == id.0 && !keys.contains(&id.1) {
                    keys.push(id.1.clone());
                }

                let mut others = command.inputs.clone();
                others.remove(command.key_input);
                for mut input in combinations(system, &others).expect("the types have few values") {
                    input.insert(command.key_input, None);
                    for key in &keys {
                        input[command.key_input] = Some(key.clone());
                        let input = Input(input.clone());
                        let (step, after) = execute(system, world, CommandId(index), &input, now);
                        if !kept.iter().any(|rule| breaks(system, rule, (world, &after), Some((&step, &input)), now)) {
                            worlds.insert(after);
                        }
                    }
                }
            }
            Rc::new(worlds)
        };
        let names = kept.iter().map(|rule| rule.name.text.clone()).collect();
        Rc::clone(self.successors.entry((world.clone(), id.clone(), now, names)).or_insert_with(compute))
    }
}

pub(super) fn names_command(rule: &Rule) -> bool {
    matches!(&rule.body, RuleBody::Step(body) if body.command.is_some() && !body.reads_basis())
}

pub(super) fn is_about_one_row(rule: &Rule) -> bool {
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
    if let Record::Row(.., row) = &line.record {
        rows[0].clone_from(row);
    } else {
        for fields in combinations(system, &entity.fields).expect("the types have few values") {
            rows.extend(entity.state_ids().map(|state| Some(Row { key: key.clone(), state, fields: fields.clone() })));
        }
    }
    rows.into_iter().filter(|row| row.iter().all(|row| contradiction(entity, row).is_none())).map(move |row| {
        let mut world = World::empty(system);
        row.into_iter().for_each(|row| world.put(id, row));
        world
    })
}

/// Returns true if all inputs can be tried, and all rows unless the declaration has time.
fn has_few_values(system: &System) -> bool {
    let is_few = |field: &Field| values(system, field).is_some();
    let mut inputs = system.commands.iter().flat_map(|command| &command.inputs);
    let mut fields = system.entities.iter().flat_map(|entity| &entity.fields);
    inputs.all(is_few) && fields.all(|field| field.ty == Type::Timestamp || is_few(field))
}

/// All values of these fields.
fn combinations(system: &System, fields: &[Field]) -> Option<Vec<Vec<Option<Value>>>> {
    fields.iter().try_fold(vec![Vec::new()], |all, field| {
        let values = values(system, field)?.into_iter().map(Some).chain(field.optional.then_some(None));
        let longer = values.flat_map(|value| all.iter().map(move |own| [own, std::slice::from_ref(&value)].concat()));
        Some(longer.collect())
    })
}

/// The values of a field; `None` if there are too many. `id` and `other` are keys.
fn values(system: &System, field: &Field) -> Option<Vec<Value>> {
    Some(match (&field.ty, system.underlying_kind(&field.ty)) {
        (Type::Ref(entity), _) => keys(system, *entity),
        _ if ["id", "other"].contains(&field.name.as_str()) && field.ty == *system.identity(EntityId(0)) => {
            keys(system, EntityId(0))
        }
        (Type::Named(id), _)
            if let TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) = system.type_def(*id).kind =>
        {
            if range.low.abs_diff(range.high) > 10 {
                return None;
            }
            (range.low..=range.high).map(Value::Int).collect()
        }
        (Type::Bool, _) => [false, true].map(Value::Bool).into(),
        (_, Some(TypeKind::Enum(variants))) => (0..variants.len()).map(Value::Variant).collect(),
        _ => return None,
    })
}

/// The keys of the bound, and some that no row has: with a near last number, or of another tenant.
fn keys(system: &System, entity: EntityId) -> Vec<Value> {
    fn moved(key: &Value, by: i64) -> Value {
        match key {
            Value::Int(number) => Value::Int(number + i128::from(by)),
            Value::Record(fields) => {
                let mut fields = fields.to_vec();
                let last = fields.last_mut().and_then(Option::as_mut).expect("a key has a last part");
                *last = moved(last, by);
                Value::Record(fields.into())
            }
            other => other.clone(),
        }
    }

    let listed = system.bounds[0].keys[entity.0].iter().map(Value::from);
    let mut all: BTreeSet<Value> = listed.flat_map(|key| (-2..=2).map(move |by| moved(&key, by))).collect();
    if let Some(Value::Record(fields)) = all.first() {
        let mut foreign = fields.to_vec();
        foreign[0] = Some(Value::text("z"));
        all.insert(Value::Record(foreign.into()));
    }
    all.into_iter().collect()
}
