//! An ordered partition of the atoms into cells: a node of the search tree.
//!
//! An *atom* is a value that can be swapped with the others of its *block*, such as the key of one of three equal
//! seats. A *cell* has the atoms that the labelling has not told apart yet.
//!
//! Cells are only split, and an atom moves only within its cell. So every atom stays in its block.
//!
//! For example, the partition `{2} {0 1}` has the cells 0 and 1. It is stored as `atoms = [2, 0, 1]`, `cells = [1, 1,
//! 0]` and `sizes = [1, 2, 0]`.

use super::{Atom, Labels, MAX_ATOMS, to_atom};
use std::ops::Range;

/// The cells. Each is an interval of positions, and is named by the first.
#[derive(Clone, Copy)]
pub(super) struct AtomCells {
    /// The atom at each position.
    pub(super) atoms: Labels,
    /// The cell of each atom.
    pub(super) cells: Labels,
    /// The size of each cell, and 0 at the other positions.
    pub(super) sizes: Labels,
    pub(super) len: Atom,
}

impl AtomCells {
    pub(super) fn new(blocks: &[Range<usize>]) -> Self {
        let empty = Labels([0; MAX_ATOMS + 1]);
        let mut cells = Self { atoms: Labels::same(), cells: empty, sizes: empty, len: 0 };
        for block in blocks.iter().filter(|block| !block.is_empty()) {
            cells.cells.0[block.clone()].fill(to_atom(block.start));
            cells.sizes.0[block.start] = to_atom(block.len());
            cells.len = to_atom(block.end);
        }
        cells
    }

    #[inline]
    pub(super) fn positions(&self, cell: Atom) -> Range<usize> {
        usize::from(cell)..usize::from(cell + self.sizes[cell])
    }

    /// Iterates over the *open* cells: those with several atoms.
    pub(super) fn open(&self) -> impl Iterator<Item = Atom> {
        (0..self.len).filter(|cell| self.sizes[*cell] > 1)
    }

    /// Splits all cells by the hashes of their atoms. Returns true if there are more cells now.
    pub(super) fn split(&mut self, hashes: &[u64]) -> bool {
        let hash = |atom: Atom| hashes[usize::from(atom)];
        let mut start = 0;
        let mut is_split = false;
        while start < self.len {
            let positions = self.positions(start);
            let end = start + self.sizes[start];
            self.atoms.0[positions].sort_unstable_by_key(|atom| hash(*atom));
            let mut cell = start;
            for position in start + 1..end {
                if hash(self.atoms[position]) != hash(self.atoms[position - 1]) {
                    self.sizes[cell] = position - cell;
                    cell = position;
                    is_split = true;
                }
                self.cells[self.atoms[position]] = cell;
            }
            self.sizes[cell] = end - cell;
            start = end;
        }
        is_split
    }

    /// Moves the atom at a position to the start of its cell, and gives it a cell of its own.
    pub(super) fn individualise(&mut self, cell: Atom, position: usize) {
        let positions = self.positions(cell);
        self.atoms.0.swap(positions.start, position);
        self.sizes[cell + 1] = self.sizes[cell] - 1;
        self.sizes[cell] = 1;
        positions.skip(1).for_each(|position| self.cells[self.atoms.0[position]] = cell + 1);
    }

    /// Returns the node below this one in which the atom at a position is individualised.
    pub(super) fn child(&self, cell: Atom, position: usize) -> Self {
        let mut child = *self;
        child.individualise(cell, position);
        child
    }

    /// Returns the position of each atom.
    pub(super) fn labels(&self) -> Labels {
        let mut labels = self.atoms;
        (0..self.len).for_each(|position| labels[self.atoms[position]] = position);
        labels
    }
}
