//! The places at which values occur: keys, fields, inputs and payloads, with records taken apart.

#![allow(clippy::must_use_candidate, clippy::return_self_not_must_use, reason = "only proofs call these functions")]

mod id;

pub use id::{PerPlace, PlaceId, PlaceRange};

use crate::interpret::{Row, Value};
use crate::ir::{
    CommandId, EntityId, Field, FieldId, Limit, Path, PathRoots, Slot, StateId, Step, System, Type, TypeKind,
};
use jiff::Timestamp;

/// The message for code that only a search which depends on a list would reach.
pub const NOT_SEARCHED: &str = "no search over arrangements reads the elements of a list";

/// The most places that a declaration may have. Nested records can double their number with each level.
pub const MAX_PLACES: usize = 10_000;

/// The nanoseconds of a second.
pub const SECOND: i128 = 1_000_000_000;

/// `2026-01-01T00:00:00Z`, near which examples lie.
pub const EXAMPLE_INSTANT: i128 = 1_767_225_600 * SECOND;

/// `0000-01-01T00:00:00Z`, the first instant of RFC 3339.
const FIRST_INSTANT: i128 = -62_167_219_200 * SECOND;

/// The value at the place of a record that is present. Its fields have places of their own.
pub const PRESENT: Value = Value::Bool(true);

/// One value, or its absence, for each of some consecutive places.
pub type FlatValues = Vec<Option<Value>>;

/// The kind of the values at a place.
#[derive(Clone, Copy, PartialEq)]
pub enum ValueSort {
    /// A record. Its fields have places of their own.
    Record,
    /// `false` and `true`.
    Bool,
    /// The variants of an enum.
    Enum,
    /// Integers and durations.
    Int,
    /// Instants.
    Instant,
    /// Strings, JSON and lists: infinitely many values without an order.
    Unordered,
}

/// A key, a field, an input, or a field of a record in one of them.
pub struct ValuePlace {
    /// The dotted name, such as `Order.address.city`.
    pub name: String,
    /// The declared type.
    pub ty: Type,
    /// The kind of its values.
    pub sort: ValueSort,
    /// The [`number`] of the smallest and of the largest value.
    pub range: (i128, i128),
    /// True if the value can be absent.
    pub optional: bool,
    /// The record of which this is a field.
    pub parent: Option<PlaceId>,
    /// The place after this one and all its fields.
    pub end: PlaceId,
}

/// All places of a system. The fields of a record follow it, and the key of an entity precedes its fields.
pub struct ValuePlaces<'a> {
    /// The system that they belong to.
    pub system: &'a System,
    /// The description of each place.
    pub all: PerPlace<ValuePlace>,
    /// The places of each entity.
    pub entities: Vec<PlaceRange>,
    /// The places of the inputs of each command.
    pub commands: Vec<PlaceRange>,
    /// The places of the fields of each event.
    pub events: Vec<PlaceRange>,
}

impl<'a> ValuePlaces<'a> {
    /// Lists the places; `None` if there are more than [`MAX_PLACES`].
    pub fn new(system: &'a System) -> Option<Self> {
        let mut places =
            Self { system, all: PerPlace::default(), entities: Vec::new(), commands: Vec::new(), events: Vec::new() };
        for entity in &system.entities {
            let key = places.add(entity.name.as_str(), std::slice::from_ref(&entity.key), None)?;
            let fields = places.add(entity.name.as_str(), &entity.fields, None)?;
            places.entities.push(PlaceRange { start: key.start, end: fields.end });
        }
        for command in &system.commands {
            let inputs = places.add(command.name.as_str(), &command.inputs, None)?;
            places.commands.push(inputs);
        }
        for event in &system.events {
            let fields = places.add(event.name.as_str(), &event.fields, None)?;
            places.events.push(fields);
        }
        Some(places)
    }

    fn add(&mut self, owner: &str, fields: &[Field], parent: Option<PlaceId>) -> Option<PlaceRange> {
        let start = self.all.ids().end;
        for Field { name, ty, optional, .. } in fields {
            let id = self.all.ids().end;
            let name = format!("{owner}.{name}");
            if self.all.ids().count() == MAX_PLACES {
                return None;
            }
            let (sort, range) = sort_of(self.system, ty);
            let optional = *optional;
            self.all.push(ValuePlace { name: name.clone(), ty: ty.clone(), sort, range, optional, parent, end: id });
            if let Some(TypeKind::Record(inner)) = self.system.underlying_kind(ty) {
                self.add(&name, inner, Some(id))?;
            }
            self.all[id].end = self.all.ids().end;
        }
        Some(PlaceRange { start, end: self.all.ids().end })
    }

    /// Returns the place of the field that is `index` fields after the one at `first`.
    pub fn sibling(&self, first: PlaceId, index: usize) -> PlaceId {
        (0..index).fold(first, |place, _| self.all[place].end)
    }

    /// Returns the place of a field of the record at a place.
    pub fn record_field(&self, record: PlaceId, index: usize) -> PlaceId {
        self.sibling(record.plus(1), index)
    }

    /// Returns a place together with those of its fields.
    pub fn with_fields(&self, place: PlaceId) -> PlaceRange {
        PlaceRange { start: place, end: self.all[place].end }
    }

    /// Returns true if the place has fields.
    pub fn is_record(&self, place: PlaceId) -> bool {
        self.all[place].sort == ValueSort::Record
    }

    /// Returns the place of an entity's key.
    pub fn key(&self, entity: EntityId) -> PlaceId {
        self.entities[entity.0].start
    }

    /// Returns the place of an entity's field.
    pub fn field(&self, entity: EntityId, field: FieldId) -> PlaceId {
        self.sibling(self.key(entity), field.0 + 1)
    }

    /// Returns the place of a command's input.
    pub fn input(&self, command: CommandId, index: usize) -> PlaceId {
        self.sibling(self.commands[command.0].start, index)
    }

    /// Returns the type of the elements, if the value at a place is a list or a set.
    pub fn element_type(&self, place: PlaceId) -> Option<&Type> {
        match self.system.underlying_type(&self.all[place].ty) {
            Type::List(item) | Type::Set(item) => Some(item),
            _ => None,
        }
    }

    /// Returns the place at which a path ends; `None` for the state of a row.
    pub fn of_path(&self, path: &Path, roots: &PathRoots) -> Option<PlaceId> {
        let entity = roots.entity_of(&path.root);
        let mut place = self.key(entity);
        for step in &path.steps {
            place = match *step {
                Step::Slot(Slot::State) => return None,
                Step::Slot(Slot::Key) => self.key(entity),
                Step::Slot(Slot::Field(field)) => self.field(entity, field),
                Step::Element => unreachable!("{NOT_SEARCHED}"),
                Step::Input(index) => self.input(roots.command, index),
                Step::Field(index) => self.record_field(place, index),
            };
        }
        Some(place)
    }

    /// Takes the records of a row apart.
    pub fn flatten(&self, entity: EntityId, row: &Row) -> FlatValues {
        let mut flat = Vec::with_capacity(self.entities[entity.0].count());
        self.append(self.key(entity), &[Some(row.key.clone())], &mut flat);
        self.append(self.key(entity), &row.fields, &mut flat);
        flat
    }

    /// Takes the records of the value at a place apart.
    pub fn flatten_value(&self, place: PlaceId, value: &Value) -> FlatValues {
        let mut flat = Vec::new();
        self.append(place, &[Some(value.clone())], &mut flat);
        flat
    }

    fn append(&self, first: PlaceId, values: &[Option<Value>], flat: &mut FlatValues) {
        for value in values {
            match value {
                Some(Value::Record(fields)) => {
                    flat.push(Some(PRESENT));
                    self.append(first, fields, flat);
                }
                Some(_) => flat.push(value.clone()),
                None => flat.resize(self.all[first.plus(flat.len())].end.offset_from(first), None),
            }
        }
    }

    /// Puts the records together again. `first` is the place of the first value.
    pub fn nest(&self, first: PlaceId, flat: &[Option<Value>]) -> Vec<Option<Value>> {
        let mut values = Vec::new();
        let mut at = 0;
        while at < flat.len() {
            let place = &self.all[first.plus(at)];
            let end = place.end.offset_from(first);
            values.push(match &flat[at] {
                Some(_) if place.sort == ValueSort::Record => {
                    Some(Value::Record(self.nest(first.plus(at + 1), &flat[at + 1..end]).into()))
                }
                value => value.clone(),
            });
            at = end;
        }
        values
    }

    /// Reverses [`ValuePlaces::flatten`].
    ///
    /// # Panics
    /// If the key is absent.
    pub fn row(&self, entity: EntityId, state: StateId, flat: &[Option<Value>]) -> Row {
        let mut fields = self.nest(self.key(entity), flat);
        Row { key: fields.remove(0).expect("a key is never absent"), state, fields }
    }

    /// Returns a simple value for a place. Different seeds give different values while the type has enough of them.
    pub fn example(&self, place: PlaceId, seed: usize) -> Value {
        crate::values::nth(self.system, &self.all[place].ty, seed)
    }
}

/// Returns the kind of the values of a type, and the [`number`] of the smallest and of the largest.
pub fn sort_of(system: &System, ty: &Type) -> (ValueSort, (i128, i128)) {
    let whole = (i64::MIN.into(), i64::MAX.into());
    match ty {
        Type::Bool => (ValueSort::Bool, (0, 1)),
        Type::Int => (ValueSort::Int, whole),
        Type::Timestamp => (ValueSort::Instant, (FIRST_INSTANT, Timestamp::MAX.as_nanosecond())),
        Type::String | Type::Json | Type::List(_) | Type::Set(_) => (ValueSort::Unordered, whole),
        Type::Ref(entity) => sort_of(system, system.identity(*entity)),
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => {
                (ValueSort::Int, (range.low, range.high))
            }
            TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => sort_of(system, base),
            TypeKind::Enum(variants) => (ValueSort::Enum, (0, variants.len().max(1) as i128 - 1)),
            TypeKind::Record(_) => (ValueSort::Record, (1, 1)),
            TypeKind::External(_) => (ValueSort::Unordered, whole),
        },
    }
}

impl ValueSort {
    /// Reverses [`number`], for a number within the range of the sort.
    ///
    /// # Panics
    /// If it is outside.
    pub fn value(self, number: i128) -> Value {
        match self {
            Self::Record | Self::Bool => Value::Bool(number == 1),
            Self::Enum => Value::Variant(number.try_into().expect("the index of a variant")),
            Self::Int | Self::Unordered => Value::Int(number),
            Self::Instant => Value::Timestamp(Timestamp::from_nanosecond(number).expect("an instant")),
        }
    }
}

/// Maps a value to an integer and keeps its order; `None` for strings, JSON, lists and records.
pub fn number(value: &Value) -> Option<i128> {
    match value {
        Value::Bool(value) => Some((*value).into()),
        Value::Int(value) => Some(*value),
        Value::Timestamp(instant) => Some(instant.as_nanosecond()),
        Value::Variant(index) => Some(*index as i128),
        Value::Text(_) | Value::Json(_) | Value::Record(_) | Value::List(_) => None,
    }
}

/// Returns true if a value lies in a range, or has no number.
pub fn is_within(value: &Value, (low, high): (i128, i128)) -> bool {
    number(value).is_none_or(|number| low <= number && number <= high)
}
