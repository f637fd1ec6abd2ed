//! An ordered partition of the atoms into cells: a node of the search tree.
//!
//! A cell has the atoms that the labelling has not distinguished yet.
//!
//! The atoms form a list, and a cell is an interval of *positions* in that list. The label of an atom is the atom whose
//! number is its position. Cells are only split, and an atom moves only within its cell. So in every node below this
//! one, the atoms of a cell get labels from the interval of that cell, and thereby from their own block.
//!
//! For example, the partition `{2} {0 1}` has cells that start at the positions 0 and 1. It is stored as
//! `atom_at = [2, 0, 1]`, `cell_of = [1, 1, 0]` and `sizes = [1, 2, 0]`, and gives atom 2 the label 0.

use crate::search::related_rows::symmetry::atoms::{Atom, Labels, TABLE_LEN, to_byte};
use std::ops::{Index, IndexMut, Range};

/// A cell, identified by its first position. That does not depend on the names of the atoms, so it may be hashed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CellId {
    start: u8,
}

impl CellId {
    /// A value that is greater than every cell.
    pub(super) const BEYOND_ALL: Self = Self { start: u8::MAX };

    #[inline]
    pub(super) fn number(self) -> u64 {
        self.start.into()
    }
}

/// The size of each cell at its first position, and 0 at all other positions.
#[derive(Clone, Copy)]
pub(super) struct CellSizes([u8; TABLE_LEN]);

impl CellSizes {
    /// Returns the label before this one, if both belong to the same cell.
    #[inline]
    pub(super) fn preceding_label_in_cell(&self, label: Atom) -> Option<Atom> {
        let starts_cell = self.0[label.index()] > 0;
        if starts_cell { None } else { Some(Atom(label.0 - 1)) }
    }
}

impl Index<CellId> for CellSizes {
    type Output = u8;

    #[inline]
    fn index(&self, cell: CellId) -> &u8 {
        &self.0[usize::from(cell.start)]
    }
}

impl IndexMut<CellId> for CellSizes {
    #[inline]
    fn index_mut(&mut self, cell: CellId) -> &mut u8 {
        &mut self.0[usize::from(cell.start)]
    }
}

/// The cells of one node.
#[derive(Clone, Copy)]
pub(super) struct AtomCells {
    /// The atom at each position.
    atom_at: [Atom; TABLE_LEN],
    /// The cell of each atom.
    cell_of: [CellId; TABLE_LEN],
    sizes: CellSizes,
    atom_count: u8,
}

impl AtomCells {
    /// Creates one cell for each block.
    pub(super) fn new(blocks: &[Range<usize>]) -> Self {
        let mut cells = Self {
            atom_at: Atom::ALL,
            cell_of: [CellId { start: 0 }; TABLE_LEN],
            sizes: CellSizes([0; TABLE_LEN]),
            atom_count: 0,
        };
        for block in blocks.iter().filter(|block| !block.is_empty()) {
            let cell = CellId { start: to_byte(block.start) };
            cells.cell_of[block.clone()].fill(cell);
            cells.sizes[cell] = to_byte(block.len());
            cells.atom_count = to_byte(block.end);
        }
        cells
    }

    #[inline]
    pub(super) fn atom_count(&self) -> u8 {
        self.atom_count
    }

    #[inline]
    pub(super) fn sizes(&self) -> &CellSizes {
        &self.sizes
    }

    #[inline]
    pub(super) fn cell_of(&self, atom: Atom) -> CellId {
        self.cell_of[atom.index()]
    }

    #[inline]
    pub(super) fn atoms_in(&self, cell: CellId) -> &[Atom] {
        &self.atom_at[self.positions(cell)]
    }

    #[inline]
    pub(super) fn is_open(&self, cell: CellId) -> bool {
        self.sizes[cell] > 1
    }

    pub(super) fn open_cells(&self) -> impl Iterator<Item = CellId> {
        (0..self.atom_count).map(|start| CellId { start }).filter(|cell| self.is_open(*cell))
    }

    /// Sorts each cell by the hashes of its atoms, and splits it where they differ. Returns true if a cell has split.
    pub(super) fn split(&mut self, hash_of_atom: &[u64]) -> bool {
        let mut has_split = false;
        let mut start = 0;
        while start < self.atom_count {
            let cell = CellId { start };
            start += self.sizes[cell];
            has_split |= self.split_cell(cell, hash_of_atom);
        }
        has_split
    }

    /// Does the same for one cell. For example, `{a b c}` with the hashes 7, 2 and 7 becomes `{b} {a c}`.
    #[inline]
    fn split_cell(&mut self, whole: CellId, hash_of_atom: &[u64]) -> bool {
        let hash = |atom: Atom| hash_of_atom[atom.index()];
        let end = whole.start + self.sizes[whole];
        let positions = self.positions(whole);
        self.atom_at[positions].sort_unstable_by_key(|atom| hash(*atom));

        // `part` is the cell that is being filled. It gets its size when the next one begins.
        let mut part = whole;
        for position in whole.start + 1..end {
            let atom = self.atom_at[usize::from(position)];
            let previous = self.atom_at[usize::from(position - 1)];
            if hash(atom) != hash(previous) {
                self.sizes[part] = position - part.start;
                part = CellId { start: position };
            }
            self.cell_of[atom.index()] = part;
        }
        self.sizes[part] = end - part.start;
        part != whole
    }

    /// Splits an open cell in two: first the atom with this index in [`AtomCells::atoms_in`], and then all others.
    pub(super) fn individualise(&mut self, cell: CellId, index: usize) {
        let positions = self.positions(cell);
        self.atom_at.swap(positions.start, positions.start + index);

        let others = CellId { start: cell.start + 1 };
        self.sizes[others] = self.sizes[cell] - 1;
        self.sizes[cell] = 1;
        positions.skip(1).for_each(|position| self.cell_of[self.atom_at[position].index()] = others);
    }

    /// Returns the node below this one in which the atom with this index in a cell is individualised.
    pub(super) fn child(&self, cell: CellId, index: usize) -> Self {
        let mut child = *self;
        child.individualise(cell, index);
        child
    }

    /// Returns the same cells, with the atoms of each moved around by one position.
    pub(super) fn rotated(&self) -> Self {
        let mut rotated = *self;
        self.open_cells().for_each(|cell| rotated.atom_at[self.positions(cell)].rotate_left(1));
        rotated
    }

    /// Returns the renaming that labels each atom with its position.
    pub(super) fn labels(&self) -> Labels {
        let mut labels = Labels::same();
        (0..self.atom_count).for_each(|position| labels[self.atom_at[usize::from(position)]] = Atom(position));
        labels
    }

    #[inline]
    fn positions(&self, cell: CellId) -> Range<usize> {
        usize::from(cell.start)..usize::from(cell.start + self.sizes[cell])
    }
}
