//! Finds the values that a bound treats alike.
//!
//! The *items* of a bound are its commands, with their inputs, and its first worlds.
//!
//! Two values of a sort are *interchangeable* if no expression tells them apart, and swapping them maps the items to
//! themselves. That is an equivalence, because the swap of `a` and `c` is a product of those of `a` and `b` and of `b`
//! and `c`. Its classes are the blocks.
//!
//! For example, a bound has the seats 1 to 4, and a guard names `Seat[1]`. Then 2, 3 and 4 form a block. If the only
//! first world has sold seat 4 and no other, the block has just 2 and 3.

use super::atoms::MAX_ATOMS;
use super::shapes::{PlaceNumber, ValueShape, row_to_record};
use super::sorts::SortLimits;
use crate::support::fast_map::Set;
use crate::task::Task;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A command of a bound, or one of its first worlds.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct BoundItem {
    kind: BoundItemKind,
    value: Value,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum BoundItemKind {
    Command(CommandId),
    FirstWorld,
}

/// All items of a bound. A renaming must map this set to itself.
pub(super) struct BoundItems<'a> {
    system: &'a System,
    /// The shape of the inputs of each command.
    inputs: Vec<ValueShape>,
    /// The shape of a first world, as [`world_to_record`] converts it.
    world: ValueShape,
    items: &'a [BoundItem],
    /// The same items, for lookup.
    all: Set<&'a BoundItem>,
}

/// The values of a sort, each with the indices of the items in which it occurs.
pub(super) type Occurrences = BTreeMap<Value, Vec<usize>>;

/// The values of one sort, divided into blocks.
pub(super) struct ValueBlocks<'v> {
    pub(super) blocks: Vec<Vec<&'v Value>>,
    /// The first thing that tells two values apart.
    pub(super) obstacle: Option<String>,
}

/// Lists the commands and the first worlds of a task as values; `None` if a first world cannot be read.
pub(super) fn items_of(task: &Task) -> Option<Vec<BoundItem>> {
    let system = &task.system;
    let mut items = Vec::new();
    for (id, input) in task.commands.iter() {
        items.push(BoundItem { kind: BoundItemKind::Command(*id), value: Value::Record(input.0.as_slice().into()) });
    }
    for store in task.first.iter() {
        let world = task.subject.observe_at(store, system.clock_start).ok()?.rows;
        items.push(BoundItem { kind: BoundItemKind::FirstWorld, value: world_to_record(system, &world) });
    }
    Some(items)
}

/// Converts a world to a record with one list of rows for each entity.
fn world_to_record(system: &System, world: &World) -> Value {
    let entities = (0..system.entities.len()).map(EntityId);
    Value::Record(entities.map(|entity| Some(Value::List(world.rows(entity).map(row_to_record).collect()))).collect())
}

impl<'a> BoundItems<'a> {
    /// Indexes the items, given the shapes of each entity's rows and of each command's inputs.
    pub(super) fn new(system: &'a System, items: &'a [BoundItem], rows: &[ValueShape], inputs: &[ValueShape]) -> Self {
        let world = ValueShape::Record(rows.iter().map(|row| ValueShape::Set(Arc::new(row.clone()))).collect());
        Self { system, inputs: inputs.to_vec(), world, items, all: items.iter().collect() }
    }

    pub(super) fn has_duplicate(&self) -> bool {
        self.all.len() < self.items.len()
    }

    fn shape_of(&self, item: &BoundItem) -> &ValueShape {
        match item.kind {
            BoundItemKind::Command(id) => &self.inputs[id.0],
            BoundItemKind::FirstWorld => &self.world,
        }
    }

    /// Lists the values of each sort. A sort is identified by the number of its first key, field or input.
    pub(super) fn occurrences(&self) -> BTreeMap<PlaceNumber, Occurrences> {
        let mut sorts: BTreeMap<PlaceNumber, Occurrences> = BTreeMap::new();
        for (index, item) in self.items.iter().enumerate() {
            self.shape_of(item).visit_scalars(&item.value, |sort, value| {
                let items = sorts.entry(sort).or_default().entry(value.clone()).or_default();
                if items.last() != Some(&index) {
                    items.push(index);
                }
            });
        }
        sorts
    }

    /// Divides the values of a sort into blocks. A value that joins no block is never renamed, which is always sound.
    pub(super) fn partition<'v>(
        &self,
        sort: PlaceNumber,
        values: &'v Occurrences,
        limits: &SortLimits<'_>,
    ) -> ValueBlocks<'v> {
        let difference = |left: &Value, right: &Value| {
            if limits.allows_alike(self.system, left, right) {
                self.changed_by_swap(sort, values, left, right)
            } else {
                Some("a range of values".to_owned())
            }
        };

        let mut partition = ValueBlocks { blocks: Vec::new(), obstacle: None };
        // No more than `MAX_ATOMS` values can be renamed, so the others join no block.
        for value in values.keys().take(MAX_ATOMS) {
            // A value that an expression singles out, such as the 1 of `Seat[1]`, joins none either.
            match limits.expression_about(value) {
                Some(expression) => partition.note_obstacle(expression),
                None => partition.add(value, difference),
            }
        }
        partition
    }

    /// Names an item that a swap of two values maps to something that the bound lacks, if there is one. The text
    /// begins a sentence that goes on with "tells keys of ... apart".
    fn changed_by_swap(&self, sort: PlaceNumber, values: &Occurrences, left: &Value, right: &Value) -> Option<String> {
        let mut items = values[left].iter().chain(&values[right]).map(|index| &self.items[*index]);
        let changed = items.find(|item| !self.all.contains(&self.swapped(item, sort, left, right)))?;
        Some(match changed.kind {
            BoundItemKind::Command(id) => format!("the bound of `{}`", self.system.command(id).name),
            // Messages lie in hidden rows, their slots, which are part of a first world too.
            BoundItemKind::FirstWorld if self.system.commands.iter().any(|command| command.inbox.is_some()) => {
                "the slot that each message has, or `start` in the bound,".to_owned()
            }
            BoundItemKind::FirstWorld => "`start` in the bound".to_owned(),
        })
    }

    /// Returns an item in which two values of a sort are exchanged.
    fn swapped(&self, item: &BoundItem, sort: PlaceNumber, left: &Value, right: &Value) -> BoundItem {
        let value = self.shape_of(item).renamed(&item.value, &|place, value| {
            if place != sort {
                None
            } else if value == left {
                Some(right.clone())
            } else if value == right {
                Some(left.clone())
            } else {
                None
            }
        });
        BoundItem { kind: item.kind, value }
    }
}

impl<'v> ValueBlocks<'v> {
    /// Adds a value to the first block from which `difference` does not tell it apart, or else to a new one.
    fn add(&mut self, value: &'v Value, difference: impl Fn(&Value, &Value) -> Option<String>) {
        for index in 0..self.blocks.len() {
            // Being interchangeable is an equivalence, so one value of each block suffices for the test.
            match difference(self.blocks[index][0], value) {
                Some(obstacle) => self.note_obstacle(&obstacle),
                None => return self.blocks[index].push(value),
            }
        }
        self.blocks.push(vec![value]);
    }

    fn note_obstacle(&mut self, obstacle: &str) {
        self.obstacle.get_or_insert_with(|| obstacle.to_owned());
    }
}
