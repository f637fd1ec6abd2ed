//! A small bound in which the liveness rules can be checked.
//!
//! A bound with arbitrary values would rarely reach the premise of a rule. So this one has the keys and the values of
//! a short run to each premise and on to its goal, and one value for every other input. That is mostly one row of each
//! entity, so a wider one has a second row, which can get in the way of the first.

use super::{DerivedBound, with_entries};
use crate::runs::RandomRuns;
use crate::simulation::{Run, RunStep};
use fastrand::Rng;
use selvedge_spec::internal::not;
use selvedge_spec::internal::places::sort_of;
use selvedge_spec::internal::values::nth;
use selvedge_spec::interpret::{Input, Scope, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Expr, Fairness, Field, RuleBody, RunBody, System, Type, TypeKind};
use selvedge_spec::print::{Printer, duration};
use std::collections::BTreeSet;

/// The number of runs that seek the goal after a premise.
const RUNS_TO_GOAL: usize = 20;

/// The number of runs that seek the keys which messages and `also` need.
const RUNS_FOR_KEYS: usize = 100;

/// The random steps of each of these runs.
const STEPS_FOR_KEYS: usize = 100;

/// The most keys of an entity that these runs add up to. A declaration can number its rows without end.
const MAX_KEYS: usize = 4;

/// The keys of each entity, and the values of each input.
struct Domains<'a> {
    system: &'a System,
    keys: Vec<BTreeSet<Value>>,
    inputs: Vec<Vec<BTreeSet<Option<Value>>>>,
}

/// Derives a narrow bound and a wider one; none if their values cannot be written.
pub(crate) fn bounds_of_runs(runs: &mut RandomRuns<'_, '_>) -> Vec<DerivedBound> {
    let system = runs.setting.system;
    let mut domains = Domains::new(system);
    let mut found = vec![Run { first: 0, steps: Vec::new() }];
    for rule in &system.rules {
        if let RuleBody::Run(body) = &rule.body {
            found.extend(run_through(runs, body));
        }
    }

    for run in &found {
        add_values(runs, run, &mut domains);
    }
    domains.fill_gaps();
    add_reached_keys(runs, &found, &mut domains);
    let mut texts = vec![domains.text()];

    domains.add_second_keys();
    add_reached_keys(runs, &found, &mut domains);
    texts.push(domains.text());
    texts.dedup();

    texts.iter().map_while(|entries| with_entries(runs.setting, entries)).collect()
}

/// Returns a short run that reaches the premise of a rule, and if possible its goal afterwards.
fn run_through(runs: &mut RandomRuns<'_, '_>, rule: &RunBody) -> Option<Run> {
    let for_some_row = |condition: Expr| match rule.entity {
        Some(entity) => Expr::Quantified { all: false, entity, body: condition.into() },
        None => condition,
    };
    let is_pending = rule.premise.iter().cloned().chain([not(rule.goal.clone())]);
    let stages = [for_some_row(Expr::All(is_pending.collect())), for_some_row(rule.goal.clone())];
    let first_stage = &stages[..1];

    runs.run_at_least_once();
    let reaching = runs.beginnings().iter().filter_map(|run| up_to(runs, run, first_stage));
    let to_premise = shortened(runs, reaching.min_by_key(|run| run.steps.len())?, first_stage);

    let mut inputs = runs.random_inputs();
    let longer: Vec<_> = (0..RUNS_TO_GOAL).map(|_| runs.extended(to_premise.clone(), &mut inputs)).collect();
    let to_goal = longer.iter().filter_map(|run| up_to(runs, run, &stages)).min_by_key(|run| run.steps.len());
    Some(to_goal.map_or(to_premise, |run| shortened(runs, run, &stages)))
}

/// Returns the beginning of a run in which some conditions hold one after another.
fn up_to(runs: &RandomRuns<'_, '_>, run: &Run, stages: &[Expr]) -> Option<Run> {
    let mut simulation = runs.setting.simulation(run.first);
    let mut open = stages;
    for length in 0..=run.steps.len() {
        let scope = Scope::world(runs.setting.system, &simulation.world).at(simulation.now);
        if scope.holds(&open[0]).unwrap_or(false) {
            open = &open[1..];
        }
        if open.is_empty() {
            return Some(Run { first: run.first, steps: run.steps[..length].to_vec() });
        }
        simulation.take(run.steps.get(length)?);
    }
    None
}

fn shortened(runs: &RandomRuns<'_, '_>, run: Run, stages: &[Expr]) -> Run {
    run.shortened(|shorter| runs.evidence.stop().is_none() && up_to(runs, shorter, stages).is_some())
}

fn add_values(runs: &RandomRuns<'_, '_>, run: &Run, domains: &mut Domains<'_>) {
    let mut simulation = runs.setting.simulation(run.first);
    for step in &run.steps {
        let commands = simulation.take(step).map(|taken| taken.commands).unwrap_or_default();
        commands.iter().for_each(|(id, input)| domains.add_command(*id, input));
        domains.add_rows(&simulation.world);
    }
}

/// Adds the keys of the rows that the commands of the bound create or send messages to.
fn add_reached_keys(runs: &RandomRuns<'_, '_>, found: &[Run], domains: &mut Domains<'_>) {
    let system = runs.setting.system;
    let mut random = Rng::with_seed(0);
    for run in found.iter().cycle().take(RUNS_FOR_KEYS) {
        let steps = run.steps[..random.usize(..=run.steps.len())].to_vec();
        let mut simulation = runs.setting.end_of(&Run { first: run.first, steps });
        for _ in 0..STEPS_FOR_KEYS {
            let mut steps: Vec<_> = domains.draw(&mut random).into_iter().collect();
            for delivery in simulation.deliveries() {
                let command = system.command(delivery.command);
                domains.add_key(command.entity, delivery.input.0[command.key_input].as_ref());
                steps.push(delivery.into_step());
            }
            steps.extend(simulation.timers().map(|(_, due)| RunStep::Wait(due - simulation.now)).take(1));

            if let Some(step) = random.choice(&steps) {
                simulation.take(step);
                domains.add_rows(&simulation.world);
            }
        }
    }
}

/// Returns true if a bound has every input that matters to the commands which a rule assumes to be fair. If it lacks one,
/// the rule may fail only because no client can send what would help.
pub(super) fn has_all_fair_inputs(system: &System, rule: &RunBody) -> bool {
    rule.fair.iter().flat_map(Fairness::commands).all(|(id, fair_outcome)| {
        let command = system.command(id);

        // A key that the bound lacks has no row, so it matters only if the command can act without one.
        let mut without_row = command.answers.absent.iter().filter(|it| fair_outcome.is_none_or(|fair| fair == **it));
        let needs_row = without_row.all(|id| {
            let outcome = command.outcome(*id);
            !outcome.effect.creates() && outcome.also.is_empty() && outcome.emissions().next().is_none()
        });

        let mut inputs = command.inputs.iter().enumerate();
        inputs.all(|(index, input)| (index == command.key_input && needs_row) || has_few_values(system, input))
    })
}

/// Returns true for an input of which a bound has all values, unless an entry names it.
fn has_few_values(system: &System, input: &Field) -> bool {
    matches!(&input.ty, Type::Named(id) if matches!(system.type_def(*id).kind, TypeKind::Enum(_)))
        || input.ty == Type::Bool
}

impl<'a> Domains<'a> {
    fn new(system: &'a System) -> Self {
        let inputs = system.commands.iter().map(|command| vec![BTreeSet::new(); command.inputs.len()]).collect();
        Self { system, keys: vec![BTreeSet::new(); system.entities.len()], inputs }
    }

    fn add_key(&mut self, entity: EntityId, key: Option<&Value>) {
        if self.keys[entity.0].len() < MAX_KEYS {
            self.keys[entity.0].extend(key.cloned());
        }
    }

    fn add_rows(&mut self, world: &World) {
        for (entity, row) in world.all_rows().filter(|(entity, _)| entity.0 < self.system.entities.len()) {
            self.add_key(entity, Some(&row.key));
        }
    }

    fn add_command(&mut self, id: CommandId, input: &Input) {
        let command = self.system.command(id);
        self.add_key(command.entity, input.0[command.key_input].as_ref());
        for (values, value) in self.inputs[id.0].iter_mut().zip(&input.0) {
            values.insert(value.clone());
        }
    }

    /// Gives each entity a key, and each input a value: one that the runs have used for the same name or type if possible.
    fn fill_gaps(&mut self) {
        let system = self.system;
        let fields = system.commands.iter().flat_map(|command| &command.inputs);
        let mut used: Vec<(&Field, Value)> = Vec::new();
        for (field, values) in fields.zip(self.inputs.iter().flatten()) {
            if let Some(value) = values.iter().flatten().next() {
                used.push((field, value.clone()));
            }
        }

        let value_for = |field: &Field| {
            let of_type = used.iter().filter(|(other, _)| system.are_interchangeable(&other.ty, &field.ty));
            let best = of_type.min_by_key(|(other, _)| other.name.text != field.name.text);
            best.map_or_else(|| nth(system, &field.ty, 0), |(_, value)| value.clone())
        };

        for (entity, keys) in system.entities.iter().zip(&mut self.keys) {
            if keys.is_empty() {
                keys.insert(value_for(&entity.key));
            }
        }
        for (command, inputs) in system.commands.iter().zip(&mut self.inputs) {
            for (input, values) in command.inputs.iter().zip(inputs).filter(|(_, values)| values.is_empty()) {
                let key = if let Type::Ref(entity) = input.ty { self.keys[entity.0].first().cloned() } else { None };
                values.insert(key.or_else(|| Some(value_for(input))));
            }
        }
    }

    /// Gives a second key to the entities of the rules about runs and of their fair commands.
    fn add_second_keys(&mut self) {
        let system = self.system;
        let mut read = BTreeSet::new();
        for rule in &system.rules {
            let RuleBody::Run(body) = &rule.body else { continue };
            read.extend(body.entity);
            read.extend(body.fair.iter().flat_map(Fairness::commands).map(|(id, _)| system.command(id).entity));
        }

        for entity in read {
            let keys = &mut self.keys[entity.0];
            if keys.len() == 1
                && let Some(first) = keys.first()
            {
                keys.insert(other_value(system, &system.entity(entity).key.ty, first));
            }
        }
    }

    /// Draws a command of the bound that a client or a timer sends.
    fn draw(&self, random: &mut Rng) -> Option<RunStep> {
        let (index, command) = random.choice(self.system.commands.iter().enumerate())?;
        if command.from.is_some() {
            return None;
        }

        let mut values = Vec::new();
        for (position, input) in command.inputs.iter().enumerate() {
            let (sort, (low, high)) = sort_of(self.system, &input.ty);
            values.push(if position == command.key_input {
                random.choice(&self.keys[command.entity.0]).cloned()
            } else if has_few_values(self.system, input) {
                Some(sort.value(random.i128(low..=high)))
            } else {
                random.choice(&self.inputs[index][position])?.clone()
            });
        }
        Some(RunStep::Command(CommandId(index), Input(values)))
    }

    /// Writes the entries of the bound.
    fn text(&self) -> String {
        let system = self.system;
        let mut entries = Vec::new();
        for (entity, keys) in system.entities.iter().zip(&self.keys) {
            let keys: Vec<_> = keys.iter().map(|key| value_text(system, &entity.key.ty, key)).collect();
            entries.push(format!("{}: {{{}}};", entity.name, keys.join(", ")));
        }

        entries.extend(Printer::new(system).input_entries(&|id, index| {
            let command = system.command(id);
            let input = &command.inputs[index];
            let text = |value: &Option<Value>| match value {
                Some(value) => value_text(system, &input.ty, value),
                None => "none".to_owned(),
            };
            if command.from.is_some() || has_few_values(system, input) {
                return None;
            }
            Some(self.inputs[id.0][index].iter().map(text).collect::<Vec<_>>().join(", "))
        }));
        entries.join(" ")
    }
}

/// Returns a value that differs from a given one, if its type has two. A record keeps its tenant, so that both rows can
/// meet.
fn other_value(system: &System, ty: &Type, value: &Value) -> Value {
    if let (Value::Record(values), Some(TypeKind::Record(fields))) = (value, system.underlying_kind(ty)) {
        let mut values = values.to_vec();
        if let Some(index) = fields.iter().rposition(|field| !system.is_tenant(&field.ty)) {
            values[index] = values[index].as_ref().map(|part| other_value(system, &fields[index].ty, part));
        }
        return Value::Record(values.into());
    }

    let mut examples = (0..2).map(|seed| nth(system, ty, seed));
    examples.find(|other| other != value).unwrap_or_else(|| value.clone())
}

/// Writes a value as a constant of a bound.
fn value_text(system: &System, ty: &Type, value: &Value) -> String {
    match (value, system.underlying_type(ty), system.underlying_kind(ty)) {
        (Value::Int(millis), ..) if system.is_duration(ty) => duration(*millis),
        (Value::Variant(index), _, Some(TypeKind::Enum(variants))) => variants[*index].0.text.clone(),
        (Value::Record(values), Type::Named(id), Some(TypeKind::Record(fields))) => {
            let present = fields.iter().zip(values.iter()).filter_map(|(field, value)| Some((field, value.as_ref()?)));
            let parts =
                present.map(|(field, value)| format!("{} = {}", field.name, value_text(system, &field.ty, value)));
            format!("{} {{ {} }}", system.type_def(*id).name, parts.collect::<Vec<_>>().join(", "))
        }
        (Value::List(items), Type::List(item) | Type::Set(item), _) => {
            format!("[{}]", items.iter().map(|value| value_text(system, item, value)).collect::<Vec<_>>().join(", "))
        }
        (Value::Bool(value), ..) => value.to_string(),
        (Value::Int(value), ..) => value.to_string(),
        (Value::Text(text), ..) => format!("{text:?}"),
        (Value::Timestamp(instant), ..) => format!("\"{instant}\""),
        (Value::Json(text), ..) => text.to_string(),
        (Value::Variant(_) | Value::Record(_) | Value::List(_), ..) => unreachable!("a value has its type"),
    }
}
