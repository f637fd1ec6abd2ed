//! Executes a migration on a model of the database, in every order of commands and steps. It shares with `selvedge
//! migrate` only the interpreter and the reading of the options.
//!
//! The model keeps the rows twice, as each version reads them. Both versions have the same entities and types.

#![expect(clippy::disallowed_types, reason = "nothing iterates over the set of known worlds")]

use selvedge_spec::interpret::{self, Input, Row, Scope, StepResult, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Expr, FieldId, RuleBody, RuleKind, StateId, System, ValueExpr};
use selvedge_sql_schema::{DefaultValue, RowConversion};
use std::collections::{BTreeMap, BTreeSet, HashSet, VecDeque};

/// The claim that the triggers of a backfill find nothing to convert, except after an old command.
pub(super) const TRIGGERS: &str = "the triggers keep what new code writes";

const MAX_STATES: usize = 3_000;
/// The milliseconds that can pass.
const HORIZON: i64 = 4;

/// An event by its name, with its present fields.
type Message = (String, BTreeMap<String, Value>);

#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    /// The rows of the old and of the new version. Before the step, the latter are those that a backfill has converted.
    worlds: [World; 2],
    has_migrated: bool,
    now: i64,
    /// All that was emitted. Each message can be delivered at any time, and again.
    messages: BTreeSet<Message>,
}

pub(super) struct Migration<'a> {
    /// The old and the new version, as they are written.
    pub(super) systems: [&'a System; 2],
    pub(super) conversions: &'a [RowConversion],
    pub(super) offline: bool,
}

#[derive(Default)]
pub(super) struct Explored {
    /// The old rules that break before the step, and the new ones that break from the step on.
    pub(super) broken: [BTreeSet<String>; 2],
    pub(super) is_complete: bool,
}

impl Migration<'_> {
    /// Explores the shortest runs first.
    pub(super) fn explore(&self) -> Explored {
        let [old, new] = self.systems;
        let first = interpret::first_worlds(old, &old.bounds[0]).into_iter().map(|world| State {
            worlds: [world, World::empty(new)],
            has_migrated: false,
            now: old.clock_start,
            messages: BTreeSet::new(),
        });

        let mut explored = Explored::default();
        let mut open: VecDeque<_> = first.collect();
        let mut known: HashSet<_> = open.iter().cloned().collect();
        while known.len() < MAX_STATES
            && let Some(state) = open.pop_front()
        {
            let next = self.successors(&state, &mut explored.broken[usize::from(state.has_migrated)]);
            open.extend(next.into_iter().filter(|state| known.insert(state.clone())));
        }
        explored.is_complete = open.is_empty();
        explored
    }

    fn successors(&self, state: &State, broken: &mut BTreeSet<String>) -> Vec<State> {
        let judged = usize::from(state.has_migrated);
        let system = self.systems[judged];
        for rule in &system.rules {
            if let RuleBody::World(condition) = &rule.body
                && is_broken(rule.kind, &Scope::world(system, &state.worlds[judged]).at(state.now), condition)
            {
                broken.insert(rule.name.to_string());
            }
        }

        let mut next = Vec::new();
        if self.systems.iter().any(|it| it.reads_clock()) && state.now < self.systems[0].clock_start + HORIZON {
            next.push(State { now: state.now + 1, ..state.clone() });
        }
        if !state.has_migrated {
            next.push(State { has_migrated: true, ..self.converted(state, &|_, _| true) });
            let batches = state.worlds[0].all_rows().filter(|(entity, _)| self.is_backfilled(*entity));
            next.extend(batches.map(|(entity, row)| self.converted(state, &|it, own| it == entity && own == row)));
        } else if !self.offline && self.converted(state, &|entity, _| self.is_backfilled(entity)) != *state {
            broken.insert(TRIGGERS.to_owned());
        }

        let versions = if state.has_migrated { usize::from(self.offline)..=1 } else { 0..=0 };
        for version in versions {
            for (command, input) in self.commands(version, state) {
                let own = self.systems[version];
                let step =
                    interpret::step_at(own, &state.worlds[version], command, &input, state.now).expect("a result");
                let after = self.after(version, state, &step);
                broken.extend(self.broken_by([state, &after], (version, &step, &input)));
                next.push(after);
            }
        }
        next
    }

    fn commands(&self, version: usize, state: &State) -> Vec<(CommandId, Input)> {
        let system = self.systems[version];
        let mut all: Vec<_> = interpret::commands(system, &system.bounds[0]).collect();
        all.retain(|(id, _)| system.command(*id).from.is_none());

        for (index, command) in system.commands.iter().enumerate() {
            let Some(from) = &command.from else { continue };
            let fields = &system.events[from.event.expect("a declared event").0].fields;
            for (_, values) in state.messages.iter().filter(|(name, _)| *name == from.name.text) {
                let values: Vec<_> = fields.iter().map(|field| values.get(&field.wire).cloned()).collect();
                all.push((CommandId(index), Input::from_event(command, &values)));
            }
        }
        all
    }

    fn after(&self, version: usize, state: &State, step: &StepResult) -> State {
        let system = self.systems[version];
        let mut after = state.clone();
        interpret::apply(&mut after.worlds[version], step);

        let more = step.more_events.iter().map(|it| &it.event);
        for (id, values) in step.event.iter().chain(more) {
            let event = &system.events[id.0];
            let fields =
                event.fields.iter().zip(values).filter_map(|(it, value)| Some((it.wire.clone(), value.clone()?)));
            if system.commands.iter().any(|command| command.comes_from(*id)) {
                after.messages.insert((event.name.to_string(), fields.collect()));
            }
        }
        if after.worlds == state.worlds || self.offline && version == 1 {
            return after;
        }

        let [own, other] = [version, 1 - version].map(|it| after.worlds[it].clone());
        for (entity, row) in other.all_rows().filter(|(entity, row)| own.row(*entity, &row.key).is_none()) {
            after.worlds[1 - version].remove(entity, &row.key);
        }
        if version == 1 {
            own.all_rows().for_each(|(entity, row)| self.show_to_old_code(&mut after, entity, row));
            after
        } else if state.has_migrated {
            self.converted(&after, &|_, _| true)
        } else {
            after
        }
    }

    /// `None` for an outside entity, whose rows stay as they are.
    fn conversion(&self, entity: EntityId) -> Option<&RowConversion> {
        self.conversions.iter().find(|conversion| conversion.old == entity)
    }

    fn is_backfilled(&self, entity: EntityId) -> bool {
        self.conversion(entity).is_some_and(|conversion| conversion.is_backfilled)
    }

    /// The state in which some old rows are converted.
    fn converted(&self, state: &State, is_due: &dyn Fn(EntityId, &Row) -> bool) -> State {
        let mut after = state.clone();
        for (entity, row) in state.worlds[0].all_rows().filter(|(entity, row)| is_due(*entity, row)) {
            let new = self.conversion(entity).map_or_else(|| row.clone(), |it| self.convert(it, state, row));
            if self.is_backfilled(entity) {
                self.show_to_old_code(&mut after, entity, &new);
            }
            after.worlds[1].put(entity, new);
        }
        after
    }

    fn convert(&self, conversion: &RowConversion, state: &State, old: &Row) -> Row {
        let scope = Scope::world(self.systems[0], &state.worlds[0]).with_bound_row(conversion.old, old);
        let holds = |condition: &Expr| scope.holds(condition).expect("a result");
        let split = conversion.splits.iter().find(|split| split.from == old.state && holds(&split.condition));
        let new_state = split.map(|split| split.to).or(conversion.states[old.state.0]).expect("a legal state");

        let stored = state.worlds[1].row(conversion.new, &old.key);
        let value = |(index, source): (usize, &Option<_>)| match source {
            Some(FieldId(source)) => old.fields[*source].clone(),
            None if conversion.recomputed.iter().any(|field| field.0 == index) => None,
            None => stored.and_then(|row| row.fields[index].clone()),
        };
        let mut fields: Vec<_> = conversion.sources.iter().enumerate().map(value).collect();

        // Without triggers, only a new row gets the default of a column.
        for default in conversion.defaults.iter().filter(|_| conversion.is_backfilled || stored.is_none()) {
            let applies =
                default.state.is_none_or(|it| it == new_state) && default.condition.as_ref().is_none_or(holds);
            if applies && fields[default.field.0].is_none() {
                let computed = |value| scope.source(&value).expect("a value");
                fields[default.field.0] = match &default.value {
                    DefaultValue::Constant(value) => Some(value.clone()),
                    DefaultValue::Computed(Expr::Path(path), _) => computed(ValueExpr::Path(path.clone())),
                    DefaultValue::Computed(number, _) => computed(ValueExpr::Number(number.clone().into())),
                };
            }
        }
        Row { key: old.key.clone(), state: new_state, fields }
    }

    /// Copies the columns that both versions have. The others stay as they are.
    fn show_to_old_code(&self, state: &mut State, entity: EntityId, row: &Row) {
        let [old, new] = self.systems.map(|system| system.entity(entity));
        let name = &new.state(row.state).name.text;
        let old_state = old.states.iter().position(|it| it.name.text == *name).expect("a state that old code reads");

        let stored = state.worlds[0].row(entity, &row.key);
        let fields = old.fields.iter().enumerate().map(|(index, field)| {
            match new.fields.iter().position(|it| it.name.text == field.name.text) {
                Some(index) => row.fields[index].clone(),
                None => stored.and_then(|row| row.fields[index].clone()),
            }
        });
        let row = Row { key: row.key.clone(), state: StateId(old_state), fields: fields.collect() };
        state.worlds[0].put(entity, row);
    }

    /// The rules over steps that a command of some version breaks. They name commands and outcomes of any version.
    fn broken_by(
        &self,
        [before, after]: [&State; 2],
        (version, step, input): (usize, &StepResult, &Input),
    ) -> Vec<String> {
        let judged = usize::from(before.has_migrated);
        let system = self.systems[judged];
        let command = self.systems[version].command(step.command);

        let mut broken = Vec::new();
        for rule in &system.rules {
            let RuleBody::Step(body) = &rule.body else { continue };
            let named = body.command.map(|id| system.command(id));
            let is_judged = named.is_none_or(|it| {
                let outcome = &command.outcome(step.outcome).wire;
                it.name.text == command.name.text && body.outcome.is_none_or(|id| it.outcome(id).wire == *outcome)
            });

            let mut rows = Vec::from_iter(is_judged.then_some((step.entity, &step.key)));
            if named.is_none() && !body.reads_basis() {
                rows.extend(step.others.iter().map(|other| (other.entity, &other.key)));
            }
            for (entity, key) in rows.into_iter().filter(|(entity, _)| *entity == body.entity) {
                let [old, new] = [before, after].map(|it| it.worlds[judged].row(entity, key));
                if (old.is_none() && body.needs.before) || (new.is_none() && body.needs.after) {
                    continue;
                }
                let scope = Scope::step(system, &after.worlds[judged], entity, old, new);
                let scope = scope.with_command(named.unwrap_or(command), input).with_basis(old, false);
                broken.extend(
                    is_broken(rule.kind, &scope.at(before.now), &body.condition).then(|| rule.name.to_string()),
                );
            }
        }
        broken
    }
}

fn is_broken(kind: RuleKind, scope: &Scope<'_>, condition: &Expr) -> bool {
    scope.holds(condition).expect("a result") == (kind == RuleKind::Never)
}
