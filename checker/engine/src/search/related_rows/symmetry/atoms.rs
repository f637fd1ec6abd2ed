//! Numbers for the interchangeable values, and renamings as tables of these numbers.
//!
//! The atoms of a block have consecutive numbers.

use std::ops::{Index, IndexMut, Range};

/// The maximum number of atoms. Every count of atoms fits into a byte.
pub(super) const MAX_ATOMS: usize = u8::MAX as usize;

/// The length of a table for which every byte is a valid index, which saves the bounds checks.
pub(super) const TABLE_LEN: usize = MAX_ATOMS + 1;

/// The number of an interchangeable value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Atom(pub(super) u8);

impl Atom {
    /// The table that has each atom at its own number.
    pub(super) const ALL: [Self; TABLE_LEN] = {
        let mut atoms = [Self(0); TABLE_LEN];
        let mut number = 0;
        while number < u8::MAX {
            number += 1;
            atoms[number as usize] = Self(number);
        }
        atoms
    };

    /// Iterates over the atoms with these numbers.
    pub(super) fn in_range(numbers: Range<usize>) -> impl Iterator<Item = Self> {
        numbers.map(|number| Self(to_byte(number)))
    }

    #[inline]
    pub(super) fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// Narrows a number that is at most [`MAX_ATOMS`].
#[inline]
pub(super) fn to_byte(number: usize) -> u8 {
    u8::try_from(number).expect("there are at most 255 atoms")
}

/// A renaming, as the label of each atom.
#[derive(Clone, Copy, Debug)]
pub(super) struct Labels([Atom; TABLE_LEN]);

impl Labels {
    /// Returns the labels that rename nothing.
    #[inline]
    pub(super) fn same() -> Self {
        Self(Atom::ALL)
    }

    /// Moves the labels of some consecutive atoms around by a number of steps.
    pub(super) fn rotated(mut self, atoms: Range<usize>, steps: usize) -> Self {
        let steps = steps % atoms.len().max(1);
        self.0[atoms].rotate_left(steps);
        self
    }
}

impl Index<Atom> for Labels {
    type Output = Atom;

    #[inline]
    fn index(&self, atom: Atom) -> &Atom {
        &self.0[atom.index()]
    }
}

impl IndexMut<Atom> for Labels {
    #[inline]
    fn index_mut(&mut self, atom: Atom) -> &mut Atom {
        &mut self.0[atom.index()]
    }
}
