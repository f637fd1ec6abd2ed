//! Interns the shapes of a search, with their parts and slots.
//!
//! Shapes are compared by the numbers of their parts, so replacing one row needs no look at the others.

use super::placeholder::{Placeholder, Referent, for_each_placeholder, replaced};
use super::shape::{Shape, ShapeId, SlotId, TimeSlot};
use crate::state_graph::InFlightCommand;
use crate::support::fast_map::Map;
use selvedge_spec::interpret::{Row, World};
use selvedge_spec::ir::{EntityId, System};
use std::rc::Rc;
use std::sync::Arc;

/// The number of a [`ShapePart`].
pub(super) type PartId = u32;

/// A part of a shape. The sorted numbers of its parts identify a shape.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) enum ShapePart {
    Row(EntityId, Arc<Row>),
    /// The slot [`TimeSlot::DueSince`] of this timer.
    DueSince(usize),
    /// The commands in flight, if there are any.
    InFlight(Vec<InFlightCommand>),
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
        if !shape.in_flight.is_empty() {
            parts.push(self.number_part(ShapePart::InFlight(shape.in_flight.clone())));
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
                ShapePart::InFlight(in_flight) => shape.in_flight.clone_from(in_flight),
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
            ShapePart::Row(_, row) => for_each_placeholder(row, |placeholder| slots.extend(placeholder.slot())),
            ShapePart::DueSince(timer) => slots.push(self.number_slot(TimeSlot::DueSince(*timer))),
            ShapePart::InFlight(_) => {}
        }

        let id = PartId::try_from(self.parts.len()).expect("fewer than 2^32 parts");
        self.part_slots.push(slots);
        self.parts.push(part.clone());
        self.part_ids.insert(part, id);
        id
    }

    /// Returns a row in which each placeholder stands for the slot of its own position. `on_slot` gets each of these
    /// slots, with the placeholder that was there before.
    pub(super) fn with_own_slots(
        &mut self,
        entity: EntityId,
        row: &Row,
        mut on_slot: impl FnMut(SlotId, Placeholder),
    ) -> Row {
        replaced(row, &mut |former, position| {
            let slot = self.number_slot(TimeSlot::Stored { entity, key: row.key.clone(), position: position.to_vec() });
            on_slot(slot, former);
            Placeholder { referent: Referent::Slot(slot), ..former }.value()
        })
    }

    pub(super) fn number_slot(&mut self, slot: TimeSlot) -> SlotId {
        *self.slot_ids.entry(slot).or_insert_with_key(|slot| {
            self.slots.push(slot.clone());
            self.slots.len() - 1
        })
    }
}
