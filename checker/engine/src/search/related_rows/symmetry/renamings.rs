//! The renamings under which a bounded system is symmetric.
//!
//! A *sort* is a set of keys, fields and inputs between which the declaration copies or compares values. Its id
//! is a `PlaceNumber`. A `ValueShape` gives the sort of each part of a value.
//!
//! Two values of a sort are *interchangeable* if no expression tells them apart, and swapping them maps the commands of
//! the bound and its first worlds to themselves. That is an equivalence, because the swap of `a` and `c` is a product of
//! those of `a` and `b` and of `b` and `c`. Its classes with several values are the *blocks*, and their values the
//! *atoms*. Swaps generate all permutations, so each permutation within blocks is a symmetry: a *renaming*.
//!
//! For example, a bound has the seats 1 to 4, and a guard names `Seat[1]`. Then 2, 3 and 4 form a block, with 3! = 6
//! renamings. If the only first world has sold seat 4 and no other, the block has just 2 and 3.
//!
//! A renaming is stored as `Labels`. The *label* of an atom is the atom that replaces it.

use super::atoms::{Atom, Labels, MAX_ATOMS};
use super::shapes::{PlaceNumber, SortLimits, ValueShape, record_to_row, row_to_record};
use super::uses::ValueUses;
use crate::support::fast_map::{Map, Set};
use crate::task::Task;
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The blocks of a bounded system.
#[derive(Debug)]
pub(super) struct Renamings {
    /// The sorts within the rows of each entity, and within the inputs of each command.
    pub(super) rows: Vec<ValueShape>,
    pub(super) inputs: Vec<ValueShape>,
    /// The atom for a sort and one of its values.
    atoms: Map<(PlaceNumber, Value), Atom>,
    /// The value of each atom.
    values: Vec<Value>,
    /// The atoms of each block. They are consecutive.
    pub(super) blocks: Vec<Range<usize>>,
    /// For the report: what tells keys apart, for each entity whose keys are not all interchangeable.
    pub(super) obstacles: Vec<String>,
}

/// A command of a bound, or one of its first worlds.
#[derive(PartialEq, Eq, Hash)]
struct BoundItem {
    kind: BoundItemKind,
    value: Value,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum BoundItemKind {
    Command(CommandId),
    FirstWorld,
}

/// All items of a bound. A renaming must map this set to itself.
struct BoundItems<'a> {
    system: &'a System,
    /// The shape of the inputs of each command.
    inputs: Vec<ValueShape>,
    /// The shape of a first world, as [`world_to_record`] converts it.
    world: ValueShape,
    items: &'a [BoundItem],
    /// The same items, for lookup.
    all: Set<&'a BoundItem>,
}

/// The values of a sort, each with the items in which it occurs.
type Occurrences = BTreeMap<Value, Vec<usize>>;

/// A sort with the values that it has in the bound.
struct SortInBound {
    sort: PlaceNumber,
    values: Occurrences,
    /// See [`key_owners`].
    key_owners: Option<String>,
}

impl Renamings {
    /// Finds the blocks of a task. The error says why nothing can be renamed.
    pub(super) fn new(task: &Task) -> Result<Self, String> {
        let system = &*task.system;
        let uses = ValueUses::new(system, !task.subject.interprets(system));
        if let Some(expression) = uses.unknown {
            return Err(format!("{expression} may tell keys apart"));
        }

        let rows: Vec<_> = uses.rows.iter().map(|shape| uses.sorts.resolved(shape)).collect();
        let inputs: Vec<_> = uses.inputs.iter().map(|shape| uses.sorts.resolved(shape)).collect();
        let world = ValueShape::Record(rows.iter().map(|row| ValueShape::Set(Arc::new(row.clone()))).collect());
        let items = items_of(task).ok_or("a first world cannot be read")?;
        let bound = BoundItems { system, inputs: inputs.clone(), world, items: &items, all: items.iter().collect() };
        if bound.all.len() < items.len() {
            return Err("the bound has a command twice".to_owned());
        }

        // The sorts of keys come first, because the number of atoms is limited.
        let with_owners = |(sort, values)| SortInBound { sort, values, key_owners: key_owners(system, &rows, sort) };
        let mut sorts: Vec<SortInBound> = bound.occurrences().into_iter().map(with_owners).collect();
        sort_by_key(&mut sorts, |sort| sort.key_owners.is_none());

        let limits = uses.sorts.limits();
        let mut renamings =
            Self { rows, inputs, atoms: Map::default(), values: Vec::new(), blocks: Vec::new(), obstacles: Vec::new() };
        for SortInBound { sort, values, key_owners } in sorts.iter().filter(|sort| sort.values.len() > 1) {
            let (blocks, obstacle) = bound.blocks(*sort, values, &limits[*sort]);
            blocks.iter().for_each(|block| renamings.add_block(*sort, block));
            if let Some(obstacle) = obstacle
                && let Some(owners) = key_owners
            {
                renamings.obstacles.push(format!("{obstacle} tells keys of {owners} apart"));
            }
        }
        // The parts of a record key can have the same obstacle.
        renamings.obstacles.dedup();
        Ok(renamings)
    }

    /// Adds as many values of a block as [`MAX_ATOMS`] allows. Any part of a block is interchangeable too.
    fn add_block(&mut self, sort: PlaceNumber, block: &[&Value]) {
        let start = self.values.len();
        let block = &block[..block.len().min(MAX_ATOMS - start)];
        if block.len() > 1 {
            for (atom, value) in Atom::in_range(start..start + block.len()).zip(block) {
                self.atoms.insert((sort, (*value).clone()), atom);
                self.values.push((*value).clone());
            }
            self.blocks.push(start..self.values.len());
        }
    }

    /// Splits the largest block in two. Fewer renamings give more classes, whose representatives are easier to find.
    pub(super) fn split_largest_block(&mut self) {
        let Some(index) = (0..self.blocks.len()).max_by_key(|index| self.blocks[*index].len()) else { return };
        let Range { start, end } = self.blocks[index];
        let middle = start.midpoint(end);
        self.blocks.splice(index..=index, [start..middle, middle..end]);
    }

    /// Returns the number of renamings, or the largest `u64`.
    pub(super) fn count(&self) -> u64 {
        self.blocks.iter().flat_map(|block| 1..=block.len() as u64).fold(1, u64::saturating_mul)
    }

    /// Returns renamings of which all others are products: for each block, a swap and a rotation.
    pub(super) fn generators(&self) -> Vec<Labels> {
        let blocks = self.blocks.iter().filter(|block| block.len() > 1);
        let cycles = blocks.flat_map(|block| [block.start..block.start + 2, block.clone()]);
        cycles.map(|atoms| Labels::same().rotated(atoms, 1)).collect()
    }

    /// Returns the renamings that rotate all blocks at once by 1, 2... steps. They give each atom each other label of
    /// its block.
    pub(super) fn rotations(&self) -> Vec<Labels> {
        let largest_block = self.blocks.iter().map(ExactSizeIterator::len).max().unwrap_or(0);
        (1..largest_block).map(|steps| self.rotation(steps)).collect()
    }

    fn rotation(&self, steps: usize) -> Labels {
        self.blocks.iter().fold(Labels::same(), |labels, block| labels.rotated(block.clone(), steps))
    }

    pub(super) fn atom(&self, sort: PlaceNumber, value: &Value) -> Option<Atom> {
        self.atoms.get(&(sort, value.clone())).copied()
    }

    /// Replaces each atom in a value by its label.
    pub(super) fn renamed(&self, shape: &ValueShape, value: &Value, labels: &Labels) -> Value {
        shape.renamed(value, &|sort, value| Some(self.values[labels[self.atom(sort, value)?].index()].clone()))
    }

    /// Replaces each atom in a row by its label.
    pub(super) fn renamed_row(&self, entity: EntityId, row: &Row, labels: &Labels) -> Row {
        record_to_row(&self.renamed(&self.rows[entity.0], &row_to_record(row), labels))
    }
}

/// Returns true if two tasks with the same entities have the same blocks.
pub(crate) fn have_same_symmetries(left: &Task, right: &Task) -> bool {
    let blocks = |task| Renamings::new(task).ok().map(|renamings| (renamings.values, renamings.blocks));
    blocks(left) == blocks(right)
}

/// Names the declared entities whose keys have a value of this sort. `None` if the sort is in no such key.
fn key_owners(system: &System, rows: &[ValueShape], sort: PlaceNumber) -> Option<String> {
    let entities = (0..rows.len()).filter(|entity| rows[*entity].row_key().places().contains(&sort));
    let declared = entities.map(EntityId).filter(|entity| !system.is_hidden(*entity));
    let names: Vec<String> = declared.map(|entity| format!("`{}`", system.entity(entity).name)).collect();
    if names.is_empty() { None } else { Some(names.join(" and ")) }
}

/// Lists the commands and the first worlds of a task as values.
fn items_of(task: &Task) -> Option<Vec<BoundItem>> {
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

impl BoundItems<'_> {
    fn shape_of(&self, item: &BoundItem) -> &ValueShape {
        match item.kind {
            BoundItemKind::Command(id) => &self.inputs[id.0],
            BoundItemKind::FirstWorld => &self.world,
        }
    }

    fn occurrences(&self) -> BTreeMap<PlaceNumber, Occurrences> {
        let mut sorts: BTreeMap<PlaceNumber, Occurrences> = BTreeMap::new();
        for (index, item) in self.items.iter().enumerate() {
            self.shape_of(item).visit(&item.value, 0, &mut |sort, value, _| {
                let items = sorts.entry(sort).or_default().entry(value.clone()).or_default();
                if items.last() != Some(&index) {
                    items.push(index);
                }
            });
        }
        sorts
    }

    /// Divides the values of a sort into blocks. Also returns the first thing that tells two values apart.
    fn blocks<'v>(
        &self,
        sort: PlaceNumber,
        values: &'v Occurrences,
        limits: &SortLimits<'_>,
    ) -> (Vec<Vec<&'v Value>>, Option<String>) {
        let mut blocks: Vec<Vec<&Value>> = Vec::new();
        let mut obstacle = None;
        // A value that joins no block is never renamed, which is always sound.
        'values: for value in values.keys().take(MAX_ATOMS) {
            if let Some(expression) = limits.expression_about(value) {
                obstacle.get_or_insert_with(|| expression.to_owned());
                continue;
            }
            // Being interchangeable is an equivalence, so one value of each block suffices for the test.
            for block in &mut blocks {
                let difference = if limits.allows_alike(self.system, block[0], value) {
                    self.changed_by_swap(sort, values, block[0], value)
                } else {
                    Some("a range of values".to_owned())
                };
                if difference.is_none() {
                    block.push(value);
                    continue 'values;
                }
                obstacle = obstacle.or(difference);
            }
            blocks.push(vec![value]);
        }
        (blocks, obstacle)
    }

    /// Names an item that a swap of two values maps to something that the bound lacks, if there is one.
    fn changed_by_swap(&self, sort: PlaceNumber, values: &Occurrences, left: &Value, right: &Value) -> Option<String> {
        let mut items = values[left].iter().chain(&values[right]).map(|index| &self.items[*index]);
        let changed = items.find(|item| !self.all.contains(&self.swapped(item, sort, left, right)))?;
        Some(match changed.kind {
            BoundItemKind::Command(id) => format!("the bound of `{}`", self.system.command(id).name),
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
