//! The keys and the values of a derived bound.
//!
//! They are collected from runs. After `Pay(order 7, amount 30)`, the bound has the key 7 for `Order` and the value 30
//! for `amount`. [`Domains::fill_gaps`] has to supply what no run has used.

use crate::simulation::{RunStep, declared_rows};
use crate::support::random::Rng;
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Expr, Fairness, Field, RunBody, System, Type, TypeKind};
use selvedge_spec::places::sort_of;
use selvedge_spec::values::nth;
use selvedge_spec::{BoundSketch, SketchedKeys};
use std::collections::BTreeSet;

/// The maximum number of keys that are collected for an entity. A declaration can number its rows without end.
const MAX_KEYS: usize = 4;

/// The keys of each entity, and the values of each input.
pub(super) struct Domains<'a> {
    system: &'a System,
    keys: Vec<BTreeSet<Value>>,
    max_keys: usize,
    /// The values by command and input; `None` is the absent value.
    inputs: Vec<Vec<BTreeSet<Option<Value>>>>,
}

/// Returns true for a Boolean or an enum. A bound tries all values of such an input, unless it lists some.
pub(super) fn has_few_values(system: &System, input: &Field) -> bool {
    matches!(&input.ty, Type::Named(id) if matches!(system.type_def(*id).kind, TypeKind::Enum(_)))
        || input.ty == Type::Bool
}

impl<'a> Domains<'a> {
    /// Starts without keys and values, for a bound that should decide these rules about runs.
    pub(super) fn new(system: &'a System, rules: &[&RunBody]) -> Self {
        let max_keys = if rules.iter().all(|rule| is_about_one_row(system, rule)) { 1 } else { MAX_KEYS };
        let inputs = system.commands.iter().map(|command| vec![BTreeSet::new(); command.inputs.len()]).collect();
        Self { system, keys: vec![BTreeSet::new(); system.entities.len()], max_keys, inputs }
    }

    pub(super) fn add_key(&mut self, entity: EntityId, key: Option<&Value>) {
        if self.keys[entity.0].len() < self.max_keys {
            self.keys[entity.0].extend(key.cloned());
        }
    }

    pub(super) fn add_rows(&mut self, world: &World) {
        for (entity, row) in declared_rows(self.system, world) {
            self.add_key(entity, Some(&row.key));
        }
    }

    pub(super) fn add_command(&mut self, id: CommandId, input: &Input) {
        let command = self.system.command(id);
        self.add_key(command.entity, input.0[command.key_input].as_ref());
        for (values, value) in self.inputs[id.0].iter_mut().zip(&input.0) {
            values.insert(value.clone());
        }
    }

    /// Adds those inputs of a command that are numbers, and name no row.
    pub(super) fn add_numbers(&mut self, id: CommandId, input: &Input) {
        let command = self.system.command(id);
        for (index, value) in input.0.iter().enumerate() {
            let names_row = index == command.key_input || matches!(command.inputs[index].ty, Type::Ref(_));
            if matches!(value, Some(Value::Int(_))) && !names_row {
                self.inputs[id.0][index].insert(value.clone());
            }
        }
    }

    /// Gives each entity a key, and each input a value. If the runs have paid with the `amount` 30 and never refunded,
    /// `Refund` gets the `amount` 30 too. A type that no run has used gets a made-up value.
    pub(super) fn fill_gaps(&mut self) {
        let system = self.system;
        let used = UsedValues::of(self);

        for (entity, keys) in system.entities.iter().zip(&mut self.keys) {
            if keys.is_empty() {
                keys.insert(used.value_for(&entity.key));
            }
        }

        for (command, inputs) in system.commands.iter().zip(&mut self.inputs) {
            for (input, values) in command.inputs.iter().zip(inputs) {
                if values.is_empty() {
                    let key =
                        if let Type::Ref(entity) = input.ty { self.keys[entity.0].first().cloned() } else { None };
                    values.insert(Some(key.unwrap_or_else(|| used.value_for(input))));
                }
            }
        }
    }

    /// Gives a second key to the entities of some rules about runs, and to those of their fair commands.
    pub(super) fn add_second_keys(&mut self, rules: &[&RunBody]) {
        let system = self.system;
        let mut entities = BTreeSet::new();
        for body in rules.iter().filter(|body| !is_about_one_row(system, body)) {
            entities.extend(body.entity);
            entities.extend(body.fair.iter().flat_map(Fairness::commands).map(|(id, _)| system.command(id).entity));
        }

        for entity in entities {
            let keys = &mut self.keys[entity.0];
            if keys.len() == 1
                && let Some(first) = keys.first()
            {
                keys.insert(other_value(system, &system.entity(entity).key.ty, first));
            }
        }
    }

    /// Draws a command of the bound that a client or a timer sends; `None` if the draw hits the receiver of a message.
    pub(super) fn draw(&self, random: &mut Rng) -> Option<RunStep> {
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

    pub(super) fn sketch(&self) -> BoundSketch {
        let system = self.system;
        let mut sketch = BoundSketch::default();
        for (id, (entity, keys)) in system.entities.iter().zip(&self.keys).enumerate() {
            let keys = keys.iter().map(|key| key.to_literal(system, &entity.key.ty));
            sketch.keys.insert(EntityId(id), SketchedKeys::Listed(keys.collect()));
        }

        // A message brings its inputs, and a small type has all its values by default.
        for (id, command) in system.commands.iter().enumerate().filter(|(_, command)| command.from.is_none()) {
            for (index, (input, values)) in command.inputs.iter().zip(&self.inputs[id]).enumerate() {
                if index != command.key_input && !has_few_values(system, input) {
                    let values = values.iter().map(|value| Some(value.as_ref()?.to_literal(system, &input.ty)));
                    sketch.inputs.insert((CommandId(id), index), values.collect());
                }
            }
        }
        sketch
    }
}

/// The least value of each input that has one, from which other inputs and keys can borrow.
struct UsedValues<'a> {
    system: &'a System,
    by_input: Vec<(&'a Field, Value)>,
}

impl<'a> UsedValues<'a> {
    fn of(domains: &Domains<'a>) -> Self {
        let mut by_input = Vec::new();
        for (command, inputs) in domains.system.commands.iter().zip(&domains.inputs) {
            for (input, values) in command.inputs.iter().zip(inputs) {
                let least_present = values.iter().flatten().next();
                by_input.extend(least_present.map(|value| (input, value.clone())));
            }
        }
        Self { system: domains.system, by_input }
    }

    /// Borrows the value of an input with the same type, and if possible the same name, or else makes one up.
    fn value_for(&self, field: &Field) -> Value {
        let mut of_type =
            self.by_input.iter().filter(|(input, _)| self.system.are_interchangeable(&input.ty, &field.ty));
        let with_same_name = of_type.clone().find(|(input, _)| input.name.text == field.name.text);
        match with_same_name.or_else(|| of_type.next()) {
            Some((_, value)) => value.clone(),
            None => nth(self.system, &field.ty, 0),
        }
    }
}

/// Returns true if a rule is about each row on its own, and no other row can affect it. One key is then enough.
fn is_about_one_row(system: &System, rule: &RunBody) -> bool {
    rule.entity.is_some()
        && !system.relates_rows()
        && system.command_with_sender().is_none()
        && !rule.conditions().any(Expr::relates_rows)
        && !rule.fair.iter().any(|fair| fair.any_row)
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
