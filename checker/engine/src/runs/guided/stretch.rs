//! Some consecutive steps of a path, which can be taken again later: for fresh rows, and with shifted instants.
//!
//! In `Found(1), Invite(7, team 1), Accept(7)`, the last two steps create the member 7. Taken again, they are
//! `Invite(8, team 1), Accept(8)`: the team was there before them, so it is shared.
//!
//! A *round* is one repetition. By default it repeats the steps as they are, apart from their instants. The methods
//! `with_fresh_keys`, `with_echoes`, `counting_up` and `chained` each let it change one more thing.
//!
//! The values that name a row are only guessed: a wrong guess gives a useless path.

use crate::runs::boundaries::{number_inputs, set_number};
use crate::runs::stored::own_numbers;
use crate::simulation::{RunStep, Simulation};
use selvedge_spec::internal::values::nth;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, Field, System, Type, TypeKind};

/// The maximum number of values that are tried beyond the number of rows to find an unused key.
const SPARE_KEYS: usize = 8;

pub(super) struct Stretch<'a> {
    system: &'a System,
    steps: Vec<RunStep>,
    /// The instant before the first step.
    started: i64,
    /// The keys that each round replaces.
    created: Vec<CreatedKey<'a>>,
    echoes: Vec<Echo>,
    /// The number of rounds so far; `None` unless the stretch is [counting up](Self::counting_up).
    count: Option<i64>,
    /// The replacements of the created keys in the last round; `None` unless the stretch is [chained](Self::chained).
    last_keys: Option<Vec<Value>>,
}

/// A numeric input that was equal to a field of the addressed row, or one more, such as a sequence number. Later rounds
/// set the input to the field's current value plus `offset`.
struct Echo {
    /// The index of the step.
    position: usize,
    input: usize,
    field: usize,
    offset: i64,
}

/// The key of a row that the steps have created. Of a record, only the last field that is no tenant is replaced.
struct CreatedKey<'a> {
    entity: EntityId,
    /// The field that is replaced: the key itself, or that part of a record.
    part: &'a Field,
    /// True if the key is a record.
    is_in_record: bool,
    value: Value,
}

/// The field or the input in which a value stands.
#[derive(Clone, Copy)]
struct ValueSite<'a> {
    field: &'a Field,
    /// The entity, if the value is one of its keys or a part of one.
    entity: Option<EntityId>,
    is_in_record: bool,
}

impl CreatedKey<'_> {
    /// Returns true if a value probably names the row. It must equal the key. Unless its type is a named one, it must
    /// also be a key of the same entity, or stand in a field of the same name.
    fn is_meant(&self, site: ValueSite<'_>, ty: &Type, value: &Value) -> bool {
        // Within records, only the very same field counts. Parts of two different keys, such as the plate of a car and
        // the name of a booking, may have the same type and even the same value.
        if site.is_in_record && self.is_in_record {
            return std::ptr::eq(site.field, self.part) && *value == self.value;
        }

        let is_same_place = match site.entity {
            Some(entity) => entity == self.entity,
            None => site.field.name.text == self.part.name.text,
        };
        *value == self.value && *ty == self.part.ty && (is_same_place || matches!(ty, Type::Named(_)))
    }
}

impl<'a> Stretch<'a> {
    /// A stretch that addresses the same rows each time. `start` is the simulation before its steps.
    pub(super) fn new(system: &'a System, start: &Simulation<'_>, steps: &[RunStep]) -> Self {
        Self {
            system,
            steps: steps.to_vec(),
            started: start.now,
            created: Vec::new(),
            echoes: Vec::new(),
            count: None,
            last_keys: None,
        }
    }

    /// Replaces in each round the rows that the steps have created between two worlds.
    pub(super) fn with_fresh_keys(mut self, before: &World, after: &World) -> Self {
        let system = self.system;
        for (entity, row) in after.all_rows().filter(|(entity, _)| entity.0 < system.entities.len()) {
            if before.row(entity, &row.key).is_none()
                && let Some((part, value)) = own_part(system, &system.entity(entity).key, &row.key)
            {
                let is_in_record = matches!(row.key, Value::Record(_));
                self.created.push(CreatedKey { entity, part, is_in_record, value: value.clone() });
            }
        }
        self
    }

    /// Raises each number of a client's command by one in each round. That fills a list which takes no number twice.
    /// Returns `None` if the steps have no such number.
    pub(super) fn counting_up(self) -> Option<Self> {
        let has_number = |step: &RunStep| match step {
            RunStep::Command(id, input) => number_inputs(self.system.command(*id), input).next().is_some(),
            RunStep::Wait(_) => false,
        };
        if self.steps.iter().any(has_number) { Some(Self { count: Some(0), ..self }) } else { None }
    }

    /// Lets each new row refer to that of the round before, as a reply does to the last reply. Returns `None` unless the
    /// rows can refer to others of their entity.
    pub(super) fn chained(self) -> Option<Self> {
        let refers_to_own_kind = |key: &CreatedKey<'_>| {
            self.system.entity(key.entity).fields.iter().any(|it| it.ty == Type::Ref(key.entity))
        };
        if !self.created.iter().any(refers_to_own_kind) {
            return None;
        }
        let keys = self.created.iter().map(|key| key.value.clone()).collect();
        Some(Self { last_keys: Some(keys), ..self })
    }

    /// Lets the inputs follow the fields that they were equal to; see [`Echo`].
    pub(super) fn with_echoes(mut self, start: &Simulation<'_>) -> Self {
        let mut simulation = start.clone();
        for (position, step) in self.steps.iter().enumerate() {
            if let RunStep::Command(id, values) = step
                && let command = self.system.command(*id)
                && command.from.is_none()
            {
                for (input, sent) in number_inputs(command, values) {
                    let fields = own_numbers(command, values, &simulation.world);
                    let offsets = fields.filter_map(|(field, stored)| Some((sent.checked_sub(stored)?, field)));
                    if let Some((offset, field)) = offsets.filter(|(offset, _)| (0..=1).contains(offset)).min() {
                        self.echoes.push(Echo { position, input, field, offset });
                    }
                }
            }
            simulation.take(step);
        }
        self
    }

    /// Gives the step at a position the numbers that it echoes in a world.
    pub(super) fn echo(&self, position: usize, step: &mut RunStep, world: &World) {
        let RunStep::Command(id, values) = step else { return };
        let command = self.system.command(*id);
        for echo in self.echoes.iter().filter(|echo| echo.position == position) {
            if let Some((_, stored)) = own_numbers(command, values, world).find(|(field, _)| *field == echo.field) {
                set_number(self.system, command, values, echo.input, i128::from(stored) + i128::from(echo.offset));
            }
        }
    }

    /// Returns true if the step at a position has addressed the same row as the one before it. In a later round, a message
    /// may choose that row.
    pub(super) fn stays_with_row(&self, position: usize) -> bool {
        let [.., RunStep::Command(earlier_id, earlier_input), RunStep::Command(later_id, later_input)] =
            &self.steps[..=position]
        else {
            return false;
        };
        let [earlier, later] = [earlier_id, later_id].map(|id| self.system.command(*id));
        earlier.entity == later.entity && earlier_input.0[earlier.key_input] == later_input.0[later.key_input]
    }

    /// Begins another round at the end of a path, and returns its steps.
    pub(super) fn next_round(&mut self, end: &Simulation<'_>) -> Vec<RunStep> {
        let mut steps = self.steps.clone();
        if let Some(count) = &mut self.count {
            *count += 1;
            for step in &mut steps {
                raise_numbers(self.system, step, *count);
            }
        }

        let fresh = self.fresh_values(&end.world);
        let last = self.last_keys.as_mut().map(|keys| std::mem::replace(keys, fresh.clone())).unwrap_or_default();
        let shift = end.now - self.started;
        let round = Repetition { stretch: self, fresh, last, shift };
        for step in &mut steps {
            let RunStep::Command(id, input) = step else { continue };
            let command = self.system.command(*id);
            for (index, (field, value)) in command.inputs.iter().zip(&mut input.0).enumerate() {
                let entity = (index == command.key_input).then_some(command.entity);
                *value = value
                    .as_ref()
                    .map(|value| round.moved(ValueSite { field, entity, is_in_record: false }, &field.ty, value));
            }
        }
        steps
    }

    /// Returns an unused value for each created key. Equal keys get equal values, as do an order and its payment.
    fn fresh_values(&self, world: &World) -> Vec<Value> {
        if self.created.is_empty() {
            return Vec::new();
        }

        let system = self.system;
        let rows = world.all_rows().filter(|(entity, _)| entity.0 < system.entities.len());
        let parts = rows.filter_map(|(entity, row)| own_part(system, &system.entity(entity).key, &row.key));
        let used: Vec<&Value> = parts.map(|(_, value)| value).collect();

        let mut fresh: Vec<Value> = Vec::new();
        for key in &self.created {
            let equal =
                self.created.iter().zip(&fresh).find(|(it, _)| it.value == key.value && it.part.ty == key.part.ty);
            let candidates =
                (0..used.len() + fresh.len() + SPARE_KEYS).rev().map(|index| nth(system, &key.part.ty, index));
            let unused = || candidates.into_iter().find(|value| !used.contains(&value) && !fresh.contains(value));
            fresh.push(equal.map(|(_, value)| value.clone()).or_else(unused).unwrap_or_else(|| key.value.clone()));
        }
        fresh
    }
}

/// One repetition of a stretch.
struct Repetition<'r, 'a> {
    stretch: &'r Stretch<'a>,
    /// The replacement of each created key.
    fresh: Vec<Value>,
    /// In a chain, the replacements of the round before. Each takes the place of any older key of its entity.
    last: Vec<Value>,
    /// The milliseconds since the original steps.
    shift: i64,
}

impl Repetition<'_, '_> {
    /// Returns a value for this round: with fresh keys in place of the created ones, and with shifted instants.
    fn moved(&self, site: ValueSite<'_>, ty: &Type, value: &Value) -> Value {
        let Stretch { system, created, .. } = self.stretch;
        match (value, ty, system.underlying_kind(ty)) {
            (_, Type::Ref(entity), _) => {
                let key = &system.entity(*entity).key;
                self.moved(ValueSite { field: key, entity: Some(*entity), is_in_record: false }, &key.ty, value)
            }
            (Value::Record(values), _, Some(TypeKind::Record(fields))) => {
                let parts = fields.iter().zip(values.iter());
                let moved = parts.map(|(field, it)| {
                    Some(self.moved(ValueSite { field, is_in_record: true, ..site }, &field.ty, it.as_ref()?))
                });
                Value::Record(moved.collect())
            }
            (Value::Timestamp(_), ..)
                if self.shift != 0
                    && let Some(millis) = value.millis() =>
            {
                Value::instant(i128::from(millis) + i128::from(self.shift))
            }
            _ => match created.iter().position(|key| key.is_meant(site, ty, value)) {
                Some(index) => self.fresh[index].clone(),
                None => self.last_key_for(site).unwrap_or(value).clone(),
            },
        }
    }

    /// In a chain, returns the key of the round before that belongs at a site.
    fn last_key_for(&self, site: ValueSite<'_>) -> Option<&Value> {
        let belongs = |key: &CreatedKey<'_>| site.entity == Some(key.entity) && std::ptr::eq(site.field, key.part);
        self.last.get(self.stretch.created.iter().position(belongs)?)
    }
}

fn raise_numbers(system: &System, step: &mut RunStep, amount: i64) {
    if let RunStep::Command(id, input) = step
        && let command = system.command(*id)
        && command.from.is_none()
    {
        for (index, number) in number_inputs(command, input).collect::<Vec<_>>() {
            set_number(system, command, input, index, i128::from(number) + i128::from(amount));
        }
    }
}

/// Returns the last part of a key that is no tenant, with its field.
fn own_part<'a, 'v>(system: &'a System, field: &'a Field, value: &'v Value) -> Option<(&'a Field, &'v Value)> {
    match (value, system.underlying_kind(&field.ty)) {
        _ if system.is_tenant(&field.ty) => None,
        (Value::Record(values), Some(TypeKind::Record(fields))) => {
            let mut parts = fields.iter().zip(values.iter()).rev();
            parts.find_map(|(field, value)| own_part(system, field, value.as_ref()?))
        }
        _ => Some((field, value)),
    }
}
