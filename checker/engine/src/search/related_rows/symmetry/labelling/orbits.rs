//! The orbits of the automorphisms that a search has found, as a union-find structure.
//!
//! Two atoms are *united* if some product of the recorded automorphisms maps one to the other.
//!
//! The structure is an array, because it is built in the inner loop of a search. That of `ena` allocates.

use crate::search::related_rows::symmetry::atoms::{Atom, Labels, TABLE_LEN};

/// A partition of the atoms into sets of united ones.
pub(super) struct AtomOrbits {
    /// For each atom, a smaller one of its set. The least atom of a set is its own parent.
    parents: [Atom; TABLE_LEN],
    atom_count: u8,
}

impl AtomOrbits {
    /// Creates orbits in which no two atoms are united.
    #[inline]
    pub(super) fn new(atom_count: u8) -> Self {
        Self { parents: Atom::ALL, atom_count }
    }

    #[inline]
    pub(super) fn are_united(&self, left: Atom, right: Atom) -> bool {
        self.leader(left) == self.leader(right)
    }

    /// Records the automorphism that follows from two renamings with the same result: it renames by `second`, and then
    /// back by `first`.
    ///
    /// For example, if `first` renames the atoms 0, 1, 2 to 2, 0, 1 and `second` renames them to 0, 2, 1, then the
    /// automorphism swaps 0 and 1.
    pub(super) fn add_automorphism(&mut self, first: &Labels, second: &Labels) {
        let mut inverse_of_first = Labels::same();
        for atom in (0..self.atom_count).map(Atom) {
            inverse_of_first[first[atom]] = atom;
        }
        for atom in (0..self.atom_count).map(Atom) {
            self.unite(atom, inverse_of_first[second[atom]]);
        }
    }

    /// Unites all atoms that are united in `other`.
    pub(super) fn merge(&mut self, other: &Self) {
        for atom in (0..self.atom_count).map(Atom) {
            self.unite(atom, other.parents[atom.index()]);
        }
    }

    fn unite(&mut self, left: Atom, right: Atom) {
        let left = self.leader(left);
        let right = self.leader(right);
        self.parents[left.max(right).index()] = left.min(right);
    }

    /// Returns the least atom that is united with this one.
    #[inline]
    fn leader(&self, mut atom: Atom) -> Atom {
        while self.parents[atom.index()] != atom {
            atom = self.parents[atom.index()];
        }
        atom
    }
}
