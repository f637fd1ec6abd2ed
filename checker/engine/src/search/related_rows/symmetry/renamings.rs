//! The renamings under which a bounded system is symmetric.
//!
//! The id of a sort is a `PlaceNumber`. A `ValueShape` gives the sort of each part of a value.
//!
//! Any two atoms of a block can be swapped. Swaps generate all permutations, so each permutation within blocks is a
//! symmetry. For example, a block of the seats 2, 3 and 4 gives 3! = 6 renamings.
//!
//! A renaming is stored as `Labels`.

use super::atoms::{Atom, Labels, MAX_ATOMS};
use super::bound_items::{BoundItems, Occurrences, ValueBlocks, items_of};
use super::shapes::{PlaceNumber, ValueShape, record_to_row, row_to_record};
use super::uses::ValueUses;
use crate::support::fast_map::Map;
use crate::task::Task;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, System};
use selvedge_spec::sort::sort_by_key;
use std::ops::Range;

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
        let checks_code = !task.subject.interprets(system);
        let uses = ValueUses::new(system, checks_code);
        if let Some(expression) = uses.unknown {
            return Err(format!("{expression} may tell keys apart"));
        }

        let rows: Vec<_> = uses.rows.iter().map(|shape| uses.sorts.resolved(shape)).collect();
        let inputs: Vec<_> = uses.inputs.iter().map(|shape| uses.sorts.resolved(shape)).collect();
        // The items of a bound are its commands and its first worlds. A renaming must map them to each other.
        let items = items_of(task).ok_or("a first world cannot be read")?;
        let bound = BoundItems::new(system, &items, &rows, &inputs);
        if bound.has_duplicate() {
            return Err("the bound has a command twice".to_owned());
        }

        let sorts = sorts_with_keys_first(system, &bound, &rows);
        // For each sort, this has the expressions that tell its values apart, such as a comparison with a constant.
        let distinctions = uses.sorts.limits();
        let mut renamings =
            Self { rows, inputs, atoms: Map::default(), values: Vec::new(), blocks: Vec::new(), obstacles: Vec::new() };
        for SortInBound { sort, values, key_owners } in sorts.iter().filter(|sort| sort.values.len() > 1) {
            let ValueBlocks { blocks, obstacle } = bound.partition(*sort, values, &distinctions[*sort]);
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
        shape.renamed(value, &|sort, scalar| {
            let label = labels[self.atom(sort, scalar)?];
            Some(self.values[label.index()].clone())
        })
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

/// Lists the sorts that have values in the bound. Those of keys come first, because the number of atoms is limited.
fn sorts_with_keys_first(system: &System, bound: &BoundItems<'_>, rows: &[ValueShape]) -> Vec<SortInBound> {
    let with_owners = |(sort, values)| SortInBound { sort, values, key_owners: key_owners(system, rows, sort) };
    let mut sorts: Vec<SortInBound> = bound.occurrences().into_iter().map(with_owners).collect();
    sort_by_key(&mut sorts, |sort| sort.key_owners.is_none());
    sorts
}

/// Names the declared entities whose keys have a value of this sort. `None` if the sort is in no such key.
fn key_owners(system: &System, rows: &[ValueShape], sort: PlaceNumber) -> Option<String> {
    let entities = (0..rows.len()).filter(|entity| rows[*entity].row_key().places().contains(&sort));
    let declared = entities.map(EntityId).filter(|entity| !system.is_hidden(*entity));
    let names: Vec<String> = declared.map(|entity| format!("`{}`", system.entity(entity).name)).collect();
    if names.is_empty() { None } else { Some(names.join(" and ")) }
}
