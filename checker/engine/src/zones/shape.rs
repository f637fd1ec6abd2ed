//! Shapes: the rows of a world, with a placeholder for each value that depends on the clock.
//!
//! The position of such a value is a *slot*, and a zone has one variable for each slot of its shape. Instants that are
//! only copied from constants stay in the rows.
//!
//! For example, two worlds in which a hold stored `now + 10s` at different instants have one shape:
//!
//! ```text
//! world   Hold[1] { seats: 2, expires: 12:00:10 }
//! world   Hold[1] { seats: 2, expires: 17:30:10 }
//! shape   Hold[1] { seats: 2, expires: <slot 0> }    with the variables ZERO, NOW, and one for the slot
//! ```

use super::zone::{FIRST_SLOT, ZoneVariable};
use crate::state_graph::InFlightCommand;
use crate::support::fast_map::Map;
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{CLOCK_START, EntityId, System};
use std::rc::Rc;
use std::sync::Arc;

/// An index into [`Shapes`], in the order of discovery.
pub(super) type ShapeId = usize;

/// The number of a [`TimeSlot`]. It is the same in all shapes.
pub(super) type SlotId = usize;

/// A value for which zones have a variable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum TimeSlot {
    /// A value in a row. `position` has the index of the field, and then those within records and lists.
    Stored { entity: EntityId, key: Value, position: Vec<usize> },
    /// The instant from which the timer with this index is due. Only a timer with a `delay` has it.
    DueSince(usize),
}

/// A value that stands for an instant or a number.
#[derive(Clone, Copy, Debug)]
pub(super) struct Placeholder {
    /// The [`SlotId`]. With `is_computed`, it is an index among the values that the current step has computed.
    pub(super) index: usize,
    /// True for a value that the current step has computed. Shapes have none.
    pub(super) is_computed: bool,
    pub(super) is_instant: bool,
}

/// Placeholders are stored as variants from this index on, which no enum reaches. The distance from it has two flags
/// in its lowest bits, and the index of the placeholder above them.
const FIRST_PLACEHOLDER: usize = 1 << 30;
const INSTANT_FLAG: usize = 0b01;
const COMPUTED_FLAG: usize = 0b10;
const FLAG_BITS: u32 = 2;

impl Placeholder {
    /// The index of a value for which zones have no variable.
    const FORGOTTEN: usize = 1 << 26;

    /// Returns a row whose placeholders stand for no variable.
    pub(super) fn forget_all(row: &Row) -> Row {
        replaced(row, &mut |placeholder, _| Self { index: Self::FORGOTTEN, ..placeholder }.value())
    }

    /// Decodes a placeholder; `None` for an ordinary value.
    pub(super) fn read(value: &Value) -> Option<Self> {
        let Value::Variant(variant) = value else { return None };
        let bits = variant.checked_sub(FIRST_PLACEHOLDER)?;
        Some(Self {
            index: bits >> FLAG_BITS,
            is_computed: bits & COMPUTED_FLAG != 0,
            is_instant: bits & INSTANT_FLAG != 0,
        })
    }

    /// Encodes the placeholder, so that a row can hold it.
    pub(super) fn value(self) -> Value {
        let computed = if self.is_computed { COMPUTED_FLAG } else { 0 };
        let instant = if self.is_instant { INSTANT_FLAG } else { 0 };
        Value::Variant(FIRST_PLACEHOLDER + ((self.index << FLAG_BITS) | computed | instant))
    }

    /// Returns true if a value is a placeholder or contains one.
    pub(super) fn is_in(value: &Value) -> bool {
        match value {
            Value::Record(fields) => fields.iter().flatten().any(Self::is_in),
            Value::List(items) => items.iter().any(Self::is_in),
            value => Self::read(value).is_some(),
        }
    }
}

/// A function that replaces a placeholder, given its position in the row.
type Replace<'f> = dyn FnMut(Placeholder, &[usize]) -> Value + 'f;

/// Returns a row in which each placeholder is replaced.
pub(super) fn replaced(row: &Row, replace: &mut Replace<'_>) -> Row {
    Row { key: row.key.clone(), state: row.state, fields: replaced_fields(&row.fields, &mut Vec::new(), replace) }
}

fn for_each_placeholder(row: &Row, mut visit: impl FnMut(Placeholder)) {
    replaced(row, &mut |placeholder, _| {
        visit(placeholder);
        placeholder.value()
    });
}

/// Replaces the placeholders in the fields of the row or record at `position`.
fn replaced_fields(
    fields: &[Option<Value>],
    position: &mut Vec<usize>,
    replace: &mut Replace<'_>,
) -> Vec<Option<Value>> {
    let fields = fields.iter().enumerate();
    fields.map(|(index, field)| Some(replaced_value(field.as_ref()?, index, position, replace))).collect()
}

/// Replaces the placeholders in a value that has this index in the row, record or list at `position`.
fn replaced_value(value: &Value, index: usize, position: &mut Vec<usize>, replace: &mut Replace<'_>) -> Value {
    if !Placeholder::is_in(value) {
        return value.clone();
    }

    position.push(index);
    let new = match value {
        Value::Record(fields) => Value::Record(replaced_fields(fields, position, replace).into()),
        Value::List(items) => {
            let items = items.iter().enumerate();
            Value::List(items.map(|(index, item)| replaced_value(item, index, position, replace)).collect())
        }
        value => Placeholder::read(value).map_or_else(|| value.clone(), |found| replace(found, position)),
    };
    position.pop();
    new
}

/// The part of a world that does not change while time passes, without the values of its slots.
#[derive(Debug)]
pub(super) struct Shape {
    pub(super) rows: World,
    /// The slots in ascending order, which is that of their variables.
    pub(super) slots: Vec<SlotId>,
    /// The commands in flight, sorted. The placeholders of their bases are [forgotten](Placeholder::forget_all).
    pub(super) flights: Vec<InFlightCommand>,
}

impl Shape {
    /// Creates a shape without commands in flight.
    pub(super) fn new(rows: World, slots: Vec<SlotId>) -> Self {
        Self { rows, slots, flights: Vec::new() }
    }

    /// Returns the number of variables of the shape's zones.
    pub(super) fn size(&self) -> usize {
        FIRST_SLOT + self.slots.len()
    }

    pub(super) fn variable(&self, slot: SlotId) -> Option<ZoneVariable> {
        self.slots.binary_search(&slot).ok().map(|index| FIRST_SLOT + index)
    }

    /// Returns true if a variable stands for an instant in a row.
    pub(super) fn is_instant(&self, variable: ZoneVariable) -> bool {
        let mut is_instant = false;
        for (_, row) in self.rows.all_rows() {
            for_each_placeholder(row, |placeholder| {
                is_instant |= placeholder.is_instant && self.variable(placeholder.index) == Some(variable);
            });
        }
        is_instant
    }

    /// Returns the rows at a point of a zone.
    pub(super) fn rows_at(&self, point: &[i64]) -> World {
        let mut rows = self.rows.clone();
        for (entity, row) in self.rows.all_rows() {
            if row.fields.iter().flatten().any(Placeholder::is_in) {
                rows.put(entity, replaced(row, &mut |placeholder, _| self.value_at(placeholder, point)));
            }
        }
        rows
    }

    fn value_at(&self, placeholder: Placeholder, point: &[i64]) -> Value {
        let number = self.variable(placeholder.index).map_or(0, |variable| point[variable]);
        if placeholder.is_instant { Value::instant(instant(number).into()) } else { Value::Int(number) }
    }
}

/// Converts the value of a variable to milliseconds since 1970.
pub(super) fn instant(value: i64) -> i64 {
    value.saturating_add(CLOCK_START)
}

/// The number of a [`ShapePart`].
pub(super) type PartId = u32;

/// A part of a shape. The sorted numbers of its parts identify a shape.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) enum ShapePart {
    Row(EntityId, Arc<Row>),
    /// The slot [`TimeSlot::DueSince`] of this timer.
    DueSince(usize),
    /// The commands in flight, if there are any.
    Flights(Vec<InFlightCommand>),
}

/// A shape, with the sorted numbers of its parts.
struct InternedShape {
    shape: Rc<Shape>,
    parts: Rc<[PartId]>,
}

/// The shapes, parts and slots that a search has met. The `number_*` methods intern them: equal ones get the same
/// number, and no number ever changes.
#[derive(Default)]
pub(super) struct Shapes {
    all: Vec<InternedShape>,
    ids: Map<Rc<[PartId]>, ShapeId>,
    parts: Vec<ShapePart>,
    part_ids: Map<ShapePart, PartId>,
    /// The slots of each part.
    part_slots: Vec<Vec<SlotId>>,
    slots: Vec<TimeSlot>,
    slot_ids: Map<TimeSlot, SlotId>,
}

impl Shapes {
    pub(super) fn get(&self, id: ShapeId) -> &Rc<Shape> {
        &self.all[id].shape
    }

    pub(super) fn parts_of(&self, id: ShapeId) -> &[PartId] {
        &self.all[id].parts
    }

    pub(super) fn parts(&self) -> &[ShapePart] {
        &self.parts
    }

    /// Counts the distinct contents of each row, for the report on a search that was too large.
    pub(super) fn contents(&self) -> Vec<(EntityId, usize)> {
        crate::state_graph::count_contents(&self.all, |interned| Some(&interned.shape.rows))
    }

    pub(super) fn slot(&self, id: SlotId) -> &TimeSlot {
        &self.slots[id]
    }

    pub(super) fn number_shape(&mut self, shape: Shape) -> ShapeId {
        let rows = shape.rows.shared_rows().map(|(entity, row)| ShapePart::Row(entity, Arc::clone(row)));
        let mut parts: Vec<PartId> = rows.map(|row| self.number_part(row)).collect();
        for slot in &shape.slots {
            if let TimeSlot::DueSince(timer) = self.slots[*slot] {
                parts.push(self.number_part(ShapePart::DueSince(timer)));
            }
        }
        if !shape.flights.is_empty() {
            parts.push(self.number_part(ShapePart::Flights(shape.flights.clone())));
        }

        parts.sort_unstable();
        self.ids.get(&*parts).copied().unwrap_or_else(|| self.insert(shape, &parts))
    }

    /// Returns the shape that consists of these parts, which are sorted.
    pub(super) fn number_parts(&mut self, system: &System, parts: &[PartId]) -> ShapeId {
        if let Some(known) = self.ids.get(parts) {
            return *known;
        }

        let mut shape = Shape::new(World::empty(system), Vec::new());
        for part in parts {
            shape.slots.extend(&self.part_slots[*part as usize]);
            match &self.parts[*part as usize] {
                ShapePart::Row(entity, row) => shape.rows.put_shared(*entity, Arc::clone(row)),
                ShapePart::DueSince(_) => {}
                ShapePart::Flights(flights) => shape.flights.clone_from(flights),
            }
        }

        shape.slots.sort_unstable();
        self.insert(shape, parts)
    }

    fn insert(&mut self, shape: Shape, parts: &[PartId]) -> ShapeId {
        let parts: Rc<[PartId]> = parts.into();
        self.ids.insert(Rc::clone(&parts), self.all.len());
        self.all.push(InternedShape { shape: Rc::new(shape), parts });
        self.all.len() - 1
    }

    fn number_part(&mut self, part: ShapePart) -> PartId {
        if let Some(known) = self.part_ids.get(&part) {
            return *known;
        }

        let mut slots = Vec::new();
        match &part {
            ShapePart::Row(_, row) => for_each_placeholder(row, |placeholder| slots.push(placeholder.index)),
            ShapePart::DueSince(timer) => slots.push(self.number_slot(TimeSlot::DueSince(*timer))),
            ShapePart::Flights(_) => {}
        }

        let id = PartId::try_from(self.parts.len()).expect("fewer than 2^32 parts");
        self.part_slots.push(slots);
        self.parts.push(part.clone());
        self.part_ids.insert(part, id);
        id
    }

    pub(super) fn number_stored(&mut self, entity: EntityId, key: &Value, position: &[usize]) -> SlotId {
        self.number_slot(TimeSlot::Stored { entity, key: key.clone(), position: position.to_vec() })
    }

    pub(super) fn number_slot(&mut self, slot: TimeSlot) -> SlotId {
        *self.slot_ids.entry(slot).or_insert_with_key(|slot| {
            self.slots.push(slot.clone());
            self.slots.len() - 1
        })
    }
}
