//! Renames a world so that its atoms are sorted by the rows in which they occur.
//!
//! Most worlds of a class get the same image, but not all. That suffices for the search over time (`zones`), which does
//! not count the worlds of a class: any renaming keeps the verdicts.
//!
//! The *rank* of an atom is a hash of the rows in which it occurs, with the names of all atoms erased. So a sold seat
//! has the same rank whatever its key, and all worlds with one sold seat among free ones get the same image. Atoms of
//! equal rank keep their order, which is why a class can have several images.

use super::atoms::{Atom, Labels, TABLE_LEN};
use super::renamings::Renamings;
use super::shapes::row_to_record;
use crate::support::fast_map::{Map, hash};
use crate::task::Task;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{CommandId, EntityId};

/// The symmetries of a bound.
pub(crate) struct RowSorter {
    renamings: Renamings,
    /// The renaming that erases names: it maps all atoms of a block to the first.
    erase_names: Labels,
    /// The index of each command of the bound.
    commands: Map<(CommandId, Value), usize>,
}

/// One symmetry of a bound.
pub(crate) struct Renaming<'a> {
    sorter: &'a RowSorter,
    labels: Labels,
}

impl RowSorter {
    /// Finds the symmetries of a task. The error says why it has none.
    pub(crate) fn new(task: &Task) -> Result<Self, String> {
        let renamings = Renamings::new(task)?;
        if renamings.count() == 1 {
            return Err(renamings.obstacles.first().map_or("the bound has no keys to swap", String::as_str).to_owned());
        }

        let mut erase_names = Labels::same();
        for block in blocks(&renamings) {
            block.iter().for_each(|atom| erase_names[*atom] = block[0]);
        }

        let commands = task.commands.iter().map(|(id, input)| (*id, Value::Record(input.0.as_slice().into())));
        Ok(Self { renamings, erase_names, commands: commands.zip(0..).collect() })
    }

    /// Returns the renaming that sorts these rows; `None` if they are sorted.
    pub(crate) fn sort(&self, rows: impl Iterator<Item = (EntityId, Row)>) -> Option<Renaming<'_>> {
        let ranks = self.ranks(rows);
        let mut labels = Labels::same();
        let mut is_sorted = true;
        for block in blocks(&self.renamings) {
            let mut sorted = block.clone();
            sorted.sort_by_key(|atom| ranks[atom.index()]);
            is_sorted &= sorted == block;
            sorted.into_iter().zip(block).for_each(|(atom, label)| labels[atom] = label);
        }
        if is_sorted { None } else { Some(Renaming { sorter: self, labels }) }
    }

    /// Computes the rank of each atom.
    #[inline]
    fn ranks(&self, rows: impl Iterator<Item = (EntityId, Row)>) -> [u64; TABLE_LEN] {
        let mut ranks = [0_u64; TABLE_LEN];
        for (entity, row) in rows {
            let shape = &self.renamings.rows[entity.0];
            let row = row_to_record(&row);
            let content = hash((entity, self.renamings.renamed(shape, &row, &self.erase_names)));
            // `role` is a hash of `content` and of the position of the value in the row.
            shape.visit(&row, content, &mut |sort, value, role| {
                if let Some(atom) = self.renamings.atom(sort, value) {
                    ranks[atom.index()] = ranks[atom.index()].wrapping_add(role);
                }
            });
        }
        ranks
    }
}

fn blocks(renamings: &Renamings) -> impl Iterator<Item = Vec<Atom>> {
    renamings.blocks.iter().map(|block| Atom::in_range(block.clone()).collect())
}

impl Renaming<'_> {
    pub(crate) fn row(&self, entity: EntityId, row: &Row) -> Row {
        self.sorter.renamings.renamed_row(entity, row, &self.labels)
    }

    /// Returns, for each command of the bound, the index of the one that is renamed to it.
    pub(crate) fn former_commands(&self) -> Vec<usize> {
        let RowSorter { renamings, commands, .. } = self.sorter;
        let mut former = vec![0; commands.len()];
        for ((id, input), index) in commands {
            let renamed_input = renamings.renamed(&renamings.inputs[id.0], input, &self.labels);
            let renamed_index = commands[&(*id, renamed_input)];
            former[renamed_index] = *index;
        }
        former
    }
}
